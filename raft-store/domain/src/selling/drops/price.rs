//! A drop's own price, which can be corrected until the drop opens. For later, see `change_items`.

use std::collections::BTreeMap;

use super::{Drop, Phase, table};
use crate::{DropId, FatalError, Money, View};

/// The price that new early access takes from its main drop, instead of the product's.
pub(super) fn inherited(view: &dyn View, main_drop_id: Option<DropId>) -> Result<Option<Money>, FatalError> {
    let Some(id) = main_drop_id else { return Ok(None) };
    Ok(table::get(view, id)?.and_then(|main| main.options.price))
}

impl Drop {
    /// Whether this is early access whose price changes with that of its main drop.
    pub fn follows_main_price(&self) -> bool {
        self.main_drop_id.is_some() && self.phase == Phase::Scheduled && self.options.price.is_none()
    }

    /// Gives the drop's new price to the items of the cover that had its old one.
    pub(super) fn reprice_cover_items(&mut self, old: Money) {
        for terms in self.options.item_terms.iter_mut().flatten() {
            if (terms.product_id, terms.price) == (self.product_id, old) {
                terms.price = self.unit_price;
            }
        }
    }

    /// The price of each sku, where the drop has one.
    fn prices(&self) -> impl Fn(&str) -> Option<Money> {
        let prices: BTreeMap<&str, Money> = self.item_terms().iter().map(|it| (it.sku.as_str(), it.price)).collect();
        let implied = prices.is_empty().then_some(self.unit_price);
        move |sku: &str| prices.get(sku).copied().or(implied)
    }

    /// Takes the own price of its edited main drop, if it follows that, and the new prices of the items that cost the
    /// same in both. If it was free, it is settled like the main drop.
    pub(super) fn follow_price(&mut self, main_before: &Drop, main: &Drop) {
        if !self.follows_main_price() {
            return;
        }
        let was_paid = self.is_paid();
        self.unit_price = main.options.price.unwrap_or(self.unit_price);
        let (old_price, new_price) = (main_before.prices(), main.prices());
        for terms in self.options.item_terms.iter_mut().flatten() {
            if old_price(&terms.sku) == Some(terms.price) {
                terms.price = new_price(&terms.sku).unwrap_or(terms.price);
            }
        }
        match (was_paid, self.is_paid()) {
            (false, true) => self.settlement.clone_from(&main.settlement),
            (true, false) => self.settlement = None,
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::books::connect::SellerTerms;
    use crate::machine::state_machine::testing::{Machine, drop, empty_edit};
    use crate::selling::drops::{DropOptions, Edit, NewTerms, Rejection, Schedule, Status};
    use crate::{Currency, Timestamp};

    const EARLY_AT: Timestamp = Timestamp(1_500_000);
    const OPENS_AT: Timestamp = Timestamp(2_000_000);

    fn at(amount: u64) -> DropOptions {
        DropOptions::default().price(Some(Money { amount, currency: Currency::EUR }))
    }

    fn correct(amount: u64) -> Edit {
        let terms = SellerTerms { fee_basis_points: 500, ..SellerTerms::default() };
        Edit { options: at(amount), seller_terms: Some(Box::new(terms)), ..empty_edit() }
    }

    fn shop(amount: u64) -> Machine {
        let mut machine = Machine::with_product();
        machine.run(Schedule { starts_at: Some(OPENS_AT), options: at(amount), ..drop(1) }).expect("it may sell");
        machine
    }

    fn early_access(options: DropOptions) -> Schedule {
        let terms = Some(NewTerms { code: Some([7; 16]), ..NewTerms::default() });
        Schedule { starts_at: Some(EARLY_AT), terms, options, main_drop_id: Some(drop(1).drop_id), ..drop(2) }
    }

    /// The price and the fee rate.
    fn offer(machine: &Machine, n: u128) -> (u64, Option<u32>) {
        let drop = table::get(&machine.view, DropId::from_u128(n)).expect("reads succeed").expect("it exists");
        (drop.unit_price.amount, drop.settlement.map(|settlement| settlement.fee_basis_points))
    }

    #[test]
    fn price_can_be_corrected_until_the_opening() {
        let mut machine = shop(900);
        machine.run(correct(9_000)).expect("it has not opened");
        machine.now = OPENS_AT;
        assert_eq!(machine.place(1, 1, 1).expect("it is open").unit_price.amount, 9_000);
        assert_eq!(machine.run(correct(900)), Err(Rejection::WrongStatus { status: Status::Live }.into()));
    }

    #[test]
    fn price_keeps_its_currency() {
        let mut machine = shop(900);
        let dollars = Money { amount: 900, currency: "USD".parse().expect("three letters") };
        let options = DropOptions::default().price(Some(dollars));
        let refused = Err(Rejection::WrongCurrency.into());
        assert_eq!(machine.run(Edit { options: options.clone(), ..empty_edit() }), refused);
        assert_eq!(machine.run(Schedule { options, ..drop(2) }), refused);
    }

    #[test]
    fn free_drop_that_gets_a_price_gets_the_fee_and_so_does_its_early_access() {
        let mut machine = shop(0);
        machine.run(early_access(DropOptions::default())).expect("they fit");
        assert_eq!([offer(&machine, 1), offer(&machine, 2)], [(0, None); 2]);
        machine.run(correct(9_000)).expect("it has not opened");
        assert_eq!([offer(&machine, 1), offer(&machine, 2)], [(9_000, Some(500)); 2]);
        machine.run(correct(0)).expect("it has not opened");
        assert_eq!([offer(&machine, 1), offer(&machine, 2)], [(0, None); 2]);
    }

    #[test]
    fn early_access_keeps_a_price_of_its_own() {
        for now in [Timestamp(1_200_000), EARLY_AT] {
            let mut machine = shop(900);
            machine.run(early_access(at(700))).expect("they fit");
            machine.now = now;
            machine.tick();
            machine.run(correct(9_000)).expect("the main drop has not opened");
            let early = table::get(&machine.view, drop(2).drop_id).expect("reads succeed").expect("it exists");
            assert_eq!([offer(&machine, 1).0, early.product_and_price(0).1.amount], [9_000, 700]);
        }
    }
}
