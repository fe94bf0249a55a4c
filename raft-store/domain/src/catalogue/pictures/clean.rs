use super::{BATCH_MAX, Clean, Picture, PictureState, REMOVING_MS, Rejection, Reply, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

/// Deletes the rows of pictures whose bytes are gone, and begins to remove others. Ignores those that are not being
/// removed, and those that are not due or are shown again.
///
/// Rejects: `BadField`.
pub(super) fn clean(tx: &mut Tx, entry: &Entry, command: Clean) -> Result<Reply, ApplyError> {
    let Clean { removed, begin } = command;
    ensure(removed.len() <= BATCH_MAX && begin.len() <= BATCH_MAX, Rejection::BadField)?;
    // No rejections from here on.
    for id in removed {
        if let Some(picture) = table::get(tx, id)?.filter(|picture| picture.state == PictureState::Removing) {
            table::delete(tx, &picture)?;
            tx.flush();
        }
    }
    let mut begun = Vec::new();
    for id in begin {
        let is_due = |picture: &Picture| picture.due_at.is_some_and(|at| at <= entry.now);
        let Some(before) = table::get(tx, id)?.filter(is_due) else { continue };
        let due_at = Some(entry.now.after_ms(REMOVING_MS));
        let picture = Picture { state: PictureState::Removing, due_at, ..before.clone() };
        table::put(tx, &picture, Some(&before))?;
        tx.flush();
        begun.push(picture);
    }
    Ok(Reply::Cleaned(begun))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::pictures::testing::{add, file};
    use crate::catalogue::pictures::{Add, Command, PENDING_MS, UNUSED_MS, due, get, list, used_bytes};
    use crate::machine::state_machine::testing::Machine;
    use crate::{AccountId, PictureId};

    const CREATOR: AccountId = AccountId::from_u128(1);

    fn ids(pictures: Vec<Picture>) -> Vec<PictureId> {
        pictures.into_iter().map(|picture| picture.id).collect()
    }

    #[test]
    fn unused_picture_is_removed_after_a_day_and_a_new_leader_tries_again() {
        let mut machine = Machine::with_pictures(1);
        assert_eq!(machine.clean(&[1], &[1]), [], "it is neither due nor being removed");
        machine.now.0 += UNUSED_MS - 1;
        assert_eq!(due(&machine.view, machine.now, 9).ok(), Some(vec![]));
        machine.now.0 += 1;
        assert_eq!(due(&machine.view, machine.now, 9).expect("in-memory reads do not fail").len(), 1);
        let begun = machine.clean(&[], &[1, 1]);
        assert_eq!(begun.iter().map(|picture| picture.state).collect::<Vec<_>>(), [PictureState::Removing]);
        assert_eq!(machine.confirm_picture(1), Err(Rejection::WrongState.into()));
        assert_eq!(machine.clean(&[], &[1]), [], "a leader deletes it");
        machine.now.0 += REMOVING_MS;
        assert_eq!(ids(machine.clean(&[], &[1])), [begun[0].id], "the leader may have stopped");
        assert_eq!(used_bytes(&machine.view, CREATOR).ok(), Some(100), "it still takes room");
        assert_eq!(machine.clean(&[1], &[1]), []);
        assert_eq!(get(&machine.view, begun[0].id).ok(), Some(None));
        assert_eq!(used_bytes(&machine.view, CREATOR).ok(), Some(0));
    }

    #[test]
    fn picture_that_is_shown_meanwhile_stays() {
        let mut machine = Machine::with_pictures(1);
        machine.now.0 += UNUSED_MS;
        assert_eq!(due(&machine.view, machine.now, 9).expect("in-memory reads do not fail").len(), 1);
        machine.show(1, &[1]).expect("it is ready");
        assert_eq!(machine.clean(&[1], &[1]), []);
        assert_eq!(list(&machine.view, None, 9).expect("in-memory reads do not fail").len(), 1);
    }

    #[test]
    fn upload_that_never_ends_is_removed_after_an_hour() {
        let mut machine = Machine::with_creator();
        for n in 1..=3 {
            let file = (n > 1).then(|| file(50));
            machine.picture(Command::Add(Add { file, ..add(n, 1) })).expect("the id is free");
        }
        machine.now.0 += PENDING_MS;
        let overdue = due(&machine.view, machine.now, 2).expect("in-memory reads do not fail");
        assert_eq!(ids(overdue), [1, 2].map(PictureId::from_u128));
        assert_eq!(ids(machine.clean(&[], &[1, 2, 3])), [1, 2, 3].map(PictureId::from_u128));
        machine.clean(&[1, 2], &[]);
        let left = list(&machine.view, Some(PictureId::from_u128(1)), 9).expect("in-memory reads do not fail");
        assert_eq!(ids(left), [PictureId::from_u128(3)]);
        assert_eq!(used_bytes(&machine.view, CREATOR).ok(), Some(50));
    }

    #[test]
    fn command_names_a_limited_number_of_pictures() {
        let many = vec![PictureId::from_u128(1); BATCH_MAX + 1];
        for (removed, begin) in [(many.clone(), vec![]), (vec![], many)] {
            let result = Machine::default().run(Command::Clean(Clean { removed, begin }));
            assert_eq!(result, Err(Rejection::BadField.into()));
        }
    }
}
