//! Error responses as `application/problem+json` (RFC 9457).

use axum::body::Body;
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, HeaderName, HeaderValue, header};
use livedrop_domain::books::payments;
use livedrop_domain::catalogue::{pictures, products};
use livedrop_domain::notifying::{messaging, notifications, webhooks};
use livedrop_domain::people::{accounts, follows, profiles, seller_details};
use livedrop_domain::selling::{draws, drops, orders, shipping, waitlist};
use livedrop_domain::{FatalError, Rejection, Timestamp, UnexpectedReply};
use livedrop_proto::input::InputError;
use livedrop_proto::rest;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::problem::{FieldError, MEDIA_TYPE};
use livedrop_telemetry::{Failure, LogBudget, RequestNotes};
use livedrop_translations::{Language, Text, TimeStyle, Value, t, text};

use super::error_codes::{self, ErrorCode};
use crate::auth::{Overloaded, QueueTooLong};
use livedrop_blob_store::address_keys::KeyError;
use livedrop_consensus::propose::ProposeError;
use livedrop_serializers::format;
use livedrop_workers::pictures::PictureError;

/// An error response. Its language is that of the request, which is looked at only when there is a problem.
#[derive(Debug, Clone)]
pub struct Problem(Box<Inner>);

/// A field that is not valid.
#[derive(Debug, Clone)]
pub struct InvalidField {
    pub pointer: String,
    /// It follows the name of the field: "must be 1 to 10".
    pub detail: Text,
}

#[derive(Debug, Clone)]
struct Inner {
    code: &'static ErrorCode,
    detail: Text,
    /// Another sentence.
    addition: Option<Text>,
    errors: Vec<InvalidField>,
    opens_at: Option<Time>,
    /// Names of the exceeded rate limits.
    violated_policies: Vec<String>,
    ticket: Option<String>,
    /// In seconds.
    retry_after: Option<u64>,
    /// The log index of the rejection.
    index: Option<u64>,
    headers: Vec<(HeaderName, HeaderValue)>,
    /// Whether the detail sends its reader to the shop's operator.
    refers_to_operator: bool,
}

impl Problem {
    pub fn new(code: &'static ErrorCode, detail: impl Into<Text>) -> Self {
        Problem(Box::new(Inner {
            code,
            detail: detail.into(),
            addition: None,
            errors: Vec::new(),
            opens_at: None,
            violated_policies: Vec::new(),
            ticket: None,
            retry_after: matches!(code.status, 429 | 503).then_some(1),
            index: None,
            headers: Vec::new(),
            refers_to_operator: false,
        }))
    }

    /// An invalid field. `pointer` is a JSON pointer, or the name of a parameter or header.
    pub fn field(pointer: impl Into<String>, detail: impl Into<Text>) -> Self {
        Problem::fields(vec![InvalidField { pointer: pointer.into(), detail: detail.into() }])
    }

    pub fn fields(errors: Vec<InvalidField>) -> Self {
        let mut problem = Problem::new(&error_codes::INVALID_REQUEST, describe_fields(&errors));
        problem.0.errors = errors;
        problem
    }

    /// `most` is the maximum body size in bytes.
    pub fn body_too_large(most: usize) -> Self {
        Problem::new(&error_codes::BODY_TOO_LARGE, at_most_bytes(most))
    }

    /// "There is no such order." Other languages choose a whole sentence by `what`, in `detail-not-found`.
    pub fn not_found(what: &str) -> Self {
        Problem::new(&error_codes::NOT_FOUND, text("detail-not-found").with("what", what))
    }

    /// As [`not_found`](Problem::not_found), with the id of a detail of its own.
    pub fn missing(detail: &'static str) -> Self {
        Problem::new(&error_codes::NOT_FOUND, text(detail))
    }

