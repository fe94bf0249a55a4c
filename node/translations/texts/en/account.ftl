### One's own account: settings, ways to sign in, alerts, inbox.

## Buttons, links and fields of several pages

account-email = Email
account-save = Save
account-remove = Remove
account-sign-in = Sign in
account-send-link = Send link
account-to-sign-in = Back to sign in
account-to-shop = Continue shopping
account-browse = Browse the shop
account-done = Done
account-check-mail = Check your email
account-mail-sent = If this address has an account, you'll get an email. It can take a minute.
account-link-ended = This link has expired
account-wrong-email = Enter a valid email address.
account-email-ending = This address has no ending, such as .com.
account-email-incomplete = This address is incomplete. Did you mean { $email }?
account-email-typo = Did you mean { $email }? Correct the address, or continue if it is right.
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
settings-new-email-sent = We sent a link to <bdi>{ $email }</bdi>. Open it to confirm your new email address.
settings-change-email = Change email address
settings-new-email = New email address
settings-change-address = Update email address
settings-email-taken = Another account uses this email address.
settings-unconfirmed = Not confirmed
settings-undeliverable = We could not deliver email to this address, so you get no receipts or news. Confirm it, or change it.
settings-confirm = Send confirmation link
settings-name = Name
settings-by-mail = Email notifications
settings-on-devices = Push notifications
settings-opening = A drop opens, or a creator writes to you
settings-reminder = A drop is announced or opens soon
settings-draw = Updates on draws you entered
settings-waitlist-offer = Waitlist offers
settings-receipt = Receipts
settings-shipped = Shipping updates
settings-refunded = Refunds
settings-sold-out = A drop is sold out
settings-alerts = Devices
settings-alerts-script = Push notifications need JavaScript.
settings-alerts-on = Push notifications are on for this device.
settings-alerts-impossible = This browser doesn't support push notifications.
settings-alerts-stop = Turn off push notifications on all devices
settings-account = Your account
settings-data = Download your data

## /settings/sign-in

account-methods = Security
account-unlocked = Turn on two-factor authentication to protect your shop.
account-passkeys = Passkeys
account-passkeys-lead = Sign in with your fingerprint, face or screen lock instead of a password.
account-passkeys-script = Adding a passkey needs JavaScript.
account-passkey = Passkey
account-passkey-name = Passkey name
account-passkey-add = Add a passkey
account-passkey-missing = The passkey could not be created. This device may already have one.
account-step = Two-factor authentication
account-step-app = On. After your password, we ask for a code from your authenticator app.
account-step-passkey = On. After your password, we ask for a passkey.
account-step-either = On. After your password, we ask for a code from your authenticator app or a passkey.
account-step-off = Off. Add an authenticator app or a passkey so that a stolen password is not enough to sign in.
account-step-ask = Turn on two-factor authentication
account-step-stop = Turn off two-factor authentication
account-app-other = Use another authenticator app
account-password = Password
account-password-not-needed = You have another way to sign in, so you can remove your password.
account-password-remove = Remove password
account-password-needed = Your password is your only way to sign in.
account-password-none = Your account has no password.
account-password-choose-one = Set a password

## /settings/sign-in/app

account-app = Use an authenticator app
account-app-lead = You will enter a code from the app each time you sign in with your password.
account-app-scan = Scan this QR code with your app:
account-app-picture = QR code
account-app-open = Open the app on this device
account-app-type = Or enter this setup key: <code data-copy tabindex="0">{ $key }</code>
account-app-code = 6-digit code from the app
account-app-use = Verify and turn on
account-app-wrong-code = This code is incorrect. Check the time on your device and try again.

## /settings/sessions

account-sessions = Sessions
account-sessions-lead = If you don't recognize a device, sign it out.
account-sessions-lead-password = If you don't recognize a device, sign it out and <a href="/forgot">reset your password</a>.
account-sessions-unknown = Unknown device
account-sessions-device = { $browser } on { $system }
account-sessions-own = This device
account-sessions-end = Sign out
account-sessions-end-others = Sign out all other devices

## /settings/keys

account-keys = API keys
account-keys-lead = API keys give apps and other sites limited access to your account. <a href="/docs">API documentation</a>
account-keys-copy = Copy this key now. It will not be shown again.
account-keys-used = Last used { $ago }
account-keys-not-used = Not used yet
account-keys-ends = expires { $date }
account-keys-endless = never expires
account-keys-rate = { $count } requests a minute
account-keys-revoke = Revoke
account-keys-new = Create an API key
account-keys-name = Name
account-keys-rights = Permissions
account-keys-read = View your orders and notifications
account-keys-buy = Place orders for you
account-keys-sell = Manage your products and drops
account-keys-fulfil = View shipping addresses and ship orders
account-keys-customers = Sign in the customers of your own site, and nothing else
account-keys-site = Order and queue for you on this site
account-keys-days = Expires after days (optional)
account-keys-per-minute = Requests per minute (optional)
account-keys-create = Create key
account-keys-no-right = Select at least one permission.
# These begin a sentence that says what is wrong: "The name must have 1 to 60 characters."
account-field-name = The name
account-field-days = The number of days
account-field-per-minute = The number of requests
account-field-passkey = The passkey

