### La tienda: inicio, búsqueda, productos, creadores, drops, inicio de sesión, y el marco de todas las páginas.

## El marco de todas las páginas

shop-claim = Drops limitados que cualquiera puede comprobar.
shop-more = Cargar más
shop-your-turn = Es tu turno.
layout-skip = Saltar al contenido
layout-search-shop = Buscar en la tienda
layout-search = Buscar
layout-main = Principal
layout-studio = Estudio
layout-dashboard = Panel
layout-following = Siguiendo
layout-inbox = Avisos
layout-unread = (sin leer)
layout-orders = Mis pedidos
layout-account = Tu cuenta: { $name }
layout-settings = Ajustes
layout-confirm-address = Confirma tu correo electrónico
layout-sign-in = Iniciar sesión
layout-sign-out = Cerrar sesión
layout-contact = Contacto
# As in English
layout-api = API
layout-served-by = Servidor { $node } · entrada { $entry }
# For screen readers, ten minutes before a drop opens.
layout-opens-in = Empieza en { $minutes } min
layout-copied = Copiado.
layout-too-long = Demasiado largo: { $most } caracteres como máximo.
layout-reconnecting = Reconectando…
layout-retrying = Seguimos intentándolo. Deja esta página abierta.
dialog-close = Cerrar
error-try-again = Reintentar
error-to-shop = Seguir comprando
error-other-account = ¿Hiciste el pedido con otro correo? Inicia sesión con él
error-reload = Vuelve a cargar esta página para enviarlo de nuevo.
error-resend = Conservamos lo que has escrito. Al reintentar nunca se pide ni se cobra dos veces.
error-cluster-status = En un terminal, <code data-copy>livedropctl status</code> pregunta a todos los servidores.
error-request-id = Si nos escribes, incluye este número de solicitud: <code data-copy>{ $id }</code>

## Inicio

home-title = Drops limitados
home-nothing = Ahora mismo no hay nada a la venta
home-nothing-yet = Los drops aparecen aquí en cuanto un creador programa uno.
home-start-selling = Empezar a vender

## Búsqueda

search-all = Todos los productos
search-heading = Búsqueda
search-what = ¿Qué buscas?
search-submit = Buscar
search-order = Orden
search-best = Más relevantes
search-newest = Más recientes
search-opens-first = Fecha de inicio
search-cheap-first = Más baratos
search-dear-first = Más caros
search-status = Disponibilidad
search-kind = Categoría
search-creator = Creador
search-currency = Moneda
search-price = Precio
search-live = A la venta
search-upcoming = Próximamente
search-none-left = No queda nada
search-over = más de { $price }
search-results =
    { $count ->
        [one] { $count } resultado
       *[other] { $count } resultados
    }
search-none = Sin resultados
search-none-for = Sin resultados para «<bdi>{ $query }</bdi>»
search-ignored =
    { $count ->
        [one] Nada coincide con «<bdi>{ $words }</bdi>», así que hemos buscado sin esa palabra.
       *[other] Nada coincide con «<bdi>{ $words }</bdi>», así que hemos buscado sin esas palabras.
    }
search-drops = Drops con este título
search-advice = Prueba con menos palabras o quita un filtro. <a href="/search">Ver todos los productos</a>

## Productos y creadores

product-title = { $name } de { $creator }
product-retired = Ya no está disponible
product-no-drop = Aún sin drop programado
# A product that could not be loaded.
product-unknown = Un drop
creator-followers =
    { $count ->
        [one] { $count } seguidor
       *[other] { $count } seguidores
    }
# As in English
creator-drops = Drops
creator-more = Más de <bdi>{ $creator }</bdi>
# After "by": the account was closed.
creator-former = un antiguo creador
creator-follow = Seguir
creator-open-studio = Abrir el estudio

## Cómo va un drop

drop-live-now = Ya a la venta
drop-ends-in = termina en { $time }
# { $time } counts down, as "04:12", or is "4 days".
drop-opens-in = Empieza en { $time }
drop-paused = En pausa
drop-paused-note = Este drop está en pausa. Las unidades que estás pagando siguen reservadas.
drop-sold-out = Agotado
drop-all-in-carts = Todo en carritos
drop-held-by-others =
    { $count ->
        [one] { $count } por pagar, quizá vuelva a la venta
       *[other] { $count } por pagar, quizá vuelvan a la venta
    }
