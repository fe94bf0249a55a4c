### The studio: overview, drops, followers, settings, and alerts for creators.

## Forms and figures on many pages

form-save = Save
form-saved = Changes saved
figure-revenue = Revenue
figure-revenue-note = Revenue is after refunds, without shipping and tax.
period-label = Period
period-7-days = 7 days
period-30-days = 30 days
period-90-days = 90 days
period-12-months = 12 months
chart-revenue = Chart of revenue. Highest: { $most } ({ $when }).
chart-units = Chart of sales: { $sold } in the last hour, at most { $most } in one minute.
chart-followers = Chart of followers: from { $first } to { $last }.
chart-now = Now
chart-minutes-ago = −{ $count } min

## Overview

overview-currency = Currency
overview-change = { $change }% vs. previous period
overview-no-sales = No sales or refunds in this period.
checklist-title = Get ready to sell
checklist-progress = { $done } of { $steps } steps
checklist-done = Done
checklist-look = Choose your look
checklist-profile = Set up your profile
checklist-seller = Add your seller details
checklist-payouts = Set up payouts
checklist-product = Add your first product
checklist-drop = Create your first drop
checklist-drop-note = A drop sells a limited quantity of a product, starting when you choose.
checklist-share = Share your drop
checklist-share-note = Done with your first follower or order
task-title = To do
task-to-ship =
    { $count ->
        [one] { $count } order to ship
       *[other] { $count } orders to ship
    }
task-disputes =
    { $count ->
        [one] { $count } open dispute
       *[other] { $count } open disputes
    }
task-withdrawals =
    { $count ->
        [one] { $count } withdrawal to refund
       *[other] { $count } withdrawals to refund
    }
task-payouts = Check your Stripe account
task-receipts = Save last month's receipts
task-cards-only = Your drops take only cards for now
task-second-factor = Turn on two-factor authentication
task-oldest = The oldest is from { $day }
task-start-packing = Start packing
task-unread = New notifications
today-sold = Sold
today-of = { $sold } of { $stock }
today-in-carts = In carts

## The list of drops

drops-create = Create drop
drops-search = Search by product name
drops-status = Status
drops-all = All
drops-live = Live
drops-scheduled = Scheduled
drops-ended = Ended
drops-empty = No drops yet
drops-none-found = No drops found
drops-opens = Opens { $day }
drops-sold-of = { $sold } of { $stock } sold
state-scheduled = Scheduled
state-live = Live
state-entries-open = Entries open
state-entries-closed = Entries closed
state-paused = Paused
state-paused-by-restore = The shop was restored from a backup or an older copy of its data, so recent orders may be missing. Before you resume, ask the shop's operator which units were sold since. Also check your discount codes, which a restore pauses.
state-sold-out = Sold out
state-ended = Ended
state-cancelled = Cancelled

## Watching a drop

watch-created = Your drop is ready. Share its link.
watch-more = More actions
watch-preview = View in shop
watch-edit = Edit
watch-ship = Ship orders
watch-export = Export orders
watch-pause = Pause
watch-resume = Resume
watch-read-takedown = See why
watch-sold = Sold
watch-of-stock = of { $count }
watch-charged = Sales incl. shipping and tax
watch-unpaid = In carts
watch-conversion = { $share }% of reservations were paid
watch-entries = Entries
watch-waitlist = Waitlist
watch-in-room = In the waiting room
watch-room-opens = Waiting room opens
watch-waiting-for = { $count } waiting · { $available } available
watch-waiting = { $count } waiting
watch-to-ship = To ship
watch-units-chart = Units sold per minute
watch-revenue-chart = Revenue per day
watch-more-variants = { $count } more
watch-details = Details
watch-price = Price
watch-opens = Opens
watch-opened = Opened
watch-entries-close = Entries close
watch-ends = Ends
watch-limit = Limit per customer
watch-no-limit = None
watch-winners-hold = Time for winners to pay
watch-hold = Time to pay
watch-ships-by = Ships by
watch-set-aside = Set aside
watch-notified = Notified
watch-devices =
    { $count ->
        [one] { $count } device
       *[other] { $count } devices
    }
watch-emails =
    { $count ->
        [one] { $count } email
       *[other] { $count } emails
    }
