//! Checks that waitlists are served in order: nobody gets units before an earlier waiter who wants them, unless a source of
//! that waiter holds its share. The shares are counted here, from the orders.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_domain::claims::{self, Digest, Sources};
use livedrop_domain::drops::{Drop, Phase, ShareRule};
use livedrop_domain::orders::Order;
use livedrop_domain::waitlist::{self, FIRST_BEHIND, Parked, Sequence, Waiter, WaitlistEntry};
use livedrop_domain::{
    AccountId, Applied, Command, DropId, Event, MemView, OrderId, Reply, codec, draws, drops, keys, orders, payments,
};
use proptest::prelude::*;

type CheckResult = Result<(), TestCaseError>;

/// The waiters and the unpaid orders of a state.
pub struct Waitlists {
    /// Each waiter, parked or not, with its sequence number and the variants that it wants.
    waiters: BTreeMap<(DropId, AccountId), (Sequence, Vec<u16>, Waiter)>,
    unpaid: Unpaid,
}

/// The drop, the sources and the units of each unpaid order that has sources.
#[derive(Clone)]
struct Unpaid(BTreeMap<OrderId, (DropId, Sources, u32)>);

impl Waitlists {
    pub fn of(view: &MemView) -> Waitlists {
        let mut waiters = BTreeMap::new();
        for (key, row) in rows(view, keys::WAITLIST_WAITER).chain(rows(view, keys::PARKED_WAITER)) {
            let drop = DropId::from_bytes(keys::id_at(key, 1).expect("a drop"));
            let item = u16::from_be_bytes(key[17..19].try_into().expect("a variant"));
            let waiter = if key[0] == keys::PARKED_WAITER { decode::<Parked>(row).waiter } else { decode(row) };
            let sequence = keys::u64_at(key, 19).expect("a sequence number");
            waiters.insert((drop, waiter.account_id), (sequence, waiter.items(item), waiter));
        }
        let unpaid = rows(view, keys::ORDER).filter_map(|(_, row)| Unpaid::entry(&decode(row)));
        Waitlists { waiters, unpaid: Unpaid(unpaid.collect()) }
    }

    /// Checks an entry with one command against the waitlists before it.
    pub fn check(&self, view: &MemView, command: &Command, applied: &Applied) -> CheckResult {
        let after = Waitlists::of(view);
        self.check_offers(&after, view, applied)?;
        self.check_sequences(&after, view)?;
        after.check_free_units(view, applied)?;
        let outcome = &applied.outcomes[0];
        match (command, outcome.result.as_ref().ok().filter(|_| !outcome.replayed)) {
            (
                _,
                Some(Reply::Orders(orders::Reply::Placed(order)) | Reply::Payments(payments::Reply::Placed(order, _))),
            ) => self.check_purchase(view, order),
            (Command::Draws(draws::Command::Enter(enter)), Some(_)) => self.check_rank(&after, view, enter),
            _ => Ok(()),
        }
    }

    fn check_offers(&self, after: &Waitlists, view: &MemView, applied: &Applied) -> CheckResult {
        // Whoever was offered units or still waits was waiting at each earlier offer, at this sequence number or before it.
        let mut waiting = self.waiters.clone();
        waiting.retain(|(drop, account), (sequence, _, waiter)| {
            let entry = view.0.get(&keys::of_ids(keys::WAITLIST_ENTRY, drop.bytes(), account.bytes())[..]);
            let entry = entry.map(|row| decode::<WaitlistEntry>(row));
            *sequence = entry.map_or(*sequence, |entry| entry.sequence);
            entry.is_some_and(|entry| entry.offered.is_none_or(|order| order == waiter.order_id))
        });
        // The tick that ends a draw also puts its entrants into the waitlists.
        let drawn = applied.events.iter().filter_map(|event| match event {
            Event::Draws(draws::Event::Drawn { drop_id, .. }) => Some(*drop_id),
            _ => None,
        });
        let drawn: BTreeSet<DropId> = drawn.collect();
        let mut unpaid = self.unpaid.clone();
        for (index, event) in applied.events.iter().enumerate() {
            let Event::Orders(event) = event else { continue };
            if let orders::Event::Reserved(summary) = event
                && applied.events.iter().any(|event| is_offer_of(event, summary.order_id))
                && !drawn.contains(&summary.drop_id)
            {
                let (drop, order) = (drop_of(view, summary.drop_id), order_of(view, summary.order_id));
                let item = item_of(view, drop.id, &order.sku);
                let offered = waiting.remove(&(drop.id, order.buyer_id));
                let (sequence, items, _) = offered.ok_or_else(|| TestCaseError::fail("an offer without waiting"))?;
                prop_assert!(items.contains(&item), "{} is offered what they did not choose", order.buyer_id);
                for (earlier, wanted, waiter) in of_drop(&waiting, drop.id) {
                    let is_skipped = *earlier < sequence && wanted.contains(&item);
                    prop_assert!(!is_skipped || unpaid.blocks(view, &drop, waiter), "{waiter:?} was skipped");
                }
                if !applied.events[index..].iter().any(frees_units) {
                    let mut preferred = items.iter().take_while(|choice| **choice != item);
                    prop_assert!(!preferred.any(|it| is_free(view, &drop, *it)), "{order:?} is not the first choice");
                }
            }
            unpaid.follow(after, view, event)?;
        }
        Ok(())
    }

