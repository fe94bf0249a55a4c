### Errores de metadatos y pedidos abiertos.

field-metadata = debe tener como máximo { $keys } claves de 1 a { $key } caracteres, valores de { $value } caracteres como máximo y { $bytes } bytes junto con las claves que conserva el pedido
detail-metadata-buyer-deleted = El comprador ha cerrado su cuenta, así que este pedido ya no tiene metadatos.
detail-no-open-order = No tienes ningún pedido abierto en este drop.
