//! The shop of a story is honest, so its public files always verify.

use livedrop_proto::proof::{self, RoomError};
use livedrop_proto::rest::draws::StockLedger;

use super::{Expectation, Finding, Moment, Rule};
use crate::people::Person::Stranger;
use crate::site::{Site, seconds_of};
use crate::view::DropView;

pub const FILES_VERIFY: Expectation = Expectation("The ledger of a drop adds up, and follows its waiting room or draw");
pub const MOVED_DRAW_IS_FAIR: Expectation =
    Expectation("A moved draw leaves an hour to enter, and closes before its number exists");

pub const RULES: &[Rule] = &[files_verify, moved_draw_is_fair];

fn moved_draw_is_fair(moment: &Moment, findings: &mut Vec<Finding>) {
    for before in moment.before.drops.values() {
        let after = &moment.after.drops[&before.label];
        let (Some(old), Some(new)) = (&before.draw, &after.draw) else { continue };
        let closing = seconds_of(new.draw_at);
        let was_open = seconds_of(old.draw_at) > moment.before.now;
        let is_fair = was_open && closing >= moment.before.now + 3_600 && seconds_of(new.round_at) > closing;
        if new.draw_at != old.draw_at && !is_fair {
            findings.push(MOVED_DRAW_IS_FAIR.broken_in(after, format!("{old:?} becomes {new:?}")));
        }
    }
}

/// The ledger is published at the end, and grows with later returns and swaps.
fn files_verify(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.after.drops.values().filter(|drop| drop.is_over()) {
        if moment.before.drops.get(&drop.label) == Some(drop) {
            continue;
        }

        let ledger: StockLedger = moment.site.get(Stranger, &format!("/v1/drops/{}/ledger", drop.id));
        if let Err(error) = verify(moment.site, drop, &ledger) {
            findings.push(FILES_VERIFY.broken_in(drop, format!("{error}: {:#?}", ledger.lines)));
        }
    }
}

fn verify(site: &Site, drop: &DropView, ledger: &StockLedger) -> Result<(), RoomError> {
    proof::check_ledger(ledger)?;

    if drop.waiting_room.as_ref().is_some_and(|room| room.closed_at.is_some()) {
        let room = site.get(Stranger, &format!("/v1/drops/{}/waiting_room", drop.id));
        proof::check_offers(&room, ledger)?;
    }
    if drop.draw.as_ref().is_some_and(|draw| draw.root.is_some()) {
        let draw = site.get(Stranger, &format!("/v1/drops/{}/draw", drop.id));
        proof::check_draw_offers(&draw, ledger)?;
    }
    Ok(())
}
