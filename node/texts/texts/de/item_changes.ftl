### Preise und Stückzahlen eines veröffentlichten Drops.

problem-item_changed = Der Artikel hat sich geändert
detail-item-changed = Preis oder Stückzahl von „{ $sku }“ wurden inzwischen geändert. Es wurde nichts gespeichert.
detail-item-held = „{ $sku }“ ist zum bisherigen Preis reserviert. Der Preis lässt sich ändern, sobald die Bestellung bezahlt, storniert oder abgelaufen ist. Es wurde nichts gespeichert.
detail-item-too-few = Die Stückzahl von „{ $sku }“ schließt Verkauftes und Reserviertes ein und muss daher mindestens { $least } sein. Es wurde nichts gespeichert.
detail-item-only-price = Der Drop ist gestartet, daher kann eine Änderung nur Preise korrigieren, und „{ $sku }“ ist neu oder weicht in mehr ab. Neue Artikel und Stückzahlen gehen über /items des Drops. Es wurde nichts gespeichert.
field-change-sku = nennt „{ $sku }“, das kein Artikel des Drops ist
field-price-of-no-item = ist der Preis keines Artikels; nenne die Artikel, die du korrigieren willst
mail-place-price-subject = Neuer Preis: { $product }
mail-place-price-text = Bei { $product } hat sich ein Preis geändert. So viel kostet deine Auswahl jetzt. Du behältst deinen Platz und zahlst nur, wenn du den Kauf abschließt.
inbox-place-price-changed = Etwas aus deiner Auswahl bei <b dir="auto">{ $product }</b> hat einen neuen Preis; du behältst deinen Platz
