### Repetir un drop, y dónde están sus unidades.

## La API

field-units-from = debe indicar uno de tus drops y artículos que tengan ambos drops, sin superar sus existencias; en un acceso anticipado, su drop principal
field-early-item-limit = solo se puede aumentar, porque el acceso anticipado ya tiene pedidos de este producto
detail-units-gone = El otro drop no tiene tantas unidades de «{ $sku }». Quedan: { $left }.
detail-units-moved = Ya han pasado unidades de «{ $sku }» a { $drop }. Quedan: { $left }.
detail-duplicate-moved = Lo que quedaba de este drop ha pasado a { $drop }.

## Páginas públicas

stock-early-first = Primero va el acceso anticipado. Lo que quede se venderá aquí.
ledger-run-again = Unidades que han pasado a un drop posterior: { $count }. En el archivo figuran como apartadas.

## Productos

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
catalog-on-sale = { $count } a la venta en «{ $drop }»
catalog-planned = { $count } próximamente en «{ $drop }»
catalog-paused = { $count } en pausa en «{ $drop }»
catalog-left = { $count } sin vender de «{ $drop }»
catalog-in-edition = en la edición por tiempo limitado «{ $drop }»
