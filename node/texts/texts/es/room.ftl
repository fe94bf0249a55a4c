### La sala de espera en la página de un drop y en el módulo insertado, y lo que se dice a los compradores sobre las cuotas.

## Antes del inicio

room-page-opens = La sala de espera abre: { $time }.
room-page-open = La sala de espera está abierta.
room-page-count = En espera: { $count }.
room-page-fair = Entra antes de que empiece el drop. El orden se mezcla, así que entrar pronto no da ventaja.
room-page-pick = Elige hasta { $count } artículos, primero tu favorito. Recibes el primero que siga disponible.
room-page-how = Quienes están en la sala de espera al inicio tienen su turno en un orden mezclado. Los demás van después.
room-page-join = Entrar en la sala de espera
room-page-join-note = Entrar es gratis. Solo pagas si llega tu turno y completas la compra.
room-page-change = Cambiar mi elección
room-page-change-note = Cambiar tu elección no afecta a tu puesto en el orden.
room-page-add = Añadir a mis opciones
room-page-choose = Elegir
room-page-choice = Opción { $number }
room-page-choices = Tus opciones: { $count } de { $most }
room-page-prefer = Poner como primera opción
room-page-too-many = Puedes elegir hasta { $count } artículos. Quita uno primero.
room-page-ready = Has iniciado sesión. Elige un artículo para entrar mientras la sala de espera esté abierta.
room-page-not-open = La sala de espera aún no está abierta.
room-page-closed = La sala de espera ha cerrado, así que no se ha cambiado nada.
room-page-entered = Estás en la sala de espera.
room-page-stay = No tienes que pulsar nada al inicio. Deja esta página abierta para ver tu resultado.
room-page-chosen = Tu elección: <bdi>{ $item }</bdi>
room-page-quantity = Cantidad: hasta { $count }
room-page-price-risen = El precio de <bdi>{ $item }</bdi> ha subido de { $before } a { $price }.
room-page-leave = Salir de la sala de espera
embed-room-join = Entrar en la sala de espera
embed-room-opens-in = La sala de espera abre en { $time }
embed-sale-in = La venta empieza en { $time }
embed-sale = La venta empieza el { $time }
embed-room-opens = La sala de espera abre: { $time }
embed-room-fair = El orden se mezcla, así que entrar pronto no da ventaja.

## El resultado. { $place } es un ordinal, como «14.º».

room-page-shuffled = La sala de espera fue primero, en un orden mezclado. <a href="/drops/{ $drop }/draw">Comprobar el orden</a>
room-page-offering = El drop ha empezado.
room-page-offering-note = Los artículos se están reservando en el orden mezclado. Tu resultado llega en un momento.
room-page-paused = Conservas tu puesto mientras el drop está en pausa.
room-page-ordered = Llegó tu turno y has hecho tu pedido.
room-page-lapsed = Llegó tu turno, pero esa reserva ha terminado.
room-page-waiting = Todavía no. Estás en la lista de espera.
room-page-place = Tu puesto tras la mezcla: { $place }. Unidades del drop: { $stock }.
room-page-place-for = Tu puesto entre quienes eligieron <bdi>{ $item }</bdi>: { $place }. Unidades: { $stock }.
room-page-some-unpaid = Lo que no se paga a tiempo pasa al siguiente. Te avisaremos si llega tu turno.
room-page-far = Es poco probable que llegue tu turno: tenías delante a muchas más personas que unidades sin pagar. Te avisaremos si llega.
room-page-all-sold = Todo lo que elegiste está vendido. Tu turno solo puede llegar si se devuelven o se añaden unidades.
room-page-out = Ya no estás en la lista de espera.
room-page-ended = El drop ha terminado. Ya no estás en espera.
room-page-cancelled = El drop se ha cancelado. Ya no estás en espera.
room-page-unavailable = Este drop se ha retirado. No se reparte nada a menos que se restablezca.

## Cuotas y pedidos sin pagar

share-page-reached = Los compradores de tu red o de tu dominio de correo ya tienen reservada su cuota de este drop sin pagar. En la lista de espera tendrás tu turno a medida que paguen, mientras queden unidades.
share-page-passed-over = Otros han pasado antes que tú, porque los compradores de tu red o de tu dominio de correo reservaron su cuota de este drop sin pagarla aún. Sigues en la lista de espera.
share-page-unpaid = Ver tus pedidos sin pagar
share-page-unconfirmed = Confirma ahora tu dirección de correo. Si no, puede que solo tengas { $minutes } min para pagar cuando llegue tu turno.
