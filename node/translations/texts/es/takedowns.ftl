### Approval of sellers, and takedowns.

## Errors

problem-taken_down = Retirado
problem-seller_not_approved = Vendedor no aprobado
detail-seller-taken-down = El operador de la tienda ha suspendido tu cuenta de venta. Aún puedes terminar drops y reembolsar pedidos. Para lo demás, contacta con el operador.
detail-taken-down = El operador de la tienda lo ha retirado de la venta.
detail-not-approved = Podrás programar drops e invitar a seguidores cuando la tienda te apruebe como vendedor.
detail-cannot-apply = Esta cuenta no puede solicitar vender. Ponte en contacto con el operador de la tienda.
detail-already-approved = Este creador ya está aprobado. Para detener sus ventas, retíralo.
detail-applicant-renamed = El solicitante acaba de cambiar su nombre. Revisa la solicitud de nuevo.
detail-applicant-name-taken = Otro creador tiene este nombre o uno parecido. Rechaza la solicitud y pide otro nombre.
detail-no-application = Esta cuenta no ha solicitado vender.
detail-no-subject = No existe ese drop, producto o creador.
detail-no-takedown = No hay ninguna retirada con este ID.
detail-followers-private = En esta tienda, solo los creadores pueden ver quién los sigue.
detail-creators-and-operators = Solo el creador del drop y los operadores pueden hacerlo.
field-name-taken = se parece demasiado al nombre de otro creador
field-name-of-shop = se parece demasiado al nombre de la tienda

## Applying to sell

application-title = Empieza a vender
application-lead = Vende tus propios drops con esta cuenta. Conservas tus pedidos y los creadores a los que sigues.
application-reviewed = La tienda revisa a cada nuevo vendedor. Mientras tanto, puedes preparar productos.
application-name = Nombre de vendedor
application-name-hint = Los compradores verán este nombre. También será el nombre de tu cuenta.
application-the-name = El nombre
application-the-message = El mensaje
application-message = ¿Qué quieres vender?
application-message-hint = Los enlaces a tu web o a tus redes ayudan en la revisión.
application-send = Enviar solicitud
application-edit = Editar solicitud
application-pending = Tu solicitud de vendedor está en revisión
application-pending-text = Ya puedes preparar tus productos. Tras la aprobación serán visibles y podrás programar drops e invitar a seguidores.
application-approved = Ya puedes vender
application-approved-text = Tus productos ya son visibles. Puedes programar drops e invitar a seguidores.
application-declined = Tu solicitud de vendedor ha sido rechazada
application-declined-text = Puedes modificar tu solicitud y enviarla de nuevo. Puedes seguir comprando con esta cuenta.
application-reason = Mensaje del operador de la tienda:

## Takedowns, in the studio and by email

takedown-title =
    { $kind ->
        [drop] Tu drop de { $name } ha sido retirado
        [product] Tu producto { $name } ha sido retirado
       *[creator] Tu cuenta de vendedor { $name } ha sido suspendida
    }
takedown-what =
    { $kind ->
        [drop] El operador de la tienda ha ocultado este drop y ha detenido su venta hasta nuevo aviso.
        [product] El operador de la tienda ha ocultado este producto y ha detenido todos sus drops hasta nuevo aviso.
       *[creator] El operador de la tienda ha ocultado tu página y tus productos, y ha detenido todos tus drops hasta nuevo aviso. Puedes reembolsar pedidos, pero no enviarlos ni ver las direcciones de los compradores.
    }
takedown-ground-illegal = Motivo: el operador considera que el contenido es ilegal.
takedown-ground-terms = Motivo: el operador considera que infringe las condiciones de la tienda.
takedown-facts = La explicación del operador:
takedown-effect = Mientras tanto, los pedidos pendientes no se pueden pagar. Los pedidos pagados siguen siendo válidos salvo que se reembolsen.
takedown-object = Para reclamar, contacta con el operador de la tienda e indica la referencia de abajo. También puedes acudir a los tribunales o, en la UE, a un órgano certificado de resolución extrajudicial de litigios.
takedown-reference = Referencia
takedown-badge = Retirado
takedown-list-title = Retiradas
takedown-list-empty = No se ha retirado nada tuyo
takedown-paid-order = Este artículo se ha retirado de la venta. Tu pedido sigue siendo válido salvo que se reembolse. No vuelvas a pagarlo, te lo pida quien te lo pida. Si no llega, contacta con el operador de la tienda.
takedown-order = Este artículo no está a la venta en este momento, así que no se puede pagar el pedido.
mail-suspended-text = El operador de la tienda ha desactivado tu cuenta o te ha retirado el permiso para vender. Tu página y tus productos están ocultos, y tus drops, detenidos hasta nuevo aviso.
mail-restored-subject =
    { $kind ->
        [drop] Se ha anulado la retirada de tu drop de { $name }
        [product] Se ha anulado la retirada de tu producto { $name }
       *[creator] Se ha levantado la suspensión de tu cuenta de vendedor { $name }
    }
mail-restored-text = El operador de la tienda ha revocado la decisión. Comprueba el estado de tus drops en el estudio.
mail-seller-button = Abrir el estudio
mail-seller-reason = Recibes este correo por tu cuenta de vendedor.
