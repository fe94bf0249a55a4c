### Son propre compte : réglages, façons de se connecter, alertes, actualités.

## Buttons, links and fields of several pages

account-email = E-mail
account-save = Enregistrer
account-remove = Supprimer
account-sign-in = Se connecter
account-send-link = Envoyer le lien
account-to-sign-in = Retour à la connexion
account-to-shop = Continuer mes achats
account-browse = Parcourir la boutique
account-done = C'est fait
account-check-mail = Consultez vos e-mails
account-mail-sent = Si un compte existe, il reçoit un e-mail. Cela peut prendre une minute.
account-link-ended = Ce lien n'est plus valable
account-wrong-email = Saisissez une adresse e-mail valide.
account-email-ending = Il manque la fin de cette adresse, par exemple .fr ou .com.
account-email-incomplete = Cette adresse est incomplète. Vouliez-vous dire { $email } ?
account-email-typo = Vouliez-vous dire { $email } ? Corrigez l'adresse, ou continuez si elle est exacte.
account-wrong-name = Saisissez un nom de 200 caractères au plus.
# { $ago } is a time as "12 min ago", "yesterday" or "17 Nov".
account-last-used = dernière utilisation : { $ago }
account-not-used = jamais utilisée
account-since = Depuis le { $date }

## /settings

settings-title = Réglages
settings-saved = Enregistré.
settings-link-sent = Nous envoyons un lien à <bdi>{ $email }</bdi>. Cela peut prendre une minute.
settings-go-back = Retour
settings-new-email-sent = Nous avons envoyé un lien à <bdi>{ $email }</bdi>. Ouvrez-le pour confirmer votre nouvelle adresse e-mail.
settings-change-email = Modifier l'adresse e-mail
settings-new-email = Nouvelle adresse e-mail
settings-change-address = Mettre à jour l'adresse
settings-email-taken = Un autre compte utilise cette adresse e-mail.
settings-unconfirmed = Non confirmée
settings-undeliverable = Nous n'avons pas pu remettre d'e-mail à cette adresse. Vous ne recevez donc ni reçus ni nouvelles. Confirmez-la ou changez-la.
settings-confirm = Envoyer le lien de confirmation
settings-name = Nom
settings-by-mail = Par e-mail
settings-on-devices = Notifications push
settings-opening = Un drop ouvre, ou un créateur vous écrit
settings-reminder = Un drop est annoncé ou ouvre bientôt
settings-draw = Nouvelles de vos tirages au sort
settings-waitlist-offer = Offres des listes d'attente
settings-receipt = Reçus
settings-shipped = Avis d'expédition
settings-refunded = Remboursements
settings-sold-out = Un drop est épuisé
settings-alerts = Appareils
settings-alerts-script = Les notifications push nécessitent JavaScript.
settings-alerts-on = Les notifications push sont activées sur cet appareil.
settings-alerts-impossible = Ce navigateur ne prend pas en charge les notifications push.
settings-alerts-stop = Désactiver les notifications push sur tous les appareils
settings-account = Votre compte
settings-data = Télécharger vos données

## /settings/sign-in

account-methods = Sécurité
account-unlocked = Activez l'authentification à deux facteurs pour protéger votre boutique.
account-passkeys = Clés d'accès
account-passkeys-lead = Connectez-vous avec votre empreinte, votre visage ou le verrouillage de l'écran au lieu d'un mot de passe.
account-passkeys-script = L'ajout d'une clé d'accès nécessite JavaScript.
account-passkey = Clé d'accès
account-passkey-name = Nom de la clé d'accès
account-passkey-add = Ajouter une clé d'accès
account-passkey-missing = La clé d'accès n'a pas pu être créée. Cet appareil en a peut-être déjà une.
account-step = Authentification à deux facteurs
account-step-app = Activée. Après le mot de passe, nous demandons un code de votre application d'authentification.
account-step-passkey = Activée. Après le mot de passe, nous demandons une clé d'accès.
account-step-either = Activée. Après le mot de passe, nous demandons un code de votre application ou une clé d'accès.
account-step-off = Désactivée. Avec une application d'authentification ou une clé d'accès, un mot de passe volé ne suffit pas pour se connecter.
account-step-ask = Activer l'authentification à deux facteurs
account-step-stop = Désactiver l'authentification à deux facteurs
account-app-other = Changer d'application
account-password = Mot de passe
account-password-not-needed = Vous avez un autre moyen de connexion et pouvez donc supprimer votre mot de passe.
account-password-remove = Supprimer le mot de passe
account-password-needed = Votre mot de passe est votre seul moyen de connexion.
account-password-none = Votre compte n'a pas de mot de passe.
account-password-choose-one = Définir un mot de passe

