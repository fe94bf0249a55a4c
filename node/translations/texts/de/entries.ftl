### Errors of waiting rooms, choices and shares per source.

problem-share_reached = Dein Netzwerk oder deine E-Mail-Domain hat vorerst seinen Anteil
problem-too_many_unpaid = Unbezahlte Bestellungen in zu vielen Drops
problem-has_entrants = Im Warteraum sind schon Leute
detail-share-reached = Aus deinem Netzwerk oder deiner E-Mail-Domain wurden gerade viele Stück reserviert oder gekauft. Setz dich auf die Warteliste oder versuch es später noch einmal.
detail-share-reached-line = Aus deinem Netzwerk oder deiner E-Mail-Domain wurden gerade viele Stück reserviert oder gekauft. Bezahle, was du hast, oder versuch es später noch einmal.
detail-share-remedy = Wenn dein Server für alle seine Kunden bestellt, muss im Drop "share_per_source": false gesetzt sein oder deine Adresse in limits.share_exempt_networks stehen.
detail-too-many-unpaid = Du hast in { $limit } anderen Drops dieses Creators unbezahlte Bestellungen. Bezahle oder storniere zuerst eine davon.
detail-has-entrants = Im Warteraum sind schon Leute. Darum kannst du ihn nicht entfernen, keine Artikel entfernen oder umsortieren und die Prüfung der Käufer nicht ändern. Zeiten, Preise und Bestand kannst du ändern und Artikel am Ende anfügen.
detail-room-opens = Der Warteraum öffnet am { $at }.
detail-room-closed = Der Warteraum ist geschlossen. Bestell direkt, oder setz dich auf die Warteliste.
detail-room-closed-leave = Der Warteraum ist geschlossen. Verlass die Warteliste, oder storniere deine Bestellung.
detail-room-full = In einen Warteraum passen höchstens { $most } Leute.
detail-room-mailbox = Mit dieser E-Mail-Adresse ist schon jemand im Warteraum. Varianten wie name+tag@ zählen als dieselbe Adresse. Verwende das Konto, das schon wartet, oder verlass damit zuerst den Warteraum.
field-choices = muss 1 bis { $most } verschiedene Artikel des Drops nennen
field-choices-or-sku = geht nicht zusammen mit sku
field-room-draw = geht nicht zusammen mit einer Verlosung
field-room-edition = geht nicht zusammen mit einer zeitlich limitierten Edition
field-room-start = ist für einen Drop mit Warteraum nötig
