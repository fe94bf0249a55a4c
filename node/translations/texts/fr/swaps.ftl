### Échange d'un article d'une commande payée.

swap-start = Échanger
swap-title = Échanger un article
swap-for = L'acheteur reçoit à la place
swap-sold-out = Plus disponible
swap-replacement = Remplacement
swap-free = Encore { $count }
swap-units = Combien
swap-units-needed = Indiquez la quantité à échanger.
swap-note = Même total. L’acheteur est prévenu.
swap-note-shipped = Si vous échangez un article déjà expédié, le nouveau rejoint votre liste à expédier.
swap-nothing = Aucun autre article de ce drop n'est au même prix. Remboursez celui-ci, et laissez l'acheteur commander à nouveau.
swap-done = L'article a été échangé.
swap-event = Échangé
swap-made = { $count } × { $new } au lieu de { $old }
swap-replaced = { $count } × { $new } en remplacement
swap-refused-cancelled = Le drop a été annulé. Ses commandes sont remboursées et ne peuvent pas être modifiées.
swap-refused-line = La commande ne contient pas cet article.
swap-refused-units = Échangez-en au moins un, et pas plus qu'il n'en reste dans la commande : { $count }.
swap-refused-withdrawn = L'acheteur s'est rétracté de cet achat. Remboursez-le, ou demandez-lui d'annuler sa rétractation.
swap-refused-item = Choisissez un autre article du même drop.
swap-refused-unavailable = Cet article n'est pas en vente. Rien n'a été échangé.
swap-refused-price = Cet article a un autre prix. Remboursez le premier, et laissez l'acheteur commander à nouveau.
swap-refused-shipping = Un seul des deux articles est expédié, ils ne peuvent donc pas être échangés.
swap-refused-part = Cette commande ne peut pas contenir d'autre article. Échangez tous les exemplaires, ou aucun.
swap-refused-limit = L'acheteur dépasserait la limite de { $limit } pour ce produit.
swap-refused-sold-out = Cet article n'est plus disponible, ou il est réservé aux personnes en attente. Rien n'a été échangé.
swap-refused-few = Il reste trop peu d'exemplaires de cet article : { $count }. Rien n'a été échangé.
swap-refused-address = L'adresse de l'acheteur n'est plus conservée. Plus rien ne peut être expédié pour cette commande.
inbox-order-swapped = Le vendeur a échangé un article de votre commande : <b dir="auto">{ $product }</b>
mail-swapped-subject = Article échangé : { $product }
mail-swapped-text = Le vendeur a échangé un article de votre commande. Le total reste le même. Si vous ne l'avez pas demandé, contactez le vendeur.
