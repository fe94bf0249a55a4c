### Repetir un drop, y dónde están sus unidades.

## La API

problem-run_exists = Esta edición ya existe
detail-run-exists = La serie ya tiene un drop en estas fechas: { $drop }. No se ha creado nada.
field-fresh-products = debe tener como máximo { $most } ids de productos, y `fresh` debe ser false
field-repeats = debe indicar uno de tus drops; ninguno de los dos puede ser un acceso anticipado, y deben estar ocultos los dos o ninguno
field-no-early-access = necesita un drop con acceso anticipado
field-units-from = debe indicar uno de tus drops y artículos que tengan ambos drops, sin superar sus existencias; en un acceso anticipado, su drop principal
field-early-item-limit = solo se puede aumentar, porque el acceso anticipado ya tiene pedidos de este producto
detail-units-gone = El otro drop no tiene tantas unidades de «{ $sku }». Quedan: { $left }.
detail-units-moved = Ya han pasado unidades de «{ $sku }» a { $drop }. Quedan: { $left }.
detail-duplicate-moved = Lo que quedaba de este drop ha pasado a { $drop }.

## Páginas públicas

series-open = Abierto ahora
series-opens = El próximo drop empieza: { $time }
series-current = El drop actual
series-elsewhere = Ahora en otro drop
series-go = Ir al drop
stock-early-first = Primero va el acceso anticipado. Lo que quede se venderá aquí.
ledger-run-again = Unidades que han pasado a un drop posterior: { $count }. En el archivo figuran como apartadas.

## El formulario del drop

rerun-action = Repetir
rerun-went-on = Las unidades sin vender han pasado a <a href="/studio/drops/{ $drop }">un drop posterior</a>.
rerun-of = Vas a repetir <a href="/studio/drops/{ $drop }"><bdi>{ $name }</bdi></a>.
rerun-more-pieces = { $names } y { $count } más
rerun-delayed = Su envío se retrasó, así que la fecha de envío no se copia.
rerun-missing-pieces = Se omite lo que no está en tu estante: <bdi>{ $names }</bdi>.
rerun-exists = Ya has repetido este drop:
rerun-latest = Partir del último drop de esta serie
rerun-after = Planificar el siguiente
rerun-which-fresh = ¿Haces algo fresco para cada drop?
rerun-single-items = Lo que haces fresco vuelve a tener su última tanda. Revísalo y publica.
rerun-error-exists = No se ha publicado nada: ya tienes un drop en estas fechas.
repeat-opens-closes = Abre <b>{ $opens }</b> y cierra <b>{ $closes }</b>.
repeat-opens = Abre <b>{ $opens }</b>.
repeat-now-closes = Abre <b>ahora</b> y cierra <b>{ $closes }</b>.
repeat-now = Abre <b>ahora</b>.
repeat-early = El acceso anticipado abre <b>{ $opens }</b>.
repeat-early-now = El acceso anticipado abre <b>ahora</b>.
repeat-draw = La inscripción cierra <b>{ $closes }</b>.
repeat-pickup = Recogida: <b>{ $days }</b>.
repeat-ships-by = Envío hasta el <b>{ $day }</b>.
repeat-cart = Añadir un carrito para reunir varios artículos en un pedido
repeat-more = Cambiar más
repeat-price = Precio { $currency }
repeat-units = Cantidad
repeat-price-of = { $name }: precio
repeat-units-of = { $name }: cantidad
repeat-former-price = La última vez: { $price }
repeat-add = Añadir algo más
repeat-followers =
    { $count ->
        [one] Avisaremos a un seguidor
       *[other] Avisaremos a { $count } seguidores
    }
repeat-total = <bdi>{ $units }</bdi> en total
repeat-publish = Publicar
series-link = Un solo enlace para este drop y sus repeticiones
