### Mails and alerts.

mail-greeting = Hi { $name },
mail-greeting-unknown = Hello,
mail-label = { $label }:
mail-settings = Email settings
mail-leave = Unsubscribe
mail-list-draws = Draws at { $shop }
mail-via = { $creator } via { $shop }
mail-seller-on = Seller on { $shop }

## What opens an account, or could

mail-verify-subject = Confirm your email address
mail-verify-text = Please confirm that this is your email address, so that you don't miss receipts, waitlist offers or new drops. The link expires in 7 days.
mail-verify-button = Confirm email address
mail-verify-reason = You are receiving this email because an account was created with this address. If that wasn't you, open the link and choose “{ confirm-not-me }” to lock the other person out.
mail-reset-subject = Reset your password
mail-reset-text = Use this link to choose a new password. It works once and expires in one hour.
mail-reset-button = Reset password
mail-reset-reason = If you didn't request a password reset, you can ignore this email. Your password won't change.
mail-lost-subject = Turn off two-factor authentication
mail-lost-text = Lost access to your second factor? Use this link to sign in with just your password again. It removes your authenticator app and keeps your passkeys. The link expires in one hour.
mail-lost-button = Turn it off
mail-lost-reason = This email was requested with your password. If that wasn't you, don't open the link, and change your password.
mail-code-subject = { $code } is your sign-in code
mail-code-text = Enter this code on the page where you requested it. It expires in 10 minutes.
mail-code-unconfirmed = Your email address isn't confirmed yet, so someone else may have created this account. Using the code on a device where you are not signed in removes its password, passkeys and API keys, and signs out all other devices. You can set a new password in your settings.
mail-code-reason = If you didn't request this code, you can ignore this email. Never share the code with anyone.
mail-methods-subject = Your sign-in methods have changed
mail-methods-text = Here are your current sign-in methods. If you didn't make this change, change your password and remove any passkeys that aren't yours.
mail-methods-passkeys = Passkeys
mail-methods-none = none
mail-methods-app = Authenticator app
mail-methods-yes = yes
mail-methods-no = no
mail-methods-step = Two-factor authentication
mail-methods-on = on
mail-methods-off = off
mail-methods-button = Review sign-in methods
mail-methods-reason = We send this email to help keep your account secure.
mail-new-address-subject = Confirm your new email address
mail-new-address-text = Confirm that you want to use this email address for your account. The link expires in one hour.
mail-new-address-button = Use this address
mail-new-address-reason = Someone entered this as the new email address of an account. If that wasn't you, you can ignore this email.
mail-former-address-subject = Your email address was changed
mail-former-address-text = Your email address was changed to { $address }. If that was you, there's nothing more to do. This address keeps working until { $date }.
mail-former-address-undo = If it wasn't you, use the link below. It restores this address, signs out all devices and lets you choose a new password.
mail-former-address-button = That wasn't me
mail-former-address-reason = You are receiving this email because your account used this address.

## Orders

mail-offer-subject = It's your turn: { $product }
mail-offer-text =
    { $count ->
        [one] We've reserved { $product } for you until { $time }.
       *[other] We've reserved { $count } × { $product } for you until { $time }.
    }
mail-offer-next = After that, the offer goes to the next person in line.
mail-offer-items = We've reserved these items for you until { $time }.
mail-offer-minutes =
    { $count ->
        [one] You have about { $count } minute from when this email was sent.
       *[other] You have { $count } minutes from when this email was sent.
    } After that, the offer goes to the next person in line.
