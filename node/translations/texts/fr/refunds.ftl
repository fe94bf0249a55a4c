line-units-to-deliver = { $count } encore à livrer
line-units-delivered =
    { $count ->
        [one] { $count } expédié ou retiré
       *[other] { $count } expédiés ou retirés
    }
refund-part = Une partie
refund-undelivered-first = Les articles pas encore expédiés comptent en premier.
refund-undelivered = Dont articles qui ne seront plus livrés
refund-shipping-share = Inclure la part de livraison de ces articles
refund-amount-or-shipping = Laissez le montant vide, ou choisissez soit des articles, soit la livraison.
refund-units-reduced = Moins { $amount } déjà remboursés
refund-already = Déjà remboursé pour ces articles
refund-already-note = Un remboursement antérieur est déduit pour ces articles. S’il concernait autre chose, choisissez « Modifier » et saisissez le montant.
refund-kept-shipping = Livraison conservée
refund-kept-shipping-note = Les frais de livraison conservés servent encore à une autre commande du même colis. Ils sont rendus si vous remboursez tout le colis.
refund-no-share = La livraison coûte le même prix sans ces articles.
refund-no-money = Aucune somme n’est remboursée.
refund-rest-owed = Les autres articles restent à livrer.
refund-deliver-title =
    { $count ->
        [one] Livrerez-vous quand même cet article ?
       *[other] Livrerez-vous quand même ces articles ?
    }
refund-below-price = Le montant de { $amount } est inférieur au prix.
refund-deliver = Oui, seulement rembourser ce montant
refund-do-not-deliver = Non, retirer de la commande
refund-ends-free-shipping = Ce que le client garde n’atteint pas votre seuil de livraison gratuite, et son envoi aurait coûté { $amount }. Ce remboursement ne le déduit pas. Pour le faire, revenez en arrière et saisissez un montant inférieur.
refund-keep-title = { $count ->
    [one] Le client garde-t-il cet article ?
   *[other] Le client garde-t-il ces articles ?
}
refund-not-delivered = Ce qui figure ici est retiré de la commande.
refund-remove-title =
    { $count ->
        [one] Retirer { $count } article de la commande ?
       *[other] Retirer { $count } articles de la commande ?
    }
refund-remove =
    { $count ->
        [one] Retirer { $count } article
       *[other] Retirer { $count } articles
    }
sales-done-removed = Articles retirés de la commande.
sales-event-removed = Articles retirés
sales-unused-shipping = Il ne reste rien à expédier, mais { $amount } de livraison de la commande { $reference } n’ont pas été remboursés.
mail-removed-subject = Commande { $reference } modifiée : { $product }
mail-removed-text = Le vendeur a retiré les articles ci-dessous de votre commande. Cette modification ne donne lieu à aucun remboursement.
mail-cancelled-after-refund = Le reste de cette commande a été annulé. Tout ce que vous avez payé a déjà été remboursé.
field-amount-or-shipping = ne peut pas être combiné avec les frais de port
field-share-needs-units = nécessite les articles dont la part est remboursée
field-return-of-owed-units = annulerait des articles qui restent à expédier ; expédiez-les d’abord, ou envoyez restock à la place pour les annuler
field-keep-needs-units = nécessite des articles et un montant
sales-field-product = doit être l’identifiant d’un produit
refund-item-not-left = La commande n’a plus rien à rembourser pour cet article.
field-no-money-left = ne peut pas être remboursé : il ne reste aucune somme sur cette commande
detail-refund-under-way = Ce remboursement a été versé ou est encore en cours. Ne le versez pas en plus par un autre moyen.
detail-payment-readable = Stripe répond encore au sujet de ce paiement, et la boutique y obtiendra son résultat.
detail-nothing-to-settle = La commande n'a ni paiement abandonné ni litige ouvert qui attende ce résultat.
