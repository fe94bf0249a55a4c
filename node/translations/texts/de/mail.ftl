### Mails und Benachrichtigungen.

mail-greeting = Hallo { $name }!
mail-greeting-unknown = Hallo!
mail-label = { $label }:
mail-settings = E-Mail-Einstellungen
mail-leave = Abbestellen
mail-list-draws = Verlosungen bei { $shop }
mail-via = { $creator } über { $shop }
mail-seller-on = Verkauft bei { $shop }

## Was ein Konto öffnet oder öffnen könnte

mail-verify-subject = Bestätige deine E-Mail-Adresse
mail-verify-text = Bitte bestätige deine E-Mail-Adresse, damit du keine Belege, Angebote der Warteliste und neuen Drops verpasst. Der Link gilt 7 Tage.
mail-verify-button = E-Mail-Adresse bestätigen
mail-verify-reason = Du erhältst diese E-Mail, weil mit dieser Adresse ein Konto erstellt wurde. Warst du das nicht? Öffne den Link und wähle „{ confirm-not-me }“, um die andere Person auszusperren.
mail-reset-subject = Setze dein Passwort zurück
mail-reset-text = Über diesen Link kannst du ein neues Passwort wählen. Er funktioniert einmal und gilt eine Stunde.
mail-reset-button = Passwort zurücksetzen
mail-reset-reason = Du hast kein neues Passwort angefordert? Dann kannst du diese E-Mail ignorieren. Dein Passwort bleibt unverändert.
mail-lost-subject = Zwei-Faktor-Authentifizierung ausschalten
mail-lost-text = Kein Zugriff mehr auf deinen zweiten Faktor? Nach diesem Link reicht wieder dein Passwort. Deine Authenticator-App wird entfernt, deine Passkeys bleiben. Der Link gilt eine Stunde.
mail-lost-button = Jetzt ausschalten
mail-lost-reason = Diese E-Mail wurde mit deinem Passwort angefordert. Warst du das nicht? Dann öffne den Link nicht und ändere dein Passwort.
mail-code-subject = { $code } ist dein Anmeldecode
mail-code-text = Gib diesen Code auf der Seite ein, auf der du ihn angefordert hast. Er gilt 10 Minuten.
mail-code-unconfirmed = Deine E-Mail-Adresse ist noch nicht bestätigt, das Konto könnte also jemand anderes erstellt haben. Auf einem Gerät, auf dem du nicht angemeldet bist, entfernt der Code Passwort, Passkeys und API-Schlüssel und meldet alle anderen Geräte ab. Ein neues Passwort kannst du in den Einstellungen festlegen.
mail-code-reason = Du hast keinen Code angefordert? Dann kannst du diese E-Mail ignorieren. Gib den Code nie weiter.
mail-methods-subject = Deine Anmeldemethoden wurden geändert
mail-methods-text = Das sind deine aktuellen Anmeldemethoden. Warst du das nicht? Dann ändere dein Passwort und entferne fremde Passkeys.
# As in English
mail-methods-passkeys = Passkeys
mail-methods-none = keine
mail-methods-app = Authenticator-App
mail-methods-yes = ja
mail-methods-no = nein
mail-methods-step = Zwei-Faktor-Authentifizierung
mail-methods-on = an
mail-methods-off = aus
mail-methods-button = Anmeldemethoden prüfen
mail-methods-reason = Wir senden diese E-Mail zum Schutz deines Kontos.
mail-new-address-subject = Bestätige deine neue E-Mail-Adresse
mail-new-address-text = Bestätige, dass du diese E-Mail-Adresse für dein Konto verwenden möchtest. Der Link gilt eine Stunde.
mail-new-address-button = Diese Adresse verwenden
mail-new-address-reason = Jemand hat diese Adresse als neue E-Mail-Adresse eines Kontos angegeben. Warst du das nicht? Dann kannst du diese E-Mail ignorieren.
mail-former-address-subject = Deine E-Mail-Adresse wurde geändert
mail-former-address-text = Deine neue Adresse ist { $address }. Warst du das, musst du nichts tun: Diese hier funktioniert noch bis zum { $date }.
mail-former-address-undo = Warst du das nicht? Der Link stellt diese Adresse wieder her, meldet alle Geräte ab und lässt dich ein neues Passwort wählen.
mail-former-address-button = Das war ich nicht
mail-former-address-reason = Du erhältst diese E-Mail, weil das die Adresse deines Kontos war.

