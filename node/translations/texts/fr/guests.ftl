### Buying and following with an email address alone.

## Forms

guest-needs-cookies = Cette boutique a besoin de cookies. Autorisez-les, puis réessayez.
guest-available-again = Il n'en restait plus lors de votre tentative, mais c'est disponible à présent. Réessayez.
guest-no-email = Votre compte n'a pas d'adresse e-mail. Ajoutez-en une sur la page de votre commande.
account-code-late = Certains de nos e-mails ont du retard en ce moment. Si votre code n'arrive pas, demandez-en un autre plus tard.
account-code-wait = Pas de nouvel e-mail ? Utilisez le dernier code reçu. Après de nombreuses demandes, il faut attendre jusqu'à une heure pour en demander un autre.
account-code-sent = Saisissez le code à 6 chiffres envoyé à <bdi>{ $email }</bdi>.
account-outbox-open = Ouvrir les e-mails de la démo
account-outbox-refresh = Relever les e-mails
account-outbox-none = Pas encore d'e-mails
sign-up-password-hint = Au moins 8 caractères
sign-up-guest = Cette adresse e-mail a déjà été utilisée ici en tant qu'invité. Pour montrer qu'elle est à vous, saisissez le code, puis à nouveau votre mot de passe.
sign-up-code-wrong = Ce code est incorrect ou a expiré. Laissez le champ vide pour en recevoir un autre.

## Following

follow-title = Suivre { $creator }
follow-heading = Suivre <bdi>{ $creator }</bdi>
follow-lead = Soyez prévenu à l'ouverture de ses drops. Vous pouvez vous désabonner à tout moment.
follow-submit = Suivre
follow-other-email = Utiliser une autre adresse
follow-done = Vous suivez <bdi>{ $creator }</bdi>
follow-done-text = Nous vous préviendrons à l'ouverture de ses drops.
follow-suppressed = Les e-mails sur les drops sont désactivés après un désabonnement ou un signalement comme spam. Réabonnez-vous sur la page de désabonnement, ou demandez à la boutique de débloquer votre adresse. Activez-les ensuite dans vos réglages.
follow-confirm = Pour recevoir ces nouvelles par e-mail, ouvrez le lien de confirmation envoyé à <bdi>{ $email }</bdi>.
follow-continue = Continuer

## The email address of an order

