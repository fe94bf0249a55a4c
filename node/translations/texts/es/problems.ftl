### Por qué se rechazó una solicitud. El título de cada código, y los detalles.

problem-bad_request = La solicitud está mal formada
problem-idempotency_key_required = Falta la cabecera Idempotency-Key
problem-bad_signature = La firma no es válida
problem-unauthenticated = Inicia sesión
problem-bad_credentials = El correo o la contraseña no son correctos
problem-second_factor_required = Hace falta un segundo paso
problem-forbidden = No permitido
problem-account_disabled = La cuenta está desactivada
problem-sign_in_again = Vuelve a iniciar sesión
problem-missing_right = La clave de API no tiene ese permiso
problem-not_found = No se ha encontrado
problem-method_not_allowed = Método no permitido
problem-request_timeout = La solicitud tardó demasiado en llegar
problem-email_taken = La dirección de correo ya está en uso
problem-own_sign_in_required = La cuenta tiene su propio inicio de sesión
problem-account_changed = La cuenta se cambió al mismo tiempo
problem-too_many_keys = Demasiadas claves
problem-sold_out = Agotado
problem-limit_reached = Has llegado al límite por persona
problem-units_available = Quedan unidades
problem-already_waiting = Ya estás en la lista de espera
problem-waitlist_closed = La lista de espera está cerrada
problem-line_full = La lista de espera está llena
problem-drop_paused = El drop está en pausa
problem-drop_ended = El drop ha terminado
problem-wrong_status = No es posible en este estado
problem-amount_changed = El total ha cambiado
problem-terms_not_accepted = Condiciones no aceptadas
problem-own_checkout = El pago se hace directamente al vendedor
problem-already_paid = El pedido ya está pagado
problem-payment_under_way = Hay otro pago en curso
problem-outside_payments_not_allowed = No se permiten pagos fuera de la tienda
problem-address_required = Falta una dirección
problem-email_not_verified = La dirección de correo no está confirmada
problem-draw_only = Las unidades se sortean
problem-draw_closed = Ya no se puede participar
problem-access_needed = El drop no es para todo el mundo
problem-hold_ended = La reserva ha caducado
problem-too_many_endpoints = Demasiadas direcciones de webhook
problem-too_many_followed = Sigues a demasiados creadores
problem-too_many_refunds = Demasiados reembolsos
problem-quota_reached = No queda espacio de almacenamiento
problem-pictures_full = No hay sitio para más imágenes
problem-product_retired = El producto se ha retirado
problem-sku_taken = La referencia ya está en uso
problem-changed_since = Ha cambiado entretanto
problem-body_too_large = La solicitud es demasiado grande
problem-uri_too_long = La URL es demasiado larga
problem-unsupported_media_type = La solicitud debe ser JSON
problem-invalid_request = Algunos campos no son válidos
problem-weak_password = La contraseña es demasiado fácil de adivinar
problem-idempotency_key_reused = El Idempotency-Key se usó para otra solicitud
problem-drop_not_open = El drop aún no ha empezado
problem-if_match_required = Falta la cabecera If-Match
problem-too_many_requests = Demasiadas solicitudes
problem-rate_limited = Demasiadas solicitudes en poco tiempo
problem-header_too_large = Las cabeceras son demasiado grandes
problem-internal = Error interno
problem-no_quorum = No responde una mayoría de servidores
problem-outcome_unknown = El resultado es desconocido
problem-overloaded = El servidor está sobrecargado
problem-disk_full = Los discos están llenos
problem-gateway_unavailable = El servicio de pago no responde
problem-storage_unavailable = Ahora no se pueden guardar ni leer imágenes
problem-search_rebuilding = El índice de búsqueda se está creando
problem-cursor_expired = La lista ha cambiado demasiado
problem-stopping = El servidor se está deteniendo
problem-behind = El servidor va con retraso

## Lo que la gente escribe, tal como lo lee proto/src/input. Estos textos siguen al nombre de un campo o a dos puntos.

