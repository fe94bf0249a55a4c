### El estudio: lo que ven los creadores.

## En muchas páginas

studio = Estudio
studio-save = Guardar
studio-optional = opcional
studio-size = Talla
studio-sold = Vendidas
studio-revenue = Ingresos
studio-figures = Cifras de ventas
studio-export = Exportar
studio-your-drops = Tus drops
studio-more = Ver más
studio-older = Anteriores
studio-refused = { $field }: { $why }.

## Horas en la zona del creador, como mar, 15 jun 2027, 18:00 (Europe/Berlin, UTC+02:00)

studio-time = { $weekday }, { $day } { $year }, { $time }
studio-time-in = { $time } ({ $place }, UTC{ $offset })
studio-zone = zona horaria: { $zone }
studio-opens-at = Empieza el { $time }
studio-opened-at = Empezó el { $time }
studio-entries-close-at = Participación hasta el { $time }
studio-ends-at = Termina el { $time }

## Resumen

studio-hello = Hola, <bdi>{ $name }</bdi>
studio-second-lock = Tu tienda merece una segunda cerradura. <a href="/settings/sign-in">Añadir una</a>
studio-followers = Seguidores
studio-newest-drops = tus últimos { $count } drops
studio-sales-two-hours = Ventas de las últimas dos horas
# As in English
studio-drops = Drops
studio-no-products = Crea primero un producto y luego programa un drop.
studio-no-drops = Aún no hay drops. Elige abajo un producto para programar uno.
studio-all-drops = Todos los drops
studio-sold-of = { $sold } de { $stock } vendidas
studio-products = Productos
studio-more-products = Más productos
studio-schedule-product = Programar un drop de { $name }
studio-edit-page = Editar tu página
studio-view-profile = Ver perfil público

## Cifras de ventas de un drop

studio-of-stock = de { $count }
studio-in-checkout = Por pagar
studio-holds-paid = El { $share } % de las reservas se paga
studio-refunded = { $amount } reembolsados
studio-waiting = En espera
studio-on-waiting-list = en la lista de espera
studio-sales-hour = Ventas de la última hora
studio-a-minute = ahora { $count } por minuto
studio-size-sold = { $sold } de { $stock }
studio-chart = { $sold } vendidas en los últimos { $minutes } minutos, como mucho { $most } en uno

## La página de un drop

studio-drop-view = Ver en la tienda
studio-drop-entries = Participaciones: { $count }
studio-drop-reached = Avisos enviados: { $what }
studio-drop-early = El acceso anticipado es un drop aparte. Sigue aunque canceles o reprogrames la venta para todos: <a href="/studio/drops/{ $drop }" dir="auto">{ $name }</a>
studio-drop-with-early = Las cifras, los pedidos y los paquetes incluyen el <a href="/studio/drops/{ $drop }">acceso anticipado</a>. Termina cuando empieza la venta principal, aunque la reprogrames, y sus unidades sin vender pasan aquí. El límite cuenta ambas partes. Si cancelas este drop, también se cancela y se reembolsa el acceso anticipado. Cada parte tiene sus propios gastos de envío e impuestos.
studio-drop-of-main = Este es el acceso anticipado del <a href="/studio/drops/{ $drop }">drop principal</a>, que muestra todos los pedidos y paquetes y fija el límite, la protección y el fin. Las unidades sin vender pasan allí cuando empieza su venta, aunque termines o canceles el acceso anticipado.
studio-devices =
    { $count ->
        [one] { $count } dispositivo
       *[other] { $count } dispositivos
    }
studio-mails =
    { $count ->
        [one] { $count } correo
       *[other] { $count } correos
    }
studio-hours =
    { $count ->
        [one] { $count } hora
       *[other] { $count } horas
    }
studio-minutes =
    { $count ->
        [one] { $count } minuto
       *[other] { $count } minutos
    }
studio-seconds =
    { $count ->
        [one] { $count } segundo
       *[other] { $count } segundos
    }
