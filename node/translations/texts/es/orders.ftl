### Pedidos: dirección, pago, recibo.

## Formularios

form-something = Un dato

## La lista de pedidos

orders-title = Tus pedidos
orders-none = Aún no hay pedidos
orders-see-drops = Ver drops a la venta

## Cómo va un pedido

order-unpaid = Pendiente de pago
order-paying = Pago en curso
order-confirmed = Confirmado
order-sent = Enviado
order-expired = Caducado
order-cancelled = Cancelado
order-refunding = Reembolso en curso
order-refunded = Reembolsado

## La página de un pedido

order-held = Reservado para ti
order-unavailable = No disponible en este momento
order-your-card-declined = Tarjeta rechazada
order-awaits-bank = Esperando a tu banco
order-processing = Procesando tu pago
order-is-confirmed = Pedido confirmado
order-has-expired = Pedido caducado
order-still-held = Tu pedido sigue reservado.
order-pay-until = Puedes pagar hasta { $time }.
order-confirm = Confirmar pedido
order-pay = Pagar { $amount }
order-cancel = Cancelar pedido
order-cancel-question = ¿Cancelar este pedido?
order-cancel-outcome = Lo que tienes reservado puede pasar a otra persona.
order-cancel-confirm = Sí, cancelarlo
order-pay-elsewhere = Paga el pedido <code data-copy tabindex="0">{ $id }</code> en la página de pago de esta tienda.
order-needs-script = Para pagar con tarjeta hace falta JavaScript: el número de tu tarjeta va directo a Stripe y nunca a esta tienda. Tu pedido sigue reservado hasta { $time }. Activa JavaScript y recarga esta página, o cancela el pedido.
order-stays-held = Tu pedido sigue reservado: quedan { $time }. Puedes salir de esta página y volver más tarde.
order-ask-bank = Confirmar con tu banco
order-bank-waits = Confirma el pago con tu banco.
order-bank-needs-script = Para confirmar con tu banco hace falta JavaScript. Actívalo y recarga esta página.
order-failed-lead = No se te ha cobrado nada. Las unidades ya no están reservadas para ti.
order-expired-lead = Se acabó el tiempo para pagar y no se te ha cobrado nada. Si quedan unidades, puedes intentarlo de nuevo.
order-back-to-drop = Volver al drop
order-cancelled-lead = No se te ha cobrado nada.
order-may-be-charged = Aún no sabemos si se te ha cobrado algo. Si es así, te lo devolveremos todo.
order-refunding-lead = Te estamos reembolsando { $amount } por el medio con el que pagaste.
order-refunded-lead = Te hemos reembolsado { $amount } por el medio con el que pagaste.
order-number = Pedido <b>{ $reference }</b>
order-log-entry = Entrada { $index } del registro

## Tarjetas de una tienda de prueba

card-succeeds = Se acepta al momento
card-succeeds-later = Se acepta a los cinco segundos
card-is-declined = Se rechaza
card-has-no-funds = No tiene fondos suficientes
card-response-lost = Se acepta, pero se pierde la respuesta
card-test-shop = Esta es una tienda de prueba: no se cobra dinero.

## Los pasos de un pedido

order-payment = Pago
order-payment-declined = Pago rechazado
order-payment-failed = Pago fallido
order-bank-asks = Tu banco necesita tu confirmación
order-cancelling = Se está cancelando
order-paid = Pagado
order-not-sent = Aún no se ha enviado
order-time-ran-out = Se ha acabado el tiempo
order-not-charged = No se te ha cobrado nada
order-charge-checked = Estamos comprobando si se te ha cobrado algo
order-refund = Reembolso
order-refund-processed = Tu reembolso está en curso
order-refunded-in-full = Te hemos reembolsado todo
order-refund-undeliverable = No se ha podido completar el reembolso a tu medio de pago. Contacta con el vendedor para recibirlo de otra forma.
order-refunded-outside = No se ha podido completar un reembolso a tu medio de pago, y el vendedor ha registrado que lo ha pagado de otra forma. Si no lo has recibido, contacta con la tienda.
order-refund-recorded = El vendedor ha registrado un reembolso. Le pagaste directamente, así que el dinero también te lo devuelve él. Si no te llega, contacta con el vendedor.
order-own-checkout = Pagas en la página de pago del vendedor.
order-own-checkout-ended = Si has pagado en la página del vendedor, contacta con él.
order-partly-refunded = Reembolsado en parte
order-disputed = Pago reclamado
order-dispute-open = Tu banco está revisando la reclamación
order-dispute-won = Tu banco ha dado la razón al vendedor
order-dispute-lost = Tu banco te ha devuelto el dinero
order-no-funds = Fondos insuficientes. No se te ha cobrado nada
order-card-expired = La tarjeta ha caducado. No se te ha cobrado nada
order-wrong-security-code = Revisa el código de seguridad (CVC) de tu tarjeta. No se te ha cobrado nada
order-wrong-postal-code = Revisa el código postal: debe ser el de la dirección de facturación de tu tarjeta. No se te ha cobrado nada
order-wrong-card-number = Revisa el número de la tarjeta. No se te ha cobrado nada
order-wrong-expiry = Revisa la fecha de caducidad de tu tarjeta. No se te ha cobrado nada
order-not-authenticated = Tu banco no ha recibido tu autorización (3-D Secure). Autoriza el próximo intento cuando te lo pida. No se te ha cobrado nada
order-gateway-error = La tienda no ha podido procesar el pago. Si vuelve a pasar, contacta con la tienda. No se te ha cobrado nada
order-amount-too-large = El importe es demasiado alto. Compra menos unidades a la vez
order-bank-declined = El pago no se ha aceptado. No se te ha cobrado nada

