//! The payload of webhook events, and which creator receives them.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use livedrop_domain::books::payments::{self, Rehearsals};
use livedrop_domain::notifying::notifications::Event::AllSold;
use livedrop_domain::selling::draws::{self, Stage};
use livedrop_domain::selling::drops::Drop;
use livedrop_domain::selling::sales::Dispatch;
use livedrop_domain::selling::{drops, orders, waitlist};
use livedrop_domain::{AccountId, DropId, Event, FatalError, OrderId, Timestamp, View};
use livedrop_proto::input::single_line;
use serde_json::{Value, json};

use livedrop_serializers::event_schema::{
    Audience, add_refund, audience, complete_fields, draw_event_parts, drop_event_parts, fields, kind,
    order_event_parts,
};
use livedrop_serializers::format::time as rfc3339;
use livedrop_serializers::order_json::{hold_shape, is_for_creator, order_with_buyer};

use crate::wording::drop_name;

/// Caches the creators of drops.
#[derive(Default)]
pub struct CreatorCache(BTreeMap<DropId, Option<AccountId>>);

impl CreatorCache {
    fn creator_of(&mut self, view: &dyn View, drop: DropId) -> Result<Option<AccountId>, FatalError> {
        if let Some(known) = self.0.get(&drop) {
            return Ok(*known);
        }
        let creator = drops::get(view, drop)?.map(|drop| drop.creator_id);
        self.0.insert(drop, creator);
        Ok(creator)
    }
}

/// The creator who receives an event, and the event's name; `None` if no creator does.
pub fn recipient(
    view: &dyn View,
    creators: &mut CreatorCache,
    event: &Event,
) -> Result<Option<(AccountId, &'static str)>, FatalError> {
    match event {
        Event::Drops(event) => {
            let (_, creator, kind) = drop_event_parts(event);
            Ok(Some((creator, kind)))
        }
        Event::Orders(event) => {
            let (summary, kind) = order_event_parts(event);
            Ok(creators.creator_of(view, summary.drop_id)?.map(|creator| (creator, kind)))
        }
        Event::Waitlist(waitlist::Event::Offered { creator_id, .. }) => Ok(kind(event).map(|kind| (*creator_id, kind))),
        Event::Draws(event) => {
            let (_, creator, kind) = draw_event_parts(event);
            Ok(Some((creator, kind)))
        }
        Event::Notifications(AllSold { creator_id, .. }) => Ok(Some((*creator_id, "drop.sold_out"))),
        _ => Ok(None),
    }
}

/// Whether only chats receive an event. Programs get `drop.sold_out` with the last hold, and people with the last payment.
pub fn is_only_for_chats(event: &Event) -> bool {
    matches!(event, Event::Notifications(AllSold { .. }))
}

/// The payload: `{"type": …, "timestamp": …, "data": …}`. An order is included in its current state, which may be newer
/// than the event; the type tells what happened, and a partial refund has its amount and units beside the order.
pub fn body(
    view: &dyn View,
    creator_id: AccountId,
    kind: &str,
    at: Timestamp,
    event: &Event,
) -> Result<Vec<u8>, FatalError> {
    let mut data = match event {
        Event::Orders(event) => {
            let (summary, _) = order_event_parts(event);
            let mut data = order_data(view, summary.order_id)?;
            add_refund(&mut data, event);
            data
        }
        // The stored event has only the first items.
        Event::Drops(drops::Event::Restocked { drop_id, creator_id, items })
            if items.len() == drops::EVENT_ITEMS_MAX =>
        {
            let items = drops::stock(view, *drop_id)?.0;
            let complete = drops::Event::Restocked { drop_id: *drop_id, creator_id: *creator_id, items };
            Value::Object(complete_fields(&complete.into()))
        }
        Event::Drops(_) => Value::Object(complete_fields(event)),
        Event::Waitlist(_) | Event::Draws(_) => Value::Object(fields(event)),
        _ => Value::Null,
    };
    data["creator_id"] = creator_id.to_string().into();

    let body = json!({ "type": kind, "timestamp": rfc3339(at), "data": data });
    Ok(serde_json::to_vec(&body).expect("a JSON value can be serialized"))
}

