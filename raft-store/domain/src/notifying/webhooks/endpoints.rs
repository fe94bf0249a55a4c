//! Commands for endpoints: create, edit, rotate the secret, delete.

use super::types::EndpointCleanup;
use super::{Create, Delete, ENDPOINTS_MAX, Edit, Endpoint, Rejection, Reply, Rotate, SECRETS_MAX, Secret, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts::{self, Role};
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, View};

/// Creates an enabled endpoint. That of an operator gets the events of all sellers.
///
/// Rejects, in this order: `BadField`, `IdTaken` (also by a deleted endpoint until its deliveries are purged),
/// `TooManyEndpoints`.
pub(super) fn create(tx: &mut Tx, entry: &Entry, command: Create) -> Result<Reply, ApplyError> {
    let is_discord = command.discord == Some(true) && Feature::DiscordWebhooks.is_active(tx)?;
    let is_for_all_sellers = tx.has(Feature::OperatorWebhooks) && is_operator(tx, command.creator_id)?;
    let endpoint = Endpoint {
        id: command.endpoint_id,
        creator_id: command.creator_id,
        url: command.url,
        events: command.events,
        secrets: vec![Secret { bytes: command.secret, expires_at: None }],
        enabled: true,
        disabled_reason: None,
        failing_since: None,
        created_at: entry.now,
        version: entry.index,
        discord: is_discord.then_some(true),
        all_sellers: is_for_all_sellers.then_some(true),
    };
    ensure(endpoint.is_well_formed(tx.state_version), Rejection::BadField)?;
    let existing = table::endpoints(tx, endpoint.creator_id)?;
    let is_free = !table::has_pending_cleanup(tx, endpoint.id)? && existing.iter().all(|other| other.id != endpoint.id);
    ensure(is_free, Rejection::IdTaken)?;
    ensure(existing.len() < ENDPOINTS_MAX, Rejection::TooManyEndpoints)?;
    // No rejections from here on.
    table::put_endpoint(tx, &endpoint);
    Ok(Reply::Created(endpoint))
}

/// Edits an endpoint. A disabled endpoint gets no deliveries, and its pending ones fail. Enabling it or changing its
/// URL resets the failure state.
///
/// Rejects, in this order: `NotFound`, `BadField`.
pub(super) fn edit(tx: &mut Tx, entry: &Entry, command: Edit) -> Result<Reply, ApplyError> {
    let before = table::endpoint(tx, command.creator_id, command.endpoint_id)?.ok_or(Rejection::NotFound)?;
    let mut endpoint = Endpoint {
        url: command.url.unwrap_or_else(|| before.url.clone()),
        events: command.events.unwrap_or_else(|| before.events.clone()),
        enabled: command.enabled.unwrap_or(before.enabled),
        version: entry.index,
        ..before.clone()
    };
    ensure(endpoint.is_well_formed(tx.state_version), Rejection::BadField)?;
    // No rejections from here on.
    if endpoint.url != before.url || (endpoint.enabled && !before.enabled) {
        endpoint.failing_since = None;
    }
    if endpoint.enabled {
        endpoint.disabled_reason = None;
    } else if before.enabled {
        table::put_cleanup(tx, endpoint.id, &EndpointCleanup { creator_id: endpoint.creator_id, after: None });
    }
    table::put_endpoint(tx, &endpoint);
    Ok(Reply::Edited(endpoint))
}

/// Adds a new signing secret. Older ones stay valid for at most `old_valid_for_ms`, so that the owner can switch over;
/// expired ones, and all but the newest few, are deleted.
///
/// Rejects, in this order: `NotFound`, `BadField`.
pub(super) fn rotate(tx: &mut Tx, entry: &Entry, command: Rotate) -> Result<Reply, ApplyError> {
    let before = table::endpoint(tx, command.creator_id, command.endpoint_id)?.ok_or(Rejection::NotFound)?;
    let end = entry.now.after_ms(command.old_valid_for_ms);
    let old = before.secrets.iter().map(|secret| {
        let expires_at = Some(secret.expires_at.map_or(end, |at| at.min(end)));
        Secret { expires_at, ..secret.clone() }
    });
    let mut secrets = vec![Secret { bytes: command.secret, expires_at: None }];
    secrets.extend(old.filter(|secret| secret.is_good_at(entry.now)));
    secrets.truncate(SECRETS_MAX);
    let endpoint = Endpoint { secrets, version: entry.index, ..before };
    ensure(endpoint.is_well_formed(tx.state_version), Rejection::BadField)?;
    // No rejections from here on.
    table::put_endpoint(tx, &endpoint);
    Ok(Reply::Rotated(endpoint))
}

