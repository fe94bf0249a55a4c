### La page d'un drop : photos, formulaire d'achat et résultats des tirages au sort.

## Le haut de la page

drop-read-more = Lire la suite
drop-read-less = Réduire
drop-terms-plain = Modalités
drop-terms-shipping = Livraison et modalités
drop-terms-pickup = Retrait et modalités
drop-all-details = Tous les détails

## Photos

# As in English
gallery-photos = Photos
gallery-photo = Photo nº { $number }
gallery-zoom = Agrandir

## Le formulaire d'achat

drop-options = Variantes
drop-email = E-mail
drop-verify = Confirmer
drop-verify-why = Confirmez votre adresse e-mail dès maintenant pour gagner du temps.
drop-email-code = Code de connexion
drop-code-sent = Pour montrer que <bdi>{ $email }</bdi> est à vous, saisissez le code à 6 chiffres envoyé à cette adresse.
drop-line-needs-email = Sans votre adresse e-mail, nous ne pouvons pas vous prévenir quand ce sera votre tour.
drop-ask-for-item = Il nous faut votre adresse e-mail avant de continuer avec <bdi>{ $item }</bdi>.
drop-ask-in-line = Votre place sur la liste d'attente pour <bdi>{ $item }</bdi> est enregistrée. Il nous faut votre adresse e-mail pour vous prévenir quand ce sera votre tour.
drop-continue = Continuer
drop-resend = Renvoyer le code
drop-other-email = Utiliser une autre adresse e-mail
drop-use-password = Se connecter avec un mot de passe
drop-signed-in-as = Vous utilisez le compte <bdi>{ $email }</bdi>.
drop-size-gone = L'option { $item } est épuisée. Choisissez-en une autre, ou rejoignez sa liste d'attente.
drop-size-in-carts = L'option { $item } est dans d'autres paniers et peut revenir. Choisissez-en une autre, ou rejoignez sa liste d'attente.
drop-at-limit = Vous avez atteint la limite par personne.
item-at-limit = Limite atteinte
drop-has-access = Vous avez accès à ce drop.
drop-rerun-soon = Ouverture du <a href="/drops/{ $drop }">prochain drop</a> : { $time }.
drop-rerun-open = <a href="/drops/{ $drop }">Un autre drop</a> est ouvert.
live-upcoming = Le drop ouvre bientôt.

## Résultats d'un tirage au sort

drop-won = Vous avez gagné !
drop-offers-pending = Nous sommes en train de prévenir les gagnants. Revenez dans un instant.
inbox-draw-won = Vous avez gagné le tirage au sort : <b dir="auto">{ $product }</b>
inbox-draw-lost = Pas cette fois : le sort ne vous a pas désigné pour <b dir="auto">{ $product }</b>
inbox-draw-in-line = Pas cette fois. Votre rang sur la liste d'attente pour <b dir="auto">{ $product }</b> : { $place }
mail-won-subject = Vous avez gagné : { $product }
mail-lost-draw-subject = Pas cette fois : { $product }
mail-lost-draw-text = Le sort ne vous a pas désigné pour { $product } de { $creator }. Rien ne vous a été débité.

## Détails d'un tirage au sort et d'un achat tardif

draw-round = Le nombre aléatoire est le tour { $round } de la source de hasard.
draw-root = Empreinte (racine de Merkle) de la liste des participations :
ledger-last-entry = La dernière réservation est l'entrée { $entry } du journal.
ledger-back = Retour au drop

## Le widget

embed-email = E-mail
embed-select = Choisir…
embed-quantity = Quantité
embed-option = Variante
embed-option-sold-out = { $size } (épuisé)
embed-option-in-carts = { $size } (dans des paniers)
embed-waitlist = Rejoindre la liste d'attente d'une variante indisponible
embed-ships-by = Expédition d'ici au { $time }
embed-shipping = Plus { $price } de frais de port
embed-shipping-from = Frais de port à partir de { $price }
embed-plus-tax = Taxe en sus
embed-free-shipping = Livraison gratuite
embed-some-free-shipping = Livraison gratuite dans certains pays

## Timed editions, and the message after payment

edition-name = Édition limitée dans le temps
edition-stock = Édition limitée dans le temps · ventes : <strong>{ $count }</strong>
edition-sold = Ventes : { $count }
edition-badge = Ventes : { $count } · encore { $time }
edition-how = Il n’y a pas de quantité fixe : la vente dure jusqu’à la fin du drop.
edition-preview = Une édition limitée dans le temps de { $creator }. Fin : { $time }.
embed-sold = Vendu : { $count }
embed-ends-in = fin dans { $time }
embed-ends = fin : { $time }
mail-edition-text = C’est une édition limitée dans le temps, sans quantité fixe. Fin : { $time }.
order-message = Message du vendeur
mail-receipt-message = Le vendeur vous adresse ce message. S’il change, vous le verrez sur la page de votre commande.
mail-receipt-own-terms = Conditions et politique de retour du vendeur :

## Another drop of what somebody waits for

mail-rerun-subject = Un nouveau drop : { $product }
mail-rerun-soon = { $creator } propose un autre drop de ce que vous attendez. Le drop { $product } ouvre le { $time }.
mail-rerun-open = { $creator } propose un autre drop de ce que vous attendez. Le drop { $product } est ouvert.
mail-rerun-place = Votre place sur la liste d'attente ne vaut que pour le drop précédent. Rien ne vous est réservé dans le nouveau.
mail-rerun-reason = Vous recevez cet e-mail parce que vous avez rejoint la liste d'attente.
