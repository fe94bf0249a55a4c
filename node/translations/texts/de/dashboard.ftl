### Das Studio: Übersicht, Drops, Follower, Einstellungen und Hinweise für Creators.

## Formulare und Zahlen auf vielen Seiten

form-save = Speichern
form-saved = Änderungen gespeichert
figure-revenue = Umsatz
figure-revenue-note = Umsatz nach Erstattungen, ohne Versand und Steuern.
period-label = Zeitraum
period-7-days = 7 Tage
period-30-days = 30 Tage
period-90-days = 90 Tage
period-12-months = 12 Monate
chart-revenue = Diagramm des Umsatzes. Höchstwert: { $most } ({ $when }).
chart-units = Diagramm der Verkäufe: { $sold } in der letzten Stunde, höchstens { $most } in einer Minute.
chart-followers = Diagramm der Follower: von { $first } auf { $last }.
chart-now = Jetzt
chart-minutes-ago = −{ $count } Min.

## Übersicht

overview-currency = Währung
overview-change = { $change } % zum Vorzeitraum
overview-no-sales = Keine Verkäufe oder Erstattungen in diesem Zeitraum.
checklist-title = Bereit für den Verkauf
checklist-progress = { $done } von { $steps } Schritten
checklist-done = Erledigt
checklist-look = Wähle dein Design
checklist-profile = Richte dein Profil ein
checklist-seller = Trage deine Verkäuferangaben ein
checklist-payouts = Richte Auszahlungen ein
checklist-product = Lege dein erstes Produkt an
checklist-drop = Erstelle deinen ersten Drop
checklist-drop-note = Ein Drop verkauft eine begrenzte Menge eines Produkts, ab einem Zeitpunkt deiner Wahl.
checklist-share = Teile deinen Drop
checklist-share-note = Erledigt mit dem ersten Follower oder Kauf
task-title = Zu erledigen
task-to-ship =
    { $count ->
        [one] { $count } Bestellung zu versenden
       *[other] { $count } Bestellungen zu versenden
    }
task-disputes =
    { $count ->
        [one] { $count } offene Reklamation
       *[other] { $count } offene Reklamationen
    }
task-withdrawals =
    { $count ->
        [one] { $count } Widerruf zu erstatten
       *[other] { $count } Widerrufe zu erstatten
    }
task-payouts = Prüfe dein Stripe-Konto
task-receipts = Belege des letzten Monats sichern
task-cards-only = Deine Drops nehmen vorerst nur Karten
task-second-factor = Zwei-Faktor-Authentifizierung einschalten
task-oldest = Offen seit { $day }
task-start-packing = Jetzt packen
task-unread = Neue Benachrichtigungen
today-sold = Verkauft
today-of = { $sold } von { $stock }
today-in-carts = In Warenkörben

## Die Liste der Drops

drops-create = Drop erstellen
drops-search = Nach Produktname suchen
# As in English
drops-status = Status
drops-all = Alle
drops-live = Laufend
drops-scheduled = Geplant
drops-ended = Beendet
drops-empty = Noch keine Drops
drops-none-found = Keine Drops gefunden
drops-opens = Start: { $day }
drops-sold-of = { $sold } von { $stock } verkauft
state-scheduled = Geplant
state-live = Läuft
state-entries-open = Teilnahme offen
state-entries-closed = Teilnahme beendet
state-paused = Pausiert
state-paused-by-restore = Der Shop wurde aus einer Sicherung oder einer älteren Kopie seiner Daten wiederhergestellt, deshalb können die letzten Bestellungen fehlen. Frag den Betreiber des Shops, welche Stücke seitdem verkauft wurden, bevor du fortsetzt. Prüfe auch deine Rabattcodes, die eine Wiederherstellung pausiert.
state-sold-out = Ausverkauft
state-ended = Beendet
state-cancelled = Abgesagt

## Einen Drop beobachten

