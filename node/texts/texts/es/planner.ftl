### Productos, el planificador de drops y los valores predeterminados del estudio.

## The drop planner and editor

planner-title = Crear drop
planner-edit-title = Editar drop
planner-back = Volver al drop
planner-copied = Es una copia de tu drop. Las fechas y los códigos de acceso no se copian.
planner-check-fields = No se guardó nada. Revisa los campos marcados.
planner-publish = Publicar drop
planner-publish-hint = Al publicar se avisa a tus seguidores.
planner-publishes-draft = Tu borrador de producto también se hará público.
planner-save = Guardar
planner-edit-main = El límite, la protección y el final siguen al drop principal
planner-edit-early = Editar el acceso anticipado

planner-step-stock = Precio y existencias
planner-has-sizes = Este producto tiene tallas o variantes
planner-size = Talla
planner-quantity = Cantidad
planner-early-part = Anticip.
planner-add-size = Añadir talla
planner-clear-row = Vacía una fila para quitarla.
script-planner-remove = Quitar { $count }
planner-limit = Límite por persona
planner-limit-hint = Escribe 0 para no limitar.
planner-limit-raise = Durante la venta solo se puede subir.

planner-step-shipping = Envío e impuestos
planner-ships = ¿Lo envías?
planner-ships-yes = Sí, pedir una dirección
planner-ships-no = No: es digital, una entrada o se recoge
planner-rates = Tarifas de envío en { $currency }
planner-rates-hint = La tarifa es para la primera unidad de un pedido, y cada unidad extra puede sumar algo. La fila de un país prevalece sobre su región.
planner-destination = País
planner-rate = Tarifa
planner-rate-tax = IVA %
planner-add-rate = Añadir país
planner-region-eu = Unión Europea
planner-region-other = Resto del mundo
planner-ships-by = Envío antes del (opcional)
planner-tax = Impuesto en % (opcional)
planner-tax-hint = Incluido en el precio. Se aplica si un país no tiene tipo propio.
planner-save-defaults = Guardar para mis próximos drops

planner-step-schedule = Calendario
planner-start = ¿Cuándo empieza?
planner-start-now = Ahora
planner-start-later = Más tarde, con cuenta atrás
planner-starts = Fecha y hora de inicio
planner-end = Fijar una fecha de fin
planner-ends = Fecha y hora de fin
planner-ends-hint = Si no, sigue hasta que lo termines. Una edición por tiempo limitado necesita un fin.
planner-zone = Zona horaria
planner-zone-hint = Por ejemplo, Europe/Madrid

