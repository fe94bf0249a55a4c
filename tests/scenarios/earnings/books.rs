//! What each creator must have earned, calculated from the gateway's books and from what the scenario has done, without
//! asking the shop.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use livedrop_harness::gateway::{Balance, Charge, Gateway};

use super::orders::{Fate, Placed};
use super::payouts::Payouts;
use super::{Creator, Report, TAX_PERCENT};

/// The fields of a line of earnings, in the order of [`Totals::values`].
pub(super) const FIELDS: [&str; 9] =
    ["orders", "sales", "shipping", "refunds", "disputes", "fee", "net", "tax", "paid_directly"];

/// The tax of an order.
#[derive(Debug, Clone, Copy)]
pub(super) enum Tax {
    /// The rate is in thousandths of a percent.
    Included {
        rate: u64,
    },
    Added {
        amount: u64,
    },
}

impl Tax {
    pub const NONE: Tax = Tax::Included { rate: 0 };
    pub const USUAL: Tax = Tax::Included { rate: TAX_PERCENT * 1_000 };
}

impl Placed {
    pub fn added_tax(&self) -> u64 {
        match self.tax {
            Tax::Included { .. } => 0,
            Tax::Added { amount } => amount,
        }
    }

    /// The tax in a part of its amount.
    pub fn tax_in(&self, part: u64) -> u64 {
        match self.tax {
            Tax::Included { rate } => rounded_share(part, rate, 100_000 + rate),
            Tax::Added { amount } => rounded_share(amount, part, self.amount),
        }
    }
}

/// The earnings of one creator in one currency, in minor units.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Totals {
    orders: u64,
    sales: u64,
    shipping: u64,
    refunds: u64,
    disputes: u64,
    fee: u64,
    tax: u64,
    /// Still part of the earnings, although a bank holds it.
    pub open_disputes: u64,
}

/// By the creator's index and the currency.
pub(super) type Expected = BTreeMap<(usize, &'static str), Totals>;

impl Totals {
    pub fn net(&self) -> i64 {
        (self.sales + self.shipping) as i64 - (self.refunds + self.disputes + self.fee) as i64
    }

    pub fn values(&self, creator: &Creator) -> [i64; FIELDS.len()] {
        let Totals { orders, sales, shipping, refunds, disputes, fee, tax, .. } = *self;
        let [orders, sales, shipping, refunds, disputes, fee, tax] =
            [orders, sales, shipping, refunds, disputes, fee, tax].map(|value| value as i64);
        let paid_directly = if creator.account.is_some() { self.net() } else { 0 };
        [orders, sales, shipping, refunds, disputes, fee, self.net(), tax, paid_directly]
    }
}

/// Checks each charge against its order, and sums the sales. Fails while the shop still has refunds to make.
pub(super) fn expected_earnings(gateway: &Gateway, creators: &[Creator], placed: &[Placed]) -> Result<Expected> {
    let mut charges = BTreeMap::new();
    for charge in gateway.charges() {
        let earlier = charges.insert(charge.order_id.clone(), charge);
        ensure!(earlier.is_none(), "an order was charged twice: {earlier:?}");
    }
    let mut expected = Expected::new();
    for order in placed {
        let Some(charge) = charges.remove(&order.order_id) else {
            ensure!(order.fate == Fate::NotSold, "sold without a charge: {order:?}");
            continue;
        };
        let creator = &creators[order.creator];
        let fee = check_charge(creator, order, &charge).with_context(|| format!("{order:?}, {charge:?}"))?;
        if order.fate == Fate::NotSold {
            continue;
        }
        let listing = &creator.listings[order.listing];
        let (shipping, Balance { refunded, disputed, .. }) = (order.shipping.unwrap_or(0), charge.balance);
        let lost = if order.fate == Fate::DisputeLost { disputed } else { 0 };
        let totals = expected.entry((order.creator, listing.currency)).or_default();
        totals.orders += 1;
        totals.sales += order.amount - shipping;
        totals.shipping += shipping;
        totals.refunds += refunded;
        totals.disputes += lost;
        totals.open_disputes += disputed - lost;
        totals.fee += fee;
        totals.tax += order.tax_in(order.amount - refunded - lost);
    }
    ensure!(charges.is_empty(), "charges without an order: {charges:?}");
    Ok(expected)
}

/// Returns the part of the fee that the operator keeps.
fn check_charge(creator: &Creator, order: &Placed, charge: &Charge) -> Result<u64> {
    let Balance { charged, refunded, fees, fees_refunded, .. } = charge.balance;
    ensure!(charge.account == creator.account, "the charge belongs on {:?}", creator.account);
    let currency = creator.listings[order.listing].currency;
    ensure!(charged == order.amount && charge.currency.eq_ignore_ascii_case(currency), "the amount is wrong");
    let due = if order.fate == Fate::NotSold { charged } else { order.refunded };
    ensure!(refunded == due, "{due} should be refunded");
    let fee = (charged - order.added_tax()) * creator.fee_basis_points / 10_000;
    if creator.account.is_none() {
        ensure!(fees == 0, "the operator pays no fee to their own account");
        return Ok(fee - fee * refunded / charged);
    }
    ensure!(fees == fee, "the fee should be {fee}");
    if matches!(order.fate, Fate::NotSold | Fate::RefundedInShop) {
        ensure!(fees_refunded == fee * refunded / charged, "the shop's refunds should return their share of the fee");
    }
    Ok(fees - fees_refunded)
}

/// `amount * part / whole`, where half a cent is rounded up.
pub(super) fn rounded_share(amount: u64, part: u64, whole: u64) -> u64 {
    (2 * amount * part + whole) / (2 * whole)
}

/// Checks that each account at the gateway holds what the earnings assign to its owner, and reports where the money is.
pub(super) fn check_every_cent(
    gateway: &Gateway,
    creators: &[Creator],
    expected: &Expected,
    payouts: &Payouts,
    report: &mut Report,
) -> Result<()> {
    let books = gateway.books();
    for (currency, _) in super::MARKETS {
        let mut held = BTreeMap::<Option<&str>, i64>::new();
        let mut all = Balance::default();
        for ((account, _), balance) in books.iter().filter(|((_, of), _)| of.eq_ignore_ascii_case(currency)) {
            let fees = (balance.fees - balance.fees_refunded) as i64;
            *held.entry(account.as_deref()).or_default() +=
                balance.charged as i64 - (balance.refunded + balance.disputed) as i64 - fees;
            *held.entry(None).or_default() += fees;
            all += *balance;
        }
        let (mut creators_have, mut fees, mut banks_hold) = (0, 0, 0);
        for ((index, _), totals) in expected.iter().filter(|((_, of), _)| *of == currency) {
            let share = totals.net() - totals.open_disputes as i64;
            *held.entry(creators[*index].account.as_deref()).or_default() -= share;
            *held.entry(None).or_default() -= totals.fee as i64;
            creators_have += share;
            fees += totals.fee;
            banks_hold += totals.open_disputes;
        }
        held.retain(|_, rest| *rest != 0);
        ensure!(held.is_empty(), "{currency}: accounts hold money that is in nobody's earnings: {held:?}");
        let buyers_have = all.refunded + all.disputed - banks_hold;
        report.add_line(format!(
            "{currency}: {} charged = {buyers_have} back with buyers + {banks_hold} in open disputes + {creators_have} \
             for creators ({} of it in recorded payouts) + {fees} in fees",
            all.charged,
            payouts.total(currency)
        ));
    }
    Ok(())
}
