### Das eigene Konto: Einstellungen, Wege der Anmeldung, Benachrichtigungen, Neuigkeiten.

## Buttons, links and fields of several pages

account-email = E-Mail
account-save = Speichern
account-remove = Entfernen
account-sign-in = Anmelden
account-send-link = Link schicken
account-to-sign-in = Zurück zur Anmeldung
account-to-shop = Zum Shop
account-browse = Im Shop stöbern
account-done = Erledigt
account-check-mail = Schau in deine Mails
account-mail-sent = Wenn es zu dieser Adresse ein Konto gibt, bekommst du eine Mail. Das kann eine Minute dauern.
account-link-ended = Dieser Link gilt nicht mehr
account-wrong-email = Das sieht nicht wie eine E-Mail-Adresse aus.
account-wrong-name = Gib einen Namen mit höchstens 200 Zeichen ein.
# { $ago } is a time as "12 min ago", "yesterday" or "17 Nov".
account-last-used = zuletzt verwendet: { $ago }
account-not-used = noch nicht verwendet
account-since = Seit dem { $date }

## /settings

settings-title = Einstellungen
settings-saved = Gespeichert.
settings-link-sent = Wir schicken einen Link an <bdi>{ $email }</bdi>. Das kann eine Minute dauern.
settings-go-back = Zurück
settings-new-email-sent = Wir haben einen Link an <bdi>{ $email }</bdi> geschickt. Öffne ihn, um die neue Adresse zu verwenden.
settings-change-email = Ändern
settings-new-email = Neue E-Mail-Adresse
settings-change-address = Adresse ändern
settings-email-taken = Ein anderes Konto hat diese Adresse.
settings-unconfirmed = Wir wissen noch nicht, ob unsere Mails bei dir ankommen.
settings-confirm = Adresse bestätigen
settings-name = Name <small>andere sehen ihn</small>
settings-by-mail = Per Mail
settings-on-devices = Auf deinen Geräten
settings-opening = Ein Drop startet
settings-reminder = Ein Drop startet morgen
settings-draw = Neues von einer Verlosung, an der du teilnimmst
settings-waitlist-offer = Du bist auf einer Warteliste dran
settings-receipt = Belege
settings-shipped = Dein Paket wurde verschickt
settings-refunded = Erstattungen
settings-sold-out = Ein Drop ist ausverkauft
settings-alerts = Benachrichtigungen
settings-alerts-script = Sie brauchen JavaScript.
settings-alerts-on = Auf diesem Gerät sind sie an.
settings-alerts-impossible = Dieser Browser kann sie nicht zeigen.
settings-alerts-stop = Auf allen Geräten ausschalten
settings-account = Dein Konto
settings-data = Deine Daten herunterladen

## /settings/sign-in

account-methods = So meldest du dich an
account-unlocked = Dein Shop verdient ein zweites Schloss. Du kannst es weiter unten hinzufügen.
# As in English
account-passkeys = Passkeys
account-passkeys-lead = Melde dich mit Finger, Gesicht oder PIN an. Du musst dir nichts merken, und andere können nichts erraten.
account-passkeys-script = Erlaube JavaScript, um einen hinzuzufügen.
# As in English
account-passkey = Passkey
account-passkey-name = Name <small>zum Beispiel der des Geräts</small>
account-passkey-add = Passkey hinzufügen
account-passkey-missing = Dein Browser hat uns keinen Passkey gegeben. Gibt es auf diesem Gerät schon einen?
account-step = Zweiter Schritt
account-step-app = Nach dem Passwort brauchst du einen Code aus deiner App.
account-step-passkey = Nach dem Passwort brauchst du einen Passkey.
account-step-either = Nach dem Passwort brauchst du einen Code aus deiner App oder einen Passkey.
account-step-off = Wir können nach dem Passwort noch einen Code aus einer App oder einen Passkey verlangen. Dann reicht ein gestohlenes Passwort nicht.
account-step-ask = Zweiten Schritt einschalten
account-step-stop = Zweiten Schritt ausschalten
account-app-other = Andere App verwenden
account-password = Passwort
account-password-not-needed = Du kannst dich auch ohne anmelden. Und was es nicht gibt, kann niemand stehlen.
account-password-remove = Passwort entfernen
account-password-needed = Du brauchst es, solange du dich nicht anders anmelden kannst.
account-password-none = Du hast keins.
account-password-choose-one = Eins wählen

## /settings/sign-in/app

