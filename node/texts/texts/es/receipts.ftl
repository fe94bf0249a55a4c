### Bills, receipts and credit notes.

cart-free-shipping = Faltan { $amount } para el envío gratis
cart-ships-free = Envío gratis
checkout-new-rates = El vendedor ha cambiado el envío o los impuestos, y el total es ahora { $total }. Aún no se te ha cobrado nada. Revisa el total y paga.
bill-reduction = A cargo del vendedor
bill-overpaid = Pagado de más tras el cambio de dirección
bill-other-countries = países sin tarifa propia
document-number = Número
document-date = Fecha de emisión
document-rate = Tipo impositivo
document-percent = { $rate } %
document-net = Base
receipt-line-rate = { $rate } % de impuestos
receipt-later = Después de este recibo
receipt-swap = Cambio de { $count } × <bdi>{ $old }</bdi> por <bdi>{ $new }</bdi>
receipt-correction = Corrección del { $date }
credit-note-title = Nota de abono
credit-note-receipt = Recibo original
credit-note-void = Anulada
credit-note-void-since = Anulada el { $date }: este reembolso ha fallado.
mail-receipt-net = Base imponible ({ $rate } %)
field-bill-not-shipped = no es un destino al que se pueda enviar este pedido
field-bill-pickup = requiere un drop con recogida y no se puede combinar con country
field-shipping-amount-alone = no se puede combinar con amount, shipping ni shipping_share
checkout-lost-country = El vendedor no envía ahora a este país: { $country }.
receipt-address-changed = Cambiada tras la compra
