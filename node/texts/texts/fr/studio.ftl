### Le studio : ce que voient les créateurs.

## Sur beaucoup de pages

# As in English
studio = Studio
studio-save = Enregistrer
studio-optional = facultatif
studio-size = Taille
studio-sold = Vendus
studio-revenue = Recettes
studio-figures = Chiffres de vente
studio-export = Exporter
studio-your-drops = Vos drops
studio-more = Voir plus
studio-older = Plus anciens
studio-refused = { $field } : { $why }.

## Heures dans le fuseau du créateur, comme mar. 15 juin 2027, 18:00 (Europe/Berlin, UTC+02:00)

studio-time = { $weekday } { $day } { $year }, { $time }
studio-time-in = { $time } ({ $place }, UTC{ $offset })
studio-zone = fuseau horaire : { $zone }
studio-opens-at = Ouverture : { $time }
studio-opened-at = Ouvert depuis le { $time }
studio-entries-close-at = Clôture des participations : { $time }
studio-ends-at = Fin : { $time }

## Vue d'ensemble

studio-hello = Bonjour, <bdi>{ $name }</bdi>
studio-second-lock = Votre boutique mérite un deuxième verrou. <a href="/settings/sign-in">En ajouter un</a>
studio-followers = Abonnés
studio-newest-drops = vos { $count } derniers drops
studio-sales-two-hours = Ventes des deux dernières heures
# As in English
studio-drops = Drops
studio-no-products = Créez d'abord un produit, puis programmez un drop.
studio-no-drops = Pas encore de drop. Choisissez un produit ci-dessous pour en programmer un.
studio-all-drops = Tous les drops
studio-sold-of =
    { $sold ->
        [one] { $sold } vendu sur { $stock }
       *[other] { $sold } vendus sur { $stock }
    }
studio-products = Produits
studio-more-products = Voir plus de produits
studio-schedule-product = Programmer un drop avec { $name }
studio-edit-page = Modifier votre page
studio-view-profile = Voir votre page publique

## Chiffres de vente d'un drop

studio-of-stock = sur { $count }
studio-in-checkout = En cours de paiement
studio-holds-paid = { $share } % des réservations sont payées
studio-refunded = remboursé : { $amount }
studio-waiting = En attente
studio-on-waiting-list = sur la liste d'attente
studio-sales-hour = Ventes de la dernière heure
studio-a-minute = { $count } par minute en ce moment
studio-size-sold = { $sold } sur { $stock }
studio-chart = Vendus en { $minutes } minutes : { $sold }, au plus { $most } en une minute

## La page d'un drop

studio-drop-view = Voir dans la boutique
studio-drop-entries = Participations : { $count }
studio-drop-reached = Annonce envoyée : { $what }
studio-drop-early = L'accès anticipé est un drop à part. Il continue même si vous annulez ou reprogrammez la vente ouverte à tous : <a href="/studio/drops/{ $drop }" dir="auto">{ $name }</a>
studio-drop-with-early = Les chiffres, commandes et colis incluent <a href="/studio/drops/{ $drop }">l'accès anticipé</a>. Il se termine à l'ouverture de la vente principale, même si vous la reprogrammez, et ses invendus arrivent alors ici. La limite vaut pour les deux parties. Annuler ce drop annule aussi l'accès anticipé et rembourse ses acheteurs. Chaque partie a ses propres frais de port et sa taxe.
studio-drop-of-main = Ceci est l'accès anticipé du <a href="/studio/drops/{ $drop }">drop principal</a>, qui regroupe toutes les commandes et tous les colis et fixe la limite, la protection et la fin. Les invendus y sont transférés à l'ouverture de sa vente, même si vous terminez ou annulez l'accès anticipé.
studio-devices =
    { $count ->
        [one] { $count } appareil
       *[other] { $count } appareils
    }
studio-mails =
    { $count ->
        [one] { $count } e-mail
       *[other] { $count } e-mails
    }
studio-hours =
    { $count ->
        [one] { $count } heure
       *[other] { $count } heures
    }
# As in English
studio-minutes =
    { $count ->
        [one] { $count } minute
       *[other] { $count } minutes
    }
