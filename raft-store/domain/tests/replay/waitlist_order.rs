//! Checks that waitlists are served in order: the state before an entry determines who must get its offers.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_domain::waitlist::{Event as WaitlistEvent, Waiter};
use livedrop_domain::{
    AccountId, Applied, Command, DropId, Event, MemView, Reply, codec, draws, drops, keys, orders, payments,
};
use proptest::prelude::*;

/// All waiters by drop and variant, in the order of joining.
pub struct Waitlists(BTreeMap<(DropId, u16), Vec<AccountId>>);

impl Waitlists {
    pub fn of(view: &MemView) -> Waitlists {
        let mut waitlists: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (key, row) in view.0.range(vec![keys::WAITLIST_WAITER]..vec![keys::WAITLIST_WAITER + 1]) {
            let drop = DropId::from_bytes(keys::id_at(key, 1).expect("a drop"));
            let item = u16::from_be_bytes(key[17..19].try_into().expect("a variant"));
            let waiter: Waiter = codec::decode(row, "a row").expect("the stored value is valid");
            waitlists.entry((drop, item)).or_default().push(waiter.account_id);
        }
        Waitlists(waitlists)
    }

    /// Checks an entry with one command against the waitlists before it.
    pub fn check(&self, after: &MemView, command: &Command, applied: &Applied) -> Result<(), TestCaseError> {
        let waitlists_after = Waitlists::of(after);
        let mut offered: BTreeMap<(DropId, u16), Vec<AccountId>> = BTreeMap::new();
        for event in &applied.events {
            if let Event::Waitlist(WaitlistEvent::Offered { drop_id, account_id, order_id, .. }) = event {
                let order =
                    orders::get(after, *order_id).expect("in-memory reads do not fail").expect("an offer is an order");
                let item = item_of(after, *drop_id, order.as_first_held().sku);
                offered.entry((*drop_id, item)).or_default().push(*account_id);
            }
        }
        // The tick that ends a draw also puts its entrants into the waitlists.
        let drawn = applied.events.iter().filter_map(|event| match event {
            Event::Draws(draws::Event::Drawn { drop_id, .. }) => Some(*drop_id),
            _ => None,
        });
        let drawn: BTreeSet<DropId> = drawn.collect();
        for (waitlist, offered) in offered.iter().filter(|((drop, _), _)| !drawn.contains(drop)) {
            let before = self.0.get(waitlist).map(Vec::as_slice).unwrap_or_default();
            let positions: Vec<_> =
                offered.iter().map(|account| before.iter().position(|other| other == account)).collect();
            prop_assert!(positions.iter().all(Option::is_some), "{waitlist:?}: not all of {offered:?} waited");
            prop_assert!(positions.is_sorted(), "{waitlist:?}: {offered:?} were offered units out of order");
            let last = positions.last().copied().flatten().expect("there was an offer");
            let skipped = waitlists_after
                .0
                .get(waitlist)
                .into_iter()
                .flatten()
                .filter_map(|account| before[..last].iter().find(|other| *other == account));
            prop_assert_eq!(skipped.count(), 0, "an earlier waiter was skipped");
        }
        self.check_purchase(after, command, applied)
    }

    /// A purchase must not take units that are reserved for a waitlist.
    fn check_purchase(&self, view: &MemView, command: &Command, applied: &Applied) -> Result<(), TestCaseError> {
        use payments::Command::{PlaceAndPay, PlaceAndPayAmount};
        let (Command::Orders(orders::Command::Place(_)) | Command::Payments(PlaceAndPay(_) | PlaceAndPayAmount(_))) =
            command
        else {
            return Ok(());
        };
        let outcome = &applied.outcomes[0];
        let order = match &outcome.result {
            Ok(Reply::Orders(orders::Reply::Placed(order))) if !outcome.replayed => order,
            Ok(Reply::Payments(payments::Reply::Placed(order, _))) if !outcome.replayed => order,
            _ => return Ok(()),
        };
        let waitlist = (order.drop_id, item_of(view, order.drop_id, &order.sku));
        prop_assert!(!self.0.contains_key(&waitlist), "{} was sold although it has waiters", order.sku);
        Ok(())
    }
}

/// The index of a variant in the stock of its drop.
fn item_of(view: &MemView, drop: DropId, sku: &str) -> u16 {
    let stock = drops::stock(view, drop).expect("the drop has stock");
    stock.0.iter().position(|item| item.sku == sku).expect("the variant exists") as u16
}
