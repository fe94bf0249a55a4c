### La propia cuenta: ajustes, formas de iniciar sesión, notificaciones, avisos.

## Botones, enlaces y campos de varias páginas

account-email = Correo electrónico
account-save = Guardar
account-remove = Quitar
account-sign-in = Iniciar sesión
account-send-link = Enviar enlace
account-to-sign-in = Ir a iniciar sesión
account-to-shop = Ir a la tienda
account-browse = Ver la tienda
account-done = Listo
account-check-mail = Mira tu correo
account-mail-sent = Si existe una cuenta, le llegará un correo. Puede tardar un minuto.
account-link-ended = Este enlace ha caducado
account-wrong-email = Esto no parece una dirección de correo.
account-wrong-name = Escribe un nombre de 200 caracteres como máximo.
# { $ago } is a time as "12 min ago", "yesterday" or "17 Nov".
account-last-used = último uso: { $ago }
account-not-used = aún sin usar
account-since = Desde el { $date }

## /settings

settings-title = Ajustes
settings-saved = Guardado.
settings-link-sent = Estamos enviando un enlace a <bdi>{ $email }</bdi>. Puede tardar un minuto.
settings-go-back = Volver
settings-new-email-sent = Hemos enviado un enlace a <bdi>{ $email }</bdi>. Ábrelo para usar la nueva dirección.
settings-change-email = Cambiar
settings-new-email = Nueva dirección de correo
settings-change-address = Cambiar dirección
settings-email-taken = Otra cuenta tiene esta dirección.
settings-unconfirmed = Aún no sabemos si te llegan nuestros correos.
settings-confirm = Confirmar dirección
settings-name = Nombre <small>lo ven los demás</small>
settings-by-mail = Por correo
settings-on-devices = En tus dispositivos
settings-opening = Empieza un drop
settings-reminder = Mañana empieza un drop
settings-draw = Novedades de un sorteo en el que participas
settings-waitlist-offer = Es tu turno en una lista de espera
settings-receipt = Recibos
settings-shipped = Tu paquete está en camino
settings-refunded = Reembolsos
settings-sold-out = Un drop se ha agotado
settings-alerts = Notificaciones
settings-alerts-script = Necesitan JavaScript.
settings-alerts-on = Están activadas en este dispositivo.
settings-alerts-impossible = Este navegador no puede mostrarlas.
settings-alerts-stop = Desactivar en todos los dispositivos
settings-account = Tu cuenta
settings-data = Descargar tus datos

## /settings/sign-in

account-methods = Cómo inicias sesión
account-unlocked = Tu tienda merece una segunda cerradura. Puedes añadirla más abajo.
account-passkeys = Llaves de acceso
account-passkeys-lead = Inicia sesión con el dedo, la cara o un PIN. No hay nada que recordar, ni nada que otros puedan adivinar.
account-passkeys-script = Para añadir una, activa JavaScript.
account-passkey = Llave de acceso
account-passkey-name = Nombre <small>por ejemplo, el del dispositivo</small>
account-passkey-add = Añadir llave de acceso
account-passkey-missing = Tu navegador no nos ha dado ninguna llave de acceso. ¿Este dispositivo ya tiene una?
account-step = Segundo paso
account-step-app = Después de la contraseña, te pedimos un código de tu app.
account-step-passkey = Después de la contraseña, te pedimos una llave de acceso.
account-step-either = Después de la contraseña, te pedimos un código de tu app o una llave de acceso.
account-step-off = Después de la contraseña, podemos pedirte el código de una app o una llave de acceso. Así no basta con robar la contraseña.
account-step-ask = Activar segundo paso
account-step-stop = Desactivar segundo paso
account-app-other = Usar otra app de autenticación
account-password = Contraseña
account-password-not-needed = Puedes iniciar sesión sin ella. Y lo que no existe no se puede robar.
account-password-remove = Quitar contraseña
account-password-needed = La necesitas mientras no tengas otra forma de iniciar sesión.
account-password-none = No tienes ninguna.
account-password-choose-one = Elegir una

## /settings/sign-in/app

