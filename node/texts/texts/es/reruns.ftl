### Repetir un drop, y dónde están sus unidades.

## La API

field-units-from = debe indicar uno de tus drops y artículos que tengan ambos drops, sin superar sus existencias; en un acceso anticipado, su drop principal
field-early-item-limit = solo se puede aumentar, porque el acceso anticipado ya tiene pedidos de este producto
detail-units-gone = El otro drop no tiene tantas unidades de «{ $sku }». Quedan: { $left }.
detail-units-moved = Ya han pasado unidades de «{ $sku }» a { $drop }. Quedan: { $left }.