input-other = { $why }
input-colour = usa un código de color como #2c5446 o rgb(44, 84, 70)
input-twice = «{ $entry }» aparece dos veces
input-unreadable = «{ $text }» contiene un carácter ilegible
input-no-number = falta un número
input-no-count = «{ $text }» no es un número entero
input-count-ambiguous = «{ $text }» puede ser { $joined } o { $whole }; escríbelo sin punto ni coma
input-too-large = «{ $text }» es demasiado grande
input-no-amount = falta un importe
input-not-an-amount = «{ $text }» no es un importe
input-amount-malformed = «{ $text }» no es un importe; escríbelo así: { $example }
input-amount-ambiguous = «{ $text }» puede ser { $joined } o { $whole },{ $last }; escribe { $joined }, o { $digits } decimales
input-amount-whole = «{ $text }» no es un importe: { $currency } no tiene decimales
input-amount-digits = «{ $text }» no es un importe: { $currency } tiene como máximo { $digits } decimales
input-other-currency = «{ $text }» no está en { $currency }
input-percent = «{ $text }» no es un porcentaje de 0 a 100; escríbelo como 19 u 8,875
input-size = «{ $part }» no indica una talla y luego cuántas unidades hay; escríbelo así: M 60
input-size-ambiguous = «{ $part }» puede ser { $joined } de { $shorter } o { $stock } de { $name }; escribe { $shorter }={ $joined } o { $name }={ $stock }
input-size-several = «{ $part }» pueden ser varias tallas; sepáralas con comas o, si es una sola, escribe = antes de las unidades
input-size-empty = no hay nada que vender de «{ $name }»; quítalo o di cuántas unidades hay
input-no-email = falta una dirección de correo
input-email = «{ $text }» no es una dirección de correo
input-email-at = «{ $text }» no es una dirección de correo: falta la @
input-email-domain = «{ $text }» no es una dirección de correo: lo que sigue a la @ no es un dominio
input-email-long = es demasiado largo para una dirección de correo
input-image-https = debe empezar por https://; si no, los navegadores no muestran la imagen
input-image-spaces = no debe contener espacios; escribe %20 en lugar de un espacio en el nombre del archivo
input-image-password = no debe contener usuario ni contraseña; si no, los navegadores no muestran la imagen
input-image-url = debe ser la URL completa de una imagen, como https://example.com/lamp.jpg
input-link-https = debe empezar por https://
input-link-spaces = no debe contener espacios; escribe %20 en lugar de un espacio en una dirección
input-link-password = debe ser una página web, sin usuario ni contraseña
input-link-url = debe ser la dirección completa de una página, como https://example.com/ada
input-no-time = faltan la fecha y la hora
input-time = «{ $text }» no es un día con su hora; escríbelo así: 2027-06-15 18:00
input-time-day = «{ $text }» es un día sin hora; escríbelo así: 2027-06-15 18:00
input-time-zone = «{ $text }» no indica su zona horaria; añade Z, una diferencia como +02:00 o un lugar como [Europe/Berlin]
input-zone = ninguna zona horaria se llama «{ $zone }»
input-time-far = «{ $text }» queda demasiado lejos
input-time-skipped = las { $time } no existen el { $day } en { $zone }: se adelantan los relojes
input-time-twice = las { $time } se repiten el { $day } en { $zone }, porque se atrasan los relojes; elige otra hora
input-day = «{ $text }» no es un día; escríbelo así: 2027-03-14
input-postage = «{ $entry }» no indica un país y sus gastos de envío; escríbelo así: DE 4,90
input-country = «{ $place }» no es un país ni un estado; escríbelo así: DE, US-CA, EU u other

## Las listas que se suben.

input-line = línea { $number }
input-entry = entrada { $number }
input-file-archive = no es un libro .xlsx, o está dañado; ábrelo y guárdalo como .xlsx o CSV UTF-8
input-file-unpacked = el libro es demasiado grande (como máximo { $size } MiB descomprimido); copia la lista a uno nuevo
input-file-password = está protegido con contraseña; guarda una copia sin ella
input-file-packed = está comprimido con gzip, no es texto; ábrelo y guarda la lista como CSV UTF-8
input-file-pdf = es un PDF, no texto; ábrelo y guarda la lista como CSV UTF-8
input-file-encoding = la línea { $line } no está codificada en { $encoding }; usa el propio libro (.xlsx), guárdalo como CSV UTF-8 o elige su codificación (`charset`, `--encoding`), como windows-1252
input-file-empty = no contiene nada
input-file-first-line = la primera línea no es JSON, pero otras sí; borra esa línea
input-file-long = tiene más de { $most } filas; envíala en varias partes
input-json = no es JSON válido: { $error }
input-json-entry = no es ni un objeto ni un texto
input-row-columns = «{ $text }» está después de la última columna; un valor que contiene el separador necesita comillas
input-row-quotes = falta una comilla, por eso las líneas siguientes se leyeron como parte de esta
input-parcels-column = falta la columna `{ $name }`; la primera fila debe tener los nombres
input-parcels-carrier = falta el transportista
input-parcels-order = falta el id del pedido
input-parcels-rounded = la hoja de cálculo ha redondeado el número de seguimiento a «{ $rounded }»; da formato de texto a la columna y vuelve a escribir el número

## Detalles: lo que sigue al título.

detail-invalid-field = Campo `{ $field }` no válido: { $why }.
detail-invalid-body = Cuerpo de la solicitud no válido: { $why }.
detail-invalid-fields = { $first } `errors` enumera los { $total } errores.
detail-bytes = Como máximo { $most } bytes.
detail-not-found =
    { $what ->
        [account] Esta cuenta no existe.
        [address] Aquí no hay ninguna dirección.
        [creator] Este creador no existe.
        [delivery] Este aviso no existe.
        [draw] Este sorteo no existe.
        [drop] Este drop no existe.
        [key] Esta clave no existe.
        [order] Este pedido no existe.
        [passkey] Esta llave de acceso no existe.
        [picture] Esta imagen no existe.
        [product] Este producto no existe.
        [session] Esta sesión no existe.
       *[other] Eso no existe aquí.
    }