planner-options = Más opciones
planner-mode = ¿Cómo les llega el turno a los compradores?
planner-room = Sala de espera
planner-room-hint = Entran en los últimos 30 minutos y se les atiende en orden aleatorio. No vale si empieza ahora o es una edición por tiempo limitado.
planner-first = Por orden de llegada
planner-venue = Venta en un local, donde los compradores comparten una red
planner-venue-hint = Si no, con límite o sala de espera, una red o un dominio de correo reserva sin pagar como máximo una décima parte de las unidades, o dos pedidos.
planner-draw = Sorteo
planner-use-draw = Sortear entre todos los que participen
planner-draws = Cierre de inscripciones
planner-draws-hint = El sorteo es { $time } después.
planner-access = Acceso anticipado y drops privados
planner-who = ¿Quién puede comprar?
planner-access-all = Todo el mundo
planner-access-early = Todo el mundo, tras un acceso anticipado
planner-access-early-hint = Lo no vendido pasa a la venta general.
planner-access-only = Solo personas con acceso
planner-code = Código de acceso
planner-code-keep = Déjalo vacío para no cambiarlo.
planner-since = O seguidores desde el
planner-early-units = Unidades para el acceso anticipado
planner-early-sizes = Indica las unidades anticipadas junto a cada talla.
planner-early-starts = Inicio del acceso anticipado
planner-early-starts-hint = Déjalo vacío para empezar ya.
planner-protection = Protección contra la reventa
planner-protection-level = Nivel
planner-protected = Protegido
planner-protected-hint = Con un límite, los compradores confirman su correo, y se aplica también por buzón y tarjeta.
planner-email-only = Solo correo confirmado
planner-email-hint = El límite se aplica por buzón, no por tarjeta.
planner-open = Abierto
planner-open-hint = La compra más rápida, pero con más cuentas y tarjetas se elude el límite.
planner-protection-needs-mail = La protección necesita correos confirmados, y esta tienda no envía correos.
planner-timing = Reservas y lista de espera
planner-hold = Tiempo para pagar (minutos)
planner-hold-hint = Lo no pagado vuelve después a la venta.
planner-offer = La oferta de la lista de espera dura (horas)
planner-offer-day = Vacío equivale a 24 horas.
planner-offer-hold = Vacío equivale al tiempo para pagar.
planner-receipts = Nota pública del vendedor
planner-receipt-note = Nota pública en la página del drop y los recibos (opcional)
planner-receipt-note-hint = Va tras tus datos de vendedor o, si no tienes, en lugar de tu nombre. Cualquiera puede leerla: pon la dirección de recogida en el mensaje tras el pago.
planner-rules = Reglas de venta
planner-rules-hint = Este drop ya empezó, así que precios, tarifas de envío e impuestos son fijos. Añade artículos y existencias en su página.

planner-summary-units = { $count ->
    [one] { $count } unidad
   *[other] { $count } unidades
}
planner-summary-early = { $count } para el acceso anticipado
planner-summary-limit = Máximo { $count } por persona
planner-summary-protected = Los compradores confirman su correo
planner-summary-no-shipping = Sin envío
planner-summary-worldwide = Envío a todo el mundo
planner-summary-countries = { $count ->
    [one] Envío a { $count } país
   *[other] Envío a { $count } países
}
planner-summary-now = Empieza de inmediato
planner-summary-room = Sala de espera, en orden aleatorio
planner-summary-opens = Empieza: { $time }
planner-summary-draw = Cierre de inscripciones: { $time }
planner-summary-ends = Termina: { $time }

planner-error-range = Escribe un número entero de { $least } a { $most }.
planner-error-quantity = Escribe la cantidad.
planner-error-size-name = Ponle un nombre a esta talla.
planner-error-size-twice = Esta talla ya está en la lista.
planner-error-no-sizes = Escribe la cantidad de al menos una talla.
planner-error-early-part = El acceso anticipado necesita parte de las { $count } unidades, pero no todas.
planner-error-ships = Elige si envías este producto.
planner-error-no-rates = Añade al menos un país.
planner-error-country = Elige un país o una región de la lista.
planner-error-country-twice = Este destino ya está en la lista.
planner-error-rate = Escribe una tarifa, o 0 para envío gratis.
planner-error-many-rates = Caben como máximo { $most } países, y la Unión Europea cuenta como 27. Usa «Resto del mundo» para los demás.
planner-error-past-day = Esta fecha ya pasó.
planner-error-past = { $time } ya pasó.
planner-error-no-start = Elige cuándo empieza el drop.
planner-error-no-time = Escribe una fecha y una hora.
planner-error-now-and-time = Elegiste empezar ahora. Elige «Más tarde» o borra esta hora.
planner-error-time-without-draw = Elige el sorteo o borra esta hora.
planner-error-before-start = Elige una hora posterior al inicio.
planner-error-before-draw = Elige una hora posterior al sorteo.
planner-error-early-needs-later = El acceso anticipado va antes de la venta general, así que elige «Más tarde».
planner-error-early-too-late = El acceso anticipado debe empezar antes de la venta general.
planner-error-end-stays = La fecha de fin se puede mover, pero no quitar.
planner-error-zone = Escribe una zona horaria como Europe/Madrid o UTC.
planner-error-code = Usa de 6 a 64 caracteres.
planner-error-no-access = Escribe un código de acceso o una fecha para seguidores.
planner-error-sent-before = Este formulario ya se envió con otros datos. Revisa tus drops y publica de nuevo si quieres otro.
planner-error-changed = Este drop cambió mientras lo editabas. Guarda de nuevo para sustituir sus datos por estos.
planner-error-opened = No se guardó nada: este drop ya empezó, así que solo se pueden cambiar estas reglas.
planner-error-entrants = No se ha guardado nada: ya hay gente en la sala de espera. Mantén la sala, la protección, si hay o no límite y todos los artículos en su orden, cada uno con una cantidad. Puedes cambiar precios y fechas, y añadir existencias y artículos en la página del drop.

