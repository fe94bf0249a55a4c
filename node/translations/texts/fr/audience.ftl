### Les annonces aux abonnés, et les listes des abonnés et des clients.

## Annonces

news-published = Nouveauté de { $creator } : { $product }
push-published = Nouveau drop : { $product }
planner-announce = Envoyer un e-mail à mes abonnés à la publication
planner-announce-hint = Avec la description et les photos. Si le drop ouvre plus tard, ils seront prévenus de l’ouverture dans tous les cas.

## Partager son adresse e-mail

follow-share = <bdi>{ $creator }</bdi> peut voir mon adresse e-mail et m’envoyer directement des nouvelles
follow-share-hint = Facultatif. Vous pouvez retirer cet accord dans la liste des créateurs que vous suivez.
mail-shares-email = En confirmant, vous permettez aussi à ces créateurs de voir votre adresse e-mail et de vous envoyer directement des nouvelles : { $creators }. Vous pouvez retirer cet accord dans la liste des créateurs que vous suivez.
following-shares-note = Si vous partagez votre adresse e-mail, le créateur peut la télécharger et vous envoyer directement des nouvelles. Si vous arrêtez, la boutique ne la transmet plus, mais ne peut pas effacer les copies existantes. Les vendeurs la voient toujours sur vos commandes.
following-shared = Vous partagez votre adresse e-mail
following-unsubscribed = Vous ne recevez plus ses e-mails
following-subscribe = Recevoir à nouveau les e-mails
following-share = Partager mon e-mail
following-unshare = Ne plus partager

## Abonnés et clients dans le studio

audience-no-name = Sans nom
detail-no-follower = Ce compte ne vous suit pas.
followers-export-note = Chacun peut retirer son accord : refaites un export avant de leur écrire.
studio-nav-customers = Clients
customers-note = N'envoyez d'actualités qu'aux clients marqués « Accepte les nouvelles ».
customers-totals = Les totaux comprennent les frais de port et la taxe, moins les remboursements.
customers-accepts = Accepte les nouvelles
customers-closed = Compte fermé
customers-orders =
    { $count ->
        [one] { $count } commande
       *[other] { $count } commandes
    }
customers-refunded = Remboursées en totalité : { $count }
customers-empty = Pas encore de clients
customers-upgrading = La boutique est en cours de mise à jour. Vos clients apparaîtront ici ensuite.
