//! Edits of a buyer's picks: in a waiting room, in a draw or on the waitlist. A press changes the stored list and not the one
//! that its page showed, so two devices can add to it.

use livedrop_proto::rest::draws::DrawStatus;
use livedrop_proto::rest::entries::{NewEntry, NewPick, PICKS_MAX};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use serde::{Deserialize, Serialize};

use super::drop::Press;
use super::identify::request_confirmation;
use crate::drop_page::{PLACE_MAX, SharedDrop, list_fingerprint, open_picks, up_to_max};
use crate::engine::{Picks, UnpaidOrder};
use crate::forms::form::UploadForm;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::feedback::Choice;
use crate::{t, text};

/// How often an edit is tried while other devices change the list.
const ATTEMPTS_MAX: u32 = 4;

/// What a press does with the list. Doing it twice changes nothing more.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum PickEdit {
    /// Adds an item, or sets its quantity.
    Add,
    Remove,
    /// Makes an item the first pick.
    Prefer,
    /// Sets how many of the picks are wanted.
    UpTo(u32),
}

pub enum Outcome {
    Done,
    /// It is done, to another list than the page showed.
    Merged,
    /// The last pick of an entry is removed, and the entry with it.
    Left {
        is_draw: bool,
    },
    /// Units of the item are in this order, which had them already or got them at that moment.
    Offered(String),
    /// Nothing was changed, for this reason.
    Refused(String),
}

/// A list as it is sent.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
struct List {
    picks: Vec<Wanted>,
    /// Absent if all are wanted, so that a new pick is wanted too.
    up_to: Option<u32>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
struct Wanted {
    sku: String,
    quantity: u32,
}

impl PickEdit {
    /// The edit that a form asks for, and its item. `quantity` is that of the form.
    pub fn read(form: &UploadForm, quantity: Option<u32>) -> Option<(Self, Choice)> {
        let choice = |sku: &str, quantity| Choice { sku: Some(sku.to_owned()), quantity };
        if let Some(count) = form.field("up_to") {
            return Some((PickEdit::UpTo(count.parse().unwrap_or(0)), Choice::default()));
        }
        if let Some((units, sku)) = form.field("pick_quantity").and_then(|field| field.split_once(':')) {
            return Some((PickEdit::Add, choice(sku, Some(units.parse().unwrap_or(0)))));
        }
        let fields = [("unchoose", PickEdit::Remove), ("prefer", PickEdit::Prefer), ("choose", PickEdit::Add)];
        let (edit, sku) = fields.into_iter().find_map(|(name, edit)| Some((edit, form.last_field(name)?)))?;

        // The bar keeps an earlier pick in a hidden `choose`, which gives way to the button of any other item.
        if form.field("sku").is_some_and(|added| added != sku) || form.field("line").is_some() {
            return None;
        }
        Some((edit, choice(sku, quantity)))
    }
}

impl Outcome {
    /// What the visitor should know beyond what the list then shows.
    pub fn notice(self) -> Option<String> {
        match self {
            Outcome::Done | Outcome::Offered(_) => None,
            Outcome::Merged => Some(t("picks-merged").to_owned()),
            Outcome::Left { is_draw: true } => Some(t("picks-left-draw").to_owned()),
            Outcome::Left { is_draw: false } => Some(t("room-page-left").to_owned()),
            Outcome::Refused(reason) => Some(reason),
        }
    }
}

impl List {
    /// A further pick of an entry is a backup, so it leaves the number that is wanted. On the waitlist, each pick is an item
    /// that the buyer has tried to get.
    fn new(drop: &Drop, stored: Option<&Picks>, is_entry: bool) -> Self {
        let mut picks = Vec::new();
        for pick in stored.into_iter().flat_map(open_picks) {
            let sku = drop.items.get(pick.item).map(|item| item.sku.clone());
            picks.extend(sku.map(|sku| Wanted { sku, quantity: pick.quantity }));
        }

        let wanted = stored.map_or(1, |stored| stored.up_to);
        let most = up_to_max(drop, picks.len());
        if is_entry {
            return List { picks, up_to: Some(wanted.min(most).max(1)) };
        }
        let wants_fewer = (1..most).contains(&wanted);
        List { picks, up_to: wants_fewer.then_some(wanted) }
    }