## Defaults

defaults-intro = Los drops nuevos parten de estas condiciones. Los existentes no cambian.
defaults-saved = Valores predeterminados guardados.
defaults-seller = Vendedor
defaults-sold-by = Los drops nuevos los vende <bdi>{ $name }</bdi>.
defaults-no-seller = Aún no has añadido tus datos de vendedor.
defaults-edit-seller = Editar datos de vendedor

## Products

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
catalog-published-hint = Visible en tu página y en la búsqueda.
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
catalog-error-no-drafts = Los borradores no estarán disponibles hasta que termine la actualización de la tienda. Elige «Publicado» o inténtalo más tarde.

## Errors of the API

field-draft-in-drop = no es posible, porque el producto ya tuvo un drop
field-one-currency = debe ser la misma en todas las tarifas de envío
field-defaults-currency = es necesario, porque las tarifas predeterminadas están en { $currency } y el producto no
detail-duplicate-early-access = Este es el acceso anticipado de { $drop }. Duplica ese drop.
detail-duplicate-currency = El producto tiene ahora otra moneda, así que el precio y las tarifas de envío no se pueden copiar. Crea un drop nuevo.

## A drop's price, timed editions and the message after payment

planner-price = Precio en { $currency }
planner-price-hint = Para este drop. Queda fijo al empezar.
planner-edition = Por tiempo limitado: sin cantidad, a la venta hasta una fecha
planner-message = Mensaje tras el pago
planner-message-label = Mensaje privado para compradores (opcional)
planner-message-hint = Como una dirección de recogida o un enlace. Se ve tras pagar. Quien solo pide artículos gratis la ve únicamente si todo el drop es gratis.
planner-message-early = Si está vacío, se muestra el mensaje del drop principal.
planner-message-change = Quienes ya compraron ven los cambios en su pedido, pero no reciben un aviso.
planner-error-price = Escribe un precio, o 0 para un drop gratis.
planner-error-edition-end = Una edición por tiempo limitado necesita una fecha de fin.
planner-error-edition-draw = Todos pueden comprar una edición por tiempo limitado, así que no tiene sorteo.
planner-error-edition-sizes = Escribe al menos una talla.
planner-error-ended = No se ha guardado nada: este drop ya ha terminado, así que solo se puede cambiar su mensaje.
field-edition = necesita un fin y no admite sorteo ni umbral de pocas existencias. Para desactivarla, indica las variantes con sus cantidades
field-edition-end = es necesario en una edición por tiempo limitado
field-not-in-edition = debe omitirse, porque una edición por tiempo limitado no tiene cantidad
field-only-in-edition = solo sirve para una edición por tiempo limitado
field-price-currency = debe ser la moneda del drop, que es la de su producto al crearlo
field-price-in = debe ser { $currency }, porque la moneda de un drop no se puede cambiar
field-with-shipping = junto con una tarifa de envío: { $why }
field-cover-sku = debe ser uno de los artículos del drop
field-message-control = no debe tener caracteres de control, salvo saltos de línea y tabulaciones
detail-edition-no-quantity = Este drop es una edición por tiempo limitado, así que no tiene una cantidad que cambiar.