studio-seconds =
    { $count ->
        [one] { $count } seconde
       *[other] { $count } secondes
    }
studio-drop-change = Modifier le drop
studio-drop-set-some-aside = Mettre des exemplaires de côté
studio-drop-aside =
    { $count ->
        [0] Ils ne sont pas vendus. Les acheteurs voient combien il y en a.
       *[other] Ils ne sont pas vendus. Les acheteurs voient combien il y en a : { $count } jusqu'ici.
    }
studio-drop-aside-quantity = Nombre à mettre de côté
studio-drop-set-aside = Mettre de côté
studio-drop-restock-quantity = Nombre à ajouter
studio-drop-restock = Ajouter au stock
studio-drop-rules = Modifier la limite, les délais ou la fin
studio-drop-limit-now = { $limit } actuellement ; elle ne peut qu'augmenter
studio-drop-hold-now = { $minutes } actuellement ; ne change que pour les nouvelles commandes
studio-drop-offer-now = { $time } actuellement ; les offres en cours gardent leur fin
studio-drop-new-end = Nouvelle fin
studio-drop-resume = Reprendre
studio-drop-pause = Mettre en pause
studio-drop-end = Terminer le drop
studio-drop-end-note = La vente s'arrête. Les commandes déjà passées restent valables.
studio-drop-end-submit = Terminer maintenant
studio-drop-reschedule = Reprogrammer
studio-drop-plan = Modifier le stock, la limite, les frais de port ou la taxe
studio-drop-plan-price = Le prix reste le même. Pour le changer, annulez le drop et programmez-en un autre.
studio-drop-cancel = Annuler le drop
studio-drop-cancel-note = La vente s'arrête, et <b>tous les acheteurs sont entièrement remboursés</b>. C'est définitif.
studio-drop-cancel-submit = Annuler le drop et rembourser tout le monde
studio-drop-delayed = Du retard ?
studio-drop-ships-by = Expédié d'ici au { $day }. Du retard ?
studio-drop-delay-note = Tous ceux qui attendent un colis seront prévenus, avec votre raison.
studio-drop-new-day = Nouvelle date
studio-drop-reason = Raison
studio-drop-delay = Prévenir les acheteurs
studio-drop-nothing-changed = Remplissez ce que vous voulez changer.
studio-drop-changed-since = Ce drop a été modifié entre-temps. Ouvrez-le de nouveau, puis refaites votre changement.
studio-drop-quantity = Quantité

## Acheteurs d'un drop

studio-buyers = Acheteurs
studio-buyers-none = Pas encore d'acheteur.
studio-buyers-find = Chercher une commande par son numéro
studio-buyers-not-found = Ce drop n'a pas de commande avec ce numéro.
studio-buyers-all = Tous les acheteurs
studio-buyers-table = Tableau des acheteurs
studio-buyers-order = Commande
studio-buyers-what = Quantité
studio-buyers-amount = Payé
studio-buyers-when = Date
studio-buyers-status = État
studio-order-disputed = Contestée
studio-refund = Rembourser
studio-refund-amount = Rembourser { $amount }
studio-refund-units = Exemplaires
studio-refund-all = Pour les { $count } : { $amount }
studio-refund-restock = Remettre en vente

## Colis

parcels = Colis
parcels-to-send = Colis à expédier
parcels-none = Rien à expédier.
parcels-recorded = Colis enregistrés : { $count }.
parcels-known = Déjà enregistrés : { $count }.
parcels-skipped = Encore sans transporteur : { $count }.
parcels-failed = Ces lignes ont été laissées de côté. Corrigez-les ci-dessous, puis importez de nouveau le tableau :
parcels-import = Importer les numéros de suivi
parcels-import-note = Remplissez le transporteur (carrier) et le numéro de suivi (tracking_number) dans le tableau exporté. Copiez ensuite ses lignes, avec la première, et collez-les ici, 2 000 au plus à la fois.
parcels-correction = Vérifiez d'abord les numéros : une correction s'ajoute comme un autre colis et ne remplace rien.
parcels-file = Ou choisissez le fichier
parcels-table = Tableau
parcels-import-submit = Importer
parcels-address-deleted = L'adresse a été supprimée
parcels-carrier = Transporteur
parcels-number = Numéro de suivi
parcels-link = Lien de suivi
parcels-ship = Marquer comme expédié
parcels-slips = Bons de livraison
parcels-slips-note = Choisissez « Imprimer » dans le menu de votre navigateur. Chaque bon a sa propre page.
parcels-slips-older = Bons plus anciens
parcels-slips-order = Commande <code>{ $order }</code>
parcels-the-carrier = Le transporteur
parcels-the-number = Le numéro de suivi
parcels-the-link = Le lien de suivi
parcels-the-table = Le tableau

