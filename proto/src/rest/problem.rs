//! Error responses, as `application/problem+json` (RFC 9457).

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::Time;

/// The media type of a [`Problem`].
pub const MEDIA_TYPE: &str = "application/problem+json";

/// Documentation of an error code.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct ProblemDocs {
    pub code: String,
    pub status: u16,
    pub title: String,
    pub about: String,
}

/// Why a request was not done.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Problem {
    /// The URL of a page on the node that explains the code.
    #[serde(rename = "type")]
    #[schema(format = "uri-reference", example = "/problems/sold_out")]
    pub kind: String,
    /// What is wrong, the same text for every occurrence of the code.
    pub title: String,
    /// The HTTP status.
    #[schema(minimum = 400, maximum = 599)]
    pub status: u16,
    /// What is wrong this time and what to do about it.
    pub detail: String,
    /// The machine-readable error: one of the [`code`]s.
    #[schema(example = "sold_out")]
    pub code: String,
    /// Names this request in the logs of every node that it touched.
    pub request_id: String,
    /// Every field that is wrong; empty unless `code` is `invalid_request`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub errors: Vec<FieldError>,
    /// With `drop_not_open`: when the drop opens.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub opens_at: Option<Time>,
    /// With `rate_limited`: which limits were exceeded, as `RateLimit-Policy` names them.
    #[serde(default, rename = "violated-policies", skip_serializing_if = "Vec::is_empty")]
    pub violated_policies: Vec<String>,
    /// With `second_factor_required`: for the next step, valid for five minutes.
    pub ticket: Option<String>,
}

/// One field that is wrong.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FieldError {
    /// A JSON pointer (RFC 6901) into the body, or the name of a parameter or header.
    #[schema(example = "/items/0/stock")]
    pub pointer: String,
    pub detail: String,
}

