### Textos de todas las partes, y las palabras de la tienda.
###
### Decimos «tú», en frases cortas y con palabras de todos los días. Cada cosa tiene un nombre, el mismo en todas las páginas
### y en todos los correos:
###
###   drop                    el drop, los drops
###   opens, opening; ends    empieza, el inicio; termina, el fin
###   creator                 el creador
###   hold, held for you      la reserva; reservado para ti
###   waiting list, offer     la lista de espera: entrar, salir; el turno: «Es tu turno»
###   draw, enter, entry      el sorteo; participar; la participación
###   drawn, place, chance    «si te toca»; el puesto; las mismas posibilidades
###   early access            el acceso anticipado
###   sold out, on sale       agotado; a la venta
###   stock, stock ledger     las existencias; el registro de existencias
###   unit, variant, size     la unidad; la variante; la talla
###   set aside               apartar
###   order, receipt, refund  el pedido; el recibo; el reembolso, reembolsar
###   dispute                 reclamar
###   parcel, postage         el paquete; los gastos de envío
###   carrier, tracking no.   el transportista; el número de seguimiento
###   follow, follower        seguir; el seguidor
###   inbox, alert            los avisos; la notificación
###   sign in, up, out        iniciar sesión; crear una cuenta; cerrar sesión
###   has ended               de enlaces, códigos y reservas: ha caducado
###   passkey, key            la llave de acceso; la clave
###   authenticator app       la app de autenticación
###   second step             el segundo paso
###   studio, site, node      el estudio; la web; el servidor
###
### Los botones tienen un verbo en infinitivo y las menos palabras posibles: «Guardar dirección».

language = Idioma

time-short = { $weekday }, { $day } { $month }, { $time }
time-long = { $weekday }, { $day } de { $month }, { $time }
time-day-short = { $day } { $month }
time-day = { $day } de { $month }
time-date = { $day } de { $month } de { $year }
today-at = hoy, { $time }
tomorrow-at = mañana, { $time }

# Between parts that may have commas of their own.
list-separator = { "; " }

ago-now = ahora mismo
ago-seconds = hace { $count } s
ago-minutes = hace { $count } min
ago-hours = hace { $count } h
ago-yesterday = ayer
days =
    { $count ->
        [one] { $count } día
       *[other] { $count } días
    }
ordinal = { $number }.º

weekday-1 = lunes
weekday-2 = martes
weekday-3 = miércoles
weekday-4 = jueves
weekday-5 = viernes
weekday-6 = sábado
weekday-7 = domingo

weekday-short-1 = lun
weekday-short-2 = mar
weekday-short-3 = mié
weekday-short-4 = jue
weekday-short-5 = vie
weekday-short-6 = sáb
weekday-short-7 = dom

month-1 = enero
month-2 = febrero
month-3 = marzo
month-4 = abril
month-5 = mayo
month-6 = junio
month-7 = julio
month-8 = agosto
month-9 = septiembre
month-10 = octubre
month-11 = noviembre
month-12 = diciembre

month-short-1 = ene
month-short-2 = feb
month-short-3 = mar
month-short-4 = abr
month-short-5 = may
month-short-6 = jun
month-short-7 = jul
month-short-8 = ago
month-short-9 = sept
month-short-10 = oct
month-short-11 = nov
month-short-12 = dic

list-next-page = Página siguiente
layout-details = Detalles

studio-nav-overview = Hoy
# As in English
studio-nav-drops = Drops
studio-nav-products = Estante
studio-nav-orders = Pedidos
studio-nav-shop = Tienda
studio-nav-followers = Seguidores
studio-nav-payouts = Cómo cobras
studio-nav-defaults = Envío e impuestos
studio-nav-site = Sitio web y apps
# As in English
studio-nav-webhooks = Webhooks
