### The waiting room on a drop's page and in the embed, and what buyers are told about shares.

## Before the opening

room-page-opens = The waiting room opens { $time }.
room-page-open = The waiting room is open.
room-page-count = { $count } waiting.
room-page-fair = Join any time before the drop opens. The order is random, so joining early gives no advantage.
room-page-how = Those in the waiting room at the opening take turns in a random order, one pick in each turn. Everyone else comes after them.
room-page-join = Join the waiting room
room-page-join-note = Free to join. You pay only if it's your turn and you check out.
room-page-ready = You're signed in. Once the waiting room is open, pick an item to join.
room-page-not-in = You're not in the waiting room yet. Choose an item to join.
room-page-not-open = The waiting room isn't open yet.
room-page-closed = The waiting room has closed, so nothing was changed.
room-page-entered = You're in the waiting room.
room-page-stay = There's nothing to press at the opening. Keep this page open to see your result.
room-page-leave = Leave the waiting room
room-page-left = That was your last pick, so you've left the waiting room.
embed-room-join = Join the waiting room
embed-room-opens-in = Waiting room opens in { $time }
embed-sale-in = Sale starts in { $time }
embed-entrants-first = Only people who entered can buy for now. What's left is open to everyone within { $time }.
embed-sale = Sale starts { $time }
embed-room-opens = The waiting room opens { $time }
embed-room-fair = The order is random, so joining early gives no advantage.

## The result

room-page-shuffled = The waiting room went first, in a random order. <a href="/drops/{ $drop }/draw">Check the order</a>
room-page-offering = The drop has opened.
room-page-offering-note = Your result follows in a moment.
room-page-paused = You keep your place while the drop is paused.
room-page-ordered = You've placed your order.
room-page-lapsed = Your turn came, but that reservation has ended.
room-page-some-unpaid = What isn't paid in time goes to the next in line. We'll notify you if it's your turn.
room-page-far = Your turn is unlikely: many more came before you than there are unpaid units. We'll notify you if it comes.
room-page-all-sold = Everything you picked is sold. Your turn can come only if units are returned or added.
room-page-out = You're no longer in line.
room-page-missed = The waiting room has closed. Those who were in it come first.
room-page-ended = The drop has ended. You're no longer in line.
room-page-cancelled = The drop was cancelled. You're no longer in line.
room-page-unavailable = This drop has been taken down. Nothing is handed out unless it is restored.

## Picks, in a waiting room, in a draw or on the waitlist. { $place } is an ordinal, as "14th".

picks-choose = Choose
picks-add = Add to my picks
picks-number = Pick { $number }
picks-on-waitlist = On the waitlist
picks-count =
    { $count ->
        [one] { $count } pick
       *[other] { $count } picks
    }
picks-only = Your pick: <bdi>{ $item }</bdi>
picks-quantity = Quantity: up to { $count }
picks-prefer = Make first pick
picks-how-many = How many of these do you want?
picks-want-fewer = I want fewer of these
picks-want-more = I want more of these
picks-too-many = You can pick up to { $count } items. Remove one first.
picks-out-of-range = Choose a number from 1 to { $count }.
picks-no-option = Select an option first.
picks-merged = Your picks had changed since this page was loaded, perhaps on another device. This is your list now.
picks-not-in-draw = You're not in the draw yet. Choose an item to enter.
picks-left-draw = That was your last pick, so you've left the draw.
picks-withdrawn = Your pick number { $number } has been withdrawn from sale. Nothing changes for any other pick.
picks-sold-early = { $item } has sold out in early access.
picks-price-risen = The price of { $item } has risen from { $before } to { $price }.
picks-next-for = You're next for { $item }.
picks-sold-waiting = { $item } is sold out. You stay in line in case it comes back.
picks-place-for = You're { $place } in line for { $item }.
picks-waiting-for = You're on the waitlist for { $item }.
picks-others-available =
    { $count ->
        [one] { $count } other item is available.
       *[other] { $count } other items are available.
    }
picks-in-part =
    { $count ->
        [one] { $item }: { $count } of { $wanted } is reserved; you keep your place for the rest.
       *[other] { $item }: { $count } of { $wanted } are reserved; you keep your place for the rest.
    }
picks-others-kept = You're still in line for { $items }.
picks-confirm-remove = Give up your place in line for { $item }?
picks-confirm-leave = Leave the waitlist and give up your place?
picks-no-pickup-time = An item that you're waiting for can only be picked up, and there are no pickup times left. You keep your place in case a time is added.
picks-at-limit = Others are served before you while you're at your limit or have to wait after unpaid reservations. You keep your place.
picks-leftovers = Until { $time }, what is left is kept for you and the other entrants.
picks-entrants-first = Those who entered in advance choose first (until { $time }). You can join a waitlist.

## Shares and unpaid orders

share-page-reached = Buyers on your network or with your email domain have just reserved or bought their share of this drop. Join the waitlist to get your turn after them, while units last.
share-page-moved-back = Reservations from your network or email domain were not paid, so others come before you, even if they join later.
share-page-passed-over = Others are served before you for now, because buyers on your network or with your email domain have just had their share of this drop. You keep your place.
share-page-unpaid = See your unpaid orders
share-page-unconfirmed = Confirm your email address now. Otherwise you may have only { $minutes } min to pay when it's your turn.

## Where a buyer stands. Emails use these texts too, so they have no markup. Headlines are set in large type.

standing-outside = You're not in yet.
standing-in = You're in.
standing-won =
    { $count ->
        [one] It's yours.
       *[other] They're yours.
    }
standing-lost = Not this time.
standing-next = You're next.
standing-in-line = You're in line.
standing-moved-back = Others go first.
standing-outside-room = You're not in the waiting room yet.
standing-outside-draw = You're not in the draw yet.
standing-join-room = One pick is enough to join the waiting room.
standing-join-draw = One pick is enough to enter the draw.
standing-pay =
    { $count ->
        [one] Check out in time to keep it.
       *[other] Check out in time to keep them.
    }
standing-missed =
    { $count ->
        [one] { $items } went to someone else.
       *[other] { $items } went to others.
    }
standing-comma = { $first }, { $next }
standing-and = { $first } and { $last }

## Around that statement, on the page

standing-opens = Opens { $time }
standing-tap-heart = Tap the heart on your favourites, best first.
standing-second-pick = Add a second favourite
standing-second-pick-why = Your first may go to someone else.
standing-up-to = Pick up to { $count } items.
standing-random = Who goes first is random.
standing-choose = Choose favourites
standing-your-pick = Your { $place } pick
standing-leftovers = What's left is yours to choose
standing-see-left = See what's left
standing-all-items = All items
standing-why-email = Where can we reach you?
standing-check-email = Check your email
standing-dock = What to do next
