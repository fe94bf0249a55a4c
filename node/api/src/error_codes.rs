//! The catalogue of error codes.

use livedrop_proto::rest::problem::code as named;

/// A kind of problem, documented at `/problems/{name}`.
#[derive(Debug, PartialEq, Eq)]
pub struct ErrorCode {
    pub name: &'static str,
    pub status: u16,
    /// The id of its text: `problem-{name}`.
    pub title: &'static str,
    /// What it means and what to do.
    pub description: &'static str,
}

const fn code(status: u16, name: &'static str, title: &'static str, about: &'static str) -> ErrorCode {
    ErrorCode { name, status, title, description: about }
}

pub static BAD_REQUEST: ErrorCode = code(
    400,
    named::BAD_REQUEST,
    "problem-bad_request",
    "The JSON, a parameter or a header is invalid. Correct the request; repeating it unchanged does not help.",
);
pub static IDEMPOTENCY_KEY_REQUIRED: ErrorCode = code(
    400,
    named::IDEMPOTENCY_KEY_REQUIRED,
    "problem-idempotency_key_required",
    "Generate a key of 1 to 255 visible ASCII characters and send it with every attempt of this request.",
);
pub static BAD_SIGNATURE: ErrorCode = code(
    400,
    named::BAD_SIGNATURE,
    "problem-bad_signature",
    "An event must be signed with a secret of the endpoint, at most a few minutes ago. Check the secret and the clock.",
);
pub static UNAUTHENTICATED: ErrorCode = code(
    401,
    named::UNAUTHENTICATED,
    "problem-unauthenticated",
    "The token is missing, expired or revoked. Refresh it or sign in again.",
);
pub static BAD_CREDENTIALS: ErrorCode =
    code(401, named::BAD_CREDENTIALS, "problem-bad_credentials", "The email address or the password is wrong.");
pub static SECOND_FACTOR_REQUIRED: ErrorCode = code(
    401,
    named::SECOND_FACTOR_REQUIRED,
    "problem-second_factor_required",
    "The password or code is correct, and the account uses two-factor authentication. Send `ticket` within five \
     minutes to `POST /v1/sessions/by_second_factor`, with a code from the authenticator app or with a passkey \
     assertion.",
);
pub static FORBIDDEN: ErrorCode =
    code(403, named::FORBIDDEN, "problem-forbidden", "The role of the account does not allow this.");
pub static ACCOUNT_DISABLED: ErrorCode = code(
    403,
    named::ACCOUNT_DISABLED,
    "problem-account_disabled",
    "An operator has disabled the account. Its drops are taken down, and its unpaid orders are cancelled. \
     Please contact support.",
);
pub static SELLER_NOT_APPROVED: ErrorCode = code(
    403,
    named::SELLER_NOT_APPROVED,
    "problem-seller_not_approved",
    "Until an operator approves it, the creator can prepare products, but cannot schedule drops or invite \
     followers. `GET /v1/me/seller_application` has the status.",
);
pub static OUTSIDE_PAYMENTS_NOT_ALLOWED: ErrorCode = code(
    403,
    named::OUTSIDE_PAYMENTS_NOT_ALLOWED,
    "problem-outside_payments_not_allowed",
    "Payments outside the shop need the creator in the operator's option `sellers.outside_payments`.",
);
pub static SIGN_IN_AGAIN: ErrorCode = code(
    403,
    named::SIGN_IN_AGAIN,
    "problem-sign_in_again",
    "Changing the sign-in methods, downloading all data and closing the account need a sign-in within the last hour. \
     Refreshing an older session does not count. Nor does a session that the operator's site has vouched for, which \
     also cannot apply to sell.",
);
pub static MISSING_RIGHT: ErrorCode = code(
    403,
    named::MISSING_RIGHT,
    "problem-missing_right",
    "`detail` names the scope that the key lacks. Create another key that has it. Some routes are closed to all keys.",
);
pub static NOT_FOUND: ErrorCode =
    code(404, named::NOT_FOUND, "problem-not_found", "It does not exist, or it belongs to another account.");
pub static METHOD_NOT_ALLOWED: ErrorCode = code(
    405,
    named::METHOD_NOT_ALLOWED,
    "problem-method_not_allowed",
    "The path exists, but does not support this method. The Allow header lists the supported ones.",
);
pub static REQUEST_TIMEOUT: ErrorCode =
    code(408, "request_timeout", "problem-request_timeout", "The body was not received in time. Nothing was changed.");
