line-units-to-deliver = { $count } por entregar
line-units-delivered =
    { $count ->
        [one] { $count } enviado o recogido
       *[other] { $count } enviados o recogidos
    }
refund-part = Una parte
refund-undelivered-first = Primero cuentan los artículos que aún no se han enviado.
refund-undelivered = De ellos, ya no se entregarán
refund-shipping-share = Incluir la parte del envío de estos artículos
refund-amount-or-shipping = Deja el importe vacío, o elige solo artículos o solo el envío.
refund-units-reduced = Menos { $amount } ya reembolsados
refund-already = Ya reembolsado por ellos
refund-already-note = Un reembolso anterior se descuenta de estos artículos. Si era por otro motivo, elige «Cambiar» y escribe el importe.
refund-kept-shipping = Envío retenido
refund-kept-shipping-note = Otro pedido del mismo paquete aún necesita el envío retenido. Se devuelve si reembolsas todo el paquete.
refund-no-share = El envío cuesta lo mismo sin estos artículos.
refund-no-money = No se devuelve dinero.
refund-rest-owed = Los demás artículos siguen pendientes de entrega.
refund-deliver-title =
    { $count ->
        [one] ¿Vas a entregar este artículo igualmente?
       *[other] ¿Vas a entregar estos artículos igualmente?
    }
refund-below-price = { $amount } es menos que el precio.
refund-deliver = Sí, solo reembolsar el dinero
refund-do-not-deliver = No, quitar del pedido
refund-ends-free-shipping = Lo que conserva el cliente no llega a tu importe para el envío gratuito, y enviarlo habría costado { $amount }. Este reembolso no lo descuenta. Para hacerlo, vuelve atrás y escribe un importe menor.
refund-keep-title = { $count ->
    [one] ¿El cliente se queda con este artículo?
   *[other] ¿El cliente se queda con estos artículos?
}
refund-not-delivered = Lo que figura aquí se quita del pedido.
refund-remove-title =
    { $count ->
        [one] ¿Quitar { $count } artículo del pedido?
       *[other] ¿Quitar { $count } artículos del pedido?
    }
refund-remove =
    { $count ->
        [one] Quitar { $count } artículo
       *[other] Quitar { $count } artículos
    }
sales-done-removed = Artículos quitados del pedido.
sales-event-removed = Artículos quitados
sales-unused-shipping = No queda nada por enviar, pero no se han reembolsado { $amount } de envío del pedido { $reference }.
mail-removed-subject = Pedido modificado: { $product } (pedido { $reference })
mail-removed-text = El vendedor ha quitado de tu pedido los siguientes artículos. Este cambio no conlleva ningún reembolso.
mail-cancelled-after-refund = Se ha anulado el resto de este pedido. Todo lo que pagaste ya se había reembolsado.
field-amount-or-shipping = no se puede combinar con gastos de envío
field-share-needs-units = necesita las unidades cuya parte se reembolsa
field-return-of-owed-units = cancelaría unidades que aún hay que enviar; envíalas primero, o indica restock en su lugar para cancelarlas
field-keep-needs-units = necesita unidades y un importe
sales-field-product = debe ser el ID de un producto
refund-item-not-left = En el pedido no queda nada que reembolsar de este artículo.
field-no-money-left = no se puede reembolsar: no queda dinero en este pedido
detail-refund-under-way = Este reembolso ya se ha pagado o sigue en curso. No lo pagues además de otra forma.
detail-payment-readable = Stripe sigue informando sobre este pago, así que la tienda obtendrá allí su resultado.
detail-nothing-to-settle = El pedido no tiene ningún pago abandonado ni disputa abierta que espere este resultado.