## Bestellungen

mail-offer-subject = Du bist dran: { $product }
mail-offer-text =
    { $count ->
        [one] { $product } ist bis { $time } für dich reserviert.
       *[other] { $count } Stück { $product } sind bis { $time } für dich reserviert.
    }
mail-offer-next = Danach ist die nächste Person auf der Warteliste dran.
mail-offer-items = Diese Artikel sind bis { $time } für dich reserviert.
mail-offer-minutes =
    { $count ->
        [one] Ab dem Versand dieser E-Mail bleibt dir etwa { $count } Minute.
       *[other] Ab dem Versand dieser E-Mail bleiben dir { $count } Minuten.
    } Danach ist die nächste Person auf der Warteliste dran.
mail-offer-button = Zur Kasse
mail-offer-reason = Du erhältst diese E-Mail, weil du auf der Warteliste stehst.
mail-room-price = Seit deinem Beitritt ist ein Preis gestiegen. Prüfe ihn, bevor du bezahlst.
mail-room-reason = Du erhältst diese E-Mail, weil du dem Warteraum beigetreten bist.
mail-order-button = Bestellung ansehen
mail-order-reason = Du erhältst diese E-Mail, weil du in diesem Shop bestellt hast.
mail-receipt-subject = Dein Beleg: { $product } (Bestellung { $reference })
mail-receipt-text = Danke für deine Bestellung vom { $date }.
mail-receipt-parcel = Wir schreiben dir, sobald sie verschickt ist.
mail-thanks = Danke.
mail-thanks-name = Danke, { $name }.
mail-receipt-subtotal = Artikel
mail-receipt-postage = Versand
mail-receipt-joins = Versand zusammen mit Bestellung
mail-receipt-ships-by = Versand bis
mail-receipt-address = Lieferadresse
mail-receipt-collector = Name für die Abholung
mail-receipt-total = Gesamt
mail-receipt-seller = Verkauft von
mail-receipt-number = Belegnummer
mail-receipt-order = Bestellung
mail-shipped-subject = Verschickt: { $product } (Bestellung { $reference })
mail-shipped-text = Deine Bestellung ist unterwegs.
mail-shipped-track = Sendung bei { $carrier } verfolgen
mail-shipped-no-number = Keine Sendungsnummer
mail-refund-subject = Deine Erstattung: { $product } (Bestellung { $reference })
mail-refund-text = Wir haben die Erstattung über deine ursprüngliche Zahlungsart veranlasst. Es kann ein paar Tage dauern, bis sie auf deinem Konto erscheint.
mail-refund-pending = Eine Erstattung von { $amount } ist auf dem Weg zu dir. Mit { $method } kann das etwa eine Woche dauern.
mail-refund-cancelled = Eine Erstattung von { $amount } für diese Bestellung wurde storniert und kommt nicht bei dir an. Wenn du sie erwartest, wende dich bitte an den Verkäufer.
mail-refund-by-bank = Deine Bank hat dir dein Geld zurückgegeben. Damit ist diese Bestellung beendet.
mail-refund-paid = Bezahlt
mail-refund-refunded = Erstattet
mail-refund-now = Diese Erstattung
mail-refund-total = Insgesamt erstattet
mail-cancelled-drop = Dieser Drop wurde abgesagt. Deine Bestellung ist damit storniert.
mail-delay-subject = Deine Bestellung wird später versendet: { $product } (Bestellung { $reference })
mail-delay-text = Deine Bestellung soll jetzt bis zum { $date } versendet werden. Als Grund wurde angegeben:
mail-delay-pickup-subject = Eine Verspätung kann deine Abholung betreffen: { $product } (Bestellung { $reference })
mail-delay-pickup-text = Du holst deine Bestellung ab. Dieser Drop soll jetzt bis zum { $date } versendet werden. Als Grund wurde angegeben:
mail-delay-pickup-early = Zu deiner Abholzeit ist deine Bestellung vielleicht noch nicht fertig. Frag nach, bevor du hingehst.
mail-delay-next = Wenn du nicht warten möchtest, wende dich über die Seite deiner Bestellung an den Verkäufer.
mail-delay-withdraw = Wenn du nicht warten möchtest, kannst du den Kauf auf der Seite deiner Bestellung widerrufen.
mail-cancelled-subject = Storniert: { $product } (Bestellung { $reference })
mail-cancelled-text = Der Anbieter hat diese kostenlose Bestellung storniert.

