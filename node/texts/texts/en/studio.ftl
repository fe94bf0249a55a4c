### The studio: what creators see.

## On many pages

studio = Studio
studio-save = Save
studio-optional = optional
studio-size = Size
studio-sold = Sold
studio-revenue = Revenue
studio-figures = Sales figures
studio-export = Export
studio-your-drops = Your drops
studio-more = More
studio-older = Older
studio-refused = { $field }: { $why }.

## Times in the creator's time zone, as Tue 15 Jun 2027, 18:00 in Europe/Berlin (UTC+02:00)

studio-time = { $weekday } { $day } { $year }, { $time }
studio-time-in = { $time } in { $place } (UTC{ $offset })
studio-zone = time zone: { $zone }
studio-opens-at = Opens { $time }
studio-opened-at = Opened { $time }
studio-entries-close-at = Entries close { $time }
studio-ends-at = Ends { $time }

## Overview

studio-hello = Hello, <bdi>{ $name }</bdi>
studio-second-lock = Your shop is worth a second lock. <a href="/settings/sign-in">Add one</a>
studio-followers = Followers
studio-newest-drops = your newest { $count } drops
studio-sales-two-hours = Sales, last two hours
studio-drops = Drops
studio-no-products = Create a product first, then schedule a drop.
studio-no-drops = No drops yet. Choose a product below to schedule one.
studio-all-drops = All drops
studio-sold-of = { $sold } of { $stock } sold
studio-products = Products
studio-more-products = More products
studio-schedule-product = Schedule a drop of { $name }
studio-edit-page = Edit your page
studio-view-profile = View public profile

## Sales figures of a drop

studio-of-stock = of { $count }
studio-in-checkout = In checkout
studio-holds-paid = { $share }% of holds are paid
studio-refunded = { $amount } refunded
studio-waiting = Waiting
studio-on-waiting-list = on the waiting list
studio-sales-hour = Sales, last hour
studio-a-minute = now { $count } a minute
studio-size-sold = { $sold } of { $stock }
studio-chart = { $sold } sold in the last { $minutes } minutes, at most { $most } in one

## The page of a drop

studio-drop-view = View in shop
studio-drop-entries = Entries: { $count }
studio-drop-reached = Reached: { $what }
studio-drop-early = Early access is a drop of its own, which goes on if you cancel or reschedule this one: <a href="/studio/drops/{ $drop }" dir="auto">{ $name }</a>
studio-drop-with-early = Figures, orders and parcels include <a href="/studio/drops/{ $drop }">early access</a>. It ends when the main sale starts, even if you reschedule, and its unsold units then move here. The limit counts both parts. Cancelling this drop also cancels early access and refunds its buyers. Each part has its own shipping costs and tax.
studio-drop-of-main = This is the early access of <a href="/studio/drops/{ $drop }">the main drop</a>, which lists all orders and parcels and sets the limit, the protection and the end. Unsold units move there when its sale starts, even if you end or cancel early access.
studio-devices =
    { $count ->
        [one] { $count } device
       *[other] { $count } devices
    }
studio-mails =
    { $count ->
        [one] { $count } mail
       *[other] { $count } mails
    }
studio-hours =
    { $count ->
        [one] { $count } hour
       *[other] { $count } hours
    }
studio-minutes =
    { $count ->
        [one] { $count } minute
       *[other] { $count } minutes
    }
studio-seconds =
    { $count ->
        [one] { $count } second
       *[other] { $count } seconds
    }
studio-drop-change = Change the drop
studio-drop-set-some-aside = Set some aside
studio-drop-aside =
    { $count ->
        [0] They are not sold. Buyers see how many they are.
       *[other] They are not sold. Buyers see how many they are: { $count } so far.
    }
