### Limits pro Postfach und pro Karte.

checks-title = Prüfungen
checks-account = Das Limit gilt pro Konto.
checks-mailbox = Käufer brauchen eine bestätigte E-Mail-Adresse. Das Limit gilt pro Konto und pro Postfach.
checks-card = Käufer brauchen eine bestätigte E-Mail-Adresse. Das Limit gilt pro Konto, pro Postfach und pro Zahlungskarte.
checks-card-only = Das Limit gilt pro Konto und pro Zahlungskarte.
checks-partial = Diese Prüfungen haben erst während des Verkaufs begonnen. Frühere Bestellungen und Teilnahmen zählten nur pro Konto.
checks-unverifiable = Außenstehende können diese Prüfungen nicht nachvollziehen, weil die Daten dafür privat sind.
checks-draw-account = Jedes Konto kann einmal teilnehmen. Postfächer und Karten werden nicht verglichen.
checks-draw-mailbox = Jedes Postfach kann einmal teilnehmen, mit bestätigter E-Mail-Adresse. Sobald die Liste feststeht, wird niemand mehr daraus entfernt.
checks-draw-card-only = Jedes Konto kann einmal teilnehmen. Postfächer werden nicht verglichen.
checks-draw-card = Wer gewinnt und mit seiner Karte das Limit schon erreicht hat, kann mit einer anderen zahlen. Sonst rückt die nächste Person nach.
card-is-shared = Klappt; dieselbe Karte für alle Konten
order-card-limit = Diese Karte hat das Limit für diesen Drop erreicht. Es wurde nichts abgebucht. Bitte verwende eine andere Karte
order-card-required = Dieser Drop kann nur mit Karte bezahlt werden. Es wurde nichts abgebucht
problem-mailbox_limit_reached = Limit pro Postfach erreicht
detail-mailbox-limit = Das Limit ist { $limit } pro Postfach, und Varianten einer E-Mail-Adresse wie name+tag@ zählen als eine. Wenn du in einem anderen Konto eine unbezahlte Bestellung hast, bezahle oder storniere sie dort.
detail-mailbox-waiting = Dein Postfach steht schon auf der Warteliste: Varianten einer E-Mail-Adresse wie name+tag@ zählen als eine. Verwende das Konto, das schon wartet, oder verlasse dort zuerst die Warteliste.
detail-mailbox-entered = Dein Postfach nimmt schon an dieser Verlosung teil: Varianten einer E-Mail-Adresse wie name+tag@ zählen als eine. Verwende das Konto, das schon teilnimmt, oder zieh dort zuerst die Teilnahme zurück.
field-protected-needs-limit = muss bei einem geschützten Drop mindestens 1 sein
field-protected-needs-email = kann bei einem geschützten Drop nicht false sein

problem-too_many_unpaid_holds = Zu viele unbezahlte Bestellungen
problem-too_many_declines = Zu viele abgelehnte Zahlungen
detail-unpaid-holds = Mindestens zwei deiner Bestellungen bei diesem Drop blieben unbezahlt, während er ausverkauft war. Bestellen kannst du wieder in { $minutes ->
        [one] einer Minute
       *[other] { $minutes } Minuten
    }.
detail-network-declines = Aus deinem Netzwerk wurden viele Zahlungen abgelehnt. Bezahlen kannst du wieder in { $minutes ->
        [one] einer Minute
       *[other] { $minutes } Minuten
    }.
detail-declines = Mehrere deiner Zahlungen wurden abgelehnt. Frag bei deiner Bank nach. Bezahlen kannst du wieder in { $minutes ->
        [one] einer Minute
       *[other] { $minutes } Minuten
    }.
