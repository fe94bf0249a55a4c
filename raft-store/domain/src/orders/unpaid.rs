//! What an order counts against until it is paid: its sources, and its buyer's drops of one creator. Since state version 5.
//!
//! A drop's limit bounds what a buyer holds in it. A creator who opens twenty drops at once needs a bound on the drops, too.

use minicbor::{Decode, Encode};

use super::Order;
use crate::claims::{self, HoldChange, Sources};
use crate::drops::{self, Drop};
use crate::transaction::{self, Tx};
use crate::view::ScanOrder;
use crate::{AccountId, DropId, FatalError, Feature, View, codec, keys};

/// In how many of a creator's drops with a limit a buyer may have unpaid orders.
pub const UNPAID_DROPS_MAX: u32 = 5;

/// Kept by an order while it is reserved or being paid.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Unpaid {
    #[n(0)]
    pub sources: Option<Sources>,
    /// Whether it counts for [`UNPAID_DROPS_MAX`].
    #[n(1)]
    pub is_of_limited_drop: bool,
    /// A sold-out item that was removed in the second half of the hold. Since state version 6, like the next ones.
    #[n(2)]
    pub removed_late: Option<u16>,
    /// Present if somebody else than the buyer has cancelled the order.
    #[n(3)]
    pub is_excused: Option<bool>,
    /// Present if a waitlist has offered any of its units, in a drop with pickup.
    #[n(4)]
    pub is_offer: Option<bool>,
}

/// The numbers of a buyer's unpaid orders in the drops of a creator.
type UnpaidDrops = Vec<(DropId, u32)>;

fn key(buyer: AccountId, creator: AccountId) -> [u8; 33] {
    keys::of_ids(keys::UNPAID_DROPS, buyer.bytes(), creator.bytes())
}

fn unpaid_drops(view: &dyn View, key: &[u8]) -> Result<UnpaidDrops, FatalError> {
    Ok(transaction::read_row(view, key, "the drops with unpaid orders")?.unwrap_or_default())
}

/// What a new order may count against. Nothing is changed yet.
pub(super) struct Allowance {
    drop: DropId,
    sources: Option<Sources>,
    /// The buyer's row with the new order, if that counts there.
    row: Option<([u8; 33], UnpaidDrops)>,
    /// Whether the order is in one drop too many. If it is made anyway, it does not count in the buyer's row.
    pub has_too_many_drops: bool,
}

impl Allowance {
    pub(super) fn read(tx: &Tx, drop: &Drop, buyer: AccountId, sources: Option<&Sources>) -> Result<Self, FatalError> {
        let sources = Sources::counted(tx, drop, sources);
        let mut allowance = Allowance { drop: drop.id, sources, row: None, has_too_many_drops: false };
        if tx.has(Feature::WaitingRooms) && drop.per_customer_limit != 0 {
            let key = key(buyer, drop.creator_id);
            let mut drops = unpaid_drops(tx, &key)?;
            match drops.iter().position(|(id, _)| *id == drop.id) {
                Some(index) => drops[index].1 += 1,
                None if drops.len() < UNPAID_DROPS_MAX as usize => drops.push((drop.id, 1)),
                None => return Ok(Allowance { has_too_many_drops: true, ..allowance }),
            }
            allowance.row = Some((key, drops));
        }
        Ok(allowance)
    }

    /// Counts the order, and returns what it keeps.
    pub(super) fn take(self, tx: &mut Tx, units: u32) -> Result<Option<Box<Unpaid>>, FatalError> {
        let Allowance { drop, sources, row, .. } = self;
        if let Some((key, drops)) = &row {
            tx.put(key, drops);
        }
        if let Some(sources) = sources {
            claims::count_hold(tx, drop, sources, HoldChange::Placed(units))?;
        }
        let is_counted = row.is_some() || sources.is_some();
        Ok(is_counted.then(|| Box::new(Unpaid { sources, is_of_limited_drop: row.is_some(), ..Unpaid::default() })))
    }
}

impl Order {
    pub(crate) fn sources(&self) -> Option<Sources> {
        self.unpaid.as_ref()?.sources
    }

    /// Whether it is still held and has offered units. Only orders of a drop with pickup know that.
    pub(crate) fn is_unpaid_offer(&self) -> bool {
        self.unpaid.as_ref().is_some_and(|unpaid| unpaid.is_offer.is_some())
    }
}

/// Counts a change of the order's lines against its sources.
pub(super) fn change(tx: &mut Tx, order: &Order, change: HoldChange) -> Result<(), FatalError> {
    order.sources().map_or(Ok(()), |sources| claims::count_hold(tx, order.drop_id, sources, change))
}

/// Stops counting an order whose hold ends, as `HoldChange::Paid` or `HoldChange::Lapsed`.
pub(super) fn end(tx: &mut Tx, order: &mut Order, how: fn(u32) -> HoldChange) -> Result<(), FatalError> {
    change(tx, order, how(order.units()))?;
    if order.unpaid.take().is_some_and(|unpaid| unpaid.is_of_limited_drop) {
        let missing = || FatalError::new("ending a hold", format!("{} is not counted", order.id));
        let key = key(order.buyer_id, drops::get_cached(tx, order.drop_id)?.ok_or_else(missing)?.creator_id);
        let mut drops = unpaid_drops(tx, &key)?;
        drops.iter_mut().find(|(id, _)| *id == order.drop_id).ok_or_else(missing)?.1 -= 1;
        drops.retain(|(_, orders)| *orders > 0);
        if drops.is_empty() {
            tx.delete(key);
        } else {
            tx.put(key, &drops);
        }
    }
    Ok(())
}

/// The counted orders of every buyer and drop, for invariant checks.
pub(crate) fn all_unpaid(view: &dyn View) -> Result<Vec<(AccountId, DropId, u32)>, FatalError> {
    let mut all = Vec::new();
    for (row, bytes) in view.scan(&[keys::UNPAID_DROPS], &[keys::UNPAID_DROPS + 1], ScanOrder::Forward, usize::MAX)? {
        let buyer = keys::id_at(&row, 1).ok_or_else(|| FatalError::new("reading unpaid orders", "a short key"))?;
        let drops: UnpaidDrops = codec::decode(&bytes, "the drops with unpaid orders")?;
        all.extend(drops.into_iter().map(|(drop, orders)| (AccountId::from_bytes(buyer), drop, orders)));
    }
    Ok(all)
}