/// Deletes an endpoint. Its deliveries are deleted by ticks, a few at a time.
///
/// Rejects: `NotFound`.
pub(super) fn delete(tx: &mut Tx, command: Delete) -> Result<Reply, ApplyError> {
    let endpoint = table::endpoint(tx, command.creator_id, command.endpoint_id)?.ok_or(Rejection::NotFound)?;
    // No rejections from here on.
    remove(tx, &endpoint);
    Ok(Reply::Deleted)
}

/// Deletes at most `limit` endpoints of a closed account, and returns how many. Their deliveries follow.
pub(crate) fn forget(tx: &mut Tx, _entry: &Entry, account: AccountId, limit: usize) -> Result<usize, FatalError> {
    let mut endpoints = table::endpoints(tx, account)?;
    endpoints.truncate(limit);
    for endpoint in &endpoints {
        remove(tx, endpoint);
    }
    tx.flush();
    Ok(endpoints.len())
}

/// Deletes the endpoints for all sellers of an account that is no longer an operator, or is disabled. They are not merely
/// disabled, so that one which an intruder has added does not come back with the account.
pub(crate) fn follow_account(tx: &mut Tx, account: AccountId) -> Result<(), FatalError> {
    if !tx.has(Feature::OperatorWebhooks) || is_operator(tx, account)? {
        return Ok(());
    }

    for endpoint in table::endpoints(tx, account)?.iter().filter(|endpoint| endpoint.is_for_all_sellers()) {
        remove(tx, endpoint);
    }
    Ok(())
}

/// Whether an account may get the events of all sellers.
pub(crate) fn is_operator(view: &dyn View, id: AccountId) -> Result<bool, FatalError> {
    Ok(accounts::get(view, id)?.is_some_and(|account| account.role == Role::Operator && account.disabled_at.is_none()))
}