pub static EMAIL_TAKEN: ErrorCode = code(
    409,
    named::EMAIL_TAKEN,
    "problem-email_taken",
    "An account with this email address exists. Sign in, or use another one.",
);
pub static OWN_SIGN_IN_REQUIRED: ErrorCode = code(
    409,
    named::OWN_SIGN_IN_REQUIRED,
    "problem-own_sign_in_required",
    "Nobody can vouch for a seller, an operator or an account with two-factor authentication. Send its owner to the \
     shop's page `/sign-in`.",
);
pub static ACCOUNT_CHANGED: ErrorCode = code(
    409,
    named::ACCOUNT_CHANGED,
    "problem-account_changed",
    "Its password was changed or its sessions were closed during the request. Nothing was changed; try again.",
);
pub static TOO_MANY_KEYS: ErrorCode = code(
    409,
    named::TOO_MANY_KEYS,
    "problem-too_many_keys",
    "The maximum number of valid keys is reached. Revoke one. A replaced signing key is removed when its last token has \
     expired.",
);
pub static SOLD_OUT: ErrorCode = code(
    409,
    named::SOLD_OUT,
    "problem-sold_out",
    "There are not enough units, or they are reserved for the waitlist. Order fewer, or join the waitlist when none are \
     left, to be offered those that become available.",
);
pub static LIMIT_REACHED: ErrorCode = code(
    409,
    named::LIMIT_REACHED,
    "problem-limit_reached",
    "The order would exceed the number of units that one customer may buy of this drop.",
);
pub static MAILBOX_LIMIT_REACHED: ErrorCode = code(
    409,
    named::MAILBOX_LIMIT_REACHED,
    "problem-mailbox_limit_reached",
    "Accounts whose email addresses reach the same mailbox share the limit, one entry in the draw and one place on the \
     waitlist. Continue with the account that was used first, or cancel its order, entry or place.",
);
pub static TOO_MANY_UNPAID_HOLDS: ErrorCode = code(
    409,
    named::TOO_MANY_UNPAID_HOLDS,
    "problem-too_many_unpaid_holds",
    "At least two holds of this account kept a sold-out item for half their time, and ended unpaid. `Retry-After` says \
     when it may order from this drop again, with a new idempotency key.",
);
pub static TOO_MANY_DECLINES: ErrorCode = code(
    409,
    named::TOO_MANY_DECLINES,
    "problem-too_many_declines",
    "Ten payments of this account were declined within an hour, or one of its and many of its network. \
     `Retry-After` says when it may pay again.",
);
pub static SHARE_REACHED: ErrorCode = code(
    409,
    named::SHARE_REACHED,
    "problem-share_reached",
    "One network or email domain holds at most a tenth of a drop's units, or one customer's limit plus one if that is more. \
     A network's paid units count for one hold time too, unless a new card has paid them. Join the waitlist. A server \
     that orders for all its customers needs a drop with `\"share_per_source\": false`, or an exemption by the operator.",
);
pub static ENTRANTS_FIRST: ErrorCode = code(
    409,
    named::ENTRANTS_FIRST,
    "problem-entrants_first",
    "For two minutes after the opening, or up to six hours after the draw, what is left is only for its entrants. Join \
     the waitlist, or try again after `Retry-After`.",
);
pub static PICKS_CHANGED: ErrorCode = code(
    409,
    named::PICKS_CHANGED,
    "problem-picks_changed",
    "The list of picks has another `picks_version` than the request names. Nothing was changed. Read it and try again.",
);
pub static ITEM_CHANGED: ErrorCode = code(
    409,
    named::ITEM_CHANGED,
    "problem-item_changed",
    "An item does not have the `expected_price` or the `expected_stock`, or a shelf the `expected` count. Nothing was \
     changed. Read it and try again.",
);
pub static UNIT_HELD: ErrorCode = code(
    409,
    named::UNIT_HELD,
    "problem-unit_held",
    "No unit is free, but a buyer holds one. To take it, send `cancel_hold` with a new idempotency key.",
);
pub static MOVES_AT_ONCE: ErrorCode = code(
    409,
    named::MOVES_AT_ONCE,
    "problem-moves_at_once",
    "Entries or early access begin at once, so the units would stop selling in their drops now. Use `take_over`, or begin later.",
);
pub static UNIT_BEING_PAID: ErrorCode = code(
    409,
    named::UNIT_BEING_PAID,
    "problem-unit_being_paid",
    "No unit is free, and a buyer is paying for one. Try again if the payment fails, or else refund the order.",
);
pub static TOO_MANY_UNPAID: ErrorCode = code(
    409,
    named::TOO_MANY_UNPAID,
    "problem-too_many_unpaid",
    "The buyer has unpaid orders in five other drops of this creator that have a limit. Pay or cancel one, and order \
     again with a new idempotency key.",
);
pub static RUN_EXISTS: ErrorCode = code(
    409,
    named::RUN_EXISTS,
    "problem-run_exists",
    "The series has a run with the same pickup time, or without pickup a later run that sells at the same time. \
     `GET /v1/drops/{id}/series` lists the later runs. Edit that run, or repeat it to plan the one after it.",
);
pub static HAS_ENTRANTS: ErrorCode = code(
    409,
    named::HAS_ENTRANTS,
    "problem-has_entrants",
    "People have entered the waiting room. It cannot be removed, items cannot be removed or reordered, and the checks \
     of buyers cannot change. Times, prices and stock can change, and items can be appended. Otherwise cancel the \
     drop and schedule another.",
);
pub static UNITS_AVAILABLE: ErrorCode = code(
    409,
    named::UNITS_AVAILABLE,
    "problem-units_available",
    "The waitlist is empty and units are for sale. Place an order.",
);
pub static ALREADY_WAITING: ErrorCode = code(
    409,
    named::ALREADY_WAITING,
    "problem-already_waiting",
    "The pick waits for fewer units: remove it and add it again, at the end. Or the drop has no cart, and the caller waits \
     for another variant or has an offer of one.",
);
pub static LINE_FULL: ErrorCode = code(
    409,
    named::LINE_FULL,
    "problem-line_full",
    "The waitlist of the variant has reached its maximum length. Try again later.",
);
pub static WAITLIST_CLOSED: ErrorCode = code(
    409,
    named::WAITLIST_CLOSED,
    "problem-waitlist_closed",
    "The seller has closed the waitlist of the item. Order it if it becomes available.",
);
pub static DROP_PAUSED: ErrorCode =
    code(409, named::DROP_PAUSED, "problem-drop_paused", "The drop is paused. Its creator may resume it later.");
