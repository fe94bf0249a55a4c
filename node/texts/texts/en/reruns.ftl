### Running a drop again, and where its units are.

## The API

field-units-from = must name one of your drops and items that both drops have, with at most their stock; for early access, its main drop
field-early-item-limit = can only be raised, because early access already has orders of this product
detail-units-gone = The other drop does not have that many units of “{ $sku }”. Left: { $left }.
detail-units-moved = Units of “{ $sku }” have already moved to { $drop }. Left: { $left }.
detail-duplicate-moved = What was left of this drop has moved to { $drop }.

## Public pages

stock-early-first = Early access comes first. What is left of it goes on sale here.
ledger-run-again = Units moved to a later drop: { $count }. The file lists them as set aside.

## Products

catalog-sold = Sold
catalog-sold-units = { $count } sold
catalog-sold-at-least = at least { $count } sold
catalog-on-sale = { $count } on sale in “{ $drop }”
catalog-planned = { $count } planned for “{ $drop }”
catalog-paused = { $count } paused in “{ $drop }”
catalog-left = { $count } left from “{ $drop }”
catalog-in-edition = in the timed edition “{ $drop }”