    pub fn unauthenticated(detail: impl Into<Text>) -> Self {
        Problem::new(&error_codes::UNAUTHENTICATED, detail)
            .with(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer realm=\"livedrop\""))
    }

    /// Replaces the detail, where the handler knows more than the state machine's rejection.
    pub fn with_detail(mut self, detail: Text) -> Self {
        self.0.detail = detail;
        self
    }

    /// Marks a problem that sends its reader to the operator. Its detail then ends with the request id, on whichever page
    /// it is shown, and `livedropctl trace` finds it by that id.
    pub fn refer_to_operator(mut self) -> Self {
        self.0.refers_to_operator = true;
        self
    }

    /// Adds a sentence to the detail.
    pub fn add_detail(mut self, sentence: impl Into<Text>) -> Self {
        self.0.addition = Some(sentence.into());
        self
    }

    /// For a failure after the request has changed something. All other 503s promise that it has not, and clients repeat
    /// them without a key.
    pub fn after_change(self) -> Self {
        match self.0.code.status {
            503 => Problem::new(&error_codes::OUTCOME_UNKNOWN, text("detail-unfinished")),
            _ => self,
        }
    }

    /// For a rejection that is about another field in this request than in most.
    pub fn with_field_renamed(mut self, usual: &str, pointer: &str) -> Self {
        if self.0.errors.is_empty() {
            return self;
        }

        for error in self.0.errors.iter_mut().filter(|error| error.pointer == usual) {
            error.pointer = pointer.into();
        }
        self.0.detail = describe_fields(&self.0.errors);
        self
    }

    pub fn at(mut self, index: u64) -> Self {
        self.0.index = Some(index);
        self
    }

    pub fn retry_after(mut self, seconds: u64) -> Self {
        self.0.retry_after = Some(seconds);
        self
    }

    /// Adds the name of an exceeded rate limit.
    pub fn violates(mut self, policy: &str) -> Self {
        self.0.violated_policies.push(policy.into());
        self
    }

    /// Adds what the second step of signing in needs.
    pub fn with_ticket(mut self, ticket: String) -> Self {
        self.0.ticket = Some(ticket);
        self
    }

    pub fn with(mut self, name: HeaderName, value: HeaderValue) -> Self {
        self.0.headers.push((name, value));
        self
    }

    pub fn code(&self) -> &'static ErrorCode {
        self.0.code
    }

    /// The log index of the rejection.
    pub fn index(&self) -> Option<u64> {
        self.0.index
    }

    pub fn opens_at(&self) -> Option<Time> {
        self.0.opens_at
    }

    pub fn detail(&self) -> &Text {
        &self.0.detail
    }

    /// The invalid fields in one line, in the language of this task.
    pub fn summary(&self) -> String {
        let error = |error: &InvalidField| format!("{} {}", error.pointer.trim_start_matches('/'), error.detail);
        self.0.errors.iter().map(error).collect::<Vec<_>>().join("; ")
    }

    #[cfg(test)]
    pub fn errors(&self) -> &[InvalidField] {
        &self.0.errors
    }

    /// For the operator's list of errors; `None` for a rejection.
    pub fn failure(&self) -> Option<Failure> {
        let Inner { code, detail, .. } = &*self.0;
        if code.status < 500 {
            return None;
        }
        Some(Language::English.within(|| Failure { code: code.name, title: t(code.title), detail: detail.to_string() }))
    }

    /// What is sent, in the language of this task.
    pub fn shape(&self, request_id: &str) -> rest::Problem {
        // A page may respond to a failed call with any status.
        if let Some(failure) = self.failure() {
            RequestNotes::note_failure(failure);
        }

        let Inner { code, detail, addition, errors, opens_at, violated_policies, ticket, .. } = &*self.0;
        let error =
            |error: &InvalidField| FieldError { pointer: error.pointer.clone(), detail: error.detail.to_string() };

        let mut detail = match addition {
            Some(addition) => format!("{detail} {addition}"),
            None => detail.to_string(),
        };
        // The reason of a field can be a whole sentence, which brings its own full stop.
        if let Some(reason) =
            errors.first().map(|first| first.detail.to_string()).filter(|reason| reason.ends_with('.'))
        {
            detail = detail.replacen(&format!("{reason}."), &reason, 1);
        }
        if self.0.refers_to_operator {
            static BUDGET: LogBudget = LogBudget::per_second(5);
            if BUDGET.admits() {
                tracing::info!(request_id, code = code.name, detail, "a visitor was referred to the operator");
            }
            detail = format!("{detail} {}", text("detail-request-id").with("id", request_id));
        }

        rest::Problem {
            kind: format!("/problems/{}", code.name),
            title: t(code.title).into(),
            status: code.status,
            detail,
            code: code.name.into(),
            request_id: request_id.into(),
            errors: errors.iter().map(error).collect(),
            opens_at: *opens_at,
            violated_policies: violated_policies.clone(),
            ticket: ticket.clone(),
        }
    }

    /// Renders the response for a request.
    pub fn render(self, request_id: &str, language: Language) -> Response {
        let body = language.within(|| self.shape(request_id));
        let body = serde_json::to_vec(&body).expect("a problem serializes to JSON");
        let mut response = Response::new(Body::from(body));
        let Inner { code, retry_after, index, headers, .. } = *self.0;
        *response.status_mut() = http::StatusCode::from_u16(code.status).expect("error codes have a valid status");
        let sent = response.headers_mut();
        sent.insert(header::CONTENT_TYPE, HeaderValue::from_static(MEDIA_TYPE));
        sent.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        if language != Language::English {
            sent.insert(header::CONTENT_LANGUAGE, HeaderValue::from_static(language.code()));
        }
        if let Some(seconds) = retry_after {
            sent.insert(header::RETRY_AFTER, seconds.into());
        }
        if let Some(index) = index {
            sent.insert(super::response::INDEX, index.into());
        }
        sent.extend(headers);
        response
    }
}

/// The detail of a problem with invalid fields. It names the first one, because many clients show or log only the detail.
fn describe_fields(errors: &[InvalidField]) -> Text {
    let Some(InvalidField { pointer, detail }) = errors.first() else { return text("field-out-of-range") };
    let first = if pointer.is_empty() {
        text("detail-invalid-body").with("why", detail)
    } else {
        text("detail-invalid-field").with("field", pointer.trim_start_matches('/')).with("why", detail)
    };

    if errors.len() == 1 {
        return first;
    }
    text("detail-invalid-fields").with("first", first).with("total", errors.len().to_string())
}

/// The language of an `Accept-Language`.
pub fn language_of(accepted: &HeaderValue) -> Language {
    accepted.to_str().map(Language::negotiate).unwrap_or_default()
}

/// The language that a request asks for, for what is read by people in an answer that is no problem.
pub fn requested_language(headers: &HeaderMap) -> Language {
    headers.get(header::ACCEPT_LANGUAGE).map(language_of).unwrap_or_default()
}

/// "must be 1 to 10"
pub fn from_to(least: u64, most: impl Into<Value>) -> Text {
    text("field-range").with("least", least).with("most", most)
}

/// "At most 65536 bytes."
pub fn at_most_bytes(most: usize) -> Text {
    text("detail-bytes").with("most", most)
}

/// "must be at most 10", of a list.
pub fn list_of(most: usize) -> Text {
    text("field-list").with("most", most)
}

/// The details of an error of `livedrop_proto::input`.
pub fn input_detail(why: &InputError) -> Text {
    why.translated(text, Text::with, Text::with)
}

/// The problem is rendered by [`HttpService`](super::HttpService), which knows the request id.
impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let mut response = Response::new(Body::empty());
        *response.status_mut() =
            http::StatusCode::from_u16(self.code().status).expect("error codes have a valid status");
        response.extensions_mut().insert(self);
        response
    }
}

impl From<ProposeError> for Problem {
    fn from(why: ProposeError) -> Self {
        match why {
            ProposeError::NoQuorum => Problem::new(&error_codes::NO_QUORUM, text("detail-no-quorum")),
            ProposeError::Overloaded => Problem::from(Overloaded),
            ProposeError::DiskFull => Problem::new(&error_codes::DISK_FULL, text("detail-disk-full")).retry_after(5),
            ProposeError::DiskHangs => Problem::new(&error_codes::OVERLOADED, text("detail-disk-hangs")),
            ProposeError::Unknown => Problem::new(&error_codes::OUTCOME_UNKNOWN, text("detail-outcome-unknown")),
        }
    }
}

