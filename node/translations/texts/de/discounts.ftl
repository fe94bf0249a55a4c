### Discount codes.

## At the checkout

discount-code = Rabattcode
discount-question = Hast du einen Rabattcode?
discount-apply = Einlösen
bill-discount = Rabattcode { $code }
discount-free-shipping = Kostenloser Versand
discount-missing = Dieser Code gilt erst, wenn du Artikel für weitere { $amount } hinzufügst.
discount-removed = Ohne ihn beträgt der Gesamtbetrag { $total }. Es wurde noch nichts abgebucht. Prüfe den Betrag und bezahle dann.
discount-new-total = Mit deinem Rabattcode beträgt der Gesamtbetrag { $total }. Es wurde noch nichts abgebucht. Prüfe den Betrag und bezahle dann.
discount-not-paid = Es wurde noch nichts abgebucht. Prüfe den Rabattcode, oder leere sein Feld, um ohne ihn zu bezahlen.
discount-gone = Diese Bestellung hat keinen Rabattcode mehr.
discount-other = Anderen Code verwenden
discount-linked = Der Rabattcode { $code } wird an der Kasse hinzugefügt.
discount-of-link = Dein Link enthält den Code { $code }.
discount-use-instead = Stattdessen einlösen
discount-in-cart = Rabattcode { $code }: { $effect }
discount-card-has-used = Mit dieser Karte wurde der Rabattcode schon eingelöst. Es wurde nichts abgebucht. Entferne den Code, um den vollen Preis zu zahlen
discount-prove-address = Gib den Anmeldecode ein, den wir dir geschickt haben.

## Refusals

problem-discount_code_unknown = Unbekannter Rabattcode
problem-discount_code_unavailable = Der Rabattcode lässt sich zurzeit nicht einlösen
problem-discount_code_not_applicable = Der Rabattcode gilt nicht für diese Bestellung
detail-discount-unknown = Diesen Rabattcode gibt es bei diesem Verkäufer nicht. Prüfe die Schreibweise.
detail-discount-ended = Dieser Rabattcode ist abgelaufen.
detail-discount-paused = Dieser Rabattcode ist pausiert, bis der Verkäufer ihn geprüft hat.
detail-discount-used-up = Dieser Rabattcode ist aufgebraucht.
detail-discount-in-carts = Die übrigen Einlösungen dieses Rabattcodes liegen in anderen Warenkörben. Wird einer nicht bezahlt, wird eine frei. Schau in ein paar Minuten noch einmal nach.
detail-discount-in-other-order = Du hast diesen Rabattcode in einer anderen unbezahlten Bestellung. Bezahle oder storniere sie, oder entferne den Code dort.
detail-discount-network-share = Andere Warenkörbe in deinem Netzwerk haben diesen Rabattcode gerade. Schau in ein paar Minuten noch einmal nach.
detail-discount-already-used = Dieser Rabattcode gilt einmal pro Person und wurde mit deinem Konto oder deiner E-Mail-Adresse schon eingelöst.
detail-discount-other-drop = Dieser Rabattcode gilt für einen anderen Drop.
detail-discount-other-currency = Dieser Rabattcode gilt für Bestellungen in einer anderen Währung.
detail-discount-nothing = Dieser Rabattcode würde diese Bestellung nicht günstiger machen.
detail-discount-minimum = Dieser Rabattcode gilt erst ab einem Warenwert von { $minimum }.
detail-discount-confirm = Mit dem Rabattcode ist diese Bestellung kostenlos und braucht deshalb eine bestätigte E-Mail-Adresse.
detail-discount-not-found = Du hast keinen solchen Rabattcode.
field-discount-benefit = genau eines von percent_off, amount_off und free_shipping ist nötig
field-discount-percent = muss ein Prozentsatz über 0 und bis 100 sein, etwa 10
field-discount-amount = muss größer als 0 sein
field-discount-drop = muss einer deiner Drops sein
field-discount-currency = dieser Drop verkauft in einer anderen Währung als die Beträge des Codes
field-discount-end = muss in der Zukunft liegen
field-discount-taken = diesen Code hast du schon; beende ihn zuerst oder wähle ein anderes Wort
field-discount-too-many = du kannst { $most } Codes gleichzeitig haben; beende zuerst einen
field-discount-refused = diese Währung kann diese Beträge nicht haben

## In the studio

discounts-title = Rabattcodes
discounts-new = Neuer Code
discounts-gives = Was der Code bringt
discounts-kind-percent = Rabatt in Prozent
discounts-kind-amount = Rabatt als Betrag
discounts-value = Prozentsatz oder Betrag
discounts-conditions = Bedingungen (optional)
discounts-drop = Gilt für
discounts-all-drops = Alle meine Drops
discounts-minimum = Mindestwarenwert
discounts-last-day = Letzter Tag
discounts-max-uses = Anzahl der Einlösungen
discounts-once = Einmal pro Person
discounts-review = Weiter
discounts-most-per-order = Eine Bestellung kann bis zu { $amount } Rabatt bekommen, auf { $count } Artikel.
discounts-most-in-all = Insgesamt kann dich dieser Code bei deinen laufenden und geplanten Drops bis zu { $amount } kosten.
discounts-most-unlimited = Was dich dieser Code insgesamt kosten kann, ist nicht begrenzt. Lege dafür eine Anzahl der Einlösungen fest.
discounts-most-nothing = In deinen laufenden und geplanten Drops kann noch keine Bestellung diesen Code bekommen.
discounts-most-later = Er gilt auch für deine späteren Drops.
discounts-create = Code anlegen
discounts-percent-off = { $percent } % Rabatt
discounts-amount-off = { $amount } Rabatt
discounts-only-in = nur für { $drop }
discounts-in-all = in allen Drops
discounts-from = ab { $amount }
discounts-until = bis { $time }
discounts-once-each = einmal pro Person
discounts-uses = Eingelöst: { $count }
discounts-uses-of = Eingelöst: { $count } von { $most }
discounts-in-carts = in Warenkörben: { $count }
discounts-all-in-carts = Alle in Warenkörben
discounts-used-up = Aufgebraucht
discounts-ended = Beendet
discounts-paused = Pausiert
discounts-paused-by-restore = Der Shop wurde aus einer Sicherung oder einer älteren Kopie seiner Daten wiederhergestellt. Deshalb sind deine Codes pausiert, und die letzten Einlösungen können fehlen. Setze die fort, die weiter gelten sollen, und beende die, die du schon beendet hattest oder die aufgebraucht waren.
discounts-end = Beenden
discounts-end-question = { $code } beenden? Wer ihn im Warenkorb hat, kann nicht mehr damit bezahlen.