## /settings/sign-in/app

account-app = Application d'authentification
account-app-lead = À chaque connexion par mot de passe, vous saisirez un code de l'application.
account-app-scan = Scannez ce code QR avec votre application :
account-app-picture = Code QR
account-app-open = Ouvrir l'application sur cet appareil
account-app-type = Ou saisissez cette clé de configuration : <code data-copy tabindex="0">{ $key }</code>
account-app-code = Code à 6 chiffres de l'application
account-app-use = Vérifier et activer
account-app-wrong-code = Ce code est incorrect. Vérifiez l'heure de votre appareil et réessayez.

## /settings/sessions

# As in English
account-sessions = Sessions
account-sessions-lead = Si vous ne reconnaissez pas un appareil, déconnectez-le.
account-sessions-lead-password = Si vous ne reconnaissez pas un appareil, déconnectez-le et <a href="/forgot">réinitialisez votre mot de passe</a>.
account-sessions-unknown = Appareil inconnu
account-sessions-device = { $browser } sur { $system }
account-sessions-own = Cet appareil
account-sessions-end = Déconnecter
account-sessions-end-others = Déconnecter tous les autres appareils

## /settings/keys

account-keys = Clés d'API
account-keys-lead = Les clés d'API donnent à des applications et à d'autres sites un accès limité à votre compte. <a href="/docs">Documentation de l'API</a>
account-keys-copy = Copiez cette clé maintenant. Elle ne sera plus affichée.
account-keys-used = Dernière utilisation : { $ago }
account-keys-not-used = Jamais utilisée
account-keys-ends = expire le { $date }
account-keys-endless = n'expire pas
account-keys-rate = requêtes par minute : { $count }
account-keys-revoke = Révoquer
account-keys-new = Créer une clé d'API
account-keys-name = Nom
account-keys-rights = Autorisations
account-keys-read = Voir vos commandes et notifications
account-keys-buy = Passer des commandes pour vous
account-keys-sell = Gérer vos produits et vos drops
account-keys-fulfil = Voir les adresses de livraison et expédier les commandes
account-keys-customers = Connecter les clients de votre propre site, et rien d'autre
account-keys-site = Commander et vous inscrire en file d'attente sur ce site
account-keys-days = Validité en jours (facultatif)
account-keys-per-minute = Requêtes par minute (facultatif)
account-keys-create = Créer la clé
account-keys-no-right = Sélectionnez au moins une autorisation.
# These begin a sentence that says what is wrong: "The name must have 1 to 60 characters."
account-field-name = Le nom
account-field-days = Le nombre de jours
account-field-per-minute = Le nombre de requêtes
account-field-passkey = La clé d'accès

## /settings/close

account-close = Fermer votre compte
account-close-goes = Nous supprimons définitivement :
account-close-address = votre adresse e-mail et vos moyens de connexion
account-close-name = votre nom, votre adresse e-mail et vos moyens de connexion
account-close-follows = la liste des créateurs que vous suivez, vos actualités et vos clés d'API
account-close-shop = votre page, vos produits et vos abonnés ; personne ne pourra reprendre votre nom d'utilisateur
account-close-stays = Nous conservons :
account-close-orders = les commandes et paiements pour la comptabilité, sans votre adresse
account-close-parcels = les envois en attente, qui seront tout de même livrés
account-close-receipts = votre nom sur les reçus de vos acheteurs
account-close-data = Pensez d'abord à <a href="/settings/data">télécharger vos données</a>.
account-close-sure = Je veux fermer mon compte
account-close-button = Fermer mon compte
account-close-check = Cochez cette case pour confirmer.
account-closed = Votre compte est fermé
account-closed-text = Vos données seront supprimées d'ici quelques minutes.

