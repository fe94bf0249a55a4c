### States and provinces, places that are not shipped to, and added tax.

## Errors of the API

field-region-stays = hat andere Versandkosten oder einen anderen Steuersatz, als für die Bestellung berechnet wurde
field-region = muss ein Bundesstaat oder eine Provinz von { $country } sein
field-region-is-country = hat ein eigenes Länderkürzel: Gib { $country } als Land an
field-region-not-served = ist { $region }, wohin der Drop nicht versendet
field-region-of-postal-code = muss { $region } sein, denn dort liegt die Postleitzahl
field-destination-twice = nennt denselben Ort wie { $other }: { $place }
field-destinations-all-excluded = muss ein Ziel enthalten, an das versendet wird
field-postage-required = ist erforderlich, außer wenn not_shipped true ist
