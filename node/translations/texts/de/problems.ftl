### Warum eine Anfrage abgelehnt wurde. Der Titel jedes Codes, und Einzelheiten.

problem-bad_request = Die Anfrage ist fehlerhaft
problem-idempotency_key_required = Der Header Idempotency-Key fehlt
problem-bad_signature = Die Signatur ist ungültig
problem-unauthenticated = Bitte melde dich an
problem-bad_credentials = E-Mail-Adresse oder Passwort stimmt nicht
problem-second_factor_required = Ein zweiter Schritt ist nötig
problem-forbidden = Nicht erlaubt
problem-account_disabled = Das Konto ist gesperrt
problem-sign_in_again = Bitte melde dich noch einmal an
problem-missing_right = Der API-Schlüssel darf das nicht
problem-not_found = Nicht gefunden
problem-method_not_allowed = Diese Methode geht hier nicht
problem-request_timeout = Die Anfrage kam zu langsam an
problem-email_taken = Die E-Mail-Adresse ist vergeben
problem-own_sign_in_required = Das Konto hat eine eigene Anmeldung
problem-account_changed = Das Konto wurde gleichzeitig geändert
problem-too_many_keys = Zu viele Schlüssel
problem-sold_out = Ausverkauft
problem-limit_reached = Limit pro Person erreicht
problem-units_available = Es sind noch Stücke da
problem-already_waiting = Schon auf der Warteliste
problem-waitlist_closed = Die Warteliste ist geschlossen
problem-line_full = Die Warteliste ist voll
problem-drop_paused = Der Drop ist pausiert
problem-drop_ended = Der Drop ist beendet
problem-wrong_status = In diesem Status nicht möglich
problem-amount_changed = Der Gesamtbetrag hat sich geändert
problem-terms_not_accepted = Bedingungen nicht akzeptiert
problem-own_checkout = Bezahlt wird direkt beim Verkäufer
problem-already_paid = Die Bestellung ist schon bezahlt
problem-payment_under_way = Eine andere Zahlung läuft
problem-outside_payments_not_allowed = Zahlungen außerhalb des Shops sind nicht erlaubt
problem-address_required = Eine Adresse fehlt
problem-email_not_verified = Die E-Mail-Adresse ist nicht bestätigt
problem-draw_only = Die Stücke werden verlost
problem-draw_closed = Die Teilnahme ist beendet
problem-access_needed = Der Drop ist nicht für alle offen
problem-hold_ended = Die Reservierung ist abgelaufen
problem-too_many_endpoints = Zu viele Webhook-Endpunkte
problem-too_many_followed = Du folgst zu vielen Creators
problem-too_many_refunds = Zu viele Erstattungen
problem-quota_reached = Der Speicherplatz ist aufgebraucht
problem-pictures_full = Kein Platz für weitere Bilder
problem-product_retired = Das Produkt ist nicht mehr im Shop
problem-sku_taken = Die Artikelnummer ist vergeben
problem-changed_since = Inzwischen geändert
problem-body_too_large = Die Anfrage ist zu groß
problem-uri_too_long = Die URL ist zu lang
problem-unsupported_media_type = Die Anfrage muss JSON sein
problem-invalid_request = Einige Angaben sind ungültig
problem-weak_password = Das Passwort ist zu leicht zu erraten
problem-idempotency_key_reused = Der Idempotency-Key wurde schon für eine andere Anfrage verwendet
problem-drop_not_open = Der Drop ist noch nicht gestartet
problem-if_match_required = Der Header If-Match fehlt
problem-too_many_requests = Zu viele Anfragen
problem-rate_limited = Zu viele Anfragen in kurzer Zeit
problem-header_too_large = Die Header sind zu groß
problem-internal = Interner Fehler
problem-no_quorum = Keine Mehrheit der Server antwortet
problem-outcome_unknown = Das Ergebnis ist unbekannt
problem-overloaded = Der Server ist überlastet
problem-disk_full = Die Festplatten sind voll
problem-gateway_unavailable = Der Zahlungsdienst antwortet nicht
problem-storage_unavailable = Bilder lassen sich gerade nicht speichern oder lesen
problem-search_rebuilding = Der Suchindex wird gerade aufgebaut
problem-cursor_expired = Die Liste hat sich zu stark verändert
problem-stopping = Der Server fährt herunter
problem-behind = Der Server ist im Rückstand

## Was Leute eingeben, wie es proto/src/input liest. Es folgt auf den Namen eines Feldes oder einen Doppelpunkt.

