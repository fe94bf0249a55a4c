### Der Shop: Startseite, Suche, Produkte, Creators, Drops, Anmeldung, und der Rahmen aller Seiten.

## Der Rahmen aller Seiten

shop-claim = Limitierte Drops, die alle nachprüfen können.
shop-more = Mehr laden
shop-your-turn = Du bist dran.
layout-skip = Zum Inhalt springen
layout-search-shop = Im Shop suchen
layout-search = Suchen
layout-main = Hauptmenü
# As in English
layout-studio = Studio
# As in English
layout-dashboard = Dashboard
layout-following = Du folgst
layout-inbox = Neues
layout-unread = (ungelesen)
layout-orders = Meine Bestellungen
layout-account = Dein Konto: { $name }
layout-settings = Einstellungen
layout-confirm-address = E-Mail-Adresse bestätigen
layout-sign-in = Anmelden
layout-sign-out = Abmelden
layout-contact = Kontakt
# As in English
layout-api = API
layout-served-by = Server { $node } · Eintrag { $entry }
# For screen readers, ten minutes before a drop opens.
layout-opens-in = Noch { $minutes } min bis zum Start
layout-copied = Kopiert.
layout-too-long = Zu lang: höchstens { $most } Zeichen.
layout-reconnecting = Verbindung wird wiederhergestellt …
layout-retrying = Wir versuchen es weiter. Lass diese Seite offen.
dialog-close = Schließen
error-try-again = Erneut versuchen
error-to-shop = Weiter einkaufen
error-other-account = Mit einer anderen E-Mail-Adresse bestellt? Melde dich damit an
error-reload = Lade diese Seite neu, um das Formular noch einmal zu senden.
error-resend = Deine Eingaben bleiben erhalten. Ein neuer Versuch führt nie zu einer doppelten Bestellung oder Abbuchung.
error-cluster-status = In einem Terminal fragt <code data-copy>livedropctl status</code> alle Server.
error-request-id = Wenn du uns schreibst, gib bitte diese Nummer an: <code data-copy>{ $id }</code>

## Startseite

home-title = Limitierte Drops
home-nothing = Gerade ist nichts im Verkauf
home-nothing-yet = Sobald ein Creator einen Drop plant, steht er hier.
home-start-selling = Jetzt verkaufen

## Suche

search-all = Alle Produkte
search-heading = Suche
search-what = Was suchst du?
search-submit = Suchen
search-order = Sortierung
search-best = Beste Treffer
search-newest = Neueste
search-opens-first = Startdatum
search-cheap-first = Preis aufsteigend
search-dear-first = Preis absteigend
search-status = Verfügbarkeit
search-kind = Kategorie
# As in English
search-creator = Creator
search-currency = Währung
search-price = Preis
search-live = Im Verkauf
search-upcoming = Demnächst
search-none-left = Nichts mehr da
search-over = über { $price }
search-results = { $count } Treffer
search-none = Keine Treffer
search-none-for = Keine Treffer für „<bdi>{ $query }</bdi>“
search-ignored =
    { $count ->
        [one] Zu „<bdi>{ $words }</bdi>“ gibt es nichts. Wir haben ohne dieses Wort gesucht.
       *[other] Zu „<bdi>{ $words }</bdi>“ gibt es nichts. Wir haben ohne diese Wörter gesucht.
    }
search-drops = Drops mit diesem Titel
search-advice = Versuch es kürzer oder ohne Filter. <a href="/search">Alle Produkte zeigen</a>

## Produkte und Creators

product-title = { $name } von { $creator }
product-retired = Nicht mehr erhältlich
product-no-drop = Noch kein Drop geplant
# A product that could not be loaded.
product-unknown = Ein Drop
creator-followers = { $count } Follower
# As in English
creator-drops = Drops
creator-more = Mehr von <bdi>{ $creator }</bdi>
# After "by": the account was closed.
creator-former = einem früheren Creator
creator-follow = Folgen
creator-open-studio = Studio öffnen

## Was ein Drop gerade macht

