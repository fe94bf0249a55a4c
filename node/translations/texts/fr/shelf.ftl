### L'étagère et les produits dans le studio.

catalog-add = Ajouter un produit
catalog-pick = Choisir un produit
catalog-pick-another = Ce produit a été supprimé. Choisissez-en un autre.
catalog-empty = Ajoutez votre premier produit
catalog-status = Statut
catalog-all = Tous
catalog-tab-drafts = Brouillons
catalog-draft = Brouillon
catalog-draft-hint = Masqué jusqu'à sa publication ou celle de son premier drop.
catalog-published = Publié
catalog-published-hint = Visible dans la recherche et dans la liste de tous vos produits.
catalog-was-announced = Un drop a annoncé ce produit : il ne peut plus redevenir un brouillon.
catalog-search = Nom ou tag
catalog-search-continues = Aucun résultat pour l'instant. La recherche continue à la page suivante.
catalog-no-results = Aucun produit trouvé
catalog-view = Voir
catalog-saved = Produit enregistré.
catalog-name = Nom
catalog-description = Description (facultatif)
# As in English
catalog-photos = Photos
catalog-photos-hint = 8 au plus. La première sert de couverture.
catalog-portrait = Photo de profil
# As in English
catalog-photo = Photo { $number }
catalog-photo-keep = Garder
catalog-price = Prix
catalog-currency = Devise
catalog-price-hint = Un nouveau prix vaut pour les nouveaux drops. Ceux-ci gardent le leur :
catalog-more-drops = Voir tous les drops
catalog-details = Tags, sécurité et plus
# As in English
catalog-tags = Tags
catalog-tags-hint = Séparez-les par des virgules.
catalog-sku = Référence (UGS)
catalog-sku-hint = Votre propre numéro d'article, pour les bons de livraison et les exports. Chaque taille ou variante enregistrée a son propre champ.
catalog-error-sku-of-former-variant = Cette variante n'est plus dans la liste. Videz ce champ et enregistrez, puis saisissez la référence sous le nouveau nom.
catalog-safety = Fabricant et informations de sécurité
catalog-safety-hint = Nom, adresse et e-mail du fabricant, et avertissements éventuels.
catalog-message-hint = Seuls ceux qui ont payé ce produit le lisent, quel que soit le drop.
catalog-fresh-hint = Il part de votre dernière fournée, et les invendus ne vont pas sur votre étagère.
catalog-fresh = Fait frais pour chaque drop
catalog-image-url = URL de l'image
catalog-image-url-hint = Une image d'un autre site, utilisée en l'absence de photos.
catalog-save-and-plan = Continuer vers le drop
catalog-save-only = Enregistrer pour plus tard
catalog-delete = Supprimer le produit
catalog-delete-title = Supprimer ce produit ?
catalog-delete-hint = Il disparaît de votre page et de la recherche, et ne peut plus être vendu dans de nouveaux drops. Les commandes gardent son nom et sa couverture. Cette action est irréversible.
catalog-delete-drops = Ces drops continuent de vendre si vous ne les annulez pas :
catalog-deleted = Produit supprimé.
catalog-is-deleted = Ce produit a été supprimé. Ses drops et ses commandes sont inchangés.
catalog-error-name = Saisissez un nom.
catalog-error-currency = Choisissez la devise du prix.
catalog-error-changed = Ce produit a changé entre-temps. Enregistrez à nouveau pour remplacer ses valeurs par celles-ci.
catalog-error-sent-before = Ce formulaire a déjà été envoyé. Vérifiez vos produits, puis enregistrez à nouveau si vous en voulez un autre.
catalog-variants = Tailles ou variantes
catalog-variants-hint = Facultatif. Une par ligne, par exemple « Noir / M ». Pour un prix propre, écrivez « A1 = 145 ». Pour une photo propre à la variante, ajoutez son lien en fin de ligne.
catalog-more-images = Autres URL d’images
catalog-more-images-hint = Une par ligne. Elles s’affichent tant que l’autre site les conserve.
catalog-sold = Vendu
catalog-sold-units =
    { $count ->
        [one] { $count } vendu
       *[other] { $count } vendus
    }
