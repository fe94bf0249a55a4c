### Relancer un drop, et où sont ses exemplaires.

## L'API

field-units-from = doit désigner un de vos drops et des articles communs aux deux drops, sans dépasser leur stock ; pour un accès anticipé, son drop principal
field-early-item-limit = ne peut qu'augmenter, car l'accès anticipé a déjà des commandes de ce produit
detail-units-gone = L'autre drop n'a pas autant d'exemplaires de « { $sku } ». Il en reste : { $left }.
detail-units-moved = Des exemplaires de « { $sku } » sont déjà passés dans { $drop }. Il en reste : { $left }.
detail-duplicate-moved = Ce qui restait de ce drop est passé dans { $drop }.

## Pages publiques

stock-early-first = L'accès anticipé passe en premier. Ce qu'il en restera sera vendu ici.
ledger-run-again = Exemplaires transférés à un drop ultérieur : { $count }. Le fichier les indique comme mis de côté.

## Produits

catalog-sold = Vendu
catalog-sold-units =
    { $count ->
        [one] { $count } vendu
       *[other] { $count } vendus
    }
catalog-sold-at-least =
    { $count ->
        [one] au moins { $count } vendu
       *[other] au moins { $count } vendus
    }
catalog-on-sale = { $count } en vente dans « { $drop } »
catalog-planned = { $count } à venir dans « { $drop } »
catalog-paused = { $count } en pause dans « { $drop } »
catalog-left = il en reste { $count } de « { $drop } »
catalog-in-edition = dans l'édition limitée dans le temps « { $drop } »
