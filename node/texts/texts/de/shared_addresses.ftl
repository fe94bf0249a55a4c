## Orders to the same address

shared-title = Bestellungen an dieselbe Adresse
shared-note = Diese bezahlten Bestellungen haben dieselbe Postleitzahl, Straße und Hausnummer. Das kann eine Person mit mehreren Konten sein, aber auch eine Familie, Nachbarn oder eine Abholstation. Prüfe das, bevor du erstattest.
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
shared-none-note = Keine Bestellung, die noch zu verschicken ist, passt zur Adresse einer anderen.
shared-confirm-title = Erstatten und wieder anbieten
shared-confirm-units = Stück zurück im Bestand
shared-confirm-amount = Erstattung mit Versand
shared-confirm-note = Diese Bestellungen werden vollständig erstattet. Das lässt sich nicht rückgängig machen.
shared-confirm = { $amount } erstatten
shared-back = Zurück
shared-refunding = Erstattungen über { $amount } wurden veranlasst. Die Stücke gehen zurück in den Bestand, sobald die jeweilige Erstattung abgeschlossen ist.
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