studio-drop-aside-quantity = How many to set aside
studio-drop-set-aside = Set aside
studio-drop-restock-quantity = How many more
studio-drop-restock = Add stock
studio-drop-rules = Change the limit, the times or the end
studio-drop-limit-now = now { $limit }; it can only be raised
studio-drop-hold-now = now { $minutes }; a change is for new orders
studio-drop-offer-now = now { $time }; open offers keep their end
studio-drop-new-end = New end
studio-drop-resume = Resume
studio-drop-pause = Pause
studio-drop-end = End drop
studio-drop-end-note = Sales stop. Existing orders are not affected.
studio-drop-end-submit = End the drop
studio-drop-reschedule = Reschedule
studio-drop-plan = Change stock, limit, postage or tax
studio-drop-plan-price = The price stays. For another one, cancel the drop and schedule a new one.
studio-drop-cancel = Cancel drop
studio-drop-cancel-note = Sales stop, and <b>all buyers are fully refunded</b>. This cannot be undone.
studio-drop-cancel-submit = Cancel drop and refund all buyers
studio-drop-delayed = Delayed?
studio-drop-ships-by = Ships by { $day }. Delayed?
studio-drop-delay-note = Everybody who waits for a parcel is notified, with your reason.
studio-drop-new-day = New day
studio-drop-reason = Reason
studio-drop-delay = Notify buyers
studio-drop-nothing-changed = Fill in what should change.
studio-drop-changed-since = This drop was changed in the meantime. Open it again, then make your change.
studio-drop-quantity = How many

## Buyers of a drop

studio-buyers = Buyers
studio-buyers-none = No buyers yet.
studio-buyers-find = Find an order by its number
studio-buyers-not-found = This drop has no order with this number.
studio-buyers-all = All buyers
studio-buyers-table = Table of buyers
studio-buyers-order = Order
studio-buyers-what = What
studio-buyers-amount = Paid
studio-buyers-when = When
studio-buyers-status = Status
studio-order-disputed = Disputed
studio-refund = Refund
studio-refund-amount = Refund { $amount }
studio-refund-units = Units
studio-refund-all = All { $count }: { $amount }
studio-refund-restock = Restock

## Parcels

parcels = Parcels
parcels-to-send = Parcels to send
parcels-none = Nothing to send.
parcels-recorded = { $count } recorded.
parcels-known = { $count } were recorded before.
parcels-skipped = { $count } have no carrier yet.
parcels-failed = These rows were left out. Correct them below, then import the table again:
parcels-import = Import tracking numbers
parcels-import-note = Fill in carrier and tracking number in the exported table. Then copy its rows, with the first one, and paste them here, at most 2,000 at a time.
parcels-correction = Check the numbers first: a correction is added as another parcel and replaces nothing.
parcels-file = Or choose the file
parcels-table = Table
parcels-import-submit = Import
parcels-address-deleted = The address was deleted
parcels-carrier = Carrier
parcels-number = Tracking number
parcels-link = Tracking link
parcels-ship = Mark as sent
parcels-slips = Packing slips
parcels-slips-note = Choose Print in the menu of your browser. Each slip gets a page of its own.
parcels-slips-older = Older slips
parcels-slips-order = Order <code>{ $order }</code>
parcels-the-carrier = The carrier
parcels-the-number = The tracking number
parcels-the-link = The tracking link
parcels-the-table = The table

## A product

studio-new-product = New product
studio-edit-product = Edit product
studio-product-name = Name
studio-product-description = Description
studio-product-price = Price
studio-product-price-example = 49.50
studio-product-currency = Currency
studio-product-new-price = A new price is for new drops. Those that are planned already keep theirs:
studio-product-tags = Tags
studio-product-tags-note = separated by commas
studio-product-tags-example = home, glass
studio-product-image = Use a picture from another site
studio-product-image-address = Its address
studio-product-save-new = Save and schedule a drop
studio-product-remove = Remove from shop
studio-product-remove-note = The product is hidden from the shop and from search. Existing orders are not affected. Of its pictures only the first one stays, which buyers see in their orders.
studio-product-remove-drops = Its drops go on: they open and sell. Cancel them first:
studio-product-changed-since = This product was changed in the meantime. Open it again, then make your change.
studio-product-no-currency = Choose the currency of the price.
studio-the-name = The name
studio-the-description = The description
studio-the-price = The price
studio-each-tag = Each tag
studio-the-image-address = The address of the picture
studio-the-pictures = The pictures

## Pictures