## Precio y paquete

# As in English
order-total = Total
order-ships-by = Se envía como muy tarde el { $day }.
order-delayed = Retrasado hasta el { $day }: { $reason }
order-track = Seguir el envío

## Recibos

receipt-title = Recibo
receipt-order = Pedido <b>{ $reference }</b>, pagado el { $date }
receipt-refunded = Reembolsado
receipt-after-refunds = Importe tras los reembolsos
receipt-tax = Impuestos incluidos
receipt-tax-rate = Impuestos incluidos ({ $rate } %)
receipt-print = Para guardarlo en papel o en PDF, elige «Imprimir» en el menú de tu navegador.

## Páginas de error: el título y, debajo, el detalle

page-error-not-found = No lo encontramos
page-error-not-found-detail = Puede que ya no exista, o que el enlace no sea del todo correcto.
page-error-forbidden = No tienes acceso a esta página
page-error-forbidden-detail = Inicia sesión con otra cuenta para continuar.
page-error-too-many = Demasiadas solicitudes
page-error-too-many-detail = Espera un momento y vuelve a intentarlo.
page-error-busy = La tienda no puede responder ahora mismo
page-error-busy-detail = Vuelve a intentarlo en unos segundos.
page-error-order = Ahora mismo no podemos mostrar tu pedido
page-error-orders = Ahora mismo no podemos mostrar tus pedidos
page-error-order-detail = Por favor, no vuelvas a pagar. Esta página se recarga automáticamente.
page-error-unknown = No sabemos si tu solicitud se ha completado
page-error-unknown-detail = Vuelve a cargar esta página para enviar la solicitud otra vez. Al recargar nunca se pide ni se cobra dos veces.
page-error-sold-out = No queda nada
page-error-sold-out-detail = Ahora mismo no queda ninguna. Entra en la lista de espera y te ofreceremos lo que quede libre.
page-error-limit = Has llegado al límite por persona
page-error-limit-detail = Has llegado al límite por persona. Así todo el mundo tiene una oportunidad.
page-error-unconfirmed = Confirma primero tu dirección
page-error-unconfirmed-detail = Confirma primero tu dirección con el enlace que te hemos enviado por correo.
page-error-draw = Este drop es un sorteo
page-error-draw-detail = Participa en el sorteo: todos los que lo hacen a tiempo tienen las mismas posibilidades.
page-error-draw-closed = Ya no se puede participar
page-error-access = Acceso anticipado
page-error-access-detail = Aquí solo puede comprar quien tiene el código o sigue al creador desde hace tiempo.
page-error-ended = Este drop ha terminado
page-error-paused = Este drop está en pausa
page-error-paused-detail = La venta está en pausa por ahora.
page-error-hold = Tu reserva ha caducado
page-error-hold-detail = Las unidades ya no están reservadas para ti. Si queda alguna, inténtalo de nuevo.
page-error-repeated = Este formulario ya se ha enviado
page-error-repeated-detail = Entonces tenía otros datos, así que estos no se han usado. Vuelve atrás, recarga la página y comprueba el resultado del primer envío.
page-error-internal = Algo ha fallado por nuestra parte
page-error-internal-detail = Vuelve a intentarlo en un momento.
page-error-sign-in = Inicia sesión primero
page-error-sign-in-detail = Tu sesión ha terminado. Inicia sesión en otra pestaña y vuelve a cargar esta página: así se envía lo que has rellenado.
page-error-studio = El estudio es para creadores
page-error-studio-detail = Crea una cuenta de creador para vender aquí.
page-error-stale-form = Este formulario ha caducado
page-error-stale-form-detail = No se ha cambiado nada. Vuelve atrás, recarga la página e inténtalo de nuevo. Si vuelve a pasar, permite las cookies en tu navegador y comprueba que has abierto esta tienda con https.
page-error-form = No hemos podido leer este formulario
page-error-unread-form = No se ha cambiado nada. { $why } Vuelve atrás e inténtalo de nuevo.
page-error-invalid-form = No se ha cambiado nada: { $why }. Vuelve atrás e inténtalo de nuevo.
