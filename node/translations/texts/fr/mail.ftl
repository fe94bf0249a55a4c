### E-mails et alertes.

mail-greeting = Bonjour { $name },
mail-greeting-unknown = Bonjour,
mail-label = { $label } :
mail-settings = Réglages des e-mails
mail-leave = Se désabonner
mail-list-draws = Tirages sur { $shop }
mail-via = { $creator } sur { $shop }
mail-seller-on = Vend sur { $shop }

## Ce qui ouvre un compte, ou le pourrait

mail-verify-subject = Confirmez votre adresse e-mail
mail-verify-text = Confirmez votre adresse e-mail pour ne manquer ni vos reçus, ni les offres de la liste d'attente, ni les nouveaux drops. Le lien expire dans 7 jours.
mail-verify-button = Confirmer l'adresse e-mail
mail-verify-reason = Vous recevez cet e-mail parce qu'un compte a été créé avec cette adresse. Si ce n'était pas vous, ouvrez le lien et choisissez « { confirm-not-me } » pour en bloquer l'accès.
mail-reset-subject = Réinitialisez votre mot de passe
mail-reset-text = Ce lien vous permet de choisir un nouveau mot de passe. Il ne sert qu'une fois et expire dans une heure.
mail-reset-button = Réinitialiser le mot de passe
mail-reset-reason = Si vous n'avez pas fait cette demande, ignorez cet e-mail. Votre mot de passe ne changera pas.
mail-lost-subject = Désactivez l'authentification à deux facteurs
mail-lost-text = Vous n'avez plus accès à votre second facteur ? Avec ce lien, votre mot de passe suffira de nouveau. Votre application d'authentification sera retirée et vos clés d'accès conservées. Le lien expire dans une heure.
mail-lost-button = Désactiver
mail-lost-reason = Cet e-mail a été demandé avec votre mot de passe. Si ce n'était pas vous, n'ouvrez pas le lien et changez de mot de passe.
mail-code-subject = { $code } est votre code de connexion
mail-code-text = Saisissez ce code sur la page où vous l'avez demandé. Il expire dans 10 minutes.
mail-code-unconfirmed = Votre adresse e-mail n'est pas encore confirmée : quelqu'un d'autre a pu créer ce compte. Sur un appareil où vous n'êtes pas connecté, le code supprime son mot de passe, ses clés d'accès et ses clés d'API, et déconnecte les autres appareils. Vous pourrez choisir un mot de passe dans vos réglages.
mail-code-reason = Si vous n'avez pas demandé ce code, ignorez cet e-mail. Ne le communiquez à personne.
mail-methods-subject = Vos moyens de connexion ont changé
mail-methods-text = Voici vos moyens de connexion actuels. Si ce changement ne vient pas de vous, changez de mot de passe et supprimez les clés d'accès inconnues.
mail-methods-passkeys = Clés d'accès
mail-methods-none = aucune
mail-methods-app = Application d'authentification
mail-methods-yes = oui
mail-methods-no = non
mail-methods-step = Authentification à deux facteurs
mail-methods-on = activée
mail-methods-off = désactivée
mail-methods-button = Vérifier
mail-methods-reason = Nous envoyons cet e-mail pour protéger votre compte.
mail-new-address-subject = Confirmez votre nouvelle adresse e-mail
mail-new-address-text = Confirmez que vous souhaitez utiliser cette adresse pour votre compte. Le lien expire dans une heure.
mail-new-address-button = Utiliser cette adresse
mail-new-address-reason = Cette adresse a été indiquée comme nouvelle adresse d'un compte. Si ce n'était pas vous, ignorez cet e-mail.
mail-former-address-subject = Votre adresse e-mail a changé
mail-former-address-text = L'adresse de votre compte est maintenant { $address }. Si c'était vous, il n'y a rien à faire : l'ancienne reste valable jusqu'au { $date }.
mail-former-address-undo = Si ce n'était pas vous, utilisez le lien ci-dessous. Il rétablit cette adresse, déconnecte tous les appareils et vous permet de choisir un nouveau mot de passe.
mail-former-address-button = Ce n'était pas moi
mail-former-address-reason = Vous recevez cet e-mail parce que c'était l'adresse de votre compte.

## Commandes

mail-offer-subject = C'est votre tour : { $product }
mail-offer-text =
    { $count ->
        [one] { $product } : { $count } exemplaire vous est réservé jusqu'au { $time }.
       *[other] { $product } : { $count } exemplaires vous sont réservés jusqu'au { $time }.
    }
