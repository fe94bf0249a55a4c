### Einen Drop wiederholen, und wo seine Stücke sind.

## Die API

field-units-from = muss einen deiner Drops nennen und Artikel, die beide Drops haben, höchstens mit ihrem Bestand; beim Vorabzugang dessen Haupt-Drop
field-early-item-limit = lässt sich nur erhöhen, weil es im Vorabzugang schon Bestellungen dieses Produkts gibt
detail-units-gone = Der andere Drop hat nicht so viele Stücke von „{ $sku }“. Übrig: { $left }.
detail-units-moved = Stücke von „{ $sku }“ sind schon in { $drop }. Übrig: { $left }.
detail-duplicate-moved = Was von diesem Drop übrig war, ist jetzt in { $drop }.

## Öffentliche Seiten

stock-early-first = Zuerst kommt der Vorabzugang. Was dort übrig bleibt, wird hier verkauft.
ledger-run-again = An einen späteren Drop übertragene Stücke: { $count }. In der Datei stehen sie als zurückgelegt.

## Produkte

catalog-sold = Verkauft
catalog-sold-units = { $count } verkauft
catalog-sold-at-least = mindestens { $count } verkauft
catalog-on-sale = { $count } im Verkauf in „{ $drop }“
catalog-planned = { $count } geplant für „{ $drop }“
catalog-paused = { $count } pausiert in „{ $drop }“
catalog-left = { $count } übrig aus „{ $drop }“
catalog-in-edition = in der zeitlich limitierten Edition „{ $drop }“
