### A drop with many items: its grid, the view of one item, and the cart bar.

## Items in the grid and in their own view

item-price-from = à partir de { $price }
item-available = Disponible
item-stock = { $count } en stock
item-in-other-cart = Dans un autre panier
item-reserved = Déjà réservé
item-for-waitlist = Réservé à la liste d'attente
item-sold = Vendu
item-no-pickup-time = Plus de créneau de retrait
item-unavailable = Indisponible
item-not-found = Cet article n'est pas disponible dans ce drop.
item-add = Ajouter
item-waitlist = Liste d'attente
item-back = Tous les articles de <bdi>{ $title }</bdi>

## The cart bar

cart-title = Votre panier
cart-add = Ajouter au panier
cart-count =
    { $count ->
        [one] { $count } article
       *[other] { $count } articles
    }
cart-checkout = Commander
cart-view-order = Voir la commande
cart-paying = Paiement en cours
cart-yours = Ajouté
cart-reserved =
    { $count ->
        [one] { $count } réservé pour vous
       *[other] { $count } réservés pour vous
    }
cart-remove = Retirer
cart-confirm-remove = Retirer { $item } du panier ? Quelqu'un d'autre pourra l'acheter.
cart-less = Un de moins
cart-more = Un de plus
cart-your-email = Votre adresse e-mail
cart-remind = Me prévenir
cart-empty = Aucun article n'est réservé ni choisi.
cart-orders = En { $count } commandes
cart-other-order = Voir votre autre commande
cart-how = Votre panier est réservé pendant { $minutes } min dès le premier article. Les suivants ne prolongent pas ce délai.
cart-shipping-grows = les articles supplémentaires peuvent augmenter les frais d'envoi
cart-shipping-rates = { $first }. Chaque article supplémentaire : { $further }

## What came of a press

cart-ready = Votre session est ouverte. Pendant la vente, un seul geste réserve un article.
cart-no-quantity = Indiquez une quantité d'au moins 1.
cart-has-already = Vous en avez déjà réservé { $count }.
cart-lost-to-cart = Quelqu'un a été plus rapide et a réservé { $item }. L'article peut revenir s'il n'est pas payé.
cart-lost-sold = { $item } : il n'en reste plus.
cart-no-more = Il ne reste plus d'autre exemplaire de { $item }. Les vôtres restent réservés.
cart-only-so-many = { $item } : vous pouvez en avoir { $count } au maximum pour l'instant. Réduisez la quantité.
cart-back-again = { $item } n'était pas disponible à l'instant. Réessayez.
cart-locked = Cette commande est en cours de paiement : ses articles ne peuvent plus être modifiés.
cart-new-while-paying = Votre autre commande est en cours de paiement : cet article est dans un nouveau panier.
cart-new-after-expiry = Votre panier précédent avait expiré : cet article est dans un nouveau panier.
cart-new = Cet article n'a pas pu être ajouté à votre autre commande : il est dans un nouveau panier. Les deux figurent dans vos commandes.
cart-expired = Votre réservation a expiré. Vous pouvez réserver à nouveau les articles tant qu'ils sont disponibles.
cart-ordered = Votre commande est confirmée. Elle figure dans vos commandes.
cart-changed = Votre panier a changé depuis le chargement de cette page. Il est maintenant à jour.
cart-moved = Votre panier est maintenant ouvert dans un autre navigateur.
cart-emptied = Votre panier a changé depuis le chargement de cette page. Réservation terminée : { $items }.
cart-added-items = En plus : { $items }.
cart-removed-items = En moins : { $items }.
cart-failed = Nous n'avons pas pu le confirmer. Vérifiez cette page et réessayez.

## The embed

embed-from = à partir de { $price }
embed-reserved = Réservé
embed-all-items = Voir tous les articles
embed-pickup = Retrait possible
embed-pickup-only = Retrait uniquement
