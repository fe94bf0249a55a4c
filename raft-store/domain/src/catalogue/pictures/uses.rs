use super::{Picture, PictureState, UNUSED_MS, table};
use crate::foundation::transaction::Tx;
use crate::{AccountId, Entry, FatalError, PictureId};

/// For `products` and `profiles`: counts what a change shows anew, and no longer. Returns `false`, and writes nothing,
/// if one of `after` that is not in `before` does not exist, is not `Ready`, or belongs to another creator.
pub(crate) fn change_uses(
    tx: &mut Tx,
    entry: &Entry,
    creator: AccountId,
    before: &[PictureId],
    after: &[PictureId],
) -> Result<bool, FatalError> {
    let mut changes = Vec::new();
    for id in after.iter().filter(|id| !before.contains(id)) {
        let may_show = |picture: &Picture| picture.state == PictureState::Ready && picture.creator_id == creator;
        let Some(picture) = table::get(tx, *id)?.filter(may_show) else { return Ok(false) };
        changes.push((Picture { uses: picture.uses + 1, due_at: None, ..picture.clone() }, picture));
    }
    for id in before.iter().filter(|id| !after.contains(id)) {
        let picture = table::get(tx, *id)?
            .ok_or_else(|| FatalError::new("counting the uses of a picture", format!("{id} does not exist")))?;
        let uses = picture.uses - 1;
        let due_at = (uses == 0).then(|| entry.now.after_ms(UNUSED_MS));
        changes.push((Picture { uses, due_at, ..picture.clone() }, picture));
    }
    for (picture, before) in changes {
        table::put(tx, &picture, Some(&before))?;
    }
    Ok(true)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::pictures::testing::add;
    use crate::catalogue::pictures::{Command, get};
    use crate::catalogue::products;
    use crate::machine::state_machine::testing::Machine;

    /// How many show the picture, and whether it will be removed.
    fn uses(machine: &Machine, n: u128) -> (u32, bool) {
        let picture = get(&machine.view, PictureId::from_u128(n)).expect("in-memory reads do not fail");
        let picture = picture.expect("it exists");
        (picture.uses, picture.due_at == Some(machine.now.after_ms(UNUSED_MS)))
    }

    #[test]
    fn only_stored_pictures_of_the_same_creator_are_shown() {
        let mut machine = Machine::with_pictures(1);
        machine.picture(Command::Add(add(2, 2))).expect("the id is free");
        machine.confirm_picture(2).expect("it has a file");
        machine.picture(Command::Add(add(3, 1))).expect("the id is free");
        for missing in [2, 3, 4] {
            let not_found = products::Rejection::PictureNotFound.into();
            assert_eq!(machine.show(1, &[1, missing]), Err(not_found), "{missing}");
        }
        assert_eq!(uses(&machine, 1), (0, true));
        machine.show(1, &[1]).expect("it is stored");
    }

    #[test]
    fn picture_stays_until_the_last_product_takes_it_off() {
        let mut machine = Machine::with_pictures(2);
        machine.now.0 += 1_000;
        machine.show(1, &[1, 2]).expect("both are ready");
        machine.show(2, &[1]).expect("it is ready");
        assert_eq!((uses(&machine, 1), uses(&machine, 2)), ((2, false), (1, false)));
        machine.show(1, &[2]).expect("it is shown already");
        assert_eq!((uses(&machine, 1), uses(&machine, 2)), ((1, false), (1, false)));
        machine.show(2, &[]).expect("nothing is shown");
        assert_eq!((uses(&machine, 1), uses(&machine, 2)), ((0, true), (1, false)));
    }
}
