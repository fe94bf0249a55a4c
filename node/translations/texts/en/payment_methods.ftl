### Ways to pay other than cards.

## Names

method-card = Card
method-paid-with = Paid with

## The checkout

method-or-below = or pay below
method-needs-script = Paying needs JavaScript, because your payment details go straight to Stripe. Your order is reserved until { $time }. Turn on JavaScript and reload this page, or cancel the order.
method-waiting = Waiting for { $method }
method-needs-approval = Needs your approval
method-continue = Continue to { $method }
method-another-way = Pay another way
method-cancelling = Cancelling this payment
method-not-completed = Payment not completed
method-not-approved = The payment was not approved
method-not-offered = This drop does not offer that way to pay. You were not charged. Please choose another
method-out-of-range = Your total is too low or too high for that way to pay. You were not charged. Please choose another

## Payments that come too late

late-title = Your payment came too late
mail-refund-late = Your payment arrived after your reservation had ended, so the order did not go through.
late-charge = Your { $method } payment of { $amount } arrived after it was cancelled, so it does not count for this order.
late-refunding = You will get all of it back.
late-refunded = It was refunded in full.
late-refund-without-sale = This payment came too late and bought nothing, so your studio does not list the order. The shop's operator can handle the refund. Give them this id: { $id }
late-order-stands = Your order is confirmed by your other payment.

## The page to which a bank sends the buyer back

return-pending = Checking your payment
return-pending-lead = We have no result from { $method } yet.
return-check-again = Check again
return-paid = Payment received
return-paid-lead = Thank you. You have paid with { $method }.
return-not-paid-lead = We have received no payment from { $method }. If it still arrives, you will get it back.
return-replaced = This link is from an earlier attempt
return-replaced-lead = That attempt was cancelled. If you approved it anyway, you will get the money back.
return-invalid = This payment link is not valid
return-unchanged = Opening it has changed nothing. Your order shows whether it is paid.
return-other-browser = To see your order, go back to the browser or app where you placed it, or sign in here.

## The sandbox's pretend bank

bank-title = Pretend bank
bank-request = Pay { $amount } with { $method }?
bank-note = In a real shop, this is your bank or payment app. Here no money moves.
bank-approve = Approve
bank-give-up = Give up
bank-decided = This payment is no longer open.
bank-return = Back to the shop

## The planner

methods-title = Ways to pay
methods-choose = Choose methods
methods-besides-cards = Besides cards
methods-refund-days = Refunds for { $days } days
methods-steady-limit = The limit per customer recognizes a card that several accounts use. It cannot recognize other ways to pay.
methods-card-limit = This drop takes only cards, because its limit also counts per card.
methods-despite-limit = Offer them despite the limit per card
methods-despite-limit-hint = Somebody with several email addresses can then buy more than the limit.

## Errors of the API

field-method-type = must be one of: { $names }
field-return-url = must be an http or https URL of at most { $most } bytes
field-checkout-url = must be an https URL, or an http URL of localhost, of at most { $most } bytes, without a user name, a password or the parameter “order”
field-paid-sale = needs an unlisted drop with fixed quantities that opens at once, and has no limit, shipping or pickup
detail-no-return = There is no such payment link.
detail-no-redirect = The order has no payment that waits at a bank or in a payment app.
