### Pakete mit einem Teil der Bestellung, und Artikel mit eigenem Versand.

field-postage-without-shipping = muss bei einem Artikel ohne Versand leer bleiben
