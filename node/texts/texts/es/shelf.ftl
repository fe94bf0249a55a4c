### La estantería y los productos en el estudio.

catalog-add = Añadir producto
catalog-pick = Elige un producto
catalog-pick-another = Ese producto se eliminó. Elige otro.
catalog-empty = Añade tu primer producto
catalog-empty-hint = Déjalo como borrador hasta que quieras anunciar su drop.
catalog-status = Estado
catalog-all = Todos
catalog-tab-published = Publicados
catalog-tab-drafts = Borradores
catalog-draft = Borrador
catalog-draft-hint = Oculto hasta que lo publiques o publiques su primer drop.
catalog-published = Publicado
catalog-published-hint = Visible en la búsqueda y en la lista de todos tus productos.
catalog-was-announced = Un drop ya anunció este producto, así que no puede volver a ser un borrador.
catalog-search = Nombre o etiqueta
catalog-search-button = Buscar
catalog-search-continues = Sin resultados por ahora. La búsqueda sigue en la página siguiente.
catalog-no-results = No se encontraron productos
catalog-no-results-hint = Prueba con otra búsqueda u otro filtro.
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
catalog-price-hint = Un precio nuevo se aplica a los drops nuevos. Edita un drop para corregir su precio antes de que empiece. Estos conservan el suyo:
catalog-more-drops = Ver todos los drops
catalog-details = Etiquetas, seguridad y más
catalog-tags = Etiquetas
catalog-tags-hint = Sepáralas con comas.
catalog-safety = Fabricante e información de seguridad
catalog-safety-hint = Nombre, dirección y correo del fabricante, y las advertencias.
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
catalog-sold-at-least =
    { $count ->
        [one] al menos { $count } vendida
       *[other] al menos { $count } vendidas
    }
catalog-on-sale = { $count } a la venta en «<bdi>{ $drop }</bdi>»
catalog-planned = { $count } próximamente en «<bdi>{ $drop }</bdi>»
catalog-paused = { $count } en pausa en «<bdi>{ $drop }</bdi>»
catalog-left = { $count } sin vender de «<bdi>{ $drop }</bdi>»
catalog-in-edition = en la edición por tiempo limitado «<bdi>{ $drop }</bdi>»
