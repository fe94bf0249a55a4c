//! The work of ticks that goes through a crowd, and so can take thousands of them.

use crate::foundation::transaction::Tx;
use crate::notifying::{creator_messages, notifications};
use crate::selling::{draws, drops};
use crate::{DropId, Entry, FatalError, Timestamp, View};

/// How many draws, and how many announcements, take turns. Small ones finish within a few ticks, and make room.
const DROPS_AT_ONCE: usize = 16;

pub(super) enum Crowd {
    /// The entrants of a draw or a waiting room.
    Draw(DropId),
    Announcement(DropId),
    /// The recipients of creators' messages, which take turns among themselves.
    Messages,
}

pub(super) fn due(view: &dyn View, now: Timestamp) -> Result<Vec<Crowd>, FatalError> {
    let mut crowds = Vec::new();
    if creator_messages::first_due(view, now)?.is_some() {
        crowds.push(Crowd::Messages);
    }
    crowds.extend(drops::with_announcements(view, DROPS_AT_ONCE)?.into_iter().map(Crowd::Announcement));
    crowds.extend(draws::due(view, now, DROPS_AT_ONCE)?.into_iter().map(Crowd::Draw));
    Ok(crowds)
}

impl Crowd {
    /// Goes through at most `limit` people, and returns the cost.
    pub(super) fn advance(self, tx: &mut Tx, entry: &Entry, limit: usize) -> Result<usize, FatalError> {
        match self {
            Crowd::Draw(id) if is_draw_due(tx, id, entry.now)? => draws::advance(tx, entry, id, limit),
            // It waits for its own draw, since it would miss entrants who are on their way to the waitlist.
            Crowd::Announcement(id) if !is_draw_due(tx, id, entry.now)? => {
                notifications::continue_announcement(tx, entry, Some(id), limit)
            }
            Crowd::Messages => creator_messages::continue_first(tx, entry, limit),
            Crowd::Draw(_) | Crowd::Announcement(_) => Ok(0),
        }
    }
}

fn is_draw_due(view: &dyn View, id: DropId, now: Timestamp) -> Result<bool, FatalError> {
    Ok(draws::get(view, id)?.and_then(|draw| draw.due_at).is_some_and(|at| at <= now))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, draw_terms, drop, empty_edit};
    use crate::selling::draws::{Enter, Stage};
    use crate::selling::drops::{Edit, Schedule};

    fn enter(machine: &mut Machine, number: u128, buyers: std::ops::Range<u128>) {
        for buyer in buyers {
            let choice = machine.choice_command(buyer, &["default"], None);
            let enter = Enter { drop_id: drop(number).drop_id, choices: None, ..choice };
            machine.run_unchecked(draws::Command::Enter(enter)).expect("it is open");
        }
    }

    #[test]
    fn a_large_draw_holds_up_neither_a_small_one_nor_an_announcement() {
        let mut machine = Machine::with_draw(5);
        let terms = draw_terms(machine.now);
        let closes_at = terms.closes_at;
        machine.run(Schedule { draw: Some(Box::new(terms)), ..drop(2) }).expect("it is valid");
        enter(&mut machine, 1, 1..800);
        enter(&mut machine, 2, 800..805);

        machine.now = closes_at;
        let mut room = Schedule { starts_at: Some(closes_at.after_ms(60_000)), ..drop(3) };
        room.options = Machine::with_room(&[("default", 5)]).stored_drop().options;
        machine.run(room).expect("it is valid");
        enter(&mut machine, 3, 805..810);
        let postpone = Edit { drop_id: drop(3).drop_id, starts_at: Some(closes_at.after_ms(600_000)), ..empty_edit() };
        machine.run(drops::Command::Edit(postpone)).expect("it has not opened");
        assert_eq!(drops::with_announcements(&machine.view, 9).unwrap(), [drop(3).drop_id]);

        machine.tick_with(1_000);
        let stage = |number| draws::get(&machine.view, drop(number).drop_id).unwrap().unwrap().stage;
        assert_eq!([stage(1), stage(2)], [Stage::Sealing, Stage::Sealed]);
        assert!(drops::with_announcements(&machine.view, 9).unwrap().is_empty());
    }
}
