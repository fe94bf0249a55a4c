### A drop with many items: its grid, the view of one item, and the cart bar.

## Items in the grid and in their own view

item-price-from = from { $price }
item-available = Available
item-stock = { $count } available
item-in-other-cart = In someone's cart
item-reserved = Reserved by someone
item-for-waitlist = Kept for the waitlist
item-sold = Sold
item-no-pickup-time = No pickup times left
item-unavailable = Not available
item-not-found = This item isn't available in this drop.
item-add = Add
item-waitlist = Waitlist
item-back = All items of <bdi>{ $title }</bdi>

## The cart bar

cart-title = Your cart
cart-add = Add to cart
cart-count =
    { $count ->
        [one] { $count } item
       *[other] { $count } items
    }
cart-checkout = Checkout
cart-view-order = View order
cart-paying = Payment in progress
cart-yours = In cart
cart-reserved = { $count } reserved for you
cart-remove = Remove
cart-confirm-remove = Remove { $item } from your cart? Someone else may get it.
cart-less = One less
cart-more = One more
cart-your-email = Your email address
cart-remind = Remind me
cart-empty = Nothing is reserved or picked.
cart-orders = In { $count } orders
cart-other-order = View your other order
cart-how = Your cart is reserved for { $minutes } min from its first item. Adding more doesn't extend that.
cart-shipping-grows = further items can add to shipping
cart-shipping-rates = { $first }. Each further item: { $further }

## What came of a press

cart-ready = You're signed in. While the drop is on sale, one press reserves an item.
cart-no-quantity = Enter a quantity of 1 or more.
cart-has-already = You have already reserved { $count } of this item.
cart-lost-to-cart = Someone was faster: { $item } is reserved. It may come back if they don't pay.
cart-lost-sold = { $item } is sold out.
cart-no-more = No more of { $item } is available. Yours stay reserved.
cart-only-so-many = You can have at most { $count } of { $item } right now. Choose fewer.
cart-back-again = { $item } wasn't available just now. Try again.
cart-locked = This order is being paid, so its items can't be changed.
cart-new-while-paying = Your other order is being paid, so this item is in a new cart.
cart-new-after-expiry = Your earlier cart had expired, so this item is in a new one.
cart-new = This item couldn't be added to your other order, so it is in a new cart. You'll find both among your orders.
cart-expired = Your reservation has expired. You can reserve the items again while they are available.
cart-ordered = Your order is confirmed. You'll find it among your orders.
cart-changed = Your cart has changed since this page was loaded. It is now up to date.
cart-moved = Your cart is now open in another browser.
cart-emptied = Your cart has changed since this page was loaded. No longer reserved: { $items }.
cart-added-items = Added: { $items }.
cart-removed-items = Removed: { $items }.
cart-failed = We couldn't confirm that. Check this page and try again.

## The embed

embed-from = from { $price }
embed-reserved = Reserved
embed-all-items = View all items
embed-pickup = Pickup available
embed-pickup-only = Pickup only