drop-live-now = Jetzt im Verkauf
drop-ends-in = endet in { $time }
# { $time } counts down, as "04:12", or is "4 days".
drop-opens-in = Start: noch { $time }
drop-paused = Pausiert
drop-paused-note = Dieser Drop ist pausiert. Was für dich reserviert ist, bleibt es auch.
drop-sold-out = Ausverkauft
drop-all-in-carts = Alles in Warenkörben
drop-held-by-others = { $count } noch reserviert, vielleicht wird etwas frei
drop-ended = Beendet
drop-cancelled = Abgesagt
drop-refunded = alle Bestellungen wurden erstattet
drop-left = Noch { $count }
drop-draw = Verlosung
# { $time } is as "today, 18:00" or "Fri 5 Mar, 18:00" here and below.
drop-enter-by = Teilnahme bis { $time }
drop-entries-closed = Teilnahme beendet
drop-draw-at = Verlosung: { $time }
stock-entries =
    { $entries ->
        [one] <strong>{ $entries }</strong> Teilnahme · { $stock } verfügbar
       *[other] <strong>{ $entries }</strong> Teilnahmen · { $stock } verfügbar
    }
stock-left = Noch <strong>{ $count }</strong> von { $stock }
stock-sold = <strong>{ $count }</strong> von { $stock } verkauft
stock-total = <strong>{ $count }</strong> insgesamt
stock-up-to = Bis zu { $count }
stock-no-limit = Unbegrenzt

## Kaufen

drop-choose = Wähle eine Variante
drop-how-many = Anzahl
drop-reserve = Reservieren
drop-limit = Höchstens { $limit } pro Person
drop-minutes = { $minutes } min zum Bezahlen
drop-held-until = Bezahle bis { $time }.
drop-held-for = Noch { $time } zum Bezahlen
drop-checkout = Zur Kasse
drop-open-in-studio = Im Studio öffnen
drop-wrong-code = Das ist nicht der Code dieses Drops.
drop-why = Warum?
drop-send-link = Neuen Link schicken

## Die Warteliste

drop-wait = Auf die Warteliste
drop-wait-order = Wird etwas frei, bieten wir es der Reihe nach an.
drop-wait-most = Du kannst auf höchstens { $count } Stück warten.
drop-waiting = Du stehst auf der Warteliste.
drop-waiting-as = Du stehst an { $place } Stelle der Warteliste.
drop-at-your-turn = Wenn du dran bist, reservieren wir für dich und sagen dir Bescheid.
drop-leave = Warteliste verlassen

## Verlosungen, auf der Seite eines Drops

drop-enter = Teilnehmen
drop-pay-if-drawn = Die Teilnahme ist kostenlos. Du zahlst { $price } nur, wenn du gewinnst.
drop-entered = Du nimmst teil.
drop-if-drawn = Wenn du gezogen wirst, reservieren wir für dich und sagen dir Bescheid.
drop-leave-draw = Nicht mehr teilnehmen
drop-draw-over = Die Verlosung ist vorbei.
drop-see-place = Ergebnis ansehen
drop-draw-open = Teilnahme bis { $time }. Alle haben die gleiche Chance. <a href="/drops/{ $drop }/draw">So läuft die Verlosung</a>
drop-draw-closed = Verlosung: { $time }. <a href="/drops/{ $drop }/draw">So läuft die Verlosung</a>
drop-drawn = Verlost: { $time }. <a href="/drops/{ $drop }/draw">Verlosung prüfen</a>
drop-draw-failed = Es wurde nichts verlost. <a href="/drops/{ $drop }/draw">Warum?</a>

## Vor dem Start, und wer kaufen kann