studio-portrait = Picture of you
studio-pictures = Pictures
studio-pictures-note = at most 8, the first one stands for the product
studio-picture = Picture { $number }
studio-picture-keep = Keep
studio-picture-missing = it has no picture
studio-the-size-of-the-file = The size of the file

## The creator's own page

studio-profile = Your page
studio-profile-note = What people read above your drops.
studio-profile-text = About you
studio-profile-links = Links
studio-profile-links-note = at most 6, one a line
studio-profile-link-refused = The link { $link } { $why }.
studio-the-text = The text
studio-the-links = The links
studio-the-picture = The picture

## Selling on another site

studio-site = Your own site
studio-site-title = Sell on your own site
studio-site-note = Visitors of your site see your drop there and press "Buy". They pay here.
studio-site-address = Address of your site
studio-site-no-drops = Schedule a drop first. Then you find here what to copy into your page.
studio-site-copy = Copy these lines to the place in your page where the drop should be.
studio-site-example = An example page
studio-site-try = To try the example on your computer, add the address <code>http://localhost:8000</code>, run <code>python3 -m http.server 8000</code> in the folder of the file, and open that address.
studio-site-example-note = This is a page of your own. Change it as you like: the drop is where the script is.
studio-site-buy = Buy in the shop
studio-each-address = Each address

## Followers from elsewhere

studio-bring-followers = Bring your followers
studio-bring-note = Do you have a mailing list, or buyers from another shop? We ask each person once, by mail, whether they want to follow you here.
studio-bring-confirm = Confirm your own address first: the mails name you.
studio-bring-send-again = Send the link again
studio-bring-invited = Mails on their way: { $count }.
studio-bring-known = Asked before, or followers already: { $count }.
studio-bring-skipped = Unsubscribed from your list: { $count }.
studio-bring-failed = These rows were left out. Correct them below, then send the list again:
studio-bring-answers = Answers
studio-bring-asked = Asked
studio-bring-accepted = Follow you
studio-bring-declined = Said no
studio-bring-how = Export the list there. Then choose the file, or copy its rows, with the first one, and paste them here.
studio-bring-file = Choose the file
studio-table-words = Which words are spelled right?
studio-bring-list = List
studio-bring-submit = Ask them
studio-bring-unreadable = The list cannot be read: { $why }.
studio-the-list = The list

## Webhooks

studio-webhooks = Webhooks
studio-webhooks-note = Your server is notified of every order and every change of a drop. Deliveries are signed and retried. A Discord channel hears of drops only.
studio-webhooks-channel = Your channel hears of your next drop.
studio-webhooks-secret = Copy this secret now. It will not be shown again.
studio-webhooks-signs = It signs the deliveries to { $url }.
studio-webhooks-on = On
studio-webhooks-off = Off
studio-webhooks-off-because = Off: { $why }
studio-webhooks-failing = failing since { $time }
studio-webhooks-enable = Enable
studio-webhooks-disable = Disable
studio-webhooks-rotate = Rotate secret
studio-webhooks-delete = Delete
studio-webhooks-pending = pending
studio-webhooks-delivered = delivered
studio-webhooks-failed = failed
studio-webhooks-answer = status { $status } in { $duration } ms
studio-webhooks-no-answer = no response
studio-webhooks-resend = Resend
studio-webhooks-resend-which = Send { $kind } again
studio-webhooks-new = New endpoint
studio-webhooks-refused = Enter an https URL that is reachable from the internet.
studio-webhooks-what = What is there?
studio-webhooks-server = Your server
studio-webhooks-add = Add endpoint

## Scheduling a drop

