### Relancer un drop, et où sont ses exemplaires.

## L'API

field-units-from = doit désigner un de vos drops et des articles communs aux deux drops, sans dépasser leur stock ; pour un accès anticipé, son drop principal
field-early-item-limit = ne peut qu'augmenter, car l'accès anticipé a déjà des commandes de ce produit
detail-units-gone = L'autre drop n'a pas autant d'exemplaires de « { $sku } ». Il en reste : { $left }.
detail-units-moved = Des exemplaires de « { $sku } » sont déjà passés dans { $drop }. Il en reste : { $left }.
