### Das Studio: was Creators sehen.

## Auf vielen Seiten

# As in English
studio = Studio
studio-save = Speichern
# As in English
studio-optional = optional
studio-size = Größe
studio-sold = Verkauft
studio-revenue = Umsatz
studio-figures = Verkaufszahlen
studio-export = Exportieren
studio-your-drops = Deine Drops
studio-more = Mehr
studio-older = Ältere
studio-refused = { $field }: { $why }.

## Zeiten in der Zeitzone des Creators, wie Di., 15. Juni 2027, 18:00 (Europe/Berlin, UTC+02:00)

studio-time = { $weekday }, { $day } { $year }, { $time }
studio-time-in = { $time } ({ $place }, UTC{ $offset })
studio-zone = Zeitzone: { $zone }
studio-opens-at = Startet am { $time }
studio-opened-at = Gestartet am { $time }
studio-entries-close-at = Teilnahme bis { $time }
studio-ends-at = Endet am { $time }

## Übersicht

studio-hello = Hallo, <bdi>{ $name }</bdi>
studio-second-lock = Dein Shop verdient ein zweites Schloss. <a href="/settings/sign-in">Jetzt einrichten</a>
studio-followers = Follower
studio-newest-drops = deine neuesten { $count } Drops
studio-sales-two-hours = Verkäufe der letzten zwei Stunden
# As in English
studio-drops = Drops
studio-no-products = Leg zuerst ein Produkt an, dann plane einen Drop.
studio-no-drops = Noch keine Drops. Wähle unten ein Produkt und plane den ersten.
studio-all-drops = Alle Drops
studio-sold-of = { $sold } von { $stock } verkauft
studio-products = Produkte
studio-more-products = Mehr Produkte
studio-schedule-product = Drop mit { $name } planen
studio-edit-page = Deine Seite bearbeiten
studio-view-profile = Öffentliches Profil ansehen

## Verkaufszahlen eines Drops

studio-of-stock = von { $count }
studio-in-checkout = Reserviert
studio-holds-paid = { $share } % der Reservierungen werden bezahlt
studio-refunded = { $amount } erstattet
studio-waiting = Es warten
studio-on-waiting-list = auf der Warteliste
studio-sales-hour = Verkäufe der letzten Stunde
studio-a-minute = jetzt { $count } pro Minute
studio-size-sold = { $sold } von { $stock }
studio-chart = { $sold } in den letzten { $minutes } Minuten verkauft, höchstens { $most } in einer

## Die Seite eines Drops

studio-drop-view = Im Shop ansehen
studio-drop-entries = Teilnahmen: { $count }
studio-drop-reached = Erreicht: { $what }
studio-drop-early = Der Vorabzugang ist ein eigener Drop. Wenn du den Verkauf an alle absagst oder verschiebst, läuft er weiter: <a href="/studio/drops/{ $drop }" dir="auto">{ $name }</a>
studio-drop-with-early = Zahlen, Bestellungen und Pakete enthalten den <a href="/studio/drops/{ $drop }">Vorabzugang</a>. Er endet mit dem Start des Hauptverkaufs, auch wenn du diesen verschiebst. Nicht verkaufte Stücke kommen dann hierher. Das Limit gilt für beide Teile zusammen. Wenn du diesen Drop absagst, wird auch der Vorabzugang abgesagt und erstattet. Versandkosten und Steuer stellst du für jeden Teil einzeln ein.
studio-drop-of-main = Das ist der Vorabzugang zum <a href="/studio/drops/{ $drop }">Haupt-Drop</a>. Dort findest du alle Bestellungen und Pakete und legst Limit, Schutz und Ende fest. Nicht verkaufte Stücke gehen zum Verkaufsstart dorthin, auch wenn du den Vorabzugang beendest oder absagst.
studio-devices =
    { $count ->
        [one] { $count } Gerät
       *[other] { $count } Geräte
    }
studio-mails =
    { $count ->
        [one] { $count } Mail
       *[other] { $count } Mails
    }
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
studio-drop-change = Drop ändern
studio-drop-set-some-aside = Einige zurücklegen
studio-drop-aside =
    { $count ->
        [0] Sie werden nicht verkauft. Käufer sehen, wie viele es sind.
       *[other] Sie werden nicht verkauft. Käufer sehen, wie viele es sind: bisher { $count }.
    }
