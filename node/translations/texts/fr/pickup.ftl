### Le retrait sur place.

## Pour les acheteurs

pickup-title = Retrait
pickup-place = Lieu de retrait
pickup-name = Nom pour le retrait
pickup-slot = Créneau de retrait
pickup-zone = Fuseau horaire : { $zone }
pickup-choose = Choisir un créneau
pickup-slot-full = { $time } (complet)
pickup-instead = Retirer sur place
pickup-ship-instead = Me faire livrer
pickup-save = Enregistrer le retrait
pickup-change = Modifier le retrait
pickup-none-left = Il ne reste aucun créneau de retrait.
pickup-all-full = Tous les créneaux sont complets : cette commande ne peut pas être retirée pour l'instant. Un créneau peut se libérer. Vous n'avez rien payé.
pickup-error-name = Saisissez un nom de 100 caractères au plus.
pickup-error-slot = Choisissez l'un des créneaux encore disponibles.
pickup-collected = Retirée
pickup-not-collected = Pas encore marquée comme retirée
pickup-missed = Le vendeur l'a marquée comme non retirée. Contactez-le.
pickup-order-collected = Votre commande a été retirée
terms-pickup-only = retrait uniquement : { $place }
terms-pickup-too = ou retrait : { $place }
item-pickup-only = retrait uniquement
note-own = Votre note
note-field = Note pour le vendeur (facultatif)
note-shown-own = Votre note : <bdi>{ $note }</bdi>
note-shown = Note du client : <bdi>{ $note }</bdi>

## La programmation

planner-pickup = Proposer le retrait sur place
planner-pickup-remove = Supprimer le retrait sur place
planner-place = Lieu de retrait (public)
planner-place-hint = Un quartier ou un marché, par exemple. Mettez une adresse privée dans le message après le paiement.
planner-slot-day = Jour
planner-slot-from = De
planner-slot-until = À
planner-slot-capacity = Commandes max.
planner-add-slot = Ajouter un créneau
planner-slots-hint = Sans expédition, la vente se termine avec le dernier créneau.
planner-slots-days = Une fin comme « 18:00 +2 » tombe deux jours après le début.
planner-slots-change = Nous prévenons les clients du nouvel horaire. Si vous supprimez le leur, ils reçoivent le plus proche.
planner-summary-slots = Créneaux de retrait : { $count }
planner-error-place = Indiquez où les commandes sont retirées.
planner-error-slot = Saisissez un jour, un début et une fin.
planner-error-slot-end = La fin doit suivre le début.
planner-error-slot-capacity = Saisissez de 1 à { $most } commandes, ou rien pour ne pas limiter.
planner-error-slot-over = Ce créneau est déjà passé. Choisissez-en un plus tardif.
planner-error-slot-twice = Une autre ligne a le même début.

## Le studio

pickups-title = Retraits
pickups-edit-after-end = Créneaux, taxe et message
pickups-list = Liste des retraits
pickups-today = Aujourd'hui
pickups-earlier = Précédents
pickups-progress = retraits : { $collected } sur { $count }
pickups-no-shows = Absents : { $count }
pickups-to-collect = encore { $count }
pickups-none = Aucun retrait
pickup-to-collect = À retirer
pickup-mark = Marquer retirée
pickup-undo = Annuler
pickup-no-show = Absent
pickup-no-show-note = Le client n'est pas venu. Les articles restent vendus et vous gardez l'argent, sauf si vous remboursez la commande.
pickup-change-note = Si vous choisissez un autre créneau, le client est prévenu.
pickup-done = Le retrait a été enregistré.
pickup-no-restock = Cette commande a été retirée : ses articles ne sont pas remis en stock.

## Erreurs de l'API

detail-slot-required = La commande est à retirer : avant le paiement, il faut un nom et un créneau encore proposé.
detail-no-pickup = Cette commande n'est pas à retirer.
detail-no-pickup-name = La commande n'a pas de nom pour le retrait, ou il a été supprimé.
detail-pickup-name-later = Le créateur peut lire le nom une fois la commande payée.
detail-no-pickup-time = Cet article est uniquement disponible en retrait, et il ne reste aucun créneau.
detail-slot-not-begun = Le créneau de retrait n'a pas encore commencé : le client peut encore venir.
detail-pickup-collected = La commande est déjà marquée comme retirée.
detail-pickup-seller-moves = Seul le vendeur peut encore modifier le créneau de retrait. Contactez-le.
detail-slot-full = Ce créneau de retrait est complet. Choisissez-en un autre.
problem-slot_full = Le créneau de retrait est complet
field-slot-not-offered = doit être le début d'un créneau de retrait du drop qui n'est pas passé
field-pickup-no-slots = demande au moins un créneau ; pour supprimer le retrait, laissez aussi le lieu vide
field-pickup-last-slot = le dernier créneau doit finir après l'ouverture du drop et, sans livraison, pas avant sa fin
field-pickup-no-slot-left = un créneau supprimé a des commandes ; gardez ou ajoutez un créneau qui n'est pas passé, ou remboursez-les d'abord
field-pickup-fixed = après l'ouverture d'un drop ou de son accès anticipé, seuls les créneaux peuvent changer, et seulement dans le drop principal
field-pickup-duplicate = est obligatoire, car les créneaux de l'original ne sont pas copiés
field-pickup-at-alone = ne peut être combiné qu'avec drop_id

## What is left to do

pickups-upcoming = À venir
pickups-overdue = Non retirées
pickups-collect-all = Tout a été retiré
pickups-hand-over =
    { $count ->
        [one] Remettre { $count } commande
       *[other] Remettre { $count } commandes
    }
pickups-tomorrow =
    { $count ->
        [one] { $count } commande sera retirée demain
       *[other] { $count } commandes seront retirées demain
    }
pickups-left =
    { $count ->
        [one] { $count } commande non retirée
       *[other] { $count } commandes non retirées
    }
pickups-left-at-least = { $count } commandes non retirées, ou plus
pickups-day = { $day }, tous les horaires · commandes : { $count }
