line-units-to-deliver = { $count } noch zu liefern
line-units-delivered = { $count } versendet oder abgeholt
refund-part = Einen Teil
refund-undelivered-first = Noch nicht versendete Artikel zählen zuerst.
refund-undelivered = Davon nicht mehr zu liefern
refund-shipping-share = Versandanteil dieser Artikel mit erstatten
refund-amount-or-shipping = Lass den Betrag leer, oder wähle dafür entweder Artikel oder den Versand.
refund-units-reduced = Abzüglich bereits erstatteter { $amount }
refund-already = Dafür schon erstattet
refund-already-note = Eine frühere Erstattung wird auf diese Artikel angerechnet. War sie für etwas anderes, wähle „Ändern“ und gib den Betrag ein.
refund-kept-shipping = Einbehaltener Versand
refund-kept-shipping-note = Der einbehaltene Versand wird noch für eine andere Bestellung im selben Paket gebraucht. Er geht zurück, wenn du das ganze Paket erstattest.
refund-no-share = Der Versand kostet ohne diese Artikel genauso viel.
refund-no-money = Es geht kein Geld zurück.
refund-rest-owed = Die übrigen Artikel sind weiterhin zu liefern.
refund-deliver-title =
    { $count ->
        [one] Lieferst du diesen Artikel noch?
       *[other] Lieferst du diese Artikel noch?
    }
refund-below-price = { $amount } ist weniger als der Preis.
refund-deliver = Ja, nur das Geld erstatten
refund-do-not-deliver = Nein, aus der Bestellung entfernen
refund-ends-free-shipping = Was der Kunde behält, liegt unter deiner Summe für kostenlosen Versand und hätte { $amount } Versand gekostet. Diese Erstattung zieht das nicht ab. Gehe dafür zurück und gib einen niedrigeren Betrag ein.
refund-keep-title = { $count ->
    [one] Behält der Kunde diesen Artikel?
   *[other] Behält der Kunde diese Artikel?
}
refund-not-delivered = Was hier steht, wird aus der Bestellung entfernt.
refund-remove-title = { $count } Artikel aus der Bestellung entfernen?
refund-remove = { $count } Artikel entfernen
sales-done-removed = Artikel aus der Bestellung entfernt.
sales-event-removed = Artikel entfernt
sales-unused-shipping = Es ist nichts mehr zu versenden, aber { $amount } Versand aus der Bestellung { $reference } wurden nicht erstattet.
mail-removed-subject = Geändert: { $product } (Bestellung { $reference })
mail-removed-text = Der Anbieter hat die folgenden Artikel aus deiner Bestellung entfernt. Mit dieser Änderung wird kein Geld erstattet.
mail-cancelled-after-refund = Der Rest dieser Bestellung wurde storniert. Alles, was du dafür bezahlt hast, wurde schon erstattet.
field-amount-or-shipping = lässt sich nicht mit Versandkosten kombinieren
field-share-needs-units = braucht die Stücke, deren Anteil erstattet wird
field-return-of-owed-units = würde Stücke stornieren, die noch zu versenden sind; versende sie zuerst, oder sende stattdessen restock, um sie zu stornieren
field-keep-needs-units = braucht Stücke und einen Betrag
sales-field-product = muss die ID eines Produkts sein
refund-item-not-left = Von diesem Artikel ist in der Bestellung nichts mehr zu erstatten.
field-no-money-left = lässt sich nicht erstatten: Von dieser Bestellung ist kein Geld mehr übrig
detail-refund-under-way = Diese Erstattung wurde gezahlt oder läuft noch. Zahle sie nicht zusätzlich auf anderem Weg.
detail-payment-readable = Stripe gibt zu dieser Zahlung noch Auskunft, also erfährt der Shop das Ergebnis von dort.
detail-nothing-to-settle = Die Bestellung hat keine aufgegebene Zahlung und keine offene Anfechtung, die auf dieses Ergebnis wartet.
