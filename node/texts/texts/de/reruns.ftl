### Einen Drop wiederholen, und wo seine Stücke sind.

## Die API

problem-run_exists = Diese Runde gibt es schon
detail-run-exists = Die Serie hat für diese Termine schon einen Drop: { $drop }. Es wurde nichts angelegt.
field-repeats = muss einen deiner Drops nennen; keiner der beiden darf ein Vorabzugang sein
field-units-from = muss einen deiner Drops nennen und Artikel, die beide Drops haben, höchstens mit ihrem Bestand; beim Vorabzugang dessen Haupt-Drop
field-early-item-limit = lässt sich nur erhöhen, weil es im Vorabzugang schon Bestellungen dieses Produkts gibt
detail-units-gone = Der andere Drop hat nicht so viele Stücke von „{ $sku }“. Übrig: { $left }.
detail-units-moved = Stücke von „{ $sku }“ sind schon in { $drop }. Übrig: { $left }.
detail-duplicate-moved = Was von diesem Drop übrig war, ist jetzt in { $drop }.

## Öffentliche Seiten

stock-early-first = Zuerst kommt der Vorabzugang. Was dort übrig bleibt, wird hier verkauft.
ledger-run-again = An einen späteren Drop übertragene Stücke: { $count }. In der Datei stehen sie als zurückgelegt.

## Der Planer

rerun-action = Wiederholen
rerun-went-on = Unverkaufte Stücke sind an <a href="/studio/drops/{ $drop }">einen späteren Drop</a> gegangen.
rerun-choice = Was verkauft wird
rerun-left = Was übrig ist
rerun-same = Dieselben Mengen
rerun-of = Du wiederholst <a href="/studio/drops/{ $drop }"><bdi>{ $name }</bdi></a>.
rerun-still-sells = Der Drop ist noch nicht vorbei, also bleiben seine Stücke dort. Beende ihn zuerst, um den Rest zu verkaufen.
rerun-nothing-left = Davon ist nichts übrig.
rerun-moves =
    { $count ->
        [one] Das unverkaufte Stück geht an den neuen Drop.
       *[other] Die { $count } unverkauften Stücke gehen an den neuen Drop.
    }
rerun-missing =
    { $count ->
        [one] Für dieselben Mengen brauchst du ein weiteres Stück. Prüfe, ob du es hast.
       *[other] Für dieselben Mengen brauchst du { $count } weitere Stücke. Prüfe, ob du sie hast.
    }
rerun-held =
    { $count ->
        [one] Ein Stück ist noch reserviert und bleibt dort.
       *[other] { $count } Stücke sind noch reserviert und bleiben dort.
    }
rerun-moved = Stücke sind schon an <a href="/studio/drops/{ $drop }"><bdi>{ $name }</bdi></a> gegangen.
rerun-sold-pieces = Diese Einzelstücke sind verkauft und fehlen deshalb: <bdi>{ $names }</bdi>.
rerun-sold-pieces-hint = Was es nur einmal gab, gilt als Einzelstück. Wenn du mehr davon hast, füge das Produkt wieder hinzu.
rerun-pieces-on-sale = Diese Einzelstücke sind noch in jenem Drop und fehlen deshalb: <bdi>{ $names }</bdi>.
rerun-more-pieces = { $names } und { $count } weitere
rerun-delayed = Der Versand wurde verschoben, deshalb wird das Versanddatum nicht übernommen.
rerun-dates = Die Termine für das nächste Mal sind eingetragen. Wenn du den Start oder den ersten Abholtag änderst, wandern die Termine mit, die du nicht änderst.
rerun-error-moved = Nichts wurde veröffentlicht: Seit du diese Seite geöffnet hast, sind einige dieser Stücke an einen anderen Drop gegangen.