studio-drop-aside-quantity = Wie viele zurücklegen
studio-drop-set-aside = Zurücklegen
studio-drop-restock-quantity = Wie viele dazukommen
studio-drop-restock = Bestand erhöhen
studio-drop-rules = Limit, Zeiten oder Ende ändern
studio-drop-limit-now = jetzt { $limit }; es kann nur steigen
studio-drop-hold-now = jetzt { $minutes }; eine Änderung gilt für neue Bestellungen
studio-drop-offer-now = jetzt { $time }; offene Angebote behalten ihr Ende
studio-drop-new-end = Neues Ende
studio-drop-resume = Fortsetzen
studio-drop-pause = Pausieren
studio-drop-end = Drop beenden
studio-drop-end-note = Der Verkauf endet. Bestehende Bestellungen bleiben.
studio-drop-end-submit = Jetzt beenden
studio-drop-reschedule = Verschieben
studio-drop-plan = Bestand, Limit, Versandkosten oder Steuer ändern
studio-drop-plan-price = Der Preis bleibt. Für einen anderen sag den Drop ab und plane einen neuen.
studio-drop-cancel = Drop absagen
studio-drop-cancel-note = Der Verkauf endet, und <b>alle bekommen ihr ganzes Geld zurück</b>. Das lässt sich nicht rückgängig machen.
studio-drop-cancel-submit = Absagen und allen alles erstatten
studio-drop-delayed = Verspätet?
studio-drop-ships-by = Versand bis { $day }. Verspätet?
studio-drop-delay-note = Alle, die auf ein Paket warten, bekommen Bescheid, mit deinem Grund.
studio-drop-new-day = Neuer Tag
studio-drop-reason = Grund
studio-drop-delay = Käufer benachrichtigen
studio-drop-nothing-changed = Trag ein, was sich ändern soll.
studio-drop-changed-since = Dieser Drop wurde inzwischen geändert. Öffne ihn neu und ändere ihn dann.
studio-drop-quantity = Anzahl

## Käufer eines Drops

studio-buyers = Käufer
studio-buyers-none = Noch keine Käufer.
studio-buyers-find = Bestellung nach ihrer Nummer suchen
studio-buyers-not-found = Dieser Drop hat keine Bestellung mit dieser Nummer.
studio-buyers-all = Alle Käufer
studio-buyers-table = Tabelle der Käufer
studio-buyers-order = Bestellung
studio-buyers-what = Was
studio-buyers-amount = Bezahlt
studio-buyers-when = Wann
# As in English
studio-buyers-status = Status
studio-order-disputed = Angefochten
studio-refund = Erstatten
studio-refund-amount = { $amount } erstatten
studio-refund-units = Stück
studio-refund-all = Alle { $count }: { $amount }
studio-refund-restock = Wieder verkaufen

## Pakete

parcels = Pakete
parcels-to-send = Pakete verschicken
parcels-none = Nichts zu verschicken.
parcels-recorded = { $count } eingetragen.
parcels-known = { $count } waren schon eingetragen.
parcels-skipped = { $count } noch ohne Versanddienst.
parcels-failed = Diese Zeilen wurden ausgelassen. Korrigiere sie unten und importiere die Tabelle noch einmal:
parcels-import = Sendungsnummern importieren
parcels-import-note = Trag in der exportierten Tabelle den Versanddienst (carrier) und die Sendungsnummer (tracking_number) ein. Kopiere dann ihre Zeilen samt der ersten und füge sie hier ein, höchstens 2.000 auf einmal.
parcels-correction = Prüfe die Nummern vorher: Eine Korrektur kommt als weiteres Paket dazu und ersetzt nichts.
parcels-file = Oder Datei auswählen
parcels-table = Tabelle
parcels-import-submit = Importieren
parcels-address-deleted = Die Adresse wurde gelöscht
parcels-carrier = Versanddienst
parcels-number = Sendungsnummer
parcels-link = Link zur Sendung
parcels-ship = Als verschickt markieren
parcels-slips = Packzettel
parcels-slips-note = Wähle im Menü deines Browsers „Drucken“. Jeder Zettel bekommt eine eigene Seite.
parcels-slips-older = Ältere Packzettel
parcels-slips-order = Bestellung <code>{ $order }</code>
parcels-the-carrier = Der Versanddienst
parcels-the-number = Die Sendungsnummer
parcels-the-link = Der Link zur Sendung
parcels-the-table = Die Tabelle

