### El estudio: lo que ven los creadores.

## En muchas páginas

studio-refused = { $field }: { $why }.

## Short times

clock-today = hoy
clock-date = { $weekday }, { $date }

## La página de un drop

studio-hours =
    { $count ->
        [one] { $count } hora
       *[other] { $count } horas
    }
studio-minutes =
    { $count ->
        [one] { $count } minuto
       *[other] { $count } minutos
    }
studio-seconds =
    { $count ->
        [one] { $count } segundo
       *[other] { $count } segundos
    }

## Imágenes

studio-picture-missing = no tiene ninguna imagen
studio-the-size-of-the-file = El tamaño del archivo

## La página del creador

studio-profile-text = Sobre ti
studio-profile-links = Enlaces
studio-profile-link-refused = El enlace { $link } { $why }.

## Vender en otra web

studio-site-buy = Comprar en la tienda

## Webhooks

studio-webhooks-secret = Copia esta clave secreta ahora. No se volverá a mostrar.
studio-webhooks-failing = falla desde el { $time }
studio-webhooks-enable = Activar
studio-webhooks-disable = Desactivar
studio-webhooks-rotate = Renovar clave
studio-webhooks-delete = Eliminar
studio-webhooks-pending = pendiente
studio-webhooks-delivered = entregado
studio-webhooks-failed = fallido
studio-webhooks-answer = estado { $status } en { $duration } ms
studio-webhooks-no-answer = sin respuesta
studio-webhooks-resend = Reenviar
studio-webhooks-resend-which = Reenviar { $kind }
studio-webhooks-new = Nueva dirección
studio-webhooks-server = Tu servidor
studio-webhooks-add = Añadir dirección

## Campos que la API rechaza: el motivo va detrás

schedule-the-opening = El inicio
schedule-the-end = El fin
studio-drop-the-size = La talla
studio-drop-how-many = La cantidad