mail-offer-button = Go to checkout
mail-offer-reason = You are receiving this email because you joined the waitlist.
mail-room-price = A price has risen since you joined. Check it before you pay.
mail-room-reason = You are receiving this email because you joined the waiting room.
mail-order-button = View your order
mail-order-reason = You are receiving this email because you ordered from this shop.
mail-receipt-subject = Your receipt: { $product } (order { $reference })
mail-receipt-text = Thank you for your order of { $date }.
mail-receipt-parcel = We'll email you when it ships.
mail-thanks = Thank you.
mail-thanks-name = Thank you, { $name }.
mail-receipt-subtotal = Items
mail-receipt-postage = Shipping
mail-receipt-joins = Ships together with order
mail-receipt-ships-by = Ships by
mail-receipt-address = Shipping address
mail-receipt-collector = Name for pickup
mail-receipt-total = Total
mail-receipt-seller = Sold by
mail-receipt-number = Receipt number
mail-receipt-order = Order
mail-shipped-subject = Shipped: { $product } (order { $reference })
mail-shipped-text = Your order is on its way.
mail-shipped-track = Track with { $carrier }
mail-shipped-no-number = No tracking number
mail-refund-subject = Your refund: { $product } (order { $reference })
mail-refund-text = We've issued a refund to your original payment method. It can take a few days to appear on your statement.
mail-refund-pending = A refund of { $amount } is on its way to you. With { $method }, that can take about a week.
mail-refund-cancelled = A refund of { $amount } for this order was cancelled, and will not reach you. If you expect it, please contact the seller.
mail-refund-by-bank = Your bank has returned your payment, so this order is closed.
mail-refund-paid = Paid
mail-refund-refunded = Refunded
mail-refund-now = This refund
mail-refund-total = Refunded in total
mail-cancelled-drop = This drop was cancelled, and so was your order.
mail-delay-subject = Your order will ship later: { $product } (order { $reference })
mail-delay-text = The seller now expects to ship your order by { $date }, and gives this reason:
mail-delay-pickup-subject = A delay may affect your pickup: { $product } (order { $reference })
mail-delay-pickup-text = You chose to pick up your order. The seller now expects to ship this drop by { $date }, and gives this reason:
mail-delay-pickup-early = Your order may not be ready at your pickup time. Check with the seller before you go.
mail-delay-next = If you would rather not wait, contact the seller from your order page.
mail-delay-withdraw = If you would rather not wait, you can withdraw from the purchase on your order page.
mail-cancelled-subject = Your order was cancelled: { $product } (order { $reference })
mail-cancelled-text = The seller has cancelled this free order.

## Invitations by a creator

mail-invitation-subject = Want to hear about new drops by { $creator }?
mail-invitation-text = { $creator } now sells limited drops in this shop and invites you to get an email when one opens.
mail-invitation-silence = If you don't respond, we won't email you again.
mail-invitation-button = View invitation
mail-invitation-reason = You are receiving this one-time email because { $creator } has your email address.

## News of drops: titles of mails and alerts, and what mails say

news-soon = { $product } opens soon
news-room = The waiting room for { $product } is open
mail-room-open = No need to be fast. Join the waiting room any time before the drop opens. Those in it get their turn first, in random order.
mail-room-later = No need to be fast. The waiting room opens on { $time }. Those in it get their turn first, in random order.
news-live = { $product } is live
news-with-more = { $news }, with more from { $creator }
news-early = Early access to { $product } is open
mail-soon-items = { $product } by { $creator } opens on { $time }.
mail-live-items = { $product } by { $creator } is on sale now.
mail-early-items = Early access to { $product } by { $creator } is open.
mail-items-from =
    { $count ->
        [one] Prices start at { $price }.
       *[other] { $count } products, from { $price }.
    }
mail-items-each = { $count } products, at { $price } each.
mail-soon-text = { $product } by { $creator } opens on { $time }, for { $price }.
mail-live-text = { $product } by { $creator } is on sale now for { $price }.
mail-early-text = Early access to { $product } by { $creator } is open, for { $price }.
mail-early-who = See the drop's page to find out if you have access.
mail-enter-subject = The draw for { $product } is open
mail-enter-text = You can enter the draw for { $product } by { $creator } until { $time }.
mail-enter-price = If you win, you can buy it for { $price }.
mail-head-live = On sale now
mail-head-early = Early access is open
mail-head-room = The waiting room is open
mail-head-draw = The draw is open
mail-head-join = Join before { $time }
mail-news-button = View the drop
mail-news-button-all = View all drops
mail-news-reason = You are receiving this email because you follow { $creator }.
mail-news-others = Other drops from { $creator } at this time include: { $products }

## How a draw goes

mail-closed-subject = Entries are closed: { $product }
mail-closed-text =
    { $entries ->
        [one] { $entries } entry
       *[other] { $entries } entries
    } for { $product }, { $units } available. The draw is on { $time }, using round { $round } of a public source of randomness.
mail-closed-root = Fingerprint of the entry list: { $root }
mail-closed-keep = Keep this email to verify later that the list wasn't changed.
mail-no-draw-subject = The draw for { $product } won't take place
mail-no-draw-text =
    The draw for { $product } by { $creator } won't take place: { $why ->
        [late] the entry list wasn't finalized in time
        [silent] the public random number wasn't available
        [cancelled] the drop was cancelled
       *[ended] the drop was ended
    }. You won't be charged.
mail-draw-reason = You are receiving this email because you entered the draw.

## Alerts on phones and desktops

push-left = { $count } left · { $price }
push-on-sale = On sale now · { $price }
push-enter = The draw for { $product } is open
push-price-from = from { $price }
push-until = until { $time } · { $price }
push-join-until = Join before { $time } · { $price }
push-reserved = Reserved for you until { $time }
push-confirmed = Your order is confirmed.
inbox-room-turn = It's your turn: <b dir="auto">{ $product }</b>
push-sold-out = { $product } is sold out
push-sold-out-text = You can join the waitlist.

