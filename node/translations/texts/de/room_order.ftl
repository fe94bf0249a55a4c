### The page on which anybody can verify the order of a waiting room.

shuffle-title = Warteraum für { $name }
shuffle-heading = So funktioniert der Warteraum
shuffle-step-key = <b>Ein geheimer Schlüssel legt die Reihenfolge vorab fest.</b> Sein Fingerabdruck wird veröffentlicht, sodass jede spätere Änderung auffällt.
shuffle-step-join = <b>Bis zum Start kann man dem Warteraum beitreten.</b> Wer früh kommt, hat keinen Vorteil.
shuffle-step-order = <b>Wer wann dran ist, entscheidet der Zufall.</b> Alle kommen einmal an die Reihe, bevor jemand einen zweiten Artikel bekommt. Wer leer ausgeht, behält seinen Platz auf der Warteliste.
shuffle-step-publish = <b>Schlüssel und Teilnahmeliste werden veröffentlicht.</b> Damit kann jeder die Reihenfolge nachrechnen.
shuffle-check-here = Reihenfolge prüfen
shuffle-limits = Was sich so nicht beweisen lässt
shuffle-limits-key = Die Prüfung zeigt, dass die Reihenfolge nicht geändert wurde. Wer diesen Shop betreibt, könnte den Schlüssel aber vorher lesen und damit jemanden bevorzugen. Das schließt nur eine Verlosung aus.
shuffle-limits-list = Die Liste beweist nicht, dass hinter ihren Einträgen verschiedene Menschen stehen, und auch nicht, warum der Shop jemanden übersprungen hat.
shuffle-key-hash = Das ist der Fingerabdruck des Schlüssels. Speichere ihn vor dem Start, damit du ihn später vergleichen kannst:
shuffle-own-program-use = Speichere <a href="{ $program }" download="draw.py">dieses Programm</a> und die Liste, und starte <code>python3 draw.py { $drop }-waiting-room.json</code>. Es zeigt alle, die teilnehmen, in ihrer Reihenfolge. Gib nach dem Ende des Drops zusätzlich die Datei des Verkaufsprotokolls an, um auch die Angebote zu prüfen.
shuffle-finds-key = Der Schlüssel passt zum Fingerabdruck unter Details.
shuffle-finds-other-key = Der Schlüssel passt nicht zum veröffentlichten Fingerabdruck.
shuffle-finds-list = Einträge in der Liste: { $count }.
shuffle-finds-other-list = Die Liste passt nicht zu ihrem Fingerabdruck.
shuffle-finds-place = Dein Platz in der Reihenfolge: { $place }.
shuffle-finds-place-for = Dein Platz in der Reihenfolge für { $size }: { $place }.
shuffle-finds-other-place = Laut Shop: { $place }.
shuffle-finds-passed-over = Laut Shop übersprungen, sodass andere vorrücken durften: { $count }.
shuffle-finds-you-passed-over = Du gehörst dazu. Das passiert, wenn aus deinem Netzwerk oder mit deiner E-Mail-Domain schon zu viel reserviert ist, wenn du ein Limit erreichst oder wenn du einen Wunsch änderst oder aufgibst.
shuffle-finds-offers = Das Verkaufsprotokoll folgt in jeder Runde der Reihenfolge: Niemand wurde vorgezogen. Teilnehmende mit einem Angebot: { $count }.
shuffle-finds-offers-later = Die Angebote lassen sich mit der Reihenfolge vergleichen, sobald der Drop beendet und sein Verkaufsprotokoll veröffentlicht ist.
shuffle-finds-overtaken = In Zeile { $count } des Verkaufsprotokolls wäre { $alias } an der Reihe gewesen, wurde aber übergangen.
shuffle-finds-other-ledger = Das Verkaufsprotokoll passt nicht zu seinem Fingerabdruck.
shuffle-finds-right = Reihenfolge bestätigt
shuffle-finds-right-so-far = Schlüssel und Teilnahmeliste bestätigt
shuffle-finds-nothing = Die Dateien konnten nicht geladen werden. Versuch es gleich noch einmal.
shuffle-finds-no-https = Dieser Browser kann die Reihenfolge nur über HTTPS prüfen.

detail-no-room-file = Diesen Drop gibt es nicht, oder er hat keinen Warteraum.
detail-room-file-later = Der Schlüssel und die Liste der Teilnehmenden werden veröffentlicht, sobald der Drop startet.
