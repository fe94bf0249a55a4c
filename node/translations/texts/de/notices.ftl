### Abuse reports and withdrawal notices.

## Shared by both forms

# As in English
notice-name = Name
notice-name-error = Gib deinen Namen ein, höchstens 100 Zeichen.
notice-email = E-Mail-Adresse
notice-email-error = Gib eine E-Mail-Adresse ein, z. B. name@example.com.
notice-received = Eingegangen
notice-check-fields = Es wurde noch nichts gesendet. Prüfe die markierten Felder.
notice-back-to-shop = Zurück zum Shop

## Abuse reports

report-product = Dieses Produkt melden
report-creator = Diesen Creator melden
report-title = Inhalt melden
report-lead = Melde uns ein Produkt oder einen Creator, wenn du einen Verstoß gegen das Gesetz oder die Bedingungen des Shops vermutest.
report-url = URL der Seite
report-url-error = Gib die URL der Seite ein, höchstens 500 Zeichen.
report-category = Art des Problems
report-category-choose = Bitte auswählen
report-category-error = Wähle die Art des Problems.
report-category-intellectual-property = Fälschung, Marken- oder Urheberrecht
report-category-fraud = Betrug oder falsche Identität
report-category-unsafe-product = Gefährliches oder verbotenes Produkt
report-category-child-abuse = Darstellung sexuellen Kindesmissbrauchs
report-category-other = Etwas anderes
report-explanation = Begründung
report-explanation-hint = Beschreibe das Problem und, wenn möglich, welches Gesetz oder Recht verletzt wird.
report-explanation-error = Beschreibe das Problem als reinen Text, höchstens 3.000 Zeichen.
report-name-hint = Wenn du Darstellungen sexuellen Kindesmissbrauchs meldest, sind Name und E-Mail-Adresse freiwillig.
report-good-faith = Ich bin in gutem Glauben davon überzeugt, dass meine Angaben richtig und vollständig sind.
report-good-faith-error = Bestätige diese Erklärung, um die Meldung zu senden.
report-submit = Meldung senden
report-privacy = Deine Meldung geht an den Betreiber des Shops, nicht an den Creator. Wenn jemand in akuter Gefahr ist, ruf die Polizei.
report-received-title = Meldung eingegangen
report-received-mail = Danke. Du bekommst jetzt eine Bestätigung per E-Mail und nach der Prüfung die Entscheidung.
report-received-no-mail = Danke. Bewahre die Meldungsnummer auf, falls du nach der Entscheidung fragen möchtest.
report-number = Meldungsnummer

## Mails to reporters

mail-report-received-subject = Deine Meldung ist eingegangen
mail-report-received-text = Danke für deine Meldung. Der Betreiber des Shops prüft sie, und wir teilen dir die Entscheidung per E-Mail mit.
mail-report-decided-subject = Entscheidung über deine Meldung
mail-report-taken-down = Wir haben deine Meldung geprüft und den Inhalt gesperrt. Der Grund:
mail-report-dismissed = Wir haben deine Meldung geprüft und ergreifen keine Maßnahmen. Der Grund:
mail-report-by-operator = Diese Entscheidung hat der Betreiber des Shops getroffen. Eine Meldung allein entfernt nie einen Inhalt.
mail-report-redress = Wenn du nicht einverstanden bist, wende dich innerhalb von sechs Monaten mit der Meldungsnummer an den Shop. Du kannst dich auch an ein Gericht oder, in der EU, an eine zertifizierte außergerichtliche Streitbeilegungsstelle wenden (Artikel 21 des Gesetzes über digitale Dienste).
mail-report-subject-id = ID des Inhalts
mail-report-reason = Du bekommst diese Mail, weil deine Adresse in einer Meldung an diesen Shop angegeben wurde. Wenn du das nicht warst, kannst du sie ignorieren.

## Reports for operators

ops-report-reason-error = Gib einen Grund ein, höchstens 2.000 Zeichen.
ops-report-subject-error = Gib die ID eines vorhandenen Drops, Produkts oder Creators ein.
ops-report-ground-error = Wähle die Grundlage der Sperrung.

## Withdrawal

