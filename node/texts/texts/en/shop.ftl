### The shop: home, search, products, creators, drops, signing in, and the frame of all pages.

## The frame of all pages

shop-claim = Limited drops that anybody can check.
shop-more = More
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
layout-orders = Orders
layout-account = Your account: { $name }
layout-settings = Settings
layout-confirm-address = Confirm your address
layout-sign-in = Sign in
layout-sign-out = Sign out
layout-contact = Contact
layout-api = API
layout-served-by = Served by node { $node } · entry { $entry }
# For screen readers, ten minutes before a drop opens.
layout-opens-in = Opens in { $minutes } min
layout-copied = Copied.
dialog-close = Close
error-try-again = Try again
error-to-shop = To the shop
error-reload = Reload this page to send it again.
error-cluster-status = In a terminal, <code data-copy>livedropctl status</code> asks all nodes.
error-request-id = If you contact us, please include this request id: <code data-copy>{ $id }</code>

## Home

home-title = Limited drops
home-nothing = Nothing is on sale yet
home-nothing-yet = Drops appear here as soon as a creator schedules one.
home-start-selling = Start selling
home-next = Next: <b dir="auto">{ $name }</b>
home-next-opens = opens in { $time }
home-filter = Filter

## Search

search-all = All products
search-heading = Search
search-what = What are you looking for?
search-submit = Search
search-order = Sort by
search-best = Best match
search-newest = Newest
search-opens-first = Opens first
search-cheap-first = Price: low to high
search-dear-first = Price: high to low
search-status = Status
search-kind = Kind
search-creator = Creator
search-currency = Currency
search-price = Price
search-live = Live
search-upcoming = Upcoming
search-over = over { $price }
search-results =
    { $count ->
        [one] { $count } result
       *[other] { $count } results
    }
search-none = No results
search-none-for = No results for “<bdi>{ $query }</bdi>”
search-advice = Try a shorter search or remove a filter. <a href="/search">Show all products</a>

## Products and creators

product-title = { $name } by { $creator }
product-by = by <a href="/creators/{ $id }" dir="auto">{ $creator }</a>
product-picture = { $name }, picture { $number }
product-retired = No longer available
product-no-drop = No drop scheduled yet
product-follow = Follow <bdi>{ $creator }</bdi> to hear when it goes on sale.
# A product that could not be loaded.
product-unknown = A drop
creator-followers =
    { $count ->
        [one] { $count } follower
       *[other] { $count } followers
    }
creator-no-products = No products yet. Follow to hear about new drops.
creator-drops = Drops
creator-more = More by <bdi>{ $creator }</bdi>
# After "by": the account was closed.
creator-former = a former creator
creator-follow = Follow
creator-followed = Following
creator-open-studio = Open the studio

## What a drop is doing now

drop-live-now = Live now
drop-ends-in = ends in { $time }
# { $time } counts down, as "04:12", or is "4 days".
drop-opens-in = Opens in { $time }
drop-paused = Paused
drop-paused-note = This drop is paused. Items in your checkout stay held.
drop-resumes = sales will resume soon
drop-sold-out = Sold out
drop-held-by-others = { $count } in checkout may become available again
drop-ended = Ended
drop-cancelled = Cancelled
drop-refunded = all orders were refunded
drop-left = { $count } left
drop-draw = Draw
# { $time } is as "today, 18:00" or "Fri 5 Mar, 18:00" here and below.
drop-enter-by = Enter by { $time }
drop-entries-closed = Entries are closed
drop-draw-at = The draw is { $time }
stock-entries =
    { $entries ->
        [one] <strong>{ $entries }</strong> entry for { $stock }
       *[other] <strong>{ $entries }</strong> entries for { $stock }
    }
stock-left = <strong>{ $count }</strong> of { $stock } left
stock-sold = <strong>{ $count }</strong> of { $stock } sold
stock-total = <strong>{ $count }</strong> in total

## Buying

drop-choose = Choose an option
drop-size-sold-out = sold out
drop-size-left = { $count } left
drop-how-many = How many
drop-reserve = Reserve
drop-no-limit = No limit per customer
drop-limit = Limit { $limit } per customer
drop-minutes = { $minutes } min to pay
drop-in-checkout = You have { $count } in your checkout.
drop-held-until = You have until { $time }.
drop-held-for = Held for another { $time }.
drop-checkout = Go to checkout
drop-open-in-studio = Open in the studio
drop-wrong-code = This is not the code of this drop.
drop-why = Why?
drop-send-link = Send the link again

