### Ways to pay other than cards.

## Names

method-card = Carte
method-paid-with = Payé par

## The checkout

method-or-below = ou payez ci-dessous
method-needs-script = Pour payer, il faut JavaScript, car vos données de paiement vont directement à Stripe. Votre commande reste réservée jusqu'au { $time }. Activez JavaScript et rechargez cette page, ou annulez la commande.
method-waiting = En attente de { $method }
method-needs-approval = Attend votre validation
method-continue = Continuer vers { $method }
method-another-way = Payer autrement
method-cancelling = Annulation de ce paiement
method-not-completed = Paiement non abouti
method-not-approved = Le paiement n'a pas été validé
method-not-offered = Ce drop ne propose pas ce moyen de paiement. Rien n'a été débité. Choisissez-en un autre
method-out-of-range = Votre total est trop bas ou trop élevé pour ce moyen de paiement. Rien n'a été débité. Choisissez-en un autre

## Payments that come too late

late-title = Votre paiement est arrivé trop tard
mail-refund-late = Votre paiement est arrivé après la fin de votre réservation. La commande n'a donc pas abouti.
late-charge = Votre paiement de { $amount } par { $method } est arrivé après son annulation. Il ne compte donc pas pour cette commande.
late-refunding = Il vous sera intégralement remboursé.
late-refunded = Il a été intégralement remboursé.
late-refund-without-sale = Ce paiement est arrivé trop tard et n'a donné lieu à aucun achat, la commande ne figure donc pas dans votre studio. L'exploitant de la boutique peut s'occuper du remboursement. Donnez-lui cet identifiant : { $id }
late-order-stands = Votre commande est confirmée par votre autre paiement.

## The page to which a bank sends the buyer back

return-pending = Vérification de votre paiement
return-pending-lead = { $method } n'a pas encore donné de résultat.
return-check-again = Vérifier à nouveau
return-paid = Paiement reçu
return-paid-lead = Merci. Vous avez payé par { $method }.
return-not-paid-lead = Nous n'avons reçu aucun paiement de { $method }. S'il arrive encore, il vous sera remboursé.
return-replaced = Ce lien date d'une tentative précédente
return-replaced-lead = Cette tentative a été annulée. Si vous l'avez tout de même approuvée, le montant vous sera remboursé.
return-invalid = Ce lien de paiement n'est pas valide
return-unchanged = L'ouvrir n'a rien changé. Votre commande indique si elle est payée.
return-other-browser = Pour voir votre commande, retournez dans le navigateur ou l'application où vous l'avez passée, ou connectez-vous ici.

## The sandbox's pretend bank

bank-title = Banque fictive
bank-request = Payer { $amount } par { $method } ?
bank-note = Dans une vraie boutique, c'est votre banque ou votre application de paiement. Ici, rien n'est débité.
bank-approve = Valider
bank-give-up = Abandonner
bank-decided = Ce paiement n'est plus en attente.
bank-return = Retour à la boutique

## The planner

methods-title = Moyens de paiement
methods-choose = Choisir les moyens
methods-besides-cards = En plus des cartes
methods-refund-days = Remboursable pendant { $days } jours
methods-steady-limit = La limite par client reconnaît une carte utilisée par plusieurs comptes, mais pas les autres moyens de paiement.
methods-card-limit = Ce drop n'accepte que les cartes, car sa limite vaut aussi par carte.
methods-despite-limit = Les proposer malgré la limite par carte
methods-despite-limit-hint = Une personne qui a plusieurs adresses e-mail peut alors dépasser la limite.

## Errors of the API

field-method-type = doit être l'une de ces valeurs : { $names }
field-return-url = doit être une URL http ou https de { $most } octets au plus
field-checkout-url = doit être une URL https, ou une URL http de localhost, de { $most } octets au plus, sans nom d’utilisateur, mot de passe ni paramètre « order »
field-paid-sale = exige un drop non répertorié à quantités fixes, qui ouvre aussitôt, sans limite, expédition ni retrait
detail-no-return = Ce lien de paiement n'existe pas.
detail-no-redirect = La commande n'a aucun paiement en attente auprès d'une banque ou d'une application de paiement.