fn remove(tx: &mut Tx, endpoint: &Endpoint) {
    table::delete_endpoint(tx, endpoint);
    table::put_cleanup(tx, endpoint.id, &EndpointCleanup { creator_id: endpoint.creator_id, after: None });
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::WebhookId;
    use crate::machine::scheduler::is_due;
    use crate::machine::state_machine::testing::Machine;
    use crate::notifying::webhooks::testing::{CREATOR, ENDPOINT, create, edit, new_attempt, new_delivery};
    use crate::notifying::webhooks::{Command, SecretBytes, State, any_endpoint, endpoint, endpoints};

    #[test]
    fn new_endpoint_is_enabled_and_filters_events() {
        assert!(!any_endpoint(&Machine::default().view).expect("in-memory reads do not fail"));
        let mut machine = Machine::with_endpoint();
        assert!(any_endpoint(&machine.view).expect("in-memory reads do not fail"));
        assert!(machine.endpoint().wants("order.confirmed"), "an endpoint without a filter gets all events");
        let filtered = Create { events: vec!["drop.live".into()], ..create(2) };
        machine.webhooks(Command::Create(filtered)).expect("the id is free");
        let all = endpoints(&machine.view, CREATOR).expect("in-memory reads do not fail");
        let wants: Vec<_> = all.iter().map(|it| (it.wants("drop.live"), it.wants("order.confirmed"))).collect();
        assert_eq!(wants, [(true, true), (true, false)]);
    }

    #[test]
    fn number_of_endpoints_per_creator_is_limited() {
        let mut machine = Machine::default();
        for n in 1..=ENDPOINTS_MAX as u128 {
            machine.webhooks(Command::Create(create(n))).expect("the id is free");
        }
        assert_eq!(machine.webhooks(Command::Create(create(99))), Err(Rejection::TooManyEndpoints.into()));
        let other_creator = Create { creator_id: AccountId::from_u128(2), ..create(99) };
        machine.webhooks(Command::Create(other_creator)).expect("another account is allowed");
        assert_eq!(endpoints(&machine.view, CREATOR).expect("in-memory reads do not fail").len(), ENDPOINTS_MAX);
    }

    #[test]
    fn endpoint_id_is_taken_until_its_deliveries_are_purged() {
        let mut machine = Machine::with_deliveries(1);
        assert_eq!(machine.webhooks(Command::Create(create(1))), Err(Rejection::IdTaken.into()));
        machine.delete_endpoint();
        assert_eq!(machine.webhooks(Command::Create(create(1))), Err(Rejection::IdTaken.into()));
        machine.tick();
        machine.webhooks(Command::Create(create(1))).expect("its deliveries were purged");
        assert!(machine.delivery_indices().is_empty());
    }

    #[test]
    fn malformed_endpoint_is_rejected() {
        let mut machine = Machine::default();
        let long = |length| "x".repeat(length);
        for invalid in [
            Create { url: String::new(), ..create(1) },
            Create { url: long(2_049), ..create(1) },
            Create { events: vec![String::new()], ..create(1) },
            Create { events: vec![long(65)], ..create(1) },
            Create { events: vec![long(1); 65], ..create(1) },
            Create { secret: SecretBytes(vec![1; 23]), ..create(1) },
            Create { secret: SecretBytes(vec![1; 65]), ..create(1) },
        ] {
            assert_eq!(machine.webhooks(Command::Create(invalid)), Err(Rejection::BadField.into()));
        }
        let largest = Create {
            endpoint_id: WebhookId::from_u128(1),
            creator_id: CREATOR,
            url: long(2_048),
            events: vec![long(64); 32],
            secret: SecretBytes(vec![1; 64]),
            discord: None,
        };
        machine.webhooks(Command::Create(largest)).expect("all fields have the maximum length");
    }

    #[test]
    fn endpoint_can_get_messages_for_discord_since_state_version_3() {
        let mut machine = Machine::at_version(1);
        for n in 1..=2 {
            machine.webhooks(Command::Create(Create { discord: Some(true), ..create(n) })).expect("the id is free");
            machine.activate_latest_version();
        }
        let all = endpoints(&machine.view, CREATOR).expect("in-memory reads do not fail");
        assert_eq!(all.iter().map(|endpoint| endpoint.discord).collect::<Vec<_>>(), [None, Some(true)]);
    }

    #[test]
    fn debug_output_hides_the_secret() {
        let create = Create { secret: SecretBytes(vec![77; 32]), ..create(1) };
        assert!(!format!("{create:?}").contains("77"));
    }

    #[test]
    fn edit_changes_only_the_given_fields() {
        let mut machine = Machine::with_endpoint();
        let before = machine.endpoint();
        let events = Some(vec!["drop.live".to_owned()]);
        machine.webhooks(Command::Edit(Edit { events, ..edit() })).expect("it exists");
        let after = machine.endpoint();
        assert_eq!(after, Endpoint { events: vec!["drop.live".into()], version: machine.index, ..before });
    }

    #[test]
    fn edit_of_a_foreign_endpoint_or_with_a_bad_url_is_rejected() {
        let mut machine = Machine::with_endpoint();
        let foreign = Edit { creator_id: AccountId::from_u128(2), ..edit() };
        assert_eq!(machine.webhooks(Command::Edit(foreign)), Err(Rejection::NotFound.into()));
        let bad = Edit { url: Some(String::new()), ..edit() };
        assert_eq!(machine.webhooks(Command::Edit(bad)), Err(Rejection::BadField.into()));
    }

    #[test]
    fn disabled_endpoint_gets_nothing_and_its_pending_deliveries_fail() {
        let mut machine = Machine::with_deliveries(2);
        machine.webhooks(Command::RecordAttempt(new_attempt(1, 200))).expect("it is due");
        machine.set_enabled(false);
        assert_eq!(
            machine.due_indices(),
            [],
            "nothing is sent any more, even before the ticks have failed all deliveries"
        );
        machine.tick();
        assert_eq!([1, 2].map(|index| machine.delivery(index).state), [State::Delivered, State::Failed]);
        machine.enqueue(vec![new_delivery(3)]).expect("the cursor is current");
        assert_eq!(machine.delivery_indices(), [2, 1]);
    }

    #[test]
    fn remaining_deliveries_are_sent_when_the_endpoint_is_enabled_again() {
        let mut machine = Machine::with_deliveries(2);
        machine.set_enabled(false);
        machine.tick_with(1);
        machine.set_enabled(true);
        machine.tick();
        assert_eq!([1, 2].map(|index| machine.delivery(index).state), [State::Failed, State::Pending]);
        assert_eq!(machine.due_indices(), [2]);
    }

    #[test]
    fn enabling_or_changing_the_url_resets_the_failure_state() {
        let mut machine = Machine::with_deliveries(2);
        machine.webhooks(Command::RecordAttempt(new_attempt(1, 500))).expect("it is due");
        assert!(machine.endpoint().failing_since.is_some());
        machine.webhooks(Command::Edit(Edit { url: Some("https://example.org".into()), ..edit() })).expect("it exists");
        assert_eq!(machine.endpoint().failing_since, None);
        machine.webhooks(Command::RecordAttempt(new_attempt(2, 410))).expect("it is due");
        assert_eq!(machine.endpoint().disabled_reason.as_deref(), Some("gone"));
        machine.set_enabled(true);
        let endpoint = machine.endpoint();
        assert_eq!((endpoint.enabled, endpoint.disabled_reason, endpoint.failing_since), (true, None, None));
    }

    fn rotate(n: u8, keep_old_ms: u64) -> Rotate {
        Rotate {
            endpoint_id: ENDPOINT,
            creator_id: CREATOR,
            secret: SecretBytes(vec![n; 32]),
            old_valid_for_ms: keep_old_ms,
        }
    }

    /// The first byte of each valid secret.
    fn valid_secrets(machine: &Machine) -> Vec<u8> {
        machine.endpoint().secrets_at(machine.now).map(|secret| secret.0[0]).collect()
    }

    #[test]
    fn old_secret_stays_valid_for_the_grace_period() {
        let mut machine = Machine::with_endpoint();
        machine.webhooks(Command::Rotate(rotate(2, 1_000))).expect("it exists");
        assert_eq!(valid_secrets(&machine), [2, 1]);
        machine.now.0 += 1_000;
        assert_eq!(valid_secrets(&machine), [2]);
        machine.webhooks(Command::Rotate(rotate(3, 0))).expect("it exists");
        assert_eq!((valid_secrets(&machine), machine.endpoint().secrets.len()), (vec![3], 1));
    }

    #[test]
    fn later_rotation_does_not_extend_an_old_secret() {
        let mut machine = Machine::with_endpoint();
        machine.webhooks(Command::Rotate(rotate(2, 1_000))).expect("it exists");
        machine.webhooks(Command::Rotate(rotate(3, 9_000))).expect("it exists");
        machine.now.0 += 1_000;
        assert_eq!(valid_secrets(&machine), [3, 2]);
    }

    #[test]
    fn number_of_valid_secrets_is_limited() {
        let mut machine = Machine::with_endpoint();
        for n in 2..=5 {
            machine.webhooks(Command::Rotate(rotate(n, 9_000))).expect("it exists");
        }
        assert_eq!(valid_secrets(&machine), [5, 4, 3]);
    }

    #[test]
    fn short_secret_or_foreign_endpoint_is_rejected() {
        let mut machine = Machine::with_endpoint();
        let short = Rotate { secret: SecretBytes(vec![2; 23]), ..rotate(2, 0) };
        assert_eq!(machine.webhooks(Command::Rotate(short)), Err(Rejection::BadField.into()));
        let foreign = Rotate { creator_id: AccountId::from_u128(2), ..rotate(2, 0) };
        assert_eq!(machine.webhooks(Command::Rotate(foreign)), Err(Rejection::NotFound.into()));
        assert_eq!(valid_secrets(&machine), [1]);
    }

    #[test]
    fn endpoint_is_deleted_at_once_and_its_deliveries_in_bounded_ticks() {
        let mut machine = Machine::with_deliveries(5);
        machine.webhooks(Command::RecordAttempt(new_attempt(2, 200))).expect("it is due");
        machine.webhooks(Command::RecordAttempt(new_attempt(3, 500))).expect("it is due");
        machine.delete_endpoint();
        assert_eq!(endpoint(&machine.view, CREATOR, ENDPOINT).expect("in-memory reads do not fail"), None);
        assert_eq!(machine.due_indices(), []);
        let mut left = Vec::new();
        while is_due(&machine.view, machine.now).expect("in-memory reads do not fail") {
            machine.tick_with(2);
            left.push(machine.delivery_indices().len());
        }
        assert_eq!(left, [3, 1, 0]);
    }

    #[test]
    fn deleting_twice_is_rejected() {
        let mut machine = Machine::with_endpoint();
        machine.delete_endpoint();
        let again = Delete { endpoint_id: ENDPOINT, creator_id: CREATOR };
        assert_eq!(machine.webhooks(Command::Delete(again)), Err(Rejection::NotFound.into()));
    }

    #[test]
    fn attempt_for_a_deleted_endpoint_is_rejected() {
        let mut machine = Machine::with_deliveries(1);
        machine.delete_endpoint();
        let late_result = machine.webhooks(Command::RecordAttempt(new_attempt(1, 200)));
        assert_eq!(late_result, Err(Rejection::NotFound.into()));
    }
}
