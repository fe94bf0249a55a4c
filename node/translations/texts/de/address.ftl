### Shipping addresses.

## Labels. The kinds are those of Google's address metadata.

address-title = Lieferadresse
address-country = Land
address-name = Vor- und Nachname
address-street = Straße und Hausnummer
address-line2 = Adresszusatz oder Firma
address-line2-district = Adresszusatz und Stadtteil
address-city =
    { $kind ->
        [district] Bezirk
        [post_town] Ort
        [suburb] Ort
       *[city] Ort
    }
address-region =
    { $kind ->
        [area] Region
        [county] County
        [department] Departamento
        [district] Distrikt
        [emirate] Emirat
        [island] Insel
        [oblast] Oblast
        [parish] Parish
        [prefecture] Präfektur
        [state] Bundesstaat
       *[province] Provinz
    }
address-postal-code =
    { $kind ->
        [eircode] Eircode
        [pin] PIN-Code
        [zip] ZIP-Code
       *[postal] Postleitzahl
    }
address-phone = Telefon, für den Versanddienst
# As in English
address-optional = { $label } (optional)

## Buttons

address-change = Adresse ändern
address-save = Adresse speichern
address-update-country = Für dieses Land aktualisieren

## Errors

address-missing = „{ $label }“ ist ein Pflichtfeld.
address-country-error = Wähle ein Land aus der Liste.
address-postal-code-error = Gib eine gültige Postleitzahl ein, zum Beispiel { $example }.
address-region-error = Wähle einen Eintrag aus der Liste.
address-select = Auswählen…
address-no-number = Fehlt die Hausnummer? Ergänze sie, oder fahre fort, wenn es keine gibt.
address-territory = Diese Postleitzahl gehört zum Gebiet { $country }. Versand und Steuer werden dafür berechnet.
address-territory-error = Diese Postleitzahl gehört zum Gebiet { $country }. Dorthin kann diese Bestellung nicht versendet werden.
address-phone-error = Gib eine gültige Telefonnummer ein oder lass das Feld leer.
address-too-long = Verwende höchstens { $most } Zeichen.
address-invalid = Prüfe diese Angabe.