## Ein Produkt

studio-new-product = Neues Produkt
studio-edit-product = Produkt bearbeiten
# As in English
studio-product-name = Name
studio-product-description = Beschreibung
studio-product-price = Preis
studio-product-price-example = 49,50
studio-product-currency = Währung
studio-product-new-price = Ein neuer Preis gilt für neue Drops. Schon geplante behalten ihren:
studio-product-tags = Stichwörter
studio-product-tags-note = durch Kommas getrennt
studio-product-tags-example = Wohnen, Glas
studio-product-image = Bild von einer anderen Website
studio-product-image-address = Adresse des Bildes
studio-product-save-new = Speichern und Drop planen
studio-product-remove = Aus dem Shop nehmen
studio-product-remove-note = Das Produkt ist im Shop und in der Suche nicht mehr zu sehen. Bestehende Bestellungen bleiben. Von den Bildern bleibt nur das erste, das Käufer in ihren Bestellungen sehen.
studio-product-remove-drops = Seine Drops laufen weiter: Sie starten und werden verkauft. Sag sie zuerst ab:
studio-product-changed-since = Dieses Produkt wurde inzwischen geändert. Öffne es neu und ändere es dann.
studio-product-no-currency = Wähle die Währung des Preises.
studio-the-name = Der Name
studio-the-description = Die Beschreibung
studio-the-price = Der Preis
studio-each-tag = Ein Stichwort
studio-the-image-address = Die Adresse des Bildes
studio-the-pictures = Die Auswahl der Bilder

## Bilder

studio-portrait = Bild von dir
studio-pictures = Bilder
studio-pictures-note = höchstens 8, das erste steht für das Produkt
studio-picture = Bild { $number }
studio-picture-keep = Behalten
studio-picture-missing = Es ist kein Bild dabei
studio-the-size-of-the-file = Die Größe der Datei

## Die eigene Seite des Creators

studio-profile = Deine Seite
studio-profile-note = Was über deinen Drops steht.
studio-profile-text = Über dich
# As in English
studio-profile-links = Links
studio-profile-links-note = höchstens 6, einer pro Zeile
studio-profile-link-refused = Der Link { $link } { $why }.
studio-the-text = Der Text
studio-the-links = Die Liste der Links
studio-the-picture = Das Bild

## Auf einer anderen Website verkaufen

studio-site = Deine eigene Website
studio-site-title = Auf deiner Website verkaufen
studio-site-note = Wer deine Website besucht, sieht dort deinen Drop und klickt auf „Kaufen“. Bezahlt wird hier.
studio-site-address = Adresse deiner Website
studio-site-no-drops = Plane zuerst einen Drop. Dann findest du hier, was du in deine Seite kopierst.
studio-site-copy = Kopiere diese Zeilen an die Stelle deiner Seite, an der der Drop stehen soll.
studio-site-example = Eine Beispielseite
studio-site-try = Um das Beispiel auf deinem Computer zu testen, trag oben die Adresse <code>http://localhost:8000</code> ein, starte <code>python3 -m http.server 8000</code> im Ordner der Datei und öffne diese Adresse.
studio-site-example-note = Das ist deine eigene Seite. Ändere sie, wie du magst: Der Drop steht dort, wo das Skript ist.
studio-site-buy = Im Shop kaufen
studio-each-address = Eine Adresse

## Follower von anderswo