account-app = Usar una app de autenticación
account-app-lead = Muestra un código nuevo cada medio minuto. A partir de ahora te lo pediremos después de la contraseña.
account-app-scan = Escanea esto con la app:
account-app-picture = Código QR
account-app-open = Abrir la app en este dispositivo
account-app-type = O escribe en ella esta clave: <code data-copy tabindex="0">{ $key }</code>
account-app-code = Código <small>las seis cifras que muestra la app</small>
account-app-use = Usar esta app
account-app-wrong-code = Este código no es correcto. ¿Está en hora el dispositivo?

## /settings/sessions

account-sessions = Tus sesiones abiertas
account-sessions-lead = ¿Hay un dispositivo que no conoces? Cierra su sesión.
account-sessions-lead-password = ¿Hay un dispositivo que no conoces? Cierra su sesión y <a href="/forgot">elige una contraseña nueva</a>.
account-sessions-unknown = Dispositivo desconocido
account-sessions-device = { $browser } en { $system }
account-sessions-own = Este dispositivo
account-sessions-end = Cerrar
account-sessions-end-others = Cerrar las demás

## /settings/keys

account-keys = Claves para programas
account-keys-lead = Con una clave, un programa u otra web puede hacer algunas cosas por ti, y nada más. <a href="/docs">Qué pueden hacer los programas</a>
account-keys-copy = Copia esta clave ahora. No se volverá a mostrar.
account-keys-used = Último uso: { $ago }
account-keys-not-used = Aún sin usar
account-keys-ends = caduca el { $date }
account-keys-endless = no caduca
account-keys-rate = { $count } solicitudes por minuto
account-keys-revoke = Revocar
account-keys-new = Nueva clave
account-keys-name = Nombre <small>qué la usa</small>
account-keys-rights = Qué permite
account-keys-read = Ver tus pedidos y avisos
account-keys-buy = Comprar por ti
account-keys-sell = Gestionar tus productos y drops
account-keys-fulfil = Ver direcciones y enviar paquetes
account-keys-site = Hacer pedidos por ti en esta web
account-keys-days = Días hasta que caduca <small>si queda vacío, no caduca</small>
account-keys-per-minute = Solicitudes por minuto <small>si queda vacío, tantas como tu cuenta</small>
account-keys-create = Crear clave
account-keys-no-right = Elige qué permite.
# These begin a sentence that says what is wrong: "The name must have 1 to 60 characters."
account-field-name = El nombre
account-field-days = El número de días
account-field-per-minute = El número de solicitudes
account-field-passkey = La llave de acceso

## /settings/close

account-close = Cerrar tu cuenta
account-close-goes = Esto se borra para siempre:
account-close-address = tu dirección de correo y todas las formas de iniciar sesión
account-close-name = tu nombre, tu dirección de correo y todas las formas de iniciar sesión
account-close-follows = a quién sigues, tus avisos y tus claves
account-close-shop = tu página, tus productos y tus seguidores
account-close-stays = Esto se queda:
account-close-orders = los pedidos y los pagos, para la contabilidad, sin tu dirección
account-close-parcels = los paquetes que esperas: llegarán igualmente
account-close-receipts = tu nombre en los recibos de tus compradores
account-close-data = Quizá quieras <a href="/settings/data">descargar tus datos</a> antes.
account-close-sure = Quiero cerrar mi cuenta
account-close-button = Cerrar mi cuenta
account-close-check = Marca la casilla si es lo que quieres.
account-closed = Tu cuenta está cerrada
account-closed-text = Estamos borrando tus datos, y tardaremos unos minutos. Gracias por haber estado aquí.

## /code

account-code = Iniciar sesión con un código
account-code-lead = Te enviaremos un código por correo. Caduca en diez minutos.
account-code-send = Enviar código
account-code-have = Tengo un código
account-code-again = Enviar otro código
account-code-field = Código <small>las seis cifras del correo</small>
account-code-wrong = Este código no es correcto o ha caducado.

## /second-step

account-second = Un paso más
account-second-lead = Escribe el código que muestra tu app de autenticación o usa una llave de acceso.
account-second-code = Código <small>seis cifras</small>
account-second-passkey = Usar una llave de acceso
account-second-lost = ¿No tienes ninguno de los dos?
account-second-link = Te enviaremos un enlace que desactiva el segundo paso.
account-second-contact = Ponte en contacto con nosotros.
account-second-again = Empezar de nuevo
account-second-wrong-code = Este código no es correcto. Escribe el que muestra la app ahora.
account-second-wrong-passkey = Esta llave de acceso no ha funcionado.
account-second-mailed = Te hemos enviado un enlace que desactiva el segundo paso. Caduca en una hora.
account-second-ended = Empieza de nuevo para recibir un enlace.
account-lost = ¿No puedes dar el segundo paso?
account-lost-text = Pulsa el botón y podrás iniciar sesión solo con tu contraseña. Tus llaves de acceso se quedan.
account-lost-button = Desactivar segundo paso
account-lost-done = Desactivado
account-lost-done-text = Ahora basta con tu contraseña.
account-lost-ended = Inicia sesión y pide uno nuevo.

