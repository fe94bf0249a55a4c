### Orders, refunds and shipping in the studio.

## The list of orders

sales-export = Exporter
sales-search = Rechercher
sales-search-label = Rechercher des commandes
sales-search-hint = Nom, article, numéro
sales-filters = Filtrer
# As in English
sales-drop = Drop
sales-all-drops = Tous les drops
sales-from = Du (date du reçu)
sales-to = Au (date du reçu)
sales-apply = Appliquer
sales-wrong-search = Raccourcissez la recherche et n’utilisez que des caractères ordinaires.
sales-wrong-from = Saisissez une date comme 2026-11-01, au plus tard à la date de fin.
sales-wrong-to = Saisissez une date comme 2026-11-30, au plus tôt à la date de début.
sales-tab-all = Toutes
sales-tab-to-ship = À expédier
sales-tab-shipped = Expédiées
sales-tab-refunded = Remboursées
sales-tab-disputed = Contestées
sales-tab-withdrawn = Rétractations
sales-tab-unpaid = Non payées
sales-column-status = Statut
sales-buyer = Client
sales-items = Articles
sales-none = Pas encore de commandes
sales-none-found = Aucune commande trouvée
sales-none-so-far = Aucune parmi ces commandes. Les plus anciennes sont à la page suivante.
sales-no-unpaid = Aucune commande non payée
sales-more-unpaid = Il peut y en avoir d’autres. Choisissez un drop pour voir toutes ses commandes non payées.
sales-upgrading = La boutique est en cours de mise à jour. En attendant, les commandes sont listées par drop, sans recherche.
sales-recent = Commandes récentes
sales-view-all = Voir toutes les commandes
sales-view-unpaid = Voir les commandes non payées
sales-view-drops = Voir les drops
sales-still-on-sale = Encore en vente
sales-sell-again = Peut être remis en vente

## The status of an order

sales-status-paid = Payée
sales-status-free = Gratuite
sales-status-partly-refunded = Remboursée en partie
sales-status-refunding = Remboursement en cours
sales-status-refund-failed = Échec du remboursement
sales-status-refunded = Remboursée
sales-status-disputed = Contestée
sales-status-dispute-lost = Litige perdu
sales-status-unpaid = Non payée
sales-status-paying = Paiement en cours
sales-status-failed = Paiement refusé
sales-status-expired = Expirée
sales-status-cancelled = Annulée
sales-status-to-ship = À expédier
sales-status-shipped = Expédiée
sales-status-withdrawn = Rétractation
sales-status-test = Paiement de test

## The page of an order

sales-order-title = Commande { $reference }
sales-back-to-order = Retour à la commande
sales-receipt = Reçu
sales-units =
    { $count ->
        [one] { $count } article
       *[other] { $count } articles
    }
sales-units-refunded =
    { $count ->
        [one] { $count } remboursé
       *[other] { $count } remboursés
    }
sales-sum-shipping = Livraison
# As in English
sales-sum-total = Total
sales-sum-refunded = Remboursé
sales-sum-dispute = Rétrofacturation
sales-sum-fee = Commission de la boutique
sales-sum-net = Revenus
sales-sum-tax = Taxe incluse ({ $rate } %)
sales-sum-pending = Remboursement en cours
sales-write = Écrire au client
sales-mail-subject = Votre commande { $reference }
sales-buyer-no-email = L’adresse e-mail du client n’est pas disponible.
sales-email-after-refund = Un remboursement total masque l’adresse e-mail du client.
sales-buyer-unpaid = Les coordonnées ne sont affichées que pour les commandes payées.
sales-address-deleted = L’adresse n’est plus conservée.
sales-address-edit = Modifier l’adresse
sales-address-note = Le client est informé. Si les frais de port ou la taxe changent, la différence s’affiche d’abord.
sales-address-save = Enregistrer l’adresse
sales-dispute-open = Le client a contesté ce paiement auprès de sa banque. Il ne peut pas être remboursé tant que le litige est ouvert.
sales-dispute-lost = La banque du client lui a restitué ce paiement.
sales-withdrawn = Le client s’est rétracté de cet achat le { $date }.
sales-cancel = Annuler la commande
sales-cancel-title = Annuler cette commande non payée ?
sales-cancel-note =
    { $count ->
        [one] L’article réservé est libéré et le client ne pourra plus payer { $amount }.
       *[other] Les { $count } articles réservés sont libérés et le client ne pourra plus payer { $amount }.
    }
