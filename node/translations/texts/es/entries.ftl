### Errors of waiting rooms, choices and shares per source.

problem-share_reached = Tu red o tu dominio de correo ya tiene su parte por ahora
problem-too_many_unpaid = Pedidos sin pagar en demasiados drops
problem-has_entrants = Ya hay gente en la sala de espera
detail-share-reached = Se acaban de reservar o comprar muchas unidades desde tu red o tu dominio de correo. Únete a la lista de espera o inténtalo más tarde.
detail-share-reached-line = Se acaban de reservar o comprar muchas unidades desde tu red o tu dominio de correo. Paga lo que tienes o inténtalo más tarde.
detail-share-remedy = Si tu servidor hace los pedidos de todos sus clientes, el drop debe tener "share_per_source": false, o tu dirección debe figurar en limits.share_exempt_networks.
detail-too-many-unpaid = Tienes pedidos sin pagar en otros { $limit } drops de este creador. Paga o cancela primero uno de ellos.
detail-has-entrants = Ya hay gente en la sala de espera, así que no puedes quitarla, quitar o reordenar artículos ni cambiar los controles de los compradores. Puedes cambiar horarios, precios y existencias, y añadir artículos al final.
detail-room-opens = La sala de espera abre el { $at }.
detail-room-closed = La sala de espera ha cerrado. Haz un pedido, o únete a la lista de espera.
detail-room-closed-leave = La sala de espera ha cerrado. Sal de la lista de espera, o cancela tu pedido.
detail-room-full = En una sala de espera caben como máximo { $most } personas.
detail-room-mailbox = Tu dirección de correo ya está en esta sala de espera: las variantes como nombre+etiqueta@ cuentan como la misma. Usa la cuenta con la que entraste, o sal primero de la sala con ella.
field-choices = debe indicar de 1 a { $most } artículos distintos del drop
field-choices-or-sku = no se puede indicar junto con sku
field-room-draw = no se puede combinar con un sorteo
field-room-edition = no se puede combinar con una edición por tiempo limitado
field-room-start = es obligatorio en un drop con sala de espera