watch-early-access = Early access
watch-with-early = Figures and orders include <a href="/studio/drops/{ $drop }">early access</a>. It ends when the main sale starts, and its unsold units move here. The limit counts both parts. Cancelling this drop also cancels early access. To pause early access, open its page.
watch-of-main = This is the early access of <a href="/studio/drops/{ $drop }">the main drop</a>, which lists all orders and sets the limit and the end. Unsold units move there when its sale starts.
watch-unlinked = <a href="/studio/drops/{ $drop }" dir="auto">{ $name }</a> is a separate drop. It continues if you cancel or reschedule this one.
reach-sent =
    { $count ->
        [one] The latest email about this drop went to { $count } follower.
       *[other] The latest email about this drop went to { $count } followers.
    }
reach-missed =
    { $count ->
        [one] One may have missed it.
       *[other] Up to { $count } were not reached.
    }
reach-waiting =
    { $count ->
        [one] One may still be waiting.
       *[other] Up to { $count } are still waiting.
    }
reach-quota = Your part of the shop's daily email limit ran out.
reach-little-quota = Too little is left of the shop's daily email limit.
reach-not-on-sale = Emails pause while nothing is on sale.
reach-outdated = The news was out of date before the shop could send them all.
reach-undelivered = Delivery was refused or wasn't confirmed.
reach-takes = Emailing your { $count } followers takes about { $time }.
reach-none-before = No email can reach them before the opening. A later start gives them time.
reach-before = Only about { $count } can hear before the opening. A later start reaches more.
reach-room = Only about { $count } can get the last reminder, while the waiting room is open.
unchecked-title = Unchecked cards
unchecked-notice =
    { $count ->
        [one] { $count } recent order was paid with a card that could not be checked against the limit
       *[other] { $count } recent orders were paid with cards that could not be checked against the limit
    }
unchecked-note = Some cards cannot be recognized, so the limit per card does not apply to them. The limits per account and per email address still do.
unchecked-found = Orders searched: { $examined }. Found: { $found }.

## Sharing a drop

share-title = Share
share-link = Link
share-copy = Copy link
share-qr = QR code
share-qr-alt = QR code of the link
share-png = Download PNG
share-svg = Download SVG
embed-title = Embed on your website
embed-note = <a href="/studio/site">Add your website</a> once, then paste this code into a page.
embed-example = Download an example page
embed-example-note = Edit this page as you like. The drop appears where the script is.

## Changing a running drop