drop-ended = Terminado
drop-cancelled = Cancelado
drop-refunded = se han reembolsado todos los pedidos
drop-left =
    { $count ->
        [one] Queda { $count }
       *[other] Quedan { $count }
    }
drop-draw = Sorteo
# { $time } is as "today, 18:00" or "Fri 5 Mar, 18:00" here and below.
drop-enter-by = Participa hasta { $time }
drop-entries-closed = Participación cerrada
drop-draw-at = Sorteo: { $time }
stock-entries =
    { $entries ->
        [one] <strong>{ $entries }</strong> participación · { $stock } a la venta
       *[other] <strong>{ $entries }</strong> participaciones · { $stock } a la venta
    }
stock-left =
    { $count ->
        [one] Queda <strong>{ $count }</strong> de { $stock }
       *[other] Quedan <strong>{ $count }</strong> de { $stock }
    }
stock-sold =
    { $count ->
        [one] <strong>{ $count }</strong> de { $stock } vendida
       *[other] <strong>{ $count }</strong> de { $stock } vendidas
    }
stock-total = <strong>{ $count }</strong> en total
stock-up-to = Hasta { $count }
stock-no-limit = Sin límite

## Comprar

drop-choose = Elige una opción
drop-how-many = Cantidad
drop-reserve = Reservar
drop-limit = Máximo { $limit } por persona
drop-minutes = { $minutes } min para pagar
drop-held-until = Puedes pagar hasta { $time }.
drop-held-for = Quedan { $time } para pagar
drop-checkout = Ir a pagar
drop-open-in-studio = Abrir en el estudio
drop-wrong-code = Este no es el código de este drop.
drop-why = ¿Por qué?
drop-send-link = Enviar el enlace otra vez

## La lista de espera

drop-wait = Entrar en lista de espera
drop-wait-order = Lo que queda libre se ofrece por orden.
drop-wait-most = Puedes esperar hasta { $count } unidades.
drop-waiting = Estás en la lista de espera.
drop-waiting-as = Estás en la lista de espera, en el puesto { $place }.
drop-at-your-turn = Cuando sea tu turno, te reservaremos las unidades y te avisaremos.
drop-leave = Salir de la lista

## Los sorteos, en la página de un drop

drop-enter = Participar
drop-pay-if-drawn = Participar es gratis. Solo pagas { $price } si ganas.
drop-entered = Ya participas.
drop-if-drawn = Si te toca, te reservaremos las unidades y te avisaremos.
drop-leave-draw = Salir del sorteo
drop-draw-over = El sorteo ya se ha celebrado.
drop-see-place = Ver tu resultado
drop-draw-open = Todos los que participan hasta { $time } tienen las mismas posibilidades. <a href="/drops/{ $drop }/draw">Cómo funciona el sorteo</a>
drop-draw-closed = Sorteo: { $time }. <a href="/drops/{ $drop }/draw">Cómo funciona el sorteo</a>
drop-drawn = Sorteado: { $time }. <a href="/drops/{ $drop }/draw">Comprobar el sorteo</a>
drop-draw-failed = El sorteo no se ha celebrado. <a href="/drops/{ $drop }/draw">Ver por qué</a>

## Antes de que empiece, y quién puede comprar

drop-tells-by-mail = Cuando empiece, te avisaremos por correo.
drop-tells-in-inbox = Cuando empiece, te avisaremos en «Avisos».
drop-tells-by-push = Cuando empiece, te avisaremos <span data-alerts="on" hidden>en este dispositivo y </span>en «Avisos».
drop-tells-by-push-and-mail = Cuando empiece, te avisaremos <span data-alerts="on" hidden>en este dispositivo y </span>por correo.
drop-will-follow = Seguirás a <bdi>{ $creator }</bdi>.
drop-unfollow = Dejar de seguir a <bdi>{ $creator }</bdi>
drop-calendar = Añadir al calendario
drop-code = Código de acceso
drop-unlock = Acceder
drop-only-for =
    { $who ->
        [code] Solo con un código.
        [followers] Solo para quienes siguen a <bdi>{ $creator }</bdi> desde el { $since }.
       *[both] Solo con un código, o para quienes siguen a <bdi>{ $creator }</bdi> desde el { $since }.
    }
