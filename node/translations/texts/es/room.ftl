### La sala de espera en la página de un drop y en el módulo insertado, y lo que se dice a los compradores sobre las cuotas.

## Antes del inicio

room-page-opens = La sala de espera abre: { $time }.
room-page-open = La sala de espera está abierta.
room-page-count =
    { $count ->
        [one] Hay { $count } persona esperando.
       *[other] Hay { $count } personas esperando.
    }
room-page-fair = Puedes entrar hasta que empiece el drop. Los turnos se sortean, así que llegar pronto no da ventaja.
room-page-how = Quienes están en la sala de espera al inicio reciben un artículo por ronda, en un orden sorteado. Los demás van después.
room-page-join = Entrar en la sala de espera
room-page-join-note = Entrar es gratis. Solo pagas si llega tu turno y completas la compra.
room-page-ready = Has iniciado sesión. Con la sala de espera abierta, elige un artículo para entrar.
room-page-not-in = Aún no estás en la sala de espera. Elige un artículo para entrar.
room-page-not-open = La sala de espera aún no está abierta.
room-page-closed = La sala de espera ha cerrado, así que no se ha cambiado nada.
room-page-entered = Estás en la sala de espera.
room-page-stay = No tienes que pulsar nada al inicio. Deja esta página abierta para ver tu resultado.
room-page-leave = Salir de la sala de espera
room-page-left = Era tu última elección, así que has salido de la sala de espera.
embed-room-join = Entrar en la sala de espera
embed-room-opens-in = La sala de espera abre en { $time }
embed-sale-in = La venta empieza en { $time }
embed-entrants-first = De momento solo pueden comprar quienes han participado. Lo que quede se abrirá a todo el mundo en { $time } como máximo.
embed-sale = La venta empieza el { $time }
embed-room-opens = La sala de espera abre: { $time }
embed-room-fair = Los turnos se sortean, así que llegar pronto no da ventaja.

## El resultado

room-page-shuffled = Quienes estaban en la sala de espera fueron primero, en un orden sorteado. <a href="/drops/{ $drop }/draw">Comprobar el orden</a>
room-page-offering = El drop ha empezado.
room-page-offering-note = Enseguida verás tu resultado.
room-page-paused = Conservas tu puesto mientras el drop está en pausa.
room-page-ordered = Ya has hecho tu pedido.
room-page-lapsed = Llegó tu turno, pero esa reserva ha terminado.
room-page-some-unpaid = Lo que no se paga a tiempo pasa al siguiente. Te avisaremos si llega tu turno.
room-page-far = Es poco probable que llegue tu turno: tenías delante a muchas más personas que unidades sin pagar. Te avisaremos si llega.
room-page-all-sold = Todo lo que elegiste está vendido. Tu turno solo puede llegar si se devuelven o se añaden unidades.
room-page-out = Ya no estás en la lista de espera.
room-page-missed = La sala de espera ha cerrado. Quienes estaban en ella van primero.
room-page-ended = El drop ha terminado. Ya no estás en espera.
room-page-cancelled = El drop se ha cancelado. Ya no estás en espera.
room-page-unavailable = Este drop se ha retirado. No se reparte nada a menos que se restablezca.

## La selección, en la sala de espera, en un sorteo o en la lista de espera. { $place } es un ordinal, como «14.º».

picks-choose = Elegir
picks-add = Añadir a mi selección
picks-number = Opción { $number }
picks-on-waitlist = En lista de espera
picks-count =
    { $count ->
        [one] { $count } artículo elegido
       *[other] { $count } artículos elegidos
    }
