### Products, the drop planner and the defaults in the studio.

## The drop planner and editor

planner-title = Create drop
planner-edit-title = Edit drop
planner-back = Back to the drop
planner-check-fields = Nothing was saved. Check the highlighted fields.
planner-publish = Publish drop
planner-publish-hint = Makes its products public, and notifies followers
planner-save = Save
planner-edit-main = Limit, protection and end follow the main drop
planner-edit-early = Edit early access

planner-step-items = What do you sell?
planner-change-currency = Change currency
planner-quantity = Quantity
planner-early-part = Early
planner-clear-row = Clear a row to remove it.
script-planner-remove = Remove { $count }
planner-limit = Limit per customer
planner-limit-raise = It can only be raised during the sale.
demand-question = How much demand do you expect?
demand-steady = Steady
demand-rush = It may sell out in minutes
demand-draw = Far more people than units
demand-kept = Keep it as it is
demand-turns-first = First come, first served.
demand-turns-room = If it opens later, customers gather in a waiting room and get their turn in random order.
demand-turns-draw = People enter a draw, which picks the customers.
demand-checks-protected = To keep resellers out, they confirm their email address.
demand-checks-email = Customers confirm their email address, and the limit does not apply per card.

planner-step-shipping = Shipping and tax
planner-ships = Do you ship it?
planner-ships-yes = Yes, ask customers for an address
planner-ships-no = No, it's digital, a ticket or a pickup
planner-rates = Shipping rates in { $currency }
planner-destination = Country or state
planner-rate = Postage
planner-rate-tax = Tax %
planner-add-rate = Add country or state
planner-region-eu = European Union
planner-region-other = Rest of world
planner-ships-by = Ships by (optional)
planner-tax = Tax rate in % (optional)
planner-tax-hint = For pickups, orders that are not shipped, and places without their own rate.
planner-saves-defaults = Your next drops start with these rates. You can change them in the settings.

planner-step-schedule = When is it on sale?
planner-start-now = Open it now instead
planner-starts = Opens
planner-starts-hint = Leave empty to open now.
planner-ends = Ends
planner-ends-hint = Leave empty to end it yourself.
planner-zone = Time zone
planner-zone-hint = For example Europe/London

planner-options = More options
planner-about = A few words about the drop
planner-first = First come, first served
planner-draws = Entries close
planner-draws-hint = The draw takes place { $time } later.
planner-access = Early access for subscribers
planner-access-add = Add early access for subscribers
planner-who = Who can buy?
planner-access-all = Everyone
planner-access-early = Subscribers first, then everyone
planner-access-early-hint = They get the first pick. What is left goes on sale when the drop opens.
planner-access-only = Only subscribers
planner-code = Access code
planner-code-hint = Choose one, and send it to your subscribers.
planner-code-keep = Leave empty to keep it as it is.
planner-since = Followers since
planner-early-starts = Subscribers can buy from
planner-early-starts-hint = Leave empty to start now.
planner-hold = Time to pay (minutes)
planner-offer = Waitlist offer expires after (hours)
planner-receipt-note = Public note on the drop page and receipts (optional)
planner-checkout-url = Your own checkout (URL)
planner-receipt-note-hint = Follows your seller details, or replaces your name if you have none. Anyone can read it: put a pickup address in the message after payment.

planner-summary-units = { $count ->
    [one] { $count } unit
   *[other] { $count } units
}
planner-summary-limit = Limit { $count } per customer
planner-summary-one-each = One of each product
planner-summary-protected = Customers confirm their email address
planner-summary-no-shipping = No shipping
planner-summary-worldwide = Ships worldwide
planner-summary-countries = { $count ->
    [one] Ships to { $count } country
   *[other] Ships to { $count } countries
}
planner-summary-now = Opens immediately
planner-summary-room = Waiting room, in random order
planner-summary-opens = Opens { $time }
planner-summary-draw = Entries close { $time }
planner-summary-ends = Ends { $time }
planner-summary-no-end = No end date
planner-summary-since = Followers since { $day } need no code
planner-summary-hold = { $time } to pay

