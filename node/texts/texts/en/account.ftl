### One's own account: settings, ways to sign in, alerts, inbox.

## Buttons, links and fields of several pages

account-email = E-mail
account-save = Save
account-remove = Remove
account-sign-in = Sign in
account-send-link = Send the link
account-to-sign-in = Back to sign in
account-to-shop = To the shop
account-browse = Browse the shop
account-done = Done
account-check-mail = Check your mail
account-mail-sent = If there is an account with this address, you will get a mail. It can take a minute.
account-link-ended = This link has expired
account-wrong-email = This does not look like an e-mail address.
account-wrong-name = Enter a name of up to 200 characters.
# { $ago } is a time as "12 min ago", "yesterday" or "17 Nov".
account-last-used = last used { $ago }
account-not-used = not used yet
account-since = Since { $date }

## /settings

settings-title = Settings
settings-saved = Saved.
settings-link-sent = We are sending a link to <bdi>{ $email }</bdi>. It can take a minute.
settings-go-back = Go back
settings-new-email-sent = We have mailed a link to <bdi>{ $email }</bdi>. Open it to use the new address.
settings-change-email = Change it
settings-new-email = New e-mail address
settings-change-address = Change the address
settings-email-taken = Another account has this address.
settings-unconfirmed = We don't know yet whether our mails reach you.
settings-confirm = Confirm your address
settings-name = Name <small>others see it</small>
settings-by-mail = By mail
settings-on-devices = On your devices
settings-opening = A drop opens
settings-reminder = A drop opens tomorrow
settings-draw = News of a draw that you have entered
settings-waitlist-offer = It's your turn on a waiting list
settings-receipt = Receipts
settings-shipped = Your parcel was sent
settings-refunded = Refunds
settings-sold-out = A drop is sold out
settings-alerts = Alerts
settings-alerts-script = They need JavaScript.
settings-alerts-on = They are on for this device.
settings-alerts-impossible = This browser cannot show them.
settings-alerts-stop = No alerts on any device
settings-account = Your account
settings-data = Download your data

## /settings/sign-in

account-methods = How you sign in
account-unlocked = Your shop is worth a second lock. You can add one below.
account-passkeys = Passkeys
account-passkeys-lead = Sign in with your finger, face or PIN. There is nothing to remember, and nothing that others could guess.
account-passkeys-script = To add one, allow JavaScript.
account-passkey = Passkey
account-passkey-name = Name <small>of the device, for example</small>
account-passkey-add = Add a passkey
account-passkey-missing = Your browser gave us no passkey. Does this device have one already?
account-step = Second step
account-step-app = After your password, we ask for a code of your app.
account-step-passkey = After your password, we ask for a passkey.
account-step-either = After your password, we ask for a code of your app or a passkey.
account-step-off = After your password, we can ask for a code of an app or a passkey. Then a stolen password is not enough.
account-step-ask = Ask for a second step
account-step-stop = Don't ask for a second step
account-app-other = Use another authenticator app
account-password = Password
account-password-not-needed = You can sign in without it, and what does not exist cannot be stolen.
account-password-remove = Remove the password
account-password-needed = You need it, as long as there is no other way to sign in.
account-password-none = You have none.
account-password-choose-one = Choose one

## /settings/sign-in/app

account-app = Use an authenticator app
account-app-lead = It shows a new code every half minute. From now on, we ask for it after your password.
account-app-scan = Scan this with the app:
account-app-picture = QR code
account-app-open = Open the app on this device
account-app-type = Or type this key into it: <code data-copy tabindex="0">{ $key }</code>
account-app-code = Code <small>the six digits that the app shows</small>
account-app-use = Use this app
account-app-wrong-code = This code is wrong. Is the clock of the device right?

## /settings/sessions

account-sessions = Where you are signed in
account-sessions-lead = Is there a device that you don't know? End its session.
account-sessions-lead-password = Is there a device that you don't know? End its session, then <a href="/forgot">choose a new password</a>.
account-sessions-unknown = Unknown device
account-sessions-device = { $browser } on { $system }
account-sessions-own = This device
account-sessions-end = End
account-sessions-end-others = End all others

## /settings/keys