picks-only = Tu elección: <bdi>{ $item }</bdi>
picks-quantity = Cantidad: hasta { $count }
picks-prefer = Poner como primera opción
picks-how-many = ¿Cuántos de estos quieres?
picks-want-fewer = Quiero menos
picks-want-more = Quiero más
picks-too-many = Puedes elegir hasta { $count } artículos. Quita uno primero.
picks-out-of-range = Elige un número del 1 al { $count }.
picks-no-option = Elige primero una opción.
picks-merged = Tu selección había cambiado mientras tanto, quizá en otro dispositivo. Así queda ahora.
picks-not-in-draw = Aún no participas en el sorteo. Elige un artículo para participar.
picks-left-draw = Era tu última elección, así que has salido del sorteo.
picks-withdrawn = Tu opción { $number } se ha retirado de la venta. El resto de tu selección no cambia.
picks-sold-early = { $item } se ha agotado en el acceso anticipado.
picks-price-risen = El precio de { $item } ha subido de { $before } a { $price }.
picks-next-for = Encabezas la lista de espera de { $item }.
picks-sold-waiting = { $item } se ha agotado. Sigues en la lista por si vuelve.
picks-place-for = Estás en el { $place } puesto de la lista de espera de { $item }.
picks-waiting-for = Estás en la lista de espera de { $item }.
picks-others-available =
    { $count ->
        [one] Queda { $count } artículo más.
       *[other] Quedan otros { $count } artículos.
    }
picks-in-part = { $item }: te hemos reservado { $count } de { $wanted }. Conservas tu puesto para el resto.
picks-others-kept = Sigues en la lista de espera de { $items }.
picks-confirm-remove = ¿Renunciar a tu puesto en la lista de espera de { $item }?
picks-confirm-leave = ¿Salir de la lista de espera y renunciar a tu puesto?
picks-no-pickup-time = Un artículo que esperas solo se puede recoger, y ya no quedan horas de recogida. Conservas tu puesto por si se añade alguna.
picks-at-limit = Otros pasan antes que tú mientras estés en tu límite o tengas que esperar por reservas sin pagar. Conservas tu puesto.
picks-leftovers = El resto se guarda para ti y los demás participantes (hasta { $time }).
picks-entrants-first = Quienes se apuntaron antes eligen primero (hasta { $time }). Puedes unirte a la lista de espera.

## Cuotas y pedidos sin pagar

share-page-reached = Compradores de tu red o de tu dominio de correo acaban de reservar o comprar su parte de este drop. Únete a la lista de espera para tener tu turno después de ellos, mientras queden unidades.
share-page-moved-back = Algunas reservas de tu red o tu dominio de correo no se pagaron, así que otras personas van antes que tú, aunque se apunten después.
share-page-passed-over = Por ahora otros pasan antes que tú, porque compradores de tu red o de tu dominio de correo acaban de tener su parte de este drop. Conservas tu puesto.
share-page-unpaid = Ver tus pedidos sin pagar
share-page-unconfirmed = Confirma ahora tu dirección de correo. Si no, puede que solo tengas { $minutes } min para pagar cuando llegue tu turno.

## Where a buyer stands. Emails use these texts too, so they have no markup. Headlines are set in large type.

standing-outside = Aún no estás dentro.
standing-in = Estás dentro.
standing-won =
    { $count ->
        [one] Es para ti.
       *[other] Son para ti.
    }
standing-lost = Esta vez no.
standing-next = Encabezas la lista.
standing-in-line = Estás en la lista.
standing-moved-back = Otros van primero.
standing-outside-room = Aún no estás en la sala de espera.
standing-outside-draw = Aún no participas en el sorteo.
standing-join-room = Basta con elegir uno para entrar en la sala de espera.
standing-join-draw = Basta con elegir uno para participar en el sorteo.
standing-pay =
    { $count ->
        [one] Completa el pedido a tiempo para conservarlo.
       *[other] Completa el pedido a tiempo para conservarlos.
    }
standing-missed =
    { $count ->
        [one] Otra persona se ha llevado { $items }.
       *[other] Otras personas se han llevado { $items }.
    }
standing-comma = { $first }, { $next }
standing-and = { $first } y { $last }

## Around that statement, on the page

standing-opens = Empieza: { $time }
standing-tap-heart = Toca el corazón de tus favoritos, por orden de preferencia.
standing-second-pick = Añade un segundo favorito
standing-second-pick-why = El primero puede ser para otra persona.
standing-up-to = Elige hasta { $count } artículos.
standing-random = El orden es aleatorio.
standing-choose = Elegir favoritos
standing-your-pick = Tu favorito en { $place } lugar
standing-leftovers = Elige entre lo que queda
standing-see-left = Ver lo que queda
standing-all-items = Todos los artículos
standing-why-email = ¿Dónde te escribimos?
standing-check-email = Revisa tu correo
standing-dock = Siguiente paso
