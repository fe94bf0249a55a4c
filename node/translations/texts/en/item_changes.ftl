### The prices and quantities of a drop that is published.

problem-item_changed = The item has changed
detail-item-changed = The price or the quantity of “{ $sku }” was changed meanwhile. Nothing was saved.
detail-item-held = “{ $sku }” is reserved at its present price. The price can change once that order is paid, cancelled or expired. Nothing was saved.
detail-item-too-few = The quantity of “{ $sku }” includes what is sold or reserved, so it must be at least { $least }. Nothing was saved.
detail-item-only-price = The drop has opened, so an edit can only correct prices, postage and tax classes, and “{ $sku }” is new or differs in more. To add items or change their stock, use the drop’s /items. Nothing was saved.
field-change-sku = names “{ $sku }”, which is not an item of the drop
field-price-of-no-item = is not the price of any item; name the items to correct
mail-place-price-subject = New price: { $product }
mail-place-price-text = A price has changed in { $product }. This is what your picks cost now. You keep your place, and pay nothing unless you check out.
inbox-place-price-changed = Something you picked in <b dir="auto">{ $product }</b> has a new price; you keep your place
drop-price-changed = The price has changed: { $item } now costs { $price } instead of { $before }. Press again if you want it at the new price.
again-new-price = { $item } now costs { $price } instead of { $before }.
drop-ends-at = ends { $time }
drops-ends = Ends { $day }
mail-news-ends = The sale ends { $time }.
table-title = Items and prices
table-sales = Sales by item
table-quantity = Left
table-to-shelf = Keep them on my shelf
table-on-sale = On sale
table-unsold = { $count } unsold
table-own-shipping = { $amount } shipping each
table-no-shipping = needs no shipping
table-early-note = The figures include <a href="/studio/drops/{ $drop }/items">early access</a>. You can pause it on <a href="/studio/drops/{ $drop }">its own page</a>.
table-closed = This drop is no longer on sale, so nothing was saved.
table-item-removed = An item that you changed is no longer in the drop. Nothing was saved. Check the others and save again.
table-price-changed = The price was changed to { $price } while this page was open. Save again to replace it with yours.
table-price-held = Somebody has reserved this for { $price }. The price can change once that order is paid, cancelled or expired. Pause the drop to stop new reservations.
table-quantity-changed = The quantity was changed to { $count } while this page was open. Save again to replace it with yours.
table-quantity-most = The quantity can be at most { $count }.
table-sold-for = { $count } sold, { $amount } revenue
