### La propia cuenta: ajustes, formas de iniciar sesión, notificaciones, avisos.

## Botones, enlaces y campos de varias páginas

account-email = Correo electrónico
account-save = Guardar
account-remove = Quitar
account-sign-in = Iniciar sesión
account-send-link = Enviar enlace
account-to-sign-in = Ir a iniciar sesión
account-to-shop = Seguir comprando
account-browse = Ver la tienda
account-done = Listo
account-check-mail = Mira tu correo
account-mail-sent = Si existe una cuenta, le llegará un correo. Puede tardar un minuto.
account-link-ended = Este enlace ha caducado
account-wrong-email = Escribe un correo electrónico válido.
account-email-ending = A esta dirección le falta la terminación, como .es o .com.
account-email-incomplete = Esta dirección está incompleta. ¿Querías decir { $email }?
account-email-typo = ¿Querías decir { $email }? Corrige la dirección, o continúa si es correcta.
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
settings-new-email-sent = Hemos enviado un enlace a <bdi>{ $email }</bdi>. Ábrelo para confirmar tu nuevo correo.
settings-change-email = Cambiar el correo electrónico
settings-new-email = Nuevo correo electrónico
settings-change-address = Actualizar el correo
settings-email-taken = Otra cuenta ya usa este correo electrónico.
settings-unconfirmed = Sin confirmar
settings-undeliverable = No hemos podido entregar correos a esta dirección, así que no recibes recibos ni novedades. Confírmala o cámbiala.
settings-confirm = Enviar enlace de confirmación
settings-name = Nombre
settings-by-mail = Por correo electrónico
settings-on-devices = Notificaciones push
settings-opening = Empieza un drop o un creador te escribe
settings-reminder = Se anuncia un drop o empieza pronto
settings-draw = Novedades de tus sorteos
settings-waitlist-offer = Turnos en listas de espera
settings-receipt = Recibos
settings-shipped = Avisos de envío
settings-refunded = Reembolsos
settings-sold-out = Un drop se ha agotado
settings-alerts = Dispositivos
settings-alerts-script = Las notificaciones push necesitan JavaScript.
settings-alerts-on = Las notificaciones push están activadas en este dispositivo.
settings-alerts-impossible = Este navegador no admite notificaciones push.
settings-alerts-stop = Desactivar las notificaciones push en todos los dispositivos
settings-account = Tu cuenta
settings-data = Descargar tus datos

## /settings/sign-in

account-methods = Seguridad
account-unlocked = Activa la autenticación en dos pasos para proteger tu tienda.
account-passkeys = Llaves de acceso
account-passkeys-lead = Inicia sesión con tu huella, tu cara o el bloqueo de pantalla en lugar de una contraseña.
account-passkeys-script = Para añadir una llave de acceso necesitas JavaScript.
account-passkey = Llave de acceso
account-passkey-name = Nombre de la llave de acceso
account-passkey-add = Añadir llave de acceso
account-passkey-missing = No se ha podido crear la llave de acceso. Puede que este dispositivo ya tenga una.
account-step = Autenticación en dos pasos
account-step-app = Activada. Después de la contraseña te pedimos un código de tu app de autenticación.
account-step-passkey = Activada. Después de la contraseña te pedimos una llave de acceso.
account-step-either = Activada. Después de la contraseña te pedimos un código de tu app de autenticación o una llave de acceso.
account-step-off = Desactivada. Con una app de autenticación o una llave de acceso, una contraseña robada no basta para entrar.
account-step-ask = Activar la autenticación en dos pasos
account-step-stop = Desactivar la autenticación en dos pasos
account-app-other = Usar otra app de autenticación
account-password = Contraseña
account-password-not-needed = Tienes otra forma de iniciar sesión, así que puedes eliminar tu contraseña.
account-password-remove = Eliminar la contraseña
account-password-needed = La contraseña es tu única forma de iniciar sesión.
account-password-none = Tu cuenta no tiene contraseña.
account-password-choose-one = Crear una contraseña