## Einladungen eines Creators

mail-invitation-subject = Möchtest du von neuen Drops von { $creator } erfahren?
mail-invitation-text = { $creator } verkauft jetzt limitierte Drops in diesem Shop und lädt dich ein, bei jedem Start eine E-Mail zu bekommen.
mail-invitation-silence = Wenn du nicht antwortest, bekommst du keine weiteren E-Mails.
mail-invitation-button = Einladung ansehen
mail-invitation-reason = Du erhältst diese E-Mail nur einmal, weil { $creator } deine Adresse hat.

## Neuigkeiten von Drops: Titel von Mails und Benachrichtigungen, und was in den Mails steht

news-soon = { $product } startet bald
news-room = Der Warteraum für { $product } ist offen
mail-room-open = Du musst nicht schnell sein. Tritt dem Warteraum irgendwann vor dem Start bei. Wer darin ist, kommt zuerst dran, in zufälliger Reihenfolge.
mail-room-later = Du musst nicht schnell sein. Der Warteraum öffnet am { $time }. Wer darin ist, kommt zuerst dran, in zufälliger Reihenfolge.
news-live = { $product } ist im Verkauf
news-with-more = { $news } – und mehr von { $creator }
news-early = Der Vorabzugang zu { $product } läuft
mail-soon-items = { $product } von { $creator } startet am { $time }.
mail-live-items = { $product } von { $creator } ist jetzt im Verkauf.
mail-early-items = Der Vorabzugang zu { $product } von { $creator } läuft.
mail-items-from =
    { $count ->
        [one] Die Preise beginnen bei { $price }.
       *[other] { $count } Produkte, ab { $price }.
    }
mail-items-each = { $count } Produkte für je { $price }.
mail-soon-text = { $product } von { $creator } startet am { $time }. Der Preis: { $price }.
mail-live-text = Du kannst { $product } von { $creator } jetzt für { $price } kaufen.
mail-early-text = Der Vorabzugang zu { $product } von { $creator } läuft. Der Preis: { $price }.
mail-early-who = Auf der Seite des Drops siehst du, ob du Zugang hast.
mail-enter-subject = Die Verlosung von { $product } läuft
mail-enter-text = { $creator } verlost { $product }. Du kannst bis { $time } teilnehmen.
mail-enter-price = Wenn du gewinnst, kannst du für { $price } kaufen.
mail-head-live = Jetzt erhältlich
mail-head-early = Der Vorabzugang läuft
mail-head-room = Der Warteraum ist offen
mail-head-draw = Die Verlosung läuft
mail-head-join = Mach mit bis { $time }
mail-news-button = Drop ansehen
mail-news-button-all = Alle Drops ansehen
mail-news-reason = Du erhältst diese E-Mail, weil du { $creator } folgst.
mail-news-others = Zur selben Zeit gibt es von { $creator } unter anderem: { $products }

## Wie eine Verlosung läuft

