### Die Seite eines Drops: Fotos, das Kaufformular und die Ergebnisse von Verlosungen.

## Der Anfang der Seite

drop-read-more = Weiterlesen
drop-read-less = Weniger anzeigen
drop-terms-plain = Bedingungen
drop-terms-shipping = Versand und Bedingungen
drop-terms-pickup = Abholung und Bedingungen
drop-all-details = Alle Details

## Fotos

gallery-photos = Fotos
gallery-photo = Foto { $number }
gallery-zoom = Vergrößern

## Das Kaufformular

drop-options = Varianten
drop-email = E-Mail
drop-verify = Bestätigen
drop-verify-why = Bestätige jetzt deine E-Mail-Adresse, das spart später Zeit.
drop-email-code = Anmeldecode
drop-code-sent = Um zu zeigen, dass <bdi>{ $email }</bdi> dir gehört, gib den 6-stelligen Code ein, den wir dorthin geschickt haben.
drop-line-needs-email = Ohne deine E-Mail-Adresse können wir dir nicht sagen, wann du dran bist.
drop-ask-for-item = Wir brauchen deine E-Mail-Adresse, bevor es mit <bdi>{ $item }</bdi> weitergeht.
drop-ask-in-line = Dein Platz auf der Warteliste für <bdi>{ $item }</bdi> ist gespeichert. Wir brauchen deine E-Mail-Adresse, um dir zu sagen, wann du dran bist.
drop-continue = Weiter
drop-resend = Code erneut senden
drop-other-email = Andere E-Mail-Adresse verwenden
drop-use-password = Mit Passwort anmelden
drop-signed-in-as = Du bist als <bdi>{ $email }</bdi> angemeldet.
drop-size-gone = { $item } ist ausverkauft. Wähle eine andere Option oder setz dich für diese auf die Warteliste.
drop-size-in-carts = { $item } liegt in anderen Warenkörben und kann wieder frei werden. Wähle eine andere Option oder setz dich für diese auf die Warteliste.
drop-at-limit = Du hast die Höchstmenge pro Person erreicht.
item-at-limit = Höchstmenge erreicht
drop-has-access = Du hast Zugang zu diesem Drop.
drop-rerun-soon = <a href="/drops/{ $drop }">Der nächste Drop</a> startet: { $time }.
drop-rerun-open = <a href="/drops/{ $drop }">Ein anderer Drop</a> läuft gerade.
live-upcoming = Der Drop startet bald.

## Ergebnisse einer Verlosung

drop-won = Du hast gewonnen!
drop-offers-pending = Die Gewinner werden gerade benachrichtigt. Schau gleich wieder vorbei.
inbox-draw-won = Du hast bei der Verlosung von <b dir="auto">{ $product }</b> gewonnen
inbox-draw-lost = Diesmal leider nicht: Du wurdest für <b dir="auto">{ $product }</b> nicht gezogen
inbox-draw-in-line = Diesmal leider nicht, du stehst an { $place } Stelle der Warteliste für <b dir="auto">{ $product }</b>
mail-won-subject = Du hast gewonnen: { $product }
mail-lost-draw-subject = Diesmal leider nicht: { $product }
mail-lost-draw-text = Du wurdest für { $product } von { $creator } nicht gezogen. Dir wurde nichts berechnet.

## Details einer Verlosung und eines zu späten Kaufs

draw-round = Die Zufallszahl ist Runde { $round } der Zufallsquelle.
draw-root = Fingerabdruck (Merkle-Wurzel) der Teilnahmeliste:
ledger-last-entry = Die letzte Reservierung ist Protokolleintrag { $entry }.
ledger-back = Zurück zum Drop

## Das Widget

embed-email = E-Mail
embed-select = Auswählen…
embed-quantity = Anzahl
embed-option = Variante
embed-option-sold-out = { $size } (ausverkauft)
embed-option-in-carts = { $size } (in Warenkörben)
embed-waitlist = Auf die Warteliste für eine nicht verfügbare Variante
embed-ships-by = Versand bis { $time }
embed-shipping = Zzgl. { $price } Versand
embed-shipping-from = Versand ab { $price }
embed-plus-tax = Zzgl. Steuer
embed-free-shipping = Kostenloser Versand
embed-some-free-shipping = Kostenloser Versand in manche Länder

## Timed editions, and the message after payment

edition-name = Zeitlich limitierte Edition
edition-stock = Zeitlich limitierte Edition · <strong>{ $count }</strong> verkauft
edition-sold = { $count } verkauft
edition-badge = { $count } verkauft · noch { $time }
edition-how = Es gibt keine feste Stückzahl: Verkauft wird, bis der Drop endet.
edition-preview = Eine zeitlich limitierte Edition von { $creator }. Ende: { $time }.
embed-sold = { $count } verkauft
embed-ends-in = endet in { $time }
embed-ends = Ende: { $time }
mail-edition-text = Das ist eine zeitlich limitierte Edition ohne feste Stückzahl. Ende: { $time }.
order-message = Nachricht vom Verkäufer
mail-receipt-message = Der Verkäufer hat diese Nachricht für dich. Spätere Änderungen stehen auf der Seite deiner Bestellung.
mail-receipt-own-terms = Bedingungen und Rückgaberegeln des Verkäufers:

## Another drop of what somebody waits for

mail-rerun-subject = Ein neuer Drop: { $product }
mail-rerun-soon = Worauf du wartest, gibt es in einem neuen Drop von { $creator }. { $product } startet am { $time }.
mail-rerun-open = Worauf du wartest, gibt es in einem neuen Drop von { $creator }. { $product } ist jetzt gestartet.
mail-rerun-place = Dein Platz auf der Warteliste gilt nur für den früheren Drop. Im neuen ist nichts für dich reserviert.
mail-rerun-reason = Du erhältst diese E-Mail, weil du dich auf die Warteliste gesetzt hast.
