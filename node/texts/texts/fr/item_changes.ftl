### Les prix et les quantités d’un drop publié.

problem-item_changed = L’article a changé
detail-item-changed = Le prix ou la quantité de « { $sku } » a changé entre-temps. Rien n’a été enregistré.
detail-item-held = L’article « { $sku } » est réservé à son prix actuel. Le prix pourra changer une fois cette commande payée, annulée ou expirée. Rien n’a été enregistré.
detail-item-too-few = La quantité de « { $sku } » comprend ce qui est vendu ou réservé : elle doit être d’au moins { $least }. Rien n’a été enregistré.
detail-item-only-price = Le drop est ouvert : une modification ne peut que corriger des prix, or « { $sku } » est nouveau ou diffère sur autre chose. Pour ajouter des articles ou changer leur stock, utilisez /items du drop. Rien n’a été enregistré.
field-change-sku = nomme « { $sku } », qui n’est pas un article du drop
field-price-of-no-item = n’est le prix d’aucun article ; nommez les articles à corriger
mail-place-price-subject = Nouveau prix : { $product }
mail-place-price-text = { $product } : un prix a changé. Voici ce que coûte désormais votre sélection. Vous gardez votre place et ne payez que si vous validez la commande.
inbox-place-price-changed = <b dir="auto">{ $product }</b> : un article de votre sélection a un nouveau prix ; vous gardez votre place
