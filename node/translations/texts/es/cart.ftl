### A drop with many items: its grid, the view of one item, and the cart bar.

## Items in the grid and in their own view

item-price-from = desde { $price }
item-available = Disponible
item-stock =
    { $count ->
        [one] { $count } disponible
       *[other] { $count } disponibles
    }
item-in-other-cart = En otro carrito
item-reserved = Ya reservado
item-for-waitlist = Reservado para la lista de espera
item-sold = Vendido
item-no-pickup-time = Sin horas de recogida
item-unavailable = No disponible
item-not-found = Este artículo no está disponible en este drop.
item-add = Añadir
item-waitlist = Lista de espera
item-back = Todos los artículos de <bdi>{ $title }</bdi>

## The cart bar

cart-title = Tu carrito
cart-add = Añadir al carrito
cart-count =
    { $count ->
        [one] { $count } artículo
       *[other] { $count } artículos
    }
cart-checkout = Pagar
cart-view-order = Ver pedido
cart-paying = Pago en curso
cart-yours = Añadido
cart-reserved =
    { $count ->
        [one] { $count } reservado para ti
       *[other] { $count } reservados para ti
    }
cart-remove = Quitar
cart-confirm-remove = ¿Quitar { $item } del carrito? Puede pasar a otra persona.
cart-less = Uno menos
cart-more = Uno más
cart-your-email = Tu correo electrónico
cart-remind = Avísame
cart-empty = No hay nada reservado ni elegido.
cart-orders = En { $count } pedidos
cart-other-order = Ver tu otro pedido
cart-how = Tu carrito queda reservado { $minutes } min desde el primer artículo. Añadir más no alarga el plazo.
cart-shipping-grows = los artículos adicionales pueden aumentar el envío
cart-shipping-rates = { $first }. Cada artículo adicional: { $further }

## What came of a press

cart-ready = Has iniciado sesión. Mientras el drop esté a la venta, reservas un artículo con un toque.
cart-no-quantity = Indica una cantidad de 1 o más.
cart-has-already = De este artículo ya has reservado { $count }.
cart-lost-to-cart = Alguien se te ha adelantado y ha reservado { $item }. Puede quedar libre si no paga.
cart-lost-sold = { $item } se ha agotado.
cart-no-more = No quedan más unidades de { $item }. Las tuyas siguen reservadas.
cart-only-so-many = Ahora puedes llevarte como máximo { $count } de { $item }. Elige menos.
cart-back-again = { $item } no estaba disponible hace un momento. Inténtalo de nuevo.
cart-locked = Este pedido se está pagando, así que no se pueden cambiar sus artículos.
cart-new-while-paying = Tu otro pedido se está pagando, así que este artículo está en un carrito nuevo.
cart-new-after-expiry = Tu carrito anterior había caducado, así que este artículo está en uno nuevo.
cart-new = Este artículo no se pudo añadir a tu otro pedido y está en un carrito nuevo. Encontrarás ambos en tus pedidos.
cart-expired = Tu reserva ha caducado. Puedes volver a reservar los artículos mientras estén disponibles.
cart-ordered = Tu pedido está confirmado. Lo encontrarás en tus pedidos.
cart-changed = Tu carrito ha cambiado desde que se cargó esta página. Ya está actualizado.
cart-moved = Tu carrito está ahora abierto en otro navegador.
cart-emptied = Tu carrito ha cambiado desde que se cargó esta página. Ya no tienes reservado: { $items }.
cart-added-items = Se ha añadido: { $items }.
cart-removed-items = Se ha quitado: { $items }.
cart-failed = No hemos podido confirmarlo. Revisa esta página e inténtalo de nuevo.

## The embed

embed-from = desde { $price }
embed-reserved = Reservado
embed-all-items = Ver todos los artículos
embed-pickup = Recogida disponible
embed-pickup-only = Solo recogida
