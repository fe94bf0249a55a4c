//! Buyers of a [marketplace](crate::marketplace) who pay at a bank. Some leave it for a card or cancel their order, and
//! the bank may approve their payment all the same. No webhook tells the shop of that.

use livedrop_domain::books::payments::{self, Cancel, CancelHold, Pay, PayAnotherWay, PaymentTerms, Stage};
use livedrop_domain::selling::orders::{Order, Status};
use livedrop_domain::{Command, FatalError, View};

use crate::faulty_gateway::{GatewayLedger, Payment};
use crate::node::Node;
use crate::rng::SeededRng;

/// The payment method that leads to a bank.
pub const BANK: &str = "pm_bank_ideal";
/// How long after the last decision of a bank the shop must have refunded it.
const REFUND_WITHIN_MS: u64 = 30_000;

/// What a buyer does with a new order.
pub fn plan(order: &Order, by_card: PaymentTerms, random: &mut SeededRng) -> Vec<Command> {
    let Order { id: order_id, buyer_id, .. } = *order;
    let at_bank = PaymentTerms { method: BANK.into(), ..by_card.clone() };

    let mut commands: Vec<Command> = vec![Pay { order_id, buyer_id, terms: at_bank }.into()];
    match random.in_range(0..4) {
        0 => {}
        1 => commands.push(Cancel { order_id, buyer_id }.into()),
        _ => {
            commands.push(PayAnotherWay { order_id, buyer_id }.into());
            commands.push(Pay { order_id, buyer_id, terms: by_card }.into());
        }
    }
    commands
}

/// Ends a hold that a redirect has extended, since a run is much shorter than that.
pub fn end_hold(node: &Node) -> Option<Command> {
    let all = node.reader()?.try_read(|view| payments::list(view, None, usize::MAX)).ok()?;
    let (_, order) =
        all.iter().find(|(payment, order)| order.status == Status::Reserved && !payment.left().is_empty())?;
    Some(CancelHold { order_id: order.id, creator_id: None }.into())
}

/// Whether a bank has approved a payment after its cancellation, and the order has not taken it as its own charge.
pub fn is_stray(view: &dyn View, entry: &Payment) -> Result<bool, FatalError> {
    if !entry.is_approved_late {
        return Ok(false);
    }
    let payment = payments::get(view, entry.order_id)?;
    Ok(payment.is_none_or(|payment| payment.stage != Stage::Charged || payment.intent_id.as_ref() != Some(&entry.id)))
}

/// A stray charge that the buyer has not got back.
pub fn unrefunded<'a>(view: &dyn View, ledger: &'a GatewayLedger) -> Result<Option<&'a Payment>, FatalError> {
    for entry in ledger.entries() {
        let refunded: u64 = entry.refunds.iter().map(|refund| refund.amount).sum();
        if refunded != entry.amount.amount && is_stray(view, entry)? {
            return Ok(Some(entry));
        }
    }
    Ok(None)
}

/// Whether all banks have decided, and the shop has refunded what it must or has run out of time for that.
pub fn are_over(view: &dyn View, ledger: &GatewayLedger) -> Result<bool, FatalError> {
    let Some(quiet_ms) = ledger.banks_quiet_ms() else { return Ok(false) };
    let is_refunding = !payments::with_late_refund(view, None, 1)?.is_empty();
    Ok(!is_refunding && (quiet_ms > REFUND_WITHIN_MS || unrefunded(view, ledger)?.is_none()))
}
