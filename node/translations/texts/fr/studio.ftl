### Le studio : ce que voient les créateurs.

## Sur beaucoup de pages

studio-refused = { $field } : { $why }.

## Short times

clock-today = aujourd'hui
clock-date = { $weekday } { $date }

## La page d'un drop

studio-hours =
    { $count ->
        [one] { $count } heure
       *[other] { $count } heures
    }
# As in English
studio-minutes =
    { $count ->
        [one] { $count } minute
       *[other] { $count } minutes
    }
studio-seconds =
    { $count ->
        [one] { $count } seconde
       *[other] { $count } secondes
    }

## Images

studio-picture-missing = il ne contient pas d'image
studio-the-size-of-the-file = La taille du fichier

## La page du créateur

studio-profile-text = À propos de vous
studio-profile-links = Liens
studio-profile-link-refused = Le lien { $link } { $why }.

## Vendre sur un autre site

studio-site-buy = Acheter dans la boutique

## Webhooks

studio-webhooks-secret = Copiez ce secret maintenant. Il ne sera plus affiché.
studio-webhooks-failing = en échec depuis le { $time }
studio-webhooks-enable = Activer
studio-webhooks-disable = Désactiver
studio-webhooks-rotate = Renouveler le secret
studio-webhooks-delete = Supprimer
studio-webhooks-pending = en attente
studio-webhooks-delivered = reçu
studio-webhooks-failed = échec
studio-webhooks-answer = code { $status } en { $duration } ms
studio-webhooks-no-answer = pas de réponse
studio-webhooks-resend = Renvoyer
studio-webhooks-resend-which = Renvoyer { $kind }
studio-webhooks-new = Nouvelle adresse
studio-webhooks-server = Votre serveur
studio-webhooks-add = Ajouter l'adresse

## Champs refusés par l'API : la raison suit

schedule-the-opening = L'ouverture
schedule-the-end = La fin
studio-drop-the-size = La taille
studio-drop-how-many = Le nombre
