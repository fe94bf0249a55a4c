//! Compares the charges at a gateway with the shop's payments. They differ after a restore from a backup: the gateway
//! still has what was charged and refunded after the backup.

use livedrop_domain::books::payments::{self, Payment, Stage};
use livedrop_domain::selling::orders;
use livedrop_domain::{DropId, FatalError, Money, OrderId, Timestamp, View};
use livedrop_proto::rest::payments::ChargeFinding;

/// A payment that the gateway has charged.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListedCharge {
    pub intent_id: String,
    /// When the payment was created.
    pub created_at: Timestamp,
    /// The order in its metadata.
    pub order_id: Option<OrderId>,
    /// The drop in its metadata. An old payment may name none.
    pub drop_id: Option<DropId>,
    /// The items in its metadata, as text.
    pub items: Option<String>,
    pub charged: Money,
    /// In the minor unit of the charged currency; 0 if the gateway does not report it.
    pub refunded: u64,
}

impl ListedCharge {
    /// The units in its items, which read like `2 × Mug; 1 × Vase`. Every charge is for at least one.
    pub fn units(&self) -> u64 {
        let lines = self.items.as_deref().unwrap_or_default().split("; ");
        let quantities = lines.filter_map(|line| line.split_once(" × ")?.0.parse::<u32>().ok());
        quantities.map(u64::from).sum::<u64>().max(1)
    }
}

/// The charged payments on one page of the gateway's list. It can be empty although more pages follow.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ChargePage {
    pub charges: Vec<ListedCharge>,
    /// The id of the last payment on the page, if more follow.
    pub next: Option<String>,
}

/// Compares a charge with the state, which must be read after the gateway: a payment's id is committed before it is
/// charged, so every charge of this cluster is found then.
/// `account` is the creator's account that has the charge.
pub fn compare(view: &dyn View, account: Option<&str>, charge: &ListedCharge) -> Result<ChargeFinding, FatalError> {
    let Some(order_id) = charge.order_id.filter(|id| !crate::stripe::self_test::is_made_up(*id)) else {
        return Ok(ChargeFinding::Foreign);
    };
    Ok(match payments::get(view, order_id)? {
        Some(payment) if payment.account() != account => ChargeFinding::NotRecorded,
        Some(payment) => compare_payment(&payment, charge),
        None if orders::get(view, order_id)?.is_some() => ChargeFinding::NotRecorded,
        None => ChargeFinding::NoOrder,
    })
}

fn compare_payment(payment: &Payment, charge: &ListedCharge) -> ChargeFinding {
    let Some(payment) = payment.of_intent(&charge.intent_id) else { return ChargeFinding::NotRecorded };
    if matches!(payment.stage, Stage::Closed | Stage::Declined) {
        return ChargeFinding::NotRecorded;
    }
    // If the gateway has also paid one of these, the buyer has got it twice.
    let outside: u64 = payment.refunds.iter().filter(|it| it.is_paid_outside()).map(|it| it.amount).sum();
    // An old payment may be in another unit of its currency, and then the amounts cannot be compared.
    if charge.charged == payment.amount && charge.refunded > payment.refund_requested() - outside {
        return ChargeFinding::RefundNotRecorded;
    }
    ChargeFinding::Recorded
}