drop-tells-by-mail = Wir sagen dir zum Start Bescheid: per Mail.
drop-tells-in-inbox = Wir sagen dir zum Start Bescheid: unter „Neues“.
drop-tells-by-push = Wir sagen dir zum Start Bescheid: <span data-alerts="on" hidden>auf diesem Gerät und </span>unter „Neues“.
drop-tells-by-push-and-mail = Wir sagen dir zum Start Bescheid: <span data-alerts="on" hidden>auf diesem Gerät und </span>per Mail.
drop-will-follow = Du folgst dann <bdi>{ $creator }</bdi>.
drop-unfollow = <bdi>{ $creator }</bdi> nicht mehr folgen
drop-calendar = In den Kalender eintragen
drop-code = Zugangscode
drop-unlock = Freischalten
drop-only-for =
    { $who ->
        [code] Nur für Leute mit einem Code.
        [followers] Nur für alle, die <bdi>{ $creator }</bdi> seit { $since } folgen.
       *[both] Nur für Leute mit einem Code und für alle, die <bdi>{ $creator }</bdi> seit { $since } folgen.
    }
drop-to-main = Zum Hauptverkauf
drop-entrants-first = Im <a href="/drops/{ $drop }">Hauptverkauf</a> kommt vor dieser Warteliste dran, wer dort im Warteraum oder in der Verlosung ist. Wähle dort dieselben Artikel.
drop-early-access =
    { $who ->
        [code] <a href="/drops/{ $drop }">Vorabzugang</a> haben jetzt Leute mit einem Code.
        [followers] <a href="/drops/{ $drop }">Vorabzugang</a> haben jetzt alle, die <bdi>{ $creator }</bdi> seit { $since } folgen.
       *[both] <a href="/drops/{ $drop }">Vorabzugang</a> haben jetzt Leute mit einem Code und alle, die <bdi>{ $creator }</bdi> seit { $since } folgen.
    }
alerts-on-this-device = Push-Benachrichtigungen aktivieren
alerts-blocked = Dein Browser blockiert Benachrichtigungen dieses Shops. Du kannst sie in seinen Einstellungen erlauben.
# As the phone calls it.
alerts-iphone = Tippe auf dem iPhone auf „Teilen“, dann auf <b>Zum Home-Bildschirm</b>, und öffne den Shop von dort.

## Was ein Drop verspricht

drop-made-by = Von
drop-quantity = Stückzahl
drop-quantity-no-limit = { $count }, kein Limit pro Person
drop-quantity-limit = { $count }, höchstens { $limit } pro Person
drop-set-aside = { $count } weitere von <bdi>{ $creator }</bdi> zurückgelegt
drop-opens = Start
drop-opened = Gestartet
drop-ends = Ende
drop-postage = Versand
drop-ships-by = Versand bis
drop-ships-later = { $day }, später als versprochen: { $reason }
drop-how = So geht’s
drop-how-first = Wer zuerst bestellt, bekommt den Artikel.
drop-how-draw = Alle, die rechtzeitig teilnehmen, haben die gleiche Chance. Wer gezogen wird, kann zuerst kaufen. Wer nicht bezahlt, macht Platz für die nächste Person.
drop-how-held = Was du bestellst, ist reserviert, bis die Zeit zum Bezahlen abläuft.
# The next ones stand side by side in one line, below the buttons.
terms-postage = zzgl. { $price } Versand ({ $places })
terms-postage-from = zzgl. { $price } Versand ({ $places }), mehr in andere Länder
terms-free-postage = kostenloser Versand ({ $places })
terms-free-postage-from = kostenloser Versand ({ $places }), in andere Länder gegen Aufpreis
terms-ships-by = Versand bis { $day }
terms-tax = inkl. MwSt.
terms-tax-rate = inkl. { $rate } % MwSt.
# These stand among the names of countries.
terms-eu = EU
terms-rest-of-eu = übrige EU
terms-all-countries = alle Länder
terms-other-countries = alle anderen Länder

## Was Screenreader sagen, wenn sich eine Seite ändert

live-open = Jetzt im Verkauf.
live-enter = Du kannst jetzt an der Verlosung teilnehmen.
live-entries-closed = Die Teilnahme ist beendet.
live-drawn = Die Verlosung ist vorbei.
live-sold-out = Ausverkauft.
live-all-in-carts = Alles in Warenkörben. Du kannst dich auf die Warteliste setzen.
live-paused = Der Drop ist pausiert.
live-ended = Der Drop ist beendet.
live-few-left =
    { $count ->
        [one] Nur noch { $count }.
       *[other] Höchstens noch { $count }.
    }