    fn apply(&mut self, edit: PickEdit, sku: &str, quantity: Option<u32>) {
        match (edit, self.picks.iter().position(|pick| pick.sku == sku)) {
            (PickEdit::Add, None) => self.picks.push(Wanted { sku: sku.to_owned(), quantity: quantity.unwrap_or(1) }),
            (PickEdit::Add, Some(at)) => self.picks[at].quantity = quantity.unwrap_or(self.picks[at].quantity),
            (PickEdit::Remove, _) => self.picks.retain(|pick| pick.sku != sku),
            (PickEdit::Prefer, Some(at)) => self.picks[..=at].rotate_right(1),
            (PickEdit::Prefer, None) => {}
            (PickEdit::UpTo(count), _) => self.up_to = Some(count),
        }
    }

    fn as_picks(&self, version: u64) -> NewEntry {
        let new_pick = |pick: &Wanted| NewPick::builder().sku(pick.sku.clone()).quantity(pick.quantity).build();
        let picks: Vec<NewPick> = self.picks.iter().map(new_pick).collect();
        NewEntry::builder().picks(picks).maybe_up_to(self.up_to).picks_version(version.to_string()).build()
    }
}

/// Joins with the first pick, and leaves when the last one is removed. The drop decides where: a press for the waiting
/// room that arrives after the opening is one for the waitlist.
pub async fn edit(context: &RequestContext, press: &Press, edit: PickEdit) -> Result<Outcome, PageError> {
    let shared = SharedDrop::get(context, &press.drop_id).await?;
    let drop = &shared.listing.drop;
    let only_sku = drop.items.first().filter(|_| drop.items.len() == 1).map(|item| item.sku.as_str());
    let sku = press.choice.sku.as_deref().or(only_sku).unwrap_or_default();
    if let Some(reason) = check(drop, edit, sku, press.choice.quantity) {
        return Ok(Outcome::Refused(reason));
    }
    let mut change = Change { context, press, drop, edit, sku, is_entry: takes_entries(drop) };
    let mut attempts = 1;
    loop {
        let outcome = change.attempt().await;
        match outcome.as_ref().err().and_then(PageError::code) {
            Some(code::PICKS_CHANGED) if attempts < ATTEMPTS_MAX => attempts += 1,
            Some(code::DRAW_CLOSED) if change.is_entry && drop.waiting_room.is_some() => change.is_entry = false,
            _ => return outcome,
        }
    }
}

/// Why an edit is invalid, whatever the list has.
fn check(drop: &Drop, edit: PickEdit, sku: &str, quantity: Option<u32>) -> Option<String> {
    let is_known = drop.items.iter().any(|item| item.sku == sku) && !is_taken_down(drop, sku);
    let is_in_range = |count: u32| (1..=PLACE_MAX).contains(&count);
    let out_of_range = || text("picks-out-of-range").with("count", PLACE_MAX).to_string();
    match edit {
        PickEdit::Add if sku.is_empty() => Some(t("picks-no-option").to_owned()),
        PickEdit::Add if !is_known => Some(t("item-not-found").to_owned()),
        PickEdit::Add if !is_in_range(quantity.unwrap_or(1)) => Some(out_of_range()),
        PickEdit::UpTo(count) if !is_in_range(count) => Some(out_of_range()),
        _ => None,
    }
}

fn is_taken_down(drop: &Drop, sku: &str) -> bool {
    drop.item_details.iter().any(|item| item.sku == sku && item.taken_down)
}

/// Whether the drop's opening after a waiting room, or its draw, is still to come.
fn takes_entries(drop: &Drop) -> bool {
    drop.waiting_room.as_ref().is_some_and(|room| room.closed_at.is_none())
        || drop.draw.as_ref().is_some_and(|draw| matches!(draw.status, DrawStatus::Open | DrawStatus::Closed))
}

struct Change<'a> {
    context: &'a RequestContext,
    press: &'a Press,
    drop: &'a Drop,
    edit: PickEdit,
    sku: &'a str,
    /// Whether the list is an entry. Otherwise it is on the waitlist.
    is_entry: bool,
}

