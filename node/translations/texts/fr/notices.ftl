### Abuse reports and withdrawal notices.

## Shared by both forms

notice-name = Nom
notice-name-error = Saisissez votre nom, 100 caractères au maximum.
notice-email = Adresse e-mail
notice-email-error = Saisissez une adresse e-mail, par exemple nom@example.com.
notice-received = Date de réception
notice-check-fields = Rien n'a encore été envoyé. Vérifiez les champs signalés ci-dessous.
notice-back-to-shop = Retour à la boutique

## Abuse reports

report-product = Signaler ce produit
report-creator = Signaler ce créateur
report-title = Signaler un contenu
report-lead = Signalez-nous un produit ou un créateur qui, selon vous, enfreint la loi ou les conditions de la boutique.
report-url = URL de la page
report-url-error = Saisissez l'URL de la page, 500 caractères au maximum.
report-category = Type de problème
report-category-choose = Choisir
report-category-error = Choisissez le type de problème.
report-category-intellectual-property = Contrefaçon, marque ou droit d'auteur
report-category-fraud = Escroquerie ou usurpation d'identité
report-category-unsafe-product = Produit dangereux ou interdit
report-category-child-abuse = Contenu pédocriminel
report-category-other = Autre problème
report-explanation = Explication
report-explanation-hint = Décrivez le problème et, si possible, la loi ou le droit enfreint.
report-explanation-error = Expliquez le problème en texte brut, 3 000 caractères au maximum.
report-name-hint = Le nom et l'adresse e-mail sont facultatifs si vous signalez un contenu pédocriminel.
report-good-faith = Je déclare de bonne foi que ce signalement est exact et complet.
report-good-faith-error = Confirmez cette déclaration pour envoyer le signalement.
report-submit = Envoyer le signalement
report-privacy = Votre signalement est transmis à l'exploitant de la boutique, pas au créateur. En cas de danger immédiat, appelez la police.
report-received-title = Signalement reçu
report-received-mail = Merci. Vous allez recevoir une confirmation par e-mail, puis la décision après examen.
report-received-no-mail = Merci. Conservez le numéro du signalement pour pouvoir vous renseigner sur la décision.
report-number = Numéro du signalement

## Mails to reporters

mail-report-received-subject = Nous avons reçu votre signalement
mail-report-received-text = Merci pour votre signalement. L'exploitant de la boutique va l'examiner, et nous vous enverrons la décision par e-mail.
mail-report-decided-subject = Décision concernant votre signalement
mail-report-taken-down = Nous avons examiné votre signalement et retiré le contenu, pour le motif suivant :
mail-report-dismissed = Nous avons examiné votre signalement et décidé de ne pas y donner suite, pour le motif suivant :
mail-report-by-operator = Cette décision a été prise par l'exploitant de la boutique. Un signalement seul ne retire jamais un contenu.
mail-report-redress = Si vous contestez cette décision, contactez la boutique dans les six mois en indiquant le numéro du signalement. Vous pouvez aussi saisir un tribunal ou, dans l'UE, un organe certifié de règlement extrajudiciaire des litiges (article 21 du règlement sur les services numériques).
mail-report-subject-id = Identifiant du contenu
mail-report-reason = Vous recevez cet e-mail parce que votre adresse figure dans un signalement adressé à cette boutique. Si ce n'était pas vous, vous pouvez l'ignorer.

## Reports for operators

ops-report-reason-error = Saisissez un motif, 2 000 caractères au maximum.
ops-report-subject-error = Saisissez l'identifiant d'un drop, d'un produit ou d'un créateur existant.
ops-report-ground-error = Choisissez le fondement du retrait.

## Withdrawal

