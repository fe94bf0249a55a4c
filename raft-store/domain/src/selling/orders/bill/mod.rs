//! The bill: what each line of an order and its shipping cost, at which rate they are taxed, and with how much tax.
//!
//! [`Bill::new`] is the only place that works this out. Amounts are in minor units, and rates in thousandths of a percent.

use std::collections::BTreeSet;

use minicbor::{Decode, Encode};

use super::PostageRates;
use crate::selling::drops::{Drop, TaxClass, TaxRates};
use crate::values::money::{apportion, rounded_share};
use crate::{Currency, Location, Money};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Bill {
    #[n(0)]
    pub terms: BillTerms,
    /// One for each line of the order, in the same sequence.
    #[n(1)]
    pub lines: Vec<BillLine>,
    /// The postage at each rate, highest first. Empty without postage.
    #[n(2)]
    pub shipping: Vec<Charge>,
    /// What the buyer has paid too much, because the order was moved to a cheaper place. It has no tax.
    #[n(3)]
    pub overpaid: u64,
}

/// The terms of a drop for one place at one time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct BillTerms {
    /// Whether tax is added to prices and postage. Otherwise they include it.
    #[n(0)]
    pub adds_tax: bool,
    /// Absent if the seller states no tax.
    #[n(1)]
    pub standard_rate: Option<u32>,
    #[n(2)]
    pub reduced_rate: Option<u32>,
    #[n(3)]
    pub is_shipping_taxed: bool,
    /// Absent without a parcel, and for a place to which the drop does not ship.
    #[n(4)]
    pub postage: Option<PostageRates>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct BillLine {
    #[n(0)]
    pub charge: Charge,
    #[n(1)]
    pub tax_class: TaxClass,
    /// What shipping each unit costs in place of the destination's rates.
    #[n(2)]
    pub own_postage: Option<u64>,
}

/// A line, or the part of the postage that has one rate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct Charge {
    /// As priced: with included tax, and without added tax.
    #[n(0)]
    pub amount: u64,
    /// The part of `amount` that the buyer does not pay.
    #[n(1)]
    pub reduction: u64,
    /// 0 if it is not taxed.
    #[n(2)]
    pub rate: u32,
    #[n(3)]
    pub tax: u64,
    /// The part of `reduction` that a discount code has given. Absent for 0.
    #[n(4)]
    pub discount: Option<u64>,
}

/// All of a bill or of a refund that has one rate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct RateSum {
    #[n(0)]
    pub rate: u32,
    #[n(1)]
    pub net: u64,
    #[n(2)]
    pub tax: u64,
}

/// Units of one item, with all that their postage and tax depend on.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Goods {
    pub unit_price: u64,
    pub units: u32,
    /// Those of them that go into the parcel.
    pub parcel_units: u32,
    pub tax_class: TaxClass,
    pub own_postage: Option<u64>,
    pub discount: LineDiscount,
}

/// What a discount code takes off a whole line. Fewer of its units have their share of that.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct LineDiscount {
    pub amount: u64,
    pub units: u32,
    /// Whether it counts against the sum for free shipping, as on the bills of state version 9.
    pub lowers_free_sum: bool,
}

impl LineDiscount {
    pub fn of_units(&self, units: u32) -> u64 {
        if self.amount == 0 {
            return 0;
        }
        rounded_share(self.amount, units.into(), self.units.into())
    }
}

impl Goods {
    pub fn price(&self) -> u64 {
        self.unit_price * u64::from(self.units)
    }

    /// The price less the discount.
    pub fn value(&self) -> u64 {
        self.price() - self.discount.of_units(self.units)
    }

    /// What counts towards free shipping. That is the full price, or a code could cost more postage than it saves.
    pub fn free_sum(&self) -> u64 {
        if self.discount.lowers_free_sum { self.value() } else { self.price() }
    }
}

impl RateSum {
    pub fn gross(&self) -> u64 {
        self.net + self.tax
    }
}

impl Charge {
    fn new(amount: u64, rate: u32) -> Charge {
        Charge { amount, reduction: 0, rate, tax: 0, discount: None }
    }

    fn of_goods(goods: &Goods, rate: u32) -> Charge {
        let discount = goods.discount.of_units(goods.units);
        Charge { reduction: discount, discount: (discount > 0).then_some(discount), ..Charge::new(goods.price(), rate) }
    }

