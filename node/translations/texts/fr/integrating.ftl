### Erreurs liées aux métadonnées et aux commandes en cours.

field-metadata = doit avoir au plus { $keys } clés de 1 à { $key } caractères, des valeurs d'au plus { $value } caractères et { $bytes } octets avec les clés que la commande conserve
detail-metadata-buyer-deleted = L'acheteur a fermé son compte, cette commande n'a donc plus de métadonnées.
detail-no-open-order = Vous n'avez aucune commande en cours dans ce drop.
