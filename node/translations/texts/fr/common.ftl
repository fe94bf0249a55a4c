### Textes de toutes les parties, et les mots de la boutique.
###
### Nous disons « vous », en phrases courtes et avec les mots de tous les jours. Avant « : ; ! ? » et dans les guillemets, il
### y a une espace insécable (U+00A0). Chaque chose a un nom, le même sur toutes les pages et dans tous les e-mails :
###
###   drop                    le drop, les drops
###   opens, opening          ouvrir ; l'ouverture
###   ends, end               se terminer ; la fin
###   schedule                programmer
###   on sale, live           en vente
###   paused, sold out        en pause ; épuisé
###   creator                 le créateur
###   hold, held for you      la réservation ; réservé pour vous
###   checkout                le paiement ; en cours de paiement
###   waiting list            la liste d'attente ; « C'est votre tour »
###   draw, enter, entry      le tirage au sort ; participer ; la participation
###   entries close           la clôture des participations ; les participations sont closes
###   drawn, place            « Si le sort vous désigne » ; le rang
###   beacon, list is fixed   la source de hasard ; la liste est figée
###   early access            l'accès anticipé
###   stock, stock ledger     le stock ; le registre du stock
###   unit, variant, size     l'exemplaire ; la variante ; la taille
###   order, receipt, refund  la commande ; le reçu ; le remboursement
###   tax, postage            la taxe ; les frais de port
###   parcel, send, ships by  le colis ; expédier ; expédié d'ici au
###   carrier, tracking no.   le transporteur ; le numéro de suivi
###   follow, follower        suivre ; l'abonné
###   inbox, alert            les actualités, « Actus » dans le menu ; l'alerte
###   sign in, up, out        se connecter ; créer un compte ; se déconnecter
###   passkey                 la clé d'accès
###   authenticator app       l'application d'authentification
###   second step             la deuxième étape
###   a link or code ends     n'est plus valable
###   studio                  le studio
###   node, request           le serveur ; la requête
###   webhook endpoint        l'adresse de webhook
###
### Un nom de produit ou de personne ne suit ni « de » ni « que », qui changent devant une voyelle, et rien ne s'accorde avec
### lui : « Commande expédiée : Lampe ».

language = Langue

time-short =
    { $day ->
        [1] { $weekday } 1er { $month }, { $time }
       *[other] { $weekday } { $day } { $month }, { $time }
    }
time-long =
    { $day ->
        [1] { $weekday } 1er { $month }, { $time }
       *[other] { $weekday } { $day } { $month }, { $time }
    }
time-day-short =
    { $day ->
        [1] 1er { $month }
       *[other] { $day } { $month }
    }
time-day =
    { $day ->
        [1] 1er { $month }
       *[other] { $day } { $month }
    }
time-date =
    { $day ->
        [1] 1er { $month } { $year }
       *[other] { $day } { $month } { $year }
    }
today-at = aujourd'hui, { $time }
tomorrow-at = demain, { $time }

# Between parts that may have commas of their own.
list-separator = { " ; " }

ago-now = à l'instant
ago-seconds = il y a { $count } s
ago-minutes = il y a { $count } min
ago-hours = il y a { $count } h
ago-yesterday = hier
days =
    { $count ->
        [one] { $count } jour
       *[other] { $count } jours
    }
ordinal =
    { NUMBER($number, type: "ordinal") ->
        [one] { $number }er
       *[other] { $number }e
    }

weekday-1 = lundi
weekday-2 = mardi
weekday-3 = mercredi
weekday-4 = jeudi
weekday-5 = vendredi
weekday-6 = samedi
weekday-7 = dimanche

weekday-short-1 = lun.
weekday-short-2 = mar.
weekday-short-3 = mer.
weekday-short-4 = jeu.
weekday-short-5 = ven.
weekday-short-6 = sam.
weekday-short-7 = dim.

month-1 = janvier
month-2 = février
month-3 = mars
month-4 = avril
month-5 = mai
month-6 = juin
month-7 = juillet
month-8 = août
month-9 = septembre
month-10 = octobre
month-11 = novembre
month-12 = décembre

month-short-1 = janv.
month-short-2 = févr.
month-short-3 = mars
month-short-4 = avr.
month-short-5 = mai
month-short-6 = juin
month-short-7 = juil.
month-short-8 = août
month-short-9 = sept.
month-short-10 = oct.
month-short-11 = nov.
month-short-12 = déc.

list-next-page = Page suivante
layout-details = Détails

studio-nav-overview = Aujourd'hui
# As in English
studio-nav-drops = Drops
studio-nav-products = Étagère
studio-nav-orders = Commandes
studio-nav-shop = Boutique
studio-nav-followers = Abonnés
studio-nav-payouts = Comment recevoir votre argent
studio-nav-defaults = Livraison et taxes
studio-nav-site = Site et apps
# As in English
studio-nav-webhooks = Webhooks
