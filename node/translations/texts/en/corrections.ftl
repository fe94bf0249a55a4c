### Correcting a published drop.

field-draw-fixed = can only be changed in a draw whose entries have not closed
field-draw-too-soon = must be at least an hour from now, so that people can still enter
field-slot-id = must be the id of one of the drop's pickup slots, or absent for a new one
news-correction = Correction: a new time for { $product }
news-now-opens = It opens on { $time }.
news-now-closes = Entries close on { $time }.
mail-time-corrected = { $creator } has changed the time. The link stays the same.
mail-draw-moved-subject = New closing time: { $product }
mail-draw-moved-text = Entries for { $product } now close on { $time }. This does not change your entry. Round { $round } of the public random number decides the draw.
inbox-place-draw-moved = The draw for <b dir="auto">{ $product }</b> has a new closing time; you keep your entry
inbox-seller-fully-booked = All pickup times of <b dir="auto">{ $product }</b> are full
alert-fully-booked-subject = Fully booked: { $product }
alert-fully-booked-text = All pickup times are full, so new customers can't order for pickup. Add a time, or allow more orders in one.
pickups-add-time = Add a pickup time
pickup-fully-booked = Fully booked
planner-error-pickup-before-winners = Winners have { $time } after the draw to pay. Offer a pickup time that ends later than that.
pickup-fully-booked-note = Already have a pickup time? You can order more.
terms-pickup-full = pickup fully booked: { $place }
effect-opening = If you move it, followers who were told get a correction.
effect-closing = You can move it to an hour from now, or later.
effect-entrants =
    { $count ->
        [one] The { $count } person who has entered stays in and is told.
       *[other] The { $count } people who have entered stay in and are told.
    }
effect-slot-full = Full
effect-slot-orders =
    { $count ->
        [one] { $count } order moves with this time
       *[other] { $count } orders move with this time
    }
edit-presentation = Title and description
edit-items = Prices and quantities
planner-error-draw-order = The drop must open before entries close, and end after the draw.
delay-move-pickup = Move the pickup times
