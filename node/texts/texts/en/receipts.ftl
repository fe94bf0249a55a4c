### Bills, receipts and credit notes.

cart-free-shipping = { $amount } more for free shipping
cart-ships-free = Free shipping
checkout-new-rates = The seller has changed shipping or tax, and your total is now { $total }. You have not been charged. Check the total, then pay.
bill-reduction = Covered by the seller
bill-overpaid = Overpaid after the change of address
bill-other-countries = countries without their own rate
document-number = Number
document-date = Issued on
document-rate = Tax rate
document-percent = { $rate }%
document-net = Net
receipt-line-rate = { $rate }% tax
receipt-later = Since this receipt
receipt-swap = { $count } × <bdi>{ $old }</bdi> replaced by <bdi>{ $new }</bdi>
receipt-correction = Correction of { $date }
credit-note-title = Credit note
credit-note-receipt = For receipt
credit-note-void = Void
credit-note-void-since = Void since { $date }: this refund has failed.
mail-receipt-net = Net amount ({ $rate }%)
field-bill-not-shipped = is not a place that this order can be shipped to
field-bill-pickup = needs a drop with pickup, and cannot be combined with country
field-shipping-amount-alone = cannot be combined with amount, shipping or shipping_share
checkout-lost-country = The seller does not ship to this country now: { $country }.
receipt-address-changed = Changed after the purchase
