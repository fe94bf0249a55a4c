### Orders, refunds and shipping in the studio.

## The list of orders

sales-export = Export
sales-search = Search
sales-search-label = Search orders
sales-search-hint = Name, item or number
sales-filters = Filter
sales-drop = Drop
sales-all-drops = All drops
sales-from = From (receipt date)
sales-to = To (receipt date)
sales-apply = Apply
sales-wrong-search = Shorten the search, and use only ordinary characters.
sales-wrong-from = Enter a date like 2026-11-01 that is not after the end date.
sales-wrong-to = Enter a date like 2026-11-30 that is not before the start date.
sales-tab-all = All
sales-tab-to-ship = To ship
sales-tab-shipped = Shipped
sales-tab-refunded = Refunded
sales-tab-disputed = Disputed
sales-tab-withdrawn = Withdrawn
sales-tab-unpaid = Unpaid
sales-column-status = Status
sales-buyer = Customer
sales-items = Items
sales-none = No orders yet
sales-none-found = No orders found
sales-none-so-far = None among these orders. Older ones are on the next page.
sales-no-unpaid = No unpaid orders
sales-more-unpaid = There may be more. Choose a drop to see all of its unpaid orders.
sales-upgrading = The shop is being upgraded. Until then, orders are listed by drop and can’t be searched.
sales-recent = Recent orders
sales-view-all = View all orders
sales-view-unpaid = View unpaid orders
sales-view-drops = View drops
sales-still-on-sale = Still on sale
sales-sell-again = Can be sold again

## The status of an order

sales-status-paid = Paid
sales-status-free = Free
sales-status-partly-refunded = Partially refunded
sales-status-refunding = Refund pending
sales-status-refund-failed = Refund failed
sales-status-refunded = Refunded
sales-status-disputed = Disputed
sales-status-dispute-lost = Dispute lost
sales-status-unpaid = Unpaid
sales-status-paying = Payment pending
sales-status-failed = Payment failed
sales-status-expired = Expired
sales-status-cancelled = Cancelled
sales-status-to-ship = To ship
sales-status-shipped = Shipped
sales-status-withdrawn = Withdrawn
sales-status-test = Test payment

## The page of an order

sales-order-title = Order { $reference }
sales-back-to-order = Back to order
sales-receipt = Receipt
sales-units =
    { $count ->
        [one] { $count } item
       *[other] { $count } items
    }
sales-units-refunded = { $count } refunded
sales-sum-shipping = Shipping
sales-sum-total = Total
sales-sum-refunded = Refunded
sales-sum-dispute = Lost dispute
sales-sum-fee = Shop fee
sales-sum-net = Earnings
sales-sum-tax = Tax included ({ $rate }%)
sales-sum-pending = Refund pending
sales-write = Email customer
sales-mail-subject = Your order { $reference }
sales-buyer-no-email = The customer’s email address is not available.
sales-email-after-refund = A full refund hides the customer’s email address.
sales-buyer-unpaid = Contact details are shown for paid orders only.
sales-address-deleted = The address is no longer stored.
sales-address-edit = Edit address
sales-address-note = The customer is notified. If shipping or tax change, you see the difference first.
sales-address-save = Save address
sales-dispute-open = The customer has disputed this payment with their bank. It can’t be refunded while the dispute is open.
sales-dispute-lost = The customer’s bank has decided the dispute, and taken this payment back.
sales-withdrawn = The customer withdrew from this purchase on { $date }.
sales-cancel = Cancel order
sales-cancel-title = Cancel this unpaid order?
sales-cancel-note =
    { $count ->
        [one] The reserved item is released, and the customer can no longer pay the { $amount }.
       *[other] The { $count } reserved items are released, and the customer can no longer pay the { $amount }.
    }
sales-done-cancelled = Order cancelled.
sales-done-cancelling = The customer had started to pay. The order is cancelled unless that payment has already gone through.
sales-done-not-cancelled = The order was not cancelled, because its status had already changed.
sales-done-refund-started = Refund started.
sales-done-refunded = Refund issued.
sales-done-refund-recorded = Refund recorded. Pay it to the customer yourself.
sales-done-shipped = Marked as shipped.
sales-done-shipment = Shipment updated.
sales-done-undone = Shipment removed.
sales-done-address = Shipping address updated.
sales-rehearsal = This order was paid with test money. To close it without shipping it, refund it.
sales-paid-outside = Paid outside the shop, with the reference { $reference }. You pay its refunds yourself.
sales-guest = Guest
sales-on-hold = On hold
sales-on-hold-note = This order is on hold: the shipping list, packing slips and the export for labels leave it out.
shipping-mark-anyway = Mark as shipped anyway
shipping-on-hold =
    { $count ->
        [one] { $count } order is on hold because of a dispute, a withdrawal or a test payment
       *[other] { $count } orders are on hold because of disputes, withdrawals or test payments
    }
