### Le studio : aperçu, drops, abonnés, paramètres et alertes des créateurs.

## Formulaires et chiffres de plusieurs pages

form-save = Enregistrer
form-saved = Modifications enregistrées
figure-revenue = Chiffre d’affaires
figure-revenue-note = Chiffre d’affaires après remboursements, hors livraison et taxes.
period-label = Période
period-7-days = 7 jours
period-30-days = 30 jours
period-90-days = 90 jours
period-12-months = 12 mois
chart-revenue = Graphique du chiffre d’affaires. Maximum : { $most } ({ $when }).
chart-units = Graphique des ventes : { $sold } au cours de la dernière heure, au plus { $most } en une minute.
chart-followers = Graphique des abonnés : de { $first } à { $last }.
chart-now = 0 min
# As in English
chart-minutes-ago = −{ $count } min

## Aperçu

overview-currency = Devise
overview-change = { $change } % par rapport à la période précédente
overview-no-sales = Aucune vente ni aucun remboursement sur cette période.
checklist-title = Préparez-vous à vendre
checklist-progress = Étapes : { $done } sur { $steps }
checklist-done = Terminé
checklist-look = Choisissez votre apparence
checklist-profile = Complétez votre profil
checklist-seller = Ajoutez vos informations vendeur
checklist-payouts = Configurez vos versements
checklist-product = Ajoutez votre premier produit
checklist-drop = Créez votre premier drop
checklist-drop-note = Un drop met en vente une quantité limitée d’un produit, à partir du moment que vous choisissez.
checklist-share = Partagez votre drop
checklist-share-note = Fait dès le premier abonné ou achat
task-title = À faire
task-to-ship =
    { $count ->
        [one] { $count } commande à expédier
       *[other] { $count } commandes à expédier
    }
task-disputes =
    { $count ->
        [one] { $count } litige en cours
       *[other] { $count } litiges en cours
    }
task-withdrawals =
    { $count ->
        [one] { $count } rétractation à rembourser
       *[other] { $count } rétractations à rembourser
    }
task-payouts = Vérifiez votre compte Stripe
task-receipts = Enregistrer les reçus du mois dernier
task-cards-only = Vos drops n’acceptent que les cartes pour l’instant
task-second-factor = Activer l’authentification à deux facteurs
task-oldest = La plus ancienne : { $day }
task-start-packing = Préparer les colis
task-unread = Nouvelles notifications
today-sold = Vendus
today-of = { $sold } sur { $stock }
today-in-carts = Dans des paniers

## La liste des drops

drops-create = Créer un drop
drops-search = Rechercher par nom de produit
drops-status = Statut
drops-all = Tous
drops-live = En vente
drops-scheduled = Programmés
drops-ended = Terminés
drops-empty = Pas encore de drop
drops-none-found = Aucun drop trouvé
drops-opens = Ouverture : { $day }
drops-sold-of = Vendu : { $sold } sur { $stock }
state-scheduled = Programmé
state-live = En vente
state-entries-open = Participations ouvertes
state-entries-closed = Participations closes
state-paused = En pause
state-paused-by-restore = La boutique a été restaurée à partir d'une sauvegarde ou d'une ancienne copie de ses données : des commandes récentes peuvent manquer. Avant de reprendre, demandez à l'exploitant quels exemplaires ont été vendus depuis. Vérifiez aussi vos codes de réduction, qu'une restauration met en pause.
state-sold-out = Épuisé
state-ended = Terminé
state-cancelled = Annulé

## Suivi d’un drop

