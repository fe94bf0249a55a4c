### Discount codes.

## At the checkout

discount-code = Code de réduction
discount-question = Vous avez un code de réduction ?
discount-apply = Appliquer
bill-discount = Code de réduction { $code }
discount-free-shipping = Livraison offerte
discount-missing = Ce code ne s'applique que si vous ajoutez encore { $amount } d'articles.
discount-removed = Sans ce code, le total est de { $total }. Rien n'a encore été débité. Vérifiez le total, puis payez.
discount-new-total = Avec votre code de réduction, le total est de { $total }. Rien n'a encore été débité. Vérifiez le total, puis payez.
discount-not-paid = Rien n'a encore été débité. Vérifiez le code de réduction, ou videz son champ pour payer sans ce code.
discount-gone = Cette commande n'a plus de code de réduction.
discount-other = Utiliser un autre code
discount-linked = Le code de réduction { $code } sera ajouté au moment du paiement.
discount-of-link = Votre lien contient le code { $code }.
discount-use-instead = L'utiliser à la place
discount-in-cart = Code { $code } : { $effect }
discount-card-has-used = Ce code de réduction a déjà été utilisé avec cette carte. Rien n'a été débité. Retirez le code pour payer le prix normal
discount-prove-address = Saisissez le code de connexion que nous vous avons envoyé.

## Refusals

problem-discount_code_unknown = Code de réduction inconnu
problem-discount_code_unavailable = Le code de réduction n'est pas utilisable pour le moment
problem-discount_code_not_applicable = Le code de réduction ne s'applique pas à cette commande
detail-discount-unknown = Ce vendeur n'a pas ce code de réduction. Vérifiez son orthographe.
detail-discount-ended = Ce code de réduction a expiré.
detail-discount-paused = Ce code de réduction est en pause jusqu'à ce que le vendeur l'ait vérifié.
detail-discount-used-up = Ce code de réduction est épuisé.
detail-discount-in-carts = Les utilisations restantes de ce code de réduction sont dans d'autres paniers. Si l'un d'eux n'est pas payé, une se libère. Revenez voir dans quelques minutes.
detail-discount-in-other-order = Vous avez ce code de réduction dans une autre commande non payée. Payez-la, annulez-la ou retirez-en le code.
detail-discount-network-share = D'autres paniers de votre réseau ont ce code de réduction en ce moment. Revenez voir dans quelques minutes.
detail-discount-already-used = Ce code de réduction vaut pour une commande par client, et a déjà été utilisé avec votre compte ou votre adresse e-mail.
detail-discount-other-drop = Ce code de réduction vaut pour un autre drop.
detail-discount-other-currency = Ce code de réduction vaut pour les commandes dans une autre devise.
detail-discount-nothing = Ce code de réduction ne ferait pas baisser le prix de cette commande.
detail-discount-minimum = Ce code de réduction demande au moins { $minimum } d'articles.
detail-discount-confirm = Le code de réduction rend cette commande gratuite. Elle demande donc une adresse e-mail confirmée.
detail-discount-not-found = Vous n'avez pas ce code de réduction.
field-discount-benefit = il faut un seul des champs percent_off, amount_off et free_shipping
field-discount-percent = doit être un pourcentage supérieur à 0 et d'au plus 100, par exemple 10
field-discount-amount = doit être supérieur à 0
field-discount-drop = doit être un de vos drops
field-discount-currency = ce drop vend dans une autre devise que les montants du code
field-discount-end = doit être dans le futur
field-discount-taken = vous avez déjà ce code ; terminez-le d'abord ou choisissez un autre mot
field-discount-too-many = vous pouvez avoir { $most } codes à la fois ; terminez-en un d'abord
field-discount-refused = cette devise ne permet pas ces montants

## In the studio

discounts-title = Codes de réduction
discounts-new = Nouveau code
discounts-gives = Ce que les acheteurs obtiennent
discounts-kind-percent = Un pourcentage de réduction
discounts-kind-amount = Un montant de réduction
discounts-value = Pourcentage ou montant
discounts-conditions = Conditions (facultatif)
discounts-drop = Valable pour
discounts-all-drops = Tous mes drops
discounts-minimum = Montant minimum des articles
discounts-last-day = Dernier jour
discounts-max-uses = Nombre d'utilisations
discounts-once = Une fois par client
discounts-review = Continuer
discounts-most-per-order = { $count ->
        [one] Une commande peut obtenir jusqu'à { $amount } de réduction, sur { $count } article.
       *[other] Une commande peut obtenir jusqu'à { $amount } de réduction, sur { $count } articles.
    }
discounts-most-in-all = Au total, ce code peut vous coûter jusqu'à { $amount } dans vos drops en cours et prévus.
discounts-most-unlimited = Rien ne limite ce que ce code peut vous coûter au total. Pour le limiter, indiquez un nombre d'utilisations.
discounts-most-nothing = Aucune commande de vos drops en cours ou prévus ne peut encore utiliser ce code.
discounts-most-later = Il vaut aussi pour vos prochains drops.
discounts-create = Créer le code
discounts-percent-off = { $percent } % de réduction
discounts-amount-off = { $amount } de réduction
discounts-only-in = seulement pour { $drop }
discounts-in-all = dans tous les drops
discounts-from = à partir de { $amount }
discounts-until = jusqu'à { $time }
discounts-once-each = une fois par client
discounts-uses = Utilisations : { $count }
discounts-uses-of = Utilisations : { $count } sur { $most }
discounts-in-carts = dans des paniers : { $count }
discounts-all-in-carts = Tout est dans des paniers
discounts-used-up = Épuisé
discounts-ended = Terminé
discounts-paused = En pause
discounts-paused-by-restore = La boutique a été restaurée à partir d'une sauvegarde ou d'une ancienne copie de ses données : vos codes sont en pause, et leurs dernières utilisations peuvent manquer. Reprenez ceux qui doivent rester valables, et terminez ceux que vous aviez terminés ou qui étaient épuisés.
discounts-end = Terminer
discounts-end-question = Terminer { $code } ? Les acheteurs qui l'ont dans leur panier ne pourront plus payer avec.