studio-drop-change = Cambiar el drop
studio-drop-set-some-aside = Apartar unidades
studio-drop-aside =
    { $count ->
        [0] No se venden. Los compradores ven cuántas son.
       *[other] No se venden. Los compradores ven cuántas son: { $count } hasta ahora.
    }
studio-drop-aside-quantity = Cuántas apartar
studio-drop-set-aside = Apartar
studio-drop-restock-quantity = Cuántas más
studio-drop-restock = Añadir unidades
studio-drop-rules = Cambiar el límite, los plazos o el fin
studio-drop-limit-now = ahora { $limit }; solo se puede subir
studio-drop-hold-now = ahora { $minutes }; un cambio vale para los pedidos nuevos
studio-drop-offer-now = ahora { $time }; los turnos ya dados no cambian
studio-drop-new-end = Nuevo fin
studio-drop-resume = Reanudar
studio-drop-pause = Pausar
studio-drop-end = Terminar drop
studio-drop-end-note = La venta se detiene. Los pedidos ya hechos no cambian.
studio-drop-end-submit = Terminar ahora
studio-drop-reschedule = Reprogramar
studio-drop-plan = Cambiar existencias, límite, gastos de envío o impuestos
studio-drop-plan-price = El precio no cambia. Para poner otro, cancela el drop y programa uno nuevo.
studio-drop-cancel = Cancelar drop
studio-drop-cancel-note = La venta se detiene y <b>todos los compradores recuperan todo su dinero</b>. No se puede deshacer.
studio-drop-cancel-submit = Cancelar y reembolsar a todos
studio-drop-delayed = ¿Hay retraso?
studio-drop-ships-by = Se envía como muy tarde el { $day }. ¿Hay retraso?
studio-drop-delay-note = Avisamos a todos los que esperan un paquete, con tu motivo.
studio-drop-new-day = Nuevo día
studio-drop-reason = Motivo
studio-drop-delay = Avisar a compradores
studio-drop-nothing-changed = Rellena lo que debe cambiar.
studio-drop-changed-since = Este drop ha cambiado mientras tanto. Ábrelo otra vez y haz tu cambio.
studio-drop-quantity = Cantidad

## Compradores de un drop

studio-buyers = Compradores
studio-buyers-none = Aún no hay compradores.
studio-buyers-find = Buscar un pedido por su número
studio-buyers-not-found = Este drop no tiene ningún pedido con este número.
studio-buyers-all = Todos los compradores
studio-buyers-table = Tabla de compradores
studio-buyers-order = Pedido
studio-buyers-what = Qué
studio-buyers-amount = Pagado
studio-buyers-when = Cuándo
studio-buyers-status = Estado
studio-order-disputed = Reclamado
studio-refund = Reembolsar
studio-refund-amount = Reembolsar { $amount }
studio-refund-units = Unidades
studio-refund-all = Las { $count }: { $amount }
studio-refund-restock = Volver a vender

## Paquetes

parcels = Paquetes
parcels-to-send = Paquetes por enviar
parcels-none = Nada por enviar.
parcels-recorded = Registrados: { $count }.
parcels-known = Ya registrados: { $count }.
parcels-skipped = Aún sin transportista: { $count }.
parcels-failed = Estas filas se han omitido. Corrígelas abajo y vuelve a importar la tabla:
parcels-import = Importar números de seguimiento
parcels-import-note = Rellena el transportista (carrier) y el número de seguimiento (tracking_number) en la tabla exportada. Luego copia sus filas, con la primera, y pégalas aquí, 2000 como máximo cada vez.
parcels-correction = Comprueba antes los números: una corrección se añade como otro paquete y no sustituye nada.
parcels-file = O elige el archivo
parcels-table = Tabla
parcels-import-submit = Importar
parcels-address-deleted = La dirección se ha borrado
parcels-carrier = Transportista
parcels-number = Número de seguimiento
parcels-link = Enlace de seguimiento
parcels-ship = Marcar como enviado
parcels-slips = Albaranes
parcels-slips-note = Elige «Imprimir» en el menú del navegador. Cada albarán sale en su propia página.
parcels-slips-older = Albaranes anteriores
parcels-slips-order = Pedido <code>{ $order }</code>
parcels-the-carrier = El transportista
parcels-the-number = El número de seguimiento
parcels-the-link = El enlace de seguimiento
parcels-the-table = La tabla