watch-created = Votre drop est prêt. Partagez son lien.
watch-more = Autres actions
watch-preview = Voir dans la boutique
watch-edit = Modifier
watch-ship = Expédier les commandes
watch-export = Exporter les commandes
watch-pause = Mettre en pause
watch-resume = Reprendre
watch-read-takedown = Voir le motif
watch-sold = Vendu
watch-of-stock = sur { $count }
watch-charged = Ventes, livraison et taxes comprises
watch-unpaid = Réservé
watch-conversion = { $share } % des réservations ont été payées
watch-entries = Participations
watch-waitlist = Liste d’attente
watch-in-room = Dans la salle d’attente
watch-room-opens = Ouverture de la salle d’attente
watch-waiting-for = { $count } en attente · { $available } en stock
watch-waiting = { $count } en attente
watch-to-ship = À expédier
watch-units-chart = Exemplaires vendus par minute
watch-revenue-chart = Chiffre d’affaires par jour
watch-more-variants = { $count } de plus
watch-details = Détails
watch-price = Prix
watch-opens = Ouverture
watch-opened = Ouvert
watch-entries-close = Clôture
watch-ends = Fin
watch-limit = Limite par personne
watch-no-limit = Aucune
watch-winners-hold = Délai de paiement des gagnants
watch-hold = Délai de paiement
watch-ships-by = Expédié d’ici au
watch-set-aside = Mis de côté
watch-notified = Notifiés
watch-devices =
    { $count ->
        [one] { $count } appareil
       *[other] { $count } appareils
    }
watch-emails =
    { $count ->
        [one] { $count } e-mail
       *[other] { $count } e-mails
    }
watch-early-access = Accès anticipé
watch-with-early = Les chiffres et les commandes incluent l’<a href="/studio/drops/{ $drop }">accès anticipé</a>. Il se termine à l’ouverture de la vente principale, qui reprend ses invendus. La limite vaut pour les deux. Annuler ce drop annule aussi l’accès anticipé. Pour le mettre en pause, ouvrez sa page.
watch-of-main = C’est l’accès anticipé du <a href="/studio/drops/{ $drop }">drop principal</a>, qui liste toutes les commandes et fixe la limite et la fin. Il reprend les invendus à son ouverture.
watch-unlinked = <a href="/studio/drops/{ $drop }" dir="auto">{ $name }</a> est un drop distinct. Il continue si vous annulez ou reportez celui-ci.
reach-sent =
    { $count ->
        [one] Le dernier e-mail sur ce drop a été envoyé à { $count } abonné.
       *[other] Le dernier e-mail sur ce drop a été envoyé à { $count } abonnés.
    }
reach-missed = Non prévenus : jusqu’à { $count }.
reach-waiting = En attente : jusqu’à { $count }.
reach-quota = Votre part de la limite quotidienne d’e-mails de la boutique n’a pas suffi.
reach-little-quota = La limite quotidienne d’e-mails de la boutique est presque atteinte.
reach-not-on-sale = Les e-mails sont en pause tant que rien n’est en vente.
reach-outdated = L’annonce était périmée avant que la boutique ait pu tout envoyer.
reach-undelivered = L’envoi a été refusé ou n’a pas été confirmé.
reach-takes = Écrire à vos { $count } abonnés prend environ { $time }.
reach-none-before = Aucun e-mail ne leur parviendra avant l’ouverture. Ouvrir plus tard leur laisse du temps.
reach-before = Seuls { $count } environ peuvent être prévenus avant l’ouverture. Ouvrir plus tard permet d’en prévenir davantage.
reach-room = Seuls { $count } environ peuvent recevoir le dernier rappel, pendant que la salle d’attente est ouverte.
unchecked-title = Cartes non vérifiées
unchecked-notice =
    { $count ->
        [one] La limite par carte n’a pas pu être vérifiée pour { $count } commande récente
       *[other] La limite par carte n’a pas pu être vérifiée pour { $count } commandes récentes
    }
unchecked-note = Certaines cartes ne peuvent pas être reconnues, et la limite par carte ne s’y applique pas. Les limites par compte et par boîte mail restent appliquées.
unchecked-found = Commandes examinées : { $examined }. Trouvées : { $found }.

## Partager un drop

share-title = Partager
share-link = Lien
share-copy = Copier le lien
share-qr = Code QR
share-qr-alt = Code QR du lien
share-png = Télécharger en PNG
share-svg = Télécharger en SVG
embed-title = Intégrer à votre site
embed-note = <a href="/studio/site">Ajoutez votre site</a> une fois, puis collez ce code dans une page.
embed-example = Télécharger une page d’exemple
embed-example-note = Modifiez cette page à votre guise. Le drop s’affiche à l’emplacement du script.

