## Earnings of a month, and the balance

earnings-title = Revenus
earnings-balance-in = Solde en { $currency }
earnings-earned = Total gagné
earnings-paid-out = Déjà versé
earnings-pending-refunds = Remboursements en cours
earnings-open-disputes = Litiges en cours, au plus
earnings-available = Disponible pour versement
earnings-negative = Un solde négatif est déduit des prochains revenus.
earnings-test-currency = { $currency } (argent de test)
earnings-test-money = Argent de test
earnings-assumed-mode = Commandes passées avant que la boutique distingue les paiements réels des tests : { $count }. Leurs montants peuvent inclure les deux.
earnings-month = Mois
earnings-show = Afficher
earnings-none = Aucune vente ni aucun remboursement ce mois-ci.
earnings-orders = Commandes payées
earnings-paid = Payé par les acheteurs
earnings-shipping = Livraison hors taxes
earnings-refunds = Remboursements
earnings-disputes = Litiges perdus
earnings-fee = Commission de la boutique
earnings-net = Revenus après déductions
earnings-tax = Taxes incluses
earnings-paid-directly = Payé directement, pas par la boutique
earnings-stripe-fees = Les frais et virements de Stripe, ou d'un paiement hors de la boutique, ne figurent pas ici.
earnings-period = Période
earnings-year = Année
earnings-quarter-of = T{ $quarter } { $year }
earnings-final = Définitif
earnings-so-far = À ce jour
earnings-zone = fuseau { $city }
earnings-none-in-period = Aucune vente ni aucun remboursement sur cette période.
earnings-downloads = Pour la comptabilité
earnings-journal = Journal des ventes
earnings-journal-note = Chaque paiement et remboursement
earnings-journal-pending = Le journal et le relevé des taxes apparaîtront à la fin de la mise à jour de la boutique.
earnings-before-closing = Téléchargez aussi <a href="/studio/earnings">votre journal des ventes</a> de chaque année pour votre comptabilité.
earnings-totals = Totaux
earnings-orders-note = Dans leur état actuel
earnings-receipts = Reçus et avoirs
earnings-receipts-note = Gardez-en une copie. Les adresses des acheteurs sont supprimées, en général 90 jours après la livraison.
earnings-receipts-save = Télécharger
taxes-title = Relevé des taxes
taxes-place = Lieu et taux
taxes-net = Hors taxes
taxes-tax = Taxe
taxes-total = Au total
taxes-rate = { $rate } %
taxes-no-parcel = Retrait ou sans colis
taxes-other-places = Autres lieux
taxes-note = Livraison comprise. Un remboursement compte le jour où il est effectué.
earnings-mail-subject = Un versement en votre faveur a été enregistré
earnings-mail-text = L'exploitant de la boutique a enregistré un virement en votre faveur. S'il n'arrive pas d'ici quelques jours, contactez-le.
earnings-mail-amount = Montant
earnings-mail-amount-test = Montant (argent de test)
earnings-mail-reference = Référence du virement
earnings-mail-open = Voir les revenus
time-month = { $month } { $year }
# As in English
download-workbook = Excel
# As in English
download-csv = CSV

## All creators, for operators

earnings-quarter = Trimestre
earnings-quarter-note = Les totaux du trimestre et ce que vous devez aujourd’hui à chaque créateur. Ouvrez un créateur pour enregistrer un versement.
earnings-creator = Créateur
earnings-owed-now = Dû aujourd’hui
earnings-closed = Compte fermé
earnings-closed-note = Ce compte est fermé. Son solde est conservé et des versements peuvent encore être enregistrés.
earnings-no-creators = Pas encore de revenus
earnings-no-creators-note = Les créateurs apparaissent ici dès qu’ils ont programmé un drop.
earnings-more = Page suivante

## Payouts

payouts-title = Versements
payouts-none = Aucun versement n’a encore été enregistré.
payout-recorded = N° { $number } · enregistré le { $date }
payout-voided = annulé le { $date }
payout-void = Annuler le versement
payout-void-title = Annuler ce versement ?
payout-void-note = Le montant de { $amount } sera recrédité au solde. L’entrée reste dans la liste et aucun argent n’est déplacé.
payout-record-title = Enregistrer un versement
payout-record-note = Faites le virement auprès de votre banque, puis enregistrez-le ici. L’enregistrement ne déplace pas d’argent.
payout-amount = Montant
payout-currency = Devise
payout-reference = Référence
payout-reference-hint = Par exemple le numéro d’opération de la banque. Le créateur la voit. Ne saisissez pas de coordonnées bancaires.
payout-allow-overpayment = L’enregistrer même s’il dépasse le solde
payout-record = Enregistrer le versement
payout-the-amount = Le montant
payout-the-reference = La référence

## Errors of the API

field-month = doit être un mois comme 2026-11
field-year = doit être une année comme 2026, sans mois
field-quarter = doit être un trimestre comme 2026-Q4
field-one-period = ne peut pas être combiné avec une autre période
field-payout-owed = dépasse le solde de { $owed } ; autorisez un trop-versé s’il est correct
field-payout-owed-test = dépasse le solde de { $owed } en argent de test ; autorisez un trop-versé s’il est correct
field-payout-duplicate = a déjà été enregistrée avec ce montant, sous le versement { $number }
detail-payout-version = Lisez d’abord les revenus du créateur et envoyez leur payouts_version dans If-Match, entre guillemets doubles.
detail-payouts-changed = Ce versement n’a pas été enregistré, car un autre a été enregistré ou annulé entre-temps. Vérifiez d’abord la liste des versements.
detail-payout-no-drops = Ce créateur n’a jamais eu de drop, il n’y a donc rien à verser.
detail-no-payout = Ce versement n’existe pas.
detail-close-owed = La boutique vous doit encore { $amount }. Demandez-lui un versement avant de fermer votre compte, ou demandez-lui de le fermer pour vous.
detail-close-owing = Votre solde est négatif : vous devez { $amount } à la boutique. Contactez-la pour le régler et fermer votre compte.
detail-close-pending = Un remboursement ou un litige sur l’une de vos ventes est encore en cours et peut modifier votre solde. Attendez son issue ou demandez à la boutique de fermer votre compte.