detail-no-endpoint = Esta dirección de webhook no existe.
detail-no-endpoint-or-delivery = Esta dirección de webhook o este aviso no existe.
detail-no-waitlist-entry = No estás en esta lista de espera.
detail-no-draw-entry = No participas en este drop.
detail-not-following = No sigues a este creador.
detail-no-refusal = No se ha rechazado ninguna compra así.
detail-no-request = No se ha procesado ninguna solicitud con esta clave.
detail-nothing-here = No hay nada en esta ruta.
detail-logged = El error se ha registrado con el número de la solicitud.
detail-no-quorum = Este servidor no alcanza a una mayoría de los servidores. Esta solicitud no ha cambiado nada.
detail-disk-hangs = El disco de este servidor no responde a tiempo. Esta solicitud no ha cambiado nada.
detail-disk-full = Los discos de demasiados servidores están llenos. Esta solicitud no ha cambiado nada.
detail-outcome-unknown = Puede que el cambio se haya hecho. Compruébalo antes de repetir la solicitud, o repítela con la misma Idempotency-Key si la admite.
detail-unfinished = El cambio se ha hecho del todo o en parte, pero este servidor no ha podido terminar la solicitud. Consulta el estado actual antes de repetirla.
detail-overloaded = La tienda está demasiado ocupada o lenta en este momento. Esta solicitud no ha cambiado nada.
detail-sign-in-line = Mucha gente está iniciando sesión ahora. Esta solicitud no ha cambiado nada.
detail-key-reused = La clave se usó con otro contenido.

## Cuentas e inicio de sesión.

detail-email-taken = Otra cuenta tiene esta dirección de correo.
detail-account-gone = La cuenta ya no existe.
detail-session-ended = La sesión ha terminado. Vuelve a iniciar sesión.
detail-account-disabled = Un operador ha desactivado la cuenta.
detail-account-changed = La cuenta se cambió al mismo tiempo.
detail-no-key-or-link = Esta clave no existe, o el enlace ha caducado.
detail-email-changed-recently = La dirección se cambió hace menos de una semana. Se podrá volver a cambiar a partir del { $day }.
detail-keys-full = Una cuenta tiene como máximo { $most } claves. Revoca una.
detail-passkeys-full = Una cuenta tiene como máximo { $most } llaves de acceso. Quita una.
detail-second-factor = La cuenta pide un código de su app de autenticación o una llave de acceso.
detail-proof-used = Esto ya se ha usado. Inténtalo de nuevo.
detail-bad-credentials = El correo o la contraseña no son correctos.
detail-bad-mailed-code = El código no es correcto o ha caducado. Pide uno nuevo.
detail-bad-second-step = No es correcto, o ya se ha usado. Una app muestra un código nuevo cada 30 segundos.
detail-bad-passkey = Esta llave de acceso no abre ninguna cuenta aquí, o su respuesta ha caducado. Inténtalo de nuevo.
detail-step-ended = Este paso ha caducado. Empieza a iniciar sesión de nuevo.
detail-sign-in-again = Vuelve a iniciar sesión primero: hace falta una sesión de la última hora.
detail-vouched-session = Tu sesión viene de otra web. Para esto, inicia sesión primero aquí, con un código, una contraseña o una llave de acceso.
detail-own-sign-in = Esta cuenta vende, administra la tienda o usa la autenticación en dos pasos. Su titular inicia sesión en la tienda.
detail-sign-in-link-ended = Este enlace de acceso ya se usó, ha caducado o está incompleto. Vuelve a iniciar sesión donde lo obtuviste.
detail-email-follows-site = Cambia tu correo en la web con la que inicias sesión. Esta cuenta lo adoptará.
detail-add-factor-first = Añade primero una llave de acceso o una app de autenticación.
detail-password-first = Inicia sesión primero con tu contraseña. Un correo por sí solo no desactiva el segundo paso.
detail-password-mailed = El { $set } se eligió una contraseña nueva por correo. Esto funcionará a partir del { $until }.
detail-no-way-in = Ya no podrías iniciar sesión. Añade primero una llave de acceso o confirma tu dirección de correo.
detail-too-many-passwords = Demasiadas contraseñas incorrectas. Espera un poco antes de volver a intentarlo.
detail-too-many-codes = { $seconds ->
        [one] Demasiados códigos incorrectos. Vuelve a intentarlo en { $seconds } segundo.
       *[other] Demasiados códigos incorrectos. Vuelve a intentarlo en { $seconds } segundos.
    }
detail-too-many-mails = Se han pedido demasiados correos. Espera un poco antes de volver a intentarlo.
detail-rate-limited =
    { $who ->
        [key] Esta clave de API ha enviado demasiadas solicitudes. Espera un poco antes de volver a intentarlo.
        [address] Esta dirección ha enviado demasiadas solicitudes. Espera un poco antes de volver a intentarlo.
       *[account] Esta cuenta ha enviado demasiadas solicitudes. Espera un poco antes de volver a intentarlo.
    }
