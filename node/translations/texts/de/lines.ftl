### Fehler bei Warenkörben und gemeinsamen Paketen.

problem-no_cart = Dafür ist eine eigene Bestellung nötig
problem-cart_full = Der Warenkorb ist voll
problem-product_limit_reached = Die Höchstmenge für dieses Produkt ist erreicht
problem-item_unavailable = Ein Artikel ist nicht verfügbar
problem-shared_parcel = Die Bestellung kommt in einem gemeinsamen Paket
detail-line-unavailable = Ein Artikel wird nicht mehr verkauft. Liegt er in deinem Warenkorb, entferne ihn, um die anderen zu bezahlen.
detail-line-product-limit = Von diesem Produkt gibt es pro Person höchstens { $limit }.
detail-line-no-cart = Dieser Drop hat keinen Warenkorb. Jeder Artikel ist eine eigene Bestellung.
detail-line-long-hold = Diese Bestellung ist länger reserviert als ein Warenkorb, deshalb kann nichts hinzukommen. Bestelle die anderen Artikel getrennt.
detail-line-while-paying = Die Bestellung wird gerade bezahlt, deshalb lassen sich ihre Artikel jetzt nicht ändern.
detail-line-cart-full = Eine Bestellung kann höchstens { $lines } verschiedene Artikel und { $units } Stück haben.
detail-line-own-price = Der Gesamtbetrag ist nicht der Preis des Drops mal die Menge, weil der Artikel einen eigenen Preis hat oder Steuer hinzukommt. Sende den Gesamtbetrag in der URL, wie in /v1/orders?expected_amount=2450, mit einem neuen Idempotenzschlüssel. Es wurde nichts abgebucht.
detail-parcel-closed = Das Paket mit deiner früheren Bestellung ist unterwegs oder hat sich geändert, deshalb gelten andere Versandkosten. Es wurde nichts abgebucht.
detail-shared-parcel = Diese Bestellung wird zusammen mit einer anderen verschickt, die noch nicht bezahlt ist. Versuche es erneut, wenn diese bezahlt oder abgelaufen ist.
