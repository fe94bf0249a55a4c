### Límites por buzón y por tarjeta.

checks-title = Comprobaciones
checks-account = El límite se aplica por cuenta.
checks-mailbox = Para comprar hace falta un correo confirmado. El límite se aplica por cuenta y por buzón de correo.
checks-card = Para comprar hace falta un correo confirmado. El límite se aplica por cuenta, por buzón de correo y por tarjeta.
checks-card-only = El límite se aplica por cuenta y por tarjeta de pago.
checks-partial = Estas comprobaciones se activaron con la venta ya en marcha. Hasta entonces, los pedidos y las participaciones solo se limitaban por cuenta.
checks-unverifiable = Nadie ajeno a la tienda puede verificar estas comprobaciones, porque usan datos privados.
checks-draw-account = Solo se admite una participación por cuenta. No se comparan buzones de correo ni tarjetas.
checks-draw-mailbox = Solo se admite una participación por buzón, con el correo confirmado. Una vez cerrada la lista, no se elimina a nadie.
checks-draw-card-only = Solo se admite una participación por cuenta. No se comparan los buzones de correo.
checks-draw-card = Si la tarjeta de un ganador ya ha llegado al límite, puede pagar con otra; si no, el turno pasa a la siguiente persona.
card-is-shared = Se acepta; es la misma tarjeta para todas las cuentas
order-card-limit = Esta tarjeta ha llegado al límite de este drop. No se te ha cobrado nada. Usa otra tarjeta
order-card-required = En este drop solo se puede pagar con tarjeta. No se te ha cobrado nada
problem-mailbox_limit_reached = Has llegado al límite por buzón
detail-mailbox-limit = El límite es de { $limit } por buzón, y las variantes de una dirección de correo, como nombre+etiqueta@, cuentan como una. Si tienes un pedido sin pagar en otra cuenta, págalo o cancélalo allí.
detail-mailbox-waiting = Ya estás en la lista de espera con este buzón: las variantes de una dirección de correo, como nombre+etiqueta@, cuentan como una. Usa la cuenta con la que te apuntaste, o sal primero de la lista con ella.
detail-mailbox-entered = Ya participas en este sorteo con este buzón: las variantes de una dirección de correo, como nombre+etiqueta@, cuentan como una. Usa la cuenta con la que te apuntaste, o retira primero esa participación.
field-protected-needs-email = no puede ser false en un drop protegido

problem-too_many_unpaid_holds = Demasiados pedidos sin pagar
problem-too_many_declines = Demasiados pagos rechazados
detail-unpaid-holds = Al menos dos veces has tenido reservados los últimos artículos de este drop sin comprarlos. Podrás volver a pedir en { $minutes ->
        [one] un minuto
       *[other] { $minutes } minutos
    }.
detail-network-declines = Se han rechazado muchos pagos desde tu red. Podrás volver a pagar en { $minutes ->
        [one] un minuto
       *[other] { $minutes } minutos
    }.
detail-declines = Varios de tus pagos han sido rechazados. Consulta con tu banco. Podrás volver a pagar en { $minutes ->
        [one] un minuto
       *[other] { $minutes } minutos
    }.
