### Pourquoi une requête a été refusée. Le titre de chaque code, et les détails.

problem-bad_request = La requête est mal formée
problem-idempotency_key_required = Il manque un en-tête Idempotency-Key
problem-bad_signature = La signature n'est pas valide
problem-unauthenticated = Connectez-vous
problem-bad_credentials = Adresse e-mail ou mot de passe incorrect
problem-second_factor_required = Il faut une deuxième étape
problem-forbidden = Non autorisé
problem-account_disabled = Le compte est désactivé
problem-sign_in_again = Reconnectez-vous
problem-missing_right = La clé d'API n'a pas ce droit
problem-not_found = Introuvable
problem-method_not_allowed = Méthode non autorisée
problem-request_timeout = La requête a mis trop de temps à arriver
problem-email_taken = L'adresse e-mail est déjà utilisée
problem-own_sign_in_required = Le compte a sa propre connexion
problem-account_changed = Le compte a été modifié entre-temps
problem-too_many_keys = Trop de clés
problem-sold_out = Épuisé
problem-limit_reached = Limite par personne atteinte
problem-units_available = Il reste des exemplaires
problem-already_waiting = Déjà sur la liste d'attente
problem-waitlist_closed = La liste d'attente est fermée
problem-line_full = La liste d'attente est pleine
problem-drop_paused = Le drop est en pause
problem-drop_ended = Le drop est terminé
problem-wrong_status = Impossible dans cet état
problem-amount_changed = Le total a changé
problem-terms_not_accepted = Conditions non acceptées
problem-own_checkout = Le paiement se fait chez le vendeur
problem-already_paid = La commande est déjà payée
problem-payment_under_way = Un autre paiement est en cours
problem-outside_payments_not_allowed = Les paiements hors de la boutique ne sont pas autorisés
problem-address_required = Il manque une adresse
problem-email_not_verified = L'adresse e-mail n'est pas confirmée
problem-draw_only = Les exemplaires sont attribués par tirage au sort
problem-draw_closed = Les participations sont closes
problem-access_needed = Le drop n'est pas ouvert à tous
problem-hold_ended = La réservation a expiré
problem-too_many_endpoints = Trop d'adresses de webhook
problem-too_many_followed = Vous suivez trop de créateurs
problem-too_many_refunds = Trop de remboursements
problem-quota_reached = L’espace de stockage est épuisé
problem-pictures_full = Il n'y a plus de place pour d'autres images
problem-product_retired = Le produit n'est plus en vente
problem-sku_taken = La référence est déjà utilisée
problem-changed_since = Modifié entre-temps
problem-body_too_large = La requête est trop volumineuse
problem-uri_too_long = L'URL est trop longue
problem-unsupported_media_type = La requête doit être en JSON
problem-invalid_request = Certains champs ne sont pas valides
problem-weak_password = Le mot de passe est trop facile à deviner
problem-idempotency_key_reused = L'Idempotency-Key a servi pour une autre requête
problem-drop_not_open = Le drop n'est pas encore ouvert
problem-if_match_required = Il manque un en-tête If-Match
problem-too_many_requests = Trop de requêtes
problem-rate_limited = Trop de requêtes en peu de temps
problem-header_too_large = Les en-têtes sont trop volumineux
problem-internal = Erreur interne
problem-no_quorum = Trop peu de serveurs répondent
problem-outcome_unknown = Le résultat est inconnu
problem-overloaded = Le serveur est surchargé
problem-disk_full = Les disques sont pleins
problem-gateway_unavailable = Le service de paiement ne répond pas
problem-storage_unavailable = Les images ne peuvent être ni enregistrées ni lues pour le moment
problem-search_rebuilding = L'index de recherche est en cours de création
problem-cursor_expired = La liste a trop changé
problem-stopping = Le serveur s'arrête
problem-behind = Le serveur est en retard

## Ce que les gens saisissent, tel que le lit proto/src/input. Ces textes suivent le nom d'un champ ou un deux-points.