input-other = { $why }
input-colour = gib einen Farbcode wie #2c5446 oder rgb(44, 84, 70) ein
input-twice = „{ $entry }“ kommt zweimal vor
input-unreadable = „{ $text }“ enthält ein unlesbares Zeichen
input-no-number = Hier fehlt eine Zahl
input-no-count = „{ $text }“ ist keine ganze Zahl
input-count-ambiguous = „{ $text }“ kann { $joined } oder { $whole } heißen; schreib es ohne Punkt und Komma
input-too-large = „{ $text }“ ist zu groß
input-no-amount = Hier fehlt ein Betrag
input-not-an-amount = „{ $text }“ ist kein Betrag
input-amount-malformed = „{ $text }“ ist kein Betrag; schreib ihn so: { $example }
input-amount-ambiguous = „{ $text }“ kann { $joined } oder { $whole },{ $last } heißen; schreib { $joined }, oder { $digits } Ziffern nach dem Komma
input-amount-whole = „{ $text }“ ist kein Betrag: { $currency } hat keine Ziffern nach dem Komma
input-amount-digits = „{ $text }“ ist kein Betrag: { $currency } hat höchstens { $digits } Ziffern nach dem Komma
input-other-currency = „{ $text }“ ist nicht in { $currency }
input-percent = „{ $text }“ ist kein Prozentsatz von 0 bis 100; schreib ihn wie 19 oder 8,875
input-size = „{ $part }“ ist keine Größe mit ihrer Stückzahl; schreib es so: M 60
input-size-ambiguous = „{ $part }“ kann { $joined } Stück in { $shorter } oder { $stock } Stück in { $name } heißen; schreib { $shorter }={ $joined } oder { $name }={ $stock }
input-size-several = „{ $part }“ können mehrere Größen sein; trenne sie mit Kommas, oder schreib = vor die Stückzahl, wenn es eine ist
input-size-empty = Von „{ $name }“ gibt es nichts zu verkaufen; lass es weg oder sag, wie viele es gibt
input-no-email = Hier fehlt eine E-Mail-Adresse
input-email = „{ $text }“ ist keine E-Mail-Adresse
input-email-at = „{ $text }“ ist keine E-Mail-Adresse: Das @ fehlt
input-email-domain = „{ $text }“ ist keine E-Mail-Adresse: Was nach dem @ steht, ist keine Domain
input-email-long = Das ist zu lang für eine E-Mail-Adresse
input-image-https = muss mit https:// beginnen, sonst zeigen Browser das Bild nicht
input-image-spaces = darf keine Leerzeichen enthalten; schreib ein Leerzeichen im Dateinamen als %20
input-image-password = darf weder Benutzername noch Passwort enthalten, sonst zeigen Browser das Bild nicht
input-image-url = muss die vollständige URL eines Bildes sein, wie https://example.com/lamp.jpg
input-link-https = muss mit https:// beginnen
input-link-spaces = darf keine Leerzeichen enthalten; schreib ein Leerzeichen in einer Adresse als %20
input-link-password = muss eine Seite im Web sein, ohne Benutzername und Passwort
input-link-url = muss die vollständige Adresse einer Seite sein, wie https://example.com/ada
input-no-time = Hier fehlen Datum und Uhrzeit
input-time = „{ $text }“ ist kein Tag mit Uhrzeit; schreib es so: 2027-06-15 18:00
input-time-day = „{ $text }“ ist ein Tag ohne Uhrzeit; schreib es so: 2027-06-15 18:00
input-time-zone = „{ $text }“ nennt keine Zeitzone; ergänze Z, einen Abstand wie +02:00 oder einen Ort wie [Europe/Berlin]
input-zone = „{ $zone }“ ist keine Zeitzone
input-time-far = „{ $text }“ ist zu weit weg
input-time-skipped = { $time } gibt es am { $day } in { $zone } nicht: Da werden die Uhren vorgestellt
input-time-twice = { $time } gibt es am { $day } in { $zone } zweimal, weil da die Uhren zurückgestellt werden; wähle eine andere Zeit
input-day = „{ $text }“ ist kein Tag; schreib ihn so: 2027-03-14
input-postage = „{ $entry }“ nennt kein Land mit seinen Versandkosten; schreib es so: DE 4,90
input-country = „{ $place }“ ist weder ein Land noch ein Bundesstaat; schreib es so: DE, US-CA, EU oder other

## Listen, die hochgeladen werden.

input-line = Zeile { $number }
input-entry = Eintrag { $number }
input-file-archive = Das ist keine .xlsx-Arbeitsmappe, oder sie ist beschädigt; öffne die Datei und speichere sie als .xlsx oder CSV UTF-8
input-file-unpacked = Die Arbeitsmappe ist zu groß (entpackt höchstens { $size } MiB); kopiere die Liste in eine neue
input-file-password = Die Datei ist mit einem Passwort geschützt; speichere eine Kopie ohne
input-file-packed = Das ist mit gzip gepackt, kein Text; öffne es und speichere die Liste als CSV UTF-8
input-file-pdf = Das ist ein PDF, kein Text; öffne es und speichere die Liste als CSV UTF-8
input-file-encoding = Zeile { $line } ist nicht in { $encoding } kodiert; nimm die Arbeitsmappe (.xlsx) selbst, speichere sie als CSV UTF-8 oder wähle die Kodierung (`charset`, `--encoding`), etwa windows-1252
input-file-empty = Da steht nichts drin
input-file-first-line = Die erste Zeile ist kein JSON, andere aber schon; lösch diese Zeile
input-file-long = Die Liste hat mehr als { $most } Zeilen; schick sie in mehreren Teilen
input-json = Das ist kein gültiges JSON: { $error }
input-json-entry = Das ist weder ein Objekt noch ein Text
input-row-columns = „{ $text }“ steht hinter der letzten Spalte; ein Wert, der das Trennzeichen enthält, braucht Anführungszeichen
input-row-quotes = Ein Anführungszeichen fehlt, deshalb wurden die nächsten Zeilen als Teil dieser Zeile gelesen
input-parcels-column = Die Spalte `{ $name }` fehlt; in der ersten Zeile müssen die Namen der Spalten stehen
input-parcels-carrier = Der Versanddienst fehlt
input-parcels-order = Die ID der Bestellung fehlt
input-parcels-rounded = Die Tabelle hat die Sendungsnummer auf „{ $rounded }“ gerundet; formatiere die Spalte als Text und gib die Nummer noch einmal ein

## Einzelheiten: was auf den Titel folgt.

detail-invalid-field = Ungültiges Feld `{ $field }`: { $why }.
detail-invalid-body = Ungültiger Inhalt der Anfrage: { $why }.
detail-invalid-fields = { $first } `errors` nennt alle { $total } Fehler.
detail-bytes = Höchstens { $most } Bytes.
detail-not-found =
    { $what ->
        [account] Dieses Konto gibt es nicht.
        [address] Hier gibt es keine Adresse.
        [creator] Diesen Creator gibt es nicht.
        [delivery] Diese Meldung gibt es nicht.
        [draw] Diese Verlosung gibt es nicht.
        [drop] Diesen Drop gibt es nicht.
        [key] Diesen Schlüssel gibt es nicht.
        [order] Diese Bestellung gibt es nicht.
        [passkey] Diesen Passkey gibt es nicht.
        [picture] Dieses Bild gibt es nicht.
        [product] Dieses Produkt gibt es nicht.
        [session] Diese Sitzung gibt es nicht.
       *[other] Das gibt es hier nicht.
    }