# The wording of this link and of the button is prescribed: Directive 2011/83/EU, article 11a; in Germany § 356a BGB.
withdrawal-link = Vertrag widerrufen
withdrawal-confirm = Widerruf bestätigen
withdrawal-title = Vertrag widerrufen
withdrawal-lead = Du musst dich nicht anmelden und keinen Grund angeben.
withdrawal-order = Bestellnummer
withdrawal-order-hint = Sie steht auf Bestätigung und Beleg und sieht aus wie K7M2-9QXD.
withdrawal-order-error = Gib die Bestellnummer von deinem Beleg ein, zum Beispiel K7M2-9QXD.
withdrawal-item = Artikel
withdrawal-statement-label = Erklärung
withdrawal-statement = Hiermit widerrufe ich den Vertrag über diese Bestellung.
withdrawal-mail-note = Die Eingangsbestätigung senden wir an die E-Mail-Adresse des Kontos, mit dem bestellt wurde.
withdrawal-sent-title = Widerruf gesendet
withdrawal-sent-mail = Wenn diese Nummer zu einem Kauf gehört, informieren wir den Verkäufer und senden eine Eingangsbestätigung an die E-Mail-Adresse des Käuferkontos. Kommt keine an, prüfe Nummer und E-Mail-Adresse und sende das Formular noch einmal.
withdrawal-sent-no-mail = Wenn diese Nummer zu einem Kauf gehört, sieht der Verkäufer jetzt deinen Widerruf. Speichere oder drucke diese Seite als Nachweis.
withdrawal-sent-check = Prüfe die Bestellnummer: Ob es sie gibt, können wir dir hier nicht sagen. Auf der Seite deiner Bestellung siehst du, ob der Widerruf eingegangen ist.
withdrawal-sent-again = Hast du dieselben Artikel schon widerrufen, zählt der erste Widerruf, und er wird nicht erneut bestätigt.
withdrawal-view-order = Bestellung ansehen
withdrawal-view = Widerruf ansehen
withdrawal-notice = Widerruf
withdrawal-received-on = Widerruf eingegangen am { $date }.
withdrawal-none = Für diese Bestellung liegt kein Widerruf vor.
withdrawal-revoke-lead = Stammt der Widerruf nicht von dir, oder möchtest du die Bestellung behalten? Du kannst ihn zurücknehmen, bis der Verkäufer die Bestellung erstattet.
withdrawal-revoke = Widerruf zurücknehmen

## Mails about withdrawals

mail-withdrawal-subject = Dein Widerruf ist eingegangen: { $product }
mail-withdrawal-text = Hiermit bestätigen wir den Eingang des folgenden Widerrufs. Um die Erstattung und eine etwaige Rücksendung kümmert sich der Verkäufer.
mail-withdrawal-not-you = Wenn er nicht von dir stammt, öffne den Widerruf und nimm ihn zurück.
mail-withdrawal-reason = Du bekommst diese Mail, weil eine deiner Bestellungen widerrufen wurde.
mail-unmatched-subject = Dein Widerruf passt zu keiner Bestellung
mail-unmatched-text = Wir haben einen Widerruf mit deiner E-Mail-Adresse erhalten, aber seine Bestellnummer gehört zu keinem Kauf. Kein Verkäufer wurde informiert.
mail-unmatched-next = Um zu widerrufen, öffne die Bestellung und wähle „{ withdrawal-link }“.
mail-unmatched-button = Deine Bestellungen ansehen
mail-unmatched-reason = Wenn der Widerruf nicht von dir ist, kannst du diese Mail ignorieren. Deine Bestellungen bleiben unverändert.
mail-withdrawn-subject = Eine Bestellung wurde widerrufen: { $product }
mail-withdrawn-text = Für eine Bestellung bei dir ist der folgende Widerruf eingegangen. Die Bestellung ist markiert, wird aber nicht automatisch erstattet.
mail-withdrawn-next = Wenn ein Widerrufsrecht besteht, versende die Bestellung nicht oder kläre die Rücksendung, und erstatte sie. Nach EU-Recht hast du für die Erstattung in der Regel 14 Tage Zeit.
mail-withdrawn-next-items = Wenn ein Widerrufsrecht besteht, lass diese Artikel aus dem Paket oder kläre die Rücksendung, und erstatte sie. Der Rest der Bestellung bleibt bestehen. Nach EU-Recht hast du für die Erstattung in der Regel 14 Tage Zeit.
mail-withdrawn-reason = Du bekommst diese Mail, weil du in diesem Shop verkaufst.
mail-withdrawal-studio = Bestellung öffnen
mail-revoked-subject = Ein Widerruf wurde zurückgenommen: { $product }
mail-revoked-text = Der Käufer hat den Widerruf zurückgenommen und möchte diese Bestellung behalten.

## Errors of the API

field-report-required = ist erforderlich, außer bei Meldungen von Darstellungen sexuellen Kindesmissbrauchs
field-report-good-faith = muss true sein, um zu bestätigen, dass die Meldung in gutem Glauben erfolgt
field-report-subject = muss die ID eines vorhandenen Drops, Produkts oder Creators sein
field-report-ground = ist für eine Sperrung erforderlich
field-report-takedown-only = gilt nur für eine Sperrung
field-order-number = muss eine Bestellnummer wie K7M2-9QXD sein oder eine ID, die mit `ord_` beginnt
detail-no-report = Diese Meldung gibt es nicht.
detail-report-quota = Von deinem Netzwerk oder deiner E-Mail-Adresse kamen heute zu viele Meldungen. Versuch es morgen noch einmal, oder wende dich direkt an den Shop.
detail-reports-full = Zu viele Meldungen warten auf ihre Prüfung. Versuch es später noch einmal, oder wende dich direkt an den Shop.
detail-report-taken-down = Diese Meldung hat zu einer Sperrung geführt und kann nicht abgelehnt werden. Um die Sperrung aufzuheben, stelle den Inhalt wieder her.
detail-no-withdrawal = Für diese Bestellung liegt kein Widerruf vor.
detail-withdrawal-too-late = Der Widerruf lässt sich nicht mehr zurücknehmen: Die Bestellung wird erstattet oder ist beendet.
