### Texts of all parts, and the words of the shop.
###
### We say "you", in short sentences and everyday words. Each thing has one name, which is the same on all pages and in all
### mails:
###
###   drop                    a timed sale of one product
###   creator                 a person who sells here
###   reserve, reserved       of units that are set aside until they are paid
###   waitlist                buyers who are offered returned units, in order; "It's your turn"
###   draw, enter, entry      all who enter in time have the same chance
###   early access            a drop that some can buy before others
###   sold out, on sale       of a drop
###   stock, sales record     units of a drop, and the public list of what became of them
###   unit, variant, size     of what is sold
###   order, receipt, refund
###   shipment, shipping, carrier, tracking number
###   follow, follower
###   inbox, push notification
###   email, email address
###   sign in, sign up, sign out
###   passkey, authenticator app, two-factor authentication
###   studio                  the pages for creators

language = Language

time-short = { $weekday } { $day } { $month }, { $time }
time-long = { $weekday }, { $day } { $month }, { $time }
time-day-short = { $day } { $month }
time-day = { $day } { $month }
time-date = { $day } { $month } { $year }
today-at = today, { $time }
tomorrow-at = tomorrow, { $time }

# Between parts that may have commas of their own.
list-separator = { "; " }

ago-now = just now
ago-seconds = { $count } s ago
ago-minutes = { $count } min ago
ago-hours = { $count } h ago
ago-yesterday = yesterday
days =
    { $count ->
        [one] { $count } day
       *[other] { $count } days
    }
ordinal =
    { NUMBER($number, type: "ordinal") ->
        [one] { $number }st
        [two] { $number }nd
        [few] { $number }rd
       *[other] { $number }th
    }

weekday-1 = Monday
weekday-2 = Tuesday
weekday-3 = Wednesday
weekday-4 = Thursday
weekday-5 = Friday
weekday-6 = Saturday
weekday-7 = Sunday

weekday-short-1 = Mon
weekday-short-2 = Tue
weekday-short-3 = Wed
weekday-short-4 = Thu
weekday-short-5 = Fri
weekday-short-6 = Sat
weekday-short-7 = Sun

month-1 = January
month-2 = February
month-3 = March
month-4 = April
month-5 = May
month-6 = June
month-7 = July
month-8 = August
month-9 = September
month-10 = October
month-11 = November
month-12 = December

month-short-1 = Jan
month-short-2 = Feb
month-short-3 = Mar
month-short-4 = Apr
month-short-5 = May
month-short-6 = Jun
month-short-7 = Jul
month-short-8 = Aug
month-short-9 = Sep
month-short-10 = Oct
month-short-11 = Nov
month-short-12 = Dec

list-next-page = Next page
layout-details = Details

studio-nav-overview = Today
studio-nav-drops = Drops
studio-nav-products = Shelf
studio-nav-orders = Orders
studio-nav-shop = Shop
studio-nav-followers = Followers
studio-nav-payouts = How you are paid
studio-nav-defaults = Shipping and tax
studio-nav-site = Website and apps
studio-nav-webhooks = Webhooks
