### Shipping addresses.

## Labels. The kinds are those of Google's address metadata.

address-title = Shipping address
address-country = Country
address-name = Full name
address-street = Street address
address-line2 = Apartment, suite or company
address-line2-district = Apartment and neighborhood
address-city =
    { $kind ->
        [district] District
        [post_town] Town or city
        [suburb] Suburb
       *[city] City
    }
address-region =
    { $kind ->
        [area] Region
        [county] County
        [department] Department
        [district] District
        [emirate] Emirate
        [island] Island
        [oblast] Oblast
        [parish] Parish
        [prefecture] Prefecture
        [state] State
       *[province] Province
    }
address-postal-code =
    { $kind ->
        [eircode] Eircode
        [pin] PIN code
        [zip] ZIP code
       *[postal] Postal code
    }
address-phone = Phone, for the carrier
address-optional = { $label } (optional)

## Buttons

address-change = Change address
address-save = Save address
address-update-country = Update for this country

## Errors

address-missing = { $label } is required.
address-country-error = Choose a country from the list.
address-postal-code-error = Enter a valid code, such as { $example }.
address-region-error = Choose one from the list.
address-select = Select…
address-no-number = Is the house number missing? Add it, or continue if there is none.
address-territory = This postal code is in { $country }, so shipping and tax are calculated for { $country }.
address-territory-error = This postal code is in { $country }. This order cannot be shipped there.
address-phone-error = Enter a valid phone number, or leave this empty.
address-too-long = Use at most { $most } characters.
address-invalid = Check this entry.
