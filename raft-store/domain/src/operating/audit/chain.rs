use super::{AuditEvent, DETAIL_MAX, Head, Record, table};
use crate::foundation::transaction::Tx;
use crate::{Entry, FatalError};

/// Domain separation: the prefix of everything that is hashed for a record.
const HASH_DOMAIN: &str = "livedrop-audit-1";

/// Appends an audit event to the chain.
pub(crate) fn record(tx: &mut Tx, entry: &Entry, request_id: &str, event: AuditEvent) -> Result<(), FatalError> {
    let Head { number, hash: previous } = table::head(tx)?;
    let mut record = Record {
        number: number + 1,
        at: entry.now,
        index: entry.index,
        request_id: truncate(request_id.to_owned()),
        actor: event.actor,
        action: event.action,
        subject: truncate(event.subject),
        detail: truncate(event.detail),
        previous,
        hash: [0; 32],
    };
    record.hash = hash_of(&record);
    table::put(tx, &record);
    Ok(())
}

/// The hash of a record, computed from its other fields.
pub fn hash_of(record: &Record) -> [u8; 32] {
    let previous = blake3::Hash::from(record.previous).to_hex();
    let (number, at, index) = (record.number.to_string(), record.at.0.to_string(), record.index.to_string());
    let actor = record.actor.to_string();
    let fields = [
        HASH_DOMAIN,
        &number,
        &at,
        &index,
        &record.request_id,
        &actor,
        record.action.name(),
        &record.subject,
        &record.detail,
        &previous,
    ];
    let mut hasher = blake3::Hasher::new();
    for field in fields {
        hasher.update(format!("{}:{field},", field.len()).as_bytes());
    }
    hasher.finalize().into()
}

/// Where a chain is broken.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum ChainError {
    #[error("record {after} is followed by record {number}")]
    Gap { after: u64, number: u64 },
    #[error("record {number} does not have the hash of the previous one")]
    Link { number: u64 },
    #[error("record {number} does not match its hash")]
    Content { number: u64 },
}

/// Verifies that `records` continue the chain from `head` and returns the new head.
///
/// Errors: the first record that does not fit.
pub fn verify(head: Head, records: &[Record]) -> Result<Head, ChainError> {
    records.iter().try_fold(head, |head, record| {
        let number = record.number;
        if head.number.checked_add(1) != Some(number) {
            return Err(ChainError::Gap { after: head.number, number });
        }
        if record.previous != head.hash {
            return Err(ChainError::Link { number });
        }
        if hash_of(record) != record.hash {
            return Err(ChainError::Content { number });
        }
        Ok(Head { number, hash: record.hash })
    })
}

/// Truncates to [`DETAIL_MAX`] bytes at a character boundary.
fn truncate(mut text: String) -> String {
    text.truncate(text.floor_char_boundary(DETAIL_MAX));
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::AccountId;
    use crate::machine::state_machine::testing::{Machine, account};
    use crate::operating::audit::{Action, Actor, after, head};
    use crate::people::accounts::{self, Role};
    use crate::storage::{codec, keys};

    /// Three accounts and their audit records.
    fn recorded() -> (Machine, Vec<Record>) {
        let mut machine = Machine::default();
        for n in 1..=3 {
            machine.run(accounts::Command::Register(account(n, Role::Buyer))).expect("the address is free");
        }
        let records = after(&machine.view, 0, 10).expect("in-memory reads do not fail");
        (machine, records)
    }

    #[test]
    fn every_audited_action_is_recorded_once_and_in_order() {
        let (machine, records) = recorded();
        let summaries: Vec<_> =
            records.iter().map(|record| (record.number, record.index, record.actor.clone())).collect();
        // The first entry activates the state version.
        let one = |n: u64| (n, n + 1, Actor::Account(AccountId::from_u128(n.into())));
        assert_eq!(summaries, [one(1), one(2), one(3)]);
        assert!(records.iter().all(|record| record.action == Action::AccountRegistered));
        let newest = head(&machine.view).expect("in-memory reads do not fail");
        assert_eq!(verify(Head::default(), &records), Ok(newest));
        assert_eq!(verify(Head { number: 1, hash: records[0].hash }, &records[1..]), Ok(newest));
    }

    #[test]
    fn no_ops_and_rejections_are_not_recorded() {
        let (mut machine, records) = recorded();
        machine.run(accounts::Command::Register(account(1, Role::Buyer))).expect("the same request again");
        let duplicate = accounts::Register { account_id: AccountId::from_u128(9), ..account(1, Role::Buyer) };
        machine.run(accounts::Command::Register(duplicate)).expect_err("the address is taken");
        assert_eq!(after(&machine.view, 0, 10).expect("in-memory reads do not fail"), records);
    }

    /// A flipped byte in any row either breaks decoding or is reported by the chain.
    #[test]
    fn flipped_byte_is_detected() {
        let (machine, _) = recorded();
        let rows = || machine.view.0.range(vec![keys::AUDIT]..vec![keys::AUDIT + 1]);
        let mut checked = 0;
        for (position, (_, row)) in rows().enumerate() {
            for at in 0..row.len() {
                let mut changed: Vec<Vec<u8>> = rows().map(|(_, row)| row.clone()).collect();
                changed[position][at] ^= 0x01;
                let decoded: Result<Vec<Record>, FatalError> =
                    changed.iter().map(|row| codec::decode(row, "a record")).collect();
                let Ok(records) = decoded else { continue };
                verify(Head::default(), &records).expect_err("a byte was flipped");
                checked += 1;
            }
        }
        assert!(checked > 300, "most flips leave a row that can be read: {checked}");
    }

    #[test]
    fn missing_forged_or_reordered_record_is_detected() {
        let (_, records) = recorded();
        let [first, second, third] = &records[..] else { panic!("there are three") };
        let check = |records: &[&Record]| {
            let records: Vec<Record> = records.iter().map(|record| (*record).clone()).collect();
            verify(Head::default(), &records)
        };
        assert_eq!(check(&[first, third]), Err(ChainError::Gap { after: 1, number: 3 }));
        assert_eq!(check(&[second, third]), Err(ChainError::Gap { after: 0, number: 2 }));
        assert_eq!(check(&[first, first]), Err(ChainError::Gap { after: 1, number: 1 }));
        let mut other = Record { detail: "role=operator".into(), ..second.clone() };
        assert_eq!(check(&[first, &other, third]), Err(ChainError::Content { number: 2 }));
        other.hash = hash_of(&other);
        assert_eq!(
            check(&[first, &other, third]),
            Err(ChainError::Link { number: 3 }),
            "a forged record breaks the link after it"
        );
    }

    #[test]
    fn field_boundaries_are_part_of_the_hash() {
        let (_, records) = recorded();
        let with = |subject: &str, detail: &str| {
            hash_of(&Record { subject: subject.into(), detail: detail.into(), ..records[0].clone() })
        };
        assert_ne!(with("ab", "c"), with("a", "bc"));
        assert_ne!(with("a,1:b", ""), with("a", "b"));
    }

    #[test]
    fn long_text_is_truncated_at_a_character_boundary() {
        assert_eq!(truncate("é".repeat(200)).len(), DETAIL_MAX);
        assert_eq!(truncate(format!("x{}", "é".repeat(200))).len(), DETAIL_MAX - 1);
    }
}