## The waiting list

drop-wait = Join the waiting list
drop-wait-order = Items that become available are offered in order.
drop-waiting = You are on the waiting list.
drop-waiting-as = You are on the waiting list, number { $position }.
drop-at-your-turn = When it is your turn, we hold your items and notify you.
drop-pay-in-time = If you don't pay in time, the next in line gets your items.
drop-leave = Leave waiting list

## Draws, on the page of a drop

drop-enter = Enter the draw
drop-pay-if-drawn = You pay { $price } only if you are drawn.
drop-entered = You have entered the draw.
drop-entered-for = You have entered the draw for <bdi>{ $sku }</bdi>.
drop-if-drawn = If you are drawn, we hold your items and notify you.
drop-leave-draw = Leave the draw
drop-draw-over = The draw has taken place.
drop-see-place = See your place
# { $place } is an ordinal, as "17th", here and below.
drop-won-until = You are { $place }: yours until { $time }.
drop-won-for = You are { $place }: yours for another { $time }.
drop-place-for = You are { $place } for <bdi>{ $sku }</bdi>.
drop-place-of = You are { $place } of { $entries }.
drop-moves-up = You move up when others do not pay.
drop-moves-up-from = You move up when others do not pay, and are number { $position } on the waiting list now.
drop-was-drawn = You were { $place } in the draw.
drop-draw-open = Everybody who enters by { $time } has the same chance. <a href="/drops/{ $drop }/draw">How the draw works</a>
drop-draw-closed = The number that decides comes { $time }. <a href="/drops/{ $drop }/draw">Check the draw</a>
drop-drawn = Drawn { $time }. <a href="/drops/{ $drop }/draw">Check the draw</a>
drop-draw-failed = Nothing was drawn. <a href="/drops/{ $drop }/draw">See why</a>

## Before a drop opens, and who may buy

drop-tell-me = Tell me when it opens
drop-tells-by-mail = We'll tell you when it opens: by mail.
drop-tells-in-inbox = We'll tell you when it opens: in your inbox.
drop-tells-by-push = We'll tell you when it opens: <span data-alerts="on" hidden>on this device and </span>in your inbox.
drop-tells-by-push-and-mail = We'll tell you when it opens: <span data-alerts="on" hidden>on this device and </span>by mail.
drop-updates-itself = This page also updates by itself.
drop-will-follow = You will follow <bdi>{ $creator }</bdi>.
drop-unfollow = Stop following <bdi>{ $creator }</bdi>
drop-calendar = Add to your calendar
drop-have-code = I have a code
drop-code = Code
drop-unlock = Open the drop
drop-only-for =
    { $who ->
        [code] Only for people with a code.
        [followers] Only for people who have followed <bdi>{ $creator }</bdi> since { $since }.
       *[both] Only for people with a code, or who have followed <bdi>{ $creator }</bdi> since { $since }.
    }
drop-to-main = Go to the main sale
drop-early-access =
    { $who ->
        [code] <a href="/drops/{ $drop }">Early access</a> is open for people with a code.
        [followers] <a href="/drops/{ $drop }">Early access</a> is open for people who have followed <bdi>{ $creator }</bdi> since { $since }.
       *[both] <a href="/drops/{ $drop }">Early access</a> is open for people with a code, or who have followed <bdi>{ $creator }</bdi> since { $since }.
    }
alerts-on-this-device = Alerts on this device
alerts-blocked = Your browser blocks alerts from this shop. You can allow them in its settings.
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
drop-postage = Postage
drop-ships-by = Ships by
drop-ships-later = { $day }, later than promised: { $reason }
drop-how = How it works
drop-how-first = First come, first served.
drop-how-draw = Everybody who enters in time has the same chance. Those who are drawn can buy first. If one of them does not pay, it is the next one's turn.
drop-how-held = Items in your checkout are held until the timer runs out.
# The next ones stand side by side in one line, below the buttons.
terms-postage = plus { $price } postage ({ $places })
terms-postage-from = plus { $price } postage ({ $places }), more for other countries
terms-free-postage = free postage ({ $places })
terms-free-postage-from = free postage ({ $places }), more for other countries
terms-ships-by = ships by { $day }
terms-tax = includes tax
terms-tax-rate = includes { $rate }% tax
# These stand among the names of countries.
terms-eu = the EU
terms-rest-of-eu = the rest of the EU
terms-all-countries = all countries
terms-other-countries = all other countries

