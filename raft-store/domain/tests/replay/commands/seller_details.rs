//! Random changes of seller details.

use livedrop_domain::Command as AnyCommand;
use livedrop_domain::seller_details::{Command, SellerDetails, Set};
use proptest::option;
use proptest::prelude::*;

use super::creator;

pub fn seller_details_commands() -> BoxedStrategy<AnyCommand> {
    let set = |(creator_id, is_trader, address)| {
        let (legal_name, email) = ("Ada Ltd".to_owned(), "shop@ada.example".to_owned());
        let details = SellerDetails { is_trader, legal_name, address, email, phone: None, registration: None };
        AnyCommand::from(Command::Set(Set { creator_id, details }))
    };
    (creator(), any::<bool>(), option::of(Just("Hauptstraße 5".to_owned()))).prop_map(set).boxed()
}
