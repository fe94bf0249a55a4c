### El estudio: resumen, drops, seguidores, ajustes y avisos para creadores.

## Formularios y cifras de muchas páginas

form-save = Guardar
form-saved = Cambios guardados
figure-revenue = Ingresos
figure-revenue-note = Ingresos tras reembolsos, sin envío ni impuestos.
period-label = Periodo
period-7-days = 7 días
period-30-days = 30 días
period-90-days = 90 días
period-12-months = 12 meses
chart-revenue = Gráfico de ingresos. Máximo: { $most } ({ $when }).
chart-units = Gráfico de ventas: { $sold } en la última hora, como máximo { $most } en un minuto.
chart-followers = Gráfico de seguidores: de { $first } a { $last }.
chart-now = Ahora
# As in English
chart-minutes-ago = −{ $count } min

## Resumen

overview-currency = Moneda
overview-change = { $change } % frente al periodo anterior
overview-no-sales = No hay ventas ni reembolsos en este periodo.
checklist-title = Prepárate para vender
checklist-progress = { $done } de { $steps } pasos
checklist-done = Hecho
checklist-look = Elige tu aspecto
checklist-profile = Configura tu perfil
checklist-seller = Añade tus datos de vendedor
checklist-payouts = Configura tus cobros
checklist-product = Añade tu primer producto
checklist-drop = Crea tu primer drop
checklist-drop-note = Un drop vende una cantidad limitada de un producto a partir del momento que elijas.
checklist-share = Comparte tu drop
checklist-share-note = Listo con tu primer seguidor o pedido
task-title = Pendiente
task-to-ship =
    { $count ->
        [one] { $count } pedido por enviar
       *[other] { $count } pedidos por enviar
    }
task-disputes =
    { $count ->
        [one] { $count } reclamación abierta
       *[other] { $count } reclamaciones abiertas
    }
task-withdrawals =
    { $count ->
        [one] { $count } desistimiento por reembolsar
       *[other] { $count } desistimientos por reembolsar
    }
task-payouts = Revisa tu cuenta de Stripe
task-receipts = Guarda los recibos del mes pasado
task-cards-only = Por ahora, tus drops solo aceptan tarjetas
task-second-factor = Activar la autenticación en dos pasos
task-oldest = El más antiguo: { $day }
task-start-packing = Empezar a empaquetar
task-unread = Notificaciones nuevas
today-sold = Vendidos
today-of = { $sold } de { $stock }
today-in-carts = En carritos

## La lista de drops

drops-create = Crear drop
drops-search = Buscar por nombre de producto
drops-status = Estado
drops-all = Todos
drops-live = A la venta
drops-scheduled = Programados
drops-ended = Terminados
drops-empty = Aún no hay drops
drops-none-found = No se han encontrado drops
drops-opens = Abre: { $day }
drops-sold-of = Vendido: { $sold } de { $stock }
state-scheduled = Programado
state-live = A la venta
state-entries-open = Participación abierta
state-entries-closed = Participación cerrada
state-paused = En pausa
state-paused-by-restore = La tienda se ha restaurado desde una copia de seguridad o una copia antigua de sus datos, así que pueden faltar pedidos recientes. Antes de reanudar, pregunta al operador de la tienda qué unidades se han vendido desde entonces. Revisa también tus códigos de descuento, que se pausan al restaurar.
state-sold-out = Agotado
state-ended = Terminado
state-cancelled = Cancelado

## Seguimiento de un drop

watch-created = Tu drop está listo. Comparte su enlace.
watch-more = Más acciones
watch-preview = Ver en la tienda
watch-edit = Editar
watch-ship = Enviar pedidos
watch-export = Exportar pedidos
watch-pause = Pausar
watch-resume = Reanudar
watch-read-takedown = Ver el motivo
watch-sold = Vendido
watch-of-stock = de { $count }
watch-charged = Ventas con envío e impuestos
watch-unpaid = Reservado
watch-conversion = Se pagó el { $share } % de las reservas
watch-entries = Participaciones
watch-waitlist = Lista de espera
watch-in-room = En la sala de espera
watch-room-opens = Apertura de la sala de espera
watch-waiting-for = { $count } en espera · quedan { $available }
watch-waiting = { $count } en espera
watch-to-ship = Por enviar
watch-units-chart = Unidades vendidas por minuto
watch-revenue-chart = Ingresos por día
watch-more-variants = { $count } más
watch-details = Detalles
watch-price = Precio
watch-opens = Empieza
watch-opened = Empezó
watch-entries-close = Cierre de participación
watch-ends = Termina
watch-limit = Límite por persona
watch-no-limit = Ninguno
watch-winners-hold = Tiempo para que paguen los ganadores
watch-hold = Tiempo para pagar
watch-ships-by = Envío antes del
watch-set-aside = Apartado
watch-notified = Avisados
watch-devices =
    { $count ->
        [one] { $count } dispositivo
       *[other] { $count } dispositivos
    }
watch-emails =
    { $count ->
        [one] { $count } correo
       *[other] { $count } correos
    }
