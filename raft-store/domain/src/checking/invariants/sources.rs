//! The counts of sources and buyers are the sums of the unpaid orders, and no parked waiter is forgotten.

use std::collections::{BTreeMap, BTreeSet};

use super::Violation;
use crate::selling::claims::RecentlyPaid;
use crate::selling::drops::Stage;
use crate::selling::orders::{Status, UNPAID_DROPS_MAX};
use crate::selling::{claims, drops, orders, waitlist};
use crate::{Timestamp, View};

pub(super) fn check(view: &dyn View) -> Result<(), Violation> {
    let drops: BTreeMap<_, _> = drops::all(view)?.into_iter().map(|(drop, _)| (drop.id, drop)).collect();
    // The sources of the others are being deleted.
    let is_open = |id| drops.get(&id).is_some_and(|drop| drop.stage() != Stage::Ended);
    let (mut held, mut unpaid) = (BTreeMap::<_, (u32, u32)>::new(), BTreeMap::<_, u32>::new());
    for order in orders::all(view)? {
        let (Some(counted), drop) = (&order.unpaid, order.drop_id) else { continue };
        if !matches!(order.status, Status::Reserved | Status::Paying) {
            return Err(Violation::Claim { drop, what: "an order counts as unpaid after its hold" });
        }
        for source in counted.sources.unwrap_or_default().digests().filter(|_| is_open(drop)) {
            let (orders, units) = held.entry((drop, source)).or_default();
            (*orders, *units) = (*orders + 1, *units + order.units());
        }
        if counted.is_of_limited_drop {
            *unpaid.entry((order.buyer_id, drop)).or_default() += 1;
        }
    }
    let mut paid = BTreeMap::<_, RecentlyPaid>::new();
    for (_, share) in claims::paid_shares(view, Timestamp::NEVER, usize::MAX)? {
        for source in share.sources.networks() {
            let sum = paid.entry((share.drop_id, source)).or_default();
            sum.orders += 1;
            sum.units += share.units;
        }
    }
    let mut listed = BTreeSet::new();
    for (drop, item, _, waiter) in waitlist::all_waiters(view)? {
        listed.extend(waiter.sources.unwrap_or_default().digests().map(|source| (drop, item, source)));
    }
    for (drop, item, _, parked) in waitlist::all_parked(view)? {
        let Some(source) = parked.source else { continue };
        let has_units = held.contains_key(&(drop, source)) || paid.contains_key(&(drop, source));
        if is_open(drop) && !has_units && !listed.contains(&(drop, item, source)) {
            return Err(Violation::Waitlist { drop, item, what: "has a parked waiter whom nothing brings back" });
        }
    }
    for (drop, source, usage) in claims::all_sources(view)? {
        if is_open(drop) && held.remove(&(drop, source)).unwrap_or_default() != (usage.orders, usage.units) {
            return Err(Violation::Claim { drop, what: "a source is not the sum of its orders" });
        }
        if is_open(drop) && paid.get(&(drop, source)) != usage.recently_paid.as_ref() {
            return Err(Violation::Claim { drop, what: "a network is not the sum of its paid shares" });
        }
    }
    let mut per_creator = BTreeMap::<_, u32>::new();
    for (buyer, drop, orders) in orders::all_unpaid(view)? {
        let count = per_creator.entry((buyer, drops.get(&drop).map(|drop| drop.creator_id))).or_default();
        *count += 1;
        if unpaid.remove(&(buyer, drop)) != Some(orders) || *count > UNPAID_DROPS_MAX {
            return Err(Violation::Claim { drop, what: "the unpaid orders of a buyer are counted wrongly" });
        }
    }
    match held.into_keys().map(|(drop, _)| drop).chain(unpaid.into_keys().map(|(_, drop)| drop)).next() {
        Some(drop) => Err(Violation::Claim { drop, what: "an unpaid order is not counted" }),
        None => Ok(()),
    }
}
