### States and provinces, places that are not shipped to, and added tax.

## Errors of the API

field-region-stays = has another shipping cost or tax rate than the order was charged
field-region = must be a state or province of { $country }
field-region-is-country = has a country code of its own: use { $country } as the country
field-region-not-served = is { $region }, which the drop does not ship to
field-region-of-postal-code = must be { $region }, where the postal code is
field-destination-twice = names the same place as { $other }: { $place }
field-destinations-all-excluded = must have a destination that is shipped to
field-postage-required = is required unless not_shipped is true