## /settings/close

account-close = Close your account
account-close-goes = We permanently delete:
account-close-address = your email address and sign-in methods
account-close-name = your name, email address and sign-in methods
account-close-follows = the list of creators you follow, your inbox and your API keys
account-close-shop = your page, products and followers; nobody can use your handle again
account-close-stays = We keep:
account-close-orders = orders and payments for our records, without your address
account-close-parcels = pending shipments, which will still be delivered
account-close-receipts = your name on the receipts of your buyers
account-close-data = You may want to <a href="/settings/data">download your data</a> first.
account-close-sure = I want to close my account
account-close-button = Close my account
account-close-check = Check this box to confirm.
account-closed = Your account is closed
account-closed-text = Your data will be deleted within a few minutes.

## /code

account-code = Sign in with a code
account-code-lead = We'll email you a 6-digit code. No password needed.
account-code-send = Send code
account-code-have = I already have a code
account-code-password = Use a password or passkey instead
account-code-again = Send a new code
account-code-wrong = This code is incorrect or has expired.

## /second-step

account-second = Two-factor authentication
account-second-lead = Enter the code from your authenticator app, or use a passkey.
account-second-code = Authentication code
account-second-passkey = Use a passkey
account-second-lost = Lost access?
account-second-link = We'll email you a link that turns off two-factor authentication.
account-second-contact = Please contact us.
account-second-again = Start over
account-second-wrong-code = This code is incorrect. Enter the one your app shows now.
account-second-wrong-passkey = This passkey did not work.
account-second-mailed = We've emailed you a link that turns off two-factor authentication. It expires in an hour.
account-second-ended = Start over to get a link.
account-lost = Turn off two-factor authentication?
account-lost-text = You'll be able to sign in with your password alone. Your passkeys will keep working.
account-lost-button = Turn off
account-lost-done = Two-factor authentication is off
account-lost-done-text = You can now sign in with your password.
account-lost-ended = Sign in to request a new one.

## /forgot, /reset

account-forgot = Forgot your password?
account-forgot-lead = We'll email you a link to reset it.
account-forgot-code = <a href="/code">Sign in with a code</a> instead.
account-reset = Choose a new password
account-reset-lead = You will be signed out on all devices.
account-reset-field = New password
account-reset-ended = Request a new one.

## /confirm

confirm-title = Confirm your email address
confirm-lead = <bdi>{ $name }</bdi> created an account with <bdi>{ $email }</bdi> on { $date }. Confirm only if that was you.
confirm-button = Confirm email address
confirm-not-me = That wasn't me
confirm-done = Email address confirmed
confirm-done-text = Thank you. You're all set.
confirm-ended = You can request a new one in your settings.
confirm-disowned = Thank you
confirm-disowned-text = That person can no longer use the account. To use it yourself, choose a password.
confirm-disown-ended = A new password keeps others out of your account.
confirm-choose-password = Choose a password

## /email

account-new-email = Confirm your new email address
account-new-email-text = You'll sign in with this address and get our emails there.
account-new-email-button = Use this address
account-new-email-done = Email address changed
account-new-email-done-text = Thank you. We'll use your new address from now on.
account-new-email-ended = Enter the address again in your settings.
account-old-email = Restore your email address?
account-old-email-text = Your account will use this address again, and all devices will be signed out.
account-old-email-done = Email address restored
account-old-email-done-text = All devices were signed out. Now choose a new password.
account-old-email-ended = An email address can only be restored within a week.

## /leave

account-leave = Unsubscribe from drop emails?
account-leave-text = You'll stop getting emails about drops and messages from all creators. You'll still get emails about your orders. A creator who has already saved your address can still write to it.
account-leave-button = Unsubscribe
account-leave-done = You're unsubscribed. You can change this in your settings.
account-leave-ended = You can choose which emails you get in your settings.
account-leave-creator = Unsubscribe from { $creator }?
account-leave-creator-text = You'll stop getting this creator's news by email. You'll still get emails about your orders, and from other creators. If they have already saved your address, they can still write to it.
account-leave-creator-done = You're unsubscribed from this creator's news.
account-leave-draws = Unsubscribe from emails about draws?
account-leave-draws-text = You'll stop getting updates about the draws you enter. This doesn't affect the email with your offer if you win.
account-leave-all = Unsubscribe from all creators instead

