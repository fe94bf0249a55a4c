//! What became of a visitor's entry in a draw, for the drop's page and the inbox.

use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::drops::ReadDrop;
use livedrop_proto::rest::entries::{DropEntry, WaitlistEntry};
use livedrop_proto::rest::notifications::Notification;
use livedrop_proto::rest::operations as op;
use livedrop_translations::Text;

use crate::drop_page::load_drop;
use crate::render::format;
use crate::serving::request_context::RequestContext;
use crate::text;

/// The visitor's entry, unless they have left the draw.
pub async fn find_entry(context: &RequestContext, drop_id: &str) -> Option<DropEntry> {
    let read = op::ReadEntry::new(drop_id).with_query(ReadDrop::new(Some(Consistency::Local)));
    context.api().get(read).await.ok().filter(|entry| entry.standing == "in")
}

/// The visitor's place on the waitlist, or their open offer.
pub async fn find_place(context: &RequestContext, drop_id: &str) -> Option<WaitlistEntry> {
    let read = op::ReadWaitlistEntry::new(drop_id).with_query(ReadDrop::new(Some(Consistency::Local)));
    context.api().get(read).await.ok()
}

/// Whether a draw has given the visitor a place, so that an offer to them is a win.
pub async fn was_drawn(context: &RequestContext, drop_id: &str) -> bool {
    find_entry(context, drop_id).await.is_some_and(|entry| entry.place.is_some())
        // A waiting room gives places too.
        && load_drop(context, drop_id).await.is_ok_and(|drop| drop.draw.is_some())
}

/// `14th`; absent far down in a long waitlist, where positions are not counted.
pub fn position_in_line(place: &WaitlistEntry) -> Option<String> {
    place.position.map(|position| format::ordinal(position.into()))
}

/// What a notification says if it is the result of a draw. The text still needs its `product`.
pub async fn inbox_text(context: &RequestContext, notification: &Notification) -> Option<Text> {
    let drop_id = &notification.drop_id;
    match notification.kind.as_str() {
        "waitlist.offered" => was_drawn(context, drop_id).await.then(|| text("inbox-draw-won")),
        "draw.lost" => Some(match find_place(context, drop_id).await.as_ref().and_then(position_in_line) {
            Some(position) => text("inbox-draw-in-line").with("place", position),
            None => text("inbox-draw-lost"),
        }),
        _ => None,
    }
}
