//! Deliveries: enqueueing, results of attempts, and manual resends.

use std::collections::BTreeMap;

use super::types::EndpointCleanup;
use super::{
    ATTEMPTS_KEPT, ATTEMPTS_MAX, Attempt, BODY_MAX, Delivery, ENQUEUE_MAX, ERROR_MAX, EVENT_NAME_MAX, Endpoint,
    Enqueue, Event, FAILING_MAX_MS, NewDelivery, RecordAttempt, Rejection, Reply, Resend, SMALL_BODY_MAX, State, table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry, FatalError, Feature, View};

/// The longest body of a delivery that the active state version accepts, in bytes.
pub fn body_max(view: &dyn View) -> Result<usize, FatalError> {
    Ok(if Feature::LargeWebhooks.is_active(view)? { BODY_MAX } else { SMALL_BODY_MAX })
}

/// Creates deliveries that are due at once, and advances the cursor. Skips missing and disabled endpoints, and existing
/// deliveries: two leaders that enqueue the same events create each delivery once.
///
/// Rejects, in this order: `BadField` (also for events before the cursor), `Stale`. Emits `Due` if it created any.
pub(super) fn enqueue(tx: &mut Tx, entry: &Entry, command: Enqueue) -> Result<Reply, ApplyError> {
    let Enqueue { from, through, deliveries } = command;
    let body_max = body_max(tx)?;
    let is_valid = |new: &NewDelivery| {
        new.index > from && (1..=EVENT_NAME_MAX).contains(&new.kind.len()) && new.body.len() <= body_max
    };
    let is_valid_batch = deliveries.len() <= ENQUEUE_MAX && deliveries.iter().all(is_valid);
    ensure(through >= from && is_valid_batch, Rejection::BadField)?;
    let cursor = table::cursor(tx)?;
    ensure(from == cursor, Rejection::Stale { cursor })?;
    // No rejections from here on.
    let mut added = 0;
    let mut enabled = BTreeMap::new();
    for new in deliveries {
        let (endpoint, position) = ((new.creator_id, new.endpoint_id), (new.index, new.ordinal));
        let is_enabled = match enabled.get(&endpoint) {
            Some(is_enabled) => *is_enabled,
            None => table::endpoint(tx, endpoint.0, endpoint.1)?.is_some_and(|endpoint| endpoint.enabled),
        };
        enabled.insert(endpoint, is_enabled);
        if is_enabled && table::delivery(tx, new.endpoint_id, position)?.is_none() {
            table::insert(tx, entry, endpoint, position, &new_pending(entry, new));
            tx.flush();
            added += 1;
        }
    }
    if through > cursor {
        table::put_cursor(tx, through);
    }
    if added > 0 {
        tx.emit(Event::Due);
    }
    Ok(Reply::Enqueued { deliveries: added, cursor: through })
}

fn new_pending(entry: &Entry, new: NewDelivery) -> Delivery {
    Delivery {
        kind: new.kind,
        body: new.body,
        created_at: entry.now,
        state: State::Pending,
        attempt: 1,
        due_at: Some(entry.now),
        attempts: Vec::new(),
    }
}

/// The minimum number of attempts at one delivery before an endpoint is disabled as failing; they take hours.
const FAILING_ATTEMPTS_MIN: u32 = 6;

