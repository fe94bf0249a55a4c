//! How a creator presents themselves: a text, links, a portrait and a look.

mod look;
mod messages;
mod table;
mod types;

pub use messages::{Command, EditLook, Rejection, Reply, Set};
pub(crate) use table::all;
pub use table::get;
pub use types::{COLOUR_MAX, LINK_MAX, LINKS_MAX, Look, Profile, Style, TEXT_MAX};

use crate::catalogue::pictures;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::values::length;
use crate::{AccountId, ApplyError, Entry, FatalError};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::Set(command) => set(tx, entry, command),
        Command::EditLook(command) => look::edit(tx, entry, command),
    }
}

/// Replaces a profile. An empty one is stored, too: without a row its version would go back.
///
/// Rejects, in this order: `BadField`, `PictureNotFound`.
fn set(tx: &mut Tx, entry: &Entry, command: Set) -> Result<Reply, ApplyError> {
    let Set { creator_id, text, links, picture } = command;
    let are_links = links.len() <= LINKS_MAX && links.iter().all(|link| !link.is_empty());
    let are_short =
        length::at_most(tx, TEXT_MAX, &text)? && length::each_at_most(tx, LINK_MAX, links.iter().map(String::as_str))?;
    ensure(are_links && are_short, Rejection::BadField)?;
    let before = table::get(tx, creator_id)?;
    let is_found = pictures::change_uses(tx, entry, creator_id, before.picture.as_slice(), picture.as_slice())?;
    ensure(is_found, Rejection::PictureNotFound)?;
    // No rejections from here on.
    let profile = Profile { text, links, picture, version: entry.index, look: before.look };
    table::put(tx, creator_id, &profile);
    Ok(Reply::Set(profile))
}

/// Deletes the profile of a closed account, and returns how many rows that were. Its pictures are removed like others
/// that nothing shows.
pub(crate) fn forget(tx: &mut Tx, entry: &Entry, account: AccountId, limit: usize) -> Result<usize, FatalError> {
    let Some(profile) = table::stored(tx, account)?.filter(|_| limit > 0) else { return Ok(0) };
    for picture in profile.pictures() {
        pictures::change_uses(tx, entry, account, &[picture], &[])?;
    }
    table::delete(tx, account);
    tx.flush();
    Ok(1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::PictureId;
    use crate::machine::state_machine::testing::Machine;

    const CREATOR: AccountId = AccountId::from_u128(1);

    fn profile() -> Set {
        let links = vec!["https://example.com/ada".into()];
        Set { creator_id: CREATOR, text: "I make lamps.".into(), links, picture: Some(PictureId::from_u128(1)) }
    }

    #[test]
    fn profile_is_replaced_and_counts_its_portrait() {
        let mut machine = Machine::with_pictures(2);
        assert_eq!(get(&machine.view, CREATOR).ok(), Some(Profile::default()));
        machine.run(Command::Set(profile())).expect("the picture is stored");
        let stored = get(&machine.view, CREATOR).expect("in-memory reads do not fail");
        assert_eq!((stored.text.as_str(), stored.version), ("I make lamps.", machine.index));
        for (picture, uses) in [(Some(2), [0, 1]), (Some(2), [0, 1]), (None, [0, 0])] {
            let picture = picture.map(PictureId::from_u128);
            machine.run(Command::Set(Set { picture, ..profile() })).expect("the picture is stored");
            let pictures = pictures::list(&machine.view, None, 9).expect("in-memory reads do not fail");
            assert_eq!(pictures.iter().map(|picture| picture.uses).collect::<Vec<_>>(), uses);
        }
    }

    #[test]
    fn invalid_profile_is_rejected() {
        let mut machine = Machine::with_pictures(1);
        let link = |length: usize| vec!["a".repeat(length)];
        for invalid in [
            Set { text: "ä".repeat(TEXT_MAX + 1), ..profile() },
            Set { links: link(0), ..profile() },
            Set { links: link(LINK_MAX + 1), ..profile() },
            Set { links: vec!["a".into(); LINKS_MAX + 1], ..profile() },
        ] {
            assert_eq!(machine.run(Command::Set(invalid)), Err(Rejection::BadField.into()));
        }
        let missing = Set { picture: Some(PictureId::from_u128(2)), ..profile() };
        assert_eq!(machine.run(Command::Set(missing)), Err(Rejection::PictureNotFound.into()));
        machine.run(Command::Set(Set { text: "ä".repeat(TEXT_MAX), ..profile() })).expect("it is short enough");
    }
}
