//! The amounts of orders up to state version 6, which store their postage and one rate of added tax, but no bill.
//!
//! Released logs are replayed with these rules, and released orders are read with them, so they never change.

use crate::selling::drops::{Drop, ItemUnits, TaxClass};
use crate::selling::orders::{Bill, BillTerms, Goods, Order, PostageRates, table};
use crate::values::money::rounded_share;
use crate::{FatalError, Location, Money, View};

impl Order {
    /// What `net` minor units of prices or postage cost the buyer of an order without a stored bill.
    #[inline]
    pub(crate) fn with_added_tax(&self, net: u64) -> u64 {
        let Some(rate) = self.added_tax_rate else { return net };
        net.saturating_add(Money { amount: net, ..self.unit_price }.added_tax(rate).amount)
    }

    /// The tax in a part of its amount, in minor units. `rate` is the order's; it is only needed if prices include the tax.
    pub(crate) fn tax_in(&self, part: u64, rate: u32) -> u64 {
        if self.added_tax_rate.is_none() {
            return Money { amount: part, ..self.unit_price }.included_tax(rate).amount;
        }
        rounded_share(self.added_tax(), part, self.amount().amount)
    }

    /// The postage in a part of what the buyer has paid for shipping, without added tax.
    pub(crate) fn postage_in(&self, part: u64) -> u64 {
        let postage = self.charged_postage();
        rounded_share(postage, part, self.with_added_tax(postage))
    }
}

/// The bill of an order that stores none: one rate for everything, from before any correction of its drop.
pub(super) fn bill(order: &Order, drop: &Drop) -> Bill {
    let sale_terms = drop.uncorrected_terms();
    let stated_rate = match sale_terms {
        Some(terms) if !order.needs_address() => terms.tax_rate(order.location()),
        _ => None,
    };
    let rate = order.added_tax_rate.or(stated_rate);

    let terms = BillTerms {
        // A rate of 0 is not stored, and gives the same amounts whether it is added or included.
        adds_tax: order.added_tax_rate.is_some() || drop.adds_tax() && rate.unwrap_or(0) == 0,
        standard_rate: rate,
        reduced_rate: None,
        is_shipping_taxed: true,
        postage: PostageRates::of(sale_terms, order.location()),
    };
    let goods: Vec<Goods> =
        order.lines().map(|line| Goods::new(&line, TaxClass::Standard, drop.uncorrected_postage(line.sku))).collect();
    Bill::new(terms, order.unit_price.currency, &goods, order.charged_postage())
}

/// Sets the postage and the rate of added tax. An order that joins a parcel pays what its units add to those of the first
/// order, and never more than for a parcel of its own.
pub(in crate::selling::orders) fn update(view: &dyn View, drop: &Drop, order: &mut Order) -> Result<(), FatalError> {
    if let Some(rates) = order.location().and_then(|location| DropRates::new(drop, location)) {
        let mut postage = rates.for_orders(&[&*order]);
        if let Some(first_id) = order.ships_with() {
            let first = table::get_indexed(view, Some(first_id.bytes()))?;
            let added = rates.for_orders(&[&first, &*order]).saturating_sub(rates.for_orders(&[&first]));
            postage = postage.min(added);
        }
        if let Some(shipping) = &mut order.shipping {
            shipping.postage = postage;
        }
    }

    order.added_tax_rate = if order.needs_address() { None } else { drop.added_tax_rate(order.location()) };
    Ok(())
}

/// The shipping rates that a drop and its items have for one destination.
pub(crate) struct DropRates<'a> {
    drop: &'a Drop,
    rates: PostageRates,
}

impl<'a> DropRates<'a> {
    /// `None` unless the drop ships there.
    pub fn new(drop: &'a Drop, location: Location) -> Option<Self> {
        Some(DropRates { drop, rates: PostageRates::of(drop.terms.as_deref(), Some(location))? })
    }

    /// The postage of a parcel with the units that these orders have to deliver.
    pub fn for_orders(&self, orders: &[&Order]) -> u64 {
        let lines = orders.iter().flat_map(|order| order.lines());
        let units: Vec<_> = lines.map(|line| ItemUnits { sku: line.sku, quantity: line.units_to_deliver() }).collect();
        self.for_units(&units)
    }

    /// The postage of a parcel with these units.
    pub fn for_units(&self, units: &[ItemUnits]) -> u64 {
        let mut goods = Vec::new();
        for line in units {
            goods.push(Goods {
                unit_price: 0,
                units: line.quantity,
                parcel_units: line.quantity,
                tax_class: TaxClass::Standard,
                own_postage: self.drop.terms_of(line.sku).and_then(|item| item.postage),
                discount: Default::default(),
            });
        }
        self.rates.of_parcel(&goods)
    }
}