mail-offer-next = Ensuite, ce sera le tour de la personne suivante.
mail-offer-items = Ces articles vous sont réservés jusqu'au { $time }.
mail-offer-minutes =
    { $count ->
        [one] Il vous reste environ { $count } minute à compter de l'envoi de cet e-mail.
       *[other] Il vous reste { $count } minutes à compter de l'envoi de cet e-mail.
    } Ensuite, ce sera le tour de la personne suivante.
mail-offer-button = Passer au paiement
mail-offer-reason = Vous recevez cet e-mail parce que vous êtes sur la liste d'attente.
mail-room-price = Un prix a augmenté depuis votre arrivée. Vérifiez-le avant de payer.
mail-room-reason = Vous recevez cet e-mail parce que vous avez rejoint la salle d’attente.
mail-order-button = Voir votre commande
mail-order-reason = Vous recevez cet e-mail parce que vous avez commandé dans cette boutique.
mail-receipt-subject = Votre reçu : { $product } (commande { $reference })
mail-receipt-text = Merci pour votre commande du { $date }.
mail-receipt-parcel = Nous vous préviendrons par e-mail dès son expédition.
mail-thanks = Merci.
mail-thanks-name = Merci, { $name }.
mail-receipt-subtotal = Articles
mail-receipt-postage = Livraison
mail-receipt-joins = Expédiée avec la commande
mail-receipt-ships-by = Expédition d'ici au
mail-receipt-address = Adresse de livraison
mail-receipt-collector = Nom pour le retrait
# As in English
mail-receipt-total = Total
mail-receipt-seller = Vendu par
mail-receipt-number = Numéro de reçu
mail-receipt-order = Commande
mail-shipped-subject = Commande { $reference } expédiée : { $product }
mail-shipped-text = Votre commande est en route.
mail-shipped-track = Suivre le colis avec { $carrier }
mail-shipped-no-number = Pas de numéro de suivi
mail-refund-subject = Votre remboursement : { $product } (commande { $reference })
mail-refund-text = Nous avons effectué un remboursement sur votre moyen de paiement. Il peut mettre quelques jours à apparaître sur votre relevé.
mail-refund-pending = Un remboursement de { $amount } est en route. Avec { $method }, cela peut prendre environ une semaine.
mail-refund-cancelled = Un remboursement de { $amount } pour cette commande a été annulé et ne vous parviendra pas. Si vous l'attendez, contactez le vendeur.
mail-refund-by-bank = Votre banque vous a rendu votre argent. Cette commande est donc terminée.
mail-refund-paid = Payé
mail-refund-refunded = Remboursé
mail-refund-now = Ce remboursement
mail-refund-total = Total remboursé
mail-cancelled-drop = Ce drop a été annulé, ainsi que votre commande.
mail-delay-subject = Votre commande sera expédiée plus tard : { $product } (commande { $reference })
mail-delay-text = Le vendeur prévoit désormais d’expédier votre commande d’ici le { $date }, pour la raison suivante :
mail-delay-pickup-subject = Un retard peut concerner votre retrait : { $product } (commande { $reference })
mail-delay-pickup-text = Vous avez choisi le retrait. Le vendeur prévoit désormais d’expédier ce drop d’ici le { $date }, pour la raison suivante :
mail-delay-pickup-early = Votre commande ne sera peut-être pas prête à l’heure de votre retrait. Renseignez-vous auprès du vendeur avant de vous déplacer.
mail-delay-next = Si vous préférez ne pas attendre, contactez le vendeur depuis la page de votre commande.
mail-delay-withdraw = Si vous préférez ne pas attendre, vous pouvez vous rétracter depuis la page de votre commande.
mail-cancelled-subject = Commande { $reference } annulée : { $product }
mail-cancelled-text = Le vendeur a annulé cette commande gratuite.

## Invitations d'un créateur

mail-invitation-subject = Voulez-vous savoir quand { $creator } ouvre un nouveau drop ?
mail-invitation-text = { $creator } vend maintenant des drops limités dans cette boutique, et vous propose de vous prévenir quand un drop ouvre.
mail-invitation-silence = Sans réponse de votre part, vous ne recevrez plus d'e-mail.
mail-invitation-button = Voir l'invitation
mail-invitation-reason = Vous recevez cet e-mail une seule fois : { $creator } a votre adresse.

## Actualités des drops : titres des e-mails et des alertes, et texte des e-mails