account-keys = Keys for programs
account-keys-lead = With a key, a program or another site can do some things for you, and nothing else. <a href="/docs">What programs can do</a>
account-keys-copy = Copy this key now. It will not be shown again.
account-keys-used = Last used { $ago }
account-keys-not-used = Not used yet
account-keys-ends = ends on { $date }
account-keys-endless = has no end
account-keys-rate = { $count } requests a minute
account-keys-revoke = Revoke
account-keys-new = New key
account-keys-name = Name <small>what uses it</small>
account-keys-rights = What it may do
account-keys-read = See your orders and news
account-keys-buy = Buy for you
account-keys-sell = Manage your products and drops
account-keys-fulfil = See addresses and send parcels
account-keys-site = Place orders for you on this site
account-keys-days = Days until it ends <small>empty for no end</small>
account-keys-per-minute = Requests a minute <small>empty for as many as you have</small>
account-keys-create = Create the key
account-keys-no-right = Choose what it may do.
# These begin a sentence that says what is wrong: "The name must have 1 to 60 characters."
account-field-name = The name
account-field-days = The number of days
account-field-per-minute = The number of requests
account-field-passkey = The passkey

## /settings/close

account-close = Close your account
account-close-goes = This goes, for good:
account-close-address = your e-mail address, and all ways to sign in
account-close-name = your name and e-mail address, and all ways to sign in
account-close-follows = whom you follow, your inbox and your keys
account-close-shop = your page, your products and your followers
account-close-stays = This stays:
account-close-orders = orders and payments, for the books, without your address
account-close-parcels = parcels that you wait for: they still arrive
account-close-receipts = your name on the receipts of your buyers
account-close-data = You may want to <a href="/settings/data">download your data</a> first.
account-close-sure = I want to close my account
account-close-button = Close my account
account-close-check = Check the box if you are sure.
account-closed = Your account is closed
account-closed-text = We are deleting your data, which takes a few minutes. Thank you for having been here.

## /code

account-code = Sign in with a code
account-code-lead = We'll mail you a code. It works for ten minutes.
account-code-send = Send the code
account-code-have = I have a code
account-code-again = Send another code
account-code-field = Code <small>the six digits in the mail</small>
account-code-wrong = This code is wrong, or it has expired.

## /second-step

account-second = One more step
account-second-lead = Enter the code that your authenticator app shows, or use a passkey.
account-second-code = Code <small>six digits</small>
account-second-passkey = Use a passkey
account-second-lost = Lost it?
account-second-link = We'll mail you a link that switches the second step off.
account-second-contact = Please contact us.
account-second-again = Start again
account-second-wrong-code = This code is wrong. Enter the one that the app shows now.
account-second-wrong-passkey = This passkey did not work.
account-second-mailed = We have mailed you a link that switches the second step off. It works for an hour.
account-second-ended = Start again to get a link.
account-lost = Lost your second step?
account-lost-text = Press the button, and you can sign in with your password alone. Your passkeys stay.
account-lost-button = Switch it off
account-lost-done = Switched off
account-lost-done-text = Your password is enough now.
account-lost-ended = Sign in and ask for a new one.

## /forgot, /reset

account-forgot = Forgot your password?
account-forgot-lead = We'll mail you a link to choose a new one.
account-forgot-code = <a href="/code">Sign in with a code</a> instead.
account-reset = Choose a new password
account-reset-lead = You will be signed out on all devices.
account-reset-field = New password
account-reset-ended = Ask for a new one.

## /confirm

confirm-title = Is this your account?
confirm-lead = <bdi>{ $name }</bdi> opened it on { $date } with the address <bdi>{ $email }</bdi>.
confirm-button = Confirm this address
confirm-not-me = That wasn't me
confirm-done = Confirmed
confirm-done-text = Thank you. Your address is confirmed.
confirm-ended = Ask for a new one in your settings.
confirm-disowned = Thank you
confirm-disowned-text = That person can't use the account any more. If you want it, choose a password.
confirm-disown-ended = A new password keeps others out of your account.
confirm-choose-password = Choose a password

## /email

account-new-email = Your new address?
account-new-email-text = Press the button, and you sign in with it and get our mails there.
account-new-email-button = Use this address
account-new-email-done = Changed
account-new-email-done-text = Thank you. We know your new address now.
account-new-email-ended = Enter the address again in your settings.
account-old-email = Get your address back?
account-old-email-text = Press the button, and your account has this address again. All devices are signed out.
account-old-email-done = Your account is safe
account-old-email-done-text = All devices were signed out. Now choose a new password.
account-old-email-ended = An address can be brought back for a week.

## /leave

account-leave = No more news?
account-leave-text = You won't hear of drops by mail any more. Mails about your orders still come.
account-leave-button = No more news by mail
account-leave-done = No more news by mail. You can change this in your settings.
account-leave-ended = Choose in your settings which mails you get.

## /invited

