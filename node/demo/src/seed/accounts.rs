//! The demo's accounts: always the same, so that documentation can name them.

use livedrop_pages_interface::DemoAccount;
use livedrop_proto::rest::accounts::Role;
use livedrop_proto::rest::seller_details::{NewSellerDetails, SellerKind};

/// An account. The passwords are public, and the nodes listen on this machine only.
#[derive(Debug)]
pub(crate) struct Account {
    pub role: Role,
    pub email: &'static str,
    pub password: &'static str,
    pub display_name: &'static str,
}

/// The accounts that the documentation uses.
pub(crate) const ACCOUNTS: [Account; 4] = [
    Account {
        role: Role::Operator,
        email: "operator@demo.example",
        password: "demo-lantern-keeper-7",
        display_name: "Demo operator",
    },
    NORA,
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

pub(super) const NORA: Account = Account {
    role: Role::Creator,
    email: "nora@demo.example",
    password: "demo-harbor-atelier-7",
    display_name: "Atelier Nora",
};
pub(super) const BAKERY: Account = creator("bakery@demo.example", "Tumbleloaf Bakery");
pub(crate) const LABEL: Account = creator("depot@demo.example", "Depot 0340");

/// The creators besides Nora, who is in [`ACCOUNTS`].
pub(crate) const OTHER_CREATORS: [Account; 2] = [BAKERY, LABEL];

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

impl Account {
    pub fn operator() -> &'static Self {
        &ACCOUNTS[0]
    }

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
        let all = || ACCOUNTS.iter().chain(&OTHER_CREATORS).chain(&BUYERS);
        assert_eq!(all().map(|account| account.email).collect::<BTreeSet<_>>().len(), all().count());
        assert!([NORA, BAKERY, LABEL].iter().all(|account| account.role == Role::Creator));
        assert_eq!(Account::buyer().role, Role::Buyer);
        assert_eq!(Account::operator().role, Role::Operator);
    }
}
