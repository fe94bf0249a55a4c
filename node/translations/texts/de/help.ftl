### Links to the guides at /help, which are in English.

help-link = Hilfe
help-english-only = Diese Anleitungen gibt es nur auf Englisch.
help-room = Hilfe zum Warteraum (auf Englisch)
help-order = Hilfe zu deiner Bestellung (auf Englisch)
help-demand = Welche Antwort passt zu meinem Drop? (auf Englisch)
help-import = So bereitest du deine Datei vor (auf Englisch)
