### L'en-tête et la grille d'un drop à plusieurs articles.

grid-count =
    { $count ->
        [one] { $count } article
       *[other] { $count } articles
    }
grid-one-of-each = { $count } pièces, une de chaque
grid-open-now = Ouvert
grid-note-room = Rien ne presse : choisissez vos favoris dès { $time }.
grid-note-draw = Rien ne presse : un tirage au sort décide.
grid-about = À propos
grid-heading = Dans ce drop
grid-filter = Filtrer par nom
grid-no-match = Aucun article ne porte ce nom. Essayez avec moins de lettres.
grid-select = Choisir
grid-selected = Choisi
grid-gone = Plus disponibles
grid-only-one = Un seul exemplaire
grid-more = Aussi dans ce drop
grid-see-all = Voir les { $count } articles
grid-step-favourites = Choisissez vos favoris
grid-step-free = La participation est gratuite et sans obligation d'achat.
grid-step-order = Nous tirons l'ordre au sort
grid-step-choose = Faites votre choix
grid-step-leftovers = Ce qui reste après la salle d'attente va aux premiers arrivés.
grid-step-pay = Payez tranquillement
grid-good-to-know = Bon à savoir
grid-next-drop = Soyez là la prochaine fois
grid-next-drop-note = Les abonnés sont informés des nouveaux drops.
grid-visit = Découvrir <bdi>{ $creator }</bdi>