drop-to-main = Ir a la venta principal
drop-entrants-first = En <a href="/drops/{ $drop }">la venta principal</a>, quienes estén en su sala de espera o su sorteo van antes que esta lista. Elige allí los mismos artículos.
drop-early-access =
    { $who ->
        [code] Ya hay <a href="/drops/{ $drop }">acceso anticipado</a> con un código.
        [followers] Ya hay <a href="/drops/{ $drop }">acceso anticipado</a> para quienes siguen a <bdi>{ $creator }</bdi> desde el { $since }.
       *[both] Ya hay <a href="/drops/{ $drop }">acceso anticipado</a> con un código, o para quienes siguen a <bdi>{ $creator }</bdi> desde el { $since }.
    }
alerts-on-this-device = Activar las notificaciones push
alerts-blocked = Tu navegador bloquea las notificaciones de esta tienda. Puedes permitirlas en sus ajustes.
# As the phone calls it.
alerts-iphone = En un iPhone, pulsa Compartir y luego <b>Añadir a pantalla de inicio</b>, y abre la tienda desde ahí.

## Lo que promete un drop

drop-made-by = Hecho por
drop-quantity = Cantidad
drop-quantity-no-limit = { $count }, sin límite por persona
drop-quantity-limit = { $count }, máximo { $limit } por persona
drop-set-aside =
    { $count ->
        [one] { $count } más apartada por <bdi>{ $creator }</bdi>
       *[other] { $count } más apartadas por <bdi>{ $creator }</bdi>
    }
drop-opens = Empieza
drop-opened = Empezó
drop-ends = Termina
drop-postage = Gastos de envío
drop-ships-by = Fecha límite de envío
drop-ships-later = { $day }, más tarde de lo prometido: { $reason }
drop-how = Cómo funciona
drop-how-first = Por orden de llegada.
drop-how-draw = Todos los que se apuntan a tiempo tienen las mismas posibilidades. Los ganadores compran primero y, si alguno no paga, el turno pasa al siguiente.
drop-how-held = Tus artículos quedan reservados mientras completas la compra.
# The next ones stand side by side in one line, below the buttons.
terms-postage = más { $price } de gastos de envío ({ $places })
terms-postage-from = más { $price } de gastos de envío ({ $places }), con recargo para otros países
terms-free-postage = envío gratis ({ $places })
terms-free-postage-from = envío gratis ({ $places }), de pago a otros países
terms-ships-by = se envía como muy tarde el { $day }
terms-tax = impuestos incluidos
terms-tax-rate = incluye un { $rate } % de impuestos
# These stand among the names of countries.
terms-eu = UE
terms-rest-of-eu = resto de la UE
terms-all-countries = todos los países
terms-other-countries = todos los demás países

## Lo que dicen los lectores de pantalla cuando cambia una página

live-open = Ya a la venta.
live-enter = Ya puedes participar en el sorteo.
live-entries-closed = Participación cerrada.
live-drawn = El sorteo ya se ha celebrado.
live-sold-out = Agotado.
live-all-in-carts = Todo en carritos. Puedes entrar en la lista de espera.
live-paused = El drop está en pausa.
live-ended = El drop ha terminado.
live-few-left =
    { $count ->
        [one] Solo queda { $count }.
       *[other] Quedan { $count } o menos.
    }
live-order-sent = Tu paquete está en camino.
live-order-paid = Pago recibido.
live-order-declined = El pago ha fallado. Puedes volver a intentarlo.
live-order-failed = El pago ha fallado.
live-order-expired = Se ha acabado el tiempo.
live-order-refunded = Reembolsado.

## La página de un sorteo

draw-title = El sorteo de { $name }
draw-heading = Cómo funciona el sorteo
draw-entries =
    { $entries ->
        [one] { $entries } participación · { $stock } a la venta
       *[other] { $entries } participaciones · { $stock } a la venta
    }
draw-failed =
    { $reason ->
        [late] No se ha sorteado nada. El número llegó antes de que se cerrara la lista, así que el sorteo no habría sido justo.
        [no_beacon] No se ha sorteado nada. El número no llegó en un día.
       *[ended] No se ha sorteado nada. El drop terminó antes.
    }
draw-step-enter = <b>Se participa hasta { $time }.</b> Cada cuenta participa una vez, y todas tienen las mismas posibilidades.
draw-known =
    De quienes participan, { $verified ->
        [one] { $verified } ha confirmado su dirección
       *[other] { $verified } han confirmado su dirección
    } y { $returning ->
        [one] { $returning } ya había comprado aquí
       *[other] { $returning } ya habían comprado aquí
    }.
