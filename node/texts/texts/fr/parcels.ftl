### Colis contenant une partie de la commande, et articles avec leur propre livraison.

field-postage-without-shipping = doit rester vide pour un article sans expédition
field-shipment-lines = doit indiquer des unités qui restent à expédier, chaque article une seule fois
detail-last-shipment = Une commande peut avoir { $most } envois, et le dernier doit contenir tout le reste.
