### Listen von Drops und das Archiv eines Creators.

card-products =
    { $count ->
        [one] { $count } Produkt
       *[other] { $count } Produkte
    }
archive-title = Archiv
archive-empty = Hier stehen Drops, sobald sie ausverkauft oder beendet sind.
archive-older = Ältere Drops
archive-current = Zu den aktuellen Drops
