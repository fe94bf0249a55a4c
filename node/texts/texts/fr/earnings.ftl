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
earnings-sales = Ventes
earnings-shipping = Livraison
earnings-refunds = Remboursements
earnings-disputes = Litiges perdus
earnings-fee = Commission de la boutique
earnings-net = Revenus nets
earnings-tax = Taxes incluses
earnings-paid-directly = Payé directement via Stripe
earnings-rules = Les mois sont en UTC. Un remboursement compte dans le mois où il est effectué, et un litige dans le mois où il est perdu.
earnings-stripe-fees = Les frais et virements de Stripe figurent dans son Dashboard.
earnings-download = Télécharger le CSV
earnings-year-totals = Télécharger les totaux de { $year }
earnings-year-orders = Télécharger les commandes de { $year }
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
