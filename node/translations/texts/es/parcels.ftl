### Paquetes con una parte del pedido, y artículos con su propio envío.

field-postage-without-shipping = debe quedar vacío en un artículo sin envío
field-shipment-lines = debe indicar unidades que aún estén por enviar, cada artículo una sola vez
detail-last-shipment = Un pedido puede tener { $most } envíos, y el último debe incluir todo lo que queda.

## Las páginas del vendedor.

sales-status-partly-shipped = Enviado en parte
sales-done-partly-shipped = Envío guardado. El resto del pedido sigue por enviar.
shipping-some-items = Enviar solo algunos artículos
shipping-units = En este paquete
shipping-units-open = { $count } por enviar
shipping-wrong-units = Indica cuántas unidades de cada artículo van en este paquete: al menos una en total, y no más de las que quedan por enviar.
shipping-number-used = Un paquete anterior de este pedido ya tiene este número de seguimiento.
shipping-number-twice = El pedido { $reference } tiene el mismo número de seguimiento y va a otra dirección.
shipping-rest = Queda por enviar:
shipping-rest-of-order = El resto de un pedido enviado en parte
shipping-slip-rest = Otros artículos de este pedido ya se enviaron antes.
shipping-undo-units = Sus artículos vuelven a quedar por enviar.
shipping-unselected = Estos pedidos van en el mismo paquete, pero no los has seleccionado. Siguen en tu lista si no los marcas.
item-needs-no-shipping = sin envío

## Las páginas y los correos del comprador.

order-has-partly-shipped = Una parte de tu pedido está en camino
order-partly-sent = Enviado en parte
order-rest-follows = Falta por enviar:
mail-partly-shipped-subject = Enviado en parte: { $product } (pedido { $reference })
mail-partly-shipped-text = Una parte de tu pedido está en camino. El resto se enviará por separado.
mail-rest-shipped-text = El resto de tu pedido está en camino.
mail-shipped-in-parcel = En este paquete
mail-shipped-latest = { $carrier } (último envío)
mail-shipped-follows = Falta por enviar
mail-delay-rest-text = El vendedor prevé ahora enviar el resto de tu pedido como muy tarde el { $date }, por este motivo:

## Artículos con su propio envío.

terms-postage-by-item = envío desde { $price }, según el artículo
terms-rates-of-items = { $rates }. Artículos con su propio envío, por unidad, más la diferencia para destinos más caros: { $items }
checkout-own-rates = Algunos de estos artículos tienen sus propios gastos de envío.
checkout-joins-parcel-plain = Se envía con tu pedido { $reference }, así que solo pagas lo que añaden estos artículos.
detail-parcel-busy = El envío depende de tu otro pedido de este paquete. Termina o cancela antes su pago. No se ha cobrado nada.
detail-difference-changed = La diferencia ha cambiado, así que no se ha guardado nada.
order-rates-kept = Los pedidos pagados conservan sus tarifas hasta que apliques las nuevas a cada uno.
order-rates-orders = Ver pedidos pagados
order-rates-differ = El drop tiene ahora otras tarifas de envío o impuestos.
order-rates-start = Ver diferencia
order-rates-title = ¿Aplicar las tarifas actuales?
order-rates-less = El pedido cuesta { $amount } menos.
order-rates-more = El pedido cuesta { $amount } más. Lo asumes tú, y el cliente no paga nada más.
order-rates-note = Los cambios se contabilizan hoy. Los meses anteriores no cambian.
order-rates-save = Aplicar tarifas
order-rates-done = Se han aplicado las tarifas.
address-change-title = ¿Enviar a esta dirección?
address-change-less = Allí cuesta { $amount } menos.
address-change-more = Allí cuesta { $amount } más. Lo asumes tú, y el cliente no paga nada más.
address-change-same = El total no cambia.
address-change-less-tax = El impuesto en tus cuentas baja { $amount }.
address-change-more-tax = El impuesto en tus cuentas sube { $amount }.
address-change-not-served = Este drop no tiene tarifas para ese lugar. El envío queda como se pagó, y se aplica su tipo de impuesto general. Para otro tipo, añade antes el lugar al drop.
address-change-refund = Reembolsar { $amount } al cliente
sales-event-changed-by-buyer = Dirección o nota cambiada por el cliente
sales-changed-by-buyer = El cliente cambió la dirección o la nota después de pagar. Revisa tu etiqueta.
address-change-either-tax = Impuesto en tus cuentas: { $refunded } con el reembolso, { $kept } sin él.
