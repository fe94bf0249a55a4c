//! Random commands of pictures and profiles. Creator 1 has some pictures that can be shown from the beginning.

use livedrop_domain::catalogue::pictures::{Add, BATCH_MAX, Clean, Command, Confirm, PictureFile};
use livedrop_domain::people::profiles::{self, COLOUR_MAX, EditLook, LINKS_MAX, Set, Style};
use livedrop_domain::{AccountId, Command as AnyCommand, PictureId};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;

use super::creator;

pub fn picture_commands() -> BoxedStrategy<AnyCommand> {
    let file = option::weighted(0.8, prop_oneof![20 => 1..400_u64, 1 => Just(0)]);
    let some_or_many =
        || prop_oneof![20 => vec(picture_id(), 0..5), 1 => Just(vec![PictureId::from_u128(1); BATCH_MAX + 1])];
    let links = prop_oneof![9 => 0..3_usize, 1 => Just(LINKS_MAX + 1)];
    prop_oneof![
        4 => (picture_id(), creator(), file).prop_map(|(id, creator_id, bytes)| add(id, creator_id, bytes).into()),
        4 => picture_id().prop_map(|id| Command::Confirm(Confirm { id }).into()),
        4 => (some_or_many(), some_or_many())
            .prop_map(|(removed, begin)| Command::Clean(Clean { removed, begin }).into()),
        2 => (creator(), links, option::of(picture_id())).prop_map(|(creator_id, links, picture)| {
            let links = vec!["https://example.com".into(); links];
            profiles::Command::Set(Set { creator_id, text: String::new(), links, picture }).into()
        }),
        4 => edit_look(),
    ]
    .boxed()
}

fn edit_look() -> impl Strategy<Value = AnyCommand> {
    let style = option::of(prop_oneof![20 => 0..3_u8, 1 => Just(3)].prop_map(Style));
    let colour = option::of(prop_oneof![20 => 0..=COLOUR_MAX, 1 => Just(COLOUR_MAX + 1)]);
    let banner = option::weighted(0.8, picture_id());
    let removes = || proptest::bool::weighted(0.2);
    (creator(), style, colour, banner, removes(), removes()).prop_map(
        |(creator_id, style, colour, banner, removes_colour, removes_banner)| {
            EditLook { creator_id, style, colour, banner, removes_colour, removes_banner }.into()
        },
    )
}

/// Three pictures of creator 1 that can be shown: hardly any random one gets as far.
pub fn stored_pictures() -> Vec<AnyCommand> {
    let ids = (1..4).map(PictureId::from_u128);
    ids.flat_map(|id| [add(id, AccountId::from_u128(1), Some(100)), Command::Confirm(Confirm { id })])
        .map(AnyCommand::from)
        .collect()
}

fn add(id: PictureId, creator_id: AccountId, bytes: Option<u64>) -> Command {
    let file = bytes.map(|bytes| PictureFile { hash: [7; 32], bytes, width: 40, height: 30, in_bucket: false });
    Command::Add(Add { id, creator_id, file, quota_bytes: 1_000 })
}

pub fn picture_id() -> impl Strategy<Value = PictureId> {
    (1..9_u128).prop_map(PictureId::from_u128)
}
