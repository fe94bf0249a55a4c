### Orders, refunds and shipping in the studio.

## The list of orders

sales-export = Exportieren
sales-search = Suchen
sales-search-label = Bestellungen durchsuchen
sales-search-hint = Name, Artikel, Nummer
sales-filters = Filtern
# As in English
sales-drop = Drop
sales-all-drops = Alle Drops
sales-from = Von (Belegdatum)
sales-to = Bis (Belegdatum)
sales-apply = Anwenden
sales-wrong-search = Kürze die Suche und verwende nur gewöhnliche Zeichen.
sales-wrong-from = Gib ein Datum wie 2026-11-01 ein, das nicht nach dem Enddatum liegt.
sales-wrong-to = Gib ein Datum wie 2026-11-30 ein, das nicht vor dem Startdatum liegt.
sales-tab-all = Alle
sales-tab-to-ship = Zu versenden
sales-tab-shipped = Versendet
sales-tab-refunded = Erstattet
sales-tab-disputed = Angefochten
sales-tab-withdrawn = Widerrufen
sales-tab-unpaid = Unbezahlt
# As in English
sales-column-status = Status
sales-buyer = Kunde
sales-items = Artikel
sales-none = Noch keine Bestellungen
sales-none-found = Keine Bestellungen gefunden
sales-none-so-far = Keine unter diesen Bestellungen. Ältere stehen auf der nächsten Seite.
sales-no-unpaid = Keine unbezahlten Bestellungen
sales-more-unpaid = Es kann weitere geben. Wähle einen Drop, um alle seine unbezahlten Bestellungen zu sehen.
sales-upgrading = Der Shop wird gerade aktualisiert. Bis dahin werden Bestellungen nur pro Drop und ohne Suche angezeigt.
sales-recent = Neueste Bestellungen
sales-view-all = Alle Bestellungen ansehen
sales-view-unpaid = Unbezahlte ansehen
sales-view-drops = Drops ansehen
sales-still-on-sale = Noch im Verkauf
sales-sell-again = Kann wieder verkauft werden

## The status of an order

sales-status-paid = Bezahlt
sales-status-free = Kostenlos
sales-status-partly-refunded = Teilweise erstattet
sales-status-refunding = Erstattung läuft
sales-status-refund-failed = Erstattung fehlgeschlagen
sales-status-refunded = Erstattet
sales-status-disputed = Angefochten
sales-status-dispute-lost = Zurückgebucht
sales-status-unpaid = Unbezahlt
sales-status-paying = Zahlung läuft
sales-status-failed = Zahlung fehlgeschlagen
sales-status-expired = Abgelaufen
sales-status-cancelled = Storniert
sales-status-to-ship = Zu versenden
sales-status-shipped = Versendet
sales-status-withdrawn = Widerrufen
sales-status-test = Testzahlung

## The page of an order

sales-order-title = Bestellung { $reference }
sales-back-to-order = Zurück zur Bestellung
sales-receipt = Beleg
sales-units = { $count } Stück
sales-units-refunded = { $count } erstattet
sales-sum-shipping = Versand
sales-sum-total = Gesamt
sales-sum-refunded = Erstattet
sales-sum-dispute = Rückbuchung
sales-sum-fee = Shop-Gebühr
sales-sum-net = Ertrag
sales-sum-tax = Enthaltene Steuer ({ $rate } %)
sales-sum-pending = Erstattung läuft
sales-write = E-Mail schreiben
sales-mail-subject = Deine Bestellung { $reference }
sales-buyer-no-email = Die E-Mail-Adresse des Kunden ist nicht verfügbar.
sales-email-after-refund = Eine vollständige Erstattung blendet die E-Mail-Adresse des Kunden aus.
sales-buyer-unpaid = Kontaktdaten werden nur bei bezahlten Bestellungen angezeigt.
sales-address-deleted = Die Adresse ist nicht mehr gespeichert.
sales-address-edit = Adresse bearbeiten
sales-address-note = Der Kunde wird benachrichtigt. Ändern sich Versand oder Steuer, siehst du vorher die Differenz.
sales-address-save = Adresse speichern
sales-dispute-open = Der Kunde hat diese Zahlung bei seiner Bank angefochten. Solange das offen ist, lässt sie sich nicht erstatten.
sales-dispute-lost = Die Bank des Kunden hat diese Zahlung zurückgebucht.
sales-withdrawn = Der Kunde hat diesen Kauf am { $date } widerrufen.
sales-cancel = Bestellung stornieren
sales-cancel-title = Diese unbezahlte Bestellung stornieren?
sales-cancel-note =
    { $count ->
        [one] Das reservierte Stück wird freigegeben, und der Kunde kann die { $amount } nicht mehr bezahlen.
       *[other] Die { $count } reservierten Stücke werden freigegeben, und der Kunde kann die { $amount } nicht mehr bezahlen.
    }
