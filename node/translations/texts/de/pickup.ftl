### Abholung.

## Für Käufer

pickup-title = Abholung
pickup-place = Abholort
pickup-name = Name für die Abholung
pickup-slot = Abholzeit
pickup-zone = Zeitzone: { $zone }
pickup-choose = Zeit wählen
pickup-slot-full = { $time } (ausgebucht)
pickup-instead = Lieber abholen
pickup-ship-instead = Lieber liefern lassen
pickup-save = Abholung speichern
pickup-change = Abholung ändern
pickup-none-left = Es gibt keine Abholzeiten mehr.
pickup-all-full = Alle Abholzeiten sind ausgebucht, die Bestellung kann also im Moment nicht abgeholt werden. Vielleicht wird wieder eine Zeit frei. Du hast noch nichts bezahlt.
pickup-error-name = Gib einen Namen mit höchstens 100 Zeichen ein.
pickup-error-slot = Wähle eine der Zeiten, die es noch gibt.
pickup-collected = Abgeholt
pickup-not-collected = Noch nicht als abgeholt markiert
pickup-missed = Der Verkäufer hat sie als nicht abgeholt markiert. Bitte wende dich an ihn.
pickup-order-collected = Deine Bestellung ist abgeholt
terms-pickup-only = nur Abholung: { $place }
terms-pickup-too = oder Abholung: { $place }
item-pickup-only = nur Abholung
note-own = Deine Notiz
note-field = Notiz an den Verkäufer (optional)
note-shown-own = Deine Notiz: <bdi>{ $note }</bdi>
note-shown = Notiz des Kunden: <bdi>{ $note }</bdi>

## Der Planer

planner-pickup = Abholung anbieten
planner-pickup-remove = Abholung entfernen
planner-place = Abholort (öffentlich)
planner-place-hint = Etwa ein Stadtteil oder ein Markt. Eine private Adresse gehört in die Nachricht nach der Zahlung.
planner-slot-day = Tag
planner-slot-from = Von
planner-slot-until = Bis
planner-slot-capacity = Max. Bestellungen
planner-add-slot = Zeit hinzufügen
planner-slots-hint = Ohne Versand endet der Verkauf mit der letzten Zeit.
planner-slots-days = Ein Ende wie „18:00 +2“ liegt zwei Tage nach dem Beginn.
planner-slots-change = Wir teilen Kunden die neue Zeit mit. Entfernst du ihre, bekommen sie die nächste.
planner-summary-slots = Abholzeiten: { $count }
planner-error-place = Gib an, wo die Bestellungen abgeholt werden.
planner-error-slot = Gib Tag, Beginn und Ende ein.
planner-error-slot-end = Das Ende muss nach dem Beginn liegen.
planner-error-slot-capacity = Gib 1 bis { $most } Bestellungen ein, oder nichts für unbegrenzt.
planner-error-slot-over = Diese Zeit ist schon vorbei. Wähle eine spätere.
planner-error-slot-twice = Eine andere Zeile hat denselben Beginn.

## Das Studio

pickups-title = Abholungen
pickups-edit-after-end = Abholzeiten, Steuer und Nachricht
pickups-list = Abholliste
pickups-today = Heute
pickups-earlier = Frühere
pickups-progress = { $collected } von { $count } abgeholt
pickups-no-shows = Nicht erschienen: { $count }
pickups-to-collect = noch { $count }
pickups-none = Keine Abholungen
pickup-to-collect = Abzuholen
pickup-mark = Ist abgeholt
pickup-undo = Rückgängig
pickup-no-show = Nicht erschienen
pickup-no-show-note = Der Kunde ist nicht gekommen. Die Artikel bleiben verkauft und du behältst das Geld, solange du die Bestellung nicht erstattest.
pickup-change-note = Wählst du eine andere Zeit, wird die Person benachrichtigt.
pickup-done = Die Abholung ist gespeichert.
pickup-no-restock = Diese Bestellung ist abgeholt, deshalb kommen ihre Stücke nicht zurück in den Bestand.

## Fehler der API

detail-slot-required = Die Bestellung wird abgeholt. Vor der Zahlung braucht sie einen Namen und eine Abholzeit, die es noch gibt.
detail-no-pickup = Diese Bestellung ist nicht zur Abholung.
detail-no-pickup-name = Die Bestellung hat keinen Namen für die Abholung, oder er wurde gelöscht.
detail-pickup-name-later = Der Creator sieht den Namen, sobald die Bestellung bezahlt ist.
detail-no-pickup-time = Dieser Artikel kann nur abgeholt werden, und es gibt keine Abholzeiten mehr.
detail-slot-not-begun = Die Abholzeit hat noch nicht begonnen, der Kunde kann also noch kommen.
detail-pickup-collected = Die Bestellung ist schon als abgeholt markiert.
detail-pickup-seller-moves = Die Abholzeit kann jetzt nur noch der Verkäufer ändern. Bitte wende dich an ihn.
detail-slot-full = Diese Abholzeit ist ausgebucht. Wähle eine andere.
problem-slot_full = Die Abholzeit ist ausgebucht
field-slot-not-offered = muss der Beginn einer Abholzeit des Drops sein, die nicht vorbei ist
field-pickup-no-slots = braucht mindestens eine Abholzeit; um die Abholung zu entfernen, lass auch den Ort leer
field-pickup-last-slot = die letzte Abholzeit muss nach dem Start des Drops enden und ohne Versand nicht vor seinem Ende
field-pickup-no-slot-left = eine entfernte Abholzeit hat Bestellungen; behalte oder ergänze eine Zeit, die nicht vorbei ist, oder erstatte sie zuerst
field-pickup-fixed = nach dem Start eines Drops oder seines Vorabzugangs lassen sich nur die Zeiten ändern, und nur im Haupt-Drop
field-pickup-duplicate = ist nötig, weil die Abholzeiten des Originals nicht kopiert werden
field-pickup-at-alone = lässt sich nur mit drop_id kombinieren

## What is left to do

pickups-upcoming = Anstehend
pickups-overdue = Nicht abgeholt
pickups-collect-all = Alle wurden abgeholt
pickups-hand-over =
    { $count ->
        [one] { $count } Bestellung übergeben
       *[other] { $count } Bestellungen übergeben
    }
pickups-tomorrow =
    { $count ->
        [one] { $count } Bestellung wird morgen abgeholt
       *[other] { $count } Bestellungen werden morgen abgeholt
    }
pickups-left =
    { $count ->
        [one] { $count } Bestellung nicht abgeholt
       *[other] { $count } Bestellungen nicht abgeholt
    }
pickups-left-at-least = { $count } oder mehr Bestellungen nicht abgeholt
pickups-day = { $day }, alle Zeiten · Bestellungen: { $count }