/// An order as its seller reads it, and what keeps it from being shipped. Deliveries can overtake each other, so each one
/// says whether there is a hold.
fn order_data(view: &dyn View, id: OrderId) -> Result<Value, FatalError> {
    let Some(order) = orders::get(view, id)? else { return Ok(json!({ "order": null })) };
    let payment = if order.status.is_paid() { payments::get(view, id)? } else { None };
    let shown = payment.as_ref().filter(|payment| is_for_creator(&order, payment));

    let mut data = json!({ "order": order_with_buyer(view, &order, shown, None)? });
    if let Some(hold) = hold_shape(Dispatch::of(&order, payment.as_ref(), &Rehearsals::read(view)?)) {
        data["shipping_hold"] = json!(hold);
    }
    Ok(data)
}

/// The event as a message in Discord's form (<https://discord.com/developers/docs/resources/webhook#execute-webhook>);
/// `None` for what is no news for the readers of a channel. Orders never are.
pub fn discord_body(view: &dyn View, event: &Event, public_url: &str) -> Result<Option<Vec<u8>>, FatalError> {
    let drop_id = match (event, audience(event)) {
        (Event::Notifications(AllSold { drop_id, .. }), _) => *drop_id,
        (_, Some(Audience::Drop { drop_id, .. })) => drop_id,
        _ => return Ok(None),
    };
    let Some(drop) = drops::get(view, drop_id)? else { return Ok(None) };
    if drop.is_unlisted() || drops::is_taken_down(view, &drop)? {
        return Ok(None);
    }
    let name = escape_markdown(&drop_name(view, &drop)?);
    // All others can buy later, whatever becomes of the units for some.
    let subject = if drop.is_early_access() { format!("**{name}** (early access)") } else { format!("**{name}**") };
    let Some(news) = discord_news(event, &drop, &subject) else { return Ok(None) };
    let content = format!("{news}: {public_url}/drops/{drop_id}");
    let body = json!({ "content": content, "allowed_mentions": { "parse": [] } });
    Ok(Some(serde_json::to_vec(&body).expect("a JSON value can be serialized")))
}

fn discord_news(event: &Event, drop: &Drop, name: &str) -> Option<String> {
    use drops::Event::*;
    // Discord shows it in each reader's time zone.
    let time = |at: Timestamp| format!("<t:{}:F>", at.0 / 1_000);
    let open_draw = drop.draw.as_ref().filter(|_| drop.awaits_draw());
    let news = match event {
        Event::Drops(Scheduled { starts_at, .. }) => format!("{name} opens {}", time(*starts_at)),
        Event::Drops(Edited { starts_at: Some(starts_at), .. }) => format!("{name} now opens {}", time(*starts_at)),
        Event::Drops(Live { .. }) => match open_draw {
            Some(draw) => format!("You can enter the draw of {name} until {}", time(draw.closes_at)),
            None => format!("{name} is live"),
        },
        Event::Drops(LowStock { available, .. }) => format!("{name} has only {available} left"),
        Event::Notifications(AllSold { .. }) => format!("{name} is sold out"),
        Event::Drops(Restocked { .. }) => format!("More of {name} is available"),
        Event::Drops(Cancelled { .. }) => format!("{name} was cancelled"),
        Event::Draws(draws::Event::Closed { round_at, .. }) => {
            format!("Entries for {name} are closed, and the draw is on {}", time(*round_at))
        }
        Event::Draws(draws::Event::Drawn { .. }) => format!("The draw of {name} is done"),
        // Otherwise the drop was ended or cancelled.
        Event::Draws(draws::Event::Failed { stage: Stage::Late | Stage::NoBeacon, .. }) => {
            format!("There is no draw of {name}")
        }
        _ => return None,
    };
    Some(news)
}

/// Escapes what Discord would read as formatting, a link or a mention. A stored name may have line
/// breaks, after which a heading or a quote could begin.
fn escape_markdown(name: &str) -> String {
    let mut escaped = String::with_capacity(name.len());
    for letter in single_line(name).chars() {
        if matches!(letter, '\\' | '*' | '_' | '~' | '`' | '|' | '[' | ']' | '<' | '>') {
            escaped.push('\\');
        }
        escaped.push(letter);
    }
    escaped
}

/// Notifies an endpoint that events were not delivered. It is not an event and cannot be subscribed to.
pub const MISSED: &str = "deliveries.missed";

/// The payload of that notification: events of these log entries, all before `since`, were not delivered.
pub fn missed_body(since: Timestamp, entries: &RangeInclusive<u64>) -> Vec<u8> {
    // As strings, like all log indexes, because they may exceed JavaScript's safe integers.
    let (from, through) = (entries.start().to_string(), entries.end().to_string());
    let data = json!({ "before": rfc3339(since), "from_log_index": from, "through_log_index": through });
    let body = json!({ "type": MISSED, "timestamp": rfc3339(since), "data": data });
    serde_json::to_vec(&body).expect("a JSON value can be serialized")
}