sales-done-cancelled = Bestellung storniert.
sales-done-cancelling = Der Kunde hatte die Zahlung begonnen. Die Bestellung wird storniert, falls die Zahlung nicht schon erfolgt ist.
sales-done-not-cancelled = Die Bestellung wurde nicht storniert, weil sich ihr Status schon geändert hatte.
sales-done-refund-started = Erstattung veranlasst.
sales-done-refunded = Erstattung ausgeführt.
sales-done-refund-recorded = Erstattung eingetragen. Zahle sie selbst an den Kunden.
sales-done-shipped = Als versendet markiert.
sales-done-shipment = Sendung aktualisiert.
sales-done-undone = Sendung entfernt.
sales-done-address = Lieferadresse aktualisiert.
sales-rehearsal = Diese Bestellung wurde mit Testgeld bezahlt. Erstatte sie, um sie ohne Versand abzuschließen.
sales-paid-outside = Außerhalb des Shops bezahlt, mit der Referenz { $reference }. Erstattungen zahlst du selbst.
sales-guest = Gast
sales-on-hold = Zurückgestellt
sales-on-hold-note = Diese Bestellung ist zurückgestellt: Sie fehlt in der Versandliste, bei den Packzetteln und im Export für Etiketten.
shipping-mark-anyway = Trotzdem als versendet markieren
shipping-on-hold =
    { $count ->
        [one] { $count } Bestellung ist wegen einer Anfechtung, eines Widerrufs oder einer Testzahlung zurückgestellt
       *[other] { $count } Bestellungen sind wegen Anfechtungen, Widerrufen oder Testzahlungen zurückgestellt
    }
