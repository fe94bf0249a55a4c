### Las listas de drops y el archivo de un creador.

card-products =
    { $count ->
        [one] { $count } producto
       *[other] { $count } productos
    }
archive-title = Archivo
archive-empty = Los drops aparecen aquí cuando se agotan o terminan.
archive-older = Drops anteriores
archive-current = Ver los drops actuales