watch-early-access = Acceso anticipado
watch-with-early = Las cifras y los pedidos incluyen el <a href="/studio/drops/{ $drop }">acceso anticipado</a>. Termina cuando empieza la venta principal, y sus unidades sin vender pasan aquí. El límite cuenta ambas partes. Cancelar este drop cancela también el acceso anticipado. Para pausar el acceso anticipado, abre su página.
watch-of-main = Es el acceso anticipado del <a href="/studio/drops/{ $drop }">drop principal</a>, que muestra todos los pedidos y fija el límite y el fin. Las unidades sin vender pasan allí cuando empieza su venta.
watch-unlinked = <a href="/studio/drops/{ $drop }" dir="auto">{ $name }</a> es un drop aparte. Continúa aunque canceles o reprogrames este.
reach-sent =
    { $count ->
        [one] El último correo sobre este drop se envió a { $count } seguidor.
       *[other] El último correo sobre este drop se envió a { $count } seguidores.
    }
reach-missed = Sin avisar: hasta { $count }.
reach-waiting = Pendientes: hasta { $count }.
reach-quota = Se agotó tu parte del límite diario de correos de la tienda.
reach-little-quota = Queda muy poco del límite diario de correos de la tienda.
reach-not-on-sale = Los correos se pausan mientras no hay nada a la venta.
reach-outdated = El aviso caducó antes de que la tienda pudiera enviarlos todos.
reach-undelivered = La entrega se rechazó o no se confirmó.
reach-takes = Escribir a tus { $count } seguidores lleva aproximadamente { $time }.
reach-none-before = Ningún correo les llegará antes de la apertura. Empezar más tarde les da tiempo.
reach-before = Solo unos { $count } pueden enterarse antes de la apertura. Si empiezas más tarde, llegarás a más.
reach-room = Solo unos { $count } pueden recibir el último recordatorio, mientras la sala de espera está abierta.
unchecked-title = Tarjetas sin comprobar
unchecked-notice =
    { $count ->
        [one] No se pudo comprobar el límite por tarjeta en { $count } pedido reciente
       *[other] No se pudo comprobar el límite por tarjeta en { $count } pedidos recientes
    }
unchecked-note = Algunas tarjetas no se pueden reconocer, así que no se les aplica el límite por tarjeta. Los límites por cuenta y por buzón siguen aplicándose.
unchecked-found = Pedidos revisados: { $examined }. Encontrados: { $found }.

## Compartir un drop

share-title = Compartir
share-link = Enlace
share-copy = Copiar enlace
share-qr = Código QR
share-qr-alt = Código QR del enlace
share-png = Descargar PNG
share-svg = Descargar SVG
embed-title = Insertar en tu sitio web
embed-note = <a href="/studio/site">Añade tu sitio web</a> una vez y pega este código en una página.
embed-example = Descargar una página de ejemplo
embed-example-note = Edita esta página como quieras. El drop aparece donde está el script.

## Cambiar un drop en curso

stock-variant = Variante
stock-available = Disponible: { $count }
delay-title = Retrasar el envío
delay-promised = Prometiste enviar antes del { $day }.
delay-note = Los clientes que esperan un envío o una recogida reciben un aviso con la nueva fecha y tu motivo. Las horas de recogida no cambian.
delay-date = Nueva fecha de envío
delay-reason = Motivo (público en la página del drop)
delay-submit = Guardar y avisar a los clientes
confirm-final = Esto no se puede deshacer.
confirm-keep = Volver
confirm-waitlist =
    { $count ->
        [one] Se cierra la lista de espera, con { $count } persona.
       *[other] Se cierra la lista de espera, con { $count } personas.
    }
confirm-draw-fails = El sorteo no se celebra.
resume-drop-question = ¿Reanudar con las existencias actuales?
end-drop = Terminar drop
end-drop-question = ¿Terminar este drop?
end-drop-stops = La venta termina ahora. Los pedidos pagados no cambian y no se reembolsa nada.
end-drop-unsold =
    { $count ->
        [one] Queda { $count } unidad sin vender.
       *[other] Quedan { $count } unidades sin vender.
    }
end-drop-held =
    { $count ->
        [one] Aún se puede pagar { $count } unidad reservada.
       *[other] Aún se pueden pagar { $count } unidades reservadas.
    }
cancel-drop = Cancelar drop
cancel-drop-question = ¿Cancelar este drop?
cancel-drop-stops = El drop se retira de la venta y aparece como cancelado.
cancel-drop-early = También se cancela su acceso anticipado.
cancel-drop-refunds =
    { $count ->
        [one] Se reembolsa por completo { $count } pedido: { $amount }, envío incluido.
       *[other] Se reembolsan por completo { $count } pedidos: { $amount } en total, envío incluido.
    }
cancel-drop-shipped =
    { $count ->
        [one] Esto también se aplica a { $count } pedido que ya has enviado.
       *[other] Esto también se aplica a { $count } pedidos que ya has enviado.
    }
cancel-drop-disputed = Los pagos reclamados quedan en manos del banco, así que el total puede ser menor.
cancel-drop-held =
    { $count ->
        [one] Se libera { $count } unidad reservada.
       *[other] Se liberan { $count } unidades reservadas.
    }
