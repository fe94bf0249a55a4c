### Correos y notificaciones.

mail-greeting = Hola, { $name }:
mail-greeting-unknown = Hola:
mail-label = { $label }:
mail-settings = Ajustes de correo
mail-leave = Darse de baja
mail-list-draws = Sorteos de { $shop }
mail-via = { $creator } a través de { $shop }
mail-seller-on = Vende en { $shop }

## Lo que abre una cuenta, o podría abrirla

mail-verify-subject = Confirma tu correo electrónico
mail-verify-text = Confirma que este correo es tuyo para no perderte recibos, avisos de la lista de espera ni nuevos drops. El enlace caduca en 7 días.
mail-verify-button = Confirmar correo
mail-verify-reason = Recibes este correo porque se ha creado una cuenta con esta dirección. Si no fuiste tú, abre el enlace y elige «{ confirm-not-me }» para bloquear el acceso de la otra persona.
mail-reset-subject = Restablece tu contraseña
mail-reset-text = Usa este enlace para elegir una contraseña nueva. Sirve una sola vez y caduca en una hora.
mail-reset-button = Restablecer contraseña
mail-reset-reason = Si no has pedido restablecer la contraseña, ignora este correo. Tu contraseña no cambiará.
mail-lost-subject = Desactiva la autenticación en dos pasos
mail-lost-text = ¿Has perdido tu segundo factor? Con este enlace volverá a bastar tu contraseña. Se quitará tu app de autenticación y se conservarán tus llaves de acceso. El enlace caduca en una hora.
mail-lost-button = Desactivar
mail-lost-reason = Este correo se ha pedido con tu contraseña. Si no fuiste tú, no abras el enlace y cambia la contraseña.
mail-code-subject = { $code } es tu código para iniciar sesión
mail-code-text = Introduce este código en la página donde lo pediste. Caduca en 10 minutos.
mail-code-unconfirmed = Tu correo aún no está confirmado, así que otra persona puede haber creado esta cuenta. Al usar el código en un dispositivo sin tu sesión se eliminan su contraseña, sus llaves de acceso y sus claves de API, y se cierran las demás sesiones. Puedes elegir otra contraseña en tus ajustes.
mail-code-reason = Si no has pedido este código, ignora este correo. No lo compartas con nadie.
mail-methods-subject = Ha cambiado tu forma de iniciar sesión
mail-methods-text = Estos son tus métodos de inicio de sesión. Si no hiciste el cambio, cambia la contraseña y quita las llaves de acceso que no sean tuyas.
mail-methods-passkeys = Llaves de acceso
mail-methods-none = ninguna
mail-methods-app = App de autenticación
mail-methods-yes = sí
# As in English
mail-methods-no = no
mail-methods-step = Autenticación en dos pasos
mail-methods-on = activado
mail-methods-off = desactivado
mail-methods-button = Revisar
mail-methods-reason = Enviamos este correo para proteger tu cuenta.
mail-new-address-subject = Confirma tu nuevo correo electrónico
mail-new-address-text = Confirma que quieres usar este correo en tu cuenta. El enlace caduca en una hora.
mail-new-address-button = Usar esta dirección
mail-new-address-reason = Alguien ha indicado esta dirección como nuevo correo de una cuenta. Si no fuiste tú, ignora este mensaje.
mail-former-address-subject = Tu correo electrónico ha cambiado
mail-former-address-text = Tu cuenta tiene ahora la dirección { $address }. Si la cambiaste tú, no tienes que hacer nada: la anterior sirve hasta el { $date }.
mail-former-address-undo = Si no fuiste tú, usa el enlace. Restablece esta dirección, cierra todas las sesiones y te permite elegir una contraseña nueva.
mail-former-address-button = No fui yo
mail-former-address-reason = Recibes este correo porque esta era la dirección de tu cuenta.

## Pedidos

mail-offer-subject = Es tu turno: { $product }
mail-offer-text =
    { $count ->
        [one] Tienes { $count } unidad de { $product } reservada hasta el { $time }.
       *[other] Tienes { $count } unidades de { $product } reservadas hasta el { $time }.
    }
mail-offer-next = Después le toca a la siguiente persona de la lista.
mail-offer-items = Tienes estos artículos reservados hasta el { $time }.
mail-offer-minutes =
    { $count ->
        [one] Te queda alrededor de { $count } minuto desde el envío de este correo.
       *[other] Te quedan { $count } minutos desde el envío de este correo.
    } Después le toca a la siguiente persona de la lista.