account-invited-title = Follow { $creator }?
account-invited = Follow <bdi>{ $creator }</bdi>?
account-invited-lead = We'll let you know at <bdi>{ $email }</bdi> when their drops open. You can stop at any time.
account-invited-name = Your name
account-invited-yes = Follow
account-invited-no = No, and never ask me again
account-invited-more = More about <bdi>{ $creator }</bdi>
account-invited-follows = You follow them now
account-invited-follows-text = We'll let you know about new drops. To sign in, ask for a code by mail.
account-invited-declined = No creator can ask you again.
account-invited-answered = You have answered already
account-invited-answered-text = Your first answer counts.
account-invited-ended = You can follow creators on their pages.

## /connect

account-connect-title = Buy on { $site }
account-connect = Buy on <bdi>{ $site }</bdi>?
account-connect-lead = <bdi>{ $site }</bdi> may place orders of <bdi>{ $creator }</bdi>'s drops for you. You pay here.
account-connect-allow = Allow
account-connect-end = You can end this at any time in your <a href="/settings/keys">settings</a>.
account-connect-wait = One moment
account-connect-ordering = Your order is being placed. Then you can pay here.
account-connect-stuck = Does nothing happen? <a href="/drops/{ $drop }">Buy in the shop</a> instead.
account-connect-refused = This site may not sell this drop
account-connect-refused-text = You can buy it in the shop.
account-connect-drop = See the drop

## /outbox

account-outbox = Mails of this demo
account-outbox-lead = They are not sent. New ones appear here by themselves.
account-outbox-to = To <bdi>{ $email }</bdi>, { $ago }
account-outbox-link = Open its link
account-outbox-empty = There are none yet. Create an account, for example.

## /inbox

inbox-title = Inbox
inbox-read = Mark all as read
inbox-empty = No notifications yet. Follow creators to hear about their drops.
inbox-new = new
inbox-older = Older
inbox-drop-scheduled = <b dir="auto">{ $product }</b> is scheduled
inbox-early-access = { $product } (early access)
inbox-drop-live = <b dir="auto">{ $product }</b> is live
inbox-drop-low-stock = <b dir="auto">{ $product }</b> is almost sold out
inbox-drop-sold-out = <b dir="auto">{ $product }</b> is sold out
inbox-drop-restocked = <b dir="auto">{ $product }</b> is back in stock
inbox-drop-paused = <b dir="auto">{ $product }</b> is paused
inbox-drop-edited = <b dir="auto">{ $product }</b> has changed
inbox-drop-delayed = <b dir="auto">{ $product }</b> is sent later than promised
inbox-drop-ended = <b dir="auto">{ $product }</b> has ended
inbox-drop-cancelled = <b dir="auto">{ $product }</b> was cancelled; all orders are refunded
inbox-order-reserved = <b dir="auto">{ $product }</b> is held for you
inbox-order-paying = <b dir="auto">{ $product }</b> is waiting for your payment
inbox-order-confirmed = <b dir="auto">{ $product }</b> is paid and confirmed
inbox-order-failed = <b dir="auto">{ $product }</b> was not paid: your card was declined
inbox-order-expired = <b dir="auto">{ $product }</b> has expired: the payment time ran out
inbox-order-cancelled = <b dir="auto">{ $product }</b> was cancelled
inbox-order-refunded = <b dir="auto">{ $product }</b> was refunded
inbox-order-partially-refunded = <b dir="auto">{ $product }</b> was refunded in part
inbox-order-shipped = <b dir="auto">{ $product }</b> was sent
inbox-waitlist-offered = <b dir="auto">{ $product }</b> is available again and held for you
inbox-update = <b dir="auto">{ $product }</b> has an update

## /following

following-title = Following
following-empty = You don't follow anyone yet. Follow creators to hear about their drops.
# { $time } is as "12 min ago" in English, and as "5 March 2027" in other languages.
following-since = since { $time }
following-button = Following
following-stop = Stop following { $name }
following-more = More

## What scripts say

script-news = Something is new
script-no-card-field = The card field did not load. Check your connection or your ad blocker, then reload this page.
script-save-as-csv = Save the table as CSV UTF-8 first, then choose that file.
script-picture-sending = Sending…
script-picture-first = Make first
script-picture-remove = Remove
script-picture-not-sent = The picture could not be sent. Choose it again.
script-pictures-sending = Your pictures are being sent.

## The button on a creator's own site: /embed.js

embed-opens-in = Opens in { $time }
embed-opens = Opens { $time }
embed-left = { $count } left
embed-size = Size
embed-reserve = Reserve
embed-draw = See the draw
embed-sold-out = Sold out: join the waiting list
embed-paused = Paused
embed-ended = Ended
embed-pay = Go to checkout
