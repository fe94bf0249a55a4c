### Les produits, le planificateur de drops et les valeurs par défaut du studio.

## The drop planner and editor

planner-title = Créer un drop
planner-edit-title = Modifier le drop
planner-back = Retour au drop
planner-check-fields = Rien n'a été enregistré. Vérifiez les champs signalés.
planner-publish = Publier le drop
planner-publish-hint = Publie ses produits et prévient vos abonnés
planner-save = Enregistrer
planner-edit-main = La limite, la protection et la fin suivent le drop principal
planner-edit-early = Modifier l'accès anticipé

planner-step-items = Que vendez-vous ?
planner-change-currency = Changer de devise
planner-quantity = Quantité
planner-early-part = Anticipé
planner-clear-row = Videz une ligne pour la supprimer.
script-planner-remove = Supprimer { $count }
planner-limit = Limite par personne
planner-limit-raise = Pendant la vente, elle peut seulement augmenter.
demand-question = À quelle demande vous attendez-vous ?
demand-steady = Régulière
demand-rush = Tout peut partir en quelques minutes
demand-draw = Bien plus de monde que d’unités
demand-kept = Ne rien changer
demand-turns-first = Premier arrivé, premier servi.
demand-turns-room = S’il ouvre plus tard, les clients patientent dans une salle d’attente et passent dans un ordre aléatoire.
demand-turns-draw = Un tirage au sort désigne les clients.
demand-checks-protected = Pour écarter les revendeurs, chacun confirme son adresse e-mail.
demand-checks-email = Les clients confirment leur adresse e-mail, et la limite ne vaut pas par carte.

planner-step-shipping = Livraison et taxes
planner-ships = L'expédiez-vous ?
planner-ships-yes = Oui, demander une adresse
planner-ships-no = Non : numérique, billet ou retrait
planner-rates = Tarifs de livraison en { $currency }
planner-destination = Pays ou État
planner-rate = Tarif
planner-rate-tax = TVA %
planner-add-rate = Ajouter un pays ou un État
planner-region-eu = Union européenne
planner-region-other = Reste du monde
planner-ships-by = Expédition avant le (facultatif)
planner-tax = Taux de taxe en % (facultatif)
planner-tax-hint = Pour les retraits, les commandes sans livraison et les destinations sans taux propre.
planner-saves-defaults = Vos prochains drops reprendront ces tarifs. Vous pouvez les modifier dans les paramètres.

planner-step-schedule = Quand a lieu la vente ?
planner-start-now = L’ouvrir plutôt maintenant
planner-starts = Ouverture
planner-starts-hint = Laissez vide pour ouvrir maintenant.
planner-ends = Fin
planner-ends-hint = Laissez vide pour le terminer vous-même.
planner-zone = Fuseau horaire
planner-zone-hint = Par exemple Europe/Paris

planner-options = Plus d'options
planner-about = Quelques mots sur le drop
planner-first = Premier arrivé, premier servi
planner-draws = Clôture des inscriptions
planner-draws-hint = Le tirage a lieu { $time } plus tard.
planner-access = Accès anticipé pour votre newsletter
planner-access-add = Ajouter un accès anticipé pour votre newsletter
planner-who = Qui peut acheter ?
planner-access-all = Tout le monde
planner-access-early = D’abord les lecteurs de la newsletter, puis tout le monde
planner-access-early-hint = Ils choisissent en premier. Le reste est mis en vente à l’ouverture.
planner-access-only = Seulement les lecteurs de la newsletter
planner-code = Code d'accès
planner-code-hint = Choisissez-en un et envoyez-le à vos lecteurs.
planner-code-keep = Laissez vide pour ne rien changer.
planner-since = Abonnés depuis le
planner-early-starts = Les lecteurs peuvent acheter dès le
planner-early-starts-hint = Laissez vide pour commencer maintenant.
planner-hold = Délai de paiement (minutes)
planner-offer = Durée d'une offre de liste d'attente (heures)
planner-receipt-note = Mention publique sur la page du drop et les reçus (facultatif)
planner-checkout-url = Votre propre page de paiement (URL)
planner-receipt-note-hint = Suit vos informations de vendeur ou, à défaut, remplace votre nom. Tout le monde peut la lire : mettez l’adresse de retrait dans le message après le paiement.

planner-summary-units = { $count ->
    [one] { $count } unité
   *[other] { $count } unités
}
planner-summary-limit = { $count } par personne au plus
planner-summary-one-each = Un exemplaire par produit
planner-summary-protected = Les clients confirment leur e-mail
planner-summary-no-shipping = Sans livraison
planner-summary-worldwide = Livraison dans le monde entier
planner-summary-countries = Livraison dans { $count } pays
planner-summary-now = Ouvre immédiatement
planner-summary-room = Salle d’attente, dans un ordre aléatoire
planner-summary-opens = Ouverture : { $time }
planner-summary-draw = Clôture des inscriptions : { $time }
planner-summary-ends = Fin : { $time }
planner-summary-no-end = Sans date de fin
planner-summary-since = Les abonnés depuis le { $day } n’ont pas besoin de code
planner-summary-hold = { $time } pour payer

