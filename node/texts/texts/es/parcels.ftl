### Paquetes con una parte del pedido, y artículos con su propio envío.

field-postage-without-shipping = debe quedar vacío en un artículo sin envío
field-shipment-lines = debe indicar unidades que aún estén por enviar, cada artículo una sola vez
detail-last-shipment = Un pedido puede tener { $most } envíos, y el último debe incluir todo lo que queda.
