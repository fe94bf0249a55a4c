### Correcting a published drop.

field-draw-fixed = kann nur bei einer Verlosung vor ihrem Teilnahmeschluss geändert werden
field-draw-too-soon = muss mindestens eine Stunde in der Zukunft liegen, damit man noch teilnehmen kann
field-slot-id = muss die ID einer Abholzeit des Drops sein, oder bei einer neuen fehlen
news-correction = Korrektur: neuer Termin für { $product }
news-now-opens = Start ist am { $time }.
news-now-closes = Teilnahmeschluss ist am { $time }.
mail-time-corrected = { $creator } hat den Termin geändert. Der Link bleibt derselbe.
mail-draw-moved-subject = Neuer Teilnahmeschluss: { $product }
mail-draw-moved-text = Teilnahmeschluss für { $product } ist jetzt am { $time }. An deiner Teilnahme ändert das nichts. Runde { $round } der öffentlichen Zufallszahl entscheidet die Verlosung.
inbox-place-draw-moved = Die Verlosung von <b dir="auto">{ $product }</b> hat einen neuen Teilnahmeschluss; du bleibst dabei
inbox-seller-fully-booked = Alle Abholzeiten von <b dir="auto">{ $product }</b> sind voll
alert-fully-booked-subject = Ausgebucht: { $product }
alert-fully-booked-text = Alle Abholzeiten sind voll, deshalb kann niemand Neues zur Abholung bestellen. Füge eine Zeit hinzu oder erlaube mehr Bestellungen.
pickups-add-time = Abholzeit hinzufügen
pickup-fully-booked = Ausgebucht
planner-error-pickup-before-winners = Wer gewinnt, hat nach der Verlosung { $time } Zeit zum Bezahlen. Biete eine Abholzeit an, die später endet.
pickup-fully-booked-note = Du hast schon eine Abholzeit? Dann kannst du nachbestellen.
terms-pickup-full = Abholung ausgebucht: { $place }
effect-opening = Verschiebst du den Start, bekommen benachrichtigte Follower eine Korrektur.
effect-closing = Du kannst ihn verschieben, auf frühestens in einer Stunde.
effect-entrants =
    { $count ->
        [one] { $count } Person bleibt dabei und wird benachrichtigt.
       *[other] { $count } Personen bleiben dabei und werden benachrichtigt.
    }
effect-slot-full = Voll
effect-slot-orders =
    { $count ->
        [one] { $count } Bestellung folgt dieser Zeit
       *[other] { $count } Bestellungen folgen dieser Zeit
    }
edit-presentation = Titel und Beschreibung
edit-items = Preise und Mengen
planner-error-draw-order = Der Drop muss vor dem Teilnahmeschluss starten und nach der Verlosung enden.
delay-move-pickup = Abholzeiten verschieben