## Un produit

studio-new-product = Nouveau produit
studio-edit-product = Modifier le produit
studio-product-name = Nom
# As in English
studio-product-description = Description
studio-product-price = Prix
studio-product-price-example = 49,50
studio-product-currency = Devise
studio-product-new-price = Un nouveau prix vaut pour les nouveaux drops. Ceux qui sont déjà programmés gardent le leur :
studio-product-tags = Mots-clés
studio-product-tags-note = séparés par des virgules
studio-product-tags-example = maison, verre
studio-product-image = Utiliser une image d'un autre site
studio-product-image-address = Son adresse
studio-product-save-new = Enregistrer et programmer un drop
studio-product-remove = Retirer de la boutique
studio-product-remove-note = Le produit disparaît de la boutique et de la recherche. Les commandes déjà passées restent valables. De ses images, il ne reste que la première, que les acheteurs voient dans leurs commandes.
studio-product-remove-drops = Ses drops continuent : ils ouvrent et se vendent. Annulez-les d'abord :
studio-product-changed-since = Ce produit a été modifié entre-temps. Ouvrez-le de nouveau, puis refaites votre changement.
studio-product-no-currency = Choisissez la devise du prix.
studio-the-name = Le nom
studio-the-description = La description
studio-the-price = Le prix
studio-each-tag = Un mot-clé
studio-the-image-address = L'adresse de l'image
studio-the-pictures = Le choix des images

## Images

studio-portrait = Photo de vous
studio-pictures = Images
studio-pictures-note = 8 au plus, la première représente le produit
studio-picture = Image { $number }
studio-picture-keep = Garder
studio-picture-missing = il ne contient pas d'image
studio-the-size-of-the-file = La taille du fichier

## La page du créateur

studio-profile = Votre page
studio-profile-note = Ce que les visiteurs lisent au-dessus de vos drops.
studio-profile-text = À propos de vous
studio-profile-links = Liens
studio-profile-links-note = 6 au plus, un par ligne
studio-profile-link-refused = Le lien { $link } { $why }.
studio-the-text = Le texte
studio-the-links = La liste des liens
studio-the-picture = L'image

## Vendre sur un autre site

studio-site = Votre propre site
studio-site-title = Vendre sur votre propre site
studio-site-note = Les visiteurs de votre site y voient votre drop et appuient sur « Acheter ». Ils paient ici.
studio-site-address = Adresse de votre site
studio-site-no-drops = Programmez d'abord un drop. Vous trouverez ensuite ici ce qu'il faut copier dans votre page.
studio-site-copy = Copiez ces lignes à l'endroit de votre page où le drop doit apparaître.
studio-site-example = Page d'exemple
studio-site-try = Pour essayer l'exemple sur votre ordinateur, ajoutez l'adresse <code>http://localhost:8000</code>, lancez <code>python3 -m http.server 8000</code> dans le dossier du fichier et ouvrez cette adresse.
studio-site-example-note = Cette page est à vous. Changez-la comme vous voulez : le drop est là où se trouve le script.
studio-site-buy = Acheter dans la boutique
studio-each-address = Une adresse

## Abonnés venus d'ailleurs

