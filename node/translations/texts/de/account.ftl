### Das eigene Konto: Einstellungen, Wege der Anmeldung, Benachrichtigungen, Neuigkeiten.

## Buttons, links and fields of several pages

account-email = E-Mail
account-save = Speichern
account-remove = Entfernen
account-sign-in = Anmelden
account-send-link = Link schicken
account-to-sign-in = Zurück zur Anmeldung
account-to-shop = Weiter einkaufen
account-browse = Im Shop stöbern
account-done = Erledigt
account-check-mail = Schau in deine E-Mails
account-mail-sent = Wenn es zu dieser Adresse ein Konto gibt, bekommst du eine E-Mail. Das kann eine Minute dauern.
account-link-ended = Dieser Link gilt nicht mehr
account-wrong-email = Gib eine gültige E-Mail-Adresse ein.
account-email-ending = Dieser Adresse fehlt die Endung, etwa .de oder .com.
account-email-incomplete = Diese Adresse ist unvollständig. Meintest du { $email }?
account-email-typo = Meintest du { $email }? Korrigiere die Adresse, oder fahre fort, wenn sie stimmt.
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
settings-new-email-sent = Wir haben einen Link an <bdi>{ $email }</bdi> geschickt. Öffne ihn, um deine neue E-Mail-Adresse zu bestätigen.
settings-change-email = E-Mail-Adresse ändern
settings-new-email = Neue E-Mail-Adresse
settings-change-address = Neue Adresse verwenden
settings-email-taken = Ein anderes Konto verwendet diese E-Mail-Adresse.
settings-unconfirmed = Nicht bestätigt
settings-undeliverable = E-Mails an diese Adresse konnten nicht zugestellt werden. Deshalb bekommst du keine Belege und Neuigkeiten. Bestätige oder ändere sie.
settings-confirm = Bestätigungslink senden
# As in English
settings-name = Name
settings-by-mail = Per E-Mail
settings-on-devices = Per Push-Benachrichtigung
settings-opening = Ein Drop startet, oder ein Creator schreibt dir
settings-reminder = Ein Drop wird angekündigt oder startet bald
settings-draw = Neuigkeiten zu deinen Verlosungen
settings-waitlist-offer = Angebote von Wartelisten
settings-receipt = Belege
settings-shipped = Versandbestätigungen
settings-refunded = Erstattungen
settings-sold-out = Ein Drop ist ausverkauft
settings-alerts = Geräte
settings-alerts-script = Push-Benachrichtigungen brauchen JavaScript.
settings-alerts-on = Push-Benachrichtigungen sind auf diesem Gerät aktiviert.
settings-alerts-impossible = Dieser Browser unterstützt keine Push-Benachrichtigungen.
settings-alerts-stop = Push-Benachrichtigungen auf allen Geräten deaktivieren
settings-account = Dein Konto
settings-data = Deine Daten herunterladen

## /settings/sign-in

account-methods = Sicherheit
account-unlocked = Aktiviere die Zwei-Faktor-Authentifizierung, um deinen Shop zu schützen.
# As in English
account-passkeys = Passkeys
account-passkeys-lead = Melde dich mit Fingerabdruck, Gesicht oder Displaysperre statt mit einem Passwort an.
account-passkeys-script = Zum Hinzufügen eines Passkeys brauchst du JavaScript.
# As in English
account-passkey = Passkey
account-passkey-name = Name des Passkeys
account-passkey-add = Passkey hinzufügen
account-passkey-missing = Der Passkey konnte nicht erstellt werden. Vielleicht hat dieses Gerät schon einen.
account-step = Zwei-Faktor-Authentifizierung
account-step-app = Aktiviert. Nach dem Passwort brauchst du einen Code aus deiner Authenticator-App.
account-step-passkey = Aktiviert. Nach dem Passwort brauchst du einen Passkey.
account-step-either = Aktiviert. Nach dem Passwort brauchst du einen Code aus deiner Authenticator-App oder einen Passkey.
account-step-off = Deaktiviert. Mit einer Authenticator-App oder einem Passkey reicht ein gestohlenes Passwort nicht zum Anmelden.
account-step-ask = Zwei-Faktor-Authentifizierung aktivieren
account-step-stop = Zwei-Faktor-Authentifizierung deaktivieren
account-app-other = Andere App verwenden
account-password = Passwort
account-password-not-needed = Du kannst dich auch anders anmelden und dein Passwort deshalb entfernen.
account-password-remove = Passwort entfernen
account-password-needed = Du kannst dich nur mit deinem Passwort anmelden.
account-password-none = Dein Konto hat kein Passwort.
account-password-choose-one = Passwort festlegen