pub static DROP_ENDED: ErrorCode =
    code(409, named::DROP_ENDED, "problem-drop_ended", "The drop has ended or was cancelled. Sales are closed.");
pub static SELLER_ACCOUNT_INACTIVE: ErrorCode = code(
    409,
    named::SELLER_ACCOUNT_INACTIVE,
    "problem-seller_account_inactive",
    "Buyers pay the creator's own Stripe account, which is missing or not active. Nothing was charged. The creator finds \
     the reason at `GET /v1/me/seller/payments`.",
);
pub static LOST_SALES: ErrorCode = code(
    409,
    named::LOST_SALES,
    "problem-lost_sales",
    "After a restore, Stripe has payments for the drop whose orders are lost, or could not be asked. Lower the stock \
     by their units, or refund them. The check ends when an operator dismisses the notice of the restore.",
);
pub static WRONG_STATUS: ErrorCode =
    code(409, named::WRONG_STATUS, "problem-wrong_status", "The current status of the resource does not allow this.");
pub static AMOUNT_CHANGED: ErrorCode = code(
    409,
    named::AMOUNT_CHANGED,
    "problem-amount_changed",
    "Nothing was charged. Read the order, show its `amount` to the buyer, and pay with a new idempotency key. A \
     purchase in one call has left no order: place it without a `payment_method` to learn its total.",
);
pub static TERMS_NOT_ACCEPTED: ErrorCode = code(
    409,
    named::TERMS_NOT_ACCEPTED,
    "problem-terms_not_accepted",
    "Nothing was charged. Show `GET /v1/creators/{id}/terms` to the buyer, and pay with its `version` as `accepted_terms` \
     and a new idempotency key. A purchase in one call has left no order: place it without a `payment_method`.",
);
pub static OWN_CHECKOUT: ErrorCode = code(
    409,
    named::OWN_CHECKOUT,
    "problem-own_checkout",
    "Nothing was charged. Send the buyer to the drop's `checkout_url`, with the order's id as the parameter `order`. A \
     purchase in one call has left no order: place it without a `payment_method`.",
);
pub static ALREADY_PAID: ErrorCode = code(
    409,
    named::ALREADY_PAID,
    "problem-already_paid",
    "The order was paid in the shop, or outside it under another `reference`. Refund this payment.",
);
pub static PAYMENT_UNDER_WAY: ErrorCode = code(
    409,
    named::PAYMENT_UNDER_WAY,
    "problem-payment_under_way",
    "The buyer has begun to pay in the shop. Try again if that payment fails, or refund this one. An order whose buyer was \
     sent to a bank stays refused, because the bank can approve at any time.",
);
pub static NO_CART: ErrorCode = code(
    409,
    named::NO_CART,
    "problem-no_cart",
    "The order cannot take this line: its drop has no cart, or it is an offer that is held for longer than a cart. \
     Place a new order for the item.",
);
pub static CART_FULL: ErrorCode = code(
    409,
    named::CART_FULL,
    "problem-cart_full",
    "An order has at most 100 lines and 1,000 units. Pay it, and place another one.",
);
pub static PRODUCT_LIMIT_REACHED: ErrorCode = code(
    409,
    named::PRODUCT_LIMIT_REACHED,
    "problem-product_limit_reached",
    "The order would exceed the number of units that one customer may buy of this product. Other items may be added.",
);
pub static ITEM_UNAVAILABLE: ErrorCode = code(
    409,
    named::ITEM_UNAVAILABLE,
    "problem-item_unavailable",
    "An operator has taken the item's product down, or it can only be picked up and no pickup time is left. Remove its line to pay for the others.",
);
pub static SHARED_PARCEL: ErrorCode = code(
    409,
    named::SHARED_PARCEL,
    "problem-shared_parcel",
    "The order is shipped together with another one. Its address can be changed once both are paid, and its payment may have to wait for the other's.",
);
pub static DISCOUNT_CODE_UNKNOWN: ErrorCode = code(
    422,
    named::DISCOUNT_CODE_UNKNOWN,
    "problem-discount_code_unknown",
    "The order's seller has no such code. The order stays as it is.",
);
pub static DISCOUNT_CODE_UNAVAILABLE: ErrorCode = code(
    409,
    named::DISCOUNT_CODE_UNAVAILABLE,
    "problem-discount_code_unavailable",
    "The code has ended, is used up or was used by this customer, or other unpaid orders hold its uses for now. If a payment gets \
     this, nothing was charged: show the total of the order's bill, and pay that with a new idempotency key.",
);
pub static DISCOUNT_CODE_NOT_APPLICABLE: ErrorCode = code(
    409,
    named::DISCOUNT_CODE_NOT_APPLICABLE,
    "problem-discount_code_not_applicable",
    "The code is for another drop or currency, the items are below its minimum, or it would take nothing off.",
);
pub static SLOT_FULL: ErrorCode = code(
    409,
    named::SLOT_FULL,
    "problem-slot_full",
    "The pickup slot has as many orders as it takes. `GET /v1/orders/{id}/pickup/slots` shows which have room.",
);
pub static ADDRESS_REQUIRED: ErrorCode = code(
    409,
    named::ADDRESS_REQUIRED,
    "problem-address_required",
    "Place the order without `payment_method`, set the address with `PUT /v1/orders/{id}/address` or the pickup with \
     `PUT /v1/orders/{id}/pickup`, then pay.",
);
pub static EMAIL_NOT_VERIFIED: ErrorCode = code(
    409,
    named::EMAIL_NOT_VERIFIED,
    "problem-email_not_verified",
    "`POST /v1/me/email/verify` sends an email with a link. Open it, then try again.",
);
pub static DRAW_ONLY: ErrorCode = code(
    409,
    named::DRAW_ONLY,
    "problem-draw_only",
    "The units are allocated by a draw. Enter the draw with `PUT /v1/drops/{id}/entry` before it closes.",
);
pub static DRAW_CLOSED: ErrorCode = code(
    409,
    named::DRAW_CLOSED,
    "problem-draw_closed",
    "The list of entrants is fixed, so nothing can be added or removed. `GET /v1/drops/{id}/draw` shows that of a draw. \
     Once a drop with a waiting room has opened, place an order or join the waitlist.",
);
pub static ACCESS_NEEDED: ErrorCode = code(
    409,
    named::ACCESS_NEEDED,
    "problem-access_needed",
    "The drop needs an access code (`PUT /v1/drops/{id}/access`), or is for accounts that have followed its creator \
     since a given date.",
);
pub static HOLD_ENDED: ErrorCode = code(
    409,
    named::HOLD_ENDED,
    "problem-hold_ended",
    "The units of the order are no longer held, so it cannot be paid or changed. Place a new order.",
);
pub static TOO_MANY_ENDPOINTS: ErrorCode = code(
    409,
    named::TOO_MANY_ENDPOINTS,
    "problem-too_many_endpoints",
    "The creator has reached the maximum number of endpoints. Delete one, or subscribe an existing one to more events.",
);
pub static TOO_MANY_FOLLOWED: ErrorCode = code(
    409,
    named::TOO_MANY_FOLLOWED,
    "problem-too_many_followed",
    "The account has reached the maximum number of followed creators. Unfollow one first.",
);
pub static TOO_MANY_MESSAGES: ErrorCode = code(
    409,
    named::TOO_MANY_MESSAGES,
    "problem-too_many_messages",
    "The creator has reached a limit of messages. `GET /v1/me/message_reach` tells when the next one can be sent.",
);
pub static TOO_MANY_REFUNDS: ErrorCode = code(
    409,
    named::TOO_MANY_REFUNDS,
    "problem-too_many_refunds",
    "The order has reached the maximum number of refunds. Refund the rest at the payment gateway.",
);
pub static QUOTA_REACHED: ErrorCode = code(
    409,
    named::QUOTA_REACHED,
    "problem-quota_reached",
    "The creator's products, drops and discount codes have reached their storage quota. Delete products that were in \
     no drop. A new seller gets a larger quota by an operator's approval or, if none is needed, a confirmed address.",
);
pub static PICTURES_FULL: ErrorCode = code(
    409,
    named::PICTURES_FULL,
    "problem-pictures_full",
    "The creator has reached the storage quota for pictures. Remove some from products; unused pictures are deleted \
     after a day.",
);
pub static TAKEN_DOWN: ErrorCode = code(
    409,
    named::TAKEN_DOWN,
    "problem-taken_down",
    "An operator has taken down the drop, its product or its creator. Only an operator can restore it. \
     `GET /v1/me/takedowns` tells the creator why.",
);
pub static PRODUCT_RETIRED: ErrorCode =
    code(409, named::PRODUCT_RETIRED, "problem-product_retired", "The product can no longer be changed or sold.");
