### States and provinces, places that are not shipped to, and added tax.

## Errors of the API

field-region-stays = a d'autres frais de port ou un autre taux de taxe que ceux facturés pour la commande
field-region = doit être un État ou une province de { $country }
field-region-is-country = a son propre code de pays : indiquez { $country } comme pays
field-region-not-served = est { $region }, où le drop n'est pas expédié
field-region-of-postal-code = doit être { $region }, dont relève le code postal
field-destination-twice = désigne le même lieu que { $other } : { $place }
field-destinations-all-excluded = doit contenir une destination desservie
field-postage-required = est obligatoire, sauf si not_shipped vaut true
