### Einen Drop wiederholen, und wo seine Stücke sind.

## Die API

problem-run_exists = Diese Runde gibt es schon
detail-run-exists = Die Serie hat für diese Termine schon einen Drop: { $drop }. Es wurde nichts angelegt.
field-fresh-products = darf höchstens { $most } Produkt-IDs enthalten, und `fresh` muss false sein
field-repeats = muss einen deiner Drops nennen; keiner der beiden darf ein Vorabzugang sein, und beide oder keiner müssen ungelistet sein
field-no-early-access = braucht einen Drop mit Vorabzugang
field-units-from = muss einen deiner Drops nennen und Artikel, die beide Drops haben, höchstens mit ihrem Bestand; beim Vorabzugang dessen Haupt-Drop
field-early-item-limit = lässt sich nur erhöhen, weil es im Vorabzugang schon Bestellungen dieses Produkts gibt
detail-units-gone = Der andere Drop hat nicht so viele Stücke von „{ $sku }“. Übrig: { $left }.
detail-units-moved = Stücke von „{ $sku }“ sind schon in { $drop }. Übrig: { $left }.
detail-duplicate-moved = Was von diesem Drop übrig war, ist jetzt in { $drop }.

## Öffentliche Seiten

series-open = Jetzt geöffnet
series-opens = Der nächste Drop startet: { $time }
series-current = Der aktuelle Drop
series-elsewhere = Jetzt in einem anderen Drop
series-go = Zum Drop
stock-early-first = Zuerst kommt der Vorabzugang. Was dort übrig bleibt, wird hier verkauft.
ledger-run-again = An einen späteren Drop übertragene Stücke: { $count }. In der Datei stehen sie als zurückgelegt.

## Der Planer

rerun-action = Wiederholen
rerun-went-on = Unverkaufte Stücke sind an <a href="/studio/drops/{ $drop }">einen späteren Drop</a> gegangen.
rerun-of = Du wiederholst <a href="/studio/drops/{ $drop }"><bdi>{ $name }</bdi></a>.
rerun-more-pieces = { $names } und { $count } weitere
rerun-delayed = Der Versand wurde verschoben, deshalb wird das Versanddatum nicht übernommen.
rerun-missing-pieces = Nicht im Regal und daher ausgelassen: <bdi>{ $names }</bdi>.
rerun-exists = Du hast diesen Drop schon wiederholt:
rerun-latest = Stattdessen vom letzten Drop dieser Serie ausgehen
rerun-after = Den Drop danach planen
rerun-which-fresh = Machst du etwas davon für jeden Drop frisch?
rerun-single-items = Was du frisch machst, hat wieder seine letzte Menge. Prüfe sie und veröffentliche dann.
rerun-error-exists = Es wurde nichts veröffentlicht: Für diese Termine hast du schon einen Drop.
repeat-opens-closes = Bestellbar von <b>{ $opens }</b> bis <b>{ $closes }</b>.
repeat-opens = Bestellbar ab <b>{ $opens }</b>.
repeat-now-closes = Bestellbar ab <b>sofort</b> bis <b>{ $closes }</b>.
repeat-now = Bestellbar ab <b>sofort</b>.
repeat-early = Vorabzugang ab <b>{ $opens }</b>.
repeat-early-now = Vorabzugang ab <b>sofort</b>.
repeat-draw = Teilnahme bis <b>{ $closes }</b>.
repeat-pickup = Abholung: <b>{ $days }</b>
repeat-ships-by = Versand bis <b>{ $day }</b>
repeat-cart = Warenkorb anbieten, damit mehrere Artikel in eine Bestellung passen
repeat-more = Mehr ändern
repeat-price = Preis { $currency }
repeat-units = Menge
repeat-price-of = { $name }: Preis
repeat-units-of = { $name }: Menge
repeat-former-price = Zuletzt { $price }
repeat-add = Etwas hinzufügen
repeat-followers =
    { $count ->
        [one] Geht an einen Follower
       *[other] Geht an { $count } Follower
    }
repeat-total = <bdi>{ $units }</bdi> Stück
repeat-publish = Veröffentlichen
series-link = Ein Link für diesen Drop und alle Wiederholungen
