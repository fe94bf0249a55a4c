## Who sells, on the pages of drops, products and orders.

seller-sold-by = Vendu par
seller-is-trader = Vendeur professionnel
seller-is-private = Vendeur particulier. Les droits des consommateurs de l'UE, comme le droit de rétractation, ne s'appliquent pas.
seller-contact = Contacter le vendeur
product-safety = Fabricant et sécurité
checkout-item = Article
checkout-email-shared = Le vendeur reçoit votre adresse e-mail avec votre commande.
checkout-withdrawal = Comment se rétracter

## The studio.

seller-form-title = Coordonnées du vendeur
seller-form-lead = Ces informations sont publiques. Les acheteurs les voient sur vos drops, avant de payer et sur les reçus.
seller-form-saved = Enregistré. Les nouveaux drops affichent ces informations, et les drops à venir dès que vous les modifiez. Les drops déjà ouverts conservent les leurs.
seller-form-not-saved = Rien n'a été enregistré. Vérifiez les champs signalés.
seller-form-this-field = Ce champ
seller-form-kind = Je vends en tant que
seller-form-trader = Professionnel
seller-form-private = Particulier
seller-form-kind-hint = Si vous fabriquez ou achetez régulièrement des objets pour les vendre, vous êtes en général un professionnel.
seller-form-choose-kind = Indiquez si vous vendez en tant que professionnel ou particulier.
seller-form-name = Nom complet ou raison sociale
seller-form-address = Adresse postale
seller-form-address-hint = Avec le pays. Obligatoire pour les professionnels.
seller-form-email = Adresse e-mail pour les acheteurs
seller-form-email-hint = Les réponses aux e-mails de commande arrivent à cette adresse.
seller-form-phone = Numéro de téléphone (facultatif)
seller-form-registration = Numéros de TVA et SIREN (facultatif)
seller-details-missing = <a href="/studio/seller-details">Ajoutez vos coordonnées de vendeur</a> avant de programmer un drop, pour que les acheteurs sachent qui vend et puissent vous joindre.
studio-product-safety-note = nom, adresse et e-mail du fabricant, et les éventuels avertissements
studio-the-safety-information = Le texte sur le fabricant et la sécurité

## Errors of the API.

detail-no-seller-details = Vous n'avez pas encore indiqué vos coordonnées de vendeur.
field-trader-address = est obligatoire pour les professionnels
