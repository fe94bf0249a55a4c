### Ways to pay other than cards.

## Names

method-card = Tarjeta
method-paid-with = Pagado con

## The checkout

method-or-below = o paga abajo
method-needs-script = Para pagar hace falta JavaScript, porque tus datos de pago van directos a Stripe. Tu pedido sigue reservado hasta { $time }. Activa JavaScript y recarga esta página, o cancela el pedido.
method-waiting = Esperando a { $method }
method-needs-approval = Falta tu aprobación
method-continue = Continuar a { $method }
method-another-way = Pagar de otra forma
method-cancelling = Cancelando este pago
method-not-completed = Pago no completado
method-not-approved = El pago no se ha aprobado
method-not-offered = Este drop no ofrece esa forma de pago. No se te ha cobrado nada. Elige otra
method-out-of-range = Tu total es demasiado bajo o alto para esa forma de pago. No se te ha cobrado nada. Elige otra

## Payments that come too late

late-title = Tu pago ha llegado tarde
mail-refund-late = Tu pago llegó cuando tu reserva ya había terminado, así que el pedido no se ha realizado.
late-charge = Tu pago de { $amount } con { $method } llegó después de cancelarse, así que no cuenta para este pedido.
late-refunding = Se te devolverá todo el importe.
late-refunded = Se ha reembolsado todo el importe.
late-refund-without-sale = Este pago llegó demasiado tarde y no dio lugar a una compra, por lo que el pedido no aparece en tu estudio. El operador de la tienda puede gestionar el reembolso. Dale este identificador: { $id }
late-order-stands = Tu pedido está confirmado con tu otro pago.

## The page to which a bank sends the buyer back

return-pending = Comprobando tu pago
return-pending-lead = Aún no tenemos respuesta de { $method }.
return-check-again = Comprobar de nuevo
return-paid = Pago recibido
return-paid-lead = Gracias. Has pagado con { $method }.
return-not-paid-lead = No hemos recibido ningún pago de { $method }. Si aún llega, te lo devolveremos.
return-replaced = Este enlace es de un intento anterior
return-replaced-lead = Ese intento se canceló. Si aun así lo aprobaste, se te devolverá el dinero.
return-invalid = Este enlace de pago no es válido
return-unchanged = Abrirlo no ha cambiado nada. Tu pedido indica si está pagado.
return-other-browser = Para ver tu pedido, vuelve al navegador o a la aplicación donde lo hiciste, o inicia sesión aquí.

## The sandbox's pretend bank

bank-title = Banco de prueba
bank-request = ¿Pagar { $amount } con { $method }?
bank-note = En una tienda real, esto es tu banco o tu aplicación de pago. Aquí no se mueve dinero.
bank-approve = Aprobar
bank-give-up = Abandonar
bank-decided = Este pago ya no está pendiente.
bank-return = Volver a la tienda

## The planner

methods-title = Formas de pago
methods-choose = Elegir formas de pago
methods-besides-cards = Además de tarjetas
methods-refund-days = Reembolsos durante { $days } días
methods-steady-limit = El límite por cliente reconoce una tarjeta usada por varias cuentas, pero no las demás formas de pago.
methods-card-limit = Este drop solo acepta tarjetas, porque su límite también cuenta por tarjeta.
methods-despite-limit = Ofrecerlas pese al límite por tarjeta
methods-despite-limit-hint = Quien tenga varias direcciones de correo podrá comprar más que el límite.

## Errors of the API

field-method-type = debe ser uno de estos valores: { $names }
field-return-url = debe ser una URL http o https de { $most } bytes como máximo
field-checkout-url = debe ser una URL https, o una URL http de localhost, de { $most } bytes como máximo, sin nombre de usuario, contraseña ni el parámetro «order»
field-paid-sale = requiere un drop no listado con cantidades fijas, que abra de inmediato y no tenga límite, envío ni recogida
detail-no-return = Este enlace de pago no existe.
detail-no-redirect = El pedido no tiene ningún pago pendiente en un banco o en una aplicación de pago.
