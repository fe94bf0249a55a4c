//! Which terms the bill of an order has, and when it is made and stored.
//!
//! An order takes the current terms of its drop whenever its address or pickup time is set, and keeps them when its lines
//! or its parcel change. Paying stores the bill of an order that has neither, and never changes a total.

pub(super) mod version_6;

use std::borrow::Cow;

use super::{
    Bill, BillLine, BillTerms, Goods, Line, LineDiscount, LineUnits, Order, ParcelShare, Status, StoredLine, discount,
    parcel_share,
};
use crate::foundation::transaction::Tx;
use crate::selling::discounts::Benefit;
use crate::selling::drops::{self, Drop, TaxClass};
use crate::{Entry, FatalError, Feature, Location, min_charge};

/// The terms at which a reserved order is billed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Terms {
    /// Those that its drop has now.
    Current,
    /// Those of when its address or pickup time was set.
    Kept,
}

impl Order {
    /// The bill of any order, in any status and of any release. Its total is the order's [amount](Self::amount).
    pub fn bill(&self, drop: &Drop) -> Cow<'_, Bill> {
        if let Some(bill) = self.stored_bill.as_deref() {
            return Cow::Borrowed(bill);
        }
        if self.status == Status::Reserved && !self.has_chosen_delivery() {
            return Cow::Owned(self.bill_of_hold(drop));
        }
        Cow::Owned(version_6::bill(self, drop))
    }

    fn has_chosen_delivery(&self) -> bool {
        self.location().is_some() || self.slot().is_some()
    }

    /// The terms that its drop has now. No rate is known while the address is missing.
    fn current_terms(&self, drop: &Drop) -> BillTerms {
        let mut terms = BillTerms::of(drop, self.location());
        if self.needs_address() {
            terms.standard_rate = None;
            terms.reduced_rate = None;
        }
        terms
    }

    /// The bill of an order without an address or a pickup time. It has the current terms, unless those would change the
    /// total that the buyer has seen.
    fn bill_of_hold(&self, drop: &Drop) -> Bill {
        let mut terms = self.current_terms(drop);
        // If the drop has begun to add tax since, the price that was shown includes it.
        if terms.adds_tax
            && self.added_tax_rate.is_none()
            && self.lines().any(|line| terms.rate(drop.tax_class(line.sku)) > 0)
        {
            terms.adds_tax = false;
        }

        let current = Bill::new(terms, self.unit_price.currency, &self.goods_in(drop), 0);
        if current.total() == self.amount().amount {
            return current;
        }

        let held = BillTerms { adds_tax: true, standard_rate: self.added_tax_rate, reduced_rate: None, ..terms };
        let goods: Vec<Goods> = self.lines().map(|line| Goods::new(&line, TaxClass::Standard, None)).collect();
        Bill::new(held, self.unit_price.currency, &goods, 0)
    }

    /// Sets the rate of a new hold, which has one line and stores no bill.
    #[inline]
    pub(super) fn set_rate_of_hold(&mut self, drop: &Drop) {
        self.added_tax_rate = None;
        if drop.adds_tax() && !self.needs_address() {
            self.added_tax_rate = drop.tax_rates(None).of(drop.tax_class(&self.sku)).filter(|rate| *rate > 0);
        }
    }

    /// Bills a reserved order.
    pub(super) fn update_bill(&mut self, drop: &Drop, terms: Terms, parcel: &ParcelShare) {
        let is_open = !self.has_chosen_delivery();
        if is_open && self.discount.is_none() && (self.needs_address() || !drop.adds_tax()) {
            // The total is the sum of the prices, so a cart is not slowed down by a bill.
            self.stored_bill = None;
            self.added_tax_rate = None;
            return;
        }

        let (terms, mut goods) = if is_open || terms == Terms::Current {
            (self.current_terms(drop), self.goods_in(drop))
        } else {
            let kept = self.bill(drop);
            (kept.terms, self.goods_on(&kept))
        };

        let benefit = self.benefit();
        discount::spread(benefit, self.subtotal(), &mut goods);
        let mut postage = terms.postage.map_or(0, |rates| rates.in_parcel(&goods, drop, parcel));
        if let Some(applied) = &mut self.discount {
            applied.waived_postage = if benefit == Some(Benefit::FreeShipping) { postage } else { 0 };
            postage -= applied.waived_postage;
        }

        let currency = self.unit_price.currency;
        let mut bill = Bill::new(terms, currency, &goods, postage);

        // What a code leaves can be too little to charge, and is then given up too. Postage may still add to it.
        if bill.discount() > 0 && bill.total() < min_charge(currency) && !self.needs_address() {
            discount::spread(Some(Benefit::Amount(self.subtotal())), self.subtotal(), &mut goods);
            bill = Bill::new(terms, currency, &goods, 0);
        }

        // Prices and full postage are checked when they are set, but free items can add too little to a parcel to charge it.
        if self.ships_with().is_some() && self.subtotal().amount == 0 && bill.total() < min_charge(currency) {
            bill = Bill::new(terms, currency, &goods, 0);
        }

        // A discount can shift postage to a higher rate of added tax, which then outweighs a few cents off.
        if terms.adds_tax && bill.discount() > 0 && !self.code_lowers_free_sum() {
            discount::spread(None, self.subtotal(), &mut goods);
            let without_code = Bill::new(terms, currency, &goods, postage);
            if without_code.total() < bill.total() {
                bill = without_code;
            }
        }

        if let Some(shipping) = &mut self.shipping {
            shipping.postage = bill.postage();
        }
        self.added_tax_rate = if terms.adds_tax { bill.main_rate().filter(|rate| *rate > 0) } else { None };
        self.stored_bill = Some(Box::new(bill));
    }

    /// Its lines with the terms that their items have now, and the discount that they have on its bill.
    pub(crate) fn goods_in(&self, drop: &Drop) -> Vec<Goods> {
        self.lines().map(|line| Goods { discount: self.line_discount(&line), ..Goods::in_drop(&line, drop) }).collect()
    }

    /// Its lines with the terms that they have on its bill.
    pub(crate) fn goods_on(&self, bill: &Bill) -> Vec<Goods> {
        self.lines().zip(&bill.lines).map(|(line, billed)| Goods::as_billed(self, &line, billed)).collect()
    }

    /// Like [`goods_on`](Self::goods_on), without refunded units, and with a parcel of only those that are still to ship.
    pub(crate) fn goods_left(&self, drop: &Drop) -> Vec<Goods> {
        let mut goods = self.goods_on(&self.bill(drop));
        for (goods, line) in goods.iter_mut().zip(self.lines()) {
            goods.units = line.units_left();
            goods.parcel_units = line.units_to_deliver();
        }
        goods
    }

    /// Like [`goods_on`](Self::goods_on), without refunded units and those that are `given_up`, whether or not they were shipped.
    pub(crate) fn goods_kept(&self, drop: &Drop, given_up: &[LineUnits]) -> Vec<Goods> {
        let mut goods = self.goods_on(&self.bill(drop));
        for (goods, line) in goods.iter_mut().zip(self.lines()) {
            goods.units = line.units_left().saturating_sub(line.units_in(given_up));
            goods.parcel_units = goods.parcel_units.min(goods.units);
        }
        goods
    }

    /// Its lines after they have changed. Items that it had `before` keep their terms on the bill of that. Units that have
    /// moved to another line, as in a swap, take their discount along.
    pub(crate) fn goods_after(&self, before: &Order, bill: &Bill, drop: &Drop) -> Vec<Goods> {
        let mut goods = Vec::new();
        for line in self.lines() {
            match before.lines().zip(&bill.lines).find(|(earlier, _)| earlier.sku == line.sku) {
                Some((_, billed)) => goods.push(Goods::as_billed(self, &line, billed)),
                None => goods.push(Goods::in_drop(&line, drop)),
            }
        }
        if bill.discount() == 0 {
            return goods;
        }

        let mut moved = bill.discount();
        let mut grown = None;
        for (index, line) in self.lines().enumerate() {
            let earlier = before.line(line.sku).map(|earlier| before.line_discount(&earlier)).unwrap_or_default();
            goods[index].discount = LineDiscount {
                amount: earlier.of_units(line.quantity),
                units: line.quantity,
                lowers_free_sum: self.code_lowers_free_sum(),
            };
            moved -= goods[index].discount.amount;
            if line.quantity > earlier.units {
                grown = Some(index);
            }
        }
        if let Some(index) = grown {
            goods[index].discount.amount += moved;
        }
        goods
    }

    /// Whether its bill is right for another place too, so that the buyer can move it there after paying.
    pub fn costs_the_same_at(&self, drop: &Drop, location: Location) -> bool {
        let bill = self.bill(drop);
        let goods = self.goods_on(&bill);
        let charges = |terms: BillTerms| {
            let postage = terms.postage.map(|rates| rates.of_parcel(&goods));
            let terms = BillTerms { adds_tax: bill.terms.adds_tax, ..terms };
            (postage, Bill::new(terms, self.unit_price.currency, &goods, bill.postage()).rates())
        };

        // A correction of the drop since the payment must not keep the buyer from moving within one rate.
        let there = charges(BillTerms::of(drop, Some(location)));
        there == charges(bill.terms) || there == charges(BillTerms::of(drop, self.location()))
    }
}

