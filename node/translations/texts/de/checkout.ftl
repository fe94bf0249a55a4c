## Who sells, on the pages of drops, products and orders.

seller-sold-by = Verkauft von
seller-is-trader = Gewerblicher Verkäufer
seller-is-private = Privatverkauf. EU-Verbraucherrechte wie das Widerrufsrecht gelten nicht.
seller-contact = Verkäufer kontaktieren
shop-contact = Shop kontaktieren
product-safety = Hersteller und Sicherheit
checkout-email-shared = Der Verkäufer erhält mit deiner Bestellung deine E-Mail-Adresse.
checkout-withdrawal = So widerrufst du

## The studio.

seller-form-title = Verkäuferangaben
seller-form-lead = Für alle sichtbar bei deinen Drops, außerdem auf Belegen.
seller-form-saved = Gespeichert. Deine laufenden und geplanten Drops zeigen diese Angaben. Frühere Bestellungen behalten ihre Belege.
seller-form-kind = Ich verkaufe
seller-form-trader = Gewerblich
seller-form-private = Privat
seller-form-kind-hint = Wer regelmäßig Dinge herstellt oder einkauft, um sie zu verkaufen, handelt in der Regel gewerblich.
seller-form-choose-kind = Wähle, ob du gewerblich oder privat verkaufst.
seller-form-name = Vollständiger Name oder Firma
seller-form-address = Postanschrift (öffentlich)
seller-form-address-hint = Mit Land. Pflicht für gewerbliche Verkäufer.
seller-form-email = E-Mail-Adresse für Käufer (öffentlich)
seller-form-email-hint = Antworten auf Bestellmails gehen an diese Adresse.
seller-form-phone = Telefonnummer (öffentlich, optional)
seller-form-registration = USt-IdNr. und Handelsregisternummer (optional)
terms-form-text = Deine Bedingungen und Rückgaberegeln
terms-form-text-hint = Optional. Käufer sehen sie vor dem Bezahlen, und jede Bestellung behält die Fassung, die für sie galt.
terms-form-statement = Ein Satz, den Käufer ankreuzen müssen
terms-form-statement-hint = Optional, etwa „Ich bin mindestens 18 Jahre alt“.
terms-form-save = Bedingungen speichern

## Errors of the API.

detail-no-seller-details = Du hast noch keine Verkäuferangaben eingetragen.
field-trader-address = ist für gewerbliche Verkäufer Pflicht

## Checkout

checkout-title = Fast deins
checkout-page-title = Kasse
checkout-address-title = Wohin soll es gehen?
checkout-pickup-title = Wann holst du es ab?
checkout-payment-title = Wie möchtest du zahlen?
checkout-held-for = Für dich reserviert <b>{ $time }</b>
checkout-onward = Weiter
order-items =
    { $count ->
        [one] { $count } Artikel
       *[other] { $count } Artikel
    }
order-shipping = Versand
checkout-ships-by = Versand bis
checkout-or-card = oder mit Karte bezahlen
checkout-new-total = Mit dem Versand an diese Adresse beträgt der Gesamtbetrag { $total }. Es wurde noch nichts abgebucht. Prüfe den Betrag und bezahle dann.
checkout-card-unloaded = Das Zahlungsformular wurde nicht geladen. Prüfe deine Verbindung oder deinen Werbeblocker und lade die Seite dann neu.
checkout-offline = Wir konnten den Shop nicht erreichen. Deine Eingaben sind noch da, und deine Reservierung läuft weiter. Prüfe deine Verbindung und versuche es erneut.
checkout-unconfirmed = Wir konnten den Shop nicht erreichen und wissen deshalb noch nicht, ob deine Zahlung gestartet wurde. Prüfe deine Verbindung und versuche es erneut. Es wird nichts doppelt abgebucht.
checkout-wallet-again = Prüfe deinen Rabattcode und den Gesamtbetrag, und wähle dann noch einmal das Wallet.

## Confirmation

