### Swapping an item of a paid order.

swap-start = Swap
swap-title = Swap an item
swap-for = The buyer gets instead
swap-sold-out = None left
swap-replacement = Replacement
swap-free = { $count } left
swap-units = How many
swap-units-needed = Enter how many to swap.
swap-note = Same total. The buyer is told.
swap-note-shipped = If you swap something that you have shipped, the new item goes on your list to ship.
swap-nothing = No other item of this drop has the same price. Refund this one, and let the buyer order again.
swap-done = The item was swapped.
swap-event = Swapped
swap-made = { $count } × { $new } instead of { $old }
swap-replaced = { $count } × { $new } as a replacement
swap-refused-cancelled = The drop was cancelled, so its orders are refunded and cannot be changed.
swap-refused-line = The order does not have this item.
swap-refused-units = Swap at least one, and no more than the order has left: { $count }.
swap-refused-withdrawn = The buyer has withdrawn from this purchase. Refund it, or ask them to take the withdrawal back.
swap-refused-item = Choose another item of the same drop.
swap-refused-unavailable = That item is not on sale. Nothing was swapped.
swap-refused-price = That item has another price. Refund this one, and let the buyer order again.
swap-refused-shipping = Only one of the two items is shipped, so they cannot be swapped.
swap-refused-part = This order has no room for a further item. Swap all of this one, or none.
swap-refused-limit = The buyer would have more of that product than its limit of { $limit }.
swap-refused-sold-out = None of that item is left, or it is kept for people who are waiting. Nothing was swapped.
swap-refused-few = Too few of that item are left: { $count }. Nothing was swapped.
swap-refused-address = The buyer's address is no longer stored, so nothing more can be shipped for this order.
inbox-order-swapped = The seller swapped an item in your order of <b dir="auto">{ $product }</b>
mail-swapped-subject = Item swapped: { $product }
mail-swapped-text = The seller has swapped an item in your order. The total stays the same. If you did not ask for this, please contact the seller.
