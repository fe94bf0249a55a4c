### Les listes de drops et les archives d'un créateur.

card-products =
    { $count ->
        [one] { $count } produit
       *[other] { $count } produits
    }
archive-title = Archives
archive-empty = Les drops apparaissent ici une fois épuisés ou terminés.
archive-older = Drops plus anciens
archive-current = Voir les drops en cours
