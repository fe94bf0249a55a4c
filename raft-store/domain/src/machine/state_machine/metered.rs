//! The commands that count against a seller's storage quota.

use crate::catalogue::{products, shelf};
use crate::foundation::commands::Command;
use crate::foundation::transaction::Tx;
use crate::people::seller_details;
use crate::people::sellers::{self, Purpose};
use crate::selling::{discounts, drops};
use crate::{AccountId, ApplyError, Feature};

/// A command whose writes are measured.
pub(super) struct Metered {
    account: AccountId,
    purpose: Purpose,
    flushes_before: u64,
}

impl Metered {
    /// `None` for a command that stores nothing in a seller's catalogue.
    pub fn begin(tx: &Tx, command: &Command) -> Option<Self> {
        let purpose = purpose_of(command)?;
        if !tx.has(Feature::AccountQuotas) {
            return None;
        }

        let account = super::authorize::actor(command)?;
        Some(Metered { account, purpose, flushes_before: tx.flushes() })
    }

    /// Counts what the command has written. Rejects: `sellers::OverQuota`.
    pub fn finish(self, tx: &mut Tx) -> Result<(), ApplyError> {
        let growth = sellers::pending_growth(tx)?;

        // A rejection could not take back what was flushed.
        if tx.flushes() == self.flushes_before {
            sellers::ensure_room(tx, self.account, self.purpose, growth)?;
        }
        Ok(sellers::add_stored_bytes(tx, self.account, growth)?)
    }
}

fn purpose_of(command: &Command) -> Option<Purpose> {
    match command {
        Command::Products(products::Command::Create(_) | products::Command::Edit(_))
        | Command::Discounts(discounts::Command::Create(_))
        | Command::SellerDetails(seller_details::Command::SetTerms(_)) => Some(Purpose::Adding),
        Command::Drops(command) if creates_drop(command) => Some(Purpose::Adding),
        Command::Products(_)
        | Command::Drops(_)
        | Command::Discounts(_)
        | Command::SellerDetails(_)
        | Command::Shelf(shelf::Command::Adjust(_)) => Some(Purpose::Managing),
        _ => None,
    }
}

fn creates_drop(command: &drops::Command) -> bool {
    match command {
        drops::Command::Schedule(_) => true,
        drops::Command::Save(save) => save.steps.iter().any(creates_drop),
        _ => false,
    }
}