input-other = { $why }
input-colour = utilisez un code couleur comme #2c5446 ou rgb(44, 84, 70)
input-twice = « { $entry } » figure deux fois
input-unreadable = « { $text } » contient un caractère illisible
input-no-number = il manque un nombre
input-no-count = « { $text } » n'est pas un nombre entier
input-count-ambiguous = « { $text } » peut vouloir dire { $joined } ou { $whole } ; écrivez-le sans point ni virgule
input-too-large = « { $text } » est trop grand
input-no-amount = il manque un montant
input-not-an-amount = « { $text } » n'est pas un montant
input-amount-malformed = « { $text } » n'est pas un montant ; écrivez par exemple { $example }
input-amount-ambiguous = « { $text } » peut vouloir dire { $joined } ou { $whole },{ $last } ; écrivez { $joined }, ou { $digits } chiffres après la virgule
input-amount-whole = « { $text } » n'est pas un montant : { $currency } n'a pas de chiffres après la virgule
input-amount-digits = « { $text } » n'est pas un montant : { $currency } a au plus { $digits } chiffres après la virgule
input-other-currency = « { $text } » n'est pas en { $currency }
input-percent = « { $text } » n'est pas un pourcentage de 0 à 100 ; écrivez par exemple 19 ou 8,875
input-size = « { $part } » n'indique pas une taille, puis combien il y en a ; écrivez par exemple M 60
input-size-ambiguous = « { $part } » peut vouloir dire { $joined } en { $shorter } ou { $stock } en { $name } ; écrivez { $shorter }={ $joined } ou { $name }={ $stock }
input-size-several = « { $part } » peut désigner plusieurs tailles ; séparez-les par des virgules ou, s'il n'y en a qu'une, écrivez = avant le nombre
input-size-empty = il n'y a rien à vendre en « { $name } » ; supprimez cette taille ou indiquez combien il y en a
input-no-email = il manque une adresse e-mail
input-email = « { $text } » n'est pas une adresse e-mail
input-email-at = « { $text } » n'est pas une adresse e-mail : il manque le @
input-email-domain = « { $text } » n'est pas une adresse e-mail : il manque un domaine après le @
input-email-long = c'est trop long pour une adresse e-mail
input-image-https = doit commencer par https://, sinon les navigateurs n'affichent pas l'image
input-image-spaces = ne doit pas contenir d'espaces ; écrivez %20 pour une espace dans un nom de fichier
input-image-password = ne doit contenir ni nom d'utilisateur ni mot de passe, sinon les navigateurs n'affichent pas l'image
input-image-url = doit être l'URL complète d'une image, comme https://example.com/lamp.jpg
input-link-https = doit commencer par https://
input-link-spaces = ne doit pas contenir d'espaces ; écrivez %20 pour une espace dans une adresse
input-link-password = doit être une page du web, sans nom d'utilisateur ni mot de passe
input-link-url = doit être l'adresse complète d'une page, comme https://example.com/ada
input-no-time = il manque une date et une heure
input-time = « { $text } » n'est pas une date avec une heure ; écrivez par exemple 2027-06-15 18:00
input-time-day = « { $text } » est une date sans heure ; écrivez par exemple 2027-06-15 18:00
input-time-zone = « { $text } » n'indique pas son fuseau horaire ; ajoutez Z, un décalage comme +02:00 ou un lieu comme [Europe/Berlin]
input-zone = aucun fuseau horaire ne s'appelle « { $zone } »
input-time-far = « { $text } » est trop éloigné
input-time-skipped = { $time } n'existe pas le { $day } ({ $zone }) : on avance alors les horloges
input-time-twice = { $time } revient deux fois le { $day } ({ $zone }), car on recule alors les horloges ; choisissez une autre heure
input-day = « { $text } » n'est pas une date ; écrivez par exemple 2027-03-14
input-postage = « { $entry } » n'indique pas un pays et ses frais de port ; écrivez par exemple DE 4,90
input-country = « { $place } » n'est ni un pays ni un État ; écrivez par exemple DE, US-CA, EU ou other

## Les listes qui sont envoyées.

input-line = ligne { $number }
input-entry = entrée { $number }
input-file-archive = ce n'est pas un classeur .xlsx, ou il est endommagé ; ouvrez-le et enregistrez-le en .xlsx ou CSV UTF-8
input-file-unpacked = le classeur est trop grand (au plus { $size } Mio décompressé) ; copiez la liste dans un nouveau
input-file-password = il est protégé par un mot de passe ; enregistrez une copie sans
input-file-packed = c'est compressé avec gzip, pas du texte ; ouvrez-le et enregistrez la liste en CSV UTF-8
input-file-pdf = c'est un PDF, pas du texte ; ouvrez-le et enregistrez la liste en CSV UTF-8
input-file-encoding = la ligne { $line } n'est pas encodée en { $encoding } ; utilisez le classeur (.xlsx) lui-même, enregistrez-le en CSV UTF-8 ou choisissez son encodage (`charset`, `--encoding`), comme windows-1252
input-file-empty = il n'y a rien dedans
input-file-first-line = la première ligne n'est pas du JSON, mais d'autres le sont ; supprimez cette ligne
input-file-long = il y a plus de { $most } lignes ; envoyez-les en plusieurs fois
input-json = ce n'est pas du JSON valide : { $error }
input-json-entry = ce n'est ni un objet ni un texte
input-row-columns = « { $text } » se trouve après la dernière colonne ; une valeur qui contient le séparateur doit être entre guillemets
input-row-quotes = il manque un guillemet, si bien que les lignes suivantes ont été lues comme une partie de celle-ci
input-parcels-column = il manque la colonne `{ $name }` ; les noms des colonnes doivent être sur la première ligne
input-parcels-carrier = il manque le transporteur
input-parcels-order = il manque l'identifiant de la commande
input-parcels-rounded = le tableur a arrondi le numéro de suivi à « { $rounded } » ; mettez la colonne au format texte et saisissez de nouveau le numéro

## Détails : ce qui suit le titre.

detail-invalid-field = Champ `{ $field }` non valide : { $why }.
detail-invalid-body = Corps de la requête non valide : { $why }.
detail-invalid-fields = { $first } `errors` énumère les { $total } erreurs.
detail-bytes = Au plus { $most } octets.
detail-not-found =
    { $what ->
        [account] Ce compte n'existe pas.
        [address] Il n'y a pas d'adresse ici.
        [creator] Ce créateur n'existe pas.
        [delivery] Cet envoi n'existe pas.
        [draw] Ce tirage au sort n'existe pas.
        [drop] Ce drop n'existe pas.
        [key] Cette clé n'existe pas.
        [node] Ce serveur n'existe pas.
        [order] Cette commande n'existe pas.
        [passkey] Cette clé d'accès n'existe pas.
        [picture] Cette image n'existe pas.
        [product] Ce produit n'existe pas.
        [session] Cette session n'existe pas.
       *[other] Cela n'existe pas ici.
    }
