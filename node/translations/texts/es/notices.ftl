### Abuse reports and withdrawal notices.

## Shared by both forms

notice-name = Nombre
notice-name-error = Escribe tu nombre, de hasta 100 caracteres.
notice-email = Correo electrónico
notice-email-error = Escribe una dirección de correo, como nombre@example.com.
notice-received = Fecha de recepción
notice-check-fields = Todavía no se ha enviado nada. Revisa los campos marcados.
notice-back-to-shop = Volver a la tienda

## Abuse reports

report-product = Denunciar este producto
report-creator = Denunciar a este creador
report-title = Denunciar contenido
report-lead = Avísanos si crees que un producto o un creador incumple la ley o las condiciones de la tienda.
report-url = URL de la página
report-url-error = Escribe la URL de la página, de hasta 500 caracteres.
report-category = Tipo de problema
report-category-choose = Elige una opción
report-category-error = Elige el tipo de problema.
report-category-intellectual-property = Falsificación, marca o derechos de autor
report-category-fraud = Estafa o suplantación de identidad
report-category-unsafe-product = Producto peligroso o prohibido
report-category-child-abuse = Material de abuso sexual infantil
report-category-other = Otro problema
report-explanation = Explicación
report-explanation-hint = Describe el problema y, si puedes, qué ley o derecho se infringe.
report-explanation-error = Explica el problema en texto sin formato, de hasta 3000 caracteres.
report-name-hint = El nombre y el correo son opcionales si denuncias material de abuso sexual infantil.
report-good-faith = Declaro de buena fe que esta denuncia es exacta y completa.
report-good-faith-error = Confirma esta declaración para enviar la denuncia.
report-submit = Enviar denuncia
report-privacy = Tu denuncia llega al operador de la tienda, no al creador. Si alguien está en peligro inmediato, llama a la policía.
report-received-title = Denuncia recibida
report-received-mail = Gracias. Te enviaremos una confirmación por correo y, tras la revisión, la decisión.
report-received-no-mail = Gracias. Guarda el número de denuncia por si quieres preguntar por la decisión.
report-number = Número de denuncia

## Mails to reporters

mail-report-received-subject = Hemos recibido tu denuncia
mail-report-received-text = Gracias por tu denuncia. El operador de la tienda la revisará y te enviaremos la decisión por correo.
mail-report-decided-subject = Decisión sobre tu denuncia
mail-report-taken-down = Hemos revisado tu denuncia y retirado el contenido por este motivo:
mail-report-dismissed = Hemos revisado tu denuncia y decidido no tomar medidas por este motivo:
mail-report-by-operator = Esta decisión la ha tomado el operador de la tienda. Una denuncia por sí sola nunca retira contenido.
mail-report-redress = Si no estás de acuerdo, contacta con la tienda en un plazo de seis meses e indica el número de denuncia. También puedes acudir a los tribunales o, en la UE, a un órgano certificado de resolución extrajudicial de litigios (artículo 21 del Reglamento de Servicios Digitales).
mail-report-subject-id = ID del contenido
mail-report-reason = Recibes este correo porque tu dirección figura en una denuncia enviada a esta tienda. Si no fuiste tú, puedes ignorarlo.

## Reports for operators

ops-report-reason-error = Escribe un motivo, de hasta 2000 caracteres.
ops-report-subject-error = Escribe el ID de un drop, producto o creador que exista.
ops-report-ground-error = Elige el fundamento de la retirada.

## Withdrawal

