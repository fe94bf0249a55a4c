### Ce que les créateurs écrivent à leurs abonnés ou à leurs acheteurs.

## E-mails

message-mail-to-followers = { $creator } écrit à ses abonnés :
message-mail-to-buyers = { $creator } vous écrit au sujet de votre commande :
message-mail-reason-open-order = Vous recevez cet e-mail parce que vous attendez une commande de { $creator }.
message-mail-reason-buyer = Vous recevez cet e-mail parce que vous avez commandé chez { $creator }.
message-mail-reason-test = Ceci est un essai. Personne d’autre ne l’a reçu.
message-mail-subject-test = [Essai] { $subject }
message-mail-subject-unsigned = Un message d’un vendeur

## Refus

problem-too_many_messages = Trop de messages
message-not-found = Ce message n’existe pas.
message-field-drop = doit être l’un de vos drops
message-field-place = nécessite un créneau de retrait
message-field-control = ne doit pas contenir d’autres caractères de contrôle que des sauts de ligne
message-test-needs-address = Confirmez d’abord votre adresse e-mail pour que nous puissions vous envoyer un essai.
message-limit-followers = Vous pouvez écrire à vos abonnés { $most } fois en sept jours. Ce message n’a pas été envoyé.
message-limit-buyers = Vous pouvez écrire aux mêmes acheteurs { $most } fois en 24 heures. Ce message n’a pas été envoyé.
message-limit-all = Vous pouvez écrire { $most } messages en 24 heures, essais et messages arrêtés compris. Celui-ci n’a pas été envoyé.
message-complaints = Trop de personnes ont signalé vos messages comme spam. Tant que la boutique n’a pas levé ce blocage, vous ne pouvez écrire qu’aux acheteurs qui attendent une commande.

## Les actualités

inbox-message = Message de <bdi>{ $creator }</bdi>

## Le studio

message-write-followers = Écrire aux abonnés
message-write-buyers = Écrire aux acheteurs
message-to-followers = À vos abonnés
message-to-drop = Aux acheteurs de <bdi>{ $product }</bdi>
message-to-pickup = Aux acheteurs de ce créneau de retrait : { $time }
message-to-place = Aux acheteurs de ce retrait : <bdi>{ $place }</bdi>, { $time }
message-people =
    { $count ->
        [one] { $count } personne
       *[other] { $count } personnes
    }
message-people-at-least = au moins { $count } personnes
message-no-followers = Vous n’avez pas encore d’abonnés à qui écrire
message-no-buyers = Il n’y a ici aucun acheteur à qui écrire
message-how-without-email = Ils le trouvent ici dans leurs actualités. Cette boutique n’envoie pas d’e-mails.
message-replies = Ils peuvent répondre à { $email }
message-no-replies = Pour recevoir les réponses, ajoutez une adresse e-mail à vos informations vendeur.
message-left-followers =
    { $count ->
        [one] Vous pouvez encore leur envoyer un message pour l’instant. La limite est de deux en sept jours.
       *[other] Vous pouvez leur envoyer { $count } messages en sept jours.
    }
message-next-at = Vous avez atteint la limite de messages. Vous pourrez leur écrire à nouveau : { $time }
message-buyers-at-limit = Personne ne reçoit plus de six de vos messages en 24 heures. Acheteurs qui ne recevraient pas celui-ci : { $count }.
message-subject = Objet
message-text = Votre message
message-text-hint = Nous ajoutons la salutation.
message-preview = Aperçu
message-test = M’envoyer un essai
message-tested = Un essai est en route vers { $email }. Personne d’autre ne le reçoit.
message-send = Envoyer à { $people }
message-delay = Vous aurez deux minutes pour l’arrêter.
message-list = Vos messages
message-status-waiting = Part bientôt
message-status-sending = En cours d’envoi
message-status-sent = Envoyé
message-status-incomplete = Pas envoyé à tous
message-status-stopped = Arrêté
message-waiting = Il part dans { $time }. Si vous l’arrêtez avant, personne ne le reçoit.
message-stopped-in-time = Personne ne l’a reçu.
message-withdrawn = Il a été retiré des actualités. Les e-mails et les alertes déjà partis ne peuvent pas être rappelés.
message-taken-down = Il a été arrêté parce que votre page ou le drop a été retiré.
message-reported = Il a été arrêté, car trop de personnes ont signalé vos messages comme spam.
message-restored = La boutique a été restaurée depuis une sauvegarde. Nous ne savons donc pas qui l’a reçu. Aucun autre e-mail ne part.
message-outdated = La boutique n’a pas pu l’envoyer à tout le monde en trois jours. Le reste n’a pas été envoyé.
message-emails =
    { $count ->
        [one] { $count } e-mail envoyé
       *[other] { $count } e-mails envoyés
    }
message-emails-failed = { $count } en échec
message-emails-pending = { $count } en attente
message-left-out = { $count } hors envoi à cause d’une limite
message-emails-unknown = { $count } sans confirmation
message-stop = L’arrêter
message-remove = Le retirer des actualités
message-no-recall = Les e-mails et les alertes déjà partis ne peuvent pas être rappelés.
message-edit = Modifier une copie