watch-created = Dein Drop ist bereit. Teile seinen Link.
watch-more = Weitere Aktionen
watch-preview = Im Shop ansehen
watch-edit = Bearbeiten
watch-ship = Bestellungen versenden
watch-export = Bestellungen exportieren
watch-pause = Pausieren
watch-resume = Fortsetzen
watch-read-takedown = Grund ansehen
watch-sold = Verkauft
watch-of-stock = von { $count }
watch-charged = Umsatz inkl. Versand und Steuer
watch-unpaid = Reserviert
watch-conversion = { $share } % der Reservierungen wurden bezahlt
watch-entries = Teilnahmen
watch-waitlist = Warteliste
watch-in-room = Im Warteraum
watch-room-opens = Warteraum öffnet
watch-waiting-for = Wartende: { $count } · verfügbar: { $available }
watch-waiting = Wartende: { $count }
watch-to-ship = Zu versenden
watch-units-chart = Verkaufte Stück pro Minute
watch-revenue-chart = Umsatz pro Tag
watch-more-variants = { $count } weitere
# As in English
watch-details = Details
watch-price = Preis
watch-opens = Start
watch-opened = Gestartet
watch-entries-close = Teilnahme bis
watch-ends = Ende
watch-limit = Limit pro Person
watch-no-limit = Keines
watch-winners-hold = Zeit zum Bezahlen für Gewinner
watch-hold = Zeit zum Bezahlen
watch-ships-by = Versand bis
watch-set-aside = Zurückgelegt
watch-notified = Benachrichtigt
watch-devices =
    { $count ->
        [one] { $count } Gerät
       *[other] { $count } Geräte
    }
watch-emails =
    { $count ->
        [one] { $count } E-Mail
       *[other] { $count } E-Mails
    }
watch-early-access = Vorabzugang
watch-with-early = Zahlen und Bestellungen enthalten den <a href="/studio/drops/{ $drop }">Vorabzugang</a>. Er endet mit dem Start des Hauptverkaufs, und sein Restbestand kommt hierher. Das Limit gilt für beide Teile. Sagst du diesen Drop ab, ist auch der Vorabzugang abgesagt. Den Vorabzugang pausierst du auf seiner Seite.
watch-of-main = Das ist der Vorabzugang zum <a href="/studio/drops/{ $drop }">Haupt-Drop</a>, der alle Bestellungen auflistet und Limit und Ende bestimmt. Mit seinem Start geht der Restbestand dorthin.
watch-unlinked = <a href="/studio/drops/{ $drop }" dir="auto">{ $name }</a> ist ein eigener Drop. Er läuft weiter, wenn du diesen absagst oder verschiebst.
reach-sent = Die letzte Mail zu diesem Drop ging an { $count } Follower.
reach-missed = Nicht erreicht: bis zu { $count }.
reach-waiting = Noch offen: bis zu { $count }.
reach-quota = Dein Anteil am täglichen Mail-Limit des Shops hat nicht gereicht.
reach-little-quota = Vom täglichen Mail-Limit des Shops ist zu wenig übrig.
reach-not-on-sale = Die Mails pausieren, solange nichts im Verkauf ist.
reach-outdated = Die Nachricht war überholt, bevor der Shop alle verschicken konnte.
reach-undelivered = Die Zustellung wurde abgelehnt oder nicht bestätigt.
reach-takes = Eine Mail an deine { $count } Follower braucht etwa { $time }.
reach-none-before = Vor dem Start erreicht sie keine Mail. Ein späterer Start gibt ihnen Zeit.
reach-before = Nur etwa { $count } können vor dem Start davon erfahren. Ein späterer Start erreicht mehr.
reach-room = Nur etwa { $count } können die letzte Erinnerung bekommen, solange der Warteraum offen ist.
unchecked-title = Ungeprüfte Karten
unchecked-notice =
    { $count ->
        [one] Bei { $count } neuen Bestellung ließ sich das Limit pro Karte nicht prüfen
       *[other] Bei { $count } neuen Bestellungen ließ sich das Limit pro Karte nicht prüfen
    }
unchecked-note = Manche Karten lassen sich nicht wiedererkennen, daher greift für sie das Limit pro Karte nicht. Die Limits pro Konto und pro Postfach gelten trotzdem.
unchecked-found = Durchsuchte Bestellungen: { $examined }. Gefunden: { $found }.

## Einen Drop teilen

share-title = Teilen
# As in English
share-link = Link
share-copy = Link kopieren
share-qr = QR-Code
share-qr-alt = QR-Code des Links
share-png = PNG herunterladen
share-svg = SVG herunterladen
embed-title = Auf deiner Website einbetten
embed-note = <a href="/studio/site">Trage deine Website</a> einmal ein und füge dann diesen Code in eine Seite ein.
embed-example = Beispielseite herunterladen
embed-example-note = Bearbeite diese Seite, wie du willst. Der Drop erscheint an der Stelle des Skripts.

