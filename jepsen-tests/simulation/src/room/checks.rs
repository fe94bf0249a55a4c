//! Follows the events of the room's drop with counts of its own: each hold must respect the ranks and the shares.

use std::collections::BTreeMap;

use livedrop_domain::claims::Digest;
use livedrop_domain::draws::{self, Entrant, EntrantStatus};
use livedrop_domain::orders::{self, OrderSummary};
use livedrop_domain::{AccountId, Event, FatalError, View, drops};

use super::{CROWD, ROOM, SKUS, is_in_crowd, sources_of};
use crate::draw;
use crate::invariants::{Violation, violation};
use crate::request::DecidedRequest;

const RANK_ORDER: &str = "a waiting room is served in rank order";

#[derive(Debug, Default, Clone, Copy)]
struct Source {
    unpaid_orders: u64,
    unpaid_units: u64,
    paid: u64,
    lapsed: u64,
    /// It has had too many lapses at some time, so its entrants may be behind everybody.
    has_lapsed: bool,
}

struct Model {
    /// The entrants who have had no offer yet, in rank order.
    waiting: Vec<Entrant>,
    available: Vec<u64>,
    /// A tenth of the units.
    share: u64,
    sources: BTreeMap<Digest, Source>,
}

pub fn check(view: &dyn View, decided: &[DecidedRequest]) -> Result<(), Violation> {
    let fault = |error: FatalError| Violation { invariant: "the state can be read", details: error.to_string() };
    if drops::get(view, ROOM).map_err(fault)?.is_none() {
        return Ok(());
    }
    let mut entrants = draws::entrants(view, ROOM, None, CROWD.into()).map_err(fault)?;
    draw::check_acknowledged(&entrants, decided.iter().filter(|one| is_in_crowd(one.idempotency.account)))?;
    let key = draws::room_key(view, ROOM).map_err(fault)?;
    entrants.sort_by_key(|(alias, _)| draws::place(&key, *alias));
    let waiting =
        entrants.into_iter().map(|(_, entrant)| entrant).filter(|it| it.status == EntrantStatus::In).collect();
    let stock = drops::stock(view, ROOM).map_err(fault)?;
    let available: Vec<u64> = stock.0.iter().map(|item| item.available + item.held + item.sold).collect();
    let mut model = Model { waiting, share: available.iter().sum::<u64>() / 10, available, sources: BTreeMap::new() };

    for event in draw::events(view).map_err(fault)? {
        use orders::Event::{Cancelled, Confirmed, Expired, Failed, Reserved};
        let Event::Orders(event) = event else { continue };
        let (Reserved(order) | Confirmed(order) | Cancelled(order) | Expired(order) | Failed(order)) = &event else {
            continue;
        };
        if order.drop_id != ROOM {
            continue;
        }
        let sku = orders::get(view, order.order_id).map_err(fault)?.map(|order| order.sku);
        let Some(item) = SKUS.iter().position(|known| Some(*known) == sku.as_deref()) else {
            return violation("every event has an order", order.order_id);
        };
        match &event {
            Reserved(_) => model.hold(order, item as u16)?,
            _ => model.end_hold(order, item, matches!(event, Confirmed(_))),
        }
    }
    let is_left = |item: u16| model.available[usize::from(item)] > 0;
    match model.waiting.iter().find(|entrant| entrant.items().any(is_left)) {
        Some(entrant) => {
            violation(RANK_ORDER, format_args!("{entrant:?} has no offer, and {:?} are left", model.available))
        }
        None => Ok(()),
    }
}

impl Model {
    fn hold(&mut self, order: &OrderSummary, item: u16) -> Result<(), Violation> {
        let buyer = order.buyer_id;
        let rank = self.waiting.iter().position(|entrant| entrant.account_id == buyer);
        let before = &self.waiting[..rank.unwrap_or(self.waiting.len())];
        let wants_it = |entrant: &&Entrant| entrant.items().any(|wanted| wanted == item);
        if let Some(overtaken) = before.iter().filter(wants_it).find(|entrant| !self.may_be_passed(entrant)) {
            return violation(RANK_ORDER, format_args!("{buyer} holds item {item} before {overtaken:?}"));
        }
        if let Some(entrant) = rank.map(|rank| self.waiting.remove(rank)) {
            let first = entrant.items().find(|wanted| self.available[usize::from(*wanted)] > 0);
            if first != Some(item) {
                let details = format_args!("{entrant:?} holds item {item} of {:?}", self.available);
                return violation("an entrant gets the first choice that is available", details);
            }
        }
        self.available[usize::from(item)] -= u64::from(order.quantity);
        for digest in digests(buyer) {
            let source = self.sources.entry(digest).or_default();
            source.unpaid_orders += 1;
            source.unpaid_units += u64::from(order.quantity);
            if source.unpaid_orders > 2 && source.unpaid_units > self.share {
                let details = format_args!("a source of {buyer} has {source:?}, and the share is {}", self.share);
                return violation("no source holds more than its share", details);
            }
        }
        Ok(())
    }

    fn end_hold(&mut self, order: &OrderSummary, item: usize, is_paid: bool) {
        if !is_paid {
            self.available[item] += u64::from(order.quantity);
        }
        for digest in digests(order.buyer_id) {
            let source = self.sources.entry(digest).or_default();
            source.unpaid_orders -= 1;
            source.unpaid_units -= u64::from(order.quantity);
            *(if is_paid { &mut source.paid } else { &mut source.lapsed }) += 1;
            source.has_lapsed |= source.lapsed >= 3 + 2 * source.paid;
        }
    }

    fn may_be_passed(&self, entrant: &Entrant) -> bool {
        digests(entrant.account_id).filter_map(|digest| self.sources.get(&digest)).any(|source| {
            let is_full = source.unpaid_orders >= 2 && source.unpaid_units + u64::from(entrant.quantity) > self.share;
            is_full || source.has_lapsed
        })
    }
}

fn digests(account: AccountId) -> impl Iterator<Item = Digest> {
    let sources = sources_of(account);
    sources.network.into_iter().chain(sources.domain)
}