/// The values of `code` that programs act on.
pub mod code {
    /// 400: the JSON, a parameter or a header cannot be read.
    pub const BAD_REQUEST: &str = "bad_request";
    /// 400: the request must carry an `Idempotency-Key`.
    pub const IDEMPOTENCY_KEY_REQUIRED: &str = "idempotency_key_required";
    /// 400: a webhook is not signed with a known secret, or too long ago.
    pub const BAD_SIGNATURE: &str = "bad_signature";
    /// 401: no token, or an invalid or expired one.
    pub const UNAUTHENTICATED: &str = "unauthenticated";
    /// 401: no account has this address and this password.
    pub const BAD_CREDENTIALS: &str = "bad_credentials";
    /// 401: the first step was right, and the account asks for a second one: `ticket` is for it.
    pub const SECOND_FACTOR_REQUIRED: &str = "second_factor_required";
    /// 403: the account's role may not do this.
    pub const FORBIDDEN: &str = "forbidden";
    /// 403: an operator has disabled the account. Only sent after the right password.
    pub const ACCOUNT_DISABLED: &str = "account_disabled";
    /// 403: this needs a session of the last hour.
    pub const SIGN_IN_AGAIN: &str = "sign_in_again";
    /// 403: the API key may not do this; `detail` names the right that it lacks.
    pub const MISSING_RIGHT: &str = "missing_right";
    /// 404: it does not exist, or belongs to another account.
    pub const NOT_FOUND: &str = "not_found";
    /// 405: the address exists, the method does not.
    pub const METHOD_NOT_ALLOWED: &str = "method_not_allowed";
    /// 409: the address is taken by another account.
    pub const EMAIL_TAKEN: &str = "email_taken";
    /// 409: nobody can vouch for the account, so its owner signs in at the shop.
    pub const OWN_SIGN_IN_REQUIRED: &str = "own_sign_in_required";
    /// 409: the password was changed, or all sessions were closed, at the same moment; nothing was done.
    pub const ACCOUNT_CHANGED: &str = "account_changed";
    /// 409: there are as many valid signing keys, or API keys of the account, as allowed.
    pub const TOO_MANY_KEYS: &str = "too_many_keys";
    /// 409: fewer units are left than were asked for.
    pub const SOLD_OUT: &str = "sold_out";
    /// 409: the customer would have more units than one customer may.
    pub const LIMIT_REACHED: &str = "limit_reached";
    /// 409: other accounts with the same mailbox have used the limit, entered the draw or joined the waitlist.
    pub const MAILBOX_LIMIT_REACHED: &str = "mailbox_limit_reached";
    pub const TOO_MANY_UNPAID_HOLDS: &str = "too_many_unpaid_holds";
    pub const TOO_MANY_DECLINES: &str = "too_many_declines";
    /// 409: buyers on the same network or email domain hold their share of the units unpaid. Join the waitlist.
    pub const SHARE_REACHED: &str = "share_reached";
    /// 409: the buyer has unpaid orders in as many of this creator's drops as allowed.
    pub const TOO_MANY_UNPAID: &str = "too_many_unpaid";
    /// 409: the series has this run already.
    pub const RUN_EXISTS: &str = "run_exists";
    /// 409: people have entered the waiting room, and the change would invalidate their entries.
    pub const HAS_ENTRANTS: &str = "has_entrants";
    /// 409: for some minutes after an opening or a draw, what is left is only for its entrants. Join the waitlist.
    pub const ENTRANTS_FIRST: &str = "entrants_first";
    /// 409: the picks have been changed since the version in the request.
    pub const PICKS_CHANGED: &str = "picks_changed";
    /// 409: an item does not have the `expected_price` or the `expected_stock`.
    pub const ITEM_CHANGED: &str = "item_changed";
    /// 409: no unit is free, but a buyer holds one. `cancel_hold` takes it.
    pub const UNIT_HELD: &str = "unit_held";
    /// 409: no unit is free, and a buyer is paying for one.
    pub const UNIT_BEING_PAID: &str = "unit_being_paid";
    /// 409: units would stop selling in their drops at once, because entries or early access begin at once.
    pub const MOVES_AT_ONCE: &str = "moves_at_once";
    /// 409: there is nothing to wait for, as units are for sale.
    pub const UNITS_AVAILABLE: &str = "units_available";
    /// 409: the account is already on the waiting list, for another variant or for fewer units.
    pub const ALREADY_WAITING: &str = "already_waiting";
    /// 409: the waiting list is full.
    pub const LINE_FULL: &str = "line_full";
    /// 409: the seller has closed the item's waitlist.
    pub const WAITLIST_CLOSED: &str = "waitlist_closed";
    /// 409: the drop is paused.
    pub const DROP_PAUSED: &str = "drop_paused";
    /// 409: the drop has ended or was cancelled.
    pub const DROP_ENDED: &str = "drop_ended";
    /// 409: what is asked cannot be done in this status.
    pub const WRONG_STATUS: &str = "wrong_status";
    /// 409: the order does not cost `expected_amount`.
    pub const AMOUNT_CHANGED: &str = "amount_changed";
    /// 409: the seller's own terms need a tick, or are not those of `accepted_terms`.
    pub const TERMS_NOT_ACCEPTED: &str = "terms_not_accepted";
    /// 409: a payment in the shop may still be charged.
    pub const PAYMENT_UNDER_WAY: &str = "payment_under_way";
    /// 409: the order has another payment.
    pub const ALREADY_PAID: &str = "already_paid";
    /// 409: the drop is paid at its `checkout_url`, and not in the shop.
    pub const OWN_CHECKOUT: &str = "own_checkout";
    /// 409: the drop has no cart, or the order is an offer with a long hold. Place a new order for the item.
    pub const NO_CART: &str = "no_cart";
    /// 409: the order has the maximum number of lines or units.
    pub const CART_FULL: &str = "cart_full";
    /// 409: the buyer would have more units of one product than its limit in the drop.
    pub const PRODUCT_LIMIT_REACHED: &str = "product_limit_reached";
    /// 409: an operator has taken the item's product down.
    pub const ITEM_UNAVAILABLE: &str = "item_unavailable";
    /// 409: the order shares a parcel with another one, and one of them is not paid yet.
    pub const SHARED_PARCEL: &str = "shared_parcel";
    /// 422: the order's seller has no such discount code.
    pub const DISCOUNT_CODE_UNKNOWN: &str = "discount_code_unknown";
    /// 409: the discount code has ended, or it has no use left for this buyer.
    pub const DISCOUNT_CODE_UNAVAILABLE: &str = "discount_code_unavailable";
    /// 409: the discount code is not for this drop, or gives this order nothing.
    pub const DISCOUNT_CODE_NOT_APPLICABLE: &str = "discount_code_not_applicable";
    /// The pickup slot has as many orders as it takes.
    pub const SLOT_FULL: &str = "slot_full";
    /// 409: the order needs an address before it can be paid.
    pub const ADDRESS_REQUIRED: &str = "address_required";
    /// 409: the e-mail address of the account is not confirmed.
    pub const EMAIL_NOT_VERIFIED: &str = "email_not_verified";
    /// 409: the units are drawn among those who enter, and not sold to those who come first.
    pub const DRAW_ONLY: &str = "draw_only";
    /// 409: entries have closed.
    pub const DRAW_CLOSED: &str = "draw_closed";
    /// 409: the drop is for those with its code, or who have followed its creator for some time.
    pub const ACCESS_NEEDED: &str = "access_needed";
    /// 409: the units of the order are not held any more.
    pub const HOLD_ENDED: &str = "hold_ended";
    /// 409: the creator has as many webhook endpoints as one may have.
    pub const TOO_MANY_ENDPOINTS: &str = "too_many_endpoints";
    /// 409: the account follows as many creators as one may.
    pub const TOO_MANY_FOLLOWED: &str = "too_many_followed";
    /// 409: the creator has sent as many messages as one may at present.
    pub const TOO_MANY_MESSAGES: &str = "too_many_messages";
    /// 409: the order was refunded in as many parts as are kept.
    pub const TOO_MANY_REFUNDS: &str = "too_many_refunds";
    /// 409: the creator's pictures take as much room as they may.
    pub const QUOTA_REACHED: &str = "quota_reached";
    pub const PICTURES_FULL: &str = "pictures_full";
    /// 409: the product was retired.
    pub const PRODUCT_RETIRED: &str = "product_retired";
    /// 409: another product or variant of the seller has the SKU.
    pub const SKU_TAKEN: &str = "sku_taken";
    /// An operator has taken down the drop, its product or its creator.
    pub const TAKEN_DOWN: &str = "taken_down";
    /// The creator is not approved to sell.
    pub const SELLER_NOT_APPROVED: &str = "seller_not_approved";
    /// 403: the operator does not let this creator take payments outside the shop.
    pub const OUTSIDE_PAYMENTS_NOT_ALLOWED: &str = "outside_payments_not_allowed";
    /// 412: it has changed since the caller read it.
    pub const CHANGED_SINCE: &str = "changed_since";
    /// 410: the list has changed too much since its first page; begin again without a cursor.
    pub const CURSOR_EXPIRED: &str = "cursor_expired";
    /// 413: the body is longer than the node takes.
    pub const BODY_TOO_LARGE: &str = "body_too_large";
    /// 415: the body is not `application/json`.
    pub const UNSUPPORTED_MEDIA_TYPE: &str = "unsupported_media_type";
    /// 422: one or more fields are wrong; `errors` names them all.
    pub const INVALID_REQUEST: &str = "invalid_request";
    /// 422: the password is too easy to guess.
    pub const WEAK_PASSWORD: &str = "weak_password";
    /// 422: the key was used for another request.
    pub const IDEMPOTENCY_KEY_REUSED: &str = "idempotency_key_reused";
    /// 425: the drop opens at `opens_at`.
    pub const DROP_NOT_OPEN: &str = "drop_not_open";
    /// 428: the request must carry `If-Match`.
    pub const IF_MATCH_REQUIRED: &str = "if_match_required";
    /// 429: too many wrong passwords; `Retry-After` says how long to wait.
    pub const TOO_MANY_REQUESTS: &str = "too_many_requests";
    /// 429: the account or the address asks too often; `Retry-After` says how long to wait.
    pub const RATE_LIMITED: &str = "rate_limited";
    /// 500: a fault of the node.
    pub const INTERNAL: &str = "internal";
    /// 503: no majority of the nodes answers, so nothing was done.
    pub const NO_QUORUM: &str = "no_quorum";
    /// 503: whether it was done is not known; the same request with the same key settles it.
    pub const OUTCOME_UNKNOWN: &str = "outcome_unknown";
    /// 503: the node has more to do than it can; nothing was done.
    pub const OVERLOADED: &str = "overloaded";
    /// 503: so many nodes have no room on their disks that nothing can be written; nothing was done.
    pub const DISK_FULL: &str = "disk_full";
    /// 409: the creator's Stripe account is missing or cannot take payments.
    pub const SELLER_ACCOUNT_INACTIVE: &str = "seller_account_inactive";
    /// 409: after a restore, the drop could sell units again that lost orders have paid for.
    pub const LOST_SALES: &str = "lost_sales";
    /// 503: the payment gateway does not answer; nothing was changed.
    pub const GATEWAY_UNAVAILABLE: &str = "gateway_unavailable";
    /// 503: the bucket or the disk that holds pictures cannot be used. Nothing was changed.
    pub const STORAGE_UNAVAILABLE: &str = "storage_unavailable";
    /// 503: the node is making its search index; everything else is served.
    pub const SEARCH_REBUILDING: &str = "search_rebuilding";
    /// 503: the node is stopping; nothing was done.
    pub const STOPPING: &str = "stopping";
    /// 503: the node has not applied `Livedrop-Min-Index` in time.
    pub const BEHIND: &str = "behind";
}
