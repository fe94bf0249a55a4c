## Who sells, on the pages of drops, products and orders.

seller-sold-by = Vendido por
seller-is-trader = Vendedor profesional
seller-is-private = Vendedor particular. No se aplican los derechos de los consumidores de la UE, como el de desistimiento.
seller-contact = Contactar con el vendedor
shop-contact = Contactar con la tienda
product-safety = Fabricante y seguridad
checkout-email-shared = El vendedor recibe tu dirección de correo con el pedido.
checkout-withdrawal = Cómo desistir

## The studio.

seller-form-title = Datos del vendedor
seller-form-lead = Visibles para todos en tus drops, y en los recibos.
seller-form-saved = Guardado. Tus drops abiertos y próximos muestran estos datos. Los pedidos anteriores conservan su recibo.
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
terms-form-text = Tus condiciones y política de devoluciones
terms-form-text-hint = Opcional. Los compradores las ven antes de pagar, y cada pedido conserva la versión que se aplicó.
terms-form-statement = Una frase que los compradores deben marcar
terms-form-statement-hint = Opcional, por ejemplo «Tengo 18 años o más».
terms-form-save = Guardar condiciones

## Errors of the API.

detail-no-seller-details = Aún no has indicado tus datos de vendedor.
field-trader-address = es obligatorio para los profesionales

## Checkout

checkout-title = Casi tuyo
checkout-page-title = Pago
checkout-address-title = ¿Adónde lo enviamos?
checkout-pickup-title = ¿Cuándo lo recoges?
checkout-payment-title = ¿Cómo quieres pagar?
checkout-held-for = Reservado para ti <b>{ $time }</b>
checkout-onward = Continuar
order-items =
    { $count ->
        [one] { $count } artículo
       *[other] { $count } artículos
    }
order-shipping = Envío
checkout-ships-by = Se envía antes del
checkout-or-card = o paga con tarjeta
checkout-new-total = Con el envío a esta dirección, el total es { $total }. Aún no se te ha cobrado nada. Revisa el total y paga.
checkout-card-unloaded = El formulario de pago no se ha cargado. Revisa tu conexión o tu bloqueador de anuncios y recarga la página.
checkout-offline = No hemos podido conectar con la tienda. Lo que has escrito sigue aquí, y tu reserva sigue su curso. Revisa tu conexión e inténtalo de nuevo.
checkout-unconfirmed = No hemos podido conectar con la tienda, así que aún no sabemos si tu pago se ha iniciado. Revisa tu conexión e inténtalo de nuevo. No se te cobrará dos veces.
checkout-wallet-again = Revisa tu código de descuento y el total, y vuelve a elegir el monedero.

## Confirmation

order-has-shipped = Tu pedido está en camino
order-thanks = ¡Gracias por tu pedido!
order-thanks-paid = ¡Gracias! Hemos recibido tu pago.
order-other-unpaid =
    { $count ->
        [one] Aún te queda { $count } artículo por pagar en otro pedido.
       *[other] Aún te quedan { $count } artículos por pagar en otro pedido.
    }
order-no-mail = Esta tienda no envía correos. Encontrarás este pedido en «{ layout-orders }».
order-receipts-off = Los recibos por correo están desactivados en tus <a href="/settings">ajustes</a>.
order-email-undeliverable = No hemos podido entregar correos a <bdi>{ $email }</bdi>. Corrige o confirma la dirección en tus <a href="/settings">ajustes</a>.
order-follow = No te pierdas el próximo drop de <bdi>{ $creator }</bdi>.
order-follow-button = Seguir
order-following = Sigues a <bdi>{ $creator }</bdi>.
order-shipment = Enviado con <bdi>{ $carrier }</bdi>
order-shipment-number = Enviado con <bdi>{ $carrier }</bdi>: <bdi>{ $number }</bdi>
order-pickup-delayed = El vendedor ha anunciado un retraso hasta el { $day }: { $reason }
order-details = Detalles
order-id = ID del pedido: <code data-copy tabindex="0">{ $id }</code>
orders-refunded = Reembolso: { $amount }
receipt-number = Número de recibo: { $id }

## Carts and the lines of an order

checkout-one-more = Uno más
checkout-one-fewer = Uno menos
checkout-remove = Quitar
checkout-continue = Seguir comprando
checkout-new-lines = Tu carrito ha cambiado. { $changes } El total es ahora { $total }. Aún no se te ha cobrado nada. Revisa los artículos y paga.
checkout-cart-news = Tu carrito ha cambiado. { $changes } Nuevo total: { $total }
checkout-cart-changed = Tu carrito ha cambiado y no se te ha cobrado nada. Revisa los artículos y paga.
checkout-not-for-sale = Ya no está a la venta
checkout-blocked-cart = Algo de tu carrito ya no está a la venta. Quítalo para continuar. Tus otros artículos siguen reservados.
checkout-blocked = Este artículo ya no está a la venta. Cancela el pedido y elige otro artículo del drop.
checkout-blocked-link = Aún no puedes pagar: un artículo ya no está a la venta.
checkout-rates = El envío cuesta { $first } por el primer artículo y { $further } por cada artículo adicional.
checkout-joins-parcel = Se envía con tu pedido { $reference }, así que el envío cuesta como máximo { $further } por artículo.
checkout-joins-parcel-free = Se envía con tu pedido { $reference } sin coste adicional.
order-ships-with = En el mismo paquete que tu pedido { $reference }
order-units-withdrawn = Desistimiento: { $count }
withdrawal-units = Cantidad que devuelves
withdrawal-units-error = Elige al menos un artículo, y no más de los que tienes.
withdrawal-statement-chosen = Por la presente comunico que desisto del contrato de estos artículos del pedido.

## Reserving again after the time to pay has run out

again-button = Volver a reservar
again-nothing = No hemos podido volver a reservar nada.
again-none = No hemos podido volver a reservar { $item }.
again-fewer = { $item }: solo hemos podido reservar { $count } de { $wanted }.
again-sold-out = Ahora mismo no quedan más unidades.
again-other-ways = Entra en la lista de espera o mira qué más hay