draw-left-out =
    { $count ->
        [one] { $count } persona ha salido o tiene la cuenta desactivada.
       *[other] { $count } personas han salido o tienen la cuenta desactivada.
    }
draw-step-list = <b>La lista de participaciones se cierra.</b> Se publica su huella, así que cualquier cambio posterior se notaría.
draw-step-list-mailed = <b>La lista de participaciones se cierra.</b> Se publica su huella, así que cualquier cambio posterior se notaría. También la enviamos a quienes han confirmado su correo.
draw-step-number = <b>Llega un número: { $time }.</b>
draw-beacon-drand = Procede de <a href="https://drand.love">drand</a>, una red pública. Nadie puede preverlo, ni siquiera esta tienda.
draw-beacon-demo = Esta demo usa sus propios números, que son previsibles. Los sorteos reales usan una fuente pública.
draw-beacon-other = Procede de una fuente elegida por esta tienda. Pregúntale quién la gestiona.
draw-step-order = <b>La lista y el número dan el orden.</b> Todo el que lo calcula obtiene el mismo.
draw-own-entry = Tu participación
draw-alias = En la lista te llamas <code data-copy tabindex="0">{ $alias }</code>. Aparte de ti, solo lo sabe esta tienda.
draw-proof-use = Este comprobante firmado demuestra tu participación. Guárdalo por si faltara en la lista:
draw-check-here = Comprobar el sorteo
draw-get-list = Descargar lista
draw-progress = Progreso
draw-own-program = Comprobarlo con tu propio programa
draw-own-program-use = Guarda <a href="{ $program }" download="draw.py">este programa</a> y la lista, y ejecuta <code>python3 draw.py { $drop }-draw.json</code>. Muestra a todos los participantes en su orden. Cuando el drop haya terminado, vuelve a guardar la lista y añade el archivo del registro de ventas para comprobar también las ofertas.
draw-limits = Lo que ningún sorteo puede mostrar
draw-limits-text = Ninguna lista demuestra que sus participaciones son de personas distintas. Y una tienda podría terminar un sorteo que no le gusta, pero todo el mundo lo vería.
# What the check on the page finds. It fills in what stands in braces.
draw-finds-list = Participaciones en la lista: { $count }. Coincide con la huella publicada, que puedes comparar con tu correo en Detalles.
draw-finds-other-list = La lista no coincide con la huella publicada. Su huella es { $root }.
draw-finds-no-entry = Falta tu participación. Guarda la prueba.
draw-finds-no-number = El número aún no ha llegado.
draw-finds-number = El número aleatorio es auténtico. drand lo publicó el { $time }, tras el cierre de las participaciones.
draw-finds-early-number = drand publicó el número aleatorio el { $time }, antes del cierre de las participaciones.
draw-finds-demo-number = El número aleatorio procede de la fuente de esta demo, que es previsible.
draw-finds-own-number = El número aleatorio procede de la fuente elegida por esta tienda. Pregúntale quién la gestiona.
draw-finds-other-number = El número aleatorio no es el anunciado.
draw-finds-place = Tienes el puesto { $place }.
draw-finds-place-for = Tienes el puesto { $place } para { $size }.
draw-finds-other-place = La tienda dice que tienes el puesto { $place }.
draw-finds-no-offers = Las ofertas se pueden comparar con el orden cuando el drop ha terminado, salvo en los sorteos antiguos.
draw-finds-right = Sorteo verificado
draw-finds-wrong = Algo no cuadra. Guarda la lista y pregunta a la tienda.
draw-finds-nothing = La lista no se ha cargado. Inténtalo de nuevo en un momento.
draw-finds-no-https = Este navegador solo comprueba sorteos en páginas con https.

## Qué fue de cada unidad: /drops/…/ledger

ledger-title = Registro de ventas: { $name }
ledger-heading = Registro de ventas
ledger-sum = A la venta: { $stock } · vendidas: { $sold }
ledger-sum-set-aside = A la venta: { $stock } · apartadas: { $aside } · vendidas: { $sold }
ledger-moved = Unidades que han pasado al <a href="/drops/{ $drop }">drop principal</a>: { $count }. En el archivo figuran como apartadas.
ledger-from-early = Las unidades sin vender del <a href="/drops/{ $drop }/ledger">acceso anticipado</a> pasan a este drop. En el archivo figuran como repuestas.
ledger-sold =
    { $count ->
        [one] { $count } de { $stock } vendida
       *[other] { $count } de { $stock } vendidas
    }
