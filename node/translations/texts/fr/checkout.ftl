## Who sells, on the pages of drops, products and orders.

seller-sold-by = Vendu par
seller-is-trader = Vendeur professionnel
seller-is-private = Vendeur particulier. Les droits des consommateurs de l'UE, comme le droit de rétractation, ne s'appliquent pas.
seller-contact = Contacter le vendeur
shop-contact = Contacter la boutique
product-safety = Fabricant et sécurité
checkout-email-shared = Le vendeur reçoit votre adresse e-mail avec votre commande.
checkout-withdrawal = Comment se rétracter

## The studio.

seller-form-title = Coordonnées du vendeur
seller-form-lead = Visibles par tous sur vos drops, et sur les reçus.
seller-form-saved = Enregistré. Vos drops en cours et à venir affichent ces informations. Les commandes précédentes gardent leur reçu.
seller-form-kind = Je vends en tant que
seller-form-trader = Professionnel
seller-form-private = Particulier
seller-form-kind-hint = Si vous fabriquez ou achetez régulièrement des objets pour les vendre, vous êtes en général un professionnel.
seller-form-choose-kind = Indiquez si vous vendez en tant que professionnel ou particulier.
seller-form-name = Nom complet ou raison sociale
seller-form-address = Adresse postale (publique)
seller-form-address-hint = Avec le pays. Obligatoire pour les professionnels.
seller-form-email = Adresse e-mail pour les acheteurs (publique)
seller-form-email-hint = Les réponses aux e-mails de commande arrivent à cette adresse.
seller-form-phone = Numéro de téléphone (public, facultatif)
seller-form-registration = Numéros de TVA et SIREN (facultatif)
terms-form-text = Vos conditions et votre politique de retour
terms-form-text-hint = Facultatif. Les acheteurs les voient avant de payer, et chaque commande garde la version qui s’appliquait.
terms-form-statement = Une phrase que les acheteurs doivent cocher
terms-form-statement-hint = Facultatif, par exemple « J’ai 18 ans ou plus ».
terms-form-save = Enregistrer les conditions

## Errors of the API.

detail-no-seller-details = Vous n'avez pas encore indiqué vos coordonnées de vendeur.
field-trader-address = est obligatoire pour les professionnels

## Checkout

checkout-title = Presque à vous
checkout-page-title = Paiement
checkout-address-title = Où faut-il livrer ?
checkout-pickup-title = Quand passerez-vous ?
checkout-payment-title = Comment payez-vous ?
checkout-held-for = Réservé pour vous <b>{ $time }</b>
checkout-onward = Continuer
order-items =
    { $count ->
        [one] { $count } article
       *[other] { $count } articles
    }
order-shipping = Livraison
checkout-ships-by = Expédition d'ici au
checkout-or-card = ou payez par carte
checkout-new-total = Avec la livraison à cette adresse, le total est de { $total }. Rien n'a encore été débité. Vérifiez le total, puis payez.
checkout-card-unloaded = Le formulaire de paiement ne s'est pas chargé. Vérifiez votre connexion ou votre bloqueur de publicité, puis rechargez la page.
checkout-offline = Nous n'avons pas pu joindre la boutique. Ce que vous avez saisi est toujours là, et votre réservation suit son cours. Vérifiez votre connexion et réessayez.
checkout-unconfirmed = Nous n'avons pas pu joindre la boutique, et ne savons donc pas encore si votre paiement a été lancé. Vérifiez votre connexion et réessayez. Rien ne sera débité deux fois.
checkout-wallet-again = Vérifiez votre code de réduction et le total, puis choisissez à nouveau le portefeuille.

## Confirmation

order-has-shipped = Votre commande est expédiée
order-thanks = Merci pour votre commande !
order-thanks-paid = Merci ! Nous avons reçu votre paiement.
order-other-unpaid =
    { $count ->
        [one] Il vous reste { $count } article à payer dans une autre commande.
       *[other] Il vous reste { $count } articles à payer dans une autre commande.
    }
order-no-mail = Cette boutique n'envoie pas d'e-mails. Vous retrouverez cette commande dans « { layout-orders } ».
order-receipts-off = Les reçus par e-mail sont désactivés dans vos <a href="/settings">réglages</a>.
order-email-undeliverable = Nous n'avons pas pu remettre d'e-mail à <bdi>{ $email }</bdi>. Corrigez ou confirmez cette adresse dans vos <a href="/settings">réglages</a>.
order-follow = Suivez <bdi>{ $creator }</bdi> pour ne pas manquer son prochain drop.
order-follow-button = Suivre
order-following = Vous suivez <bdi>{ $creator }</bdi>.
order-shipment = Expédié par <bdi>{ $carrier }</bdi>
order-shipment-number = Expédié par <bdi>{ $carrier }</bdi> : <bdi>{ $number }</bdi>
order-pickup-delayed = Le vendeur a annoncé un retard jusqu’au { $day } : { $reason }
order-details = Détails
order-id = Identifiant : <code data-copy tabindex="0">{ $id }</code>
orders-refunded = Remboursé : { $amount }
receipt-number = Numéro de reçu : { $id }

## Carts and the lines of an order

checkout-one-more = Un de plus
checkout-one-fewer = Un de moins
checkout-remove = Retirer
checkout-continue = Continuer mes achats
checkout-new-lines = Votre panier a changé. { $changes } Le total est maintenant de { $total }. Rien n'a encore été débité. Vérifiez les articles, puis payez.
checkout-cart-news = Votre panier a changé. { $changes } Nouveau total : { $total }
checkout-cart-changed = Votre panier a changé, et rien n'a été débité. Vérifiez les articles, puis payez.
checkout-not-for-sale = N'est plus en vente
checkout-blocked-cart = Un article de votre panier n'est plus en vente. Retirez-le pour continuer. Vos autres articles restent réservés.
checkout-blocked = Cet article n'est plus en vente. Annulez la commande, puis choisissez un autre article du drop.
checkout-blocked-link = Vous ne pouvez pas encore payer : un article n'est plus en vente.
checkout-rates = La livraison coûte { $first } pour le premier article et { $further } par article supplémentaire.
checkout-joins-parcel = Expédiée avec votre commande { $reference } : la livraison coûte au plus { $further } par article.
checkout-joins-parcel-free = Expédiée sans frais avec votre commande { $reference }.
order-ships-with = Dans le même colis que votre commande { $reference }
order-units-withdrawn = Rétractation : { $count }
withdrawal-units = Quantité à retourner
withdrawal-units-error = Choisissez au moins un article, et pas plus que vous n'en avez.
withdrawal-statement-chosen = Je vous notifie par la présente ma rétractation du contrat portant sur ces articles de la commande.

## Reserving again after the time to pay has run out

again-button = Réserver à nouveau
again-nothing = Nous n'avons rien pu réserver à nouveau.
again-none = Nous n'avons pas pu réserver à nouveau { $item }.
again-fewer = { $item } : nous n'avons pu en réserver que { $count } sur { $wanted }.
again-sold-out = Il n'en reste plus pour le moment.
again-other-ways = Rejoindre la liste d'attente ou voir ce qui reste