sales-dispute-mail-open = Eine Zahlung wird angefochten (Bestellung { $reference })
sales-dispute-mail-won = Eine Anfechtung ist zu deinen Gunsten beendet (Bestellung { $reference })
sales-dispute-mail-lost = Eine Zahlung wurde zurückgebucht (Bestellung { $reference })
sales-dispute-respond = Die Bank setzt eine Frist für Nachweise, etwa eine Sendungsnummer. Reiche sie bei Stripe ein, wenn du dort ein eigenes Konto hast, oder schicke sie sonst dem Betreiber des Shops.
sales-dispute-won = Die Anfechtung ist beendet, und die Zahlung bleibt bestehen.
sales-dispute-reversed = Die Bank hat eine verlorene Anfechtung rückgängig gemacht und das Geld zurückgegeben.
sales-refund-cancelled = Eine Erstattung von { $amount } wurde bei Stripe storniert, deshalb bekommt der Kunde sie nicht. Der Shop sendet sie nicht von sich aus erneut.
sales-refund-anew = Die Bestellung gilt wieder wie zuvor. Wenn der Kunde das Geld trotzdem bekommen soll, erstatte es erneut.
sales-refund-cancelled-subject = Eine Erstattung wurde storniert (Bestellung { $reference })
sales-dispute-held = Versende diese Bestellung vorerst nicht. Sie ist zurückgestellt, bis die Anfechtung entschieden ist.
sales-dispute-released = Die Bestellung steht in deiner Versandliste.
sales-refund-undeliverable = Eine Erstattung von { $amount } über die ursprüngliche Zahlungsart konnte nicht abgeschlossen werden, und der Shop versucht es nicht weiter. Versuche es erneut, oder vereinbare mit dem Kunden einen anderen Weg, etwa eine Überweisung, und trage die Zahlung danach ein. Wenn der Shop deine Zahlungen einzieht, bitte seinen Betreiber, sie zu zahlen.
sales-refund-in-doubt = Der Shop konnte von Stripe nicht erfahren, ob diese Erstattung gezahlt wurde. Bevor du sie auf anderem Weg zahlst, vergewissere dich, dass Stripe sie weder als gezahlt noch als ausstehend führt.
sales-refund-retry = Erstattung erneut versuchen
sales-refund-overdue-subject = Eine Erstattung verzögert sich (Bestellung { $reference })
sales-refund-overdue = Stripe hat eine Erstattung von { $amount } angenommen, aber seit über einem Tag nicht ausgezahlt. Der Betreiber des Shops kann den Grund nachsehen. Zahle sie nicht auf anderem Weg: Der Kunde könnte sie doppelt bekommen.
sales-refund-record = Als anders gezahlt eintragen
sales-refund-mail-subject = Eine Erstattung ist fehlgeschlagen (Bestellung { $reference })
sales-refund-mail-open = Bestellung öffnen
sales-timeline = Verlauf
sales-terms = Bedingungen dieser Bestellung
sales-terms-ticked = Beim Kauf angekreuzt:
sales-id = Bestell-ID:
sales-event-placed = Bestellung aufgegeben
sales-event-confirmed = Bestellung bestätigt
sales-event-paid = Zahlung eingegangen
sales-event-shipped = Als versendet markiert
sales-event-shipment-corrected = Sendung bearbeitet
sales-event-shipment-undone = Sendung entfernt
sales-event-collection-undone = Abholung rückgängig gemacht
sales-event-no-show-undone = Wird wieder zur Abholung erwartet
sales-event-by = von { $name }
sales-event-address-corrected = Lieferadresse bearbeitet
sales-event-refund-started = Erstattung veranlasst
sales-event-refunded = Erstattung ausgeführt
sales-event-refund-recorded = Erstattung eingetragen
sales-event-dispute-lost = Von der Bank zurückgebucht
sales-event-dispute-reversed = Rückbuchung aufgehoben
sales-event-refund-cancelled = Erstattung bei Stripe storniert
sales-event-withdrawn = Widerruf eingegangen

## Refunds

