### La salle d'attente sur la page d'un drop et dans le module intégré, et ce que les acheteurs apprennent sur les parts.

## Avant l'ouverture

room-page-opens = Ouverture de la salle d'attente : { $time }.
room-page-open = La salle d'attente est ouverte.
room-page-count = En attente : { $count }.
room-page-fair = Entrez avant l'ouverture du drop. L'ordre est mélangé : entrer tôt ne donne aucun avantage.
room-page-pick = Choisissez jusqu'à { $count } articles, votre préféré d'abord. Vous obtenez le premier encore disponible.
room-page-how = Ceux qui sont dans la salle d'attente à l'ouverture passent dans un ordre mélangé. Les autres viennent ensuite.
room-page-join = Entrer en salle d'attente
room-page-join-note = C'est gratuit. Vous ne payez que si votre tour vient et que vous validez l'achat.
room-page-change = Modifier mon choix
room-page-change-note = Modifier votre choix ne change pas votre rang dans l'ordre.
room-page-add = Ajouter à mes choix
room-page-choose = Choisir
room-page-choice = Choix { $number }
room-page-choices = Vos choix : { $count } sur { $most }
room-page-prefer = Mettre en premier choix
room-page-too-many = Vous pouvez choisir jusqu'à { $count } articles. Retirez-en un d'abord.
room-page-ready = Votre session est ouverte. Choisissez un article pour entrer tant que la salle d'attente est ouverte.
room-page-not-open = La salle d'attente n'est pas encore ouverte.
room-page-closed = La salle d'attente est fermée : rien n'a été modifié.
room-page-entered = Vous êtes dans la salle d'attente.
room-page-stay = Vous n'aurez rien à faire à l'ouverture. Gardez cette page ouverte pour voir votre résultat.
room-page-chosen = Votre choix : <bdi>{ $item }</bdi>
room-page-quantity = Quantité : jusqu'à { $count }
room-page-price-risen = <bdi>{ $item }</bdi> : le prix est passé de { $before } à { $price }.
room-page-leave = Quitter la salle d'attente
embed-room-join = Entrer en salle d'attente
embed-room-opens-in = La salle d'attente ouvre dans { $time }
embed-sale-in = Début de la vente dans { $time }
embed-sale = Début de la vente : { $time }
embed-room-opens = Ouverture de la salle d'attente : { $time }
embed-room-fair = L'ordre est mélangé : entrer tôt ne donne aucun avantage.

## Le résultat. { $place } est un ordinal, comme « 14e ».

room-page-shuffled = La salle d'attente est passée en premier, dans un ordre mélangé. <a href="/drops/{ $drop }/draw">Vérifier l'ordre</a>
room-page-offering = Le drop est ouvert.
room-page-offering-note = Les articles sont réservés dans l'ordre mélangé. Votre résultat arrive dans un instant.
room-page-paused = Vous gardez votre rang pendant que le drop est en pause.
room-page-ordered = Votre tour est venu et vous avez commandé.
room-page-lapsed = Votre tour est venu, mais cette réservation a pris fin.
room-page-waiting = Pas encore. Vous êtes sur la liste d'attente.
room-page-place = Votre rang après le mélange : { $place }. Exemplaires du drop : { $stock }.
room-page-place-for = Votre rang parmi ceux qui ont choisi <bdi>{ $item }</bdi> : { $place }. Exemplaires : { $stock }.
room-page-some-unpaid = Ce qui n'est pas payé à temps passe au suivant. Nous vous préviendrons si votre tour vient.
room-page-far = Votre tour est peu probable : bien plus de personnes vous précédaient qu'il n'y a d'exemplaires impayés. Nous vous préviendrons s'il vient.
room-page-all-sold = Tout ce que vous avez choisi est vendu. Votre tour ne viendra que si des exemplaires sont rendus ou ajoutés.
room-page-out = Vous n'êtes plus sur la liste d'attente.
room-page-ended = Le drop est terminé. Vous n'êtes plus en attente.
room-page-cancelled = Le drop a été annulé. Vous n'êtes plus en attente.
room-page-unavailable = Ce drop a été retiré. Rien n'est attribué tant qu'il n'est pas rétabli.

## Parts et commandes impayées

share-page-reached = Des acheteurs de votre réseau ou de votre domaine de messagerie ont déjà réservé leur part de ce drop sans l'avoir payée. Sur la liste d'attente, votre tour viendra à mesure qu'ils paient, s'il reste des exemplaires.
share-page-passed-over = D'autres sont passés avant vous, car des acheteurs de votre réseau ou de votre domaine de messagerie avaient réservé leur part de ce drop sans l'avoir payée. Vous restez sur la liste d'attente.
share-page-unpaid = Voir vos commandes impayées
share-page-unconfirmed = Confirmez votre adresse e-mail maintenant. Sinon, vous pourriez n'avoir que { $minutes } min pour payer quand votre tour viendra.
