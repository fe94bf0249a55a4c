//! Random commands about creators' accounts at the gateway, and the sales that depend on them.

use livedrop_domain::books::connect::{
    BeginOnboarding, Mode, RecordAccount, RemindOfRefunds, ReportStatus, SellerTerms, SetFee, Status,
};
use livedrop_domain::books::sandbox;
use livedrop_domain::selling::drops;
use livedrop_domain::{AccountId, Command};
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;

use super::{creator, intent, sale_commands, schedule};

const STATUSES: [Status; 5] =
    [Status::Active, Status::Active, Status::Pending, Status::Restricted, Status::Disconnected];

pub fn connect_commands() -> BoxedStrategy<Command> {
    let begin = (creator(), select(&[Mode::Live, Mode::Test][..]), select(&["DE", "BR"][..]), 0..2_u32);
    let fee = option::of(select(&[0, 250, 5_001][..]));
    let status = || select(&STATUSES[..]);
    prop_oneof![
        2 => begin.prop_map(|(creator_id, mode, country, parameters)| {
            BeginOnboarding { creator_id, mode, country: country.parse().expect("two letters"), parameters }.into()
        }),
        2 => (creator(), 1..3_u32, account_id())
            .prop_map(|(creator_id, attempt, account_id)| RecordAccount { creator_id, attempt, account_id }.into()),
        4 => (account_id(), 0..4_u32, status())
            .prop_map(|(account_id, checks, status)| ReportStatus { account_id, checks, status, wallet_domain: None }.into()),
        1 => (creator(), fee).prop_map(|(creator_id, fee_basis_points)| SetFee { creator_id, fee_basis_points }.into()),
        1 => account_id().prop_map(|account_id| RemindOfRefunds { account_id }.into()),
        2 => (3..5_u128).prop_flat_map(schedule).prop_map(|drop| direct(drop).into()),
        1 => (account_id(), status()).prop_map(|(account_id, status)| sandbox::SetAccountStatus { account_id, status }.into()),
        2 => (2..4_u8, account_id()).prop_map(|(n, account_id)| {
            sandbox::Create { direct: Some(Box::new(sandbox::Direct { account_id, fee: 7 })), ..intent(n) }.into()
        }),
        3 => super::sandbox::sandbox_commands(),
        8 => sale_commands(),
    ]
    .boxed()
}

/// Gives the first creator an active account.
pub fn connected_creator() -> [Command; 3] {
    let (creator_id, account_id) = (AccountId::from_u128(1), "acct_1".to_owned());
    let country = "DE".parse().expect("two letters");
    [
        BeginOnboarding { creator_id, mode: Mode::Live, country, parameters: 0 }.into(),
        RecordAccount { creator_id, attempt: 1, account_id: account_id.clone() }.into(),
        ReportStatus { account_id, checks: 0, status: Status::Active, wallet_domain: None }.into(),
    ]
}

/// The gateway restricts the account of [`connected_creator`].
pub fn restriction() -> Command {
    ReportStatus { account_id: "acct_1".into(), checks: 1, status: Status::Restricted, wallet_domain: None }.into()
}

/// The drop, with buyers who pay its creator.
pub fn direct(drop: drops::Schedule) -> drops::Schedule {
    let terms = SellerTerms { direct: Some(Mode::Live), fee_basis_points: 500, no_fee_countries: Vec::new() };
    drops::Schedule { seller_terms: Some(Box::new(terms)), ..drop }
}

fn account_id() -> impl Strategy<Value = String> {
    select(&["acct_1", "acct_1", "acct_1", "acct_2"][..]).prop_map(str::to_owned)
}