## What screen readers say when a page changes

live-open = The drop is open. You can buy now.
live-enter = You can enter the draw now.
live-entries-closed = Entries are closed.
live-drawn = The draw has taken place.
live-back = Back on sale.
live-sold-out = Sold out.
live-paused = The drop is paused.
live-ended = The drop has ended.
live-few-left = Only { $count } left.
live-order-sent = Your order was sent.
live-order-paid = Payment received.
live-order-declined = The card was declined. You can try another.
live-order-failed = The card was declined.
live-order-expired = Time ran out.
live-order-refunded = Refunded.

## The page of a draw

draw-title = The draw of { $name }
draw-heading = The draw
draw-entries =
    { $entries ->
        [one] { $entries } entry for { $stock }
       *[other] { $entries } entries for { $stock }
    }
draw-failed =
    { $reason ->
        [late] Nothing was drawn. The number came before the list was fixed, so the draw would not have been fair.
        [no_beacon] Nothing was drawn. The number did not come within a day.
       *[ended] Nothing was drawn. The drop ended before.
    }
draw-step-enter = <b>People enter until { $time }.</b> Each has one entry, and all have the same chance.
draw-known = Of those who take part, { $verified } have confirmed their address, and { $returning } have bought here before.
draw-left-out = { $count } left, or had their accounts disabled.
draw-step-list = <b>The list is fixed.</b> Its root is a short code that changes with every letter of the list.
draw-step-list-mailed = <b>The list is fixed.</b> Its root is a short code that changes with every letter of the list, and all who take part get it by mail before the number comes.
draw-step-number = <b>A number comes { $time }.</b>
draw-beacon-drand = It is that of round { $round } of <a href="https://drand.love">drand</a>, a public network that no one can foresee, not even this shop.
draw-beacon-demo = It is that of round { $round } of a beacon of this demo, whose numbers anybody can know beforehand. Real draws use a public one.
draw-beacon-other = It is that of round { $round } of a beacon that this shop has chosen. Ask who runs it.
draw-step-order = <b>List and number give the order.</b> Everybody who computes it gets the same one.
draw-own-entry = Your entry
draw-alias = In the list you are called <code data-copy tabindex="0">{ $alias }</code>. Only you and this shop know that.
draw-proof = Proof that you have entered
draw-proof-use = The shop has signed this. Keep it until the draw: if the list lacks your entry, you can prove that.
draw-check = Check it
draw-check-here = Check it here
draw-get-list = Get the list
draw-progress = Progress
draw-own-program = Check it with a program of your own
draw-own-program-use = Save <a href="{ $program }" download="draw.py">this program</a> and the list, and run <code>python3 draw.py { $drop }-draw.json</code>. It prints all who take part in their order.
draw-limits = What no draw can show
draw-limits-text = No list proves that its entries are of different people. And a shop could end a draw that it does not like, but everybody would see it.
# What the check on the page finds. It fills in what stands in braces.
draw-finds-list = The list has { $count } entries, and its root is { $root }. Compare it with the mail that you got when entries closed.
draw-finds-other-list = The list has { $count } entries, and its root is { $root }. That is not the one above.
draw-finds-no-entry = Your entry is missing. Keep the proof of it.
draw-finds-no-number = The number has not come yet.
draw-finds-number = The number is that of round { $round } of drand's public network, from { $time }. Entries had closed before.
draw-finds-early-number = The number is that of round { $round } of drand's public network, from { $time }. Entries had not closed before.
draw-finds-demo-number = The number is that of round { $round }. This demo has a beacon of its own, whose numbers anybody can know beforehand.
draw-finds-own-number = The number is that of round { $round }. The shop has chosen this beacon. Ask who runs it.
draw-finds-other-number = The number is not that of round { $round }.
draw-finds-place = You are { $place }.
draw-finds-place-for = You are { $place } for { $size }.
draw-finds-other-place = The shop says { $place }.
draw-finds-right = All is right.
draw-finds-wrong = Something is wrong. Keep the list, and ask the shop.
draw-finds-nothing = The list did not load. Try again in a moment.
draw-finds-no-https = This browser checks draws only on pages with https.

## Where each unit went: /drops/…/ledger