ledger-none = Este drop es de antes de que la tienda llevara una lista con cada paso.
ledger-later = Cuando el drop termine, la tienda publicará una lista con cada paso: quién consiguió una unidad y cuándo, cuáles volvieron y cuáles apartó el creador.
ledger-list = La lista de la tienda tiene cada paso con su hora: cada unidad que se reservó, volvió, pasó a la lista de espera, se añadió o se apartó. Los compradores tienen un alias que solo conocen ellos y la tienda.
ledger-get-list = Descargar el registro de ventas
ledger-verify = Para comprobar que las cuentas cuadran: <code data-copy tabindex="0">livedropctl draw verify { $drop }-ledger.json</code>

## Por qué una compra llegó tarde: /drops/…/line

ledger-why-title = Por qué no quedaba nada de { $name }
ledger-why = Por qué no quedaba nada
ledger-order = Los pedidos se tramitan por orden de llegada.
ledger-see = Ver el registro de ventas
ledger-see-later = El registro de ventas se publica cuando termina el drop.
ledger-signed-use = Este comprobante firmado demuestra cuándo llegó tu solicitud. Puedes compararlo con el registro de ventas:
ledger-asked = Tu solicitud se resolvió en la entrada { $entry } del registro.
ledger-last = La última unidad se reservó antes de que llegara tu solicitud.
# { $time } is as "0.4 s" or "12 min".
ledger-last-before = La última unidad se reservó { $time } antes de que llegara tu solicitud.
ledger-none-before = No había ninguna disponible cuando llegó tu solicitud.
ledger-at-once = menos de 0,1 s
# The number in one of the next sentences, if there may be more.
ledger-at-least = al menos { $count }
ledger-none-back = Desde entonces no ha vuelto ninguna.
ledger-offered = Después pasaron a la lista de espera: { $count }.
ledger-back-on-sale = Volvieron a la venta: { $count }.
ledger-back-offered = Volvieron y pasaron a la lista de espera: { $count }.
ledger-back-part = Volvieron: { $count }. Pasaron a la lista de espera: { $offered }.

## Iniciar sesión

sign-in-title = Iniciar sesión
sign-in-signed-out = Se ha cerrado tu sesión en este dispositivo, quizá porque has iniciado sesión en otro. No pierdes por ello tu puesto ni tu reserva. Inicia sesión para continuar aquí.
sign-in-new-password = Inicia sesión con tu nueva contraseña.
sign-in-again = ¿Eres tú?
sign-in-again-why = Vuelve a iniciar sesión para seguir. Así proteges tu cuenta.
sign-in-email = Correo electrónico
sign-in-password = Contraseña
sign-in-submit = Iniciar sesión
sign-in-passkey = Usar una llave de acceso
sign-in-localhost = Las llaves de acceso necesitan una dirección con nombre. <a href="/">Abrir esta página en localhost</a>
sign-in-forgot = ¿Olvidaste la contraseña?
sign-in-code = Iniciar sesión con un código
sign-in-at-site = Iniciar sesión en { $site }
sign-in-here = O con una cuenta de esta tienda:
sign-in-link-title = ¿Eres tú?
sign-in-link-warning = Inicia sesión solo si esta cuenta es tuya. Su titular ve lo que pides en este navegador.
sign-in-new = ¿Es tu primera vez? <a href="/sign-up?next={ $next }">Crea una cuenta</a>.
sign-in-wrong = El correo o la contraseña no son correctos.
sign-in-wrong-passkey = Esta llave de acceso no ha funcionado. Inicia sesión de otra forma.
sign-in-too-often = Demasiados intentos. Espera un minuto y vuelve a intentarlo.
sign-in-demo = Esto es una demo
sign-in-demo-account = Inicia sesión con una cuenta de demo. No se cobra dinero real.
sign-in-demo-empty = Esta demo no tiene cuentas de ejemplo. Crea una cuenta para comprar o vender. El terminal de la demo indica cómo crear una cuenta de operador.
sign-in-demo-mails = Ver sus correos

## Crear una cuenta

