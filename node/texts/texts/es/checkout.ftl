## Who sells, on the pages of drops, products and orders.

seller-sold-by = Vendido por
seller-is-trader = Vendedor profesional
seller-is-private = Vendedor particular. No se aplican los derechos de los consumidores de la UE, como el de desistimiento.
seller-contact = Contactar con el vendedor
product-safety = Fabricante y seguridad
checkout-item = Artículo
checkout-email-shared = El vendedor recibe tu dirección de correo con el pedido.
checkout-withdrawal = Cómo desistir

## The studio.

seller-form-title = Datos del vendedor
seller-form-lead = Estos datos son públicos. Cualquiera puede leerlos en tus drops, y los compradores también en los recibos.
seller-form-saved = Guardado. Los drops nuevos muestran estos datos, y los programados, en cuanto los edites. Los que ya han empezado conservan los suyos.
seller-form-kind = Vendo como
seller-form-trader = Profesional o empresa
seller-form-private = Particular
seller-form-kind-hint = Si fabricas o compras cosas con regularidad para venderlas, normalmente cuentas como profesional.
seller-form-choose-kind = Elige si vendes como profesional o como particular.
seller-form-name = Nombre completo o razón social
seller-form-address = Dirección postal (pública)
seller-form-address-hint = Con el país. Obligatoria para profesionales.
seller-form-email = Correo para compradores (público)
seller-form-email-hint = Aquí llegan las respuestas a los correos de los pedidos.
seller-form-phone = Teléfono (público, opcional)
seller-form-registration = NIF y datos del Registro Mercantil (opcional)

## Errors of the API.

detail-no-seller-details = Aún no has indicado tus datos de vendedor.
field-trader-address = es obligatorio para los profesionales

## Checkout

order-won = Has ganado el sorteo
order-time-left = Quedan { $time } para pagar
order-with-shipping = con envío
order-shipping = Envío
checkout-ships-by = Se envía antes del
checkout-or-card = o paga con tarjeta
checkout-new-total = Con el envío a esta dirección, el total es { $total }. Aún no se te ha cobrado nada. Revisa el total y paga.
checkout-card-unloaded = El campo de la tarjeta no se ha cargado. Revisa tu conexión o tu bloqueador de anuncios y recarga la página.
checkout-offline = El pago no se ha iniciado. Revisa tu conexión e inténtalo de nuevo.

## Confirmation

order-has-shipped = Tu pedido está en camino
order-thanks = ¡Gracias por tu pedido!
order-thanks-paid = ¡Gracias! Hemos recibido tu pago.
order-no-mail = Esta tienda no envía correos. Encontrarás este pedido en «{ layout-orders }».
order-receipts-off = Los recibos por correo están desactivados en tus <a href="/settings">ajustes</a>.
order-email-undeliverable = No hemos podido entregar correos a <bdi>{ $email }</bdi>. Corrige o confirma la dirección en tus <a href="/settings">ajustes</a>.
order-follow = No te pierdas el próximo drop de <bdi>{ $creator }</bdi>.
order-follow-button = Seguir
order-following = Sigues a <bdi>{ $creator }</bdi>.
order-shipment = Enviado con <bdi>{ $carrier }</bdi>
order-shipment-number = Enviado con <bdi>{ $carrier }</bdi>: <bdi>{ $number }</bdi>
order-details = Detalles
order-id = ID del pedido: <code data-copy tabindex="0">{ $id }</code>
orders-refunded = Reembolso: { $amount }
receipt-number = Número de recibo: { $id }
