//! The pretend bank, at which a buyer approves a redirect or gives up.

use super::{Decide, Intent, Rejection, Reply, Status, intents, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::values::payment_method::Method;
use crate::{ApplyError, Entry};

/// With the name of a method that has a redirect, this is a payment method that leads to the bank.
pub const BANK_PREFIX: &str = "pm_bank_";

/// The type of one of the sandbox's payment methods.
pub fn method_of(method: &str) -> Method {
    let named = method.strip_prefix(BANK_PREFIX).and_then(Method::from_name);
    named.filter(|named| named.has_redirect()).unwrap_or(Method::Card)
}

impl Intent {
    /// Whether the buyer can still decide. This bank does not hear of cancellations, which is the worst case for the shop.
    pub fn is_at_bank(&self) -> bool {
        matches!(self.status, Status::AtBank | Status::CanceledAtBank)
    }
}

/// Charges an intent that is at the bank, or ends it. The first decision counts.
///
/// Rejects, in this order: `NotFound`, `WrongStatus`.
pub(super) fn decide(tx: &mut Tx, entry: &Entry, command: Decide) -> Result<Reply, ApplyError> {
    let intent = table::get(tx, command.id)?.ok_or(Rejection::NotFound)?;
    let was_sent = method_of(&intent.method).has_redirect() && intent.status != Status::RequiresConfirmation;
    ensure(was_sent, Rejection::WrongStatus { status: intent.status })?;
    if !intent.is_at_bank() {
        return Ok(Reply::Intent(intent));
    }

    // No rejections from here on.
    if command.approves {
        return intents::advance(tx, entry, intent, Status::Succeeded, None);
    }
    let status = if intent.status == Status::AtBank { Status::Declined } else { Status::Canceled };
    intents::advance(tx, entry, intent, status, Some("not_approved".to_owned()))
}
