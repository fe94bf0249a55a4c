//! No creator has too many endpoints, every delivery has an endpoint, and exactly the pending deliveries are in the due
//! index. Only operators have endpoints for all sellers, and exactly those are in their index.

use std::collections::BTreeMap;

use super::Violation;
use crate::notifying::webhooks::{self, ENDPOINTS_MAX, SECRETS_MAX, State};
use crate::{AccountId, View, WebhookId};

pub(super) fn check(view: &dyn View) -> Result<(), Violation> {
    let mut known: BTreeMap<WebhookId, bool> =
        webhooks::pending_cleanups(view, usize::MAX)?.into_iter().map(|(id, _)| (id, true)).collect();
    let mut counts: BTreeMap<AccountId, usize> = BTreeMap::new();
    let for_all_sellers = webhooks::endpoints_for_all_sellers(view)?;
    for endpoint in webhooks::all_endpoints(view)? {
        let endpoints = counts.entry(endpoint.creator_id).or_default();
        *endpoints += 1;
        let secrets = endpoint.secrets.len();
        if *endpoints > ENDPOINTS_MAX || !(1..=SECRETS_MAX).contains(&secrets) {
            return Err(Violation::Endpoints { creator: endpoint.creator_id, endpoints: *endpoints, secrets });
        }
        let is_indexed = for_all_sellers.contains(&endpoint);
        if is_indexed != endpoint.is_for_all_sellers()
            || is_indexed && !webhooks::is_operator(view, endpoint.creator_id)?
        {
            return Err(Violation::EndpointForAllSellers { endpoint: endpoint.id });
        }
        *known.entry(endpoint.id).or_default() |= endpoint.enabled;
    }
    let mut due: BTreeMap<_, _> = webhooks::all_due(view)?
        .into_iter()
        .map(|due| ((due.endpoint_id, due.index, due.ordinal), due.due_at))
        .collect();
    for (endpoint, (index, ordinal), delivery) in webhooks::all_deliveries(view)? {
        let is_pending = delivery.state == State::Pending;
        let what = match known.get(&endpoint) {
            None => "has no endpoint",
            Some(false) if is_pending => "is pending for a disabled endpoint",
            _ if due.remove(&(endpoint, index, ordinal)) != delivery.due_at => "does not match the due index",
            _ if is_pending != delivery.due_at.is_some() => "is due but not pending, or pending but not due",
            _ => continue,
        };
        return Err(Violation::Delivery { endpoint, index, ordinal, what });
    }
    match due.first_key_value() {
        Some(((endpoint, index, ordinal), _)) => Err(Violation::Delivery {
            endpoint: *endpoint,
            index: *index,
            ordinal: *ordinal,
            what: "is due but does not exist",
        }),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Timestamp;
    use crate::machine::state_machine::testing::Machine;
    use crate::notifying::webhooks::{Command, Create, Delivery, Endpoint, Enqueue, NewDelivery, SecretBytes};
    use crate::storage::{codec, keys};

    const CREATOR: AccountId = AccountId::from_u128(1);
    const ENDPOINT: WebhookId = WebhookId::from_u128(1);

    /// Enqueues a delivery, corrupts the state and checks it.
    fn check_after_enqueue(bug: impl FnOnce(&mut Machine)) -> Result<(), Violation> {
        let mut machine = Machine::default();
        let (creator_id, endpoint_id, secret) = (CREATOR, ENDPOINT, SecretBytes(vec![1; 32]));
        let (url, events, discord) = ("https://example.com".to_owned(), vec![], None);
        let create = Create { endpoint_id, creator_id, url, events, secret, discord };
        machine.run(Command::Create(create)).expect("there is none");
        let (kind, body) = ("drop.live".to_owned(), vec![]);
        let deliveries = vec![NewDelivery { creator_id, endpoint_id, index: 1, ordinal: 0, kind, body }];
        machine.run(Command::Enqueue(Enqueue { from: 0, through: 1, deliveries })).expect("the cursor is current");
        bug(&mut machine);
        check(&machine.view)
    }

    fn change_endpoint(machine: &mut Machine, change: impl FnOnce(&mut Endpoint)) {
        let endpoint = webhooks::endpoint(&machine.view, CREATOR, ENDPOINT);
        let mut endpoint = endpoint.expect("in-memory reads do not fail").expect("it exists");
        change(&mut endpoint);
        let key = keys::of_ids(keys::WEBHOOK_ENDPOINT, CREATOR.bytes(), endpoint.id.bytes());
        machine.view.0.insert(key.to_vec(), codec::encode(&endpoint));
    }

    fn change_delivery(machine: &mut Machine, change: impl FnOnce(&mut Delivery)) {
        let mut rows = machine.view.0.iter_mut().filter(|(key, _)| key[0] == keys::WEBHOOK_DELIVERY);
        let row = rows.next().expect("there is one").1;
        let mut delivery = codec::decode(row, "a delivery").expect("the stored value is valid");
        change(&mut delivery);
        *row = codec::encode(&delivery);
    }

    fn delivery_violation(checked: Result<(), Violation>) -> &'static str {
        match checked {
            Err(Violation::Delivery { endpoint: ENDPOINT, index: 1, ordinal: 0, what }) => what,
            other => panic!("another violation: {other:?}"),
        }
    }

    #[test]
    fn pending_delivery_missing_from_the_due_index_is_detected() {
        assert!(check_after_enqueue(|_| ()).is_ok());
        let without = |prefix: u8| check_after_enqueue(|machine| machine.view.0.retain(|key, _| key[0] != prefix));
        assert_eq!(delivery_violation(without(keys::WEBHOOK_DUE)), "does not match the due index");
        let later = |delivery: &mut Delivery| delivery.due_at = Some(Timestamp(7));
        let later = check_after_enqueue(|machine| change_delivery(machine, later));
        assert_eq!(delivery_violation(later), "does not match the due index");
    }

    #[test]
    fn due_delivery_that_is_not_pending_or_missing_is_detected() {
        let failed = check_after_enqueue(|machine| change_delivery(machine, |delivery| delivery.state = State::Failed));
        assert_eq!(delivery_violation(failed), "is due but not pending, or pending but not due");
        let gone = check_after_enqueue(|machine| machine.view.0.retain(|key, _| key[0] != keys::WEBHOOK_DELIVERY));
        assert_eq!(delivery_violation(gone), "is due but does not exist");
    }

    #[test]
    fn delivery_to_a_missing_or_disabled_endpoint_is_detected() {
        let gone = check_after_enqueue(|machine| machine.view.0.retain(|key, _| key[0] != keys::WEBHOOK_ENDPOINT));
        assert_eq!(delivery_violation(gone), "has no endpoint");
        let disabled = check_after_enqueue(|machine| change_endpoint(machine, |endpoint| endpoint.enabled = false));
        assert_eq!(delivery_violation(disabled), "is pending for a disabled endpoint");
    }

    #[test]
    fn too_many_endpoints_and_missing_secrets_are_detected() {
        let without_secrets =
            check_after_enqueue(|machine| change_endpoint(machine, |endpoint| endpoint.secrets.clear()));
        assert!(matches!(without_secrets, Err(Violation::Endpoints { endpoints: 1, secrets: 0, .. })));
        let many = check_after_enqueue(|machine| {
            for n in 1..=17 {
                change_endpoint(machine, |endpoint| endpoint.id = WebhookId::from_u128(n));
            }
        });
        assert!(matches!(many, Err(Violation::Endpoints { endpoints: 17, .. })));
    }
}
