### Sellers' orders: errors of the API, and what buyers are told of corrections.

detail-orders-indexing = Older orders are still being indexed after the upgrade. Try again in a moment.
detail-no-shipment = This order has no such shipment.
detail-corrections-full = The shipments and address of an order can be corrected at most { $most } times, because the buyer is told each time.
detail-address-changed = The address has just been changed. Check it and try again.
detail-refundable-changed = Another refund was made for this order in the meantime, so this one was not made. Check the amount again.

field-shipment-exists = belongs to another shipment of this order
field-no-shipping-left = cannot be refunded: there is no shipping cost left
field-restock-shipped = is not possible once the order was shipped or collected; send returned in its place if the units are back with you
field-nothing-to-refund = must be at least 1, unless shipping or an amount is refunded
field-null-refund = must not be null; leave it out to refund all that is left
field-no-lines = must name at least one line; leave it out for the whole order
field-line-of-order = must be the sku of a line of the order, and be named only once
field-line-units-left = must be 1 to { NUMBER($left, useGrouping: "false") }
field-line-refunded = cannot be named: all units of this line were refunded
field-line-units = must have one number for each line of the order ({ $count }), separated by commas, and none above the units that are left
field-lines-required = does not say which items are meant: this order has several lines, so name them in lines
field-units-or-lines = cannot be combined with lines
field-free-units = has only units that cost nothing, so there is nothing to refund
field-day-before-first = must not be before the first day
field-reference = must be an order reference such as K7M2-9QXD

inbox-shipment-corrected = Tracking details updated for <b dir="auto">{ $product }</b>
inbox-shipment-undone = A shipment of <b dir="auto">{ $product }</b> was recorded by mistake
inbox-address-corrected = The seller changed your shipping address for <b dir="auto">{ $product }</b>

mail-shipment-corrected-subject = Shipping update: { $product }
mail-shipment-corrected-text = The seller has corrected the shipping details of your order. These replace the ones you got before.
mail-shipment-undone-subject = Not shipped yet: { $product }
mail-shipment-undone-text = The seller had marked your order as shipped and has now undone that. Your order is still valid and is waiting to be shipped.
mail-address-corrected-subject = Shipping address changed: { $product }
mail-address-corrected-text = The seller has changed the shipping address of your order. Please check it. You can change it yourself until the order ships.
mail-correction-order = Order
mail-correction-reason = You are receiving this email because the seller changed an order of yours.
