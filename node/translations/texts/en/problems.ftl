### Why a request was refused. The title of each code, and details.

problem-bad_request = The request is malformed
problem-idempotency_key_required = An Idempotency-Key is required
problem-bad_signature = The signature is invalid
problem-unauthenticated = Please sign in
problem-bad_credentials = Wrong e-mail address or password
problem-second_factor_required = Two-factor authentication is required
problem-forbidden = Not allowed
problem-account_disabled = The account is disabled
problem-sign_in_again = Please sign in again
problem-missing_right = The API key may not do this
problem-not_found = Not found
problem-method_not_allowed = Method not allowed
problem-request_timeout = The request took too long to arrive
problem-email_taken = The email address is taken
problem-own_sign_in_required = The account has its own sign-in
problem-account_changed = The account was changed at the same time
problem-too_many_keys = Too many keys
problem-sold_out = Sold out
problem-limit_reached = Limit per customer reached
problem-units_available = Units are available
problem-already_waiting = Already on the waitlist
problem-waitlist_closed = The waitlist is closed
problem-line_full = The waitlist is full
problem-drop_paused = The drop is paused
problem-drop_ended = The drop has ended
problem-wrong_status = Not possible in this status
problem-amount_changed = The total has changed
problem-terms_not_accepted = Terms not accepted
problem-own_checkout = The seller takes the payment
problem-already_paid = The order is already paid
problem-payment_under_way = Another payment is under way
problem-outside_payments_not_allowed = Payments outside the shop are not allowed
problem-address_required = A shipping address is needed
problem-email_not_verified = The email address is not confirmed
problem-draw_only = The units are allocated by a draw
problem-draw_closed = Entries have closed
problem-access_needed = The drop is not open to all
problem-hold_ended = The hold has ended
problem-too_many_endpoints = Too many webhook endpoints
problem-too_many_followed = Following too many creators
problem-too_many_refunds = Too many refunds
problem-quota_reached = The storage quota is used up
problem-pictures_full = The picture quota is used up
problem-product_retired = The product was retired
problem-sku_taken = The SKU is in use
problem-changed_since = Changed in the meantime
problem-body_too_large = The body is too large
problem-uri_too_long = The URL is too long
problem-unsupported_media_type = The body must be JSON
problem-invalid_request = Some fields are invalid
problem-weak_password = The password is too easy to guess
problem-idempotency_key_reused = The Idempotency-Key was used for another request
problem-drop_not_open = The drop is not open yet
problem-if_match_required = An If-Match header is required
problem-too_many_requests = Too many requests
problem-rate_limited = Rate limit exceeded
problem-header_too_large = The headers are too large
problem-internal = Internal error
problem-no_quorum = No quorum
problem-outcome_unknown = The outcome is unknown
problem-overloaded = The node is overloaded
problem-disk_full = The disks are full
problem-gateway_unavailable = The payment gateway does not respond
problem-storage_unavailable = Pictures cannot be stored or read right now
problem-search_rebuilding = The search index is being built
problem-cursor_expired = The list has changed too much
problem-stopping = The node is stopping
problem-behind = The node is behind

## What people type, as proto/src/input reads it. These follow the name of a field, or a colon.