## /settings/sign-in/app

account-app = Usar una app de autenticación
account-app-lead = Cada vez que inicies sesión con tu contraseña, introducirás un código de la app.
account-app-scan = Escanea este código QR con tu app:
account-app-picture = Código QR
account-app-open = Abrir la app en este dispositivo
account-app-type = O introduce esta clave de configuración: <code data-copy tabindex="0">{ $key }</code>
account-app-code = Código de 6 dígitos de la app
account-app-use = Verificar y activar
account-app-wrong-code = El código no es correcto. Comprueba la hora de tu dispositivo y vuelve a intentarlo.

## /settings/sessions

account-sessions = Sesiones
account-sessions-lead = Si no reconoces un dispositivo, cierra su sesión.
account-sessions-lead-password = Si no reconoces un dispositivo, cierra su sesión y <a href="/forgot">restablece tu contraseña</a>.
account-sessions-unknown = Dispositivo desconocido
account-sessions-device = { $browser } en { $system }
account-sessions-own = Este dispositivo
account-sessions-end = Cerrar sesión
account-sessions-end-others = Cerrar las demás sesiones

## /settings/keys

account-keys = Claves de API
account-keys-lead = Las claves de API dan a apps y otras webs un acceso limitado a tu cuenta. <a href="/docs">Documentación de la API</a>
account-keys-copy = Copia esta clave ahora. No se volverá a mostrar.
account-keys-used = Último uso: { $ago }
account-keys-not-used = Aún sin usar
account-keys-ends = caduca el { $date }
account-keys-endless = no caduca
account-keys-rate = { $count } solicitudes por minuto
account-keys-revoke = Revocar
account-keys-new = Crear una clave de API
account-keys-name = Nombre
account-keys-rights = Permisos
account-keys-read = Ver tus pedidos y notificaciones
account-keys-buy = Hacer pedidos por ti
account-keys-sell = Gestionar tus productos y drops
account-keys-fulfil = Ver direcciones de envío y enviar pedidos
account-keys-customers = Iniciar la sesión de los clientes de tu propia web, y nada más
account-keys-site = Hacer pedidos y guardar turno por ti en esta web
account-keys-days = Días de validez (opcional)
account-keys-per-minute = Solicitudes por minuto (opcional)
account-keys-create = Crear la clave
account-keys-no-right = Selecciona al menos un permiso.
# These begin a sentence that says what is wrong: "The name must have 1 to 60 characters."
account-field-name = El nombre
account-field-days = El número de días
account-field-per-minute = El número de solicitudes
account-field-passkey = La llave de acceso

## /settings/close

account-close = Cerrar tu cuenta
account-close-goes = Eliminamos de forma permanente:
account-close-address = tu correo electrónico y tus métodos de acceso
account-close-name = tu nombre, tu correo electrónico y tus métodos de acceso
account-close-follows = la lista de creadores que sigues, tus avisos y tus claves de API
account-close-shop = tu página, tus productos y tus seguidores; nadie podrá volver a usar tu nombre de usuario
account-close-stays = Conservamos:
account-close-orders = los pedidos y pagos para la contabilidad, sin tu dirección
account-close-parcels = los envíos pendientes, que se entregarán igualmente
account-close-receipts = tu nombre en los recibos de tus compradores
account-close-data = Quizá quieras <a href="/settings/data">descargar tus datos</a> antes.
account-close-sure = Quiero cerrar mi cuenta
account-close-button = Cerrar mi cuenta
account-close-check = Marca esta casilla para confirmar.
account-closed = Tu cuenta está cerrada
account-closed-text = Tus datos se eliminarán en unos minutos.

## /code

account-code = Iniciar sesión con un código
account-code-lead = Te enviaremos un código de 6 cifras por correo. No necesitas contraseña.
account-code-send = Enviar código
account-code-have = Tengo un código
account-code-password = Usar una contraseña o una llave de acceso
account-code-again = Enviar otro código
account-code-wrong = Este código no es correcto o ha caducado.