account-app = Authenticator-App verwenden
account-app-lead = Sie zeigt alle 30 Sekunden einen neuen Code. Beim Anmelden brauchst du ihn dann nach dem Passwort.
account-app-scan = Scanne das mit der App:
account-app-picture = QR-Code
account-app-open = App auf diesem Gerät öffnen
account-app-type = Oder gib dort diesen Schlüssel ein: <code data-copy tabindex="0">{ $key }</code>
account-app-code = Code <small>die sechs Ziffern aus der App</small>
account-app-use = App verwenden
account-app-wrong-code = Dieser Code ist falsch. Geht die Uhr des Geräts richtig?

## /settings/sessions

account-sessions = Wo du angemeldet bist
account-sessions-lead = Kennst du ein Gerät nicht? Beende seine Sitzung.
account-sessions-lead-password = Kennst du ein Gerät nicht? Beende seine Sitzung und <a href="/forgot">wähle ein neues Passwort</a>.
account-sessions-unknown = Unbekanntes Gerät
account-sessions-device = { $browser } auf { $system }
account-sessions-own = Dieses Gerät
account-sessions-end = Beenden
account-sessions-end-others = Alle anderen beenden

## /settings/keys

account-keys = Schlüssel für Programme
account-keys-lead = Mit einem Schlüssel kann ein Programm oder eine andere Website bestimmte Dinge für dich tun, und sonst nichts. <a href="/docs">Was Programme können</a>
account-keys-copy = Kopiere diesen Schlüssel jetzt. Er wird nicht noch einmal gezeigt.
account-keys-used = Zuletzt verwendet: { $ago }
account-keys-not-used = Noch nicht verwendet
account-keys-ends = gilt bis zum { $date }
account-keys-endless = gilt unbegrenzt
account-keys-rate = { $count } Anfragen pro Minute
account-keys-revoke = Widerrufen
account-keys-new = Neuer Schlüssel
account-keys-name = Name <small>wofür der Schlüssel ist</small>
account-keys-rights = Was er darf
account-keys-read = Deine Käufe und Neuigkeiten sehen
account-keys-buy = Für dich kaufen
account-keys-sell = Deine Produkte und Drops verwalten
account-keys-fulfil = Adressen sehen und Pakete verschicken
account-keys-site = Auf dieser Website für dich bestellen
account-keys-days = Gültigkeit in Tagen <small>ohne Angabe unbegrenzt</small>
account-keys-per-minute = Anfragen pro Minute <small>ohne Angabe so viele wie dein Konto</small>
account-keys-create = Schlüssel erstellen
account-keys-no-right = Wähle, was er darf.
# These begin a sentence that says what is wrong: "The name must have 1 to 60 characters."
account-field-name = Der Name
account-field-days = Die Zahl der Tage
account-field-per-minute = Die Zahl der Anfragen
account-field-passkey = Der Passkey

## /settings/close

account-close = Konto schließen
account-close-goes = Das verschwindet für immer:
account-close-address = deine E-Mail-Adresse und alle Wege, dich anzumelden
account-close-name = dein Name, deine E-Mail-Adresse und alle Wege, dich anzumelden
account-close-follows = wem du folgst, deine Neuigkeiten und deine Schlüssel
account-close-shop = deine Seite, deine Produkte und deine Follower
account-close-stays = Das bleibt:
account-close-orders = Bestellungen und Zahlungen für die Buchhaltung, ohne deine Adresse
account-close-parcels = Pakete, auf die du wartest: Sie kommen noch an
account-close-receipts = dein Name auf den Belegen deiner Käufer
account-close-data = Vielleicht möchtest du vorher noch <a href="/settings/data">deine Daten herunterladen</a>.
account-close-sure = Ich möchte mein Konto schließen
account-close-button = Mein Konto schließen
account-close-check = Setz das Häkchen, wenn du sicher bist.
account-closed = Dein Konto ist geschlossen
account-closed-text = Wir löschen deine Daten. Das dauert ein paar Minuten. Danke, dass du da warst.

## /code

account-code = Mit Code anmelden
account-code-lead = Wir schicken dir einen Code. Er gilt zehn Minuten.
account-code-send = Code schicken
account-code-have = Ich habe einen Code
account-code-again = Neuen Code schicken
account-code-field = Code <small>die sechs Ziffern in der Mail</small>
account-code-wrong = Dieser Code ist falsch oder gilt nicht mehr.

## /second-step