detail-no-endpoint = Diesen Webhook-Endpunkt gibt es nicht.
detail-no-endpoint-or-delivery = Diesen Webhook-Endpunkt oder diese Meldung gibt es nicht.
detail-no-waitlist-entry = Du stehst hier nicht auf der Warteliste.
detail-no-draw-entry = Du nimmst an diesem Drop nicht teil.
detail-not-following = Du folgst diesem Creator nicht.
detail-no-refusal = Einen solchen abgelehnten Kauf gibt es nicht.
detail-no-request = Mit diesem Schlüssel wurde keine Anfrage verarbeitet.
detail-nothing-here = Unter diesem Pfad gibt es nichts.
detail-logged = Der Fehler wurde mit der ID der Anfrage protokolliert.
detail-no-quorum = Dieser Server erreicht keine Mehrheit der Server. Diese Anfrage hat nichts geändert.
detail-disk-hangs = Die Festplatte dieses Servers antwortet nicht rechtzeitig. Diese Anfrage hat nichts geändert.
detail-disk-full = Die Festplatten zu vieler Server sind voll. Diese Anfrage hat nichts geändert.
detail-outcome-unknown = Vielleicht wurde die Änderung gemacht. Prüfe das, bevor du die Anfrage wiederholst, oder wiederhole sie mit demselben Idempotency-Key, wenn sie einen annimmt.
detail-unfinished = Die Änderung wurde ganz oder teilweise gemacht, aber dieser Server konnte die Anfrage nicht abschließen. Lies den aktuellen Stand, bevor du sie wiederholst.
detail-overloaded = Der Shop ist gerade ausgelastet oder zu langsam. Diese Anfrage hat nichts geändert.
detail-sign-in-line = Viele andere melden sich auch gerade an. Diese Anfrage hat nichts geändert.
detail-key-reused = Der Schlüssel wurde mit einem anderen Inhalt verwendet.

## Konten und Anmeldung.

detail-email-taken = Ein anderes Konto hat diese E-Mail-Adresse.
detail-account-gone = Das Konto gibt es nicht mehr.
detail-session-ended = Die Sitzung ist beendet. Melde dich noch einmal an.
detail-account-disabled = Das Konto wurde vom Betreiber gesperrt.
detail-account-changed = Das Konto wurde gleichzeitig geändert.
detail-no-key-or-link = Diesen Schlüssel gibt es nicht, oder der Link gilt nicht mehr.
detail-email-changed-recently = Die Adresse wurde vor weniger als einer Woche geändert. Ab dem { $day } geht es wieder.
detail-keys-full = Ein Konto hat höchstens { $most } Schlüssel. Widerrufe einen.
detail-passkeys-full = Ein Konto hat höchstens { $most } Passkeys. Entferne einen.
detail-second-factor = Das Konto verlangt einen Code seiner Authenticator-App oder einen Passkey.
detail-proof-used = Das wurde schon verwendet. Versuch es noch einmal.
detail-bad-credentials = Die E-Mail-Adresse oder das Passwort stimmt nicht.
detail-bad-mailed-code = Der Code ist falsch oder gilt nicht mehr. Lass dir einen neuen schicken.
detail-bad-second-step = Das ist falsch oder wurde schon verwendet. Eine App zeigt alle 30 Sekunden einen neuen Code.
detail-bad-passkey = Dieser Passkey öffnet hier kein Konto, oder seine Antwort gilt nicht mehr. Versuch es noch einmal.
detail-step-ended = Dieser Schritt gilt nicht mehr. Melde dich noch einmal von vorn an.
detail-sign-in-again = Melde dich zuerst noch einmal an: Das geht nur in der Stunde danach.
detail-vouched-session = Eine andere Website hat dich angemeldet. Melde dich dafür zuerst hier an, mit Code, Passwort oder Passkey.
detail-own-sign-in = Dieses Konto verkauft, betreibt den Shop oder nutzt die Zwei-Faktor-Authentifizierung. Es meldet sich im Shop selbst an.
detail-sign-in-link-ended = Dieser Anmeldelink wurde schon benutzt, ist abgelaufen oder unvollständig. Melde dich dort noch einmal an, wo du ihn bekommen hast.
detail-email-follows-site = Ändere deine E-Mail-Adresse auf der Website, die dich anmeldet. Dieses Konto übernimmt sie.
detail-add-factor-first = Füge zuerst einen Passkey oder eine Authenticator-App hinzu.
detail-password-first = Melde dich zuerst mit deinem Passwort an. Eine Mail allein schaltet den zweiten Schritt nicht aus.
detail-password-mailed = Am { $set } wurde per Mail ein neues Passwort gesetzt. Ab dem { $until } geht das hier.
detail-no-way-in = Du könntest dich nicht mehr anmelden. Füge zuerst einen Passkey hinzu, oder bestätige deine E-Mail-Adresse.
detail-too-many-passwords = Zu viele falsche Passwörter. Bitte warte etwas, bevor du es noch einmal versuchst.
detail-too-many-codes = { $seconds ->
        [one] Zu viele falsche Codes. Versuche es in { $seconds } Sekunde noch einmal.
       *[other] Zu viele falsche Codes. Versuche es in { $seconds } Sekunden noch einmal.
    }
detail-too-many-mails = Es wurden zu viele Mails angefordert. Bitte warte etwas, bevor du es noch einmal versuchst.
detail-rate-limited =
    { $who ->
        [key] Dieser API-Schlüssel hat zu viele Anfragen gesendet. Bitte warte etwas, bevor du es noch einmal versuchst.
        [address] Von dieser Adresse kamen zu viele Anfragen. Bitte warte etwas, bevor du es noch einmal versuchst.
       *[account] Dieses Konto hat zu viele Anfragen gesendet. Bitte warte etwas, bevor du es noch einmal versuchst.
    }