mail-offer-button = Ir al pago
mail-offer-reason = Recibes este correo porque estás en la lista de espera.
mail-room-price = Un precio ha subido desde que entraste. Revísalo antes de pagar.
mail-room-reason = Recibes este correo porque entraste en la sala de espera.
mail-order-button = Ver tu pedido
mail-order-reason = Recibes este correo porque has hecho un pedido en esta tienda.
mail-receipt-subject = Tu recibo: { $product } (pedido { $reference })
mail-receipt-text = Gracias por tu pedido del { $date }.
mail-receipt-parcel = Te avisaremos por correo cuando se envíe.
mail-thanks = Gracias.
mail-thanks-name = Gracias, { $name }.
mail-receipt-subtotal = Artículos
mail-receipt-postage = Envío
mail-receipt-joins = Se envía junto con el pedido
mail-receipt-ships-by = Envío como muy tarde el
mail-receipt-address = Dirección de envío
mail-receipt-collector = Nombre para la recogida
# As in English
mail-receipt-total = Total
mail-receipt-seller = Vendido por
mail-receipt-number = Número de recibo
mail-receipt-order = Pedido
mail-shipped-subject = En camino: { $product } (pedido { $reference })
mail-shipped-text = Tu pedido está en camino.
mail-shipped-track = Seguir el envío con { $carrier }
mail-shipped-no-number = Sin número de seguimiento
mail-refund-subject = Tu reembolso: { $product } (pedido { $reference })
mail-refund-text = Hemos emitido un reembolso a tu medio de pago original. Puede tardar unos días en aparecer en tu cuenta.
mail-refund-pending = Un reembolso de { $amount } está en camino. Con { $method }, puede tardar alrededor de una semana.
mail-refund-cancelled = Un reembolso de { $amount } de este pedido se ha cancelado y no te llegará. Si lo esperas, contacta con el vendedor.
mail-refund-by-bank = Tu banco te ha devuelto el dinero, así que este pedido ha terminado.
mail-refund-paid = Pagado
mail-refund-refunded = Reembolsado
mail-refund-now = Este reembolso
mail-refund-total = Total reembolsado
mail-cancelled-drop = Este drop se ha cancelado y, con él, tu pedido.
mail-delay-subject = Tu pedido se enviará más tarde: { $product } (pedido { $reference })
mail-delay-text = El vendedor prevé ahora enviar tu pedido a más tardar el { $date } e indica este motivo:
mail-delay-pickup-subject = Un retraso puede afectar a tu recogida: { $product } (pedido { $reference })
mail-delay-pickup-text = Elegiste recoger tu pedido. El vendedor prevé ahora enviar este drop a más tardar el { $date } e indica este motivo:
mail-delay-pickup-early = Puede que tu pedido no esté listo a tu hora de recogida. Consulta al vendedor antes de ir.
mail-delay-next = Si prefieres no esperar, contacta con el vendedor desde la página de tu pedido.
mail-delay-withdraw = Si prefieres no esperar, puedes desistir de la compra desde la página de tu pedido.
mail-cancelled-subject = Cancelado: { $product } (pedido { $reference })
mail-cancelled-text = El vendedor ha anulado este pedido gratuito.

## Invitaciones de un creador

mail-invitation-subject = ¿Quieres enterarte de los nuevos drops de { $creator }?
mail-invitation-text = { $creator } vende ahora drops limitados en esta tienda y te pregunta si quieres que te avisemos cuando empiece uno.
mail-invitation-silence = Si no respondes, no recibirás más correos.
mail-invitation-button = Ver invitación
mail-invitation-reason = Recibes este correo una sola vez, porque { $creator } tiene tu dirección.

## Novedades de drops: títulos de correos y notificaciones, y lo que dicen los correos

