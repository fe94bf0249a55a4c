//! What creators write to their followers, or to the buyers of a drop or a pickup time.

use std::collections::BTreeSet;

use axum::extract::{Path, State};
use http::{HeaderMap, StatusCode};
use livedrop_domain::notifying::creator_messages::{
    self, Audience, BuyerLimit, Content, DELAY_MAX_MS, Message, PER_AUDIENCE_AND_DAY, PER_DAY, Rejection, SUBJECT_MAX,
    SendMessage, Status, StopMessage, TEXT_MAX, TO_FOLLOWERS_PER_WEEK,
};
use livedrop_domain::notifying::messaging::{self, Kind, Progress};
use livedrop_domain::notifying::notifications::Position;
use livedrop_domain::people::{accounts, follows};
use livedrop_domain::selling::drops;
use livedrop_domain::selling::orders::{self, Order};
use livedrop_domain::{AccountId, DropId, FatalError, MessageId, Timestamp, View};
use livedrop_proto::input;
use livedrop_proto::rest::creator_messages as api;
use livedrop_proto::rest::notifications::Notification;
use livedrop_proto::rest::pickup::Pickup;
use livedrop_proto::rest::{Consistency, List};
use livedrop_translations::text;

use super::sales::item_filter;
use crate::body::{Json, Params};
use crate::context::Context;
use crate::middleware::idempotency::OptionalIdempotencyKey;
use crate::middleware::identity::Seller;
use crate::pagination::Paged;
use crate::problem::{Problem, from_to};
use crate::response::ApiResponse;
use crate::validation::{Validator, is_blank};
use crate::{AppState, consistency, error_codes, ids};
use livedrop_consensus::backend::read_state;
use livedrop_serializers::{event_schema, format};
use livedrop_workers::creator_messages::reply_address;

/// Applying waits while orders are read.
const ORDERS_PER_READ: usize = 100;
/// The buyers of so many orders are counted before a message is written.
const COUNTED_ORDERS_MAX: usize = 5_000;

/// Write to followers, or to the buyers of a drop or a pickup time.
pub async fn send(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    context: Context,
    key: OptionalIdempotencyKey,
    Json(body): Json<api::NewMessage>,
) -> Result<ApiResponse<api::CreatorMessage>, Problem> {
    let mut validator = Validator::default();
    let audience = parse_audience(&mut validator, &body.to, "/to/");
    let content = parse_content(&mut validator, &body);
    let delay_ms = u64::from(body.delay_seconds.unwrap_or(api::NewMessage::DELAY_SECONDS)) * 1_000;
    validator.ensure(delay_ms <= DELAY_MAX_MS, "/delay_seconds", from_to(0, DELAY_MAX_MS / 1_000));
    validator.finish()?;

    let is_test = body.test == Some(true);
    if is_test {
        state.ensure_mail()?;
    }
    let delay_ms = if is_test { 0 } else { delay_ms };
    let command =
        SendMessage { message_id: ids::message(state.now()), creator_id, audience, content, is_test, delay_ms };
    let (message, commit) = key.propose(&state, &context, creator_id, command).await?;
    let shown = read_changed(&state, commit.index, &message).await?;
    Ok(ApiResponse::json(StatusCode::ACCEPTED, &shown).at(commit))
}

/// Stop a message, and take it out of all inboxes.
pub async fn stop(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    context: Context,
    key: OptionalIdempotencyKey,
) -> Result<ApiResponse<api::CreatorMessage>, Problem> {
    let command = StopMessage { message_id: parse_id(&id)?, creator_id };
    let (message, commit) = key.propose(&state, &context, creator_id, command).await?;
    let shown = read_changed(&state, commit.index, &message).await?;
    Ok(ApiResponse::ok(&shown).at(commit))
}

