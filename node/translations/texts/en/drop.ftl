### The page of a drop: photos, the controls, and the results of draws.

## The top of the page

drop-read-more = Read more
drop-read-less = Show less
drop-terms-plain = Terms of this drop
drop-terms-shipping = Shipping and terms
drop-terms-pickup = Pickup and terms
drop-all-details = All details

## Photos

gallery-photos = Photos
gallery-photo = Photo { $number }
gallery-zoom = Zoom

## The controls

drop-options = Options
drop-email = Email
drop-verify = Confirm
drop-verify-why = Confirm your email address now to save time later.
drop-email-code = Sign-in code
drop-code-sent = To show that <bdi>{ $email }</bdi> is yours, enter the 6-digit code we sent there.
drop-line-needs-email = Without your email address, we can't tell you when it's your turn.
drop-ask-for-item = We need your email address before we can go on with <bdi>{ $item }</bdi>.
drop-ask-in-line = Your place in line for <bdi>{ $item }</bdi> is saved. We need your email address to tell you when it's your turn.
drop-continue = Continue
drop-resend = Resend code
drop-other-email = Use a different email address
drop-use-password = Sign in with a password
drop-signed-in-as = You're signed in as <bdi>{ $email }</bdi>.
drop-size-gone = { $item } is sold out. Choose another option, or join the waitlist for this one.
drop-size-in-carts = { $item } is all in carts, and may come back. Choose another option, or join the waitlist for this one.
drop-at-limit = You've reached the limit per customer.
item-at-limit = Limit reached
drop-has-access = You have access to this drop.
drop-rerun-soon = <a href="/drops/{ $drop }">The next drop</a> opens { $time }.
drop-rerun-open = <a href="/drops/{ $drop }">Another drop</a> is open now.
live-upcoming = The drop opens soon.

## Results of a draw. { $place } is an ordinal, as "14th".

drop-won = You won!
drop-offers-pending = The winners are still being notified. Check back shortly.
inbox-draw-won = You won the draw for <b dir="auto">{ $product }</b>
inbox-draw-lost = Not this time: you weren't drawn for <b dir="auto">{ $product }</b>
inbox-draw-in-line = Not this time, you are { $place } in line for <b dir="auto">{ $product }</b>
mail-won-subject = You won: { $product }
mail-lost-draw-subject = Not this time: { $product }
mail-lost-draw-text = You weren't drawn for { $product } by { $creator }, and you haven't been charged.

## Details of a draw and of a late purchase

draw-round = The random number is round { $round } of the randomness beacon.
draw-root = Fingerprint (Merkle root) of the entry list:
ledger-last-entry = The last reservation is log entry { $entry }.
ledger-back = Back to the drop

## The embed

embed-email = Email
embed-select = Select…
embed-quantity = Quantity
embed-option = Option
embed-option-sold-out = { $size } (sold out)
embed-option-in-carts = { $size } (in carts)
embed-waitlist = Join the waitlist for an unavailable option
embed-ships-by = Ships by { $time }
embed-shipping = Plus { $price } shipping
embed-shipping-from = Shipping from { $price }
embed-plus-tax = Plus tax
embed-free-shipping = Free shipping
embed-some-free-shipping = Free shipping to some countries

## Timed editions, and the message after payment

edition-name = Timed edition
edition-stock = Timed edition · <strong>{ $count }</strong> sold
edition-sold = { $count } sold
edition-badge = { $count } sold · { $time } left
edition-how = There is no fixed quantity: it is on sale until the drop ends.
edition-preview = A timed edition by { $creator }. Ends { $time }.
embed-sold = { $count } sold
embed-ends-in = ends in { $time }
embed-ends = ends { $time }
mail-edition-text = This is a timed edition, without a fixed quantity. It ends { $time }.
order-message = Message from the seller
mail-receipt-message = The seller has this message for you. Your order page shows any later changes.
mail-receipt-own-terms = The seller's terms and return policy:

## Another drop of what somebody waits for

mail-rerun-subject = A new drop: { $product }
mail-rerun-soon = { $creator } has another drop of what you're waiting for. { $product } opens on { $time }.
mail-rerun-open = { $creator } has another drop of what you're waiting for. { $product } is open now.
mail-rerun-place = Your place on the waitlist only counts for the earlier drop. Nothing is reserved for you in the new one.
mail-rerun-reason = You are receiving this email because you joined the waitlist.
