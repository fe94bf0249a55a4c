//! Deletes deliveries: of deleted endpoints, and those that have expired.

use super::table::DELIVERY_KEY_BYTES;
use super::types::EndpointCleanup;
use super::{Delivery, SMALL_BODY_MAX, State, table};
use crate::foundation::transaction::Tx;
use crate::{FatalError, Feature};

/// The deliveries that are read at a time once their bodies can be large.
const LARGE_DELIVERIES_PER_READ: usize = 16;

/// Processes at most `limit` deliveries of deleted or disabled endpoints: those of a deleted one are deleted, and
/// pending ones of a disabled one fail. Returns the number of operations, 0 if there is nothing to do. Large bodies
/// count as further operations, because a delivery that fails is written again with its body.
///
/// If the endpoint was enabled again in the meantime, the remaining deliveries are sent.
pub(crate) fn purge(tx: &mut Tx, limit: usize) -> Result<usize, FatalError> {
    let Some((id, cleanup)) = table::pending_cleanups(tx, 1)?.pop() else { return Ok(0) };
    let endpoint = table::endpoint(tx, cleanup.creator_id, id)?;
    if endpoint.as_ref().is_some_and(|endpoint| endpoint.enabled) {
        table::delete_cleanup(tx, id);
        return Ok(1);
    }
    let has_large_bodies = Feature::LargeWebhooks.is_active(tx)?;
    let page_size = if has_large_bodies { limit.min(LARGE_DELIVERIES_PER_READ) } else { limit };
    let deliveries = table::deliveries_after(tx, id, cleanup.after, page_size)?;
    for (position, delivery) in &deliveries {
        if endpoint.is_none() {
            table::delete(tx, id, *position, delivery);
        } else if delivery.state == State::Pending {
            let failed = Delivery { state: State::Failed, due_at: None, ..delivery.clone() };
            table::put(tx, (cleanup.creator_id, id), *position, &failed, Some(delivery));
        }
        tx.flush();
    }
    let weight = |delivery: &Delivery| delivery.body.len().div_ceil(SMALL_BODY_MAX).max(1);
    let operations: usize = deliveries.iter().map(|(_, delivery)| weight(delivery)).sum();
    match deliveries.last() {
        Some((last, _)) if deliveries.len() == page_size => {
            table::put_cleanup(tx, id, &EndpointCleanup { after: Some(*last), ..cleanup });
            Ok(operations.min(limit))
        }
        _ => {
            table::delete_cleanup(tx, id);
            Ok((operations + 1).min(limit))
        }
    }
}

/// Splits an expiry row into the keys of deliveries.
pub(crate) fn split_delivery_keys(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    bytes.as_chunks::<DELIVERY_KEY_BYTES>().0.iter().map(|key| key.as_slice())
}

/// Deletes an expired delivery in any state, unless it was purged with its endpoint.
pub(crate) fn expire_delivery(tx: &mut Tx, delivery_key: &[u8]) -> Result<(), FatalError> {
    let (endpoint, position) = table::decode_delivery_key(delivery_key, 0)?;
    if let Some(delivery) = table::delivery(tx, endpoint, position)? {
        table::delete(tx, endpoint, position, &delivery);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::scheduler::is_due;
    use crate::machine::state_machine::testing::Machine;
    use crate::notifying::webhooks::testing::{new_attempt, new_delivery};
    use crate::notifying::webhooks::{BODY_MAX, Command, NewDelivery, RETENTION_MS};

    #[test]
    fn deliveries_to_a_disabled_endpoint_fail_in_bounded_ticks() {
        let mut machine = Machine::with_deliveries(5);
        assert_eq!(is_due(&machine.view, machine.now).ok(), Some(false));
        machine.set_enabled(false);
        let mut failed = Vec::new();
        while is_due(&machine.view, machine.now).expect("in-memory reads do not fail") {
            machine.tick_with(2);
            failed.push((1..=5).filter(|index| machine.delivery(*index).state == State::Failed).count());
        }
        assert_eq!(failed, [2, 4, 5]);
    }

    #[test]
    fn a_tick_fails_fewer_deliveries_if_their_bodies_are_large() {
        let failed_by_one_tick = |bytes| {
            let mut machine = Machine::with_endpoint();
            machine.activate_latest_version();
            let delivery = |index| NewDelivery { body: vec![0; bytes], ..new_delivery(index) };
            machine.enqueue((1..=40).map(delivery).collect()).expect("the cursor is current");
            machine.set_enabled(false);
            machine.tick_with(100);
            (1..=40).filter(|index| machine.delivery(*index).state == State::Failed).count()
        };
        assert_eq!(failed_by_one_tick(1_000), 40);
        let failed = failed_by_one_tick(BODY_MAX);
        assert!((1..=LARGE_DELIVERIES_PER_READ).contains(&failed), "{failed}");
    }

    #[test]
    fn disabling_again_restarts_the_cleanup() {
        let mut machine = Machine::with_deliveries(3);
        machine.set_enabled(false);
        machine.tick_with(2);
        machine.set_enabled(true);
        machine.enqueue(vec![new_delivery(4)]).expect("the cursor is current");
        machine.set_enabled(false);
        machine.tick();
        assert_eq!([1, 2, 3, 4].map(|index| machine.delivery(index).state), [State::Failed; 4]);
    }

    #[test]
    fn deliveries_expire_after_a_week_whatever_their_state() {
        let mut machine = Machine::with_deliveries(5);
        machine.webhooks(Command::RecordAttempt(new_attempt(2, 200))).expect("it is due");
        machine.now.0 += RETENTION_MS - 1;
        machine.enqueue(vec![new_delivery(6)]).expect("the cursor is current");
        assert_eq!(is_due(&machine.view, machine.now).ok(), Some(false));
        machine.now.0 += 1;
        let mut left = Vec::new();
        while is_due(&machine.view, machine.now).expect("in-memory reads do not fail") {
            machine.tick_with(2);
            left.push(machine.delivery_indices().len());
        }
        assert_eq!((left, machine.delivery_indices(), machine.due_indices()), (vec![4, 2, 1], vec![6], vec![6]));
    }

    #[test]
    fn expiry_ignores_deliveries_purged_with_their_endpoint() {
        let mut machine = Machine::with_deliveries(2);
        machine.delete_endpoint();
        machine.tick();
        machine.now.0 += RETENTION_MS;
        machine.tick();
        assert_eq!(is_due(&machine.view, machine.now).ok(), Some(false));
    }
}
