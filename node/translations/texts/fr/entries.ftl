### Errors of waiting rooms, choices and shares per source.

problem-share_reached = Votre réseau ou votre domaine de messagerie a sa part pour le moment
problem-too_many_unpaid = Des commandes non payées dans trop de drops
problem-has_entrants = Des personnes sont dans la salle d'attente
detail-share-reached = De nombreuses unités viennent d'être réservées ou achetées depuis votre réseau ou votre domaine de messagerie. Rejoignez la liste d'attente, ou réessayez plus tard.
detail-share-reached-line = De nombreuses unités viennent d'être réservées ou achetées depuis votre réseau ou votre domaine de messagerie. Payez ce que vous avez, ou réessayez plus tard.
detail-share-remedy = Si votre serveur commande pour tous ses clients, le drop doit avoir "share_per_source": false, ou votre adresse doit figurer dans limits.share_exempt_networks.
detail-too-many-unpaid = Vous avez des commandes non payées dans { $limit } autres drops de ce créateur. Payez ou annulez d'abord l'une d'elles.
detail-has-entrants = Des personnes sont dans la salle d'attente. Vous ne pouvez donc ni la supprimer, ni retirer ou réordonner des articles, ni changer les contrôles des acheteurs. Vous pouvez modifier les horaires, les prix et le stock, et ajouter des articles à la fin.
detail-room-opens = La salle d'attente ouvre le { $at }.
detail-room-closed = La salle d'attente est fermée. Commandez, ou inscrivez-vous sur la liste d'attente.
detail-room-closed-leave = La salle d'attente est fermée. Quittez la liste d'attente, ou annulez votre commande.
detail-room-full = Une salle d'attente compte au plus { $most } participants.
detail-room-mailbox = Votre adresse e-mail est déjà inscrite dans cette salle d'attente : les variantes comme nom+tag@ comptent pour une seule adresse. Utilisez le compte inscrit, ou quittez d'abord la salle d'attente depuis ce compte.
field-choices = doit nommer de 1 à { $most } articles différents du drop
field-choices-or-sku = ne peut pas être indiqué avec sku
field-room-draw = ne peut pas être combiné avec un tirage au sort
field-room-edition = ne peut pas être combiné avec une édition limitée dans le temps
field-room-start = est obligatoire pour un drop avec salle d'attente