checkout-contact-title = Coordonnées
checkout-reduced = Nous avons libéré les articles que votre compte ne peut pas réserver pour le moment. Vos commandes et réservations précédentes dans ce drop comptent aussi.
checkout-other-order = Vous avez une autre commande non payée dans ce drop. Vous pourrez la payer après celle-ci.
order-email-title = Saisissez votre adresse e-mail
order-email-receipt = Le reçu et le suivi sont envoyés à <bdi>{ $email }</bdi>.
order-email-missing = L'adresse e-mail saisie appartient à une autre personne. Saisissez la vôtre pour recevoir le reçu.
order-email-change = Corriger l'adresse e-mail
order-email-hint = Si vous avez déjà payé, nous vous renverrons le reçu.
order-email-save = Enregistrer l'adresse
order-email-back = Retour
order-email-taken = Cette adresse e-mail appartient à un autre compte. Pour y déplacer une commande payée, corrigez l'adresse sur la page de cette commande.
order-email-moved = Cette commande a sa nouvelle adresse e-mail
order-email-moved-text = Nous y envoyons son reçu, depuis lequel vous pouvez ouvrir la commande. Les autres commandes de ce navigateur gardent leur adresse.
order-email-not-moved = Cette commande garde son adresse e-mail
order-email-over-limit = Avec cette commande, ce compte dépasserait la limite du drop. La commande reste valable. Vous pouvez lui donner une autre adresse.
order-email-too-late = Elle est en cours de remboursement, ou partage un colis avec une commande impayée ou remboursée. Le vendeur peut vous aider.
account-code-replaces = Si vous avez choisi un mot de passe sans jamais confirmer votre adresse, le code supprime ce mot de passe.
order-email-known = Cette adresse e-mail a déjà été utilisée dans cette boutique.
order-not-you = Ce n'est pas vous ?
order-confirm-and-pay = Confirmer et payer { $amount }
checkout-prove-address = Quelqu'un d'autre a peut-être saisi votre adresse. Saisissez le code que nous vous avons envoyé, et seules vos propres commandes compteront.
sign-in-for-order = Cette commande appartient à un compte. Connectez-vous pour l'ouvrir.
elsewhere-cart = Ce panier est ouvert dans un autre navigateur
elsewhere-cart-text = Si c'est le vôtre, vous pouvez payer ici. Vos articles restent réservés jusqu'à la même heure, et un code de réduction est conservé. Vous saisissez à nouveau vos coordonnées.
elsewhere-go-back = Si c'est vous qui commandez, retournez dans le navigateur ou l'application où vous avez commencé.
elsewhere-paying = Cette commande est en cours de paiement dans un autre navigateur
elsewhere-paid = Cette commande est déjà passée
elsewhere-paid-text = Si c'est la vôtre, ouvrez-la depuis votre reçu, ou connectez-vous avec l'adresse e-mail qui l'a reçu.
elsewhere-released = Cette réservation est terminée
elsewhere-released-text = Ses articles ne sont plus réservés. La page du drop montre ce qui reste.
elsewhere-account = Cette commande appartient à un autre compte
elsewhere-account-text = Si c'est la vôtre, connectez-vous avec l'adresse e-mail utilisée pour la passer.
elsewhere-unknown = Ce lien ne mène à aucune commande
elsewhere-unknown-text = Vérifiez que le lien est complet, ou ouvrez la commande depuis son reçu.
elsewhere-sale = Si une autre personne a réservé « { $name } » et ne paie pas à temps, ce lien le proposera de nouveau.
elsewhere-bring-here = Continuer ici
order-email-of-other = Cette adresse e-mail appartient à un autre compte. Utilisez-en une autre.

## Confirming

confirm-lead-guest = Votre adresse e-mail a été saisie dans cette boutique le { $date }. Ne confirmez que si c'était vous.
confirm-lead-order = Si vous avez passé cette commande, confirmez votre adresse e-mail.
confirm-disowned-guest = Nous avons retiré votre adresse de ce compte. Vous ne recevrez plus d'e-mails à son sujet.
confirm-view-order = Voir votre commande
confirm-view-drops = Voir ses drops
confirm-follow-done = Nous vous préviendrons quand { $creator } ouvrira un drop.
mail-guest-confirm = Confirmez votre adresse e-mail avec le bouton ci-dessous. Pas besoin de mot de passe : sur tout appareil, vous pouvez vous connecter avec un code reçu par e-mail.
mail-guest-button = Confirmer et voir la commande
mail-guest-reason = Cette adresse a été saisie pour une commande. Si ce n'était pas vous, utilisez le bouton et choisissez « { confirm-not-me } ».
mail-follow-subject = Confirmez votre adresse e-mail pour suivre { $creator }
mail-follow-text = Une fois l'adresse confirmée, nous vous écrirons à l'ouverture de chaque drop de { $creator }. Le lien expire dans 7 jours.
mail-follow-reason = Cette adresse a été saisie pour suivre { $creator }. Si ce n'était pas vous, ignorez cet e-mail.

## Errors of the API

detail-guest = Un invité ne peut pas faire cela. Connectez-vous d'abord avec un code reçu par e-mail.
detail-email-of-guest = Cette adresse a déjà été utilisée ici en tant qu'invité. Connectez-vous avec un code reçu par e-mail, puis choisissez un mot de passe.
detail-email-confirmed = Votre adresse e-mail est déjà confirmée. Vous pouvez la modifier dans vos paramètres.
detail-too-many-corrections = Cette adresse e-mail a été corrigée trop de fois. Contactez-nous.
detail-too-many-guests = Trop de nouveaux clients utilisent votre réseau en ce moment. Patientez un instant, puis réessayez.
detail-key-short = Cette Idempotency-Key protège une session : il lui faut au moins { $least } caractères aléatoires.