catalog-on-sale = { $count } en vente dans « <bdi>{ $drop }</bdi> »
catalog-planned = { $count } à venir dans « <bdi>{ $drop }</bdi> »
catalog-paused = { $count } en pause dans « <bdi>{ $drop }</bdi> »
catalog-in-edition = dans l'édition limitée dans le temps « <bdi>{ $drop }</bdi> »

shelf-products = Produits
shelf-product-count = { $count ->
    [one] { $count } produit
   *[other] { $count } produits
}
shelf-more = Plus
shelf-tab-shelf = Sur l'étagère
shelf-tab-drop = En drop
shelf-column-shelf = Étagère
shelf-column-drop = En drop
shelf-units-on-shelf = { $count } sur l'étagère
shelf-units-in-drop = { $count } dans un drop
shelf-units-gone = { $count } hors stock
shelf-sold-pieces = Pièces vendues
shelf-variant = Variante
shelf-no-variant = Sans variante
shelf-sold-elsewhere = Vendu ailleurs
shelf-how-many-sold = Combien ont été vendues ailleurs
shelf-came-back = De retour
shelf-made-more = Un de plus
shelf-edit = Modifier
shelf-saved = Enregistré.
shelf-check = À recompter
shelf-check-counts = Recomptez votre étagère
shelf-how-many = Combien sur votre étagère ?
shelf-besides-drops = En plus de { $count } dans un drop
shelf-set-count = Valider
shelf-not-counted = Les quantités apparaîtront à la fin de la mise à jour de la boutique.
shelf-cancel-hold = Annuler la réservation
shelf-cancel-hold-effect = Il n'est pas payé. Si vous annulez la réservation, tout le panier est libéré, et l'exemplaire compte comme vendu ailleurs.
shelf-keep-hold = La maintenir
shelf-go-back = Retour
shelf-error-number = Saisissez un nombre entier, comme 0 ou 12.
shelf-error-sent-before = Cette page n'était plus à jour. Rien n'a été modifié.

detail-shelf-none-free = Il n'en reste ni sur l'étagère ni dans un drop. Rien n'a été modifié.
detail-shelf-few-free = Il ne vous en reste que { $count }. Rien n'a été modifié.
detail-shelf-batch = Il reste { $count } de la fournée de ce drop. Rien n’a été modifié. Pour une autre fournée, ouvrez l’article dans son drop.
detail-moves-at-once = Les inscriptions ou l’accès anticipé commenceraient tout de suite : les unités ne peuvent pas rester en vente dans leurs drops. Rien n’a été enregistré.
detail-shelf-held = Il est dans le panier de quelqu'un (commande { $reference }).
detail-shelf-being-paid = Quelqu'un est en train de le payer, donc rien n'a été modifié. S'il est déjà parti, remboursez la commande { $reference } une fois payée.
detail-shelf-none-away = Il ne peut pas en revenir plus qu'il n'en est parti : { $count }. Rien n'a été modifié.
detail-shelf-changed = La quantité est passée à { $count } entre-temps. Vérifiez-la et saisissez-la de nouveau.
detail-not-on-shelf = Il en reste { $left } de « { $sku } » sur votre étagère, ce qui ne suffit pas. Rien n'a été modifié.
field-from-shelf = demande une quantité au moins aussi grande
field-shelf-variant = doit être une variante du produit
field-shelf-per-variant = doit plutôt être indiqué pour chaque variante
field-shelf-kind = ne convient pas à ce type de modification
field-came-back-needs-restock = nécessite restock ou returned
detail-variant-name-taken = Une autre variante de ce produit s'appelle ou s'appelait « { $name } ». Rien n'a été enregistré.
field-shelf-query = ou drop_id est nécessaire, mais pas les deux
problem-unit_held = L'exemplaire est réservé
problem-unit_being_paid = L'exemplaire est en cours de paiement
problem-moves_at_once = Les unités seraient transférées tout de suite