live-order-sent = Deine Bestellung wurde verschickt.
live-order-paid = Die Zahlung ist angekommen.
live-order-declined = Die Zahlung ist fehlgeschlagen. Du kannst es noch einmal versuchen.
live-order-failed = Die Zahlung ist fehlgeschlagen.
live-order-expired = Die Zeit ist abgelaufen.
live-order-refunded = Erstattet.

## Die Seite einer Verlosung

draw-title = Die Verlosung von { $name }
draw-heading = So läuft die Verlosung
draw-entries =
    { $entries ->
        [one] { $entries } Teilnahme · { $stock } verfügbar
       *[other] { $entries } Teilnahmen · { $stock } verfügbar
    }
draw-failed =
    { $reason ->
        [late] Es wurde nichts verlost. Die Zufallszahl kam, bevor die Liste feststand, also wäre die Verlosung nicht fair gewesen.
        [no_beacon] Es wurde nichts verlost. Die Zufallszahl kam einen Tag lang nicht.
       *[ended] Es wurde nichts verlost. Der Drop wurde vorher beendet.
    }
draw-step-enter = <b>Teilnahme bis { $time }.</b> Jedes Konto nimmt einmal teil, und alle haben die gleiche Chance.
draw-known = Mit bestätigter Adresse: { $verified }. Schon einmal hier gekauft: { $returning }.
draw-left-out = Ausgestiegen oder gesperrt: { $count }.
draw-step-list = <b>Die Teilnahmeliste steht fest.</b> Ihr Fingerabdruck wird veröffentlicht, sodass jede spätere Änderung auffällt.
draw-step-list-mailed = <b>Die Teilnahmeliste steht fest.</b> Ihr Fingerabdruck wird veröffentlicht, sodass jede spätere Änderung auffällt. Wer seine E-Mail-Adresse bestätigt hat, bekommt ihn auch per E-Mail.
draw-step-number = <b>Die Zufallszahl kommt: { $time }.</b>
draw-beacon-drand = Sie stammt von <a href="https://drand.love">drand</a>, einem öffentlichen Netz. Niemand kann sie vorhersehen, auch dieser Shop nicht.
draw-beacon-demo = Diese Demo verwendet eigene, vorhersehbare Zahlen. Echte Verlosungen verwenden eine öffentliche Quelle.
draw-beacon-other = Sie stammt aus einer Quelle, die dieser Shop gewählt hat. Frag den Shop, wer sie betreibt.
draw-step-order = <b>Aus Liste und Zufallszahl folgt die Reihenfolge.</b> Alle, die sie ausrechnen, bekommen dieselbe.
draw-own-entry = Deine Teilnahme
draw-alias = In der Liste heißt du <code data-copy tabindex="0">{ $alias }</code>. Das wissen nur du und dieser Shop.
draw-proof-use = Dieser signierte Beleg beweist deine Teilnahme. Bewahre ihn auf, falls sie in der Liste fehlt:
draw-check-here = Verlosung prüfen
draw-get-list = Liste herunterladen
draw-progress = Fortschritt
draw-own-program = Mit einem eigenen Programm nachprüfen
draw-own-program-use = Speichere <a href="{ $program }" download="draw.py">dieses Programm</a> und die Liste, und starte <code>python3 draw.py { $drop }-draw.json</code>. Es zeigt alle, die teilnehmen, in ihrer Reihenfolge. Speichere die Liste nach dem Ende des Drops erneut und gib zusätzlich die Datei des Verkaufsprotokolls an, um auch die Angebote zu prüfen.
draw-limits = Was keine Verlosung zeigen kann
draw-limits-text = Keine Liste beweist, dass hinter ihren Einträgen verschiedene Menschen stehen. Und ein Shop könnte eine Verlosung beenden, die ihm nicht gefällt, aber alle würden es sehen.
# What the check on the page finds. It fills in what stands in braces.
draw-finds-list = Teilnahmen in der Liste: { $count }. Sie passt zum veröffentlichten Fingerabdruck, den du unter Details mit deiner E-Mail vergleichen kannst.
draw-finds-other-list = Die Liste passt nicht zum veröffentlichten Fingerabdruck. Ihr Fingerabdruck ist { $root }.
draw-finds-no-entry = Deine Teilnahme fehlt. Heb den Nachweis auf.
draw-finds-no-number = Die Zufallszahl ist noch nicht da.
draw-finds-number = Die Zufallszahl ist echt. drand hat sie am { $time } veröffentlicht, nach dem Teilnahmeschluss.
draw-finds-early-number = drand hat die Zufallszahl am { $time } veröffentlicht, vor dem Teilnahmeschluss.
draw-finds-demo-number = Die Zufallszahl stammt aus der vorhersehbaren Quelle dieser Demo.
draw-finds-own-number = Die Zufallszahl stammt aus der Quelle, die dieser Shop gewählt hat. Frag den Shop, wer sie betreibt.
draw-finds-other-number = Die Zufallszahl ist nicht die angekündigte.
draw-finds-place = Du wurdest als { $place } gezogen.
draw-finds-place-for = Du wurdest als { $place } für { $size } gezogen.
draw-finds-other-place = Laut Shop wurdest du als { $place } gezogen.
draw-finds-no-offers = Die Angebote lassen sich nach dem Ende des Drops mit der Reihenfolge vergleichen, außer bei älteren Verlosungen.
draw-finds-right = Verlosung bestätigt
draw-finds-wrong = Etwas stimmt nicht. Heb die Liste auf, und frag den Shop.
draw-finds-nothing = Die Liste wurde nicht geladen. Versuch es gleich noch einmal.
draw-finds-no-https = Dieser Browser prüft Verlosungen nur auf Seiten mit https.

