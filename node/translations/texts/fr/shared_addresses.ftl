## Orders to the same address

shared-title = Commandes à la même adresse
shared-note = Une personne avec plusieurs comptes, ou une famille, des voisins ? Vérifiez avant de rembourser.
shared-task = { $count } commandes vont à la même adresse
shared-task-detail = Au-delà de votre limite. Vérifiez avant l'envoi.
shared-task-check = Vérifier les commandes à la même adresse
shared-over-limit = Au-delà de votre limite
shared-group =
    { $accounts ->
        [one] { $orders } commandes d’un seul compte
       *[other] { $orders } commandes de { $accounts } comptes
    }
shared-partial-list = Seules { $count } de ces commandes sont affichées. D’autres apparaîtront à mesure que vous les remboursez ou les expédiez.
shared-select-all = Tout sélectionner
shared-more = Autres commandes à cette adresse
shared-review = Rembourser la sélection…
shared-ship = Tout marquer comme expédié…
shared-the-selection = La sélection
shared-none = Aucune adresse partagée trouvée
shared-confirm-title = Rembourser en totalité
shared-refunding = Des remboursements de { $amount } ont été lancés.
shared-skipped = Commandes ignorées

## Errors of the API

field-no-orders = doit contenir au moins une commande
field-max-amount = est requis sauf si dry_run vaut true
field-orders-one-currency = ne doit pas mélanger les devises ; remboursez chaque devise séparément
field-order-of-drop = doit désigner une commande de ce drop
field-own-order = doit désigner une commande de l’un de vos drops
detail-refunds-more = Les remboursements s’élèveraient à { $amount }, soit plus que le montant confirmé. Rien n’a été remboursé.
detail-refunds-shipped = La commande a été expédiée, ses unités ne peuvent donc pas être remises en stock ici.
detail-refunds-changed = La commande vient de recevoir un autre remboursement. Réessayez.
