### Productos, el planificador de drops y los valores predeterminados del estudio.

## The drop planner and editor

planner-title = Crear drop
planner-edit-title = Editar drop
planner-back = Volver al drop
planner-check-fields = No se guardó nada. Revisa los campos marcados.
planner-publish = Publicar drop
planner-publish-hint = Publica sus productos y avisa a tus seguidores
planner-save = Guardar
planner-edit-main = El límite, la protección y el final siguen al drop principal
planner-edit-early = Editar el acceso anticipado

planner-step-items = ¿Qué vendes?
planner-change-currency = Cambiar la moneda
planner-quantity = Cantidad
planner-early-part = Anticip.
planner-clear-row = Vacía una fila para quitarla.
script-planner-remove = Quitar { $count }
planner-limit = Límite por persona
planner-limit-raise = Durante la venta solo se puede subir.
demand-question = ¿Cuánta demanda esperas?
demand-steady = Constante
demand-rush = Puede agotarse en minutos
demand-draw = Mucha más gente que unidades
demand-kept = Dejarlo como está
demand-turns-first = Por orden de llegada.
demand-turns-room = Si empieza más tarde, los clientes se reúnen en una sala de espera y se les atiende en orden aleatorio.
demand-turns-draw = Un sorteo decide quién puede comprar.
demand-checks-protected = Para frenar la reventa, todos confirman su correo.
demand-checks-email = Los clientes confirman su correo, y el límite no se aplica por tarjeta.

planner-step-shipping = Envío e impuestos
planner-ships = ¿Lo envías?
planner-ships-yes = Sí, pedir una dirección
planner-ships-no = No: es digital, una entrada o se recoge
planner-rates = Tarifas de envío en { $currency }
planner-destination = País o estado
planner-rate = Tarifa
planner-rate-tax = IVA %
planner-add-rate = Añadir país o estado
planner-region-eu = Unión Europea
planner-region-other = Resto del mundo
planner-ships-by = Envío antes del (opcional)
planner-tax = Impuesto en % (opcional)
planner-tax-hint = Para recogidas, pedidos sin envío y destinos sin impuesto propio.
planner-saves-defaults = Tus próximos drops empezarán con estas tarifas. Puedes cambiarlas en los ajustes.

planner-step-schedule = ¿Cuándo está a la venta?
planner-start-now = Empezar ahora mismo
planner-starts = Empieza
planner-starts-hint = Déjalo vacío para empezar ya.
planner-ends = Termina
planner-ends-hint = Déjalo vacío para terminarlo tú.
planner-zone = Zona horaria
planner-zone-hint = Por ejemplo, Europe/Madrid

planner-options = Más opciones
planner-about = Unas palabras sobre el drop
planner-first = Por orden de llegada
planner-draws = Cierre de inscripciones
planner-draws-hint = El sorteo es { $time } después.
planner-access = Acceso anticipado para suscriptores
planner-access-add = Añadir acceso anticipado para suscriptores
planner-who = ¿Quién puede comprar?
planner-access-all = Todo el mundo
planner-access-early = Primero los suscriptores, luego todo el mundo
planner-access-early-hint = Eligen primero. Lo que quede sale a la venta al empezar el drop.
planner-access-only = Solo los suscriptores
planner-code = Código de acceso
planner-code-hint = Elige uno y envíalo a tus suscriptores.
planner-code-keep = Déjalo vacío para no cambiarlo.
planner-since = Seguidores desde el
planner-early-starts = Los suscriptores pueden comprar desde
planner-early-starts-hint = Déjalo vacío para empezar ya.
planner-hold = Tiempo para pagar (minutos)
planner-offer = La oferta de la lista de espera dura (horas)
planner-receipt-note = Nota pública en la página del drop y los recibos (opcional)
planner-checkout-url = Tu propia página de pago (URL)
planner-receipt-note-hint = Va tras tus datos de vendedor o, si no tienes, en lugar de tu nombre. Cualquiera puede leerla: pon la dirección de recogida en el mensaje tras el pago.

planner-summary-units = { $count ->
    [one] { $count } unidad
   *[other] { $count } unidades
}
planner-summary-limit = Máximo { $count } por persona
planner-summary-one-each = Una unidad de cada producto
planner-summary-protected = Los clientes confirman su correo
planner-summary-no-shipping = Sin envío
planner-summary-worldwide = Envío a todo el mundo
planner-summary-countries = { $count ->
    [one] Envío a { $count } país
   *[other] Envío a { $count } países
}
planner-summary-now = Empieza de inmediato
planner-summary-room = Sala de espera, en orden aleatorio
planner-summary-opens = Empieza: { $time }
planner-summary-draw = Cierre de inscripciones: { $time }
planner-summary-ends = Termina: { $time }
planner-summary-no-end = Sin fecha de fin
planner-summary-since = Los seguidores desde el { $day } no necesitan código
planner-summary-hold = { $time } para pagar

