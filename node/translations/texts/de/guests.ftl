### Buying and following with an email address alone.

## Forms

guest-needs-cookies = Dieser Shop braucht Cookies. Erlaube sie und versuch es noch einmal.
guest-available-again = Bei deinem Versuch war nichts mehr da, jetzt ist es verfügbar. Versuch es noch einmal.
guest-no-email = Dein Konto hat keine E-Mail-Adresse. Gib zuerst auf der Seite deiner Bestellung eine an.
account-code-late = Einige unserer E-Mails verspäten sich gerade. Wenn dein Code nicht ankommt, fordere bitte später einen neuen an.
account-code-wait = Keine neue E-Mail? Nimm den letzten Code, den du bekommen hast. Nach vielen Anfragen gibt es bis zu eine Stunde lang keinen neuen: Fordere ihn dann noch einmal an.
account-code-sent = Gib den 6-stelligen Code ein, den wir an <bdi>{ $email }</bdi> geschickt haben.
account-outbox-open = E-Mails der Demo öffnen
account-outbox-refresh = Neue E-Mails abrufen
account-outbox-none = Noch keine E-Mails
sign-up-password-hint = Mindestens 8 Zeichen
sign-up-guest = Diese E-Mail-Adresse wurde hier schon als Gast verwendet. Gib den Code und noch einmal dein Passwort ein, um zu zeigen, dass sie dir gehört.
sign-up-code-wrong = Dieser Code ist falsch oder abgelaufen. Lass das Feld leer, um einen neuen zu bekommen.

## Following

follow-title = { $creator } folgen
follow-heading = <bdi>{ $creator }</bdi> folgen
follow-lead = Erfahre, wenn neue Drops starten. Du kannst das jederzeit beenden.
follow-submit = Folgen
follow-other-email = Andere E-Mail-Adresse verwenden
follow-done = Du folgst <bdi>{ $creator }</bdi>
follow-done-text = Wir sagen dir Bescheid, wenn neue Drops starten.
follow-suppressed = E-Mails zu Drops sind ausgeschaltet, weil du sie abbestellt oder eine als Spam markiert hast. Melde dich dort wieder an, wo du sie abbestellt hast, oder bitte den Shop, deine Adresse freizugeben. Schalte sie dann in den Einstellungen ein.
follow-confirm = Damit du Neuigkeiten per E-Mail bekommst, öffne den Bestätigungslink in unserer E-Mail an <bdi>{ $email }</bdi>.
follow-continue = Weiter

## The email address of an order