## Einen laufenden Drop ändern

stock-variant = Variante
stock-available = { $count } verfügbar
delay-title = Versand verschieben
delay-promised = Du hast den Versand bis { $day } zugesagt.
delay-note = Wer auf eine Sendung oder Abholung wartet, erfährt das neue Datum und deinen Grund. Abholzeiten bleiben, wie sie sind.
delay-date = Neues Versanddatum
delay-reason = Grund (öffentlich auf der Seite des Drops)
delay-submit = Speichern und Kunden benachrichtigen
confirm-final = Das lässt sich nicht rückgängig machen.
confirm-keep = Zurück
confirm-waitlist =
    { $count ->
        [one] Die Warteliste mit { $count } Person wird geschlossen.
       *[other] Die Warteliste mit { $count } Personen wird geschlossen.
    }
confirm-draw-fails = Die Verlosung findet nicht statt.
resume-drop-question = Mit dem jetzigen Bestand fortsetzen?
end-drop = Drop beenden
end-drop-question = Diesen Drop beenden?
end-drop-stops = Der Verkauf endet sofort. Bezahlte Bestellungen bleiben bestehen, und nichts wird erstattet.
end-drop-unsold =
    { $count ->
        [one] { $count } Stück bleibt unverkauft.
       *[other] { $count } Stück bleiben unverkauft.
    }
end-drop-held =
    { $count ->
        [one] { $count } reserviertes Stück kann noch bezahlt werden.
       *[other] { $count } reservierte Stück können noch bezahlt werden.
    }
cancel-drop = Drop absagen
cancel-drop-question = Diesen Drop absagen?
cancel-drop-stops = Der Drop wird aus dem Verkauf genommen und als abgesagt angezeigt.
cancel-drop-early = Auch sein Vorabzugang wird abgesagt.
cancel-drop-refunds =
    { $count ->
        [one] { $count } Bestellung wird voll erstattet: { $amount } mit Versand.
       *[other] { $count } Bestellungen werden voll erstattet: insgesamt { $amount } mit Versand.
    }
cancel-drop-shipped =
    { $count ->
        [one] Das gilt auch für { $count } Bestellung, die du schon versendet hast.
       *[other] Das gilt auch für { $count } Bestellungen, die du schon versendet hast.
    }
cancel-drop-disputed = Über reklamierte Zahlungen entscheidet die Bank, daher kann die Summe niedriger sein.
cancel-drop-held =
    { $count ->
        [one] { $count } reserviertes Stück wird freigegeben.
       *[other] { $count } reservierte Stück werden freigegeben.
    }
cancel-drop-still-selling = Was bis zu deiner Bestätigung noch bezahlt wird, wird ebenfalls erstattet.
cancel-drop-submit = Drop absagen und { $amount } erstatten

## Follower

followers-gained = Neu
followers-lost = Entfolgt
followers-public = Diese Namen sind öffentlich.
followers-empty = Noch keine Follower
invite-title = Follower einladen
invite-results = Einladungen
invite-note = Wir fragen jede Person einmal per E-Mail, ob sie dir folgen möchte.
invite-asked = Eingeladen
invite-accepted = Angenommen
invite-bounced = Unzustellbar
invite-complaints = Als Spam markiert
invite-declined = Abgelehnt
invite-unanswered = Ohne Antwort
invite-confirm-first = Bestätige zuerst deine eigene E-Mail-Adresse.
invite-resend-link = Bestätigung erneut senden
invite-list-hint = Eine pro Zeile, oder eine exportierte Tabelle mit Kopfzeile.
invite-submit = Einladungen senden
invite-sent = Einladungen unterwegs: { $count }.
invite-known = Schon eingeladen oder Follower: { $count }.
invite-skipped = Von deiner Liste abgemeldet: { $count }.
invite-failed = Diese Zeilen wurden übersprungen. Korrigiere sie unten und sende die Liste erneut. Niemand wird doppelt eingeladen.

## Einstellungen

