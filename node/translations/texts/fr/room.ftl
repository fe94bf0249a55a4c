### La salle d'attente sur la page d'un drop et dans le module intégré, et ce que les acheteurs apprennent sur les parts.

## Avant l'ouverture

room-page-opens = Ouverture de la salle d'attente : { $time }.
room-page-open = La salle d'attente est ouverte.
room-page-count =
    { $count ->
        [one] { $count } personne attend.
       *[other] { $count } personnes attendent.
    }
room-page-fair = Vous pouvez entrer jusqu'à l'ouverture. L'ordre de passage est tiré au sort : inutile d'arriver tôt.
room-page-how = Les personnes en salle d'attente à l'ouverture sont servies dans un ordre tiré au sort, à raison d'un article par tour. Les autres passent ensuite.
room-page-join = Entrer en salle d'attente
room-page-join-note = C'est gratuit. Vous ne payez que si votre tour vient et que vous validez l'achat.
room-page-ready = Votre session est ouverte. Dès que la salle d'attente est ouverte, choisissez un article pour y entrer.
room-page-not-in = Vous n'êtes pas encore dans la salle d'attente. Choisissez un article pour y entrer.
room-page-not-open = La salle d'attente n'est pas encore ouverte.
room-page-closed = La salle d'attente est fermée : rien n'a été modifié.
room-page-entered = Vous êtes dans la salle d'attente.
room-page-stay = Vous n'aurez rien à faire à l'ouverture. Gardez cette page ouverte pour voir votre résultat.
room-page-leave = Quitter la salle d'attente
room-page-left = C'était votre dernier choix : vous avez quitté la salle d'attente.
embed-room-join = Entrer en salle d'attente
embed-room-opens-in = La salle d'attente ouvre dans { $time }
embed-sale-in = Début de la vente dans { $time }
embed-entrants-first = Pour l'instant, seuls les participants peuvent acheter. Le reste sera ouvert à tous dans { $time } au plus tard.
embed-sale = Début de la vente : { $time }
embed-room-opens = Ouverture de la salle d'attente : { $time }
embed-room-fair = L'ordre de passage est tiré au sort : inutile d'arriver tôt.

## Le résultat

room-page-shuffled = Les personnes en salle d'attente ont été servies en premier, dans un ordre tiré au sort. <a href="/drops/{ $drop }/draw">Vérifier l'ordre</a>
room-page-offering = Le drop est ouvert.
room-page-offering-note = Votre résultat arrive dans un instant.
room-page-paused = Vous gardez votre place pendant que le drop est en pause.
room-page-ordered = Vous avez passé commande.
room-page-lapsed = Votre tour est venu, mais cette réservation a pris fin.
room-page-some-unpaid = Ce qui n'est pas payé à temps passe au suivant. Nous vous préviendrons si votre tour vient.
room-page-far = Vos chances sont minces : bien plus de personnes vous précédaient qu'il ne reste d'articles impayés. Nous vous préviendrons si votre tour vient.
room-page-all-sold = Tout ce que vous avez choisi est vendu. Votre tour ne viendra que si des exemplaires sont rendus ou ajoutés.
room-page-out = Vous n'êtes plus sur la liste d'attente.
room-page-missed = La salle d'attente est fermée. Les personnes qui y étaient passent en premier.
room-page-ended = Le drop est terminé. Vous n'êtes plus en attente.
room-page-cancelled = Le drop a été annulé. Vous n'êtes plus en attente.
room-page-unavailable = Ce drop a été retiré. Rien n'est attribué tant qu'il n'est pas rétabli.

## Les choix, en salle d'attente, pour un tirage ou sur la liste d'attente. { $place } est un ordinal, comme « 14e ».

picks-choose = Choisir
picks-add = Ajouter à ma sélection
picks-number = Choix { $number }
picks-on-waitlist = Sur liste d'attente
picks-count =
    { $count ->
        [one] { $count } article choisi
       *[other] { $count } articles choisis
    }
