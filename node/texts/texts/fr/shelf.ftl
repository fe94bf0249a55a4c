### L'étagère et les produits dans le studio.

catalog-add = Ajouter un produit
catalog-pick = Choisir un produit
catalog-pick-another = Ce produit a été supprimé. Choisissez-en un autre.
catalog-empty = Ajoutez votre premier produit
catalog-empty-hint = Gardez-le en brouillon jusqu'à l'annonce de son drop.
catalog-status = Statut
catalog-all = Tous
catalog-tab-published = Publiés
catalog-tab-drafts = Brouillons
catalog-draft = Brouillon
catalog-draft-hint = Masqué jusqu'à sa publication ou celle de son premier drop.
catalog-published = Publié
catalog-published-hint = Visible dans la recherche et dans la liste de tous vos produits.
catalog-was-announced = Un drop a annoncé ce produit : il ne peut plus redevenir un brouillon.
catalog-search = Nom ou tag
catalog-search-button = Rechercher
catalog-search-continues = Aucun résultat pour l'instant. La recherche continue à la page suivante.
catalog-no-results = Aucun produit trouvé
catalog-no-results-hint = Essayez une autre recherche ou un autre filtre.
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
catalog-price-hint = Un nouveau prix vaut pour les nouveaux drops. Modifiez un drop pour corriger son prix avant l’ouverture. Ceux-ci gardent le leur :
catalog-more-drops = Voir tous les drops
catalog-details = Tags, sécurité et plus
# As in English
catalog-tags = Tags
catalog-tags-hint = Séparez-les par des virgules.
catalog-safety = Fabricant et informations de sécurité
catalog-safety-hint = Nom, adresse et e-mail du fabricant, et avertissements éventuels.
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
catalog-sold-at-least =
    { $count ->
        [one] au moins { $count } vendu
       *[other] au moins { $count } vendus
    }
catalog-on-sale = { $count } en vente dans « <bdi>{ $drop }</bdi> »
catalog-planned = { $count } à venir dans « <bdi>{ $drop }</bdi> »
catalog-paused = { $count } en pause dans « <bdi>{ $drop }</bdi> »
catalog-left = il en reste { $count } de « <bdi>{ $drop }</bdi> »
catalog-in-edition = dans l'édition limitée dans le temps « <bdi>{ $drop }</bdi> »
