### Colis contenant une partie de la commande, et articles avec leur propre livraison.

field-postage-without-shipping = doit rester vide pour un article sans expédition
field-shipment-lines = doit indiquer des unités qui restent à expédier, chaque article une seule fois
detail-last-shipment = Une commande peut avoir { $most } envois, et le dernier doit contenir tout le reste.

## Les pages du vendeur.

sales-status-partly-shipped = Expédiée en partie
sales-done-partly-shipped = Envoi enregistré. Le reste de la commande est encore à expédier.
shipping-some-items = N'expédier qu'une partie des articles
shipping-units = Dans ce colis
shipping-units-open = { $count } à expédier
shipping-wrong-units = Indiquez la quantité de chaque article dans ce colis : au moins une unité en tout, et pas plus qu'il n'en reste à expédier.
shipping-number-used = Un colis précédent de cette commande a déjà ce numéro de suivi.
shipping-number-twice = La commande { $reference } a le même numéro de suivi, et part à une autre adresse.
shipping-rest = Reste à expédier :
shipping-rest-of-order = Le reste d'une commande expédiée en partie
shipping-slip-rest = D'autres articles de cette commande ont déjà été expédiés.
shipping-undo-units = Ses articles sont de nouveau à expédier.
shipping-unselected = Ces commandes vont dans le même colis, mais vous ne les avez pas sélectionnées. Elles restent dans votre liste si vous ne les cochez pas.
item-needs-no-shipping = sans expédition

## Les pages et les e-mails de l'acheteur.

order-has-partly-shipped = Une partie de votre commande est expédiée
order-partly-sent = Expédiée en partie
order-rest-follows = Reste à venir :
mail-partly-shipped-subject = Expédition partielle : { $product } (commande { $reference })
mail-partly-shipped-text = Une partie de votre commande est en route. Le reste sera expédié séparément.
mail-rest-shipped-text = Le reste de votre commande est en route.
mail-shipped-in-parcel = Dans ce colis
mail-shipped-latest = { $carrier } (dernier envoi)
mail-shipped-follows = Reste à venir
mail-delay-rest-text = Le vendeur prévoit désormais d'expédier le reste de votre commande d'ici le { $date }, pour la raison suivante :

## Les articles avec leurs propres frais de port.

terms-postage-by-item = frais de port dès { $price }, selon l'article
terms-rates-of-items = { $rates }. Articles avec leurs propres frais de port, par pièce, plus la différence pour les destinations plus chères : { $items }
checkout-own-rates = Certains de ces articles ont leurs propres frais de port.
checkout-joins-parcel-plain = Expédiée avec votre commande { $reference } : vous ne payez que le supplément pour ces articles.
detail-parcel-busy = Les frais de port dépendent de l'autre commande de ce colis. Son paiement doit d'abord être terminé ou annulé. Rien n'a été débité.
detail-difference-changed = La différence a changé, rien n'a donc été enregistré.
order-rates-kept = Les commandes payées gardent leurs tarifs tant que vous n'appliquez pas les nouveaux à chacune.
order-rates-orders = Voir les commandes payées
order-rates-differ = Les frais de port ou les taxes du drop ont changé.
order-rates-start = Voir la différence
order-rates-title = Appliquer les tarifs actuels ?
order-rates-less = La commande coûte { $amount } de moins.
order-rates-more = La commande coûte { $amount } de plus, à votre charge. Le client ne paie aucun supplément.
order-rates-note = Les changements sont comptabilisés ce jour. Les mois précédents ne changent pas.
order-rates-save = Appliquer les tarifs
order-rates-done = Les tarifs ont été appliqués.
address-change-title = Expédier à cette adresse ?
address-change-less = Cela coûte { $amount } de moins.
address-change-more = Cela coûte { $amount } de plus, à votre charge. Le client ne paie aucun supplément.
address-change-same = Le total reste le même.
address-change-less-tax = La taxe comptabilisée baisse de { $amount }.
address-change-more-tax = La taxe comptabilisée augmente de { $amount }.
address-change-not-served = Ce drop n’a pas de tarif pour ce lieu. Les frais de port restent ceux payés, et son taux de taxe général s’applique. Pour un autre taux, ajoutez d’abord ce lieu au drop.
address-change-refund = Rembourser { $amount } au client
sales-event-changed-by-buyer = Adresse ou note modifiée par le client
sales-changed-by-buyer = Le client a modifié l’adresse ou la note après le paiement. Vérifiez votre étiquette.
address-change-either-tax = Taxe comptabilisée : { $refunded } avec le remboursement, { $kept } sans.
