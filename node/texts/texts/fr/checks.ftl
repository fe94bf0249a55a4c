### Limites par boîte mail et par carte.

checks-title = Contrôles
checks-account = La limite s'applique par compte.
checks-mailbox = Les acheteurs doivent avoir une adresse e-mail confirmée. La limite s'applique par compte et par boîte mail.
checks-card = Les acheteurs doivent avoir une adresse e-mail confirmée. La limite s'applique par compte, par boîte mail et par carte bancaire.
checks-card-only = La limite s'applique par compte et par carte bancaire.
checks-partial = Ces contrôles ont commencé pendant la vente. Les commandes et participations antérieures n'ont été comptées que par compte.
checks-unverifiable = Ces contrôles ne peuvent pas être vérifiés par des tiers, car ils utilisent des données privées.
checks-draw-account = Chaque compte peut participer une fois. Les boîtes mail et les cartes ne sont pas comparées.
checks-draw-mailbox = Chaque boîte mail peut participer une fois, avec une adresse confirmée. Une fois la liste figée, personne n'en est retiré.
checks-draw-card-only = Chaque compte peut participer une fois. Les boîtes mail ne sont pas comparées.
checks-draw-card = Un gagnant dont la carte a atteint la limite peut payer avec une autre carte ; sinon, l'article revient à la personne suivante.
card-is-shared = Acceptée ; la même carte pour tous les comptes
order-card-limit = Cette carte a atteint la limite de ce drop. Rien n'a été débité. Veuillez utiliser une autre carte
order-card-required = Ce drop ne peut être payé que par carte. Rien n'a été débité
problem-mailbox_limit_reached = Limite par boîte mail atteinte
detail-mailbox-limit = La limite est de { $limit } par boîte mail, et les variantes d'une adresse, comme nom+tag@, comptent pour une seule. Si vous avez une commande non payée sur un autre compte, payez-la ou annulez-la depuis ce compte.
detail-mailbox-waiting = Votre boîte mail est déjà sur la liste d'attente : les variantes d'une adresse, comme nom+tag@, comptent pour une seule. Utilisez le compte déjà inscrit, ou quittez d'abord la liste depuis ce compte.
detail-mailbox-entered = Votre boîte mail participe déjà à ce tirage : les variantes d'une adresse, comme nom+tag@, comptent pour une seule. Utilisez le compte qui participe, ou retirez d'abord sa participation.
field-protected-needs-limit = doit être d'au moins 1 pour un drop protégé
field-protected-needs-email = ne peut pas être false pour un drop protégé

problem-too_many_unpaid_holds = Trop de commandes non payées
problem-too_many_declines = Trop de paiements refusés
detail-unpaid-holds = Au moins deux de vos commandes sont restées impayées alors que ce drop était épuisé. Vous pourrez commander à nouveau dans { $minutes ->
        [one] une minute
       *[other] { $minutes } minutes
    }.
detail-network-declines = De nombreux paiements provenant de votre réseau ont été refusés. Vous pourrez payer à nouveau dans { $minutes ->
        [one] une minute
       *[other] { $minutes } minutes
    }.
detail-declines = Plusieurs de vos paiements ont été refusés. Renseignez-vous auprès de votre banque. Vous pourrez payer à nouveau dans { $minutes ->
        [one] une minute
       *[other] { $minutes } minutes
    }.
