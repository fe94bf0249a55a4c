### The shop: home, search, products, creators, drops, signing in, and the frame of all pages.

## The frame of all pages

shop-claim = Limited drops that anybody can check.
shop-more = Load more
shop-your-turn = It's your turn.
layout-skip = Skip to content
layout-search-shop = Search the shop
layout-search = Search
layout-main = Main
layout-studio = Studio
layout-dashboard = Dashboard
layout-following = Following
layout-inbox = Inbox
layout-unread = (unread)
layout-orders = My orders
layout-account = Your account: { $name }
layout-settings = Settings
layout-confirm-address = Confirm your email address
layout-sign-in = Sign in
layout-sign-out = Sign out
layout-contact = Contact
layout-api = API
layout-served-by = Served by node { $node } · entry { $entry }
# For screen readers, ten minutes before a drop opens.
layout-opens-in = Opens in { $minutes } min
layout-copied = Copied.
layout-too-long = Too long: at most { $most } characters.
layout-reconnecting = Reconnecting…
layout-retrying = Still trying. Keep this page open.
dialog-close = Close
error-try-again = Try again
error-to-shop = Continue shopping
error-other-account = Ordered with another email address? Sign in with that one
error-reload = Reload this page to send it again.
error-resend = We have kept what you entered. Trying again never orders or charges twice.
error-cluster-status = In a terminal, <code data-copy>livedropctl status</code> asks all nodes.
error-request-id = If you contact us, please include this request id: <code data-copy>{ $id }</code>

## Home

home-title = Limited drops
home-nothing = Nothing is on sale right now
home-nothing-yet = Drops appear here as soon as a creator schedules one.
home-start-selling = Start selling

## Search

search-all = All products
search-heading = Search
search-what = What are you looking for?
search-submit = Search
search-order = Sort by
search-best = Best match
search-newest = Newest
search-opens-first = Start date
search-cheap-first = Price: low to high
search-dear-first = Price: high to low
search-status = Availability
search-kind = Category
search-creator = Creator
search-currency = Currency
search-price = Price
search-live = On sale
search-upcoming = Coming soon
search-none-left = None left
search-over = over { $price }
search-results =
    { $count ->
        [one] { $count } result
       *[other] { $count } results
    }
search-none = No results
search-none-for = No results for “<bdi>{ $query }</bdi>”
search-ignored =
    { $count ->
        [one] Nothing matches “<bdi>{ $words }</bdi>”, so we searched without it.
       *[other] Nothing matches “<bdi>{ $words }</bdi>”, so we searched without these words.
    }
search-drops = Drops with this title
search-advice = Try a shorter search or remove a filter. <a href="/search">Show all products</a>

## Products and creators

product-title = { $name } by { $creator }
product-retired = No longer available
product-no-drop = No drop scheduled yet
# A product that could not be loaded.
product-unknown = A drop
creator-followers =
    { $count ->
        [one] { $count } follower
       *[other] { $count } followers
    }
creator-drops = Drops
creator-more = More by <bdi>{ $creator }</bdi>
# After "by": the account was closed.
creator-former = a former creator
creator-follow = Follow
creator-open-studio = Open studio

## What a drop is doing now

drop-live-now = Live now
drop-ends-in = ends in { $time }
# { $time } counts down, as "04:12", or is "4 days".
drop-opens-in = Opens in { $time }
drop-paused = Paused
drop-paused-note = Sales are paused. Anything in your checkout stays reserved.
drop-sold-out = Sold out
drop-all-in-carts = All in carts
drop-held-by-others = { $count } in checkout may become available
drop-ended = Ended
drop-cancelled = Cancelled
drop-refunded = all orders were refunded
drop-left = { $count } left
drop-draw = Draw
# { $time } is as "today, 18:00" or "Fri 5 Mar, 18:00" here and below.
drop-enter-by = Enter by { $time }
drop-entries-closed = Entries closed
drop-draw-at = Draw: { $time }
stock-entries =
    { $entries ->
        [one] <strong>{ $entries }</strong> entry · { $stock } available
       *[other] <strong>{ $entries }</strong> entries · { $stock } available
    }
