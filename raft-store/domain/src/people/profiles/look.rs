//! Changing a creator's style, colour and banner.

use super::{COLOUR_MAX, EditLook, Look, Profile, Rejection, Reply, Style, table};
use crate::catalogue::pictures;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry, Feature};

/// Changes the parts of a look that the command names.
///
/// Rejects, in this order: `BadField`, `BannerNotFound`.
pub(super) fn edit(tx: &mut Tx, entry: &Entry, command: EditLook) -> Result<Reply, ApplyError> {
    ensure(tx.has(Feature::Looks), Rejection::BadField)?;
    let EditLook { creator_id, style, colour, banner, removes_colour, removes_banner } = command;
    ensure(style.is_none_or(Style::is_known), Rejection::BadField)?;
    ensure(colour.is_none_or(|colour| colour <= COLOUR_MAX), Rejection::BadField)?;

    let profile = table::get(tx, creator_id)?;
    let before = profile.look.unwrap_or_default();
    let look = Look {
        style: style.unwrap_or(before.style),
        colour: if removes_colour { None } else { colour.or(before.colour) },
        banner: if removes_banner { None } else { banner.or(before.banner) },
    };
    let is_found = pictures::change_uses(tx, entry, creator_id, before.banner.as_slice(), look.banner.as_slice())?;
    ensure(is_found, Rejection::BannerNotFound)?;

    // No rejections from here on.
    let profile = Profile { look: Some(look), version: entry.index, ..profile };
    table::put(tx, creator_id, &profile);
    Ok(Reply::Set(profile))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::Machine;
    use crate::people::profiles::Set;
    use crate::{AccountId, PictureId};

    const CREATOR: AccountId = AccountId::from_u128(1);
    const BANNER: PictureId = PictureId::from_u128(1);
    const LOOK: Look = Look { style: Style::BOLD, colour: Some(0xd6fa3c), banner: Some(BANNER) };

    fn choose_all() -> EditLook {
        EditLook { style: Some(LOOK.style), colour: LOOK.colour, banner: LOOK.banner, ..EditLook::new(CREATOR) }
    }

    fn stored(machine: &Machine) -> Profile {
        table::get(&machine.view, CREATOR).expect("in-memory reads do not fail")
    }

    fn banner_uses(machine: &Machine) -> u32 {
        pictures::get(&machine.view, BANNER).expect("in-memory reads do not fail").expect("it exists").uses
    }

    #[test]
    fn each_choice_is_undone_on_its_own() {
        let mut machine = Machine::with_pictures(1);
        machine.run(choose_all()).expect("the picture is stored");
        assert_eq!(stored(&machine).look, Some(LOOK));
        assert_eq!(stored(&machine).version, machine.index);

        machine.run(EditLook { removes_colour: true, ..EditLook::new(CREATOR) }).expect("it is valid");
        assert_eq!(stored(&machine).look, Some(Look { colour: None, ..LOOK }));
        assert_eq!(banner_uses(&machine), 1);

        machine.run(EditLook { removes_banner: true, ..EditLook::new(CREATOR) }).expect("it is valid");
        assert_eq!(stored(&machine).look, Some(Look { style: Style::BOLD, ..Look::default() }));
        assert_eq!(banner_uses(&machine), 0);
    }

    #[test]
    fn profile_and_look_keep_each_other_and_can_share_a_picture() {
        let mut machine = Machine::with_pictures(1);
        let profile = Set { creator_id: CREATOR, text: "Lamps".into(), links: Vec::new(), picture: Some(BANNER) };
        machine.run(profile.clone()).expect("the picture is stored");
        machine.run(choose_all()).expect("the picture is stored");
        assert_eq!(stored(&machine).text, "Lamps");
        assert_eq!(banner_uses(&machine), 2);

        machine.run(Set { picture: None, ..profile }).expect("it is valid");
        assert_eq!(stored(&machine).look, Some(LOOK));
        assert_eq!(banner_uses(&machine), 1);
    }

    #[test]
    fn invalid_look_changes_nothing() {
        let mut machine = Machine::with_pictures(1);
        for (invalid, rejection) in [
            (EditLook { style: Some(Style(3)), ..choose_all() }, Rejection::BadField),
            (EditLook { colour: Some(COLOUR_MAX + 1), ..choose_all() }, Rejection::BadField),
            (EditLook { banner: Some(PictureId::from_u128(2)), ..choose_all() }, Rejection::BannerNotFound),
            (EditLook { creator_id: AccountId::from_u128(2), ..choose_all() }, Rejection::BannerNotFound),
        ] {
            assert_eq!(machine.run(invalid), Err(rejection.into()));
        }
        assert_eq!(stored(&machine), Profile::default());
    }

    #[test]
    fn version_6_has_no_looks() {
        let mut machine = Machine::at_version(6);
        assert_eq!(machine.run(EditLook::new(CREATOR)), Err(Rejection::BadField.into()));
    }
}