news-soon = Le drop { $product } ouvre bientôt
news-room = La salle d’attente pour { $product } est ouverte
mail-room-open = Inutile de vous presser. Rejoignez la salle d'attente à tout moment avant l'ouverture. Les personnes présentes passent en premier, dans un ordre aléatoire.
mail-room-later = Inutile de vous presser. La salle d'attente ouvre le { $time }. Les personnes présentes passent en premier, dans un ordre aléatoire.
news-live = { $product } est en vente
news-with-more = { $news }, avec d’autres nouveautés de { $creator }
news-early = L'accès anticipé à { $product } est ouvert
mail-soon-items = Le drop { $product } par { $creator } ouvre le { $time }.
mail-live-items = Le drop { $product } par { $creator } est maintenant ouvert.
mail-early-items = L'accès anticipé à { $product } par { $creator } est ouvert.
mail-items-from =
    { $count ->
        [one] Prix à partir de { $price }.
       *[other] { $count } produits, à partir de { $price }.
    }
mail-items-each = { $count } produits, à { $price } chacun.
mail-soon-text = Le drop { $product } par { $creator } ouvre le { $time }. Prix : { $price }.
mail-live-text = { $product } par { $creator } est maintenant en vente, à { $price }.
mail-early-text = L'accès anticipé à { $product } par { $creator } est ouvert, à { $price }.
mail-early-who = Consultez la page du drop pour savoir si vous y avez accès.
mail-enter-subject = Le tirage au sort pour { $product } est ouvert
mail-enter-text = Vous pouvez participer au tirage au sort pour { $product } par { $creator } jusqu'au { $time }.
mail-enter-price = Si le sort vous désigne, vous pourrez acheter à { $price }.
mail-head-live = En vente maintenant
mail-head-early = L'accès anticipé est ouvert
mail-head-room = La salle d'attente est ouverte
mail-head-draw = Le tirage au sort est ouvert
mail-head-join = Participez avant le { $time }
mail-news-button = Voir le drop
mail-news-button-all = Voir tous les drops
mail-news-reason = Vous recevez cet e-mail parce que vous suivez { $creator }.
mail-news-others = Au même moment, { $creator } propose notamment : { $products }

## Le déroulement d'un tirage au sort

mail-closed-subject = Les participations sont closes : { $product }
mail-closed-text =
    { $product } : { $entries ->
        [one] { $entries } participation
       *[other] { $entries } participations
    } pour { $units ->
        [one] { $units } exemplaire
       *[other] { $units } exemplaires
    }. Le tirage au sort a lieu le { $time }, avec le tour { $round } d'une source publique de hasard.
mail-closed-root = Empreinte de la liste des participations : { $root }
mail-closed-keep = Gardez cet e-mail. Il vous permet de vérifier que la liste est toujours la même.
mail-no-draw-subject = Pas de tirage au sort pour { $product }
mail-no-draw-text =
    Il n'y a pas de tirage au sort pour { $product } par { $creator } : { $why ->
        [late] la liste des participations n'a pas été figée à temps
        [silent] le nombre qui décide n'a pas été publié
        [cancelled] le drop a été annulé
       *[ended] le drop s'est terminé avant
    }. Vous ne payez rien.
mail-draw-reason = Vous recevez cet e-mail parce que vous participez au tirage au sort.

## Alertes sur les téléphones et les ordinateurs

push-left = encore { $count } · { $price }
push-on-sale = En vente maintenant · { $price }
push-enter = Vous pouvez participer au tirage au sort pour { $product }
push-price-from = dès { $price }
push-until = jusqu'au { $time } · { $price }
push-join-until = À rejoindre avant le { $time } · { $price }
push-reserved = Réservé pour vous jusqu’au { $time }
push-confirmed = Votre commande est confirmée.
inbox-room-turn = C’est votre tour : <b dir="auto">{ $product }</b>
push-sold-out = Épuisé : { $product }
push-sold-out-text = Vous pouvez rejoindre la liste d'attente.

detail-no-bounce-secret = Cette boutique n'accepte pas les webhooks de son relais : mail.bounce_secret_file n'est pas défini.
detail-bad-bounce-secret = Envoyez le mot de passe de mail.bounce_secret_file par authentification HTTP Basic.
detail-bounce-format = Le corps n'est pas un webhook de Postmark, SendGrid ou Amazon SES.

## Quand une place, une réservation ou un retrait prend fin ou change

