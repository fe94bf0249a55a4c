### Running a drop again, and where its units are.

## The API

field-units-from = must name one of your drops and items that both drops have, with at most their stock; for early access, its main drop
field-early-item-limit = can only be raised, because early access already has orders of this product
detail-units-gone = The other drop does not have that many units of “{ $sku }”. Left: { $left }.
detail-units-moved = Units of “{ $sku }” have already moved to { $drop }. Left: { $left }.
