//! Helpers' links, what they have done, and the endpoints of operators.

use livedrop_domain::checking::sample_shop::account;
use livedrop_domain::machine::batch::BatchBuilder;
use livedrop_domain::machine::state_machine::testing::Machine;
use livedrop_domain::notifying::webhooks::{Create, Endpoint};
use livedrop_domain::people::accounts::{AddApiKey, ApiKey, Role};
use livedrop_domain::selling::shipping::{NewParcel, SetCollected, Ship, Step, StepKind};
use livedrop_domain::storage::codec;
use livedrop_domain::{AccountId, ApiKeyId, MemView, OrderId, Request, Timestamp, WriteBuffer, apply};

use super::file::check;
use super::{accounts, webhooks};

/// A shop in which an operator has an endpoint, and a helper has shipped an order.
pub fn shop() -> MemView {
    let mut machine = Machine::with_parcels(5);
    let operator = account(7, Role::Operator);
    let endpoint = Create { creator_id: operator.account_id, ..webhooks::create() };
    machine.run(operator).expect("the id is free");
    machine.run(endpoint).expect("it is the first");

    let creator_id = AccountId::from_u128(1);
    let order_id = machine.paid_parcel(1, 1, 1).0.id;
    let link = AddApiKey {
        account_id: creator_id,
        rights: 0b1000,
        creator_id: None,
        helper: Some(true),
        ..accounts::add_api_key()
    };
    let api_key = Some(link.key_id);
    machine.run(link).expect("it is the first");

    let ship = Ship { creator_id, parcels: vec![NewParcel::new(order_id, "DHL", None)] };
    let mut entry = BatchBuilder::new();
    entry.push(&codec::encode(&Request { api_key, ..Request::new("golden", ship) }));
    let mut writes = WriteBuffer::default();
    apply(&machine.view, &mut writes, machine.index + 1, &entry.finish(machine.now)).expect("it is valid");
    machine.view.apply_writes(&mut writes);
    machine.view
}

#[test]
fn helpers_and_endpoints_of_operators_keep_their_bytes() {
    let rights = 0b1000;
    let helper = Some(true);
    let added = AddApiKey { rights, creator_id: None, helper, ..accounts::add_api_key() };
    check("new-helpers.txt", vec![("a helper's link", added)]);
    check("helpers.txt", vec![("a helper's link", ApiKey { rights, creator_id: None, helper, ..accounts::api_key() })]);

    let creator_id = AccountId::from_u128(1);
    let order_id = OrderId::from_u128(2);
    let request = Request::new("golden", SetCollected { creator_id, order_id, is_collected: true });
    check("requests-of-keys.txt", vec![("by a key", Request { api_key: Some(ApiKeyId::from_u128(3)), ..request })]);

    let kinds = [
        StepKind::Shipped(1),
        StepKind::ShipmentCorrected(1),
        StepKind::ShipmentUndone(1),
        StepKind::Collected,
        StepKind::CollectionUndone,
        StepKind::NoShow,
        StepKind::NoShowUndone,
    ];
    let steps = kinds.map(|kind| Step { at: Timestamp(1_795_000_000_000), kind, by: Some("Kim".into()) });
    check("delivery-steps.txt", vec![("of each kind", steps.to_vec())]);

    let endpoint = Endpoint { all_sellers: Some(true), ..webhooks::endpoint() };
    check("endpoints-of-operators.txt", vec![("for all sellers", endpoint)]);
}
