### States and provinces, places that are not shipped to, and added tax.

## Errors of the API

field-region-stays = tiene otros gastos de envío u otro tipo de impuesto que los cobrados por el pedido
field-region = debe ser un estado o una provincia de { $country }
field-region-is-country = tiene su propio código de país: indica { $country } como país
field-region-not-served = es { $region }, adonde el drop no se envía
field-region-of-postal-code = debe ser { $region }, a donde pertenece el código postal
field-destination-twice = indica el mismo lugar que { $other }: { $place }
field-destinations-all-excluded = debe incluir un destino al que se envíe
field-postage-required = es obligatorio, salvo que not_shipped sea true
