### La boutique : accueil, recherche, produits, créateurs, drops, connexion, et le cadre de toutes les pages.

## Le cadre de toutes les pages

shop-claim = Des drops limités, vérifiables par tous.
shop-more = Afficher plus
shop-your-turn = C'est votre tour.
layout-skip = Aller au contenu
layout-search-shop = Rechercher dans la boutique
layout-search = Rechercher
layout-main = Menu principal
# As in English
layout-studio = Studio
layout-dashboard = Tableau de bord
layout-following = Suivis
layout-inbox = Actus
layout-unread = (non lues)
layout-orders = Mes commandes
layout-account = Votre compte : { $name }
layout-settings = Réglages
layout-confirm-address = Confirmez votre adresse e-mail
layout-sign-in = Se connecter
layout-sign-out = Se déconnecter
# As in English
layout-contact = Contact
# As in English
layout-api = API
layout-served-by = Réponse du serveur { $node } · entrée { $entry }
# For screen readers, ten minutes before a drop opens.
layout-opens-in = Ouverture dans { $minutes } min
layout-copied = Copié.
layout-too-long = Trop long : { $most } caractères au plus.
layout-reconnecting = Reconnexion…
layout-retrying = Nous réessayons. Gardez cette page ouverte.
dialog-close = Fermer
error-try-again = Réessayer
error-to-shop = Continuer mes achats
error-other-account = Vous avez commandé avec une autre adresse e-mail ? Connectez-vous avec celle-ci
error-reload = Rechargez cette page pour renvoyer le formulaire.
error-resend = Votre saisie est conservée. Réessayer ne crée jamais de commande ni de débit en double.
error-cluster-status = Dans un terminal, <code data-copy>livedropctl status</code> interroge tous les serveurs.
error-request-id = Si vous nous contactez, indiquez cet identifiant : <code data-copy>{ $id }</code>

## Accueil

home-title = Drops limités
home-nothing = Rien n'est en vente pour le moment
home-nothing-yet = Les drops apparaissent ici dès qu'un créateur en programme un.
home-start-selling = Commencer à vendre

## Recherche

search-all = Tous les produits
search-heading = Recherche
search-what = Que cherchez-vous ?
search-submit = Rechercher
search-order = Tri
search-best = Les plus pertinents
search-newest = Les plus récents
search-opens-first = Date d'ouverture
search-cheap-first = Prix croissant
search-dear-first = Prix décroissant
search-status = Disponibilité
search-kind = Catégorie
search-creator = Créateur
search-currency = Devise
search-price = Prix
search-live = En vente
search-upcoming = Bientôt disponible
search-none-left = Plus disponible
search-over = plus de { $price }
search-results =
    { $count ->
        [one] { $count } résultat
       *[other] { $count } résultats
    }
search-none = Aucun résultat
search-none-for = Aucun résultat pour « <bdi>{ $query }</bdi> »
search-ignored =
    { $count ->
        [one] Rien ne correspond à « <bdi>{ $words }</bdi> ». Nous avons cherché sans ce mot.
       *[other] Rien ne correspond à « <bdi>{ $words }</bdi> ». Nous avons cherché sans ces mots.
    }
search-drops = Drops portant ce titre
search-advice = Essayez avec moins de mots, ou retirez un filtre. <a href="/search">Voir tous les produits</a>

## Produits et créateurs

product-title = { $name } par { $creator }
product-retired = N'est plus en vente
product-no-drop = Pas encore de drop programmé
# A product that could not be loaded.
product-unknown = Un drop
creator-followers =
    { $count ->
        [one] { $count } abonné
       *[other] { $count } abonnés
    }
# As in English
creator-drops = Drops
creator-more = Autres drops par <bdi>{ $creator }</bdi>
# After "by": the account was closed.
creator-former = un ancien créateur
creator-follow = Suivre
creator-open-studio = Ouvrir le studio

## Où en est un drop

drop-live-now = En vente
drop-ends-in = fin dans { $time }
# { $time } counts down, as "04:12", or is "4 days".
drop-opens-in = Ouverture dans { $time }
drop-paused = En pause
drop-paused-note = Ce drop est en pause. Ce que vous êtes en train de payer reste réservé.
drop-sold-out = Épuisé
drop-all-in-carts = Tout est dans des paniers
drop-held-by-others =
    { $count ->
        [one] { $count } en cours de paiement peut se libérer
       *[other] { $count } en cours de paiement peuvent se libérer
    }
