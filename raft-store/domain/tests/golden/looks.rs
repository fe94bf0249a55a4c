//! One value of each type of a creator's look.

use livedrop_domain::people::profiles::{self, EditLook, Look, Profile, Style};
use livedrop_domain::{Command, Rejection};

use crate::golden::pictures::{self, OTHER_PICTURE};
use crate::golden::values::CREATOR;

pub fn commands() -> Vec<Command> {
    let Look { style, colour, banner } = look();
    vec![EditLook { style: Some(style), colour, banner, removes_banner: true, ..EditLook::new(CREATOR) }.into()]
}

pub fn rejections() -> Vec<Rejection> {
    vec![profiles::Rejection::BannerNotFound.into()]
}

pub fn look() -> Look {
    Look { style: Style::MARKET, colour: Some(0xf6b93b), banner: Some(OTHER_PICTURE) }
}

pub fn profile() -> Profile {
    Profile { look: Some(look()), ..pictures::profile() }
}

#[test]
fn styles_keep_their_numbers() {
    assert_eq!([Style::GALLERY, Style::MARKET, Style::BOLD], [0, 1, 2].map(Style));
}