sign-up-title = Crear una cuenta
sign-up-why = Verás tus pedidos en todos tus dispositivos.
sign-up-name = Nombre
sign-up-sells = Quiero vender productos aquí
sign-up-submit = Crear cuenta
sign-up-known = ¿Ya tienes una cuenta? <a href="/sign-in?next={ $next }">Inicia sesión</a>.
sign-up-wrong-name = Escribe un nombre de 200 caracteres como máximo.
sign-up-wrong-email = Escribe un correo electrónico válido.
sign-up-email-taken = Ya hay una cuenta con esta dirección. Inicia sesión con ella.
sign-up-password-short = Usa al menos 8 caracteres.
sign-up-password-weak = Demasiado fácil de adivinar. Usa tres o cuatro palabras poco comunes.

## Esperar para iniciar sesión

line-title = Iniciando sesión
line-heading = Estás en la cola
line-wait = Mucha gente está iniciando sesión ahora. Deja esta página abierta: continuará sola.
line-by-code = ¿No puedes esperar? <a href="/code?next={ $next }">Inicia sesión con un código</a>.
line-stopped = ¿Esta página ha dejado de cargar? <a href="/sign-in?next={ $next }">Vuelve a iniciar sesión</a>.
line-moment = Unos segundos.
line-seconds = Unos { $count } segundos.
line-minutes = Unos { $count } minutos.
line-busy = La tienda no puede responder ahora mismo.
line-go-on = Continuar
line-try-again = Reintentar

## Lo que muestran de una página los chats y los buscadores

preview-moment = { $weekday }, { $day }, { $time } ({ $place })
preview-pieces =
    { $count ->
        [one] { $count } unidad de { $creator }.
       *[other] { $count } unidades de { $creator }.
    }
preview-opens = Empieza el { $time }.
preview-draw = Sorteo: participa hasta el { $time }.
preview-on-sale = Ya a la venta.
preview-paused = En pausa: { $name }
preview-resumes = Vuelve pronto a la venta.
preview-sold-out = Agotado: { $name }
preview-all-in-carts = Ahora mismo está todo en carritos. Hay lista de espera.
preview-gone =
    { $count ->
        [one] La única unidad de { $creator } ya no está. Hay lista de espera.
       *[other] Ya no queda ninguna de las { $count } unidades de { $creator }. Hay lista de espera.
    }
preview-ended = Terminado: { $name }
preview-over = Este drop de { $creator } ha terminado.
preview-cancelled = Cancelado: { $name }
preview-called-off = Este drop se ha cancelado.
preview-by = De { $creator }.

## Botones de la demo

demo-buyer = Ada compra
demo-creator = Nora vende
demo-operator = Gestionar la tienda

## Cards, search filters and readable links

handle-label = Nombre de usuario
home-heading = Series cortas. Juego limpio.
home-lead = Sigue a tus creadores favoritos y entérate de cuándo empieza su próximo drop.
home-creators = Creadores con drops
home-more = ¿Buscas otra cosa?
creator-about = Perfil
creator-next-drop = Próximo drop
creator-current-drop = Drop actual
creator-view-drop = Ver el drop
creator-remind = Avísame
creator-earlier = Drops anteriores
creator-follow-heading = No te pierdas el próximo drop
home-on-sale = A la venta ahora
home-upcoming = Próximamente
home-view-all = Ver todo
card-more-of-creator = Más de este creador
home-browse = Ver todos los productos
card-restricted = Acceso anticipado
card-not-on-sale = No está a la venta
search-filters = Filtrar y ordenar
search-clear = Borrar filtros
search-changed = Los resultados han cambiado
search-changed-lead = Desde que empezaste, han cambiado muchos productos, así que ya no sabemos cuáles has visto.
search-again = Buscar de nuevo
search-remove-filter = Quitar filtro:
product-follow-creator = Sigue a <bdi>{ $creator }</bdi> para enterarte de sus nuevos drops.
product-draft = Este producto es un borrador. Los compradores no pueden verlo.
product-drop-ended = El drop ha terminado
product-last-drop = Ver el último drop
creator-unfollow = Dejar de seguir
handle-hint =
    { $count ->
        [one] Aparece en tus enlaces. Los antiguos siguen funcionando. Puedes elegir { $count } nombre nuevo más.
       *[other] Aparece en tus enlaces. Los antiguos siguen funcionando. Puedes elegir { $count } nombres nuevos más.
    }
