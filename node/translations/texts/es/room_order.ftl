### The page on which anybody can verify the order of a waiting room.

shuffle-title = Sala de espera de { $name }
shuffle-heading = Cómo funciona la sala de espera
shuffle-step-key = <b>Una clave secreta fija el orden de antemano.</b> Se publica su huella, así que cualquier cambio posterior se notaría.
shuffle-step-join = <b>Puedes entrar hasta que empiece el drop.</b> Llegar antes no da ninguna ventaja.
shuffle-step-order = <b>Los turnos se reparten al azar.</b> Todo el mundo tiene un turno antes de que nadie se lleve un segundo artículo. Quien se queda sin nada conserva su puesto en la lista de espera.
shuffle-step-publish = <b>Se publican la clave y la lista de participantes.</b> Cualquiera puede repetir el cálculo y obtener el mismo orden.
shuffle-check-here = Comprobar el orden
shuffle-limits = Lo que esta comprobación no demuestra
shuffle-limits-key = La comprobación muestra que el orden no se ha cambiado. Pero quien gestiona esta tienda podría leer la clave antes y usarla para favorecer a alguien. Solo un sorteo lo impide.
shuffle-limits-list = La lista no demuestra que cada participación sea de una persona distinta, ni explica por qué la tienda se ha saltado a alguien.
shuffle-key-hash = Esta es la huella de la clave. Guárdala antes de que empiece el drop para compararla después:
shuffle-own-program-use = Guarda <a href="{ $program }" download="draw.py">este programa</a> y la lista, y ejecuta <code>python3 draw.py { $drop }-waiting-room.json</code>. Muestra a todos los participantes en su orden. Cuando el drop haya terminado, añade el archivo del registro de ventas para comprobar también las ofertas.
shuffle-finds-key = La clave coincide con la huella que aparece en Detalles.
shuffle-finds-other-key = La clave no coincide con la huella publicada.
shuffle-finds-list = Participantes en la lista: { $count }.
shuffle-finds-other-list = La lista no coincide con su huella.
shuffle-finds-place = Tu puesto: { $place }.
shuffle-finds-place-for = Tu puesto para { $size }: { $place }.
shuffle-finds-other-place = Según la tienda: { $place }.
shuffle-finds-passed-over = Participantes que la tienda dice haberse saltado, y a quienes otros podían adelantar: { $count }.
shuffle-finds-you-passed-over = Estás entre ellos. Ocurre si tu red o tu dominio de correo ya tiene reservada su parte, si alcanzas un límite o si cambias o descartas algo de tu selección.
shuffle-finds-offers = El registro de ventas respeta el orden en todas las rondas: nadie se ha colado. Participantes que recibieron una oferta: { $count }.
shuffle-finds-offers-later = Las ofertas se podrán comparar con el orden cuando el drop haya terminado y se publique su registro de ventas.
shuffle-finds-overtaken = La línea { $count } del registro de ventas se salta a { $alias }, a quien le tocaba.
shuffle-finds-other-ledger = El registro de ventas no coincide con su huella.
shuffle-finds-right = Orden verificado
shuffle-finds-right-so-far = Clave y lista verificadas
shuffle-finds-nothing = No se han podido cargar los archivos. Inténtalo de nuevo en un momento.
shuffle-finds-no-https = Este navegador solo puede comprobar el orden a través de HTTPS.

detail-no-room-file = Este drop no existe o no tiene sala de espera.
detail-room-file-later = La clave y la lista de participantes se publican cuando empieza el drop.
