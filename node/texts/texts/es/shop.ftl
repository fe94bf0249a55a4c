### La tienda: inicio, búsqueda, productos, creadores, drops, inicio de sesión, y el marco de todas las páginas.

## El marco de todas las páginas

shop-claim = Drops limitados que cualquiera puede comprobar.
shop-more = Ver más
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
layout-orders = Pedidos
layout-account = Tu cuenta: { $name }
layout-settings = Ajustes
layout-confirm-address = Confirma tu dirección
layout-sign-in = Iniciar sesión
layout-sign-out = Cerrar sesión
layout-contact = Contacto
# As in English
layout-api = API
layout-served-by = Servidor { $node } · entrada { $entry }
# For screen readers, ten minutes before a drop opens.
layout-opens-in = Empieza en { $minutes } min
layout-copied = Copiado.
dialog-close = Cerrar
error-try-again = Reintentar
error-to-shop = Ir a la tienda
error-reload = Vuelve a cargar esta página para enviar el formulario otra vez.
error-cluster-status = En un terminal, <code data-copy>livedropctl status</code> pregunta a todos los servidores.
error-request-id = Si nos escribes, incluye este número de solicitud: <code data-copy>{ $id }</code>

## Inicio

home-title = Drops limitados
home-nothing = Aún no hay nada a la venta
home-nothing-yet = Los drops aparecen aquí en cuanto un creador programa uno.
home-start-selling = Empezar a vender
home-next = Próximo: <b dir="auto">{ $name }</b>
home-next-opens = empieza en { $time }
home-filter = Filtros

## Búsqueda

search-all = Todos los productos
search-heading = Búsqueda
search-what = ¿Qué buscas?
search-submit = Buscar
search-order = Orden
search-best = Más relevantes
search-newest = Más recientes
search-opens-first = Empiezan antes
search-cheap-first = Más baratos
search-dear-first = Más caros
search-status = Estado
search-kind = Tipo
search-creator = Creador
search-currency = Moneda
search-price = Precio
search-live = A la venta
search-upcoming = Próximamente
search-over = más de { $price }
search-results =
    { $count ->
        [one] { $count } resultado
       *[other] { $count } resultados
    }
search-none = Sin resultados
search-none-for = Sin resultados para «<bdi>{ $query }</bdi>»
search-advice = Prueba con menos palabras o quita un filtro. <a href="/search">Ver todos los productos</a>

## Productos y creadores

product-title = { $name } de { $creator }
product-by = de <a href="/creators/{ $id }" dir="auto">{ $creator }</a>
product-picture = { $name }, imagen { $number }
product-retired = Ya no está disponible
product-no-drop = Aún sin drop programado
product-follow = Sigue a <bdi>{ $creator }</bdi> para saber cuándo sale a la venta.
# A product that could not be loaded.
product-unknown = Un drop
creator-followers =
    { $count ->
        [one] { $count } seguidor
       *[other] { $count } seguidores
    }
creator-no-products = Aún no hay productos. Pulsa «Seguir» para enterarte de los nuevos drops.
# As in English
creator-drops = Drops
creator-more = Más de <bdi>{ $creator }</bdi>
# After "by": the account was closed.
creator-former = un antiguo creador
creator-follow = Seguir
creator-followed = Siguiendo
creator-open-studio = Abrir estudio

## Cómo va un drop