## Un producto

studio-new-product = Nuevo producto
studio-edit-product = Editar producto
studio-product-name = Nombre
studio-product-description = Descripción
studio-product-price = Precio
studio-product-price-example = 49,50
studio-product-currency = Moneda
studio-product-new-price = Un precio nuevo vale para los drops nuevos. Los ya programados mantienen el suyo:
studio-product-tags = Etiquetas
studio-product-tags-note = separadas por comas
studio-product-tags-example = hogar, vidrio
studio-product-image = Usar una imagen de otra web
studio-product-image-address = Su dirección
studio-product-save-new = Guardar y programar un drop
studio-product-remove = Quitar de la tienda
studio-product-remove-note = El producto ya no se ve en la tienda ni en la búsqueda. Los pedidos ya hechos no cambian. De sus imágenes solo queda la primera, que los compradores ven en sus pedidos.
studio-product-remove-drops = Sus drops siguen: empiezan y se venden. Cancélalos primero:
studio-product-changed-since = Este producto ha cambiado mientras tanto. Ábrelo otra vez y haz tu cambio.
studio-product-no-currency = Elige la moneda del precio.
studio-the-name = El nombre
studio-the-description = La descripción
studio-the-price = El precio
studio-each-tag = La lista de etiquetas
studio-the-image-address = La dirección de la imagen
studio-the-pictures = La selección de imágenes

## Imágenes

studio-portrait = Tu foto
studio-pictures = Imágenes
studio-pictures-note = 8 como máximo; la primera representa al producto
studio-picture = Imagen { $number }
studio-picture-keep = Conservar
studio-picture-missing = no tiene ninguna imagen
studio-the-size-of-the-file = El tamaño del archivo

## La página del creador

studio-profile = Tu página
studio-profile-note = Lo que se lee encima de tus drops.
studio-profile-text = Sobre ti
studio-profile-links = Enlaces
studio-profile-links-note = 6 como máximo, uno por línea
studio-profile-link-refused = El enlace { $link } { $why }.
studio-the-text = El texto
studio-the-links = La lista de enlaces
studio-the-picture = La imagen

## Vender en otra web

studio-site = Tu propia web
studio-site-title = Vender en tu propia web
studio-site-note = Quien visita tu web ve allí tu drop y pulsa «Comprar». Se paga aquí.
studio-site-address = Dirección de tu web
studio-site-no-drops = Programa primero un drop. Luego encontrarás aquí lo que debes copiar en tu página.
studio-site-copy = Copia estas líneas en el lugar de tu página donde debe estar el drop.
studio-site-example = Una página de ejemplo
studio-site-try = Para probar el ejemplo en tu ordenador, añade la dirección <code>http://localhost:8000</code>, ejecuta <code>python3 -m http.server 8000</code> en la carpeta del archivo y abre esa dirección.
studio-site-example-note = Esta página es tuya. Cámbiala como quieras: el drop está donde está el script.
studio-site-buy = Comprar en la tienda
studio-each-address = Cada dirección

## Seguidores de otros lugares