detail-link-ended = Dieser Link gilt nicht mehr. Lass dir einen neuen schicken.
detail-invitation-ended = Diese Einladung wurde schon beantwortet oder gilt nicht mehr.
detail-end-drops-first = Beende zuerst deine Drops, oder sag sie ab.
detail-finish-pickups-first = Es stehen noch Abholungen aus. Übergib oder erstatte diese Bestellungen zuerst.
detail-send-parcels-first = Verschick zuerst die Pakete von { $name }.
detail-no-https = Dieser Knoten hat kein automatisches HTTPS: https.listen ist nicht gesetzt.
detail-no-mail = Dieser Shop verschickt keine Mails. Frag den Betreiber.
detail-request-id = Wenn du uns schreibst, gib bitte diese Nummer an: { $id }
detail-no-passkeys-here = Browser merken sich Passkeys für Namen, und dieser Shop hat nur eine IP-Adresse.
detail-upgrade-first = Das geht, sobald jeder Server des Shops aktualisiert ist.
detail-creators-only = Das können nur Creators.
detail-operators-only = Das können nur Betreiber.

## Tokens und API-Schlüssel.

detail-no-token = Der Header Authorization fehlt.
detail-no-bearer = Der Header Authorization muss aus `Bearer` und einem Token bestehen.
detail-bad-token = Das Token ist ungültig.
detail-token-expired = Das Token ist abgelaufen. Erneuere es.
detail-bad-refresh-token = Das Refresh-Token ist ungültig.
detail-refresh-token-used = Das Refresh-Token wurde schon verwendet, deshalb wurde seine Sitzung beendet. Melde dich noch einmal an.
detail-bad-key = Der API-Schlüssel ist ungültig, widerrufen oder abgelaufen.
detail-no-keys-here = Das kann kein Schlüssel. Melde dich an.
detail-key-of-site = Dieser Schlüssel gilt nur in den Drops eines Creators, und nur bis zur Kasse.
detail-key-lacks = Diesem Schlüssel fehlt das Recht `{ $right }`.
detail-key-of-helper = Mit einem Helfer-Link lassen sich Bestellungen nur versenden und übergeben.
detail-endpoint-owners = Webhooks haben nur Creators und Betreiber, die sich mit ihrem Konto angemeldet haben.

## Produkte, Bilder und Drops.

detail-product-retired = Das Produkt ist nicht mehr im Shop.
detail-sku-taken = Die Artikelnummer { $sku } gehört schon zu „{ $name }“ ({ $id }). Ändere oder entferne sie zuerst dort.
detail-product-unknown = Vielleicht wurde das Produkt angelegt. Sieh in der Liste der Produkte nach.
detail-product-etag = Sende das ETag des Produkts in If-Match.
detail-changed-since = Das aktuelle ETag ist "{ $version }".
detail-other-etag = If-Match enthält kein ETag dieser Ressource.
detail-picture-stored = Das Bild ist schon gespeichert oder wird gerade entfernt.
detail-quota-reached = Deine Produkte, Drops und Rabattcodes belegen { $used } von { $quota } MiB, und dafür reicht der Platz nicht. Lösche Produkte, die in keinem Drop waren.
detail-raise-quota = Du bekommst mehr Platz, sobald der Betreiber des Shops dich als Verkäufer freigibt. Verlangt der Shop keine Freigabe, genügt es, deine E-Mail-Adresse zu bestätigen.
detail-pictures-full = Deine Bilder belegen { $used } von { $quota } MiB. Was nirgends gezeigt wird, verschwindet nach einem Tag.
detail-picture-large = Ein Bild darf höchstens { $most } MiB groß sein.
detail-nothing-uploaded = Dort wurde nichts hochgeladen.
detail-no-bucket = Sende die Datei an `POST /v1/pictures`.
detail-pictures-busy = Gerade werden zu viele Bilder umgewandelt. Versuch es gleich noch einmal.
detail-drop-status =
    { $status ->
        [upcoming] Der Drop ist noch nicht gestartet.
        [live] Der Drop ist im Verkauf.
        [paused] Der Drop ist pausiert.
        [sold_out] Der Drop ist ausverkauft.
        [cancelled] Der Drop wurde abgesagt.
       *[ended] Der Drop ist beendet.
    }
detail-drop-before-start = Start, Varianten, ob verschickt wird und wer kaufen darf, lassen sich nur vor dem Start ändern. Danach lassen sich Versandkosten, Steuer und Verkäufer korrigieren.
detail-drop-unknown = Vielleicht wurde der Drop angelegt. Sieh in der Liste der Drops nach.
detail-withdraw-most = Höchstens { $available } Stück können aus dem Verkauf genommen werden.
detail-drop-no-parcels = Für diesen Drop werden keine Pakete verschickt.
detail-drop-opens = Der Drop startet am { $at }.
detail-drop-paused = Der Drop ist pausiert.
detail-drop-ended = Der Drop ist beendet.
detail-ledger-later = Das Bestandsbuch wird veröffentlicht, sobald der Drop beendet ist.
detail-no-ledger = Dieser Drop hat kein Bestandsbuch: Er wurde angelegt, bevor der Shop eines führte.

## Bestellungen, Warteliste und Verlosungen.

detail-limit = Pro Person gibt es höchstens { $limit }.
detail-sold-out = Es sind nicht mehr genug Stücke da.
detail-order-unknown = Vielleicht ist die Bestellung angekommen. Such sie mit ihrem Idempotency-Key.
detail-already-waiting = Du stehst schon für weniger Stück auf der Warteliste, oder bei diesem Drop kannst du nur auf einen Artikel zugleich warten.
problem-entrants_first = Wer teilgenommen hat, wählt zuerst
detail-entrants-first = Wer vor dem Start dabei war, wählt zuerst. Du kannst dich jetzt anstellen oder in { $minutes ->
        [one] einer Minute
       *[other] { $minutes } Minuten
    } kaufen, was übrig ist.
