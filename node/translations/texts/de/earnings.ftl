## Earnings of a month, and the balance

earnings-title = Einnahmen
earnings-balance-in = Guthaben in { $currency }
earnings-earned = Insgesamt eingenommen
earnings-paid-out = Ausgezahlt
earnings-pending-refunds = Laufende Erstattungen
earnings-open-disputes = Offene Anfechtungen, höchstens
earnings-available = Zur Auszahlung verfügbar
earnings-negative = Ein negatives Guthaben wird mit künftigen Einnahmen verrechnet.
earnings-test-currency = { $currency } (Testgeld)
earnings-test-money = Testgeld
earnings-assumed-mode = Bestellungen aus der Zeit, bevor der Shop echte Zahlungen und Tests unterschied: { $count }. Ihre Beträge können beides enthalten.
earnings-month = Monat
earnings-show = Anzeigen
earnings-none = Keine Verkäufe oder Erstattungen in diesem Monat.
earnings-orders = Bezahlte Bestellungen
earnings-paid = Von Käufern bezahlt
earnings-shipping = Versand ohne Steuern
earnings-refunds = Erstattungen
earnings-disputes = Rückbuchungen
earnings-fee = Shop-Gebühr
earnings-net = Einnahmen nach Abzügen
earnings-tax = Enthaltene Steuer
earnings-paid-directly = Direkt gezahlt, nicht vom Shop
earnings-stripe-fees = Gebühren und Auszahlungen von Stripe oder einer Kasse außerhalb des Shops stehen nicht hier.
earnings-period = Zeitraum
earnings-year = Jahr
earnings-quarter-of = { $quarter }. Quartal { $year }
earnings-final = Abgeschlossen
earnings-so-far = Bisher
earnings-zone = Ortszeit { $city }
earnings-none-in-period = Keine Verkäufe oder Erstattungen in diesem Zeitraum.
earnings-downloads = Für die Buchhaltung
earnings-journal = Buchungsjournal
earnings-journal-note = Jede Zahlung und Erstattung
earnings-journal-pending = Journal und Steuerübersicht erscheinen, sobald das Update des Shops abgeschlossen ist.
earnings-before-closing = Lade für deine Steuerunterlagen auch <a href="/studio/earnings">dein Buchungsjournal</a> für jedes Jahr herunter.
earnings-totals = Summen
earnings-orders-note = Mit heutigem Stand
earnings-receipts = Belege und Gutschriften
earnings-receipts-note = Bewahre eine Kopie auf. Die Adressen der Käufer werden gelöscht, meist 90 Tage nach der Lieferung.
earnings-receipts-save = Herunterladen
taxes-title = Steuerübersicht
taxes-place = Ort und Satz
taxes-net = Netto
taxes-tax = Steuer
taxes-total = Summe
taxes-rate = { $rate } %
taxes-no-parcel = Abholung oder ohne Paket
taxes-other-places = Andere Orte
taxes-note = Einschließlich Versand. Eine Erstattung zählt an dem Tag, an dem sie abgeschlossen wird.
earnings-mail-subject = Eine Auszahlung an dich wurde erfasst
earnings-mail-text = Der Betreiber des Shops hat eine Überweisung an dich erfasst. Wenn sie nicht in einigen Tagen ankommt, wende dich an ihn.
earnings-mail-amount = Betrag
earnings-mail-amount-test = Betrag (Testgeld)
earnings-mail-reference = Verwendungszweck
earnings-mail-open = Einnahmen ansehen
time-month = { $month } { $year }
# As in English
download-workbook = Excel
# As in English
download-csv = CSV

## All creators, for operators

earnings-quarter = Quartal
earnings-quarter-note = Die Summen des Quartals und was du jedem Creator heute schuldest. Öffne einen Creator, um eine Auszahlung zu erfassen.
# As in English
earnings-creator = Creator
earnings-owed-now = Heute offen
earnings-closed = Konto geschlossen
earnings-closed-note = Dieses Konto ist geschlossen. Sein Guthaben bleibt bestehen, und Auszahlungen lassen sich weiter erfassen.
earnings-no-creators = Noch keine Einnahmen
earnings-no-creators-note = Creators erscheinen hier, sobald sie einen Drop geplant haben.
earnings-more = Nächste Seite

## Payouts

payouts-title = Auszahlungen
payouts-none = Bisher wurde keine Auszahlung erfasst.
payout-recorded = Nr. { $number } · erfasst am { $date }
payout-voided = storniert am { $date }
payout-void = Stornieren
payout-void-title = Diese Auszahlung stornieren?
payout-void-note = { $amount } wird dem Guthaben wieder zugerechnet. Der Eintrag bleibt in der Liste, und es wird kein Geld bewegt.
payout-record-title = Auszahlung erfassen
payout-record-note = Überweise den Betrag bei deiner Bank und erfasse ihn dann hier. Das Erfassen bewegt kein Geld.
payout-amount = Betrag
payout-currency = Währung
payout-reference = Referenz
payout-reference-hint = Zum Beispiel die Transaktionsnummer der Bank. Der Creator sieht sie. Gib keine Bankdaten ein.
payout-allow-overpayment = Auch erfassen, wenn der Betrag das Guthaben übersteigt
payout-record = Auszahlung erfassen
payout-the-amount = Der Betrag
payout-the-reference = Die Referenz

## Errors of the API

field-month = muss ein Monat wie 2026-11 sein
field-year = muss ein Jahr wie 2026 sein, ohne Monat
field-quarter = muss ein Quartal wie 2026-Q4 sein
field-one-period = lässt sich nicht mit einem anderen Zeitraum kombinieren
field-payout-owed = übersteigt das Guthaben von { $owed }; erlaube eine Überzahlung, wenn er stimmt
field-payout-owed-test = übersteigt das Guthaben von { $owed } in Testgeld; erlaube eine Überzahlung, wenn er stimmt
field-payout-duplicate = wurde mit diesem Betrag schon als Auszahlung { $number } erfasst
detail-payout-version = Lies zuerst die Einnahmen des Creators und sende ihre payouts_version in If-Match, in doppelten Anführungszeichen.
detail-payouts-changed = Diese Auszahlung wurde nicht erfasst, weil inzwischen eine andere erfasst oder storniert wurde. Prüfe zuerst die Liste der Auszahlungen.
detail-payout-no-drops = Dieser Creator hatte noch keinen Drop, also gibt es nichts auszuzahlen.
detail-no-payout = Diese Auszahlung gibt es nicht.
detail-close-owed = Der Shop schuldet dir noch { $amount }. Bitte ihn um eine Auszahlung, bevor du dein Konto schließt, oder lass ihn das Konto für dich schließen.
detail-close-owing = Dein Guthaben ist negativ: Du schuldest dem Shop { $amount }. Wende dich an den Shop, um das auszugleichen und dein Konto zu schließen.
detail-close-pending = Eine Erstattung oder Anfechtung eines deiner Verkäufe ist noch offen und kann dein Guthaben ändern. Warte, bis sie erledigt ist, oder lass den Shop dein Konto schließen.