refund-start = Erstatten
refund-title = Erstattung
refund-available = Noch erstattbar
refund-what = Was möchtest du erstatten?
refund-all = Alles ({ $amount })
refund-all-up-to = Alles (bis zu { $amount })
refund-units-hint = Je { $amount }, höchstens { $count }
refund-units-hint-discounted = Je { $amount } nach Rabatt, höchstens { $count }
refund-shipping = Versand erstatten ({ $amount })
refund-amount = Betrag in { $currency }
refund-amount-hint = Statt des vollen Preises der Artikel oder des Versands: 0 bis { $amount }
refund-review = Erstattung prüfen
refund-no-choice = Wähle aus, was erstattet wird.
refund-no-items = Wähle mindestens einen Artikel oder den Versand, oder gib einen Betrag ein.
refund-wrong-units = Gib eine ganze Zahl ein.
refund-too-many = Gib höchstens { $count } ein.
refund-no-amount = Gib einen Betrag über null ein.
refund-wrong-amount = Prüfe den Betrag: { $why }.
refund-too-much = Du kannst höchstens { $amount } erstatten.
refund-changed = Für diese Bestellung gab es eine Erstattung, seit du das Formular geöffnet hast. Prüfe den Rest, bevor du mehr erstattest.
refund-the-units = Die Anzahl
refund-the-shipping = Der Versand
refund-the-amount = Der Betrag
refund-the-restock = Das Zurückbuchen in den Bestand
refund-not-possible = Diese Bestellung lässt sich nicht erstatten
refund-disputed = Der Kunde hat die Zahlung angefochten, daher entscheidet seine Bank über das Geld.
refund-nothing-left = Der volle Betrag wurde schon erstattet oder wird gerade erstattet.
refund-not-paid = Sie wurde nicht bezahlt.
refund-confirm-title = { $amount } erstatten?
refund-of-which-shipping = Enthaltener Versand
refund-total = Erstattung gesamt
refund-remaining = Danach noch bezahlt
refund-returned = Nur wenn das Erstattete wieder bei dir ist
refund-came-back = Du hast für so einen Artikel schon „Kam zurück“ gewählt. War das für das Stück, das du jetzt erstattest?
refund-came-back-same = Ja, es ist schon gezählt
refund-came-back-other = Nein, und es kann wieder verkauft werden
refund-came-back-neither = Nein, und es kann nicht wieder verkauft werden
refund-final = Das lässt sich nicht rückgängig machen.
refund-only-recorded = Der Shop trägt diese Erstattung nur ein. Zahle sie selbst an den Kunden.
refunds-only-recorded = Wurde eine Bestellung außerhalb des Shops bezahlt, wird ihre Erstattung nur eingetragen. Zahle sie selbst an den Kunden.
refund-confirm = { $amount } erstatten
refund-change = Ändern
refund-item = Allen erstatten
refund-item-shipping = Nicht versendete Bestellungen bekommen auch den Versandanteil des Artikels zurück.
refund-item-off-sale-hint = Außer wenn es wieder verkauft werden kann
refund-item-restock-hint = Außer wenn versendet oder abgeholt
refund-item-waiting = Warten noch darauf
refund-item-older = Ältere Bestellungen erstattest du auf der nächsten Seite
refund-item-rest = Diese Bestellungen sind neu oder geändert und noch nicht erstattet.
refund-item-none = Es ist nichts mehr zu erstatten.
refund-item-done = Erstattungen veranlasst.

## The list of orders to ship

shipping-more = Weitere Aktionen
shipping-select-all =
    { $count ->
        [one] { $count } Bestellung auswählen
       *[other] Alle { $count } auswählen
    }
shipping-ship-selected = Versenden
shipping-selected-elsewhere = { $count } weitere auf anderen Seiten
shipping-first-page = Erste Seite
shipping-none = Nichts zu versenden
shipping-none-selected = Wähle mindestens eine Bestellung aus.
shipping-too-many = wähle höchstens { $count } Bestellungen auf einmal aus
shipping-done =
    { $count ->
        [one] { $count } Bestellung als versendet markiert.
       *[other] { $count } Bestellungen als versendet markiert.
    }

## Shipping several orders

shipping-bulk-title =
    { $count ->
        [one] { $count } Bestellung versenden
       *[other] { $count } Bestellungen versenden
    }
shipping-numbers = Sendungsnummern (optional)
shipping-bulk-note = Alle Käufer werden benachrichtigt.
shipping-bulk-submit = { $count } als versendet markieren
shipping-left-out = Ausgelassen, weil zurückgestellt oder nicht mehr zu versenden: { $orders }
shipping-none-left = Keine dieser Bestellungen ist zu versenden
shipping-changed = Einige Bestellungen wurden inzwischen versendet, erstattet oder zurückgestellt, deshalb wurde nichts gespeichert. Prüfe den Rest und bestätige noch einmal.
shipping-partly-done = Als versendet markiert: { $count }. Die Bestellungen unten nicht.

## One shipment