impl From<Overloaded> for Problem {
    fn from(Overloaded: Overloaded) -> Self {
        Problem::new(&error_codes::OVERLOADED, text("detail-overloaded"))
    }
}

impl From<QueueTooLong> for Problem {
    fn from(QueueTooLong { estimate }: QueueTooLong) -> Self {
        Problem::new(&error_codes::OVERLOADED, text("detail-sign-in-line")).retry_after(estimate.as_secs() + 1)
    }
}

/// An internal error. It is logged here, and its details are not sent to the client.
impl From<FatalError> for Problem {
    fn from(fault: FatalError) -> Self {
        tracing::error!(%fault, "a request failed");
        Problem::new(&error_codes::INTERNAL, text("detail-logged"))
    }
}

impl From<UnexpectedReply> for Problem {
    fn from(error: UnexpectedReply) -> Self {
        tracing::error!(%error, "the outcome of a command could not be read");
        Problem::new(&error_codes::INTERNAL, text("detail-logged"))
    }
}

impl From<KeyError> for Problem {
    fn from(error: KeyError) -> Self {
        match error {
            KeyError::NoQuorum => Problem::from(ProposeError::NoQuorum),
            KeyError::SlowDisk => Problem::from(ProposeError::DiskHangs),
            KeyError::Io(error) => Problem::from(FatalError::new("writing an address key", error)),
        }
    }
}

impl From<PictureError> for Problem {
    fn from(error: PictureError) -> Self {
        match error {
            PictureError::Refused(why) => Problem::new(&error_codes::INVALID_REQUEST, why),
            PictureError::Busy => Problem::new(&error_codes::OVERLOADED, text("detail-pictures-busy")),
            PictureError::NoQuorum => Problem::from(ProposeError::NoQuorum),
            PictureError::Unavailable(why) => Problem::new(&error_codes::STORAGE_UNAVAILABLE, why).retry_after(5),
        }
    }
}

impl From<Rejection> for Problem {
    fn from(rejection: Rejection) -> Self {
        match rejection {
            Rejection::KeyReused => Problem::new(&error_codes::IDEMPOTENCY_KEY_REUSED, text("detail-key-reused")),
            Rejection::Accounts(rejection) => account(rejection),
            Rejection::Products(rejection) => product(rejection),
            Rejection::Drops(rejection) => drop(rejection),
            Rejection::Draws(rejection) => draw(rejection),
            Rejection::Earnings(rejection) => super::handlers::earnings::payouts::problem(rejection),
            Rejection::Sellers(rejection) => super::handlers::sellers::problem(&rejection),
            Rejection::Connect(rejection) => super::handlers::connect::problem(&rejection),
            Rejection::Shelf(rejection) => super::handlers::shelf::problem(rejection),
            Rejection::Orders(rejection) => order(rejection),
            Rejection::Payments(rejection) => payment(rejection),
            Rejection::Webhooks(rejection) => webhook(rejection),
            Rejection::Waitlist(rejection) => waitlist(rejection),
            Rejection::Shipping(rejection) => parcel(rejection),
            Rejection::Follows(rejection) => follow(rejection),
            Rejection::Messaging(rejection) => message(rejection),
            Rejection::CreatorMessages(rejection) => super::handlers::creator_messages::problem(&rejection),
            Rejection::Pictures(rejection) => picture(rejection),
            Rejection::Handles(rejection) => super::handlers::links::problem(&rejection),
            Rejection::Reports(rejection) => super::handlers::abuse_reports::problem(rejection),
            Rejection::Withdrawals(rejection) => super::handlers::withdrawals::problem(rejection),
            Rejection::Profiles(profiles::Rejection::BadField) => out_of_range(),
            Rejection::Profiles(profiles::Rejection::PictureNotFound) => picture_not_found("/picture"),
            Rejection::Profiles(profiles::Rejection::BannerNotFound) => picture_not_found("/banner"),
            Rejection::SellerDetails(seller_details::Rejection::BadField) => out_of_range(),
            Rejection::Discounts(rejection) => super::handlers::discount_codes::problem(rejection),
            Rejection::DropDefaults(livedrop_domain::selling::drop_defaults::Rejection::BadField) => out_of_range(),
            Rejection::Notifications(notifications::Rejection::BadField) => {
                Problem::field("/muted_creators", list_of(notifications::MUTED_MAX))
            }
            Rejection::Sandbox(livedrop_domain::books::sandbox::Rejection::WrongStatus { .. }) => {
                Problem::new(&error_codes::WRONG_STATUS, text("bank-decided"))
            }
            Rejection::Sandbox(_) => {
                Problem::new(&error_codes::INTERNAL, "The node proposed a command of the payment gateway.")
            }
            Rejection::Members(_) | Rejection::Cdn(_) | Rejection::Backups(_) | Rejection::Https(_) => {
                Problem::new(&error_codes::INTERNAL, "The node proposed an internal command.")
            }
        }
    }
}

fn out_of_range() -> Problem {
    Problem::field("", text("field-out-of-range"))
}

