### Bestellungen der Verkäufer: Fehler der API, und was Käufer über Korrekturen erfahren.

detail-orders-indexing = Ältere Bestellungen werden nach dem Update noch erfasst. Versuche es gleich noch einmal.
detail-no-shipment = Diese Bestellung hat keine solche Sendung.
detail-corrections-full = Sendungen und Adresse einer Bestellung lassen sich höchstens { $most }-mal korrigieren, weil jedes Mal eine Nachricht verschickt wird.
detail-address-changed = Die Adresse wurde gerade geändert. Prüfe sie und versuche es noch einmal.
detail-refundable-changed = Für diese Bestellung gab es inzwischen eine andere Erstattung, deshalb wurde diese nicht ausgeführt. Prüfe den Betrag noch einmal.

field-shipment-exists = gehört zu einer anderen Sendung dieser Bestellung
field-no-shipping-left = lässt sich nicht erstatten: Es sind keine Versandkosten mehr offen
field-restock-shipped = geht nach dem Versand oder der Abholung nicht mehr; sende stattdessen returned, wenn die Stücke wieder bei dir sind
field-nothing-to-refund = muss mindestens 1 sein, außer du erstattest Versandkosten oder einen Betrag
field-null-refund = darf nicht null sein; lass es weg, um den ganzen Rest zu erstatten
field-no-lines = muss mindestens eine Position nennen; lass es für die ganze Bestellung weg
field-line-of-order = muss die SKU einer Position der Bestellung sein und darf nur einmal vorkommen
field-line-units-left = muss zwischen 1 und { $left } liegen
field-line-refunded = ist nicht möglich: Alle Stücke dieser Position wurden erstattet
field-line-units = muss für jede Position der Bestellung ({ $count }) eine Zahl enthalten, durch Kommas getrennt und höchstens so groß wie die verbliebene Stückzahl
field-lines-required = sagt nicht, welche Artikel gemeint sind: Diese Bestellung hat mehrere Positionen, nenne sie in lines
field-units-or-lines = lässt sich nicht mit lines kombinieren
field-free-units = enthält nur kostenlose Stücke, es gibt also nichts zu erstatten
field-day-before-first = darf nicht vor dem ersten Tag liegen
field-reference = muss eine Bestellnummer wie K7M2-9QXD sein

inbox-shipment-corrected = Sendungsdaten für <b dir="auto">{ $product }</b> wurden korrigiert
inbox-shipment-undone = Eine Sendung von <b dir="auto">{ $product }</b> wurde versehentlich eingetragen
inbox-address-corrected = Deine Lieferadresse für <b dir="auto">{ $product }</b> wurde vom Verkäufer geändert

mail-shipment-corrected-subject = Neue Sendungsdaten: { $product }
mail-shipment-corrected-text = Der Verkäufer hat die Sendungsdaten deiner Bestellung korrigiert. Diese Angaben ersetzen die bisherigen.
mail-shipment-undone-subject = Noch nicht verschickt: { $product }
mail-shipment-undone-text = Der Verkäufer hatte deine Bestellung als verschickt markiert und das jetzt zurückgenommen. Sie gilt weiterhin und wartet auf den Versand.
mail-address-corrected-subject = Lieferadresse geändert: { $product }
mail-address-corrected-text = Der Verkäufer hat die Lieferadresse deiner Bestellung geändert. Bitte prüfe sie. Bis zum Versand kannst du sie selbst ändern.
mail-correction-order = Bestellung
mail-correction-reason = Du bekommst diese E-Mail, weil der Verkäufer eine deiner Bestellungen geändert hat.
