### Cambio de un artículo de un pedido pagado.

swap-start = Cambiar
swap-title = Cambiar un artículo
swap-for = El comprador recibe a cambio
swap-sold-out = No queda nada
swap-replacement = Reemplazo
swap-free = Disponibles: { $count }
swap-units = Cuántos
swap-units-needed = Indica cuántos quieres cambiar.
swap-note = Mismo total. Se avisa al comprador.
swap-note-shipped = Si cambias algo que ya has enviado, el artículo nuevo pasa a tu lista de envíos.
swap-nothing = Ningún otro artículo de este drop tiene el mismo precio. Reembolsa este y deja que el comprador vuelva a pedir.
swap-done = El artículo se ha cambiado.
swap-event = Cambiado
swap-made = { $count } × { $new } en lugar de { $old }
swap-replaced = { $count } × { $new } como reemplazo
swap-refused-cancelled = El drop se ha cancelado, así que sus pedidos se reembolsan y no se pueden modificar.
swap-refused-line = El pedido no contiene este artículo.
swap-refused-units = Cambia al menos uno, y no más de los que quedan en el pedido: { $count }.
swap-refused-withdrawn = El comprador ha desistido de esta compra. Reembólsala o pídele que retire el desistimiento.
swap-refused-item = Elige otro artículo del mismo drop.
swap-refused-unavailable = Ese artículo no está a la venta. No se ha cambiado nada.
swap-refused-price = Ese artículo tiene otro precio. Reembolsa el anterior y deja que el comprador vuelva a pedir.
swap-refused-shipping = Solo uno de los dos artículos se envía, así que no se pueden cambiar.
swap-refused-part = En este pedido no cabe otro artículo. Cambia todas las unidades o ninguna.
swap-refused-limit = El comprador superaría el límite de { $limit } de ese producto.
swap-refused-sold-out = No queda nada de ese artículo, o está reservado para quienes esperan. No se ha cambiado nada.
swap-refused-few = Quedan muy pocas unidades de ese artículo: { $count }. No se ha cambiado nada.
swap-refused-address = La dirección del comprador ya no está guardada, así que no se puede enviar nada más de este pedido.
inbox-order-swapped = El vendedor ha cambiado un artículo de tu pedido de <b dir="auto">{ $product }</b>
mail-swapped-subject = Artículo cambiado: { $product }
mail-swapped-text = El vendedor ha cambiado un artículo de tu pedido. El total no cambia. Si no lo has pedido, ponte en contacto con el vendedor.