stock-left = <strong>{ $count }</strong> of { $stock } left
stock-sold = <strong>{ $count }</strong> of { $stock } sold
stock-total = <strong>{ $count }</strong> in total
stock-up-to = Up to { $count }
stock-no-limit = Unlimited

## Buying

drop-choose = Select an option
drop-how-many = Quantity
drop-reserve = Reserve
drop-limit = Limit { $limit } per customer
drop-minutes = { $minutes } min to pay
drop-held-until = Pay by { $time }.
drop-held-for = { $time } left to pay
drop-checkout = Go to checkout
drop-open-in-studio = Manage in studio
drop-wrong-code = This is not the code of this drop.
drop-why = Why?
drop-send-link = Resend link

## The waitlist

drop-wait = Join the waitlist
drop-wait-order = If one becomes available, it's offered to the next in line.
drop-wait-most = You can wait for up to { $count } items.
drop-waiting = You're on the waitlist.
drop-waiting-as = You're on the waitlist, { $place } in line.
drop-at-your-turn = When it's your turn, we'll reserve your items and notify you.
drop-leave = Leave waitlist

## Draws, on the page of a drop

drop-enter = Enter the draw
drop-pay-if-drawn = Free to enter. You pay { $price } only if you win.
drop-entered = You're in the draw.
drop-if-drawn = If you win, we'll reserve your items and notify you.
drop-leave-draw = Leave the draw
drop-draw-over = The draw is complete.
drop-see-place = See your result
drop-draw-open = Everyone who enters by { $time } has the same chance. <a href="/drops/{ $drop }/draw">How the draw works</a>
drop-draw-closed = Winners are drawn { $time }. <a href="/drops/{ $drop }/draw">How the draw works</a>
drop-drawn = Drawn { $time }. <a href="/drops/{ $drop }/draw">Verify the draw</a>
drop-draw-failed = The draw didn't take place. <a href="/drops/{ $drop }/draw">See why</a>

## Before a drop opens, and who may buy

drop-tells-by-mail = We'll email you when it opens.
drop-tells-in-inbox = We'll notify you in your inbox when it opens.
drop-tells-by-push = We'll notify you <span data-alerts="on" hidden>on this device and </span>in your inbox when it opens.
drop-tells-by-push-and-mail = We'll notify you <span data-alerts="on" hidden>on this device and </span>by email when it opens.
drop-will-follow = You'll follow <bdi>{ $creator }</bdi>.
drop-unfollow = Unfollow <bdi>{ $creator }</bdi>
drop-calendar = Add to calendar
drop-code = Access code
drop-unlock = Unlock
drop-only-for =
    { $who ->
        [code] Only for people with a code.
        [followers] Only for people who have followed <bdi>{ $creator }</bdi> since { $since }.
       *[both] Only for people with a code, or who have followed <bdi>{ $creator }</bdi> since { $since }.
    }
drop-to-main = Go to the main sale
drop-entrants-first = In <a href="/drops/{ $drop }">the main sale</a>, those in its waiting room or draw come before this waitlist. Pick the same items there, too.
drop-early-access =
    { $who ->
        [code] <a href="/drops/{ $drop }">Early access</a> is open for people with a code.
        [followers] <a href="/drops/{ $drop }">Early access</a> is open for people who have followed <bdi>{ $creator }</bdi> since { $since }.
       *[both] <a href="/drops/{ $drop }">Early access</a> is open for people with a code, or who have followed <bdi>{ $creator }</bdi> since { $since }.
    }
alerts-on-this-device = Turn on push notifications
alerts-blocked = Your browser blocks notifications from this shop. You can allow them in its settings.
# As the phone calls it.
alerts-iphone = On an iPhone, press Share, then <b>Add to Home Screen</b>, and open the shop from there.

## What a drop promises

