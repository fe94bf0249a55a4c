### Bestellungen: Adresse, Bezahlung, Beleg.

## Formulare

form-something = Etwas

## Die Liste der Bestellungen

orders-title = Deine Bestellungen
orders-none = Noch keine Bestellungen
orders-see-drops = Aktuelle Drops ansehen

## Was aus einer Bestellung wurde

order-unpaid = Noch nicht bezahlt
order-paying = Zahlung läuft
order-confirmed = Bestätigt
order-sent = Verschickt
order-expired = Abgelaufen
order-cancelled = Storniert
order-refunding = Erstattung läuft
order-refunded = Erstattet

## Die Seite einer Bestellung

order-held = Für dich reserviert
order-unavailable = Zurzeit nicht erhältlich
order-your-card-declined = Deine Karte wurde abgelehnt
order-awaits-bank = Wir warten auf deine Bank
order-processing = Deine Zahlung wird bearbeitet
order-is-confirmed = Bestellung bestätigt
order-has-expired = Bestellung abgelaufen
order-still-held = Deine Bestellung ist weiter reserviert.
order-pay-until = Bezahle bis { $time }.
order-confirm = Bestellung bestätigen
order-pay = { $amount } bezahlen
order-cancel = Bestellung stornieren
order-cancel-question = Diese Bestellung stornieren?
order-cancel-outcome = Was für dich reserviert ist, kann dann an andere gehen.
order-cancel-confirm = Ja, stornieren
order-pay-elsewhere = Bezahle die Bestellung <code data-copy tabindex="0">{ $id }</code> an der eigenen Kasse dieses Shops.
order-needs-script = Für die Kartenzahlung brauchst du JavaScript: Deine Kartennummer geht direkt an Stripe und nie an diesen Shop. Deine Bestellung bleibt bis { $time } reserviert. Schalte JavaScript ein und lade die Seite neu, oder storniere die Bestellung.
order-stays-held = Deine Bestellung bleibt noch { $time } reserviert. Du kannst die Seite verlassen und später wiederkommen.
order-ask-bank = Bei deiner Bank bestätigen
order-bank-waits = Bestätige die Zahlung bei deiner Bank.
order-bank-needs-script = Für die Bestätigung bei deiner Bank brauchst du JavaScript. Schalte es ein und lade die Seite neu.
order-failed-lead = Es wurde nichts abgebucht. Die Stücke sind nicht mehr für dich reserviert.
order-expired-lead = Die Zeit zum Bezahlen ist abgelaufen, und es wurde nichts abgebucht. Wenn noch welche da sind, kannst du es erneut versuchen.
order-back-to-drop = Zurück zum Drop
order-cancelled-lead = Es wurde nichts abgebucht.
order-may-be-charged = Wir wissen noch nicht, ob etwas abgebucht wurde. Wenn ja, bekommst du alles zurück.
order-refunding-lead = Wir erstatten dir { $amount } über deine Zahlungsart.
order-refunded-lead = Wir haben dir { $amount } über deine Zahlungsart erstattet.
order-number = Bestellung <b>{ $reference }</b>
order-log-entry = Eintrag { $index } im Protokoll

## Karten eines Testshops

card-succeeds = Klappt sofort
card-succeeds-later = Klappt nach fünf Sekunden
card-is-declined = Wird abgelehnt
card-has-no-funds = Ist nicht gedeckt
card-response-lost = Klappt, aber die Antwort geht verloren
card-test-shop = Das ist ein Testshop: Es wird kein Geld abgebucht.

## Die Schritte einer Bestellung

order-payment = Zahlung
order-payment-declined = Zahlung abgelehnt
order-payment-failed = Zahlung fehlgeschlagen
order-bank-asks = Deine Bank braucht deine Bestätigung
order-cancelling = Wird gerade storniert
order-paid = Bezahlt
order-not-sent = Noch nicht verschickt
order-time-ran-out = Die Zeit ist abgelaufen
order-not-charged = Es wurde nichts abgebucht
order-charge-checked = Wir fragen nach, ob etwas abgebucht wurde
order-refund = Erstattung
order-refund-processed = Dein Geld kommt bald zurück
order-refunded-in-full = Du hast alles zurückbekommen
order-refund-undeliverable = Die Erstattung über deine Zahlungsart konnte nicht abgeschlossen werden. Wende dich an den Verkäufer, um das Geld auf anderem Weg zu bekommen.
order-refunded-outside = Eine Erstattung über deine Zahlungsart konnte nicht abgeschlossen werden, und der Verkäufer hat eingetragen, dass sie auf anderem Weg gezahlt wurde. Wenn du sie nicht bekommen hast, wende dich an den Shop.
order-refund-recorded = Der Verkäufer hat eine Erstattung eingetragen. Du hast direkt an ihn gezahlt, deshalb kommt auch das Geld von ihm. Wenn es nicht ankommt, wende dich an den Verkäufer.
order-own-checkout = Du bezahlst an der eigenen Kasse des Verkäufers.
order-own-checkout-ended = Wenn du an der Kasse des Verkäufers bezahlt hast, wende dich an ihn.
order-partly-refunded = Teilweise erstattet
order-disputed = Zahlung angefochten
order-dispute-open = Deine Bank prüft den Fall
order-dispute-won = Deine Bank hat für den Creator entschieden
order-dispute-lost = Deine Bank hat dir das Geld zurückgegeben
order-no-funds = Die Karte ist nicht gedeckt. Es wurde nichts abgebucht
order-card-expired = Die Karte ist abgelaufen. Es wurde nichts abgebucht
order-wrong-security-code = Prüfe den Sicherheitscode (CVC) deiner Karte. Es wurde nichts abgebucht
order-wrong-postal-code = Prüfe die Postleitzahl: Sie muss zur Rechnungsadresse deiner Karte passen. Es wurde nichts abgebucht
order-wrong-card-number = Prüfe die Kartennummer. Es wurde nichts abgebucht
order-wrong-expiry = Prüfe das Ablaufdatum deiner Karte. Es wurde nichts abgebucht
order-not-authenticated = Deine Bank hat keine Freigabe von dir erhalten (3-D Secure). Gib den nächsten Versuch frei, wenn sie dich fragt. Es wurde nichts abgebucht
order-gateway-error = Der Shop konnte die Zahlung nicht verarbeiten. Wenn das wieder passiert, wende dich an den Shop. Es wurde nichts abgebucht
order-amount-too-large = Der Betrag ist zu hoch. Kauf weniger Stück auf einmal
order-bank-declined = Die Zahlung wurde nicht angenommen. Es wurde nichts abgebucht