## /settings/sign-in/app

account-app = Authenticator-App verwenden
account-app-lead = Bei jeder Anmeldung mit Passwort gibst du dann einen Code aus der App ein.
account-app-scan = Scanne diesen QR-Code mit deiner App:
account-app-picture = QR-Code
account-app-open = App auf diesem Gerät öffnen
account-app-type = Oder gib diesen Einrichtungsschlüssel ein: <code data-copy tabindex="0">{ $key }</code>
account-app-code = 6-stelliger Code aus der App
account-app-use = Bestätigen und aktivieren
account-app-wrong-code = Dieser Code ist falsch. Prüfe die Uhrzeit deines Geräts und versuche es noch einmal.

## /settings/sessions

account-sessions = Sitzungen
account-sessions-lead = Wenn du ein Gerät nicht kennst, melde es ab.
account-sessions-lead-password = Wenn du ein Gerät nicht kennst, melde es ab und <a href="/forgot">setze dein Passwort zurück</a>.
account-sessions-unknown = Unbekanntes Gerät
account-sessions-device = { $browser } auf { $system }
account-sessions-own = Dieses Gerät
account-sessions-end = Abmelden
account-sessions-end-others = Alle anderen Geräte abmelden

## /settings/keys

account-keys = API-Schlüssel
account-keys-lead = API-Schlüssel geben Apps und anderen Websites begrenzten Zugriff auf dein Konto. <a href="/docs">API-Dokumentation</a>
account-keys-copy = Kopiere diesen Schlüssel jetzt. Er wird nicht noch einmal gezeigt.
account-keys-used = Zuletzt verwendet: { $ago }
account-keys-not-used = Noch nicht verwendet
account-keys-ends = läuft am { $date } ab
account-keys-endless = läuft nicht ab
account-keys-rate = { $count } Anfragen pro Minute
account-keys-revoke = Widerrufen
account-keys-new = API-Schlüssel erstellen
# As in English
account-keys-name = Name
account-keys-rights = Berechtigungen
account-keys-read = Deine Bestellungen und Benachrichtigungen ansehen
account-keys-buy = Für dich bestellen
account-keys-sell = Deine Produkte und Drops verwalten
account-keys-fulfil = Lieferadressen ansehen und Bestellungen versenden
account-keys-customers = Die Kundschaft deiner eigenen Website anmelden, und sonst nichts
account-keys-site = Auf dieser Website für dich bestellen und anstehen
account-keys-days = Gültigkeit in Tagen (optional)
account-keys-per-minute = Anfragen pro Minute (optional)
account-keys-create = Schlüssel erstellen
account-keys-no-right = Wähle mindestens eine Berechtigung.
# These begin a sentence that says what is wrong: "The name must have 1 to 60 characters."
account-field-name = Der Name
account-field-days = Die Zahl der Tage
account-field-per-minute = Die Zahl der Anfragen
account-field-passkey = Der Passkey

## /settings/close

account-close = Konto schließen
account-close-goes = Wir löschen endgültig:
account-close-address = deine E-Mail-Adresse und deine Anmeldemethoden
account-close-name = deinen Namen, deine E-Mail-Adresse und deine Anmeldemethoden
account-close-follows = die Liste der Creators, denen du folgst, deine Neuigkeiten und deine API-Schlüssel
account-close-shop = deine Seite, Produkte und Follower; deinen Nutzernamen kann niemand mehr verwenden
account-close-stays = Wir behalten:
account-close-orders = Bestellungen und Zahlungen für die Buchhaltung, ohne deine Adresse
account-close-parcels = offene Sendungen, die weiterhin zugestellt werden
account-close-receipts = dein Name auf den Belegen deiner Käufer
account-close-data = Vielleicht möchtest du vorher noch <a href="/settings/data">deine Daten herunterladen</a>.
account-close-sure = Ich möchte mein Konto schließen
account-close-button = Mein Konto schließen
account-close-check = Setze zur Bestätigung das Häkchen.
account-closed = Dein Konto ist geschlossen
account-closed-text = Deine Daten werden in den nächsten Minuten gelöscht.

## /code

account-code = Mit Code anmelden
account-code-lead = Wir schicken dir einen 6-stelligen Code. Du brauchst kein Passwort.
account-code-send = Code schicken
account-code-have = Ich habe einen Code
account-code-password = Stattdessen Passwort oder Passkey verwenden
account-code-again = Neuen Code schicken
account-code-wrong = Dieser Code ist falsch oder gilt nicht mehr.