# The wording of this link and of the button is prescribed: Directive 2011/83/EU, article 11a; in Germany § 356a BGB.
withdrawal-link = Desistir del contrato aquí
withdrawal-confirm = Confirmar desistimiento
withdrawal-title = Desistir del contrato
withdrawal-lead = No necesitas iniciar sesión ni dar un motivo.
withdrawal-order = Número de pedido
withdrawal-order-hint = Está en la confirmación y en el recibo, y tiene la forma K7M2-9QXD.
withdrawal-order-error = Introduce el número de pedido de tu recibo, como K7M2-9QXD.
withdrawal-item = Artículo
withdrawal-statement-label = Declaración
withdrawal-statement = Por la presente comunico que desisto del contrato de este pedido.
withdrawal-mail-note = Enviamos el acuse de recibo al correo de la cuenta que hizo el pedido.
withdrawal-sent-title = Desistimiento enviado
withdrawal-sent-mail = Si este número corresponde a una compra, avisamos al vendedor y enviamos un acuse de recibo al correo de la cuenta del comprador. Si no te llega, revisa el número y el correo, y envía el formulario de nuevo.
withdrawal-sent-no-mail = Si este número corresponde a una compra, el vendedor ya ve tu desistimiento. Guarda o imprime esta página como comprobante.
withdrawal-sent-check = Revisa el número de pedido: aquí no podemos decirte si existe. La página de tu pedido muestra si el desistimiento ha llegado.
withdrawal-sent-again = Si ya habías desistido de los mismos artículos, cuenta el primer aviso y no se confirma de nuevo.
withdrawal-view-order = Ver pedido
withdrawal-view = Ver desistimiento
withdrawal-notice = Aviso de desistimiento
withdrawal-received-on = Desistimiento recibido el { $date }.
withdrawal-none = Este pedido no tiene ningún aviso de desistimiento.
withdrawal-revoke-lead = ¿No lo enviaste tú o quieres quedarte con el pedido? Puedes retirar el aviso hasta que el vendedor reembolse el pedido.
withdrawal-revoke = Retirar el desistimiento

## Mails about withdrawals

mail-withdrawal-subject = Hemos recibido tu desistimiento: { $product }
mail-withdrawal-text = Acusamos recibo del siguiente aviso de desistimiento. El vendedor se encarga del reembolso y de la posible devolución.
mail-withdrawal-not-you = Si no lo enviaste tú, abre el desistimiento y retíralo.
mail-withdrawal-reason = Recibes este correo porque un aviso de desistimiento se refiere a uno de tus pedidos.
mail-unmatched-subject = Tu desistimiento no corresponde a ningún pedido
mail-unmatched-text = Hemos recibido un aviso de desistimiento con tu correo, pero su número de pedido no corresponde a ninguna compra. No se ha avisado a ningún vendedor.
mail-unmatched-next = Para desistir, abre el pedido y elige «{ withdrawal-link }».
mail-unmatched-button = Ver tus pedidos
mail-unmatched-reason = Si no enviaste este aviso, puedes ignorar este correo. Tus pedidos no cambian.
mail-withdrawn-subject = Desistimiento de un pedido: { $product }
mail-withdrawn-text = Hemos recibido el siguiente aviso de desistimiento para una de tus ventas. El pedido está marcado, pero no se reembolsa automáticamente.
mail-withdrawn-next = Si el comprador tiene derecho de desistimiento, no envíes el pedido, u organiza su devolución, y reembólsalo. La normativa de la UE te da, en general, 14 días para el reembolso.
mail-withdrawn-next-items = Si el comprador tiene derecho de desistimiento, no incluyas estos artículos en el paquete, u organiza su devolución, y reembólsalos. El resto del pedido sigue en pie. La normativa de la UE te da, en general, 14 días para el reembolso.
mail-withdrawn-reason = Recibes este correo porque vendes en esta tienda.
mail-withdrawal-studio = Abrir el pedido
mail-revoked-subject = Se ha retirado un desistimiento: { $product }
mail-revoked-text = El comprador ha retirado el aviso de desistimiento y quiere quedarse con este pedido.

## Errors of the API

field-report-required = es obligatorio, salvo en denuncias de material de abuso sexual infantil
field-report-good-faith = debe ser true, para confirmar que la denuncia se hace de buena fe
field-report-subject = debe ser el id de un drop, producto o creador que exista
field-report-ground = es obligatorio para una retirada
field-report-takedown-only = solo se admite en una retirada
field-order-number = debe ser un número de pedido, como K7M2-9QXD, o un ID que empiece por `ord_`
detail-no-report = Esa denuncia no existe.
detail-report-quota = Hoy han llegado demasiadas denuncias desde tu red o tu correo. Inténtalo mañana o contacta directamente con la tienda.
detail-reports-full = Hay demasiadas denuncias pendientes de revisión. Inténtalo más tarde o contacta directamente con la tienda.
detail-report-taken-down = Esta denuncia dio lugar a una retirada y no se puede desestimar. Para deshacer la retirada, restaura el contenido.
detail-no-withdrawal = Este pedido no tiene ningún aviso de desistimiento.
detail-withdrawal-too-late = El desistimiento ya no se puede retirar: el pedido se está reembolsando o ha terminado.
