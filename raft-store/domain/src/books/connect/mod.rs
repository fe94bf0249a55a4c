//! Creators' own accounts at the payment gateway (Stripe Connect), and the platform's fee.
//!
//! ```text
//!  begin onboarding ──► the gateway creates an account ──► record account ──► report status, report status, …
//! ```
//!
//! This module calls no gateway. The attempt number is committed before an account is created, and is part of the
//! idempotency key, so a repeated onboarding gets the same account.
//!
//! A drop copies account and fee rate when it is scheduled ([`Settlement`]), and a payment copies them from its drop.

mod messages;
mod onboarding;
mod settlement;
mod status;
mod table;
mod types;

#[cfg(test)]
mod tests;

pub use crate::values::money::amount_step;
pub use messages::{BeginOnboarding, Command, RecordAccount, Rejection, RemindOfRefunds, Reply, ReportStatus, SetFee};
pub use settlement::{SellerTerms, Settlement, fee_basis_points, fee_share};
pub(crate) use settlement::{can_charge, note_payment, settlement};
pub(crate) use table::all_sellers;
pub use table::{account, account_of, accounts, seller};
pub use types::{Account, FEE_BASIS_POINTS_MAX, Mode, Onboarding, Seller, Status};

use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry, FatalError};

/// What other modules do about an account that needs its creator's attention. The flag says whether to tell the creator.
pub(crate) type OnProblem = fn(&mut Tx, &Entry, &Account, bool) -> Result<(), FatalError>;

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command, on_problem: OnProblem) -> Result<Reply, ApplyError> {
    match command {
        Command::BeginOnboarding(command) => onboarding::begin(tx, command),
        Command::RecordAccount(command) => onboarding::record_account(tx, entry, command),
        Command::ReportStatus(command) => status::report(tx, entry, command, on_problem),
        Command::SetFee(command) => settlement::set_fee(tx, command),
        Command::RemindOfRefunds(command) => status::remind_of_refunds(tx, entry, &command, on_problem),
    }
}
