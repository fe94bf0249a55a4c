### Texte aller Teile, und die Wörter des Shops.
###
### Wir sagen „du“, in kurzen Sätzen und alltäglichen Wörtern. Jedes Ding hat einen Namen, der auf allen Seiten und in allen
### Mails derselbe ist:
###
###   drop                    der Drop, die Drops
###   creator                 der Creator, die Creators
###   opens, opening          startet, gestartet; der Start
###   ends, ended             endet, beendet; das Ende
###   paused                  pausiert
###   hold, held for you      die Reservierung; für dich reserviert
###   waiting list            die Warteliste; „Du bist dran“
###   draw, enter, entry      die Verlosung; teilnehmen; die Teilnahme; gezogen werden
###   beacon, its number      die Zufallsquelle; die Zufallszahl
###   early access            der Vorabzugang
###   sold out, on sale       ausverkauft; im Verkauf
###   stock, stock ledger     der Bestand; das Bestandsbuch
###   unit, variant, size     das Stück; die Variante; die Größe
###   order, receipt, refund  die Bestellung; der Beleg; die Erstattung, erstatten
###   your orders             deine Käufe
###   parcel, postage         das Paket; der Versand, in Formularen die Versandkosten
###   carrier, tracking no.   der Versanddienst; die Sendungsnummer
###   follow, follower        folgen, „Du folgst“; der Follower, die Follower
###   inbox, alert            „Neues“, darin die Neuigkeiten; die Benachrichtigung
###   sign in, up, out        anmelden; registrieren; abmelden
###   has ended (a link)      gilt nicht mehr
###   use                     verwenden
###   passkey                 der Passkey
###   authenticator app       die Authenticator-App
###   second step             der zweite Schritt
###   studio                  das Studio
###   node, log, entry in it  der Server; das Protokoll; der Eintrag

language = Sprache

time-short = { $weekday }, { $day }. { $month }, { $time }
time-long = { $weekday }, { $day }. { $month }, { $time }
time-day-short = { $day }. { $month }
time-day = { $day }. { $month }
time-date = { $day }. { $month } { $year }
today-at = heute, { $time }
tomorrow-at = morgen, { $time }

# Between parts that may have commas of their own.
list-separator = { "; " }

ago-now = gerade eben
ago-seconds = vor { $count } s
ago-minutes = vor { $count } min
ago-hours = vor { $count } h
ago-yesterday = gestern
days =
    { $count ->
        [one] { $count } Tag
       *[other] { $count } Tage
    }
ordinal = { $number }.

weekday-1 = Montag
weekday-2 = Dienstag
weekday-3 = Mittwoch
weekday-4 = Donnerstag
weekday-5 = Freitag
weekday-6 = Samstag
weekday-7 = Sonntag

weekday-short-1 = Mo.
weekday-short-2 = Di.
weekday-short-3 = Mi.
weekday-short-4 = Do.
weekday-short-5 = Fr.
weekday-short-6 = Sa.
weekday-short-7 = So.

month-1 = Januar
month-2 = Februar
month-3 = März
# As in English
month-4 = April
month-5 = Mai
month-6 = Juni
month-7 = Juli
# As in English
month-8 = August
# As in English
month-9 = September
month-10 = Oktober
# As in English
month-11 = November
month-12 = Dezember

month-short-1 = Jan.
month-short-2 = Feb.
month-short-3 = März
month-short-4 = Apr.
month-short-5 = Mai
month-short-6 = Juni
month-short-7 = Juli
month-short-8 = Aug.
month-short-9 = Sept.
month-short-10 = Okt.
month-short-11 = Nov.
month-short-12 = Dez.

list-next-page = Nächste Seite
# As in English
layout-details = Details

studio-nav-overview = Heute
# As in English
studio-nav-drops = Drops
studio-nav-products = Regal
studio-nav-orders = Bestellungen
studio-nav-shop = Laden
studio-nav-followers = Follower
studio-nav-payouts = Wie du bezahlt wirst
studio-nav-defaults = Versand und Steuern
studio-nav-site = Website und Apps
# As in English
studio-nav-webhooks = Webhooks
