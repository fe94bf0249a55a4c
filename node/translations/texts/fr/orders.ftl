### Commandes : adresse, paiement, reçu.

## Formulaires

form-something = Un champ

## La liste des commandes

orders-title = Vos commandes
orders-none = Aucune commande pour l'instant
orders-see-drops = Voir les drops en cours

## Où en est une commande

order-unpaid = En attente de paiement
order-paying = Paiement en cours
order-confirmed = Confirmée
order-sent = Expédiée
order-expired = Expirée
order-cancelled = Annulée
order-refunding = Remboursement en cours
order-refunded = Remboursée

## La page d'une commande

order-held = Réservé pour vous
order-unavailable = Indisponible pour le moment
order-your-card-declined = Votre carte a été refusée
order-awaits-bank = En attente de votre banque
order-processing = Traitement de votre paiement
order-is-confirmed = Commande confirmée
order-has-expired = Commande expirée
order-still-held = Votre commande est toujours réservée.
order-pay-until = Date limite de paiement : { $time }.
order-confirm = Confirmer la commande
order-pay = Payer { $amount }
order-cancel = Annuler la commande
order-cancel-question = Annuler cette commande ?
order-cancel-outcome = Ce qui vous est réservé pourra revenir à quelqu'un d'autre.
order-cancel-confirm = Oui, l'annuler
order-pay-elsewhere = Payez la commande <code data-copy tabindex="0">{ $id }</code> à la caisse de cette boutique.
order-needs-script = Pour payer par carte, il faut JavaScript : votre numéro de carte va directement à Stripe, jamais à cette boutique. Votre commande reste réservée jusqu'au { $time }. Activez JavaScript et rechargez cette page, ou annulez la commande.
order-stays-held = Votre commande reste réservée pendant encore { $time }. Vous pouvez quitter cette page et revenir plus tard.
order-ask-bank = Confirmer auprès de votre banque
order-bank-waits = Confirmez le paiement auprès de votre banque.
order-bank-needs-script = Pour confirmer auprès de votre banque, il faut JavaScript. Activez-le et rechargez cette page.
order-failed-lead = Rien n'a été débité. Votre réservation a pris fin.
order-expired-lead = Le délai de paiement est écoulé et rien n'a été débité. S'il reste des articles, vous pouvez réessayer.
order-back-to-drop = Retour au drop
order-cancelled-lead = Rien n'a été débité.
order-may-be-charged = Nous ne savons pas encore si quelque chose a été débité. Si c'est le cas, nous vous rembourserons tout.
order-refunding-lead = Nous vous remboursons { $amount } par le même moyen de paiement.
order-refunded-lead = Nous vous avons remboursé { $amount } par le même moyen de paiement.
order-number = Commande <b>{ $reference }</b>
order-log-entry = Entrée { $index } du journal

## Cartes d'une boutique de test

card-succeeds = Acceptée tout de suite
card-succeeds-later = Acceptée après cinq secondes
card-is-declined = Refusée
card-has-no-funds = Fonds insuffisants
card-response-lost = Acceptée, mais la réponse se perd
card-test-shop = C'est une boutique de test : rien n'est débité.

## Les étapes d'une commande

order-payment = Paiement
order-payment-declined = Paiement refusé
order-payment-failed = Échec du paiement
order-bank-asks = Votre banque attend votre confirmation
order-cancelling = Annulation en cours
order-paid = Payée
order-not-sent = Pas encore expédié
order-time-ran-out = Le temps est écoulé
order-not-charged = Rien n'a été débité
order-charge-checked = Nous vérifions si quelque chose a été débité
order-refund = Remboursement
order-refund-processed = Votre remboursement est en cours
order-refunded-in-full = Nous vous avons tout remboursé
order-refund-undeliverable = Le remboursement sur votre moyen de paiement n'a pas pu être mené à terme. Contactez le vendeur pour être remboursé autrement.
order-refunded-outside = Un remboursement sur votre moyen de paiement n'a pas pu être mené à terme, et le vendeur a indiqué l'avoir versé autrement. Si vous ne l'avez pas reçu, contactez la boutique.
order-refund-recorded = Le vendeur a enregistré un remboursement. Vous l'avez payé directement, c'est donc lui qui vous rembourse. Si l'argent n'arrive pas, contactez le vendeur.
order-own-checkout = Vous payez sur la page de paiement du vendeur.
order-own-checkout-ended = Si vous avez payé sur la page du vendeur, contactez-le.
order-partly-refunded = Remboursée en partie
order-disputed = Paiement contesté
order-dispute-open = Votre banque examine le litige
order-dispute-won = Votre banque a donné raison au vendeur
order-dispute-lost = Votre banque vous a rendu l'argent
order-no-funds = Fonds insuffisants. Rien n'a été débité
order-card-expired = La carte a expiré. Rien n'a été débité
order-wrong-security-code = Vérifiez le code de sécurité (CVC) de votre carte. Rien n'a été débité
order-wrong-postal-code = Vérifiez le code postal : il doit être celui de l'adresse de facturation de votre carte. Rien n'a été débité
order-wrong-card-number = Vérifiez le numéro de la carte. Rien n'a été débité
order-wrong-expiry = Vérifiez la date d'expiration de votre carte. Rien n'a été débité
order-not-authenticated = Votre banque n'a pas reçu votre validation (3-D Secure). Validez le prochain essai quand elle vous le demande. Rien n'a été débité
order-gateway-error = La boutique n'a pas pu traiter le paiement. Si cela se reproduit, contactez la boutique. Rien n'a été débité
order-amount-too-large = Le montant est trop élevé. Achetez moins d'exemplaires à la fois
order-bank-declined = Le paiement n'a pas été accepté. Rien n'a été débité