input-other = { $why }
input-colour = use a colour code such as #2c5446 or rgb(44, 84, 70)
input-twice = `{ $entry }` is there twice
input-unreadable = `{ $text }` has an unreadable character
input-no-number = there is no number
input-no-count = `{ $text }` is not a whole number
input-count-ambiguous = `{ $text }` may be { $joined } or { $whole }; write it without a point or comma
input-too-large = `{ $text }` is too large
input-no-amount = there is no amount
input-not-an-amount = `{ $text }` is not an amount
input-amount-malformed = `{ $text }` is not an amount; write it like { $example }
input-amount-ambiguous = `{ $text }` may be { $joined } or { $whole }.{ $last }; write { $joined }, or { $digits } digits after the point
input-amount-whole = `{ $text }` is not an amount: { $currency } has no digits after the point
input-amount-digits = `{ $text }` is not an amount: { $currency } has at most { $digits } digits after the point
input-other-currency = `{ $text }` is not in { $currency }
input-percent = `{ $text }` is not a percentage from 0 to 100; write it like 19 or 8.875
input-size = `{ $part }` is not a size followed by a quantity; write it like M 60
input-size-ambiguous = `{ $part }` may be { $joined } of { $shorter } or { $stock } of { $name }; write { $shorter }={ $joined } or { $name }={ $stock }
input-size-several = `{ $part }` may be several sizes; put commas between them, or = before the number if it is one
input-size-empty = there is nothing to sell of `{ $name }`; leave it out, or say how many there are
input-no-email = there is no email address
input-email = `{ $text }` is not an email address
input-email-at = `{ $text }` is not an email address: it has no @
input-email-domain = `{ $text }` is not an email address: the part after the @ is not a domain
input-email-long = it is too long for an email address
input-image-https = must begin with https://, otherwise browsers do not show it
input-image-spaces = must not contain spaces; write a space in a file name as %20
input-image-password = must not contain a user name or password, otherwise browsers do not show it
input-image-url = must be the complete URL of an image, such as https://example.com/lamp.jpg
input-link-https = must begin with https://
input-link-spaces = must not contain spaces; write a space in a URL as %20
input-link-password = must be a page on the web, without a user name or password
input-link-url = must be the complete URL of a page, such as https://example.com/ada
input-no-time = there is no date and time
input-time = `{ $text }` is not a day and a time; write it like 2027-06-15 18:00
input-time-day = `{ $text }` is a day without a time; write it like 2027-06-15 18:00
input-time-zone = `{ $text }` has no time zone; add Z, an offset such as +02:00, or a zone such as [Europe/Berlin]
input-zone = no time zone is called `{ $zone }`
input-time-far = `{ $text }` is too far away
input-time-skipped = there is no { $time } on { $day } in { $zone }: clocks are put forward then
input-time-twice = { $time } comes twice on { $day } in { $zone }, since clocks are put back then; choose another time
input-day = `{ $text }` is not a day; write it like 2027-03-14
input-postage = `{ $entry }` is not a country followed by its shipping rate; write it like DE 4.90
input-country = `{ $place }` is not a country or a state; write it like DE, US-CA, EU or other

## Lists that are uploaded.

input-line = line { $number }
input-entry = entry { $number }
input-file-archive = it is no .xlsx workbook, or a damaged one; open it, and save it as .xlsx or CSV UTF-8
input-file-unpacked = it is too large a workbook (at most { $size } MiB unpacked); copy the list into a new one
input-file-password = it is protected by a password; save a copy without one
input-file-packed = it is packed by gzip, not text; open it, and save the list as CSV UTF-8
input-file-pdf = it is a PDF, not text; open it, and save the list as CSV UTF-8
input-file-encoding = line { $line } is not in the encoding { $encoding }; use the workbook (.xlsx) itself, save it as CSV UTF-8, or choose its encoding (`charset`, `--encoding`), such as windows-1252
input-file-empty = there is nothing in it
input-file-first-line = its first line is not JSON, but others are; remove that line
input-file-long = it has more than { $most } rows; send it in parts
input-json = it is not valid JSON: { $error }
input-json-entry = it is neither an object nor a string
input-row-columns = `{ $text }` is beyond the last column; a value that contains the separator needs quotation marks
input-row-quotes = a quotation mark is missing, so the next lines were read as part of this one
input-parcels-column = there is no column `{ $name }`; the first row must have the names
input-parcels-carrier = there is no carrier
input-parcels-order = there is no order id
input-parcels-rounded = the spreadsheet has rounded the tracking number to `{ $rounded }`; format the column as text, and enter the number again

## Details: what follows the title.

