### The prices and quantities of a drop that is published.

problem-item_changed = The item has changed
detail-item-changed = The price or the quantity of “{ $sku }” was changed meanwhile. Nothing was saved.
detail-item-held = “{ $sku }” is reserved at its present price. The price can change once that order is paid, cancelled or expired. Nothing was saved.
detail-item-too-few = The quantity of “{ $sku }” includes what is sold or reserved, so it must be at least { $least }. Nothing was saved.
detail-item-only-price = The drop has opened, so an edit can only correct prices, and “{ $sku }” is new or differs in more. To add items or change their stock, use the drop’s /items. Nothing was saved.
field-change-sku = names “{ $sku }”, which is not an item of the drop
field-price-of-no-item = is not the price of any item; name the items to correct
mail-place-price-subject = New price: { $product }
mail-place-price-text = A price has changed in { $product }. This is what your picks cost now. You keep your place, and pay nothing unless you check out.
inbox-place-price-changed = Something you picked in <b dir="auto">{ $product }</b> has a new price; you keep your place
