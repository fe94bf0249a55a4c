//! The share of a network or an email domain in the units of a drop.
//!
//! Nodes compute the digests: the log then has no IP address, and no result depends on the version of the list of public
//! suffixes. An order keeps them while it is unpaid, and the counts are deleted when the drop is over.

mod version_5;

use minicbor::{Decode, Encode};

use super::count::new_key;
use super::{BlockedItem, Digest, Kind, RecentlyPaid};
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Drop, ShareRule};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys, rows};
use crate::{DropId, FatalError, Feature, View};

/// A source may hold one of this many units unpaid.
pub const SHARE_DIVISOR: u64 = 10;
/// The share of a [`Sources::site`] is this many times that of a network.
pub(crate) const SITE_SHARES: u64 = 2;
/// After this many unpaid holds, the waiters of a source go behind all others.
const LAPSES_TOLERATED: u32 = 3;
/// Each paid hold lets a source have this many more unpaid ones.
const LAPSES_PER_PAYMENT: u32 = 2;
/// The time for which an order has kept others waiting is counted in this many parts of its hold.
pub(crate) const PARTS_PER_HOLD: u64 = 1_000_000;

/// Where a buyer comes from, as digests for one drop.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct Sources {
    #[n(0)]
    pub network: Option<Digest>,
    /// Absent for a public mail provider.
    #[n(1)]
    pub domain: Option<Digest>,
    /// The IPv6 /48 of the network, which is what a tunnel gives one user.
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
        let key = new_key(view, drop)?;
        Ok(Sources { site: Some(key.digest(Kind::Site, site)), ..self })
    }

    /// The domain is first: it often spans many networks, so its waiters are best kept together.
    pub(crate) fn digests(self) -> impl Iterator<Item = Digest> {
        self.domain.into_iter().chain(self.site).chain(self.network)
    }

    /// The network and its site. Strangers often share an email domain, so the stricter rules leave that out.
    pub(crate) fn networks(self) -> impl Iterator<Item = Digest> {
        self.site.into_iter().chain(self.network)
    }

    /// The sources of a command, if the drop counts them.
    pub(crate) fn counted(tx: &Tx, drop: &Drop, sources: Option<&Sources>) -> Option<Sources> {
        if !tx.has(Feature::SourceShares) || drop.share_rule() == ShareRule::Nobody {
            return None;
        }

        let sources = *sources?;
        let is_empty = sources.digests().next().is_none();
        if is_empty { None } else { Some(sources) }
    }
}

/// What a source has done in a drop.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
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
    /// Its unpaid holds, as they count against an account. Before state version 7, all its orders that ended unpaid.
    #[n(3)]
    pub lapses: u32,
    /// Present for a [`Sources::site`].
    #[n(4)]
    pub is_site: Option<bool>,
    /// For how long it has held units that others waited for, and then not bought them, in millionths of a hold.
    #[n(5)]
    pub delay: Option<u64>,
    /// The paid orders that still count against a network.
    #[n(6)]
    pub recently_paid: Option<RecentlyPaid>,
    /// Present once a network has paid money in the drop.
    #[n(7)]
    pub has_paid_money: Option<bool>,
    /// The items whose waiters a network has kept waiting in vain, until it pays money.
    #[n(8)]
    pub blocked_items: Option<Vec<BlockedItem>>,
}

impl SourceUsage {
    /// How many more units the source may hold, if a network may hold `share`.
    fn units_left(&self, share: u64) -> u32 {
        let share = if self.is_site.is_some() { share * SITE_SHARES } else { share };
        let taken = self.units + self.recently_paid.unwrap_or_default().units;
        u32::try_from(share).unwrap_or(u32::MAX).saturating_sub(taken)
    }

    /// Whether its waiters go behind all others.
    fn has_lapsed_often(&self) -> bool {
        let tolerated = LAPSES_TOLERATED.saturating_add(self.paid.saturating_mul(LAPSES_PER_PAYMENT));
        if self.lapses >= tolerated {
            return true;
        }

        // Accounts that hand a unit on just before it would count never lapse. So a source also goes behind once a
        // further hold could make others wait for longer than the tolerated lapses do.
        self.delay.unwrap_or_default() > u64::from(tolerated - 1) * PARTS_PER_HOLD
    }

    fn count(&mut self, change: HoldChange) {
        match change {
            HoldChange::Placed(units) => {
                self.orders += 1;
                self.units += units;
            }
            HoldChange::Added(units) => self.units += units,
            HoldChange::Removed(units) => self.remove_units(units),
            HoldChange::Paid(units) => {
                self.remove_order(units);
                self.paid = self.paid.saturating_add(1);
            }
            HoldChange::PutBack(units) => self.remove_order(units),
            HoldChange::Delayed { parts } => self.delay = Some(self.delay.unwrap_or_default().saturating_add(parts)),
            HoldChange::Lapsed(units) => {
                self.remove_order(units);
                self.lapses = self.lapses.saturating_add(1);
            }
        }
    }

    fn remove_order(&mut self, units: u32) {
        self.orders = self.orders.checked_sub(1).expect("no count is ever negative");
        self.remove_units(units);
    }

    fn remove_units(&mut self, units: u32) {
        self.units = self.units.checked_sub(units).expect("no count is ever negative");
    }
}

/// What happens to an unpaid order, with the units concerned.
#[derive(Debug, Clone, Copy)]
pub(crate) enum HoldChange {
    Placed(u32),
    Added(u32),
    Removed(u32),
    Paid(u32),
    Lapsed(u32),
    /// It ends unpaid, and does not count as a lapse.
    PutBack(u32),
    /// It has kept others waiting in vain, for this many of [`PARTS_PER_HOLD`].
    Delayed {
        parts: u64,
    },
}