## Modifier un drop en cours

stock-variant = Variante
stock-available = Disponible : { $count }
delay-title = Reporter l’expédition
delay-promised = Vous avez promis d’expédier d’ici au { $day }.
delay-note = Les clients qui attendent un envoi ou un retrait sont informés de la nouvelle date et de votre motif. Les horaires de retrait ne changent pas.
delay-date = Nouvelle date d’expédition
delay-reason = Motif (public sur la page du drop)
delay-submit = Enregistrer et prévenir les clients
confirm-final = Cette action est irréversible.
confirm-keep = Retour
confirm-waitlist =
    { $count ->
        [one] La liste d’attente, qui compte { $count } personne, est fermée.
       *[other] La liste d’attente, qui compte { $count } personnes, est fermée.
    }
confirm-draw-fails = Le tirage au sort n’a pas lieu.
resume-drop-question = Reprendre avec le stock actuel ?
end-drop = Terminer le drop
end-drop-question = Terminer ce drop ?
end-drop-stops = La vente s’arrête maintenant. Les commandes payées restent valables, et rien n’est remboursé.
end-drop-unsold =
    { $count ->
        [one] { $count } exemplaire reste invendu.
       *[other] { $count } exemplaires restent invendus.
    }
end-drop-held =
    { $count ->
        [one] { $count } exemplaire réservé peut encore être payé.
       *[other] { $count } exemplaires réservés peuvent encore être payés.
    }
cancel-drop = Annuler le drop
cancel-drop-question = Annuler ce drop ?
cancel-drop-stops = Le drop est retiré de la vente et affiché comme annulé.
cancel-drop-early = Son accès anticipé est annulé lui aussi.
cancel-drop-refunds =
    { $count ->
        [one] { $count } commande est intégralement remboursée : { $amount }, livraison comprise.
       *[other] { $count } commandes sont intégralement remboursées : { $amount } au total, livraison comprise.
    }
cancel-drop-shipped =
    { $count ->
        [one] Cela vaut aussi pour { $count } commande déjà expédiée.
       *[other] Cela vaut aussi pour { $count } commandes déjà expédiées.
    }
cancel-drop-disputed = Les paiements contestés relèvent de la banque, et le total peut donc être inférieur.
cancel-drop-held =
    { $count ->
        [one] { $count } exemplaire réservé est libéré.
       *[other] { $count } exemplaires réservés sont libérés.
    }
cancel-drop-still-selling = Les commandes payées avant votre confirmation sont remboursées elles aussi.
cancel-drop-submit = Annuler le drop et rembourser { $amount }

## Abonnés

followers-gained = Nouveaux
followers-lost = Désabonnements
followers-public = Ces noms sont publics.
followers-empty = Pas encore d’abonnés
invite-title = Inviter des abonnés
# As in English
invite-results = Invitations
invite-note = Nous écrivons une seule fois à chaque personne pour lui proposer de vous suivre.
invite-asked = Invités
invite-accepted = Acceptées
invite-bounced = Non distribuées
invite-complaints = Signalées comme spam
invite-declined = Refusées
invite-unanswered = Sans réponse
invite-confirm-first = Confirmez votre propre adresse e-mail avant d’inviter.
invite-resend-link = Renvoyer l’e-mail de confirmation
invite-list-hint = Une par ligne, ou un tableau exporté avec son en-tête.
invite-submit = Envoyer les invitations
invite-sent = Invitations en cours d’envoi : { $count }.
invite-known = Déjà invités ou abonnés : { $count }.
invite-skipped = Désinscrits de votre liste : { $count }.
invite-failed = Ces lignes ont été ignorées. Corrigez-les ci-dessous et renvoyez la liste. Personne n’est invité deux fois.

## Paramètres