drop-made-by = Made by
drop-quantity = Quantity
drop-quantity-no-limit = { $count }, no limit per customer
drop-quantity-limit = { $count }, limit { $limit } per customer
drop-set-aside = { $count } more set aside by <bdi>{ $creator }</bdi>
drop-opens = Opens
drop-opened = Opened
drop-ends = Ends
drop-postage = Shipping
drop-ships-by = Ships by
drop-ships-later = { $day } (delayed: { $reason })
drop-how = How it works
drop-how-first = First come, first served.
drop-how-draw = Everyone who enters in time has the same chance. Winners get to buy first. If a winner doesn't pay, the next in line gets the offer.
drop-how-held = Your items are reserved while you check out.
# The next ones stand side by side in one line, below the buttons.
terms-postage = plus { $price } shipping ({ $places })
terms-postage-from = plus { $price } shipping ({ $places }), more for other countries
terms-free-postage = free shipping ({ $places })
terms-free-postage-from = free shipping ({ $places }), more for other countries
terms-ships-by = ships by { $day }
terms-tax = includes tax
terms-tax-rate = includes { $rate }% tax
# These stand among the names of countries.
terms-eu = the EU
terms-rest-of-eu = the rest of the EU
terms-all-countries = all countries
terms-other-countries = all other countries

## What screen readers say when a page changes

live-open = On sale now.
live-enter = You can enter the draw now.
live-entries-closed = Entries are closed.
live-drawn = The draw is complete.
live-sold-out = Sold out.
live-all-in-carts = All in carts. You can join the waitlist.
live-paused = The drop is paused.
live-ended = The drop has ended.
live-few-left =
    { $count ->
        [one] Only { $count } left.
       *[other] { $count } or fewer left.
    }
live-order-sent = Your order has shipped.
live-order-paid = Payment received.
live-order-declined = The payment failed. You can try again.
live-order-failed = The payment failed.
live-order-expired = Time ran out.
live-order-refunded = Refunded.

## The page of a draw

draw-title = Draw for { $name }
draw-heading = How the draw works
draw-entries =
    { $entries ->
        [one] { $entries } entry · { $stock } available
       *[other] { $entries } entries · { $stock } available
    }
draw-failed =
    { $reason ->
        [late] The draw didn't take place. The random number was published before the entry list was locked, so it would not have been fair.
        [no_beacon] The draw didn't take place. The random number did not arrive within a day.
       *[ended] The draw didn't take place because the drop ended first.
    }
draw-step-enter = <b>Entries close { $time }.</b> Each account gets one entry, and every entry has the same chance.
draw-known = Entrants with a confirmed email address: { $verified }. Returning customers: { $returning }.
draw-left-out = Withdrawn entries and disabled accounts: { $count }.
draw-step-list = <b>The entry list is locked.</b> Its fingerprint is published, so any later change would show.
draw-step-list-mailed = <b>The entry list is locked.</b> Its fingerprint is published, so any later change would show. We also email it to entrants who have confirmed their email address.
draw-step-number = <b>A random number is published { $time }.</b>
draw-beacon-drand = It comes from <a href="https://drand.love">drand</a>, a public network. Nobody can predict it, not even this shop.
draw-beacon-demo = This demo uses its own numbers, which are predictable. Real draws use a public source.
draw-beacon-other = It comes from a source that this shop has chosen. Ask the shop who runs it.
draw-step-order = <b>The list and the number decide the winners.</b> Anyone can repeat the calculation and get the same result.
draw-own-entry = Your entry
draw-alias = Your alias in the list is <code data-copy tabindex="0">{ $alias }</code>. Only you and this shop know that it is yours.
draw-proof-use = This signed receipt proves that you entered. Keep it in case your entry is missing from the list:
draw-check-here = Verify the draw
draw-get-list = Download entry list
draw-progress = Progress
draw-own-program = Verify it on your own computer
draw-own-program-use = Download <a href="{ $program }" download="draw.py">this script</a> and the entry list, and run <code>python3 draw.py { $drop }-draw.json</code>. It prints all entries in the order they were drawn. Once the drop has ended, download the list again and add the file of the sales record to check the offers too.
draw-limits = What this can't prove
draw-limits-text = The list can't prove that every entry is a different person. A shop could also cancel a draw whose result it doesn't like, but everyone would see that.
# What the check on the page finds. It fills in what stands in braces.
draw-finds-list = Entries in the list: { $count }. It matches the published fingerprint, which you can compare with your email under Details.
draw-finds-other-list = The list doesn't match the published fingerprint. Its fingerprint is { $root }.
draw-finds-no-entry = Your entry is missing. Keep the signed receipt under Details.
draw-finds-no-number = The random number hasn't been published yet.
draw-finds-number = The random number is genuine. drand published it on { $time }, after entries closed.
draw-finds-early-number = drand published the random number on { $time }, before entries closed.
draw-finds-demo-number = The random number is from this demo's own source, which is predictable.
draw-finds-own-number = The random number is from the source that this shop has chosen. Ask the shop who runs it.
draw-finds-other-number = The random number is not the one that was announced.
draw-finds-place = You were drawn { $place }.
draw-finds-place-for = You were drawn { $place } for { $size }.
draw-finds-other-place = The shop says { $place }.
draw-finds-no-offers = The offers can be compared with the order once the drop has ended, except in older draws.
draw-finds-right = Draw verified
draw-finds-wrong = Verification failed. Download the entry list and contact the shop.
draw-finds-nothing = The entry list couldn't be loaded. Try again in a moment.
draw-finds-no-https = This browser can only verify draws over HTTPS.

