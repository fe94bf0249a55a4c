### Paquetes con una parte del pedido, y artículos con su propio envío.

field-postage-without-shipping = debe quedar vacío en un artículo sin envío
