### Das Studio: was Creators sehen.

## Auf vielen Seiten

studio-refused = { $field }: { $why }.

## Short times

clock-today = heute
clock-date = { $weekday }, { $date }

## Die Seite eines Drops

studio-hours =
    { $count ->
        [one] { $count } Stunde
       *[other] { $count } Stunden
    }
studio-minutes =
    { $count ->
        [one] { $count } Minute
       *[other] { $count } Minuten
    }
studio-seconds =
    { $count ->
        [one] { $count } Sekunde
       *[other] { $count } Sekunden
    }

## Bilder

studio-picture-missing = Es ist kein Bild dabei
studio-the-size-of-the-file = Die Größe der Datei

## Die eigene Seite des Creators

studio-profile-text = Über dich
# As in English
studio-profile-links = Links
studio-profile-link-refused = Der Link { $link } { $why }.

## Auf einer anderen Website verkaufen

studio-site-buy = Im Shop kaufen

## Webhooks

studio-webhooks-secret = Kopiere diesen Schlüssel jetzt. Er wird nicht noch einmal gezeigt.
studio-webhooks-failing = gestört seit { $time }
studio-webhooks-enable = Einschalten
studio-webhooks-disable = Ausschalten
studio-webhooks-rotate = Schlüssel erneuern
studio-webhooks-delete = Löschen
studio-webhooks-pending = ausstehend
studio-webhooks-delivered = zugestellt
studio-webhooks-failed = fehlgeschlagen
studio-webhooks-answer = Status { $status } nach { $duration } ms
studio-webhooks-no-answer = keine Antwort
studio-webhooks-resend = Noch einmal
studio-webhooks-resend-which = { $kind } noch einmal schicken
studio-webhooks-new = Neuer Endpunkt
studio-webhooks-server = Dein Server
studio-webhooks-add = Endpunkt hinzufügen

## Felder, die die API ablehnt: Was falsch ist, folgt

schedule-the-opening = Der Start
schedule-the-end = Das Ende
studio-drop-the-size = Die Größe
studio-drop-how-many = Die Anzahl
