//! The top of a drop's page: its state, the one action that the state calls for, and a menu with the others.

use askama::Template;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::Drop;
use livedrop_translations::t;

use super::{items, page_url};
use crate::render::layout::Frame;
use crate::serving::request_context::RequestContext;
use crate::studio::drop_row::DropState;
use crate::studio::wording::drop_name;
use crate::studio::{link_sale, messages};
use crate::views::drop_view::DropView;
use crate::views::sale_terms::is_fully_booked;

#[derive(Template)]
#[template(path = "studio/drop/heading.html")]
pub struct Heading {
    frame: Frame,
    name: String,
    drop: DropView,
    state: DropState,
    /// The time zone that it was planned in. Empty if it has none.
    zone: String,
    /// Whether the creator's Stripe account may be why it is paused.
    may_be_suspended: bool,
    is_paused_by_restore: bool,
    primary: Link,
    /// Stands beside that, where there is room.
    edit: Option<Link>,
    others: Vec<Link>,
    /// Changes when state or actions do.
    pub version: String,
}

impl askama::filters::HtmlSafe for Heading {}

struct Link {
    label: &'static str,
    url: String,
    /// Whether it acts at once, as the button of a form.
    is_form: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Action {
    ReadTakedown,
    Share,
    Ship,
    Pickups,
    Write,
    Preview,
    Edit,
    EditAfterEnd,
    RunAgain,
    SellByLink,
    Items,
    Delay,
    Export,
    Pause,
    Resume,
    End,
    Cancel,
}

impl Heading {
    pub fn new(context: &RequestContext, drop: &Drop, to_ship: u64) -> Self {
        let view = DropView::new(drop, context.now());
        let primary = primary_action(drop, to_ship);
        let edit = (primary == Action::Share).then_some(Action::Edit);
        let others = possible_actions(drop).filter(|action| *action != primary && Some(*action) != edit);
        let mut state = DropState::of(&view);
        let is_full = drop.status == DropStatus::Live && !drop.taken_down && is_fully_booked(drop, context.now());
        if is_full {
            state = DropState { label: t("pickup-fully-booked"), tone: "warning" };
        }
        Heading {
            frame: context.frame(),
            name: drop_name(drop),
            state,
            zone: drop.time_zone.clone().unwrap_or_default(),
            may_be_suspended: drop.stripe_account.is_some() && drop.status == DropStatus::Paused && !drop.taken_down,
            is_paused_by_restore: drop.paused_by_restore,
            primary: primary.link(drop),
            edit: edit.map(|action| action.link(drop)),
            others: others.map(|action| action.link(drop)).collect(),
            version: format!("{}-{}-{is_full}", view.class(), primary as u8),
            drop: view,
        }
    }
}

fn primary_action(drop: &Drop, to_ship: u64) -> Action {
    match drop.status {
        _ if drop.taken_down => Action::ReadTakedown,
        DropStatus::Upcoming | DropStatus::Live => Action::Share,
        DropStatus::Paused => Action::Resume,
        DropStatus::SoldOut | DropStatus::Ended if to_ship > 0 => Action::Ship,
        DropStatus::SoldOut => Action::Items,
        DropStatus::Ended | DropStatus::Cancelled if drop.is_unlisted() => Action::SellByLink,
        DropStatus::Ended | DropStatus::Cancelled => Action::RunAgain,
    }
}

fn possible_actions(drop: &Drop) -> impl Iterator<Item = Action> {
    let is_open = !matches!(drop.status, DropStatus::Ended | DropStatus::Cancelled);
    let is_public = is_open && !drop.taken_down;
    let has_opened = drop.status != DropStatus::Upcoming;
    let ships = !drop.ships_to.is_empty() && drop.status != DropStatus::Cancelled;
    // Early access sells before its main drop opens.
    let may_have_orders = has_opened || drop.early_drop_id.is_some();
    let actions = [
        (Action::Share, is_public),
        (Action::Preview, true),
        (Action::Edit, is_public),
        (Action::EditAfterEnd, drop.status == DropStatus::Ended && !drop.taken_down),
        (Action::Items, true),
        (Action::RunAgain, !drop.taken_down && !drop.is_unlisted()),
        (Action::Ship, ships && may_have_orders),
        (Action::Pickups, drop.pickup.is_some() && may_have_orders),
        (Action::Write, may_have_orders && !drop.taken_down),
        (Action::Delay, ships && may_have_orders),
        (Action::Export, may_have_orders),
        (Action::Pause, matches!(drop.status, DropStatus::Live | DropStatus::SoldOut)),
        (Action::End, is_open && has_opened),
        (Action::Cancel, is_open),
    ];
    actions.into_iter().filter_map(|(action, is_possible)| is_possible.then_some(action))
}

impl Action {
    fn link(self, drop: &Drop) -> Link {
        let drop_id = &drop.id;
        let below = |page: &str| format!("{}/{page}", page_url(drop_id));
        let (id, url) = match self {
            Action::ReadTakedown => ("watch-read-takedown", "/studio/takedowns".to_owned()),
            Action::Share => ("share-title", below("share")),
            Action::Ship => ("watch-ship", format!("/studio/shipping?drop={drop_id}")),
            Action::Pickups => ("pickups-title", "/studio/shipping/pickups".to_owned()),
            Action::Write => ("message-write-buyers", messages::url_for_drop(drop_id)),
            Action::Preview => ("watch-preview", format!("/drops/{drop_id}")),
            Action::Edit => ("watch-edit", below("edit")),
            Action::EditAfterEnd if drop.pickup.is_some() => ("pickups-edit-after-end", below("edit")),
            Action::EditAfterEnd => ("watch-edit", below("edit")),
            Action::RunAgain => ("rerun-action", format!("/studio/drops/new?from={drop_id}")),
            Action::SellByLink => ("link-sale-title", link_sale::PATH.to_owned()),
            Action::Items => (items::title(drop), items::url(drop_id)),
            Action::Delay => ("delay-title", below("delay")),
            Action::Export => ("watch-export", below("buyers.csv?format=xlsx")),
            Action::Pause => ("watch-pause", below("pause")),
            Action::Resume => ("watch-resume", below("resume")),
            Action::End => ("end-drop", below("end")),
            Action::Cancel => ("cancel-drop", below("cancel")),
        };
        let is_form = self == Action::Pause || (self == Action::Resume && !drop.paused_by_restore);
        Link { label: t(id), url, is_form }
    }
}
