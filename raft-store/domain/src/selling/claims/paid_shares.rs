//! A network takes at most its share in each hold time, paid or not.
//!
//! Paid units go on counting against their network for one hold time. Only a card that is new to the drop frees them at once,
//! because it is the one thing in a payment that tells a second buyer from a script's second account.

use minicbor::{Decode, Encode};

use super::{Digest, Sources, sources};
use crate::foundation::transaction::Tx;
use crate::selling::drops::Drop;
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys};
use crate::values::time::Rewind;
use crate::{DropId, Entry, FatalError, OrderId, Timestamp, View};

/// The card with which an order is being paid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct PayingCard {
    /// Absent if the gateway has no fingerprint for it. No buyer can bring that about, so such a card counts as new.
    #[n(0)]
    pub digest: Option<Digest>,
}

/// The paid orders that still count against a network.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct RecentlyPaid {
    #[n(0)]
    pub orders: u32,
    #[n(1)]
    pub units: u32,
}

/// One of those orders, stored under the time at which it stops counting.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct PaidShare {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub order_id: OrderId,
    #[n(2)]
    pub sources: Sources,
    #[n(3)]
    pub units: u32,
}

/// How an order was paid.
#[derive(Debug, Clone, Copy)]
pub(crate) enum PaidWith {
    Nothing,
    Card(PayingCard),
    OtherMethod,
}

impl PaidShare {
    fn key(&self, ends_at: Timestamp) -> Vec<u8> {
        keys::key(keys::PAID_SHARE, &[&ends_at.0.to_be_bytes(), &self.drop_id.bytes(), &self.order_id.bytes()])
    }
}

/// Counts a payment against the networks of its order.
pub(crate) fn count_payment(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    share: PaidShare,
    paid_with: PaidWith,
) -> Result<(), FatalError> {
    let Some(network) = share.sources.network else { return Ok(()) };
    // The drop is over, and its counts are deleted.
    if sources::stored(tx, drop.id, network)?.is_none() {
        return Ok(());
    }

    let is_freed = match paid_with {
        PaidWith::Card(card) => note_card(tx, drop.id, card)?,
        PaidWith::Nothing | PaidWith::OtherMethod => false,
    };

    for source in share.sources.networks() {
        let Some(mut usage) = sources::stored(tx, drop.id, source)? else { continue };
        if !matches!(paid_with, PaidWith::Nothing) {
            usage.has_paid_money = Some(true);
            usage.blocked_items = None;
        }
        if !is_freed {
            let recent = usage.recently_paid.get_or_insert_default();
            recent.orders += 1;
            recent.units += share.units;
        }
        sources::store(tx, drop.id, source, &usage);
    }

    if !is_freed {
        tx.put(share.key(entry.now.after_ms(drop.hold_ms)), &share);
    }
    Ok(())
}

/// Remembers a card, and returns whether it is new to the drop. A refund does not make it new again.
fn note_card(tx: &mut Tx, drop: DropId, card: PayingCard) -> Result<bool, FatalError> {
    let Some(digest) = card.digest else { return Ok(true) };

    let key = keys::of_ids(keys::SEEN_CARD, drop.bytes(), digest.0);
    if tx.get(&key)?.is_some() {
        return Ok(false);
    }
    tx.put_empty(key);
    Ok(true)
}

/// At most `limit` paid shares that end before this time, each with its end. The earliest is first.
pub(crate) fn paid_shares(
    view: &dyn View,
    before: Timestamp,
    limit: usize,
) -> Result<Vec<(Timestamp, PaidShare)>, FatalError> {
    let end = keys::key(keys::PAID_SHARE, &[&before.0.to_be_bytes()]);

    let mut shares = Vec::new();
    for (key, bytes) in view.scan(&[keys::PAID_SHARE], &end, ScanOrder::Forward, limit)? {
        let ends_at = keys::u64_at(&key, 1).ok_or_else(|| FatalError::new("reading paid shares", "a short key"))?;
        shares.push((Timestamp(ends_at), codec::decode(&bytes, "a paid share")?));
    }
    Ok(shares)
}

pub(crate) fn is_paid_share_due(view: &dyn View, now: Timestamp) -> Result<bool, FatalError> {
    Ok(!paid_shares(view, now.after_ms(1), 1)?.is_empty())
}

/// Frees the first paid share whose time is over, and returns whether there was one.
pub(crate) fn free_paid_share(tx: &mut Tx, entry: &Entry) -> Result<bool, FatalError> {
    let Some((ends_at, share)) = paid_shares(tx, entry.now.after_ms(1), 1)?.pop() else { return Ok(false) };
    tx.delete(share.key(ends_at));

    for source in share.sources.networks() {
        let Some(mut usage) = sources::stored(tx, share.drop_id, source)? else { continue };
        let Some(recent) = usage.recently_paid else { continue };

        let rest = RecentlyPaid { orders: recent.orders - 1, units: recent.units - share.units };
        usage.recently_paid = if rest.orders == 0 { None } else { Some(rest) };
        sources::store(tx, share.drop_id, source, &usage);
        sources::queue_waiters(tx, share.drop_id, source);
    }
    Ok(true)
}

/// Lets paid shares end when they would have, although the time is set back.
pub(crate) fn rewind(tx: &mut Tx, rewind: Rewind) -> Result<(), FatalError> {
    for (ends_at, share) in paid_shares(tx, Timestamp::NEVER, usize::MAX)? {
        tx.delete(share.key(ends_at));
        tx.put(share.key(rewind.deadline(ends_at)), &share);
        tx.flush();
    }
    Ok(())
}