detail-invalid-field = Invalid field `{ $field }`: { $why }.
detail-invalid-body = Invalid request body: { $why }.
detail-invalid-fields = { $first } `errors` lists all { $total } mistakes.
detail-bytes = At most { NUMBER($most, useGrouping: "false") } bytes.
detail-not-found = There is no such { $what }.
detail-no-endpoint = There is no such webhook endpoint.
detail-no-endpoint-or-delivery = There is no such webhook endpoint or delivery.
detail-no-waitlist-entry = There is no such waitlist entry.
detail-no-draw-entry = You have not entered this drop.
detail-not-following = There is no such followed creator.
detail-no-refusal = There is no such refused purchase.
detail-no-request = There is no such processed request with this key.
detail-nothing-here = There is nothing at this path.
detail-logged = The error was logged with the request id.
detail-no-quorum = This node reaches no majority of the nodes. This request changed nothing.
detail-disk-hangs = The disk of this node does not respond in time. This request changed nothing.
detail-disk-full = The disks of too many nodes are full. This request changed nothing.
detail-outcome-unknown = The change may have been made. Check before you repeat the request, or repeat it with the same Idempotency-Key if it takes one.
detail-unfinished = The change was made in whole or in part, but this node could not finish the request. Read the current state before you repeat it.
detail-overloaded = The shop is too busy or too slow right now. This request changed nothing.
detail-sign-in-line = Too many people are signing in. This request changed nothing.
detail-key-reused = The key was used with another body.

## Accounts and signing in.

detail-email-taken = Another account has this email address.
detail-account-gone = The account no longer exists.
detail-session-ended = The session has ended. Sign in again.
detail-account-disabled = The account was disabled by an operator.
detail-account-changed = The account was changed at the same time.
detail-no-key-or-link = There is no such key, or the link has expired.
detail-email-changed-recently = The email address was changed less than a week ago. It can be changed again from { $day } on.
detail-keys-full = An account has at most { $most } keys. Revoke one.
detail-passkeys-full = An account has at most { $most } passkeys. Remove one.
detail-second-factor = The account needs a code from its authenticator app, or a passkey.
detail-proof-used = This was used before. Try again.
detail-bad-credentials = The email address or the password is wrong.
detail-bad-mailed-code = The code is wrong or has expired. Request a new one.
detail-bad-second-step = This is wrong, or was used before. An app shows a new code every 30 seconds.
detail-bad-passkey = This passkey does not belong to an account here, or the sign-in has expired. Try again.
detail-step-ended = This step has expired. Sign in again.
detail-sign-in-again = Sign in again first: this needs a sign-in within the last hour.
detail-vouched-session = You were signed in by another site. For this, sign in here first, with a code, a password or a passkey.
detail-own-sign-in = This account sells, operates the shop, or uses two-factor authentication. Its owner signs in at the shop.
detail-sign-in-link-ended = This sign-in link was used already, has expired or is incomplete. Sign in again where you got it.
detail-email-follows-site = Change your email address on the site that signs you in. This account follows it.
detail-add-factor-first = Add a passkey or an authenticator app first.
detail-password-first = Sign in with your password first. Email alone cannot turn off two-factor authentication.
detail-password-mailed = The password was reset by email on { $set }. This works from { $until } on.
detail-no-way-in = You could not sign in any more. Add a passkey or confirm your email address first.
detail-too-many-passwords = Too many wrong passwords. Please wait before you try again.
detail-too-many-codes = { $seconds ->
        [one] Too many wrong codes. Try again in { $seconds } second.
       *[other] Too many wrong codes. Try again in { $seconds } seconds.
    }
detail-too-many-mails = Too many emails were requested. Please wait before you try again.
detail-rate-limited =
    { $who ->
        [key] This API key has sent too many requests. Please wait before you try again.
        [address] This IP address has sent too many requests. Please wait before you try again.
       *[account] This account has sent too many requests. Please wait before you try again.
    }
detail-link-ended = This link has expired. Request a new one.
detail-invitation-ended = This invitation was already accepted or declined, or has expired.
detail-end-drops-first = End or cancel your drops first.
detail-finish-pickups-first = Some orders are still to be picked up. Hand them over or refund them first.
detail-send-parcels-first = Ship the orders of { $name } first.
detail-no-https = This node has no automatic HTTPS: https.listen is not set.
detail-no-mail = This shop sends no email. Contact its operators.
detail-request-id = If you contact us, please include this request id: { $id }
detail-no-passkeys-here = Passkeys need a domain name, and this shop is at an IP address.
detail-upgrade-first = This works once every node of the cluster has been upgraded.
detail-creators-only = Only creators can do this.
detail-operators-only = Only operators can do this.

