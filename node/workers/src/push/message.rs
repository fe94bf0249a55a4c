//! The text of a push, and how long it is relevant.

use http::header::{CONTENT_ENCODING, CONTENT_TYPE};
use http::{HeaderMap, HeaderName, HeaderValue};
use livedrop_domain::notifying::messaging::{Broadcast, Kind};
use livedrop_domain::people::accounts;
use livedrop_domain::selling::drops::{self, Drop, Phase};
use livedrop_domain::selling::orders::{Order, Status};
use livedrop_domain::{FatalError, HOUR_MS, Timestamp, View};
use livedrop_proto::input::single_line;
use livedrop_serializers::order_json::{named_lines, order_name};
use livedrop_translations::{Language, TimeStyle, t, text};
use serde_json::{Value, json};

use crate::announcements::Subject;
use crate::picks::statement_of_offer;
use crate::wording::{Prices, drop_name, line_label, moment};
use crate::{creator_alerts, creator_messages, publication};

/// The longest list of items, in characters. A push service takes 4 KB.
const BODY_MAX: usize = 500;

/// The same for all devices whose owners read one language.
pub struct Message {
    /// How the push service handles it (RFC 8030, section 5).
    pub headers: HeaderMap,
    /// JSON for the page's service worker.
    pub content: Vec<u8>,
}

impl Message {
    /// The message of a broadcast in a language; `None` while it is not true, and once it is outdated.
    pub fn of_broadcast(
        view: &dyn View,
        broadcast: &Broadcast,
        now: Timestamp,
        language: Language,
    ) -> Result<Option<Self>, FatalError> {
        language.within(|| Message::write(view, broadcast, now))
    }

    fn write(view: &dyn View, broadcast: &Broadcast, now: Timestamp) -> Result<Option<Self>, FatalError> {
        if let Some(id) = broadcast.message_id() {
            let content = creator_messages::push_content(view, id, now)?;
            return Ok(content.map(|content| Message::new(&content, creator_messages::PUSH_SECONDS, "normal")));
        }
        let Some(subject) = Subject::read(view, broadcast, now)? else { return Ok(None) };
        let Relevance::Until(end) = subject.relevance else { return Ok(None) };
        let has_others = !subject.others(view, broadcast, now, 1)?.is_empty();
        let shared_page = subject.shared_page().filter(|_| has_others);
        let drop = subject.drop;
        if broadcast.kind.is_creator_alert() {
            let Some(alert) = creator_alerts::write(view, &drop, broadcast.kind, now, single_line)? else {
                return Ok(None);
            };
            let tag = format!("studio-{}", drop.id);
            let content =
                json!({ "title": alert.title, "body": alert.body, "url": alert.link.1, "tag": tag, "silent": false });
            return Ok(Some(Message::new(&content, end.since_ms(now).div_ceil(1_000), "normal")));
        }
        let name = single_line(&drop_name(view, &drop)?);
        let Prices { lowest, vary, .. } = Prices::of(view, &drop)?;
        let price = if vary { text("push-price-from").with("price", lowest).to_string() } else { lowest };
        let moment = |at| moment(at, &drop, TimeStyle::Short);
        let say = |id: &'static str| text(id).with("product", &name).with("price", &price);
        let (title, body, urgency) = match broadcast.kind {
            Kind::Reminder if drop.has_room() && drop.room_opens_at() <= now => {
                (say("news-room"), say("push-join-until").with("time", moment(drop.starts_at)), "high")
            }
            Kind::Reminder => (say("news-soon"), format!("{} · {price}", moment(drop.starts_at)).into(), "normal"),
            Kind::Published => {
                (say("push-published"), format!("{} · {price}", moment(drop.starts_at)).into(), "normal")
            }
            Kind::Correction if drop.phase == Phase::Scheduled => {
                (say("news-correction"), say("news-now-opens").with("time", moment(drop.starts_at)), "normal")
            }
            Kind::Correction => {
                (say("news-correction"), say("news-now-closes").with("time", moment(end_of_sale(&drop))), "normal")
            }
            Kind::SoldOut => (say("push-sold-out"), t("push-sold-out-text").into(), "low"),
            _ if drop.awaits_draw() => {
                let closes = moment(end_of_sale(&drop));
                (say("push-enter"), say("push-until").with("time", closes), "high")
            }
            _ => {
                let title = if drop.is_early_access() { "news-early" } else { "news-live" };
                let stock = drops::stock(view, drop.id)?;
                let body = if drop.is_timed_edition() {
                    say("push-until").with("time", moment(drop.ends_at))
                } else if stock.0.iter().any(drops::Item::is_unlimited) {
                    say("push-on-sale")
                } else {
                    say("push-left").with("count", drop.for_sale(&stock))
                };
                (say(title), body, "high")
            }
        };
        let (mut title, body) = (title.to_string(), body.to_string());
        if has_others && let Some(creator) = accounts::get(view, drop.creator_id)? {
            let creator = single_line(&creator.display_name);
            title = text("news-with-more").with("news", title).with("creator", creator).to_string();
        }
        // The tag makes a later message replace this one on the screen. It is also announced to the push service, which
        // then keeps only the last one for a device that is off.
        let id = broadcast.drop_id.to_string();
        let url = shared_page.unwrap_or_else(|| format!("/drops/{}", drop.id));
        let silent = broadcast.kind == Kind::SoldOut;
        let content = json!({ "title": title, "body": body, "url": url, "tag": id, "silent": silent });
        let mut message = Message::new(&content, end.since_ms(now).div_ceil(1_000), urgency);
        let topic = id.rsplit('_').next().unwrap_or_default();
        message.headers.insert(HeaderName::from_static("topic"), topic.parse().expect("an id is ASCII"));
        Ok(Some(message))
    }