detail-link-ended = Este enlace ha caducado. Pide uno nuevo.
detail-invitation-ended = Esta invitación ya se ha respondido o ha caducado.
detail-end-drops-first = Termina o cancela primero tus drops.
detail-finish-pickups-first = Aún hay pedidos por recoger. Entrégalos o reembólsalos primero.
detail-send-parcels-first = Envía primero los paquetes de { $name }.
detail-no-https = Este nodo no tiene HTTPS automático: https.listen no está configurado.
detail-no-mail = Esta tienda no envía correos. Pregunta a sus operadores.
detail-request-id = Si nos escribes, incluye este número de solicitud: { $id }
detail-no-passkeys-here = Los navegadores guardan las llaves de acceso para direcciones con nombre, y esta tienda está en una dirección IP.
detail-upgrade-first = Funcionará cuando todos los servidores estén actualizados.
detail-creators-only = Solo los creadores pueden hacer esto.
detail-operators-only = Solo los operadores pueden hacer esto.

## Tokens y claves de API.

detail-no-token = Falta la cabecera Authorization.
detail-no-bearer = La cabecera Authorization debe ser `Bearer` y un token.
detail-bad-token = El token no es válido.
detail-token-expired = El token ha caducado. Renuévalo.
detail-bad-refresh-token = El token de renovación no es válido.
detail-refresh-token-used = El token de renovación ya se había usado, así que se cerró su sesión. Vuelve a iniciar sesión.
detail-bad-key = La clave de API no es válida, se ha revocado o ha caducado.
detail-no-keys-here = Ninguna clave puede hacer esto. Inicia sesión.
detail-key-of-site = Esta clave solo sirve en los drops de un creador, y solo hasta el momento de pagar.
detail-key-lacks = A esta clave le falta el permiso `{ $right }`.
detail-key-of-helper = Un enlace de ayudante solo sirve para enviar y entregar pedidos.
detail-endpoint-owners = Solo tienen webhooks los creadores y los operadores que han iniciado sesión con su cuenta.

## Productos, imágenes y drops.

detail-product-retired = El producto se ha retirado.
detail-sku-taken = La referencia { $sku } ya pertenece a «{ $name }» ({ $id }). Cámbiala o quítala allí primero.
detail-product-unknown = Puede que el producto se haya creado. Consulta la lista de productos para saberlo.
detail-product-etag = Envía el ETag del producto en If-Match.
detail-changed-since = El ETag actual es "{ $version }".
detail-other-etag = If-Match no contiene ningún ETag de este recurso.
detail-picture-stored = La imagen ya está guardada, o se está eliminando.
detail-quota-reached = Tus productos, drops y códigos de descuento ocupan { $used } de { $quota } MiB, y no hay sitio para esto. Elimina productos que no hayan estado en ningún drop.
detail-raise-quota = Tendrás más espacio cuando el operador de la tienda te apruebe como vendedor. Si la tienda no exige aprobación, basta con confirmar tu dirección de correo.
detail-pictures-full = Tus imágenes ocupan { $used } de { $quota } MiB. Las que no se muestran en ningún sitio se eliminan al cabo de un día.
detail-picture-large = Una imagen puede tener como máximo { $most } MiB.
detail-nothing-uploaded = Allí no se ha subido nada.
detail-no-bucket = Envía el archivo a `POST /v1/pictures`.
detail-pictures-busy = Se están convirtiendo demasiadas imágenes. Inténtalo de nuevo en un momento.
detail-drop-status =
    { $status ->
        [upcoming] El drop aún no ha empezado.
        [live] El drop está a la venta.
        [paused] El drop está en pausa.
        [sold_out] El drop está agotado.
        [cancelled] El drop se ha cancelado.
       *[ended] El drop ha terminado.
    }
detail-drop-before-start = Su inicio, sus variantes, si se envía y quién puede comprar solo cambian antes del inicio. Después se pueden corregir los gastos de envío, los impuestos y el vendedor.
detail-drop-unknown = Puede que el drop se haya creado. Consulta la lista de drops para saberlo.
detail-withdraw-most = Puedes apartar { $available } como máximo.
detail-drop-no-parcels = Este drop no necesita paquetes.
detail-drop-opens = El drop empieza el { $at }.
detail-drop-paused = El drop está en pausa.
detail-drop-ended = El drop ha terminado.
detail-ledger-later = El registro de existencias se publica cuando el drop ha terminado.
detail-no-ledger = Este drop no tiene registro de existencias: se creó antes de que la tienda los llevara.

## Pedidos, lista de espera y sorteos.

detail-limit = El límite es de { $limit } por persona.
detail-sold-out = No quedan suficientes unidades.
detail-order-unknown = Puede que el pedido se haya hecho. Búscalo con su Idempotency-Key.
detail-already-waiting = Ya estás en la lista de espera por menos unidades, o en este drop solo puedes esperar un artículo a la vez.
problem-entrants_first = Primero eligen quienes se apuntaron
detail-entrants-first = Primero eligen quienes se apuntaron antes de la apertura. Puedes ponerte a la cola o comprar lo que quede dentro de { $minutes ->
        [one] un minuto
       *[other] { $minutes } minutos
    }.
