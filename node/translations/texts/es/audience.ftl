### Los anuncios a los seguidores, y las listas de seguidores y clientes.

## Anuncios

news-published = Novedad de { $creator }: { $product }
push-published = Nuevo drop: { $product }
planner-announce = Enviar un correo a mis seguidores al publicar
planner-announce-hint = Con la descripción y las fotos. Si el drop empieza más tarde, se les avisará del inicio de todos modos.

## Compartir el correo

follow-share = <bdi>{ $creator }</bdi> puede ver mi correo y enviarme novedades directamente
follow-share-hint = Es opcional. Puedes retirarlo en la lista de creadores a los que sigues.
mail-shares-email = Al confirmar, estos creadores también podrán ver tu correo y enviarte novedades directamente: { $creators }. Puedes retirarlo en la lista de creadores a los que sigues.
following-shares-note = Si compartes tu correo, ese creador puede descargarlo y enviarte novedades directamente. Si dejas de compartirlo, la tienda ya no lo facilita, pero no puede borrar las copias que ya tenga. Los vendedores siempre lo ven en tus pedidos.
following-shared = Compartes tu correo
following-unsubscribed = Te has dado de baja de sus correos
following-subscribe = Volver a recibir correos
following-share = Compartir mi correo
following-unshare = Dejar de compartir

## Seguidores y clientes en el estudio

audience-no-name = Sin nombre
detail-no-follower = Esta cuenta no te sigue.
followers-export-note = Pueden dejar de compartir su correo, así que exporta de nuevo antes de escribirles.
studio-nav-customers = Clientes
customers-note = Envía novedades solo a los marcados con «Acepta novedades».
customers-totals = Los totales incluyen envío e impuestos, menos los reembolsos.
customers-accepts = Acepta novedades
customers-closed = Cuenta cerrada
customers-orders =
    { $count ->
        [one] { $count } pedido
       *[other] { $count } pedidos
    }
customers-refunded = Reembolsados por completo: { $count }
customers-empty = Aún no hay clientes
customers-upgrading = La tienda se está actualizando. Después verás aquí a tus clientes.
