//! The page of a waiting room: how its order comes about, and how anybody can check it.

use askama::Template;
use livedrop_proto::rest::entries::DropEntry;
use livedrop_proto::rest::entries::WaitingRoom;
use livedrop_proto::rest::models::Drop;

use super::{PROGRAM, script_texts};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::record::{self, BackToDrop};
use crate::views::drop_view::DropView;

/// What the script that checks a waiting room says.
const FINDINGS: [&str; 19] = [
    "shuffle-finds-key",
    "shuffle-finds-other-key",
    "shuffle-finds-list",
    "shuffle-finds-other-list",
    "draw-finds-no-entry",
    "shuffle-finds-place",
    "shuffle-finds-place-for",
    "shuffle-finds-other-place",
    "shuffle-finds-passed-over",
    "shuffle-finds-you-passed-over",
    "shuffle-finds-offers",
    "shuffle-finds-offers-later",
    "shuffle-finds-overtaken",
    "shuffle-finds-other-ledger",
    "shuffle-finds-right",
    "shuffle-finds-right-so-far",
    "draw-finds-wrong",
    "shuffle-finds-nothing",
    "shuffle-finds-no-https",
];

#[derive(Template)]
#[template(path = "shop/room_order.html")]
struct RoomPage {
    frame: Frame,
    back: BackToDrop,
    name: String,
    drop: DropView,
    room: WaitingRoom,
    checks: Option<String>,
    /// The visitor's entry.
    entry: Option<DropEntry>,
}

pub async fn show(
    context: &RequestContext,
    drop: &Drop,
    room: &WaitingRoom,
    entry: Option<DropEntry>,
) -> Result<Page, PageError> {
    Page::render(&RoomPage {
        frame: record::frame(context, drop).await?,
        back: BackToDrop::new(drop),
        name: drop.name().to_owned(),
        drop: DropView::new(drop, context.now()),
        room: room.clone(),
        checks: crate::views::checks::describe_for_ledger(drop),
        entry,
    })
}

pub fn findings() -> String {
    script_texts(&FINDINGS)
}
