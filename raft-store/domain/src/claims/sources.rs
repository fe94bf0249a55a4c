//! The share of a network or an email domain in the unpaid units of a drop. Since state version 5.
//!
//! Nodes compute the digests: the log then has no IP address, and no result depends on the version of the list of public
//! suffixes. An order keeps them while it is unpaid, and the counts are deleted when the drop is over.

use minicbor::{Decode, Encode};

use super::count::new_key;
use super::{Digest, Kind};
use crate::drops::{self, Drop, ShareRule};
use crate::transaction::{self, Tx};
use crate::view::ScanOrder;
use crate::{DropId, FatalError, Feature, View, codec, keys};

/// A source may hold one of this many units unpaid.
pub const SHARE_DIVISOR: u64 = 10;
/// Before state version 6, it may always have this many unpaid orders.
const ORDERS_ALWAYS: u32 = 2;
/// The share of a [`Sources::site`] is this many times that of a network.
const SITE_SHARES: u64 = 2;
/// After this many unpaid holds, and [`LAPSES_PER_PAYMENT`] more for each paid one, its waiters go behind all others.
const LAPSES_TOLERATED: u32 = 3;
const LAPSES_PER_PAYMENT: u32 = 2;

/// Where a buyer comes from, as digests for one drop.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct Sources {
    #[n(0)]
    pub network: Option<Digest>,
    /// Absent for a public mail provider.
    #[n(1)]
    pub domain: Option<Digest>,
    /// The IPv6 /48 of the network, which is what a tunnel gives one user. Since state version 6.
    #[n(2)]
    pub site: Option<Digest>,
}

impl Sources {
    pub fn of(view: &dyn View, drop: DropId, network: Option<&[u8]>, domain: Option<&str>) -> Result<Self, FatalError> {
        let key = new_key(view, drop)?;
        Ok(Sources {
            network: network.map(|network| key.digest(Kind::Network, network)),
            domain: domain.map(|domain| key.digest(Kind::Domain, domain.as_bytes())),
            site: None,
        })
    }

    pub fn with_site(self, view: &dyn View, drop: DropId, site: &[u8]) -> Result<Self, FatalError> {
        Ok(Sources { site: Some(new_key(view, drop)?.digest(Kind::Site, site)), ..self })
    }

    /// The domain is first: it often spans many networks, so its waiters are best kept together.
    pub(crate) fn digests(self) -> impl Iterator<Item = Digest> {
        self.domain.into_iter().chain(self.site).chain(self.network)
    }

    /// The sources of a command, if the drop counts them.
    pub(crate) fn counted(tx: &Tx, drop: &Drop, sources: Option<&Sources>) -> Option<Sources> {
        let is_counted = tx.has(Feature::WaitingRooms) && drop.share_rule() != ShareRule::Nobody;
        sources.copied().filter(|sources| is_counted && sources.digests().next().is_some())
    }
}

/// What a source has done in a drop.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct SourceUsage {
    /// Its unpaid orders.
    #[n(0)]
    pub orders: u32,
    /// Their units.
    #[n(1)]
    pub units: u32,
    /// Its holds that were paid.
    #[n(2)]
    pub paid: u32,
    /// Its holds that ended unpaid.
    #[n(3)]
    pub lapses: u32,
    /// Present for a [`Sources::site`].
    #[n(4)]
    pub is_site: Option<bool>,
}

/// What happens to an unpaid order, with the units concerned.
#[derive(Debug, Clone, Copy)]
pub(crate) enum HoldChange {
    Placed(u32),
    Added(u32),
    Removed(u32),
    Paid(u32),
    Lapsed(u32),
}

fn key(drop: DropId, source: Digest) -> [u8; 33] {
    keys::of_ids(keys::SOURCE, drop.bytes(), source.0)
}

fn stored(view: &dyn View, drop: DropId, source: Digest) -> Result<Option<SourceUsage>, FatalError> {
    transaction::read_row(view, &key(drop, source), "the usage of a source")
}

/// How many more units a source may hold in a new order, or, if `is_placed`, in one that it has.
pub(crate) fn remaining_share(tx: &mut Tx, drop: &Drop, source: Digest, is_placed: bool) -> Result<u32, FatalError> {
    let usage = stored(tx, drop.id, source)?.unwrap_or_default();
    let orders = usage.orders + u32::from(!is_placed);
    // Where a customer may have any number of units, so may the only order of a source.
    let unlimited_orders = if tx.has(Feature::Picks) { u32::from(drop.per_customer_limit == 0) } else { ORDERS_ALWAYS };
    if orders <= unlimited_orders || drop.share_rule() == ShareRule::Nobody {
        return Ok(u32::MAX);
    }
    let mut share = drops::total_units(tx, drop.id)? / SHARE_DIVISOR;
    if tx.has(Feature::Picks) {
        // One customer at the limit leaves something for the rest of the household.
        share = share.max(u64::from(drop.per_customer_limit.max(1)) + 1);
    }
    if usage.is_site.is_some() {
        share *= SITE_SHARES;
    }
    Ok(u32::try_from(share).unwrap_or(u32::MAX).saturating_sub(usage.units))
}