fn account(rejection: accounts::Rejection) -> Problem {
    use accounts::Rejection::*;
    match rejection {
        EmailTaken => Problem::new(&error_codes::EMAIL_TAKEN, text("detail-email-taken")),
        AccountNotFound => Problem::unauthenticated(text("detail-account-gone")),
        SessionEnded => Problem::unauthenticated(text("detail-session-ended")),
        BadField => out_of_range(),
        Disabled => super::handlers::accounts::account_disabled(),
        ChangedSince => Problem::new(&error_codes::ACCOUNT_CHANGED, text("detail-account-changed")),
        KeyNotFound => Problem::not_found("key"),
        TooManyKeys => Problem::new(
            &error_codes::TOO_MANY_KEYS,
            format!("At most {} keys can be valid at a time. Revoke one, or wait.", accounts::SIGNING_KEYS_MAX),
        ),
        NotFound => Problem::missing("detail-no-key-or-link"),
        ChangedRecently { until } => {
            let detail = text("detail-email-changed-recently").with("day", day(until));
            Problem::new(&error_codes::WRONG_STATUS, detail)
        }
        TooMany => {
            let detail = text("detail-keys-full").with("most", accounts::API_KEYS_MAX);
            Problem::new(&error_codes::TOO_MANY_KEYS, detail)
        }
        SecondFactorNeeded => Problem::new(&error_codes::SECOND_FACTOR_REQUIRED, text("detail-second-factor")),
        ProofUsed => Problem::new(&error_codes::BAD_CREDENTIALS, text("detail-proof-used")),
        Guest => Problem::new(&error_codes::SIGN_IN_AGAIN, text("detail-guest")),
        EmailConfirmed => Problem::new(&error_codes::WRONG_STATUS, text("detail-email-confirmed")),
        EmailFollowsSite => Problem::new(&error_codes::WRONG_STATUS, text("detail-email-follows-site")),
        OwnSignInNeeded => Problem::new(&error_codes::OWN_SIGN_IN_REQUIRED, text("detail-own-sign-in")),
        LinkEnded => Problem::missing("detail-sign-in-link-ended"),
        TooManyCorrections => {
            Problem::new(&error_codes::WRONG_STATUS, text("detail-too-many-corrections")).refer_to_operator()
        }
    }
}

/// A day as in "12 March".
pub fn day(at: Timestamp) -> Value {
    let at = jiff::Timestamp::from_millisecond(at.0 as i64).unwrap_or_default();
    Value::Time(at.to_zoned_datetime(jiff::tz::TimeZone::UTC), TimeStyle::Day)
}

fn product(rejection: products::Rejection) -> Problem {
    use products::Rejection::*;
    match rejection {
        NotACreator => Problem::new(&error_codes::FORBIDDEN, text("detail-creators-only")),
        NotFound => Problem::not_found("product"),
        Changed { version } => changed_since(version),
        Retired => Problem::new(&error_codes::PRODUCT_RETIRED, text("detail-product-retired")),
        BadField => out_of_range(),
        IdTaken => Problem::new(&error_codes::OUTCOME_UNKNOWN, text("detail-product-unknown")),
        PictureNotFound => picture_not_found("/pictures"),
        InDrop => Problem::field("/draft", text("field-draft-in-drop")),
        SkuTaken { sku, product_id, name } => {
            let detail = text("detail-sku-taken").with("sku", sku).with("name", name);
            Problem::new(&error_codes::SKU_TAKEN, detail.with("id", product_id.to_string()))
        }
    }
}

fn picture_not_found(pointer: &str) -> Problem {
    Problem::field(pointer, text("field-own-pictures"))
}

fn picture(rejection: pictures::Rejection) -> Problem {
    use pictures::Rejection::*;
    match rejection {
        BadField => out_of_range(),
        NotFound => Problem::not_found("picture"),
        IdTaken | WrongState => Problem::new(&error_codes::WRONG_STATUS, text("detail-picture-stored")),
        OverQuota { used_bytes, quota_bytes } => {
            let detail = text("detail-pictures-full").with("used", used_bytes >> 20).with("quota", quota_bytes >> 20);
            Problem::new(&error_codes::PICTURES_FULL, detail)
        }
    }
}

fn drop(rejection: drops::Rejection) -> Problem {
    use drops::Rejection::*;
    match rejection {
        NotFound => Problem::not_found("drop"),
        WrongStatus { status } => {
            let detail = text("detail-drop-status").with("status", format::drop_status(status));
            Problem::new(&error_codes::WRONG_STATUS, detail)
        }
        UnknownSku => Problem::field("/sku", text("field-variant")),
        EndsTooEarly => Problem::field("/ends_at", text("field-ends-at")),
        BadField => out_of_range(),
        IdTaken => Problem::new(&error_codes::OUTCOME_UNKNOWN, text("detail-drop-unknown")),
        ChangedSince { version } => changed_since(version),
        LimitNotRaised { limit: 0 } => Problem::field("/per_customer_limit", text("field-limit-not-now")),
        LimitNotRaised { limit } => {
            Problem::field("/per_customer_limit", text("field-limit-least").with("limit", limit))
        }
        NotAvailable { available } => {
            Problem::new(&error_codes::SOLD_OUT, text("detail-withdraw-most").with("available", available))
        }
        NeedsNoParcel => Problem::new(&error_codes::WRONG_STATUS, text("detail-drop-no-parcels")),
        NotLater => Problem::field("/ships_by", text("field-later-day")),
        BadTerms => Problem::field("/ships_to", text("field-is-out-of-range")),
        BadEarlyAccess => Problem::field("/main_drop_id", text("field-early-access")),
        BadEdition => Problem::field("/timed_edition", text("field-edition")),
        NoQuantity => Problem::new(&error_codes::WRONG_STATUS, text("detail-edition-no-quantity")),
        WrongCurrency => Problem::field("/price/currency", text("field-price-currency")),
        BadPickup => Problem::field("/pickup/slots", text("field-pickup-last-slot")),
        PickupFixed => Problem::field("/pickup", text("field-pickup-fixed")),
        NoSlotLeft => Problem::field("/pickup/slots", text("field-pickup-no-slot-left")),
        ItemProduct { item } => Problem::field(format!("/items/{item}/product_id"), text("field-item-product")),
        ItemCurrency { item } => Problem::field(format!("/items/{item}/product_id"), text("field-item-currency")),
        ItemTakenDown { item } => Problem::field(format!("/items/{item}/product_id"), text("field-item-taken-down")),
        SkuTaken { item } => Problem::field(format!("/items/{item}/sku"), text("field-item-sku")),
        ItemLimit { item } => Problem::field(format!("/items/{item}/product_limit"), text("field-item-limit")),
        ItemChange { sku, refusal } => item_change(&sku, refusal),
        TooManyItems => Problem::field("/items", text("field-items-full").with("most", drops::ITEMS_MAX)),
        RunExists { drop_id } => {
            Problem::new(&error_codes::RUN_EXISTS, text("detail-run-exists").with("drop", drop_id.to_string()))
        }
        NoReducedRateIn { name, .. } => {
            Problem::new(&error_codes::WRONG_STATUS, text("detail-no-reduced-rate-in").with("name", name))
        }
        BadRepeat => Problem::field("/repeats", text("field-repeats")),
        HasEntrants => Problem::new(&error_codes::HAS_ENTRANTS, text("detail-has-entrants")),
        BadSource => Problem::field("/units_from", text("field-units-from")),
        UnitsGone { sku, left, moved_to } => {
            let detail = match moved_to {
                Some(id) => text("detail-units-moved").with("drop", id.to_string()),
                None => text("detail-units-gone"),
            };
            Problem::new(&error_codes::SOLD_OUT, detail.with("sku", sku).with("left", left))
        }
        EarlyItemLimit { item } => {
            Problem::field(format!("/items/{item}/product_limit"), text("field-early-item-limit"))
        }
        BadDraw => Problem::field("/draw_at", text("field-draw-at")),
        DrawFixed => Problem::field("/draw_at", text("field-draw-fixed")),
        DrawTooSoon => Problem::field("/draw_at", text("field-draw-too-soon")),
        TakenDown => Problem::new(&error_codes::TAKEN_DOWN, text("detail-taken-down")),
    }
}

