### Los precios y las cantidades de un drop publicado.

problem-item_changed = El artículo ha cambiado
detail-item-changed = El precio o la cantidad de «{ $sku }» ha cambiado mientras tanto. No se ha guardado nada.
detail-item-held = El artículo «{ $sku }» está reservado a su precio actual. El precio se podrá cambiar cuando ese pedido se pague, se cancele o caduque. No se ha guardado nada.
detail-item-too-few = La cantidad de «{ $sku }» incluye lo vendido y lo reservado, así que debe ser al menos { $least }. No se ha guardado nada.
detail-item-only-price = El drop ya ha empezado, así que un cambio solo puede corregir precios, y «{ $sku }» es nuevo o difiere en algo más. Para añadir artículos o cambiar sus existencias, usa /items del drop. No se ha guardado nada.
field-change-sku = nombra «{ $sku }», que no es un artículo del drop
field-price-of-no-item = no es el precio de ningún artículo; indica los artículos que quieres corregir
mail-place-price-subject = Nuevo precio: { $product }
mail-place-price-text = Ha cambiado un precio en { $product }. Esto es lo que cuesta ahora tu selección. Conservas tu puesto y solo pagas si completas la compra.
inbox-place-price-changed = Algo de tu selección en <b dir="auto">{ $product }</b> tiene un nuevo precio; conservas tu puesto