profile-title = Öffentliches Profil
profile-links-hint = Bis zu 6, einer pro Zeile.
profile-change-link = Link ändern
payouts-all-refunds = Alle Erstattungen ansehen
site-title = Auf deiner Website verkaufen
site-note = Nur diese Websites dürfen deine Drops zeigen.
site-url = URL der Website
site-code = Code zum Einbetten
webhooks-note = Dein Server erfährt von Bestellungen und Drops, Discord nur von Drops.
webhooks-endpoint = Endpunkt
webhooks-url = URL des Endpunkts
webhooks-destination = Ziel
webhooks-active = Aktiv
webhooks-disabled = Deaktiviert
webhooks-failing = Fehlerhaft
webhooks-discord-added = Dein nächster Drop wird in diesem Kanal gepostet.
webhooks-rotate-question = Signaturschlüssel erneuern?
webhooks-rotate-note = Du bekommst einen neuen Schlüssel. Der bisherige gilt noch 24 Stunden.
webhooks-delete-question = Diesen Endpunkt löschen?
webhooks-delete-note = Er erhält keine Ereignisse mehr, und ausstehende Zustellungen werden verworfen.
webhooks-deliveries = Zustellungen
webhooks-no-deliveries = Noch keine Zustellungen.
earnings-revenue = Umsatz ohne Versand und Steuern

## Hinweise für Creators: Einstellungen, Neues, E-Mail und Push

alerts-title = Benachrichtigungen
alerts-note = Push schaltest du für jedes Gerät in den <a href="/settings">Kontoeinstellungen</a> ein.
alerts-by-email = E-Mail
alerts-by-push = Push-Benachrichtigung
alerts-first-sale = Erster Verkauf
alerts-all-sold = Ausverkauft
alerts-shipments-due = Fällige Sendungen
inbox-seller-first-sale = <b dir="auto">{ $product }</b> wurde zum ersten Mal verkauft
inbox-seller-all-sold = Du hast <b dir="auto">{ $product }</b> ausverkauft
inbox-seller-shipments-due = Für <b dir="auto">{ $product }</b> ist der Versand fällig
alert-first-sale-subject = Erster Verkauf: { $product }
alert-first-sale-text = Dein Drop hat seine erste Bestellung.
alert-all-sold-subject = Ausverkauft: { $product }
alert-all-sold-text =
    { $count ->
        [one] Du hast das einzige Stück verkauft.
       *[other] Du hast alle { $count } Stück verkauft.
    }
alert-shipments-due-subject = Zeit für den Versand: { $product }
alert-shipments-due-text =
    { $count ->
        [one] { $count } Bestellung ist noch nicht als versendet markiert.
       *[other] { $count } Bestellungen sind noch nicht als versendet markiert.
    }
inbox-seller-offers-unpaid = Angebote bei <b dir="auto">{ $product }</b> bleiben immer wieder unbezahlt
alert-offers-unpaid-subject = Dreimal angeboten, nicht bezahlt: { $product }
alert-offers-unpaid-text = Mindestens drei Angebote in Folge blieben unbezahlt für: { $items }. Du kannst die Angebote weiterlaufen lassen, einen Artikel aus dem Verkauf nehmen oder seine Warteliste schließen.
alert-reason-selling = Du bekommst diese Mail, weil du in diesem Shop verkaufst.
blocked-unpaid = Mindestens drei Angebote für <b dir="auto">{ $item }</b> in Folge blieben unbezahlt.
blocked-choices = Schließt du die Warteliste, verlieren alle darauf endgültig ihren Platz, und den Artikel bekommt, wer zuerst bestellt. Offene Reservierungen können in jedem Fall noch bezahlt werden.
blocked-off-sale = Offene Reservierungen für <b dir="auto">{ $item }</b> können noch bezahlt werden. Sonst bleibt der Artikel aus dem Verkauf, bis du die Stückzahl erhöhst.
blocked-closed = Die Warteliste für <b dir="auto">{ $item }</b> ist geschlossen.
blocked-take-off-sale = Aus dem Verkauf nehmen
blocked-keep-selling = Weiter verkaufen
blocked-close = Warteliste schließen
blocked-open = Warteliste öffnen
alert-view-drop = Drop ansehen
alert-reason = Du bekommst diese E-Mail, weil du in diesem Shop verkaufst. Deine Benachrichtigungen wählst du im Studio unter „Laden“.
