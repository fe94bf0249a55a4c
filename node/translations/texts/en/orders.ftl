### Orders: address, payment, receipt.

## Forms

form-something = Something

## The list of orders

orders-title = Your orders
orders-none = No orders yet
orders-see-drops = See live drops

## What became of an order

order-unpaid = Waiting for payment
order-paying = Payment in progress
order-confirmed = Confirmed
order-sent = Shipped
order-expired = Expired
order-cancelled = Cancelled
order-refunding = Refund in progress
order-refunded = Refunded

## The page of an order

order-held = Reserved for you
order-unavailable = Not available right now
order-your-card-declined = Your card was declined
order-awaits-bank = Waiting for your bank
order-processing = Processing your payment
order-is-confirmed = Order confirmed
order-has-expired = Order expired
order-still-held = Your order is still reserved.
order-pay-until = You have until { $time } to pay.
order-confirm = Confirm order
order-pay = Pay { $amount }
order-cancel = Cancel order
order-cancel-question = Cancel this order?
order-cancel-outcome = What is reserved for you may go to someone else.
order-cancel-confirm = Yes, cancel it
order-pay-elsewhere = Pay for order <code data-copy tabindex="0">{ $id }</code> in this shop's own checkout.
order-needs-script = Paying by card needs JavaScript, because your card number goes straight to Stripe. Your order is reserved until { $time }. Turn on JavaScript and reload this page, or cancel the order.
order-stays-held = Your order stays reserved for another { $time }. You can leave this page and come back later.
order-ask-bank = Confirm with your bank
order-bank-waits = Confirm the payment with your bank.
order-bank-needs-script = Confirming with your bank needs JavaScript. Turn it on and reload this page.
order-failed-lead = You were not charged. The items are no longer reserved for you.
order-expired-lead = The time to pay ran out, and you were not charged. If any are left, you can try again.
order-back-to-drop = Back to the drop
order-cancelled-lead = You were not charged.
order-may-be-charged = We do not know yet whether you were charged. If you were, you will get a full refund.
order-refunding-lead = We are refunding { $amount } to your payment method.
order-refunded-lead = We have refunded { $amount } to your payment method.
order-number = Order <b>{ $reference }</b>
order-log-entry = Log entry { $index }

## Cards of a test shop

card-succeeds = Succeeds at once
card-succeeds-later = Succeeds after five seconds
card-is-declined = Is declined
card-has-no-funds = Has insufficient funds
card-response-lost = Succeeds, but the response is lost
card-test-shop = This is a test shop: no money is charged.

## The steps of an order

order-payment = Payment
order-payment-declined = Payment declined
order-payment-failed = Payment failed
order-bank-asks = Your bank needs your confirmation
order-cancelling = Being cancelled
order-paid = Paid
order-not-sent = Not shipped yet
order-time-ran-out = Time ran out
order-not-charged = You were not charged
order-charge-checked = We are checking whether you were charged
order-refund = Refund
order-refund-processed = Your refund is being processed
order-refunded-in-full = You were refunded in full
order-refund-undeliverable = The refund to your payment method could not be completed. Contact the seller to be paid in another way.
order-refunded-outside = A refund to your payment method could not be completed, and the seller has recorded paying it in another way. If you have not received it, contact the shop.
order-refund-recorded = The seller has recorded a refund. You paid the seller directly, so the money comes from them too. If it does not arrive, contact the seller.
order-own-checkout = You pay in the seller's own checkout.
order-own-checkout-ended = If you have paid in the seller's checkout, contact the seller.
order-partly-refunded = Partly refunded
order-disputed = Disputed
order-dispute-open = Your bank is reviewing the dispute
order-dispute-won = Your bank decided for the seller
order-dispute-lost = Your bank gave you the money back
order-no-funds = Insufficient funds. You were not charged
order-card-expired = The card has expired. You were not charged
order-wrong-security-code = Check the security code (CVC) of your card. You were not charged
order-wrong-postal-code = Check the postal code: it must be that of your card's billing address. You were not charged
order-wrong-card-number = Check the card number. You were not charged
order-wrong-expiry = Check the expiry date of your card. You were not charged
order-not-authenticated = Your bank did not get your approval (3-D Secure). Approve the next attempt when your bank asks. You were not charged
order-gateway-error = The shop could not process the payment. If this happens again, contact the shop. You were not charged
order-amount-too-large = The amount is too large. Buy fewer items at a time
order-bank-declined = The payment was not accepted. You were not charged

## Price and parcel

order-total = Total
order-ships-by = Ships by { $day }.
order-delayed = Delayed until { $day }: { $reason }
order-track = Track shipment

## Receipts

receipt-title = Receipt
receipt-order = Order <b>{ $reference }</b>, paid on { $date }
receipt-refunded = Refunded
receipt-after-refunds = Amount after refunds
receipt-tax = Included tax
receipt-tax-rate = Included tax ({ $rate }%)
receipt-print = To print this page or save it as a PDF, choose Print in your browser's menu.

## Pages of errors: the title, and the detail below it

page-error-not-found = We can't find that
page-error-not-found-detail = It may have been taken down, or the link is not quite right.
page-error-forbidden = You do not have access to this page
page-error-forbidden-detail = Sign in with another account to continue.
page-error-too-many = Too many requests
page-error-too-many-detail = Wait a moment, then try again.
page-error-busy = The shop can't respond right now
page-error-busy-detail = Try again in a few seconds.
page-error-order = We can't show your order right now
page-error-orders = We can't show your orders right now
page-error-order-detail = Please don't pay again. This page reloads automatically.
page-error-unknown = We don't know whether your request went through
page-error-unknown-detail = Reload this page to send it again. Reloading never orders or charges twice.
page-error-sold-out = None left
page-error-sold-out-detail = None are left right now. Join the waitlist to be offered one that becomes available.
page-error-limit = You have reached the limit per person
page-error-limit-detail = You have reached the limit per person. Everybody gets a chance that way.
page-error-unconfirmed = Confirm your address first
page-error-unconfirmed-detail = Confirm your address first, with the link that we have mailed you.
page-error-draw = This drop is a draw
page-error-draw-detail = Enter the draw: all who do so in time have the same chance.
page-error-draw-closed = Entries are closed
page-error-access = Early access
page-error-access-detail = Only people with its code, or who have followed its creator for some time, can buy here.
page-error-ended = This drop has ended
page-error-paused = This drop is paused
page-error-paused-detail = Sales are paused for now.
page-error-hold = Your hold has expired
page-error-hold-detail = The items are no longer held for you. If there are any left, try again.
page-error-repeated = This form was already submitted
page-error-repeated-detail = It had other entries then, so these were not used. Go back, reload the page and check what became of the first ones.
page-error-internal = Something went wrong on our side
page-error-internal-detail = Try again in a moment.
page-error-sign-in = Sign in first
page-error-sign-in-detail = Your session has ended. Sign in in another tab, then reload this page: it sends what you have filled in.
page-error-studio = The studio is for creators
page-error-studio-detail = Sign up as a creator to sell here.
page-error-stale-form = This form has expired
page-error-stale-form-detail = Nothing was changed. Go back, reload the page and try again. If this happens again, allow cookies in your browser, and check that you opened this shop with https.
page-error-form = We could not read this form
page-error-unread-form = Nothing was changed. { $why } Go back and try again.
page-error-invalid-form = Nothing was changed: { $why }. Go back and try again.
