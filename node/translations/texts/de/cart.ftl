### A drop with many items: its grid, the view of one item, and the cart bar.

## Items in the grid and in their own view

item-price-from = ab { $price }
item-available = Verfügbar
item-stock = { $count } verfügbar
item-in-other-cart = Gerade reserviert
item-reserved = Schon reserviert
item-for-waitlist = Für die Warteliste reserviert
item-sold = Verkauft
item-no-pickup-time = Keine Abholzeiten mehr
item-unavailable = Nicht verfügbar
item-not-found = Dieser Artikel ist in diesem Drop nicht erhältlich.
item-add = Hinzufügen
item-waitlist = Warteliste
item-back = Alle Artikel von <bdi>{ $title }</bdi>

## The cart bar

cart-title = Dein Warenkorb
cart-add = In den Warenkorb
cart-count = { $count } Artikel
cart-checkout = Zur Kasse
cart-view-order = Zur Bestellung
cart-paying = Zahlung läuft
cart-yours = Im Korb
cart-reserved = { $count } für dich reserviert
cart-remove = Entfernen
cart-confirm-remove = { $item } aus dem Warenkorb entfernen? Dann kann jemand anderes zugreifen.
cart-less = Eins weniger
cart-more = Eins mehr
cart-your-email = Deine E-Mail-Adresse
cart-remind = Erinnere mich
cart-empty = Nichts ist reserviert oder ausgewählt.
cart-orders = In { $count } Bestellungen
cart-other-order = Zur anderen Bestellung
cart-how = Dein Warenkorb ist ab dem ersten Artikel { $minutes } Min. reserviert. Weitere Artikel verlängern das nicht.
cart-shipping-grows = weitere Artikel können den Versand erhöhen
cart-shipping-rates = { $first }. Jeder weitere Artikel: { $further }

## What came of a press

cart-ready = Du bist angemeldet. Solange der Verkauf läuft, reservierst du einen Artikel mit einem Klick.
cart-no-quantity = Gib eine Menge von mindestens 1 ein.
cart-has-already = Von diesem Artikel hast du schon { $count } reserviert.
cart-lost-to-cart = Jemand war schneller: { $item } ist reserviert. Wird nicht bezahlt, kann der Artikel wieder frei werden.
cart-lost-sold = { $item } ist ausverkauft.
cart-no-more = Von { $item } ist nichts mehr frei. Deine Reservierung bleibt.
cart-only-so-many = Von { $item } kannst du gerade höchstens { $count } bekommen. Wähle weniger.
cart-back-again = { $item } war gerade nicht verfügbar. Versuche es noch einmal.
cart-locked = Diese Bestellung wird gerade bezahlt, daher lassen sich ihre Artikel nicht ändern.
cart-new-while-paying = Deine andere Bestellung wird gerade bezahlt, daher liegt dieser Artikel in einem neuen Warenkorb.
cart-new-after-expiry = Dein früherer Warenkorb war abgelaufen, daher liegt dieser Artikel in einem neuen.
cart-new = Dieser Artikel ließ sich deiner anderen Bestellung nicht hinzufügen und liegt in einem neuen Warenkorb. Beide findest du bei deinen Bestellungen.
cart-expired = Deine Reservierung ist abgelaufen. Du kannst die Artikel wieder reservieren, solange sie verfügbar sind.
cart-ordered = Deine Bestellung ist bestätigt. Du findest sie bei deinen Bestellungen.
cart-changed = Dein Warenkorb hat sich geändert, seit diese Seite geladen wurde. Jetzt ist er aktuell.
cart-moved = Dein Warenkorb ist jetzt in einem anderen Browser geöffnet.
cart-emptied = Dein Warenkorb hat sich geändert, seit diese Seite geladen wurde. Nicht mehr reserviert: { $items }.
cart-added-items = Hinzugekommen: { $items }.
cart-removed-items = Entfernt: { $items }.
cart-failed = Wir konnten das nicht bestätigen. Prüfe diese Seite und versuche es noch einmal.

## The embed

embed-from = ab { $price }
embed-reserved = Reserviert
embed-all-items = Alle Artikel ansehen
embed-pickup = Abholung möglich
embed-pickup-only = Nur Abholung
