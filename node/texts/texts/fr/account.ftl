### Son propre compte : réglages, façons de se connecter, alertes, actualités.

## Buttons, links and fields of several pages

# As in English
account-email = E-mail
account-save = Enregistrer
account-remove = Supprimer
account-sign-in = Se connecter
account-send-link = Envoyer le lien
account-to-sign-in = Retour à la connexion
account-to-shop = Voir la boutique
account-browse = Parcourir la boutique
account-done = C'est fait
account-check-mail = Consultez vos e-mails
account-mail-sent = Si un compte existe, il reçoit un e-mail. Cela peut prendre une minute.
account-link-ended = Ce lien n'est plus valable
account-wrong-email = Cela ne ressemble pas à une adresse e-mail.
account-wrong-name = Saisissez un nom de 200 caractères au plus.
# { $ago } is a time as "12 min ago", "yesterday" or "17 Nov".
account-last-used = dernière utilisation : { $ago }
account-not-used = jamais utilisée
account-since = Depuis le { $date }

## /settings

settings-title = Réglages
settings-saved = C'est enregistré.
settings-link-sent = Nous envoyons un lien à <bdi>{ $email }</bdi>. Cela peut prendre une minute.
settings-go-back = Retour
settings-new-email-sent = Nous avons envoyé un lien à <bdi>{ $email }</bdi>. Ouvrez-le pour utiliser la nouvelle adresse.
settings-change-email = Modifier
settings-new-email = Nouvelle adresse e-mail
settings-change-address = Modifier l'adresse
settings-email-taken = Cette adresse est celle d'un autre compte.
settings-unconfirmed = Nous ne savons pas encore si nos e-mails vous parviennent.
settings-confirm = Confirmer l'adresse
settings-name = Nom <small>visible par les autres</small>
settings-by-mail = Par e-mail
settings-on-devices = Sur vos appareils
settings-opening = Un drop ouvre
settings-reminder = Un drop ouvre demain
settings-draw = Des nouvelles de vos tirages au sort
settings-waitlist-offer = C'est votre tour sur une liste d'attente
settings-receipt = Reçus
settings-shipped = Votre colis est expédié
settings-refunded = Remboursements
settings-sold-out = Un drop est épuisé
settings-alerts = Alertes
settings-alerts-script = Il leur faut JavaScript.
settings-alerts-on = Elles sont activées sur cet appareil.
settings-alerts-impossible = Ce navigateur ne peut pas les afficher.
settings-alerts-stop = Désactiver partout
settings-account = Votre compte
settings-data = Télécharger vos données

## /settings/sign-in

account-methods = Vos moyens de connexion
account-unlocked = Votre boutique mérite un deuxième verrou. Vous pouvez l'ajouter ci-dessous.
account-passkeys = Clés d'accès
account-passkeys-lead = Connectez-vous avec le doigt, le visage ou un code PIN. Rien à retenir, et rien à deviner pour les autres.
account-passkeys-script = Pour en ajouter une, autorisez JavaScript.
account-passkey = Clé d'accès
account-passkey-name = Nom <small>celui de l'appareil, par exemple</small>
account-passkey-add = Ajouter une clé d'accès
account-passkey-missing = Votre navigateur ne nous a pas donné de clé d'accès. Cet appareil en a-t-il déjà une ?
account-step = Deuxième étape
account-step-app = Après votre mot de passe, nous demandons un code de votre application.
account-step-passkey = Après votre mot de passe, nous demandons une clé d'accès.
account-step-either = Après votre mot de passe, nous demandons un code de votre application ou une clé d'accès.
account-step-off = Après votre mot de passe, nous pouvons demander un code d'une application ou une clé d'accès. Un mot de passe volé ne suffit alors plus.
account-step-ask = Activer la deuxième étape
account-step-stop = Désactiver la deuxième étape
account-app-other = Changer d'application
account-password = Mot de passe
account-password-not-needed = Vous pouvez vous connecter sans lui. Et ce qui n'existe pas ne peut pas être volé.
account-password-remove = Supprimer le mot de passe
account-password-needed = Vous en avez besoin tant qu'il n'y a pas d'autre moyen de vous connecter.
account-password-none = Vous n'en avez pas.
account-password-choose-one = En choisir un

## /settings/sign-in/app

account-app = Application d'authentification
account-app-lead = Elle affiche un nouveau code toutes les 30 secondes. Nous vous le demanderons désormais après votre mot de passe.
account-app-scan = Scannez ce code avec l'application :
account-app-picture = Code QR
account-app-open = Ouvrir l'application sur cet appareil
account-app-type = Ou saisissez-y cette clé : <code data-copy tabindex="0">{ $key }</code>
account-app-code = Code <small>les six chiffres affichés par l'application</small>
account-app-use = Utiliser cette application
account-app-wrong-code = Ce code est incorrect. L'appareil est-il à l'heure ?

## /settings/sessions

