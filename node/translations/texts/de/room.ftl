### Der Warteraum auf der Seite eines Drops und im Embed, und was Käufer über Anteile erfahren.

## Vor dem Start

room-page-opens = Der Warteraum öffnet: { $time }.
room-page-open = Der Warteraum ist offen.
room-page-count =
    { $count ->
        [one] { $count } Person wartet.
       *[other] { $count } Leute warten.
    }
room-page-fair = Du kannst bis zum Start dazukommen. Die Reihenfolge wird ausgelost, früh da zu sein bringt also keinen Vorteil.
room-page-how = Wer beim Start im Warteraum ist, kommt in ausgeloster Reihenfolge dran, mit einem Artikel pro Runde. Alle anderen kommen danach.
room-page-join = In den Warteraum
room-page-join-note = Das kostet nichts. Du zahlst nur, wenn du dran bist und den Kauf abschließt.
room-page-ready = Du bist angemeldet. Sobald der Warteraum offen ist, wählst du einen Artikel und bist dabei.
room-page-not-in = Du bist noch nicht im Warteraum. Wähle einen Artikel, dann bist du dabei.
room-page-not-open = Der Warteraum ist noch nicht offen.
room-page-closed = Der Warteraum ist geschlossen, deshalb wurde nichts geändert.
room-page-entered = Du bist im Warteraum.
room-page-stay = Zum Start musst du nichts drücken. Lass diese Seite offen, um dein Ergebnis zu sehen.
room-page-leave = Warteraum verlassen
room-page-left = Du hast keinen Artikel mehr gewählt und bist deshalb nicht mehr im Warteraum.
embed-room-join = In den Warteraum
embed-room-opens-in = Warteraum öffnet in { $time }
embed-sale-in = Verkauf startet in { $time }
embed-entrants-first = Im Moment kann nur kaufen, wer teilgenommen hat. Was übrig bleibt, gibt es spätestens in { $time } für alle.
embed-sale = Verkaufsstart: { $time }
embed-room-opens = Der Warteraum öffnet: { $time }
embed-room-fair = Die Reihenfolge wird ausgelost, früh da zu sein bringt also keinen Vorteil.

## Das Ergebnis

room-page-shuffled = Wer im Warteraum war, kam zuerst dran, in ausgeloster Reihenfolge. <a href="/drops/{ $drop }/draw">Reihenfolge prüfen</a>
room-page-offering = Der Drop ist gestartet.
room-page-offering-note = Gleich siehst du dein Ergebnis.
room-page-paused = Du behältst deinen Platz, solange der Drop pausiert ist.
room-page-ordered = Du hast bestellt.
room-page-lapsed = Du warst dran, aber die Reservierung gilt nicht mehr.
room-page-some-unpaid = Was nicht rechtzeitig bezahlt wird, geht an die nächste Person. Wir benachrichtigen dich, wenn du dran bist.
room-page-far = Es wird wohl nicht reichen: Vor dir waren viel mehr Leute, als noch Artikel unbezahlt sind. Falls doch, sagen wir dir Bescheid.
room-page-all-sold = Alles, was du gewählt hast, ist verkauft. Du kommst nur dran, wenn etwas zurückgegeben oder nachgelegt wird.
room-page-out = Du stehst nicht mehr auf der Warteliste.
room-page-missed = Der Warteraum ist geschlossen. Wer darin war, kommt zuerst dran.
room-page-ended = Der Drop ist beendet. Du wartest nicht mehr.
room-page-cancelled = Der Drop wurde abgesagt. Du wartest nicht mehr.
room-page-unavailable = Dieser Drop wurde gesperrt. Solange er gesperrt ist, wird nichts vergeben.

## Die Auswahl im Warteraum, in einer Verlosung oder auf der Warteliste. { $place } ist eine Ordnungszahl, wie „14.“.

picks-choose = Wählen
picks-add = Zur Auswahl hinzufügen
picks-number = { $number }. Wahl
picks-on-waitlist = Auf der Warteliste
picks-count = { $count } Artikel gewählt
picks-only = Deine Wahl: <bdi>{ $item }</bdi>
picks-quantity = Menge: bis zu { $count }
picks-prefer = Zur ersten Wahl machen
picks-how-many = Wie viele davon möchtest du?
picks-want-fewer = Ich möchte weniger davon
picks-want-more = Ich möchte mehr davon
picks-too-many = Du kannst bis zu { $count } Artikel wählen. Entferne zuerst einen.
picks-out-of-range = Wähle eine Zahl von 1 bis { $count }.
picks-no-option = Wähle zuerst eine Variante.
picks-merged = Deine Auswahl hatte sich inzwischen geändert, vielleicht auf einem anderen Gerät. So sieht sie jetzt aus.
picks-not-in-draw = Du nimmst noch nicht teil. Wähle einen Artikel, dann bist du dabei.
picks-left-draw = Du hast keinen Artikel mehr gewählt und nimmst deshalb nicht mehr teil.
picks-withdrawn = Deine { $number }. Wahl wurde aus dem Verkauf genommen. Für den Rest deiner Auswahl ändert sich nichts.
picks-sold-early = { $item } wurde im Vorabzugang ausverkauft.
picks-price-risen = { $item } kostet jetzt { $price } statt { $before }.
picks-next-for = Für { $item } stehst du ganz oben auf der Warteliste.
picks-sold-waiting = { $item } ist ausverkauft. Du bleibst auf der Liste, falls wieder etwas frei wird.
picks-place-for = Für { $item } wartest du an { $place } Stelle.
picks-waiting-for = Du stehst auf der Warteliste für { $item }.
picks-others-available =
    { $count ->
        [one] { $count } anderer Artikel ist noch zu haben.
       *[other] { $count } andere Artikel sind noch zu haben.
    }
