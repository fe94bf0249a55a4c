### Orders, refunds and shipping in the studio.

## The list of orders

sales-export = Exportar
sales-search = Buscar
sales-search-label = Buscar pedidos
sales-search-hint = Nombre, artículo, número
sales-filters = Filtrar
# As in English
sales-drop = Drop
sales-all-drops = Todos los drops
sales-from = Desde (fecha del recibo)
sales-to = Hasta (fecha del recibo)
sales-apply = Aplicar
sales-wrong-search = Acorta la búsqueda y usa solo caracteres normales.
sales-wrong-from = Escribe una fecha como 2026-11-01 que no sea posterior a la final.
sales-wrong-to = Escribe una fecha como 2026-11-30 que no sea anterior a la inicial.
sales-tab-all = Todos
sales-tab-to-ship = Por enviar
sales-tab-shipped = Enviados
sales-tab-refunded = Reembolsados
sales-tab-disputed = Reclamados
sales-tab-withdrawn = Desistidos
sales-tab-unpaid = Sin pagar
sales-column-status = Estado
sales-buyer = Cliente
sales-items = Artículos
sales-none = Aún no hay pedidos
sales-none-found = No se han encontrado pedidos
sales-none-so-far = Ninguno entre estos pedidos. Los anteriores están en la página siguiente.
sales-no-unpaid = No hay pedidos sin pagar
sales-more-unpaid = Puede haber más. Elige un drop para ver todos sus pedidos sin pagar.
sales-upgrading = La tienda se está actualizando. Mientras tanto, los pedidos se muestran por drop y sin búsqueda.
sales-recent = Pedidos recientes
sales-view-all = Ver todos los pedidos
sales-view-unpaid = Ver pedidos sin pagar
sales-view-drops = Ver drops
sales-still-on-sale = Aún a la venta
sales-sell-again = Se puede volver a vender

## The status of an order

sales-status-paid = Pagado
sales-status-free = Gratis
sales-status-partly-refunded = Reembolso parcial
sales-status-refunding = Reembolso pendiente
sales-status-refund-failed = Reembolso fallido
sales-status-refunded = Reembolsado
sales-status-disputed = Reclamado
sales-status-dispute-lost = Disputa perdida
sales-status-unpaid = Sin pagar
sales-status-paying = Pago pendiente
sales-status-failed = Pago fallido
sales-status-expired = Caducado
sales-status-cancelled = Cancelado
sales-status-to-ship = Por enviar
sales-status-shipped = Enviado
sales-status-withdrawn = Desistimiento
sales-status-test = Pago de prueba

## The page of an order

sales-order-title = Pedido { $reference }
sales-back-to-order = Volver al pedido
sales-receipt = Recibo
sales-units =
    { $count ->
        [one] { $count } unidad
       *[other] { $count } unidades
    }
sales-units-refunded =
    { $count ->
        [one] { $count } reembolsada
       *[other] { $count } reembolsadas
    }
sales-sum-shipping = Envío
# As in English
sales-sum-total = Total
sales-sum-refunded = Reembolsado
sales-sum-dispute = Contracargo
sales-sum-fee = Comisión de la tienda
sales-sum-net = Ingresos
sales-sum-tax = Impuestos incluidos ({ $rate } %)
sales-sum-pending = Reembolso pendiente
sales-write = Escribir al cliente
sales-mail-subject = Tu pedido { $reference }
sales-buyer-no-email = El correo electrónico del cliente no está disponible.
sales-email-after-refund = Un reembolso completo oculta el correo electrónico del cliente.
sales-buyer-unpaid = Los datos de contacto solo se muestran en los pedidos pagados.
sales-address-deleted = La dirección ya no está guardada.
sales-address-edit = Editar dirección
sales-address-note = Se avisa al cliente. Si cambian el envío o los impuestos, verás antes la diferencia.
sales-address-save = Guardar dirección
sales-dispute-open = El cliente ha reclamado este pago a su banco. No se puede reembolsar mientras la reclamación siga abierta.
sales-dispute-lost = El banco del cliente le ha devuelto este pago.
sales-withdrawn = El cliente desistió de esta compra el { $date }.
sales-cancel = Cancelar pedido
sales-cancel-title = ¿Cancelar este pedido sin pagar?
sales-cancel-note =
    { $count ->
        [one] La unidad reservada se libera y el cliente ya no podrá pagar { $amount }.
       *[other] Las { $count } unidades reservadas se liberan y el cliente ya no podrá pagar { $amount }.
    }
