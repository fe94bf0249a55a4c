### El estante y los productos en el estudio.

catalog-add = Añadir producto
catalog-pick = Elige un producto
catalog-pick-another = Ese producto se eliminó. Elige otro.
catalog-empty = Añade tu primer producto
catalog-status = Estado
catalog-all = Todos
catalog-tab-drafts = Borradores
catalog-draft = Borrador
catalog-draft-hint = Oculto hasta que lo publiques o publiques su primer drop.
catalog-published = Publicado
catalog-published-hint = Visible en la búsqueda y en la lista de todos tus productos.
catalog-was-announced = Un drop ya anunció este producto, así que no puede volver a ser un borrador.
catalog-search = Nombre o etiqueta
catalog-search-continues = Sin resultados por ahora. La búsqueda sigue en la página siguiente.
catalog-no-results = No se encontraron productos
catalog-view = Ver
catalog-saved = Producto guardado.
catalog-name = Nombre
catalog-description = Descripción (opcional)
catalog-photos = Fotos
catalog-photos-hint = Hasta 8. La primera es la portada.
catalog-portrait = Foto de perfil
catalog-photo = Foto { $number }
catalog-photo-keep = Conservar
catalog-price = Precio
catalog-currency = Moneda
catalog-price-hint = Un precio nuevo vale para los drops nuevos. Estos conservan el suyo:
catalog-more-drops = Ver todos los drops
catalog-details = Etiquetas, seguridad y más
catalog-tags = Etiquetas
catalog-tags-hint = Sepáralas con comas.
catalog-sku = Referencia (SKU)
catalog-sku-hint = Tu propio número de artículo, para albaranes y exportaciones. Cada talla o variante guardada tiene su propio campo.
catalog-error-sku-of-former-variant = Esta variante ya no está en la lista. Vacía este campo y guarda; después escribe la referencia con el nuevo nombre.
catalog-safety = Fabricante e información de seguridad
catalog-safety-hint = Nombre, dirección y correo del fabricante, y las advertencias.
catalog-message-hint = Solo lo lee quien ha pagado este producto, en cualquier drop.
catalog-fresh-hint = Empieza con tu última tanda, y lo que no se vende no va a tu estante.
catalog-fresh = Recién hecho para cada drop
catalog-image-url = URL de la imagen
catalog-image-url-hint = Una imagen de otro sitio, que se usa si no hay fotos.
catalog-save-and-plan = Continuar con el drop
catalog-save-only = Guardar para más tarde
catalog-delete = Eliminar producto
catalog-delete-title = ¿Eliminar este producto?
catalog-delete-hint = Desaparece de tu página y de la búsqueda, y no se podrá vender en drops nuevos. Los pedidos conservan su nombre y su portada. No se puede deshacer.
catalog-delete-drops = Estos drops siguen vendiendo si no los cancelas:
catalog-deleted = Producto eliminado.
catalog-is-deleted = Este producto se eliminó. Sus drops y pedidos no cambian.
catalog-error-name = Escribe un nombre.
catalog-error-currency = Elige la moneda del precio.
catalog-error-changed = Este producto cambió mientras lo editabas. Guarda de nuevo para sustituir sus datos por estos.
catalog-error-sent-before = Este formulario ya se envió. Revisa tus productos y guarda de nuevo si quieres otro.
catalog-variants = Tallas o variantes
catalog-variants-hint = Opcional. Una por línea, como «Negro / M». Para darle su propio precio, escribe «A1 = 145». Para darle su propia foto, añade el enlace al final de la línea.
catalog-more-images = Más URL de imágenes
catalog-more-images-hint = Una por línea. Se muestran mientras el otro sitio las conserve.
catalog-sold = Vendido
catalog-sold-units =
    { $count ->
        [one] { $count } vendida
       *[other] { $count } vendidas
    }
catalog-on-sale = { $count } a la venta en «<bdi>{ $drop }</bdi>»
catalog-planned = { $count } próximamente en «<bdi>{ $drop }</bdi>»
catalog-paused = { $count } en pausa en «<bdi>{ $drop }</bdi>»
catalog-in-edition = en la edición por tiempo limitado «<bdi>{ $drop }</bdi>»

shelf-products = Productos
shelf-product-count = { $count ->
    [one] { $count } producto
   *[other] { $count } productos
}
shelf-more = Más
shelf-tab-shelf = En el estante
shelf-tab-drop = En un drop
shelf-column-shelf = Estante
shelf-column-drop = En drop
shelf-units-on-shelf = { $count } en el estante
shelf-units-in-drop = { $count } en un drop
shelf-units-gone = { $count } de baja
shelf-sold-pieces = Piezas vendidas
shelf-variant = Variante
shelf-no-variant = Sin variante
shelf-sold-elsewhere = Vendido fuera
shelf-how-many-sold = Cuántas se vendieron fuera
shelf-came-back = Ha vuelto
shelf-made-more = Uno más
shelf-edit = Editar
shelf-saved = Guardado.
shelf-check = Revisa la cantidad
shelf-check-counts = Revisa las cantidades de tu estante
shelf-how-many = ¿Cuántos hay en tu estante?
shelf-besides-drops = Aparte de { $count } en un drop
shelf-set-count = Confirmar
shelf-not-counted = Las cantidades aparecerán cuando termine la actualización de la tienda.
shelf-cancel-hold = Cancelar la reserva
shelf-cancel-hold-effect = Aún no está pagado. Si cancelas la reserva, pierde todo su carrito, y esto cuenta como vendido fuera.
shelf-keep-hold = Mantenerla
shelf-go-back = Volver
shelf-error-number = Escribe un número entero, como 0 o 12.
shelf-error-sent-before = Esa página estaba desactualizada. No se ha cambiado nada.

detail-shelf-none-free = No queda ninguno, ni en el estante ni en un drop. No se ha cambiado nada.
detail-shelf-few-free = Solo tienes { $count }. No se ha cambiado nada.
detail-shelf-batch = Unidades que quedan de la tanda de este drop: { $count }. No se cambió nada. Para otra tanda, abre el artículo en su drop.
detail-moves-at-once = Las inscripciones o el acceso anticipado empezarían ya, así que las unidades no pueden seguir a la venta en sus drops. No se guardó nada.
detail-shelf-held = Alguien lo tiene en su carrito (pedido { $reference }).
detail-shelf-being-paid = Alguien lo está pagando ahora, así que no se ha cambiado nada. Si ya no lo tienes, reembolsa el pedido { $reference } cuando esté pagado.
detail-shelf-none-away = No pueden volver más de los que han salido: { $count }. No se ha cambiado nada.
detail-shelf-changed = La cantidad ha cambiado a { $count } mientras tanto. Revísala y vuelve a indicarla.
detail-not-on-shelf = Ahora hay { $left } de «{ $sku }» en tu estante, y no basta. No se ha cambiado nada.
field-from-shelf = necesita una cantidad al menos igual
field-shelf-variant = debe ser una de las variantes del producto
field-shelf-per-variant = debe indicarse para cada variante
field-shelf-kind = no sirve para este tipo de cambio
field-came-back-needs-restock = necesita restock o returned
detail-variant-name-taken = Otra variante de este producto se llama o se llamaba «{ $name }». No se guardó nada.
field-shelf-query = o drop_id es necesario, pero no ambos
problem-unit_held = La unidad está reservada
problem-unit_being_paid = La unidad se está pagando
problem-moves_at_once = Las unidades se moverían ya