sales-done-cancelled = Commande annulée.
sales-done-cancelling = Le client avait commencé à payer. La commande sera annulée, sauf si le paiement a déjà abouti.
sales-done-not-cancelled = La commande n’a pas été annulée, car son statut avait déjà changé.
sales-done-refund-started = Remboursement lancé.
sales-done-refunded = Remboursement effectué.
sales-done-refund-recorded = Remboursement enregistré. Versez-le vous-même au client.
sales-done-shipped = Marquée comme expédiée.
sales-done-shipment = Expédition mise à jour.
sales-done-undone = Expédition supprimée.
sales-done-address = Adresse de livraison mise à jour.
sales-rehearsal = Cette commande a été payée avec de l'argent de test. Pour la clore sans l'expédier, remboursez-la.
sales-paid-outside = Payée hors de la boutique, avec la référence { $reference }. Vous versez vous-même ses remboursements.
sales-guest = Invité
sales-on-hold = En suspens
sales-on-hold-note = Cette commande est en suspens. Elle ne figure ni dans la liste d'expédition, ni sur les bons de livraison, ni dans l'export pour les étiquettes.
shipping-mark-anyway = Marquer quand même comme expédiée
shipping-on-hold =
    { $count ->
        [one] { $count } commande est en suspens en raison d'un litige, d'une rétractation ou d'un paiement de test
       *[other] { $count } commandes sont en suspens en raison de litiges, de rétractations ou de paiements de test
    }
sales-dispute-mail-open = Un paiement est contesté (commande { $reference })
sales-dispute-mail-won = Un litige est clos en votre faveur (commande { $reference })
sales-dispute-mail-lost = Un paiement a été repris par la banque (commande { $reference })
sales-dispute-respond = La banque fixe un délai pour les preuves, comme un numéro de suivi. Déposez-les chez Stripe si vous y avez votre propre compte, sinon envoyez-les à l'exploitant de la boutique.
sales-dispute-won = Le litige est clos et le paiement est maintenu.
sales-dispute-reversed = La banque est revenue sur un litige perdu et a restitué l'argent.
sales-refund-cancelled = Un remboursement de { $amount } a été annulé chez Stripe : le client ne le reçoit donc pas. La boutique ne le renvoie pas d'elle-même.
sales-refund-anew = La commande compte de nouveau comme avant. Si le client doit quand même recevoir l'argent, remboursez-le à nouveau.
sales-refund-cancelled-subject = Un remboursement a été annulé (commande { $reference })
sales-dispute-held = N'expédiez pas cette commande pour l'instant. Elle est en suspens jusqu'à l'issue du litige.
sales-dispute-released = La commande figure dans votre liste d'expédition.
sales-refund-undeliverable = Un remboursement de { $amount } sur le moyen de paiement d'origine n'a pas pu être mené à terme, et la boutique a cessé d'essayer. Réessayez, ou convenez d'un autre moyen avec le client, par exemple un virement, puis enregistrez le paiement. Si la boutique encaisse vos paiements, demandez à son exploitant de le verser.
sales-refund-in-doubt = La boutique n'a pas pu savoir auprès de Stripe si ce remboursement a été versé. Avant de le verser autrement, assurez-vous qu'il n'y figure ni comme versé ni comme en attente.
sales-refund-retry = Réessayer le remboursement
sales-refund-overdue-subject = Un remboursement est retardé (commande { $reference })
sales-refund-overdue = Stripe a accepté un remboursement de { $amount }, mais ne l'a pas versé depuis plus d'un jour. L'exploitant de la boutique peut en chercher la raison. Ne le versez pas autrement, car le client pourrait le recevoir deux fois.
sales-refund-record = Enregistrer comme payé autrement
sales-refund-mail-subject = Un remboursement a échoué (commande { $reference })
sales-refund-mail-open = Ouvrir la commande
sales-timeline = Historique
sales-terms = Conditions de cette commande
sales-terms-ticked = Case cochée à l'achat :
sales-id = Identifiant de la commande :
sales-event-placed = Commande passée
sales-event-confirmed = Commande confirmée
sales-event-paid = Paiement reçu
sales-event-shipped = Marquée comme expédiée
sales-event-shipment-corrected = Expédition modifiée
sales-event-shipment-undone = Expédition supprimée
sales-event-collection-undone = Retrait annulé
sales-event-no-show-undone = De nouveau attendue au retrait
sales-event-by = par { $name }
sales-event-address-corrected = Adresse de livraison modifiée
sales-event-refund-started = Remboursement lancé
sales-event-refunded = Remboursement effectué
sales-event-refund-recorded = Remboursement enregistré
sales-event-dispute-lost = Rétrofacturation par la banque
sales-event-dispute-reversed = Rétrofacturation annulée
sales-event-refund-cancelled = Remboursement annulé chez Stripe
sales-event-withdrawn = Rétractation reçue