/// Records the result of a delivery attempt and schedules the next one.
///
/// Any response from 200 to 299 is a success. A delivery fails for good if the endpoint is gone or disabled, and after
/// [`ATTEMPTS_MAX`] attempts. An endpoint is disabled if it is gone, or if it has been failing for [`FAILING_MAX_MS`]
/// and for [`FAILING_ATTEMPTS_MIN`] attempts at this delivery: a first failure after a quiet week disables nothing.
///
/// Rejects, in this order: `BadField`, `NotFound`, `StaleAttempt`.
pub(super) fn record_attempt(tx: &mut Tx, entry: &Entry, command: RecordAttempt) -> Result<Reply, ApplyError> {
    let (endpoint_key, position) = ((command.creator_id, command.endpoint_id), (command.index, command.ordinal));
    ensure(command.error.as_ref().is_none_or(|error| error.len() <= ERROR_MAX), Rejection::BadField)?;
    let endpoint = table::endpoint(tx, endpoint_key.0, endpoint_key.1)?.ok_or(Rejection::NotFound)?;
    let before = table::delivery(tx, endpoint_key.1, position)?.ok_or(Rejection::NotFound)?;
    let is_latest = before.state == State::Pending && before.attempt == command.attempt;
    ensure(is_latest, Rejection::StaleAttempt { attempt: before.attempt })?;
    // No rejections from here on.
    let is_success = command.status.is_some_and(|status| (200..300).contains(&status));
    let is_gone = command.gone || command.status == Some(410);
    // An outdated message was not sent, which shows nothing about the chat. Only such a success has an error.
    let is_left_out = endpoint.discord == Some(true) && is_success && command.error.is_some();
    let endpoint = match is_left_out {
        true => endpoint,
        false => update_endpoint(tx, entry, endpoint, is_success, is_gone, before.attempt),
    };
    let mut delivery = before.clone();
    if is_success {
        finish(&mut delivery, State::Delivered);
    } else if !endpoint.enabled || delivery.attempt >= ATTEMPTS_MAX {
        finish(&mut delivery, State::Failed);
    } else {
        delivery.attempt += 1;
        delivery.due_at = Some(entry.now.after_ms(command.retry_in_ms));
    }
    let RecordAttempt { status, error, duration_ms, .. } = command;
    delivery.attempts.push(Attempt { at: entry.now, status, error, duration_ms });
    delivery.attempts.drain(..delivery.attempts.len().saturating_sub(ATTEMPTS_KEPT));
    table::put(tx, endpoint_key, position, &delivery, Some(&before));
    Ok(Reply::AttemptRecorded { state: delivery.state, attempt: delivery.attempt, due_at: delivery.due_at })
}

/// Updates the failure state of the endpoint after an attempt.
fn update_endpoint(
    tx: &mut Tx,
    entry: &Entry,
    before: Endpoint,
    is_success: bool,
    is_gone: bool,
    attempt: u32,
) -> Endpoint {
    let mut endpoint = before.clone();
    endpoint.failing_since = if is_success { None } else { before.failing_since.or(Some(entry.now)) };
    let failing_ms = endpoint.failing_since.map_or(0, |since| entry.now.since_ms(since));
    let because = match (is_success, is_gone) {
        (false, true) => Some("gone"),
        (false, false) if failing_ms >= FAILING_MAX_MS && attempt >= FAILING_ATTEMPTS_MIN => Some("failing"),
        _ => None,
    };
    if let Some(because) = because.filter(|_| before.enabled) {
        endpoint.enabled = false;
        endpoint.disabled_reason = Some(because.to_owned());
        table::put_cleanup(tx, endpoint.id, &EndpointCleanup { creator_id: endpoint.creator_id, after: None });
    }
    if endpoint != before {
        endpoint.version = entry.index;
        table::put_endpoint(tx, &endpoint);
    }
    endpoint
}

fn finish(delivery: &mut Delivery, state: State) {
    delivery.state = state;
    delivery.due_at = None;
}