mail-place-reason = Vous recevez cet e-mail parce que vous attendiez ce drop.
mail-place-cancelled-subject = Drop annulé : { $product }
mail-place-cancelled-text = Le drop { $product } a été annulé. Votre attente prend donc fin.
mail-place-ended-subject = Drop terminé : { $product }
mail-place-ended-text = Le drop { $product } est terminé. Votre attente prend donc fin.
mail-place-moved-back-subject = Votre place dans la file a changé : { $product }
mail-place-moved-back-text = Dans le drop { $product }, des réservations venant de votre réseau ou de votre domaine de messagerie n'ont pas été payées, et d'autres personnes passent donc avant vous. Ce n'étaient pas forcément les vôtres. Vous restez sur la liste d'attente, et la page du drop indique où vous en êtes.
mail-place-released-subject = Vous n'attendez plus d'autres exemplaires : { $product }
mail-place-released-text = Un article qui vous était réservé dans le drop { $product } a été libéré sans être payé, ce qui a aussi mis fin à votre attente d'autres exemplaires. Si vous le voulez encore, choisissez-le de nouveau sur la page du drop.
mail-place-closed-subject = Liste d'attente fermée : { $product }
mail-place-closed-text = La liste d'attente d'un article que vous attendiez dans le drop { $product } a été fermée. S'il redevient disponible, il ira à la première personne qui le commande.
mail-place-lost-subject = Plus disponible : { $product }
mail-place-lost-text = Ce que vous attendiez encore dans le drop { $product } n'est plus disponible. En cas de réassort avant la fin du drop, votre place reste valable.
mail-place-moved-subject = Nouvel horaire : { $product }
mail-place-moved-text = L'ouverture du drop { $product } est déplacée au { $time }. Vous gardez votre place.
mail-place-suspended-subject = Vente suspendue : { $product }
mail-place-suspended-text = La boutique a suspendu la vente du drop { $product }. Si elle reprend, vous gardez votre place.
mail-hold-expired-subject = Réservation expirée : { $product }
mail-hold-expired-text = Votre réservation de { $product } a expiré avant que la commande soit finalisée.
mail-hold-cancelled-subject = Réservation annulée : { $product }
mail-hold-cancelled-text = Le vendeur ou la boutique a annulé votre réservation de { $product }.
mail-hold-drop-cancelled-text = Le drop a été annulé, et avec lui votre réservation de { $product }.
mail-pickup-changed-subject = Créneau de retrait modifié : { $product } (commande { $reference })
mail-pickup-removed-text = Le créneau de retrait que vous avez choisi pour { $product } n'est plus proposé : { $time }.
mail-pickup-removed-next = Votre commande reste valable. Contactez le vendeur pour convenir d'un autre créneau.
mail-pickup-moved-text = Le vendeur a modifié votre créneau de retrait pour { $product }. Le voici : { $time }.
mail-pickup-moved-next = Si cela ne vous convient pas, cherchez un autre créneau dans votre commande ou contactez le vendeur.
mail-pickup-soon-subject = Rappel de retrait : { $product } (commande { $reference })
mail-pickup-soon-text = Vous pouvez retirer { $product } à ce moment : { $time }.
inbox-place-cancelled = Le drop <b dir="auto">{ $product }</b> a été annulé ; votre attente prend fin
inbox-place-ended = Le drop <b dir="auto">{ $product }</b> est terminé ; votre attente prend fin
inbox-place-draw-called-off = Pas de tirage au sort pour <b dir="auto">{ $product }</b>
inbox-place-moved = Le drop <b dir="auto">{ $product }</b> change d'horaire ; vous gardez votre place
inbox-place-suspended = La boutique a suspendu la vente du drop <b dir="auto">{ $product }</b>
inbox-place-moved-back = D'autres passent désormais avant vous dans le drop <b dir="auto">{ $product }</b>, après des réservations impayées de votre réseau ou domaine de messagerie
inbox-place-released = Un article du drop <b dir="auto">{ $product }</b> a été libéré sans être payé, vous n'en attendez donc plus d'autres exemplaires
inbox-place-closed = Une liste d'attente où vous étiez dans le drop <b dir="auto">{ $product }</b> a été fermée
inbox-place-lost = Ce que vous attendiez dans le drop <b dir="auto">{ $product }</b> n'est plus disponible
inbox-pickup-removed = Votre créneau de retrait pour <b dir="auto">{ $product }</b> n'est plus proposé
inbox-pickup-moved = Votre créneau de retrait pour <b dir="auto">{ $product }</b> a changé
inbox-pickup-soon = Votre retrait de <b dir="auto">{ $product }</b> approche

## The page behind the link in a mail about a place or an offer

mail-link-checkout = Pour finaliser la commande dans ce navigateur, saisissez l'adresse qui a reçu notre e-mail. Nous vous enverrons un code.
mail-link-continue = Pour continuer dans ce navigateur, saisissez l'adresse qui a reçu notre e-mail. Nous vous enverrons un code.
mail-link-order = Pour tous les détails ou une modification, saisissez l'adresse qui a reçu notre e-mail. Nous vous enverrons un code.
mail-link-drop = Voir { $drop }