## Tokens and API keys.

detail-no-token = The Authorization header is missing.
detail-no-bearer = The Authorization header must be `Bearer` and a token.
detail-bad-token = The token is invalid.
detail-token-expired = The token has expired. Refresh it.
detail-bad-refresh-token = The refresh token is invalid.
detail-refresh-token-used = The refresh token was used before, so its session was closed. Sign in again.
detail-bad-key = The API key is invalid, was revoked or has expired.
detail-no-keys-here = No key can do this. Sign in.
detail-key-of-site = This key acts only in the drops of one creator, and only up to the checkout.
detail-key-lacks = This key lacks the scope `{ $right }`.
detail-key-of-helper = A helper's link only ships orders and hands them over.
detail-endpoint-owners = Only creators, and operators who have signed in with their account, have webhook endpoints.

## Products, pictures and drops.

detail-product-retired = The product was retired.
detail-sku-taken = The SKU { $sku } already belongs to “{ $name }” ({ $id }). Change or remove it there first.
detail-product-unknown = The product may have been created. List the products to find out.
detail-product-etag = Send the ETag of the product in If-Match.
detail-changed-since = The current ETag is "{ $version }".
detail-other-etag = If-Match has no ETag of this resource.
detail-picture-stored = The picture was stored already, or is being removed.
detail-quota-reached = Your products, drops and discount codes take { $used } of { $quota } MiB, and there is no room for this. Delete products that were in no drop.
detail-raise-quota = You get more room once the shop's operator approves you as a seller. If the shop needs no approval, it is enough to confirm your email address.
detail-pictures-full = Your pictures take { $used } of { $quota } MiB. Unused pictures are removed after a day.
detail-picture-large = A picture may have at most { $most } MiB.
detail-nothing-uploaded = Nothing was uploaded there.
detail-no-bucket = Send the file to `POST /v1/pictures`.
detail-pictures-busy = Too many pictures are being converted. Try again in a moment.
detail-drop-status = The drop is { $status }.
detail-drop-before-start = Its start, its variants, whether it ships and who may buy can only change before it starts. Afterwards shipping rates, tax and seller can be corrected.
detail-drop-unknown = The drop may have been created. List the drops to find out.
detail-withdraw-most = At most { NUMBER($available, useGrouping: "false") } can be taken off sale.
detail-drop-no-parcels = The drop needs no shipping.
detail-drop-opens = The drop opens at { $at }.
detail-drop-paused = The drop is paused.
detail-drop-ended = The drop has ended.
detail-ledger-later = The ledger is published when the drop is over.
detail-no-ledger = This drop has no ledger: it was created before the shop kept ledgers.

## Orders, the waitlist and draws.

detail-limit = The limit is { NUMBER($limit, useGrouping: "false") } per customer.
detail-sold-out = There are not enough units left.
detail-order-unknown = The order may have been placed. Look it up by its idempotency key.
detail-already-waiting = You are on the waitlist for fewer units, or this drop lets you wait for only one item at a time.
problem-entrants_first = Entrants choose first
detail-entrants-first = Those who joined before the opening choose first. You can queue now, or buy what is left in { $minutes ->
        [one] a minute
       *[other] { $minutes } minutes
    }.