/// Makes a delivery due at once, in any state. Results of earlier attempts become stale.
///
/// Rejects, in this order: `NotFound`, `Disabled`. Emits `Due`.
pub(super) fn resend(tx: &mut Tx, entry: &Entry, command: Resend) -> Result<Reply, ApplyError> {
    let (endpoint_key, position) = ((command.creator_id, command.endpoint_id), (command.index, command.ordinal));
    let endpoint = table::endpoint(tx, endpoint_key.0, endpoint_key.1)?.ok_or(Rejection::NotFound)?;
    let before = table::delivery(tx, endpoint_key.1, position)?.ok_or(Rejection::NotFound)?;
    ensure(endpoint.enabled, Rejection::Disabled)?;
    // No rejections from here on.
    let attempt = before.attempt.saturating_add(1);
    let delivery = Delivery { state: State::Pending, attempt, due_at: Some(entry.now), ..before.clone() };
    table::put(tx, endpoint_key, position, &delivery, Some(&before));
    tx.emit(Event::Due);
    Ok(Reply::Resent { attempt })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::Machine;
    use crate::notifying::webhooks::testing::{CREATOR, ENDPOINT, RETRY_MS, create, edit, new_attempt, new_delivery};
    use crate::notifying::webhooks::{Command, Create, DueDelivery, Edit, cursor, deliveries, due_from};
    use crate::{AccountId, WebhookId};

    fn enqueue(from: u64, through: u64, deliveries: Vec<NewDelivery>) -> Command {
        Command::Enqueue(Enqueue { from, through, deliveries })
    }

    #[test]
    fn enqueued_delivery_is_due_at_once() {
        let mut machine = Machine::with_deliveries(2);
        assert_eq!((machine.due_indices(), machine.event_count("Due")), (vec![1, 2], 1));
        let delivery = machine.delivery(1);
        assert_eq!((delivery.state, delivery.attempt, delivery.attempts.len()), (State::Pending, 1, 0));
        machine.enqueue(vec![]).expect("the cursor is current");
        assert_eq!(machine.event_count("Due"), 1, "no delivery was added");
    }

    #[test]
    fn of_two_leaders_that_enqueue_from_the_same_cursor_one_is_rejected() {
        let mut machine = Machine::with_endpoint();
        machine.webhooks(enqueue(0, 5, vec![new_delivery(3)])).expect("the cursor is at the start");
        let second = machine.webhooks(enqueue(0, 7, vec![new_delivery(3), new_delivery(6)]));
        assert_eq!(second, Err(Rejection::Stale { cursor: 5 }.into()));
        assert_eq!((machine.delivery_indices(), cursor(&machine.view).ok()), (vec![3], Some(5)));
        machine.webhooks(enqueue(5, 7, vec![new_delivery(6)])).expect("the cursor is current");
    }

    #[test]
    fn repeated_partial_batches_are_enqueued_once() {
        let mut machine = Machine::with_endpoint();
        let added = |added, cursor| Ok(Reply::Enqueued { deliveries: added, cursor });
        assert_eq!(machine.webhooks(enqueue(0, 0, vec![new_delivery(1)])), added(1, 0));
        machine.webhooks(Command::RecordAttempt(new_attempt(1, 200))).expect("it is due");
        assert_eq!(
            machine.webhooks(enqueue(0, 2, vec![new_delivery(1), new_delivery(2), new_delivery(2)])),
            added(1, 2)
        );
        assert_eq!((machine.delivery(1).state, machine.due_indices()), (State::Delivered, vec![2]));
    }

    #[test]
    fn nothing_is_enqueued_for_missing_or_disabled_endpoints() {
        let mut machine = Machine::with_endpoint();
        machine.webhooks(Command::Create(create(2))).expect("the id is free");
        machine.webhooks(Command::Edit(Edit { enabled: Some(false), ..edit() })).expect("it exists");
        let to = |n, index| NewDelivery { endpoint_id: WebhookId::from_u128(n), ..new_delivery(index) };
        let result = machine.enqueue(vec![to(1, 1), to(2, 1), to(3, 1)]);
        assert_eq!(result, Ok(Reply::Enqueued { deliveries: 1, cursor: 1 }));
        let (one, two) = (WebhookId::from_u128(1), WebhookId::from_u128(2));
        let count = |id| deliveries(&machine.view, id, None, 9).expect("in-memory reads do not fail").len();
        assert_eq!((count(one), count(two)), (0, 1));
    }

    #[test]
    fn events_behind_the_cursor_and_oversized_deliveries_are_rejected() {
        let mut machine = Machine::with_deliveries(3);
        for invalid in [
            enqueue(3, 2, vec![]),
            enqueue(3, 4, vec![new_delivery(3)]),
            enqueue(3, 4, vec![NewDelivery { kind: String::new(), ..new_delivery(4) }]),
            enqueue(3, 4, vec![NewDelivery { body: vec![0; BODY_MAX + 1], ..new_delivery(4) }]),
            enqueue(3, 4, vec![new_delivery(4); ENQUEUE_MAX + 1]),
        ] {
            assert_eq!(machine.webhooks(invalid), Err(Rejection::BadField.into()));
        }
        assert_eq!((machine.delivery_indices(), cursor(&machine.view).ok()), (vec![3, 2, 1], Some(3)));
    }

    #[test]
    fn large_bodies_wait_for_their_state_version() {
        let mut machine = Machine::at_version(5).and_endpoint();
        let of_size = |index, bytes| vec![NewDelivery { body: vec![0; bytes], ..new_delivery(index) }];
        assert_eq!(machine.enqueue(of_size(1, SMALL_BODY_MAX + 1)), Err(Rejection::BadField.into()));
        machine.enqueue(of_size(1, SMALL_BODY_MAX)).expect("every version accepts this size");
        machine.activate_latest_version();
        assert_eq!(machine.enqueue(of_size(2, BODY_MAX + 1)), Err(Rejection::BadField.into()));
        machine.enqueue(of_size(2, BODY_MAX)).expect("the latest version accepts this size");
        assert_eq!(machine.delivery(2).body.len(), BODY_MAX);
    }

    #[test]
    fn due_deliveries_are_paged_in_due_order() {
        let mut machine = Machine::with_deliveries(5);
        machine.webhooks(Command::RecordAttempt(new_attempt(1, 500))).expect("it is due");
        let page = |from: &DueDelivery, limit| {
            due_from(&machine.view, from, machine.now, limit).expect("in-memory reads do not fail")
        };
        let indices = |page: &[DueDelivery]| page.iter().map(|it| it.index).collect::<Vec<_>>();
        let first = page(&DueDelivery::first_at(machine.now), 2);
        assert_eq!((indices(&first), indices(&page(&first[1], 9))), (vec![2, 3], vec![3, 4, 5]));
        assert!(page(&DueDelivery::first_at(machine.now.after_ms(1)), 9).is_empty());
        machine.now.0 += RETRY_MS;
        assert_eq!(machine.due_indices(), [2, 3, 4, 5, 1], "longest overdue first");
    }

    #[test]
    fn due_from_includes_disabled_endpoints_until_they_are_purged() {
        let mut machine = Machine::with_deliveries(2);
        machine.set_enabled(false);
        let from = DueDelivery::first_at(machine.now);
        let count = |machine: &Machine| {
            due_from(&machine.view, &from, machine.now, 9).expect("in-memory reads do not fail").len()
        };
        assert_eq!((machine.due_indices().len(), count(&machine)), (0, 2));
        machine.tick();
        assert_eq!(count(&machine), 0);
    }

    #[test]
    fn deliveries_are_paged_newest_first() {
        let machine = Machine::with_deliveries(5);
        let (one, page) = (WebhookId::from_u128(1), |rows: Vec<((u64, u32), Delivery)>| -> Vec<_> {
            rows.into_iter().map(|(position, _)| position).collect()
        });
        let first = page(deliveries(&machine.view, one, None, 3).expect("in-memory reads do not fail"));
        let second = page(deliveries(&machine.view, one, Some(first[2]), 3).expect("in-memory reads do not fail"));
        assert_eq!((first, second), (vec![(5, 0), (4, 0), (3, 0)], vec![(2, 0), (1, 0)]));
    }

    /// Fails one attempt per hour until `end` returns true.
    fn fail_until(machine: &mut Machine, index: u64, end: impl Fn(&Machine) -> bool) {
        while !end(machine) {
            machine.now.0 += 60 * 60 * 1_000;
            let attempt = machine.delivery(index).attempt;
            machine
                .webhooks(Command::RecordAttempt(RecordAttempt { attempt, ..new_attempt(index, 503) }))
                .expect("the attempt is current");
        }
    }

    #[test]
    fn response_from_200_to_299_is_a_delivery() {
        for (status, is_delivered) in [(200, true), (299, true), (199, false), (300, false), (404, false)] {
            let mut machine = Machine::with_deliveries(1);
            machine.webhooks(Command::RecordAttempt(new_attempt(1, status))).expect("it is due");
            let delivery = machine.delivery(1);
            let is = (delivery.state == State::Delivered, delivery.due_at.is_none());
            assert_eq!(is, (is_delivered, is_delivered), "{status}");
            let attempt = Attempt { at: machine.now, status: Some(status), error: None, duration_ms: 20 };
            assert_eq!(delivery.attempts, [attempt]);
        }
    }

    #[test]
    fn failed_delivery_is_retried_after_the_given_delay() {
        let mut machine = Machine::with_deliveries(1);
        let unanswered = RecordAttempt { status: None, error: Some("no answer".into()), ..new_attempt(1, 0) };
        let result = machine.webhooks(Command::RecordAttempt(unanswered));
        let due_at = Some(machine.now.after_ms(RETRY_MS));
        assert_eq!(result, Ok(Reply::AttemptRecorded { state: State::Pending, attempt: 2, due_at }));
        assert_eq!(machine.due_indices(), []);
        machine.now.0 += RETRY_MS;
        assert_eq!(machine.due_indices(), [1]);
    }

    #[test]
    fn report_of_an_earlier_attempt_is_stale() {
        let mut machine = Machine::with_deliveries(1);
        machine.webhooks(Command::RecordAttempt(new_attempt(1, 500))).expect("it is due");
        let late = machine.webhooks(Command::RecordAttempt(new_attempt(1, 200)));
        assert_eq!(late, Err(Rejection::StaleAttempt { attempt: 2 }.into()));
        let second = RecordAttempt { attempt: 2, ..new_attempt(1, 200) };
        machine.webhooks(Command::RecordAttempt(second.clone())).expect("the attempt is current");
        let twice = machine.webhooks(Command::RecordAttempt(second));
        assert_eq!(twice, Err(Rejection::StaleAttempt { attempt: 2 }.into()));
        assert_eq!(machine.delivery(1).attempts.len(), 2);
    }

    #[test]
    fn delivery_fails_after_the_maximum_number_of_attempts() {
        let mut machine = Machine::with_deliveries(1);
        fail_until(&mut machine, 1, |machine| machine.delivery(1).state == State::Failed);
        let delivery = machine.delivery(1);
        assert_eq!((delivery.attempt, delivery.attempts.len(), delivery.due_at), (ATTEMPTS_MAX, ATTEMPTS_KEPT, None));
        assert!(machine.endpoint().enabled, "it has not failed for days");
    }

    #[test]
    fn gone_endpoint_is_disabled_and_its_pending_deliveries_fail() {
        for gone in [new_attempt(1, 410), RecordAttempt { gone: true, status: None, ..new_attempt(1, 0) }] {
            let mut machine = Machine::with_deliveries(2);
            machine.webhooks(Command::RecordAttempt(gone)).expect("it is due");
            let endpoint = machine.endpoint();
            assert_eq!((endpoint.enabled, endpoint.disabled_reason.as_deref()), (false, Some("gone")));
            assert_eq!((machine.delivery(1).state, machine.due_indices()), (State::Failed, vec![]));
            machine.tick();
            assert_eq!(machine.delivery(2).state, State::Failed);
        }
    }

    #[test]
    fn endpoint_failing_for_days_is_disabled_and_a_success_resets_the_period() {
        let mut machine = Machine::with_deliveries(1);
        fail_until(&mut machine, 1, |machine| machine.delivery(1).attempt == 3);
        let since = machine.endpoint().failing_since.expect("it fails");
        machine.now = since.after_ms(FAILING_MAX_MS - 1);
        machine
            .webhooks(Command::RecordAttempt(RecordAttempt { attempt: 3, ..new_attempt(1, 500) }))
            .expect("the attempt is current");
        assert!(machine.endpoint().enabled);
        machine.now = since.after_ms(FAILING_MAX_MS);
        machine.enqueue(vec![new_delivery(2), new_delivery(3)]).expect("the cursor is current");
        machine.webhooks(Command::RecordAttempt(new_attempt(2, 204))).expect("it is due");
        assert_eq!(machine.endpoint().failing_since, None);
        machine.webhooks(Command::RecordAttempt(new_attempt(3, 500))).expect("it is due");
        machine.now.0 += FAILING_MAX_MS;
        for attempt in 2..=FAILING_ATTEMPTS_MIN {
            assert!(machine.endpoint().enabled, "an endpoint without deliveries has not failed for days");
            machine
                .webhooks(Command::RecordAttempt(RecordAttempt { attempt, ..new_attempt(3, 500) }))
                .expect("the attempt is current");
        }
        let endpoint = machine.endpoint();
        assert_eq!((endpoint.enabled, endpoint.disabled_reason.as_deref()), (false, Some("failing")));
    }

    #[test]
    fn line_that_was_left_out_is_no_success_of_its_chat() {
        for (discord, is_failing) in [(Some(true), true), (None, false)] {
            let mut machine = Machine::default();
            machine.webhooks(Command::Create(Create { discord, ..create(1) })).expect("there is none");
            machine.enqueue(vec![new_delivery(1), new_delivery(2)]).expect("the cursor is current");
            machine.webhooks(Command::RecordAttempt(new_attempt(1, 500))).expect("it is due");
            let left_out = RecordAttempt { error: Some("left out".into()), ..new_attempt(2, 204) };
            machine.webhooks(Command::RecordAttempt(left_out)).expect("it is due");
            assert_eq!(machine.delivery(2).state, State::Delivered);
            assert_eq!(machine.endpoint().failing_since.is_some(), is_failing);
        }
    }

    #[test]
    fn late_response_after_disabling_is_recorded() {
        let mut machine = Machine::with_deliveries(2);
        machine.set_enabled(false);
        machine.webhooks(Command::RecordAttempt(new_attempt(1, 200))).expect("it is pending");
        machine.webhooks(Command::RecordAttempt(new_attempt(2, 500))).expect("it is pending");
        assert_eq!([1, 2].map(|index| machine.delivery(index).state), [State::Delivered, State::Failed]);
        assert!(!machine.endpoint().enabled);
    }

    #[test]
    fn unknown_delivery_or_long_error_is_rejected() {
        let mut machine = Machine::with_deliveries(1);
        let foreign = RecordAttempt { creator_id: AccountId::from_u128(2), ..new_attempt(1, 200) };
        let long = RecordAttempt { error: Some("x".repeat(ERROR_MAX + 1)), ..new_attempt(1, 200) };
        for (invalid, rejection) in
            [(new_attempt(2, 200), Rejection::NotFound), (foreign, Rejection::NotFound), (long, Rejection::BadField)]
        {
            assert_eq!(machine.webhooks(Command::RecordAttempt(invalid)), Err(rejection.into()));
        }
    }

    fn resend(index: u64) -> Resend {
        Resend { endpoint_id: ENDPOINT, creator_id: CREATOR, index, ordinal: 0 }
    }

    #[test]
    fn delivered_event_can_be_resent() {
        let mut machine = Machine::with_deliveries(1);
        machine.webhooks(Command::RecordAttempt(new_attempt(1, 200))).expect("it is due");
        machine.now.0 += 5_000;
        assert_eq!(machine.webhooks(Command::Resend(resend(1))), Ok(Reply::Resent { attempt: 2 }));
        assert_eq!((machine.due_indices(), machine.event_count("Due")), (vec![1], 2));
        assert_eq!(machine.delivery(1).due_at, Some(machine.now));
        machine
            .webhooks(Command::RecordAttempt(RecordAttempt { attempt: 2, ..new_attempt(1, 200) }))
            .expect("the attempt is current");
        assert_eq!((machine.delivery(1).state, machine.delivery(1).attempts.len()), (State::Delivered, 2));
    }

    #[test]
    fn manual_resend_is_distinguished_from_a_retry() {
        let mut machine = Machine::with_deliveries(3);
        machine.webhooks(Command::RecordAttempt(new_attempt(1, 500))).expect("it is due");
        machine.webhooks(Command::RecordAttempt(new_attempt(2, 200))).expect("it is due");
        let is_manual = |machine: &Machine, index| machine.delivery(index).is_manual_resend();
        assert!(!is_manual(&machine, 1) && !is_manual(&machine, 3), "automatic attempts are not manual resends");
        for index in 1..=3 {
            machine.webhooks(Command::Resend(resend(index))).expect("it exists");
        }
        assert_eq!([1, 2, 3].map(|index| is_manual(&machine, index)), [true; 3]);
    }

    #[test]
    fn result_of_the_attempt_before_a_resend_is_stale() {
        let mut machine = Machine::with_deliveries(1);
        machine.webhooks(Command::Resend(resend(1))).expect("it exists");
        let late = machine.webhooks(Command::RecordAttempt(new_attempt(1, 200)));
        assert_eq!(late, Err(Rejection::StaleAttempt { attempt: 2 }.into()));
    }

    #[test]
    fn resend_to_a_disabled_or_foreign_endpoint_is_rejected() {
        let mut machine = Machine::with_deliveries(1);
        let foreign = Resend { creator_id: AccountId::from_u128(2), ..resend(1) };
        for unknown in [foreign, resend(2)] {
            assert_eq!(machine.webhooks(Command::Resend(unknown)), Err(Rejection::NotFound.into()));
        }
        machine.set_enabled(false);
        assert_eq!(machine.webhooks(Command::Resend(resend(1))), Err(Rejection::Disabled.into()));
    }
}