## /code

account-code = Se connecter avec un code
account-code-lead = Nous vous enverrons un code à 6 chiffres par e-mail. Pas besoin de mot de passe.
account-code-send = Envoyer le code
account-code-have = J'ai un code
account-code-password = Utiliser un mot de passe ou une clé d'accès
account-code-again = Envoyer un autre code
account-code-wrong = Ce code est incorrect ou n'est plus valable.

## /second-step

account-second = Authentification à deux facteurs
account-second-lead = Saisissez le code de votre application d'authentification, ou utilisez une clé d'accès.
account-second-code = Code d'authentification
account-second-passkey = Utiliser une clé d'accès
account-second-lost = Vous n'y avez plus accès ?
account-second-link = Nous vous enverrons un lien qui désactive l'authentification à deux facteurs.
account-second-contact = Contactez-nous.
account-second-again = Recommencer
account-second-wrong-code = Ce code est incorrect. Saisissez celui que l'application affiche maintenant.
account-second-wrong-passkey = Cette clé d'accès n'a pas fonctionné.
account-second-mailed = Nous vous avons envoyé un lien qui désactive l'authentification à deux facteurs. Il est valable une heure.
account-second-ended = Recommencez pour recevoir un lien.
account-lost = Désactiver l'authentification à deux facteurs ?
account-lost-text = Appuyez sur le bouton, et votre mot de passe suffira pour vous connecter. Vos clés d'accès restent.
account-lost-button = Désactiver cette étape
account-lost-done = C'est désactivé
account-lost-done-text = Votre mot de passe suffit maintenant.
account-lost-ended = Connectez-vous et demandez-en un nouveau.

## /forgot, /reset

account-forgot = Mot de passe oublié ?
account-forgot-lead = Nous vous enverrons un lien pour en choisir un nouveau.
account-forgot-code = Ou <a href="/code">connectez-vous avec un code</a>.
account-reset = Choisir un nouveau mot de passe
account-reset-lead = Tous vos appareils seront déconnectés.
account-reset-field = Nouveau mot de passe
account-reset-ended = Demandez-en un nouveau.

## /confirm

confirm-title = Confirmez votre adresse e-mail
confirm-lead = <bdi>{ $name }</bdi> a créé un compte avec <bdi>{ $email }</bdi> le { $date }. Ne confirmez que si c'était vous.
confirm-button = Confirmer cette adresse
confirm-not-me = Ce n'était pas moi
confirm-done = Adresse e-mail confirmée
confirm-done-text = Merci, tout est prêt.
confirm-ended = Demandez-en un nouveau dans vos réglages.
confirm-disowned = Merci
confirm-disowned-text = Cette personne ne peut plus utiliser le compte. Si vous voulez le garder, choisissez un mot de passe.
confirm-disown-ended = Un nouveau mot de passe protège votre compte des autres.
confirm-choose-password = Choisir un mot de passe

## /email

account-new-email = Confirmez votre nouvelle adresse e-mail
account-new-email-text = Appuyez sur le bouton : elle servira à vous connecter et à recevoir nos e-mails.
account-new-email-button = Utiliser cette adresse
account-new-email-done = C'est changé
account-new-email-done-text = Merci. Nous connaissons maintenant votre nouvelle adresse.
account-new-email-ended = Saisissez de nouveau l'adresse dans vos réglages.
account-old-email = Reprendre votre adresse ?
account-old-email-text = Appuyez sur le bouton, et votre compte retrouvera cette adresse. Tous les appareils seront déconnectés.
account-old-email-done = Adresse e-mail rétablie
account-old-email-done-text = Tous les appareils ont été déconnectés. Choisissez maintenant un nouveau mot de passe.
account-old-email-ended = Une adresse ne peut être reprise que pendant une semaine.