/// Read a message of the caller, and how far it has come.
pub async fn read(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::CreatorMessage>, Problem> {
    let id = parse_id(&id)?;
    let now = state.now();
    let get = |view: &dyn View| {
        let own = creator_messages::get(view, id)?.filter(|message| message.creator_id == creator_id);
        own.map(|message| shape(view, &message, now)).transpose()
    };
    let read = consistency::read(&state, &headers, None, Consistency::Linearizable, get).await?;
    Ok(ApiResponse::ok(&read.value.ok_or_else(not_found)?).at(read.index))
}

/// List the caller's messages, newest first.
pub async fn list(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    paged: Paged<MessageId>,
) -> Result<ApiResponse<List<api::CreatorMessage>>, Problem> {
    let now = state.now();
    let limit = paged.request.limit;
    let get = |view: &dyn View| {
        let mut found = creator_messages::of_creator(view, creator_id, paged.request.after, limit + 1)?;
        let has_more = found.len() > limit;
        found.truncate(limit);
        let next = found.last().filter(|_| has_more).map(|last| last.id);
        let items = found.iter().filter(|message| !message.is_test).map(|message| shape(view, message, now));
        Ok((items.collect::<Result<Vec<_>, FatalError>>()?, next))
    };
    let read = paged.read(&state, get).await?;
    let (items, next) = read.value;
    Ok(paged.respond_until(items, next).at(read.index))
}

/// Count the people whom a message would reach.
pub async fn reach(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    headers: HeaderMap,
    Params(query): Params<api::MessageAudience>,
) -> Result<ApiResponse<api::MessageReach>, Problem> {
    let mut validator = Validator::default();
    let audience = parse_audience(&mut validator, &query, "");
    validator.finish()?;
    let now = state.now();
    let get = |view: &dyn View| {
        if let Some(id) = audience.drop_id
            && drops::get(view, id)?.is_none_or(|drop| drop.creator_id != creator_id)
        {
            return Ok(None);
        }
        let allowance = creator_messages::allowance(view, creator_id, &audience, now)?;
        let is_stopped = creator_messages::is_news_stopped(view, creator_id)?;
        let messages_left = if is_stopped && audience.is_followers() { 0 } else { allowance.left };
        let reach = api::MessageReach::builder()
            .recipients(follows::counts(view, creator_id)?.followers)
            .has_more(false)
            .messages_left(messages_left as u32)
            .maybe_stopped_by_complaints(is_stopped.then_some(true))
            .maybe_next_at(allowance.refusal.as_ref().and_then(next_at).map(format::time))
            .maybe_reply_to(reply_address(view, creator_id)?)
            .by_email(state.ensure_mail().is_ok());
        Ok(Some(reach.build()))
    };
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let mut reach = read.value.ok_or_else(|| Problem::field("drop_id", text("message-field-drop")))?;
    if !audience.is_followers() {
        count_buyers(&state, creator_id, &audience, &mut reach).await?;
    }
    Ok(ApiResponse::ok(&reach).at(read.index))
}

async fn count_buyers(
    state: &AppState,
    creator_id: AccountId,
    audience: &Audience,
    reach: &mut api::MessageReach,
) -> Result<(), Problem> {
    let now = state.now();
    let limit = read_state(&*state.backend, |view| BuyerLimit::read(view, creator_id, now))?.value;
    let mut buyers = BTreeSet::new();
    let mut admitted = BTreeSet::new();
    let mut before = None;
    for _ in 0..COUNTED_ORDERS_MAX / ORDERS_PER_READ {
        let read = |view: &dyn View| {
            let page = creator_messages::buyers(view, creator_id, audience, before, ORDERS_PER_READ)?;
            for &(buyer, recipient) in &page.buyers {
                if limit.admits(view, buyer, recipient)? {
                    admitted.insert(buyer);
                }
            }
            Ok(page)
        };
        let page = read_state(&*state.backend, read)?.value;
        buyers.extend(page.buyers.iter().map(|(buyer, _)| *buyer));
        before = page.next;
        if before.is_none() {
            break;
        }
        tokio::task::yield_now().await;
    }
    reach.recipients = buyers.len() as u64;
    reach.left_out = unless_zero((buyers.len() - admitted.len()) as u64);
    reach.has_more = before.is_some();
    Ok(())
}

fn unless_zero(count: u64) -> Option<u64> {
    (count > 0).then_some(count)
}

/// `prefix` begins the pointers of its fields.
fn parse_audience(validator: &mut Validator, to: &api::MessageAudience, prefix: &str) -> Audience {
    let pointer = |field: &str| format!("{prefix}{field}");
    let drop_id = to
        .drop_id
        .as_deref()
        .and_then(|id| validator.require(id.parse::<DropId>().ok(), &pointer("drop_id"), text("message-field-drop")));
    let pickup_at = validator.time(to.pickup_at.as_deref(), &pointer("pickup_at"));
    if let Some(place) = &to.place {
        validator.length(place, 1..=Pickup::PLACE_MAX, &pointer("place"));
        validator.ensure(to.pickup_at.is_some(), &pointer("place"), text("message-field-place"));
    }
    let item = item_filter::parse(validator, prefix, to.sku.as_deref(), to.product_id.as_deref());
    Audience { drop_id, pickup_at, place: to.place.clone(), sku: item.sku, product_id: item.product_id }
}

fn parse_content(validator: &mut Validator, body: &api::NewMessage) -> Content {
    let subject = body.subject.trim().to_owned();
    validator.line(&subject, 1..=SUBJECT_MAX, "/subject");
    // Browsers send two characters for a line break, and count it as one.
    let words = body.text.replace("\r\n", "\n").trim().to_owned();
    validator.length(&words, 1..=TEXT_MAX, "/text");
    let is_forbidden = |letter: char| input::is_control(letter) && !matches!(letter, '\n' | '\t');
    validator.ensure(!words.contains(is_forbidden), "/text", text("message-field-control"));
    validator.ensure(words.is_empty() || !is_blank(&words.replace(['\n', '\t'], "")), "/text", text("field-blank"));
    Content { subject, text: words }
}

fn parse_id(id: &str) -> Result<MessageId, Problem> {
    id.parse().map_err(|_| not_found())
}

fn not_found() -> Problem {
    Problem::missing("message-not-found")
}

/// A repeated request gets the reply of the first, so the current row is shown.
async fn read_changed(state: &AppState, index: u64, replied: &Message) -> Result<api::CreatorMessage, Problem> {
    let now = state.now();
    let get = |view: &dyn View| shape(view, creator_messages::get(view, replied.id)?.as_ref().unwrap_or(replied), now);
    Ok(consistency::read_own_change(state, index, get).await?.value)
}

fn shape(view: &dyn View, message: &Message, now: Timestamp) -> Result<api::CreatorMessage, FatalError> {
    let content = creator_messages::content(view, message.id)?.unwrap_or_default();
    let broadcast = messaging::broadcast(view, message.id.broadcast(), Kind::Message)?;
    let is_done = |progress: &Progress| progress.is_complete && progress.ranges.is_empty();
    let is_sent = broadcast.as_ref().is_some_and(|broadcast| is_done(&broadcast.mail) && is_done(&broadcast.push));
    let queued = message.queued.unwrap_or_default();
    let current = creator_messages::obstacle(view, message, now)?.unwrap_or(message.status);
    let status = match current {
        _ if is_sent && queued.pending == 0 && message.status == Status::Started => "sent",
        Status::Waiting => "waiting",
        Status::Collecting | Status::Started => "sending",
        Status::Withdrawn => "withdrawn",
        Status::TakenDown | Status::Reported => "taken_down",
        Status::Restored => "restored",
        Status::Outdated => "outdated",
    };
    let is_reported = current == Status::Reported && status != "sent";

    let counts = |progress: &Progress| {
        api::DeliveryCounts::builder().sent(progress.sent).failed(progress.failed).unknown(progress.unknown).build()
    };
    let mut emails = broadcast.as_ref().map(|broadcast| counts(&broadcast.mail)).unwrap_or_default();
    emails.sent += queued.sent;
    emails.failed += queued.failed;
    emails.unknown += queued.unknown;
    if !current.is_stopped() {
        emails.pending = unless_zero(queued.pending);
    }

    let to = api::MessageAudience::builder()
        .maybe_drop_id(message.audience.drop_id.map(|id| id.to_string()))
        .maybe_pickup_at(message.audience.pickup_at.map(|at| format::time(at).to_string()))
        .maybe_sku(message.audience.sku.clone())
        .maybe_product_id(message.audience.product_id.map(|id| id.to_string()))
        .maybe_place(message.audience.place.clone());
    Ok(api::CreatorMessage::builder()
        .id(message.id.to_string())
        .to(to.build())
        .subject(content.subject)
        .text(content.text)
        .test(message.is_test)
        .status(status)
        .created_at(format::time(message.created_at))
        .starts_at(format::time(message.starts_at))
        .maybe_recipients(message.has_started.then_some(message.recipients))
        .maybe_left_out(message.left_out.and_then(unless_zero))
        .maybe_stopped_by_complaints(is_reported.then_some(true))
        .emails(emails)
        .pushes(broadcast.as_ref().map(|broadcast| counts(&broadcast.push)).unwrap_or_default())
        .build())
}

/// A message in the inbox of an account.
pub(super) struct Received {
    message: api::ReceivedMessage,
    creator_id: AccountId,
    /// The order for which a buyer has got it.
    order: Option<Order>,
}

impl Received {
    pub(super) fn read(view: &dyn View, id: MessageId, account: AccountId) -> Result<Option<Self>, FatalError> {
        let Some(stored) = creator_messages::get(view, id)? else { return Ok(None) };
        let Some(Content { subject, text }) = creator_messages::content(view, id)? else { return Ok(None) };
        let Some(creator) = accounts::get(view, stored.creator_id)? else { return Ok(None) };
        let order_id = creator_messages::recipient(view, &stored, account)?.and_then(|recipient| recipient.order_id);
        let order = order_id.map(|id| orders::get(view, id)).transpose()?.flatten();
        let message = api::ReceivedMessage::builder().id(id.to_string()).creator(creator.display_name);
        Ok(Some(Received { message: message.subject(subject).text(text).build(), creator_id: creator.id, order }))
    }

    pub(super) fn into_entry(self, position: Position, at: Timestamp, read_through: Option<Position>) -> Notification {
        Notification::builder()
            .id(event_schema::id(position))
            .kind(event_schema::MESSAGE_KIND.to_owned())
            .drop_id(self.order.as_ref().map(|order| order.drop_id.to_string()).unwrap_or_default())
            .maybe_order_id(self.order.as_ref().map(|order| order.id.to_string()))
            .creator_id(self.creator_id.to_string())
            .created_at(format::time(at))
            .read(read_through.is_some_and(|through| position <= through))
            .message(self.message)
            .build()
    }
}

fn next_at(rejection: &Rejection) -> Option<Timestamp> {
    use Rejection::*;
    match rejection {
        TooManyToFollowers { next_at } | TooManyToBuyers { next_at } | TooMany { next_at } => Some(*next_at),
        BadField | NotFound | DropNotFound | NotVerified | Reported => None,
    }
}

pub fn problem(rejection: &Rejection) -> Problem {
    let too_many = |detail: &'static str, most: usize| {
        Problem::new(&error_codes::TOO_MANY_MESSAGES, text(detail).with("most", most))
    };
    match rejection {
        Rejection::BadField => Problem::field("", text("field-out-of-range")),
        Rejection::NotFound => not_found(),
        Rejection::DropNotFound => Problem::field("/to/drop_id", text("message-field-drop")),
        Rejection::NotVerified => Problem::new(&error_codes::EMAIL_NOT_VERIFIED, text("message-test-needs-address")),
        Rejection::Reported => Problem::new(&error_codes::TOO_MANY_MESSAGES, text("message-complaints")),
        Rejection::TooManyToFollowers { .. } => too_many("message-limit-followers", TO_FOLLOWERS_PER_WEEK),
        Rejection::TooManyToBuyers { .. } => too_many("message-limit-buyers", PER_AUDIENCE_AND_DAY),
        Rejection::TooMany { .. } => too_many("message-limit-all", PER_DAY),
    }
}