problem-picks_changed = Tu selección ha cambiado
detail-picks-changed = Tu selección ha cambiado entretanto, quizá en otro dispositivo. Esta solicitud no la ha modificado.
field-picks = debe indicar de 1 a { $most } artículos distintos
field-pick-repeated = ya está en la lista; indica una cantidad
field-pick-withdrawn = ya no se ofrece
field-picks-version = debe ser la picks_version de una respuesta, o "0"
field-not-with-picks = no se puede indicar junto con picks
field-only-with-picks = solo se puede indicar junto con picks
field-up-to-needs-cart = debe ser 1, porque este drop no tiene carrito
detail-units-available = Quedan unidades. Haz un pedido directamente.
detail-waitlist-closed = La lista de espera de este artículo está cerrada. Si vuelve a estar disponible, será para quien lo pida primero.
detail-line-full = La lista de espera de una variante admite como máximo { $most } personas.
detail-time-not-set-back = La hora está confirmada, pero aún no se ha atrasado. Vuelve a enviar la solicitud.
detail-line-unknown = Puede que estés en la lista de espera. Mira tu posición para saberlo.
detail-no-draw-here = Este drop no tiene sala de espera ni sorteo.
detail-draw-closed = La participación se cerró el { $at }.
detail-draw-full = En un sorteo participan como máximo { $most } personas.
detail-entry-unknown = Puede que ya participes. Mira tu participación para saberlo.
detail-draw-open = La lista de participantes aún no está cerrada.
detail-no-beacon-needed = Aquí ningún sorteo espera un número de la fuente de azar.
detail-draw-only = Las unidades se sortean. Participa con `PUT /v1/drops/{"{"}id{"}"}/entry`.
detail-access-needed = Este drop es para quienes tienen su código o siguen a su creador desde cierta fecha.
detail-email-not-verified = Confirma primero tu dirección de correo: `POST /v1/me/email/verify` envía un enlace.

## Pagos, reembolsos y paquetes.

detail-order-status =
    { $status ->
        [reserved] El pedido está reservado.
        [confirmed] El pedido está confirmado.
        [cancelled] El pedido se ha cancelado.
        [expired] El pedido ha caducado.
        [paying] El pedido se está pagando.
        [failed] El pago del pedido ha fallado.
        [refunding] El pedido se está reembolsando.
       *[refunded] El pedido se ha reembolsado.
    }
detail-no-receipt = { detail-order-status } Solo lo que se ha pagado tiene recibo.
detail-hold-ended = Las unidades ya no están reservadas.
detail-own-checkout = Este drop se paga en el sitio del vendedor. Aquí no se ha cobrado nada.
detail-already-paid = El pedido ya tiene otro pago, así que este no se ha registrado.
detail-payment-under-way = Se ha iniciado un pago en la tienda que aún puede cobrarse. Este pago no se ha registrado.
detail-paid-too-late = La reserva ha caducado, y el pedido ya no puede obtener sus unidades o su entrega. El pago no se ha registrado y debe reembolsarse.
detail-outside-amount-changed = El importe del pedido no es el que se ha pagado, así que el pago no se ha registrado.
detail-outside-payments-not-allowed = El operador de la tienda no ha permitido a esta cuenta cobrar fuera de la tienda.
detail-disputed = El comprador ha reclamado el cobro a su banco, así que el banco decide sobre el dinero. El pedido no se puede reembolsar.
detail-amount-changed = El importe del pedido no es el esperado. No se ha cobrado nada.
detail-terms-not-accepted = Las condiciones del vendedor han cambiado, o falta marcar la casilla. No se ha cobrado nada.
detail-address-required = Hace falta una dirección para poder pagar el pedido.
detail-refunds-full = Un pedido tiene como máximo { $most } reembolsos.
detail-wrong-gateway = A este servidor le falta la configuración de pagos de la tienda, así que no ha iniciado ningún pago. Inténtalo de nuevo en un momento.
field-time-differs = La hora de este nodo es { $now }. Si es incorrecta, corrige los relojes de los nodos, espera a que el clúster los siga y vuelve a intentarlo.
detail-payment-unread = No se ha podido leer el pago. Envía el evento otra vez.
detail-event-rejected = El evento se ha rechazado: { $why }.
detail-no-stripe-key = Este nodo no tiene ninguna clave de Stripe.
problem-lost_sales = Algunas unidades podrían venderse dos veces
detail-lost-sales = Después de la copia de seguridad se pagaron pedidos que faltan aquí ({ $items }). Reduce las existencias de estos artículos en { $units } en total, o pide que se reembolsen los pagos en Stripe. Después, reanuda.
detail-lost-sales-unknown = No hemos podido consultar en Stripe qué se vendió después de la copia de seguridad. Inténtalo de nuevo o pregunta al operador de la tienda.
detail-charges-unread = No se han podido leer los cobros de Stripe. El motivo está en el registro del nodo.
detail-no-stripe = Este webhook no existe: esta tienda no cobra con Stripe.
detail-order-no-parcel = Este pedido no necesita paquete.
detail-order-sent = El pedido ya se ha enviado.
detail-address-key = La clave con la que se cifró la dirección acaba de caducar. Envía la dirección otra vez.
detail-address-later = El creador podrá leer la dirección cuando el pedido esté pagado.
detail-parcel-refused =
    { $why ->
        [order] este pedido no existe
        [status] el pedido no está pagado, o se ha reembolsado
        [outdated] la dirección, la nota, los artículos o el envío cambiaron después de esta fila; revisa el paquete y descarga la lista de nuevo o envíalo desde el pedido
        [needless] este pedido no necesita paquete
       *[full] el pedido ya tiene { $most } paquetes
    }