## /forgot, /reset

account-forgot = ¿Olvidaste tu contraseña?
account-forgot-lead = Te enviaremos un enlace para elegir una nueva.
account-forgot-code = O <a href="/code">inicia sesión con un código</a>.
account-reset = Elige una contraseña nueva
account-reset-lead = Se cerrará la sesión en todos tus dispositivos.
account-reset-field = Contraseña nueva
account-reset-ended = Pide uno nuevo.

## /confirm

confirm-title = ¿Es tu cuenta?
confirm-lead = <bdi>{ $name }</bdi> la abrió el { $date } con la dirección <bdi>{ $email }</bdi>.
confirm-button = Confirmar esta dirección
confirm-not-me = No fui yo
confirm-done = Confirmada
confirm-done-text = Gracias. Tu dirección está confirmada.
confirm-ended = Pide uno nuevo en tus ajustes.
confirm-disowned = Gracias
confirm-disowned-text = Esa persona ya no puede usar la cuenta. Si la quieres, elige una contraseña.
confirm-disown-ended = Una contraseña nueva protege tu cuenta.
confirm-choose-password = Elegir una contraseña

## /email

account-new-email = ¿Tu nueva dirección?
account-new-email-text = Pulsa el botón: iniciarás sesión con ella y allí recibirás nuestros correos.
account-new-email-button = Usar esta dirección
account-new-email-done = Cambiada
account-new-email-done-text = Gracias. Ya conocemos tu nueva dirección.
account-new-email-ended = Escribe de nuevo la dirección en tus ajustes.
account-old-email = ¿Recuperar tu dirección?
account-old-email-text = Pulsa el botón y tu cuenta volverá a tener esta dirección. Se cerrará la sesión en todos los dispositivos.
account-old-email-done = Tu cuenta está a salvo
account-old-email-done-text = Se ha cerrado la sesión en todos los dispositivos. Ahora elige una contraseña nueva.
account-old-email-ended = Una dirección solo se puede recuperar durante una semana.

## /leave

account-leave = ¿No quieres más novedades?
account-leave-text = Ya no recibirás correos sobre drops. Los de tus pedidos seguirán llegando.
account-leave-button = No recibir más novedades
account-leave-done = No recibirás más novedades por correo. Puedes cambiarlo en tus ajustes.
account-leave-ended = Elige en tus ajustes qué correos recibes.

## /invited

account-invited-title = ¿Seguir a { $creator }?
account-invited = ¿Seguir a <bdi>{ $creator }</bdi>?
account-invited-lead = Te escribiremos a <bdi>{ $email }</bdi> cuando empiecen sus drops. Puedes dejarlo cuando quieras.
account-invited-name = Tu nombre
account-invited-yes = Seguir
account-invited-no = No, y no preguntar más
account-invited-more = Más sobre <bdi>{ $creator }</bdi>
account-invited-follows = Ya sigues sus drops
account-invited-follows-text = Te avisaremos de los nuevos drops. Para iniciar sesión, pide un código por correo.
account-invited-declined = Ningún creador podrá volver a preguntarte.
account-invited-answered = Ya has respondido
account-invited-answered-text = Cuenta tu primera respuesta.
account-invited-ended = Puedes seguir a los creadores en sus páginas.

## /connect

account-connect-title = Comprar en { $site }
account-connect = ¿Comprar en <bdi>{ $site }</bdi>?
account-connect-lead = <bdi>{ $site }</bdi> podrá hacer por ti pedidos de los drops de <bdi>{ $creator }</bdi>. Pagas aquí.
account-connect-allow = Permitir
account-connect-end = Puedes retirar este permiso cuando quieras en tus <a href="/settings/keys">ajustes</a>.
account-connect-wait = Un momento
account-connect-ordering = Estamos haciendo tu pedido. Después podrás pagar aquí.
account-connect-stuck = ¿Esto no avanza? <a href="/drops/{ $drop }">Compra en la tienda</a>.
account-connect-refused = Esta web no puede vender este drop
account-connect-refused-text = Puedes comprarlo en la tienda.
account-connect-drop = Ver el drop