checkout-contact-title = Kontakt
checkout-reduced = Wir haben die Artikel freigegeben, die dein Konto gerade nicht reservieren kann. Deine früheren Bestellungen und Reservierungen in diesem Drop zählen mit.
checkout-other-order = Du hast in diesem Drop noch eine unbezahlte Bestellung. Du kannst sie danach bezahlen.
order-email-title = Gib deine E-Mail-Adresse an
order-email-receipt = Beleg und Updates gehen an <bdi>{ $email }</bdi>.
order-email-missing = Die angegebene E-Mail-Adresse gehört jemand anderem. Gib deine an, um den Beleg zu bekommen.
order-email-change = E-Mail-Adresse korrigieren
order-email-hint = Wenn du schon bezahlt hast, schicken wir den Beleg noch einmal.
order-email-save = E-Mail-Adresse speichern
order-email-back = Zurück
order-email-taken = Diese E-Mail-Adresse gehört zu einem anderen Konto. Um eine bezahlte Bestellung dorthin zu verschieben, korrigiere die Adresse auf der Seite der Bestellung.
order-email-moved = Diese Bestellung hat ihre neue E-Mail-Adresse
order-email-moved-text = Wir schicken den Beleg dorthin, und du kannst die Bestellung darüber öffnen. Die anderen Bestellungen in diesem Browser behalten ihre Adresse.
order-email-not-moved = Diese Bestellung behält ihre E-Mail-Adresse
order-email-over-limit = Mit dieser Bestellung würde das Konto das Limit des Drops überschreiten. Die Bestellung gilt weiter. Du kannst ihr eine andere Adresse geben.
order-email-too-late = Sie wird gerade erstattet oder teilt ein Paket mit einer unbezahlten oder erstatteten Bestellung. Der Verkäufer kann dir helfen.
account-code-replaces = Wenn du ein Passwort gewählt, deine Adresse aber nie bestätigt hast, entfernt der Code dieses Passwort.
order-email-known = Diese E-Mail-Adresse wurde in diesem Shop schon benutzt.
order-not-you = Nicht du?
order-confirm-and-pay = Bestätigen und { $amount } bezahlen
checkout-prove-address = Vielleicht hat jemand anderes deine Adresse eingegeben. Gib den Code ein, den wir dir geschickt haben, dann zählen nur deine eigenen Bestellungen.
sign-in-for-order = Diese Bestellung gehört zu einem Konto. Melde dich an, um sie zu öffnen.
elsewhere-cart = Dieser Warenkorb ist in einem anderen Browser geöffnet
elsewhere-cart-text = Wenn er dir gehört, kannst du stattdessen hier bezahlen. Deine Artikel bleiben bis zur selben Zeit reserviert, und ein Rabattcode kommt mit. Deine Daten gibst du noch einmal ein.
elsewhere-go-back = Wenn du bestellt hast, geh zurück zu dem Browser oder der App, wo du angefangen hast.
elsewhere-paying = Diese Bestellung wird gerade in einem anderen Browser bezahlt
elsewhere-paid = Diese Bestellung ist schon abgeschlossen
elsewhere-paid-text = Wenn sie dir gehört, öffne sie über deinen Beleg oder melde dich mit der E-Mail-Adresse an, an die der Beleg ging.
elsewhere-released = Diese Reservierung ist beendet
elsewhere-released-text = Die Artikel sind nicht mehr reserviert. Die Seite des Drops zeigt, was noch da ist.
elsewhere-account = Diese Bestellung gehört zu einem anderen Konto
elsewhere-account-text = Wenn sie dir gehört, melde dich mit der E-Mail-Adresse an, die du dafür benutzt hast.
elsewhere-unknown = Dieser Link führt zu keiner Bestellung
elsewhere-unknown-text = Prüfe, ob der Link vollständig ist, oder öffne die Bestellung über ihren Beleg.
elsewhere-sale = Wenn jemand anderes „{ $name }“ reserviert hat und nicht rechtzeitig bezahlt, kannst du es über diesen Link wieder kaufen.
elsewhere-bring-here = Hier weitermachen
order-email-of-other = Diese E-Mail-Adresse gehört zu einem anderen Konto. Nimm eine andere.

## Confirming

confirm-lead-guest = Deine E-Mail-Adresse wurde am { $date } in diesem Shop angegeben. Bestätige nur, wenn du das warst.
confirm-lead-order = Wenn du das bestellt hast, bestätige bitte deine E-Mail-Adresse.
confirm-disowned-guest = Wir haben deine E-Mail-Adresse aus diesem Konto entfernt. Du bekommst dazu keine E-Mails mehr.
confirm-view-order = Bestellung ansehen
confirm-view-drops = Drops ansehen
confirm-follow-done = Wir sagen dir Bescheid, wenn { $creator } einen Drop startet.
mail-guest-confirm = Bestätige deine E-Mail-Adresse mit dem Button unten. Du brauchst kein Passwort: Auf jedem Gerät kannst du dich mit einem Code per E-Mail anmelden.
mail-guest-button = Bestätigen und Bestellung ansehen
mail-guest-reason = Diese E-Mail-Adresse wurde bei einer Bestellung angegeben. Warst du das nicht? Klick auf den Button und wähle „{ confirm-not-me }“.
mail-follow-subject = Bestätige deine E-Mail-Adresse, um { $creator } zu folgen
mail-follow-text = Nach der Bestätigung schreiben wir dir, wenn ein Drop von { $creator } startet. Der Link gilt 7 Tage.
mail-follow-reason = Diese E-Mail-Adresse wurde angegeben, um { $creator } zu folgen. Warst du das nicht? Dann kannst du diese Mail ignorieren.

## Errors of the API

detail-guest = Als Gast geht das nicht. Melde dich zuerst mit einem Code per E-Mail an.
detail-email-of-guest = Diese E-Mail-Adresse wurde hier schon als Gast verwendet. Melde dich mit einem Code per E-Mail an und wähle dann ein Passwort.
detail-email-confirmed = Deine E-Mail-Adresse ist schon bestätigt. Du kannst sie in den Einstellungen ändern.
detail-too-many-corrections = Diese E-Mail-Adresse wurde zu oft korrigiert. Bitte melde dich bei uns.
detail-too-many-guests = Aus deinem Netzwerk kommen gerade zu viele neue Kunden. Warte kurz und versuch es noch einmal.
detail-key-short = Dieser Idempotency-Key schützt eine Sitzung und braucht deshalb mindestens { $least } zufällige Zeichen.
