### Der Kopf und das Raster eines Drops mit vielen Artikeln.

grid-count =
    { $count ->
        [one] { $count } Artikel
       *[other] { $count } Artikel
    }
grid-one-of-each = { $count } Einzelstücke
grid-open-now = Läuft jetzt
grid-note-room = Keine Eile: Wähle deine Favoriten ab { $time }.
grid-note-draw = Keine Eile: Das Los entscheidet.
grid-about = Über den Drop
grid-heading = In diesem Drop
grid-filter = Nach Namen filtern
grid-no-match = Kein Artikel heißt so. Versuch es mit weniger Buchstaben.
grid-select = Wählen
grid-selected = Gewählt
grid-gone = Nicht mehr verfügbar
grid-only-one = Nur ein Stück
grid-more = Mehr aus diesem Drop
grid-see-all = Alle { $count } ansehen
grid-step-favourites = Wähle deine Favoriten
grid-step-free = Die Teilnahme ist kostenlos, und du musst nichts kaufen.
grid-step-order = Wir losen die Reihenfolge aus
grid-step-choose = Such dir etwas aus
grid-step-leftovers = Was nach dem Warteraum übrig ist, bekommt, wer zuerst kommt.
grid-step-pay = Bezahle in Ruhe
grid-good-to-know = Gut zu wissen
grid-next-drop = Sei beim nächsten Mal dabei
grid-next-drop-note = Wer folgt, erfährt von neuen Drops.
grid-visit = Zu <bdi>{ $creator }</bdi>
