### Fehler bei Metadaten und offenen Bestellungen.

field-metadata = darf höchstens { $keys } Schlüssel mit 1 bis { $key } Zeichen und Werte mit höchstens { $value } Zeichen haben, zusammen mit den übrigen Schlüsseln der Bestellung höchstens { $bytes } Bytes
detail-metadata-buyer-deleted = Der Käufer hat sein Konto geschlossen, deshalb hat diese Bestellung keine Metadaten mehr.
detail-no-open-order = Du hast in diesem Drop keine offene Bestellung.