detail-no-endpoint = Cette adresse de webhook n'existe pas.
detail-no-endpoint-or-delivery = Cette adresse de webhook ou cet envoi n'existe pas.
detail-no-waitlist-entry = Vous n'êtes pas sur cette liste d'attente.
detail-no-draw-entry = Vous ne participez pas à ce drop.
detail-not-following = Vous ne suivez pas ce créateur.
detail-no-refusal = Aucun achat de ce genre n'a été refusé.
detail-no-request = Aucune requête n'a été traitée avec cette clé.
detail-nothing-here = Il n'y a rien à cette adresse.
detail-logged = L'erreur a été enregistrée avec l'identifiant de la requête.
detail-no-quorum = Ce serveur ne parvient pas à joindre une majorité des serveurs. Cette requête n'a rien modifié.
detail-disk-hangs = Le disque de ce serveur ne répond pas à temps. Cette requête n'a rien modifié.
detail-disk-full = Trop de serveurs ont leurs disques pleins. Cette requête n'a rien modifié.
detail-outcome-unknown = La modification a peut-être été faite. Vérifiez avant de répéter la requête, ou répétez-la avec la même Idempotency-Key si elle en accepte une.
detail-unfinished = La modification a été faite en tout ou en partie, mais ce serveur n'a pas pu terminer la requête. Consultez l'état actuel avant de la répéter.
detail-overloaded = La boutique est trop occupée ou trop lente en ce moment. Cette requête n'a rien modifié.
detail-sign-in-line = Beaucoup d'autres personnes se connectent aussi. Cette requête n'a rien modifié.
detail-key-reused = La clé a servi avec un autre contenu.

## Les comptes et la connexion.

detail-email-taken = Un autre compte a cette adresse e-mail.
detail-account-gone = Le compte n'existe plus.
detail-session-ended = La session est terminée. Reconnectez-vous.
detail-account-disabled = Le compte a été désactivé par un opérateur.
detail-account-changed = Le compte a été modifié entre-temps.
detail-no-key-or-link = Cette clé n'existe pas, ou le lien n'est plus valable.
detail-email-changed-recently = L'adresse a été modifiée il y a moins d'une semaine. Vous pourrez la modifier de nouveau à partir du { $day }.
detail-keys-full = Un compte a au plus { $most } clés. Révoquez-en une.
detail-passkeys-full = Un compte a au plus { $most } clés d'accès. Supprimez-en une.
detail-second-factor = Le compte demande un code de son application d'authentification ou une clé d'accès.
detail-proof-used = Cela a déjà servi. Réessayez.
detail-bad-credentials = L'adresse e-mail ou le mot de passe est incorrect.
detail-bad-mailed-code = Le code est incorrect ou n'est plus valable. Demandez-en un nouveau.
detail-bad-second-step = C'est incorrect, ou déjà utilisé. Une application affiche un nouveau code toutes les 30 secondes.
detail-bad-passkey = Cette clé d'accès n'ouvre aucun compte ici, ou sa réponse a expiré. Réessayez.
detail-step-ended = Cette étape a expiré. Recommencez la connexion.
detail-sign-in-again = Reconnectez-vous d'abord : votre connexion date de plus d'une heure.
detail-vouched-session = Votre connexion vient d'un autre site. Pour cela, connectez-vous d'abord ici, avec un code, un mot de passe ou une clé d'accès.
detail-own-sign-in = Ce compte vend, gère la boutique ou utilise l'authentification à deux facteurs. Son titulaire se connecte dans la boutique.
detail-sign-in-link-ended = Ce lien de connexion a déjà servi, a expiré ou est incomplet. Reconnectez-vous là où vous l'avez obtenu.
detail-email-follows-site = Changez votre adresse e-mail sur le site qui vous connecte. Ce compte la reprendra.
detail-add-factor-first = Ajoutez d'abord une clé d'accès ou une application d'authentification.
detail-password-first = Connectez-vous d'abord avec votre mot de passe. Un e-mail seul ne désactive pas la deuxième étape.
detail-password-mailed = Un nouveau mot de passe a été choisi par e-mail le { $set }. Ceci sera possible à partir du { $until }.
detail-no-way-in = Vous ne pourriez plus vous connecter. Ajoutez d'abord une clé d'accès, ou confirmez votre adresse e-mail.
detail-too-many-passwords = Trop de mots de passe incorrects. Attendez un peu avant de réessayer.
detail-too-many-codes = { $seconds ->
        [one] Trop de codes incorrects. Réessayez dans { $seconds } seconde.
       *[other] Trop de codes incorrects. Réessayez dans { $seconds } secondes.
    }
detail-too-many-mails = Trop d'e-mails ont été demandés. Attendez un peu avant de réessayer.
detail-rate-limited =
    { $who ->
        [key] Cette clé d'API a envoyé trop de requêtes. Attendez un peu avant de réessayer.
        [address] Cette adresse a envoyé trop de requêtes. Attendez un peu avant de réessayer.
       *[account] Ce compte a envoyé trop de requêtes. Attendez un peu avant de réessayer.
    }
