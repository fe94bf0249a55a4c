## Orders to the same address

shared-title = Bestellungen an dieselbe Adresse
shared-note = Eine Person mit mehreren Konten, oder Familie oder Nachbarn? Prüfe das, bevor du erstattest.
shared-task = { $count } Bestellungen gehen an eine Adresse
shared-task-detail = Über deinem Limit. Prüfe sie vor dem Versand.
shared-task-check = Bestellungen an dieselbe Adresse prüfen
shared-over-limit = Über deinem Limit
shared-group =
    { $accounts ->
        [one] { $orders } Bestellungen von einem Konto
       *[other] { $orders } Bestellungen von { $accounts } Konten
    }
shared-partial-list = Nur { $count } dieser Bestellungen sind aufgeführt. Weitere erscheinen, wenn du sie erstattest oder verschickst.
shared-select-all = Alle auswählen
shared-more = Weitere Bestellungen an diese Adresse
shared-review = Ausgewählte erstatten …
shared-ship = Alle als verschickt markieren …
shared-the-selection = Die Auswahl
shared-none = Keine gemeinsamen Adressen gefunden
shared-confirm-title = Vollständig erstatten
shared-refunding = Erstattungen über { $amount } wurden veranlasst.
shared-skipped = Übersprungene Bestellungen

## Errors of the API

field-no-orders = muss mindestens eine Bestellung enthalten
field-max-amount = ist nötig, wenn dry_run nicht true ist
field-orders-one-currency = darf keine Währungen mischen; erstatte jede Währung einzeln
field-order-of-drop = muss eine Bestellung dieses Drops nennen
field-own-order = muss eine Bestellung eines deiner Drops nennen
detail-refunds-more = Die Erstattungen würden { $amount } betragen, mehr als bestätigt wurde. Es wurde nichts erstattet.
detail-refunds-shipped = Die Bestellung ist verschickt, daher können ihre Stücke hier nicht zurück in den Bestand.
detail-refunds-changed = Für die Bestellung gab es gerade eine andere Erstattung. Versuche es noch einmal.