## Refunds

refund-start = Rembourser
refund-title = Remboursement
refund-available = Encore remboursable
refund-what = Que voulez-vous rembourser ?
refund-all = Tout ({ $amount })
refund-all-up-to = Tout (jusqu’à { $amount })
refund-units-hint = { $amount } l’unité, jusqu’à { $count }
refund-units-hint-discounted = { $amount } l’unité après réduction, jusqu’à { $count }
refund-shipping = Rembourser la livraison ({ $amount })
refund-amount = Montant en { $currency }
refund-amount-hint = Au lieu du prix entier des articles ou de la livraison : de 0 à { $amount }
refund-review = Vérifier le remboursement
refund-no-choice = Choisissez ce qui est remboursé.
refund-no-items = Choisissez au moins un article ou la livraison, ou saisissez un montant.
refund-wrong-units = Saisissez un nombre entier.
refund-too-many = Saisissez { $count } au plus.
refund-no-amount = Saisissez un montant supérieur à zéro.
refund-wrong-amount = Vérifiez le montant : { $why }.
refund-too-much = Vous pouvez rembourser jusqu’à { $amount }.
refund-changed = Cette commande a fait l’objet d’un remboursement depuis l’ouverture du formulaire. Vérifiez ce qui reste avant de rembourser davantage.
refund-the-units = La quantité
refund-the-shipping = La livraison
refund-the-amount = Le montant
refund-the-restock = La remise en stock
refund-not-possible = Cette commande ne peut pas être remboursée
refund-disputed = Le client a contesté le paiement : c’est sa banque qui décide.
refund-nothing-left = Le remboursement du montant total a déjà été lancé ou effectué.
refund-not-paid = Elle n’a pas été payée.
refund-confirm-title = Rembourser { $amount } ?
refund-of-which-shipping = Livraison incluse
refund-total = Total du remboursement
refund-remaining = Reste payé après ce remboursement
refund-returned = Seulement si ce que vous remboursez vous est revenu
refund-came-back = Vous avez déjà choisi « De retour » pour un tel article. Était-ce pour celui que vous remboursez maintenant ?
refund-came-back-same = Oui, il est déjà compté
refund-came-back-other = Non, et il peut être remis en vente
refund-came-back-neither = Non, et il ne peut pas être remis en vente
refund-final = Cette action est irréversible.
refund-only-recorded = La boutique ne fait qu'enregistrer ce remboursement. Versez-le vous-même au client.
refunds-only-recorded = Si une commande a été payée hors de la boutique, son remboursement est seulement enregistré. Versez-le vous-même au client.
refund-confirm = Rembourser { $amount }
refund-change = Modifier
refund-item = Rembourser à tous
refund-item-shipping = Les commandes non expédiées récupèrent aussi la part de l'article dans les frais de port.
refund-item-off-sale-hint = Sauf en cas de remise en vente
refund-item-restock-hint = Sauf si expédié ou retiré
refund-item-waiting = L’attendent encore
refund-item-older = Les commandes plus anciennes se remboursent à la page suivante
refund-item-rest = Ces commandes sont nouvelles ou modifiées, et pas encore remboursées.
refund-item-none = Il ne reste rien à rembourser.
refund-item-done = Remboursements lancés.

## The list of orders to ship

shipping-more = Autres actions
shipping-select-all =
    { $count ->
        [one] Sélectionner { $count } commande
       *[other] Sélectionner les { $count }
    }
shipping-ship-selected = Expédier
shipping-selected-elsewhere = { $count } de plus sur d’autres pages
shipping-first-page = Première page
shipping-none = Rien à expédier
shipping-none-selected = Sélectionnez au moins une commande.
shipping-too-many = sélectionnez au plus { $count } commandes à la fois
shipping-done =
    { $count ->
        [one] { $count } commande marquée comme expédiée.
       *[other] { $count } commandes marquées comme expédiées.
    }

## Shipping several orders

shipping-bulk-title =
    { $count ->
        [one] Expédier { $count } commande
       *[other] Expédier { $count } commandes
    }
shipping-numbers = Numéros de suivi (facultatif)
shipping-bulk-note = Chaque client est prévenu.
shipping-bulk-submit =
    { $count ->
        [one] Marquer { $count } comme expédiée
       *[other] Marquer { $count } comme expédiées
    }