problem-picks_changed = Deine Auswahl hat sich geändert
detail-picks-changed = Deine Auswahl wurde inzwischen geändert, vielleicht auf einem anderen Gerät. Diese Anfrage hat nichts daran geändert.
field-picks = muss 1 bis { $most } verschiedene Artikel nennen
field-pick-repeated = steht schon in der Liste; gib stattdessen eine Menge an
field-pick-withdrawn = wird nicht mehr angeboten
field-picks-version = muss die picks_version einer Antwort sein oder "0"
field-not-with-picks = geht nicht zusammen mit picks
field-only-with-picks = geht nur zusammen mit picks
field-up-to-needs-cart = muss 1 sein, weil dieser Drop keinen Warenkorb hat
detail-units-available = Es sind noch Stücke da. Bestell einfach.
detail-waitlist-closed = Die Warteliste dieses Artikels ist geschlossen. Wird er wieder frei, bekommt ihn, wer zuerst bestellt.
detail-line-full = Auf die Warteliste einer Variante passen höchstens { $most } Leute.
detail-time-not-set-back = Die Zeit ist bestätigt, aber noch nicht zurückgestellt. Sende die Anfrage noch einmal.
detail-line-unknown = Vielleicht stehst du auf der Warteliste. Sieh nach deinem Platz.
detail-no-draw-here = Dieser Drop hat keinen Warteraum und keine Verlosung.
detail-draw-closed = Die Teilnahme endete am { $at }.
detail-draw-full = An einer Verlosung können höchstens { $most } Leute teilnehmen.
detail-entry-unknown = Vielleicht nimmst du schon teil. Sieh nach deiner Teilnahme.
detail-draw-open = Die Liste der Teilnehmenden steht noch nicht fest.
detail-no-beacon-needed = Hier wartet keine Verlosung auf eine Zufallszahl.
detail-draw-only = Die Stücke werden verlost. Nimm mit `PUT /v1/drops/{"{"}id{"}"}/entry` teil.
detail-access-needed = Dieser Drop ist für alle, die seinen Code haben oder seinem Creator schon lange genug folgen.
detail-email-not-verified = Bestätige zuerst deine E-Mail-Adresse: `POST /v1/me/email/verify` schickt einen Link.

## Zahlungen, Erstattungen und Pakete.

detail-order-status =
    { $status ->
        [reserved] Die Bestellung ist reserviert.
        [confirmed] Die Bestellung ist bestätigt.
        [cancelled] Die Bestellung wurde storniert.
        [expired] Die Bestellung ist abgelaufen.
        [paying] Die Bestellung wird gerade bezahlt.
        [failed] Die Zahlung der Bestellung ist fehlgeschlagen.
        [refunding] Die Bestellung wird gerade erstattet.
       *[refunded] Die Bestellung wurde erstattet.
    }
detail-no-receipt = { detail-order-status } Einen Beleg gibt es nur für das, was bezahlt wurde.
detail-hold-ended = Die Stücke sind nicht mehr reserviert.
detail-own-checkout = Dieser Drop wird an der eigenen Kasse des Verkäufers bezahlt. Hier wurde nichts abgebucht.
detail-already-paid = Die Bestellung hat schon eine andere Zahlung, daher wurde diese nicht erfasst.
detail-payment-under-way = Im Shop wurde eine Zahlung begonnen, die noch abgebucht werden kann. Diese Zahlung wurde nicht erfasst.
detail-paid-too-late = Die Reservierung ist abgelaufen, und die Bestellung bekommt ihre Stücke oder ihre Lieferung nicht mehr. Die Zahlung wurde nicht erfasst, also erstatte sie.
detail-outside-amount-changed = Die Bestellung kostet einen anderen Betrag als bezahlt wurde, daher wurde die Zahlung nicht erfasst.
detail-outside-payments-not-allowed = Der Betreiber des Shops hat diesem Konto keine Zahlungen außerhalb des Shops erlaubt.
detail-disputed = Die Zahlung wurde angefochten, deshalb entscheidet die Bank über das Geld. Die Bestellung kann nicht erstattet werden.
detail-amount-changed = Die Bestellung kostet einen anderen Betrag als erwartet. Es wurde nichts abgebucht.
detail-terms-not-accepted = Die Bedingungen des Verkäufers haben sich geändert oder brauchen ein Häkchen. Es wurde nichts abgebucht.
detail-address-required = Die Bestellung braucht eine Adresse, bevor sie bezahlt werden kann.
detail-refunds-full = Eine Bestellung hat höchstens { $most } Erstattungen.
detail-wrong-gateway = Diesem Server fehlen die Zahlungseinstellungen des Shops, deshalb hat er keine Zahlung begonnen. Versuche es gleich noch einmal.
field-time-differs = Auf diesem Knoten ist es { $now }. Wenn das falsch ist, stelle die Uhren der Knoten richtig, warte, bis der Cluster ihnen gefolgt ist, und versuche es noch einmal.
detail-payment-unread = Die Zahlung konnte nicht gelesen werden. Sende das Ereignis noch einmal.
detail-event-rejected = Das Ereignis wurde abgelehnt: { $why }.
detail-no-stripe-key = Dieser Knoten hat keinen Schlüssel für Stripe.
problem-lost_sales = Stücke könnten doppelt verkauft werden
detail-lost-sales = Nach der Sicherung wurden Bestellungen bezahlt, die hier fehlen ({ $items }). Senke den Bestand dieser Artikel um insgesamt { $units } oder lass die Zahlungen bei Stripe erstatten. Setze dann fort.
detail-lost-sales-unknown = Wir konnten bei Stripe nicht abfragen, was nach der Sicherung verkauft wurde. Versuch es noch einmal oder frag den Betreiber des Shops.
detail-charges-unread = Die Zahlungen konnten bei Stripe nicht gelesen werden. Der Grund steht im Protokoll des Knotens.
detail-no-stripe = Diesen Webhook gibt es nicht: Dieser Shop rechnet nicht über Stripe ab.
detail-order-no-parcel = Für diese Bestellung wird kein Paket verschickt.
detail-order-sent = Die Bestellung ist schon verschickt.
detail-address-key = Der Schlüssel, mit dem die Adresse verschlüsselt wurde, ist gerade abgelaufen. Sende die Adresse noch einmal.
detail-address-later = Der Creator sieht die Adresse, sobald die Bestellung bezahlt ist.
detail-parcel-refused =
    { $why ->
        [order] Diese Bestellung gibt es nicht
        [status] Die Bestellung ist nicht bezahlt oder wurde erstattet
        [outdated] Adresse, Notiz, Artikel oder Sendung haben sich seit dieser Zeile geändert. Prüfe das Paket, und lade dann die Liste neu herunter oder verschicke es über die Bestellung
        [needless] Für diese Bestellung wird kein Paket verschickt
       *[full] Die Bestellung hat schon { $most } Pakete
    }
