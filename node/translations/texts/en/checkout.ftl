## Who sells, on the pages of drops, products and orders.

seller-sold-by = Sold by
seller-is-trader = Business seller
seller-is-private = Private seller. EU consumer rights, such as the right of withdrawal, do not apply.
seller-contact = Contact the seller
shop-contact = Contact the shop
product-safety = Manufacturer and safety
checkout-email-shared = The seller receives your email address with your order.
checkout-withdrawal = How to withdraw

## The studio.

seller-form-title = Seller details
seller-form-lead = Shown to everyone on your drops, and on receipts.
seller-form-saved = Saved. Your open and upcoming drops show these details. Earlier orders keep their receipts.
seller-form-kind = I sell as
seller-form-trader = A business (trader)
seller-form-private = A private person
seller-form-kind-hint = If you regularly make or buy things to sell them, you usually count as a business.
seller-form-choose-kind = Choose whether you sell as a business or as a private person.
seller-form-name = Legal name
seller-form-address = Postal address (public)
seller-form-address-hint = With the country. Required for businesses.
seller-form-email = Email address for buyers (public)
seller-form-email-hint = Replies to order emails go here.
seller-form-phone = Phone number (public, optional)
seller-form-registration = VAT ID and trade register number (optional)
terms-form-text = Your terms and return policy
terms-form-text-hint = Optional. Buyers see them before they pay, and each order keeps the version that applied.
terms-form-statement = A sentence that buyers must tick
terms-form-statement-hint = Optional, such as “I am 21 or older”.
terms-form-save = Save terms

## Errors of the API.

detail-no-seller-details = You have not set seller details yet.
field-trader-address = is required for traders

## Checkout

checkout-title = Nearly yours
checkout-page-title = Checkout
checkout-address-title = Where should it go?
checkout-pickup-title = When will you pick it up?
checkout-payment-title = How will you pay?
checkout-held-for = Reserved for you <b>{ $time }</b>
checkout-onward = Continue
order-items =
    { $count ->
        [one] { $count } item
       *[other] { $count } items
    }
order-shipping = Shipping
checkout-ships-by = Ships by
checkout-or-card = or pay by card
checkout-new-total = With shipping to this address, your total is { $total }. You have not been charged. Check the total, then pay.
checkout-card-unloaded = The payment form did not load. Check your connection or your ad blocker, then reload this page.
checkout-offline = We could not reach the shop. What you typed is still here, and your reservation keeps its time. Check your connection and try again.
checkout-unconfirmed = We could not reach the shop, so we do not know yet whether your payment has started. Check your connection and try again. You will not be charged twice.
checkout-wallet-again = Check your discount code and the total, then choose the wallet again.

## Confirmation

order-has-shipped = Your order has shipped
order-thanks = Thank you for your order!
order-thanks-paid = Thank you! We have received your payment.
order-other-unpaid =
    { $count ->
        [one] You still have { $count } item to pay for in another order.
       *[other] You still have { $count } items to pay for in another order.
    }
order-no-mail = This shop does not send email. You can always find this order under “{ layout-orders }”.
order-receipts-off = Receipts by email are turned off in your <a href="/settings">settings</a>.
order-email-undeliverable = We could not deliver email to <bdi>{ $email }</bdi>. Correct or confirm this address in your <a href="/settings">settings</a>.
order-follow = Don't miss the next drop by <bdi>{ $creator }</bdi>.
order-follow-button = Follow
order-following = You follow <bdi>{ $creator }</bdi>.
order-shipment = Shipped with <bdi>{ $carrier }</bdi>
order-shipment-number = Shipped with <bdi>{ $carrier }</bdi>: <bdi>{ $number }</bdi>
order-pickup-delayed = The seller has announced a delay until { $day }: { $reason }
order-details = Details
order-id = Order ID: <code data-copy tabindex="0">{ $id }</code>
orders-refunded = { $amount } refunded
receipt-number = Receipt number: { $id }

## Carts and the lines of an order

checkout-one-more = One more
checkout-one-fewer = One fewer
checkout-remove = Remove
checkout-continue = Continue shopping
checkout-new-lines = Your cart has changed. { $changes } Your total is now { $total }. You have not been charged. Check the items, then pay.
checkout-cart-news = Your cart has changed. { $changes } New total: { $total }
checkout-cart-changed = Your cart has changed, and you have not been charged. Check the items, then pay.
checkout-not-for-sale = No longer for sale
checkout-blocked-cart = Something in your cart is no longer for sale. Remove it to continue. Your other items stay reserved.
checkout-blocked = This item is no longer for sale. Cancel the order, then choose another item from the drop.
checkout-blocked-link = You cannot pay yet: an item is no longer for sale.
checkout-rates = Shipping is { $first } for the first item and { $further } for each further item.
checkout-joins-parcel = Ships with your order { $reference }, so shipping is at most { $further } per item.
checkout-joins-parcel-free = Ships with your order { $reference } at no extra cost.
order-ships-with = In one parcel with your order { $reference }
order-units-withdrawn = { $count } withdrawn
withdrawal-units = Quantity to return
withdrawal-units-error = Choose at least one item, and no more than you have.
withdrawal-statement-chosen = I hereby withdraw from the contract for these items of the order.

## Reserving again after the time to pay has run out

again-button = Reserve again
again-nothing = Nothing could be reserved again.
again-none = { $item } could not be reserved again.
again-fewer = { $item }: only { $count } of { $wanted } could be reserved again.
again-sold-out = There are none left right now.
again-other-ways = Join the waitlist or see what else is available
