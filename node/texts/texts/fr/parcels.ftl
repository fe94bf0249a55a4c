### Colis contenant une partie de la commande, et articles avec leur propre livraison.

field-postage-without-shipping = doit rester vide pour un article sans expédition
