## Orders to the same address

shared-title = Pedidos a la misma dirección
shared-note = ¿Una persona con varias cuentas, o una familia o vecinos? Compruébalo antes de reembolsar.
shared-task = { $count } pedidos van a una misma dirección
shared-task-detail = Superan tu límite. Revísalos antes de enviar.
shared-task-check = Revisa si hay pedidos a la misma dirección
shared-over-limit = Supera tu límite
shared-group =
    { $accounts ->
        [one] { $orders } pedidos de una cuenta
       *[other] { $orders } pedidos de { $accounts } cuentas
    }
shared-partial-list = Solo se muestran { $count } de estos pedidos. Aparecerán más a medida que los reembolses o envíes.
shared-select-all = Seleccionar todos
shared-more = Más pedidos a esta dirección
shared-review = Reembolsar los seleccionados…
shared-ship = Marcar todos como enviados…
shared-the-selection = La selección
shared-none = No se han encontrado direcciones compartidas
shared-confirm-title = Reembolsar por completo
shared-refunding = Se han iniciado reembolsos por { $amount }.
shared-skipped = Pedidos omitidos

## Errors of the API

field-no-orders = debe incluir al menos un pedido
field-max-amount = es obligatorio salvo que dry_run sea true
field-orders-one-currency = no puede mezclar monedas; reembolsa cada moneda por separado
field-order-of-drop = debe indicar un pedido de este drop
field-own-order = debe indicar un pedido de uno de tus drops
detail-refunds-more = Los reembolsos sumarían { $amount }, más de lo confirmado. No se ha reembolsado nada.
detail-refunds-shipped = El pedido ya se ha enviado, así que sus unidades no se pueden reponer aquí.
detail-refunds-changed = El pedido acaba de recibir otro reembolso. Inténtalo de nuevo.
