### Pakete mit einem Teil der Bestellung, und Artikel mit eigenem Versand.

field-postage-without-shipping = muss bei einem Artikel ohne Versand leer bleiben
field-shipment-lines = muss Stücke nennen, die noch zu verschicken sind, jeden Artikel einmal
detail-last-shipment = Eine Bestellung kann { $most } Sendungen haben, und die letzte muss den ganzen Rest enthalten.

## Die Seiten für Verkäufer.

sales-status-partly-shipped = Teilweise verschickt
sales-done-partly-shipped = Sendung gespeichert. Der Rest der Bestellung ist noch zu versenden.
shipping-some-items = Nur einen Teil der Artikel verschicken
shipping-units = In diesem Paket
shipping-units-open = { $count } zu versenden
shipping-wrong-units = Gib an, wie viele Stück jedes Artikels in diesem Paket sind: insgesamt mindestens eines, und nicht mehr, als noch zu versenden sind.
shipping-number-used = Ein früheres Paket dieser Bestellung hat diese Sendungsnummer.
shipping-number-twice = Die Bestellung { $reference } hat dieselbe Sendungsnummer und geht an eine andere Adresse.
shipping-rest = Noch zu versenden:
shipping-rest-of-order = Der Rest einer teilweise verschickten Bestellung
shipping-slip-rest = Andere Artikel dieser Bestellung wurden schon verschickt.
shipping-undo-units = Ihre Artikel sind dann wieder zu versenden.
shipping-unselected = Diese Bestellungen gehören in dasselbe Paket, du hast sie aber nicht ausgewählt. Ohne Häkchen bleiben sie auf deiner Liste.
item-needs-no-shipping = ohne Versand

## Die Seiten und Mails für Käufer.

order-has-partly-shipped = Ein Teil deiner Bestellung ist unterwegs
order-partly-sent = Teilweise verschickt
order-rest-follows = Folgt noch:
mail-partly-shipped-subject = Teilweise verschickt: { $product } (Bestellung { $reference })
mail-partly-shipped-text = Ein Teil deiner Bestellung ist unterwegs. Der Rest wird getrennt verschickt.
mail-rest-shipped-text = Der Rest deiner Bestellung ist unterwegs.
mail-shipped-in-parcel = In diesem Paket
mail-shipped-latest = { $carrier } (neueste Sendung)
mail-shipped-follows = Folgt noch
mail-delay-rest-text = Der Verkäufer will den Rest deiner Bestellung jetzt bis { $date } verschicken und nennt diesen Grund:

## Artikel mit eigenem Versand.

terms-postage-by-item = Versand ab { $price }, je nach Artikel
terms-rates-of-items = { $rates }. Artikel mit eigenem Versand, je Stück, bei teureren Zielen zuzüglich der Differenz: { $items }
checkout-own-rates = Für manche dieser Artikel gelten eigene Versandkosten.
checkout-joins-parcel-plain = Wird mit deiner Bestellung { $reference } verschickt, deshalb zahlst du nur den Versand, der hinzukommt.
detail-parcel-busy = Der Versand hängt von deiner anderen Bestellung in diesem Paket ab. Schließe zuerst ihre Zahlung ab oder storniere sie. Es wurde nichts abgebucht.
detail-difference-changed = Die Differenz hat sich geändert, deshalb wurde nichts gespeichert.
order-rates-kept = Bezahlte Bestellungen behalten ihre Sätze, bis du die neuen auf jede einzeln anwendest.
order-rates-orders = Bezahlte Bestellungen ansehen
order-rates-differ = Im Drop gelten jetzt andere Versandkosten oder Steuersätze.
order-rates-start = Differenz ansehen
order-rates-title = Aktuelle Sätze anwenden?
order-rates-less = Die Bestellung kostet { $amount } weniger.
order-rates-more = Die Bestellung kostet { $amount } mehr. Das trägst du, der Kunde zahlt nichts nach.
order-rates-note = Änderungen werden heute gebucht. Frühere Monate bleiben, wie sie sind.
order-rates-save = Sätze anwenden
order-rates-done = Die Sätze wurden angewendet.
address-change-title = An diese Adresse schicken?
address-change-less = Dorthin kostet es { $amount } weniger.
address-change-more = Dorthin kostet es { $amount } mehr. Das trägst du, der Kunde zahlt nichts nach.
address-change-same = Der Gesamtbetrag bleibt gleich.
address-change-less-tax = Die Steuer in deinen Büchern sinkt um { $amount }.
address-change-more-tax = Die Steuer in deinen Büchern steigt um { $amount }.
address-change-not-served = Dieser Drop hat für diesen Ort keine Sätze. Es bleibt beim bezahlten Versand, und sein allgemeiner Steuersatz gilt. Für einen anderen Satz füge den Ort zuerst dem Drop hinzu.
address-change-refund = Dem Kunden { $amount } erstatten
sales-event-changed-by-buyer = Adresse oder Notiz vom Kunden geändert
sales-changed-by-buyer = Der Kunde hat Adresse oder Notiz nach dem Bezahlen geändert. Prüfe dein Etikett.
address-change-either-tax = Steuer in deinen Büchern: { $refunded } mit Erstattung, { $kept } ohne.