ledger-title = Where each { $name } went
ledger-heading = Where each one went
ledger-sum = { $stock } made, { $sold } sold
ledger-sum-set-aside = { $stock } for sale, { $aside } set aside, { $sold } sold
ledger-moved = Units moved to <a href="/drops/{ $drop }">the main drop</a>: { $count }. The file lists them as set aside.
ledger-from-early = Unsold units from <a href="/drops/{ $drop }/ledger">early access</a> move to this drop. The file lists them as restocked.
ledger-sold = { $count } of { $stock } sold
ledger-none = This drop is from before the shop kept a list of every step.
ledger-later = When the drop is over, the shop publishes a list of every step: who got one and when, what came back, and what the creator set aside.
ledger-list = The shop's list has every step with its time: each one that was taken, came back, went to the waiting list, was added or set aside. Buyers have an alias that only they and the shop know.
ledger-get-list = Get the list
ledger-verify = To check that it adds up: <code data-copy tabindex="0">livedropctl draw verify { $drop }-ledger.json</code>

## Why a purchase came too late: /drops/…/line

ledger-why-title = Why { $name } was sold out
ledger-why = Why it was sold out
ledger-order = The shop serves everybody in the order of its log.
ledger-see = See where each one went
ledger-see-later = When the drop is over, everybody can see where each one went.
ledger-signed = The shop has signed this
ledger-signed-use = With this text you can prove when you asked, and compare it with the list that the shop publishes after the end.
ledger-asked = You asked in entry { $entry }.
ledger-last = The last one had gone in { $entry }.
# { $time } is as "0.4 s" or "12 min".
ledger-last-before = The last one had gone in { $entry }, { $time } before.
ledger-last-same = The last one had gone in the same entry.
ledger-none-before = None had gone before.
ledger-at-once = less than 0.1 s
# The number in one of the next sentences, if there may be more.
ledger-at-least = At least { $count }
ledger-none-back = None has come back since.
ledger-offered = { $count } more went to the waiting list.
ledger-back-on-sale = { $count } came back and went on sale again.
ledger-back-offered = { $count } came back and went to the waiting list.
ledger-back-part = { $count } came back, and { $offered } went to the waiting list.

## Signing in

sign-in-title = Sign in
sign-in-new-password = Sign in with your new password.
sign-in-again = Is that you?
sign-in-again-why = Sign in again to go on. This protects your account.
sign-in-welcome = Welcome back
sign-in-email = E-mail
sign-in-password = Password
sign-in-submit = Sign in
sign-in-passkey = Sign in with a passkey
sign-in-localhost = Passkeys need an address with a name. <a href="/">Open this page at localhost</a>
sign-in-forgot = Forgot your password?
sign-in-code = Sign in with a code
sign-in-new = New here? <a href="/sign-up?next={ $next }">Create an account</a>.
sign-in-wrong = Wrong e-mail address or password.
sign-in-wrong-passkey = This passkey did not work. Sign in in another way.
sign-in-too-often = Too many attempts. Wait a minute, then try again.
sign-in-disabled = This account is disabled. Please contact us.
sign-in-demo = This is a demo
sign-in-demo-account = Sign in with a demo account. No real money is charged.
sign-in-demo-mails = See its mails

## Signing up

sign-up-title = Create an account
sign-up-why = See your orders on all your devices.
sign-up-name = Name
sign-up-sells = I want to sell products here
sign-up-submit = Create account
sign-up-known = Already have an account? <a href="/sign-in?next={ $next }">Sign in</a>.
sign-up-wrong-name = Enter a name of up to 200 characters.
sign-up-wrong-email = This does not look like an e-mail address.
sign-up-email-taken = There is already an account with this address. Sign in instead.
sign-up-password-short = Use at least 8 characters.
sign-up-password-weak = Too easy to guess. Use three or four unusual words.

## Waiting to sign in

line-title = Signing in
line-heading = You're in line
line-wait = Many people are signing in right now. Keep this page open: it goes on by itself.
line-by-code = No time to wait? <a href="/code?next={ $next }">Sign in with a code</a>.
line-stopped = Has this page stopped loading? <a href="/sign-in?next={ $next }">Sign in again</a>.
line-moment = A few seconds.
line-seconds = About { $count } seconds.
line-minutes = About { $count } minutes.
line-busy = The shop can't respond right now.
line-go-on = Go on
line-try-again = Try again

## What chats and search engines show of a page

preview-moment = { $weekday }, { $day }, { $time } ({ $place })
preview-soon = soon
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
