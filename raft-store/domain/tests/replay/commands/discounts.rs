//! Random commands of discount codes. Few words and ids make orders meet the same code.

use livedrop_domain::selling::claims::{Digest, Sources};
use livedrop_domain::selling::discounts::{Benefit, CodeTerms, CreateCode, EndCode, ResumeCode};
use livedrop_domain::selling::orders::SetDiscountCode;
use livedrop_domain::{AccountId, Command, Currency, DiscountId, Money, OrderId};
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;

pub fn discount_commands() -> BoxedStrategy<Command> {
    let id = || (1..6_u128).prop_map(DiscountId::from_u128);
    prop_oneof![
        4 => (id(), super::creator(), terms()).prop_map(|(id, creator_id, terms)| CreateCode { id, creator_id, terms }.into()),
        1 => (id(), super::creator()).prop_map(|(id, creator_id)| EndCode { id, creator_id }.into()),
        1 => (id(), super::creator()).prop_map(|(id, creator_id)| ResumeCode { id, creator_id }.into()),
        8 => (super::shipping::order_id(), super::buyer(), option::weighted(0.9, word()))
            .prop_map(|(order_id, buyer_id, word)| set_code(order_id, buyer_id, word)),
    ]
    .boxed()
}

/// The new fields follow from the order, so that the recorded seeds still generate the same logs.
fn set_code(order_id: OrderId, buyer_id: AccountId, word: Option<String>) -> Command {
    let is_kept = order_id.bytes()[15].is_multiple_of(2).then_some(true);
    let networks = Some(Box::new(Sources { network: Some(Digest([1; 16])), ..Sources::default() }));
    SetDiscountCode { order_id, buyer_id, word, is_kept, networks }.into()
}

fn word() -> impl Strategy<Value = String> {
    select(vec!["SPRING", "SPRING", "SPRING", "FALL"]).prop_map(Into::into)
}

fn terms() -> impl Strategy<Value = CodeTerms> {
    let euros = || (0..8_000_u64).prop_map(|amount| Money { amount, currency: Currency::EUR });
    let benefit = prop_oneof![
        (0..=100_000_u32).prop_map(Benefit::Percent),
        euros().prop_map(Benefit::Amount),
        Just(Benefit::FreeShipping)
    ];
    (word(), benefit, option::weighted(0.2, euros()), option::of(1..3_u32), any::<bool>()).prop_map(
        |(word, benefit, minimum, max_uses, is_once_per_customer)| CodeTerms {
            word,
            benefit,
            drop_id: None,
            minimum,
            ends_at: None,
            max_uses,
            is_once_per_customer,
        },
    )
}
