### Errors of carts and shared parcels.

problem-no_cart = This needs an order of its own
problem-cart_full = The cart is full
problem-product_limit_reached = The limit for this product is reached
problem-item_unavailable = An item is not available
problem-shared_parcel = The order shares a parcel
detail-line-unavailable = An item is no longer for sale. If it is in your cart, remove it to pay for the others.
detail-line-product-limit = The limit for this product is { $limit } per customer.
detail-line-no-cart = This drop has no cart. Each item is an order of its own.
detail-line-long-hold = This order is held for longer than a cart, so nothing can be added to it. Order the other items separately.
detail-line-while-paying = The order is being paid, so its items cannot be changed now.
detail-line-cart-full = An order can have at most { $lines } different items and { $units } units.
detail-line-own-price = The total is not the drop's price times the quantity, because the item has its own price or tax is added. Send the total in the URL, as in /v1/orders?expected_amount=2450, with a new idempotency key. Nothing was charged.
detail-parcel-closed = The parcel with your earlier order has left or changed, so shipping has changed too. Nothing was charged.
detail-shared-parcel = This order is shipped together with another one that is not paid yet. Try again once that is paid or has expired.