    pub fn discount(&self) -> u64 {
        self.discount.unwrap_or_default()
    }

    fn reduced_amount(&self) -> u64 {
        self.amount - self.reduction
    }
}

impl BillTerms {
    /// The current terms of a drop for a place, or for an order without a parcel.
    pub(crate) fn of(drop: &Drop, location: Option<Location>) -> BillTerms {
        let rates = drop.tax_rates(location);
        BillTerms {
            adds_tax: drop.adds_tax(),
            standard_rate: rates.standard,
            reduced_rate: rates.reduced,
            is_shipping_taxed: rates.is_shipping_taxed,
            postage: PostageRates::of(drop.terms.as_deref(), location),
        }
    }

    pub(crate) fn rate(&self, class: TaxClass) -> u32 {
        let rates = TaxRates {
            standard: self.standard_rate,
            reduced: self.reduced_rate,
            is_shipping_taxed: self.is_shipping_taxed,
        };
        rates.of(class).unwrap_or(0)
    }

    /// The tax that a price includes, or that is added to it.
    fn tax_on(&self, price: Money, rate: u32) -> u64 {
        if self.adds_tax { price.added_tax(rate).amount } else { price.included_tax(rate).amount }
    }
}

impl Bill {
    /// The bill for these goods and this postage. Tax is rounded once for each rate.
    pub(crate) fn new(terms: BillTerms, currency: Currency, goods: &[Goods], postage: u64) -> Bill {
        let line = |goods: &Goods| BillLine {
            charge: Charge::of_goods(goods, terms.rate(goods.tax_class)),
            tax_class: goods.tax_class,
            own_postage: goods.own_postage,
        };
        let lines = goods.iter().map(line).collect();
        let shipping = share_postage(&terms, goods, postage);
        let mut bill = Bill { terms, lines, shipping, overpaid: 0 };

        for rate in bill.used_rates() {
            let amount = bill.charges_at(rate).map(Charge::reduced_amount).sum();
            let tax = terms.tax_on(Money { amount, currency }, rate);
            bill.spread_tax(currency, rate, tax);
        }
        bill
    }

    /// Divides the tax of one rate. Shipping gets what it would have alone, so that it can be refunded alone.
    fn spread_tax(&mut self, currency: Currency, rate: u32, tax: u64) {
        let charges = self.lines.iter_mut().map(|line| &mut line.charge);
        let lines: Vec<&mut Charge> = charges.filter(|charge| charge.rate == rate).collect();
        let amounts: Vec<u64> = lines.iter().map(|charge| charge.reduced_amount()).collect();

        let mut tax_of_lines = tax;
        if let Some(shipping) = self.shipping.iter_mut().find(|charge| charge.rate == rate) {
            let alone = self.terms.tax_on(Money { amount: shipping.reduced_amount(), currency }, rate);
            let are_lines_free = amounts.iter().all(|amount| *amount == 0);
            shipping.tax = if are_lines_free { tax } else { alone.min(tax) };
            tax_of_lines -= shipping.tax;
        }

        for (line, share) in lines.into_iter().zip(apportion(tax_of_lines, &amounts)) {
            line.tax = share;
        }
    }

    /// Lowers the total by `unpaid`, which is added tax that the buyer was not charged. What they have paid at each rate
    /// then includes its tax, and the prices get a reduction.
    pub(crate) fn bear_tax(&mut self, currency: Currency, unpaid: u64) {
        debug_assert!(self.terms.adds_tax && unpaid <= self.tax());
        let sums = self.rates();
        let taxes: Vec<u64> = sums.iter().map(|sum| sum.tax).collect();

        for (sum, borne) in sums.iter().zip(apportion(unpaid, &taxes)) {
            let paid = Money { amount: sum.gross() - borne, currency };
            // Some price must remain to carry the tax.
            let net = (paid.amount - paid.included_tax(sum.rate).amount).max(1).min(sum.net);

            let amounts: Vec<u64> = self.charges_at(sum.rate).map(Charge::reduced_amount).collect();
            let charges = self.lines.iter_mut().map(|line| &mut line.charge).chain(&mut self.shipping);
            let charges = charges.filter(|charge| charge.rate == sum.rate);
            for (charge, reduction) in charges.zip(apportion(sum.net - net, &amounts)) {
                charge.reduction += reduction;
            }
            self.spread_tax(currency, sum.rate, paid.amount - net);
        }
    }

