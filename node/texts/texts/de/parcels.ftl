### Pakete mit einem Teil der Bestellung, und Artikel mit eigenem Versand.

field-postage-without-shipping = muss bei einem Artikel ohne Versand leer bleiben
field-shipment-lines = muss Stücke nennen, die noch zu verschicken sind, jeden Artikel einmal
detail-last-shipment = Eine Bestellung kann { $most } Sendungen haben, und die letzte muss den ganzen Rest enthalten.
