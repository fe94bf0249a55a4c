//! The version of the state machine, which makes rolling upgrades safe.
//!
//! An entry must give the same result on every node. So a program that would do anything differently than its
//! predecessor, even a single row, keeps the old behaviour until the cluster has *activated* the newer state version,
//! which is a log entry like any other:
//!
//! ```text
//!  all support 2 ──► nodes are upgraded one by one, 2 is active ──► all support 3 ──► ActivateVersion 3: 3 is active
//!                    └───── a node may be downgraded again ─────┘                     it may not
//! ```
//!
//! The leader proposes the activation once every member has reported that it supports the version. A program stops
//! before it applies an entry of an unsupported version, and does not open a state with one.
//!
//! A command handler checks the version where its behaviour changed: `if state_version::current(tx)? >= 3`. Commands,
//! fields, replies and events of a version are only used once it is active, since an older program could not decode
//! them.

use minicbor::{Decode, Encode};

use crate::keys::{self, key};
use crate::transaction::{self, Tx};
use crate::{FatalError, View};

/// The newest state version that this program supports. It supports all earlier ones, too.
///
/// - 1: the initial version, of programs that did not report which versions they support.
/// - 2: members report the versions they support, which allows rolling upgrades. The audit trail has the names in client
///   certificates.
/// - 3: a completed refund can fail later and is then retried. A charge can be disputed and is then not refunded. Free
///   orders are confirmed when they are offered to a waiter, and paying for one again returns it. Units can stay held
///   after a decline, so that the buyer may try another method. A drop stores the time zone of its schedule. Length
///   limits count characters instead of bytes. The quotes around an idempotency key are not part of it. Drops have sale
///   terms, and orders addresses and shipments. The rules of a drop can be changed while it sells, its units be
///   withdrawn, and some units of an order be refunded. Partial refunds are reported as events. Accounts confirm their
///   addresses, and a drop can demand that and set how long offers last. There are mails, pushes and invitations, and
///   endpoints that get messages for Discord. Creators upload pictures for products, and have a profile. The units of a
///   drop can be drawn, or be only for those with a code or who have followed since a date. Each drop has a ledger of its
///   stock. Consecutive purchases of a plain drop write its stock once. Accounts change their names and addresses, have
///   API keys, and are closed. Sessions are listed by account, with the device that signed in. Accounts have passkeys,
///   and can ask for a second factor. They have a language. Those that were disabled lately are listed, so that
///   purchases read no others.
/// - 4: the cluster records its payment gateway. Refunds that were made at the gateway are recorded. Receipts keep the
///   names of the day of purchase. Closing an account releases the units that are offered to it.
///   Creators have their own accounts at the gateway, and drops and payments an account and a fee rate.
///   Creators have seller details, which their drops copy. Products have safety information.
///   Products can be drafts, and are indexed by the words of their names and tags. Creators have defaults for drops.
///   The limit of a drop that needs a confirmed email address also applies per mailbox, and on request per card.
///   Creators may need approval. Drops, products and creators can be taken down, and operators cancel ended drops.
///   There are abuse reports and withdrawal notices. Creators have handles, and products slugs.
///   Payouts are recorded, and so are Stripe's mode and the days on which charges arrive and refunds fail.
///   Accounts wait after repeated unpaid holds, five declines end an order, and creators and operators cancel unpaid
///   orders.
///   Creators are alerted to sales and due shipments. Their followers are counted by day and listed by time, and their
///   drops are listed by stage.
///   A payment can name the amount that the buyer expects. Sealed addresses may have a phone number.
///   Entrants who did not win a draw are notified.
///   Guests have an account without a password, and unconfirmed email addresses can be corrected.
///   Paid orders are listed and summed by creator and by drop. Sellers correct and undo shipments, correct addresses, and
///   refund the shipping cost.
///   The results of scheduled backups are recorded.
pub const LATEST: u32 = 4;

/// The version of a new cluster.
const INITIAL: u32 = 1;

/// The stored row, once a version was activated.
#[derive(Debug, Encode, Decode)]
pub(crate) struct StateVersion {
    #[n(0)]
    pub version: u32,
    /// Whether a takedown has a fence (`drops/takedown.rs`). It is here because every entry reads this row anyway, so
    /// purchases need no other. Absent for `false`. Since state version 4.
    #[n(1)]
    fences: Option<bool>,
}

impl StateVersion {
    pub fn has_fences(&self) -> bool {
        self.fences == Some(true)
    }
}

fn state_version_key() -> Vec<u8> {
    key(keys::META, &[&[3]])
}

/// The active version. If it is newer than [`LATEST`], this program must not touch the state.
pub fn current(view: &dyn View) -> Result<u32, FatalError> {
    Ok(read(view)?.version)
}

pub(crate) fn read(view: &dyn View) -> Result<StateVersion, FatalError> {
    let stored = transaction::read_row(view, &state_version_key(), "the state version")?;
    Ok(stored.unwrap_or(StateVersion { version: INITIAL, fences: None }))
}

pub(crate) fn set_has_fences(tx: &mut Tx, has_fences: bool) -> Result<(), FatalError> {
    let row = StateVersion { fences: has_fences.then_some(true), ..read(tx)? };
    tx.put(state_version_key(), &row);
    // Stays set for the rest of the entry, so that a rollback cannot leave it unset.
    tx.may_have_fences |= has_fences;
    Ok(())
}

/// Activates a version; an older one than the active one changes nothing.
pub(crate) fn activate(tx: &mut Tx, version: u32) -> Result<u32, FatalError> {
    let before = current(tx)?;
    if version > LATEST {
        return Err(FatalError::new("activating a state version", UnsupportedVersion { version }));
    }
    if version > before {
        let row = StateVersion { version, ..read(tx)? };
        tx.put(state_version_key(), &row);
        tx.indexes_creator_stages = version >= 4;
    }
    if before < 4 && version >= 4 {
        crate::sales::skip_backfill_if_empty(tx)?;
    }
    Ok(version.max(before))
}

/// The active version is newer than this program supports.
#[derive(Debug, thiserror::Error)]
#[error(
    "the cluster uses state version {version}, but this binary supports only versions up to {LATEST}: start a newer \
     binary, like the other nodes (`livedropctl status` shows their versions)"
)]
pub struct UnsupportedVersion {
    pub version: u32,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::members::{ActivateVersion, Command, Reply};
    use crate::state_machine::testing::Machine;

    fn activate(machine: &mut Machine, version: u32) -> Result<crate::Reply, crate::Rejection> {
        machine.run_unchecked(Command::ActivateVersion(ActivateVersion { version }))
    }

    #[test]
    fn cluster_starts_at_the_initial_version_and_never_goes_back() {
        let mut machine = Machine::default();
        assert_eq!(current(&machine.view).ok(), Some(INITIAL));
        for (requested, active) in [(2, 2), (1, 2), (2, 2)] {
            assert_eq!(activate(&mut machine, requested), Ok(Reply::VersionActivated(active).into()), "{requested}");
            assert_eq!(current(&machine.view).ok(), Some(active));
        }
    }

    #[test]
    #[should_panic(expected = "UnsupportedVersion { version: 5 }")]
    fn unsupported_version_stops_the_node_before_the_entry_is_applied() {
        let _stopped = activate(&mut Machine::default(), LATEST + 1);
    }
}