order-has-shipped = Deine Bestellung ist unterwegs
order-thanks = Danke für deine Bestellung!
order-thanks-paid = Vielen Dank! Deine Zahlung ist eingegangen.
order-other-unpaid =
    { $count ->
        [one] In einer anderen Bestellung ist noch { $count } Artikel zu bezahlen.
       *[other] In einer anderen Bestellung sind noch { $count } Artikel zu bezahlen.
    }
order-no-mail = Dieser Shop verschickt keine E-Mails. Du findest die Bestellung jederzeit unter „{ layout-orders }“.
order-receipts-off = Belege per E-Mail sind in deinen <a href="/settings">Einstellungen</a> ausgeschaltet.
order-email-undeliverable = E-Mails an <bdi>{ $email }</bdi> konnten nicht zugestellt werden. Korrigiere oder bestätige die Adresse in deinen <a href="/settings">Einstellungen</a>.
order-follow = Verpasse nicht den nächsten Drop von <bdi>{ $creator }</bdi>.
order-follow-button = Folgen
order-following = Du folgst <bdi>{ $creator }</bdi>.
order-shipment = Verschickt mit <bdi>{ $carrier }</bdi>
order-shipment-number = Verschickt mit <bdi>{ $carrier }</bdi>: <bdi>{ $number }</bdi>
order-pickup-delayed = Es wurde eine Verzögerung bis zum { $day } angekündigt: { $reason }
# As in English
order-details = Details
order-id = Bestell-ID: <code data-copy tabindex="0">{ $id }</code>
orders-refunded = { $amount } erstattet
receipt-number = Belegnummer: { $id }

## Carts and the lines of an order

checkout-one-more = Eins mehr
checkout-one-fewer = Eins weniger
checkout-remove = Entfernen
checkout-continue = Weiter einkaufen
checkout-new-lines = Dein Warenkorb hat sich geändert. { $changes } Der Gesamtbetrag ist jetzt { $total }. Es wurde noch nichts abgebucht. Prüfe die Artikel und bezahle dann.
checkout-cart-news = Dein Warenkorb hat sich geändert. { $changes } Neuer Gesamtbetrag: { $total }
checkout-cart-changed = Dein Warenkorb hat sich geändert, und es wurde nichts abgebucht. Prüfe die Artikel und bezahle dann.
checkout-not-for-sale = Nicht mehr erhältlich
checkout-blocked-cart = Etwas in deinem Warenkorb wird nicht mehr verkauft. Entferne es, um fortzufahren. Deine anderen Artikel bleiben reserviert.
checkout-blocked = Dieser Artikel wird nicht mehr verkauft. Storniere die Bestellung und wähle dann einen anderen Artikel aus dem Drop.
checkout-blocked-link = Du kannst noch nicht bezahlen: Ein Artikel wird nicht mehr verkauft.
checkout-rates = Der Versand kostet { $first } für den ersten Artikel und { $further } für jeden weiteren.
checkout-joins-parcel = Wird mit deiner Bestellung { $reference } verschickt, deshalb kostet der Versand höchstens { $further } je Artikel.
checkout-joins-parcel-free = Wird ohne Aufpreis mit deiner Bestellung { $reference } verschickt.
order-ships-with = In einem Paket mit deiner Bestellung { $reference }
order-units-withdrawn = { $count } widerrufen
withdrawal-units = Menge, die du zurückgibst
withdrawal-units-error = Wähle mindestens einen Artikel und nicht mehr, als du hast.
withdrawal-statement-chosen = Hiermit widerrufe ich den Vertrag über diese Artikel der Bestellung.

## Reserving again after the time to pay has run out

again-button = Erneut reservieren
again-nothing = Wir konnten nichts erneut reservieren.
again-none = Wir konnten { $item } nicht erneut reservieren.
again-fewer = { $item }: Wir konnten nur { $count } von { $wanted } erneut reservieren.
again-sold-out = Davon ist gerade nichts mehr frei.
again-other-ways = Auf die Warteliste oder nachsehen, was es noch gibt