sales-done-cancelled = Pedido cancelado.
sales-done-cancelling = El cliente había empezado a pagar. El pedido se cancelará salvo que el pago ya se haya completado.
sales-done-not-cancelled = El pedido no se ha cancelado porque su estado ya había cambiado.
sales-done-refund-started = Reembolso iniciado.
sales-done-refunded = Reembolso emitido.
sales-done-refund-recorded = Reembolso registrado. Págaselo tú al cliente.
sales-done-shipped = Marcado como enviado.
sales-done-shipment = Envío actualizado.
sales-done-undone = Envío eliminado.
sales-done-address = Dirección de envío actualizada.
sales-rehearsal = Este pedido se pagó con dinero de prueba. Para cerrarlo sin enviarlo, reembólsalo.
sales-paid-outside = Pagado fuera de la tienda, con la referencia { $reference }. Sus reembolsos los pagas tú.
sales-guest = Invitado
sales-on-hold = En espera
sales-on-hold-note = Este pedido está en espera: no aparece en la lista de envíos, en los albaranes ni en la exportación para etiquetas.
shipping-mark-anyway = Marcar como enviado de todos modos
shipping-on-hold =
    { $count ->
        [one] { $count } pedido está en espera por una reclamación, un desistimiento o un pago de prueba
       *[other] { $count } pedidos están en espera por reclamaciones, desistimientos o pagos de prueba
    }
sales-dispute-mail-open = Se ha reclamado un pago (pedido { $reference })
sales-dispute-mail-won = Una reclamación se ha cerrado a tu favor (pedido { $reference })
sales-dispute-mail-lost = El banco ha devuelto un pago (pedido { $reference })
sales-dispute-respond = El banco fija un plazo para las pruebas, como un número de seguimiento. Preséntalas en Stripe si tienes allí tu propia cuenta o, si no, envíalas al operador de la tienda.
sales-dispute-won = La reclamación está cerrada y el pago se mantiene.
sales-dispute-reversed = El banco ha revocado una reclamación que se había perdido y ha devuelto el dinero.
sales-refund-cancelled = Un reembolso de { $amount } se ha cancelado en Stripe, así que el cliente no lo recibe. La tienda no lo vuelve a enviar por sí sola.
sales-refund-anew = El pedido vuelve a contar como antes. Si el cliente debe recibir el dinero de todos modos, reembólsalo de nuevo.
sales-refund-cancelled-subject = Se ha cancelado un reembolso (pedido { $reference })
sales-dispute-held = No envíes este pedido por ahora. Queda en espera hasta que se resuelva la reclamación.
sales-dispute-released = El pedido está en tu lista de envíos.
sales-refund-undeliverable = No se ha podido completar un reembolso de { $amount } al medio de pago original, y la tienda ha dejado de intentarlo. Inténtalo de nuevo, o acuerda otra forma con el cliente, como una transferencia, y regístralo cuando esté pagado. Si la tienda cobra tus pagos, pide a su operador que lo pague.
sales-refund-in-doubt = La tienda no ha podido saber por Stripe si este reembolso se ha pagado. Antes de pagarlo de otra forma, asegúrate de que en Stripe no figura como pagado ni como pendiente.
sales-refund-retry = Reintentar el reembolso
sales-refund-overdue-subject = Un reembolso se retrasa (pedido { $reference })
sales-refund-overdue = Stripe ha aceptado un reembolso de { $amount }, pero lleva más de un día sin pagarlo. El operador de la tienda puede consultar el motivo. No lo pagues de otra forma: el cliente podría recibirlo dos veces.
sales-refund-record = Registrar como pagado de otra forma
sales-refund-mail-subject = Un reembolso ha fallado (pedido { $reference })
sales-refund-mail-open = Abrir el pedido
sales-timeline = Historial
sales-terms = Condiciones de este pedido
sales-terms-ticked = Casilla marcada al comprar:
sales-id = ID del pedido:
sales-event-placed = Pedido realizado
sales-event-confirmed = Pedido confirmado
sales-event-paid = Pago recibido
sales-event-shipped = Marcado como enviado
sales-event-shipment-corrected = Envío editado
sales-event-shipment-undone = Envío eliminado
sales-event-collection-undone = Recogida deshecha
sales-event-no-show-undone = Se espera de nuevo para la recogida
sales-event-by = por { $name }
sales-event-address-corrected = Dirección de envío editada
sales-event-refund-started = Reembolso iniciado
sales-event-refunded = Reembolso emitido
sales-event-refund-recorded = Reembolso registrado
sales-event-dispute-lost = Contracargo del banco
sales-event-dispute-reversed = Contracargo revocado
sales-event-refund-cancelled = Reembolso cancelado en Stripe
sales-event-withdrawn = Desistimiento recibido