sales-dispute-mail-open = A payment is disputed (order { $reference })
sales-dispute-mail-won = A dispute is closed in your favor (order { $reference })
sales-dispute-mail-lost = A dispute is lost (order { $reference })
sales-dispute-respond = The bank sets a deadline for evidence, such as a tracking number. Submit it at Stripe if you have your own account there, or else send it to the shop’s operator.
sales-dispute-won = The dispute is closed, and the payment stands.
sales-dispute-reversed = The bank has reversed a dispute that was lost, and has given the money back.
sales-refund-cancelled = A refund of { $amount } was cancelled at Stripe, so the customer does not get it. The shop does not send it again by itself.
sales-refund-anew = The order counts as it did before. If the customer should still get the money, refund it again.
sales-refund-cancelled-subject = A refund was cancelled (order { $reference })
sales-dispute-held = Do not ship this order for now. It is on hold until the dispute is decided.
sales-dispute-released = The order is in your shipping list.
sales-refund-undeliverable = A refund of { $amount } to the customer's payment method could not be completed, and the shop has stopped trying. Try it again, or agree on another way with the customer, such as a bank transfer, and record it once it is paid. If the shop collects your payments, ask its operator to pay it.
sales-refund-in-doubt = The shop could not find out from Stripe whether this refund was paid. Before you pay it in another way, make sure that Stripe lists it neither as paid nor as pending.
sales-refund-retry = Try the refund again
sales-refund-overdue-subject = A refund is delayed (order { $reference })
sales-refund-overdue = Stripe has accepted a refund of { $amount }, but has not paid it for over a day. The shop's operator can look up why. Do not pay it in another way: the customer could get it twice.
sales-refund-record = Record as paid another way
sales-refund-mail-subject = A refund failed (order { $reference })
sales-refund-mail-open = Open the order
sales-timeline = Timeline
sales-terms = Terms of this order
sales-terms-ticked = The buyer ticked:
sales-id = Order ID:
sales-event-placed = Order placed
sales-event-confirmed = Order confirmed
sales-event-paid = Payment received
sales-event-shipped = Marked as shipped
sales-event-shipment-corrected = Shipment edited
sales-event-shipment-undone = Shipment removed
sales-event-collection-undone = Collection undone
sales-event-no-show-undone = Expected for pickup again
sales-event-by = by { $name }
sales-event-address-corrected = Shipping address edited
sales-event-refund-started = Refund started
sales-event-refunded = Refund issued
sales-event-refund-recorded = Refund recorded
sales-event-dispute-lost = Dispute lost
sales-event-dispute-reversed = Dispute won after all
sales-event-refund-cancelled = Refund cancelled at Stripe
sales-event-withdrawn = Withdrawal received

## Refunds

refund-start = Refund
refund-title = Refund
refund-available = Available to refund
refund-what = What do you want to refund?
refund-all = Everything ({ $amount })
refund-all-up-to = Everything (up to { $amount })
refund-units-hint = { $amount } each, up to { $count }
refund-units-hint-discounted = { $amount } each after the discount, up to { $count }
refund-shipping = Refund shipping ({ $amount })
refund-amount = Amount in { $currency }
refund-amount-hint = Instead of the full price of the items or of shipping: 0 to { $amount }
refund-review = Review refund
refund-no-choice = Choose what to refund.
refund-no-items = Choose at least one item or shipping, or enter an amount.
refund-wrong-units = Enter a whole number.
refund-too-many = Enter { $count } or fewer.
refund-no-amount = Enter an amount greater than zero.
refund-wrong-amount = Check the amount: { $why }.
refund-too-much = You can refund up to { $amount }.
refund-changed = This order has had a refund since you opened the form. Check what is left before you refund more.
refund-the-units = The quantity
refund-the-shipping = Shipping
refund-the-amount = The amount
refund-the-restock = Restocking
refund-not-possible = This order can’t be refunded
refund-disputed = The customer has disputed the payment, so their bank decides about the money.
refund-nothing-left = A refund of the full amount has already been started or issued.
refund-not-paid = It has not been paid.
refund-confirm-title = Refund { $amount }?
refund-of-which-shipping = Shipping included
refund-total = Refund total
refund-remaining = Still paid after this refund
refund-returned = Only if what you refund is back with you
refund-came-back = You chose “Came back” for such an item earlier. Was that for the one you refund now?
refund-came-back-same = Yes, it is counted already
refund-came-back-other = No, and it can be sold again
refund-came-back-neither = No, and it can't be sold again
refund-final = This can’t be undone.
refund-only-recorded = The shop only records this refund. Pay it to the customer yourself.
refunds-only-recorded = If an order was paid outside the shop, its refund is only recorded. Pay it to the customer yourself.
refund-confirm = Refund { $amount }
refund-change = Change
refund-item = Refund for all
refund-item-shipping = Unshipped orders also get back what the item added to their shipping.
refund-item-off-sale-hint = Unless you restock it below
refund-item-restock-hint = Unless shipped or collected
refund-item-waiting = Still waiting for it
refund-item-older = Older orders are refunded on the next page
refund-item-rest = These orders are new or have changed, and are not refunded yet.
refund-item-none = Nothing is left to refund.
refund-item-done = Refunds started.

