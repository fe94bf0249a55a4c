### Limits pro Postfach und pro Karte.

checks-title = Prüfungen
checks-account = Das Limit gilt pro Konto.
checks-mailbox = Zum Kaufen brauchst du eine bestätigte E-Mail-Adresse. Das Limit gilt pro Konto und pro Postfach.
checks-card = Zum Kaufen brauchst du eine bestätigte E-Mail-Adresse. Das Limit gilt pro Konto, Postfach und Zahlungskarte.
checks-card-only = Das Limit gilt pro Konto und pro Zahlungskarte.
checks-partial = Diese Prüfungen wurden erst während des Verkaufs eingeführt. Davor galt das Limit für Bestellungen und Teilnahmen nur pro Konto.
checks-unverifiable = Außenstehende können diese Prüfungen nicht nachvollziehen, weil die Daten dafür privat sind.
checks-draw-account = Pro Konto ist eine Teilnahme möglich. Postfächer und Karten werden nicht abgeglichen.
checks-draw-mailbox = Pro Postfach ist eine Teilnahme möglich, mit bestätigter E-Mail-Adresse. Sobald die Liste feststeht, wird niemand mehr gestrichen.
checks-draw-card-only = Pro Konto ist eine Teilnahme möglich. Postfächer werden nicht abgeglichen.
checks-draw-card = Wer gewinnt und mit seiner Karte das Limit schon erreicht hat, kann mit einer anderen zahlen. Sonst rückt die nächste Person nach.
card-is-shared = Klappt; dieselbe Karte für alle Konten
order-card-limit = Mit dieser Karte ist das Limit für diesen Drop schon erreicht. Es wurde nichts abgebucht. Bitte verwende eine andere Karte
order-card-required = Dieser Drop kann nur mit Karte bezahlt werden. Es wurde nichts abgebucht
problem-mailbox_limit_reached = Limit pro Postfach erreicht
detail-mailbox-limit = Das Limit ist { $limit } pro Postfach, und Varianten einer E-Mail-Adresse wie name+tag@ zählen als eine. Wenn du in einem anderen Konto eine unbezahlte Bestellung hast, bezahle oder storniere sie dort.
detail-mailbox-waiting = Du stehst mit diesem Postfach schon auf der Warteliste: Varianten einer E-Mail-Adresse wie name+tag@ zählen als eine. Melde dich mit dem anderen Konto an, oder verlasse dort zuerst die Warteliste.
detail-mailbox-entered = Du nimmst mit diesem Postfach schon an der Verlosung teil: Varianten einer E-Mail-Adresse wie name+tag@ zählen als eine. Melde dich mit dem anderen Konto an, oder zieh dort zuerst die Teilnahme zurück.
field-protected-needs-email = kann bei einem geschützten Drop nicht false sein

problem-too_many_unpaid_holds = Zu viele unbezahlte Bestellungen
problem-too_many_declines = Zu viele abgelehnte Zahlungen
detail-unpaid-holds = Du hast bei diesem Drop mindestens zweimal die letzten Stücke reserviert gehalten und nicht gekauft. Bestellen kannst du wieder in { $minutes ->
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
