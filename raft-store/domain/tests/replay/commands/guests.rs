//! Random commands of two guests, whose addresses other accounts may have or want.

use livedrop_domain::notifying::messaging::{self, Kind};
use livedrop_domain::people::accounts::{self, Command, guest_id};
use livedrop_domain::people::follows;
use livedrop_domain::selling::orders;
use livedrop_domain::{AccountId, Command as AnyCommand, MailId, SessionId};
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;

use crate::replay::targets::LATEST_ATTEMPT;

pub fn guest_commands() -> BoxedStrategy<AnyCommand> {
    let mail_id = || (1_000..1_100_u128).prop_map(MailId::from_u128);
    let any_account = || prop_oneof![4 => guest(), 1 => (3..5_u128).prop_map(AccountId::from_u128)];
    prop_oneof![
        6 => (email(), sign_in()).prop_map(|(email, sign_in)| {
            Command::RegisterGuest(accounts::RegisterGuest { email, language: None, sign_in }).into()
        }),
        12 => (any_account(), email(), session(), mail_id()).prop_map(|(account_id, email, keep, mail_id)| {
            Command::CorrectEmail(accounts::CorrectEmail { account_id, email, keep, mail_id }).into()
        }),
        2 => (any_account(), email()).prop_map(|(account_id, email)| {
            Command::ConfirmEmail(accounts::ConfirmEmail { account_id, email }).into()
        }),
        2 => (any_account(), email()).prop_map(|(account_id, email)| {
            Command::DisownEmail(accounts::DisownEmail { account_id, email }).into()
        }),
        1 => guest().prop_map(|account_id| {
            Command::SetSecondFactor(accounts::SetSecondFactor { account_id, required: true, totp: None }).into()
        }),
        2 => (guest(), super::creator()).prop_map(|(follower_id, creator_id)| {
            follows::Command::Follow(follows::Follow { follower_id, creator_id }).into()
        }),
        2 => (guest(), super::any_place_order())
            .prop_map(|(buyer_id, place)| orders::Command::Place(orders::PlaceOrder { buyer_id, ..place }).into()),
        8 => (email(), sign_in(), super::any_place_order()).prop_map(|(email, sign_in, place)| {
            let place = orders::PlaceOrder { buyer_id: sign_in.account_id, ..place };
            orders::PlaceAsGuest { guest: accounts::RegisterGuest { email, language: None, sign_in }, place }.into()
        }),
        8 => (super::shipping::order_id(), guest(), any_account(), option::of(take_over_kind())).prop_map(
            |(order_id, guest_id, account_id, kind)| orders::TakeOver { order_id, guest_id, account_id, kind }.into()
        ),
        4 => (super::any_place_order(), guest(), super::buyer()).prop_map(|(place, guest_id, account_id)| {
            livedrop_domain::selling::waitlist::TakeOverPlace { drop_id: place.drop_id, guest_id, account_id }.into()
        }),
        2 => (guest(), mail_id()).prop_map(|(account_id, mail_id)| {
            let request = messaging::RequestMail { mail_id, account_id, kind: Kind::SignInCode, secret: [3; 16], email: None, sender: None };
            messaging::Command::RequestMail(request).into()
        }),
        2 => (sign_in(), option::of(session())).prop_map(|(sign_in, session)| {
            let by_code = messaging::SignInByCode { sign_in, code: LATEST_ATTEMPT, session, is_repeatable: Some(true), sender: None };
            messaging::Command::SignInByCode(by_code).into()
        }),
    ]
    .boxed()
}

fn take_over_kind() -> impl Strategy<Value = orders::TakeOverKind> {
    let purchase = (6_000..6_050_u128).prop_map(|id| orders::TakeOverKind::Purchase { mail_id: MailId::from_u128(id) });
    prop_oneof![Just(orders::TakeOverKind::BareCart), purchase]
}

fn guest() -> impl Strategy<Value = AccountId> {
    prop_oneof![4 => Just(1), 1 => Just(2)].prop_map(|n| guest_id(AccountId::from_u128(n)))
}

fn email() -> impl Strategy<Value = String> {
    select(vec!["kim@example.com", "Kim@example.org", "kim@example.net", "six@example.com", "kim"]).prop_map(Into::into)
}

fn session() -> impl Strategy<Value = SessionId> {
    (11..14_u128).prop_map(SessionId::from_u128)
}

fn sign_in() -> impl Strategy<Value = accounts::SignIn> {
    (session(), guest(), 0..2_u8).prop_map(|(session_id, account_id, secret)| accounts::SignIn {
        session_id,
        account_id,
        refresh_hash: [secret; 32],
        lifetime_ms: 100_000,
        session_epoch: None,
        device: None,
    })
}
