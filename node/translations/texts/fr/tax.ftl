### States and provinces, places that are not shipped to, and added tax.

## Errors of the API

field-region-stays = a d'autres frais de port ou un autre taux de taxe que ceux facturés pour la commande
field-region = doit être un État ou une province de { $country }
field-region-is-country = a son propre code de pays : indiquez { $country } comme pays
field-region-not-served = est { $region }, où le drop n'est pas expédié
field-region-of-postal-code = doit être { $region }, dont relève le code postal
field-destination-twice = désigne le même lieu que { $other } : { $place }
field-destinations-all-excluded = doit contenir une destination desservie
field-free-from = doit être supérieur à 0
field-not-with-postage = ne peut pas être combiné avec postage
field-postage-required = est obligatoire, sauf si not_shipped vaut true

## What buyers read

terms-plus-tax = taxe en sus
terms-plus-tax-rate = taxe de { $rate } % en sus
terms-free-from-sum = port gratuit dès { $sums }
terms-not-shipped = pas de livraison : { $places }
terms-rates-except = { $rates }. Pas de livraison : { $places }
terms-postage-from-region = plus { $price } de frais de port ({ $places }), tarif supérieur pour certaines destinations
terms-free-postage-from-region = port gratuit ({ $places }), payant pour certaines destinations
order-tax = Taxe
order-added-tax = Taxe ({ $rate } %)
receipt-tax-after-refunds = Taxe après remboursements
address-update-total = Mettre à jour le total
address-region-not-served = Cette commande ne peut pas être expédiée à cette destination : { $region }.
address-region-other-rates = Cette commande ne peut pas être expédiée à cette destination ({ $region }) : les frais de port et la taxe ont été facturés pour une autre. Le vendeur peut changer cela tant que rien n’est expédié.
address-region-of-postal-code = Ce code postal relève de cette région : { $region }.

## The planner

planner-not-shipped = Non livré
planner-tax-added = Ajouter la taxe au paiement, en plus des prix et de la livraison
planner-error-place-unclear = « { $typed } » peut désigner « { $one } » ou « { $other } ». Écrivez le nom complet.
planner-error-all-excluded = Ajoutez une destination que vous livrez.
planner-error-pickup-tax = Saisissez le taux de taxe des retraits, ou 0 pour aucun.
planner-error-row-tax = Saisissez le taux de taxe de cette destination, ou 0 pour aucun.
planner-summary-tax-added = Taxe ajoutée au paiement
planner-tax-added-hint = Sinon, elle est incluse dans vos prix.
planner-summary-not-shipped = Pas de livraison : { $places }
planner-rate-free = Offert dès
planner-rate-reduced = Réduit %
planner-rate-untaxed = Port non taxé
planner-free-shipping = Port offert dès un montant
planner-more-tax = Taux réduits et exonérations
planner-reduced-tax = Taux réduit en % (facultatif)
planner-reduced-tax-hint = De même, pour les articles marqués « Réduit ».
planner-rates-fold = Livraison et taxe
planner-rates-corrected = Une commande payée ne change que si vous appliquez les tarifs sur sa page. Les autres clients voient le total avant de payer.
planner-error-unshipped-tax = Saisissez le taux de taxe des commandes sans livraison, ou 0 pour aucun.
planner-error-reduced-tax = Saisissez le taux réduit, ou le taux normal s’il n’y en a pas.
items-error-unshipped-tax = Il manque à ce drop un taux pour les commandes sans livraison. Modifiez d’abord « Livraison et taxe », ou choisissez « Exonéré ».
items-error-reduced-tax = Il manque un taux réduit à ce drop. Modifiez d’abord « Livraison et taxe ».
items-tax = Taxe
tax-class-standard = Normal
tax-class-reduced = Réduit
tax-class-untaxed = Exonéré
planner-class-follows = La nouvelle taxe d'un article s'applique aussi à vos autres drops qui ne sont pas terminés.
detail-no-reduced-rate-in = Rien n'a été enregistré : « { $name } » a aussi cet article, sans taux réduit. Ajoutez-le d'abord là-bas.
planner-corrects-defaults = Reprendre ces tarifs pour les nouveaux drops
items-error-several-sizes = Donnez une ligne à chaque taille, avec « Ajouter une taille ou variante ».
