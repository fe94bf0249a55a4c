### Running a drop again, and where its units are.

## The API

problem-run_exists = This run exists already
detail-run-exists = The series already has a drop for these dates: { $drop }. Nothing was created.
field-fresh-products = must be at most { $most } ids of products, and needs `fresh` to be false
field-repeats = must name one of your drops; neither drop can be early access, and both or neither must be unlisted
field-no-early-access = needs a drop that has early access
field-units-from = must name one of your drops and items that both drops have, with at most their stock; for early access, its main drop
field-early-item-limit = can only be raised, because early access already has orders of this product
detail-units-gone = The other drop does not have that many units of “{ $sku }”. Left: { $left }.
detail-units-moved = Units of “{ $sku }” have already moved to { $drop }. Left: { $left }.
detail-duplicate-moved = What was left of this drop has moved to { $drop }.

## Public pages

series-open = Open now
series-opens = The next drop opens { $time }
series-current = The current drop
series-elsewhere = Now in another drop
series-go = Go to drop
stock-early-first = Early access comes first. What is left of it goes on sale here.
ledger-run-again = Units moved to a later drop: { $count }. The file lists them as set aside.

## The planner

rerun-action = Run again
rerun-went-on = Unsold units have moved to <a href="/studio/drops/{ $drop }">a later drop</a>.
rerun-of = You are running <a href="/studio/drops/{ $drop }"><bdi>{ $name }</bdi></a> again.
rerun-more-pieces = { $names } and { $count } more
rerun-delayed = Its shipping was delayed, so its ship-by date is not copied.
rerun-missing-pieces = Not on your shelf, so left out: <bdi>{ $names }</bdi>.
rerun-exists = You have already run this drop again:
rerun-latest = Start from the latest drop of this series instead
rerun-after = Plan the one after it
rerun-which-fresh = Is something made fresh for each drop?
rerun-single-items = What you make fresh is back at its last batch. Check it, then publish.
rerun-error-exists = Nothing was published: you already have a drop for these dates.
repeat-opens-closes = Orders open <b>{ $opens }</b> and close <b>{ $closes }</b>.
repeat-opens = Orders open <b>{ $opens }</b>.
repeat-now-closes = Orders open <b>now</b> and close <b>{ $closes }</b>.
repeat-now = Orders open <b>now</b>.
repeat-early = Early access opens <b>{ $opens }</b>.
repeat-early-now = Early access opens <b>now</b>.
repeat-draw = Entries close <b>{ $closes }</b>.
repeat-pickup = Pickup is <b>{ $days }</b>.
repeat-ships-by = Ships by <b>{ $day }</b>.
repeat-cart = Add a cart, so that several items fit in one order
repeat-more = Change more
repeat-price = Price { $currency }
repeat-units = How many
repeat-price-of = { $name }: price
repeat-units-of = { $name }: how many
repeat-former-price = Last time { $price }
repeat-add = Add something else
repeat-followers =
    { $count ->
        [one] We'll tell your follower
       *[other] We'll tell { $count } followers
    }
repeat-total = <bdi>{ $units }</bdi> in all
repeat-publish = Publish
series-link = One link for this drop and all its repeats
