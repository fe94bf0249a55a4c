### Pedidos de los vendedores: errores de la API y avisos de correcciones a los compradores.

detail-orders-indexing = Los pedidos anteriores aún se están indexando tras la actualización. Vuelve a intentarlo en un momento.
detail-no-shipment = Este pedido no tiene ese envío.
detail-corrections-full = Los envíos y la dirección de un pedido se pueden corregir como máximo { $most } veces, porque cada vez se avisa al comprador.
detail-address-changed = La dirección acaba de cambiar. Revísala y vuelve a intentarlo.
detail-refundable-changed = Entretanto se ha hecho otro reembolso de este pedido, así que este no se ha realizado. Vuelve a revisar el importe.

field-shipment-exists = pertenece a otro envío de este pedido
field-no-shipping-left = no se puede reembolsar: no quedan gastos de envío
field-restock-shipped = no es posible una vez enviado o recogido el pedido; indica returned en su lugar si ya tienes las unidades de vuelta
field-nothing-to-refund = debe ser al menos 1, salvo que reembolses los gastos de envío o un importe
field-null-refund = no puede ser null; omítelo para reembolsar todo lo que queda
field-no-lines = debe indicar al menos una línea; omítelo para el pedido completo
field-line-of-order = debe ser el SKU de una línea del pedido y aparecer solo una vez
field-line-units-left = debe estar entre 1 y { $left }
field-line-refunded = no es posible: ya se han reembolsado todas las unidades de esta línea
field-line-units = debe tener un número por cada línea del pedido ({ $count }), separados por comas y sin superar las unidades que quedan
field-lines-required = no indica de qué artículos se trata: este pedido tiene varias líneas, indícalas en lines
field-units-or-lines = no se puede combinar con lines
field-free-units = solo tiene unidades gratuitas, así que no hay nada que reembolsar
field-day-before-first = no puede ser anterior al primer día
field-reference = debe ser un número de pedido como K7M2-9QXD

inbox-shipment-corrected = Se han corregido los datos de seguimiento de <b dir="auto">{ $product }</b>
inbox-shipment-undone = Un envío de <b dir="auto">{ $product }</b> se registró por error
inbox-address-corrected = El vendedor ha cambiado tu dirección de envío para <b dir="auto">{ $product }</b>

mail-shipment-corrected-subject = Datos de envío actualizados: { $product }
mail-shipment-corrected-text = El vendedor ha corregido los datos de envío de tu pedido. Estos sustituyen a los anteriores.
mail-shipment-undone-subject = Aún no se ha enviado: { $product }
mail-shipment-undone-text = El vendedor había marcado tu pedido como enviado y ahora lo ha deshecho. Tu pedido sigue vigente y está pendiente de envío.
mail-address-corrected-subject = Dirección de envío modificada: { $product }
mail-address-corrected-text = El vendedor ha cambiado la dirección de envío de tu pedido. Revísala, por favor. Puedes cambiarla tú hasta que se envíe.
mail-correction-order = Pedido
mail-correction-reason = Recibes este correo porque el vendedor ha modificado uno de tus pedidos.