#[cfg(test)]
mod tests {
    use livedrop_consensus::backend::{Backend, read_state};
    use livedrop_domain::notifying::webhooks::{EVENT_NAME_MAX, EVENTS_MAX, body_max};
    use livedrop_domain::selling::drops::{ITEMS_MAX, NewTerms, SKU_MAX, Schedule};
    use livedrop_domain::selling::orders::OrderSummary;
    use livedrop_domain::{Currency, MemView, Money};
    use livedrop_fakes::{CREATOR, FakeBackend};

    use super::*;
    use livedrop_serializers::event_schema::KINDS;

    const DROP: DropId = DropId::from_u128(7);

    #[test]
    fn an_endpoint_can_subscribe_to_all_events() {
        assert!(KINDS.len() <= EVENTS_MAX && KINDS.iter().all(|kind| kind.len() <= EVENT_NAME_MAX));
    }

    #[test]
    fn a_partial_refund_has_its_amount_and_units_beside_the_order() {
        let (order_id, drop_id, buyer_id) = (OrderId::from_u128(1), DropId::from_u128(2), AccountId::from_u128(3));
        let order = OrderSummary { order_id, drop_id, buyer_id, quantity: 2 };
        let amount = Money { amount: 4_999, currency: Currency::EUR };
        let event = orders::Event::PartiallyRefunded { order, amount, units: Some(1) }.into();
        let body = body(&MemView::default(), CREATOR, "order.partially_refunded", Timestamp(0), &event);
        let body: Value = serde_json::from_slice(&body.expect("in-memory reads do not fail")).expect("it is JSON");
        let amount = json!({ "amount": 4_999, "currency": "EUR" });
        assert_eq!(
            body["data"],
            json!({ "creator_id": CREATOR.to_string(), "order": null, "amount": amount, "units": 1 })
        );
    }

    #[test]
    fn discord_gets_news_about_drops_with_a_link_and_without_mentions() {
        let backend = FakeBackend::at(Timestamp(1_700_000_000_000));
        backend.add_product();
        backend.add_drop(DROP, 5);
        let message = |event: Event| {
            let body = read_state(&backend, |view| discord_body(view, &event, "https://shop.example"));
            let body = body.expect("in-memory reads do not fail").value?;
            Some(serde_json::from_slice::<Value>(&body).expect("it is JSON"))
        };
        let (drop_id, creator_id) = (DROP, CREATOR);
        let link = format!("https://shop.example/drops/{DROP}");
        for (event, content) in [
            (drops::Event::Live { drop_id, creator_id }, "**Lamp** is live"),
            (drops::Event::LowStock { drop_id, creator_id, available: 3 }, "**Lamp** has only 3 left"),
            (
                drops::Event::Scheduled { drop_id, creator_id, starts_at: Timestamp(1_800_000_000_000) },
                "**Lamp** opens <t:1800000000:F>",
            ),
        ] {
            let expected = json!({ "content": format!("{content}: {link}"), "allowed_mentions": { "parse": [] } });
            assert_eq!(message(event.into()), Some(expected));
        }
        assert_eq!(message(drops::Event::Paused { drop_id, creator_id }.into()), None);
        let edited = |starts_at| {
            let (ends_at, per_customer_limit, hold_ms, items) = (None, Some(2), None, None);
            let edited = drops::Event::Edited {
                drop_id,
                creator_id,
                starts_at,
                ends_at,
                per_customer_limit,
                hold_ms,
                items,
                draw_at: None,
            };
            message(edited.into()).map(|message| message["content"].clone())
        };
        let moved = format!("**Lamp** now opens <t:1800000000:F>: {link}");
        assert_eq!(edited(Some(Timestamp(1_800_000_000_000))), Some(moved.into()));
        assert_eq!(edited(None), None, "another limit is no news");
        let failed = |stage| message(draws::Event::Failed { drop_id, creator_id, stage }.into()).is_some();
        assert_eq!((failed(Stage::Late), failed(Stage::Ended)), (true, false), "a drop that ends is no news");
        let order =
            OrderSummary { order_id: OrderId::from_u128(1), drop_id, buyer_id: AccountId::from_u128(3), quantity: 2 };
        assert_eq!(message(orders::Event::Confirmed(order).into()), None);
    }