## Prix et colis

# As in English
order-total = Total
order-ships-by = Expédié d'ici au { $day }.
order-delayed = Expédition retardée jusqu'au { $day } : { $reason }
order-track = Suivre le colis

## Reçus

receipt-title = Reçu
receipt-order = Commande <b>{ $reference }</b>, payée le { $date }
receipt-refunded = Remboursé
receipt-after-refunds = Montant après remboursements
receipt-tax = Taxe incluse
receipt-tax-rate = Taxe incluse ({ $rate } %)
receipt-print = Pour le garder sur papier ou en PDF, choisissez « Imprimer » dans le menu de votre navigateur.

## Pages d'erreur : le titre, et en dessous le détail

page-error-not-found = Nous ne trouvons pas cette page
page-error-not-found-detail = Cette page n'existe plus, ou le lien n'est pas tout à fait exact.
page-error-forbidden = Vous n'avez pas accès à cette page
page-error-forbidden-detail = Connectez-vous avec un autre compte pour continuer.
page-error-too-many = Trop de requêtes
page-error-too-many-detail = Attendez un instant, puis réessayez.
page-error-busy = La boutique ne peut pas répondre pour le moment
page-error-busy-detail = Réessayez dans quelques secondes.
page-error-order = Nous ne pouvons pas afficher votre commande pour le moment
page-error-orders = Nous ne pouvons pas afficher vos commandes pour le moment
page-error-order-detail = Merci de ne pas payer une seconde fois. Cette page se recharge automatiquement.
page-error-unknown = Nous ne savons pas si votre demande a abouti
page-error-unknown-detail = Rechargez cette page pour renvoyer la demande. Cela ne crée jamais de commande ni de débit en double.
page-error-sold-out = Il n'en reste plus
page-error-sold-out-detail = Il n'en reste plus pour le moment. Rejoignez la liste d'attente pour qu'on vous propose ce qui se libère.
page-error-limit = Vous avez atteint la limite par personne
page-error-limit-detail = Vous avez atteint la limite par personne. Elle laisse une chance à tout le monde.
page-error-unconfirmed = Confirmez d'abord votre adresse
page-error-unconfirmed-detail = Confirmez d'abord votre adresse, avec le lien reçu par e-mail.
page-error-draw = Ce drop est un tirage au sort
page-error-draw-detail = Participez au tirage au sort : tous ceux qui le font à temps ont la même chance.
page-error-draw-closed = Les participations sont closes
page-error-access = Accès anticipé
page-error-access-detail = Pour acheter ici, il faut un code, ou suivre le créateur depuis un certain temps.
page-error-ended = Ce drop est terminé
page-error-paused = Ce drop est en pause
page-error-paused-detail = La vente est en pause pour le moment.
page-error-hold = Votre réservation a expiré
page-error-hold-detail = Votre réservation a pris fin. S'il reste des articles, réessayez.
page-error-repeated = Ce formulaire a déjà été envoyé
page-error-repeated-detail = Il contenait alors d'autres données, celles-ci n'ont donc pas été utilisées. Revenez en arrière, rechargez la page et vérifiez le résultat du premier envoi.
page-error-internal = Une erreur s'est produite de notre côté
page-error-internal-detail = Réessayez dans un instant.
page-error-sign-in = Connectez-vous d'abord
page-error-sign-in-detail = Votre session est terminée. Connectez-vous dans un autre onglet, puis rechargez cette page : ce que vous avez rempli sera envoyé.
page-error-studio = Le studio est réservé aux créateurs
page-error-studio-detail = Créez un compte de créateur pour vendre ici.
page-error-stale-form = Ce formulaire a expiré
page-error-stale-form-detail = Rien n'a été modifié. Revenez en arrière, rechargez la page et réessayez. Si cela se reproduit, autorisez les cookies et vérifiez que vous avez ouvert cette boutique en https.
page-error-form = Nous n'avons pas pu lire ce formulaire
page-error-unread-form = Rien n'a été modifié. { $why } Revenez en arrière et réessayez.
page-error-invalid-form = Rien n'a été modifié : { $why }. Revenez en arrière et réessayez.