shipping-shipment = Sendung
shipping-carrier = Versanddienst
shipping-number-optional = Sendungsnummer (optional)
shipping-own-link = Eigenen Link zur Sendung verwenden
shipping-link = Link zur Sendung
shipping-link-hint = Bei den vorgeschlagenen Versanddiensten nicht nötig.
shipping-wrong-carrier = Gib einen Versanddienst ein, in einer Zeile mit höchstens 200 Zeichen.
shipping-wrong-number = Gib eine Sendungsnummer mit höchstens 200 Zeichen ein.
shipping-wrong-link = Gib einen Link ein, der mit https:// beginnt und höchstens 200 Zeichen hat.
shipping-mark = Als versendet markieren
shipping-add = Weitere Sendung hinzufügen
shipping-add-title = Sendung hinzufügen
shipping-edit = Bearbeiten
shipping-edit-title = Sendung bearbeiten
shipping-edit-note = Der Kunde wird über die Änderung benachrichtigt.
shipping-save = Sendung speichern
shipping-undo = Sendung entfernen
shipping-undo-title = Diese Sendung entfernen?
shipping-undo-note = <bdi>{ $shipment }</bdi> wird aus der Bestellung entfernt, und der Kunde wird benachrichtigt.
shipping-undo-last = Die Bestellung ist dann wieder zu versenden.
shipping-no-corrections = Diese Bestellung lässt sich nicht noch öfter korrigieren.

## Packing slips

shipping-slip = Packzettel
helpers-title = Helfer
helpers-lead = Ein Helfer-Link öffnet deine zu versendenden Bestellungen und deine Abholungen, mit Namen und Adressen. Er zeigt keine Beträge und braucht kein Konto. Wer den Link hat, kann ihn nutzen, bis du ihn widerrufst.
helpers-name-hint = Dieser Name steht im Verlauf einer Bestellung.
helpers-create = Link erstellen
helpers-copy = Kopiere diesen Link jetzt und gib ihn weiter. Er wird nicht noch einmal gezeigt.
helper-link = Helfer-Link
helper-own-link = Dein Link
helper-who = Du hilfst <bdi>{ $seller }</bdi> als <bdi>{ $name }</bdi>.
helper-paste = Füge den Link ein, den du bekommen hast
helper-open = Link öffnen
helper-link-invalid = Du brauchst einen gültigen Helfer-Link
helper-link-invalid-detail = Öffne den ganzen Link, den du bekommen hast. Wurde er widerrufen, bitte um einen neuen.
shipping-slips = Packzettel
shipping-all-slips = Alle Packzettel drucken
shipping-print = Drucken
shipping-ship-printed = Diese Bestellungen versenden
shipping-slips-next = Nächste Packzettel
shipping-slips-run = Bis zu 500 anzeigen

## Export and import

shipping-export = Zu versendende exportieren
shipping-import = Sendungsnummern importieren
shipping-import-note = Fülle im Export <code>carrier</code> und <code>tracking_number</code> aus.
shipping-import-rows-hint = Füge bis zu 2.000 Zeilen samt Kopfzeile ein.
shipping-import-correction = Eine neue Nummer für eine versendete Bestellung ergibt eine zweite Sendung.
shipping-import-submit = Importieren und als versendet markieren
shipping-imported =
    { $count ->
        [one] { $count } Sendung hinzugefügt.
       *[other] { $count } Sendungen hinzugefügt.
    }
shipping-imported-known = Schon importiert: { $count }.
shipping-imported-skipped = Ohne Versanddienst übersprungen: { $count }.
shipping-import-failed = Nicht importierte Zeilen
shipping-import-failed-note = Korrigiere sie unten und importiere noch einmal. Die anderen Zeilen werden nicht doppelt hinzugefügt.
shipping-the-table = Die Tabelle

## Lines and shared parcels

sales-and-more = { $items } und { $count } mehr
sales-status-partly-withdrawn = Teilweise widerrufen
sales-partly-withdrawn = Der Kunde hat den Kauf der markierten Artikel am { $date } widerrufen.
sales-address-same-parcel = Die Adresse ändert sich auch für die anderen Bestellungen in diesem Paket.
refund-units-of = Menge von <bdi>{ $item }</bdi>
shipping-same-parcel = Im selben Paket:
shipping-also = Auch Bestellung { $reference } als verschickt markieren
shipping-edit-same-parcel = Speichern und Entfernen gelten auch für die anderen Bestellungen in diesem Paket.