problem-picks_changed = Your picks have changed
detail-picks-changed = Your picks were changed in the meantime, perhaps on another device. They are unchanged by this request.
field-picks = must be 1 to { $most } different items
field-pick-repeated = is already in the list; give it a quantity instead
field-pick-withdrawn = is no longer offered
field-picks-version = must be the picks_version of a response, or "0"
field-not-with-picks = cannot be given together with picks
field-only-with-picks = can only be given together with picks
field-up-to-needs-cart = must be 1, because this drop has no cart
detail-units-available = Units are available. Place an order instead.
detail-waitlist-closed = This item's waitlist is closed. If it becomes available, it goes to whoever orders first.
detail-line-full = The waitlist of a variant has at most { NUMBER($most, useGrouping: "false") } entries.
detail-time-not-set-back = The time is confirmed, but has not been set back yet. Send the request again.
detail-line-unknown = You may be on the waitlist. Read your position to find out.
detail-no-draw-here = This drop has no waiting room and no draw.
detail-draw-closed = Entries closed at { $at }.
detail-draw-full = A draw has at most { $most } entrants.
detail-entry-unknown = You may have entered. Read your entry to find out.
detail-draw-open = The list of entrants is not fixed yet.
detail-no-beacon-needed = No draw waits for the beacon here.
detail-draw-only = Units are drawn. Enter with `PUT /v1/drops/{"{"}id{"}"}/entry`.
detail-access-needed = This drop is for people with its code, or who have followed its creator since a date.
detail-email-not-verified = Confirm your email address first: `POST /v1/me/email/verify` sends a link.

## Payments, refunds and parcels.

detail-order-status = The order is { $status }.
detail-no-receipt = { detail-order-status } Only what was paid has a receipt.
detail-hold-ended = The units are no longer held.
detail-own-checkout = This drop is paid in the seller's own checkout. Nothing was charged here.
detail-already-paid = The order has another payment, so this one was not recorded.
detail-payment-under-way = The buyer has begun to pay in the shop, and may still be charged there. This payment was not recorded.
detail-paid-too-late = The hold has ended, and the order can no longer get its units or its delivery. The payment was not recorded, so refund it.
detail-outside-amount-changed = The order costs a different amount than was paid, so the payment was not recorded.
detail-outside-payments-not-allowed = The shop's operator has not allowed this account to take payments outside the shop.
detail-disputed = The buyer has disputed the charge, so the bank decides about the money. The order cannot be refunded.
detail-amount-changed = The order costs a different amount than expected. Nothing was charged.
detail-terms-not-accepted = The seller's terms have changed, or need a tick. Nothing was charged.
detail-address-required = The order needs an address before it can be paid.
detail-refunds-full = An order has at most { $most } refunds.
detail-wrong-gateway = This server lacks the shop's payment settings, so it has not started a payment. Try again in a moment.
field-time-differs = This node's time is { $now }. If that is wrong, correct the nodes' clocks, wait until the cluster has followed them, and try again.
detail-payment-unread = The payment could not be read. Send the event again.
detail-event-rejected = The event was rejected: { $why }.
detail-no-stripe-key = This node has no key for Stripe.
problem-lost_sales = Units could sell twice
detail-lost-sales = Orders were paid after the backup and are missing here ({ $items }). Lower the stock of these items by { $units } in total, or have the payments refunded at Stripe. Then resume.
detail-lost-sales-unknown = We couldn't ask Stripe what was sold after the backup. Try again, or ask the shop's operator.
detail-charges-unread = The charges could not be read from Stripe. The node's log has the reason.
detail-no-stripe = There is no such webhook: Stripe is not the gateway of this shop.
detail-order-no-parcel = The order needs no shipping.
detail-order-sent = The order was already shipped.
detail-address-key = The key that encrypted the address has just expired. Send the address again.
detail-address-later = The creator can read the address once the order is paid.
detail-parcel-refused =
    { $why ->
        [order] there is no such order
        [status] the order is not paid, or was refunded
        [outdated] its address, note, items or shipment changed after this row was written; check the parcel, then download the list again or ship it from the order
        [needless] the order needs no shipping
       *[full] the order has { $most } shipments already
    }
detail-nothing-recorded = Nothing was recorded: { detail-parcel-refused }.

## Webhooks, following and mail.

detail-endpoint-unknown = The endpoint may have been created. List the endpoints to find out.
detail-endpoints-full = A creator has at most { $most } endpoints.
detail-endpoint-disabled = The endpoint is disabled. Enable it first.
detail-following-full = An account follows at most { NUMBER($most, useGrouping: "false") } creators.
detail-mail-state = The email was already sent or is being sent, or the invitation already has the opposite response.
detail-streams-full =
    { $who ->
        [address] Too many open streams for this IP address.
       *[account] Too many open streams for this account.
    }