news-soon = Pronto empieza el drop de { $product }
news-room = La sala de espera de { $product } está abierta
mail-room-open = No hace falta correr. Entra en la sala de espera en cualquier momento antes de que empiece el drop. Quienes estén en ella van primero, en orden aleatorio.
mail-room-later = No hace falta correr. La sala de espera abre el { $time }. Quienes estén en ella van primero, en orden aleatorio.
news-live = { $product } ya está a la venta
news-with-more = { $news }, y hay más de { $creator }
news-early = Ya hay acceso anticipado a { $product }
mail-soon-items = El drop { $product } de { $creator } empieza el { $time }.
mail-live-items = El drop { $product } de { $creator } ya está a la venta.
mail-early-items = Ya hay acceso anticipado a { $product } de { $creator }.
mail-items-from =
    { $count ->
        [one] Precios desde { $price }.
       *[other] { $count } productos, desde { $price }.
    }
mail-items-each = { $count } productos, a { $price } cada uno.
mail-soon-text = El drop de { $product } empieza el { $time }. Lo vende { $creator }, por { $price }.
mail-live-text = Ya puedes comprar { $product } de { $creator }, por { $price }.
mail-early-text = Ya hay acceso anticipado a { $product } de { $creator }, por { $price }.
mail-early-who = Consulta en la página del drop si tienes acceso.
mail-enter-subject = Ya puedes participar en el sorteo de { $product }
mail-enter-text = Puedes participar en el sorteo de { $product } de { $creator } hasta el { $time }.
mail-enter-price = Si te toca, podrás comprar por { $price }.
mail-head-live = Ya a la venta
mail-head-early = Ya hay acceso anticipado
mail-head-room = La sala de espera está abierta
mail-head-draw = El sorteo está abierto
mail-head-join = Participa antes del { $time }
mail-news-button = Ver el drop
mail-news-button-all = Ver todos los drops
mail-news-reason = Recibes este correo porque sigues a { $creator }.
mail-news-others = A la vez hay otros drops de { $creator }, entre ellos: { $products }

## Cómo va un sorteo

mail-closed-subject = Participación cerrada: { $product }
mail-closed-text =
    { $entries ->
        [one] { $entries } participación
       *[other] { $entries } participaciones
    } para { $units ->
        [one] { $units } unidad
       *[other] { $units } unidades
    } de { $product }. El sorteo es el { $time }, con el número de la ronda { $round } de una fuente pública de azar.
mail-closed-root = Huella de la lista de participaciones: { $root }
mail-closed-keep = Guarda este correo. Con él puedes comprobar que la lista sigue siendo la misma.
mail-no-draw-subject = No hay sorteo de { $product }
mail-no-draw-text =
    No hay sorteo de { $product } de { $creator }: { $why ->
        [late] la lista de participaciones no se cerró a tiempo
        [silent] el número público que decide no llegó
        [cancelled] el drop se canceló
       *[ended] el drop terminó antes
    }. No pagas nada.
mail-draw-reason = Recibes este correo porque participas en el sorteo.

## Notificaciones en móviles y ordenadores

push-left =
    { $count ->
        [one] queda { $count } · { $price }
       *[other] quedan { $count } · { $price }
    }
push-on-sale = Ya a la venta · { $price }
push-enter = Ya puedes participar en el sorteo de { $product }
push-price-from = desde { $price }
push-until = hasta el { $time } · { $price }
push-join-until = Entra antes del { $time } · { $price }
push-reserved = Reservado para ti hasta el { $time }
push-confirmed = Tu pedido está confirmado.
inbox-room-turn = Es tu turno: <b dir="auto">{ $product }</b>
push-sold-out = Agotado: { $product }
push-sold-out-text = Puedes entrar en la lista de espera.

detail-no-bounce-secret = Esta tienda no acepta webhooks de su servidor de correo: falta mail.bounce_secret_file.
detail-bad-bounce-secret = Envía la contraseña de mail.bounce_secret_file con autenticación HTTP Basic.
detail-bounce-format = El cuerpo no es un webhook de Postmark, SendGrid ni Amazon SES.

## Cuando un puesto, una reserva o una recogida termina o cambia