    /// A waiter keeps its sequence number, unless a source has let three holds lapse.
    fn check_sequences(&self, after: &Waitlists, view: &MemView) -> CheckResult {
        for (key @ (drop, _), (sequence, _, waiter)) in &after.waiters {
            if self.waiters.get(key).is_none_or(|(before, ..)| before == sequence) || drop_of(view, *drop).awaits_room()
            {
                continue;
            }
            let usages = claims::all_sources(view).expect("in-memory reads do not fail");
            let has_lapsed = usages.iter().any(|(of, source, usage)| {
                of == drop && digests(waiter.sources).any(|own| own == *source) && usage.lapses >= 3
            });
            prop_assert!(*sequence >= FIRST_BEHIND && has_lapsed, "{waiter:?} has lost its place");
        }
        Ok(())
    }

    /// Units stay free only if the sources of all who want them hold their share.
    fn check_free_units(&self, view: &MemView, applied: &Applied) -> CheckResult {
        for ((drop, _), (_, items, waiter)) in &self.waiters {
            let drop = drop_of(view, *drop);
            let is_selling = drop.phase == Phase::Live && drop.ends_at > applied.at && !drop.awaits_draw();
            if is_selling
                && !waitlist::is_offering(view, &drop).expect("in-memory reads do not fail")
                && items.iter().any(|item| is_free(view, &drop, *item))
            {
                prop_assert!(self.unpaid.blocks(view, &drop, waiter), "{waiter:?} is not offered free units");
            }
        }
        Ok(())
    }

    /// A purchase must not take units that are reserved for a waitlist.
    fn check_purchase(&self, view: &MemView, order: &Order) -> CheckResult {
        let (drop, item) = (drop_of(view, order.drop_id), item_of(view, order.drop_id, &order.sku));
        prop_assert!(!drop.awaits_room(), "{} was sold before the opening", order.sku);
        for (_, _, waiter) in of_drop(&self.waiters, drop.id).filter(|(_, items, _)| items.contains(&item)) {
            prop_assert!(self.unpaid.blocks(view, &drop, waiter), "{} was sold although {waiter:?} waits", order.sku);
        }
        Ok(())
    }

    /// An entrant of a waiting room waits at the rank of their alias, which nothing shows yet.
    fn check_rank(&self, after: &Waitlists, view: &MemView, enter: &draws::Enter) -> CheckResult {
        let name = (enter.drop_id, enter.account_id);
        let waiter = after.waiters.get(&name);
        if !drop_of(view, enter.drop_id).has_room() || waiter.is_some() && waiter == self.waiters.get(&name) {
            return Ok(());
        }
        let key = draws::room_key(view, enter.drop_id).expect("in-memory reads do not fail");
        prop_assert_eq!(waiter.map(|(sequence, ..)| *sequence), Some(draws::place(&key, enter.alias)));
        prop_assert_eq!(waitlist::status(view, name.0, name.1).expect("in-memory reads do not fail"), None);
        Ok(())
    }
}

