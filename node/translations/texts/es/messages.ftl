### Lo que los creadores escriben a sus seguidores o compradores.

## Correos

message-mail-to-followers = { $creator } escribe a sus seguidores:
message-mail-to-buyers = { $creator } te escribe sobre tu pedido:
message-mail-reason-open-order = Recibes este correo porque esperas un pedido de { $creator }.
message-mail-reason-buyer = Recibes este correo porque has hecho un pedido a { $creator }.
message-mail-reason-test = Esto es una prueba. Solo la has recibido tú.
message-mail-subject-test = [Prueba] { $subject }
message-mail-subject-unsigned = Un mensaje de un vendedor

## Rechazos

problem-too_many_messages = Demasiados mensajes
message-not-found = Ese mensaje no existe.
message-field-drop = debe ser uno de tus drops
message-field-place = necesita una hora de recogida
message-field-control = no debe contener más caracteres de control que saltos de línea
message-test-needs-address = Confirma primero tu dirección de correo para que podamos enviarte una prueba.
message-limit-followers = Puedes escribir a tus seguidores { $most } veces en siete días. Este mensaje no se ha enviado.
message-limit-buyers = Puedes escribir a los mismos compradores { $most } veces en 24 horas. Este mensaje no se ha enviado.
message-limit-all = Puedes escribir { $most } mensajes en 24 horas, contando las pruebas y los detenidos. Este no se ha enviado.
message-complaints = Demasiadas personas han marcado tus mensajes como spam. Hasta que la tienda levante el bloqueo, solo puedes escribir a compradores que esperan un pedido.

## Los avisos

inbox-message = Mensaje de <bdi>{ $creator }</bdi>

## El estudio

message-write-followers = Escribir a los seguidores
message-write-buyers = Escribir a los compradores
message-to-followers = A tus seguidores
message-to-drop = A los compradores de <bdi>{ $product }</bdi>
message-to-pickup = A los compradores con esta hora de recogida: { $time }
message-to-place = A los compradores con esta recogida: <bdi>{ $place }</bdi>, { $time }
message-people =
    { $count ->
        [one] { $count } persona
       *[other] { $count } personas
    }
message-people-at-least = al menos { $count } personas
message-no-followers = Aún no tienes seguidores a los que escribir
message-no-buyers = Aquí no hay compradores a los que escribir
message-how-without-email = Lo verán aquí en sus avisos. Esta tienda no envía correos.
message-replies = Pueden responder a { $email }
message-no-replies = Para recibir respuestas, añade una dirección de correo a tus datos de vendedor.
message-left-followers =
    { $count ->
        [one] Por ahora puedes enviarles un mensaje más. El límite es de dos en siete días.
       *[other] Puedes enviarles { $count } mensajes en siete días.
    }
message-next-at = Has alcanzado el límite de mensajes. Podrás volver a escribirles: { $time }
message-buyers-at-limit = Nadie recibe más de seis mensajes tuyos en 24 horas. Compradores que no recibirían este: { $count }.
message-subject = Asunto
message-text = Tu mensaje
message-text-hint = Nosotros añadimos el saludo.
message-preview = Vista previa
message-test = Enviarme una prueba
message-tested = Hay una prueba en camino a { $email }. Nadie más la recibe.
message-send = Enviar a { $people }
message-delay = Tendrás dos minutos para detenerlo.
message-list = Tus mensajes
message-status-waiting = A punto de salir
message-status-sending = Enviándose
message-status-sent = Enviado
message-status-incomplete = No enviado a todos
message-status-stopped = Detenido
message-waiting = Sale en { $time }. Si lo detienes antes, nadie lo recibe.
message-stopped-in-time = Nadie lo ha recibido.
message-withdrawn = Se ha quitado de los avisos. Los correos y las notificaciones que ya habían salido no se pueden recuperar.
message-taken-down = Se ha detenido porque se retiró tu página o el drop.
message-reported = Se detuvo porque demasiadas personas marcaron tus mensajes como spam.
message-restored = La tienda se restauró desde una copia de seguridad, así que no sabemos quién lo recibió. No saldrán más correos.
message-outdated = La tienda no pudo enviarlo a todos en tres días, así que el resto no se envió.
message-emails =
    { $count ->
        [one] { $count } correo enviado
       *[other] { $count } correos enviados
    }
message-emails-failed = { $count } sin poder enviarse
message-emails-pending = { $count } en espera
message-left-out = { $count } sin incluir por un límite
message-emails-unknown = { $count } sin confirmar
message-stop = Detenerlo
message-remove = Quitarlo de los avisos
message-no-recall = Los correos y las notificaciones que ya han salido no se pueden recuperar.
message-edit = Editar una copia
