//! The commands and rows of customers whom the operator's own site signs in.

use livedrop_domain::machine::batch::BatchBuilder;
use livedrop_domain::operating::members;
use livedrop_domain::people::accounts::{
    Account, Command, NewSignInLink, Reply, Session, SignIn, SignInByLink, Vouch, Vouched, Vouching,
};
use livedrop_domain::storage::keys;
use livedrop_domain::{ApiKeyId, MemView, SessionId, WriteBuffer, apply};

use super::file::{check_bytes, hex};
use super::state::request;
use super::values;

const LINK: SessionId = SessionId::from_u128(0x0e01);
const EXTERNAL_ID: &str = "member-1042";

pub fn commands() -> Vec<Command> {
    let vouch = Vouch {
        external_id: EXTERNAL_ID.into(),
        email: "kim@example.com".into(),
        display_name: "Kim".into(),
        language: Some("de".into()),
        sign_in: values::sign_in(),
        ip_address: Some([203, 0, 113, 7].into()),
        link: NewSignInLink { id: LINK, secret_hash: [5; 32], next: "/orders".into() },
        key_id: Some(ApiKeyId::from_u128(0x0e02)),
    };
    let sign_in = SignIn { session_id: SessionId::from_u128(0x0e03), ..values::sign_in() };
    vec![
        Command::Vouch(Box::new(vouch)),
        Command::SignInByLink(SignInByLink { link_id: LINK, secret_hash: [5; 32], sign_in }),
    ]
}

pub fn vouched() -> Reply {
    let account = Account { external_id: Some(EXTERNAL_ID.into()), ..values::account() };
    let vouching = Vouching::Tokens { ip_address: Some([0x2001, 0xdb8, 0, 0, 0, 0, 0, 7].into()) };
    let session = Session { vouching: Some(Box::new(vouching)), ..values::session() };
    Reply::Vouched(Box::new(Vouched { account, session }))
}

/// A state with a customer whose link is not used yet.
pub fn shop() -> MemView {
    let mut entry = BatchBuilder::new();
    entry.push(&request(members::Command::ActivateVersion(members::ActivateVersion { version: 10 }).into(), None));
    entry.push(&request(commands().remove(0).into(), None));

    let mut view = MemView::default();
    let mut writes = WriteBuffer::default();
    let applied = apply(&view, &mut writes, 1, &entry.finish(values::NOW)).expect("no fault");
    assert!(applied.outcomes.iter().all(|outcome| outcome.result.is_ok()), "{applied:?}");
    view.apply_writes(&mut writes);
    view
}

#[test]
fn vouched_customers_keep_their_bytes() {
    let prefixes = [keys::ACCOUNT, keys::SESSION, keys::ACCOUNT_BY_EXTERNAL_ID];
    let rows = shop().0.into_iter().filter(|(key, _)| prefixes.contains(&key[0]));
    check_bytes("rows-of-vouching.txt", rows.map(|(key, value)| (hex(&key), value)).collect());
}