planner-error-range = Saisissez un nombre entier de { $least } à { $most }.
planner-error-quantity = Saisissez la quantité.
planner-error-in-early-access = L’accès anticipé en compte { $count } : la quantité ne peut pas être inférieure.
planner-error-no-limit = Avec une telle demande, saisissez une limite d’au moins 1.
planner-error-ships = Indiquez si vous expédiez ce produit.
planner-error-no-rates = Ajoutez au moins un pays.
planner-error-country = Choisissez un pays ou un État dans la liste.
planner-error-country-twice = « { $typed } » à la ligne { $row } est la même destination que « { $other } » à la ligne { $other_row }. Gardez l’une des deux.
planner-error-rate = Saisissez un tarif, 0 pour la livraison gratuite, ou « Non livré ».
planner-error-many-rates = { $most } pays au plus sont possibles, et l'Union européenne compte pour 27. Utilisez « Reste du monde » pour les autres.
planner-error-past-day = Cette date est passée. Choisissez-en une plus tardive.
planner-error-past = Cette heure est passée. Choisissez-en une plus tardive.
planner-error-past-start = Cette heure est passée. Choisissez-en une plus tardive, ou aucune pour ouvrir tout de suite.
planner-error-no-time = Saisissez une date et une heure.
planner-error-now-and-time = Ce drop devait ouvrir maintenant. Effacez cette heure, ou publiez à nouveau pour la garder.
planner-error-time-without-draw = Cette heure ne vaut que pour un tirage. Effacez-la ou choisissez « Bien plus de monde que d’unités ».
planner-error-before-start = Choisissez une heure après le début.
planner-error-before-runners-up = Les gagnants ont { $time } pour payer, et ce qu’ils laissent ne passe aux suivants que jusqu’à la fin. Choisissez une heure plus tardive, ou aucune.
planner-error-early-needs-later = Vos lecteurs achètent en premier : indiquez quand il ouvre pour tout le monde.
planner-error-early-too-late = Choisissez une heure avant l’ouverture pour tout le monde.
planner-error-end-stays = Une date de fin peut être déplacée, mais pas supprimée.
planner-error-zone = Saisissez un fuseau horaire comme Europe/Paris ou UTC.
planner-error-code = Utilisez de 6 à 64 caractères.
planner-error-no-access = Saisissez un code d’accès.
planner-error-sent-before = Ce formulaire a déjà été envoyé avec d'autres valeurs. Vérifiez vos drops, puis publiez à nouveau si vous en voulez un autre.
planner-undescribed = Votre drop est enregistré, mais peut-être pas une nouvelle description. Vérifiez-la sur la page du produit.
planner-error-changed = Ce drop a changé entre-temps. Enregistrez à nouveau pour remplacer ses valeurs par celles-ci.
planner-error-opened = Rien n'a été enregistré : ce drop a ouvert entre-temps, seules ces règles sont donc modifiables.
planner-error-entrants = Rien n’a été enregistré : des personnes sont déjà dans la salle d’attente. Gardez la salle, la protection, la présence ou non d’une limite et tous les articles dans leur ordre, chacun avec une quantité. Les prix et les dates peuvent changer, et la page du drop permet d’ajouter du stock et des articles.

## Defaults

defaults-intro = Les nouveaux drops partent de ces conditions. Les drops existants ne changent pas.
defaults-saved = Valeurs par défaut enregistrées.
defaults-seller = Vendeur
defaults-sold-by = Les nouveaux drops sont vendus par <bdi>{ $name }</bdi>.
defaults-no-seller = Vous n'avez pas encore d'informations de vendeur.
defaults-edit-seller = Modifier les informations de vendeur

## Errors of the API

field-draft-in-drop = n'est pas possible, car le produit a déjà eu un drop
field-one-currency = doit être la même dans tous les tarifs de livraison
field-defaults-currency = est nécessaire, car les tarifs par défaut sont en { $currency } et pas le produit
detail-duplicate-early-access = Ceci est l'accès anticipé de { $drop }. Dupliquez plutôt ce drop.
detail-duplicate-currency = Le produit a maintenant une autre devise, le prix et les tarifs de livraison ne peuvent donc pas être copiés. Créez un nouveau drop.

## A drop's price, timed editions and the message after payment

planner-edition = Vendre tout ce qui est commandé jusqu’à la date de fin
planner-edition-hint = Aucun article n’a alors de quantité : vendez les pièces limitées dans un autre drop. La limite par personne est de 10, sauf si vous en saisissez une.
planner-message = Message après le paiement
planner-message-label = Message privé pour les clients (facultatif)
planner-message-hint = Une adresse de retrait ou un lien de téléchargement, par exemple. Un article gratuit ne compte que s’il est choisi ou si tout le drop est gratuit.
planner-message-product = Pour les acheteurs de
planner-message-any = N’importe quel article
planner-message-absent = Un article absent de ce drop
planner-message-early = S’il est vide, le message du drop principal s’applique.
planner-message-change = Les clients voient les modifications sur leur commande, mais n’en sont pas avertis.
planner-error-edition-end = Une édition limitée dans le temps a besoin d’une date de fin.
planner-error-edition-draw = Tout le monde peut acheter une édition limitée dans le temps : elle n’a pas de tirage au sort.
planner-error-ended = Rien n’a été enregistré : ce drop s’est terminé entre-temps, seuls son message, ses tarifs et ses créneaux de retrait peuvent changer.
field-edition = a besoin d’une fin et n’admet ni tirage au sort ni seuil de stock bas. Pour la désactiver, indiquez les variantes et leurs quantités
field-not-in-edition = doit être omis, car une édition limitée dans le temps n’a pas de quantité
field-not-with-stock = ne peut pas être combiné avec une nouvelle quantité
field-only-in-edition = ne vaut que pour une édition limitée dans le temps
field-price-currency = doit être la devise du drop, celle de son produit à sa création
field-price-in = doit être { $currency }, car la devise d’un drop ne peut pas changer
field-with-shipping = avec un tarif de livraison : { $why }
field-cover-sku = doit être l’un des articles du drop
field-message-control = ne doit contenir aucun caractère de contrôle, hormis les sauts de ligne et les tabulations
detail-edition-no-quantity = Ce drop est une édition limitée dans le temps : il n’a pas de quantité à modifier.