impl Unpaid {
    fn entry(order: &Order) -> Option<(OrderId, (DropId, Sources, u32))> {
        Some((order.id, (order.drop_id, order.unpaid.as_ref()?.sources?, order.units())))
    }

    /// Counts an event, and checks that it takes no source beyond its share.
    fn follow(&mut self, after: &Waitlists, view: &MemView, event: &orders::Event) -> CheckResult {
        use orders::Event::*;
        match event {
            Reserved(order) | Changed(order) => {
                let Some(now @ (drop, sources, units)) = after.unpaid.0.get(&order.order_id).copied() else {
                    return Ok(());
                };
                let has_grown = self.0.insert(order.order_id, now).is_none_or(|(.., before)| before < units);
                for source in digests(Some(sources)).filter(|_| has_grown) {
                    let (orders, units) = self.of(drop, source);
                    let share = share_of(view, &drop_of(view, drop));
                    prop_assert!(orders <= 2 || units <= share, "a source holds {units} units of {drop}");
                }
            }
            Confirmed(order) | Cancelled(order) | Expired(order) | Failed(order) => {
                self.0.remove(&order.order_id);
            }
            _ => {}
        }
        Ok(())
    }

    /// The orders and units of a source.
    fn of(&self, drop: DropId, source: Digest) -> (usize, u64) {
        let own = self.0.values().filter(|(of, all, _)| *of == drop && digests(Some(*all)).any(|one| one == source));
        own.fold((0, 0), |(orders, sum), (.., units)| (orders + 1, sum + u64::from(*units)))
    }

    /// Whether the order that a waiter wants would take one of its sources beyond its share.
    fn blocks(&self, view: &MemView, drop: &Drop, waiter: &Waiter) -> bool {
        let mut held = digests(waiter.sources).map(|source| self.of(drop.id, source));
        held.any(|(orders, units)| orders >= 2 && units + u64::from(waiter.quantity) > share_of(view, drop))
    }
}

fn share_of(view: &MemView, drop: &Drop) -> u64 {
    let stock = drops::stock(view, drop.id).expect("the drop has stock");
    if drop.share_rule() == ShareRule::Nobody { u64::MAX } else { stock.0.iter().map(|it| it.stock).sum::<u64>() / 10 }
}

fn digests(sources: Option<Sources>) -> impl Iterator<Item = Digest> {
    sources.into_iter().flat_map(|sources| [sources.network, sources.domain]).flatten()
}

fn is_offer_of(event: &Event, order: OrderId) -> bool {
    matches!(event, Event::Waitlist(waitlist::Event::Offered { order_id, .. }) if *order_id == order)
}

fn frees_units(event: &Event) -> bool {
    use orders::Event::*;
    matches!(event, Event::Orders(Cancelled(_) | Expired(_) | Failed(_)))
}

fn is_free(view: &MemView, drop: &Drop, item: u16) -> bool {
    let counts = &drops::stock(view, drop.id).expect("the drop has stock").0[usize::from(item)];
    counts.available > 0 && drop.terms_of(&counts.sku).is_none_or(|terms| terms.taken_down.is_none())
}

fn of_drop<T>(waiters: &BTreeMap<(DropId, AccountId), T>, drop: DropId) -> impl Iterator<Item = &T> {
    waiters.iter().filter(move |((of, _), _)| *of == drop).map(|(_, waiter)| waiter)
}

fn drop_of(view: &MemView, id: DropId) -> Drop {
    drops::get(view, id).expect("in-memory reads do not fail").expect("the drop exists")
}

fn order_of(view: &MemView, id: OrderId) -> Order {
    orders::get(view, id).expect("in-memory reads do not fail").expect("an offer is an order")
}

/// The index of a variant in the stock of its drop.
fn item_of(view: &MemView, drop: DropId, sku: &str) -> u16 {
    let stock = drops::stock(view, drop).expect("the drop has stock");
    stock.0.iter().position(|item| item.sku == sku).expect("the variant exists") as u16
}

fn rows(view: &MemView, prefix: u8) -> impl Iterator<Item = (&Vec<u8>, &Vec<u8>)> {
    view.0.range(vec![prefix]..vec![prefix + 1])
}

fn decode<T: for<'b> minicbor::Decode<'b, ()>>(row: &[u8]) -> T {
    codec::decode(row, "a row").expect("the stored value is valid")
}