studio-bring-followers = Bring deine Follower mit
studio-bring-note = Hast du einen Newsletter oder Käufer aus einem anderen Shop? Wir fragen alle genau einmal per Mail, ob sie dir hier folgen möchten.
studio-bring-confirm = Bestätige zuerst deine eigene Adresse: Die Mails nennen dich.
studio-bring-send-again = Neuen Link schicken
studio-bring-invited = Mails unterwegs: { $count }.
studio-bring-known = Schon gefragt oder schon Follower: { $count }.
studio-bring-skipped = Von deiner Liste abgemeldet: { $count }.
studio-bring-failed = Diese Zeilen wurden ausgelassen. Korrigiere sie unten und schick die Liste noch einmal ab:
studio-bring-answers = Antworten
studio-bring-asked = Gefragt
studio-bring-accepted = Folgen dir
studio-bring-declined = Haben abgelehnt
studio-bring-how = Exportiere die Liste dort. Wähle dann die Datei, oder kopiere ihre Zeilen samt der ersten und füge sie hier ein.
studio-bring-file = Datei auswählen
studio-table-words = Welche Wörter sind richtig geschrieben?
studio-bring-list = Liste
studio-bring-submit = Alle fragen
studio-bring-unreadable = Die Liste lässt sich nicht lesen: { $why }.
studio-the-list = Die Liste

## Webhooks

# As in English
studio-webhooks = Webhooks
studio-webhooks-note = Dein Server erfährt von jeder Bestellung und jeder Änderung eines Drops. Meldungen sind signiert und werden bei Fehlern wiederholt. Ein Discord-Kanal erfährt nur von Drops.
studio-webhooks-channel = Dein Kanal erfährt von deinem nächsten Drop.
studio-webhooks-secret = Kopiere diesen Schlüssel jetzt. Er wird nicht noch einmal gezeigt.
studio-webhooks-signs = Er signiert die Meldungen an { $url }.
studio-webhooks-on = An
studio-webhooks-off = Aus
studio-webhooks-off-because =
    { $why ->
        [gone] Aus: Die Adresse gibt es nicht mehr
        [failing] Aus: Die Meldungen kamen nicht an
       *[other] Aus: { $why }
    }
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
studio-webhooks-refused = Gib eine https-Adresse ein, die aus dem Internet erreichbar ist.
studio-webhooks-what = Was ist dort?
studio-webhooks-server = Dein Server
studio-webhooks-add = Endpunkt hinzufügen

## Einen Drop planen

schedule-title = Drop planen
schedule-step-what = Was
schedule-step-how-many = Wie viele
schedule-step-when = Wann
schedule-next = Weiter
schedule-back = Zurück
schedule-no-products = Du hast noch keine Produkte.
schedule-create-product = Produkt anlegen
schedule-create-new-product = Neues Produkt anlegen
schedule-which = Welches Produkt möchtest du verkaufen?
schedule-stock = Wie viele gibt es?
schedule-sizes = Oder Größen
schedule-sizes-note = mit ihrem Bestand
schedule-limit = Limit pro Person
schedule-limit-note = 0 für kein Limit
schedule-hold = Minuten zum Bezahlen
schedule-hold-note = was nicht bezahlt ist, wird danach wieder frei
schedule-offer = Stunden für ein Angebot der Warteliste
schedule-offer-day = ohne Angabe ein Tag
schedule-offer-hold = ohne Angabe so lange wie die Zeit zum Bezahlen
schedule-ships-to = Versandkosten je Land
schedule-ships-to-note = leer lassen, wenn nichts verschickt wird
schedule-ships-to-example = DE 4,90, EU 14,90, other 24,90
schedule-ships-by = Versand bis
schedule-tax = Steuer im Preis, in Prozent
schedule-tax-note = optional, für Belege
schedule-seller = Verkäufer auf Belegen
schedule-seller-note = optional; steht unter deinen Verkäuferangaben, ohne diese statt deines Namens
schedule-early = Vorabzugang für einige
schedule-early-units = Für den Vorabzugang
schedule-early-units-note = ein Teil davon, den nur einige vor allen anderen kaufen können
schedule-early-units-example = 10, oder S 4, M 6
schedule-code = Mit einem Code
schedule-code-note = 6 bis 64 Zeichen; du gibst ihn weiter
schedule-since = Oder für Follower seit
schedule-start = Wann startet der Drop?
schedule-start-now = Jetzt
schedule-start-now-note = sobald du auf „Drop starten“ klickst
schedule-start-later = Später
schedule-start-later-note = Follower bekommen Bescheid und sehen einen Countdown
schedule-opens = Start
schedule-early-opens = Start des Vorabzugangs
schedule-early-opens-note = ohne Angabe sofort; er endet, wenn alle anderen kaufen können oder die Teilnahme endet
schedule-mode = Wer bekommt die Stücke?
schedule-mode-first = Wer zuerst kommt
schedule-mode-first-note = bis alle verkauft sind
schedule-mode-draw = Eine Verlosung
schedule-mode-draw-note = alle, die rechtzeitig teilnehmen, haben die gleiche Chance
schedule-entries-close = Teilnahme bis
schedule-entries-close-note = nur für eine Verlosung, die { $time } danach stattfindet
schedule-ends = Ende
schedule-ends-note = leer lassen, um bis zum letzten Stück zu verkaufen
schedule-submit = Drop starten