    /// For the buyer who was offered an order, in the current language; `None` once they have answered or it has expired.
    pub fn of_offer(view: &dyn View, order: &Order, drop: &Drop, now: Timestamp) -> Result<Option<Self>, FatalError> {
        let until = order.held_until();
        let body = match order.status {
            _ if until <= now => return Ok(None),
            Status::Reserved => text("push-reserved").with("time", moment(until, drop, TimeStyle::Short)),
            // A free order needs no answer.
            Status::Confirmed if order.amount().amount == 0 => text("push-confirmed"),
            _ => return Ok(None),
        };
        let mut body = body.to_string();
        let statement =
            if order.status == Status::Reserved { statement_of_offer(view, drop, order, now)? } else { None };
        if let Some(statement) = &statement {
            body = format!("{} {body}", statement.headline);
        }
        if order.has_several_lines() {
            let lines = named_lines(view, order, drop)?;
            let items: Vec<String> = lines.iter().map(|line| line_label(line.quantity, line)).collect();
            body = format!("{body} · {}", items.join(" · "));
        }
        if let Some(missed) = statement.and_then(|statement| statement.missed) {
            body = format!("{body} · {}", missed.sentence);
        }
        let body: String = body.chars().take(BODY_MAX).collect();

        let product = single_line(&order_name(view, order, drop)?);
        let title = text("mail-offer-subject").with("product", product).to_string();
        // With the tag of the drop, later news of it would replace this on the screen.
        let id = order.id.to_string();
        let url = format!("/orders/{id}");
        let content = json!({ "title": title, "body": body, "url": url, "tag": id, "silent": false });
        Ok(Some(Message::new(&content, until.since_ms(now).div_ceil(1_000), "high")))
    }

    /// For the owner of a device who tries it out, by the command line and so in English.
    pub fn test() -> Self {
        let body = "You will hear from the creators you follow.";
        let content = json!({ "title": "Push notifications work on this device", "body": body, "url": "/settings", "tag": "test", "silent": false });
        Message::new(&content, 60, "high")
    }

    /// `seconds`: how long the push service keeps it for a device that is off.
    fn new(content: &Value, seconds: u64, urgency: &'static str) -> Self {
        let headers = HeaderMap::from_iter([
            (CONTENT_TYPE, HeaderValue::from_static("application/octet-stream")),
            (CONTENT_ENCODING, HeaderValue::from_static("aes128gcm")),
            (HeaderName::from_static("ttl"), seconds.into()),
            (HeaderName::from_static("urgency"), HeaderValue::from_static(urgency)),
        ]);
        Message { headers, content: content.to_string().into_bytes() }
    }
}

/// Whether a broadcast may be sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Relevance {
    /// It is true, and outdated from then on.
    Until(Timestamp),
    /// It is not true at the moment, and may be again: the drop is paused, or its last units are held.
    NotNow,
    /// It is over for good.
    Over,
}

/// Reads whether a broadcast may be sent now.
pub fn read_relevance(view: &dyn View, broadcast: &Broadcast, now: Timestamp) -> Result<Relevance, FatalError> {
    if let Some(id) = broadcast.message_id() {
        return creator_messages::relevance(view, id, now);
    }
    Ok(Subject::read(view, broadcast, now)?.map_or(Relevance::Over, |subject| subject.relevance))
}

/// Whether a broadcast about this drop may be sent now.
pub fn relevance(drop: &Drop, broadcast: &Broadcast, now: Timestamp) -> Relevance {
    let (begun_at, is_over) = (broadcast.created_at, matches!(drop.phase, Phase::Ended | Phase::Cancelled));
    let (is_true, end) = match broadcast.kind {
        Kind::Opening if !is_over => {
            let sells = drop.phase == Phase::Live && (!drop.sold_out || drop.awaits_draw());
            (sells, end_of_sale(drop).min(begun_at.after_ms(12 * HOUR_MS)))
        }
        Kind::SoldOut if drop.sold_out || !is_over => (drop.sold_out, begun_at.after_ms(HOUR_MS)),
        // After a move to another day, there is another one on the day before.
        Kind::Reminder if drop.phase == Phase::Scheduled && !broadcast.is_of_earlier_start(drop.starts_at) => {
            (true, drop.starts_at)
        }
        Kind::Published if drop.phase == Phase::Scheduled && drop.options.unannounced.is_none() => {
            (true, publication::first_opening(drop).min(begun_at.after_ms(publication::LEAD_MAX_MS)))
        }
        Kind::Correction => {
            let Some(corrected) = publication::awaited_time(drop) else { return Relevance::Over };
            (begun_at <= now, corrected.min(begun_at.after_ms(publication::LEAD_MAX_MS)))
        }
        Kind::Draw => {
            let Some(draw) = &drop.draw else { return Relevance::Over };
            // It may fail long after its round.
            (true, draw.round_at.max(begun_at).after_ms(24 * HOUR_MS))
        }
        kind if kind.is_creator_alert() && drop.takedown.is_none() => (true, begun_at.after_ms(12 * HOUR_MS)),
        _ => return Relevance::Over,
    };
    match is_true {
        _ if end <= now => Relevance::Over,
        // Entrants are still told what becomes of their draw.
        true if drop.takedown.is_some() && broadcast.kind != Kind::Draw => Relevance::NotNow,
        true => Relevance::Until(end),
        false => Relevance::NotNow,
    }
}

/// Until when people can buy, or enter the draw.
fn end_of_sale(drop: &Drop) -> Timestamp {
    let draw = drop.draw.as_ref().filter(|_| drop.awaits_draw());
    draw.map_or(drop.ends_at, |draw| draw.closes_at)
}
