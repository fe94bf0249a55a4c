### Shipping addresses.

## Labels. The kinds are those of Google's address metadata.

address-title = Adresse de livraison
address-country = Pays
address-name = Prénom et nom
address-street = Numéro et rue
address-line2 = Complément d'adresse ou société
address-line2-district = Complément d'adresse et quartier
address-city =
    { $kind ->
        [district] District
        [post_town] Ville
        [suburb] Localité
       *[city] Ville
    }
address-region =
    { $kind ->
        [area] Région
        [county] Comté
        [department] Département
        [district] District
        [emirate] Émirat
        [island] Île
        [oblast] Oblast
        [parish] Paroisse
        [prefecture] Préfecture
        [state] État
       *[province] Province
    }
address-postal-code =
    { $kind ->
        [eircode] Eircode
        [pin] Code PIN
        [zip] Code ZIP
       *[postal] Code postal
    }
address-phone = Téléphone, pour le transporteur
address-optional = { $label } (facultatif)

## Buttons

address-change = Modifier l'adresse
address-save = Enregistrer l'adresse
address-update-country = Actualiser pour ce pays

## Errors

address-missing = Le champ « { $label } » est obligatoire.
address-country-error = Choisissez un pays dans la liste.
address-postal-code-error = Saisissez un code valide, par exemple { $example }.
address-region-error = Choisissez dans la liste.
address-select = Choisir…
address-no-number = Manque-t-il le numéro ? Ajoutez-le, ou continuez s'il n'y en a pas.
address-territory = Ce code postal relève d'un autre territoire ({ $country }). La livraison et les taxes sont calculées pour celui-ci.
address-territory-error = Ce code postal relève d'un autre territoire ({ $country }). Cette commande ne peut pas y être expédiée.
address-phone-error = Saisissez un numéro valide ou laissez ce champ vide.
address-too-long = Utilisez au plus { $most } caractères.
address-invalid = Vérifiez cette saisie.
