//! One value of each type of the `pictures` and `profiles` modules, and an entry with pictures.

use livedrop_domain::catalogue::pictures::{
    Add, Clean, Command, Confirm, Picture, PictureFile, PictureState, REMOVING_MS, Rejection, Reply,
};
use livedrop_domain::catalogue::products;
use livedrop_domain::machine::batch::BatchBuilder;
use livedrop_domain::people::profiles::{self, Profile, Set};
use livedrop_domain::{self as domain, PictureId, ProductId};

use crate::golden::state::request;
use crate::golden::values::{self, CREATOR, NOW, VERSION};

pub const PICTURE: PictureId = PictureId::from_u128(0x09c1);
pub const OTHER_PICTURE: PictureId = PictureId::from_u128(0x09c2);

pub fn commands() -> Vec<domain::Command> {
    vec![
        Command::Add(add()).into(),
        Command::Confirm(Confirm { id: PICTURE }).into(),
        Command::Clean(Clean { removed: vec![PICTURE], begin: vec![OTHER_PICTURE] }).into(),
        profiles::Command::Set(set_profile()).into(),
    ]
}

pub fn replies() -> Vec<domain::Reply> {
    vec![
        Reply::Added(pending_picture()).into(),
        Reply::Confirmed(shown_picture()).into(),
        Reply::Cleaned(vec![picture()]).into(),
        profiles::Reply::Set(profile()).into(),
    ]
}

pub fn rejections() -> Vec<domain::Rejection> {
    vec![
        Rejection::BadField.into(),
        Rejection::IdTaken.into(),
        Rejection::NotFound.into(),
        Rejection::WrongState.into(),
        Rejection::OverQuota { used_bytes: 1_000_000_000, quota_bytes: 1_073_741_824 }.into(),
        profiles::Rejection::BadField.into(),
        profiles::Rejection::PictureNotFound.into(),
    ]
}

pub fn states() -> Vec<PictureState> {
    vec![PictureState::Pending, PictureState::Ready, PictureState::Removing]
}

fn add() -> Add {
    Add { id: PICTURE, creator_id: CREATOR, file: Some(file()), quota_bytes: 1_073_741_824 }
}

pub fn file() -> PictureFile {
    PictureFile { hash: [0xbb; 32], bytes: 700_000, width: 4_032, height: 3_024, in_bucket: true }
}

/// With all optional fields.
pub fn picture() -> Picture {
    let (state, due_at) = (PictureState::Removing, Some(NOW.after_ms(REMOVING_MS)));
    Picture { id: PICTURE, creator_id: CREATOR, state, created_at: NOW, uses: 0, due_at, file: Some(file()) }
}

pub fn pending_picture() -> Picture {
    Picture { state: PictureState::Pending, file: None, ..picture() }
}

pub fn shown_picture() -> Picture {
    Picture { state: PictureState::Ready, uses: 2, due_at: None, ..picture() }
}

fn set_profile() -> Set {
    let Profile { text, links, picture, .. } = profile();
    Set { creator_id: CREATOR, text, links, picture }
}

/// Without a look.
pub fn profile() -> Profile {
    let links = vec!["https://example.com/ada".into()];
    Profile { text: "I make lamps.".into(), links, picture: Some(PICTURE), version: VERSION, look: None }
}

/// A product and a profile with the same picture, and a picture that a browser is uploading.
pub fn log_entry() -> Vec<u8> {
    let product_id = ProductId::from_u128(0x02b2);
    let mut log_entry = BatchBuilder::new();
    for command in [
        Command::Add(add()).into(),
        Command::Confirm(Confirm { id: PICTURE }).into(),
        Command::Add(Add { id: OTHER_PICTURE, file: None, ..add() }).into(),
        products::Command::Create(products::Create { product_id, pictures: Some(vec![PICTURE]), ..values::create() })
            .into(),
        profiles::Command::Set(set_profile()).into(),
    ] {
        log_entry.push(&request(command, None));
    }
    log_entry.finish(NOW.after_ms(8 * 60 * 60 * 1_000))
}