/// The first of the sources whose share has no room for a new order of these units.
pub(crate) fn exceeded_share(
    tx: &mut Tx,
    drop: &Drop,
    sources: Option<Sources>,
    units: u32,
) -> Result<Option<Digest>, FatalError> {
    for source in sources.unwrap_or_default().digests() {
        if remaining_share(tx, drop, source, false)? < units {
            return Ok(Some(source));
        }
    }
    Ok(None)
}

/// Whether one of the sources has let so many holds lapse that its waiters go behind all others.
pub(crate) fn has_lapsed_often(view: &dyn View, drop: &Drop, sources: Sources) -> Result<bool, FatalError> {
    for source in sources.digests().filter(|_| drop.share_rule() != ShareRule::Nobody) {
        let usage = stored(view, drop.id, source)?.unwrap_or_default();
        if usage.lapses >= LAPSES_TOLERATED.saturating_add(usage.paid.saturating_mul(LAPSES_PER_PAYMENT)) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Counts a change of an order against its sources, and queues their waiters if units are freed.
pub(crate) fn count_hold(tx: &mut Tx, drop: DropId, sources: Sources, change: HoldChange) -> Result<(), FatalError> {
    let less = |count: u32, by: u32| count.checked_sub(by).expect("no count is ever negative");
    for source in sources.digests() {
        let before = match (stored(tx, drop, source)?, change) {
            (Some(before), _) => before,
            (None, HoldChange::Placed(_)) => {
                SourceUsage { is_site: (sources.site == Some(source)).then_some(true), ..SourceUsage::default() }
            }
            // The drop is over, and its counts are deleted.
            (None, _) => continue,
        };
        let ended = |units| SourceUsage { orders: less(before.orders, 1), units: less(before.units, units), ..before };
        let usage = match change {
            HoldChange::Placed(units) => {
                SourceUsage { orders: before.orders + 1, units: before.units + units, ..before }
            }
            HoldChange::Added(units) => SourceUsage { units: before.units + units, ..before },
            HoldChange::Removed(units) => SourceUsage { units: less(before.units, units), ..before },
            HoldChange::Paid(units) => SourceUsage { paid: before.paid.saturating_add(1), ..ended(units) },
            HoldChange::Lapsed(units) => SourceUsage { lapses: before.lapses.saturating_add(1), ..ended(units) },
        };
        tx.put(key(drop, source), &usage);
        // A purchase that shares writes frees only what it has just taken, by confirming a free order.
        if usage.units < before.units && !tx.shares_writes() {
            tx.freed_sources.push((drop, source.0));
            drops::queue_waitlists(tx, drop);
        }
    }
    Ok(())
}

/// Whether a drop has rows with the digests of sources.
pub(crate) fn has_sources(view: &dyn View, drop: DropId) -> Result<bool, FatalError> {
    for table in [keys::SOURCE, keys::ENTRANT_SOURCES] {
        let prefix = keys::of_id(table, drop.bytes());
        if !view.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Forward, 1)?.is_empty() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Deletes at most `limit` of those rows, and returns how many.
pub(crate) fn delete_sources(tx: &mut Tx, drop: DropId, limit: usize) -> Result<usize, FatalError> {
    let mut done = 0;
    for table in [keys::SOURCE, keys::ENTRANT_SOURCES] {
        if done < limit {
            done += tx.delete_rows(&keys::of_id(table, drop.bytes()), limit - done)?;
        }
    }
    Ok(done)
}

/// Every source with its drop, for checks.
pub fn all_sources(view: &dyn View) -> Result<Vec<(DropId, Digest, SourceUsage)>, FatalError> {
    let rows = view.scan(&[keys::SOURCE], &[keys::SOURCE + 1], ScanOrder::Forward, usize::MAX)?;
    let id_at = |row, at| keys::id_at(row, at).ok_or_else(|| FatalError::new("reading sources", "a short key"));
    rows.iter()
        .map(|(row, bytes)| {
            let usage = codec::decode(bytes, "the usage of a source")?;
            Ok((DropId::from_bytes(id_at(row, 1)?), Digest(id_at(row, 17)?), usage))
        })
        .collect()
}