schedule-title = Schedule a drop
schedule-step-what = What
schedule-step-how-many = How many
schedule-step-when = When
schedule-next = Next
schedule-back = Back
schedule-no-products = You have no products yet.
schedule-create-product = Create a product
schedule-create-new-product = Create a new product
schedule-which = Which product do you want to sell?
schedule-stock = How many are there?
schedule-sizes = Or sizes
schedule-sizes-note = with the stock of each
schedule-limit = Limit per person
schedule-limit-note = 0 for no limit
schedule-hold = Minutes to pay
schedule-hold-note = unpaid items are released afterwards
schedule-offer = Hours that an offer of the waiting list lasts
schedule-offer-day = a day if empty
schedule-offer-hold = as long as the time to pay if empty
schedule-ships-to = Postage by country
schedule-ships-to-note = leave empty if it needs no parcel
schedule-ships-to-example = DE 4.90, EU 14.90, other 24.90
schedule-ships-by = Ships by
schedule-tax = Tax in the price, in percent
schedule-tax-note = optional, for receipts
schedule-seller = Seller on receipts
schedule-seller-note = optional; follows your seller details, or replaces your name if you have none
schedule-early = Early access for some
schedule-early-units = For early access
schedule-early-units-note = a part of them, which only some can buy before all others
schedule-early-units-example = 10, or S 4, M 6
schedule-code = With a code
schedule-code-note = 6 to 64 characters, which you give out
schedule-since = Or for people who have followed you since
schedule-start = When does it open?
schedule-start-now = Now
schedule-start-now-note = sales start as soon as you press the button
schedule-start-later = Later
schedule-start-later-note = followers are notified and see a countdown
schedule-opens = Opens
schedule-early-opens = Early access opens
schedule-early-opens-note = at once if empty; it ends when all others can buy, or when entries close
schedule-mode = Who gets them?
schedule-mode-first = First come, first served
schedule-mode-first-note = until all are sold
schedule-mode-draw = A draw
schedule-mode-draw-note = all who enter in time have the same chance
schedule-entries-close = Entries close
schedule-entries-close-note = only for a draw, which takes place { $time } afterwards
schedule-ends = Ends
schedule-ends-note = leave empty to sell until sold out
schedule-submit = Start the drop

## What buyers will see

schedule-preview = Preview
schedule-preview-by = by <bdi>{ $creator }</bdi>
schedule-preview-no-limit = No limit
schedule-preview-limit = { $limit } per person
schedule-preview-hold = { $minutes } min to pay
schedule-preview-early = { $count } for early access

## Why the input is refused. Some follow the name of a field

schedule-name-stock = How many there are
schedule-name-sizes = Sizes
schedule-name-offer = Hours for an offer
schedule-name-early = Early access
schedule-name-postage = Postage
schedule-name-tax = Tax
schedule-not-between = { $number } is not between { $least } and { $most }
schedule-is-past = { $time } is past
schedule-before-opening = that is before it opens
schedule-before-draw = that is before the draw
schedule-not-before-others = that is not before the others
schedule-no-stock = Say how many there are.
schedule-stock-differs = There are { $stock }, and { $sizes } in sizes. Say it once, or so that it is the same.
schedule-early-no-units = say how many are for it, or empty the code and the day
schedule-early-for-whom = give a code, or the day since when people have followed you
schedule-early-code-length = the code needs 6 to 64 characters
schedule-early-no-size = there is no size `{ $size }`
schedule-early-too-many = { $wanted } are more than the { $stock } that there are
schedule-early-not-a-part = it needs a part of them, and all others need the rest
schedule-no-start = Say whether it opens at once or later.
schedule-no-time = Say on which day and at what time it opens.
schedule-now-and-time = It opens at once, and there is a time too. Choose “Later”, or empty it.
schedule-no-draw-time = Say until when people can enter the draw.
schedule-time-without-draw = There is a time for a draw. Choose “A draw”, or empty it.
schedule-early-needs-later = Early access is before the opening. Choose “Later” for that.

## Fields that the API refuses: what is wrong follows

schedule-the-opening = The opening
schedule-the-closing = The closing of entries
schedule-the-code = The code
schedule-the-followers-day = The day for followers
schedule-the-end = The end
schedule-a-size = A size
schedule-the-limit = The limit per person
schedule-the-hold = The time to pay, in seconds,
schedule-the-offer = The time of an offer, in seconds,
schedule-the-postage = The postage
schedule-the-day = The day of sending
schedule-the-tax = The tax
schedule-the-seller = The seller on receipts
studio-drop-the-size = The size
studio-drop-how-many = How many
studio-drop-the-new-day = The new day
studio-drop-the-reason = The reason