## The sales record: /drops/…/ledger

ledger-title = Sales record for { $name }
ledger-heading = Sales record
ledger-sum = { $stock } for sale · { $sold } sold
ledger-sum-set-aside = { $stock } for sale · { $aside } set aside · { $sold } sold
ledger-moved = Units moved to <a href="/drops/{ $drop }">the main drop</a>: { $count }. The file lists them as set aside.
ledger-from-early = Unsold units from <a href="/drops/{ $drop }/ledger">early access</a> move to this drop. The file lists them as restocked.
ledger-sold = { $count } of { $stock } sold
ledger-none = This drop took place before the shop kept sales records.
ledger-later = The full record is published when the drop ends. It lists every reservation, cancellation and stock change.
ledger-list = The full record lists every reservation, cancellation, waitlist offer and stock change with its time. Buyers appear under an alias that only they and the shop know.
ledger-get-list = Download sales record
ledger-verify = To verify that it adds up, run <code data-copy tabindex="0">livedropctl draw verify { $drop }-ledger.json</code>

## Why a purchase came too late: /drops/…/line

ledger-why-title = Why none of { $name } were left
ledger-why = Why none were left
ledger-order = Orders are processed in the order they arrive.
ledger-see = See the sales record
ledger-see-later = The sales record is published when the drop ends.
ledger-signed-use = This signed receipt proves when your request arrived. You can compare it with the sales record:
ledger-asked = Your request was decided at log entry { $entry }.
ledger-last = The last one was reserved before your request arrived.
# { $time } is as "0.4 s" or "12 min".
ledger-last-before = The last one was reserved { $time } before your request arrived.
ledger-none-before = None were available when your request arrived.
ledger-at-once = less than 0.1 s
# The number in one of the next sentences, if there may be more.
ledger-at-least = At least { $count }
ledger-none-back = None have become available since.
ledger-offered = { $count } more went to the waitlist.
ledger-back-on-sale = { $count } went back on sale.
ledger-back-offered = { $count } became available again and went to the waitlist.
ledger-back-part = { $count } became available again, and { $offered } went to the waitlist.

## Signing in

sign-in-title = Sign in
sign-in-signed-out = You were signed out on this device, perhaps because you signed in on another one. That does not cost you your place or your reservation. Sign in to continue here.
sign-in-new-password = Sign in with your new password.
sign-in-again = Confirm it's you
sign-in-again-why = For your security, sign in again to continue.
sign-in-email = Email
sign-in-password = Password
sign-in-submit = Sign in
sign-in-passkey = Sign in with a passkey
sign-in-localhost = Passkeys don't work on an IP address. <a href="/">Open this page at localhost</a>
sign-in-forgot = Forgot your password?
sign-in-code = Sign in with a code
sign-in-at-site = Sign in at { $site }
sign-in-here = Or with an account of this shop:
sign-in-link-title = Is this you?
sign-in-link-warning = Sign in only if this is your account. Its owner sees what you order in this browser.
sign-in-new = New here? <a href="/sign-up?next={ $next }">Create an account</a>.
sign-in-wrong = Incorrect email address or password.
sign-in-wrong-passkey = This passkey didn't work. Try another way to sign in.
sign-in-too-often = Too many attempts. Wait a minute, then try again.
sign-in-demo = This is a demo
sign-in-demo-account = Sign in with a demo account. No real money is charged.
sign-in-demo-empty = This demo has no sample accounts. Create an account to buy or sell. The terminal that runs the demo shows how to create an operator.
sign-in-demo-mails = View demo emails