pub static SKU_TAKEN: ErrorCode = code(
    409,
    named::SKU_TAKEN,
    "problem-sku_taken",
    "Another product or variant of the seller has this SKU. `detail` names the product. Change or remove it there first.",
);
pub static CURSOR_EXPIRED: ErrorCode = code(
    410,
    named::CURSOR_EXPIRED,
    "problem-cursor_expired",
    "So many entries have changed their places that the next page could repeat or skip some. Begin again without a \
     cursor. The cursors of a search with `sort=newest` never expire.",
);
pub static CHANGED_SINCE: ErrorCode = code(
    412,
    named::CHANGED_SINCE,
    "problem-changed_since",
    "The resource has a newer version. Read it again and send its new ETag in If-Match.",
);
pub static BODY_TOO_LARGE: ErrorCode =
    code(413, named::BODY_TOO_LARGE, "problem-body_too_large", "`detail` has the maximum size.");
pub static URI_TOO_LONG: ErrorCode =
    code(414, "uri_too_long", "problem-uri_too_long", "`detail` has the maximum length of path and query.");
pub static UNSUPPORTED_MEDIA_TYPE: ErrorCode =
    code(415, named::UNSUPPORTED_MEDIA_TYPE, "problem-unsupported_media_type", "Send Content-Type: application/json.");