picks-in-part = { $item }: { $count } von { $wanted } für dich reserviert. Für den Rest behältst du deinen Platz.
picks-others-kept = Für { $items } stehst du weiter auf der Warteliste.
picks-confirm-remove = Deinen Platz auf der Warteliste für { $item } aufgeben?
picks-confirm-leave = Die Warteliste verlassen und deinen Platz aufgeben?
picks-no-pickup-time = Ein Artikel, auf den du wartest, kann nur abgeholt werden, und es gibt keine Abholzeiten mehr. Du behältst deinen Platz, falls eine Zeit hinzukommt.
picks-at-limit = Andere kommen vor dir dran, solange du dein Limit erreicht hast oder nach unbezahlten Reservierungen warten musst. Du behältst deinen Platz.
picks-leftovers = Bis { $time } bleibt der Rest dir und den anderen vorbehalten, die teilgenommen haben.
picks-entrants-first = Wer vorab dabei war, wählt zuerst (bis { $time }). Du kannst dich auf die Warteliste setzen.

## Anteile und unbezahlte Bestellungen

share-page-reached = Käufer in deinem Netzwerk oder mit deiner E-Mail-Domain haben gerade ihren Anteil an diesem Drop reserviert oder gekauft. Setz dich auf die Warteliste, dann bist du nach ihnen dran, solange der Vorrat reicht.
share-page-moved-back = Reservierungen aus deinem Netzwerk oder mit deiner Mail-Domain wurden nicht bezahlt. Deshalb sind andere vor dir dran, auch wenn sie später dazukommen.
share-page-passed-over = Vorerst sind andere vor dir dran, weil Käufer in deinem Netzwerk oder mit deiner E-Mail-Domain gerade ihren Anteil an diesem Drop hatten. Du behältst deinen Platz.
share-page-unpaid = Unbezahlte Bestellungen ansehen
share-page-unconfirmed = Bestätige jetzt deine E-Mail-Adresse. Sonst hast du womöglich nur { $minutes } Min. zum Bezahlen, wenn du dran bist.

## Where a buyer stands. Emails use these texts too, so they have no markup. Headlines are set in large type.

standing-outside = Du bist noch nicht dabei.
standing-in = Du bist dabei.
standing-won =
    { $count ->
        [one] Es gehört dir.
       *[other] Sie gehören dir.
    }
standing-lost = Diesmal nicht.
standing-next = Du stehst ganz vorn.
standing-in-line = Du stehst auf der Liste.
standing-moved-back = Andere sind vor dir dran.
standing-outside-room = Du bist noch nicht im Warteraum.
standing-outside-draw = Du nimmst noch nicht teil.
standing-join-room = Ein Artikel genügt, und du bist im Warteraum.
standing-join-draw = Ein Artikel genügt, und du nimmst teil.
standing-pay =
    { $count ->
        [one] Bestelle rechtzeitig, um den Artikel zu behalten.
       *[other] Bestelle rechtzeitig, um die Artikel zu behalten.
    }
standing-missed =
    { $count ->
        [one] { $items } ging an jemand anderen.
       *[other] { $items } gingen an andere.
    }
standing-comma = { $first }, { $next }
standing-and = { $first } und { $last }

## Around that statement, on the page

standing-opens = Start: { $time }
standing-tap-heart = Tippe bei deinen Favoriten aufs Herz, beim liebsten zuerst.
standing-second-pick = Wähle einen zweiten Favoriten
standing-second-pick-why = Dein erster kann an jemand anderen gehen.
standing-up-to = Wähle bis zu { $count } Artikel.
standing-random = Die Reihenfolge ist zufällig.
standing-choose = Favoriten wählen
standing-your-pick = Deine { $place } Wahl
standing-leftovers = Wähle aus dem, was noch da ist
standing-see-left = Weiter stöbern
standing-all-items = Alle Artikel
standing-why-email = Wie erreichen wir dich?
standing-check-email = Sieh in dein Postfach
standing-dock = Nächster Schritt