detail-stream-stopping = Use another node to follow the events.
detail-stream-behind = This node has missed events. Use another node to follow them.
detail-stream-no-room = The node has reached its maximum number of streams.

## Requests.

detail-send-json = Send Content-Type: application/json.
detail-needs-json = The request needs a JSON body.
detail-not-json = Not JSON: { $why }.
detail-bad-parameter = Invalid query parameter: { $why }.
detail-bad-url = The URL is malformed.
detail-path-part = A part of the path is invalid.
detail-path-not-utf8 = The path is not valid UTF-8.
detail-host = HTTP/1.1 requires exactly one valid Host header.
detail-allow = The Allow header lists the supported methods.
detail-body-incomplete = The body is incomplete.
detail-body-late = The body was not received in time.
detail-form-large = At most { $size } can be sent at once.
detail-key-needed = This request needs an Idempotency-Key header.
detail-key-malformed = An Idempotency-Key must be 1 to 255 visible ASCII characters.
detail-other-list = The cursor is not valid for this list.
detail-other-search = The cursor belongs to another search.
detail-cursor-expired = Too many entries have changed their places since the first page. Begin again at the first page, without a cursor.
detail-event-id = Last-Event-ID must be the id of an event: `<index>-<ordinal>`.
detail-no-event-yet = There is no event { $id } yet: the log ends at { $end }.
detail-min-index = Livedrop-Min-Index must be a log index.
detail-no-index-yet = Livedrop-Min-Index is { $index }, but the log ends at { $end }.
detail-behind = This node has applied index { $applied }, but not { $index } yet.
detail-search-behind = The search index includes index { $applied }, but not { $index } yet.
detail-search-disabled = Search is disabled on this node.
detail-search-building = The search index is being built.
detail-search-busy = Too many searches are waiting.
detail-search-failed = The error was logged.

## Fields: what follows the name of one.