profile-title = Profil public
profile-links-hint = Jusqu’à 6, un par ligne.
profile-change-link = Modifier le lien
payouts-all-refunds = Voir tous les remboursements
site-title = Vendre sur votre site
site-note = Seuls ces sites peuvent afficher vos drops.
site-url = URL du site
site-code = Code d’intégration
webhooks-note = Votre serveur est informé des commandes et des drops, Discord seulement des drops.
webhooks-endpoint = Point de terminaison
webhooks-url = URL du point de terminaison
# As in English
webhooks-destination = Destination
webhooks-active = Actif
webhooks-disabled = Désactivé
webhooks-failing = En échec
webhooks-discord-added = Votre prochain drop sera publié dans ce salon.
webhooks-rotate-question = Renouveler le secret de signature ?
webhooks-rotate-note = Vous recevez un nouveau secret. L’actuel cesse de fonctionner après 24 heures.
webhooks-delete-question = Supprimer ce point de terminaison ?
webhooks-delete-note = Il ne recevra plus d’événements, et les envois en attente seront abandonnés.
webhooks-deliveries = Envois
webhooks-no-deliveries = Aucun envoi pour le moment.
earnings-revenue = Chiffre d’affaires hors livraison et taxes

## Alertes des créateurs : paramètres, boîte de réception, e-mail et push

# As in English
alerts-title = Notifications
alerts-note = Activez le push sur chaque appareil dans les <a href="/settings">paramètres du compte</a>.
alerts-by-email = E-mail
alerts-by-push = Notification push
alerts-first-sale = Première vente
alerts-all-sold = Épuisé
alerts-shipments-due = Commandes à expédier
inbox-seller-first-sale = Première vente pour <b dir="auto">{ $product }</b>
inbox-seller-all-sold = Vous avez tout vendu : <b dir="auto">{ $product }</b>
inbox-seller-shipments-due = Des commandes de <b dir="auto">{ $product }</b> sont à expédier
alert-first-sale-subject = Première vente : { $product }
alert-first-sale-text = Votre drop a reçu sa première commande.
alert-all-sold-subject = Épuisé : { $product }
alert-all-sold-text =
    { $count ->
        [one] Vous avez vendu l’unique exemplaire.
       *[other] Vous avez vendu les { $count } exemplaires.
    }
alert-shipments-due-subject = À expédier : { $product }
alert-shipments-due-text =
    { $count ->
        [one] { $count } commande n’est pas encore marquée comme expédiée.
       *[other] { $count } commandes ne sont pas encore marquées comme expédiées.
    }
inbox-seller-offers-unpaid = Des offres du drop <b dir="auto">{ $product }</b> restent impayées à répétition
alert-offers-unpaid-subject = Trois offres restées impayées : { $product }
alert-offers-unpaid-text = Au moins trois offres de suite sont restées impayées pour : { $items }. Vous pouvez laisser les offres continuer, retirer un article de la vente ou fermer sa liste d’attente.
alert-reason-selling = Vous recevez cet e-mail parce que vous vendez dans cette boutique.
blocked-unpaid = Au moins trois offres de suite pour <b dir="auto">{ $item }</b> sont restées impayées.
blocked-choices = Si vous fermez la liste d’attente, tout le monde y perd définitivement sa place, et l’article ira à la première personne qui le commande. Dans tous les cas, les réservations en cours peuvent encore être payées.
blocked-off-sale = Les réservations en cours de <b dir="auto">{ $item }</b> peuvent encore être payées. Sinon, l’article reste retiré de la vente jusqu’à ce que vous augmentiez sa quantité.
blocked-closed = La liste d’attente de <b dir="auto">{ $item }</b> est fermée.
blocked-take-off-sale = Retirer de la vente
blocked-keep-selling = Continuer à le vendre
blocked-close = Fermer la liste d’attente
blocked-open = Ouvrir la liste d’attente
alert-view-drop = Voir le drop
alert-reason = Vous recevez cet e-mail parce que vous vendez dans cette boutique. Choisissez vos notifications dans le studio, sous « Boutique ».
