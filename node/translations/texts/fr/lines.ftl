### Erreurs des paniers et des colis partagés.

problem-no_cart = Il faut une commande à part
problem-cart_full = Le panier est plein
problem-product_limit_reached = La limite de ce produit est atteinte
problem-item_unavailable = Un article n'est pas disponible
problem-shared_parcel = La commande partage un colis
detail-line-unavailable = Un article n'est plus en vente. S'il est dans votre panier, retirez-le pour payer les autres.
detail-line-product-limit = La limite de ce produit est de { $limit } par personne.
detail-line-no-cart = Ce drop n'a pas de panier. Chaque article est une commande à part.
detail-line-long-hold = Cette commande est réservée plus longtemps qu'un panier, rien ne peut donc y être ajouté. Commandez les autres articles séparément.
detail-line-while-paying = La commande est en cours de paiement, ses articles ne peuvent donc pas être modifiés maintenant.
detail-line-cart-full = Une commande peut avoir au plus { $lines } articles différents et { $units } exemplaires.
detail-line-own-price = Le total n'est pas le prix du drop multiplié par la quantité, car l'article a son propre prix ou une taxe s'y ajoute. Envoyez le total dans le paramètre d'URL expected_amount, avec une nouvelle clé d'idempotence. Rien n'a été débité.
detail-parcel-closed = Le colis de la commande précédente est parti ou a changé, les frais de port ont donc changé aussi. Rien n'a été débité.
detail-shared-parcel = Cette commande est expédiée avec une autre qui n'est pas encore payée. Réessayez une fois celle-ci payée ou expirée.