## Refunds

refund-start = Reembolsar
refund-title = Reembolso
refund-available = Disponible para reembolsar
refund-what = ¿Qué quieres reembolsar?
refund-all = Todo ({ $amount })
refund-all-up-to = Todo (hasta { $amount })
refund-units-hint = { $amount } por unidad, hasta { $count }
refund-units-hint-discounted = { $amount } por unidad con el descuento, hasta { $count }
refund-shipping = Reembolsar el envío ({ $amount })
refund-amount = Importe en { $currency }
refund-amount-hint = En vez del precio completo de los artículos o del envío: de 0 a { $amount }
refund-review = Revisar reembolso
refund-no-choice = Elige qué reembolsar.
refund-no-items = Elige al menos un artículo o el envío, o escribe un importe.
refund-wrong-units = Escribe un número entero.
refund-too-many = Escribe { $count } como máximo.
refund-no-amount = Escribe un importe mayor que cero.
refund-wrong-amount = Revisa el importe: { $why }.
refund-too-much = Puedes reembolsar hasta { $amount }.
refund-changed = Este pedido ha tenido un reembolso desde que abriste el formulario. Comprueba lo que queda antes de reembolsar más.
refund-the-units = La cantidad
refund-the-shipping = El envío
refund-the-amount = El importe
refund-the-restock = La reposición
refund-not-possible = Este pedido no se puede reembolsar
refund-disputed = El cliente ha reclamado el pago, así que su banco decide sobre el dinero.
refund-nothing-left = Ya se ha iniciado o emitido el reembolso del importe completo.
refund-not-paid = No se ha pagado.
refund-confirm-title = ¿Reembolsar { $amount }?
refund-of-which-shipping = Envío incluido
refund-total = Total del reembolso
refund-remaining = Queda pagado tras el reembolso
refund-returned = Solo si ya tienes de vuelta lo que reembolsas
refund-came-back = Ya elegiste «Ha vuelto» para un artículo así. ¿Fue para el que reembolsas ahora?
refund-came-back-same = Sí, ya está contado
refund-came-back-other = No, y se puede volver a vender
refund-came-back-neither = No, y no se puede volver a vender
refund-final = No se puede deshacer.
refund-only-recorded = La tienda solo registra este reembolso. Págaselo tú al cliente.
refunds-only-recorded = Si un pedido se pagó fuera de la tienda, su reembolso solo se registra. Págaselo tú al cliente.
refund-confirm = Reembolsar { $amount }
refund-change = Cambiar
refund-item = Reembolsar a todos
refund-item-shipping = Los pedidos sin enviar recuperan también lo que el artículo añadía al envío.
refund-item-off-sale-hint = Salvo si se vuelve a vender
refund-item-restock-hint = Salvo si se envió o recogió
refund-item-waiting = Aún lo esperan
refund-item-older = Los pedidos anteriores se reembolsan en la página siguiente
refund-item-rest = Estos pedidos son nuevos o han cambiado, y aún no se han reembolsado.
refund-item-none = No queda nada que reembolsar.
refund-item-done = Reembolsos iniciados.

## The list of orders to ship

shipping-more = Más acciones
shipping-select-all =
    { $count ->
        [one] Seleccionar { $count } pedido
       *[other] Seleccionar los { $count }
    }
shipping-ship-selected = Enviar
shipping-selected-elsewhere = { $count } más en otras páginas
shipping-first-page = Primera página
shipping-none = Nada por enviar
shipping-none-selected = Selecciona al menos un pedido.
shipping-too-many = selecciona { $count } pedidos como máximo cada vez
shipping-done =
    { $count ->
        [one] { $count } pedido marcado como enviado.
       *[other] { $count } pedidos marcados como enviados.
    }

## Shipping several orders

shipping-bulk-title =
    { $count ->
        [one] Enviar { $count } pedido
       *[other] Enviar { $count } pedidos
    }
shipping-numbers = Números de seguimiento (opcional)
shipping-bulk-note = Se avisa a cada cliente.
shipping-bulk-submit =
    { $count ->
        [one] Marcar { $count } como enviado
       *[other] Marcar { $count } como enviados
    }