pub static INVALID_REQUEST: ErrorCode = code(
    422,
    named::INVALID_REQUEST,
    "problem-invalid_request",
    "One or more fields are missing, unknown or out of range. `errors` lists them.",
);
pub static WEAK_PASSWORD: ErrorCode =
    code(422, named::WEAK_PASSWORD, "problem-weak_password", "Choose a longer one, such as four unrelated words.");
pub static IDEMPOTENCY_KEY_REUSED: ErrorCode = code(
    422,
    named::IDEMPOTENCY_KEY_REUSED,
    "problem-idempotency_key_reused",
    "Generate a new key for each new request.",
);
pub static DROP_NOT_OPEN: ErrorCode = code(
    425,
    named::DROP_NOT_OPEN,
    "problem-drop_not_open",
    "The drop opens at `opens_at`. Try again then; the same Idempotency-Key can be used.",
);
pub static IF_MATCH_REQUIRED: ErrorCode = code(
    428,
    named::IF_MATCH_REQUIRED,
    "problem-if_match_required",
    "Read the resource first and send its ETag in If-Match, so that concurrent changes are not overwritten.",
);
pub static TOO_MANY_REQUESTS: ErrorCode = code(
    429,
    named::TOO_MANY_REQUESTS,
    "problem-too_many_requests",
    "Wait for the number of seconds in Retry-After and try again.",
);
pub static RATE_LIMITED: ErrorCode = code(
    429,
    named::RATE_LIMITED,
    "problem-rate_limited",
    "The account or the IP address has sent too many requests (`quota-exceeded`). `violated-policies` and \
     RateLimit-Policy name the limit. Wait for the number of seconds in Retry-After and try again.",
);
pub static HEADER_TOO_LARGE: ErrorCode =
    code(431, "header_too_large", "problem-header_too_large", "`detail` has the maximum size of all header fields.");
