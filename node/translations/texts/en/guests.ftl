### Buying and following with an email address alone.

## Forms

guest-needs-cookies = This shop needs cookies. Allow them, then try again.
guest-available-again = None were left when you tried, but it is available now. Try again.
guest-no-email = Your account has no email address. Add one on the page of your order first.
account-code-late = Some of our emails are late right now. If your code doesn't arrive, please ask for a new one later.
account-code-wait = No new email? Use the latest code you received. After many requests, you have to wait up to an hour before you can request another.
account-code-sent = Enter the 6-digit code we emailed to <bdi>{ $email }</bdi>.
account-outbox-open = Open the demo's emails
account-outbox-refresh = Check for new emails
account-outbox-none = No emails yet
sign-up-password-hint = At least 8 characters
sign-up-guest = This email address has been used here as a guest. To show that it's yours, enter the code, and your password once more.
sign-up-code-wrong = This code is incorrect or has expired. Leave the field empty to get a new one.

## Following

follow-title = Follow { $creator }
follow-heading = Follow <bdi>{ $creator }</bdi>
follow-lead = Get notified when their drops open. You can unfollow at any time.
follow-submit = Follow
follow-other-email = Use a different email
follow-done = You're following <bdi>{ $creator }</bdi>
follow-done-text = We'll let you know when their drops open.
follow-suppressed = Emails about drops are turned off, because you unsubscribed or marked one as spam. To get them again, resubscribe on the page where you unsubscribed, or ask the shop to unblock your address. Then turn them on in your settings.
follow-confirm = To get these updates by email, open the confirmation link in our email to <bdi>{ $email }</bdi>.
follow-continue = Continue

## The email address of an order

checkout-contact-title = Contact
checkout-reduced = We released the items that your account can't reserve right now. Your earlier orders and reservations in this drop count too.
checkout-other-order = You have another unpaid order in this drop. You can pay for it after this one.
order-email-title = Enter your email address
order-email-receipt = Receipt and updates go to <bdi>{ $email }</bdi>.
order-email-missing = The email address you entered belongs to someone else. Enter yours to get your receipt.
order-email-change = Correct email address
order-email-hint = If you've already paid, we'll send the receipt again.
order-email-save = Save email address
order-email-back = Go back
order-email-taken = This email address belongs to another account. To move a paid order there, correct the address on that order's page.
order-email-moved = This order has its new email address
order-email-moved-text = We are sending its receipt there, and you can open the order from it. The other orders in this browser keep their address.
order-email-not-moved = This order keeps its email address
order-email-over-limit = With this order, that account would exceed the limit of the drop. The order is still valid. You can give it another address.
order-email-too-late = It is being refunded, or shares a parcel with an order that is unpaid or refunded. The seller can help you.
account-code-replaces = If you chose a password but never confirmed your address, using the code removes that password.
order-email-known = This email address has been used in this shop before.
order-not-you = Not you?
order-confirm-and-pay = Confirm and pay { $amount }
checkout-prove-address = Somebody else may have typed your address. Enter the code that we have sent you, and only your own orders count.
sign-in-for-order = This order belongs to an account. Sign in to open it.
elsewhere-cart = This cart is open in another browser
elsewhere-cart-text = If it's yours, you can check out here instead. Your items stay reserved until the same time, and a discount code comes along. You enter your details again.
elsewhere-go-back = If it's yours, go back to the browser or app where you started.
elsewhere-paying = This order is being paid in another browser
elsewhere-paid = This order is already placed
elsewhere-paid-text = If it's yours, open it from your receipt, or sign in with the email address that got the receipt.
elsewhere-released = This reservation has ended
elsewhere-released-text = Its items are no longer reserved. The drop's page shows what is left.
elsewhere-account = This order belongs to another account
elsewhere-account-text = If it's yours, sign in with the email address that you used for it.
elsewhere-unknown = This link leads to no order
elsewhere-unknown-text = Check that the link is complete, or open the order from its receipt.
elsewhere-sale = If somebody else has reserved “{ $name }” and does not pay in time, this link will offer it again.
elsewhere-bring-here = Continue here
order-email-of-other = This email address belongs to another account. Use a different one.

## Confirming

confirm-lead-guest = Your email address was entered in this shop on { $date }. Confirm only if that was you.
confirm-lead-order = If you placed this order, please confirm your email address.
confirm-disowned-guest = We've removed your email address from that account. You won't get any more emails about it.
confirm-view-order = View your order
confirm-view-drops = View their drops
confirm-follow-done = We'll let you know when { $creator } opens a drop.
mail-guest-confirm = Confirm your email address with the button below. You don't need a password: on any device, you can sign in with an emailed code.
mail-guest-button = Confirm email and view order
mail-guest-reason = This email address was entered for an order. If that wasn't you, use the button and choose “{ confirm-not-me }”.
mail-follow-subject = Confirm your email address to follow { $creator }
mail-follow-text = Once you confirm, we'll email you when a drop by { $creator } opens. The link expires in 7 days.
mail-follow-reason = This email address was entered to follow { $creator }. If that wasn't you, you can ignore this email.

## Errors of the API

detail-guest = A guest can't do this. Sign in with an emailed code first.
detail-email-of-guest = This email address has been used here as a guest. Sign in with an emailed code, then choose a password.
detail-email-confirmed = Your email address is already confirmed. You can change it in your settings.
detail-too-many-corrections = This email address has been corrected too many times. Please contact us.
detail-too-many-guests = Too many new customers are using your network right now. Wait a moment, then try again.
detail-key-short = This Idempotency-Key protects a session, so it needs at least { $least } random characters.
