### Preise und Mengen eines veröffentlichten Drops.

problem-item_changed = Der Artikel hat sich geändert
detail-item-changed = Preis oder Menge von „{ $sku }“ wurden inzwischen geändert. Es wurde nichts gespeichert.
detail-item-held = „{ $sku }“ ist zum bisherigen Preis reserviert. Der Preis lässt sich ändern, sobald die Bestellung bezahlt, storniert oder abgelaufen ist. Es wurde nichts gespeichert.
detail-item-too-few = Die Menge von „{ $sku }“ schließt Verkauftes und Reserviertes ein und muss daher mindestens { $least } sein. Es wurde nichts gespeichert.
detail-item-only-price = Der Drop ist gestartet, daher kann eine Änderung nur Preise, Versandkosten und Steuerklassen korrigieren, und „{ $sku }“ ist neu oder weicht in mehr ab. Neue Artikel und Mengen gehen über /items des Drops. Es wurde nichts gespeichert.
field-change-sku = nennt „{ $sku }“, das kein Artikel des Drops ist
field-price-of-no-item = ist der Preis keines Artikels; nenne die Artikel, die du korrigieren willst
mail-place-price-subject = Neuer Preis: { $product }
mail-place-price-text = Bei { $product } hat sich ein Preis geändert. So viel kostet deine Auswahl jetzt. Du behältst deinen Platz und zahlst nur, wenn du den Kauf abschließt.
inbox-place-price-changed = Etwas aus deiner Auswahl bei <b dir="auto">{ $product }</b> hat einen neuen Preis; du behältst deinen Platz
drop-price-changed = Der Preis hat sich geändert: { $item } kostet jetzt { $price } statt { $before }. Drücke noch einmal, wenn du den neuen Preis annimmst.
again-new-price = { $item } kostet jetzt { $price } statt { $before }.
drop-ends-at = Ende: { $time }
drops-ends = Ende: { $day }
mail-news-ends = Ende des Verkaufs: { $time }.
table-title = Artikel und Preise
table-sales = Verkäufe nach Artikel
table-quantity = Übrig
table-to-shelf = In meinem Regal behalten
table-on-sale = Im Verkauf
table-unsold = { $count } nicht verkauft
table-own-shipping = { $amount } Versand pro Stück
table-no-shipping = braucht keinen Versand
table-early-note = Die Zahlen schließen den <a href="/studio/drops/{ $drop }/items">Vorabzugang</a> ein. Pausieren kannst du ihn auf <a href="/studio/drops/{ $drop }">seiner eigenen Seite</a>.
table-closed = Dieser Drop ist nicht mehr im Verkauf, daher wurde nichts gespeichert.
table-item-removed = Ein Artikel, den du geändert hast, ist nicht mehr im Drop. Es wurde nichts gespeichert. Prüfe die anderen und speichere noch einmal.
table-price-changed = Der Preis wurde auf { $price } geändert, während diese Seite offen war. Speichere noch einmal, um ihn durch deinen zu ersetzen.
table-price-held = Jemand hat das für { $price } reserviert. Der Preis lässt sich ändern, sobald die Bestellung bezahlt, storniert oder abgelaufen ist. Pausiere den Drop, um neue Reservierungen zu verhindern.
table-quantity-changed = Die Menge wurde auf { $count } geändert, während diese Seite offen war. Speichere noch einmal, um sie durch deine zu ersetzen.
table-quantity-most = Die Menge darf höchstens { $count } sein.
table-sold-for = { $count } verkauft, { $amount } Umsatz
