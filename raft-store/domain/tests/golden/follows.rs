//! One value of each type of the `follows` and `notifications` modules.

use livedrop_domain::notifying::notifications::{self, Inbox, KINDS, Kind, MarkRead, Notification, SetPreferences};
use livedrop_domain::people::accounts::{self, ImportedAccount, Role};
use livedrop_domain::people::follows::{self, Counts, Edge, Follow, Unfollow};
use livedrop_domain::selling::drops;
use livedrop_domain::{Command, Event, Rejection, Reply};

use crate::golden::file::check;
use crate::golden::values::{BUYER, CREATOR, DROP, NOW, VERSION};

pub fn commands() -> Vec<Command> {
    let (follower_id, creator_id) = (BUYER, CREATOR);
    vec![
        follows::Command::Follow(follow()).into(),
        follows::Command::Unfollow(Unfollow { follower_id, creator_id }).into(),
        follows::Command::Import(follows::Import { creator_id, followers: vec![BUYER, CREATOR] }).into(),
        follows::Command::ShareEmail(follows::ShareEmail { follower_id, creator_id, is_shared: true }).into(),
        notifications::Command::MarkRead(mark_read()).into(),
        notifications::Command::SetPreferences(set_preferences()).into(),
    ]
}

pub fn replies() -> Vec<Reply> {
    vec![
        follows::Reply::Followed(edge()).into(),
        follows::Reply::Unfollowed.into(),
        follows::Reply::Imported { added: 1, already: 2, unknown: 3, refused: 4 }.into(),
        notifications::Reply::Changed(inbox()).into(),
    ]
}

pub fn rejections() -> Vec<Rejection> {
    vec![
        follows::Rejection::CreatorNotFound.into(),
        follows::Rejection::Yourself.into(),
        follows::Rejection::TooMany.into(),
        follows::Rejection::BadField.into(),
        notifications::Rejection::BadField.into(),
    ]
}

pub fn events() -> Vec<Event> {
    let (creator_id, follower_id) = (CREATOR, BUYER);
    vec![
        follows::Event::Followed { creator_id, follower_id }.into(),
        follows::Event::Unfollowed { creator_id, follower_id }.into(),
        follows::Event::Imported { creator_id, added: 1_000 }.into(),
    ]
}

pub fn kinds() -> Vec<Kind> {
    KINDS.to_vec()
}

pub fn import_accounts() -> accounts::Import {
    let account = ImportedAccount {
        account_id: BUYER,
        email: "Bo@Example.com".into(),
        display_name: "Bo".into(),
        role: Role::Buyer,
        password_hash: String::new(),
    };
    accounts::Import { accounts: vec![account], verified: None }
}

/// With all optional fields.
pub fn import_verified_accounts() -> accounts::Import {
    accounts::Import { verified: Some(true), ..import_accounts() }
}

pub fn follow() -> Follow {
    Follow { follower_id: BUYER, creator_id: CREATOR }
}

pub fn mark_read() -> MarkRead {
    MarkRead { account_id: BUYER, through: (6, 1) }
}

pub fn set_preferences() -> SetPreferences {
    SetPreferences { account_id: BUYER, muted: vec![CREATOR], disabled_kinds: vec![Kind::DropLowStock] }
}

pub fn edge() -> Edge {
    Edge { at: NOW, index: VERSION, email_shared_at: None }
}

pub fn counts() -> Counts {
    Counts { followers: 1_000_000, following: 2_000 }
}

pub fn notification() -> Notification {
    Notification { at: NOW, event: drops::Event::Live { drop_id: DROP, creator_id: CREATOR }.into() }
}

pub fn inbox() -> Inbox {
    Inbox { read_through: Some((VERSION, 2)), muted: vec![CREATOR], disabled_kinds: vec![Kind::DropLowStock] }
}

#[test]
fn shared_email_and_unannounced_drop_keep_their_bytes() {
    check("edges-with-a-shared-email.txt", vec![("edge", Edge { email_shared_at: Some(NOW), ..edge() })]);
    check("drop-options-unannounced.txt", vec![("options", drops::DropOptions::default().unannounced(Some(true)))]);
}
