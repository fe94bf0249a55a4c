### Correcting a published drop.

field-draw-fixed = ne peut changer que pour un tirage au sort dont les inscriptions ne sont pas closes
field-draw-too-soon = doit être dans une heure au plus tôt, pour que l'on puisse encore participer
field-slot-id = doit être l'identifiant d'un créneau de retrait du drop, ou être absent pour un nouveau créneau
news-correction = Correction : nouvel horaire pour { $product }
news-now-opens = Ouverture le { $time }.
news-now-closes = Les inscriptions ferment le { $time }.
mail-time-corrected = { $creator } a modifié l'horaire. Le lien reste le même.
mail-draw-moved-subject = Nouvelle heure de clôture : { $product }
mail-draw-moved-text = Les inscriptions pour { $product } ferment désormais le { $time }. Votre participation ne change pas. Le tour { $round } du nombre aléatoire public décide du tirage.
inbox-place-draw-moved = Le tirage au sort pour <b dir="auto">{ $product }</b> a une nouvelle heure de clôture ; vous participez toujours
inbox-seller-fully-booked = Tous les créneaux de retrait de <b dir="auto">{ $product }</b> sont complets
alert-fully-booked-subject = Complet : { $product }
alert-fully-booked-text = Tous les créneaux de retrait sont complets : les nouveaux clients ne peuvent plus commander en retrait. Ajoutez un créneau ou acceptez plus de commandes.
pickups-add-time = Ajouter un créneau de retrait
pickup-fully-booked = Complet
planner-error-pickup-before-winners = Les gagnants ont { $time } après le tirage pour payer. Proposez un créneau de retrait qui se termine plus tard.
pickup-fully-booked-note = Vous avez déjà un créneau ? Vous pouvez encore commander.
terms-pickup-full = retrait complet : { $place }
effect-opening = Si vous la déplacez, les abonnés déjà prévenus reçoivent une correction.
effect-closing = Vous pouvez la déplacer à dans une heure, ou plus tard.
effect-entrants =
    { $count ->
        [one] { $count } personne reste inscrite et sera prévenue.
       *[other] { $count } personnes restent inscrites et seront prévenues.
    }
effect-slot-full = Complet
effect-slot-orders =
    { $count ->
        [one] { $count } commande suit ce créneau
       *[other] { $count } commandes suivent ce créneau
    }
edit-presentation = Titre et description
edit-items = Prix et quantités
planner-error-draw-order = Le drop doit ouvrir avant la clôture des inscriptions et se terminer après le tirage.
delay-move-pickup = Déplacer les créneaux de retrait
