### Relancer un drop, et où sont ses exemplaires.

## L'API

problem-run_exists = Cette édition existe déjà
detail-run-exists = La série a déjà un drop à ces dates : { $drop }. Rien n'a été créé.
field-repeats = doit désigner un de vos drops ; aucun des deux ne peut être un accès anticipé
field-units-from = doit désigner un de vos drops et des articles communs aux deux drops, sans dépasser leur stock ; pour un accès anticipé, son drop principal
field-early-item-limit = ne peut qu'augmenter, car l'accès anticipé a déjà des commandes de ce produit
detail-units-gone = L'autre drop n'a pas autant d'exemplaires de « { $sku } ». Il en reste : { $left }.
detail-units-moved = Des exemplaires de « { $sku } » sont déjà passés dans { $drop }. Il en reste : { $left }.
detail-duplicate-moved = Ce qui restait de ce drop est passé dans { $drop }.

## Pages publiques

stock-early-first = L'accès anticipé passe en premier. Ce qu'il en restera sera vendu ici.
ledger-run-again = Exemplaires transférés à un drop ultérieur : { $count }. Le fichier les indique comme mis de côté.

## Le formulaire du drop

rerun-action = Relancer
rerun-went-on = Les invendus sont passés dans <a href="/studio/drops/{ $drop }">un drop ultérieur</a>.
rerun-choice = Que vendre
rerun-left = Ce qui reste
rerun-same = Les mêmes quantités
rerun-of = Vous relancez <a href="/studio/drops/{ $drop }"><bdi>{ $name }</bdi></a>.
rerun-still-sells = Ce drop n'est pas terminé, ses exemplaires y restent donc. Terminez-le d'abord pour vendre ce qui reste.
rerun-nothing-left = Il n'en reste rien.
rerun-moves =
    { $count ->
        [one] Son exemplaire invendu passe dans le nouveau drop.
       *[other] Ses { $count } exemplaires invendus passent dans le nouveau drop.
    }
rerun-missing =
    { $count ->
        [one] Pour les mêmes quantités, il faut un exemplaire de plus. Vérifiez que vous l'avez.
       *[other] Pour les mêmes quantités, il faut { $count } exemplaires de plus. Vérifiez que vous les avez.
    }
rerun-held =
    { $count ->
        [one] Un exemplaire est encore réservé et y reste.
       *[other] { $count } exemplaires sont encore réservés et y restent.
    }
rerun-moved = Des exemplaires sont déjà passés dans <a href="/studio/drops/{ $drop }"><bdi>{ $name }</bdi></a>.
rerun-sold-pieces = Ces pièces uniques ont été vendues et ne sont pas reprises : <bdi>{ $names }</bdi>.
rerun-sold-pieces-hint = Ce qui n'avait qu'un exemplaire compte comme pièce unique. Si vous en avez d'autres, ajoutez à nouveau le produit.
rerun-pieces-on-sale = Ces pièces uniques sont encore dans ce drop et ne sont pas reprises : <bdi>{ $names }</bdi>.
rerun-more-pieces = { $names } et { $count } de plus
rerun-delayed = Son expédition a été retardée. La date d'expédition n'est donc pas reprise.
rerun-dates = Les prochaines dates sont déjà remplies. Si vous changez l'ouverture ou le premier jour de retrait, les dates auxquelles vous ne touchez pas suivent.
rerun-error-moved = Rien n'a été publié : certains de ces exemplaires sont passés dans un autre drop depuis l'ouverture de cette page.