shipping-left-out = Laissées de côté, car elles sont en suspens ou ne sont plus à expédier : { $orders }
shipping-none-left = Aucune de ces commandes n’est à expédier
shipping-changed = Des commandes ont été expédiées, remboursées ou mises en suspens entre-temps, donc rien n'a été enregistré. Vérifiez le reste et confirmez à nouveau.
shipping-partly-done = Marquées comme expédiées : { $count }. Les commandes ci-dessous ne l’ont pas été.

## One shipment

shipping-shipment = Expédition
shipping-carrier = Transporteur
shipping-number-optional = N° de suivi (facultatif)
shipping-own-link = Utiliser votre propre lien de suivi
shipping-link = Lien de suivi
shipping-link-hint = Inutile pour les transporteurs proposés.
shipping-wrong-carrier = Saisissez un transporteur, sur une ligne de 200 caractères au plus.
shipping-wrong-number = Saisissez un seul numéro de suivi, de 200 caractères au plus.
shipping-wrong-link = Saisissez un lien qui commence par https://, de 200 caractères au plus.
shipping-mark = Marquer comme expédiée
shipping-add = Ajouter une expédition
shipping-add-title = Ajouter une expédition
shipping-edit = Modifier
shipping-edit-title = Modifier l’expédition
shipping-edit-note = Le client est informé de la modification.
shipping-save = Enregistrer l’expédition
shipping-undo = Supprimer l’expédition
shipping-undo-title = Supprimer cette expédition ?
shipping-undo-note = <bdi>{ $shipment }</bdi> est retiré de la commande, et le client est informé.
shipping-undo-last = La commande revient dans vos commandes à expédier.
shipping-no-corrections = Cette commande a atteint sa limite de corrections.

## Packing slips

shipping-slip = Bon de livraison
helpers-title = Assistants
helpers-lead = Un lien d'assistant ouvre vos commandes à expédier et vos retraits, avec les noms et les adresses. Il ne montre aucun montant et ne demande pas de compte. Toute personne qui a le lien peut l'utiliser jusqu'à ce que vous le révoquiez.
helpers-name-hint = Ce nom figure dans l'historique des commandes.
helpers-create = Créer le lien
helpers-copy = Copiez ce lien maintenant et envoyez-le à votre assistant. Il ne sera plus affiché.
helper-link = Lien d'assistant
helper-own-link = Votre lien
helper-who = Vous aidez <bdi>{ $seller }</bdi> sous le nom de <bdi>{ $name }</bdi>.
helper-paste = Collez le lien que vous avez reçu
helper-open = Ouvrir le lien
helper-link-invalid = Il vous faut un lien d'assistant valide
helper-link-invalid-detail = Ouvrez le lien complet que vous avez reçu. S'il a été révoqué, demandez-en un nouveau.
shipping-slips = Bons de livraison
shipping-all-slips = Imprimer tous les bons
shipping-print = Imprimer
shipping-ship-printed = Expédier ces commandes
shipping-slips-next = Bons suivants
shipping-slips-run = Afficher jusqu’à 500

## Export and import

shipping-export = Exporter les commandes à expédier
shipping-import = Importer les numéros de suivi
shipping-import-note = Remplissez <code>carrier</code> et <code>tracking_number</code> dans l’export.
shipping-import-rows-hint = Collez jusqu’à 2 000 lignes, avec la ligne d’en-tête.
shipping-import-correction = Un nouveau numéro pour une commande expédiée ajoute un second envoi.
shipping-import-submit = Importer et marquer comme expédiées
shipping-imported =
    { $count ->
        [one] { $count } expédition ajoutée.
       *[other] { $count } expéditions ajoutées.
    }
shipping-imported-known = Déjà importées : { $count }.
shipping-imported-skipped = Ignorées, faute de transporteur : { $count }.
shipping-import-failed = Lignes non importées
shipping-import-failed-note = Corrigez-les ci-dessous et importez de nouveau. Les autres lignes ne sont pas ajoutées deux fois.
shipping-the-table = Le tableau

## Lines and shared parcels

sales-and-more = { $items } et { $count } de plus
sales-status-partly-withdrawn = Rétractation partielle
sales-partly-withdrawn = Le client s’est rétracté pour les articles indiqués le { $date }.
sales-address-same-parcel = L’adresse change aussi pour les autres commandes de ce colis.
refund-units-of = Quantité de <bdi>{ $item }</bdi>
shipping-same-parcel = Même colis :
shipping-also = Marquer aussi la commande { $reference } comme expédiée
shipping-edit-same-parcel = L’enregistrement et la suppression valent aussi pour les autres commandes de ce colis.