## /second-step

account-second = Zwei-Faktor-Authentifizierung
account-second-lead = Gib den Code ein, den deine Authenticator-App zeigt, oder verwende einen Passkey.
account-second-code = Code aus der App
account-second-passkey = Passkey verwenden
account-second-lost = Kein Zugriff mehr?
account-second-link = Wir schicken dir einen Link, der die Zwei-Faktor-Authentifizierung ausschaltet.
account-second-contact = Bitte melde dich bei uns.
account-second-again = Von vorn anfangen
account-second-wrong-code = Dieser Code ist falsch. Gib den ein, den die App jetzt zeigt.
account-second-wrong-passkey = Dieser Passkey hat nicht funktioniert.
account-second-mailed = Wir haben dir einen Link geschickt, der die Zwei-Faktor-Authentifizierung ausschaltet. Er gilt eine Stunde.
account-second-ended = Fang von vorn an, um einen Link zu bekommen.
account-lost = Zwei-Faktor-Authentifizierung ausschalten?
account-lost-text = Danach reicht dein Passwort zum Anmelden. Deine Passkeys bleiben.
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

confirm-title = Bestätige deine E-Mail-Adresse
confirm-lead = <bdi>{ $name }</bdi> hat am { $date } ein Konto mit <bdi>{ $email }</bdi> erstellt. Bestätige nur, wenn du das warst.
confirm-button = Adresse bestätigen
confirm-not-me = Das war ich nicht
confirm-done = E-Mail-Adresse bestätigt
confirm-done-text = Danke, das war schon alles.
confirm-ended = Lass dir in den Einstellungen einen neuen schicken.
confirm-disowned = Danke
confirm-disowned-text = Diese Person kommt nicht mehr in das Konto. Wenn du es haben möchtest, wähle ein Passwort.
confirm-disown-ended = Ein neues Passwort hält andere von deinem Konto fern.
confirm-choose-password = Passwort wählen

## /email

account-new-email = Bestätige deine neue E-Mail-Adresse
account-new-email-text = Danach meldest du dich mit dieser Adresse an und bekommst unsere E-Mails dorthin.
account-new-email-button = Diese Adresse verwenden
account-new-email-done = Geändert
account-new-email-done-text = Danke. Ab jetzt verwenden wir deine neue Adresse.
account-new-email-ended = Gib die Adresse in den Einstellungen noch einmal ein.
account-old-email = E-Mail-Adresse wiederherstellen?
account-old-email-text = Dein Konto bekommt wieder diese Adresse, und alle Geräte werden abgemeldet.
account-old-email-done = E-Mail-Adresse wiederhergestellt
account-old-email-done-text = Alle Geräte wurden abgemeldet. Wähle jetzt ein neues Passwort.
account-old-email-ended = Eine Adresse lässt sich eine Woche lang zurückholen.

## /leave

account-leave = E-Mails zu Drops abbestellen?
account-leave-text = Du bekommst dann von keinem Creator mehr E-Mails zu Drops oder Nachrichten. E-Mails zu deinen Bestellungen kommen weiterhin. Wer deine Adresse schon gespeichert hat, kann dir weiterhin selbst schreiben.
account-leave-button = Abbestellen
account-leave-done = Du bekommst diese Mails nicht mehr. In den Einstellungen kannst du das ändern.
account-leave-ended = Wähle in den Einstellungen, welche Mails du bekommst.
account-leave-creator = E-Mails von { $creator } abbestellen?
account-leave-creator-text = Du bekommst dann von diesem Creator keine Neuigkeiten mehr per Mail. E-Mails zu deinen Bestellungen und von anderen Creators kommen weiterhin. Wer deine Adresse schon gespeichert hat, kann dir weiterhin selbst schreiben.
account-leave-creator-done = Du bekommst von diesem Creator keine Neuigkeiten mehr per Mail.
account-leave-draws = E-Mails zu Verlosungen abbestellen?
account-leave-draws-text = Du bekommst dann keine Neuigkeiten mehr zu Verlosungen, an denen du teilnimmst. Die E-Mail mit deinem Angebot, wenn du gewinnst, betrifft das nicht.
account-leave-all = Stattdessen E-Mails aller Creator abbestellen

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
account-connect-lead = <bdi>{ $site }</bdi> darf dann Drops von <bdi>{ $creator }</bdi> für dich bestellen und dort deinen Warenkorb und deine Wünsche sehen und ändern. Du bezahlst hier.
account-connect-allow = Erlauben
account-connect-end = Du kannst das jederzeit in deinen <a href="/settings/keys">Einstellungen</a> beenden.
account-connect-wait = Einen Moment
account-connect-ordering = Wir nehmen deine Bestellung auf. Dann kannst du hier bezahlen.
account-connect-stuck = Passiert nichts? Dann <a href="/drops/{ $drop }">kauf im Shop</a>.
account-connect-refused = Diese Website darf diesen Drop nicht verkaufen
account-connect-refused-text = Du kannst ihn im Shop kaufen.
account-connect-drop = Zum Drop

