### Ankündigungen an Follower, und die Listen der Follower und Kunden.

## Ankündigungen

news-published = Neu von { $creator }: { $product }
push-published = Neuer Drop: { $product }
planner-announce = Beim Veröffentlichen eine E-Mail an meine Follower senden
planner-announce-hint = Mit Beschreibung und Fotos. Startet der Drop später, erfahren sie in jedem Fall vom Start.

## Die E-Mail-Adresse teilen

follow-share = <bdi>{ $creator }</bdi> darf meine E-Mail-Adresse sehen und mir selbst Neuigkeiten schicken
follow-share-hint = Freiwillig. Du kannst das in der Liste der Creators widerrufen, denen du folgst.
mail-shares-email = Mit der Bestätigung dürfen diese Creators auch deine E-Mail-Adresse sehen und dir selbst Neuigkeiten schicken: { $creators }. Du kannst das in der Liste der Creators widerrufen, denen du folgst.
following-shares-note = Teilst du deine E-Mail-Adresse, kann der Creator sie herunterladen und dir selbst Neuigkeiten schicken. Beendest du das, gibt der Shop sie nicht mehr weiter, kann vorhandene Kopien aber nicht löschen. Bei deinen Bestellungen sehen Verkäufer sie immer.
following-shared = Du teilst deine E-Mail-Adresse
following-unsubscribed = Du hast die E-Mails abbestellt
following-subscribe = Wieder E-Mails erhalten
following-share = E-Mail-Adresse teilen
following-unshare = Nicht mehr teilen

## Follower und Kunden im Studio

audience-no-name = Ohne Namen
detail-no-follower = Dieses Konto folgt dir nicht.
followers-export-note = Follower können ihre Zustimmung widerrufen. Exportiere deshalb neu, bevor du ihnen schreibst.
studio-nav-customers = Kunden
customers-note = Schicke Neuigkeiten nur an Kunden mit „Möchte Neuigkeiten“.
customers-totals = Die Summen enthalten Versand und Steuer, Erstattungen sind abgezogen.
customers-accepts = Möchte Neuigkeiten
customers-closed = Geschlossenes Konto
customers-orders =
    { $count ->
        [one] { $count } Bestellung
       *[other] { $count } Bestellungen
    }
customers-refunded = Ganz erstattet: { $count }
customers-empty = Noch keine Kunden
customers-upgrading = Der Shop wird gerade aktualisiert. Danach stehen hier deine Kunden.