    fn charges(&self) -> impl Iterator<Item = &Charge> {
        self.lines.iter().map(|line| &line.charge).chain(&self.shipping)
    }

    fn charges_at(&self, rate: u32) -> impl Iterator<Item = &Charge> {
        self.charges().filter(move |charge| charge.rate == rate)
    }

    fn used_rates(&self) -> BTreeSet<u32> {
        self.charges().map(|charge| charge.rate).collect()
    }

    /// What the buyer pays for one of its charges.
    pub fn gross(&self, charge: &Charge) -> u64 {
        if self.terms.adds_tax { charge.reduced_amount() + charge.tax } else { charge.reduced_amount() }
    }

    /// What the buyer pays.
    pub fn total(&self) -> u64 {
        self.charges().map(|charge| self.gross(charge)).sum::<u64>() + self.overpaid
    }

    pub fn tax(&self) -> u64 {
        self.charges().map(|charge| charge.tax).sum()
    }

    /// The discount and the borne tax.
    pub fn reduction(&self) -> u64 {
        self.charges().map(|charge| charge.reduction).sum()
    }

    pub fn discount(&self) -> u64 {
        self.lines.iter().map(|line| line.charge.discount()).sum()
    }

    /// What has come out of the prices for added tax that the buyer was not charged.
    pub(crate) fn borne_tax(&self) -> u64 {
        self.reduction() - self.discount()
    }

    /// The postage as priced.
    pub fn postage(&self) -> u64 {
        self.shipping.iter().map(|charge| charge.amount).sum()
    }

    /// What the buyer pays for shipping, with tax.
    pub fn shipping_total(&self) -> u64 {
        self.shipping.iter().map(|charge| self.gross(charge)).sum()
    }

    /// The sums of the rates that have an amount, highest rate first. They add up to the total.
    pub fn rates(&self) -> Vec<RateSum> {
        let mut rates = self.used_rates();
        rates.insert(0);

        let mut sums = Vec::new();
        for rate in rates.into_iter().rev() {
            let overpaid = if rate == 0 { self.overpaid } else { 0 };
            let gross = self.charges_at(rate).map(|charge| self.gross(charge)).sum::<u64>() + overpaid;
            let tax: u64 = self.charges_at(rate).map(|charge| charge.tax).sum();
            if gross > 0 {
                sums.push(RateSum { rate, net: gross - tax, tax });
            }
        }
        sums
    }

    /// Whether the seller has named a rate for this order, even one of 0.
    pub fn states_tax(&self) -> bool {
        self.terms.standard_rate.is_some() || self.terms.reduced_rate.is_some()
    }

    /// The highest rate of its lines, where there is room for only one.
    pub fn main_rate(&self) -> Option<u32> {
        if !self.states_tax() {
            return None;
        }
        self.lines.iter().map(|line| line.charge.rate).max()
    }

    /// The tax in a part of one of its [sums](Self::rates).
    pub(crate) fn tax_in(&self, sum: &RateSum, part: u64) -> u64 {
        if self.terms.adds_tax {
            return rounded_share(sum.tax, part, sum.gross());
        }
        rounded_share(part, sum.rate.into(), 100_000 + u64::from(sum.rate))
    }
}

/// Shares the postage among the rates of the goods in the parcel, by their value, or by their units if all are free.
fn share_postage(terms: &BillTerms, goods: &[Goods], postage: u64) -> Vec<Charge> {
    if postage == 0 {
        return Vec::new();
    }

    let in_parcel = || goods.iter().filter(|goods| goods.parcel_units > 0);
    let rates: BTreeSet<u32> = in_parcel().map(|goods| terms.rate(goods.tax_class)).collect();
    if !terms.is_shipping_taxed || rates.is_empty() {
        return vec![Charge::new(postage, 0)];
    }

    let are_free = in_parcel().all(|goods| goods.value() == 0);
    let mut weights: Vec<u64> = Vec::new();
    for rate in rates.iter().rev() {
        let at_rate = in_parcel().filter(|goods| terms.rate(goods.tax_class) == *rate);
        weights.push(at_rate.map(|goods| if are_free { u64::from(goods.units) } else { goods.value() }).sum());
    }

    let shares = rates.into_iter().rev().zip(apportion(postage, &weights));
    shares.filter(|(_, share)| *share > 0).map(|(rate, share)| Charge::new(share, rate)).collect()
}

#[cfg(test)]
mod tests;