drop-ended = Terminé
drop-cancelled = Annulé
drop-refunded = toutes les commandes ont été remboursées
drop-left = Encore { $count }
drop-draw = Tirage au sort
# { $time } is as "today, 18:00" or "Fri 5 Mar, 18:00" here and below.
drop-enter-by = Clôture : { $time }
drop-entries-closed = Participations closes
drop-draw-at = Tirage au sort : { $time }
stock-entries =
    { $entries ->
        [one] <strong>{ $entries }</strong> participation · { $stock } en vente
       *[other] <strong>{ $entries }</strong> participations · { $stock } en vente
    }
stock-left = En stock : <strong>{ $count }</strong> sur { $stock }
stock-sold =
    { $count ->
        [one] <strong>{ $count }</strong> vendu sur { $stock }
       *[other] <strong>{ $count }</strong> vendus sur { $stock }
    }
stock-total = <strong>{ $count }</strong> au total
stock-up-to = Jusqu’à { $count }
stock-no-limit = Illimité

## Acheter

drop-choose = Choisissez une variante
drop-how-many = Quantité
drop-reserve = Réserver
drop-limit = Au plus { $limit } par personne
drop-minutes = { $minutes } min pour payer
drop-held-until = Date limite : { $time }.
drop-held-for = Il reste { $time } pour payer
drop-checkout = Passer au paiement
drop-open-in-studio = Ouvrir dans le studio
drop-wrong-code = Ce n'est pas le code de ce drop.
drop-why = Pourquoi ?
drop-send-link = Renvoyer le lien

## La liste d'attente

drop-wait = Rejoindre la liste d'attente
drop-wait-order = Ce qui se libère est proposé dans l'ordre d'arrivée.
drop-wait-most = Vous pouvez attendre jusqu’à { $count } unités.
drop-waiting = Vous êtes sur la liste d'attente.
drop-waiting-as = Votre rang sur la liste d'attente : { $place }.
drop-at-your-turn = Quand ce sera votre tour, nous réserverons vos exemplaires et vous préviendrons.
drop-leave = Quitter la liste d'attente

## Les tirages au sort, sur la page d'un drop

drop-enter = Participer au tirage
drop-pay-if-drawn = La participation est gratuite. Vous ne payez { $price } que si vous gagnez.
drop-entered = Vous participez.
drop-if-drawn = Si le sort vous désigne, nous réserverons vos exemplaires et vous préviendrons.
drop-leave-draw = Ne plus participer
drop-draw-over = Le tirage au sort a eu lieu.
drop-see-place = Voir votre résultat
drop-draw-open = Clôture des participations : { $time }. Tous ont la même chance. <a href="/drops/{ $drop }/draw">Comment marche le tirage</a>
drop-draw-closed = Tirage au sort : { $time }. <a href="/drops/{ $drop }/draw">Comment marche le tirage</a>
drop-drawn = Tirage au sort : { $time }. <a href="/drops/{ $drop }/draw">Vérifier le tirage</a>
drop-draw-failed = Le tirage au sort n'a pas eu lieu. <a href="/drops/{ $drop }/draw">Voir pourquoi</a>

## Avant l'ouverture, et qui peut acheter

drop-tells-by-mail = Nous vous préviendrons par e-mail à l'ouverture.
drop-tells-in-inbox = Nous vous préviendrons dans vos actualités à l'ouverture.
drop-tells-by-push = À l'ouverture, nous vous préviendrons <span data-alerts="on" hidden>sur cet appareil et </span>dans vos actualités.
drop-tells-by-push-and-mail = À l'ouverture, nous vous préviendrons <span data-alerts="on" hidden>sur cet appareil et </span>par e-mail.
drop-will-follow = Vous suivrez <bdi>{ $creator }</bdi>.
drop-unfollow = Ne plus suivre <bdi>{ $creator }</bdi>
drop-calendar = Ajouter au calendrier
drop-code = Code d'accès
drop-unlock = Accéder au drop
drop-only-for =
    { $who ->
        [code] Seulement pour ceux qui ont un code.
        [followers] Seulement pour ceux qui suivent <bdi>{ $creator }</bdi> depuis le { $since }.
       *[both] Seulement pour ceux qui ont un code, ou qui suivent <bdi>{ $creator }</bdi> depuis le { $since }.
    }