impl Goods {
    fn new(line: &Line, tax_class: TaxClass, own_postage: Option<u64>) -> Goods {
        let parcel_units = if line.needs_shipping { line.quantity } else { 0 };
        Goods {
            unit_price: line.unit_price.amount,
            units: line.quantity,
            parcel_units,
            tax_class,
            own_postage,
            discount: LineDiscount::default(),
        }
    }

    fn in_drop(line: &Line, drop: &Drop) -> Goods {
        match drop.terms_of(line.sku) {
            Some(item) => Goods::new(line, item.tax_class, item.postage),
            None => Goods::new(line, TaxClass::Standard, None),
        }
    }

    fn as_billed(order: &Order, line: &Line, billed: &BillLine) -> Goods {
        let lowers_free_sum = order.code_lowers_free_sum();
        let discount = LineDiscount { amount: billed.charge.discount(), units: line.quantity, lowers_free_sum };
        Goods { discount, ..Goods::new(line, billed.tax_class, billed.own_postage) }
    }
}

/// Bills an order whose delivery, lines or parcel have changed, if it is reserved. The caller stores it.
pub(super) fn update(tx: &mut Tx, entry: &Entry, order: &mut Order, terms: Terms) -> Result<(), FatalError> {
    let Some(drop) = drops::get_cached(tx, order.drop_id)? else { return Ok(()) };
    if !tx.has(Feature::Bills) {
        return version_6::update(tx, &drop, order);
    }

    if order.status == Status::Reserved {
        discount::follow_cart(tx, entry, &drop, order)?;
        let parcel = parcel_share(tx, order)?;
        order.update_bill(&drop, terms, &parcel);
    }
    Ok(())
}

