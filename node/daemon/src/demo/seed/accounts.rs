//! The demo's accounts: always the same, so that documentation can name them.

use livedrop_bridge::DemoAccount;
use livedrop_proto::rest::accounts::Role;
use livedrop_proto::rest::pictures::Profile;
use livedrop_proto::rest::seller_details::{NewSellerDetails, SellerKind};

/// An account. The passwords are public, and the nodes listen on this machine only.
#[derive(Debug)]
pub(in crate::demo) struct Account {
    pub role: Role,
    pub email: &'static str,
    pub password: &'static str,
    pub display_name: &'static str,
}

/// The accounts that are printed to the user.
pub(in crate::demo) const ACCOUNTS: [Account; 4] = [
    Account {
        role: Role::Operator,
        email: "operator@demo.example",
        password: "demo-lantern-keeper-7",
        display_name: "Demo operator",
    },
    Account {
        role: Role::Creator,
        email: "nora@demo.example",
        password: "demo-harbor-atelier-7",
        display_name: "Atelier Nora",
    },
    Account { role: Role::Buyer, email: "ada@demo.example", password: "demo-willow-teapot-7", display_name: "Ada" },
    Account { role: Role::Buyer, email: "ben@demo.example", password: "demo-copper-kettle-7", display_name: "Ben" },
];

/// Buttons on the sign-in page: one account per role.
pub const SIGN_INS: [DemoAccount; 3] = [
    button("demo-buyer", &ACCOUNTS[2], "/"),
    button("demo-creator", &ACCOUNTS[1], "/studio"),
    button("demo-operator", &ACCOUNTS[0], "/ops"),
];

const fn button(text: &'static str, account: &Account, leads_to: &'static str) -> DemoAccount {
    DemoAccount { text, email: account.email, password: account.password, landing_path: leads_to }
}

/// What the page of Nora says.
pub(super) fn profile_of_nora() -> Profile {
    Profile {
        text:
            "I grew up beside the harbor, and it is in everything I make: lamps, clocks and maps.\n\nEach edition is \
               small and is not made again."
                .to_owned(),
        links: vec!["https://atelier-nora.example".to_owned()],
        picture: None,
    }
}

/// Invented seller details of a creator.
pub(super) fn seller_details_of(creator: &Account) -> NewSellerDetails {
    NewSellerDetails::builder()
        .kind(SellerKind::Trader)
        .legal_name(format!("{} GmbH", creator.display_name))
        .address("Musterstraße 1\n12345 Musterstadt\nGermany")
        .email(creator.email)
        .registration("VAT ID DE000000000")
        .build()
}

/// More creators besides Nora, who is in [`ACCOUNTS`].
pub(super) const CREATORS: [Account; 5] = [
    creator("press@demo.example", "Night Press"),
    creator("kiln@demo.example", "Kiln & Salt"),
    creator("dock@demo.example", "Dockside Works"),
    creator("signal@demo.example", "Slow Signal"),
    creator("bluehour@demo.example", "Blue Hour Records"),
];

const fn creator(email: &'static str, display_name: &'static str) -> Account {
    Account { role: Role::Creator, email, password: "demo-quiet-workshop-7", display_name }
}

/// The simulated buyers.
pub(super) const BUYERS: [Account; 6] = [
    buyer_account("juno@demo.example", "Juno"),
    buyer_account("theo@demo.example", "Theo"),
    buyer_account("ines@demo.example", "Ines"),
    buyer_account("malik@demo.example", "Malik"),
    buyer_account("wren@demo.example", "Wren"),
    buyer_account("oskar@demo.example", "Oskar"),
];

const fn buyer_account(email: &'static str, display_name: &'static str) -> Account {
    Account { role: Role::Buyer, email, password: "demo-paper-lighthouse-7", display_name }
}

/// All creators, in the order of [`PRODUCTS`](super::products::PRODUCTS).
pub(super) fn creators() -> impl Iterator<Item = &'static Account> {
    std::iter::once(&ACCOUNTS[1]).chain(&CREATORS)
}

impl Account {
    /// The account for a test purchase.
    pub fn buyer() -> &'static Self {
        &ACCOUNTS[2]
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn accounts_are_unique_and_have_the_expected_roles() {
        let all = || ACCOUNTS.iter().chain(&CREATORS).chain(&BUYERS);
        assert_eq!(all().map(|account| account.email).collect::<BTreeSet<_>>().len(), all().count());
        assert!(creators().all(|account| account.role == Role::Creator));
        assert_eq!(Account::buyer().role, Role::Buyer);
    }
}
