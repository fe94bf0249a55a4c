### Einen Drop wiederholen, und wo seine Stücke sind.

## Die API

field-units-from = muss einen deiner Drops nennen und Artikel, die beide Drops haben, höchstens mit ihrem Bestand; beim Vorabzugang dessen Hauptdrop
field-early-item-limit = lässt sich nur erhöhen, weil es im Vorabzugang schon Bestellungen dieses Produkts gibt
detail-units-gone = Der andere Drop hat nicht so viele Stücke von „{ $sku }“. Übrig: { $left }.
detail-units-moved = Stücke von „{ $sku }“ sind schon in { $drop }. Übrig: { $left }.