detail-nothing-recorded = No se ha registrado nada: { detail-parcel-refused }.

## Webhooks, seguimiento y correo.

detail-endpoint-unknown = Puede que la dirección se haya creado. Consulta la lista de direcciones para saberlo.
detail-endpoints-full = Un creador tiene como máximo { $most } direcciones de webhook.
detail-endpoint-disabled = La dirección está desactivada. Actívala primero.
detail-following-full = Una cuenta sigue como máximo a { $most } creadores.
detail-mail-state = El correo ya se envió o se está enviando, o la invitación se respondió de otra forma.
detail-streams-full =
    { $who ->
        [address] Hay demasiadas conexiones abiertas desde esta dirección.
       *[account] Hay demasiadas conexiones abiertas de esta cuenta.
    }
detail-stream-stopping = Sigue los eventos en otro servidor.
detail-stream-behind = Este servidor se ha perdido eventos. Síguelos en otro.
detail-stream-no-room = El servidor ha alcanzado su número máximo de conexiones.

## Solicitudes.

detail-send-json = Envía Content-Type: application/json.
detail-needs-json = La solicitud necesita un contenido en JSON.
detail-not-json = Esto no es JSON: { $why }.
detail-bad-parameter = Un parámetro de la URL no es válido: { $why }.
detail-bad-url = La URL está mal formada.
detail-path-part = Una parte de la ruta no es válida.
detail-path-not-utf8 = La ruta no es UTF-8 válido.
detail-host = HTTP/1.1 exige exactamente una cabecera Host válida.
detail-allow = La cabecera Allow indica los métodos posibles.
detail-body-incomplete = El contenido está incompleto.
detail-body-late = El contenido no llegó a tiempo.
detail-form-large = Se pueden enviar como máximo { $size } de una vez.
detail-key-needed = Esta solicitud necesita una cabecera Idempotency-Key.
detail-key-malformed = Un Idempotency-Key debe tener de 1 a 255 caracteres ASCII visibles.
detail-other-list = El cursor no es válido para esta lista.
detail-other-search = El cursor pertenece a otra búsqueda.
detail-cursor-expired = Demasiadas entradas han cambiado de lugar desde la primera página. Vuelve a empezar por la primera página, sin cursor.
detail-event-id = Last-Event-ID debe ser el id de un evento: `<index>-<ordinal>`.
detail-no-event-yet = El evento { $id } aún no existe: el registro termina en { $end }.
detail-min-index = Livedrop-Min-Index debe ser un índice del registro.
detail-no-index-yet = Livedrop-Min-Index es { $index }, pero el registro termina en { $end }.
detail-behind = Este servidor va por el índice { $applied }, todavía no por el { $index }.
detail-search-behind = El índice de búsqueda va por { $applied }, todavía no por { $index }.
detail-search-disabled = La búsqueda está desactivada en este servidor.
detail-search-building = El índice de búsqueda se está creando.
detail-search-busy = Hay demasiadas búsquedas en espera.
detail-search-failed = El error se ha registrado.

## Campos: lo que sigue al nombre de uno.

field-range = debe estar entre { $least } y { $most }
field-most = debe ser como máximo { $most }
field-list = debe tener como máximo { $most } elementos
field-length =
    { $least ->
        [0] debe tener como máximo { $most } caracteres
       *[other] debe tener de { $least } a { $most } caracteres
    }
