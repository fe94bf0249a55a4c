### Approval of sellers, and takedowns.

## Errors

problem-taken_down = Retiré
problem-seller_not_approved = Vendeur non approuvé
detail-seller-taken-down = L’opérateur de la boutique a suspendu votre compte de vente. Vous pouvez encore terminer vos drops et rembourser des commandes. Pour le reste, contactez l’opérateur.
detail-taken-down = L’opérateur de la boutique a retiré cette offre de la vente.
detail-not-approved = Vous pourrez programmer des drops et inviter des abonnés une fois votre compte vendeur approuvé.
detail-cannot-apply = Ce compte ne peut pas demander à vendre. Contactez l’opérateur de la boutique.
detail-already-approved = Ce créateur est déjà approuvé. Pour arrêter ses ventes, retirez-le.
detail-applicant-renamed = Le candidat vient de changer de nom. Réexaminez sa demande.
detail-applicant-name-taken = Un autre créateur porte ce nom ou un nom similaire. Refusez la demande et demandez un autre nom.
detail-no-application = Ce compte n’a pas demandé à vendre.
detail-no-subject = Ce drop, ce produit ou ce créateur n’existe pas.
detail-no-takedown = Il n’y a aucun retrait avec cet identifiant.
detail-followers-private = Dans cette boutique, seuls les créateurs voient qui les suit.
detail-creators-and-operators = Seuls le créateur du drop et les opérateurs peuvent le faire.
field-name-taken = ressemble trop au nom d’un autre créateur
field-name-of-shop = ressemble trop au nom de la boutique

## Applying to sell

application-title = Commencer à vendre
application-lead = Vendez vos propres drops avec ce compte. Vous conservez vos commandes et vos abonnements.
application-reviewed = La boutique examine chaque nouveau vendeur. En attendant, vous pouvez préparer vos produits.
application-name = Nom de vendeur
application-name-hint = Les acheteurs voient ce nom. Il devient aussi le nom de votre compte.
application-the-name = Le nom
application-the-message = Le message
application-message = Que souhaitez-vous vendre ?
application-message-hint = Des liens vers votre site ou vos réseaux facilitent l’examen.
application-send = Envoyer la demande
application-edit = Modifier la demande
application-pending = Votre demande pour vendre est en cours d’examen
application-pending-text = Vous pouvez déjà préparer vos produits. Après l’approbation, ils seront visibles et vous pourrez programmer des drops et inviter des abonnés.
application-approved = Votre compte vendeur est approuvé
application-approved-text = Vos produits sont maintenant visibles. Vous pouvez programmer des drops et inviter des abonnés.
application-declined = Votre demande pour vendre a été refusée
application-declined-text = Vous pouvez modifier votre demande et la renvoyer. Vous pouvez toujours acheter avec ce compte.
application-reason = Message de l’opérateur de la boutique :

## Takedowns, in the studio and by email

takedown-title =
    { $kind ->
        [drop] Votre drop de { $name } a été retiré
        [product] Votre produit { $name } a été retiré
       *[creator] Votre compte vendeur { $name } a été suspendu
    }
takedown-what =
    { $kind ->
        [drop] L’opérateur de la boutique a masqué ce drop et arrêté sa vente jusqu’à nouvel ordre.
        [product] L’opérateur de la boutique a masqué ce produit et arrêté tous ses drops jusqu’à nouvel ordre.
       *[creator] L’opérateur de la boutique a masqué votre page et vos produits, et arrêté tous vos drops jusqu’à nouvel ordre. Vous pouvez rembourser des commandes, mais pas les expédier ni voir les adresses des acheteurs.
    }
takedown-ground-illegal = Motif : l’opérateur considère le contenu comme illicite.
takedown-ground-terms = Motif : l’opérateur y voit une violation des conditions de la boutique.
takedown-facts = L’explication de l’opérateur :
takedown-effect = En attendant, les commandes non payées ne peuvent pas être réglées. Les commandes payées restent valables, sauf remboursement.
takedown-object = Pour contester, contactez l’opérateur de la boutique en indiquant la référence ci-dessous. Vous pouvez aussi saisir la justice ou, dans l’UE, un organe certifié de règlement extrajudiciaire des litiges.
takedown-reference = Référence
takedown-badge = Retiré
takedown-list-title = Retraits
takedown-list-empty = Aucun de vos contenus n’est retiré
takedown-paid-order = Cet article a été retiré de la vente. Votre commande reste valable, sauf remboursement. Ne la payez pas une seconde fois, même si on vous le demande. Si elle n’arrive pas, contactez l’opérateur de la boutique.
takedown-order = Cet article n’est pas en vente actuellement. La commande ne peut donc pas être payée.
mail-suspended-text = L’opérateur de la boutique a désactivé votre compte ou retiré votre autorisation de vendre. Votre page et vos produits sont masqués, et vos drops arrêtés jusqu’à nouvel ordre.
mail-restored-subject =
    { $kind ->
        [drop] Le retrait de votre drop de { $name } a été levé
        [product] Le retrait de votre produit { $name } a été levé
       *[creator] La suspension de votre compte vendeur { $name } a été levée
    }
mail-restored-text = L’opérateur de la boutique est revenu sur sa décision. Vérifiez l’état de vos drops dans le studio.
mail-seller-button = Ouvrir le studio
mail-seller-reason = Vous recevez cet e-mail au sujet de votre compte vendeur.
