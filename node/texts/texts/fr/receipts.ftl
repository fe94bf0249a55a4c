### Bills, receipts and credit notes.

cart-free-shipping = Encore { $amount } pour la livraison gratuite
cart-ships-free = Livraison gratuite
checkout-new-rates = Le vendeur a modifié la livraison ou la taxe, et le total est maintenant de { $total }. Rien n'a encore été débité. Vérifiez le total, puis payez.
bill-reduction = Pris en charge par le vendeur
bill-overpaid = Trop-perçu après le changement d'adresse
bill-other-countries = pays sans tarif propre
document-number = Numéro
document-date = Émis le
document-rate = Taux de taxe
document-percent = { $rate } %
document-net = Hors taxe
receipt-line-rate = Taxe de { $rate } %
receipt-later = Depuis ce reçu
receipt-swap = Échange de { $count } × <bdi>{ $old }</bdi> contre <bdi>{ $new }</bdi>
receipt-correction = Correction du { $date }
credit-note-title = Avoir
credit-note-receipt = Reçu d'origine
credit-note-void = Annulé
credit-note-void-since = Annulé le { $date } : ce remboursement a échoué.
mail-receipt-net = Montant hors taxe ({ $rate } %)
field-bill-not-shipped = n'est pas une destination possible pour cette commande
field-bill-pickup = exige un drop avec retrait et ne peut pas être combiné avec country
field-shipping-amount-alone = ne peut pas être combiné avec amount, shipping ou shipping_share
checkout-lost-country = Le vendeur n'expédie pas vers ce pays actuellement : { $country }.
receipt-address-changed = Modifiée après l'achat