detail-link-ended = Ce lien n'est plus valable. Demandez-en un nouveau.
detail-invitation-ended = Cette invitation a déjà reçu une réponse, ou n'est plus valable.
detail-end-drops-first = Terminez ou annulez d'abord vos drops.
detail-finish-pickups-first = Des commandes restent à retirer. Remettez-les ou remboursez-les d'abord.
detail-send-parcels-first = Expédiez d'abord ces colis : { $name }.
detail-no-https = Ce nœud n'a pas de HTTPS automatique : https.listen n'est pas défini.
detail-no-mail = Cette boutique n'envoie pas d'e-mails. Adressez-vous à ses opérateurs.
detail-request-id = Si vous nous contactez, indiquez cet identifiant : { $id }
detail-no-passkeys-here = Les clés d'accès ne marchent qu'avec un nom de site, et cette boutique est à une adresse IP.
detail-upgrade-first = Ce sera possible quand tous les serveurs auront été mis à jour.
detail-creators-only = Seuls les créateurs peuvent faire cela.
detail-operators-only = Seuls les opérateurs peuvent faire cela.

## Les jetons et les clés d'API.

detail-no-token = Il manque l'en-tête Authorization.
detail-no-bearer = L'en-tête Authorization doit contenir `Bearer` et un jeton.
detail-bad-token = Le jeton n'est pas valide.
detail-token-expired = Le jeton a expiré. Renouvelez-le.
detail-bad-refresh-token = Le jeton de renouvellement n'est pas valide.
detail-refresh-token-used = Le jeton de renouvellement avait déjà servi : sa session a été fermée. Reconnectez-vous.
detail-bad-key = La clé d'API n'est pas valide, a été révoquée ou a expiré.
detail-no-keys-here = Aucune clé ne peut faire cela. Connectez-vous.
detail-key-of-site = Cette clé ne sert que dans les drops d'un seul créateur, et seulement jusqu'au paiement.
detail-key-lacks = Il manque à cette clé le droit `{ $right }`.
detail-key-of-helper = Un lien d'assistant sert seulement à expédier et à remettre des commandes.
detail-endpoint-owners = Seuls les créateurs et les opérateurs connectés avec leur compte ont des webhooks.

## Les produits, les images et les drops.

detail-product-retired = Le produit n'est plus en vente.
detail-sku-taken = La référence { $sku } appartient déjà à « { $name } » ({ $id }). Modifiez-la ou retirez-la d'abord de ce produit.
detail-product-unknown = Le produit a peut-être été créé. Consultez la liste des produits pour le savoir.
detail-product-etag = Envoyez l'ETag du produit dans If-Match.
detail-changed-since = L'ETag actuel est "{ $version }".
detail-other-etag = If-Match ne contient aucun ETag de cette ressource.
detail-picture-stored = L'image est déjà enregistrée, ou est en cours de suppression.
detail-quota-reached = Vos produits, drops et codes de réduction occupent { $used } Mio sur { $quota }, et il n’y a plus de place pour ceci. Supprimez des produits qui n’ont figuré dans aucun drop.
detail-raise-quota = Vous aurez plus de place quand l’opérateur de la boutique aura approuvé votre compte vendeur. Si la boutique n’exige pas d’approbation, il suffit de confirmer votre adresse e-mail.
detail-pictures-full = Vos images occupent { $used } Mio sur { $quota }. Celles qui ne sont affichées nulle part sont supprimées après un jour.
detail-picture-large = Une image peut faire au plus { $most } Mio.
detail-nothing-uploaded = Aucun fichier n'a été envoyé à cette adresse.
detail-no-bucket = Envoyez le fichier à `POST /v1/pictures`.
detail-pictures-busy = Trop d'images sont en cours de conversion. Réessayez dans un instant.
detail-drop-status =
    { $status ->
        [upcoming] Le drop n'est pas encore ouvert.
        [live] Le drop est en vente.
        [paused] Le drop est en pause.
        [sold_out] Le drop est épuisé.
        [cancelled] Le drop a été annulé.
       *[ended] Le drop est terminé.
    }
detail-drop-before-start = Son début, ses variantes, le fait d’expédier et qui peut acheter ne changent qu’avant le début. Ensuite, on peut corriger les frais de livraison, la taxe et le vendeur.
detail-drop-unknown = Le drop a peut-être été créé. Consultez la liste des drops pour le savoir.
detail-withdraw-most = Vous pouvez encore en retirer { $available } de la vente, pas plus.
detail-drop-no-parcels = Ce drop n'a pas besoin de colis.
detail-drop-opens = Le drop ouvre le { $at }.
detail-drop-paused = Le drop est en pause.
detail-drop-ended = Le drop est terminé.
detail-ledger-later = Le registre du stock est publié une fois le drop terminé.
detail-no-ledger = Ce drop n'a pas de registre du stock : il a été créé avant que la boutique en tienne.

## Les commandes, la liste d'attente et les tirages au sort.

detail-limit = La limite est de { $limit } par personne.
detail-sold-out = Il ne reste pas assez d'exemplaires.
detail-order-unknown = La commande a peut-être été passée. Cherchez-la avec son Idempotency-Key.
detail-already-waiting = Vous êtes déjà sur la liste d'attente pour moins d'exemplaires, ou ce drop ne permet d'attendre qu'un article à la fois.
problem-entrants_first = Priorité aux personnes inscrites
detail-entrants-first = Les personnes inscrites avant l'ouverture choisissent d'abord. Vous pouvez prendre place dans la file, ou acheter ce qui reste dans { $minutes ->
        [one] une minute
       *[other] { $minutes } minutes
    }.
