### Der Warteraum auf der Seite eines Drops und im Embed, und was Käufer über Anteile erfahren.

## Vor dem Start

room-page-opens = Der Warteraum öffnet: { $time }.
room-page-open = Der Warteraum ist offen.
room-page-count = Im Warteraum: { $count }.
room-page-fair = Tritt bis zum Start des Drops bei. Die Reihenfolge wird gemischt, früh beizutreten bringt also keinen Vorteil.
room-page-pick = Wähle bis zu { $count } Artikel, den liebsten zuerst. Du bekommst den ersten, der noch verfügbar ist.
room-page-how = Wer beim Start im Warteraum ist, kommt in gemischter Reihenfolge dran. Alle anderen kommen danach.
room-page-join = Dem Warteraum beitreten
room-page-join-note = Der Beitritt ist kostenlos. Du zahlst nur, wenn du dran bist und den Kauf abschließt.
room-page-change = Auswahl ändern
room-page-change-note = Eine Änderung wirkt sich nicht auf deinen Platz in der Reihenfolge aus.
room-page-add = Zur Auswahl hinzufügen
room-page-choose = Wählen
room-page-choice = Wahl { $number }
room-page-choices = Deine Auswahl: { $count } von { $most }
room-page-prefer = Zur ersten Wahl machen
room-page-too-many = Du kannst bis zu { $count } Artikel wählen. Entferne zuerst einen.
room-page-ready = Du bist angemeldet. Wähle einen Artikel, um beizutreten, solange der Warteraum offen ist.
room-page-not-open = Der Warteraum ist noch nicht offen.
room-page-closed = Der Warteraum ist geschlossen, deshalb wurde nichts geändert.
room-page-entered = Du bist im Warteraum.
room-page-stay = Zum Start musst du nichts drücken. Lass diese Seite offen, um dein Ergebnis zu sehen.
room-page-chosen = Deine Wahl: <bdi>{ $item }</bdi>
room-page-quantity = Menge: bis zu { $count }
room-page-price-risen = Der Preis für <bdi>{ $item }</bdi> ist von { $before } auf { $price } gestiegen.
room-page-leave = Warteraum verlassen
embed-room-join = Dem Warteraum beitreten
embed-room-opens-in = Warteraum öffnet in { $time }
embed-sale-in = Verkauf startet in { $time }
embed-sale = Verkaufsstart: { $time }
embed-room-opens = Der Warteraum öffnet: { $time }
embed-room-fair = Die Reihenfolge wird gemischt, früh beizutreten bringt also keinen Vorteil.

## Das Ergebnis. { $place } ist eine Ordnungszahl, wie „14.“.

room-page-shuffled = Der Warteraum kam zuerst dran, in gemischter Reihenfolge. <a href="/drops/{ $drop }/draw">Reihenfolge prüfen</a>
room-page-offering = Der Drop ist gestartet.
room-page-offering-note = Die Artikel werden in der gemischten Reihenfolge reserviert. Dein Ergebnis folgt gleich.
room-page-paused = Du behältst deinen Platz, solange der Drop pausiert ist.
room-page-ordered = Du warst dran und hast bestellt.
room-page-lapsed = Du warst dran, aber diese Reservierung ist beendet.
room-page-waiting = Noch nicht. Du stehst auf der Warteliste.
room-page-place = Dein Platz nach dem Mischen: { $place } · Stück im Drop: { $stock }
room-page-place-for = Dein Platz unter allen, die <bdi>{ $item }</bdi> gewählt haben: { $place } · Stück davon: { $stock }
room-page-some-unpaid = Was nicht rechtzeitig bezahlt wird, geht an die nächste Person. Wir benachrichtigen dich, wenn du dran bist.
room-page-far = Du kommst wohl nicht dran: Vor dir lagen viel mehr Leute, als es unbezahlte Stücke gibt. Falls doch, benachrichtigen wir dich.
room-page-all-sold = Alles, was du gewählt hast, ist verkauft. Du kommst nur dran, wenn Stücke zurückkommen oder hinzukommen.
room-page-out = Du stehst nicht mehr auf der Warteliste.
room-page-ended = Der Drop ist beendet. Du wartest nicht mehr.
room-page-cancelled = Der Drop wurde abgesagt. Du wartest nicht mehr.
room-page-unavailable = Dieser Drop wurde gesperrt. Solange er gesperrt ist, wird nichts vergeben.

## Anteile und unbezahlte Bestellungen

share-page-reached = Käufer in deinem Netzwerk oder mit deiner E-Mail-Domain haben ihren Anteil an diesem Drop schon reserviert und noch nicht bezahlt. Auf der Warteliste kommst du dran, sobald sie bezahlen, solange der Vorrat reicht.
share-page-passed-over = Andere kamen vor dir dran, weil Käufer in deinem Netzwerk oder mit deiner E-Mail-Domain ihren Anteil an diesem Drop reserviert und noch nicht bezahlt hatten. Du stehst weiter auf der Warteliste.
share-page-unpaid = Unbezahlte Bestellungen ansehen
share-page-unconfirmed = Bestätige jetzt deine E-Mail-Adresse. Sonst hast du womöglich nur { $minutes } Min. zum Bezahlen, wenn du dran bist.
