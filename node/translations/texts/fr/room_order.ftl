### The page on which anybody can verify the order of a waiting room.

shuffle-title = Salle d'attente : { $name }
shuffle-heading = Comment fonctionne la salle d'attente
shuffle-step-key = <b>Une clé secrète fixe l'ordre de passage à l'avance.</b> Son empreinte est publiée : toute modification se verrait.
shuffle-step-join = <b>Chacun rejoint la salle avant l'ouverture du drop.</b> Arriver tôt ne donne aucun avantage.
shuffle-step-order = <b>L'ordre de passage est aléatoire.</b> Tout le monde passe une fois avant que quiconque obtienne un deuxième article. Ceux qui n'ont rien obtenu gardent leur rang sur la liste d'attente.
shuffle-step-publish = <b>La clé et la liste des participants sont publiées.</b> Tout le monde peut refaire le calcul et retrouver le même ordre.
shuffle-check-here = Vérifier l'ordre de passage
shuffle-limits = Ce que cette vérification ne prouve pas
shuffle-limits-key = La vérification montre que l'ordre n'a pas été modifié. Mais la personne qui gère cette boutique pourrait lire la clé à l'avance et s'en servir pour favoriser quelqu'un. Seul un tirage au sort l'empêche.
shuffle-limits-list = La liste ne prouve pas que chaque inscription correspond à une personne différente, et n'explique pas pourquoi la boutique a sauté le tour de quelqu'un.
shuffle-key-hash = Voici l'empreinte de la clé. Notez-la avant l'ouverture pour pouvoir la comparer ensuite :
shuffle-own-program-use = Enregistrez <a href="{ $program }" download="draw.py">ce programme</a> et la liste, puis lancez <code>python3 draw.py { $drop }-waiting-room.json</code>. Il affiche tous les participants dans leur ordre. Une fois le drop terminé, ajoutez le fichier du registre des ventes pour vérifier aussi les offres.
shuffle-finds-key = La clé correspond à l'empreinte indiquée dans les détails.
shuffle-finds-other-key = La clé ne correspond pas à l'empreinte publiée.
shuffle-finds-list = Participants inscrits : { $count }.
shuffle-finds-other-list = La liste ne correspond pas à son empreinte.
shuffle-finds-place = Votre rang : { $place }.
shuffle-finds-place-for = Votre rang pour { $size } : { $place }.
shuffle-finds-other-place = Selon la boutique : { $place }.
shuffle-finds-passed-over = Participants dont le tour a été sauté selon la boutique, et que d'autres ont donc pu devancer : { $count }.
shuffle-finds-you-passed-over = Vous en faites partie. Cela arrive si votre réseau ou votre domaine e-mail a déjà réservé sa part, si vous atteignez une limite, ou si vous modifiez ou abandonnez un de vos choix.
shuffle-finds-offers = Le registre des ventes respecte l'ordre de passage à chaque tour : personne n'a été servi avant son tour. Participants ayant reçu une offre : { $count }.
shuffle-finds-offers-later = Les offres pourront être comparées à l'ordre une fois le drop terminé et son registre des ventes publié.
shuffle-finds-overtaken = La ligne { $count } du registre des ventes saute { $alias }, dont c'était le tour.
shuffle-finds-other-ledger = Le registre des ventes ne correspond pas à son empreinte.
shuffle-finds-right = Ordre de passage vérifié
shuffle-finds-right-so-far = Clé et liste vérifiées
shuffle-finds-nothing = Impossible de charger les fichiers. Réessayez dans un instant.
shuffle-finds-no-https = Ce navigateur ne peut vérifier l'ordre de passage qu'en HTTPS.

detail-no-room-file = Ce drop n'existe pas, ou n'a pas de salle d'attente.
detail-room-file-later = La clé et la liste des participants sont publiées à l'ouverture du drop.