## Was Käufer sehen werden

schedule-preview = Vorschau
schedule-preview-by = von <bdi>{ $creator }</bdi>
schedule-preview-no-limit = Kein Limit
schedule-preview-limit = { $limit } pro Person
schedule-preview-hold = { $minutes } min zum Bezahlen
schedule-preview-early = { $count } für den Vorabzugang

## Warum eine Eingabe nicht geht. Manche folgen dem Namen eines Feldes

schedule-name-stock = Wie viele es gibt
schedule-name-sizes = Größen
schedule-name-offer = Stunden für ein Angebot
schedule-name-early = Vorabzugang
schedule-name-postage = Versandkosten
schedule-name-tax = Steuer
schedule-not-between = { $number } liegt nicht zwischen { $least } und { $most }
schedule-is-past = { $time } ist vorbei
schedule-before-opening = Das ist vor dem Start
schedule-before-draw = Das ist vor der Verlosung
schedule-not-before-others = Das ist nicht vor allen anderen
schedule-no-stock = Sag, wie viele es gibt.
schedule-stock-differs = Insgesamt gibt es { $stock }, nach Größen { $sizes }. Gib nur eins davon an, oder beides gleich.
schedule-early-no-units = Sag, wie viele dafür sind, oder lösch den Code und den Tag
schedule-early-for-whom = Gib einen Code an, oder seit wann man dir folgen muss
schedule-early-code-length = Der Code braucht 6 bis 64 Zeichen
schedule-early-no-size = Es gibt keine Größe „{ $size }“
schedule-early-too-many = { $wanted } sind mehr als die { $stock }, die es gibt
schedule-early-not-a-part = Er bekommt nur einen Teil, der Rest ist für alle anderen
schedule-no-start = Sag, ob der Drop sofort startet oder später.
schedule-no-time = Sag, an welchem Tag und um wie viel Uhr der Drop startet.
schedule-now-and-time = Der Drop startet sofort, aber es gibt auch eine Zeit. Wähle „Später“ oder lösch die Zeit.
schedule-no-draw-time = Sag, bis wann man an der Verlosung teilnehmen kann.
schedule-time-without-draw = Es gibt eine Zeit für eine Verlosung. Wähle „Eine Verlosung“ oder lösch die Zeit.
schedule-early-needs-later = Der Vorabzugang ist vor dem Start. Wähle dafür „Später“.

## Felder, die die API ablehnt: Was falsch ist, folgt

schedule-the-opening = Der Start
schedule-the-closing = Das Ende der Teilnahme
schedule-the-code = Der Code
schedule-the-followers-day = Der Tag für Follower
schedule-the-end = Das Ende
schedule-a-size = Eine Größe
schedule-the-limit = Das Limit pro Person
schedule-the-hold = Die Zeit zum Bezahlen in Sekunden
schedule-the-offer = Die Zeit eines Angebots in Sekunden
schedule-the-postage = Der Versand
schedule-the-day = Der Tag des Versands
schedule-the-tax = Die Steuer
schedule-the-seller = Der Verkäufer auf Belegen
studio-drop-the-size = Die Größe
studio-drop-how-many = Die Anzahl
studio-drop-the-new-day = Der neue Tag
studio-drop-the-reason = Der Grund