pub static INTERNAL: ErrorCode = code(
    500,
    named::INTERNAL,
    "problem-internal",
    "The error was logged with the request id. Another node may be able to respond.",
);
pub static NO_QUORUM: ErrorCode = code(
    503,
    named::NO_QUORUM,
    "problem-no_quorum",
    "This node reaches no majority of the nodes, so nothing was changed. Try again, also on another node, or read \
     with ?consistency=local.",
);
pub static OUTCOME_UNKNOWN: ErrorCode = code(
    503,
    named::OUTCOME_UNKNOWN,
    "problem-outcome_unknown",
    "The change may have been made. Repeat the request with the same Idempotency-Key, on any node, to find out.",
);
pub static OVERLOADED: ErrorCode = code(
    503,
    named::OVERLOADED,
    "problem-overloaded",
    "Nothing was changed. Wait for the number of seconds in Retry-After and try again.",
);
pub static DISK_FULL: ErrorCode = code(
    503,
    named::DISK_FULL,
    "problem-disk_full",
    "The disks of a majority of the nodes are full, so nothing was changed. Reads still work. Try again after the \
     number of seconds in Retry-After; writes resume as soon as there is space.",
);
pub static GATEWAY_UNAVAILABLE: ErrorCode = code(
    503,
    named::GATEWAY_UNAVAILABLE,
    "problem-gateway_unavailable",
    "Nothing was changed. Wait for the number of seconds in Retry-After and try again.",
);
pub static STORAGE_UNAVAILABLE: ErrorCode = code(
    503,
    named::STORAGE_UNAVAILABLE,
    "problem-storage_unavailable",
    "The bucket or the disk that holds pictures has failed, so nothing was changed. Try again later; the operator finds \
     the cause by the request id.",
);
pub static SEARCH_REBUILDING: ErrorCode = code(
    503,
    named::SEARCH_REBUILDING,
    "problem-search_rebuilding",
    "The node is rebuilding its search index. Everything else works. Try again later, or on another node.",
);
pub static STOPPING: ErrorCode =
    code(503, named::STOPPING, "problem-stopping", "Nothing was changed. Use another node.");
pub static BEHIND: ErrorCode = code(
    503,
    named::BEHIND,
    "problem-behind",
    "It has not applied Livedrop-Min-Index in time, or its cluster is still being started or upgraded. Try again, or \
     use another node.",
);

