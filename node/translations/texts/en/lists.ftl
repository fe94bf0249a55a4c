### Lists of drops, and a creator's archive.

card-products =
    { $count ->
        [one] { $count } product
       *[other] { $count } products
    }
archive-title = Archive
archive-empty = Drops appear here once they are sold out or have ended.
archive-older = Older drops
archive-current = See current drops