stock-variant = Variant
stock-available = { $count } available
delay-title = Delay shipping
delay-promised = You promised to ship by { $day }.
delay-note = Customers who are waiting for a shipment or a pickup are notified of the new date and your reason. Pickup times stay as they are.
delay-date = New shipping date
delay-reason = Reason (public on the drop's page)
delay-submit = Save and notify customers
confirm-final = This cannot be undone.
confirm-keep = Go back
confirm-waitlist =
    { $count ->
        [one] The waitlist closes with { $count } person on it.
       *[other] The waitlist closes with { $count } people on it.
    }
confirm-draw-fails = The draw does not take place.
resume-drop-question = Resume with the stock as it is?
end-drop = End drop
end-drop-question = End this drop?
end-drop-stops = Sales stop now. Paid orders are not affected, and nobody is refunded.
end-drop-unsold =
    { $count ->
        [one] { $count } unit stays unsold.
       *[other] { $count } units stay unsold.
    }
end-drop-held =
    { $count ->
        [one] { $count } reserved unit can still be paid for.
       *[other] { $count } reserved units can still be paid for.
    }
cancel-drop = Cancel drop
cancel-drop-question = Cancel this drop?
cancel-drop-stops = The drop is taken off sale and shown as cancelled.
cancel-drop-early = Its early access is cancelled too.
cancel-drop-refunds =
    { $count ->
        [one] { $count } order is refunded in full: { $amount }, including shipping.
       *[other] { $count } orders are refunded in full: { $amount } in total, including shipping.
    }
cancel-drop-shipped =
    { $count ->
        [one] This also applies to { $count } order that you have already shipped.
       *[other] This also applies to { $count } orders that you have already shipped.
    }
cancel-drop-disputed = Disputed payments are left to the customer’s bank, so the total may be lower.
cancel-drop-held =
    { $count ->
        [one] { $count } reserved unit is released.
       *[other] { $count } reserved units are released.
    }
cancel-drop-still-selling = Orders that are paid before you confirm are refunded too.
cancel-drop-submit = Cancel drop and refund { $amount }

## Followers

followers-gained = New
followers-lost = Unfollowed
followers-public = These names are public.
followers-empty = No followers yet
invite-title = Invite followers
invite-results = Invitations
invite-note = We email each person once and ask if they want to follow you.
invite-asked = Invited
invite-accepted = Accepted
invite-bounced = Not delivered
invite-complaints = Marked as spam
invite-declined = Declined
invite-unanswered = No response
invite-confirm-first = Confirm your own email address before you invite people.
invite-resend-link = Resend confirmation email
invite-list-hint = One per line, or an exported table with its header row.
invite-submit = Send invitations
invite-sent = Invitations on their way: { $count }.
invite-known = Already invited or following: { $count }.
invite-skipped = Unsubscribed from your list: { $count }.
invite-failed = These rows were skipped. Correct them below and send the list again. Nobody is invited twice.

## Settings

profile-title = Public profile
profile-links-hint = Up to 6, one per line.
profile-change-link = Change link
payouts-all-refunds = View all refunds
site-title = Sell on your website
site-note = Only these websites may show your drops.
site-url = Website URL
site-code = Embed code
webhooks-note = Your server hears about orders and drops, Discord only about drops.
webhooks-endpoint = Endpoint
webhooks-url = Endpoint URL
webhooks-destination = Destination
webhooks-active = Active
webhooks-disabled = Disabled
webhooks-failing = Failing
webhooks-discord-added = Your next drop will be posted in this channel.
webhooks-rotate-question = Rotate the signing secret?
webhooks-rotate-note = You get a new secret. The current one stops working after 24 hours.
webhooks-delete-question = Delete this endpoint?
webhooks-delete-note = It receives no more events, and pending deliveries are discarded.
webhooks-deliveries = Deliveries
webhooks-no-deliveries = No deliveries yet.
earnings-revenue = Revenue excl. shipping and tax

## Alerts for creators: settings, inbox, email and push notifications

alerts-title = Notifications
alerts-note = Turn push on for each device in your <a href="/settings">account settings</a>.
alerts-by-email = Email
alerts-by-push = Push notification
alerts-first-sale = First sale
alerts-all-sold = Sold out
alerts-shipments-due = Orders due to ship
inbox-seller-first-sale = <b dir="auto">{ $product }</b> has its first sale
inbox-seller-all-sold = You sold out of <b dir="auto">{ $product }</b>
inbox-seller-shipments-due = Orders of <b dir="auto">{ $product }</b> are due to ship
alert-first-sale-subject = First sale: { $product }
alert-first-sale-text = Your drop has its first order.
alert-all-sold-subject = Sold out: { $product }
alert-all-sold-text =
    { $count ->
        [one] You sold the only unit.
       *[other] You sold all { $count } units.
    }
alert-shipments-due-subject = Time to ship: { $product }
alert-shipments-due-text =
    { $count ->
        [one] { $count } order is not marked as shipped yet.
       *[other] { $count } orders are not marked as shipped yet.
    }
inbox-seller-offers-unpaid = Offers in <b dir="auto">{ $product }</b> keep ending unpaid
alert-offers-unpaid-subject = Offered three times, still unpaid: { $product }
alert-offers-unpaid-text = At least three offers in a row have ended unpaid for: { $items }. You can let the offers go on, take an item off sale, or close its waitlist.
alert-reason-selling = You are receiving this email because you sell in this shop.
blocked-unpaid = At least three offers of <b dir="auto">{ $item }</b> in a row have ended unpaid.
blocked-choices = If you close the waitlist, everybody on it permanently loses their place, and the item goes to whoever orders first. Whichever you choose, open reservations can still be paid.
blocked-off-sale = Open reservations of <b dir="auto">{ $item }</b> can still be paid. Otherwise it stays off sale until you raise its quantity.
blocked-closed = The waitlist of <b dir="auto">{ $item }</b> is closed.
blocked-take-off-sale = Take off sale
blocked-keep-selling = Keep selling it
blocked-close = Close the waitlist
blocked-open = Open the waitlist
alert-view-drop = View drop
alert-reason = You are receiving this email because you sell in this shop. Choose your notifications in the studio, under Shop.
