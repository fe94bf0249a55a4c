### The head and the grid of a drop with many items.

grid-count =
    { $count ->
        [one] { $count } item
       *[other] { $count } items
    }
grid-one-of-each = { $count } pieces, one of each
grid-open-now = Open now
grid-note-room = No rush: pick favourites from { $time }.
grid-note-draw = No need to be fast: a draw decides.
grid-about = About this drop
grid-heading = In this drop
grid-filter = Filter by name
grid-no-match = No item has that name. Try fewer letters.
grid-select = Select
grid-selected = Chosen
grid-gone = No longer available
grid-only-one = Only one
grid-more = More from this drop
grid-see-all = See all { $count }
grid-step-favourites = Choose your favourites
grid-step-free = Taking part is free, and you don't have to buy.
grid-step-order = We draw the order
grid-step-choose = Choose what you like
grid-step-leftovers = What is left after the waiting room goes to whoever comes first.
grid-step-pay = Check out
grid-good-to-know = Good to know
grid-next-drop = Be there next time
grid-next-drop-note = Follow to hear about new drops.
grid-visit = Visit <bdi>{ $creator }</bdi>
