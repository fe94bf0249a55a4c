### La recogida.

## Para compradores

pickup-title = Recogida
pickup-place = Lugar de recogida
pickup-name = Nombre para la recogida
pickup-slot = Hora de recogida
pickup-zone = Zona horaria: { $zone }
pickup-choose = Elige una hora
pickup-slot-full = { $time } (completa)
pickup-instead = Prefiero recogerlo
pickup-ship-instead = Prefiero que me lo envíen
pickup-save = Guardar la recogida
pickup-change = Cambiar la recogida
pickup-none-left = Ya no quedan horas de recogida.
pickup-all-full = Todas las horas de recogida están completas, así que por ahora no se puede recoger este pedido. Puede que se libere alguna. No se te ha cobrado nada.
pickup-error-name = Escribe un nombre de 100 caracteres como máximo.
pickup-error-slot = Elige una de las horas que siguen disponibles.
pickup-collected = Recogido
pickup-not-collected = Aún no se ha marcado como recogido
pickup-missed = El vendedor lo ha marcado como no recogido. Ponte en contacto con él.
pickup-order-collected = Tu pedido se ha recogido
terms-pickup-only = solo recogida: { $place }
terms-pickup-too = o recogida: { $place }
item-pickup-only = solo recogida
note-own = Tu nota
note-field = Nota para el vendedor (opcional)
note-shown-own = Tu nota: <bdi>{ $note }</bdi>
note-shown = Nota del cliente: <bdi>{ $note }</bdi>

## El planificador

planner-pickup = Ofrecer recogida
planner-pickup-remove = Quitar la recogida
planner-place = Lugar de recogida (público)
planner-place-hint = Como un barrio o un mercado. Pon una dirección privada en el mensaje tras el pago.
planner-slot-day = Día
planner-slot-from = Desde
planner-slot-until = Hasta
planner-slot-capacity = Máx. pedidos
planner-add-slot = Añadir una hora
planner-slots-hint = Sin envío, la venta termina con el último horario.
planner-slots-days = Un fin como «18:00 +2» es dos días después del inicio.
planner-slots-change = Avisamos a los clientes del nuevo horario. Si quitas el suyo, reciben el más cercano.
planner-summary-slots = Horas de recogida: { $count }
planner-error-place = Indica dónde se recogen los pedidos.
planner-error-slot = Escribe un día, un inicio y un fin.
planner-error-slot-end = El fin debe ser posterior al inicio.
planner-error-slot-capacity = Escribe de 1 a { $most } pedidos, o nada para no limitarlos.
planner-error-slot-over = Esta hora ya pasó. Elige una posterior.
planner-error-slot-twice = Otra fila tiene el mismo inicio.

## El estudio

pickups-title = Recogidas
pickups-edit-after-end = Horas de recogida, impuestos y mensaje
pickups-list = Lista de recogidas
pickups-today = Hoy
pickups-earlier = Anteriores
pickups-progress = recogidos: { $collected } de { $count }
pickups-no-shows = No presentados: { $count }
pickups-to-collect = por recoger: { $count }
pickups-none = No hay recogidas
pickup-to-collect = Por recoger
pickup-mark = Marcar recogido
pickup-undo = Deshacer
pickup-no-show = No se presentó
pickup-no-show-note = El cliente no vino. Los artículos siguen vendidos y conservas el dinero, salvo que reembolses el pedido.
pickup-change-note = Si eliges otro horario, avisamos al cliente.
pickup-done = La recogida se ha guardado.
pickup-no-restock = Este pedido ya se recogió, así que sus unidades no vuelven a las existencias.

## Errores de la API

detail-slot-required = El pedido es para recoger: antes de pagarlo hacen falta un nombre y una hora de recogida que siga disponible.
detail-no-pickup = Este pedido no es para recoger.
detail-no-pickup-name = El pedido no tiene nombre para la recogida, o se ha borrado.
detail-pickup-name-later = El creador podrá leer el nombre cuando el pedido esté pagado.
detail-no-pickup-time = Este artículo solo se puede recoger, y ya no quedan horas de recogida.
detail-slot-not-begun = La hora de recogida aún no ha empezado, así que el cliente todavía puede venir.
detail-pickup-collected = El pedido ya está marcado como recogido.
detail-pickup-seller-moves = Ahora solo el vendedor puede cambiar la hora de recogida. Ponte en contacto con él.
detail-slot-full = Esta hora de recogida está completa. Elige otra.
problem-slot_full = La hora de recogida está completa
field-slot-not-offered = debe ser el inicio de una hora de recogida del drop que no haya pasado
field-pickup-no-slots = necesita al menos una hora; para quitar la recogida, deja vacío también el lugar
field-pickup-last-slot = la última hora de recogida debe terminar después del inicio del drop y, sin envío, no antes de su fin
field-pickup-no-slot-left = una hora eliminada tiene pedidos; conserva o añade una hora que no haya pasado, o reembólsalos primero
field-pickup-fixed = tras el inicio de un drop o de su acceso anticipado solo pueden cambiar las horas, y solo en el drop principal
field-pickup-duplicate = es obligatorio, porque las horas de recogida del original no se copian
field-pickup-at-alone = solo se puede combinar con drop_id

## What is left to do

pickups-upcoming = Próximas
pickups-overdue = Sin recoger
pickups-collect-all = Se recogieron todos
pickups-hand-over =
    { $count ->
        [one] Entrega { $count } pedido
       *[other] Entrega { $count } pedidos
    }
pickups-tomorrow =
    { $count ->
        [one] Mañana se recoge { $count } pedido
       *[other] Mañana se recogen { $count } pedidos
    }
pickups-left =
    { $count ->
        [one] { $count } pedido sin recoger
       *[other] { $count } pedidos sin recoger
    }
pickups-left-at-least = { $count } o más pedidos sin recoger
pickups-day = { $day }, todas las horas · pedidos: { $count }