field-range = must be { NUMBER($least, useGrouping: "false") } to { NUMBER($most, useGrouping: "false") }
field-most = must be at most { NUMBER($most, useGrouping: "false") }
field-list = must be at most { NUMBER($most, useGrouping: "false") }
field-length = must be { NUMBER($least, useGrouping: "false") } to { NUMBER($most, useGrouping: "false") } characters
field-bytes = must have at most { NUMBER($most, useGrouping: "false") } bytes
field-control = must have no control characters
field-blank = must have a visible character
field-out-of-range = a field is out of range
field-is-out-of-range = is out of range
field-sku-dots = cannot be . or .., which are not allowed in a URL
field-sku-default = cannot be “default”, which stands for an item without a name
field-place-and-sku = cannot be combined with sku
field-unique = must be unique
field-one-of = must be one of { $names }
field-each-one-of = must each be one of { $names }
field-missing = missing field `{ $name }`
field-unread = { $why }
field-json-object = must be an object
field-json-money = must be an object such as { $example }, with the amount in minor units
field-json-array = must be an array
field-json-string = must be a string
field-json-boolean = must be true or false
field-json-number = must be a number
field-json-integer = must be a whole number from { $least } to { $most }
field-file = cannot be read: { $why }
field-time = must be a time such as 2026-11-23T18:00:00Z: { $why }
field-wait = must be seconds, as in 10s, at most { $most }s
field-account-id = must be the id of an account
field-order-id = must be `ord_…`
detail-parcel-reference = This order number does not name exactly one of your paid orders. Check it, or use the order’s id (`ord_…`).
field-product-id = must be `prd_…`
field-creator-id = must be `usr_…`
field-notification-id = must be the id of a notification
field-picture-id = must be a picture's id
field-email = must be an email address of at most { $most } bytes
field-email-long = the email address is too long
field-language = must be en, de, fr or es
field-app-secret = must be the secret of the authenticator app
field-app-code-now = must be the six digits that the app shows now. If it is, the clock of the device may be wrong.
field-app-code = must be the six digits that the app shows
field-mailed-code = must be the six digits from the email
field-code-or-passkey = is required unless `passkey` is given, and cannot be given together with it
field-browser-keys = must be the keys of the browser's push subscription
field-origin = must be an origin, such as https://cora.example, and must not be repeated
field-rights-of-site = must be `buy` alone for a site
field-rights-of-helper = must be `fulfil` alone for a helper's link
field-rights-of-customers = must have no other scope beside `customers`
field-rate-of-customers = must be left out for `customers`, which has the limit of an IP address
field-local-path = must be a percent-encoded path in this shop, such as /orders, of at most { $most } characters
field-ip-address = must be one IPv4 or IPv6 address, without a port
field-site = must be a creator and one of their sites
field-rights = must be at least one
field-currency = must be three upper-case letters
field-same-currency = must be { $currency }, as the price
field-price-order = must not be less than price_min
field-amount-currency = cannot be in { $currency }: Stripe does not support it
field-amount-small = must be at least { $amount }, or 0: Stripe does not charge less
field-amount-large = must be at most { $amount }: Stripe does not charge more at once
field-amount-uneven = must be a multiple of { $amount }: Stripe does not charge smaller fractions
field-with-price = together with the price { $why }
field-price-of-product = has a price that cannot be charged: it { $why }
field-tag = must be 1 to 64 characters without control characters
field-pictures = must be the ids of at most { $most } different pictures
field-own-pictures = must be pictures of your own that were uploaded within a day
field-stock-and-items = cannot be given together with stock
field-stock-or-items = is required, unless stock is given
field-item-product = must be one of your products that is not retired
field-item-currency = must be priced in the currency of the drop
field-item-product-currency = must be priced in { $currency }, because a drop has one currency
field-item-price-currency = must be { $currency }, because a drop has one currency
field-item-taken-down = was taken off sale by the shop's operator
field-item-sku = is taken by another item of the drop, of its early access or of its main drop
field-item-limit = must be the same for all items of a product
field-methods-or-protection = is needed, because other payment methods than cards get around the protection; send true to offer them, or false to take only cards
field-variant-price = is needed, because the variants differ in price; give each item its price, or leave out the drop's
field-item-picture = must be one of the pictures of the item's product
field-items-full = are too many: a drop has at most { $most } items
field-skus-and-items = cannot be given together with items
field-rates-with-item = has a rate that gives, with the price of { $sku }, a total that cannot be charged
field-unsold-only = cannot be given together with items, or for a timed edition
detail-duplicate-unsold = It is not known yet what stays unsold. End the drop, and wait until no units are held.
detail-duplicate-nothing = No item of this drop is left to sell.
field-items = must be 1 to { $most } variants
field-variant = must be a variant of the drop
field-variant-needed = must be a variant of the drop, and is required if there are several
field-ends-at = must be later than the start and later than now
field-draw-needed = is required for a draw
field-draw-mode = needs the mode draw
field-draw-at = must be after the opening, and the draw before the end
field-main-drop = must be the id of a drop
field-early-access = cannot be set up this way. A drop of yours can get one early access, before its sale starts. Early access needs a code or a follower date, no draw, and the same product, limit and protection. Both drops are timed editions, or neither. It starts before the main sale and ends when that starts. Change the limit, protection and opening time on the main drop; the protection cannot change once early access has started
field-draw-round = must be the signature of the deciding round
field-round = must be the 96 hex digits of round { $round }
field-limit-not-now = cannot be introduced while the drop sells
field-limit-least = must be at least { NUMBER($limit, useGrouping: "false") } while the drop sells
field-later-day = must be later than the day that was promised
field-day = must be a day such as 2027-03-14
field-day-far = is too far ahead
field-percent = must be a percentage from 0 to 100, such as 19
field-phone = must be a phone number with 5 to 20 digits
field-country = must be a country of ISO 3166-1, as DE
field-destination = must be a country of ISO 3166-1, as DE, or ZZ for all others
field-destinations = must be at most { $most } countries and regions
field-not-served = must be one that the drop ships to
field-country-stays = must stay { $country } after the payment was started
field-territory-stays = is in { $territory }, and the country must stay { $country } after the payment was started
field-territory-not-served = is in { $territory }, which the drop does not ship to
field-access-code = is not the code of this drop
field-statement = must be one about a late purchase of this drop
field-payment-method = must be 1 to { $most } of A-Z, a-z, 0-9, _ and -
field-refund-left = must be 1 to { NUMBER($left, useGrouping: "false") }, the amount that was not refunded yet
field-units-left = must be 1 to { NUMBER($left, useGrouping: "false") }; free units only go back together
field-restock = is only possible with a full refund, or with units
field-tracking-link = must begin with https:// or http://
field-other-account = must be another account
field-invitations = must be at most { NUMBER($left, useGrouping: "false") }: a creator invites at most { NUMBER($most, useGrouping: "false") } people

