### Repetir un drop, y dónde están sus unidades.

## La API

problem-run_exists = Esta edición ya existe
detail-run-exists = La serie ya tiene un drop en estas fechas: { $drop }. No se ha creado nada.
field-repeats = debe indicar uno de tus drops; ninguno de los dos puede ser un acceso anticipado
field-units-from = debe indicar uno de tus drops y artículos que tengan ambos drops, sin superar sus existencias; en un acceso anticipado, su drop principal
field-early-item-limit = solo se puede aumentar, porque el acceso anticipado ya tiene pedidos de este producto
detail-units-gone = El otro drop no tiene tantas unidades de «{ $sku }». Quedan: { $left }.
detail-units-moved = Ya han pasado unidades de «{ $sku }» a { $drop }. Quedan: { $left }.
detail-duplicate-moved = Lo que quedaba de este drop ha pasado a { $drop }.

## Páginas públicas

stock-early-first = Primero va el acceso anticipado. Lo que quede se venderá aquí.
ledger-run-again = Unidades que han pasado a un drop posterior: { $count }. En el archivo figuran como apartadas.

## El formulario del drop

rerun-action = Repetir
rerun-went-on = Las unidades sin vender han pasado a <a href="/studio/drops/{ $drop }">un drop posterior</a>.
rerun-choice = Qué vender
rerun-left = Lo que queda
rerun-same = Las mismas cantidades
rerun-of = Vas a repetir <a href="/studio/drops/{ $drop }"><bdi>{ $name }</bdi></a>.
rerun-still-sells = Aún no ha terminado, así que sus unidades se quedan allí. Termínalo primero para vender lo que quede.
rerun-nothing-left = No queda nada de ese drop.
rerun-moves =
    { $count ->
        [one] Su unidad sin vender pasa al drop nuevo.
       *[other] Sus { $count } unidades sin vender pasan al drop nuevo.
    }
rerun-missing =
    { $count ->
        [one] Para las mismas cantidades hace falta una unidad más. Comprueba que la tienes.
       *[other] Para las mismas cantidades hacen falta { $count } unidades más. Comprueba que las tienes.
    }
rerun-held =
    { $count ->
        [one] Una unidad sigue reservada y se queda allí.
       *[other] { $count } unidades siguen reservadas y se quedan allí.
    }
rerun-moved = Ya han pasado unidades a <a href="/studio/drops/{ $drop }"><bdi>{ $name }</bdi></a>.
rerun-sold-pieces = Estas piezas únicas se vendieron y no se incluyen: <bdi>{ $names }</bdi>.
rerun-sold-pieces-hint = Lo que solo tenía una unidad cuenta como pieza única. Si tienes más, vuelve a añadir el producto.
rerun-pieces-on-sale = Estas piezas únicas siguen en ese drop y no se incluyen: <bdi>{ $names }</bdi>.
rerun-more-pieces = { $names } y { $count } más
rerun-delayed = Su envío se retrasó, así que la fecha de envío no se copia.
rerun-dates = Las próximas fechas ya están puestas. Si cambias el inicio o el primer día de recogida, las fechas que no toques se mueven también.
rerun-error-moved = No se ha publicado nada: desde que abriste esta página, algunas de estas unidades han pasado a otro drop.
