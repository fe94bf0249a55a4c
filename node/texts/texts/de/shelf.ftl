### Das Regal und die Produkte im Studio.

catalog-add = Produkt hinzufügen
catalog-pick = Produkt auswählen
catalog-pick-another = Das Produkt wurde gelöscht. Wähle ein anderes.
catalog-empty = Füge dein erstes Produkt hinzu
# As in English
catalog-status = Status
catalog-all = Alle
catalog-tab-drafts = Entwürfe
catalog-draft = Entwurf
catalog-draft-hint = Verborgen, bis du es oder seinen ersten Drop veröffentlichst.
catalog-published = Öffentlich
catalog-published-hint = In der Suche und in der Liste all deiner Produkte zu sehen.
catalog-was-announced = Ein Drop hat dieses Produkt angekündigt, daher kann es kein Entwurf mehr werden.
catalog-search = Name oder Tag
catalog-search-continues = Bisher keine Treffer. Die Suche geht auf der nächsten Seite weiter.
catalog-no-results = Keine Produkte gefunden
catalog-view = Ansehen
catalog-saved = Produkt gespeichert.
# As in English
catalog-name = Name
catalog-description = Beschreibung (optional)
catalog-photos = Fotos
catalog-photos-hint = Bis zu 8. Das erste ist das Titelbild.
catalog-portrait = Profilfoto
catalog-photo = Foto { $number }
catalog-photo-keep = Behalten
catalog-price = Preis
catalog-currency = Währung
catalog-price-hint = Ein neuer Preis gilt für neue Drops. Diese behalten ihren:
catalog-more-drops = Alle Drops ansehen
catalog-details = Tags, Sicherheitshinweise und mehr
# As in English
catalog-tags = Tags
catalog-tags-hint = Trenne sie mit Kommas.
catalog-safety = Hersteller und Sicherheitshinweise
catalog-safety-hint = Name, Anschrift und E-Mail-Adresse des Herstellers sowie Warnhinweise.
catalog-message-hint = Nur wer dieses Produkt bezahlt hat, liest sie, egal in welchem Drop.
catalog-fresh-hint = Es beginnt mit deiner letzten Menge, und Unverkauftes kommt nicht ins Regal.
catalog-fresh = Für jeden Drop frisch gemacht
catalog-image-url = Bild-URL
catalog-image-url-hint = Ein Bild auf einer anderen Website, falls es keine Fotos gibt.
catalog-save-and-plan = Weiter zum Drop
catalog-save-only = Für später speichern
catalog-delete = Produkt löschen
catalog-delete-title = Dieses Produkt löschen?
catalog-delete-hint = Es verschwindet von deiner Seite und aus der Suche und lässt sich in neuen Drops nicht verkaufen. Bestellungen behalten Name und Titelbild. Das lässt sich nicht rückgängig machen.
catalog-delete-drops = Diese Drops verkaufen weiter, wenn du sie nicht absagst:
catalog-deleted = Produkt gelöscht.
catalog-is-deleted = Dieses Produkt wurde gelöscht. Seine Drops und Bestellungen bleiben unverändert.
catalog-error-name = Gib einen Namen ein.
catalog-error-currency = Wähle die Währung des Preises.
catalog-error-changed = Dieses Produkt wurde inzwischen geändert. Speichere erneut, um seine Angaben durch diese zu ersetzen.
catalog-error-sent-before = Dieses Formular wurde schon gesendet. Prüfe deine Produkte und speichere erneut, wenn du ein weiteres willst.
catalog-variants = Größen oder Varianten
catalog-variants-hint = Optional. Eine pro Zeile, etwa „Schwarz / M“. Für einen eigenen Preis schreibst du „A1 = 145“. Für ein eigenes Foto setzt du dessen Link ans Ende der Zeile.
catalog-more-images = Weitere Bild-URLs
catalog-more-images-hint = Eine pro Zeile. Sie sind zu sehen, solange die andere Website sie bereitstellt.
catalog-sold = Verkauft
catalog-sold-units = { $count } verkauft
catalog-on-sale = { $count } im Verkauf in „<bdi>{ $drop }</bdi>“
catalog-planned = { $count } geplant für „<bdi>{ $drop }</bdi>“
catalog-paused = { $count } pausiert in „<bdi>{ $drop }</bdi>“
catalog-in-edition = in der zeitlich limitierten Edition „<bdi>{ $drop }</bdi>“

shelf-products = Produkte
shelf-product-count = { $count ->
    [one] { $count } Produkt
   *[other] { $count } Produkte
}
shelf-more = Mehr
shelf-tab-shelf = Im Regal
shelf-tab-drop = Im Drop
shelf-column-shelf = Regal
shelf-column-drop = Drop
shelf-units-on-shelf = { $count } im Regal
shelf-units-in-drop = { $count } im Drop
shelf-units-gone = { $count } weg
shelf-sold-pieces = Verkaufte Einzelstücke
shelf-variant = Variante
shelf-no-variant = Ohne Variante
shelf-sold-elsewhere = Anderswo verkauft
shelf-came-back = Kam zurück
shelf-made-more = Eins mehr
shelf-edit = Bearbeiten
shelf-saved = Gespeichert.
shelf-check = Bitte nachzählen
shelf-check-counts = Zähl in deinem Regal nach
shelf-how-many = Wie viele sind im Regal?
shelf-besides-drops = Zusätzlich zu { $count } im Drop
shelf-set-count = Übernehmen
shelf-not-counted = Die Bestände erscheinen, sobald das Update des Shops fertig ist.
shelf-cancel-hold = Reservierung aufheben
shelf-cancel-hold-effect = Es ist noch nicht bezahlt. Hebst du die Reservierung auf, verfällt der ganze Warenkorb, und das Stück gilt als anderswo verkauft.
shelf-keep-hold = Reserviert lassen
shelf-go-back = Zurück
shelf-error-number = Gib eine ganze Zahl ein, etwa 0 oder 12.
shelf-error-sent-before = Die Seite war veraltet. Nichts wurde geändert.

detail-shelf-none-free = Weder im Regal noch in einem Drop ist eins übrig. Nichts wurde geändert.
detail-shelf-few-free = Du hast nur noch { $count }. Nichts wurde geändert.
detail-shelf-held = Jemand hat es im Warenkorb (Bestellung { $reference }).
detail-shelf-being-paid = Jemand bezahlt es gerade, deshalb wurde nichts geändert. Ist es schon weg, erstatte die Bestellung { $reference }, sobald sie bezahlt ist.
detail-shelf-none-away = Es können nicht mehr zurückkommen, als verkauft oder weg sind: { $count }. Nichts wurde geändert.
detail-shelf-changed = Der Bestand hat sich inzwischen auf { $count } geändert. Prüf ihn und gib ihn neu ein.
detail-not-on-shelf = Von „{ $sku }“ hast du jetzt { $left } im Regal, und das reicht nicht. Nichts wurde geändert.
field-from-shelf = braucht eine mindestens so große Menge
field-shelf-variant = muss eine Variante des Produkts sein
field-shelf-per-variant = muss stattdessen je Variante angegeben werden
field-shelf-kind = passt nicht zu dieser Art von Änderung
detail-variant-name-taken = Eine andere Variante dieses Produkts heißt oder hieß „{ $name }“. Es wurde nichts gespeichert.
field-shelf-query = oder drop_id ist nötig, aber nicht beide
problem-unit_held = Das Stück ist reserviert
problem-unit_being_paid = Das Stück wird gerade bezahlt