detail-nothing-recorded = Nichts wurde eingetragen: { detail-parcel-refused }.

## Webhooks, Folgen und Mail.

detail-endpoint-unknown = Vielleicht wurde der Endpunkt angelegt. Sieh in der Liste der Endpunkte nach.
detail-endpoints-full = Ein Creator hat höchstens { $most } Endpunkte.
detail-endpoint-disabled = Der Endpunkt ist ausgeschaltet. Schalte ihn zuerst ein.
detail-following-full = Ein Konto folgt höchstens { $most } Creators.
detail-mail-state = Die Mail wurde oder wird schon verschickt, oder die Einladung wurde anders beantwortet.
detail-streams-full =
    { $who ->
        [address] Für diese Adresse sind zu viele Streams offen.
       *[account] Für dieses Konto sind zu viele Streams offen.
    }
detail-stream-stopping = Verfolge die Ereignisse auf einem anderen Server.
detail-stream-behind = Dieser Server hat Ereignisse verpasst. Verfolge sie auf einem anderen.
detail-stream-no-room = Auf diesem Server ist kein Platz für weitere Streams.

## Anfragen.

detail-send-json = Sende Content-Type: application/json.
detail-needs-json = Die Anfrage braucht einen Inhalt in JSON.
detail-not-json = Das ist kein JSON: { $why }.
detail-bad-parameter = Ein Parameter der URL ist ungültig: { $why }.
detail-bad-url = Die URL ist fehlerhaft.
detail-path-part = Ein Teil des Pfades ist ungültig.
detail-path-not-utf8 = Der Pfad ist kein gültiges UTF-8.
detail-host = HTTP/1.1 verlangt genau einen gültigen Header Host.
detail-allow = Der Header Allow nennt die Methoden, die gehen.
detail-body-incomplete = Der Inhalt ist unvollständig.
detail-body-late = Der Inhalt kam nicht rechtzeitig an.
detail-form-large = Auf einmal können höchstens { $size } gesendet werden.
detail-key-needed = Diese Anfrage braucht einen Header Idempotency-Key.
detail-key-malformed = Ein Idempotency-Key muss 1 bis 255 sichtbare ASCII-Zeichen haben.
detail-other-list = Der Cursor ist für diese Liste nicht gültig.
detail-other-search = Der Cursor gehört zu einer anderen Suche.
detail-cursor-expired = Seit der ersten Seite haben zu viele Einträge ihren Platz gewechselt. Beginne wieder auf der ersten Seite, ohne Cursor.
detail-event-id = Last-Event-ID muss die ID eines Ereignisses sein: `<index>-<ordinal>`.
detail-no-event-yet = Das Ereignis { $id } gibt es noch nicht: Das Protokoll endet bei { $end }.
detail-min-index = Livedrop-Min-Index muss ein Index des Protokolls sein.
detail-no-index-yet = Livedrop-Min-Index ist { $index }, aber das Protokoll endet bei { $end }.
detail-behind = Dieser Server ist erst bei Index { $applied }, noch nicht bei { $index }.
detail-search-behind = Der Suchindex ist erst bei Index { $applied }, noch nicht bei { $index }.
detail-search-disabled = Auf diesem Server ist die Suche ausgeschaltet.
detail-search-building = Der Suchindex wird gerade aufgebaut.
detail-search-busy = Zu viele Suchen warten.
detail-search-failed = Der Fehler wurde protokolliert.

## Felder: was auf den Namen eines Feldes folgt.

field-range = muss zwischen { $least } und { $most } liegen
field-most = darf höchstens { $most } sein
field-list = passt nicht: Es dürfen höchstens { $most } sein
field-length =
    { $least ->
        [0] darf höchstens { $most } Zeichen haben
       *[other] muss { $least } bis { $most } Zeichen haben
    }