drop-to-main = Voir la vente principale
drop-entrants-first = Dans <a href="/drops/{ $drop }">la vente principale</a>, les personnes de la salle d’attente ou du tirage passent avant cette liste. Choisissez-y les mêmes articles.
drop-early-access =
    { $who ->
        [code] <a href="/drops/{ $drop }">L'accès anticipé</a> est ouvert à ceux qui ont un code.
        [followers] <a href="/drops/{ $drop }">L'accès anticipé</a> est ouvert à ceux qui suivent <bdi>{ $creator }</bdi> depuis le { $since }.
       *[both] <a href="/drops/{ $drop }">L'accès anticipé</a> est ouvert à ceux qui ont un code, ou qui suivent <bdi>{ $creator }</bdi> depuis le { $since }.
    }
alerts-on-this-device = Activer les notifications push
alerts-blocked = Votre navigateur bloque les notifications de cette boutique. Vous pouvez les autoriser dans ses paramètres.
# As the phone calls it.
alerts-iphone = Sur un iPhone, touchez Partager, puis <b>Sur l'écran d'accueil</b>, et ouvrez la boutique depuis cet écran.

## Ce qu'un drop promet

drop-made-by = Créé par
drop-quantity = Quantité
drop-quantity-no-limit = { $count }, sans limite par personne
drop-quantity-limit = { $count }, { $limit } maximum par personne
drop-set-aside =
    { $count ->
        [one] { $count } autre mis de côté par <bdi>{ $creator }</bdi>
       *[other] { $count } autres mis de côté par <bdi>{ $creator }</bdi>
    }
drop-opens = Ouverture
drop-opened = Ouvert le
drop-ends = Fin
drop-postage = Frais de port
drop-ships-by = Expédié d'ici au
drop-ships-later = { $day }, plus tard que promis : { $reason }
drop-how = Déroulement
drop-how-first = Premier arrivé, premier servi.
drop-how-draw = Tous les inscrits ont les mêmes chances. Les gagnants achètent en premier. Si l'un d'eux ne paie pas, sa place revient à la personne suivante.
drop-how-held = Vos articles restent réservés le temps de régler votre commande.
# The next ones stand side by side in one line, below the buttons.
terms-postage = plus { $price } de frais de port ({ $places })
terms-postage-from = plus { $price } de frais de port ({ $places }), tarif supérieur pour les autres pays
terms-free-postage = port gratuit ({ $places })
terms-free-postage-from = port gratuit ({ $places }), payant pour les autres pays
terms-ships-by = expédié d'ici au { $day }
terms-tax = taxe incluse
terms-tax-rate = taxe de { $rate } % incluse
# These stand among the names of countries.
terms-eu = UE
terms-rest-of-eu = reste de l'UE
terms-all-countries = tous les pays
terms-other-countries = tous les autres pays

## Ce que disent les lecteurs d'écran quand une page change

live-open = En vente maintenant.
live-enter = Vous pouvez participer au tirage au sort.
live-entries-closed = Les participations sont closes.
live-drawn = Le tirage au sort a eu lieu.
live-sold-out = Épuisé.
live-all-in-carts = Tout est dans des paniers. Vous pouvez rejoindre la liste d'attente.
live-paused = Le drop est en pause.
live-ended = Le drop est terminé.
live-few-left =
    { $count ->
        [one] Il n'en reste que { $count }.
       *[other] Il en reste { $count } au plus.
    }
live-order-sent = Votre commande a été expédiée.
live-order-paid = Paiement reçu.
live-order-declined = Le paiement a échoué. Vous pouvez réessayer.
live-order-failed = Le paiement a échoué.
live-order-expired = Le temps est écoulé.
live-order-refunded = Remboursé.

## La page d'un tirage au sort

draw-title = Le tirage au sort : { $name }
draw-heading = Comment marche le tirage au sort
draw-entries =
    { $entries ->
        [one] { $entries } participation · { $stock } en vente
       *[other] { $entries } participations · { $stock } en vente
    }
draw-failed =
    { $reason ->
        [late] Rien n'a été tiré au sort. Le nombre a été publié avant que la liste soit figée : le tirage n'aurait pas été équitable.
        [no_beacon] Rien n'a été tiré au sort. Le nombre n'a pas été publié dans les 24 heures.
       *[ended] Rien n'a été tiré au sort. Le drop s'est terminé avant.
    }
