//! Random changes of seller details.

use livedrop_domain::Command as AnyCommand;
use livedrop_domain::people::seller_details::{Command, OwnTerms, SellerDetails, Set, SetTerms};
use proptest::option;
use proptest::prelude::*;

use super::creator;

pub fn seller_details_commands() -> BoxedStrategy<AnyCommand> {
    let set = |(creator_id, is_trader, address)| {
        let (legal_name, email) = ("Ada Ltd".to_owned(), "shop@ada.example".to_owned());
        let details = SellerDetails { is_trader, legal_name, address, email, phone: None, registration: None };
        AnyCommand::from(Command::Set(Set { creator_id, details }))
    };
    let set_terms = |(creator_id, days, statement): (_, u8, _)| {
        let text = Some(format!("Returns within {days} days."));
        AnyCommand::from(SetTerms { creator_id, terms: OwnTerms { text, statement } })
    };
    prop_oneof![
        4 => (creator(), any::<bool>(), option::of(Just("Hauptstraße 5".to_owned()))).prop_map(set),
        3 => (creator(), 1..4_u8, option::weighted(0.2, Just("I am 21 or older".to_owned()))).prop_map(set_terms),
    ]
    .boxed()
}
