### Los precios y las cantidades de un drop publicado.

problem-item_changed = El artículo ha cambiado
detail-item-changed = El precio o la cantidad de «{ $sku }» ha cambiado mientras tanto. No se ha guardado nada.
detail-item-held = El artículo «{ $sku }» está reservado a su precio actual. El precio se podrá cambiar cuando ese pedido se pague, se cancele o caduque. No se ha guardado nada.
detail-item-too-few = La cantidad de «{ $sku }» incluye lo vendido y lo reservado, así que debe ser al menos { $least }. No se ha guardado nada.
detail-item-only-price = El drop ya ha empezado, así que un cambio solo puede corregir precios, gastos de envío y clases de impuesto, y «{ $sku }» es nuevo o difiere en algo más. Para añadir artículos o cambiar sus existencias, usa /items del drop. No se ha guardado nada.
field-change-sku = nombra «{ $sku }», que no es un artículo del drop
field-price-of-no-item = no es el precio de ningún artículo; indica los artículos que quieres corregir
mail-place-price-subject = Nuevo precio: { $product }
mail-place-price-text = Ha cambiado un precio en { $product }. Esto es lo que cuesta ahora tu selección. Conservas tu puesto y solo pagas si completas la compra.
inbox-place-price-changed = Algo de tu selección en <b dir="auto">{ $product }</b> tiene un nuevo precio; conservas tu puesto
drop-price-changed = El precio ha cambiado: { $item } cuesta ahora { $price } en vez de { $before }. Vuelve a pulsar si aceptas el nuevo precio.
again-new-price = { $item } cuesta ahora { $price } en vez de { $before }.
drop-ends-at = fin: { $time }
drops-ends = Termina: { $day }
mail-news-ends = Fin de la venta: { $time }.
table-title = Artículos y precios
table-sales = Ventas por artículo
table-quantity = Quedan
table-to-shelf = Guardarlas en mi estante
table-on-sale = A la venta
table-unsold = { $count } sin vender
table-own-shipping = { $amount } de envío por unidad
table-no-shipping = no necesita envío
table-early-note = Las cifras incluyen el <a href="/studio/drops/{ $drop }/items">acceso anticipado</a>. Puedes pausarlo en <a href="/studio/drops/{ $drop }">su propia página</a>.
table-closed = Este drop ya no está a la venta, así que no se ha guardado nada.
table-item-removed = Un artículo que has cambiado ya no está en el drop. No se ha guardado nada. Revisa los demás y vuelve a guardar.
table-price-changed = El precio se cambió a { $price } mientras esta página estaba abierta. Vuelve a guardar para sustituirlo por el tuyo.
table-price-held = Alguien lo ha reservado por { $price }. El precio se podrá cambiar cuando ese pedido se pague, se cancele o caduque. Pausa el drop para evitar nuevas reservas.
table-quantity-changed = La cantidad se cambió a { $count } mientras esta página estaba abierta. Vuelve a guardar para sustituirla por la tuya.
table-quantity-most = La cantidad puede ser como máximo { $count }.
table-sold-for = ventas: { $count }, ingresos: { $amount }
