### Buying and following with an email address alone.

## Forms

guest-needs-cookies = Esta tienda necesita cookies. Permítelas e inténtalo de nuevo.
guest-available-again = No quedaba nada cuando lo intentaste, pero ya está disponible. Inténtalo de nuevo.
guest-no-email = Tu cuenta no tiene correo electrónico. Añade uno primero en la página de tu pedido.
account-code-late = Algunos de nuestros correos llegan con retraso en este momento. Si tu código no llega, pide otro más tarde.
account-code-wait = ¿No llega otro correo? Usa el último código que recibiste. Tras muchas solicitudes, hay que esperar hasta una hora para pedir otro.
account-code-sent = Escribe el código de 6 cifras que enviamos a <bdi>{ $email }</bdi>.
account-outbox-open = Abrir los correos de la demo
account-outbox-refresh = Buscar correos nuevos
account-outbox-none = Aún no hay correos
sign-up-password-hint = Al menos 8 caracteres
sign-up-guest = Este correo ya se ha usado aquí como invitado. Para demostrar que es tuyo, escribe el código y de nuevo tu contraseña.
sign-up-code-wrong = Este código no es correcto o ha caducado. Deja el campo vacío para recibir otro.

## Following

follow-title = Seguir a { $creator }
follow-heading = Seguir a <bdi>{ $creator }</bdi>
follow-lead = Recibe un aviso cuando se abran sus drops. Puedes dejar de seguir cuando quieras.
follow-submit = Seguir
follow-other-email = Usar otro correo
follow-done = Ya sigues a <bdi>{ $creator }</bdi>
follow-done-text = Te avisaremos cuando se abran sus drops.
follow-suppressed = Los correos sobre drops están desactivados porque te diste de baja o marcaste uno como spam. Vuelve a suscribirte en la página donde te diste de baja, o pide a la tienda que desbloquee tu dirección. Después actívalos en tus ajustes.
follow-confirm = Para recibir los avisos por correo, abre el enlace de confirmación que enviamos a <bdi>{ $email }</bdi>.
follow-continue = Continuar

## The email address of an order

checkout-contact-title = Contacto
checkout-reduced = Hemos liberado los artículos que tu cuenta no puede reservar ahora. También cuentan tus pedidos y reservas anteriores en este drop.
checkout-other-order = Tienes otro pedido sin pagar en este drop. Puedes pagarlo después de este.
order-email-title = Escribe tu correo electrónico
order-email-receipt = El recibo y los avisos se envían a <bdi>{ $email }</bdi>.
order-email-missing = El correo que escribiste es de otra persona. Escribe el tuyo para recibir el recibo.
order-email-change = Corregir el correo
order-email-hint = Si ya has pagado, te enviaremos el recibo de nuevo.
order-email-save = Guardar correo
order-email-back = Volver
order-email-taken = Este correo pertenece a otra cuenta. Para pasar allí un pedido pagado, corrige el correo en la página de ese pedido.
order-email-moved = Este pedido ya tiene su nuevo correo
order-email-moved-text = Enviamos allí su recibo, desde el que puedes abrir el pedido. Los demás pedidos de este navegador conservan su correo.
order-email-not-moved = Este pedido conserva su correo
order-email-over-limit = Con este pedido, esa cuenta superaría el límite del drop. El pedido sigue siendo válido. Puedes darle otro correo.
order-email-too-late = Se está reembolsando o comparte paquete con un pedido sin pagar o reembolsado. El vendedor puede ayudarte.
account-code-replaces = Si elegiste una contraseña pero nunca confirmaste tu correo, usar el código elimina esa contraseña.
order-email-known = Este correo ya se ha usado en esta tienda.
order-not-you = ¿No eres tú?
order-confirm-and-pay = Confirmar y pagar { $amount }
checkout-prove-address = Puede que otra persona haya escrito tu correo. Introduce el código que te hemos enviado y solo contarán tus propios pedidos.
sign-in-for-order = Este pedido pertenece a una cuenta. Inicia sesión para abrirlo.
elsewhere-cart = Este carrito está abierto en otro navegador
elsewhere-cart-text = Si es tuyo, puedes pagar aquí. Tus artículos siguen reservados hasta la misma hora, y se conserva el código de descuento, si lo hay. Vuelves a introducir tus datos.
elsewhere-go-back = Si es tuyo, vuelve al navegador o a la aplicación donde empezaste.
elsewhere-paying = Este pedido se está pagando en otro navegador
elsewhere-paid = Este pedido ya está hecho
elsewhere-paid-text = Si es tuyo, ábrelo desde tu recibo o inicia sesión con el correo que recibió el recibo.
elsewhere-released = Esta reserva ha terminado
elsewhere-released-text = Sus artículos ya no están reservados. La página del drop muestra lo que queda.
elsewhere-account = Este pedido pertenece a otra cuenta
elsewhere-account-text = Si es tuyo, inicia sesión con el correo que usaste para hacerlo.
elsewhere-unknown = Este enlace no lleva a ningún pedido
elsewhere-unknown-text = Comprueba que el enlace está completo o abre el pedido desde su recibo.
elsewhere-sale = Si otra persona ha reservado «{ $name }» y no paga a tiempo, este enlace volverá a ofrecerlo.
elsewhere-bring-here = Continuar aquí
order-email-of-other = Este correo pertenece a otra cuenta. Usa otro.

## Confirming

confirm-lead-guest = Tu correo se usó en esta tienda el { $date }. Confirma solo si fuiste tú.
confirm-lead-order = Si hiciste este pedido, confirma tu correo.
confirm-disowned-guest = Hemos quitado tu correo de esa cuenta. No recibirás más mensajes sobre ella.
confirm-view-order = Ver tu pedido
confirm-view-drops = Ver sus drops
confirm-follow-done = Te avisaremos cuando { $creator } abra un drop.
mail-guest-confirm = Confirma tu correo con el botón de abajo. No necesitas contraseña: en cualquier dispositivo puedes iniciar sesión con un código por correo.
mail-guest-button = Confirmar y ver el pedido
mail-guest-reason = Este correo se indicó en un pedido. Si no fuiste tú, usa el botón y elige «{ confirm-not-me }».
mail-follow-subject = Confirma tu correo para seguir a { $creator }
mail-follow-text = Cuando lo confirmes, te escribiremos cada vez que se abra un drop de { $creator }. El enlace caduca en 7 días.
mail-follow-reason = Este correo se indicó para seguir a { $creator }. Si no fuiste tú, puedes ignorar este mensaje.

## Errors of the API

detail-guest = Un invitado no puede hacer esto. Inicia sesión primero con un código por correo.
detail-email-of-guest = Este correo ya se ha usado aquí como invitado. Inicia sesión con un código por correo y elige después una contraseña.
detail-email-confirmed = Tu correo ya está confirmado. Puedes cambiarlo en los ajustes.
detail-too-many-corrections = Este correo se ha corregido demasiadas veces. Ponte en contacto con nosotros.
detail-too-many-guests = Hay demasiados clientes nuevos en tu red ahora mismo. Espera un momento e inténtalo de nuevo.
detail-key-short = Esta Idempotency-Key protege una sesión, así que necesita al menos { $least } caracteres aleatorios.
