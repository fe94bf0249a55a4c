### Errores de los carritos y de los paquetes compartidos.

problem-no_cart = Hace falta un pedido aparte
problem-cart_full = El carrito está lleno
problem-product_limit_reached = Se ha alcanzado el límite de este producto
problem-item_unavailable = Un artículo no está disponible
problem-shared_parcel = El pedido comparte paquete
detail-line-unavailable = Un artículo ya no está a la venta. Si está en tu carrito, quítalo para pagar los demás.
detail-line-product-limit = El límite de este producto es de { $limit } por persona.
detail-line-no-cart = Este drop no tiene carrito. Cada artículo es un pedido aparte.
detail-line-long-hold = Este pedido está reservado más tiempo que un carrito, así que no se le puede añadir nada. Pide los demás artículos por separado.
detail-line-while-paying = El pedido se está pagando, así que sus artículos no se pueden cambiar ahora.
detail-line-cart-full = Un pedido puede tener como máximo { $lines } artículos distintos y { $units } unidades.
detail-line-own-price = El total no es el precio del drop por la cantidad, porque el artículo tiene su propio precio o se añaden impuestos. Envía el total en la URL, como en /v1/orders?expected_amount=2450, con una nueva clave de idempotencia. No se ha cobrado nada.
detail-parcel-closed = El paquete de tu pedido anterior ha salido o ha cambiado, así que también cambia el envío. No se ha cobrado nada.
detail-shared-parcel = Este pedido se envía junto con otro que aún no está pagado. Inténtalo de nuevo cuando ese esté pagado o haya caducado.
