use super::table::{self, KEY_BYTES};
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::storage::keys;
use crate::{AccountId, Entry, FatalError};

/// Splits an expiry row into the keys of notifications.
pub(crate) fn split_keys(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    bytes.as_chunks::<KEY_BYTES>().0.iter().map(|key| key.as_slice())
}

/// Deletes an expired notification, read or not.
pub(crate) fn expire(tx: &mut Tx, key: &[u8]) {
    tx.delete(key);
}

/// Deletes the inbox of a closed account, and at most `limit` rows in all of the notifications for it and its followers.
/// Returns how many. Notifications of later events expire like others.
pub(crate) fn forget(tx: &mut Tx, entry: &Entry, account: AccountId, limit: usize) -> Result<usize, FatalError> {
    let closed_at = accounts::get(tx, account)?.and_then(|account| account.closed_at).unwrap_or(entry.now);
    let inboxes = tx.delete_rows(&keys::of_id(keys::INBOX, account.bytes()), limit)?;
    let notifications = table::list_until(tx, account, closed_at, limit - inboxes)?;
    for (name, notification) in &notifications {
        table::delete(tx, name, notification)?;
        tx.flush();
    }
    Ok(inboxes + notifications.len())
}

#[cfg(test)]
mod tests {
    use crate::DAY_MS;
    use crate::machine::scheduler::is_due;
    use crate::machine::state_machine::testing::Machine;
    use crate::notifying::notifications::{RETENTION_MS, all, all_expiries};

    #[test]
    fn notifications_expire_after_ninety_days_in_bounded_ticks() {
        let mut machine = Machine::with_drop(5);
        for order in 1..=4 {
            machine.paid(order, 1, 1);
        }
        machine.now.0 += DAY_MS;
        machine.paid(5, 1, 1);
        machine.tick();
        machine.now.0 += RETENTION_MS - DAY_MS - 1;
        machine.tick();
        assert_eq!(is_due(&machine.view, machine.now).ok(), Some(false));
        machine.now.0 += 1;
        let mut left = Vec::new();
        while is_due(&machine.view, machine.now).expect("in-memory reads do not fail") {
            machine.tick_with(2);
            left.push(all(&machine.view).expect("in-memory reads do not fail").len());
        }
        assert_eq!(left, [5, 3, 2], "one live drop and four paid orders; then one paid order and the sold-out drop");
        assert_eq!(all_expiries(&machine.view).expect("in-memory reads do not fail").len(), 2);
    }
}