fn item_change(sku: &str, refusal: drops::ChangeRefusal) -> Problem {
    use drops::ChangeRefusal::*;
    let about = |id| text(id).with("sku", sku);
    match refusal {
        UnknownSku => Problem::field("/changes", about("field-change-sku")),
        Changed => Problem::new(&error_codes::ITEM_CHANGED, about("detail-item-changed")),
        Held => Problem::new(&error_codes::WRONG_STATUS, about("detail-item-held")),
        TooFew { least } => Problem::new(&error_codes::SOLD_OUT, about("detail-item-too-few").with("least", least)),
        TakenDown => Problem::new(&error_codes::TAKEN_DOWN, text("detail-taken-down")),
    }
}

fn order(rejection: orders::Rejection) -> Problem {
    use orders::Rejection::*;
    match rejection {
        BadQuantity => Problem::field("/quantity", from_to(1, orders::QUANTITY_MAX)),
        DropNotFound => Problem::not_found("drop"),
        NotOpen { opens_at } => not_open(opens_at),
        Paused => Problem::new(&error_codes::DROP_PAUSED, text("detail-drop-paused")),
        Ended => Problem::new(&error_codes::DROP_ENDED, text("detail-drop-ended")),
        UnknownSku => Problem::field("/sku", text("field-variant-needed")),
        LimitReached { limit } => limit_reached(limit),
        MailboxLimitReached { limit } => mailbox_limit(text("detail-mailbox-limit").with("limit", limit)),
        MustWait { wait_ms } => must_wait(&error_codes::TOO_MANY_UNPAID_HOLDS, text("detail-unpaid-holds"), wait_ms),
        EntrantsFirst { wait_ms } => must_wait(&error_codes::ENTRANTS_FIRST, text("detail-entrants-first"), wait_ms),
        ShareReached => Problem::new(&error_codes::SHARE_REACHED, text("detail-share-reached"))
            .add_detail(text("detail-share-remedy")),
        TooManyUnpaid { limit } => {
            Problem::new(&error_codes::TOO_MANY_UNPAID, text("detail-too-many-unpaid").with("limit", limit))
        }
        SoldOut => Problem::new(&error_codes::SOLD_OUT, text("detail-sold-out")),
        IdTaken => Problem::new(&error_codes::OUTCOME_UNKNOWN, text("detail-order-unknown")),
        EmailNotVerified => email_not_verified(),
        DrawOnly => draw_only(),
        AccessNeeded => access_needed(),
        WrongCode => Problem::field("/code", text("field-access-code")),
        ItemUnavailable => Problem::new(&error_codes::ITEM_UNAVAILABLE, text("detail-line-unavailable")),
        NoPickupTime => Problem::new(&error_codes::ITEM_UNAVAILABLE, text("detail-no-pickup-time")),
        ProductLimitReached { limit } => {
            Problem::new(&error_codes::PRODUCT_LIMIT_REACHED, text("detail-line-product-limit").with("limit", limit))
        }
        NotFound => Problem::not_found("order"),
        NoCart => Problem::new(&error_codes::NO_CART, text("detail-line-no-cart")),
        LongHold => Problem::new(&error_codes::NO_CART, text("detail-line-long-hold")),
        WrongStatus { status: orders::Status::Paying } => {
            Problem::new(&error_codes::WRONG_STATUS, text("detail-line-while-paying"))
        }
        HoldOver | WrongStatus { status: orders::Status::Expired } => {
            Problem::new(&error_codes::HOLD_ENDED, text("detail-hold-ended"))
        }
        WrongStatus { status } => order_is(status),
        CartFull => {
            let detail = text("detail-line-cart-full").with("lines", orders::LINES_MAX);
            Problem::new(&error_codes::CART_FULL, detail.with("units", orders::QUANTITY_MAX))
        }
        AmountRequired => Problem::new(&error_codes::AMOUNT_CHANGED, text("detail-line-own-price")),
        EmailMissing => Problem::new(&error_codes::EMAIL_NOT_VERIFIED, text("guest-no-email")),
        UnitsGone => Problem::new(&error_codes::HOLD_ENDED, text("detail-paid-too-late")),
        ParcelBusy => Problem::new(&error_codes::SHARED_PARCEL, text("detail-parcel-busy")),
        ParcelClosed => Problem::new(&error_codes::AMOUNT_CHANGED, text("detail-parcel-closed")),
        BadMetadata => bad_metadata(),
        BuyerDeleted => Problem::new(&error_codes::WRONG_STATUS, text("detail-metadata-buyer-deleted")),
    }
}

