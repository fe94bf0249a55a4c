### Correcting a published drop.

field-draw-fixed = solo se puede cambiar en un sorteo cuyas inscripciones no han cerrado
field-draw-too-soon = debe ser dentro de una hora como mínimo, para que aún se pueda participar
field-slot-id = debe ser el id de un horario de recogida del drop, u omitirse si es nuevo
news-correction = Corrección: nueva hora para { $product }
news-now-opens = Empieza el { $time }.
news-now-closes = Las inscripciones cierran el { $time }.
mail-time-corrected = { $creator } ha cambiado la hora. El enlace sigue siendo el mismo.
mail-draw-moved-subject = Nueva hora de cierre: { $product }
mail-draw-moved-text = Las inscripciones de { $product } cierran ahora el { $time }. Tu participación no cambia. La ronda { $round } del número aleatorio público decide el sorteo.
inbox-place-draw-moved = El sorteo de <b dir="auto">{ $product }</b> tiene nueva hora de cierre; sigues participando
inbox-seller-fully-booked = Todos los horarios de recogida de <b dir="auto">{ $product }</b> están completos
alert-fully-booked-subject = Horarios completos: { $product }
alert-fully-booked-text = Todos los horarios de recogida están completos, así que los clientes nuevos no pueden pedir para recoger. Añade un horario o admite más pedidos.
pickups-add-time = Añadir un horario de recogida
pickup-fully-booked = Horarios completos
planner-error-pickup-before-winners = Quienes ganen tienen { $time } tras el sorteo para pagar. Ofrece un horario de recogida que termine más tarde.
pickup-fully-booked-note = ¿Ya tienes horario de recogida? Puedes pedir más.
terms-pickup-full = recogida completa: { $place }
effect-opening = Si lo cambias, los seguidores ya avisados reciben una corrección.
effect-closing = Puedes cambiarlo a dentro de una hora o más tarde.
effect-entrants =
    { $count ->
        [one] { $count } persona sigue participando y recibe un aviso.
       *[other] { $count } personas siguen participando y reciben un aviso.
    }
effect-slot-full = Completo
effect-slot-orders =
    { $count ->
        [one] { $count } pedido sigue a este horario
       *[other] { $count } pedidos siguen a este horario
    }
edit-presentation = Título y descripción
edit-items = Precios y cantidades
planner-error-draw-order = El drop debe empezar antes del cierre de inscripciones y terminar después del sorteo.
delay-move-pickup = Cambiar los horarios de recogida