problem-picks_changed = Votre sélection a changé
detail-picks-changed = Votre sélection a été modifiée entre-temps, peut-être sur un autre appareil. Cette requête n'y a rien changé.
field-picks = doit nommer de 1 à { $most } articles différents
field-pick-repeated = figure déjà dans la liste ; indiquez plutôt une quantité
field-pick-withdrawn = n'est plus proposé
field-picks-version = doit être la picks_version d'une réponse, ou "0"
field-not-with-picks = ne peut pas être indiqué avec picks
field-only-with-picks = ne peut être indiqué qu'avec picks
field-up-to-needs-cart = doit être 1, car ce drop n'a pas de panier
detail-units-available = Il reste des exemplaires. Vous pouvez commander.
detail-waitlist-closed = La liste d'attente de cet article est fermée. S'il redevient disponible, il ira à la première personne qui le commande.
detail-line-full = La liste d'attente d'une variante compte au plus { $most } personnes.
detail-time-not-set-back = L'heure est confirmée, mais n'a pas encore été corrigée. Renvoyez la requête.
detail-line-unknown = Vous êtes peut-être sur la liste d'attente. Consultez votre place pour le savoir.
detail-no-draw-here = Ce drop n'a ni salle d'attente ni tirage au sort.
detail-draw-closed = Les participations sont closes depuis le { $at }.
detail-draw-full = Un tirage au sort compte au plus { $most } participants.
detail-entry-unknown = Vous participez peut-être déjà. Consultez votre participation pour le savoir.
detail-draw-open = La liste des participants n'est pas encore figée.
detail-no-beacon-needed = Aucun tirage au sort n'attend la source de hasard ici.
detail-draw-only = Les exemplaires sont attribués par tirage au sort. Participez avec `PUT /v1/drops/{"{"}id{"}"}/entry`.
detail-access-needed = Ce drop est pour ceux qui ont son code, ou qui suivent son créateur depuis une certaine date.
detail-email-not-verified = Confirmez d'abord votre adresse e-mail : `POST /v1/me/email/verify` envoie un lien.

## Les paiements, les remboursements et les colis.

detail-order-status =
    { $status ->
        [reserved] La commande est réservée.
        [confirmed] La commande est confirmée.
        [cancelled] La commande a été annulée.
        [expired] La commande a expiré.
        [paying] La commande est en cours de paiement.
        [failed] Le paiement de la commande a échoué.
        [refunding] La commande est en cours de remboursement.
       *[refunded] La commande a été remboursée.
    }
detail-no-receipt = { detail-order-status } Seul ce qui a été payé a un reçu.
detail-hold-ended = Les exemplaires ne sont plus réservés.
detail-own-checkout = Ce drop se paie sur le site du vendeur. Rien n’a été débité ici.
detail-already-paid = La commande a déjà un autre paiement : celui-ci n’a pas été enregistré.
detail-payment-under-way = Un paiement a été commencé dans la boutique et peut encore être débité. Ce paiement-ci n’a pas été enregistré.
detail-paid-too-late = La réservation a expiré, et la commande ne peut plus obtenir ses exemplaires ou sa livraison. Le paiement n’a pas été enregistré et doit être remboursé.
detail-outside-amount-changed = Le montant de la commande n’est pas celui qui a été payé : le paiement n’a pas été enregistré.
detail-outside-payments-not-allowed = L’exploitant de la boutique n’a pas autorisé ce compte à encaisser des paiements hors de la boutique.
detail-disputed = L'acheteur a contesté le paiement : c'est la banque qui décide. La commande ne peut pas être remboursée.
detail-amount-changed = Le montant de la commande n’est pas celui attendu. Rien n’a été débité.
detail-terms-not-accepted = Les conditions du vendeur ont changé, ou la case n’est pas cochée. Rien n’a été débité.
detail-address-required = Il faut une adresse avant de payer la commande.
detail-refunds-full = Une commande a au plus { $most } remboursements.
detail-wrong-gateway = Ce serveur n'a pas les réglages de paiement de la boutique et n'a donc lancé aucun paiement. Réessayez dans un instant.
field-time-differs = L'heure de ce nœud est { $now }. Si elle est fausse, corrigez les horloges des nœuds, attendez que le cluster les suive, puis réessayez.
detail-payment-unread = Le paiement n'a pas pu être lu. Renvoyez l'événement.
detail-event-rejected = L'événement a été refusé : { $why }.
detail-no-stripe-key = Ce nœud n'a pas de clé Stripe.
problem-lost_sales = Des exemplaires pourraient être vendus deux fois
detail-lost-sales = Des commandes payées après la sauvegarde manquent ici ({ $items }). Réduisez le stock de ces articles de { $units } au total, ou faites rembourser les paiements chez Stripe. Reprenez ensuite.
detail-lost-sales-unknown = Nous n'avons pas pu demander à Stripe ce qui a été vendu après la sauvegarde. Réessayez ou contactez l'exploitant.
detail-charges-unread = Les paiements n'ont pas pu être lus chez Stripe. La raison figure dans le journal du nœud.
detail-no-stripe = Ce webhook n'existe pas : cette boutique n'encaisse pas avec Stripe.
detail-order-no-parcel = Cette commande n'a pas besoin de colis.
detail-order-sent = La commande est déjà expédiée.
detail-address-key = La clé qui a chiffré l'adresse vient d'expirer. Renvoyez l'adresse.
detail-address-later = Le créateur peut lire l'adresse une fois la commande payée.
detail-parcel-refused =
    { $why ->
        [order] cette commande n'existe pas
        [status] la commande n'est pas payée, ou a été remboursée
        [outdated] l'adresse, la note, les articles ou l'envoi ont changé depuis cette ligne ; vérifiez le colis, puis téléchargez de nouveau la liste ou expédiez depuis la commande
        [needless] cette commande n'a pas besoin de colis
       *[full] la commande a déjà { $most } colis
    }