account-sessions = Vos appareils connectés
account-sessions-lead = Vous ne reconnaissez pas un appareil ? Déconnectez-le.
account-sessions-lead-password = Vous ne reconnaissez pas un appareil ? Déconnectez-le, puis <a href="/forgot">choisissez un nouveau mot de passe</a>.
account-sessions-unknown = Appareil inconnu
account-sessions-device = { $browser } sur { $system }
account-sessions-own = Cet appareil
account-sessions-end = Déconnecter
account-sessions-end-others = Déconnecter les autres

## /settings/keys

account-keys = Clés pour vos programmes
account-keys-lead = Avec une clé, un programme ou un autre site peut faire certaines choses pour vous, et rien d'autre. <a href="/docs">Ce que les programmes peuvent faire</a>
account-keys-copy = Copiez cette clé maintenant. Elle ne sera plus affichée.
account-keys-used = Dernière utilisation : { $ago }
account-keys-not-used = Jamais utilisée
account-keys-ends = valable jusqu'au { $date }
account-keys-endless = sans limite de durée
account-keys-rate = requêtes par minute : { $count }
account-keys-revoke = Révoquer
account-keys-new = Nouvelle clé
account-keys-name = Nom <small>ce qui l'utilise</small>
account-keys-rights = Ce qu'elle permet
account-keys-read = Voir vos commandes et vos actualités
account-keys-buy = Acheter pour vous
account-keys-sell = Gérer vos produits et vos drops
account-keys-fulfil = Voir les adresses et expédier les colis
account-keys-site = Commander pour vous sur ce site
account-keys-days = Jours de validité <small>vide : sans limite</small>
account-keys-per-minute = Requêtes par minute <small>vide : votre propre limite</small>
account-keys-create = Créer la clé
account-keys-no-right = Choisissez ce qu'elle permet.
# These begin a sentence that says what is wrong: "The name must have 1 to 60 characters."
account-field-name = Le nom
account-field-days = Le nombre de jours
account-field-per-minute = Le nombre de requêtes
account-field-passkey = La clé d'accès

## /settings/close

account-close = Fermer votre compte
account-close-goes = Ce qui disparaît pour de bon :
account-close-address = votre adresse e-mail et tous les moyens de vous connecter
account-close-name = votre nom, votre adresse e-mail et tous les moyens de vous connecter
account-close-follows = les créateurs que vous suivez, vos actualités et vos clés
account-close-shop = votre page, vos produits et vos abonnés
account-close-stays = Ce qui reste :
account-close-orders = les commandes et les paiements, pour la comptabilité, sans votre adresse
account-close-parcels = les colis que vous attendez : ils arriveront
account-close-receipts = votre nom sur les reçus de vos acheteurs
account-close-data = Pensez d'abord à <a href="/settings/data">télécharger vos données</a>.
account-close-sure = Je veux fermer mon compte
account-close-button = Fermer mon compte
account-close-check = Cochez la case si c'est bien ce que vous voulez.
account-closed = Votre compte est fermé
account-closed-text = Nous effaçons vos données, ce qui prend quelques minutes. Merci d'avoir été des nôtres.

## /code

account-code = Se connecter avec un code
account-code-lead = Nous vous enverrons un code par e-mail. Il est valable dix minutes.
account-code-send = Envoyer le code
account-code-have = J'ai un code
account-code-again = Envoyer un autre code
account-code-field = Code <small>les six chiffres de l'e-mail</small>
account-code-wrong = Ce code est incorrect ou n'est plus valable.

## /second-step

account-second = Encore une étape
account-second-lead = Saisissez le code de votre application d'authentification, ou utilisez une clé d'accès.
account-second-code = Code <small>six chiffres</small>
account-second-passkey = Utiliser une clé d'accès
account-second-lost = Vous n'y avez plus accès ?
account-second-link = Nous vous enverrons un lien qui désactive la deuxième étape.
account-second-contact = Contactez-nous.
account-second-again = Recommencer
account-second-wrong-code = Ce code est incorrect. Saisissez celui que l'application affiche maintenant.
account-second-wrong-passkey = Cette clé d'accès n'a pas fonctionné.
account-second-mailed = Nous vous avons envoyé un lien qui désactive la deuxième étape. Il est valable une heure.
account-second-ended = Recommencez pour recevoir un lien.
account-lost = Deuxième étape bloquée ?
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

confirm-title = Est-ce votre compte ?
confirm-lead = <bdi>{ $name }</bdi> l'a ouvert le { $date } avec l'adresse <bdi>{ $email }</bdi>.
confirm-button = Confirmer cette adresse
confirm-not-me = Ce n'était pas moi
confirm-done = C'est confirmé
confirm-done-text = Merci. Votre adresse est confirmée.
confirm-ended = Demandez-en un nouveau dans vos réglages.
confirm-disowned = Merci
confirm-disowned-text = Cette personne ne peut plus utiliser le compte. Si vous voulez le garder, choisissez un mot de passe.
confirm-disown-ended = Un nouveau mot de passe protège votre compte des autres.
confirm-choose-password = Choisir un mot de passe

