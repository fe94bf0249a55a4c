### Produkte, der Drop-Planer und die Vorgaben im Studio.

## The drop planner and editor

planner-title = Drop erstellen
planner-edit-title = Drop bearbeiten
planner-back = Zurück zum Drop
planner-check-fields = Es wurde nichts gespeichert. Prüfe die markierten Felder.
planner-publish = Drop veröffentlichen
planner-publish-hint = Produkte werden öffentlich, Follower benachrichtigt
planner-save = Speichern
planner-edit-main = Limit, Schutz und Ende folgen dem Haupt-Drop
planner-edit-early = Vorabzugang bearbeiten

planner-step-items = Was verkaufst du?
planner-change-currency = Währung ändern
planner-quantity = Menge
planner-early-part = Vorab
planner-clear-row = Leere eine Zeile, um sie zu entfernen.
script-planner-remove = { $count } entfernen
planner-limit = Limit pro Person
planner-limit-raise = Im Verkauf lässt es sich nur erhöhen.
demand-question = Wie viel Nachfrage erwartest du?
demand-steady = Gleichmäßig
demand-rush = Es kann in Minuten ausverkauft sein
demand-draw = Viel mehr Interessierte als Stücke
demand-kept = So lassen, wie es ist
demand-turns-first = Wer zuerst kommt, kauft zuerst.
demand-turns-room = Startet er später, sammeln sich Kunden in einem Warteraum und kommen in zufälliger Reihenfolge dran.
demand-turns-draw = Eine Verlosung entscheidet, wer kaufen darf.
demand-checks-protected = Zum Schutz vor Wiederverkäufern bestätigen alle ihre E-Mail-Adresse.
demand-checks-email = Kunden bestätigen ihre E-Mail-Adresse, und das Limit gilt nicht pro Karte.

planner-step-shipping = Versand und Steuer
planner-ships = Versendest du es?
planner-ships-yes = Ja, nach einer Adresse fragen
planner-ships-no = Nein: digital, Ticket oder Abholung
planner-rates = Versandkosten in { $currency }
planner-destination = Land oder Bundesstaat
planner-rate = Preis
planner-rate-tax = USt. %
planner-add-rate = Land oder Bundesstaat hinzufügen
planner-region-eu = Europäische Union
planner-region-other = Rest der Welt
planner-ships-by = Versand bis (optional)
planner-tax = Steuersatz in % (optional)
planner-tax-hint = Für Abholungen, Bestellungen ohne Versand und Ziele ohne eigenen Satz.
planner-saves-defaults = Deine nächsten Drops beginnen mit diesen Versandkosten. Du kannst sie in den Einstellungen ändern.

planner-step-schedule = Wann wird verkauft?
planner-start-now = Stattdessen sofort starten
planner-starts = Start
planner-starts-hint = Leer lassen, um sofort zu starten.
planner-ends = Ende
planner-ends-hint = Leer lassen, um ihn selbst zu beenden.
planner-zone = Zeitzone
planner-zone-hint = Zum Beispiel Europe/Berlin

planner-options = Weitere Optionen
planner-about = Ein paar Worte zum Drop
planner-first = Wer zuerst kommt, kauft zuerst
planner-draws = Teilnahmeschluss
planner-draws-hint = Ausgelost wird { $time } später.
planner-access = Vorabzugang für Abonnenten
planner-access-add = Vorabzugang für Abonnenten hinzufügen
planner-who = Wer kann kaufen?
planner-access-all = Alle
planner-access-early = Erst Abonnenten, dann alle
planner-access-early-hint = Sie haben die erste Wahl. Der Rest geht zum Start in den Verkauf.
planner-access-only = Nur Abonnenten
planner-code = Zugangscode
planner-code-hint = Denk dir einen aus und schick ihn deinen Abonnenten.
planner-code-keep = Leer lassen, um nichts zu ändern.
planner-since = Follower seit
planner-early-starts = Abonnenten können kaufen ab
planner-early-starts-hint = Leer lassen, um sofort zu starten.
planner-hold = Zeit zum Bezahlen (Minuten)
planner-offer = Wartelisten-Angebot gilt (Stunden)
planner-receipt-note = Öffentlicher Hinweis auf Drop-Seite und Belegen (optional)
planner-checkout-url = Deine eigene Kasse (URL)
planner-receipt-note-hint = Steht nach deinen Verkäuferangaben, ohne sie statt deines Namens. Alle können ihn lesen: Eine Abholadresse gehört in die Nachricht nach der Zahlung.