detail-no-bounce-secret = This shop takes no webhooks from its mail relay: mail.bounce_secret_file is not set.
detail-bad-bounce-secret = Send the password of mail.bounce_secret_file with HTTP Basic authentication.
detail-bounce-format = The body is not a webhook of Postmark, SendGrid or Amazon SES.

## When a place, a hold or a pickup ends or moves

mail-place-reason = You are receiving this email because you were waiting for this drop.
mail-place-cancelled-subject = Cancelled: { $product }
mail-place-cancelled-text = { $product } was cancelled, so you are no longer in line.
mail-place-ended-subject = Ended: { $product }
mail-place-ended-text = { $product } has ended, so you are no longer in line.
mail-place-moved-back-subject = Your place in line has changed: { $product }
mail-place-moved-back-text = Reservations in { $product } from your network or email domain were not paid, so other buyers now come before you. They may have been somebody else's. You are still on the waitlist, and the drop's page shows where you stand.
mail-place-released-subject = Your wait for more has ended: { $product }
mail-place-released-text = An item that was reserved for you in { $product } went back unpaid, which also ended your wait for more of it. If you still want it, choose it again on the drop's page.
mail-place-closed-subject = Waitlist closed: { $product }
mail-place-closed-text = The seller has closed the waitlist of an item that you were waiting for in { $product }. If the item becomes available, it goes to whoever orders first.
mail-place-lost-subject = No longer available: { $product }
mail-place-lost-text = What you were still waiting for in { $product } is gone. If more becomes available before the drop ends, your place still counts.
mail-place-moved-subject = New start time: { $product }
mail-place-moved-text = The start of { $product } has moved to { $time }. You keep your place.
mail-place-suspended-subject = Taken off sale: { $product }
mail-place-suspended-text = The shop has taken { $product } off sale. If it comes back, you keep your place.
mail-hold-expired-subject = Reservation expired: { $product }
mail-hold-expired-text = Your reservation of { $product } expired before the order was completed.
mail-hold-cancelled-subject = Reservation cancelled: { $product }
mail-hold-cancelled-text = The seller or the shop has cancelled your reservation of { $product }.
mail-hold-drop-cancelled-text = The drop was cancelled, and with it your reservation of { $product }.
mail-pickup-changed-subject = Pickup time changed: { $product } (order { $reference })
mail-pickup-removed-text = The seller no longer offers the pickup time that you chose for { $product }: { $time }.
mail-pickup-removed-next = Your order still stands. Please contact the seller to agree on another time.
mail-pickup-moved-text = The seller has changed your pickup time for { $product }. It is now: { $time }.
mail-pickup-moved-next = If that doesn't suit you, see your order for other times, or contact the seller.
mail-pickup-soon-subject = Pickup reminder: { $product } (order { $reference })
mail-pickup-soon-text = You can pick up { $product } at this time: { $time }.
inbox-place-cancelled = <b dir="auto">{ $product }</b> was cancelled, so you are no longer in line
inbox-place-ended = <b dir="auto">{ $product }</b> has ended, so you are no longer in line
inbox-place-draw-called-off = The draw for <b dir="auto">{ $product }</b> won't take place
inbox-place-moved = <b dir="auto">{ $product }</b> has a new start time; you keep your place
inbox-place-suspended = The shop has taken <b dir="auto">{ $product }</b> off sale
inbox-place-moved-back = Others now come before you in <b dir="auto">{ $product }</b>, after unpaid reservations from your network or email domain
inbox-place-released = An item in <b dir="auto">{ $product }</b> went back unpaid, so you no longer wait for more of it
inbox-place-closed = A waitlist that you were on in <b dir="auto">{ $product }</b> was closed
inbox-place-lost = What you were waiting for in <b dir="auto">{ $product }</b> is gone
inbox-pickup-removed = Your pickup time for <b dir="auto">{ $product }</b> is no longer offered
inbox-pickup-moved = Your pickup time for <b dir="auto">{ $product }</b> has changed
inbox-pickup-soon = Your pickup of <b dir="auto">{ $product }</b> is coming up

## The page behind the link in a mail about a place or an offer

mail-link-checkout = To check out in this browser, enter the address that got our email. We'll send you a code.
mail-link-continue = To continue in this browser, enter the address that got our email. We'll send you a code.
mail-link-order = For all details, or to make a change, enter the address that got our email. We'll send you a code.
mail-link-drop = View { $drop }