draw-step-enter = <b>Clôture des participations : { $time }.</b> Chaque compte participe une fois, et tous ont la même chance.
draw-known = Adresses confirmées : { $verified }. Déjà clients ici : { $returning }.
draw-left-out = Participations retirées ou comptes désactivés : { $count }.
draw-step-list = <b>La liste des participations est figée.</b> Son empreinte est publiée, et toute modification ultérieure se verrait.
draw-step-list-mailed = <b>La liste des participations est figée.</b> Son empreinte est publiée, et toute modification ultérieure se verrait. Nous l'envoyons aussi aux participants dont l'adresse e-mail est confirmée.
draw-step-number = <b>Publication d'un nombre : { $time }.</b>
draw-beacon-drand = Il provient de <a href="https://drand.love">drand</a>, un réseau public. Personne ne peut le prévoir, pas même cette boutique.
draw-beacon-demo = Cette démo utilise ses propres nombres, qui sont prévisibles. Les vrais tirages utilisent une source publique.
draw-beacon-other = Il provient d'une source choisie par cette boutique. Demandez-lui qui la gère.
draw-step-order = <b>La liste et le nombre donnent l'ordre.</b> Tous ceux qui le calculent obtiennent le même.
draw-own-entry = Votre participation
draw-alias = Dans la liste, vous vous appelez <code data-copy tabindex="0">{ $alias }</code>. Personne d'autre ne le sait, à part cette boutique.
draw-proof-use = Ce reçu signé prouve votre participation. Gardez-le au cas où elle manquerait dans la liste :
draw-check-here = Vérifier le tirage
draw-get-list = Télécharger la liste
draw-progress = Progression
draw-own-program = Vérifier avec votre propre programme
draw-own-program-use = Enregistrez <a href="{ $program }" download="draw.py">ce programme</a> et la liste, puis lancez <code>python3 draw.py { $drop }-draw.json</code>. Il affiche tous les participants dans leur ordre. Une fois le drop terminé, enregistrez de nouveau la liste et ajoutez le fichier du registre des ventes pour vérifier aussi les offres.
draw-limits = Ce qu'aucun tirage ne peut prouver
draw-limits-text = Aucune liste ne prouve que ses participations viennent de personnes différentes. Une boutique pourrait aussi arrêter un tirage qui ne lui plaît pas, mais tout le monde le verrait.
# What the check on the page finds. It fills in what stands in braces.
draw-finds-list = Participations dans la liste : { $count }. Elle correspond à l'empreinte publiée, à comparer avec votre e-mail sous Détails.
draw-finds-other-list = La liste ne correspond pas à l'empreinte publiée. Son empreinte est { $root }.
draw-finds-no-entry = Votre participation n'y est pas. Gardez-en la preuve.
draw-finds-no-number = Le nombre n'est pas encore publié.
draw-finds-number = Le nombre aléatoire est authentique. drand l'a publié le { $time }, après la clôture des participations.
draw-finds-early-number = drand a publié le nombre aléatoire le { $time }, avant la clôture des participations.
draw-finds-demo-number = Le nombre aléatoire provient de la source de cette démo, qui est prévisible.
draw-finds-own-number = Le nombre aléatoire provient de la source choisie par cette boutique. Demandez-lui qui la gère.
draw-finds-other-number = Le nombre aléatoire n'est pas celui qui était annoncé.
draw-finds-place = Votre rang : { $place }.
draw-finds-place-for = Votre rang pour { $size } : { $place }.
draw-finds-other-place = Selon la boutique : { $place }.
draw-finds-no-offers = Les offres peuvent être comparées à l'ordre une fois le drop terminé, sauf pour les anciens tirages.
draw-finds-right = Tirage vérifié
draw-finds-wrong = Quelque chose ne va pas. Gardez la liste et contactez la boutique.
draw-finds-nothing = La liste ne s'est pas chargée. Réessayez dans un instant.
draw-finds-no-https = Ce navigateur ne vérifie les tirages que sur les pages en https.

## Où est allé chaque exemplaire : /drops/…/ledger

ledger-title = Registre des ventes : { $name }
ledger-heading = Registre des ventes
ledger-sum = En vente : { $stock } · vendus : { $sold }
ledger-sum-set-aside = En vente : { $stock } · mis de côté : { $aside } · vendus : { $sold }
ledger-moved = Exemplaires transférés au <a href="/drops/{ $drop }">drop principal</a> : { $count }. Le fichier les indique comme mis de côté.
ledger-from-early = Les invendus de <a href="/drops/{ $drop }/ledger">l'accès anticipé</a> sont transférés à ce drop. Le fichier les indique comme réassort.
ledger-sold =
    { $count ->
        [one] { $count } vendu sur { $stock }
       *[other] { $count } vendus sur { $stock }
    }
