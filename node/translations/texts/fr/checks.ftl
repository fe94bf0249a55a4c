### Limites par boîte mail et par carte.

checks-title = Contrôles
checks-account = La limite s'applique par compte.
checks-mailbox = Il faut une adresse e-mail confirmée pour acheter. La limite s'applique par compte et par boîte mail.
checks-card = Il faut une adresse e-mail confirmée pour acheter. La limite s'applique par compte, par boîte mail et par carte bancaire.
checks-card-only = La limite s'applique par compte et par carte bancaire.
checks-partial = Ces contrôles ont été mis en place en cours de vente. Auparavant, les commandes et les participations n'étaient comptées que par compte.
checks-unverifiable = Ces contrôles ne peuvent pas être vérifiés par des tiers, car ils utilisent des données privées.
checks-draw-account = Une seule participation par compte. Les boîtes mail et les cartes ne sont pas comparées.
checks-draw-mailbox = Une seule participation par boîte mail, avec une adresse confirmée. Une fois la liste close, personne n'en est retiré.
checks-draw-card-only = Une seule participation par compte. Les boîtes mail ne sont pas comparées.
checks-draw-card = Un gagnant dont la carte a atteint la limite peut payer avec une autre carte ; sinon, l'article revient à la personne suivante.
card-is-shared = Acceptée ; la même carte pour tous les comptes
order-card-limit = Cette carte a atteint la limite de ce drop. Rien n'a été débité. Veuillez utiliser une autre carte
order-card-required = Pour ce drop, seul le paiement par carte est accepté. Rien n'a été débité
problem-mailbox_limit_reached = Limite par boîte mail atteinte
detail-mailbox-limit = La limite est de { $limit } par boîte mail, et les variantes d'une adresse, comme nom+tag@, comptent pour une seule. Si vous avez une commande non payée sur un autre compte, payez-la ou annulez-la depuis ce compte.
detail-mailbox-waiting = Vous êtes déjà sur la liste d'attente avec cette boîte mail : les variantes d'une adresse, comme nom+tag@, comptent pour une seule. Utilisez le compte déjà inscrit, ou quittez d'abord la liste depuis ce compte.
detail-mailbox-entered = Vous participez déjà à ce tirage avec cette boîte mail : les variantes d'une adresse, comme nom+tag@, comptent pour une seule. Utilisez le compte déjà inscrit, ou annulez d'abord sa participation.
field-protected-needs-email = ne peut pas être false pour un drop protégé

problem-too_many_unpaid_holds = Trop de commandes non payées
problem-too_many_declines = Trop de paiements refusés
detail-unpaid-holds = À deux reprises au moins, vous avez gardé réservés les derniers exemplaires de ce drop sans les acheter. Vous pourrez commander à nouveau dans { $minutes ->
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