## Wohin jedes Stück ging: /drops/…/ledger

ledger-title = Verkaufsprotokoll: { $name }
ledger-heading = Verkaufsprotokoll
ledger-sum = { $stock } im Verkauf · { $sold } verkauft
ledger-sum-set-aside = { $stock } im Verkauf · { $aside } zurückgelegt · { $sold } verkauft
ledger-moved = An den <a href="/drops/{ $drop }">Haupt-Drop</a> übertragene Stücke: { $count }. In der Datei stehen sie als zurückgelegt.
ledger-from-early = Nicht verkaufte Stücke aus dem <a href="/drops/{ $drop }/ledger">Vorabzugang</a> gehen an diesen Drop. In der Datei stehen sie als nachgefüllt.
ledger-sold = { $count } von { $stock } verkauft
ledger-none = Dieser Drop ist aus der Zeit, bevor der Shop eine Liste aller Schritte führte.
ledger-later = Nach dem Ende des Drops veröffentlicht der Shop eine Liste aller Schritte: wer wann eins bekam, was zurückkam und was der Creator zurückgelegt hat.
ledger-list = Die Liste des Shops hat jeden Schritt mit seiner Zeit: jedes Stück, das reserviert wurde, zurückkam, an die Warteliste ging, dazukam oder zurückgelegt wurde. Wer gekauft hat, steht dort mit einem Namen, den sonst nur der Shop kennt.
ledger-get-list = Verkaufsprotokoll herunterladen
ledger-verify = Ob alles aufgeht, prüfst du so: <code data-copy tabindex="0">livedropctl draw verify { $drop }-ledger.json</code>

## Warum ein Kauf zu spät kam: /drops/…/line