## The list of orders to ship

shipping-more = More actions
shipping-select-all =
    { $count ->
        [one] Select { $count } order
       *[other] Select all { $count }
    }
shipping-ship-selected = Ship selected
shipping-selected-elsewhere = { $count } more on other pages
shipping-first-page = First page
shipping-none = Nothing to ship
shipping-none-selected = Select at least one order.
shipping-too-many = select at most { $count } orders at a time
shipping-done =
    { $count ->
        [one] { $count } order marked as shipped.
       *[other] { $count } orders marked as shipped.
    }

## Shipping several orders

shipping-bulk-title =
    { $count ->
        [one] Ship { $count } order
       *[other] Ship { $count } orders
    }
shipping-numbers = Tracking numbers (optional)
shipping-bulk-note = Each customer is notified.
shipping-bulk-submit =
    { $count ->
        [one] Mark { $count } order as shipped
       *[other] Mark { $count } orders as shipped
    }
shipping-left-out = Left out, because they are on hold or no longer need shipping: { $orders }
shipping-none-left = None of these orders needs shipping
shipping-changed = Some orders were shipped, refunded or put on hold in the meantime, so nothing was saved. Check the rest and confirm again.
shipping-partly-done = Marked as shipped: { $count }. The orders below were not.

## One shipment

shipping-shipment = Shipment
shipping-carrier = Carrier
shipping-number-optional = Tracking number (optional)
shipping-own-link = Use your own tracking link
shipping-link = Tracking link
shipping-link-hint = Not needed for the suggested carriers.
shipping-wrong-carrier = Enter a carrier, in one line of up to 200 characters.
shipping-wrong-number = Enter one tracking number of up to 200 characters.
shipping-wrong-link = Enter a link that starts with https:// and has up to 200 characters.
shipping-mark = Mark as shipped
shipping-add = Add another shipment
shipping-add-title = Add shipment
shipping-edit = Edit
shipping-edit-title = Edit shipment
shipping-edit-note = The customer is notified of the change.
shipping-save = Save shipment
shipping-undo = Remove shipment
shipping-undo-title = Remove this shipment?
shipping-undo-note = <bdi>{ $shipment }</bdi> is removed from the order, and the customer is notified.
shipping-undo-last = The order goes back to your orders to ship.
shipping-no-corrections = This order has reached its limit of corrections.

## Packing slips

shipping-slip = Packing slip
helpers-title = Helpers
helpers-lead = A helper's link opens your orders to ship and your pickups, with names and addresses. It shows no money, and needs no account. Anybody who has the link can use it until you revoke it.
helpers-name-hint = An order's timeline shows this name.
helpers-create = Create link
helpers-copy = Copy this link now, and send it to your helper. It will not be shown again.
helper-link = Helper's link
helper-own-link = Your link
helper-who = You help <bdi>{ $seller }</bdi> as <bdi>{ $name }</bdi>.
helper-paste = Paste the link that you were sent
helper-open = Open link
helper-link-invalid = You need a valid helper's link
helper-link-invalid-detail = Open the whole link that you were sent. If it was revoked, ask the seller for a new one.
shipping-slips = Packing slips
shipping-all-slips = Print all packing slips
shipping-print = Print
shipping-ship-printed = Ship these orders
shipping-slips-next = Next slips
shipping-slips-run = Show up to 500

## Export and import

shipping-export = Export orders to ship
shipping-import = Import tracking numbers
shipping-import-note = Fill in <code>carrier</code> and <code>tracking_number</code> in the export.
shipping-import-rows-hint = Paste up to 2,000 rows, including the header row.
shipping-import-correction = A new number for a shipped order adds a second shipment.
shipping-import-submit = Import and mark as shipped
shipping-imported =
    { $count ->
        [one] { $count } shipment added.
       *[other] { $count } shipments added.
    }
shipping-imported-known = Already imported: { $count }.
shipping-imported-skipped = Skipped without a carrier: { $count }.
shipping-import-failed = Rows that were not imported
shipping-import-failed-note = Correct them below and import again. The other rows are not added twice.
shipping-the-table = The table

## Lines and shared parcels

sales-and-more = { $items } and { $count } more
sales-status-partly-withdrawn = Partially withdrawn
sales-partly-withdrawn = The customer withdrew from the marked items on { $date }.
sales-address-same-parcel = The address also changes for the other orders in this parcel.
refund-units-of = Quantity of <bdi>{ $item }</bdi>
shipping-same-parcel = Same parcel:
shipping-also = Also mark order { $reference } as shipped
shipping-edit-same-parcel = Saving or removing it also applies to the other orders in this parcel.
