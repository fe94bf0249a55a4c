### Relancer un drop, et où sont ses exemplaires.

## L'API

problem-run_exists = Cette édition existe déjà
detail-run-exists = La série a déjà un drop à ces dates : { $drop }. Rien n'a été créé.
field-fresh-products = doit contenir au plus { $most } identifiants de produits, et `fresh` doit valoir false
field-repeats = doit désigner un de vos drops ; aucun des deux ne peut être un accès anticipé, et les deux sont non répertoriés ou aucun
field-no-early-access = nécessite un drop avec accès anticipé
field-units-from = doit désigner un de vos drops et des articles communs aux deux drops, sans dépasser leur stock ; pour un accès anticipé, son drop principal
field-early-item-limit = ne peut qu'augmenter, car l'accès anticipé a déjà des commandes de ce produit
detail-units-gone = L'autre drop n'a pas autant d'exemplaires de « { $sku } ». Il en reste : { $left }.
detail-units-moved = Des exemplaires de « { $sku } » sont déjà passés dans { $drop }. Il en reste : { $left }.
detail-duplicate-moved = Ce qui restait de ce drop est passé dans { $drop }.

## Pages publiques

series-open = Ouvert en ce moment
series-opens = Ouverture du prochain drop : { $time }
series-current = Le drop en cours
series-elsewhere = Désormais dans un autre drop
series-go = Voir le drop
stock-early-first = L'accès anticipé passe en premier. Ce qu'il en restera sera vendu ici.
ledger-run-again = Exemplaires transférés à un drop ultérieur : { $count }. Le fichier les indique comme mis de côté.

## Le formulaire du drop

rerun-action = Relancer
rerun-went-on = Les invendus sont passés dans <a href="/studio/drops/{ $drop }">un drop ultérieur</a>.
rerun-of = Vous relancez <a href="/studio/drops/{ $drop }"><bdi>{ $name }</bdi></a>.
rerun-more-pieces = { $names } et { $count } de plus
rerun-delayed = Son expédition a été retardée. La date d'expédition n'est donc pas reprise.
rerun-missing-pieces = Pièces omises, car absentes de votre étagère : <bdi>{ $names }</bdi>.
rerun-exists = Vous avez déjà relancé ce drop :
rerun-latest = Repartir plutôt du dernier drop de cette série
rerun-after = Planifier le suivant
rerun-which-fresh = Faites-vous quelque chose de frais pour chaque drop ?
rerun-single-items = Ce que vous faites frais reprend sa dernière quantité. Vérifiez, puis publiez.
rerun-error-exists = Rien n'a été publié : vous avez déjà un drop à ces dates.
repeat-opens-closes = Ouverture <b>{ $opens }</b>, clôture <b>{ $closes }</b>.
repeat-opens = Ouverture <b>{ $opens }</b>.
repeat-now-closes = Ouverture <b>immédiate</b>, clôture <b>{ $closes }</b>.
repeat-now = Ouverture <b>immédiate</b>.
repeat-early = Accès anticipé dès <b>{ $opens }</b>.
repeat-early-now = Accès anticipé dès <b>maintenant</b>.
repeat-draw = Fin des inscriptions <b>{ $closes }</b>.
repeat-pickup = Retrait : <b>{ $days }</b>
repeat-ships-by = Expédition d'ici le <b>{ $day }</b>
repeat-cart = Ajouter un panier pour réunir plusieurs articles dans une commande
repeat-more = Tout modifier
repeat-price = Prix { $currency }
repeat-units = Quantité
repeat-price-of = { $name } : prix
repeat-units-of = { $name } : quantité
repeat-former-price = La dernière fois : { $price }
repeat-add = Ajouter autre chose
repeat-followers =
    { $count ->
        [one] Annoncé à { $count } abonné
       *[other] Annoncé à { $count } abonnés
    }
repeat-total = <bdi>{ $units }</bdi> en tout
repeat-publish = Publier
series-link = Un seul lien pour ce drop et toutes ses reprises
