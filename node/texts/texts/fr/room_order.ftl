### The page on which anybody can verify the order of a waiting room.

shuffle-title = La salle d'attente : { $name }
shuffle-heading = Comment marche la salle d'attente
shuffle-step-key = <b>Une clé secrète fixe l'ordre à l'avance.</b> Son empreinte est publiée, et toute modification ultérieure se verrait.
shuffle-step-join = <b>On entre avant l'ouverture du drop.</b> Arriver tôt ne donne aucun avantage.
shuffle-step-order = <b>Les exemplaires sont proposés dans un ordre aléatoire.</b> Chacun obtient son premier choix encore disponible. Les autres attendent dans le même ordre.
shuffle-step-publish = <b>La clé et la liste des participations sont publiées.</b> Tous ceux qui calculent l'ordre obtiennent le même.
shuffle-check-here = Vérifier l'ordre
shuffle-limits = Ce que cela ne peut pas prouver
shuffle-limits-key = La vérification montre que l'ordre n'a pas été modifié. Mais la personne qui gère cette boutique pourrait lire la clé à l'avance et s'en servir pour favoriser quelqu'un. Seul un tirage au sort l'empêche.
shuffle-limits-list = La liste ne prouve ni que ses participations viennent de personnes différentes, ni pourquoi la boutique a passé le tour de quelqu'un.
shuffle-key-hash = L'empreinte de la clé. Gardez-la avant l'ouverture pour la comparer ensuite :
shuffle-own-program-use = Enregistrez <a href="{ $program }" download="draw.py">ce programme</a> et la liste, puis lancez <code>python3 draw.py { $drop }-waiting-room.json</code>. Il affiche tous les participants dans leur ordre. Une fois le drop terminé, ajoutez le fichier du registre des ventes pour vérifier aussi les offres.
shuffle-finds-key = La clé correspond à l'empreinte sous Détails.
shuffle-finds-other-key = La clé ne correspond pas à l'empreinte publiée.
shuffle-finds-list = Participations dans la liste : { $count }.
shuffle-finds-other-list = La liste ne correspond pas à son empreinte.
shuffle-finds-place = Votre rang : { $place }.
shuffle-finds-place-for = Votre rang pour { $size } : { $place }.
shuffle-finds-other-place = Selon la boutique : { $place }.
shuffle-finds-passed-over = Participants dont la boutique dit avoir passé le tour, et que d'autres pouvaient donc dépasser : { $count }.
shuffle-finds-you-passed-over = Vous en faites partie. Cela arrive si votre réseau ou votre domaine e-mail a déjà réservé sa part, ou si vous quittez la liste d'attente ou ne pouvez plus acheter.
shuffle-finds-offers = Le registre des ventes suit l'ordre. Participants ayant reçu une offre : { $count }.
shuffle-finds-offers-later = Les offres pourront être comparées à l'ordre une fois le drop terminé et son registre des ventes publié.
shuffle-finds-overtaken = La ligne { $count } du registre des ventes saute { $alias }, dont c'était le tour.
shuffle-finds-other-ledger = Le registre des ventes ne correspond pas à son empreinte.
shuffle-finds-right = Ordre vérifié
shuffle-finds-right-so-far = Clé et liste vérifiées
shuffle-finds-nothing = Les fichiers ne se sont pas chargés. Réessayez dans un instant.
shuffle-finds-no-https = Ce navigateur ne vérifie l'ordre que sur les pages en https.

detail-no-room-file = Ce drop n'existe pas, ou n'a pas de salle d'attente.
detail-room-file-later = La clé et la liste des participants sont publiées à l'ouverture du drop.
