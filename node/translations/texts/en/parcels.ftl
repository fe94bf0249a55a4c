### Parcels with some of the units of an order, and items with their own shipping.

field-postage-without-shipping = must be left out for an item that needs no shipping
field-shipment-lines = must name units that are still to be shipped, each item once
detail-last-shipment = An order can have { $most } shipments, and the last of them must have all that is left.

## The seller's pages.

sales-status-partly-shipped = Partly shipped
sales-done-partly-shipped = Shipment saved. The rest of the order is still to ship.
shipping-some-items = Ship only some of the items
shipping-units = In this parcel
shipping-units-open = { $count } to ship
shipping-wrong-units = Enter how many of each item are in this parcel: at least one in all, and no more than are still to ship.
shipping-number-used = An earlier parcel of this order has this tracking number.
shipping-number-twice = Order { $reference } has this tracking number too, and goes to another address.
shipping-rest = Still to ship:
shipping-rest-of-order = The rest of a partly shipped order
shipping-slip-rest = Other items of this order were shipped earlier.
shipping-undo-units = Its items go back to your list to ship.
shipping-unselected = These orders belong in the same parcel, and you have not selected them. They stay on your list unless you tick them.
item-needs-no-shipping = needs no shipping

## The buyer's pages and emails.

order-has-partly-shipped = Part of your order has shipped
order-partly-sent = Partly shipped
order-rest-follows = Still to come:
mail-partly-shipped-subject = Partly shipped: { $product } (order { $reference })
mail-partly-shipped-text = Part of your order is on its way. The rest will be shipped separately.
mail-rest-shipped-text = The rest of your order is on its way.
mail-shipped-in-parcel = In this parcel
mail-shipped-latest = { $carrier } (latest shipment)
mail-shipped-follows = Still to come
mail-delay-rest-text = The seller now expects to ship the rest of your order by { $date }, and gives this reason:

## Items with their own shipping.

terms-postage-by-item = shipping from { $price }, depending on the item
terms-rates-of-items = { $rates }. Items with their own shipping, per piece, plus the difference for dearer destinations: { $items }
checkout-own-rates = Some of these items have their own shipping cost.
checkout-joins-parcel-plain = Ships with your order { $reference }, so you pay only what these items add.
detail-parcel-busy = Shipping depends on your other order in this parcel. Finish or cancel its payment first. Nothing was charged.
detail-difference-changed = The difference has changed, so nothing was saved.
order-rates-kept = Paid orders keep their rates until you apply the new ones to each.
order-rates-orders = See paid orders
order-rates-differ = The drop has other shipping or tax rates now.
order-rates-start = See difference
order-rates-title = Apply the current rates?
order-rates-less = The order costs { $amount } less.
order-rates-more = The order costs { $amount } more. You bear that, and the customer pays nothing extra.
order-rates-note = Changes are booked today. Earlier months stay as they are.
order-rates-save = Apply rates
order-rates-done = The rates were applied.
address-change-title = Ship to this address?
address-change-less = It costs { $amount } less there.
address-change-more = It costs { $amount } more there. You bear that, and the customer pays nothing extra.
address-change-same = The total stays the same.
address-change-less-tax = The tax in your books falls by { $amount }.
address-change-more-tax = The tax in your books rises by { $amount }.
address-change-not-served = This drop has no rates for that place, so shipping stays as paid and its general tax rate applies. For another rate, add the place to the drop first.
address-change-refund = Refund { $amount } to the customer
sales-event-changed-by-buyer = Address or note changed by the customer
sales-changed-by-buyer = The customer changed the address or note after paying. Check your label.
address-change-either-tax = Tax in your books: { $refunded } with the refund, { $kept } without it.