field-bytes = debe tener como máximo { $most } bytes
field-control = no debe contener caracteres de control
field-blank = debe contener algún carácter visible
field-out-of-range = está fuera de los límites
field-is-out-of-range = está fuera de los límites
field-sku-dots = no puede ser . ni .., porque no se admiten en una URL
field-sku-default = no puede ser «default», que designa un artículo sin nombre
field-place-and-sku = no se puede combinar con sku
field-unique = solo debe aparecer una vez
field-one-of = debe ser uno de estos: { $names }
field-each-one-of = solo debe tener elementos de esta lista: { $names }
field-missing = falta: `{ $name }`
field-unread = no se puede leer: { $why }
field-json-object = debe ser un objeto
field-json-money = debe ser un objeto como { $example }, con el importe en la unidad más pequeña
field-json-array = debe ser una lista
field-json-string = debe ser una cadena de texto
field-json-boolean = debe ser true o false
field-json-number = debe ser un número
field-json-integer = debe ser un número entero de { $least } a { $most }
field-file = no se puede leer: { $why }
field-time = debe ser una hora como 2026-11-23T18:00:00Z: { $why }
field-wait = debe estar en segundos, como 10s, como máximo { $most }s
field-account-id = debe ser el id de una cuenta
field-order-id = debe ser un id `ord_…`
detail-parcel-reference = Este número no corresponde exactamente a uno de tus pedidos pagados. Revísalo o usa el id del pedido (`ord_…`).
field-product-id = debe ser un id `prd_…`
field-creator-id = debe ser un id `usr_…`
field-notification-id = debe ser el id de un aviso
field-picture-id = debe ser el id de una imagen
field-email = debe ser una dirección de correo de como máximo { $most } bytes
field-email-long = la dirección de correo es demasiado larga
field-language = debe ser en, de, fr o es
field-app-secret = debe ser el de la app
field-app-code-now = debe tener las seis cifras que la app muestra ahora. Si es así, puede que el reloj del dispositivo vaya mal.
field-app-code = debe tener las seis cifras que muestra la app
field-mailed-code = debe tener las seis cifras del correo
field-code-or-passkey = es obligatorio si falta `passkey`, y no puede ir junto con él
field-browser-keys = debe tener las del navegador
field-origin = debe ser el principio de una dirección, como https://cora.example, y no repetirse
field-rights-of-site = solo debe ser `buy` para una web
field-rights-of-helper = solo debe ser `fulfil` para un enlace de ayudante
field-rights-of-customers = no debe tener otro permiso junto a `customers`
field-rate-of-customers = debe omitirse con `customers`, que tiene el límite de una dirección IP
field-local-path = debe ser una ruta codificada de esta tienda, como /orders, de { $most } caracteres como máximo
field-ip-address = debe ser una sola dirección IPv4 o IPv6, sin puerto
field-site = debe ser un creador y una de sus webs
field-rights = debe tener al menos uno
field-currency = debe tener tres letras mayúsculas
field-same-currency = debe ser { $currency }, como el precio
field-price-order = no debe ser menor que price_min
field-amount-currency = no puede estar en { $currency }: Stripe no lo admite
field-amount-small = debe ser de al menos { $amount }, o 0: Stripe no cobra menos
field-amount-large = debe ser como máximo de { $amount }: Stripe no cobra más de una vez
field-amount-uneven = debe ser un múltiplo de { $amount }: Stripe no cobra fracciones menores
field-with-price = junto con el precio: { $why }
field-price-of-product = tiene un precio que no se puede cobrar: { $why }
field-tag = solo debe tener etiquetas de 1 a 64 caracteres, sin caracteres de control
field-pictures = debe ser una lista de ids de como máximo { $most } imágenes distintas
field-own-pictures = solo debe tener imágenes tuyas, subidas en el último día
field-stock-and-items = no se puede indicar junto con stock
field-stock-or-items = es obligatorio, salvo que se indique stock
field-item-product = debe ser un producto tuyo que no se haya retirado
field-item-currency = debe tener un precio en la moneda del drop
field-item-product-currency = debe tener un precio en { $currency }, porque un drop tiene una sola moneda
field-item-price-currency = debe ser { $currency }, porque un drop tiene una sola moneda
field-item-taken-down = ha sido retirado de la venta por el operador de la tienda
field-item-sku = ya pertenece a otro artículo del drop, de su acceso anticipado o de su drop principal
field-item-limit = debe ser igual en todos los artículos de un producto
field-methods-or-protection = es necesario, porque los métodos de pago distintos de la tarjeta eluden la protección; envía true para ofrecerlos, o false para aceptar solo tarjetas
field-variant-price = es necesario, porque las variantes tienen precios distintos; indica el precio de cada artículo u omite el del drop
field-item-picture = debe ser una de las imágenes del producto
field-items-full = son demasiados: un drop tiene como máximo { $most } artículos
field-skus-and-items = no se puede indicar junto con items
field-rates-with-item = tiene una tarifa que, con el precio de { $sku }, da un total que no se puede cobrar
field-unsold-only = no se puede indicar junto con items ni en una edición por tiempo limitado
detail-duplicate-unsold = Aún no se sabe qué quedará sin vender. Termina el drop y espera a que no haya unidades reservadas.
detail-duplicate-nothing = No queda ningún artículo de este drop que se pueda vender.
field-items = debe tener de 1 a { $most } variantes
field-variant = debe ser una variante del drop
field-variant-needed = debe ser una variante del drop, y es obligatorio si hay varias
field-ends-at = debe ser posterior al inicio y estar en el futuro
field-draw-needed = es obligatorio para un sorteo
field-draw-mode = necesita el modo draw
field-draw-at = debe ser posterior al inicio, y el sorteo anterior al fin
field-main-drop = debe ser el id de un drop
field-early-access = no se puede configurar así. Un drop tuyo puede tener un acceso anticipado, creado antes de que empiece su venta. Este necesita un código o una fecha de seguimiento, ningún sorteo y el mismo producto, límite y protección. Ambos drops son ediciones por tiempo limitado, o ninguno. Empieza antes de la venta principal y termina cuando esta empieza. Cambia el límite, la protección y el inicio en el drop principal; la protección no se puede cambiar una vez iniciado el acceso anticipado
field-draw-round = debe ser la de la ronda que decide
field-round = debe tener las 96 cifras hexadecimales de la ronda { $round }
field-limit-not-now = no se puede poner mientras el drop está a la venta
field-limit-least = debe ser al menos { $limit } mientras el drop está a la venta
field-later-day = debe ser posterior al día prometido
field-day = debe ser un día como 2027-03-14
field-day-far = está demasiado lejos en el futuro
field-percent = debe ser un porcentaje de 0 a 100, como 19
field-phone = debe ser un número de teléfono de 5 a 20 dígitos
field-country = debe ser un país de ISO 3166-1, como DE
field-destination = debe ser un país de ISO 3166-1, como DE, o ZZ para todos los demás
field-destinations = debe tener como máximo { $most } países y regiones
field-not-served = debe ser uno al que se envíe el drop
field-country-stays = debe seguir siendo { $country } una vez empezado el pago
field-territory-stays = es de { $territory }, y el país debe seguir siendo { $country } una vez iniciado el pago
field-territory-not-served = es de { $territory }, adonde el drop no se envía
field-access-code = no es el de este drop
field-statement = debe tratar de una compra tardía en este drop
field-payment-method = debe tener de 1 a { $most } caracteres de A-Z, a-z, 0-9, _ y -
field-refund-left = debe estar entre 1 y { $left }, el importe que aún no se ha reembolsado
field-units-left = debe estar entre 1 y { $left }; las unidades gratuitas solo se devuelven juntas
field-restock = solo es posible con un reembolso total, o con units
field-tracking-link = debe empezar por https:// o http://
field-other-account = debe ser otra cuenta
field-invitations = debe tener como máximo { $left } personas: un creador invita como máximo a { $most }