## Signing up

sign-up-title = Create an account
sign-up-why = See your orders on all your devices.
sign-up-name = Name
sign-up-sells = I want to sell products here
sign-up-submit = Create account
sign-up-known = Already have an account? <a href="/sign-in?next={ $next }">Sign in</a>.
sign-up-wrong-name = Enter a name of up to 200 characters.
sign-up-wrong-email = Enter a valid email address.
sign-up-email-taken = This email address already has an account. Sign in instead.
sign-up-password-short = Use at least 8 characters.
sign-up-password-weak = Too easy to guess. Use three or four unusual words.

## Waiting to sign in

line-title = Signing in
line-heading = You're in line
line-wait = Many people are signing in right now. Keep this page open, and it will continue automatically.
line-by-code = No time to wait? <a href="/code?next={ $next }">Sign in with a code</a>.
line-stopped = Has this page stopped loading? <a href="/sign-in?next={ $next }">Sign in again</a>.
line-moment = A few seconds.
line-seconds = About { $count } seconds.
line-minutes = About { $count } minutes.
line-busy = The shop can't respond right now.
line-go-on = Continue
line-try-again = Try again

## What chats and search engines show of a page

preview-moment = { $weekday }, { $day }, { $time } ({ $place })
preview-pieces =
    { $count ->
        [one] { $count } piece by { $creator }.
       *[other] { $count } pieces by { $creator }.
    }
preview-opens = Opens { $time }.
preview-draw = A draw: enter by { $time }.
preview-on-sale = On sale now.
preview-paused = Paused: { $name }
preview-resumes = Sales will resume soon.
preview-sold-out = Sold out: { $name }
preview-all-in-carts = All in carts right now. There is a waitlist.
preview-gone =
    { $count ->
        [one] This piece by { $creator } is gone. There is a waiting list.
       *[other] All { $count } pieces by { $creator } are gone. There is a waiting list.
    }
preview-ended = Ended: { $name }
preview-over = This drop by { $creator } has ended.
preview-cancelled = Cancelled: { $name }
preview-called-off = This drop was cancelled.
preview-by = By { $creator }.

## Buttons of the demo

demo-buyer = Ada buys
demo-creator = Nora sells
demo-operator = Run it

## Cards, search filters and readable links

handle-label = Handle
home-heading = Small batches. Fair chances.
home-lead = Follow the creators you love, and hear when their next drop opens.
home-creators = Creators with drops
home-more = Looking for something else?
creator-about = About
creator-next-drop = Next drop
creator-current-drop = Current drop
creator-view-drop = View drop
creator-remind = Remind me
creator-earlier = Earlier drops
creator-follow-heading = Be there for the next drop
home-on-sale = On sale now
home-upcoming = Coming soon
home-view-all = View all
card-more-of-creator = More from this creator
home-browse = Browse all products
card-restricted = Early access
card-not-on-sale = Not on sale
search-filters = Filter and sort
search-clear = Clear filters
search-changed = The results have changed
search-changed-lead = So many products have changed since you began that we can no longer tell which ones you have seen.
search-again = Search again
search-remove-filter = Remove filter:
product-follow-creator = Follow <bdi>{ $creator }</bdi> to be notified of new drops.
product-draft = This product is a draft. Buyers can't see it.
product-drop-ended = The drop has ended
product-last-drop = View last drop
creator-unfollow = Unfollow
handle-hint =
    { $count ->
        [one] Used in your links. Old links keep working. You can choose { $count } more new handle.
       *[other] Used in your links. Old links keep working. You can choose { $count } more new handles.
    }
