//! The wire format of event streams (WHATWG HTML, section 9.2, server-sent events).
//!
//! Every data line is JSON, which contains no line breaks, so user text cannot end a frame early.

use bytes::Bytes;
use livedrop_domain::selling::drops::Stock;
use livedrop_domain::{DropId, Event, Timestamp};
use serde_json::{Value, json};

use super::Position;
use livedrop_serializers::event_schema;

/// Tells readers to wait this many milliseconds before they reconnect.
pub const RETRY: Bytes = Bytes::from_static(b"retry: 2000\n\n");
/// A comment that keeps the connection alive.
pub const HEARTBEAT: Bytes = Bytes::from_static(b":\n\n");
/// Last frame of a stream that is closed gracefully: the reader may reconnect to any node.
pub const BYE: Bytes = Bytes::from_static(b"event: bye\ndata: {}\n\n");

/// The first frame for a reader without a position. It carries the current id, so that the reader can resume even if it
/// reconnects before the first event.
///
/// For `standard` readers the frame has data, because they ignore a block without any, including its id and retry time.
/// Other readers get no data, because a simple parser would mistake it for an event.
pub fn begin(position: Position, standard: bool) -> Bytes {
    let id = event_schema::id(position);
    if standard {
        format!("retry: 2000\nid: {id}\nevent: begin\ndata: {}\n\n", json!({ "id": id })).into()
    } else {
        format!("retry: 2000\nid: {id}\n\n").into()
    }
}

/// An event.
pub fn event(position: Position, at: Timestamp, event: &Event) -> Bytes {
    let data = event_schema::data(position, at, event);
    let kind = event_schema::kind(event).unwrap_or("message");
    with_id(&event_schema::id(position), kind, &data)
}

/// Says that the events after the reader's id are no longer stored. The reader continues from `present`.
pub fn reset(present: Position, oldest_index: u64) -> Bytes {
    let id = event_schema::id(present);
    with_id(&id, "reset", &json!({ "id": id, "oldest_index": oldest_index.to_string() }))
}

/// The latest stock of a drop. It has no id: a reader that missed a sample gets a newer one.
pub fn stock(drop: DropId, stock: &Stock) -> Bytes {
    let items: Vec<Value> = stock
        .0
        .iter()
        .map(|item| {
            json!({
                "sku": item.sku, "available": item.available, "held": item.held, "sold": item.sold, "stock": item.stock,
            })
        })
        .collect();

    let data = json!({ "drop_id": drop.to_string(), "items": items });
    format!("event: stock\ndata: {data}\n\n").into()
}

fn with_id(id: &str, kind: &str, data: &Value) -> Bytes {
    format!("id: {id}\nevent: {kind}\ndata: {data}\n\n").into()
}

#[cfg(test)]
mod tests {
    use livedrop_domain::selling::drops::{Event as DropEvent, Item};
    use livedrop_domain::{AccountId, DropId};

    use super::*;

    fn text(frame: &Bytes) -> &str {
        std::str::from_utf8(frame).expect("frames are text")
    }

    #[test]
    fn user_text_cannot_break_out_of_a_frame() {
        let (drop_id, creator_id) = (DropId::from_u128(1), AccountId::from_u128(2));
        let sku = "a\n\ndata: forged\r\rid: 9-9\r\n\r\n\u{2028}\u{85}b".to_owned();
        let item = Item { sku: sku.clone(), stock: 5, available: 3, held: 1, sold: 1 };
        let restocked = DropEvent::Restocked { drop_id, creator_id, items: vec![item.clone()] }.into();
        for frame in [event((7, 0), Timestamp(0), &restocked), stock(drop_id, &Stock(vec![item]))] {
            let body = text(&frame).strip_suffix("\n\n").expect("a frame ends with an empty line");
            assert!(!body.contains("\n\n") && !body.contains('\r'), "{body}");
            let data: Vec<&str> = body.lines().filter_map(|line| line.strip_prefix("data: ")).collect();
            let [data] = data[..] else { panic!("one line of data in {body}") };
            let data: Value = serde_json::from_str(data).expect("data is JSON");
            assert_eq!(data["items"][0]["sku"], json!(sku));
        }
    }

    #[test]
    fn frames_carry_the_event_id_and_type() {
        let (drop_id, creator_id) = (DropId::from_u128(1), AccountId::from_u128(2));
        let frame = event((7, 2), Timestamp(0), &DropEvent::Live { drop_id, creator_id }.into());
        assert!(text(&frame).starts_with("id: 7-2\nevent: drop.live\ndata: {"), "{frame:?}");
        assert!(text(&reset((9, 0), 4)).starts_with("id: 9-0\nevent: reset\ndata: {"));
        assert_eq!(text(&begin((9, 1), true)), "retry: 2000\nid: 9-1\nevent: begin\ndata: {\"id\":\"9-1\"}\n\n");
        assert_eq!(text(&begin((9, 1), false)), "retry: 2000\nid: 9-1\n\n");
    }
}