detail-nothing-recorded = Rien n'a été enregistré : { detail-parcel-refused }.

## Les webhooks, les abonnements et les e-mails.

detail-endpoint-unknown = L'adresse de webhook a peut-être été ajoutée. Consultez la liste des adresses pour le savoir.
detail-endpoints-full = Un créateur a au plus { $most } adresses de webhook.
detail-endpoint-disabled = L'adresse de webhook est désactivée. Activez-la d'abord.
detail-following-full = Un compte suit au plus { $most } créateurs.
detail-mail-state = L'e-mail est déjà envoyé ou en cours d'envoi, ou l'invitation a reçu une autre réponse.
detail-streams-full =
    { $who ->
        [address] Trop de flux sont ouverts pour cette adresse.
       *[account] Trop de flux sont ouverts pour ce compte.
    }
detail-stream-stopping = Suivez les événements sur un autre serveur.
detail-stream-behind = Ce serveur a manqué des événements. Suivez-les sur un autre.
detail-stream-no-room = Le serveur a atteint son nombre maximal de flux.

## Les requêtes.

detail-send-json = Envoyez Content-Type: application/json.
detail-needs-json = La requête a besoin d'un contenu en JSON.
detail-not-json = Ce n'est pas du JSON : { $why }.
detail-bad-parameter = Un paramètre de l'URL n'est pas valide : { $why }.
detail-bad-url = L'URL est mal formée.
detail-path-part = Une partie du chemin n'est pas valide.
detail-path-not-utf8 = Le chemin n'est pas en UTF-8 valide.
detail-host = HTTP/1.1 exige exactement un en-tête Host valide.
detail-allow = L'en-tête Allow indique les méthodes possibles.
detail-body-incomplete = Le contenu est incomplet.
detail-body-late = Le contenu n'est pas arrivé à temps.
detail-form-large = Vous pouvez envoyer au plus { $size } à la fois.
detail-key-needed = Cette requête a besoin d'un en-tête Idempotency-Key.
detail-key-malformed = Un Idempotency-Key doit avoir de 1 à 255 caractères ASCII visibles.
detail-other-list = Le curseur n'est pas valide pour cette liste.
detail-other-search = Le curseur appartient à une autre recherche.
detail-cursor-expired = Trop d'entrées ont changé de place depuis la première page. Recommencez à la première page, sans curseur.
detail-event-id = Last-Event-ID doit être l'identifiant d'un événement : `<index>-<ordinal>`.
detail-no-event-yet = L'événement { $id } n'existe pas encore : le journal s'arrête à { $end }.
detail-min-index = Livedrop-Min-Index doit être un index du journal.
detail-no-index-yet = Livedrop-Min-Index vaut { $index }, mais le journal s'arrête à { $end }.
detail-behind = Ce serveur en est à l'index { $applied }, pas encore à { $index }.
detail-search-behind = L'index de recherche en est à { $applied }, pas encore à { $index }.
detail-search-disabled = La recherche est désactivée sur ce serveur.
detail-search-building = L'index de recherche est en cours de création.
detail-search-busy = Trop de recherches attendent.
detail-search-failed = L'erreur a été enregistrée.

## Les champs : ce qui suit le nom d'un champ.

field-range = doit être entre { $least } et { $most }
field-most = doit être au plus { $most }
field-list = dépasse le nombre permis : { $most } au plus
field-length =
    { $least ->
        [0] doit avoir au plus { $most } caractères
       *[other] doit avoir de { $least } à { $most } caractères
    }
