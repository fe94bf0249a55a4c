### Límites por buzón y por tarjeta.

checks-title = Comprobaciones
checks-account = El límite se aplica por cuenta.
checks-mailbox = Los compradores necesitan un correo confirmado. El límite se aplica por cuenta y por buzón.
checks-card = Los compradores necesitan un correo confirmado. El límite se aplica por cuenta, por buzón y por tarjeta de pago.
checks-card-only = El límite se aplica por cuenta y por tarjeta de pago.
checks-partial = Estas comprobaciones empezaron durante la venta. Los pedidos y las participaciones anteriores solo se contaron por cuenta.
checks-unverifiable = Nadie ajeno a la tienda puede verificar estas comprobaciones, porque usan datos privados.
checks-draw-account = Cada cuenta puede participar una vez. No se comparan buzones ni tarjetas.
checks-draw-mailbox = Cada buzón puede participar una vez, con un correo confirmado. Una vez cerrada la lista, no se elimina a nadie.
checks-draw-card-only = Cada cuenta puede participar una vez. No se comparan los buzones.
checks-draw-card = Si la tarjeta de un ganador ya ha llegado al límite, puede pagar con otra; si no, el turno pasa a la siguiente persona.
card-is-shared = Se acepta; es la misma tarjeta para todas las cuentas
order-card-limit = Esta tarjeta ha llegado al límite de este drop. No se te ha cobrado nada. Usa otra tarjeta
order-card-required = Este drop solo se puede pagar con tarjeta. No se te ha cobrado nada
problem-mailbox_limit_reached = Has llegado al límite por buzón
detail-mailbox-limit = El límite es de { $limit } por buzón, y las variantes de una dirección de correo, como nombre+etiqueta@, cuentan como una. Si tienes un pedido sin pagar en otra cuenta, págalo o cancélalo allí.
detail-mailbox-waiting = Tu buzón ya está en la lista de espera: las variantes de una dirección de correo, como nombre+etiqueta@, cuentan como una. Usa la cuenta que ya está en la lista, o sal primero de la lista con ella.
detail-mailbox-entered = Tu buzón ya participa en este sorteo: las variantes de una dirección de correo, como nombre+etiqueta@, cuentan como una. Usa la cuenta que ya participa, o retira primero su participación.
field-protected-needs-limit = debe ser al menos 1 en un drop protegido
field-protected-needs-email = no puede ser false en un drop protegido

problem-too_many_unpaid_holds = Demasiados pedidos sin pagar
problem-too_many_declines = Demasiados pagos rechazados
detail-unpaid-holds = Dos o más pedidos tuyos de este drop quedaron sin pagar mientras estaba agotado. Podrás volver a pedir en { $minutes ->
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
