field-region-stays = a d'autres frais de port ou un autre taux de taxe que ceux facturés pour la commande