cancel-drop-still-selling = También se reembolsan los pedidos que se paguen antes de que confirmes.
cancel-drop-submit = Cancelar drop y reembolsar { $amount }

## Seguidores

followers-gained = Nuevos
followers-lost = Bajas
followers-public = Estos nombres son públicos.
followers-empty = Aún no tienes seguidores
invite-title = Invitar a seguidores
invite-results = Invitaciones
invite-note = Escribimos una sola vez a cada persona para preguntarle si quiere seguirte.
invite-asked = Invitados
invite-accepted = Aceptadas
invite-bounced = Rebotadas
invite-complaints = Marcadas como spam
invite-declined = Rechazadas
invite-unanswered = Sin respuesta
invite-confirm-first = Confirma tu propia dirección de correo antes de invitar.
invite-resend-link = Reenviar el correo de confirmación
invite-list-hint = Una por línea, o una tabla exportada con su encabezado.
invite-submit = Enviar invitaciones
invite-sent = Invitaciones en camino: { $count }.
invite-known = Ya invitados o seguidores: { $count }.
invite-skipped = De baja en tu lista: { $count }.
invite-failed = Se han omitido estas filas. Corrígelas abajo y vuelve a enviar la lista. No se invita a nadie dos veces.

## Ajustes

profile-title = Perfil público
profile-links-hint = Hasta 6, uno por línea.
profile-change-link = Cambiar enlace
payouts-all-refunds = Ver todos los reembolsos
site-title = Vende en tu sitio web
site-note = Solo estos sitios pueden mostrar tus drops.
site-url = URL del sitio web
site-code = Código para insertar
webhooks-note = Tu servidor recibe avisos de pedidos y drops; Discord, solo de drops.
webhooks-endpoint = Destino
webhooks-url = URL del destino
webhooks-destination = Tipo de destino
webhooks-active = Activo
webhooks-disabled = Desactivado
webhooks-failing = Con errores
webhooks-discord-added = Tu próximo drop se publicará en este canal.
webhooks-rotate-question = ¿Renovar la clave de firma?
webhooks-rotate-note = Recibirás una clave nueva. La actual deja de funcionar a las 24 horas.
webhooks-delete-question = ¿Eliminar este destino?
webhooks-delete-note = Dejará de recibir eventos y se descartarán las entregas pendientes.
webhooks-deliveries = Entregas
webhooks-no-deliveries = Aún no hay entregas.
earnings-revenue = Ingresos sin envío ni impuestos

## Avisos para creadores: ajustes, bandeja, correo y notificaciones

alerts-title = Notificaciones
alerts-note = Activa el push en cada dispositivo en los <a href="/settings">ajustes de la cuenta</a>.
alerts-by-email = Correo
alerts-by-push = Notificación push
alerts-first-sale = Primera venta
alerts-all-sold = Agotado
alerts-shipments-due = Envíos pendientes
inbox-seller-first-sale = <b dir="auto">{ $product }</b> tiene su primera venta
inbox-seller-all-sold = Has agotado <b dir="auto">{ $product }</b>
inbox-seller-shipments-due = Hay pedidos de <b dir="auto">{ $product }</b> por enviar
alert-first-sale-subject = Primera venta: { $product }
alert-first-sale-text = Tu drop tiene su primer pedido.
alert-all-sold-subject = Agotado: { $product }
alert-all-sold-text =
    { $count ->
        [one] Has vendido la única unidad.
       *[other] Has vendido las { $count } unidades.
    }
alert-shipments-due-subject = Toca enviar: { $product }
alert-shipments-due-text =
    { $count ->
        [one] { $count } pedido aún no está marcado como enviado.
       *[other] { $count } pedidos aún no están marcados como enviados.
    }
inbox-seller-offers-unpaid = Las ofertas de <b dir="auto">{ $product }</b> siguen quedando sin pagar
alert-offers-unpaid-subject = Tres ofertas sin pagar: { $product }
alert-offers-unpaid-text = Al menos tres ofertas seguidas han quedado sin pagar para: { $items }. Puedes dejar que sigan las ofertas, retirar un artículo de la venta o cerrar su lista de espera.
alert-reason-selling = Recibes este correo porque vendes en esta tienda.
blocked-unpaid = Al menos tres ofertas seguidas de <b dir="auto">{ $item }</b> han quedado sin pagar.
blocked-choices = Si cierras la lista de espera, todos pierden su puesto definitivamente y el artículo será para quien lo pida primero. En cualquier caso, las reservas abiertas aún se pueden pagar.
blocked-off-sale = Las reservas abiertas de <b dir="auto">{ $item }</b> aún se pueden pagar. Si no, queda fuera de la venta hasta que aumentes su cantidad.
blocked-closed = La lista de espera de <b dir="auto">{ $item }</b> está cerrada.
blocked-take-off-sale = Retirar de la venta
blocked-keep-selling = Seguir vendiéndolo
blocked-close = Cerrar la lista de espera
blocked-open = Abrir la lista de espera
alert-view-drop = Ver drop
alert-reason = Recibes este correo porque vendes en esta tienda. Elige tus notificaciones en el estudio, en «Tienda».
