### Approval of sellers, and takedowns.

## Errors

problem-taken_down = Gesperrt
problem-seller_not_approved = Verkäufer nicht freigegeben
detail-seller-taken-down = Der Betreiber des Shops hat dein Verkaufskonto gesperrt. Du kannst weiterhin Drops beenden und Bestellungen erstatten. Für alles andere wende dich an den Betreiber.
detail-taken-down = Der Betreiber des Shops hat dieses Angebot gesperrt.
detail-not-approved = Du kannst Drops planen und Follower einladen, sobald der Shop dich als Verkäufer freigegeben hat.
detail-cannot-apply = Dieses Konto kann sich nicht als Verkäufer bewerben. Bitte wende dich an den Betreiber des Shops.
detail-already-approved = Dieser Creator ist schon freigegeben. Sperre ihn, um seine Verkäufe zu stoppen.
detail-applicant-renamed = Der Name in der Bewerbung wurde gerade geändert. Prüfe sie noch einmal.
detail-applicant-name-taken = Ein anderer Creator hat diesen oder einen ähnlichen Namen. Lehne die Bewerbung ab und bitte um einen anderen Namen.
detail-no-application = Dieses Konto hat sich nicht als Verkäufer beworben.
detail-no-subject = Es gibt keinen Drop, kein Produkt und keinen Creator mit dieser ID.
detail-no-takedown = Es gibt keine Sperre mit dieser ID.
detail-followers-private = In diesem Shop sehen nur die Creators selbst, wer ihnen folgt.
detail-creators-and-operators = Das können nur der Creator des Drops und Betreiber.
field-name-taken = ist dem Namen eines anderen Creators zu ähnlich
field-name-of-shop = ist dem Namen des Shops zu ähnlich

## Applying to sell

application-title = Verkäufer werden
application-lead = Verkaufe mit diesem Konto deine eigenen Drops. Deine Käufe und die Creators, denen du folgst, bleiben erhalten.
application-reviewed = Der Shop prüft alle neuen Verkäufer. Bis dahin kannst du schon Produkte anlegen.
application-name = Verkäufername
application-name-hint = Diesen Namen sehen Käufer. Er wird auch der Name deines Kontos.
application-the-name = Der Name
application-the-message = Die Nachricht
application-message = Was möchtest du verkaufen?
application-message-hint = Links zu deiner Website oder deinen Profilen helfen bei der Prüfung.
application-send = Bewerbung senden
application-edit = Bewerbung bearbeiten
application-pending = Deine Bewerbung als Verkäufer wird geprüft
application-pending-text = Du kannst schon Produkte anlegen. Nach der Freigabe sind sie sichtbar, und du kannst Drops planen und Follower einladen.
application-approved = Du bist als Verkäufer freigegeben
application-approved-text = Deine Produkte sind jetzt sichtbar. Du kannst Drops planen und Follower einladen.
application-declined = Deine Bewerbung als Verkäufer wurde abgelehnt
application-declined-text = Du kannst deine Bewerbung ändern und erneut senden. Einkaufen kannst du mit diesem Konto weiterhin.
application-reason = Nachricht vom Betreiber des Shops:

## Takedowns, in the studio and by email

takedown-title =
    { $kind ->
        [drop] Dein Drop „{ $name }“ wurde gesperrt
        [product] Dein Produkt „{ $name }“ wurde gesperrt
       *[creator] Dein Verkäuferkonto „{ $name }“ wurde gesperrt
    }
takedown-what =
    { $kind ->
        [drop] Der Betreiber des Shops hat diesen Drop bis auf Weiteres ausgeblendet und den Verkauf gestoppt.
        [product] Der Betreiber des Shops hat dieses Produkt bis auf Weiteres ausgeblendet und alle seine Drops gestoppt.
       *[creator] Der Betreiber des Shops hat deine Seite und deine Produkte bis auf Weiteres ausgeblendet und alle deine Drops gestoppt. Du kannst Bestellungen erstatten, sie aber nicht versenden und keine Kundenadressen sehen.
    }
takedown-ground-illegal = Grund: Der Betreiber hält den Inhalt für rechtswidrig.
takedown-ground-terms = Grund: Der Betreiber sieht darin einen Verstoß gegen die Nutzungsbedingungen.
takedown-facts = Die Begründung des Betreibers:
takedown-effect = Offene Bestellungen können so lange nicht bezahlt werden. Bezahlte Bestellungen bleiben gültig, sofern sie nicht erstattet werden.
takedown-object = Wenn du widersprechen möchtest, wende dich mit der Referenz unten an den Betreiber des Shops. Du kannst auch vor Gericht gehen oder dich in der EU an eine zertifizierte außergerichtliche Streitbeilegungsstelle wenden.
takedown-reference = Referenz
takedown-badge = Gesperrt
takedown-list-title = Sperren
takedown-list-empty = Nichts von dir ist gesperrt
takedown-paid-order = Dieser Artikel wurde aus dem Verkauf genommen. Deine Bestellung bleibt gültig, sofern sie nicht erstattet wird. Bezahle sie nicht noch einmal, egal wer dich dazu auffordert. Kommt sie nicht an, wende dich an den Betreiber des Shops.
takedown-order = Dieser Artikel wird zurzeit nicht verkauft. Die Bestellung kann deshalb nicht bezahlt werden.
mail-suspended-text = Der Betreiber des Shops hat dein Konto deaktiviert oder dir die Verkaufserlaubnis entzogen. Deine Seite und deine Produkte sind ausgeblendet und deine Drops bis auf Weiteres gestoppt.
mail-restored-subject =
    { $kind ->
        [drop] Die Sperre deines Drops „{ $name }“ wurde aufgehoben
        [product] Die Sperre deines Produkts „{ $name }“ wurde aufgehoben
       *[creator] Die Sperre deines Verkäuferkontos „{ $name }“ wurde aufgehoben
    }
mail-restored-text = Der Betreiber des Shops hat die Entscheidung zurückgenommen. Bitte prüfe im Studio den Status deiner Drops.
mail-seller-button = Studio öffnen
mail-seller-reason = Du bekommst diese Mail wegen deines Verkäuferkontos.