field-bytes = darf höchstens { $most } Bytes haben
field-control = darf keine Steuerzeichen enthalten
field-blank = muss ein sichtbares Zeichen enthalten
field-out-of-range = liegt außerhalb des Erlaubten
field-is-out-of-range = liegt außerhalb des Erlaubten
field-sku-dots = darf nicht . oder .. sein, weil das in einer URL nicht geht
field-sku-default = darf nicht „default“ sein, weil das für einen Artikel ohne Namen steht
field-place-and-sku = kann nicht mit sku kombiniert werden
field-unique = darf nur einmal vorkommen
field-one-of = muss eines davon sein: { $names }
field-each-one-of = müssen alle aus dieser Liste sein: { $names }
field-missing = fehlt: `{ $name }`
field-unread = lässt sich nicht lesen: { $why }
field-json-object = muss ein Objekt sein
field-json-money = muss ein Objekt wie { $example } sein, mit dem Betrag in der kleinsten Einheit
field-json-array = muss ein Array sein
field-json-string = muss eine Zeichenkette sein
field-json-boolean = muss true oder false sein
field-json-number = muss eine Zahl sein
field-json-integer = muss eine ganze Zahl von { $least } bis { $most } sein
field-file = lässt sich nicht lesen: { $why }
field-time = muss eine Zeit sein wie 2026-11-23T18:00:00Z: { $why }
field-wait = muss in Sekunden angegeben sein, wie 10s, höchstens { $most }s
field-account-id = muss die ID eines Kontos sein
field-order-id = muss eine ID `ord_…` sein
detail-parcel-reference = Diese Bestellnummer gehört nicht zu genau einer deiner bezahlten Bestellungen. Prüfe sie, oder nimm die ID der Bestellung (`ord_…`).
field-product-id = muss eine ID `prd_…` sein
field-creator-id = muss eine ID `usr_…` sein
field-notification-id = muss die ID einer Neuigkeit sein
field-picture-id = muss die ID eines Bildes sein
field-email = muss eine E-Mail-Adresse mit höchstens { $most } Bytes sein
field-email-long = Die E-Mail-Adresse ist zu lang
field-language = muss en, de, fr oder es sein
field-app-secret = muss der Schlüssel der App sein
field-app-code-now = muss aus den sechs Ziffern bestehen, die die App jetzt zeigt. Wenn das stimmt, geht vielleicht die Uhr des Geräts falsch.
field-app-code = muss aus den sechs Ziffern bestehen, die die App zeigt
field-mailed-code = muss aus den sechs Ziffern in der Mail bestehen
field-code-or-passkey = muss da sein, oder `passkey`, aber nicht beides
field-browser-keys = müssen vom Browser stammen
field-origin = muss so aussehen wie https://cora.example, ohne etwas dahinter, und darf nur einmal vorkommen
field-rights-of-site = darf für eine Website nur `buy` sein
field-rights-of-helper = darf für einen Helfer-Link nur `fulfil` sein
field-rights-of-customers = darf neben `customers` kein weiteres Recht enthalten
field-rate-of-customers = muss bei `customers` fehlen, denn dort gilt das Limit einer IP-Adresse
field-local-path = muss ein prozentkodierter Pfad in diesem Shop sein, etwa /orders, mit höchstens { $most } Zeichen
field-ip-address = muss eine einzelne IPv4- oder IPv6-Adresse ohne Port sein
field-site = muss aus einem Creator und einer seiner Websites bestehen
field-rights = muss mindestens ein Recht enthalten
field-currency = muss aus drei Großbuchstaben bestehen
field-same-currency = muss { $currency } sein, wie der Preis
field-price-order = darf nicht kleiner als price_min sein
field-amount-currency = kann nicht in { $currency } sein: Stripe unterstützt das nicht
field-amount-small = muss mindestens { $amount } sein, oder 0: Weniger bucht Stripe nicht ab
field-amount-large = darf höchstens { $amount } sein: Mehr bucht Stripe nicht auf einmal ab
field-amount-uneven = muss ein Vielfaches von { $amount } sein: Kleinere Beträge bucht Stripe nicht ab
field-with-price = zusammen mit dem Preis { $why }
field-price-of-product = hat einen Preis, der sich nicht abbuchen lässt: Er { $why }
field-tag = muss 1 bis 64 Zeichen haben, ohne Steuerzeichen
field-pictures = muss aus den IDs von höchstens { $most } verschiedenen Bildern bestehen
field-own-pictures = passt nicht: Es müssen eigene Bilder sein, die in den letzten 24 Stunden hochgeladen wurden
field-stock-and-items = geht nicht zusammen mit stock
field-stock-or-items = ist nötig, wenn stock fehlt
field-item-product = muss eines deiner Produkte sein, das noch im Shop ist
field-item-currency = muss einen Preis in der Währung des Drops haben
field-item-product-currency = muss einen Preis in { $currency } haben, weil ein Drop nur eine Währung hat
field-item-price-currency = muss { $currency } sein, weil ein Drop nur eine Währung hat
field-item-taken-down = wurde vom Betreiber des Shops gesperrt
field-item-sku = gehört schon zu einem anderen Artikel des Drops, seines Vorabzugangs oder seines Hauptdrops
field-item-limit = muss für alle Artikel eines Produkts gleich sein
field-methods-or-protection = ist nötig, weil andere Zahlungsarten als Karten den Schutz umgehen; sende true, um sie anzubieten, oder false, um nur Karten anzunehmen
field-variant-price = ist nötig, weil die Varianten verschiedene Preise haben; gib jedem Artikel seinen Preis oder lass den des Drops weg
field-item-picture = muss eines der Bilder des Produkts sein
field-items-full = sind zu viele: Ein Drop hat höchstens { $most } Artikel
field-skus-and-items = geht nicht zusammen mit items
field-rates-with-item = enthält Versandkosten, die mit dem Preis von { $sku } einen Betrag ergeben, der sich nicht abbuchen lässt
field-unsold-only = geht nicht zusammen mit items und nicht für eine zeitlich limitierte Edition
detail-duplicate-unsold = Noch steht nicht fest, was unverkauft bleibt. Beende den Drop und warte, bis nichts mehr reserviert ist.
detail-duplicate-nothing = Von diesem Drop ist kein Artikel übrig, der sich verkaufen lässt.
field-items = passt nicht: Es müssen 1 bis { $most } Varianten sein
field-variant = muss eine Variante des Drops sein
field-variant-needed = muss eine Variante des Drops sein, und ist nötig, wenn es mehrere gibt
field-ends-at = muss nach dem Start und in der Zukunft liegen
field-draw-needed = ist für eine Verlosung nötig
field-draw-mode = braucht den Modus draw
field-draw-at = muss nach dem Start liegen, und die Verlosung vor dem Ende
field-main-drop = muss die ID eines Drops sein
field-early-access = lässt sich so nicht einrichten. Ein eigener Drop kann vor dem Verkaufsstart einen Vorabzugang bekommen. Dieser braucht einen Code oder ein Follower-Datum, keine Verlosung und dasselbe Produkt, dasselbe Limit und denselben Schutz. Beide Drops sind zeitlich limitierte Editionen, oder keiner. Er startet vor dem Hauptverkauf und endet mit dessen Start. Ändere Limit, Schutz und Startzeit am Haupt-Drop; nach dem Start des Vorabzugangs lässt sich der Schutz nicht mehr ändern
field-draw-round = muss aus der Runde stammen, die entscheidet
field-round = muss aus den 96 Hexadezimalziffern der Runde { $round } bestehen
field-limit-not-now = lässt sich nicht einführen, während der Drop im Verkauf ist
field-limit-least = muss mindestens { $limit } sein, während der Drop im Verkauf ist
field-later-day = muss nach dem versprochenen Tag liegen
field-day = muss ein Tag sein wie 2027-03-14
field-day-far = liegt zu weit in der Zukunft
field-percent = muss ein Prozentsatz von 0 bis 100 sein, wie 19
field-phone = muss eine Telefonnummer mit 5 bis 20 Ziffern sein
field-country = muss ein Land nach ISO 3166-1 sein, wie DE
field-destination = muss ein Land nach ISO 3166-1 sein, wie DE, oder ZZ für alle anderen
field-destinations = dürfen höchstens { $most } Länder und Regionen sein
field-not-served = muss ein Land sein, in das der Drop verschickt wird
field-country-stays = muss { $country } bleiben, sobald die Zahlung begonnen hat
field-territory-stays = liegt in { $territory }, und das Land muss nach Beginn der Zahlung { $country } bleiben
field-territory-not-served = liegt in { $territory }, wohin der Drop nicht versendet
field-access-code = gehört nicht zu diesem Drop
field-statement = muss von einem Kauf in diesem Drop handeln, der zu spät kam
field-payment-method = muss aus 1 bis { $most } Zeichen von A-Z, a-z, 0-9, _ und - bestehen
field-refund-left = muss zwischen 1 und { $left } liegen: So viel wurde noch nicht erstattet
field-units-left = muss zwischen 1 und { $left } liegen; kostenlose Stücke gehen nur zusammen zurück
field-restock = geht nur bei einer vollen Erstattung, oder mit units
field-tracking-link = muss mit https:// oder http:// beginnen
field-other-account = muss ein anderes Konto sein
field-invitations = darf höchstens { $left } Adressen enthalten: Ein Creator lädt höchstens { $most } Leute ein

