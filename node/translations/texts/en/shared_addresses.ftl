## Orders to the same address

shared-title = Orders to the same address
shared-note = One person with several accounts, or a family or neighbors? Check before you refund.
shared-task = { $count } orders go to one address
shared-task-detail = Over your limit. Check before you ship.
shared-task-check = Check for orders to the same address
shared-over-limit = Over your limit
shared-group =
    { $accounts ->
        [one] { $orders } orders from one account
       *[other] { $orders } orders from { $accounts } accounts
    }
shared-partial-list = Only { $count } of these orders are listed. More appear as you refund or ship them.
shared-select-all = Select all
shared-more = More orders to this address
shared-review = Refund selected orders…
shared-ship = Mark all as shipped…
shared-the-selection = The selection
shared-none = No shared addresses found
shared-confirm-title = Refund in full
shared-refunding = Refunds of { $amount } have been started.
shared-skipped = Skipped orders

## Errors of the API

field-no-orders = must include at least one order
field-max-amount = is required unless dry_run is true
field-orders-one-currency = must not mix currencies; refund each currency separately
field-order-of-drop = must name an order of this drop
field-own-order = must name an order of one of your drops
detail-refunds-more = The refunds would total { $amount }, which is more than was confirmed. Nothing was refunded.
detail-refunds-shipped = The order has been shipped, so its units cannot be restocked here.
detail-refunds-changed = The order has just had another refund. Try again.
