//! Random changes of a creator's defaults.

use livedrop_domain::selling::drop_defaults::{Command, DropDefaults, Set};
use livedrop_domain::selling::drops::Destination;
use livedrop_domain::{Command as AnyCommand, Country, Currency};
use proptest::option;
use proptest::prelude::*;

use super::creator;

pub fn drop_defaults_commands() -> BoxedStrategy<AnyCommand> {
    let set = |(creator_id, postage, tax_rate): (_, Option<u64>, _)| {
        let ships_to = postage.map(|postage| Destination {
            country: Country::OTHER,
            postage,
            tax_rate: None,
            additional_postage: Some(postage / 2),
            region: None,
            not_shipped: None,
            reduced_tax_rate: None,
            shipping_untaxed: None,
            free_from: None,
        });
        let currency = postage.map(|_| Currency::EUR);
        let defaults = DropDefaults {
            ships_to: ships_to.into_iter().collect(),
            currency,
            tax_rate,
            seller: None,
            tax_added: None,
            payment_methods: None,
            reduced_tax_rate: None,
        };
        AnyCommand::from(Command::Set(Set { creator_id, defaults }))
    };
    (creator(), option::of(0..999_u64), option::of(1..150_000_u32)).prop_map(set).boxed()
}
