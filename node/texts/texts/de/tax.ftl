field-region-stays = hat andere Versandkosten oder einen anderen Steuersatz, als für die Bestellung berechnet wurde