ledger-why-title = Warum von { $name } nichts mehr da war
ledger-why = Warum nichts mehr da war
ledger-order = Bestellungen werden in der Reihenfolge ihres Eingangs bearbeitet.
ledger-see = Verkaufsprotokoll ansehen
ledger-see-later = Das Verkaufsprotokoll wird veröffentlicht, wenn der Drop endet.
ledger-signed-use = Dieser signierte Beleg beweist, wann deine Anfrage eingegangen ist. Du kannst ihn mit dem Verkaufsprotokoll vergleichen:
ledger-asked = Deine Anfrage wurde bei Protokolleintrag { $entry } entschieden.
ledger-last = Das letzte Stück wurde vor deiner Anfrage reserviert.
# { $time } is as "0.4 s" or "12 min".
ledger-last-before = Das letzte Stück wurde { $time } vor deiner Anfrage reserviert.
ledger-none-before = Als deine Anfrage einging, war nichts verfügbar.
ledger-at-once = weniger als 0,1 s
# The number in one of the next sentences, if there may be more.
ledger-at-least = mindestens { $count }
ledger-none-back = Seitdem kam keins zurück.
ledger-offered = Danach an die Warteliste: { $count }.
ledger-back-on-sale = Zurückgekommen und wieder im Verkauf: { $count }.
ledger-back-offered = Zurückgekommen und an die Warteliste gegangen: { $count }.
ledger-back-part = Zurückgekommen: { $count }, davon an die Warteliste gegangen: { $offered }.

## Anmelden

sign-in-title = Anmelden
sign-in-signed-out = Du wurdest auf diesem Gerät abgemeldet, vielleicht weil du dich auf einem anderen angemeldet hast. Deinen Platz oder deine Reservierung verlierst du dadurch nicht. Melde dich an, um hier weiterzumachen.
sign-in-new-password = Melde dich mit deinem neuen Passwort an.
sign-in-again = Bist du es?
sign-in-again-why = Melde dich noch einmal an, um weiterzumachen. Das schützt dein Konto.
sign-in-email = E-Mail
sign-in-password = Passwort
sign-in-submit = Anmelden
sign-in-passkey = Mit Passkey anmelden
sign-in-localhost = Passkeys brauchen eine Adresse mit einem Namen. <a href="/">Diese Seite unter localhost öffnen</a>
sign-in-forgot = Passwort vergessen?
sign-in-code = Mit Code anmelden
sign-in-at-site = Bei { $site } anmelden
sign-in-here = Oder mit einem Konto dieses Shops:
sign-in-link-title = Bist du das?
sign-in-link-warning = Melde dich nur an, wenn das dein Konto ist. Wem es gehört, der sieht, was du in diesem Browser bestellst.
sign-in-new = Neu hier? <a href="/sign-up?next={ $next }">Registriere dich</a>.
sign-in-wrong = Die E-Mail-Adresse oder das Passwort stimmt nicht.
sign-in-wrong-passkey = Dieser Passkey hat nicht funktioniert. Melde dich auf einem anderen Weg an.
sign-in-too-often = Zu viele Versuche. Warte eine Minute und versuch es dann noch einmal.
sign-in-demo = Das ist eine Demo
sign-in-demo-account = Melde dich mit einem Demo-Konto an. Es wird kein echtes Geld abgebucht.
sign-in-demo-empty = Diese Demo hat keine Beispielkonten. Registriere dich, um zu kaufen oder zu verkaufen. Wie du ein Betreiberkonto anlegst, steht im Terminal der Demo.
sign-in-demo-mails = E-Mails der Demo ansehen

## Registrieren

sign-up-title = Registrieren
sign-up-why = Dann siehst du deine Bestellungen auf allen deinen Geräten.
# As in English
sign-up-name = Name
sign-up-sells = Ich möchte hier Produkte verkaufen
sign-up-submit = Registrieren
sign-up-known = Hast du schon ein Konto? <a href="/sign-in?next={ $next }">Melde dich an</a>.
sign-up-wrong-name = Gib einen Namen mit höchstens 200 Zeichen ein.
sign-up-wrong-email = Gib eine gültige E-Mail-Adresse ein.
sign-up-email-taken = Mit dieser Adresse gibt es schon ein Konto. Melde dich damit an.
sign-up-password-short = Nimm mindestens 8 Zeichen.
sign-up-password-weak = Zu leicht zu erraten. Nimm drei oder vier ungewöhnliche Wörter.

