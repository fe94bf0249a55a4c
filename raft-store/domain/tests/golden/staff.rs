//! Helpers' links, what they have done, and the endpoints of operators.

use livedrop_domain::notifying::webhooks::Endpoint;
use livedrop_domain::people::accounts::{AddApiKey, ApiKey};
use livedrop_domain::selling::shipping::{SetCollected, Step, StepKind};
use livedrop_domain::{AccountId, ApiKeyId, OrderId, Request, Timestamp};

use super::file::check;
use super::{accounts, webhooks};

#[test]
fn helpers_and_endpoints_of_operators_keep_their_bytes() {
    let (rights, helper) = (0b1000, Some(true));
    let added = AddApiKey { rights, creator_id: None, helper, ..accounts::add_api_key() };
    check("new-helpers.txt", vec![("a helper's link", added)]);
    check("helpers.txt", vec![("a helper's link", ApiKey { rights, creator_id: None, helper, ..accounts::api_key() })]);

    let (creator_id, order_id) = (AccountId::from_u128(1), OrderId::from_u128(2));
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
