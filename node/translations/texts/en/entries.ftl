### Errors of waiting rooms, choices and shares per source.

problem-share_reached = Your network or email domain has its share for now
problem-too_many_unpaid = Unpaid orders in too many drops
problem-has_entrants = People are in the waiting room
detail-share-reached = Many units were just reserved or bought from your network or email domain. Join the waitlist, or try again later.
detail-share-reached-line = Many units were just reserved or bought from your network or email domain. Pay for what you have, or try again later.
detail-share-remedy = If your server orders for all its customers, the seller must set "share_per_source": false in the drop, or the operator must list your address in limits.share_exempt_networks.
detail-too-many-unpaid = You have unpaid orders in { $limit } other drops of this creator. Pay or cancel one of them first.
detail-has-entrants = People have entered the waiting room, so you cannot remove it, remove or reorder items, or change how buyers are checked. You can change times, prices and stock, and add items at the end.
detail-room-opens = The waiting room opens at { $at }.
detail-room-closed = The waiting room has closed. Place an order, or join the waitlist.
detail-room-closed-leave = The waiting room has closed. Leave the waitlist, or cancel your order.
detail-room-full = A waiting room has at most { $most } entrants.
detail-room-mailbox = Your mailbox is already in this waiting room: variants of an email address, such as name+tag@, count as one. Use the account that entered, or leave the waiting room there first.
field-choices = must be 1 to { $most } different items of the drop
field-choices-or-sku = cannot be given together with sku
field-room-draw = cannot be combined with a draw
field-room-edition = cannot be combined with a timed edition
field-room-start = is required for a drop with a waiting room
