//! What an order and its parts cost, in minor units.
//!
//! The amounts are read from its stored bill. An order without one has a single rate: see `billing/version_6.rs`.

use super::{Bill, Line, LineDiscount, LineUnits, Order};
use crate::Money;
use crate::values::money::{amount_step, rounded_share};

impl Order {
    /// The total price: all units, postage and added tax.
    pub fn amount(&self) -> Money {
        let amount = match &self.stored_bill {
            Some(bill) => bill.total(),
            None => self.with_added_tax(self.amount_before_tax().amount),
        };
        Money { amount, ..self.unit_price }
    }

    /// The price of all units less the discount, and the postage as it was charged, without added tax.
    pub fn amount_before_tax(&self) -> Money {
        let units = self.subtotal();
        Money { amount: units.amount - self.discount_amount() + self.charged_postage(), ..units }
    }

    /// The part of its amount that was charged as added tax.
    pub fn added_tax(&self) -> u64 {
        if self.added_tax_rate.is_none() {
            return 0;
        }
        self.amount().amount.saturating_sub(self.amount_before_tax().amount)
    }

    pub(super) fn charged_postage(&self) -> u64 {
        self.shipping.as_ref().map_or(0, |shipping| shipping.postage)
    }

    /// The postage on its bill, as priced. A move can have set a part of what was charged against added tax.
    pub(crate) fn billed_postage(&self) -> u64 {
        self.stored_bill.as_ref().map_or(self.charged_postage(), |bill| bill.postage())
    }

    /// What the buyer has paid for shipping, with tax.
    pub(crate) fn shipping_cost(&self) -> u64 {
        self.cost_of_postage(self.billed_postage())
    }

    /// What the buyer has paid for a part of the postage, with tax.
    pub(crate) fn cost_of_postage(&self, postage: u64) -> u64 {
        let Some(bill) = &self.stored_bill else { return self.with_added_tax(postage) };
        match &bill.shipping[..] {
            [only] if only.reduction == 0 => self.with_tax(bill, postage, only.rate),
            _ => self.in_whole_steps(rounded_share(bill.shipping_total(), postage, bill.postage())),
        }
    }

    /// What the buyer has paid for these units, with tax. Each call rounds, so the results for all parts of an order can
    /// add up to a little more or less than its amount.
    pub(crate) fn cost_of(&self, units: &[LineUnits]) -> u64 {
        match &self.stored_bill {
            Some(bill) => bill.rates().iter().map(|sum| self.cost_at_rate(bill, units, sum.rate)).sum(),
            None => self.with_added_tax(self.price_of(units)),
        }
    }

    /// The price of these units less their discount, without added tax.
    pub(crate) fn price_of(&self, units: &[LineUnits]) -> u64 {
        let price = |named: &LineUnits| Some(self.price_in_line(&self.line(&named.sku)?, named.units));
        units.iter().filter_map(price).sum()
    }

    /// The same for some units of one of its lines.
    pub fn price_in_line(&self, line: &Line, units: u32) -> u64 {
        line.unit_price.amount * u64::from(units) - self.line_discount(line).of_units(units)
    }

    pub(super) fn line_discount(&self, line: &Line) -> LineDiscount {
        LineDiscount {
            amount: self.discount_of(line.sku),
            units: line.quantity,
            lowers_free_sum: self.code_lowers_free_sum(),
        }
    }

    /// The part of the cost of these units that has one rate.
    pub(crate) fn cost_at_rate(&self, bill: &Bill, units: &[LineUnits], rate: u32) -> u64 {
        let mut at_full_price = 0;
        let mut with_reduction = 0;
        for (line, billed) in self.lines().zip(&bill.lines).filter(|(_, billed)| billed.charge.rate == rate) {
            let units = u64::from(line.units_in(units));
            if billed.charge.reduction == 0 {
                at_full_price += line.unit_price.amount * units;
            } else {
                with_reduction += rounded_share(bill.gross(&billed.charge), units, line.quantity.into());
            }
        }
        self.with_tax(bill, at_full_price, rate) + self.in_whole_steps(with_reduction)
    }

    /// The added tax in an amount that was paid for no particular units, at the average rate of the lines.
    pub(crate) fn added_tax_in(&self, amount: u64) -> u64 {
        let Some(bill) = &self.stored_bill else { return self.tax_in(amount, 0) };
        if !bill.terms.adds_tax {
            return 0;
        }

        let weighted = bill.lines.iter().map(|line| u128::from(line.charge.amount) * u128::from(line.charge.rate));
        let rate = weighted.sum::<u128>().checked_div(self.subtotal().amount.into()).unwrap_or(0);
        Money { amount, ..self.unit_price }.included_tax(rate as u32).amount
    }

    fn with_tax(&self, bill: &Bill, price: u64, rate: u32) -> u64 {
        if !bill.terms.adds_tax {
            return price;
        }
        price + Money { amount: price, ..self.unit_price }.added_tax(rate).amount
    }

    /// Rounds down to what the gateway can move.
    pub(crate) fn in_whole_steps(&self, amount: u64) -> u64 {
        amount - amount % amount_step(self.unit_price.currency)
    }
}
