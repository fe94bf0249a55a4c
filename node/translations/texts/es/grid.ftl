### La cabecera y la cuadrícula de un drop con varios artículos.

grid-count =
    { $count ->
        [one] { $count } artículo
       *[other] { $count } artículos
    }
grid-one-of-each = { $count } piezas, una de cada
grid-open-now = Ya abierto
grid-note-room = Sin prisas: elige tus favoritos desde { $time }.
grid-note-draw = Sin prisas: se decide por sorteo.
grid-about = Sobre el drop
grid-heading = En este drop
grid-filter = Filtrar por nombre
grid-no-match = Ningún artículo se llama así. Prueba con menos letras.
grid-select = Elegir
grid-selected = Elegido
grid-gone = Ya no disponibles
grid-only-one = Solo hay uno
grid-more = Más de este drop
grid-see-all = Ver los { $count } artículos
grid-step-favourites = Elige tus favoritos
grid-step-free = Participar es gratis y no te obliga a comprar.
grid-step-order = Sorteamos el orden
grid-step-choose = Elige lo que te guste
grid-step-leftovers = Lo que quede tras la sala de espera es para quien llegue primero.
grid-step-pay = Paga con calma
grid-good-to-know = Conviene saber
grid-next-drop = No te pierdas el próximo
grid-next-drop-note = Los seguidores se enteran de los nuevos drops.
grid-visit = Ver la página de <bdi>{ $creator }</bdi>
