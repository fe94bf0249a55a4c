### Running a drop again, and where its units are.

## The API

problem-run_exists = This run exists already
detail-run-exists = The series already has a drop for these dates: { $drop }. Nothing was created.
field-repeats = must name one of your drops; neither drop can be early access
field-units-from = must name one of your drops and items that both drops have, with at most their stock; for early access, its main drop
field-early-item-limit = can only be raised, because early access already has orders of this product
detail-units-gone = The other drop does not have that many units of “{ $sku }”. Left: { $left }.
detail-units-moved = Units of “{ $sku }” have already moved to { $drop }. Left: { $left }.
detail-duplicate-moved = What was left of this drop has moved to { $drop }.

## Public pages

stock-early-first = Early access comes first. What is left of it goes on sale here.
ledger-run-again = Units moved to a later drop: { $count }. The file lists them as set aside.

## The planner

rerun-action = Run again
rerun-went-on = Unsold units have moved to <a href="/studio/drops/{ $drop }">a later drop</a>.
rerun-choice = What to sell
rerun-left = What is left
rerun-same = The same quantities
rerun-of = You are running <a href="/studio/drops/{ $drop }"><bdi>{ $name }</bdi></a> again.
rerun-still-sells = It isn't over, so its units stay there. End it first to sell what is left.
rerun-nothing-left = Nothing is left of it.
rerun-moves =
    { $count ->
        [one] Its unsold unit moves to the new drop.
       *[other] Its { $count } unsold units move to the new drop.
    }
rerun-missing =
    { $count ->
        [one] The same quantities need one more unit, so check that you have it.
       *[other] The same quantities need { $count } more units, so check that you have them.
    }
rerun-held =
    { $count ->
        [one] One unit is still reserved, and stays there.
       *[other] { $count } units are still reserved, and stay there.
    }
rerun-moved = Units have already moved to <a href="/studio/drops/{ $drop }"><bdi>{ $name }</bdi></a>.
rerun-sold-pieces = These one-off pieces were sold, and are left out: <bdi>{ $names }</bdi>.
rerun-sold-pieces-hint = Whatever had only one unit counts as one-off. If you have more of it, add the product again.
rerun-pieces-on-sale = These one-off pieces are still in that drop, and are left out: <bdi>{ $names }</bdi>.
rerun-more-pieces = { $names } and { $count } more
rerun-delayed = Its shipping was delayed, so its ship-by date is not copied.
rerun-dates = The dates are filled in for the next run. If you change the opening or the first pickup day, the dates that you leave alone move with it.
rerun-error-moved = Nothing was published: some of these units have moved to another drop since you opened this page.
