### States and provinces, places that are not shipped to, and added tax.

## Errors of the API

field-region-stays = tiene otros gastos de envío u otro tipo de impuesto que los cobrados por el pedido
field-region = debe ser un estado o una provincia de { $country }
field-region-is-country = tiene su propio código de país: indica { $country } como país
field-region-not-served = es { $region }, adonde el drop no se envía
field-region-of-postal-code = debe ser { $region }, a donde pertenece el código postal
field-destination-twice = indica el mismo lugar que { $other }: { $place }
field-destinations-all-excluded = debe incluir un destino al que se envíe
field-free-from = debe ser mayor que 0
field-not-with-postage = no se puede combinar con postage
field-postage-required = es obligatorio, salvo que not_shipped sea true

## What buyers read

terms-plus-tax = más impuestos
terms-plus-tax-rate = más un { $rate } % de impuestos
terms-free-from-sum = envío gratis desde { $sums }
terms-not-shipped = sin envío a { $places }
terms-rates-except = { $rates }. Sin envío a { $places }
terms-postage-from-region = más { $price } de gastos de envío ({ $places }), con recargo para algunos destinos
terms-free-postage-from-region = envío gratis ({ $places }), de pago a algunos destinos
order-tax = Impuestos
order-added-tax = Impuestos ({ $rate } %)
receipt-tax-after-refunds = Impuestos tras los reembolsos
address-update-total = Actualizar el total
address-region-not-served = Este pedido no se puede enviar a { $region }.
address-region-other-rates = Este pedido no se puede enviar a { $region }: el envío y los impuestos se cobraron para otro destino. El vendedor puede cambiarlo mientras no se haya enviado nada.
address-region-of-postal-code = Este código postal es de { $region }.

## The planner

planner-not-shipped = Sin envío
planner-tax-added = Añadir los impuestos al pagar, sobre los precios y el envío
planner-error-place-unclear = «{ $typed }» puede ser «{ $one }» o «{ $other }». Escribe el nombre completo.
planner-error-all-excluded = Añade un destino al que sí envíes.
planner-error-pickup-tax = Escribe el impuesto de las recogidas, o 0 si no hay.
planner-error-row-tax = Escribe el impuesto de este destino, o 0 si no hay.
planner-summary-tax-added = Impuestos añadidos al pagar
planner-tax-added-hint = Si no, van incluidos en tus precios.
planner-summary-not-shipped = Sin envío a { $places }
planner-rate-free = Gratis desde
planner-rate-reduced = Reducido %
planner-rate-untaxed = Envío exento
planner-free-shipping = Envío gratis desde un importe
planner-more-tax = Tipos reducidos y exenciones
planner-reduced-tax = Tipo reducido en % (opcional)
planner-reduced-tax-hint = Lo mismo, para los artículos que marques como «Reducido».
planner-rates-fold = Envío e impuestos
planner-rates-corrected = Un pedido pagado solo cambia si aplicas las tarifas en su página. Los demás ven el total antes de pagar.
planner-error-unshipped-tax = Escribe el impuesto de los pedidos sin envío, o 0 si no hay.
planner-error-reduced-tax = Escribe el tipo reducido, o el general si no existe.
items-error-unshipped-tax = A este drop le falta el impuesto de los pedidos sin envío. Edita primero «Envío e impuestos» o elige «Exento».
items-error-reduced-tax = A este drop le falta un tipo reducido. Edita primero «Envío e impuestos».
items-tax = Impuesto
tax-class-standard = General
tax-class-reduced = Reducido
tax-class-untaxed = Exento
planner-class-follows = El nuevo impuesto de un artículo también se aplica en tus otros drops que no han terminado.
detail-no-reduced-rate-in = No se guardó nada: «{ $name }» también tiene este artículo, y no tiene un tipo reducido. Añádelo primero allí.
planner-corrects-defaults = Usar estas tarifas también en los nuevos drops
items-error-several-sizes = Pon cada talla en su propia fila, con «Añadir talla o variante».