planner-error-range = Enter a whole number from { $least } to { $most }.
planner-error-quantity = Enter the quantity.
planner-error-in-early-access = Early access has { $count } of these, so the quantity cannot be lower.
planner-error-no-limit = With this much demand, enter a limit of at least 1.
planner-error-ships = Choose whether you ship this product.
planner-error-no-rates = Add at least one country.
planner-error-country = Choose a country or state from the list.
planner-error-country-twice = “{ $typed }” in row { $row } is the same place as “{ $other }” in row { $other_row }. Keep one of the two.
planner-error-rate = Enter the postage, 0 for free shipping, or “Not shipped”.
planner-error-many-rates = At most { $most } countries can be listed, and the European Union counts as 27. Use “Rest of world” for the others.
planner-error-past-day = This date is in the past. Choose a later one.
planner-error-past = This time is in the past. Choose a later one.
planner-error-past-start = This time is in the past. Choose a later one, or none to open at once.
planner-error-no-time = Enter a date and time.
planner-error-now-and-time = This drop was set to open now. Clear this time, or publish again to keep it.
planner-error-time-without-draw = Only a draw has this time. Clear it, or choose “Far more people than units”.
planner-error-before-start = Choose a time after the start.
planner-error-before-runners-up = Winners have { $time } to pay, and what they leave is passed on only until the end. Choose a later time, or none.
planner-error-early-needs-later = Subscribers buy first, so enter when it opens for everyone.
planner-error-early-too-late = Choose a time before it opens for everyone.
planner-error-end-stays = An end date can be moved, but not removed.
planner-error-zone = Enter a time zone such as Europe/London or UTC.
planner-error-code = Use 6 to 64 characters.
planner-error-no-access = Enter an access code.
planner-error-sent-before = This form was submitted before with other values. Check your drops, then publish again if you want another one.
planner-undescribed = Your drop is saved, but a new description may not be. Check it on the product's page.
planner-error-changed = This drop changed while you were editing. Save again to replace its values with these.
planner-error-opened = Nothing was saved: this drop has opened in the meantime, so only these rules can change.
planner-error-entrants = Nothing was saved: people have joined the waiting room. Keep the room, the protection, whether there is a limit, and all items in their order, each with a quantity. Prices and dates can change, and the drop's page adds stock and items.

## Defaults

defaults-intro = New drops start with these terms. Existing drops don't change.
defaults-saved = Defaults saved.
defaults-seller = Seller
defaults-sold-by = New drops are sold by <bdi>{ $name }</bdi>.
defaults-no-seller = You haven't added seller details yet.
defaults-edit-seller = Edit seller details

## Errors of the API

field-draft-in-drop = cannot be set, because the product has had a drop
field-one-currency = must be the same in all shipping rates
field-defaults-currency = is needed, because the default shipping rates are in { $currency } and the product is not
detail-duplicate-early-access = This is the early access of { $drop }. Duplicate that drop instead.
detail-duplicate-currency = The product has another currency now, so the price and the shipping rates cannot be copied. Create a new drop instead.

## A drop's price, timed editions and the message after payment

planner-edition = Sell as many as are ordered until the end date
planner-edition-hint = No item has a quantity then, so sell limited pieces in another drop. The limit per customer is 10, unless you enter one.
planner-message = Message after payment
planner-message-label = Private message for customers (optional)
planner-message-hint = Such as a pickup address or a download link. Free items count only if you choose one, or if the whole drop is free.
planner-message-product = For buyers of
planner-message-any = Any item
planner-message-absent = An item that is not in this drop
planner-message-early = If it is empty, customers get the main drop's message.
planner-message-change = Earlier customers see changes on their order page, but aren't notified.
planner-error-edition-end = A timed edition needs an end date.
planner-error-edition-draw = Everyone can buy a timed edition, so it has no draw.
planner-error-ended = Nothing was saved: this drop has ended in the meantime, so only its message, rates and pickup times can change.
field-edition = needs an end, and cannot have a draw or a low-stock threshold. To turn it off, give the variants with their quantities
field-not-in-edition = must be left out, because a timed edition has no quantity
field-not-with-stock = cannot be combined with a new quantity
field-only-in-edition = is only for a timed edition
field-price-currency = must be the currency of the drop, which is that of its product when it is created
field-price-in = must be { $currency }, because the currency of a drop cannot change
field-with-shipping = together with a shipping rate { $why }
field-cover-sku = must be one of the drop's items
field-message-control = must have no control characters other than line breaks and tabs
detail-edition-no-quantity = This drop is a timed edition, so it has no quantity to change.