## The address of a webhook.

field-url-malformed = this is not a valid URL
field-url-https = the URL must start with https://
field-url-user = the URL must not contain a user or a password
field-url-host = the host is not in its canonical form
field-url-private = the host is not on the public internet

## What a browser has made for a passkey.

field-passkey-malformed = is not in the form that browsers send
field-passkey-type = was made for something else
field-passkey-challenge = was created for another challenge
field-passkey-origin = was made on a page of another site
field-passkey-site = belongs to another site
field-passkey-touch = was used without a touch
field-passkey-check = was used without a check of finger, face or PIN
field-passkey-algorithm = has a key of an unknown kind
field-passkey-signature = has a wrong signature

## Passwords that are easy to guess, as zxcvbn explains them.

detail-password-easy = This is easy to guess.
detail-password-rows = Straight rows of keys are easy to guess.
detail-password-patterns = Short keyboard patterns are easy to guess.
detail-password-repeats = Repeats like "aaa" are easy to guess.
detail-password-long-repeats = Repeats like "abcabcabc" are only slightly harder to guess than "abc".
detail-password-top-10 = This is a top-10 common password.
detail-password-top-100 = This is a top-100 common password.
detail-password-common = This is a very common password.
detail-password-similar = This is similar to a commonly used password.
detail-password-sequences = Sequences like abc or 6543 are easy to guess.
detail-password-years = Recent years are easy to guess.
detail-password-word = A word by itself is easy to guess.
detail-password-dates = Dates are often easy to guess.
detail-password-names = Names and surnames by themselves are easy to guess.
detail-password-common-names = Common names and surnames are easy to guess.

## Pictures that cannot be used, as node/workers/src/pictures explains them.

detail-picture-unreadable = This picture cannot be read.
detail-picture-cut-off = The file is incomplete. Send it again.
detail-picture-none = This is not a JPEG, PNG or WebP picture.
detail-picture-heic = This is a HEIC photo. Save it as JPEG, or choose “Most Compatible” in the settings of the camera.
detail-picture-format = { $format } pictures cannot be used. Save it as JPEG, PNG or WebP.
detail-picture-pixels = The picture has { $width } × { $height } pixels. At most 16,384 on each side and 65 million in all can be used.
detail-picture-too-many-pixels = The picture has too many pixels. At most 16,384 on each side and 65 million in all can be used.
detail-picture-deep = The picture has 16 bits for each colour, which is too much for its size. Save it with 8.
detail-picture-later = Pictures cannot be converted now. Try again later.
detail-picture-store = The store of pictures cannot be used right now. Try again later.
detail-picture-disk = The disk of this node cannot be used. Try again later.
detail-picture-lost = This node does not know where the picture is.

## Readable links

field-link-ids = must be 1 to { $most } ids of creators, products or drops, separated by commas
field-handle = must have { $least } to { $most } letters, numbers and hyphens
field-handle-spelling = may have only letters, numbers and hyphens, for example { $suggestion }
field-handle-not-allowed = can be changed only while your shop is approved and public
field-handle-taken = is not available, or is too similar to another one
field-handle-changes = must be one of the { $most } that you have had, because no changes are left

invitations-stopped = Too many of your invitations bounced or were marked as spam, so no more are sent. Remove old addresses from your list, then ask the shop to resume your invitations.
calendar-opens = { $product } opens
