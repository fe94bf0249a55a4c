### Was Creators ihren Followern oder Käufern schreiben.

## E-Mails

message-mail-to-followers = { $creator } schreibt an alle Follower:
message-mail-to-buyers = { $creator } schreibt zu deiner Bestellung:
message-mail-reason-open-order = Du erhältst diese E-Mail, weil du auf eine Bestellung von { $creator } wartest.
message-mail-reason-buyer = Du erhältst diese E-Mail, weil du bei { $creator } bestellt hast.
message-mail-reason-test = Das ist ein Test. Nur du hast ihn erhalten.
message-mail-subject-test = [Probe] { $subject }
message-mail-subject-unsigned = Eine Nachricht von einem Verkäufer

## Ablehnungen

problem-too_many_messages = Zu viele Nachrichten
message-not-found = Diese Nachricht gibt es nicht.
message-field-drop = muss einer deiner Drops sein
message-field-place = braucht eine Abholzeit
message-field-control = darf außer Zeilenumbrüchen keine Steuerzeichen enthalten
message-test-needs-address = Bestätige zuerst deine E-Mail-Adresse, damit wir dir einen Test schicken können.
message-limit-followers = Du kannst deinen Followern in sieben Tagen { $most }-mal schreiben. Diese Nachricht wurde nicht gesendet.
message-limit-buyers = Du kannst denselben Käufern in 24 Stunden { $most }-mal schreiben. Diese Nachricht wurde nicht gesendet.
message-limit-all = Du kannst in 24 Stunden { $most } Nachrichten schreiben, Tests und gestoppte eingerechnet. Diese wurde nicht gesendet.
message-complaints = Zu viele haben deine Nachrichten als Spam markiert. Bis der Shop die Sperre aufhebt, kannst du nur Käufern schreiben, die auf eine Bestellung warten.

## Neues

inbox-message = Nachricht von <bdi>{ $creator }</bdi>

## Das Studio

message-write-followers = An Follower schreiben
message-write-buyers = An Käufer schreiben
message-to-followers = An deine Follower
message-to-drop = An die Käufer von <bdi>{ $product }</bdi>
message-to-pickup = An Käufer mit dieser Abholzeit: { $time }
message-to-place = An Käufer mit dieser Abholung: <bdi>{ $place }</bdi>, { $time }
message-people =
    { $count ->
        [one] { $count } Person
       *[other] { $count } Personen
    }
message-people-at-least = mindestens { $count } Personen
message-no-followers = Du hast noch keine Follower, denen du schreiben könntest
message-no-buyers = Hier gibt es keine Käufer, denen du schreiben könntest
message-how-without-email = Sie finden sie hier unter „Neues“. Dieser Shop verschickt keine E-Mails.
message-replies = Sie können an { $email } antworten
message-no-replies = Damit dich Antworten erreichen, trage in deinen Verkäuferangaben eine E-Mail-Adresse ein.
message-left-followers =
    { $count ->
        [one] Du kannst ihnen vorerst noch eine Nachricht schicken. Erlaubt sind zwei in sieben Tagen.
       *[other] Du kannst ihnen in sieben Tagen { $count } Nachrichten schicken.
    }
message-next-at = Du hast die Höchstzahl an Nachrichten erreicht. Du kannst ihnen wieder schreiben: { $time }
message-buyers-at-limit = Niemand bekommt in 24 Stunden mehr als sechs Nachrichten von dir. Käufer, die diese nicht bekämen: { $count }.
message-subject = Betreff
message-text = Deine Nachricht
message-text-hint = Die Anrede ergänzen wir.
message-preview = Vorschau
message-test = Test an mich senden
message-tested = Ein Test ist unterwegs an { $email }. Sonst bekommt ihn niemand.
message-send = An { $people } senden
message-delay = Du kannst sie zwei Minuten lang stoppen.
message-list = Deine Nachrichten
message-status-waiting = Geht gleich raus
message-status-sending = Wird gesendet
message-status-sent = Gesendet
message-status-incomplete = Nicht an alle gesendet
message-status-stopped = Gestoppt
message-waiting = Sie geht in { $time } raus. Stoppst du sie vorher, bekommt sie niemand.
message-stopped-in-time = Niemand hat sie bekommen.
message-withdrawn = Sie wurde hier aus „Neues“ entfernt. Schon verschickte E-Mails und Benachrichtigungen lassen sich nicht zurückholen.
message-taken-down = Sie wurde gestoppt, weil deine Seite oder der Drop gesperrt wurde.
message-reported = Sie wurde gestoppt, weil zu viele deine Nachrichten als Spam markiert haben.
message-restored = Der Shop wurde aus einer Sicherung wiederhergestellt. Wir wissen daher nicht, wer sie bekommen hat. Es gehen keine weiteren E-Mails raus.
message-outdated = Der Shop konnte sie nicht binnen drei Tagen an alle schicken. Der Rest wurde nicht mehr gesendet.
message-emails =
    { $count ->
        [one] { $count } E-Mail gesendet
       *[other] { $count } E-Mails gesendet
    }
message-emails-failed = { $count } nicht zustellbar
message-emails-pending = { $count } noch ausstehend
message-left-out = { $count } wegen eines Limits ausgelassen
message-emails-unknown = { $count } unbestätigt
message-stop = Stoppen
message-remove = Aus „Neues“ entfernen
message-no-recall = Schon verschickte E-Mails und Benachrichtigungen lassen sich nicht zurückholen.
message-edit = Kopie bearbeiten
