### Bills, receipts and credit notes.

cart-free-shipping = Noch { $amount } bis zum kostenlosen Versand
cart-ships-free = Kostenloser Versand
checkout-new-rates = Der Verkäufer hat Versand oder Steuer geändert. Der Gesamtbetrag ist jetzt { $total }. Es wurde noch nichts abgebucht. Prüfe den Betrag und bezahle dann.
bill-reduction = Vom Verkäufer übernommen
bill-overpaid = Nach der Adressänderung zu viel bezahlt
bill-other-countries = Länder ohne eigenen Tarif
document-number = Nummer
document-date = Ausgestellt am
document-rate = Steuersatz
document-percent = { $rate } %
document-net = Netto
receipt-line-rate = { $rate } % Steuer
receipt-later = Seit diesem Beleg
receipt-swap = { $count } × <bdi>{ $old }</bdi> ersetzt durch <bdi>{ $new }</bdi>
receipt-correction = Korrektur vom { $date }
credit-note-title = Erstattungsbeleg
credit-note-receipt = Zum Beleg
credit-note-void = Ungültig
credit-note-void-since = Ungültig seit dem { $date }: Diese Erstattung ist fehlgeschlagen.
mail-receipt-net = Nettobetrag ({ $rate } %)
field-bill-not-shipped = ist kein Ziel, an das diese Bestellung verschickt werden kann
field-bill-pickup = braucht einen Drop mit Abholung und geht nicht zusammen mit country
field-shipping-amount-alone = geht nicht zusammen mit amount, shipping oder shipping_share
checkout-lost-country = In dieses Land verschickt der Verkäufer derzeit nicht: { $country }.
receipt-address-changed = Nach dem Kauf geändert
