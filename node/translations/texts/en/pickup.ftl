### Pickup.

## For buyers

pickup-title = Pickup
pickup-place = Pickup location
pickup-name = Name for pickup
pickup-slot = Pickup time
pickup-zone = Time zone: { $zone }
pickup-choose = Choose a time
pickup-slot-full = { $time } (full)
pickup-instead = Pick it up instead
pickup-ship-instead = Have it shipped instead
pickup-save = Save pickup
pickup-change = Change pickup
pickup-none-left = There are no pickup times left.
pickup-all-full = All pickup times are full, so this order can't be picked up for now. A time may become free again. You haven't been charged.
pickup-error-name = Enter a name of up to 100 characters.
pickup-error-slot = Choose one of the times that are still available.
pickup-collected = Collected
pickup-not-collected = Not marked as collected yet
pickup-missed = The seller has marked it as not picked up. Please contact them.
pickup-order-collected = Your order was collected
terms-pickup-only = pickup only: { $place }
terms-pickup-too = or pickup: { $place }
item-pickup-only = pickup only
note-own = Your note
note-field = Note to the seller (optional)
note-shown-own = Your note: <bdi>{ $note }</bdi>
note-shown = Customer's note: <bdi>{ $note }</bdi>

## The planner

planner-pickup = Offer pickup
planner-pickup-remove = Remove pickup
planner-place = Pickup location (public)
planner-place-hint = Such as a district or a market. Put a private address in the message after payment.
planner-slot-day = Day
planner-slot-from = From
planner-slot-until = Until
planner-slot-capacity = Max. orders
planner-add-slot = Add a time
planner-slots-hint = Without shipping, orders close with the last time.
planner-slots-days = An end such as "18:00 +2" is two days after the start.
planner-slots-change = We tell customers of a new time. If you remove theirs, they get the nearest one.
planner-summary-slots = Pickup times: { $count }
planner-error-place = Enter where orders are picked up.
planner-error-slot = Enter a day, a start and an end.
planner-error-slot-end = It must end after it starts.
planner-error-slot-capacity = Enter 1 to { $most } orders, or nothing for no limit.
planner-error-slot-over = This time is already over. Choose a later one.
planner-error-slot-twice = Another row has the same start.

## The studio

pickups-title = Pickups
pickups-edit-after-end = Pickup times, tax and message
pickups-list = Pickup list
pickups-today = Today
pickups-earlier = Earlier
pickups-progress = { $collected } of { $count } collected
pickups-no-shows = No-shows: { $count }
pickups-to-collect = { $count } to go
pickups-none = No pickups
pickup-to-collect = To collect
pickup-mark = Mark collected
pickup-undo = Undo
pickup-no-show = No-show
pickup-no-show-note = The customer didn't come. The items stay sold and you keep the money, unless you refund the order.
pickup-change-note = If you choose another time, the customer is told.
pickup-done = The pickup was saved.
pickup-no-restock = This order was collected, so its items are not restocked.

## Errors of the API

detail-slot-required = The order is picked up, and needs a name and a pickup slot that is still offered before it can be paid.
detail-no-pickup = The order is not for pickup.
detail-no-pickup-name = The order has no name for pickup, or it was deleted.
detail-pickup-name-later = The creator can read the name once the order is paid.
detail-no-pickup-time = This item can only be picked up, and there are no pickup times left.
detail-slot-not-begun = The pickup time hasn't begun yet, so the customer can still come.
detail-pickup-collected = The order is already marked as collected.
detail-pickup-seller-moves = Only the seller can change the pickup time now. Please contact them.
detail-slot-full = This pickup time is full. Choose another one.
problem-slot_full = The pickup time is full
field-slot-not-offered = must be the start of one of the drop's pickup slots that is not over
field-pickup-no-slots = needs at least one slot; to remove pickup, leave the place empty too
field-pickup-last-slot = the last pickup slot must end after the drop opens and, without shipping, not before the drop ends
field-pickup-no-slot-left = a removed pickup time has orders, so keep or add a time that is not over, or refund them first
field-pickup-fixed = only the slots can change once a drop or its early access has opened, and only in the main drop
field-pickup-duplicate = is required, because the slots of the original are not copied
field-pickup-at-alone = can only be combined with drop_id

## What is left to do

pickups-upcoming = Upcoming
pickups-overdue = Not collected
pickups-collect-all = All were collected
pickups-hand-over =
    { $count ->
        [one] Hand over { $count } order
       *[other] Hand over { $count } orders
    }
pickups-tomorrow =
    { $count ->
        [one] { $count } order will be picked up tomorrow
       *[other] { $count } orders will be picked up tomorrow
    }
pickups-left =
    { $count ->
        [one] { $count } order not collected
       *[other] { $count } orders not collected
    }
pickups-left-at-least = { $count } or more orders not collected
pickups-day = { $day }, all times · orders: { $count }