studio-bring-followers = Faire venir vos abonnés
studio-bring-note = Vous avez une liste de diffusion, ou des acheteurs dans une autre boutique ? Nous demandons à chacun, une seule fois et par e-mail, s'il veut vous suivre ici.
studio-bring-confirm = Confirmez d'abord votre propre adresse : les e-mails portent votre nom.
studio-bring-send-again = Renvoyer le lien
studio-bring-invited = E-mails en route : { $count }.
studio-bring-known = Déjà invités ou déjà abonnés : { $count }.
studio-bring-skipped = Désinscrits de votre liste : { $count }.
studio-bring-failed = Ces lignes ont été laissées de côté. Corrigez-les ci-dessous, puis renvoyez la liste :
studio-bring-answers = Réponses
studio-bring-asked = Invités
studio-bring-accepted = Vous suivent
studio-bring-declined = Ont refusé
studio-bring-how = Exportez la liste depuis l'autre service. Choisissez ensuite le fichier, ou copiez ses lignes, avec la première, et collez-les ici.
studio-bring-file = Choisissez le fichier
studio-table-words = Quels mots sont bien écrits ?
studio-bring-list = Liste
studio-bring-submit = Envoyer les invitations
studio-bring-unreadable = La liste est illisible : { $why }.
studio-the-list = La liste

## Webhooks

# As in English
studio-webhooks = Webhooks
studio-webhooks-note = Votre serveur est prévenu de chaque commande et de chaque changement d'un drop. Les envois sont signés, et répétés en cas d'échec. Un salon Discord n'est prévenu que des drops.
studio-webhooks-channel = Votre salon sera prévenu de votre prochain drop.
studio-webhooks-secret = Copiez ce secret maintenant. Il ne sera plus affiché.
studio-webhooks-signs = Il signe les envois à { $url }.
studio-webhooks-on = Actif
studio-webhooks-off = Inactif
studio-webhooks-off-because =
    { $why ->
        [gone] Inactif : l'adresse n'existe plus
        [failing] Inactif : les envois n'arrivaient pas
       *[other] Inactif : { $why }
    }
studio-webhooks-failing = en échec depuis le { $time }
studio-webhooks-enable = Activer
studio-webhooks-disable = Désactiver
studio-webhooks-rotate = Renouveler le secret
studio-webhooks-delete = Supprimer
studio-webhooks-pending = en attente
studio-webhooks-delivered = reçu
studio-webhooks-failed = échec
studio-webhooks-answer = code { $status } en { $duration } ms
studio-webhooks-no-answer = pas de réponse
studio-webhooks-resend = Renvoyer
studio-webhooks-resend-which = Renvoyer { $kind }
studio-webhooks-new = Nouvelle adresse
studio-webhooks-refused = Saisissez une adresse https accessible depuis Internet.
studio-webhooks-what = De quoi s'agit-il ?
studio-webhooks-server = Votre serveur
studio-webhooks-add = Ajouter l'adresse

## Programmer un drop

schedule-title = Programmer un drop
schedule-step-what = Produit
schedule-step-how-many = Quantité
schedule-step-when = Date
schedule-next = Suivant
schedule-back = Retour
schedule-no-products = Vous n'avez pas encore de produit.
schedule-create-product = Créer un produit
schedule-create-new-product = Créer un nouveau produit
schedule-which = Quel produit voulez-vous vendre ?
schedule-stock = Combien d'exemplaires ?
schedule-sizes = Ou par taille
schedule-sizes-note = avec le stock de chacune
schedule-limit = Limite par personne
schedule-limit-note = 0 : sans limite
schedule-hold = Temps pour payer, en minutes
schedule-hold-note = ensuite, ce qui n'est pas payé est remis en vente
schedule-offer = Durée d'une offre de la liste d'attente, en heures
schedule-offer-day = vide : un jour
schedule-offer-hold = vide : comme le temps pour payer
schedule-ships-to = Frais de port par pays
schedule-ships-to-note = vide : pas de colis
schedule-ships-to-example = FR 4,90, EU 14,90, other 24,90
schedule-ships-by = Date limite d'expédition
schedule-tax = Taxe incluse dans le prix, en %
schedule-tax-note = facultatif, pour les reçus
schedule-seller = Vendeur sur les reçus
schedule-seller-note = facultatif, après vos coordonnées de vendeur ou, à défaut, à la place de votre nom
schedule-early = Accès anticipé pour certains
schedule-early-units = Exemplaires en accès anticipé
schedule-early-units-note = une partie du stock, que certains peuvent acheter avant tous les autres
schedule-early-units-example = 10, ou S 4, M 6
schedule-code = Avec un code
schedule-code-note = 6 à 64 caractères, à donner à qui vous voulez
schedule-since = Ou pour ceux qui vous suivent depuis le
schedule-start = Quand le drop ouvre-t-il ?
schedule-start-now = Maintenant
schedule-start-now-note = le drop ouvre dès que vous appuyez sur le bouton
schedule-start-later = Plus tard
schedule-start-later-note = les abonnés sont prévenus et voient un compte à rebours
schedule-opens = Ouverture
schedule-early-opens = Ouverture de l'accès anticipé
schedule-early-opens-note = vide : tout de suite ; il se termine quand tous peuvent acheter, ou à la clôture des participations
schedule-mode = Comment les vendre ?
schedule-mode-first = Premier arrivé, premier servi
schedule-mode-first-note = jusqu'à épuisement
schedule-mode-draw = Tirage au sort
schedule-mode-draw-note = tous ceux qui participent à temps ont la même chance
schedule-entries-close = Clôture des participations
schedule-entries-close-note = seulement pour un tirage au sort, qui a lieu { $time } après
schedule-ends = Fin
schedule-ends-note = vide : jusqu'à épuisement
schedule-submit = Lancer le drop