mail-closed-subject = Teilnahme beendet: { $product }
mail-closed-text =
    { $entries ->
        [one] { $entries } Teilnahme
       *[other] { $entries } Teilnahmen
    } für { $units } Stück { $product }. Verlost wird am { $time }, mit Runde { $round } einer öffentlichen Zufallsquelle.
mail-closed-root = Fingerabdruck der Teilnahmeliste: { $root }
mail-closed-keep = Heb diese E-Mail auf. Mit ihr kannst du prüfen, ob die Liste noch dieselbe ist.
mail-no-draw-subject = { $product } wird nicht verlost
mail-no-draw-text =
    { $product } von { $creator } wird nicht verlost: { $why ->
        [late] Die Liste der Teilnahmen stand nicht rechtzeitig fest
        [silent] Die öffentliche Zufallszahl, die entscheidet, ist nicht gekommen
        [cancelled] Der Drop wurde abgesagt
       *[ended] Der Drop wurde beendet
    }. Du zahlst nichts.
mail-draw-reason = Du erhältst diese E-Mail, weil du an der Verlosung teilnimmst.

## Benachrichtigungen auf Handys und Computern

push-left = noch { $count } · { $price }
push-on-sale = Jetzt zu haben · { $price }
push-enter = Verlosung von { $product }: jetzt teilnehmen
push-price-from = ab { $price }
push-until = bis { $time } · { $price }
push-join-until = Beitreten bis { $time } · { $price }
push-reserved = Für dich reserviert bis { $time }
push-confirmed = Deine Bestellung ist bestätigt.
inbox-room-turn = Du bist dran: <b dir="auto">{ $product }</b>
push-sold-out = { $product } ist ausverkauft
push-sold-out-text = Du kannst dich auf die Warteliste setzen.

detail-no-bounce-secret = Dieser Shop nimmt keine Webhooks seines Mailservers an: mail.bounce_secret_file ist nicht gesetzt.
detail-bad-bounce-secret = Sende das Passwort aus mail.bounce_secret_file per HTTP-Basic-Authentifizierung.
detail-bounce-format = Der Inhalt ist kein Webhook von Postmark, SendGrid oder Amazon SES.

## Wenn ein Platz, eine Reservierung oder eine Abholung endet oder sich ändert