## /leave

account-leave = Ne plus recevoir d'actualités ?
account-leave-text = Vous ne recevrez plus d'e-mails sur les drops ni de messages d'aucun créateur, seulement les e-mails sur vos commandes. Un créateur qui a déjà enregistré votre adresse peut encore vous écrire lui-même.
account-leave-button = Ne plus en recevoir
account-leave-done = Vous ne recevrez plus ces e-mails. Vous pouvez changer d'avis dans vos réglages.
account-leave-ended = Choisissez dans vos réglages les e-mails que vous recevez.
account-leave-creator = Ne plus recevoir les actualités de { $creator } ?
account-leave-creator-text = Vous ne recevrez plus les actualités de ce créateur par e-mail. Les e-mails sur vos commandes et ceux des autres créateurs continuent. S'il a déjà enregistré votre adresse, il peut encore vous écrire lui-même.
account-leave-creator-done = Vous ne recevrez plus les actualités de ce créateur par e-mail.
account-leave-draws = Ne plus recevoir d'e-mails sur les tirages ?
account-leave-draws-text = Vous ne recevrez plus de nouvelles des tirages auxquels vous participez. Cela ne concerne pas l'e-mail contenant votre offre si vous gagnez.
account-leave-all = Me désabonner plutôt de tous les créateurs

## /invited

account-invited-title = Suivre { $creator } ?
account-invited = Suivre <bdi>{ $creator }</bdi> ?
account-invited-lead = Nous vous préviendrons à l'adresse <bdi>{ $email }</bdi> quand ses drops ouvriront. Vous pourrez arrêter à tout moment.
account-invited-name = Votre nom
account-invited-yes = Suivre
account-invited-no = Non, ne plus jamais demander
account-invited-more = En savoir plus sur <bdi>{ $creator }</bdi>
account-invited-follows = Vous suivez maintenant ce créateur
account-invited-follows-text = Nous vous préviendrons des nouveaux drops. Pour vous connecter, demandez un code par e-mail.
account-invited-declined = Aucun créateur ne pourra vous le redemander.
account-invited-answered = Vous avez déjà répondu
account-invited-answered-text = Votre première réponse compte.
account-invited-ended = Vous pouvez suivre les créateurs sur leurs pages.

## /connect

account-connect-title = Acheter sur { $site }
account-connect = Acheter sur <bdi>{ $site }</bdi> ?
account-connect-lead = <bdi>{ $site }</bdi> pourra commander pour vous les drops que propose <bdi>{ $creator }</bdi>, ainsi qu'y voir et modifier votre panier et vos choix. Vous payez ici.
account-connect-allow = Autoriser
account-connect-end = Vous pourrez y mettre fin à tout moment dans vos <a href="/settings/keys">réglages</a>.
account-connect-wait = Un instant
account-connect-ordering = Nous enregistrons votre commande. Vous pourrez ensuite payer ici.
account-connect-stuck = Rien ne se passe ? <a href="/drops/{ $drop }">Achetez dans la boutique</a>.
account-connect-refused = Ce site ne peut pas vendre ce drop
account-connect-refused-text = Vous pouvez l'acheter dans la boutique.
account-connect-drop = Voir le drop

## /outbox

account-outbox = E-mails de cette démo
account-outbox-lead = Cette démo n'envoie pas d'e-mails. Ils apparaissent ici.
account-outbox-to = À <bdi>{ $email }</bdi>, { $ago }
account-outbox-link = Ouvrir le lien
account-outbox-html = Voir en HTML
account-outbox-empty = Passez une commande ou créez un compte pour en recevoir un.

## /inbox