ledger-none = À l'époque de ce drop, la boutique ne notait pas encore chaque étape.
ledger-later = À la fin du drop, la boutique publiera la liste de toutes les étapes : qui a obtenu un exemplaire et quand, ce qui est revenu, et ce que le créateur a mis de côté.
ledger-list = La liste de la boutique contient chaque étape avec son heure : les exemplaires pris, revenus, proposés à la liste d'attente, ajoutés ou mis de côté. Les acheteurs y ont un nom d'emprunt, connu d'eux et de la boutique seulement.
ledger-get-list = Télécharger le registre des ventes
ledger-verify = Pour vérifier que le compte est bon : <code data-copy tabindex="0">livedropctl draw verify { $drop }-ledger.json</code>

## Pourquoi un achat est arrivé trop tard : /drops/…/line

ledger-why-title = Pourquoi il n'en restait plus : { $name }
ledger-why = Pourquoi il n'en restait plus
ledger-order = Les commandes sont traitées dans leur ordre d'arrivée.
ledger-see = Voir le registre des ventes
ledger-see-later = Le registre des ventes sera publié à la fin du drop.
ledger-signed-use = Ce reçu signé prouve quand votre demande est arrivée. Vous pouvez le comparer au registre des ventes :
ledger-asked = Votre demande a été traitée à l'entrée { $entry } du journal.
ledger-last = Le dernier exemplaire a été réservé avant l'arrivée de votre demande.
# { $time } is as "0.4 s" or "12 min".
ledger-last-before = Le dernier exemplaire a été réservé { $time } avant l'arrivée de votre demande.
ledger-none-before = Aucun exemplaire n'était disponible à l'arrivée de votre demande.
ledger-at-once = moins de 0,1 s
# The number in one of the next sentences, if there may be more.
ledger-at-least = au moins { $count }
ledger-none-back = Aucun n'est revenu depuis.
ledger-offered = Ensuite proposés à la liste d'attente : { $count }.
ledger-back-on-sale = Revenus et remis en vente : { $count }.
ledger-back-offered = Revenus et proposés à la liste d'attente : { $count }.
ledger-back-part =
    { $offered ->
        [one] Revenus : { $count }, dont { $offered } proposé à la liste d'attente.
       *[other] Revenus : { $count }, dont { $offered } proposés à la liste d'attente.
    }

## Se connecter

sign-in-title = Se connecter
sign-in-signed-out = Votre session a été fermée sur cet appareil, peut-être parce que vous en avez ouvert une sur un autre. Cela ne vous fait perdre ni votre place ni votre réservation. Connectez-vous pour continuer ici.
sign-in-new-password = Connectez-vous avec votre nouveau mot de passe.
sign-in-again = C'est bien vous ?
sign-in-again-why = Reconnectez-vous pour continuer. Cela protège votre compte.
sign-in-email = E-mail
sign-in-password = Mot de passe
sign-in-submit = Se connecter
sign-in-passkey = Se connecter avec une clé d'accès
sign-in-localhost = Les clés d'accès ne marchent qu'avec un nom de site. <a href="/">Ouvrir cette page sur localhost</a>
sign-in-forgot = Mot de passe oublié ?
sign-in-code = Se connecter avec un code
sign-in-at-site = Se connecter sur { $site }
sign-in-here = Ou avec un compte de cette boutique :
sign-in-link-title = Est-ce bien vous ?
sign-in-link-warning = Ne vous connectez que si ce compte est le vôtre. Son titulaire voit ce que vous commandez dans ce navigateur.
sign-in-new = Première visite ? <a href="/sign-up?next={ $next }">Créez un compte</a>.
sign-in-wrong = Adresse e-mail ou mot de passe incorrect.
sign-in-wrong-passkey = Cette clé d'accès n'a pas fonctionné. Connectez-vous autrement.
sign-in-too-often = Trop de tentatives. Attendez une minute, puis réessayez.
sign-in-demo = Ceci est une démo
sign-in-demo-account = Connectez-vous avec un compte de démo. Aucun paiement n'est réel.
sign-in-demo-empty = Cette démo ne contient aucun compte d'exemple. Créez un compte pour acheter ou vendre. Le terminal de la démo indique comment créer un compte d'opérateur.
sign-in-demo-mails = Voir ses e-mails

## Créer un compte