field-bytes = doit avoir au plus { $most } octets
field-control = ne doit pas contenir de caractères de contrôle
field-blank = doit contenir un caractère visible
field-out-of-range = est hors limites
field-is-out-of-range = est hors limites
field-sku-dots = ne peut pas être . ou .., qui sont impossibles dans une URL
field-sku-default = ne peut pas être « default », qui désigne un article sans nom
field-place-and-sku = ne peut pas être combiné avec sku
field-unique = ne doit figurer qu'une fois
field-one-of = doit être une valeur parmi { $names }
field-each-one-of = ne doit contenir que des valeurs parmi { $names }
field-missing = manque : `{ $name }`
field-unread = est illisible : { $why }
field-json-object = doit être un objet
field-json-money = doit être un objet tel que { $example }, avec le montant dans la plus petite unité
field-json-array = doit être un tableau
field-json-string = doit être une chaîne de caractères
field-json-boolean = doit être true ou false
field-json-number = doit être un nombre
field-json-integer = doit être un nombre entier de { $least } à { $most }
field-file = est illisible : { $why }
field-time = doit être une date avec une heure, comme 2026-11-23T18:00:00Z : { $why }
field-wait = doit être en secondes, comme 10s, et au plus { $most }s
field-account-id = doit être l'identifiant d'un compte
field-order-id = doit être un identifiant `ord_…`
detail-parcel-reference = Ce numéro ne désigne pas exactement une de vos commandes payées. Vérifiez-le, ou utilisez l'identifiant de la commande (`ord_…`).
field-product-id = doit être un identifiant `prd_…`
field-creator-id = doit être un identifiant `usr_…`
field-notification-id = doit être l'identifiant d'une actualité
field-picture-id = doit être l'identifiant d'une image
field-email = doit être une adresse e-mail d'au plus { $most } octets
field-email-long = l'adresse e-mail est trop longue
field-language = doit être en, de, fr ou es
field-app-secret = doit être celui de l'application
field-app-code-now = doit être le code à six chiffres que l'application affiche en ce moment. Si c'est le cas, l'horloge de l'appareil est peut-être déréglée.
field-app-code = doit être le code à six chiffres que l'application affiche
field-mailed-code = doit être le code à six chiffres de l'e-mail
field-code-or-passkey = doit être présent, ou bien `passkey`, mais pas les deux
field-browser-keys = doit contenir les clés du navigateur
field-origin = doit être le début d'une adresse, comme https://cora.example, différent à chaque fois
field-rights-of-site = doit se limiter à `buy` pour un site
field-rights-of-helper = doit se limiter à `fulfil` pour un lien d'assistant
field-rights-of-customers = ne doit contenir aucun autre droit à côté de `customers`
field-rate-of-customers = doit être omis pour `customers`, qui a la limite d'une adresse IP
field-local-path = doit être un chemin encodé de cette boutique, comme /orders, de { $most } caractères au plus
field-ip-address = doit être une seule adresse IPv4 ou IPv6, sans port
field-site = doit être un créateur et l'un de ses sites
field-rights = doit en contenir au moins un
field-currency = doit être un code de trois lettres majuscules
field-same-currency = doit être { $currency }, comme le prix
field-price-order = ne doit pas être inférieur à price_min
field-amount-currency = ne peut pas être en { $currency } : Stripe ne le permet pas
field-amount-small = doit être d'au moins { $amount }, ou 0 : Stripe ne débite pas moins
field-amount-large = doit être d'au plus { $amount } : Stripe ne débite pas plus à la fois
field-amount-uneven = doit être un multiple de { $amount } : Stripe ne débite pas de fractions plus petites
field-with-price = avec le prix : { $why }
field-price-of-product = a un prix qui ne peut pas être débité : il { $why }
field-tag = doit avoir de 1 à 64 caractères, sans caractères de contrôle
field-pictures = doit contenir les identifiants d'au plus { $most } images différentes
field-own-pictures = doit venir de vos propres images, envoyées depuis moins d'un jour
field-stock-and-items = ne peut pas être donné avec stock
field-stock-or-items = est obligatoire, sauf si stock est donné
field-item-product = doit être l'un de vos produits encore en vente
field-item-currency = doit avoir un prix dans la devise du drop
field-item-product-currency = doit avoir un prix en { $currency }, car un drop n'a qu'une devise
field-item-price-currency = doit être { $currency }, car un drop n'a qu'une devise
field-item-taken-down = a été retiré de la vente par l'opérateur de la boutique
field-item-sku = désigne déjà un autre article du drop, de son accès anticipé ou de son drop principal
field-item-limit = doit être identique pour tous les articles d'un produit
field-methods-or-protection = est nécessaire, car les moyens de paiement autres que la carte contournent la protection ; envoyez true pour les proposer, ou false pour n'accepter que les cartes
field-variant-price = est nécessaire, car les variantes ont des prix différents ; indiquez le prix de chaque article, ou omettez celui du drop
field-item-picture = doit être l'une des images du produit
field-items-full = sont trop nombreux : un drop compte au plus { $most } articles
field-skus-and-items = ne peut pas être donné avec items
field-rates-with-item = contient un tarif qui donne, avec le prix de { $sku }, un total impossible à débiter
field-unsold-only = ne peut pas être donné avec items, ni pour une édition limitée dans le temps
detail-duplicate-unsold = On ne sait pas encore ce qui restera invendu. Terminez le drop et attendez que plus rien ne soit réservé.
detail-duplicate-nothing = Il ne reste aucun article de ce drop à vendre.
field-items = dépasse le nombre de variantes permis : de 1 à { $most }
field-variant = doit être une variante du drop
field-variant-needed = doit être une variante du drop, et est obligatoire s'il y en a plusieurs
field-ends-at = doit être après le début et dans le futur
field-draw-needed = est obligatoire pour un tirage au sort
field-draw-mode = demande le mode draw
field-draw-at = doit être après l'ouverture, et le tirage au sort avant la fin
field-main-drop = doit être l'identifiant d'un drop
field-early-access = ne peut pas être configuré ainsi. Un de vos drops peut recevoir un seul accès anticipé, avant l'ouverture de sa vente. Il lui faut un code ou une date d'abonnement, aucun tirage au sort, et les mêmes produit, limite et protection. Les deux drops sont des éditions limitées dans le temps, ou aucun. Il ouvre avant la vente principale et se termine à son ouverture. Modifiez la limite, la protection et l'ouverture sur le drop principal. La protection ne peut plus changer une fois l'accès anticipé ouvert
field-draw-round = doit correspondre au tour qui décide
field-round = doit contenir les 96 chiffres hexadécimaux du tour { $round }
field-limit-not-now = ne peut pas être ajoutée pendant la vente
field-limit-least = doit être d'au moins { $limit } pendant la vente
field-later-day = doit être après la date promise
field-day = doit être une date comme 2027-03-14
field-day-far = est trop loin dans le futur
field-percent = doit être un pourcentage de 0 à 100, comme 19
field-phone = doit être un numéro de téléphone de 5 à 20 chiffres
field-country = doit être un pays d'ISO 3166-1, comme DE
field-destination = doit être un pays d'ISO 3166-1, comme DE, ou ZZ pour tous les autres
field-destinations = doit compter au plus { $most } pays et régions
field-not-served = doit être l'un des pays où le drop est expédié
field-country-stays = doit rester { $country } une fois le paiement commencé
field-territory-stays = relève de { $territory }, et le pays doit rester { $country } une fois le paiement commencé
field-territory-not-served = relève de { $territory }, où le drop n'est pas expédié
field-access-code = n'est pas celui de ce drop
field-statement = doit porter sur un achat tardif dans ce drop
field-payment-method = doit avoir de 1 à { $most } caractères parmi A-Z, a-z, 0-9, _ et -
field-refund-left = doit être entre 1 et { $left }, le montant qui n'a pas encore été remboursé
field-units-left = doit être entre 1 et { $left } ; les exemplaires gratuits ne reviennent qu'ensemble
field-restock = n'est possible qu'avec un remboursement total, ou avec units
field-tracking-link = doit commencer par https:// ou http://
field-other-account = doit être un autre compte
field-invitations = dépasse le nombre permis : encore { $left } au plus, sur { $most } invitations par créateur