pub fn bad_metadata() -> Problem {
    let detail = text("field-metadata")
        .with("keys", orders::Metadata::KEYS_MAX)
        .with("key", orders::Metadata::KEY_MAX)
        .with("value", orders::Metadata::VALUE_MAX)
        .with("bytes", orders::Metadata::BYTES_MAX);
    Problem::field("/metadata", detail)
}

/// A refusal that ends after a time, which `detail` gives in minutes.
pub fn must_wait(code: &'static ErrorCode, detail: Text, wait_ms: u64) -> Problem {
    Problem::new(code, detail.with("minutes", wait_ms.div_ceil(60_000))).retry_after(wait_ms.div_ceil(1_000))
}

/// A time in a detail.
pub fn exact_time(at: Time) -> Value {
    Value::Time(at.timestamp().to_zoned_datetime(jiff::tz::TimeZone::UTC), TimeStyle::Exact)
}

fn not_open(opens_at: Timestamp) -> Problem {
    let opens_at = format::time(opens_at);
    let mut problem =
        Problem::new(&error_codes::DROP_NOT_OPEN, text("detail-drop-opens").with("at", exact_time(opens_at)));
    problem.0.opens_at = Some(opens_at);
    problem
}

fn waitlist(rejection: waitlist::Rejection) -> Problem {
    use waitlist::Rejection::*;
    match rejection {
        DropNotFound => Problem::not_found("drop"),
        NotOpen { opens_at } => not_open(opens_at),
        Ended => Problem::new(&error_codes::DROP_ENDED, text("detail-drop-ended")),
        UnknownSku => Problem::field("/sku", text("field-variant-needed")),
        BadQuantity => Problem::field("/quantity", from_to(1, waitlist::QUANTITY_MAX)),
        AlreadyWaiting => Problem::new(&error_codes::ALREADY_WAITING, text("detail-already-waiting")),
        LimitReached { limit } => limit_reached(limit),
        MailboxLimitReached { limit } => mailbox_limit(text("detail-mailbox-limit").with("limit", limit)),
        MailboxWaiting => mailbox_limit(text("detail-mailbox-waiting")),
        BadPicks => Problem::field("/picks", text("field-picks").with("most", waitlist::PICKS_MAX)),
        UnknownPick { index } => Problem::field(format!("/picks/{index}/sku"), text("field-variant-needed")),
        UnavailablePick { index } => Problem::field(format!("/picks/{index}/sku"), text("field-pick-withdrawn")),
        PicksChanged => Problem::new(&error_codes::PICKS_CHANGED, text("detail-picks-changed")),
        UnitsAvailable => Problem::new(&error_codes::UNITS_AVAILABLE, text("detail-units-available")),
        Closed => Problem::new(&error_codes::WAITLIST_CLOSED, text("detail-waitlist-closed")),
        LineFull => {
            Problem::new(&error_codes::LINE_FULL, text("detail-line-full").with("most", waitlist::WAITLIST_MAX))
        }
        IdTaken => Problem::new(&error_codes::OUTCOME_UNKNOWN, text("detail-line-unknown")),
        EmailNotVerified => email_not_verified(),
        DrawOnly => draw_only(),
        AccessNeeded => access_needed(),
    }
}

fn draw(rejection: draws::Rejection) -> Problem {
    use draws::Rejection::*;
    match rejection {
        DropNotFound => Problem::not_found("drop"),
        NoDraw => Problem::new(&error_codes::WRONG_STATUS, text("detail-no-draw-here")),
        NotOpen { opens_at } => not_open(opens_at),
        Paused => Problem::new(&error_codes::DROP_PAUSED, text("detail-drop-paused")),
        Ended => Problem::new(&error_codes::DROP_ENDED, text("detail-drop-ended")),
        Closed { closes_at } => Problem::new(
            &error_codes::DRAW_CLOSED,
            text("detail-draw-closed").with("at", exact_time(format::time(closes_at))),
        ),
        UnknownSku => Problem::field("/sku", text("field-variant-needed")),
        BadQuantity => Problem::field("/quantity", from_to(1, waitlist::QUANTITY_MAX)),
        EmailNotVerified => email_not_verified(),
        AccessNeeded => access_needed(),
        LimitReached { limit } => limit_reached(limit),
        Full => Problem::new(&error_codes::LINE_FULL, text("detail-draw-full").with("most", draws::ENTRANTS_MAX)),
        IdTaken => Problem::new(&error_codes::OUTCOME_UNKNOWN, text("detail-entry-unknown")),
        MailboxEntered => mailbox_limit(text("detail-mailbox-entered")),
        BadChoices => super::handlers::picks::invalid_choices(),
        WrongRound => Problem::field("/signature", text("field-draw-round")),
    }
}

fn draw_only() -> Problem {
    Problem::new(&error_codes::DRAW_ONLY, text("detail-draw-only"))
}

fn mailbox_limit(detail: Text) -> Problem {
    Problem::new(&error_codes::MAILBOX_LIMIT_REACHED, detail)
}

fn limit_reached(limit: u32) -> Problem {
    Problem::new(&error_codes::LIMIT_REACHED, text("detail-limit").with("limit", limit))
}

fn access_needed() -> Problem {
    Problem::new(&error_codes::ACCESS_NEEDED, text("detail-access-needed"))
}

fn order_is(status: orders::Status) -> Problem {
    let detail = text("detail-order-status").with("status", format::order_status(status));
    Problem::new(&error_codes::WRONG_STATUS, detail)
}

