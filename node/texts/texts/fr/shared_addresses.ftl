## Orders to the same address

shared-title = Commandes à la même adresse
shared-note = Ces commandes payées ont le même code postal, la même rue et le même numéro. Il peut s’agir d’une personne avec plusieurs comptes, mais aussi d’une famille, de voisins ou d’un point relais. Vérifiez avant de rembourser.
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
shared-none-note = Aucune commande à expédier ne correspond à l’adresse d’une autre.
shared-confirm-title = Rembourser et remettre en stock
shared-confirm-units = Unités remises en stock
shared-confirm-amount = Remboursement, livraison incluse
shared-confirm-note = Ces commandes seront intégralement remboursées. Cette action est irréversible.
shared-confirm = Rembourser { $amount }
shared-back = Retour
shared-refunding = Des remboursements de { $amount } ont été lancés. Les unités sont remises en stock dès que chaque remboursement est effectué.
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