mail-place-reason = Recibes este correo porque estabas esperando este drop.
mail-place-cancelled-subject = Drop cancelado: { $product }
mail-place-cancelled-text = El drop { $product } se ha cancelado, así que ya no estás en la cola.
mail-place-ended-subject = Drop terminado: { $product }
mail-place-ended-text = El drop { $product } ha terminado, así que ya no estás en la cola.
mail-place-moved-back-subject = Tu puesto en la cola ha cambiado: { $product }
mail-place-moved-back-text = Algunas reservas de { $product } hechas desde tu red o tu dominio de correo no se pagaron, así que ahora otras personas van antes que tú. Puede que no fueran tuyas. Sigues en la lista de espera, y la página del drop muestra tu situación.
mail-place-released-subject = Ya no esperas más unidades: { $product }
mail-place-released-text = Un artículo que tenías reservado en { $product } se liberó sin pagar, y con ello terminó tu espera de más unidades. Si aún lo quieres, vuelve a elegirlo en la página del drop.
mail-place-closed-subject = Lista de espera cerrada: { $product }
mail-place-closed-text = Se ha cerrado la lista de espera de un artículo que esperabas en { $product }. Si vuelve a estar disponible, será para quien lo pida primero.
mail-place-lost-subject = Ya no está disponible: { $product }
mail-place-lost-text = Lo que aún esperabas de { $product } ya no está disponible. Si hay más unidades antes de que termine el drop, conservas tu puesto.
mail-place-moved-subject = Nueva hora de inicio: { $product }
mail-place-moved-text = El inicio de { $product } pasa al { $time }. Conservas tu puesto.
mail-place-suspended-subject = Venta suspendida: { $product }
mail-place-suspended-text = La tienda ha suspendido la venta de { $product }. Si se reanuda, conservas tu puesto.
mail-hold-expired-subject = Reserva caducada: { $product }
mail-hold-expired-text = Tu reserva de { $product } caducó antes de que se completara el pedido.
mail-hold-cancelled-subject = Reserva cancelada: { $product }
mail-hold-cancelled-text = El vendedor o la tienda ha cancelado tu reserva de { $product }.
mail-hold-drop-cancelled-text = El drop se ha cancelado, y con él tu reserva de { $product }.
mail-pickup-changed-subject = Cambio en la recogida: { $product } (pedido { $reference })
mail-pickup-removed-text = La hora de recogida que elegiste para { $product } ya no se ofrece: { $time }.
mail-pickup-removed-next = Tu pedido sigue en pie. Ponte en contacto con el vendedor para acordar otra hora.
mail-pickup-moved-text = El vendedor ha cambiado tu hora de recogida de { $product }. Ahora es: { $time }.
mail-pickup-moved-next = Si no te viene bien, busca otra hora en tu pedido o ponte en contacto con el vendedor.
mail-pickup-soon-subject = Recordatorio de recogida: { $product } (pedido { $reference })
mail-pickup-soon-text = Puedes recoger { $product } a esta hora: { $time }.
inbox-place-cancelled = El drop <b dir="auto">{ $product }</b> se ha cancelado; ya no estás en la cola
inbox-place-ended = El drop <b dir="auto">{ $product }</b> ha terminado; ya no estás en la cola
inbox-place-draw-called-off = No hay sorteo de <b dir="auto">{ $product }</b>
inbox-place-moved = El drop <b dir="auto">{ $product }</b> tiene nueva hora de inicio; conservas tu puesto
inbox-place-suspended = La tienda ha suspendido la venta de <b dir="auto">{ $product }</b>
inbox-place-moved-back = Otras personas van ahora antes que tú en <b dir="auto">{ $product }</b>, por reservas sin pagar de tu red o tu dominio de correo
inbox-place-released = Un artículo de <b dir="auto">{ $product }</b> se liberó sin pagar, así que ya no esperas más unidades
inbox-place-closed = Se ha cerrado una lista de espera de <b dir="auto">{ $product }</b> en la que estabas
inbox-place-lost = Lo que esperabas de <b dir="auto">{ $product }</b> ya no está disponible
inbox-pickup-removed = Tu hora de recogida de <b dir="auto">{ $product }</b> ya no se ofrece
inbox-pickup-moved = Tu hora de recogida de <b dir="auto">{ $product }</b> ha cambiado
inbox-pickup-soon = Se acerca tu recogida de <b dir="auto">{ $product }</b>

## The page behind the link in a mail about a place or an offer

mail-link-checkout = Para completar el pedido en este navegador, escribe la dirección que recibió nuestro correo. Te enviaremos un código.
mail-link-continue = Para continuar en este navegador, escribe la dirección que recibió nuestro correo. Te enviaremos un código.
mail-link-order = Para ver todos los detalles o hacer un cambio, escribe la dirección que recibió nuestro correo. Te enviaremos un código.
mail-link-drop = Ver { $drop }