mail-place-reason = Du erhältst diese E-Mail, weil du auf diesen Drop gewartet hast.
mail-place-cancelled-subject = Abgesagt: { $product }
mail-place-cancelled-text = { $product } wurde abgesagt. Damit entfällt auch dein Platz.
mail-place-ended-subject = Beendet: { $product }
mail-place-ended-text = { $product } ist beendet. Damit entfällt auch dein Platz.
mail-place-moved-back-subject = Dein Platz auf der Warteliste hat sich geändert: { $product }
mail-place-moved-back-text = Bei { $product } wurden Reservierungen aus deinem Netzwerk oder mit deiner Mail-Domain nicht bezahlt, deshalb sind andere jetzt vor dir dran. Es müssen nicht deine gewesen sein. Du bleibst auf der Warteliste, und die Seite des Drops zeigt, wo du stehst.
mail-place-released-subject = Du wartest nicht mehr auf weitere Stücke: { $product }
mail-place-released-text = Ein Artikel, der bei { $product } für dich reserviert war, ist unbezahlt zurückgegangen. Damit wartest du auch nicht mehr auf weitere Stücke davon. Wenn du ihn noch möchtest, wähle ihn auf der Seite des Drops erneut.
mail-place-closed-subject = Warteliste geschlossen: { $product }
mail-place-closed-text = Bei { $product } wurde die Warteliste eines Artikels geschlossen, auf den du gewartet hast. Wird er wieder frei, bekommt ihn, wer zuerst bestellt.
mail-place-lost-subject = Leider vergriffen: { $product }
mail-place-lost-text = Worauf du bei { $product } noch gewartet hast, ist vergriffen. Falls vor dem Ende des Drops etwas nachkommt, gilt dein Platz weiter.
mail-place-moved-subject = Neuer Termin: { $product }
mail-place-moved-text = Der Start von { $product } wurde verlegt. Neuer Termin: { $time }. Du behältst deinen Platz.
mail-place-suspended-subject = Verkauf gestoppt: { $product }
mail-place-suspended-text = Der Shop hat den Verkauf von { $product } gestoppt. Falls er weitergeht, behältst du deinen Platz.
mail-hold-expired-subject = Reservierung abgelaufen: { $product }
mail-hold-expired-text = Deine Reservierung von { $product } ist abgelaufen, bevor die Bestellung abgeschlossen war.
mail-hold-cancelled-subject = Reservierung storniert: { $product }
mail-hold-cancelled-text = Deine Reservierung von { $product } wurde vom Verkäufer oder vom Shop storniert.
mail-hold-drop-cancelled-text = Der Drop wurde abgesagt. Damit entfällt auch deine Reservierung von { $product }.
mail-pickup-changed-subject = Abholzeit geändert: { $product } (Bestellung { $reference })
mail-pickup-removed-text = Die Abholzeit, die du für { $product } gewählt hast, wird nicht mehr angeboten: { $time }.
mail-pickup-removed-next = Deine Bestellung bleibt bestehen. Bitte vereinbare mit dem Verkäufer eine andere Zeit.
mail-pickup-moved-text = Der Verkäufer hat deine Abholzeit für { $product } geändert. Sie ist jetzt: { $time }.
mail-pickup-moved-next = Wenn dir das nicht passt, sieh in deiner Bestellung nach anderen Zeiten oder wende dich an den Verkäufer.
mail-pickup-soon-subject = Erinnerung an die Abholung: { $product } (Bestellung { $reference })
mail-pickup-soon-text = Zu dieser Zeit kannst du { $product } abholen: { $time }.
inbox-place-cancelled = <b dir="auto">{ $product }</b> wurde abgesagt; dein Platz entfällt
inbox-place-ended = <b dir="auto">{ $product }</b> ist beendet; dein Platz entfällt
inbox-place-draw-called-off = <b dir="auto">{ $product }</b> wird nicht verlost
inbox-place-moved = <b dir="auto">{ $product }</b> hat einen neuen Termin; du behältst deinen Platz
inbox-place-suspended = Der Shop hat den Verkauf von <b dir="auto">{ $product }</b> gestoppt
inbox-place-moved-back = Bei <b dir="auto">{ $product }</b> sind andere jetzt vor dir dran, wegen unbezahlter Reservierungen aus deinem Netzwerk oder mit deiner Mail-Domain
inbox-place-released = Ein Artikel bei <b dir="auto">{ $product }</b> ist unbezahlt zurückgegangen, deshalb wartest du nicht mehr auf weitere Stücke davon
inbox-place-closed = Bei <b dir="auto">{ $product }</b> wurde eine Warteliste geschlossen, auf der du warst
inbox-place-lost = Worauf du bei <b dir="auto">{ $product }</b> gewartet hast, ist vergriffen
inbox-pickup-removed = Deine Abholzeit für <b dir="auto">{ $product }</b> wird nicht mehr angeboten
inbox-pickup-moved = Deine Abholzeit für <b dir="auto">{ $product }</b> hat sich geändert
inbox-pickup-soon = Deine Abholung von <b dir="auto">{ $product }</b> steht bevor

## The page behind the link in a mail about a place or an offer

mail-link-checkout = Um in diesem Browser zur Kasse zu gehen, gib die Adresse ein, an die unsere E-Mail ging. Wir schicken dir einen Code.
mail-link-continue = Um in diesem Browser weiterzumachen, gib die Adresse ein, an die unsere E-Mail ging. Wir schicken dir einen Code.
mail-link-order = Für alle Details oder eine Änderung gib die Adresse ein, an die unsere E-Mail ging. Wir schicken dir einen Code.
mail-link-drop = { $drop } ansehen
