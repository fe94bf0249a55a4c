### La página de un drop: fotos, formulario de compra y resultados de los sorteos.

## El principio de la página

drop-read-more = Leer más
drop-read-less = Mostrar menos
drop-terms-plain = Condiciones
drop-terms-shipping = Envío y condiciones
drop-terms-pickup = Recogida y condiciones
drop-all-details = Todos los detalles

## Fotos

gallery-photos = Fotos
gallery-photo = Foto { $number }
gallery-zoom = Ampliar

## El formulario de compra

drop-options = Opciones
drop-email = Correo electrónico
drop-verify = Confirmar
drop-verify-why = Confirma tu correo ahora para ahorrar tiempo después.
drop-email-code = Código para iniciar sesión
drop-code-sent = Para demostrar que <bdi>{ $email }</bdi> es tuyo, introduce el código de 6 dígitos que hemos enviado allí.
drop-line-needs-email = Sin tu correo no podemos avisarte cuando sea tu turno.
drop-ask-for-item = Necesitamos tu correo antes de seguir con <bdi>{ $item }</bdi>.
drop-ask-in-line = Tu puesto en la lista de espera de <bdi>{ $item }</bdi> está guardado. Necesitamos tu correo para avisarte cuando sea tu turno.
drop-continue = Continuar
drop-resend = Reenviar el código
drop-other-email = Usar otro correo
drop-use-password = Iniciar sesión con contraseña
drop-signed-in-as = Has iniciado sesión como <bdi>{ $email }</bdi>.
drop-size-gone = { $item } se ha agotado. Elige otra opción o entra en la lista de espera de esta.
drop-size-in-carts = { $item } está en otros carritos y puede quedar libre. Elige otra opción o entra en la lista de espera de esta.
drop-at-limit = Has alcanzado el límite por persona.
item-at-limit = Límite alcanzado
drop-has-access = Tienes acceso a este drop.
drop-rerun-soon = <a href="/drops/{ $drop }">El próximo drop</a> empieza: { $time }.
drop-rerun-open = <a href="/drops/{ $drop }">Otro drop</a> está abierto.
live-upcoming = El drop empieza pronto.

## Resultados de un sorteo

drop-won = ¡Has ganado!
drop-offers-pending = Aún estamos avisando a los ganadores. Vuelve en un momento.
inbox-draw-won = Has ganado el sorteo de <b dir="auto">{ $product }</b>
inbox-draw-lost = Esta vez no te ha tocado <b dir="auto">{ $product }</b>
inbox-draw-in-line = Esta vez no, tienes el puesto { $place } en la lista de espera de <b dir="auto">{ $product }</b>
mail-won-subject = Has ganado: { $product }
mail-lost-draw-subject = Esta vez no: { $product }
mail-lost-draw-text = No te ha tocado { $product }, de { $creator }. No te hemos cobrado nada.

## Detalles de un sorteo y de una compra tardía

draw-round = El número aleatorio es la ronda { $round } de la fuente de azar.
draw-root = Huella (raíz de Merkle) de la lista de participaciones:
ledger-last-entry = La última reserva es la entrada { $entry } del registro.
ledger-back = Volver al drop

## El widget

embed-email = Correo electrónico
embed-select = Elegir…
embed-quantity = Cantidad
embed-option = Opción
embed-option-sold-out = { $size } (agotada)
embed-option-in-carts = { $size } (en carritos)
embed-waitlist = Apuntarse a la lista de espera de una opción no disponible
embed-ships-by = Se envía como muy tarde el { $time }
embed-shipping = Más { $price } de envío
embed-shipping-from = Envío desde { $price }
embed-plus-tax = Más impuestos
embed-free-shipping = Envío gratis
embed-some-free-shipping = Envío gratis a algunos países

## Timed editions, and the message after payment

edition-name = Edición por tiempo limitado
edition-stock = Edición por tiempo limitado · ventas: <strong>{ $count }</strong>
edition-sold = Ventas: { $count }
edition-badge = Ventas: { $count } · fin en { $time }
edition-how = No hay una cantidad fija: está a la venta hasta que termine el drop.
edition-preview = Una edición por tiempo limitado de { $creator }. Fin: { $time }.
embed-sold = Vendido: { $count }
embed-ends-in = termina en { $time }
embed-ends = termina el { $time }
mail-edition-text = Es una edición por tiempo limitado, sin cantidad fija. Fin: { $time }.
order-message = Mensaje del vendedor
mail-receipt-message = El vendedor tiene este mensaje para ti. Si cambia, lo verás en la página de tu pedido.
mail-receipt-own-terms = Condiciones y política de devoluciones del vendedor:

## Another drop of what somebody waits for

mail-rerun-subject = Un nuevo drop: { $product }
mail-rerun-soon = { $creator } tiene otro drop de lo que esperas. El drop de { $product } empieza el { $time }.
mail-rerun-open = { $creator } tiene otro drop de lo que esperas. El drop de { $product } ya ha empezado.
mail-rerun-place = Tu puesto en la lista de espera solo vale para el drop anterior. En el nuevo no tienes nada reservado.
mail-rerun-reason = Recibes este correo porque entraste en la lista de espera.