planner-summary-units = { $count } Stück
planner-summary-limit = Höchstens { $count } pro Person
planner-summary-one-each = Ein Stück pro Produkt
planner-summary-protected = Kunden bestätigen ihre E-Mail-Adresse
planner-summary-no-shipping = Kein Versand
planner-summary-worldwide = Weltweiter Versand
planner-summary-countries = { $count ->
    [one] Versand in { $count } Land
   *[other] Versand in { $count } Länder
}
planner-summary-now = Startet sofort
planner-summary-room = Warteraum, in zufälliger Reihenfolge
planner-summary-opens = Start: { $time }
planner-summary-draw = Teilnahmeschluss: { $time }
planner-summary-ends = Ende: { $time }
planner-summary-no-end = Ohne Enddatum
planner-summary-since = Follower seit { $day } brauchen keinen Code
planner-summary-hold = { $time } zum Bezahlen

planner-error-range = Gib eine ganze Zahl von { $least } bis { $most } ein.
planner-error-quantity = Gib die Menge ein.
planner-error-in-early-access = Der Vorabzugang hat { $count } davon, daher kann die Menge nicht kleiner sein.
planner-error-no-limit = Bei so viel Nachfrage muss das Limit mindestens 1 sein.
planner-error-ships = Wähle, ob du dieses Produkt versendest.
planner-error-no-rates = Füge mindestens ein Land hinzu.
planner-error-country = Wähle ein Land oder einen Bundesstaat aus der Liste.
planner-error-country-twice = „{ $typed }“ in Zeile { $row } ist dasselbe Ziel wie „{ $other }“ in Zeile { $other_row }. Behalte eine der beiden.
planner-error-rate = Gib einen Preis ein, 0 für kostenlosen Versand oder „Kein Versand“.
planner-error-many-rates = Es sind höchstens { $most } Länder möglich, die Europäische Union zählt als 27. Nutze „Rest der Welt“ für die übrigen.
planner-error-past-day = Dieses Datum liegt in der Vergangenheit. Wähle ein späteres.
planner-error-past = Dieser Zeitpunkt liegt in der Vergangenheit. Wähle einen späteren.
planner-error-past-start = Dieser Zeitpunkt liegt in der Vergangenheit. Wähle einen späteren, oder keinen, um sofort zu starten.
planner-error-no-time = Gib Datum und Uhrzeit ein.
planner-error-now-and-time = Dieser Drop sollte sofort starten. Leere dieses Feld, oder veröffentliche noch einmal, um die Zeit zu behalten.
planner-error-time-without-draw = Diese Zeit gibt es nur bei einer Verlosung. Leere das Feld oder wähle „Viel mehr Interessierte als Stücke“.
planner-error-before-start = Wähle einen Zeitpunkt nach dem Start.
planner-error-before-runners-up = Wer gewinnt, hat { $time } zum Bezahlen, und Unbezahltes wird nur bis zum Ende weitergegeben. Wähle einen späteren Zeitpunkt oder keinen.
planner-error-early-needs-later = Abonnenten kaufen zuerst. Gib daher an, wann er für alle startet.
planner-error-early-too-late = Wähle eine Zeit vor dem Start für alle.
planner-error-end-stays = Ein Ende lässt sich verschieben, aber nicht entfernen.
planner-error-zone = Gib eine Zeitzone wie Europe/Berlin oder UTC ein.
planner-error-code = Verwende 6 bis 64 Zeichen.
planner-error-no-access = Gib einen Zugangscode ein.
planner-error-sent-before = Dieses Formular wurde schon mit anderen Angaben gesendet. Prüfe deine Drops und veröffentliche erneut, wenn du einen weiteren willst.
planner-undescribed = Dein Drop ist gespeichert, eine neue Beschreibung aber vielleicht nicht. Prüfe sie auf der Seite des Produkts.
planner-error-changed = Dieser Drop wurde inzwischen geändert. Speichere erneut, um seine Angaben durch diese zu ersetzen.
planner-error-opened = Es wurde nichts gespeichert: Dieser Drop ist inzwischen gestartet, daher lassen sich nur diese Regeln ändern.
planner-error-entrants = Nichts wurde gespeichert: Im Warteraum warten schon Leute. Behalte den Warteraum, den Schutz, ob es ein Limit gibt, und alle Artikel in ihrer Reihenfolge, jeden mit einer Menge. Preise und Termine kannst du ändern, Bestand und Artikel auf der Seite des Drops ergänzen.