# The wording of this link and of the button is prescribed: Directive 2011/83/EU, article 11a; in Germany § 356a BGB.
withdrawal-link = Renoncer au contrat ici
withdrawal-confirm = Confirmer la rétractation
withdrawal-title = Renoncer au contrat
withdrawal-lead = Vous n'avez pas besoin de vous connecter ni de donner de motif.
withdrawal-order = Numéro de commande
withdrawal-order-hint = Il figure sur la confirmation et le reçu, sous la forme K7M2-9QXD.
withdrawal-order-error = Saisissez le numéro de commande de votre reçu, par exemple K7M2-9QXD.
withdrawal-item = Article
withdrawal-statement-label = Déclaration
withdrawal-statement = Je vous notifie par la présente ma rétractation du contrat portant sur cette commande.
withdrawal-mail-note = Nous envoyons l'accusé de réception à l'adresse e-mail du compte qui a passé la commande.
withdrawal-sent-title = Rétractation envoyée
withdrawal-sent-mail = Si ce numéro correspond à un achat, nous prévenons le vendeur et envoyons un accusé de réception à l'adresse e-mail du compte de l'acheteur. Si vous ne le recevez pas, vérifiez le numéro et l'adresse, puis renvoyez le formulaire.
withdrawal-sent-no-mail = Si ce numéro correspond à un achat, le vendeur voit maintenant votre rétractation. Enregistrez ou imprimez cette page comme preuve.
withdrawal-sent-check = Vérifiez le numéro de commande : nous ne pouvons pas vous dire ici s'il existe. La page de votre commande indique si la rétractation a été reçue.
withdrawal-sent-again = Si vous vous êtes déjà rétracté pour les mêmes articles, la première déclaration compte et n'est pas confirmée à nouveau.
withdrawal-view-order = Voir la commande
withdrawal-view = Voir la rétractation
withdrawal-notice = Déclaration de rétractation
withdrawal-received-on = Rétractation reçue le { $date }.
withdrawal-none = Cette commande ne fait l'objet d'aucune rétractation.
withdrawal-revoke-lead = Cette déclaration ne vient pas de vous, ou vous souhaitez garder votre commande ? Vous pouvez la retirer tant que le vendeur n'a pas remboursé la commande.
withdrawal-revoke = Retirer la rétractation

## Mails about withdrawals

mail-withdrawal-subject = Nous avons reçu votre rétractation : { $product }
mail-withdrawal-text = Nous accusons réception de la déclaration de rétractation ci-dessous. Le vendeur s'occupe du remboursement et d'un éventuel retour.
mail-withdrawal-not-you = Si elle ne vient pas de vous, ouvrez la rétractation et retirez-la.
mail-withdrawal-reason = Vous recevez cet e-mail parce qu'une déclaration de rétractation concerne l'une de vos commandes.
mail-unmatched-subject = Votre rétractation ne correspond à aucune commande
mail-unmatched-text = Nous avons reçu une déclaration de rétractation avec votre adresse e-mail, mais son numéro de commande ne correspond à aucun achat. Aucun vendeur n'a été prévenu.
mail-unmatched-next = Pour vous rétracter, ouvrez la commande et choisissez « { withdrawal-link } ».
mail-unmatched-button = Voir vos commandes
mail-unmatched-reason = Si cette déclaration ne vient pas de vous, ignorez cet e-mail. Vos commandes restent inchangées.
mail-withdrawn-subject = Rétractation sur une commande : { $product }
mail-withdrawn-text = Nous avons reçu la déclaration de rétractation ci-dessous pour l'une de vos ventes. La commande est signalée, mais n'est pas remboursée automatiquement.
mail-withdrawn-next = Si l'acheteur dispose d'un droit de rétractation, n'expédiez pas la commande, ou organisez son retour, puis remboursez-la. Le droit de l'UE vous laisse en principe 14 jours pour rembourser.
mail-withdrawn-next-items = Si l'acheteur dispose d'un droit de rétractation, retirez ces articles du colis, ou organisez leur retour, puis remboursez-les. Le reste de la commande est maintenu. Le droit de l'UE vous laisse en principe 14 jours pour rembourser.
mail-withdrawn-reason = Vous recevez cet e-mail parce que vous vendez dans cette boutique.
mail-withdrawal-studio = Ouvrir la commande
mail-revoked-subject = Une rétractation a été retirée : { $product }
mail-revoked-text = L'acheteur a retiré sa rétractation et souhaite garder cette commande.

## Errors of the API

field-report-required = est obligatoire, sauf pour signaler un contenu pédocriminel
field-report-good-faith = doit valoir true, pour confirmer que le signalement est fait de bonne foi
field-report-subject = doit être l'identifiant d'un drop, d'un produit ou d'un créateur existant
field-report-ground = est obligatoire pour un retrait
field-report-takedown-only = ne concerne que les retraits
field-order-number = doit être un numéro de commande, comme K7M2-9QXD, ou un identifiant commençant par `ord_`
detail-no-report = Ce signalement n'existe pas.
detail-report-quota = Trop de signalements sont venus de votre réseau ou de votre adresse e-mail aujourd'hui. Réessayez demain, ou contactez directement la boutique.
detail-reports-full = Trop de signalements attendent d'être examinés. Réessayez plus tard, ou contactez directement la boutique.
detail-report-taken-down = Ce signalement a entraîné un retrait et ne peut pas être rejeté. Pour annuler le retrait, rétablissez le contenu.
detail-no-withdrawal = Cette commande ne fait l'objet d'aucune rétractation.
detail-withdrawal-too-late = La rétractation ne peut plus être retirée : la commande est en cours de remboursement ou terminée.
