### States and provinces, places that are not shipped to, and added tax.

## Errors of the API

field-region-stays = hat andere Versandkosten oder einen anderen Steuersatz, als für die Bestellung berechnet wurde
field-region = muss ein Bundesstaat oder eine Provinz von { $country } sein
field-region-is-country = hat ein eigenes Länderkürzel: Gib { $country } als Land an
field-region-not-served = ist { $region }, wohin der Drop nicht versendet
field-region-of-postal-code = muss { $region } sein, denn dort liegt die Postleitzahl
field-destination-twice = nennt denselben Ort wie { $other }: { $place }
field-destinations-all-excluded = muss ein Ziel enthalten, an das versendet wird
field-free-from = muss größer als 0 sein
field-not-with-postage = kann nicht mit postage kombiniert werden
field-postage-required = ist erforderlich, außer wenn not_shipped true ist

## What buyers read

terms-plus-tax = zzgl. Steuer
terms-plus-tax-rate = zzgl. { $rate } % Steuer
terms-free-from-sum = kostenloser Versand ab { $sums }
terms-not-shipped = kein Versand: { $places }
terms-rates-except = { $rates }. Kein Versand: { $places }
terms-postage-from-region = zzgl. { $price } Versand ({ $places }), an manche Ziele mehr
terms-free-postage-from-region = kostenloser Versand ({ $places }), an manche Ziele gegen Aufpreis
order-tax = Steuer
order-added-tax = Steuer ({ $rate } %)
receipt-tax-after-refunds = Steuer nach Erstattungen
address-update-total = Gesamtbetrag aktualisieren
address-region-not-served = Diese Bestellung kann nicht nach { $region } versendet werden.
address-region-other-rates = Diese Bestellung kann nicht nach { $region } versendet werden: Versand und Steuer wurden für ein anderes Ziel berechnet. Der Verkäufer kann das ändern, solange nichts verschickt ist.
address-region-of-postal-code = Diese Postleitzahl liegt in { $region }.

## The planner

planner-not-shipped = Kein Versand
planner-tax-added = Steuer an der Kasse auf Preise und Versand aufschlagen
planner-error-place-unclear = „{ $typed }“ kann „{ $one }“ oder „{ $other }“ bedeuten. Schreib den ganzen Namen.
planner-error-all-excluded = Füge ein Ziel hinzu, an das du versendest.
planner-error-pickup-tax = Gib den Steuersatz für Abholungen ein, oder 0 für keinen.
planner-error-row-tax = Gib den Steuersatz für dieses Ziel ein, oder 0 für keinen.
planner-summary-tax-added = Steuer kommt an der Kasse hinzu
planner-tax-added-hint = Sonst ist sie in deinen Preisen enthalten.
planner-summary-not-shipped = Kein Versand: { $places }
planner-rate-free = Gratis ab
planner-rate-reduced = Ermäßigt %
planner-rate-untaxed = Versand steuerfrei
planner-free-shipping = Gratisversand ab einem Betrag
planner-more-tax = Ermäßigte Sätze und Ausnahmen
planner-reduced-tax = Ermäßigter Satz in % (optional)
planner-reduced-tax-hint = Dasselbe für Artikel, die du als „Ermäßigt“ markierst.
planner-rates-fold = Versand und Steuer
planner-rates-corrected = Eine bezahlte Bestellung ändert sich nur, wenn du die Sätze auf ihrer Seite anwendest. Alle anderen sehen die Summe vor dem Bezahlen.
planner-error-unshipped-tax = Gib den Steuersatz für Bestellungen ohne Versand ein, oder 0 für keinen.
planner-error-reduced-tax = Gib den ermäßigten Satz ein, oder den normalen, wenn es keinen gibt.
items-error-unshipped-tax = Diesem Drop fehlt ein Steuersatz für Bestellungen ohne Versand. Bearbeite zuerst „Versand und Steuer“, oder wähle „Steuerfrei“.
items-error-reduced-tax = Diesem Drop fehlt ein ermäßigter Satz. Bearbeite zuerst „Versand und Steuer“.
items-tax = Steuer
tax-class-standard = Normal
tax-class-reduced = Ermäßigt
tax-class-untaxed = Steuerfrei
planner-class-follows = Die neue Steuer eines Artikels gilt auch in deinen anderen Drops, die noch nicht beendet sind.
detail-no-reduced-rate-in = Es wurde nichts gespeichert: „{ $name }“ hat diesen Artikel auch, aber keinen ermäßigten Satz dafür. Trage ihn zuerst dort ein.
planner-corrects-defaults = Auch neue Drops mit diesen Sätzen beginnen
items-error-several-sizes = Gib jeder Größe eine eigene Zeile, mit „Größe oder Variante hinzufügen“.
