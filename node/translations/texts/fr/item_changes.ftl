### Les prix et les quantités d’un drop publié.

problem-item_changed = L’article a changé
detail-item-changed = Le prix ou la quantité de « { $sku } » a changé entre-temps. Rien n’a été enregistré.
detail-item-held = L’article « { $sku } » est réservé à son prix actuel. Le prix pourra changer une fois cette commande payée, annulée ou expirée. Rien n’a été enregistré.
detail-item-too-few = La quantité de « { $sku } » comprend ce qui est vendu ou réservé : elle doit être d’au moins { $least }. Rien n’a été enregistré.
detail-item-only-price = Le drop est ouvert : une modification ne peut que corriger des prix, des frais de livraison et des classes de taxe, or « { $sku } » est nouveau ou diffère sur autre chose. Pour ajouter des articles ou changer leur stock, utilisez /items du drop. Rien n’a été enregistré.
field-change-sku = nomme « { $sku } », qui n’est pas un article du drop
field-price-of-no-item = n’est le prix d’aucun article ; nommez les articles à corriger
mail-place-price-subject = Nouveau prix : { $product }
mail-place-price-text = { $product } : un prix a changé. Voici ce que coûte désormais votre sélection. Vous gardez votre place et ne payez que si vous validez la commande.
inbox-place-price-changed = <b dir="auto">{ $product }</b> : un article de votre sélection a un nouveau prix ; vous gardez votre place
drop-price-changed = Le prix a changé. { $item } : { $price } au lieu de { $before }. Appuyez de nouveau si le nouveau prix vous convient.
again-new-price = { $item } : le prix est passé de { $before } à { $price }.
drop-ends-at = fin : { $time }
drops-ends = Fin : { $day }
mail-news-ends = Fin de la vente : { $time }.
table-title = Articles et prix
table-sales = Ventes par article
table-quantity = Restant
table-to-shelf = Les garder sur mon étagère
table-on-sale = En vente
table-unsold = invendus : { $count }
table-own-shipping = { $amount } de frais de port par exemplaire
table-no-shipping = sans expédition
table-early-note = Les chiffres comprennent <a href="/studio/drops/{ $drop }/items">l’accès anticipé</a>. Vous pouvez le mettre en pause sur <a href="/studio/drops/{ $drop }">sa propre page</a>.
table-closed = Ce drop n’est plus en vente : rien n’a été enregistré.
table-item-removed = Un article que vous avez modifié n’est plus dans le drop. Rien n’a été enregistré. Vérifiez les autres et enregistrez de nouveau.
table-price-changed = Le prix est passé à { $price } pendant que cette page était ouverte. Enregistrez de nouveau pour le remplacer par le vôtre.
table-price-held = Quelqu’un a réservé cet article à { $price }. Le prix pourra changer une fois cette commande payée, annulée ou expirée. Mettez le drop en pause pour éviter de nouvelles réservations.
table-quantity-changed = La quantité est passée à { $count } pendant que cette page était ouverte. Enregistrez de nouveau pour la remplacer par la vôtre.
table-quantity-most = La quantité ne peut pas dépasser { $count }.
table-sold-for = vendus : { $count }, chiffre d’affaires : { $amount }
