### Ways to pay other than cards.

## Names

method-card = Karte
method-paid-with = Bezahlt mit

## The checkout

method-or-below = oder unten bezahlen
method-needs-script = Zum Bezahlen brauchst du JavaScript, weil deine Zahlungsdaten direkt an Stripe gehen. Deine Bestellung bleibt bis { $time } reserviert. Schalte JavaScript ein und lade die Seite neu, oder storniere die Bestellung.
method-waiting = Warten auf { $method }
method-needs-approval = Wartet auf deine Freigabe
method-continue = Weiter zu { $method }
method-another-way = Anders bezahlen
method-cancelling = Diese Zahlung wird abgebrochen
method-not-completed = Zahlung nicht abgeschlossen
method-not-approved = Die Zahlung wurde nicht freigegeben
method-not-offered = Diese Zahlungsart gibt es bei diesem Drop nicht. Es wurde nichts abgebucht. Bitte wähle eine andere
method-out-of-range = Dein Betrag ist für diese Zahlungsart zu niedrig oder zu hoch. Es wurde nichts abgebucht. Bitte wähle eine andere

## Payments that come too late

late-title = Deine Zahlung kam zu spät
mail-refund-late = Deine Zahlung kam erst nach dem Ende deiner Reservierung an. Die Bestellung ist deshalb nicht zustande gekommen.
late-charge = Deine Zahlung von { $amount } mit { $method } kam an, als sie schon abgebrochen war. Sie zählt deshalb nicht für diese Bestellung.
late-refunding = Du bekommst den ganzen Betrag zurück.
late-refunded = Der ganze Betrag wurde erstattet.
late-refund-without-sale = Diese Zahlung kam zu spät und führte zu keinem Kauf, deshalb fehlt die Bestellung in deinem Studio. Der Betreiber des Shops kann sich um die Erstattung kümmern. Nenne ihm diese Kennung: { $id }
late-order-stands = Deine Bestellung ist durch deine andere Zahlung bestätigt.

## The page to which a bank sends the buyer back

return-pending = Deine Zahlung wird geprüft
return-pending-lead = Von { $method } gibt es noch kein Ergebnis.
return-check-again = Erneut prüfen
return-paid = Zahlung erhalten
return-paid-lead = Danke. Du hast mit { $method } bezahlt.
return-not-paid-lead = Von { $method } ist keine Zahlung eingegangen. Falls sie noch ankommt, bekommst du sie zurück.
return-replaced = Dieser Link gehört zu einem früheren Versuch
return-replaced-lead = Dieser Versuch wurde abgebrochen. Falls du ihn trotzdem bestätigt hast, bekommst du das Geld zurück.
return-invalid = Dieser Zahlungslink ist ungültig
return-unchanged = Durch das Öffnen hat sich nichts geändert. Deine Bestellung zeigt, ob sie bezahlt ist.
return-other-browser = Deine Bestellung siehst du in dem Browser oder der App, wo du bestellt hast. Du kannst dich auch hier anmelden.

## The sandbox's pretend bank

bank-title = Testbank
bank-request = { $amount } mit { $method } bezahlen?
bank-note = In einem echten Shop ist das deine Bank oder Bezahl-App. Hier fließt kein Geld.
bank-approve = Freigeben
bank-give-up = Abbrechen
bank-decided = Diese Zahlung ist nicht mehr offen.
bank-return = Zurück zum Shop

## The planner

methods-title = Zahlungsarten
methods-choose = Zahlungsarten wählen
methods-besides-cards = Neben Karten
methods-refund-days = Erstattungen { $days } Tage lang
methods-steady-limit = Das Limit pro Person erkennt eine Karte, die mehrere Konten benutzen. Andere Zahlungsarten erkennt es nicht.
methods-card-limit = Dieser Drop nimmt nur Karten, weil sein Limit auch pro Karte gilt.
methods-despite-limit = Trotz des Limits pro Karte anbieten
methods-despite-limit-hint = Wer mehrere E-Mail-Adressen hat, kann dann mehr kaufen, als das Limit erlaubt.

## Errors of the API

field-method-type = muss eines davon sein: { $names }
field-return-url = muss eine http- oder https-URL mit höchstens { $most } Bytes sein
field-checkout-url = muss eine https-URL oder eine http-URL von localhost mit höchstens { $most } Bytes sein, ohne Benutzernamen, Passwort oder den Parameter „order“
field-paid-sale = braucht einen nicht gelisteten Drop mit festen Mengen, der sofort öffnet und weder Limit noch Versand oder Abholung hat
detail-no-return = Diesen Zahlungslink gibt es nicht.
detail-no-redirect = Die Bestellung hat keine Zahlung, die bei einer Bank oder in einer Bezahl-App wartet.