## /second-step

account-second = Autenticación en dos pasos
account-second-lead = Escribe el código que muestra tu app de autenticación o usa una llave de acceso.
account-second-code = Código de autenticación
account-second-passkey = Usar una llave de acceso
account-second-lost = ¿No tienes ninguno de los dos?
account-second-link = Te enviaremos un enlace que desactiva la autenticación en dos pasos.
account-second-contact = Ponte en contacto con nosotros.
account-second-again = Empezar de nuevo
account-second-wrong-code = Este código no es correcto. Escribe el que muestra la app ahora.
account-second-wrong-passkey = Esta llave de acceso no ha funcionado.
account-second-mailed = Te hemos enviado un enlace que desactiva la autenticación en dos pasos. Caduca en una hora.
account-second-ended = Empieza de nuevo para recibir un enlace.
account-lost = ¿Desactivar la autenticación en dos pasos?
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

confirm-title = Confirma tu correo electrónico
confirm-lead = <bdi>{ $name }</bdi> creó una cuenta con <bdi>{ $email }</bdi> el { $date }. Confirma solo si fuiste tú.
confirm-button = Confirmar esta dirección
confirm-not-me = No fui yo
confirm-done = Correo confirmado
confirm-done-text = Gracias, ya está todo listo.
confirm-ended = Pide uno nuevo en tus ajustes.
confirm-disowned = Gracias
confirm-disowned-text = Esa persona ya no puede usar la cuenta. Si la quieres, elige una contraseña.
confirm-disown-ended = Una contraseña nueva protege tu cuenta.
confirm-choose-password = Elegir una contraseña

## /email

account-new-email = Confirma tu nuevo correo
account-new-email-text = Pulsa el botón: iniciarás sesión con ella y allí recibirás nuestros correos.
account-new-email-button = Usar esta dirección
account-new-email-done = Cambiada
account-new-email-done-text = Gracias. Ya conocemos tu nueva dirección.
account-new-email-ended = Escribe de nuevo la dirección en tus ajustes.
account-old-email = ¿Recuperar tu dirección?
account-old-email-text = Pulsa el botón y tu cuenta volverá a tener esta dirección. Se cerrará la sesión en todos los dispositivos.
account-old-email-done = Correo restablecido
account-old-email-done-text = Se ha cerrado la sesión en todos los dispositivos. Ahora elige una contraseña nueva.
account-old-email-ended = Una dirección solo se puede recuperar durante una semana.

## /leave

account-leave = ¿No quieres más novedades?
account-leave-text = Ya no recibirás correos sobre drops ni mensajes de ningún creador. Los correos de tus pedidos seguirán llegando. Un creador que ya haya guardado tu dirección puede seguir escribiéndote por su cuenta.
account-leave-button = No recibir más novedades
account-leave-done = No recibirás más estos correos. Puedes cambiarlo en tus ajustes.
account-leave-ended = Elige en tus ajustes qué correos recibes.
account-leave-creator = ¿No quieres más novedades de { $creator }?
account-leave-creator-text = Ya no recibirás novedades de este creador por correo. Los correos de tus pedidos y de otros creadores seguirán llegando. Si ya ha guardado tu dirección, puede seguir escribiéndote por su cuenta.
account-leave-creator-done = No recibirás más novedades de este creador por correo.
account-leave-draws = ¿No quieres más correos sobre sorteos?
account-leave-draws-text = Ya no recibirás novedades de los sorteos en los que participes. Esto no afecta al correo con tu oferta si ganas.
account-leave-all = Darme de baja de todos los creadores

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
account-connect-lead = <bdi>{ $site }</bdi> podrá hacer por ti pedidos de los drops de <bdi>{ $creator }</bdi>, y ver y cambiar tu carrito y tu selección en ellos. Pagas aquí.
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
account-outbox-lead = Esta demo no envía correos. Aparecen aquí.
account-outbox-to = Para <bdi>{ $email }</bdi>, { $ago }
account-outbox-link = Abrir el enlace
account-outbox-html = Ver como HTML
account-outbox-empty = Haz un pedido o crea una cuenta para recibir uno.

