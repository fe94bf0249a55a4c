//! The statement for a buyer on the waitlist: one who has lost, is next, was moved back, or simply waits.

use livedrop_translations::{Text, text};

use super::{Missed, PickedItem, Sale, SaleKind, Stage, Statement, changes_to_picks};
use crate::engine::{Pick, PickState, Picks, Standing};

/// A turn counts as unlikely with more than this many people ahead for each unpaid unit.
const AHEAD_PER_UNIT: u64 = 3;

/// A pick on the waitlist.
pub(super) struct WaitingPick<'a> {
    pub pick: &'a Pick,
    pub item: &'a PickedItem,
    standing: &'a Standing,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Outlook {
    AllSold,
    Unlikely,
    Possible,
}

pub(super) fn statement(sale: &Sale, picks: &Picks, waiting: &[WaitingPick]) -> Statement {
    let mut warnings = changes_to_picks(sale, picks);
    warnings.extend(obstacles(waiting));

    // Offers take a moment after a large draw, and wait while a drop is paused. Until then an entrant has not lost.
    if sale.kind == SaleKind::Draw && picks.is_entrant && waiting.iter().any(WaitingPick::may_still_win_draw) {
        let statement = Statement::plain(Stage::Waiting, text("standing-in"), text("drop-draw-over"));
        return Statement { next_step: Some(text("drop-offers-pending")), warnings, ..statement };
    }

    // A place in line for what can still come back counts for more. Of equal positions, the buyer prefers the first.
    let best = waiting.iter().min_by_key(|pick| (pick.is_gone(), pick.position().unwrap_or(u64::MAX)));
    let missed = if picks.offer.is_none() { Missed::find(sale, picks, &[]) } else { None };
    let headline = if waiting.iter().any(|pick| pick.standing.is_moved_back) {
        text("standing-moved-back")
    } else if missed.as_ref().is_some_and(|missed| missed.items.len() == waiting.len()) {
        text("standing-lost")
    } else if best.is_some_and(WaitingPick::is_next) {
        text("standing-next")
    } else {
        text("standing-in-line")
    };
    let summary = best.map_or_else(|| text("drop-waiting"), |best| best.summary(sale));

    // A request to join the waiting room that arrives after the opening leads here.
    let mut notes = Vec::new();
    if sale.kind == SaleKind::Room && !picks.is_entrant {
        notes.push(text("room-page-missed"));
    }

    let next_step = Some(next_step(picks, waiting));
    Statement { next_step, missed, warnings, notes, ..Statement::plain(Stage::Waiting, headline, summary) }
}

/// Why others are served first.
fn obstacles(waiting: &[WaitingPick]) -> Vec<Text> {
    let mut obstacles = Vec::new();
    if waiting.iter().any(|pick| pick.standing.is_moved_back) {
        obstacles.push(text("share-page-moved-back"));
    }
    if waiting.iter().any(|pick| pick.standing.is_source_full) {
        obstacles.push(text("share-page-passed-over"));
    }
    if waiting.iter().any(|pick| pick.item.lacks_pickup_time) {
        obstacles.push(text("picks-no-pickup-time"));
    }
    if waiting.iter().any(|pick| pick.standing.is_held_back && !pick.item.lacks_pickup_time) {
        obstacles.push(text("picks-at-limit"));
    }
    obstacles
}

fn next_step(picks: &Picks, waiting: &[WaitingPick]) -> Text {
    match waiting.iter().map(WaitingPick::outlook).max() {
        Some(Outlook::AllSold) | None => text("room-page-all-sold"),
        Some(_) if !picks.is_entrant => text("drop-at-your-turn"),
        Some(Outlook::Possible) => text("room-page-some-unpaid"),
        Some(Outlook::Unlikely) => text("room-page-far"),
    }
}

impl<'a> WaitingPick<'a> {
    pub fn all(sale: &'a Sale, picks: &'a Picks) -> Vec<Self> {
        let mut waiting = Vec::new();
        for (pick, item) in sale.with_items(picks) {
            if let PickState::Waiting(standing) = &pick.state {
                waiting.push(WaitingPick { pick, item, standing });
            }
        }
        waiting
    }

    /// Says that the pick was served in part, if it was.
    pub fn shortfall(&self) -> Option<Text> {
        if self.pick.offered == 0 {
            return None;
        }
        let sentence = text("picks-in-part").with("item", &self.item.name);
        Some(sentence.with("count", self.pick.offered).with("wanted", self.pick.quantity))
    }

    fn summary(&self, sale: &Sale) -> Text {
        let ordinal = |position: u64| text("ordinal").with("number", position);
        if !sale.has_items {
            return match self.position() {
                Some(position) => text("drop-waiting-as").with("place", ordinal(position)),
                None => text("drop-waiting"),
            };
        }

        let name = &self.item.name;
        match self.position() {
            Some(1) if self.is_next() => text("picks-next-for").with("item", name),
            Some(1) if self.item.is_withdrawn => text("picks-waiting-for").with("item", name),
            Some(1) => text("picks-sold-waiting").with("item", name),
            Some(position) => text("picks-place-for").with("item", name).with("place", ordinal(position)),
            None => text("picks-waiting-for").with("item", name),
        }
    }

    /// Whether no unit can come back from a cart.
    fn is_gone(&self) -> bool {
        self.item.is_withdrawn || self.outlook() == Outlook::AllSold
    }

    fn is_next(&self) -> bool {
        self.position() == Some(1) && !self.is_gone()
    }

    /// Whether those behind it are served first.
    fn is_skipped(&self) -> bool {
        self.standing.is_source_full || self.standing.is_held_back
    }

    /// `None` unless it is known how many are served first.
    fn position(&self) -> Option<u64> {
        (self.standing.is_exact && !self.is_skipped()).then_some(self.standing.position)
    }

    fn may_still_win_draw(&self) -> bool {
        let has_units = !self.item.is_withdrawn && self.item.free_units() > 0;
        has_units && self.standing.drawn_place.is_some() && !self.is_skipped()
    }

    fn outlook(&self) -> Outlook {
        let mut estimate = self.standing.estimate;
        if estimate.is_none() && !self.standing.is_exact {
            estimate = self.standing.drawn_place.map(|place| place.saturating_sub(self.item.stock));
        }
        let position = self.standing.position.max(estimate.unwrap_or(0));
        Outlook::of(position.saturating_sub(1), self.item.stock.saturating_sub(self.item.sold))
    }
}

impl Outlook {
    fn of(ahead: u64, unpaid: u64) -> Self {
        if unpaid == 0 {
            Outlook::AllSold
        } else if ahead > unpaid.saturating_mul(AHEAD_PER_UNIT) {
            Outlook::Unlikely
        } else {
            Outlook::Possible
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_outlook_compares_those_ahead_with_the_unpaid_units() {
        assert_eq!(Outlook::of(0, 1), Outlook::Possible);
        assert_eq!(Outlook::of(30, 10), Outlook::Possible);
        assert_eq!(Outlook::of(31, 10), Outlook::Unlikely);
        assert_eq!(Outlook::of(0, 0), Outlook::AllSold);
    }
}