account-second = Noch ein Schritt
account-second-lead = Gib den Code ein, den deine Authenticator-App zeigt, oder verwende einen Passkey.
account-second-code = Code <small>sechs Ziffern</small>
account-second-passkey = Passkey verwenden
account-second-lost = Kein Zugriff mehr?
account-second-link = Wir schicken dir einen Link, der den zweiten Schritt ausschaltet.
account-second-contact = Bitte melde dich bei uns.
account-second-again = Von vorn anfangen
account-second-wrong-code = Dieser Code ist falsch. Gib den ein, den die App jetzt zeigt.
account-second-wrong-passkey = Dieser Passkey hat nicht funktioniert.
account-second-mailed = Wir haben dir einen Link geschickt, der den zweiten Schritt ausschaltet. Er gilt eine Stunde.
account-second-ended = Fang von vorn an, um einen Link zu bekommen.
account-lost = Zweiten Schritt ausschalten?
account-lost-text = Klick auf den Button, dann reicht dein Passwort zum Anmelden. Deine Passkeys bleiben.
account-lost-button = Ausschalten
account-lost-done = Ausgeschaltet
account-lost-done-text = Jetzt reicht dein Passwort.
account-lost-ended = Melde dich an und lass dir einen neuen schicken.

## /forgot, /reset

account-forgot = Passwort vergessen?
account-forgot-lead = Wir schicken dir einen Link, mit dem du ein neues wählst.
account-forgot-code = Oder <a href="/code">melde dich mit einem Code an</a>.
account-reset = Neues Passwort wählen
account-reset-lead = Du wirst auf allen Geräten abgemeldet.
account-reset-field = Neues Passwort
account-reset-ended = Lass dir einen neuen schicken.

## /confirm

confirm-title = Ist das dein Konto?
confirm-lead = <bdi>{ $name }</bdi> hat es am { $date } mit der Adresse <bdi>{ $email }</bdi> eröffnet.
confirm-button = Adresse bestätigen
confirm-not-me = Das war ich nicht
confirm-done = Bestätigt
confirm-done-text = Danke. Deine Adresse ist bestätigt.
confirm-ended = Lass dir in den Einstellungen einen neuen schicken.
confirm-disowned = Danke
confirm-disowned-text = Diese Person kommt nicht mehr in das Konto. Wenn du es haben möchtest, wähle ein Passwort.
confirm-disown-ended = Ein neues Passwort hält andere von deinem Konto fern.
confirm-choose-password = Passwort wählen

## /email

account-new-email = Deine neue Adresse?
account-new-email-text = Klick auf den Button, dann meldest du dich mit dieser Adresse an, und unsere Mails kommen dorthin.
account-new-email-button = Diese Adresse verwenden
account-new-email-done = Geändert
account-new-email-done-text = Danke. Jetzt kennen wir deine neue Adresse.
account-new-email-ended = Gib die Adresse in den Einstellungen noch einmal ein.
account-old-email = Deine alte Adresse zurück?
account-old-email-text = Klick auf den Button, dann hat dein Konto wieder diese Adresse. Alle Geräte werden abgemeldet.
account-old-email-done = Dein Konto ist sicher
account-old-email-done-text = Alle Geräte wurden abgemeldet. Wähle jetzt ein neues Passwort.
account-old-email-ended = Eine Adresse lässt sich eine Woche lang zurückholen.

## /leave

account-leave = Keine Neuigkeiten mehr?
account-leave-text = Du bekommst dann keine Mails mehr über Drops. Mails zu deinen Bestellungen kommen weiterhin.
account-leave-button = Neuigkeiten abbestellen
account-leave-done = Du bekommst keine Neuigkeiten mehr per Mail. In den Einstellungen kannst du das ändern.
account-leave-ended = Wähle in den Einstellungen, welche Mails du bekommst.

## /invited

account-invited-title = { $creator } folgen?
account-invited = <bdi>{ $creator }</bdi> folgen?
account-invited-lead = Wir schreiben dir an <bdi>{ $email }</bdi>, wenn neue Drops starten. Du kannst das jederzeit beenden.
account-invited-name = Dein Name
account-invited-yes = Folgen
account-invited-no = Nein, und frag mich nie wieder
account-invited-more = Mehr über <bdi>{ $creator }</bdi>
account-invited-follows = Du folgst jetzt diesem Creator
account-invited-follows-text = Wir sagen dir Bescheid, wenn es neue Drops gibt. Zum Anmelden lass dir einen Code schicken.
account-invited-declined = Kein Creator kann dich noch einmal fragen.
account-invited-answered = Du hast schon geantwortet
account-invited-answered-text = Deine erste Antwort zählt.
account-invited-ended = Du kannst jedem Creator auf seiner Seite folgen.

## /connect