## L'adresse d'un webhook.

field-url-malformed = n'est pas une URL valide
field-url-https = doit commencer par https://
field-url-user = ne doit contenir ni utilisateur ni mot de passe
field-url-host = n'indique pas l'hôte sous sa forme normale
field-url-private = ne mène pas à un site public sur Internet

## Ce qu'un navigateur a créé pour une clé d'accès.

field-passkey-malformed = n'a pas la forme qu'envoient les navigateurs
field-passkey-type = sert à autre chose
field-passkey-challenge = répond à une autre demande
field-passkey-origin = vient d'une page d'un autre site
field-passkey-site = appartient à un autre site
field-passkey-touch = a répondu sans contact avec l'appareil
field-passkey-check = a répondu sans vérifier le doigt, le visage ou le code PIN
field-passkey-algorithm = utilise un type de clé inconnu
field-passkey-signature = a une signature incorrecte

## Les mots de passe faciles à deviner, tels que zxcvbn les explique.

detail-password-easy = C'est facile à deviner.
detail-password-rows = Les touches qui se suivent sont faciles à deviner.
detail-password-patterns = Les petits motifs sur le clavier sont faciles à deviner.
detail-password-repeats = Les répétitions comme « aaa » sont faciles à deviner.
detail-password-long-repeats = Les répétitions comme « abcabcabc » sont à peine plus difficiles à deviner que « abc ».
detail-password-top-10 = C'est l'un des dix mots de passe les plus courants.
detail-password-top-100 = C'est l'un des cent mots de passe les plus courants.
detail-password-common = C'est un mot de passe très courant.
detail-password-similar = Cela ressemble à un mot de passe courant.
detail-password-sequences = Les suites comme abc ou 6543 sont faciles à deviner.
detail-password-years = Les années récentes sont faciles à deviner.
detail-password-word = Un mot seul est facile à deviner.
detail-password-dates = Les dates sont souvent faciles à deviner.
detail-password-names = Les noms et prénoms seuls sont faciles à deviner.
detail-password-common-names = Les noms et prénoms courants sont faciles à deviner.

## Les images inutilisables, telles que node/workers/src/pictures les explique.

detail-picture-unreadable = Cette image est illisible.
detail-picture-cut-off = Le fichier est incomplet. Envoyez-le de nouveau.
detail-picture-none = Ce n'est pas une image au format JPEG, PNG ou WebP.
detail-picture-heic = C'est une photo HEIC. Enregistrez-la en JPEG, ou choisissez « Le plus compatible » dans les réglages de l'appareil photo.
detail-picture-format = Les images { $format } ne conviennent pas. Enregistrez la vôtre en JPEG, PNG ou WebP.
detail-picture-pixels = L'image a { $width } × { $height } pixels. Elle peut en avoir au plus 16 384 de chaque côté et 65 millions en tout.
detail-picture-too-many-pixels = L'image a trop de pixels. Elle peut en avoir au plus 16 384 de chaque côté et 65 millions en tout.
detail-picture-deep = L'image a 16 bits par couleur, c'est trop pour sa taille. Enregistrez-la avec 8.
detail-picture-later = Les images ne peuvent pas être converties maintenant. Réessayez plus tard.
detail-picture-store = Le stockage des images est inutilisable pour le moment. Réessayez plus tard.
detail-picture-disk = Le disque de ce serveur est inutilisable. Réessayez plus tard.
detail-picture-lost = Ce serveur ne sait pas où est l'image.

## Readable links

field-link-ids = doit contenir de 1 à { $most } identifiants de créateurs, de produits ou de drops, séparés par des virgules
field-handle = doit compter de { $least } à { $most } lettres, chiffres et tirets
field-handle-spelling = ne peut contenir que des lettres, des chiffres et des tirets, par exemple { $suggestion }
field-handle-not-allowed = ne peut être modifié que si votre boutique est approuvée et publique
field-handle-taken = n'est pas disponible ou ressemble trop à un autre
field-handle-changes = doit être l'un des { $most } que vous avez déjà eus, car il ne vous reste plus de changement

invitations-stopped = Trop de vos invitations n’ont pas pu être distribuées ou ont été signalées comme spam. Leur envoi est donc suspendu. Retirez les anciennes adresses de votre liste, puis demandez à la boutique de le rétablir.
calendar-opens = Début de la vente : { $product }
