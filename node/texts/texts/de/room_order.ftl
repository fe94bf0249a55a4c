### The page on which anybody can verify the order of a waiting room.

shuffle-title = Der Warteraum für { $name }
shuffle-heading = So funktioniert der Warteraum
shuffle-step-key = <b>Ein geheimer Schlüssel legt die Reihenfolge vorab fest.</b> Sein Fingerabdruck wird veröffentlicht, sodass jede spätere Änderung auffällt.
shuffle-step-join = <b>Alle treten bei, bevor der Drop startet.</b> Wer früh kommt, hat keinen Vorteil.
shuffle-step-order = <b>Die Stücke werden in gemischter Reihenfolge angeboten.</b> Alle bekommen ihre erste Wahl, die noch verfügbar ist. Die anderen warten in derselben Reihenfolge.
shuffle-step-publish = <b>Schlüssel und Teilnahmeliste werden veröffentlicht.</b> Alle, die die Reihenfolge ausrechnen, bekommen dieselbe.
shuffle-check-here = Reihenfolge prüfen
shuffle-limits = Was sich so nicht beweisen lässt
shuffle-limits-key = Die Prüfung zeigt, dass die Reihenfolge nicht geändert wurde. Wer diesen Shop betreibt, könnte den Schlüssel aber vorher lesen und damit jemanden bevorzugen. Das schließt nur eine Verlosung aus.
shuffle-limits-list = Die Liste beweist nicht, dass hinter ihren Einträgen verschiedene Menschen stehen, und auch nicht, warum der Shop jemanden übersprungen hat.
shuffle-key-hash = Der Fingerabdruck des Schlüssels. Speichere ihn vor dem Start, um ihn danach zu vergleichen:
shuffle-own-program-use = Speichere <a href="{ $program }" download="draw.py">dieses Programm</a> und die Liste, und starte <code>python3 draw.py { $drop }-waiting-room.json</code>. Es zeigt alle, die teilnehmen, in ihrer Reihenfolge. Gib nach dem Ende des Drops zusätzlich die Datei des Verkaufsprotokolls an, um auch die Angebote zu prüfen.
shuffle-finds-key = Der Schlüssel passt zum Fingerabdruck unter Details.
shuffle-finds-other-key = Der Schlüssel passt nicht zum veröffentlichten Fingerabdruck.
shuffle-finds-list = Teilnahmen in der Liste: { $count }.
shuffle-finds-other-list = Die Liste passt nicht zu ihrem Fingerabdruck.
shuffle-finds-place = Dein Platz in der Reihenfolge: { $place }.
shuffle-finds-place-for = Dein Platz in der Reihenfolge für { $size }: { $place }.
shuffle-finds-other-place = Laut Shop: { $place }.
shuffle-finds-passed-over = Teilnehmende, die laut Shop übersprungen wurden und daher überholt werden durften: { $count }.
shuffle-finds-you-passed-over = Du gehörst dazu. Das passiert, wenn dein Netzwerk oder deine E-Mail-Domain schon ihren Anteil reserviert hat, oder wenn du die Warteliste verlässt oder nichts mehr kaufen kannst.
shuffle-finds-offers = Das Verkaufsprotokoll folgt der Reihenfolge. Teilnehmende mit einem Angebot: { $count }.
shuffle-finds-offers-later = Die Angebote lassen sich mit der Reihenfolge vergleichen, sobald der Drop beendet und sein Verkaufsprotokoll veröffentlicht ist.
shuffle-finds-overtaken = Zeile { $count } des Verkaufsprotokolls übergeht { $alias }, obwohl diese Teilnahme an der Reihe war.
shuffle-finds-other-ledger = Das Verkaufsprotokoll passt nicht zu seinem Fingerabdruck.
shuffle-finds-right = Reihenfolge bestätigt
shuffle-finds-right-so-far = Schlüssel und Teilnahmeliste bestätigt
shuffle-finds-nothing = Die Dateien wurden nicht geladen. Versuch es gleich noch einmal.
shuffle-finds-no-https = Dieser Browser prüft die Reihenfolge nur auf Seiten mit https.

detail-no-room-file = Diesen Drop gibt es nicht, oder er hat keinen Warteraum.
detail-room-file-later = Der Schlüssel und die Liste der Teilnehmenden werden veröffentlicht, sobald der Drop startet.