fn key(drop: DropId, source: Digest) -> [u8; 33] {
    keys::of_ids(keys::SOURCE, drop.bytes(), source.0)
}

/// `None` before the source's first order, and once the drop is over.
pub(super) fn stored(view: &dyn View, drop: DropId, source: Digest) -> Result<Option<SourceUsage>, FatalError> {
    rows::read_row(view, &key(drop, source), "the usage of a source")
}

pub(super) fn store(tx: &mut Tx, drop: DropId, source: Digest, usage: &SourceUsage) {
    tx.put(key(drop, source), usage);
}

/// Has the parked waiters of a source looked at again, since it may hold more now.
pub(super) fn queue_waiters(tx: &mut Tx, drop: DropId, source: Digest) {
    tx.freed_sources.push((drop, source.0));
    drops::queue_waitlists(tx, drop);
}

/// How many more units a source may hold in a new order, or, if `is_placed`, in one that it has.
pub(crate) fn remaining_share(tx: &mut Tx, drop: &Drop, source: Digest, is_placed: bool) -> Result<u32, FatalError> {
    if !tx.has(Feature::UnitShares) {
        return version_5::remaining_share(tx, drop, source, is_placed);
    }

    if drop.share_rule() == ShareRule::Nobody {
        return Ok(u32::MAX);
    }

    // Where a customer may have any number of units, so may the only order of a source.
    let usage = stored(tx, drop.id, source)?.unwrap_or_default();
    let counted_orders = usage.orders + usage.recently_paid.unwrap_or_default().orders;
    let orders = if is_placed { counted_orders } else { counted_orders + 1 };
    let unlimited_orders = if drop.per_customer_limit == 0 { 1 } else { 0 };
    if orders <= unlimited_orders {
        return Ok(u32::MAX);
    }

    // One customer at the limit leaves something for the rest of the household.
    let smallest_share = u64::from(drop.per_customer_limit.max(1)) + 1;
    let share = drops::total_units(tx, drop.id)? / SHARE_DIVISOR;
    Ok(usage.units_left(share.max(smallest_share)))
}

/// The first of the sources whose share has no room for a new order of these units.
pub(crate) fn exceeded_share(
    tx: &mut Tx,
    drop: &Drop,
    sources: Option<Sources>,
    units: u32,
) -> Result<Option<Digest>, FatalError> {
    let Some(sources) = sources else { return Ok(None) };

    for source in sources.digests() {
        if remaining_share(tx, drop, source, false)? < units {
            return Ok(Some(source));
        }
    }
    Ok(None)
}

/// Whether one of the sources has let so many holds lapse that its waiters go behind all others.
pub(crate) fn has_lapsed_often(view: &dyn View, drop: &Drop, sources: Sources) -> Result<bool, FatalError> {
    if drop.share_rule() == ShareRule::Nobody {
        return Ok(false);
    }

    for source in sources.digests() {
        let usage = stored(view, drop.id, source)?.unwrap_or_default();
        if usage.has_lapsed_often() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Counts a change of an order against its sources, and queues their waiters if units are freed.
pub(crate) fn count_hold(tx: &mut Tx, drop: DropId, sources: Sources, change: HoldChange) -> Result<(), FatalError> {
    for source in sources.digests() {
        let mut usage = match stored(tx, drop, source)? {
            Some(usage) => usage,
            None if matches!(change, HoldChange::Placed(_)) => {
                let is_site = if sources.site == Some(source) { Some(true) } else { None };
                SourceUsage { is_site, ..SourceUsage::default() }
            }
            // The drop is over, and its counts are deleted.
            None => continue,
        };

        let had_lapsed_often = usage.has_lapsed_often();
        let units_before = usage.units;
        usage.count(change);
        store(tx, drop, source, &usage);

        if tx.has(Feature::SourceLapses) && usage.has_lapsed_often() && !had_lapsed_often {
            drops::review_all_places(tx, drop)?;
        }

        // A purchase that shares writes frees only what it has just taken, by confirming a free order.
        if usage.units < units_before && !tx.shares_writes() {
            queue_waiters(tx, drop, source);
        }
    }
    Ok(())
}

/// The tables with digests that are deleted when their drop is over.
const TABLES: [u8; 3] = [keys::SOURCE, keys::ENTRANT_SOURCES, keys::SEEN_CARD];

/// Whether a drop has rows in those tables.
pub(crate) fn has_sources(view: &dyn View, drop: DropId) -> Result<bool, FatalError> {
    for table in TABLES {
        let prefix = keys::of_id(table, drop.bytes());
        let rows = view.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Forward, 1)?;
        if !rows.is_empty() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Deletes at most `limit` of those rows, and returns how many.
pub(crate) fn delete_sources(tx: &mut Tx, drop: DropId, limit: usize) -> Result<usize, FatalError> {
    let mut deleted = 0;
    for table in TABLES {
        if deleted < limit {
            deleted += tx.delete_rows(&keys::of_id(table, drop.bytes()), limit - deleted)?;
        }
    }
    Ok(deleted)
}

/// Every source with its drop, for checks.
pub fn all_sources(view: &dyn View) -> Result<Vec<(DropId, Digest, SourceUsage)>, FatalError> {
    let rows = view.scan(&[keys::SOURCE], &[keys::SOURCE + 1], ScanOrder::Forward, usize::MAX)?;
    let short_key = || FatalError::new("reading sources", "a short key");

    let mut all = Vec::new();
    for (key, bytes) in rows {
        let usage = codec::decode(&bytes, "the usage of a source")?;
        let drop = keys::id_at(&key, 1).ok_or_else(short_key)?;
        let source = keys::id_at(&key, 17).ok_or_else(short_key)?;
        all.push((DropId::from_bytes(drop), Digest(source), usage));
    }
    Ok(all)
}
