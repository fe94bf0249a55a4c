//! How many mails the relay has accepted lately. The count is replicated, so that a new leader keeps the daily quota.

use std::collections::BTreeMap;

use minicbor::{Decode, Encode};

use super::Kind;
use crate::foundation::transaction::Tx;
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys, rows};
use crate::values::time::Rewind;
use crate::{AccountId, FatalError, Feature, HOUR_MS, Timestamp, View};

/// Relays count the last 24 hours, which the current hour and the 24 before it always include.
const HOURS: u64 = 25;

#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Usage {
    /// Hours since 1970 with their counts, oldest first.
    #[n(0)]
    hours: Vec<(u64, u64)>,
}

/// What one creator has sent.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct CreatorUsage {
    /// Only news and other bulk mails count.
    #[n(0)]
    pub mails: Usage,
    /// The number of broadcasts to followers of each kind, ever.
    #[n(1)]
    pub broadcasts: BTreeMap<Kind, u32>,
}

impl Usage {
    fn rewind(&mut self, rewind: Rewind) {
        self.hours.iter_mut().for_each(|(hour, _)| *hour = (*hour).min(rewind.to.0 / HOUR_MS));
    }

    pub fn add(&mut self, now: Timestamp, mails: u64) {
        let hour = now.0 / HOUR_MS;
        self.hours.retain(|(earlier, _)| earlier + HOURS > hour);
        match self.hours.last_mut() {
            Some((last, count)) if *last >= hour => *count += mails,
            _ => self.hours.push((hour, mails)),
        }
    }

    /// The mails of the last 24 to 25 hours.
    pub fn total(&self, now: Timestamp) -> u64 {
        let hour = now.0 / HOUR_MS;
        self.hours.iter().filter(|(earlier, _)| earlier + HOURS > hour).map(|(_, count)| count).sum()
    }
}

pub fn usage(view: &dyn View) -> Result<Usage, FatalError> {
    Ok(rows::read_row(view, &[keys::MAIL_USAGE], "the number of recent mails")?.unwrap_or_default())
}

fn creator_key(creator: AccountId) -> [u8; 17] {
    keys::of_id(keys::MAIL_USAGE, creator.bytes())
}

pub fn creator_usage(view: &dyn View, creator: AccountId) -> Result<CreatorUsage, FatalError> {
    Ok(rows::read_row(view, &creator_key(creator), "what a creator has sent")?.unwrap_or_default())
}

/// Counts mails that the relay has accepted, or may have. With a creator, they also count as theirs.
pub(super) fn count(tx: &mut Tx, now: Timestamp, creator: Option<AccountId>, mails: u64) -> Result<(), FatalError> {
    if mails == 0 || !Feature::MailQuota.is_active(tx)? {
        return Ok(());
    }

    let mut usage = usage(tx)?;
    usage.add(now, mails);
    tx.put([keys::MAIL_USAGE], &usage);

    if tx.has(Feature::FairNews)
        && let Some(creator) = creator
    {
        let mut own = creator_usage(tx, creator)?;
        own.mails.add(now, mails);
        tx.put(creator_key(creator), &own);
    }
    Ok(())
}

pub(super) fn count_broadcast(tx: &mut Tx, creator: AccountId, kind: Kind) -> Result<(), FatalError> {
    let mut own = creator_usage(tx, creator)?;
    let count = own.broadcasts.entry(kind).or_default();
    *count = count.wrapping_add(1);
    tx.put(creator_key(creator), &own);
    Ok(())
}

/// Counts the mails of future hours for the current one.
pub(super) fn rewind(tx: &mut Tx, rewind: Rewind) -> Result<(), FatalError> {
    let mut usage = usage(tx)?;
    if !usage.hours.is_empty() {
        usage.rewind(rewind);
        tx.put([keys::MAIL_USAGE], &usage);
    }

    for (row, bytes) in tx.scan(&[keys::MAIL_USAGE, 0], &[keys::MAIL_USAGE + 1], ScanOrder::Forward, usize::MAX)? {
        let mut own: CreatorUsage = codec::decode(&bytes, "what a creator has sent")?;
        own.mails.rewind(rewind);
        tx.put(row, &own);
        tx.flush();
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::Machine;
    use crate::notifying::messaging::MailState;
    use crate::notifying::messaging::testing::receipt;

    #[test]
    fn a_mail_counts_for_at_least_24_hours() {
        let (mut usage, sent_at) = (Usage::default(), Timestamp(100 * HOUR_MS - 1));
        usage.add(sent_at, 5);
        usage.add(sent_at.after_ms(HOUR_MS), 2);
        assert_eq!(usage.total(sent_at.after_ms(24 * HOUR_MS)), 7);
        assert_eq!(usage.total(sent_at.after_ms(24 * HOUR_MS + 1)), 2);
        (0..100).for_each(|hour| usage.add(sent_at.after_ms(hour * HOUR_MS), 1));
        assert_eq!(usage.hours.len() as u64, HOURS);
    }

    #[test]
    fn only_mails_that_may_have_been_accepted_are_counted() {
        let mut machine = Machine::with_followers(1);
        machine.create_messages((1..=4).map(receipt).collect(), vec![]);
        for (id, state) in (1..).zip([MailState::Sent, MailState::Unknown, MailState::Pending, MailState::Failed]) {
            machine.begin_mail(id);
            machine.report_mail(id, 1, state);
        }
        // A late result of the same try.
        machine.report_mail(2, 1, MailState::Sent);
        assert_eq!(usage(&machine.view).expect("in-memory reads do not fail").total(machine.now), 2);
    }
}