impl Change<'_> {
    /// Reads the list, edits it, and stores it unless it has changed meanwhile.
    async fn attempt(&self) -> Result<Outcome, PageError> {
        let api = self.context.api();
        let id = &self.press.drop_id;
        let quantity = self.press.choice.quantity;
        let participation = api.read_participation(id).await?;
        // Nobody waits in line behind themselves, as after a click in a second tab.
        if self.edit == PickEdit::Add
            && !self.is_entry
            && let Some(order) = participation.unpaid_orders.iter().find(|order| self.has_all_unsold(order))
        {
            return Ok(Outcome::Offered(order.id.clone()));
        }

        let stored = participation.picks;
        let before = List::new(self.drop, stored.as_ref(), self.is_entry);
        let mut list = before.clone();
        list.apply(self.edit, self.sku, quantity);
        // Adding an item again accepts its current price, or leads to its open offer.
        if list == before && self.edit != PickEdit::Add {
            return Ok(Outcome::Done);
        }
        if list.picks.len() > PICKS_MAX {
            return Ok(Outcome::Refused(text("picks-too-many").with("count", PICKS_MAX).to_string()));
        }
        let is_merged =
            self.press.picks_shown.as_ref().is_some_and(|shown| *shown != list_fingerprint(stored.as_ref()));
        let done = if is_merged && list != before { Outcome::Merged } else { Outcome::Done };
        if list.picks.is_empty() {
            self.leave().await?;
            return Ok(if self.is_entry { Outcome::Left { is_draw: self.drop.draw.is_some() } } else { done });
        }
        let body = list.as_picks(stored.as_ref().map_or(0, |stored| stored.version));
        if self.is_entry {
            return api.request(op::EnterDrop::new(id, body)).execute().await.map(|()| done);
        }
        let place = api.request(op::WaitForPicks::new(id, body)).send().await?;
        if let Some(order_id) = place.order_id.filter(|_| self.edit == PickEdit::Add && place.sku == self.sku) {
            return Ok(Outcome::Offered(order_id));
        }
        if before.picks.is_empty() {
            request_confirmation(self.context).await;
        }
        Ok(done)
    }

    fn has_all_unsold(&self, order: &UnpaidOrder) -> bool {
        let units = u64::from(order.units_of(self.sku));
        units > 0 && self.drop.items.iter().any(|item| item.sku == self.sku && item.sold + units >= item.stock)
    }

    async fn leave(&self) -> Result<(), PageError> {
        let api = self.context.api();
        if self.is_entry {
            api.request(op::LeaveDraw::new(&self.press.drop_id)).execute().await
        } else {
            api.request(op::LeaveWaitlist::new(&self.press.drop_id)).execute().await
        }
    }
}

/// Why a waiting room refused a change, where the API's code is also that of a draw or a purchase.
pub fn room_refusal(drop: &Drop, error: &PageError) -> Option<String> {
    drop.waiting_room.as_ref()?;
    match error.code()? {
        code::DROP_NOT_OPEN => Some(t("room-page-not-open").to_owned()),
        code::DRAW_CLOSED => Some(t("room-page-closed").to_owned()),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::List;
    use super::PickEdit::{Add, Prefer, Remove};

    #[test]
    fn a_repeated_edit_changes_nothing_more() {
        let mut list = List::default();
        let edits = [(Add, "a", "a"), (Add, "b", "ab"), (Add, "c", "abc"), (Prefer, "c", "cab"), (Remove, "a", "cb")];
        for (edit, sku, after) in edits {
            list.apply(edit, sku, None);
            list.apply(edit, sku, None);
            assert_eq!(list.picks.iter().map(|pick| pick.sku.as_str()).collect::<String>(), after);
        }
    }

    #[test]
    fn adding_a_pick_again_keeps_its_quantity() {
        let mut list = List::default();
        list.apply(Add, "a", Some(3));
        list.apply(Add, "a", None);
        assert_eq!(list.picks[0].quantity, 3);
    }
}