/// All codes.
pub static ALL: &[&ErrorCode] = &[
    &BAD_REQUEST,
    &IDEMPOTENCY_KEY_REQUIRED,
    &BAD_SIGNATURE,
    &UNAUTHENTICATED,
    &BAD_CREDENTIALS,
    &SECOND_FACTOR_REQUIRED,
    &FORBIDDEN,
    &ACCOUNT_DISABLED,
    &SELLER_NOT_APPROVED,
    &OUTSIDE_PAYMENTS_NOT_ALLOWED,
    &SIGN_IN_AGAIN,
    &MISSING_RIGHT,
    &NOT_FOUND,
    &METHOD_NOT_ALLOWED,
    &REQUEST_TIMEOUT,
    &EMAIL_TAKEN,
    &OWN_SIGN_IN_REQUIRED,
    &ACCOUNT_CHANGED,
    &TOO_MANY_KEYS,
    &SOLD_OUT,
    &LIMIT_REACHED,
    &MAILBOX_LIMIT_REACHED,
    &TOO_MANY_UNPAID_HOLDS,
    &TOO_MANY_DECLINES,
    &SHARE_REACHED,
    &ENTRANTS_FIRST,
    &PICKS_CHANGED,
    &ITEM_CHANGED,
    &UNIT_HELD,
    &UNIT_BEING_PAID,
    &MOVES_AT_ONCE,
    &TOO_MANY_UNPAID,
    &HAS_ENTRANTS,
    &RUN_EXISTS,
    &UNITS_AVAILABLE,
    &ALREADY_WAITING,
    &LINE_FULL,
    &WAITLIST_CLOSED,
    &DROP_PAUSED,
    &DROP_ENDED,
    &SELLER_ACCOUNT_INACTIVE,
    &LOST_SALES,
    &WRONG_STATUS,
    &ADDRESS_REQUIRED,
    &AMOUNT_CHANGED,
    &TERMS_NOT_ACCEPTED,
    &PAYMENT_UNDER_WAY,
    &ALREADY_PAID,
    &OWN_CHECKOUT,
    &NO_CART,
    &CART_FULL,
    &PRODUCT_LIMIT_REACHED,
    &ITEM_UNAVAILABLE,
    &SHARED_PARCEL,
    &DISCOUNT_CODE_UNKNOWN,
    &DISCOUNT_CODE_UNAVAILABLE,
    &DISCOUNT_CODE_NOT_APPLICABLE,
    &SLOT_FULL,
    &EMAIL_NOT_VERIFIED,
    &DRAW_ONLY,
    &DRAW_CLOSED,
    &ACCESS_NEEDED,
    &HOLD_ENDED,
    &TOO_MANY_ENDPOINTS,
    &TOO_MANY_FOLLOWED,
    &TOO_MANY_MESSAGES,
    &TOO_MANY_REFUNDS,
    &QUOTA_REACHED,
    &PICTURES_FULL,
    &PRODUCT_RETIRED,
    &SKU_TAKEN,
    &TAKEN_DOWN,
    &CURSOR_EXPIRED,
    &CHANGED_SINCE,
    &BODY_TOO_LARGE,
    &URI_TOO_LONG,
    &UNSUPPORTED_MEDIA_TYPE,
    &INVALID_REQUEST,
    &WEAK_PASSWORD,
    &IDEMPOTENCY_KEY_REUSED,
    &DROP_NOT_OPEN,
    &IF_MATCH_REQUIRED,
    &TOO_MANY_REQUESTS,
    &RATE_LIMITED,
    &HEADER_TOO_LARGE,
    &INTERNAL,
    &NO_QUORUM,
    &OUTCOME_UNKNOWN,
    &OVERLOADED,
    &DISK_FULL,
    &GATEWAY_UNAVAILABLE,
    &STORAGE_UNAVAILABLE,
    &SEARCH_REBUILDING,
    &STOPPING,
    &BEHIND,
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_code_has_a_name_of_its_own_and_an_error_status() {
        for (at, code) in ALL.iter().enumerate() {
            assert!(ALL[..at].iter().all(|other| other.name != code.name), "{}", code.name);
            assert!((400..600).contains(&code.status), "{}", code.name);
            assert_eq!(code.title, format!("problem-{}", code.name));
            assert_ne!(livedrop_translations::t(code.title), code.title, "each has a title");
            assert!(code.name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_'), "{}", code.name);
        }
    }
}
