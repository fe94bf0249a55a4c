//! The page of a draw: how it goes, what is known of it, and how anybody can check it. A waiting room has its
//! page at the same URL.

mod room;

use std::collections::BTreeMap;

use askama::Template;
use axum::extract::Path;
use livedrop_proto::rest::draws::{BeaconName, DrawStatus, DropDraw};
use livedrop_proto::rest::entries::DropEntry;

use super::record::{self, BackToDrop};
use crate::drop_page::load_drop;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::text;
use crate::views::draw_result::find_entry;
use crate::views::drop_view::DropView;

/// Repeats a draw from its file. The documentation explains it.
const PROGRAM: &str = include_str!("../../../static/draw.py");

/// What the script that checks a draw says.
const FINDINGS: [&str; 24] = [
    "draw-finds-list",
    "draw-finds-other-list",
    "draw-finds-no-entry",
    "draw-finds-no-number",
    "draw-finds-number",
    "draw-finds-early-number",
    "draw-finds-demo-number",
    "draw-finds-own-number",
    "draw-finds-other-number",
    "draw-finds-place",
    "draw-finds-place-for",
    "draw-finds-other-place",
    "draw-finds-no-offers",
    "shuffle-finds-other-list",
    "shuffle-finds-passed-over",
    "shuffle-finds-you-passed-over",
    "shuffle-finds-offers",
    "shuffle-finds-overtaken",
    "shuffle-finds-other-ledger",
    "shuffle-finds-nothing",
    "draw-finds-right",
    "draw-finds-wrong",
    "draw-finds-nothing",
    "draw-finds-no-https",
];

#[derive(Template)]
#[template(path = "shop/draw.html")]
struct DrawPage {
    frame: Frame,
    back: BackToDrop,
    name: String,
    drop: DropView,
    draw: DropDraw,
    checks: String,
    /// The visitor's entry.
    entry: Option<DropEntry>,
}

impl DrawPage {
    /// The CSS class of each step: entering, fixing the list, the random number, and the order.
    fn steps(&self) -> [&'static str; 4] {
        match (self.draw.status, self.draw.root.is_some()) {
            (DrawStatus::Open, _) => ["now", "", "", ""],
            (DrawStatus::Closed, false) => ["done", "now", "", ""],
            (DrawStatus::Closed, true) => ["done", "done", "now", ""],
            (DrawStatus::Drawn, _) => ["done"; 4],
            (DrawStatus::Failed, false) => ["done", "", "", ""],
            (DrawStatus::Failed, true) => ["done", "done", "", ""],
        }
    }
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let drop = load_drop(&context, &id).await?;
    let entry = match context.account() {
        Some(_) => find_entry(&context, &drop.id).await,
        None => None,
    };
    if let Some(waiting_room) = &drop.waiting_room {
        return room::show(&context, &drop, waiting_room, entry).await;
    }

    let draw = drop.draw.clone().ok_or_else(PageError::not_found)?;
    let view = DropView::new(&drop, context.now());
    let checks = crate::views::checks::describe_for_draw(&drop);
    let frame = record::frame(&context, &drop).await?;
    Page::render(&DrawPage {
        frame,
        back: BackToDrop::new(&drop),
        name: drop.name().to_owned(),
        drop: view,
        draw,
        checks,
        entry,
    })
}

pub fn findings() -> String {
    script_texts(&FINDINGS)
}

/// The texts of the script by id, as JSON. It replaces what stands in braces. `one`, `two`, `few` and `other` are ordinals
/// of these kinds, in which it replaces the number.
fn script_texts(ids: &[&'static str]) -> String {
    const VALUES: [&str; 7] = ["count", "root", "round", "time", "place", "size", "alias"];
    let write = |id| VALUES.into_iter().fold(text(id), |text, name| text.with(name, format!("{{{name}}}"))).to_string();
    let ordinals =
        [("one", 1), ("two", 2), ("few", 3), ("other", 4)].map(|(kind, place)| (kind, format::ordinal(place)));
    let texts: BTreeMap<&str, String> = ids.iter().map(|&id| (id, write(id))).chain(ordinals).collect();
    serde_json::to_string(&texts).expect("texts can be written as JSON")
}

#[cfg(test)]
mod tests {
    use livedrop_translations::Language;

    use super::*;

    #[test]
    fn the_script_can_fill_in_its_texts() {
        for language in Language::ALL {
            let texts = language.within(findings) + &language.within(room::findings);
            let is_missing = ["{$", ":\"draw-finds", ":\"shuffle-finds"].iter().any(|mark| texts.contains(mark));
            assert!(!is_missing, "{language:?}: {texts}");
        }
        assert!(findings().contains(r#""draw-finds-place":"You were drawn {place}.""#));
        for ordinal in [r#""one":"1er""#, r#""two":"2e""#, r#""other":"4e""#] {
            assert!(Language::French.within(findings).contains(ordinal), "{ordinal}");
        }
    }
}
