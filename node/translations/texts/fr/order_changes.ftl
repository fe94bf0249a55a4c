### Commandes des vendeurs : erreurs de l'API et avis de correction aux acheteurs.

detail-orders-indexing = Les anciennes commandes sont en cours d'indexation après la mise à jour. Réessayez dans un instant.
detail-no-shipment = Cette commande ne comporte pas cet envoi.
detail-corrections-full = Les envois et l'adresse d'une commande peuvent être corrigés { $most } fois au plus, car l'acheteur est prévenu à chaque fois.
detail-address-changed = L'adresse vient d'être modifiée. Vérifiez-la, puis réessayez.
detail-refundable-changed = Un autre remboursement a été effectué entre-temps pour cette commande, celui-ci n'a donc pas eu lieu. Vérifiez à nouveau le montant.

field-shipment-exists = correspond à un autre envoi de cette commande
field-no-shipping-left = ne peut pas être remboursé : il ne reste aucuns frais de port
field-restock-shipped = n'est plus possible après l'expédition ou le retrait ; envoyez returned à la place si les articles vous sont revenus
field-nothing-to-refund = doit être au moins 1, sauf si vous remboursez les frais de port ou un montant
field-null-refund = ne peut pas être null ; omettez-le pour rembourser tout ce qui reste
field-no-lines = doit indiquer au moins une ligne ; omettez-le pour toute la commande
field-line-of-order = doit être le SKU d'une ligne de la commande et ne figurer qu'une fois
field-line-units-left = doit être entre 1 et { $left }
field-line-refunded = n'est pas possible : tous les exemplaires de cette ligne ont été remboursés
field-line-units = doit contenir un nombre par ligne de la commande ({ $count }), séparés par des virgules, sans dépasser les exemplaires restants
field-lines-required = n'indique pas de quels articles il s'agit : cette commande a plusieurs lignes, indiquez-les dans lines
field-units-or-lines = ne peut pas être combiné avec lines
field-free-units = ne contient que des exemplaires gratuits, il n'y a donc rien à rembourser
field-day-before-first = ne doit pas précéder le premier jour
field-reference = doit être un numéro de commande comme K7M2-9QXD

inbox-shipment-corrected = Suivi corrigé : <b dir="auto">{ $product }</b>
inbox-shipment-undone = Envoi enregistré par erreur : <b dir="auto">{ $product }</b>
inbox-address-corrected = Adresse de livraison modifiée par le vendeur : <b dir="auto">{ $product }</b>

mail-shipment-corrected-subject = Suivi mis à jour : { $product }
mail-shipment-corrected-text = Le vendeur a corrigé les informations d'expédition de votre commande. Celles-ci remplacent les précédentes.
mail-shipment-undone-subject = Pas encore expédié : { $product }
mail-shipment-undone-text = Le vendeur avait marqué votre commande comme expédiée et vient de revenir sur cette indication. Elle reste valable et attend son expédition.
mail-address-corrected-subject = Adresse de livraison modifiée : { $product }
mail-address-corrected-text = Le vendeur a modifié l'adresse de livraison de votre commande. Merci de la vérifier. Vous pouvez la modifier vous-même jusqu'à l'expédition.
mail-correction-order = Commande
mail-correction-reason = Vous recevez cet e-mail parce que le vendeur a modifié l'une de vos commandes.
