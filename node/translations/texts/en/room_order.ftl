### The page on which anybody can verify the order of a waiting room.

shuffle-title = Waiting room for { $name }
shuffle-heading = How the waiting room works
shuffle-step-key = <b>A secret key fixes the order in advance.</b> Its fingerprint is published, so any later change would show.
shuffle-step-join = <b>People join before the drop opens.</b> Joining early gives no advantage.
shuffle-step-order = <b>Items are offered in shuffled order, in rounds.</b> Everyone has a turn for one pick before anyone gets a second. Those who miss out wait in the same order.
shuffle-step-publish = <b>The key and the entry list are published.</b> Anyone can repeat the calculation and get the same order.
shuffle-check-here = Verify the order
shuffle-limits = What this can't prove
shuffle-limits-key = The check shows that the order was not changed. But whoever runs this shop could read the key early and use it to favour someone. Only a draw rules that out.
shuffle-limits-list = The list can't prove that every entry is a different person, or why the shop passed someone over.
shuffle-key-hash = Fingerprint of the key. Save it before the opening to compare it afterwards:
shuffle-own-program-use = Download <a href="{ $program }" download="draw.py">this script</a> and the entry list, and run <code>python3 draw.py { $drop }-waiting-room.json</code>. It prints all entries in their order. Once the drop has ended, add the file of the sales record to check the offers too.
shuffle-finds-key = The key matches the fingerprint under Details.
shuffle-finds-other-key = The key doesn't match the published fingerprint.
shuffle-finds-list = Entries in the list: { $count }.
shuffle-finds-other-list = The list doesn't match its fingerprint.
shuffle-finds-place = Your place in the order: { $place }.
shuffle-finds-place-for = Your place in the order for { $size }: { $place }.
shuffle-finds-other-place = The shop says { $place }.
shuffle-finds-passed-over = Entrants whom the shop says it passed over, and whom others could therefore overtake: { $count }.
shuffle-finds-you-passed-over = You are one of them. This happens if your network or email domain already holds its share, if you reach a limit, or if you change or give up a pick.
shuffle-finds-offers = The sales record follows the order in every round: nobody was served ahead of an entrant whose turn it was. Entrants who got an offer: { $count }.
shuffle-finds-offers-later = The offers can be compared with the order once the drop has ended and its sales record is published.
shuffle-finds-overtaken = Line { $count } of the sales record skips { $alias }, whose turn it was.
shuffle-finds-other-ledger = The sales record doesn't match its fingerprint.
shuffle-finds-right = Order verified
shuffle-finds-right-so-far = Key and entry list verified
shuffle-finds-nothing = The files couldn't be loaded. Try again in a moment.
shuffle-finds-no-https = This browser can only verify the order over HTTPS.

detail-no-room-file = This drop does not exist, or has no waiting room.
detail-room-file-later = The key and the list of entrants are published when the drop opens.