fn payment(rejection: payments::Rejection) -> Problem {
    use payments::Rejection::*;
    match rejection {
        NotFound => Problem::not_found("order"),
        WrongStatus { status } => order_is(status),
        HoldOver => Problem::new(&error_codes::HOLD_ENDED, text("detail-hold-ended")),
        BadMethod => super::handlers::orders::pay::invalid_method(),
        BadAmount { left: 0 } => Problem::field("/amount", text("field-no-money-left")),
        BadAmount { left } => Problem::field("/amount", text("field-refund-left").with("left", left)),
        NoShippingLeft => Problem::field("/shipping", text("field-no-shipping-left")),
        RefundableChanged => Problem::new(&error_codes::WRONG_STATUS, text("detail-refundable-changed")),
        RestockShipped => Problem::field("/restock", text("field-restock-shipped")),
        RestockNeedsAll => Problem::field("/restock", text("field-restock")),
        WrongGateway => Problem::new(&error_codes::GATEWAY_UNAVAILABLE, text("detail-wrong-gateway")),
        Disputed => Problem::new(&error_codes::WRONG_STATUS, text("detail-disputed")),
        AmountChanged => Problem::new(&error_codes::AMOUNT_CHANGED, text("detail-amount-changed")),
        TermsNotAccepted => Problem::new(&error_codes::TERMS_NOT_ACCEPTED, text("detail-terms-not-accepted")),
        OwnCheckout => Problem::new(&error_codes::OWN_CHECKOUT, text("detail-own-checkout")),
        AlreadyPaid => Problem::new(&error_codes::ALREADY_PAID, text("detail-already-paid")),
        PaymentUnderWay => Problem::new(&error_codes::PAYMENT_UNDER_WAY, text("detail-payment-under-way")),
        AddressRequired => Problem::new(&error_codes::ADDRESS_REQUIRED, text("detail-address-required")),
        SlotRequired => Problem::new(&error_codes::ADDRESS_REQUIRED, text("detail-slot-required")),
        BadUnits { left } => Problem::field("/units", text("field-units-left").with("left", left)),
        LinesRequired => Problem::field("/units", text("field-lines-required")),
        BadLine(line) => super::handlers::orders::line_units::bad_line(line),
        FreeUnits => Problem::field("/lines", text("field-free-units")),
        TooManyRefunds => {
            let detail = text("detail-refunds-full").with("most", payments::REFUNDS_MAX);
            Problem::new(&error_codes::TOO_MANY_REFUNDS, detail)
        }
        Stale { .. } => {
            Problem::new(&error_codes::INTERNAL, "The node proposed an internal command of the payment worker.")
        }
    }
}

fn parcel(rejection: shipping::Rejection) -> Problem {
    use shipping::Rejection::*;
    match rejection {
        NotFound => Problem::not_found("order"),
        WrongStatus { status } => order_is(status),
        NeedsNoParcel => Problem::new(&error_codes::WRONG_STATUS, text("detail-order-no-parcel")),
        ShipmentNotFound => Problem::missing("detail-no-shipment"),
        SharedParcel => Problem::new(&error_codes::SHARED_PARCEL, text("detail-shared-parcel")),
        DifferenceChanged => Problem::new(&error_codes::AMOUNT_CHANGED, text("detail-difference-changed")),
        OtherRates => Problem::field("/region", text("field-region-stays")),
        DuplicateShipment => Problem::field("/number", text("field-shipment-exists")),
        TooManyCorrections => {
            let detail = text("detail-corrections-full").with("most", shipping::CORRECTIONS_MAX);
            Problem::new(&error_codes::WRONG_STATUS, detail)
        }
        Swap(refusal) => super::handlers::sales::swaps::refusal(refusal),
        AddressChanged => Problem::new(&error_codes::WRONG_STATUS, text("detail-address-changed")),
        NoPickup => Problem::new(&error_codes::WRONG_STATUS, text("detail-no-pickup")),
        SlotNotOffered => Problem::field("/starts_at", text("field-slot-not-offered")),
        SlotFull => Problem::new(&error_codes::SLOT_FULL, text("detail-slot-full")),
        SellerMoves => Problem::new(&error_codes::WRONG_STATUS, text("detail-pickup-seller-moves")),
        AlreadyCollected => Problem::new(&error_codes::WRONG_STATUS, text("detail-pickup-collected")),
        SlotNotBegun => Problem::new(&error_codes::WRONG_STATUS, text("detail-slot-not-begun")),
        AlreadySent => Problem::new(&error_codes::WRONG_STATUS, text("detail-order-sent")),
        NotServed => Problem::field("/country", text("field-not-served")),
        OtherCountry { country } => {
            Problem::field("/country", text("field-country-stays").with("country", country.to_string()))
        }
        KeyDestroyed => Problem::new(&error_codes::OVERLOADED, text("detail-address-key")),
        BadField => out_of_range(),
    }
}

fn webhook(rejection: webhooks::Rejection) -> Problem {
    use webhooks::Rejection::*;
    match rejection {
        NotFound => Problem::missing("detail-no-endpoint-or-delivery"),
        BadField => out_of_range(),
        IdTaken => Problem::new(&error_codes::OUTCOME_UNKNOWN, text("detail-endpoint-unknown")),
        TooManyEndpoints => {
            let detail = text("detail-endpoints-full").with("most", webhooks::ENDPOINTS_MAX);
            Problem::new(&error_codes::TOO_MANY_ENDPOINTS, detail)
        }
        Disabled => Problem::new(&error_codes::WRONG_STATUS, text("detail-endpoint-disabled")),
        Stale { .. } | StaleAttempt { .. } => {
            Problem::new(&error_codes::INTERNAL, "The node proposed an internal command of the webhook dispatcher.")
        }
    }
}

fn follow(rejection: follows::Rejection) -> Problem {
    use follows::Rejection::*;
    match rejection {
        CreatorNotFound => Problem::not_found("creator"),
        Yourself => Problem::field("creator_id", text("field-other-account")),
        TooMany => {
            let detail = text("detail-following-full").with("most", follows::FOLLOWING_MAX);
            Problem::new(&error_codes::TOO_MANY_FOLLOWED, detail)
        }
        BadField => Problem::field("/followers", list_of(follows::IMPORT_MAX)),
    }
}