shipping-left-out = Omitidos porque están en espera o ya no hay que enviarlos: { $orders }
shipping-none-left = No hay que enviar ninguno de estos pedidos
shipping-changed = Algunos pedidos se han enviado, reembolsado o puesto en espera mientras tanto, así que no se ha guardado nada. Revisa el resto y confirma de nuevo.
shipping-partly-done = Marcados como enviados: { $count }. Los pedidos de abajo, no.

## One shipment

shipping-shipment = Envío
shipping-carrier = Transportista
shipping-number-optional = N.º de seguimiento (opcional)
shipping-own-link = Usar un enlace de seguimiento propio
shipping-link = Enlace de seguimiento
shipping-link-hint = No hace falta con los transportistas sugeridos.
shipping-wrong-carrier = Escribe un transportista, en una línea de hasta 200 caracteres.
shipping-wrong-number = Escribe un solo número de seguimiento de hasta 200 caracteres.
shipping-wrong-link = Escribe un enlace que empiece por https:// y tenga hasta 200 caracteres.
shipping-mark = Marcar como enviado
shipping-add = Añadir otro envío
shipping-add-title = Añadir envío
shipping-edit = Editar
shipping-edit-title = Editar envío
shipping-edit-note = Se avisa al cliente del cambio.
shipping-save = Guardar envío
shipping-undo = Eliminar envío
shipping-undo-title = ¿Eliminar este envío?
shipping-undo-note = <bdi>{ $shipment }</bdi> se elimina del pedido y se avisa al cliente.
shipping-undo-last = El pedido vuelve a los pedidos por enviar.
shipping-no-corrections = Este pedido ha alcanzado su límite de correcciones.

## Packing slips

shipping-slip = Albarán
helpers-title = Ayudantes
helpers-lead = Un enlace de ayudante abre tus pedidos por enviar y tus recogidas, con nombres y direcciones. No muestra importes y no necesita cuenta. Cualquiera que tenga el enlace puede usarlo hasta que lo revoques.
helpers-name-hint = Este nombre aparece en el historial de los pedidos.
helpers-create = Crear enlace
helpers-copy = Copia este enlace ahora y envíaselo a tu ayudante. No se volverá a mostrar.
helper-link = Enlace de ayudante
helper-own-link = Tu enlace
helper-who = Ayudas a <bdi>{ $seller }</bdi> como <bdi>{ $name }</bdi>.
helper-paste = Pega el enlace que has recibido
helper-open = Abrir enlace
helper-link-invalid = Necesitas un enlace de ayudante válido
helper-link-invalid-detail = Abre el enlace completo que has recibido. Si se ha revocado, pide uno nuevo.
shipping-slips = Albaranes
shipping-all-slips = Imprimir todos los albaranes
shipping-print = Imprimir
shipping-ship-printed = Enviar estos pedidos
shipping-slips-next = Albaranes siguientes
shipping-slips-run = Mostrar hasta 500

## Export and import

shipping-export = Exportar pedidos por enviar
shipping-import = Importar números de seguimiento
shipping-import-note = Rellena <code>carrier</code> y <code>tracking_number</code> en la exportación.
shipping-import-rows-hint = Pega hasta 2000 filas, con la de encabezado.
shipping-import-correction = Un número nuevo para un pedido enviado añade un segundo envío.
shipping-import-submit = Importar y marcar como enviados
shipping-imported =
    { $count ->
        [one] { $count } envío añadido.
       *[other] { $count } envíos añadidos.
    }
shipping-imported-known = Ya importados: { $count }.
shipping-imported-skipped = Omitidos por no tener transportista: { $count }.
shipping-import-failed = Filas no importadas
shipping-import-failed-note = Corrígelas abajo y vuelve a importar. Las demás filas no se añaden dos veces.
shipping-the-table = La tabla

## Lines and shared parcels

sales-and-more = { $items } y { $count } más
sales-status-partly-withdrawn = Desistimiento parcial
sales-partly-withdrawn = El cliente desistió de los artículos marcados el { $date }.
sales-address-same-parcel = La dirección cambia también en los demás pedidos de este paquete.
refund-units-of = Cantidad de <bdi>{ $item }</bdi>
shipping-same-parcel = Mismo paquete:
shipping-also = Marcar también el pedido { $reference } como enviado
shipping-edit-same-parcel = Guardarlo o eliminarlo afecta también a los demás pedidos de este paquete.