## Preis und Paket

order-total = Gesamt
order-ships-by = Versand bis { $day }.
order-delayed = Verspätet, Versand bis { $day }: { $reason }
order-track = Sendung verfolgen

## Belege

receipt-title = Beleg
receipt-order = Bestellung <b>{ $reference }</b>, bezahlt am { $date }
receipt-refunded = Erstattet
receipt-after-refunds = Betrag nach Erstattungen
receipt-tax = Enthaltene Steuer
receipt-tax-rate = Enthaltene Steuer ({ $rate } %)
receipt-print = Für Papier oder PDF wähle „Drucken“ im Menü deines Browsers.

## Fehlerseiten: der Titel und darunter die Einzelheiten

page-error-not-found = Das finden wir nicht
page-error-not-found-detail = Vielleicht gibt es die Seite nicht mehr, oder der Link stimmt nicht ganz.
page-error-forbidden = Diese Seite ist nicht für dich freigegeben
page-error-forbidden-detail = Melde dich mit einem anderen Konto an, um weiterzumachen.
page-error-too-many = Zu viele Anfragen
page-error-too-many-detail = Warte einen Moment und versuch es dann noch einmal.
page-error-busy = Der Shop kann gerade nicht antworten
page-error-busy-detail = Versuch es in ein paar Sekunden noch einmal.
page-error-order = Wir können deine Bestellung gerade nicht anzeigen
page-error-orders = Wir können deine Bestellungen gerade nicht anzeigen
page-error-order-detail = Bitte bezahle nicht noch einmal. Diese Seite lädt automatisch neu.
page-error-unknown = Wir wissen nicht, ob deine Anfrage geklappt hat
page-error-unknown-detail = Lade diese Seite neu, um die Anfrage noch einmal abzuschicken. Dadurch wird nie doppelt bestellt oder abgebucht.
page-error-sold-out = Nichts mehr da
page-error-sold-out-detail = Gerade ist nichts mehr da. Auf der Warteliste bieten wir dir an, was frei wird.
page-error-limit = Mehr gibt es pro Person nicht
page-error-limit-detail = Mehr gibt es pro Person nicht, damit alle eine Chance haben.
page-error-unconfirmed = Bestätige zuerst deine Adresse
page-error-unconfirmed-detail = Bestätige zuerst deine Adresse, mit dem Link aus unserer Mail.
page-error-draw = Dieser Drop ist eine Verlosung
page-error-draw-detail = Nimm an der Verlosung teil: Alle, die rechtzeitig dabei sind, haben die gleiche Chance.
page-error-draw-closed = Die Teilnahme ist beendet
page-error-access = Vorabzugang
page-error-access-detail = Hier kann nur kaufen, wer den Code hat oder dem Creator schon länger folgt.
page-error-ended = Dieser Drop ist beendet
page-error-paused = Dieser Drop ist pausiert
page-error-paused-detail = Der Verkauf ist vorerst gestoppt.
page-error-hold = Deine Reservierung ist abgelaufen
page-error-hold-detail = Die Stücke sind nicht mehr für dich reserviert. Wenn noch welche da sind, versuch es noch einmal.
page-error-repeated = Dieses Formular hast du schon abgeschickt
page-error-repeated-detail = Da standen andere Angaben darin, deshalb wurden diese nicht verwendet. Geh zurück, lade die Seite neu und prüfe, was aus den ersten geworden ist.
page-error-internal = Bei uns ist etwas schiefgegangen
page-error-internal-detail = Versuch es gleich noch einmal.
page-error-sign-in = Melde dich zuerst an
page-error-sign-in-detail = Du bist nicht mehr angemeldet. Melde dich in einem anderen Tab an und lade dann diese Seite neu: So wird abgeschickt, was du ausgefüllt hast.
page-error-studio = Das Studio ist für Creators
page-error-studio-detail = Registriere dich als Creator, um hier zu verkaufen.
page-error-stale-form = Dieses Formular ist abgelaufen
page-error-stale-form-detail = Es wurde nichts geändert. Geh zurück, lade die Seite neu und versuch es noch einmal. Wenn das wieder passiert, erlaube Cookies in deinem Browser und prüfe, ob du diesen Shop mit https geöffnet hast.
page-error-form = Wir konnten dieses Formular nicht lesen
page-error-unread-form = Es wurde nichts geändert. { $why } Geh zurück und versuch es noch einmal.
page-error-invalid-form = Es wurde nichts geändert: { $why }. Geh zurück und versuch es noch einmal.
