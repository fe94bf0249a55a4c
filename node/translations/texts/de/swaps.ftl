### Umtausch eines Artikels einer bezahlten Bestellung.

swap-start = Umtauschen
swap-title = Artikel umtauschen
swap-for = Stattdessen gibt es
swap-sold-out = Nichts mehr da
swap-replacement = Ersatz
swap-free = Noch { $count }
swap-units = Wie viele
swap-units-needed = Gib an, wie viele du umtauschst.
swap-note = Gleicher Betrag. Der Käufer erfährt es.
swap-note-shipped = Tauschst du etwas um, das schon verschickt ist, kommt der neue Artikel auf deine Versandliste.
swap-nothing = Kein anderer Artikel dieses Drops kostet dasselbe. Erstatte diesen, und lass den Käufer neu bestellen.
swap-done = Der Artikel wurde umgetauscht.
swap-event = Umgetauscht
swap-made = { $count } × { $new } statt { $old }
swap-replaced = { $count } × { $new } als Ersatz
swap-refused-cancelled = Der Drop wurde abgesagt. Seine Bestellungen werden erstattet und lassen sich nicht ändern.
swap-refused-line = Die Bestellung enthält diesen Artikel nicht.
swap-refused-units = Tausche mindestens einen um, und höchstens so viele, wie die Bestellung noch hat: { $count }.
swap-refused-withdrawn = Der Käufer hat diesen Kauf widerrufen. Erstatte ihn, oder bitte ihn, den Widerruf zurückzunehmen.
swap-refused-item = Wähle einen anderen Artikel desselben Drops.
swap-refused-unavailable = Dieser Artikel wird nicht verkauft. Es wurde nichts umgetauscht.
swap-refused-price = Dieser Artikel hat einen anderen Preis. Erstatte den bisherigen, und lass den Käufer neu bestellen.
swap-refused-shipping = Nur einer der beiden Artikel wird verschickt, deshalb lassen sie sich nicht umtauschen.
swap-refused-part = In dieser Bestellung ist kein Platz für einen weiteren Artikel. Tausche alle Stück um oder keines.
swap-refused-limit = Der Käufer hätte dann mehr von diesem Produkt, als das Limit von { $limit } erlaubt.
swap-refused-sold-out = Von diesem Artikel ist nichts mehr da, oder er ist für Wartende reserviert. Es wurde nichts umgetauscht.
swap-refused-few = Von diesem Artikel sind zu wenige übrig: { $count }. Es wurde nichts umgetauscht.
swap-refused-address = Die Adresse des Käufers ist nicht mehr gespeichert, deshalb lässt sich für diese Bestellung nichts mehr verschicken.
inbox-order-swapped = Der Verkäufer hat einen Artikel deiner Bestellung umgetauscht: <b dir="auto">{ $product }</b>
mail-swapped-subject = Artikel umgetauscht: { $product }
mail-swapped-text = Der Verkäufer hat einen Artikel deiner Bestellung umgetauscht. Der Betrag bleibt gleich. Falls du nicht darum gebeten hast, wende dich bitte an den Verkäufer.