studio-bring-followers = Trae a tus seguidores
studio-bring-note = ¿Tienes una lista de correo o compradores de otra tienda? Preguntamos a cada persona una sola vez, por correo, si quiere seguirte aquí.
studio-bring-confirm = Confirma primero tu propia dirección: los correos te nombran.
studio-bring-send-again = Enviar el enlace otra vez
studio-bring-invited = Correos en camino: { $count }.
studio-bring-known = Ya te siguen o ya les habíamos preguntado: { $count }.
studio-bring-skipped = Dados de baja de tu lista: { $count }.
studio-bring-failed = Estas filas se han omitido. Corrígelas abajo y vuelve a enviar la lista:
studio-bring-answers = Respuestas
studio-bring-asked = Preguntados
studio-bring-accepted = Te siguen
studio-bring-declined = Han dicho que no
studio-bring-how = Exporta la lista allí. Luego elige el archivo, o copia sus filas, con la primera, y pégalas aquí.
studio-bring-file = Elige el archivo
studio-table-words = ¿Qué palabras están bien escritas?
studio-bring-list = Lista
studio-bring-submit = Preguntar
studio-bring-unreadable = No se puede leer la lista: { $why }.
studio-the-list = La lista

## Webhooks

# As in English
studio-webhooks = Webhooks
studio-webhooks-note = Tu servidor recibe un aviso de cada pedido y de cada cambio de un drop. Los avisos van firmados y se repiten si fallan. Un canal de Discord solo se entera de los drops.
studio-webhooks-channel = Tu canal se enterará de tu próximo drop.
studio-webhooks-secret = Copia esta clave secreta ahora. No se volverá a mostrar.
studio-webhooks-signs = Firma los avisos a { $url }.
studio-webhooks-on = Activo
studio-webhooks-off = Inactivo
studio-webhooks-off-because =
    { $why ->
        [gone] Inactivo: la dirección ya no existe
        [failing] Inactivo: los avisos no llegaban
       *[other] Inactivo: { $why }
    }
studio-webhooks-failing = falla desde el { $time }
studio-webhooks-enable = Activar
studio-webhooks-disable = Desactivar
studio-webhooks-rotate = Renovar clave
studio-webhooks-delete = Eliminar
studio-webhooks-pending = pendiente
studio-webhooks-delivered = entregado
studio-webhooks-failed = fallido
studio-webhooks-answer = estado { $status } en { $duration } ms
studio-webhooks-no-answer = sin respuesta
studio-webhooks-resend = Reenviar
studio-webhooks-resend-which = Reenviar { $kind }
studio-webhooks-new = Nueva dirección
studio-webhooks-refused = Escribe una dirección https accesible desde internet.
studio-webhooks-what = ¿Qué hay ahí?
studio-webhooks-server = Tu servidor
studio-webhooks-add = Añadir dirección

## Programar un drop

schedule-title = Programar un drop
schedule-step-what = Producto
schedule-step-how-many = Cantidad
schedule-step-when = Fecha
schedule-next = Siguiente
schedule-back = Atrás
schedule-no-products = Aún no tienes productos.
schedule-create-product = Crear producto
schedule-create-new-product = Crear otro producto
schedule-which = ¿Qué producto quieres vender?
schedule-stock = ¿Cuántas unidades hay?
schedule-sizes = O tallas
schedule-sizes-note = con las existencias de cada una
schedule-limit = Límite por persona
schedule-limit-note = 0 si no hay límite
schedule-hold = Minutos para pagar
schedule-hold-note = después, lo que no se paga queda libre
schedule-offer = Horas que dura un turno de la lista de espera
schedule-offer-day = si queda vacío, un día
schedule-offer-hold = si queda vacío, lo mismo que el plazo para pagar
schedule-ships-to = Gastos de envío por país
schedule-ships-to-note = déjalo vacío si no hace falta paquete
schedule-ships-to-example = ES 4,90, EU 14,90, other 24,90
schedule-ships-by = Fecha límite de envío
schedule-tax = Impuestos incluidos en el precio, en %
schedule-tax-note = opcional, para los recibos
schedule-seller = Vendedor en los recibos
schedule-seller-note = opcional; va tras tus datos de vendedor o, si no los hay, en lugar de tu nombre
schedule-early = Acceso anticipado para algunos
schedule-early-units = Para el acceso anticipado
schedule-early-units-note = una parte, que solo algunos pueden comprar antes que los demás
schedule-early-units-example = 10, o S 4, M 6
schedule-code = Con un código
schedule-code-note = de 6 a 64 caracteres, que tú repartes
schedule-since = O para quienes te siguen desde el
schedule-start = ¿Cuándo empieza el drop?
schedule-start-now = Ahora
schedule-start-now-note = la venta empieza en cuanto pulses el botón
schedule-start-later = Más tarde
schedule-start-later-note = tus seguidores reciben un aviso y ven una cuenta atrás
schedule-opens = Inicio
schedule-early-opens = Inicio del acceso anticipado
schedule-early-opens-note = si queda vacío, enseguida; termina cuando todos los demás pueden comprar o cuando se cierra la participación
schedule-mode = ¿Quién consigue las unidades?
schedule-mode-first = Quien llega primero
schedule-mode-first-note = hasta que se vendan todas
schedule-mode-draw = Un sorteo
schedule-mode-draw-note = todos los que participan a tiempo tienen las mismas posibilidades
schedule-entries-close = Cierre de la participación
schedule-entries-close-note = solo para un sorteo, que se hace { $time } después
schedule-ends = Fin
schedule-ends-note = déjalo vacío para vender hasta agotar
schedule-submit = Lanzar drop