picks-only = Votre choix : <bdi>{ $item }</bdi>
picks-quantity = Quantité : jusqu'à { $count }
picks-prefer = Mettre en premier choix
picks-how-many = Combien en voulez-vous ?
picks-want-fewer = J'en veux moins
picks-want-more = J'en veux plus
picks-too-many = Vous pouvez choisir jusqu'à { $count } articles. Retirez-en d'abord un.
picks-out-of-range = Choisissez un nombre entre 1 et { $count }.
picks-no-option = Choisissez d'abord une option.
picks-merged = Votre sélection avait changé entre-temps, peut-être sur un autre appareil. La voici à jour.
picks-not-in-draw = Vous ne participez pas encore au tirage. Choisissez un article pour participer.
picks-left-draw = C'était votre dernier choix : vous ne participez plus au tirage.
picks-withdrawn = Votre choix n° { $number } a été retiré de la vente. Rien ne change pour le reste de votre sélection.
picks-sold-early = { $item } : tout a été vendu pendant l’accès anticipé.
picks-price-risen = { $item } : le prix est passé de { $before } à { $price }.
picks-next-for = Vous êtes en tête de liste pour { $item }.
picks-sold-waiting = { $item } : tout est vendu. Vous restez sur la liste en cas de retour.
picks-place-for = Vous êtes { $place } sur la liste d'attente pour { $item }.
picks-waiting-for = Vous êtes sur la liste d'attente pour { $item }.
picks-others-available =
    { $count ->
        [one] { $count } autre article est disponible.
       *[other] { $count } autres articles sont disponibles.
    }
picks-in-part = { $item } : nous vous en avons réservé { $count } sur { $wanted }. Vous gardez votre place pour le reste.
picks-others-kept = Vous restez sur la liste d'attente pour { $items }.
picks-confirm-remove = Renoncer à votre place sur la liste d'attente pour { $item } ?
picks-confirm-leave = Quitter la liste d'attente et renoncer à votre place ?
picks-no-pickup-time = Un article que vous attendez est uniquement disponible en retrait, et il ne reste aucun créneau. Vous gardez votre place au cas où un créneau serait ajouté.
picks-at-limit = D'autres passent avant vous tant que votre limite est atteinte ou que vous devez patienter après des réservations impayées. Vous gardez votre place.
picks-leftovers = Le reste vous est réservé, ainsi qu'aux autres participants (fin : { $time }).
picks-entrants-first = Les inscrits choisissent en premier (fin : { $time }). La liste d'attente vous est ouverte.

## Parts et commandes impayées

share-page-reached = Des acheteurs de votre réseau ou de votre domaine de messagerie viennent de réserver ou d'acheter leur part de ce drop. Rejoignez la liste d'attente pour passer après eux, tant qu'il reste des unités.
share-page-moved-back = Des réservations de votre réseau ou domaine de messagerie n'ont pas été payées. D'autres passent donc avant vous, même en s'inscrivant plus tard.
share-page-passed-over = D'autres passent avant vous pour le moment, car des acheteurs de votre réseau ou de votre domaine de messagerie viennent d'avoir leur part de ce drop. Vous gardez votre place.
share-page-unpaid = Voir vos commandes impayées
share-page-unconfirmed = Confirmez votre adresse e-mail maintenant. Sinon, vous pourriez n'avoir que { $minutes } min pour payer quand votre tour viendra.

## Where a buyer stands. Emails use these texts too, so they have no markup. Headlines are set in large type.

standing-outside = Vous n'y êtes pas encore.
standing-in = Vous y êtes.
standing-won =
    { $count ->
        [one] C'est à vous.
       *[other] Ils sont à vous.
    }
standing-lost = Pas cette fois.
standing-next = Vous êtes en tête.
standing-in-line = Vous êtes sur la liste.
standing-moved-back = D'autres passent avant.
standing-outside-room = Vous n'êtes pas encore dans la salle d'attente.
standing-outside-draw = Vous ne participez pas encore au tirage.
standing-join-room = Un seul choix suffit pour entrer dans la salle d'attente.
standing-join-draw = Un seul choix suffit pour participer au tirage.
standing-pay =
    { $count ->
        [one] Commandez à temps pour garder cet article.
       *[other] Commandez à temps pour garder ces articles.
    }
standing-missed =
    { $count ->
        [one] Quelqu'un d'autre a obtenu { $items }.
       *[other] D'autres ont obtenu { $items }.
    }
standing-comma = { $first }, { $next }
standing-and = { $first } et { $last }

## Around that statement, on the page

standing-opens = Ouverture : { $time }
standing-tap-heart = Touchez le cœur de vos favoris, par ordre de préférence.
standing-second-pick = Ajoutez un deuxième favori
standing-second-pick-why = Le premier peut revenir à une autre personne.
standing-up-to = Choisissez jusqu'à { $count } articles.
standing-random = L'ordre est tiré au sort.
standing-choose = Choisir mes favoris
standing-your-pick = Votre { $place } choix
standing-leftovers = Choisissez parmi ce qui reste
standing-see-left = Voir ce qui reste
standing-all-items = Tous les articles
standing-why-email = Où pouvons-nous vous écrire ?
standing-check-email = Consultez vos e-mails
standing-dock = Étape suivante
