use super::{Add, Confirm, PENDING_MS, Picture, PictureFile, PictureState, Rejection, Reply, UNUSED_MS, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

/// Adds a picture that is about to be stored, or replaces what is known of it.
///
/// Rejects, in this order: `BadField`, `IdTaken`, `OverQuota` (only with a file).
pub(super) fn add(tx: &mut Tx, entry: &Entry, command: &Add) -> Result<Reply, ApplyError> {
    let Add { id, creator_id, file, quota_bytes } = *command;
    let has_content = |file: PictureFile| file.bytes > 0 && file.width > 0 && file.height > 0;
    ensure(file.is_none_or(has_content), Rejection::BadField)?;
    let before = table::get(tx, id)?;
    let is_own = |before: &Picture| before.creator_id == creator_id && before.state == PictureState::Pending;
    ensure(before.as_ref().is_none_or(is_own), Rejection::IdTaken)?;
    if let Some(file) = file {
        let used_bytes = table::used_bytes(tx, creator_id)? - before.as_ref().map_or(0, table::bytes_of);
        let fits = used_bytes.checked_add(file.bytes).is_some_and(|sum| sum <= quota_bytes);
        ensure(fits, Rejection::OverQuota { used_bytes, quota_bytes })?;
    }
    // No rejections from here on.
    let created_at = before.as_ref().map_or(entry.now, |before| before.created_at);
    let (state, due_at) = (PictureState::Pending, Some(entry.now.after_ms(PENDING_MS)));
    let picture = Picture { id, creator_id, state, created_at, uses: 0, due_at, file };
    table::put(tx, &picture, before.as_ref())?;
    Ok(Reply::Added(picture))
}

/// Makes a picture ready to be shown. Idempotent.
///
/// Rejects, in this order: `NotFound`, `WrongState`.
pub(super) fn confirm(tx: &mut Tx, entry: &Entry, command: &Confirm) -> Result<Reply, ApplyError> {
    let before = table::get(tx, command.id)?.ok_or(Rejection::NotFound)?;
    ensure(before.state != PictureState::Removing && before.file.is_some(), Rejection::WrongState)?;
    if before.state == PictureState::Ready {
        return Ok(Reply::Confirmed(before));
    }
    // No rejections from here on.
    let due_at = Some(entry.now.after_ms(UNUSED_MS));
    let picture = Picture { state: PictureState::Ready, due_at, ..before.clone() };
    table::put(tx, &picture, Some(&before))?;
    Ok(Reply::Confirmed(picture))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::pictures::testing::{QUOTA, add, file};
    use crate::catalogue::pictures::{Command, get, used_bytes};
    use crate::machine::state_machine::testing::Machine;
    use crate::{AccountId, PictureId};

    const CREATOR: AccountId = AccountId::from_u128(1);

    #[test]
    fn picture_is_announced_twice_and_confirmed_once() {
        let mut machine = Machine::with_creator();
        let announced = machine.picture(Command::Add(Add { file: None, ..add(1, 1) })).expect("the id is free");
        assert_eq!((announced.state, announced.file), (PictureState::Pending, None));
        assert_eq!(announced.due_at, Some(machine.now.after_ms(PENDING_MS)));
        assert_eq!(machine.confirm_picture(1), Err(Rejection::WrongState.into()), "it is unknown what is stored");
        machine.now.0 += 1_000;
        machine.picture(Command::Add(add(1, 1))).expect("it is pending");
        let larger = Add { file: Some(file(300)), ..add(1, 1) };
        let known = machine.picture(Command::Add(larger)).expect("it is pending");
        assert_eq!((known.file, known.created_at), (Some(file(300)), announced.created_at));
        assert_eq!(known.due_at, Some(machine.now.after_ms(PENDING_MS)));
        assert_eq!(used_bytes(&machine.view, CREATOR).ok(), Some(300), "the earlier file does not count");
        let ready = machine.confirm_picture(1).expect("it has a file");
        assert_eq!((ready.state, ready.due_at), (PictureState::Ready, Some(machine.now.after_ms(UNUSED_MS))));
        machine.now.0 += 1_000;
        assert_eq!(machine.confirm_picture(1), Ok(ready.clone()), "nothing changes");
        assert_eq!(get(&machine.view, ready.id).ok(), Some(Some(ready)));
    }

    #[test]
    fn empty_file_and_taken_id_are_rejected() {
        let mut machine = Machine::with_creator();
        for empty in [file(0), PictureFile { width: 0, ..file(1) }, PictureFile { height: 0, ..file(1) }] {
            let add = Add { file: Some(empty), ..add(1, 1) };
            assert_eq!(machine.picture(Command::Add(add)), Err(Rejection::BadField.into()));
        }
        machine.picture(Command::Add(add(1, 1))).expect("the id is free");
        assert_eq!(machine.picture(Command::Add(add(1, 2))), Err(Rejection::IdTaken.into()), "another creator's");
        machine.confirm_picture(1).expect("it has a file");
        assert_eq!(machine.picture(Command::Add(add(1, 1))), Err(Rejection::IdTaken.into()), "it is stored");
        assert_eq!(machine.confirm_picture(2), Err(Rejection::NotFound.into()));
    }

    #[test]
    fn pictures_of_a_creator_take_no_more_than_the_quota() {
        let mut machine = Machine::with_creator();
        let add_bytes = |machine: &mut Machine, n, bytes| {
            machine.picture(Command::Add(Add { file: Some(file(bytes)), ..add(n, 1) })).map(|picture| picture.id)
        };
        assert_eq!(add_bytes(&mut machine, 1, QUOTA - 1), Ok(PictureId::from_u128(1)));
        let full = |used_bytes| Err(Rejection::OverQuota { used_bytes, quota_bytes: QUOTA }.into());
        assert_eq!(add_bytes(&mut machine, 2, 2), full(QUOTA - 1));
        assert_eq!(add_bytes(&mut machine, 2, u64::MAX), full(QUOTA - 1));
        assert_eq!(add_bytes(&mut machine, 1, QUOTA), Ok(PictureId::from_u128(1)), "its earlier file does not count");
        machine.picture(Command::Add(add(3, 2))).expect("another creator has a quota of their own");
        machine.picture(Command::Add(Add { file: None, ..add(4, 1) })).expect("it takes nothing yet");
    }
}