## Die Adresse eines Webhooks.

field-url-malformed = ist keine gültige URL
field-url-https = muss mit https:// beginnen
field-url-user = darf weder Benutzer noch Passwort enthalten
field-url-host = nennt den Host nicht in seiner üblichen Form
field-url-private = führt nicht ins öffentliche Internet

## Was ein Browser für einen Passkey gemacht hat.

field-passkey-malformed = hat nicht die Form, die Browser senden
field-passkey-type = wurde für etwas anderes gemacht
field-passkey-challenge = antwortet auf eine andere Frage
field-passkey-origin = wurde auf der Seite einer anderen Website gemacht
field-passkey-site = gehört zu einer anderen Website
field-passkey-touch = wurde ohne Berührung verwendet
field-passkey-check = wurde verwendet, ohne Finger, Gesicht oder PIN zu prüfen
field-passkey-algorithm = hat einen Schlüssel unbekannter Art
field-passkey-signature = hat eine falsche Signatur

## Passwörter, die leicht zu erraten sind, wie zxcvbn es erklärt.

detail-password-easy = Das ist leicht zu erraten.
detail-password-rows = Gerade Reihen von Tasten sind leicht zu erraten.
detail-password-patterns = Kurze Muster auf der Tastatur sind leicht zu erraten.
detail-password-repeats = Wiederholungen wie „aaa“ sind leicht zu erraten.
detail-password-long-repeats = Wiederholungen wie „abcabcabc“ sind kaum schwerer zu erraten als „abc“.
detail-password-top-10 = Das ist eines der zehn häufigsten Passwörter.
detail-password-top-100 = Das ist eines der hundert häufigsten Passwörter.
detail-password-common = Das ist ein sehr häufiges Passwort.
detail-password-similar = Das ähnelt einem häufigen Passwort.
detail-password-sequences = Folgen wie abc oder 6543 sind leicht zu erraten.
detail-password-years = Jahreszahlen aus den letzten Jahren sind leicht zu erraten.
detail-password-word = Ein einzelnes Wort ist leicht zu erraten.
detail-password-dates = Ein Datum ist oft leicht zu erraten.
detail-password-names = Vor- und Nachnamen allein sind leicht zu erraten.
detail-password-common-names = Häufige Vor- und Nachnamen sind leicht zu erraten.

## Bilder, die nicht gehen, wie es node/workers/src/pictures erklärt.

detail-picture-unreadable = Dieses Bild lässt sich nicht lesen.
detail-picture-cut-off = Die Datei ist unvollständig. Lade sie noch einmal hoch.
detail-picture-none = Das ist kein Bild im Format JPEG, PNG oder WebP.
detail-picture-heic = Das ist ein HEIC-Foto. Speichere es als JPEG, oder wähle „Maximale Kompatibilität“ in den Einstellungen der Kamera.
detail-picture-format = Bilder im Format { $format } gehen hier nicht. Speichere es als JPEG, PNG oder WebP.
detail-picture-pixels = Das Bild hat { $width } × { $height } Pixel. Höchstens 16.384 auf jeder Seite und 65 Millionen insgesamt gehen.
detail-picture-too-many-pixels = Das Bild hat zu viele Pixel. Höchstens 16.384 auf jeder Seite und 65 Millionen insgesamt gehen.
detail-picture-deep = Das Bild hat 16 Bit für jede Farbe, das ist zu viel für seine Größe. Speichere es mit 8.
detail-picture-later = Bilder lassen sich gerade nicht umwandeln. Versuch es später noch einmal.
detail-picture-store = Der Speicher für Bilder geht gerade nicht. Versuch es später noch einmal.
detail-picture-disk = Die Festplatte dieses Servers geht gerade nicht. Versuch es später noch einmal.
detail-picture-lost = Dieser Server weiß nicht, wo das Bild ist.

## Readable links

field-link-ids = muss 1 bis { $most } IDs von Creators, Produkten oder Drops enthalten, durch Kommas getrennt
field-handle = muss aus { $least } bis { $most } Buchstaben, Ziffern und Bindestrichen bestehen
field-handle-spelling = darf nur Buchstaben, Ziffern und Bindestriche enthalten, zum Beispiel { $suggestion }
field-handle-not-allowed = lässt sich nur ändern, solange dein Shop freigegeben und öffentlich ist
field-handle-taken = ist nicht verfügbar oder einem anderen zu ähnlich
field-handle-changes = muss einer deiner bisherigen { $most } sein, weil keine Änderung mehr übrig ist

invitations-stopped = Zu viele deiner Einladungen waren unzustellbar oder wurden als Spam markiert, deshalb werden keine mehr gesendet. Entferne alte Adressen aus deiner Liste und bitte den Shop, deine Einladungen wieder freizugeben.
calendar-opens = Verkaufsstart: { $product }
