### The waiting room on a drop's page and in the embed, and what buyers are told about shares.

## Before the opening

room-page-opens = The waiting room opens { $time }.
room-page-open = The waiting room is open.
room-page-count = { $count } waiting.
room-page-fair = Join any time before the drop opens. The order is shuffled, so joining early gives no advantage.
room-page-pick = Choose up to { $count } items, your favorite first. You get the first that is still available.
room-page-how = Those in the waiting room at the opening get their turn in a shuffled order. Everyone else comes after them.
room-page-join = Join the waiting room
room-page-join-note = Free to join. You pay only if it's your turn and you check out.
room-page-change = Change my choice
room-page-change-note = Changing your choice doesn't affect your place in the order.
room-page-add = Add to my choices
room-page-choose = Choose
room-page-choice = Choice { $number }
room-page-choices = Your choices: { $count } of { $most }
room-page-prefer = Make first choice
room-page-too-many = You can choose up to { $count } items. Remove one first.
room-page-ready = You're signed in. Choose an item to join while the waiting room is open.
room-page-not-open = The waiting room isn't open yet.
room-page-closed = The waiting room has closed, so nothing was changed.
room-page-entered = You're in the waiting room.
room-page-stay = There's nothing to press at the opening. Keep this page open to see your result.
room-page-chosen = Your choice: <bdi>{ $item }</bdi>
room-page-quantity = Quantity: up to { $count }
room-page-price-risen = The price of <bdi>{ $item }</bdi> has risen from { $before } to { $price }.
room-page-leave = Leave the waiting room
embed-room-join = Join the waiting room
embed-room-opens-in = Waiting room opens in { $time }
embed-sale-in = Sale starts in { $time }
embed-sale = Sale starts { $time }
embed-room-opens = The waiting room opens { $time }
embed-room-fair = The order is shuffled, so joining early gives no advantage.

## The result. { $place } is an ordinal, as "14th".

room-page-shuffled = The waiting room went first, in a shuffled order. <a href="/drops/{ $drop }/draw">Check the order</a>
room-page-offering = The drop has opened.
room-page-offering-note = Items are being reserved in the shuffled order. Your result follows in a moment.
room-page-paused = You keep your place while the drop is paused.
room-page-ordered = Your turn came, and you have ordered.
room-page-lapsed = Your turn came, but that reservation has ended.
room-page-waiting = Not yet. You're on the waitlist.
room-page-place = In the shuffle you came { $place }. The total stock is { $stock }.
room-page-place-for = In the shuffle you came { $place } of those who chose <bdi>{ $item }</bdi>. Its total stock is { $stock }.
room-page-some-unpaid = What isn't paid in time goes to the next in line. We'll notify you if it's your turn.
room-page-far = Your turn is unlikely: many more came before you than there are unpaid units. We'll notify you if it comes.
room-page-all-sold = Everything you chose is sold. Your turn can come only if units are returned or added.
room-page-out = You're no longer in line.
room-page-ended = The drop has ended. You're no longer in line.
room-page-cancelled = The drop was cancelled. You're no longer in line.
room-page-unavailable = This drop has been taken down. Nothing is handed out unless it is restored.

## Shares and unpaid orders

share-page-reached = Buyers on your network or with your email domain already hold their share of this drop unpaid. Join the waitlist to get your turn as they pay, while units last.
share-page-passed-over = Others were served before you, because buyers on your network or with your email domain reserved their share of this drop without paying yet. You're still in line.
share-page-unpaid = See your unpaid orders
share-page-unconfirmed = Confirm your email address now. Otherwise you may have only { $minutes } min to pay when it's your turn.