## La dirección de un webhook.

field-url-malformed = no es una URL válida
field-url-https = debe empezar por https://
field-url-user = no debe contener usuario ni contraseña
field-url-host = no indica el host en su forma habitual
field-url-private = no lleva a la internet pública

## Lo que un navegador ha creado para una llave de acceso.

field-passkey-malformed = no tiene la forma que envían los navegadores
field-passkey-type = se creó para otra cosa
field-passkey-challenge = responde a otra pregunta
field-passkey-origin = se creó en la página de otra web
field-passkey-site = pertenece a otra web
field-passkey-touch = se usó sin que nadie la confirmara
field-passkey-check = se usó sin comprobar el dedo, la cara o el PIN
field-passkey-algorithm = tiene una clave de un tipo desconocido
field-passkey-signature = tiene una firma incorrecta

## Contraseñas fáciles de adivinar, tal como las explica zxcvbn.

detail-password-easy = Es fácil de adivinar.
detail-password-rows = Las teclas seguidas son fáciles de adivinar.
detail-password-patterns = Los patrones cortos del teclado son fáciles de adivinar.
detail-password-repeats = Las repeticiones como «aaa» son fáciles de adivinar.
detail-password-long-repeats = Las repeticiones como «abcabcabc» son apenas más difíciles de adivinar que «abc».
detail-password-top-10 = Es una de las diez contraseñas más comunes.
detail-password-top-100 = Es una de las cien contraseñas más comunes.
detail-password-common = Es una contraseña muy común.
detail-password-similar = Se parece a una contraseña muy usada.
detail-password-sequences = Las secuencias como abc o 6543 son fáciles de adivinar.
detail-password-years = Los años recientes son fáciles de adivinar.
detail-password-word = Una sola palabra es fácil de adivinar.
detail-password-dates = Las fechas suelen ser fáciles de adivinar.
detail-password-names = Los nombres y apellidos por sí solos son fáciles de adivinar.
detail-password-common-names = Los nombres y apellidos comunes son fáciles de adivinar.

## Imágenes que no se pueden usar, tal como las explica node/workers/src/pictures.

detail-picture-unreadable = Esta imagen no se puede leer.
detail-picture-cut-off = El archivo está incompleto. Envíalo otra vez.
detail-picture-none = Esto no es una imagen en formato JPEG, PNG o WebP.
detail-picture-heic = Es una foto HEIC. Guárdala como JPEG, o elige «Más compatible» en los ajustes de la cámara.
detail-picture-format = Las imágenes en formato { $format } no se pueden usar. Guarda la tuya como JPEG, PNG o WebP.
detail-picture-pixels = La imagen tiene { $width } × { $height } píxeles. Puede tener como máximo 16.384 por lado y 65 millones en total.
detail-picture-too-many-pixels = La imagen tiene demasiados píxeles. Puede tener como máximo 16.384 por lado y 65 millones en total.
detail-picture-deep = La imagen tiene 16 bits por color, demasiado para su tamaño. Guárdala con 8.
detail-picture-later = Ahora no se pueden convertir imágenes. Inténtalo más tarde.
detail-picture-store = El almacén de imágenes no se puede usar ahora. Inténtalo más tarde.
detail-picture-disk = El disco de este servidor no se puede usar. Inténtalo más tarde.
detail-picture-lost = Este servidor no sabe dónde está la imagen.

## Readable links

field-link-ids = debe tener de 1 a { $most } identificadores de creadores, productos o drops, separados por comas
field-handle = debe tener de { $least } a { $most } letras, números y guiones
field-handle-spelling = solo puede tener letras, números y guiones, por ejemplo { $suggestion }
field-handle-not-allowed = solo se puede cambiar mientras tu tienda esté aprobada y sea pública
field-handle-taken = no está disponible o se parece demasiado a otro
field-handle-changes = debe ser uno de los { $most } que ya has tenido, porque no te quedan cambios

invitations-stopped = Demasiadas de tus invitaciones rebotaron o se marcaron como spam, por lo que no se enviarán más. Elimina las direcciones antiguas de tu lista y pide a la tienda que reanude tus invitaciones.
calendar-opens = Empieza la venta: { $product }