sign-up-title = Créer un compte
sign-up-why = Retrouvez vos commandes sur tous vos appareils.
sign-up-name = Nom
sign-up-sells = Je veux vendre des produits ici
sign-up-submit = Créer le compte
sign-up-known = Vous avez déjà un compte ? <a href="/sign-in?next={ $next }">Connectez-vous</a>.
sign-up-wrong-name = Saisissez un nom de 200 caractères au plus.
sign-up-wrong-email = Saisissez une adresse e-mail valide.
sign-up-email-taken = Il existe déjà un compte avec cette adresse. Connectez-vous.
sign-up-password-short = Utilisez au moins 8 caractères.
sign-up-password-weak = Trop facile à deviner. Choisissez trois ou quatre mots peu courants.

## Attendre pour se connecter

line-title = Connexion
line-heading = Vous êtes dans la file
line-wait = Beaucoup de gens se connectent en ce moment. Gardez cette page ouverte : la suite vient toute seule.
line-by-code = Pas le temps d'attendre ? <a href="/code?next={ $next }">Connectez-vous avec un code</a>.
line-stopped = Cette page ne charge plus ? <a href="/sign-in?next={ $next }">Reconnectez-vous</a>.
line-moment = Quelques secondes.
line-seconds = Environ { $count } secondes.
line-minutes = Environ { $count } minutes.
line-busy = La boutique ne peut pas répondre pour le moment.
line-go-on = Continuer
line-try-again = Réessayer

## Ce que les messageries et les moteurs de recherche montrent d'une page

preview-moment = { $weekday } { $day }, { $time } ({ $place })
preview-pieces =
    { $count ->
        [one] { $count } exemplaire par { $creator }.
       *[other] { $count } exemplaires par { $creator }.
    }
preview-opens = Ouverture : { $time }.
preview-draw = Tirage au sort, clôture : { $time }.
preview-on-sale = En vente maintenant.
preview-paused = En pause : { $name }
preview-resumes = La vente reprend bientôt.
preview-sold-out = Épuisé : { $name }
preview-all-in-carts = Tout est dans des paniers pour l'instant. Il y a une liste d'attente.
preview-gone =
    { $count ->
        [one] Le seul exemplaire par { $creator } est parti. Il y a une liste d'attente.
       *[other] Les { $count } exemplaires par { $creator } sont partis. Il y a une liste d'attente.
    }
preview-ended = Terminé : { $name }
preview-over = Ce drop par { $creator } est terminé.
preview-cancelled = Annulé : { $name }
preview-called-off = Ce drop a été annulé.
preview-by = Par { $creator }.

## Boutons de la démo

demo-buyer = Ada achète
demo-creator = Nora vend
demo-operator = Gérer la boutique

## Cards, search filters and readable links

handle-label = Nom d'utilisateur
home-heading = Petites séries. À chacun sa chance.
home-lead = Suivez les créateurs que vous aimez, et sachez quand ouvre leur prochain drop.
home-creators = Créateurs avec des drops
home-more = Vous cherchez autre chose ?
creator-about = À propos
creator-next-drop = Prochain drop
creator-current-drop = Drop en cours
creator-view-drop = Voir le drop
creator-remind = Me prévenir
creator-earlier = Drops précédents
creator-follow-heading = Ne manquez pas le prochain drop
home-on-sale = En vente maintenant
home-upcoming = Bientôt disponible
home-view-all = Tout voir
card-more-of-creator = Plus de ce créateur
home-browse = Voir tous les produits
card-restricted = Accès anticipé
card-not-on-sale = Pas en vente
search-filters = Filtrer et trier
search-clear = Effacer les filtres
search-changed = Les résultats ont changé
search-changed-lead = Depuis le début de votre recherche, beaucoup de produits ont changé. Nous ne savons donc plus lesquels vous avez vus.
search-again = Relancer la recherche
search-remove-filter = Retirer le filtre :
product-follow-creator = Suivez <bdi>{ $creator }</bdi> pour être au courant des prochains drops.
product-draft = Ce produit est un brouillon. Les acheteurs ne le voient pas.
product-drop-ended = Le drop est terminé
product-last-drop = Voir le dernier drop
creator-unfollow = Ne plus suivre
handle-hint =
    { $count ->
        [one] Figure dans vos liens. Les anciens restent valables. Vous pouvez encore choisir { $count } nouveau nom.
       *[other] Figure dans vos liens. Les anciens restent valables. Vous pouvez encore choisir { $count } nouveaux noms.
    }