## /email

account-new-email = Votre nouvelle adresse ?
account-new-email-text = Appuyez sur le bouton : elle servira à vous connecter et à recevoir nos e-mails.
account-new-email-button = Utiliser cette adresse
account-new-email-done = C'est changé
account-new-email-done-text = Merci. Nous connaissons maintenant votre nouvelle adresse.
account-new-email-ended = Saisissez de nouveau l'adresse dans vos réglages.
account-old-email = Reprendre votre adresse ?
account-old-email-text = Appuyez sur le bouton, et votre compte retrouvera cette adresse. Tous les appareils seront déconnectés.
account-old-email-done = Votre compte est en sécurité
account-old-email-done-text = Tous les appareils ont été déconnectés. Choisissez maintenant un nouveau mot de passe.
account-old-email-ended = Une adresse ne peut être reprise que pendant une semaine.

## /leave

account-leave = Ne plus recevoir d'actualités ?
account-leave-text = Vous ne recevrez plus d'e-mails sur les drops, seulement ceux sur vos commandes.
account-leave-button = Ne plus en recevoir
account-leave-done = Vous ne recevrez plus d'actualités par e-mail. Vous pouvez changer d'avis dans vos réglages.
account-leave-ended = Choisissez dans vos réglages les e-mails que vous recevez.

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
account-connect-lead = <bdi>{ $site }</bdi> pourra commander pour vous les drops que propose <bdi>{ $creator }</bdi>. Vous payez ici.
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
account-outbox-lead = Ils ne sont pas envoyés. Les nouveaux apparaissent ici tout seuls.
account-outbox-to = À <bdi>{ $email }</bdi>, { $ago }
account-outbox-link = Ouvrir le lien
account-outbox-empty = Il n'y en a pas encore. Créez un compte, par exemple.

## /inbox

inbox-title = Actualités
inbox-read = Tout marquer comme lu
inbox-empty = Pas encore d'actualités. Suivez des créateurs pour ne manquer aucun de leurs drops.
inbox-new = nouveau
inbox-older = Plus anciennes
inbox-drop-scheduled = Le drop <b dir="auto">{ $product }</b> est programmé
inbox-early-access = { $product } (accès anticipé)
inbox-drop-live = Le drop <b dir="auto">{ $product }</b> est en vente
inbox-drop-low-stock = Le drop <b dir="auto">{ $product }</b> est presque épuisé
inbox-drop-sold-out = Le drop <b dir="auto">{ $product }</b> est épuisé
inbox-drop-restocked = Le drop <b dir="auto">{ $product }</b> est de nouveau en vente
inbox-drop-paused = Le drop <b dir="auto">{ $product }</b> est en pause
inbox-drop-edited = Le drop <b dir="auto">{ $product }</b> a été modifié
inbox-drop-delayed = Expédition plus tard que promis : <b dir="auto">{ $product }</b>
inbox-drop-ended = Le drop <b dir="auto">{ $product }</b> est terminé
inbox-drop-cancelled = Le drop <b dir="auto">{ $product }</b> a été annulé ; toutes les commandes sont remboursées
inbox-order-reserved = Nous vous réservons <b dir="auto">{ $product }</b>
inbox-order-paying = <b dir="auto">{ $product }</b> attend votre paiement
inbox-order-confirmed = Commande payée et confirmée : <b dir="auto">{ $product }</b>
inbox-order-failed = Carte refusée, commande non payée : <b dir="auto">{ $product }</b>
inbox-order-expired = Délai de paiement passé, réservation expirée : <b dir="auto">{ $product }</b>
inbox-order-cancelled = Commande annulée : <b dir="auto">{ $product }</b>
inbox-order-refunded = Commande remboursée : <b dir="auto">{ $product }</b>
inbox-order-partially-refunded = Commande remboursée en partie : <b dir="auto">{ $product }</b>
inbox-order-shipped = Commande expédiée : <b dir="auto">{ $product }</b>
inbox-waitlist-offered = C'est votre tour : nous vous réservons <b dir="auto">{ $product }</b>
inbox-update = Il y a du nouveau pour <b dir="auto">{ $product }</b>

## /following

following-title = Créateurs suivis
following-empty = Vous ne suivez encore personne. Suivez des créateurs pour ne manquer aucun de leurs drops.
# { $time } is as "12 min ago" in English, and as "5 March 2027" in other languages.
following-since = depuis le { $time }
following-button = Vous suivez
following-stop = Ne plus suivre { $name }
following-more = Voir plus

## What scripts say

script-news = Il y a du nouveau
script-no-card-field = Le champ de la carte ne s'est pas chargé. Vérifiez votre connexion ou votre bloqueur de publicité, puis rechargez la page.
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
embed-size = Taille
embed-reserve = Réserver
embed-draw = Voir le tirage au sort
embed-sold-out = Épuisé : rejoindre la liste d'attente
embed-paused = En pause
embed-ended = Terminé
embed-pay = Passer au paiement