## /outbox

account-outbox = Correos de esta demo
account-outbox-lead = No se envían. Los nuevos aparecen aquí solos.
account-outbox-to = Para <bdi>{ $email }</bdi>, { $ago }
account-outbox-link = Abrir el enlace
account-outbox-empty = Aún no hay ninguno. Crea una cuenta, por ejemplo.

## /inbox

inbox-title = Avisos
inbox-read = Marcar todo como leído
inbox-empty = Aún no hay avisos. Sigue a creadores para enterarte de sus drops.
inbox-new = nuevo
inbox-older = Anteriores
inbox-drop-scheduled = Nuevo drop: <b dir="auto">{ $product }</b>
inbox-early-access = { $product } (acceso anticipado)
inbox-drop-live = El drop <b dir="auto">{ $product }</b> está a la venta
inbox-drop-low-stock = El drop <b dir="auto">{ $product }</b> está casi agotado
inbox-drop-sold-out = El drop <b dir="auto">{ $product }</b> está agotado
inbox-drop-restocked = El drop <b dir="auto">{ $product }</b> vuelve a estar a la venta
inbox-drop-paused = El drop <b dir="auto">{ $product }</b> está en pausa
inbox-drop-edited = El drop <b dir="auto">{ $product }</b> ha cambiado
inbox-drop-delayed = El drop <b dir="auto">{ $product }</b> se enviará más tarde de lo prometido
inbox-drop-ended = El drop <b dir="auto">{ $product }</b> ha terminado
inbox-drop-cancelled = El drop <b dir="auto">{ $product }</b> se ha cancelado; se reembolsan todos los pedidos
inbox-order-reserved = Tienes una reserva de <b dir="auto">{ $product }</b>
inbox-order-paying = Tu pedido de <b dir="auto">{ $product }</b> está pendiente de pago
inbox-order-confirmed = Tu pedido de <b dir="auto">{ $product }</b> está pagado y confirmado
inbox-order-failed = Tu pedido de <b dir="auto">{ $product }</b> no se ha pagado: tarjeta rechazada
inbox-order-expired = Tu reserva de <b dir="auto">{ $product }</b> ha caducado: se acabó el tiempo para pagar
inbox-order-cancelled = Tu pedido de <b dir="auto">{ $product }</b> se ha cancelado
inbox-order-refunded = Tu pedido de <b dir="auto">{ $product }</b> se ha reembolsado
inbox-order-partially-refunded = Tu pedido de <b dir="auto">{ $product }</b> se ha reembolsado en parte
inbox-order-shipped = Tu pedido de <b dir="auto">{ $product }</b> está en camino
inbox-waitlist-offered = Es tu turno: tienes una reserva de <b dir="auto">{ $product }</b>
inbox-update = Hay novedades de <b dir="auto">{ $product }</b>

## /following

following-title = Siguiendo
following-empty = Aún no sigues a nadie. Sigue a creadores para enterarte de sus drops.
# { $time } is as "12 min ago" in English, and as "5 March 2027" in other languages.
following-since = desde el { $time }
following-button = Siguiendo
following-stop = Dejar de seguir a { $name }
following-more = Ver más

## Lo que dicen los scripts

script-news = Hay algo nuevo
script-no-card-field = El campo de la tarjeta no se ha cargado. Revisa tu conexión o tu bloqueador de anuncios y recarga la página.
script-save-as-csv = Guarda primero la tabla como CSV UTF-8 y elige después ese archivo.
script-picture-sending = Enviando…
script-picture-first = Poner primera
script-picture-remove = Quitar
script-picture-not-sent = No se ha podido enviar la imagen. Elígela de nuevo.
script-pictures-sending = Tus imágenes se están enviando.

## El botón en la web de un creador: /embed.js

embed-opens-in = Empieza en { $time }
embed-opens = Empieza el { $time }
embed-left = { $count } a la venta
embed-size = Talla
embed-reserve = Reservar
embed-draw = Ver el sorteo
embed-sold-out = Agotado: lista de espera
embed-paused = En pausa
embed-ended = Terminado
embed-pay = Ir a pagar