fn message(rejection: messaging::Rejection) -> Problem {
    use messaging::Rejection::*;
    match rejection {
        BadField => out_of_range(),
        NotFound => Problem::not_found("mail or invitation"),
        WrongState => Problem::new(&error_codes::WRONG_STATUS, text("detail-mail-state")),
        NotVerified => email_not_verified(),
        InvitationsStopped => Problem::new(&error_codes::WRONG_STATUS, text("invitations-stopped")).refer_to_operator(),
        TooMany { left } => {
            let detail = text("field-invitations").with("left", left).with("most", messaging::INVITATIONS_MAX);
            Problem::field("/people", detail)
        }
        Stale => Problem::new(&error_codes::INTERNAL, "The node proposed an internal command of the mail worker."),
    }
}

fn email_not_verified() -> Problem {
    Problem::new(&error_codes::EMAIL_NOT_VERIFIED, text("detail-email-not-verified"))
}

fn changed_since(version: u64) -> Problem {
    let detail = text("detail-changed-since").with("version", version.to_string());
    Problem::new(&error_codes::CHANGED_SINCE, detail)
}

#[cfg(test)]
mod tests {
    use livedrop_proto::input;
    use livedrop_spreadsheets::{ImportFile, PEOPLE_COLUMNS, ReadOptions, UPLOAD_ROWS_MAX};

    use super::*;

    fn why<T>(read: Result<T, InputError>) -> InputError {
        read.err().expect("it is wrong")
    }

    fn first_person(list: &str) -> Result<Option<String>, InputError> {
        let file = ImportFile::read(list.into(), PEOPLE_COLUMNS)?;
        file.people().next().expect("the list is not empty").result
    }

    #[test]
    fn errors_of_input_have_the_same_english_text_everywhere() {
        let long = "ada@example.com\n".repeat(UPLOAD_ROWS_MAX + 1).into_bytes();
        for error in [
            why(input::parse_count("")),
            why(input::parse_count("1.000")),
            why(input::parse_count("ten")),
            why(input::parse_count("99999999999999999999")),
            why(input::parse_amount("", "EUR")),
            why(input::parse_amount("1,234", "EUR")),
            why(input::parse_amount("1.2.3", "EUR")),
            why(input::parse_amount("49.5051", "EUR")),
            why(input::parse_amount("7.5", "JPY")),
            why(input::parse_amount("$25", "EUR")),
            why(input::parse_amount("about 25", "EUR")),
            why(input::parse_percent("101")),
            why(input::parse_sizes("S 40, M")),
            why(input::parse_sizes("S 40, S 10")),
            why(input::parse_sizes("S 40, M 0")),
            why(input::parse_sizes("EU 38 100")),
            why(input::parse_sizes("S 40 M 60")),
            why(input::parse_shipping_rates("DE", "EUR")),
            why(input::parse_shipping_rates("Berlin 5", "EUR")),
            why(input::parse_day("tomorrow")),
            why(input::parse_timestamp("", None)),
            why(input::parse_timestamp("2027-06-15", None)),
            why(input::parse_timestamp("2027-06-15 18:00", None)),
            why(input::parse_timestamp("2027-06-15 18:00", Some("Europe/Nowhere"))),
            why(input::parse_timestamp("2027-03-28 02:30", Some("Europe/Berlin"))),
            why(input::parse_timestamp("2027-10-31 02:30", Some("Europe/Berlin"))),
            why(input::normalize_email("")),
            why(input::normalize_email("ada")),
            why(input::normalize_email("ada@")),
            why(input::normalize_email("ada lovelace@example.com")),
            why(input::parse_link("http://example.com")),
            why(input::parse_image_url("http://example.com/lamp.jpg")),
            why(livedrop_spreadsheets::text(&[0x8a, 0x8b, 0x8c, 0x8d])),
            why(first_person("email\nada@example.com,Ada\n")),
            why(first_person("email\n\"ada@example.com\nben@example.com\n")),
            why(ImportFile::read_with(long, ReadOptions::UPLOAD, PEOPLE_COLUMNS)),
            InputError::new("must be later than 1970"),
        ] {
            let details = Language::ALL.map(|language| input_detail(&error).in_language(language));
            assert_eq!(details[0], error.to_string());
            assert!(
                details.iter().all(|detail| !detail.contains("{$") && !detail.starts_with("input-")),
                "{details:?}"
            );
        }
    }

    #[test]
    fn the_detail_names_the_first_invalid_field() {
        let detail = |problem: Problem| problem.shape("").detail;
        let invalid = |pointer: &str| InvalidField { pointer: pointer.to_owned(), detail: text("field-unique") };

        let one = Problem::fields(vec![invalid("/items/1/sku")]);
        assert_eq!(detail(one), "Invalid field `items/1/sku`: must be unique.");
        let two = Problem::fields(vec![invalid("/name"), invalid("/tags")]);
        assert_eq!(detail(two), "Invalid field `name`: must be unique. `errors` lists all 2 mistakes.");
        let whole = Problem::field("", text("field-json-object"));
        assert_eq!(detail(whole), "Invalid request body: must be an object.");

        let renamed = Problem::fields(vec![invalid("/amount")]).with_field_renamed("/amount", "/shipping_amount");
        assert_eq!(detail(renamed), "Invalid field `shipping_amount`: must be unique.");
    }

    #[test]
    fn times_are_for_programs_in_english_and_for_people_in_other_languages() {
        let problem = not_open(Timestamp(1_804_179_600_000));
        let details = Language::ALL.map(|language| language.within(|| problem.shape("").detail));
        let expected = [
            "The drop opens at 2027-03-04T17:00:00.000Z.",
            "Der Drop startet am 4. März 2027, 17:00 UTC.",
            "Le drop ouvre le 4 mars 2027, 17:00 UTC.",
            "El drop empieza el 4 de marzo de 2027, 17:00 UTC.",
        ];
        assert_eq!(details, expected);
        let skipped = why(input::parse_timestamp("2027-03-28 02:30", Some("Europe/Berlin")));
        let german = input_detail(&skipped).in_language(Language::German);
        assert!(german.starts_with("02:30 gibt es am 28. März 2027 in Europe/Berlin nicht"), "{german}");
    }
}