    #[test]
    fn discord_is_not_told_of_an_unlisted_drop() {
        let backend = FakeBackend::at(Timestamp(1_700_000_000_000));
        backend.add_product();
        let options = drops::DropOptions::default().unlisted(Some(true));
        backend.execute(drops::Command::Schedule(Schedule { options, ..livedrop_fakes::drop(7) }));

        let live = drops::Event::Live { drop_id: DROP, creator_id: CREATOR }.into();
        let body = read_state(&backend, |view| discord_body(view, &live, "https://shop.example")).unwrap().value;
        assert_eq!(body, None);
    }

    #[test]
    fn discord_invites_to_a_draw() {
        let backend = FakeBackend::at(Timestamp(1_700_000_000_000));
        backend.add_product();
        let draw = Some(livedrop_fakes::draws::terms(backend.now(), [0; 96]));
        let schedule = Schedule { draw, ..livedrop_fakes::drop(7) };
        backend.execute(drops::Command::Schedule(schedule));
        let live = drops::Event::Live { drop_id: DROP, creator_id: CREATOR }.into();
        let body = read_state(&backend, |view| discord_body(view, &live, "https://shop.example")).unwrap().value;
        let body: Value = serde_json::from_slice(&body.unwrap()).unwrap();
        let expected =
            format!("You can enter the draw of **Lamp** until <t:1700003600:F>: https://shop.example/drops/{DROP}");
        assert_eq!(body["content"], expected);
    }

    #[test]
    fn discord_tells_early_access_from_the_sale_to_all() {
        let backend = FakeBackend::at(Timestamp(1_700_000_000_000));
        backend.add_product();
        let terms = Some(NewTerms { code: Some([7; 16]), ..NewTerms::default() });
        backend.execute(drops::Command::Schedule(Schedule { terms, ..livedrop_fakes::drop(7) }));
        for (event, news) in [
            (drops::Event::Live { drop_id: DROP, creator_id: CREATOR }.into(), "is live"),
            (Event::from(AllSold { drop_id: DROP, creator_id: CREATOR }), "is sold out"),
        ] {
            let body = read_state(&backend, |view| discord_body(view, &event, "https://shop.example")).unwrap().value;
            let body: Value = serde_json::from_slice(&body.unwrap()).unwrap();
            let expected = format!("**Lamp** (early access) {news}: https://shop.example/drops/{DROP}");
            assert_eq!(body["content"], expected);
        }
    }

    #[test]
    fn names_cannot_format_a_message_of_discord() {
        assert_eq!(escape_markdown("Vase (small), No. 5"), "Vase (small), No. 5");
        assert_eq!(escape_markdown("Mug\n# SALE\u{2028}now"), "Mug # SALE now");
        assert_eq!(escape_markdown(r"**[<@1>](x)\_"), r"\*\*\[\<@1\>\](x)\\\_");
    }

    #[test]
    fn a_restock_lists_the_items_that_its_event_has_left_out() {
        let backend = FakeBackend::at(Timestamp(0));
        backend.add_product();
        let items = (0..30).map(|number| drops::NewItem { sku: format!("mug-{number}"), stock: 1 }).collect();
        let schedule = Schedule { items, ..livedrop_fakes::drop(7) };
        let drop_id = schedule.drop_id;
        backend.execute(schedule);
        let mut items = read_state(&backend, |view| drops::stock(view, drop_id)).unwrap().value.0;
        items.truncate(drops::EVENT_ITEMS_MAX);
        let event = drops::Event::Restocked { drop_id, creator_id: CREATOR, items }.into();

        let body =
            read_state(&backend, |view| body(view, CREATOR, "drop.restocked", Timestamp(0), &event)).unwrap().value;

        let body: Value = serde_json::from_slice(&body).unwrap();
        assert_eq!(body["data"]["items"][29], json!({ "sku": "mug-29", "available": 1 }));
    }

    #[test]
    fn the_longest_event_of_a_drop_fits_into_a_delivery() {
        let (drop_id, creator_id) = (DropId::from_u128(1), AccountId::from_u128(2));
        let item = drops::Item { sku: "\u{7}".repeat(SKU_MAX), stock: u64::MAX, available: u64::MAX, held: 0, sold: 0 };
        let event = drops::Event::Restocked { drop_id, creator_id, items: vec![item; ITEMS_MAX] }.into();
        let backend = FakeBackend::at(Timestamp(0));
        let body =
            read_state(&backend, |view| body(view, CREATOR, "drop.restocked", Timestamp(0), &event)).unwrap().value;
        assert!(body.len() <= read_state(&backend, body_max).unwrap().value, "{} bytes", body.len());
        let body: Value = serde_json::from_slice(&body).unwrap();
        assert_eq!(body["data"]["items"].as_array().unwrap().len(), ITEMS_MAX);
    }
}