## /invited

account-invited-title = Follow { $creator }?
account-invited = Follow <bdi>{ $creator }</bdi>?
account-invited-lead = We'll email <bdi>{ $email }</bdi> when their drops open. You can unfollow at any time.
account-invited-name = Your name
account-invited-yes = Follow
account-invited-no = No, don't ask me again
account-invited-more = More about <bdi>{ $creator }</bdi>
account-invited-follows = You're now following them
account-invited-follows-text = We'll let you know about new drops. You can sign in with an emailed code.
account-invited-declined = You won't get any more invitations from creators.
account-invited-answered = You've already responded
account-invited-answered-text = Your first response still applies.
account-invited-ended = You can follow creators on their pages.

## /connect

account-connect-title = Buy on { $site }
account-connect = Buy on <bdi>{ $site }</bdi>?
account-connect-lead = <bdi>{ $site }</bdi> will be able to reserve <bdi>{ $creator }</bdi>'s drops for you, and to see and change your cart and your picks in them. You always pay here.
account-connect-allow = Allow
account-connect-end = You can remove its access at any time in your <a href="/settings/keys">settings</a>.
account-connect-wait = One moment
account-connect-ordering = We're reserving your item. You'll pay here next.
account-connect-stuck = Nothing happening? <a href="/drops/{ $drop }">Buy in the shop</a> instead.
account-connect-refused = This site isn't allowed to sell this drop
account-connect-refused-text = You can buy it in the shop.
account-connect-drop = View drop

## /outbox

account-outbox = Demo emails
account-outbox-lead = This demo doesn't send emails. They appear here instead.
account-outbox-to = To <bdi>{ $email }</bdi>, { $ago }
account-outbox-link = Open link
account-outbox-html = View as HTML
account-outbox-empty = Place an order or create an account to get one.

## /inbox

inbox-title = Inbox
inbox-read = Mark all as read
inbox-empty = No notifications yet
inbox-new = New
inbox-drop-scheduled = <b dir="auto">{ $product }</b> is scheduled
inbox-early-access = { $product } (early access)
inbox-drop-live = <b dir="auto">{ $product }</b> is on sale now
inbox-drop-low-stock = Only a few of <b dir="auto">{ $product }</b> are left
inbox-drop-sold-out = <b dir="auto">{ $product }</b> is sold out
inbox-drop-restocked = More of <b dir="auto">{ $product }</b> is available
inbox-drop-paused = <b dir="auto">{ $product }</b> is paused
inbox-drop-edited = <b dir="auto">{ $product }</b> has changed
inbox-drop-delayed = <b dir="auto">{ $product }</b> will ship later than planned
inbox-drop-ended = <b dir="auto">{ $product }</b> has ended
inbox-drop-cancelled = <b dir="auto">{ $product }</b> was cancelled; all orders are refunded
inbox-order-reserved = <b dir="auto">{ $product }</b> is reserved for you
inbox-order-paying = <b dir="auto">{ $product }</b> is waiting for your payment
inbox-order-confirmed = <b dir="auto">{ $product }</b> is paid and confirmed
inbox-order-failed = The payment for <b dir="auto">{ $product }</b> failed
inbox-order-expired = Your reservation of <b dir="auto">{ $product }</b> has expired
inbox-order-cancelled = <b dir="auto">{ $product }</b> was cancelled
inbox-order-refunded = <b dir="auto">{ $product }</b> was refunded
inbox-order-partially-refunded = Part of your order of <b dir="auto">{ $product }</b> was cancelled or refunded
inbox-order-shipped = A parcel for your order of <b dir="auto">{ $product }</b> has shipped
inbox-waitlist-offered = <b dir="auto">{ $product }</b> is available again and held for you
inbox-update = <b dir="auto">{ $product }</b> has an update

## /following

following-title = Following
following-empty = You aren't following anyone yet
following-since = Following since { $time }

## What scripts say

script-news = Something is new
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
embed-reserve = Reserve
embed-draw = See the draw
embed-sold-out = Sold out: join the waitlist
embed-all-in-carts = All in carts: join the waitlist
embed-paused = Paused
embed-ended = Ended

## Labels and hints of the settings

settings-general = General
settings-email = Email address
settings-profile = Name and notifications
settings-cancel = Cancel
settings-name-hint = Other people can see this name.
account-added = Added { $date }
account-passkey-name-hint = For example, the name of this device.
account-sessions-title = Where you are signed in
account-keys-revoke-title = Revoke <bdi>{ $name }</bdi>?
account-keys-revoke-text = Apps that use this key lose access. This can't be undone.
account-keys-revoke-confirm = Revoke key
account-keys-name-hint = For example, the app that will use it.
following-advice = Follow creators to be notified of their drops.
settings-check-fields = Check the marked fields and try again.