account-connect-title = Auf { $site } kaufen
account-connect = Auf <bdi>{ $site }</bdi> kaufen?
account-connect-lead = <bdi>{ $site }</bdi> darf dann Drops von <bdi>{ $creator }</bdi> für dich bestellen. Du bezahlst hier.
account-connect-allow = Erlauben
account-connect-end = Du kannst das jederzeit in deinen <a href="/settings/keys">Einstellungen</a> beenden.
account-connect-wait = Einen Moment
account-connect-ordering = Wir nehmen deine Bestellung auf. Dann kannst du hier bezahlen.
account-connect-stuck = Passiert nichts? Dann <a href="/drops/{ $drop }">kauf im Shop</a>.
account-connect-refused = Diese Website darf diesen Drop nicht verkaufen
account-connect-refused-text = Du kannst ihn im Shop kaufen.
account-connect-drop = Zum Drop

## /outbox

account-outbox = Mails dieser Demo
account-outbox-lead = Sie werden nicht verschickt. Neue erscheinen hier von selbst.
account-outbox-to = An <bdi>{ $email }</bdi>, { $ago }
account-outbox-link = Link öffnen
account-outbox-empty = Noch keine. Registriere dich zum Beispiel, dann kommt eine.

## /inbox

inbox-title = Neues
inbox-read = Alle gelesen
inbox-empty = Noch nichts Neues. Folge einem Creator, dann hörst du von neuen Drops.
inbox-new = neu
inbox-older = Ältere
inbox-drop-scheduled = <b dir="auto">{ $product }</b> ist angekündigt
inbox-early-access = { $product } (Vorabzugang)
inbox-drop-live = <b dir="auto">{ $product }</b> ist im Verkauf
inbox-drop-low-stock = <b dir="auto">{ $product }</b> ist fast ausverkauft
inbox-drop-sold-out = <b dir="auto">{ $product }</b> ist ausverkauft
inbox-drop-restocked = <b dir="auto">{ $product }</b> ist wieder da
inbox-drop-paused = <b dir="auto">{ $product }</b> ist pausiert
inbox-drop-edited = <b dir="auto">{ $product }</b> hat sich geändert
inbox-drop-delayed = <b dir="auto">{ $product }</b> wird später verschickt als versprochen
inbox-drop-ended = <b dir="auto">{ $product }</b> ist beendet
inbox-drop-cancelled = <b dir="auto">{ $product }</b> wurde abgesagt; alle Bestellungen werden erstattet
inbox-order-reserved = <b dir="auto">{ $product }</b> ist für dich reserviert
inbox-order-paying = <b dir="auto">{ $product }</b> wartet auf deine Zahlung
inbox-order-confirmed = <b dir="auto">{ $product }</b> ist bezahlt und bestätigt
inbox-order-failed = <b dir="auto">{ $product }</b> wurde nicht bezahlt: Deine Karte wurde abgelehnt
inbox-order-expired = <b dir="auto">{ $product }</b> ist nicht mehr reserviert: Die Zeit zum Bezahlen ist um
inbox-order-cancelled = <b dir="auto">{ $product }</b> wurde storniert
inbox-order-refunded = <b dir="auto">{ $product }</b> wurde erstattet
inbox-order-partially-refunded = <b dir="auto">{ $product }</b> wurde teilweise erstattet
inbox-order-shipped = <b dir="auto">{ $product }</b> wurde verschickt
inbox-waitlist-offered = <b dir="auto">{ $product }</b> ist wieder da und für dich reserviert
inbox-update = Es gibt Neues zu <b dir="auto">{ $product }</b>

## /following

following-title = Du folgst
following-empty = Du folgst noch niemandem. Folge einem Creator, dann hörst du von neuen Drops.
# { $time } is as "12 min ago" in English, and as "5 March 2027" in other languages.
following-since = seit dem { $time }
following-button = Du folgst
following-stop = { $name } nicht mehr folgen
following-more = Mehr

## What scripts say

script-news = Es gibt etwas Neues
script-no-card-field = Das Kartenfeld wurde nicht geladen. Prüfe deine Verbindung oder deinen Werbeblocker und lade die Seite dann neu.
script-save-as-csv = Speichere die Tabelle erst als CSV UTF-8 und wähle dann diese Datei.
script-picture-sending = Wird hochgeladen …
script-picture-first = An den Anfang
script-picture-remove = Entfernen
script-picture-not-sent = Das Bild konnte nicht hochgeladen werden. Wähle es noch einmal aus.
script-pictures-sending = Deine Bilder werden hochgeladen.

## The button on a creator's own site: /embed.js

embed-opens-in = Startet in { $time }
embed-opens = Start: { $time }
embed-left = noch { $count }
embed-size = Größe
embed-reserve = Reservieren
embed-draw = Zur Verlosung
embed-sold-out = Ausverkauft: auf die Warteliste
embed-paused = Pausiert
embed-ended = Beendet
embed-pay = Zur Kasse