## Ce que verront les acheteurs

schedule-preview = Aperçu
schedule-preview-by = par <bdi>{ $creator }</bdi>
schedule-preview-no-limit = Sans limite
schedule-preview-limit = { $limit } par personne
schedule-preview-hold = { $minutes } min pour payer
schedule-preview-early = { $count } pour l'accès anticipé

## Pourquoi la saisie est refusée. Certains textes suivent le nom d'un champ

schedule-name-stock = Nombre d'exemplaires
schedule-name-sizes = Tailles
schedule-name-offer = Durée d'une offre
schedule-name-early = Accès anticipé
schedule-name-postage = Frais de port
schedule-name-tax = Taxe
schedule-not-between = { $number } n'est pas entre { $least } et { $most }
schedule-is-past = { $time } est passé
schedule-before-opening = c'est avant l'ouverture
schedule-before-draw = c'est avant le tirage au sort
schedule-not-before-others = ce n'est pas avant les autres
schedule-no-stock = Indiquez combien il y a d'exemplaires.
schedule-stock-differs = Il y en a { $stock } en tout, mais { $sizes } par taille. Indiquez l'un des deux, ou le même nombre.
schedule-early-no-units = indiquez le nombre d'exemplaires, ou effacez le code et la date
schedule-early-for-whom = indiquez un code, ou la date depuis laquelle on vous suit
schedule-early-code-length = le code doit avoir de 6 à 64 caractères
schedule-early-no-size = il n'y a pas de taille « { $size } »
schedule-early-too-many = { $wanted }, c'est plus que le stock de { $stock }
schedule-early-not-a-part = donnez-lui une partie du stock, et gardez le reste pour les autres
schedule-no-start = Indiquez si le drop ouvre tout de suite ou plus tard.
schedule-no-time = Indiquez le jour et l'heure de l'ouverture.
schedule-now-and-time = Le drop ouvre tout de suite, mais il y a aussi une heure. Choisissez « Plus tard », ou effacez-la.
schedule-no-draw-time = Indiquez jusqu'à quand on peut participer au tirage au sort.
schedule-time-without-draw = Il y a une heure de clôture. Choisissez « Tirage au sort », ou effacez-la.
schedule-early-needs-later = L'accès anticipé précède l'ouverture. Choisissez « Plus tard ».

## Champs refusés par l'API : la raison suit

schedule-the-opening = L'ouverture
schedule-the-closing = La clôture des participations
schedule-the-code = Le code
schedule-the-followers-day = La date pour les abonnés
schedule-the-end = La fin
schedule-a-size = Une taille
schedule-the-limit = La limite par personne
schedule-the-hold = Le temps pour payer, en secondes,
schedule-the-offer = La durée d'une offre, en secondes,
schedule-the-postage = Le tarif des frais de port
schedule-the-day = La date d'expédition
schedule-the-tax = La taxe
schedule-the-seller = Le vendeur sur les reçus
studio-drop-the-size = La taille
studio-drop-how-many = Le nombre
studio-drop-the-new-day = La nouvelle date
studio-drop-the-reason = La raison
