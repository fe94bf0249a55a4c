## Who sells, on the pages of drops, products and orders.

seller-sold-by = Verkauft von
seller-is-trader = Gewerblicher Verkäufer
seller-is-private = Privatverkauf. EU-Verbraucherrechte wie das Widerrufsrecht gelten nicht.
seller-contact = Verkäufer kontaktieren
product-safety = Hersteller und Sicherheit
checkout-item = Artikel
checkout-email-shared = Der Verkäufer erhält mit deiner Bestellung deine E-Mail-Adresse.
checkout-withdrawal = So widerrufst du

## The studio.

seller-form-title = Verkäuferangaben
seller-form-lead = Diese Angaben sind öffentlich. Käufer sehen sie bei deinen Drops, vor dem Bezahlen und auf Belegen.
seller-form-saved = Gespeichert. Neue Drops zeigen diese Angaben, geplante Drops, sobald du sie bearbeitest. Gestartete Drops behalten ihre Angaben.
seller-form-not-saved = Es wurde nichts gespeichert. Prüfe die markierten Felder.
seller-form-this-field = Dieses Feld
seller-form-kind = Ich verkaufe
seller-form-trader = Gewerblich
seller-form-private = Privat
seller-form-kind-hint = Wer regelmäßig Dinge herstellt oder einkauft, um sie zu verkaufen, handelt in der Regel gewerblich.
seller-form-choose-kind = Wähle, ob du gewerblich oder privat verkaufst.
seller-form-name = Vollständiger Name oder Firma
seller-form-address = Anschrift
seller-form-address-hint = Mit Land. Pflicht für gewerbliche Verkäufer.
seller-form-email = E-Mail-Adresse für Käufer
seller-form-email-hint = Antworten auf Bestellmails gehen an diese Adresse.
seller-form-phone = Telefonnummer (optional)
seller-form-registration = USt-IdNr. und Handelsregisternummer (optional)
seller-details-missing = <a href="/studio/seller-details">Trage deine Verkäuferangaben ein</a>, bevor du einen Drop planst. So wissen Käufer, wer verkauft, und können dich erreichen.
studio-product-safety-note = Name, Anschrift und E-Mail-Adresse des Herstellers sowie Warnhinweise
studio-the-safety-information = Der Text zu Hersteller und Sicherheit

## Errors of the API.

detail-no-seller-details = Du hast noch keine Verkäuferangaben eingetragen.
field-trader-address = ist für gewerbliche Verkäufer Pflicht