planner-error-range = Escribe un número entero de { $least } a { $most }.
planner-error-quantity = Escribe la cantidad.
planner-error-in-early-access = El acceso anticipado tiene { $count }, así que la cantidad no puede ser menor.
planner-error-no-limit = Con tanta demanda, escribe un límite de al menos 1.
planner-error-ships = Elige si envías este producto.
planner-error-no-rates = Añade al menos un país.
planner-error-country = Elige un país o un estado de la lista.
planner-error-country-twice = «{ $typed }», en la fila { $row }, es el mismo destino que «{ $other }», en la fila { $other_row }. Deja solo una de las dos.
planner-error-rate = Escribe una tarifa, 0 para envío gratis o «Sin envío».
planner-error-many-rates = Caben como máximo { $most } países, y la Unión Europea cuenta como 27. Usa «Resto del mundo» para los demás.
planner-error-past-day = Esta fecha ya pasó. Elige una posterior.
planner-error-past = Esta hora ya pasó. Elige una posterior.
planner-error-past-start = Esta hora ya pasó. Elige una posterior, o ninguna para empezar ahora.
planner-error-no-time = Escribe una fecha y una hora.
planner-error-now-and-time = Este drop iba a empezar ahora. Borra esta hora o vuelve a publicar para mantenerla.
planner-error-time-without-draw = Esta hora solo vale para un sorteo. Bórrala o elige «Mucha más gente que unidades».
planner-error-before-start = Elige una hora posterior al inicio.
planner-error-before-runners-up = Los ganadores tienen { $time } para pagar, y lo que no paguen solo pasa a otros hasta el final. Elige una hora posterior, o ninguna.
planner-error-early-needs-later = Los suscriptores compran primero, así que indica cuándo empieza para todo el mundo.
planner-error-early-too-late = Elige una hora anterior al inicio para todo el mundo.
planner-error-end-stays = La fecha de fin se puede mover, pero no quitar.
planner-error-zone = Escribe una zona horaria como Europe/Madrid o UTC.
planner-error-code = Usa de 6 a 64 caracteres.
planner-error-no-access = Escribe un código de acceso.
planner-error-sent-before = Este formulario ya se envió con otros datos. Revisa tus drops y publica de nuevo si quieres otro.
planner-undescribed = Tu drop está guardado, pero puede que una descripción nueva no. Revísala en la página del producto.
planner-error-changed = Este drop cambió mientras lo editabas. Guarda de nuevo para sustituir sus datos por estos.
planner-error-opened = No se guardó nada: este drop ya empezó, así que solo se pueden cambiar estas reglas.
planner-error-entrants = No se ha guardado nada: ya hay gente en la sala de espera. Mantén la sala, la protección, si hay o no límite y todos los artículos en su orden, cada uno con una cantidad. Puedes cambiar precios y fechas, y añadir existencias y artículos en la página del drop.

## Defaults

defaults-intro = Los drops nuevos parten de estas condiciones. Los existentes no cambian.
defaults-saved = Valores predeterminados guardados.
defaults-seller = Vendedor
defaults-sold-by = Los drops nuevos los vende <bdi>{ $name }</bdi>.
defaults-no-seller = Aún no has añadido tus datos de vendedor.
defaults-edit-seller = Editar datos de vendedor

## Errors of the API

field-draft-in-drop = no es posible, porque el producto ya tuvo un drop
field-one-currency = debe ser la misma en todas las tarifas de envío
field-defaults-currency = es necesario, porque las tarifas predeterminadas están en { $currency } y el producto no
detail-duplicate-early-access = Este es el acceso anticipado de { $drop }. Duplica ese drop.
detail-duplicate-currency = El producto tiene ahora otra moneda, así que el precio y las tarifas de envío no se pueden copiar. Crea un drop nuevo.

## A drop's price, timed editions and the message after payment

planner-edition = Vender todo lo que se pida hasta la fecha de fin
planner-edition-hint = Ningún artículo tendrá cantidad, así que vende las piezas limitadas en otro drop. El límite por persona es 10, salvo que escribas otro.
planner-message = Mensaje tras el pago
planner-message-label = Mensaje privado para clientes (opcional)
planner-message-hint = Como una dirección de recogida o un enlace de descarga. Un artículo gratis solo cuenta si está elegido o si todo el drop es gratis.
planner-message-product = Para quienes compren
planner-message-any = Cualquier artículo
planner-message-absent = Un artículo que no está en este drop
planner-message-early = Si está vacío, se muestra el mensaje del drop principal.
planner-message-change = Quienes ya compraron ven los cambios en su pedido, pero no reciben un aviso.
planner-error-edition-end = Una edición por tiempo limitado necesita una fecha de fin.
planner-error-edition-draw = Todos pueden comprar una edición por tiempo limitado, así que no tiene sorteo.
planner-error-ended = No se ha guardado nada: este drop ya ha terminado, así que solo se pueden cambiar su mensaje, sus tarifas y sus horas de recogida.
field-edition = necesita un fin y no admite sorteo ni umbral de pocas existencias. Para desactivarla, indica las variantes con sus cantidades
field-not-in-edition = debe omitirse, porque una edición por tiempo limitado no tiene cantidad
field-not-with-stock = no se puede combinar con una cantidad nueva
field-only-in-edition = solo sirve para una edición por tiempo limitado
field-price-currency = debe ser la moneda del drop, que es la de su producto al crearlo
field-price-in = debe ser { $currency }, porque la moneda de un drop no se puede cambiar
field-with-shipping = junto con una tarifa de envío: { $why }
field-cover-sku = debe ser uno de los artículos del drop
field-message-control = no debe tener caracteres de control, salvo saltos de línea y tabulaciones
detail-edition-no-quantity = Este drop es una edición por tiempo limitado, así que no tiene una cantidad que cambiar.
