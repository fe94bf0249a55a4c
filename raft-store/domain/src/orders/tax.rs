//! Tax that is added to the prices of an order. Since state version 6.
//!
//! The order stores the rate. The tax is rounded once, of all units and the postage, so it is fixed when they are.

use super::Order;
use crate::drops::Drop;
use crate::{Location, Money};

impl Order {
    /// Where its parcel goes, once the buyer has given an address.
    pub fn location(&self) -> Option<Location> {
        let shipping = self.shipping.as_ref()?;
        Some(Location { country: shipping.country?, region: shipping.region })
    }

    /// The price of all units and the postage, without added tax.
    pub fn amount_before_tax(&self) -> Money {
        let units = self.subtotal();
        let postage = self.shipping.as_ref().map_or(0, |shipping| shipping.postage);
        Money { amount: units.amount + postage, ..units }
    }

    /// What `net` minor units of prices or postage cost this buyer. Each call rounds, so the results for the parts of an
    /// order can add up to a little more or less than its [`amount`](Self::amount).
    #[inline]
    pub fn with_added_tax(&self, net: u64) -> u64 {
        let Some(rate) = self.added_tax_rate else { return net };
        net.saturating_add(Money { amount: net, ..self.unit_price }.added_tax(rate).amount)
    }

    /// The part of its amount that is added tax, in minor units.
    pub fn added_tax(&self) -> u64 {
        let Some(rate) = self.added_tax_rate else { return 0 };
        self.amount_before_tax().added_tax(rate).amount
    }

    /// The tax in a part of its amount, in minor units. `rate` is the order's; it is only needed if prices include the tax.
    pub fn tax_in(&self, part: u64, rate: u32) -> u64 {
        if self.added_tax_rate.is_none() {
            return Money { amount: part, ..self.unit_price }.included_tax(rate).amount;
        }
        rounded_share(self.added_tax(), part, self.amount().amount)
    }

    /// The postage in a part of what the buyer has paid for shipping, without added tax.
    pub(crate) fn postage_in(&self, part: u64) -> u64 {
        let postage = self.shipping.as_ref().map_or(0, |shipping| shipping.postage);
        rounded_share(postage, part, self.with_added_tax(postage))
    }

    /// Sets the rate of a reserved order after its address, its pickup or its lines have changed.
    pub(super) fn update_tax(&mut self, drop: &Drop) {
        self.added_tax_rate = if self.needs_address() { None } else { drop.added_tax_rate(self.location()) };
    }
}

/// `amount * part / whole`, rounded half up, where `part` is at most `whole`.
fn rounded_share(amount: u64, part: u64, whole: u64) -> u64 {
    let doubled = 2 * u128::from(amount) * u128::from(part.min(whole));
    (doubled + u128::from(whole)).checked_div(2 * u128::from(whole)).unwrap_or(0) as u64
}

#[cfg(test)]
mod tests;