## Defaults

defaults-intro = Neue Drops beginnen mit diesen Angaben. Bestehende Drops ändern sich nicht.
defaults-saved = Vorgaben gespeichert.
defaults-seller = Verkäufer
defaults-sold-by = Neue Drops verkauft <bdi>{ $name }</bdi>.
defaults-no-seller = Du hast noch keine Verkäuferangaben.
defaults-edit-seller = Verkäuferangaben bearbeiten

## Errors of the API

field-draft-in-drop = ist nicht möglich, weil das Produkt schon einen Drop hatte
field-one-currency = muss bei allen Versandkosten gleich sein
field-defaults-currency = ist nötig, weil die vorgegebenen Versandkosten in { $currency } sind und das Produkt nicht
detail-duplicate-early-access = Das ist der Vorabzugang von { $drop }. Dupliziere stattdessen diesen Drop.
detail-duplicate-currency = Das Produkt hat jetzt eine andere Währung, daher lassen sich Preis und Versandkosten nicht kopieren. Erstelle einen neuen Drop.

## A drop's price, timed editions and the message after payment

planner-edition = So viele verkaufen, wie bis zum Ende bestellt werden
planner-edition-hint = Kein Artikel hat dann eine Stückzahl, verkaufe limitierte Stücke also in einem anderen Drop. Das Limit pro Person ist 10, wenn du keines eingibst.
planner-message = Nachricht nach der Zahlung
planner-message-label = Private Nachricht für Kunden (optional)
planner-message-hint = Etwa eine Abholadresse oder ein Download-Link. Kostenlose Artikel zählen nur, wenn sie ausgewählt sind oder der ganze Drop kostenlos ist.
planner-message-product = Beim Kauf von
planner-message-any = Beliebigem Artikel
planner-message-absent = Einem Artikel, der nicht in diesem Drop ist
planner-message-early = Ist sie leer, gilt die Nachricht des Haupt-Drops.
planner-message-change = Bisherige Kunden sehen Änderungen bei ihrer Bestellung, werden aber nicht benachrichtigt.
planner-error-edition-end = Eine zeitlich limitierte Edition braucht ein Enddatum.
planner-error-edition-draw = Eine zeitlich limitierte Edition können alle kaufen, deshalb hat sie keine Verlosung.
planner-error-ended = Nichts wurde gespeichert: Dieser Drop ist inzwischen beendet, daher lassen sich nur Nachricht, Versand, Steuer und Abholzeiten ändern.
field-edition = braucht ein Ende und darf weder Verlosung noch Schwelle für knappen Bestand haben. Gib zum Ausschalten die Varianten mit Stückzahlen an
field-not-in-edition = muss entfallen, weil eine zeitlich limitierte Edition keine Stückzahl hat
field-not-with-stock = lässt sich nicht mit einer neuen Stückzahl kombinieren
field-only-in-edition = gilt nur für eine zeitlich limitierte Edition
field-price-currency = muss die Währung des Drops sein, also die seines Produkts beim Erstellen
field-price-in = muss { $currency } sein, weil sich die Währung eines Drops nicht ändern lässt
field-with-shipping = zusammen mit den Versandkosten { $why }
field-cover-sku = muss einer der Artikel des Drops sein
field-message-control = darf außer Zeilenumbrüchen und Tabulatoren keine Steuerzeichen enthalten
detail-edition-no-quantity = Dieser Drop ist eine zeitlich limitierte Edition und hat keine Stückzahl, die sich ändern ließe.