## Warten auf die Anmeldung

line-title = Anmeldung
line-heading = Du stehst in der Schlange
line-wait = Gerade melden sich viele an. Lass diese Seite offen: Es geht von selbst weiter.
line-by-code = Keine Zeit zu warten? <a href="/code?next={ $next }">Melde dich mit einem Code an</a>.
line-stopped = Lädt diese Seite nicht mehr? <a href="/sign-in?next={ $next }">Melde dich noch einmal an</a>.
line-moment = Ein paar Sekunden.
line-seconds = Etwa { $count } Sekunden.
line-minutes = Etwa { $count } Minuten.
line-busy = Der Shop kann gerade nicht antworten.
line-go-on = Weiter
line-try-again = Erneut versuchen

## Was Chats und Suchmaschinen von einer Seite zeigen

preview-moment = { $weekday }, { $day }, { $time } ({ $place })
preview-pieces = { $count } Stück von { $creator }.
preview-opens = Start: { $time }.
preview-draw = Eine Verlosung, Teilnahme bis { $time }.
preview-on-sale = Jetzt im Verkauf.
preview-paused = Pausiert: { $name }
preview-resumes = Es geht bald weiter.
preview-sold-out = Ausverkauft: { $name }
preview-all-in-carts = Gerade ist alles in Warenkörben. Es gibt eine Warteliste.
preview-gone =
    { $count ->
        [one] Dieses Stück von { $creator } ist weg. Es gibt eine Warteliste.
       *[other] Alle { $count } Stück von { $creator } sind weg. Es gibt eine Warteliste.
    }
preview-ended = Beendet: { $name }
preview-over = Dieser Drop von { $creator } ist beendet.
preview-cancelled = Abgesagt: { $name }
preview-called-off = Dieser Drop wurde abgesagt.
preview-by = Von { $creator }.

## Knöpfe der Demo

demo-buyer = Ada kauft
demo-creator = Nora verkauft
demo-operator = Shop betreiben

## Cards, search filters and readable links

handle-label = Nutzername
home-heading = Kleine Auflagen. Faire Chancen.
home-lead = Folge den Creators, die du magst, und erfahre, wann ihr nächster Drop startet.
home-creators = Creators mit Drops
home-more = Suchst du etwas anderes?
creator-about = Profil
creator-next-drop = Nächster Drop
creator-current-drop = Aktueller Drop
creator-view-drop = Zum Drop
creator-remind = Erinnere mich
creator-earlier = Frühere Drops
creator-follow-heading = Sei beim nächsten Drop dabei
home-on-sale = Jetzt im Verkauf
home-upcoming = Demnächst
home-view-all = Alle ansehen
card-more-of-creator = Mehr von diesem Creator
home-browse = Alle Produkte ansehen
card-restricted = Vorabzugang
card-not-on-sale = Nicht im Verkauf
search-filters = Filtern
search-clear = Filter zurücksetzen
search-changed = Die Ergebnisse haben sich geändert
search-changed-lead = Seit du angefangen hast, haben sich sehr viele Produkte geändert. Wir wissen deshalb nicht mehr, welche Produkte du schon gesehen hast.
search-again = Erneut suchen
search-remove-filter = Filter entfernen:
product-follow-creator = Folge <bdi>{ $creator }</bdi>, um von neuen Drops zu erfahren.
product-draft = Dieses Produkt ist ein Entwurf. Käufer sehen es nicht.
product-drop-ended = Der Drop ist beendet
product-last-drop = Letzten Drop ansehen
creator-unfollow = Nicht mehr folgen
handle-hint =
    { $count ->
        [one] Steht in deinen Links. Alte Links funktionieren weiter. Du kannst noch { $count } neuen Namen wählen.
       *[other] Steht in deinen Links. Alte Links funktionieren weiter. Du kannst noch { $count } neue Namen wählen.
    }