drop-live-now = Ya a la venta
drop-ends-in = termina en { $time }
# { $time } counts down, as "04:12", or is "4 days".
drop-opens-in = Empieza en { $time }
drop-paused = En pausa
drop-paused-note = Este drop está en pausa. Las unidades que estás pagando siguen reservadas.
drop-resumes = vuelve pronto a la venta
drop-sold-out = Agotado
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
        [one] <strong>{ $entries }</strong> participación
       *[other] <strong>{ $entries }</strong> participaciones
    } para { $stock ->
        [one] { $stock } unidad
       *[other] { $stock } unidades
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

## Comprar

drop-choose = Elige una opción
drop-size-sold-out = agotada
drop-size-left =
    { $count ->
        [one] queda { $count }
       *[other] quedan { $count }
    }
drop-how-many = Cantidad
drop-reserve = Reservar
drop-no-limit = Sin límite por persona
drop-limit = Máximo { $limit } por persona
drop-minutes = { $minutes } min para pagar
drop-in-checkout =
    { $count ->
        [one] Tienes { $count } unidad por pagar.
       *[other] Tienes { $count } unidades por pagar.
    }
drop-held-until = Puedes pagar hasta { $time }.
drop-held-for = Te quedan { $time }.
drop-checkout = Ir a pagar
drop-open-in-studio = Abrir en el estudio
drop-wrong-code = Este no es el código de este drop.
drop-why = ¿Por qué?
drop-send-link = Enviar el enlace otra vez

## La lista de espera

drop-wait = Entrar en lista de espera
drop-wait-order = Lo que queda libre se ofrece por orden.
drop-waiting = Estás en la lista de espera.
drop-waiting-as = Estás en la lista de espera, en el puesto { $position }.
drop-at-your-turn = Cuando sea tu turno, te reservaremos las unidades y te avisaremos.
drop-pay-in-time = Si no pagas a tiempo, pasan a la siguiente persona.
drop-leave = Salir de la lista

## Los sorteos, en la página de un drop

drop-enter = Participar
drop-pay-if-drawn = Solo pagas { $price } si te toca.
drop-entered = Ya participas.
drop-entered-for = Ya participas en el sorteo de <bdi>{ $sku }</bdi>.
drop-if-drawn = Si te toca, te reservaremos las unidades y te avisaremos.
drop-leave-draw = Salir del sorteo
drop-draw-over = El sorteo ya se ha celebrado.
drop-see-place = Ver tu puesto
# { $place } is an ordinal, as "17th", here and below.
drop-won-until = Tienes el puesto { $place }. Puedes pagar hasta { $time }.
drop-won-for = Tienes el puesto { $place }. Te quedan { $time } para pagar.
drop-place-for = Tienes el puesto { $place } para <bdi>{ $sku }</bdi>.
drop-place-of = Tienes el puesto { $place } de { $entries }.
drop-moves-up = Avanzas cuando otros no pagan.
drop-moves-up-from = Avanzas cuando otros no pagan. Ahora estás en el puesto { $position } de la lista de espera.
drop-was-drawn = En el sorteo te tocó el puesto { $place }.
drop-draw-open = Todos los que participan hasta { $time } tienen las mismas posibilidades. <a href="/drops/{ $drop }/draw">Cómo funciona el sorteo</a>
drop-draw-closed = Hora del número que decide: { $time }. <a href="/drops/{ $drop }/draw">Comprobar el sorteo</a>
drop-drawn = Sorteado: { $time }. <a href="/drops/{ $drop }/draw">Comprobar el sorteo</a>
drop-draw-failed = No se ha sorteado nada. <a href="/drops/{ $drop }/draw">Ver por qué</a>

## Antes de que empiece, y quién puede comprar

drop-tell-me = Avísame cuando empiece
drop-tells-by-mail = Cuando empiece, te avisaremos por correo.
drop-tells-in-inbox = Cuando empiece, te avisaremos en «Avisos».
drop-tells-by-push = Cuando empiece, te avisaremos <span data-alerts="on" hidden>en este dispositivo y </span>en «Avisos».
drop-tells-by-push-and-mail = Cuando empiece, te avisaremos <span data-alerts="on" hidden>en este dispositivo y </span>por correo.
drop-updates-itself = Esta página también se actualiza sola.
drop-will-follow = Seguirás a <bdi>{ $creator }</bdi>.
drop-unfollow = Dejar de seguir a <bdi>{ $creator }</bdi>
drop-calendar = Añadir al calendario
drop-have-code = Tengo un código
drop-code = Código
drop-unlock = Acceder
drop-only-for =
    { $who ->
        [code] Solo con un código.
        [followers] Solo para quienes siguen a <bdi>{ $creator }</bdi> desde el { $since }.
       *[both] Solo con un código, o para quienes siguen a <bdi>{ $creator }</bdi> desde el { $since }.
    }
drop-to-main = Ir a la venta principal
drop-early-access =
    { $who ->
        [code] Ya hay <a href="/drops/{ $drop }">acceso anticipado</a> con un código.
        [followers] Ya hay <a href="/drops/{ $drop }">acceso anticipado</a> para quienes siguen a <bdi>{ $creator }</bdi> desde el { $since }.
       *[both] Ya hay <a href="/drops/{ $drop }">acceso anticipado</a> con un código, o para quienes siguen a <bdi>{ $creator }</bdi> desde el { $since }.
    }
alerts-on-this-device = Avisarme en este dispositivo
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
drop-how-draw = Todos los que participan a tiempo tienen las mismas posibilidades. A quien le toca puede comprar primero, y quien no paga deja su sitio al siguiente.
drop-how-held = Las unidades que estás pagando quedan reservadas hasta que se acabe el tiempo.
# The next ones stand side by side in one line, below the buttons.
terms-postage = más { $price } de gastos de envío ({ $places })
terms-postage-from = más { $price } de gastos de envío ({ $places }), más altos a otros países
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

live-open = El drop ha empezado. Ya puedes comprar.
live-enter = Ya puedes participar en el sorteo.
live-entries-closed = Participación cerrada.
live-drawn = El sorteo ya se ha celebrado.
live-back = De nuevo a la venta.
live-sold-out = Agotado.
live-paused = El drop está en pausa.
live-ended = El drop ha terminado.
live-few-left =
    { $count ->
        [one] Solo queda { $count }.
       *[other] Solo quedan { $count }.
    }
live-order-sent = Tu paquete está en camino.
live-order-paid = Pago recibido.
live-order-declined = Tarjeta rechazada. Puedes probar con otra.
live-order-failed = Tarjeta rechazada.
live-order-expired = Se ha acabado el tiempo.
live-order-refunded = Reembolsado.

## La página de un sorteo

draw-title = El sorteo de { $name }
draw-heading = El sorteo
draw-entries =
    { $entries ->
        [one] { $entries } participación
       *[other] { $entries } participaciones
    } para { $stock ->
        [one] { $stock } unidad
       *[other] { $stock } unidades
    }
draw-failed =
    { $reason ->
        [late] No se ha sorteado nada. El número llegó antes de que se cerrara la lista, así que el sorteo no habría sido justo.
        [no_beacon] No se ha sorteado nada. El número no llegó en un día.
       *[ended] No se ha sorteado nada. El drop terminó antes.
    }
draw-step-enter = <b>Se participa hasta { $time }.</b> Cada persona participa una vez, y todas tienen las mismas posibilidades.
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
draw-step-list = <b>La lista se cierra.</b> Su raíz es un código corto que cambia con cada letra de la lista.
draw-step-list-mailed = <b>La lista se cierra.</b> Su raíz es un código corto que cambia con cada letra de la lista. Todos los participantes lo reciben por correo antes de que llegue el número.
draw-step-number = <b>Llega un número: { $time }.</b>
draw-beacon-drand = Es el de la ronda { $round } de <a href="https://drand.love">drand</a>, una red pública cuyos números no puede prever nadie, ni siquiera esta tienda.
draw-beacon-demo = Es el de la ronda { $round } de una fuente de azar de esta demo, cuyos números cualquiera puede saber antes. Los sorteos de verdad usan una pública.
draw-beacon-other = Es el de la ronda { $round } de una fuente de azar que ha elegido esta tienda. Pregunta quién la gestiona.
draw-step-order = <b>La lista y el número dan el orden.</b> Todo el que lo calcula obtiene el mismo.
draw-own-entry = Tu participación
draw-alias = En la lista te llamas <code data-copy tabindex="0">{ $alias }</code>. Aparte de ti, solo lo sabe esta tienda.
draw-proof = Prueba de que participas
draw-proof-use = La tienda ha firmado esto. Guárdalo hasta el sorteo: si tu participación falta en la lista, podrás demostrarlo.
draw-check = Comprobarlo
draw-check-here = Comprobar aquí
draw-get-list = Descargar lista
draw-progress = Progreso
draw-own-program = Comprobarlo con tu propio programa
draw-own-program-use = Guarda <a href="{ $program }" download="draw.py">este programa</a> y la lista, y ejecuta <code>python3 draw.py { $drop }-draw.json</code>. Muestra a todos los participantes en su orden.
draw-limits = Lo que ningún sorteo puede mostrar
draw-limits-text = Ninguna lista demuestra que sus participaciones son de personas distintas. Y una tienda podría terminar un sorteo que no le gusta, pero todo el mundo lo vería.
# What the check on the page finds. It fills in what stands in braces.
draw-finds-list = Participaciones en la lista: { $count }. Raíz: { $root }. Compárala con la del correo que recibiste al cerrarse la participación.
draw-finds-other-list = Participaciones en la lista: { $count }. Raíz: { $root }. No es la de arriba.
draw-finds-no-entry = Falta tu participación. Guarda la prueba.
draw-finds-no-number = El número aún no ha llegado.
draw-finds-number = El número es el de la ronda { $round } de la red pública de drand, del { $time }. La participación se había cerrado antes.
draw-finds-early-number = El número es el de la ronda { $round } de la red pública de drand, del { $time }. La participación no se había cerrado antes.
draw-finds-demo-number = El número es el de la ronda { $round }. Esta demo tiene su propia fuente de azar, cuyos números cualquiera puede saber antes.
draw-finds-own-number = El número es el de la ronda { $round }. La tienda ha elegido esta fuente de azar. Pregunta quién la gestiona.
draw-finds-other-number = El número no es el de la ronda { $round }.
draw-finds-place = Tienes el puesto { $place }.
draw-finds-place-for = Tienes el puesto { $place } para { $size }.
draw-finds-other-place = La tienda dice que tienes el puesto { $place }.
draw-finds-right = Todo es correcto.
draw-finds-wrong = Algo no cuadra. Guarda la lista y pregunta a la tienda.
draw-finds-nothing = La lista no se ha cargado. Inténtalo de nuevo en un momento.
draw-finds-no-https = Este navegador solo comprueba sorteos en páginas con https.

## Qué fue de cada unidad: /drops/…/ledger

ledger-title = Qué fue de cada unidad: { $name }
ledger-heading = Qué fue de cada unidad
ledger-sum = Hechas: { $stock } · Vendidas: { $sold }
ledger-sum-set-aside = A la venta: { $stock } · Apartadas: { $aside } · Vendidas: { $sold }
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
ledger-get-list = Descargar lista
ledger-verify = Para comprobar que las cuentas cuadran: <code data-copy tabindex="0">livedropctl draw verify { $drop }-ledger.json</code>

## Por qué una compra llegó tarde: /drops/…/line

ledger-why-title = Por qué se agotó { $name }
ledger-why = Por qué se agotó
ledger-order = La tienda atiende a todos en el orden de su registro.
ledger-see = Ver qué fue de cada unidad
ledger-see-later = Cuando el drop termine, todo el mundo podrá ver qué fue de cada unidad.
ledger-signed = La tienda ha firmado esto
ledger-signed-use = Con este texto puedes demostrar cuándo lo pediste y compararlo con la lista que la tienda publica al final.
ledger-asked = Lo pediste en la entrada { $entry }.
ledger-last = La última unidad se había reservado en la { $entry }.
# { $time } is as "0.4 s" or "12 min".
ledger-last-before = La última unidad se había reservado en la { $entry }, { $time } antes.
ledger-last-same = La última unidad se había reservado en la misma entrada.
ledger-none-before = Antes no se había reservado ninguna unidad.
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
sign-in-new-password = Inicia sesión con tu nueva contraseña.
sign-in-again = ¿Eres tú?
sign-in-again-why = Vuelve a iniciar sesión para seguir. Así proteges tu cuenta.
sign-in-welcome = Hola de nuevo
sign-in-email = Correo electrónico
sign-in-password = Contraseña
sign-in-submit = Iniciar sesión
sign-in-passkey = Usar una llave de acceso
sign-in-localhost = Las llaves de acceso necesitan una dirección con nombre. <a href="/">Abrir esta página en localhost</a>
sign-in-forgot = ¿Olvidaste la contraseña?
sign-in-code = Iniciar sesión con un código
sign-in-new = ¿Es tu primera vez? <a href="/sign-up?next={ $next }">Crea una cuenta</a>.
sign-in-wrong = El correo o la contraseña no son correctos.
sign-in-wrong-passkey = Esta llave de acceso no ha funcionado. Inicia sesión de otra forma.
sign-in-too-often = Demasiados intentos. Espera un minuto y vuelve a intentarlo.
sign-in-disabled = Esta cuenta está desactivada. Ponte en contacto con nosotros.
sign-in-demo = Esto es una demo
sign-in-demo-account = Inicia sesión con una cuenta de demo. No se cobra dinero real.
sign-in-demo-mails = Ver sus correos

## Crear una cuenta

sign-up-title = Crear una cuenta
sign-up-why = Verás tus pedidos en todos tus dispositivos.
sign-up-name = Nombre
sign-up-sells = Quiero vender productos aquí
sign-up-submit = Crear cuenta
sign-up-known = ¿Ya tienes una cuenta? <a href="/sign-in?next={ $next }">Inicia sesión</a>.
sign-up-wrong-name = Escribe un nombre de 200 caracteres como máximo.
sign-up-wrong-email = Esto no parece una dirección de correo.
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
preview-soon = pronto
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