/// Replaces the lines of a reserved order, and keeps those of its bill in step. The caller then [updates](update) it.
pub(super) fn set_lines(tx: &mut Tx, order: &mut Order, lines: Vec<StoredLine>) -> Result<(), FatalError> {
    let keeps_terms = order.has_chosen_delivery() && tx.has(Feature::Bills);
    let drop = if keeps_terms { drops::get_cached(tx, order.drop_id)? } else { None };
    let Some(drop) = drop else {
        order.set_lines(lines);
        order.stored_bill = None;
        return Ok(());
    };

    let before = order.clone();
    let bill = before.bill(&drop);
    order.set_lines(lines);
    let goods = order.goods_after(&before, &bill, &drop);
    order.stored_bill = Some(Box::new(Bill::new(bill.terms, order.unit_price.currency, &goods, bill.postage())));
    Ok(())
}

/// Gives an order that is about to be paid its bill for good. The caller stores it.
pub(crate) fn with_final_bill(tx: &mut Tx, mut order: Order) -> Result<Order, FatalError> {
    if order.stored_bill.is_some() || !tx.has(Feature::Bills) {
        return Ok(order);
    }

    // In a drop that never had terms there is neither tax nor postage, so the lines say everything.
    if let Some(drop) = drops::get_cached(tx, order.drop_id)?
        && (drop.terms.is_some() || drop.uncorrected_terms().is_some())
    {
        let bill = order.bill(&drop).into_owned();
        order.stored_bill = Some(Box::new(bill));
    }
    Ok(order)
}

#[cfg(test)]
mod tests;