## /outbox

account-outbox = E-Mails dieser Demo
account-outbox-lead = Diese Demo verschickt keine E-Mails. Sie erscheinen stattdessen hier.
account-outbox-to = An <bdi>{ $email }</bdi>, { $ago }
account-outbox-link = Link öffnen
account-outbox-html = Als HTML ansehen
account-outbox-empty = Bestelle etwas oder registriere dich, dann kommt eine.

## /inbox

inbox-title = Neues
inbox-read = Alle gelesen
inbox-empty = Noch keine Neuigkeiten
inbox-new = Neu
inbox-drop-scheduled = <b dir="auto">{ $product }</b> ist angekündigt
inbox-early-access = { $product } (Vorabzugang)
inbox-drop-live = <b dir="auto">{ $product }</b> ist jetzt im Verkauf
inbox-drop-low-stock = Von <b dir="auto">{ $product }</b> ist nur noch wenig da
inbox-drop-sold-out = <b dir="auto">{ $product }</b> ist ausverkauft
inbox-drop-restocked = Von <b dir="auto">{ $product }</b> ist wieder mehr zu haben
inbox-drop-paused = <b dir="auto">{ $product }</b> ist pausiert
inbox-drop-edited = <b dir="auto">{ $product }</b> hat sich geändert
inbox-drop-delayed = <b dir="auto">{ $product }</b> wird später als geplant versendet
inbox-drop-ended = <b dir="auto">{ $product }</b> ist beendet
inbox-drop-cancelled = <b dir="auto">{ $product }</b> wurde abgesagt; alle Bestellungen werden erstattet
inbox-order-reserved = <b dir="auto">{ $product }</b> ist für dich reserviert
inbox-order-paying = <b dir="auto">{ $product }</b> wartet auf deine Zahlung
inbox-order-confirmed = <b dir="auto">{ $product }</b> ist bezahlt und bestätigt
inbox-order-failed = Die Zahlung für <b dir="auto">{ $product }</b> ist fehlgeschlagen
inbox-order-expired = Deine Reservierung von <b dir="auto">{ $product }</b> ist abgelaufen
inbox-order-cancelled = <b dir="auto">{ $product }</b> wurde storniert
inbox-order-refunded = <b dir="auto">{ $product }</b> wurde erstattet
inbox-order-partially-refunded = Ein Teil deiner Bestellung von <b dir="auto">{ $product }</b> wurde storniert oder erstattet
inbox-order-shipped = Ein Paket deiner Bestellung von <b dir="auto">{ $product }</b> wurde versendet
inbox-waitlist-offered = <b dir="auto">{ $product }</b> ist wieder da und für dich reserviert
inbox-update = Es gibt Neues zu <b dir="auto">{ $product }</b>

## /following

following-title = Du folgst
following-empty = Du folgst noch niemandem
following-since = Du folgst seit dem { $time }

## What scripts say

script-news = Es gibt etwas Neues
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
embed-reserve = Reservieren
embed-draw = Zur Verlosung
embed-sold-out = Ausverkauft: auf die Warteliste
embed-all-in-carts = Alles in Warenkörben: auf die Warteliste
embed-paused = Pausiert
embed-ended = Beendet

## Labels and hints of the settings

settings-general = Allgemein
settings-email = E-Mail-Adresse
settings-profile = Name und Benachrichtigungen
settings-cancel = Abbrechen
settings-name-hint = Andere können diesen Namen sehen.
account-added = Hinzugefügt am { $date }
account-passkey-name-hint = Zum Beispiel der Name dieses Geräts.
account-sessions-title = Wo du angemeldet bist
account-keys-revoke-title = <bdi>{ $name }</bdi> widerrufen?
account-keys-revoke-text = Apps mit diesem Schlüssel verlieren den Zugriff. Das lässt sich nicht rückgängig machen.
account-keys-revoke-confirm = Schlüssel widerrufen
account-keys-name-hint = Zum Beispiel die App, die ihn verwendet.
following-advice = Folge Creators, um von ihren Drops zu erfahren.
settings-check-fields = Prüfe die markierten Felder und versuche es noch einmal.