inbox-title = Actualités
inbox-read = Tout marquer comme lu
inbox-empty = Pas encore d'actualités
inbox-new = Nouveau
inbox-drop-scheduled = Le drop <b dir="auto">{ $product }</b> est programmé
inbox-early-access = { $product } (accès anticipé)
inbox-drop-live = <b dir="auto">{ $product }</b> est en vente
inbox-drop-low-stock = Il ne reste que peu d'exemplaires dans le drop <b dir="auto">{ $product }</b>
inbox-drop-sold-out = Le drop <b dir="auto">{ $product }</b> est épuisé
inbox-drop-restocked = D'autres exemplaires sont en vente dans le drop <b dir="auto">{ $product }</b>
inbox-drop-paused = Le drop <b dir="auto">{ $product }</b> est en pause
inbox-drop-edited = Le drop <b dir="auto">{ $product }</b> a été modifié
inbox-drop-delayed = <b dir="auto">{ $product }</b> sera expédié plus tard que prévu
inbox-drop-ended = Le drop <b dir="auto">{ $product }</b> est terminé
inbox-drop-cancelled = Le drop <b dir="auto">{ $product }</b> a été annulé ; toutes les commandes sont remboursées
inbox-order-reserved = <b dir="auto">{ $product }</b> est réservé pour vous
inbox-order-paying = <b dir="auto">{ $product }</b> attend votre paiement
inbox-order-confirmed = Commande payée et confirmée : <b dir="auto">{ $product }</b>
inbox-order-failed = Échec du paiement : <b dir="auto">{ $product }</b>
inbox-order-expired = Votre réservation de <b dir="auto">{ $product }</b> a expiré
inbox-order-cancelled = Commande annulée : <b dir="auto">{ $product }</b>
inbox-order-refunded = Commande remboursée : <b dir="auto">{ $product }</b>
inbox-order-partially-refunded = Une partie de votre commande de <b dir="auto">{ $product }</b> a été annulée ou remboursée
inbox-order-shipped = Un colis de votre commande de <b dir="auto">{ $product }</b> a été expédié
inbox-waitlist-offered = C'est votre tour : nous vous réservons <b dir="auto">{ $product }</b>
inbox-update = Il y a du nouveau pour <b dir="auto">{ $product }</b>

## /following

following-title = Créateurs suivis
following-empty = Vous ne suivez encore personne
following-since = Suivi depuis le { $time }

## What scripts say

script-news = Il y a du nouveau
script-save-as-csv = Enregistrez d'abord le tableau en CSV UTF-8, puis choisissez ce fichier.
script-picture-sending = Envoi…
script-picture-first = Mettre en premier
script-picture-remove = Supprimer
script-picture-not-sent = L'image n'a pas pu être envoyée. Choisissez-la de nouveau.
script-pictures-sending = Vos images sont en cours d'envoi.

## The button on a creator's own site: /embed.js

embed-opens-in = Ouverture dans { $time }
embed-opens = Ouverture : { $time }
embed-left = encore { $count }
embed-reserve = Réserver
embed-draw = Voir le tirage au sort
embed-sold-out = Épuisé : rejoindre la liste d'attente
embed-all-in-carts = Tout est dans des paniers : rejoindre la liste d'attente
embed-paused = En pause
embed-ended = Terminé

## Labels and hints of the settings

settings-general = Général
settings-email = Adresse e-mail
settings-profile = Nom et notifications
settings-cancel = Annuler
settings-name-hint = Ce nom est visible par d'autres personnes.
account-added = Ajoutée le { $date }
account-passkey-name-hint = Par exemple, le nom de cet appareil.
account-sessions-title = Vos appareils connectés
account-keys-revoke-title = Révoquer <bdi>{ $name }</bdi> ?
account-keys-revoke-text = Les applications qui utilisent cette clé perdront leur accès. Cette action est irréversible.
account-keys-revoke-confirm = Révoquer la clé
account-keys-name-hint = Par exemple, l'application qui l'utilisera.
following-advice = Suivez des créateurs pour être au courant de leurs drops.
settings-check-fields = Vérifiez les champs signalés et réessayez.