## Lo que verán los compradores

schedule-preview = Vista previa
schedule-preview-by = de <bdi>{ $creator }</bdi>
schedule-preview-no-limit = Sin límite
schedule-preview-limit = { $limit } por persona
schedule-preview-hold = { $minutes } min para pagar
schedule-preview-early = { $count } para el acceso anticipado

## Por qué se rechaza lo escrito. Algunos siguen al nombre de un campo

schedule-name-stock = Cantidad
schedule-name-sizes = Tallas
schedule-name-offer = Horas de un turno
schedule-name-early = Acceso anticipado
schedule-name-postage = Gastos de envío
schedule-name-tax = Impuestos
schedule-not-between = { $number } no está entre { $least } y { $most }
schedule-is-past = { $time } ya ha pasado
schedule-before-opening = eso es antes del inicio
schedule-before-draw = eso es antes del sorteo
schedule-not-before-others = eso no es antes que los demás
schedule-no-stock = Di cuántas unidades hay.
schedule-stock-differs = Hay { $stock }, y { $sizes } en las tallas. Dilo una sola vez, o igual en los dos sitios.
schedule-early-no-units = di cuántas unidades son, o borra el código y el día
schedule-early-for-whom = indica un código, o desde qué día te siguen
schedule-early-code-length = el código necesita de 6 a 64 caracteres
schedule-early-no-size = no hay ninguna talla «{ $size }»
schedule-early-too-many = { $wanted } son más que las { $stock } que hay
schedule-early-not-a-part = necesita una parte, y el resto es para todos los demás
schedule-no-start = Di si empieza enseguida o más tarde.
schedule-no-time = Di qué día y a qué hora empieza.
schedule-now-and-time = Empieza enseguida, pero también hay una hora. Elige «Más tarde» o borra la hora.
schedule-no-draw-time = Di hasta cuándo se puede participar en el sorteo.
schedule-time-without-draw = Hay una hora para un sorteo. Elige «Un sorteo» o borra la hora.
schedule-early-needs-later = El acceso anticipado es antes del inicio. Elige «Más tarde» para eso.

## Campos que la API rechaza: el motivo va detrás

schedule-the-opening = El inicio
schedule-the-closing = El cierre de la participación
schedule-the-code = El código
schedule-the-followers-day = La fecha de los seguidores
schedule-the-end = El fin
schedule-a-size = Una talla
schedule-the-limit = El límite por persona
schedule-the-hold = El plazo para pagar, en segundos,
schedule-the-offer = El plazo de un turno, en segundos,
schedule-the-postage = La tarifa de envío
schedule-the-day = El día de envío
schedule-the-tax = El impuesto
schedule-the-seller = El vendedor en los recibos
studio-drop-the-size = La talla
studio-drop-how-many = La cantidad
studio-drop-the-new-day = El nuevo día
studio-drop-the-reason = El motivo
