### Units that are given up, and refunds that count earlier ones.

line-units-to-deliver = { $count } still to deliver
line-units-delivered = { $count } shipped or collected
refund-part = A part
refund-undelivered-first = Items that were not shipped yet count first.
refund-undelivered = Of these, no longer to be delivered
refund-shipping-share = Include these items’ share of shipping
refund-amount-or-shipping = Leave the amount empty, or choose either items or shipping for it.
refund-units-reduced = Less { $amount } already refunded
refund-already = Already refunded for them
refund-already-note = An earlier refund counts towards these items. If it was for something else, choose Change and enter the amount.
refund-kept-shipping = Shipping kept
refund-kept-shipping-note = Another order in the same parcel still needs the shipping that is kept. It goes back if you refund the whole parcel.
refund-no-share = Shipping costs the same without these items.
refund-no-money = No money goes back.
refund-rest-owed = The other items are still to be delivered.
refund-deliver-title =
    { $count ->
        [one] Will you still deliver this item?
       *[other] Will you still deliver these items?
    }
refund-below-price = { $amount } is less than the price.
refund-deliver = Yes, only refund the money
refund-do-not-deliver = No, remove from the order
refund-ends-free-shipping = What the customer keeps is below your sum for free shipping, and would have cost { $amount } to ship. This refund does not deduct that. To do so, go back and enter a lower amount.
refund-keep-title = { $count ->
    [one] Does the customer keep this item?
   *[other] Does the customer keep these items?
}
refund-not-delivered = What is listed here is removed from the order.
refund-remove-title =
    { $count ->
        [one] Remove { $count } item from the order?
       *[other] Remove { $count } items from the order?
    }
refund-remove =
    { $count ->
        [one] Remove { $count } item
       *[other] Remove { $count } items
    }
sales-done-removed = Items removed from the order.
sales-event-removed = Items removed
sales-unused-shipping = Nothing is left to ship, but { $amount } of shipping in order { $reference } has not been refunded.
mail-removed-subject = Your order has changed: { $product } (order { $reference })
mail-removed-text = The seller has removed the items below from your order. No money is refunded with this change.
mail-cancelled-after-refund = The rest of this order was cancelled. All that you paid for it was refunded earlier.
field-amount-or-shipping = cannot be combined with shipping
field-share-needs-units = needs the units whose share is refunded
field-return-of-owed-units = would cancel units that are still to be sent; ship those first, or send restock in its place to cancel them
field-keep-needs-units = needs units and an amount
sales-field-product = must be the ID of a product
refund-item-not-left = The order has none of this item left to refund.
field-no-money-left = cannot be refunded: no money is left of this order
detail-refund-under-way = This refund has been paid, or is still in progress. Do not pay it in another way as well.
detail-payment-readable = This payment can still be read at Stripe, so the shop will get its result from there.
detail-nothing-to-settle = The order has no abandoned payment or open dispute that waits for this outcome.