## /inbox

inbox-title = Avisos
inbox-read = Marcar todo como leído
inbox-empty = Aún no hay avisos
inbox-new = Nuevo
inbox-drop-scheduled = Nuevo drop: <b dir="auto">{ $product }</b>
inbox-early-access = { $product } (acceso anticipado)
inbox-drop-live = <b dir="auto">{ $product }</b> ya está a la venta
inbox-drop-low-stock = Quedan pocas unidades en el drop <b dir="auto">{ $product }</b>
inbox-drop-sold-out = El drop <b dir="auto">{ $product }</b> está agotado
inbox-drop-restocked = Hay más unidades a la venta en el drop <b dir="auto">{ $product }</b>
inbox-drop-paused = El drop <b dir="auto">{ $product }</b> está en pausa
inbox-drop-edited = El drop <b dir="auto">{ $product }</b> ha cambiado
inbox-drop-delayed = <b dir="auto">{ $product }</b> se enviará más tarde de lo previsto
inbox-drop-ended = El drop <b dir="auto">{ $product }</b> ha terminado
inbox-drop-cancelled = El drop <b dir="auto">{ $product }</b> se ha cancelado; se reembolsan todos los pedidos
inbox-order-reserved = <b dir="auto">{ $product }</b> está reservado para ti
inbox-order-paying = Tu pedido de <b dir="auto">{ $product }</b> está pendiente de pago
inbox-order-confirmed = Tu pedido de <b dir="auto">{ $product }</b> está pagado y confirmado
inbox-order-failed = El pago de <b dir="auto">{ $product }</b> ha fallado
inbox-order-expired = Tu reserva de <b dir="auto">{ $product }</b> ha caducado
inbox-order-cancelled = Tu pedido de <b dir="auto">{ $product }</b> se ha cancelado
inbox-order-refunded = Tu pedido de <b dir="auto">{ $product }</b> se ha reembolsado
inbox-order-partially-refunded = Se ha cancelado o reembolsado una parte de tu pedido de <b dir="auto">{ $product }</b>
inbox-order-shipped = Se ha enviado un paquete de tu pedido de <b dir="auto">{ $product }</b>
inbox-waitlist-offered = Es tu turno: tienes una reserva de <b dir="auto">{ $product }</b>
inbox-update = Hay novedades de <b dir="auto">{ $product }</b>

## /following

following-title = Siguiendo
following-empty = Aún no sigues a nadie
following-since = Siguiendo desde el { $time }

## Lo que dicen los scripts

script-news = Hay algo nuevo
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
embed-reserve = Reservar
embed-draw = Ver el sorteo
embed-sold-out = Agotado: lista de espera
embed-all-in-carts = Todo en carritos: lista de espera
embed-paused = En pausa
embed-ended = Terminado

## Labels and hints of the settings

# As in English
settings-general = General
settings-email = Correo electrónico
settings-profile = Nombre y notificaciones
settings-cancel = Cancelar
settings-name-hint = Otras personas pueden ver este nombre.
account-added = Añadida el { $date }
account-passkey-name-hint = Por ejemplo, el nombre de este dispositivo.
account-sessions-title = Dónde has iniciado sesión
account-keys-revoke-title = ¿Revocar <bdi>{ $name }</bdi>?
account-keys-revoke-text = Las apps que usan esta clave perderán el acceso. No se puede deshacer.
account-keys-revoke-confirm = Revocar la clave
account-keys-name-hint = Por ejemplo, la app que la usará.
following-advice = Sigue a creadores para enterarte de sus drops.
settings-check-fields = Revisa los campos marcados y vuelve a intentarlo.
