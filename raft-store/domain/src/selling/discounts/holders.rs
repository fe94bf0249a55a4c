//! Who holds the unpaid uses of a code whose uses are limited. Holding costs nothing, so a customer may hold one, and a
//! network a share, as of a drop's stock.

use std::collections::BTreeMap;

use super::{AppliedCode, Code, Obstacle, table};
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::claims::{self, Digest, Key, Kind, SHARE_DIVISOR, SITE_SHARES, Sources};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys, rows};
use crate::{AccountId, DiscountId, FatalError, View};

/// Separates the digests of networks from everything else that is derived from the cluster's secret.
const KEY_CONTEXT: &str = "livedrop 2027-01-05 networks of discount codes";
/// One customer's cart leaves a use for the rest of the household.
const SMALLEST_SHARE: u64 = 2;

/// A buyer's network and its site, as the codes of one seller know them in all drops.
pub fn networks(
    view: &dyn View,
    creator: AccountId,
    network: &[u8],
    site: Option<&[u8]>,
) -> Result<Sources, FatalError> {
    let key = Key(claims::derive_key(view, KEY_CONTEXT, creator.bytes())?);
    Ok(Sources {
        network: Some(key.digest(Kind::Network, network)),
        site: site.map(|site| key.digest(Kind::Site, site)),
        domain: None,
    })
}

/// Something that an unpaid use counts against.
struct Holder {
    digest: Digest,
    uses_max: u64,
    /// Why it gets no use beyond that.
    obstacle: Obstacle,
}

fn holders_of(
    view: &dyn View,
    code: &Code,
    applied: &AppliedCode,
    buyer_id: AccountId,
) -> Result<Vec<Holder>, FatalError> {
    let Some(max_uses) = code.terms.max_uses else { return Ok(Vec::new()) };

    let customer = |digest| Holder { digest, uses_max: 1, obstacle: Obstacle::InOtherOrder };
    let mut holders = vec![customer(code.key.digest(Kind::Account, &buyer_id.bytes()))];
    // Anybody can type an address, so only a confirmed one may stand in the way of its mailbox.
    if let Some(account) = accounts::get(view, buyer_id)?
        && account.email_verified_at.is_some()
        && !account.email.is_empty()
    {
        holders.push(customer(code.key.digest(Kind::Mailbox, &claims::canonical_user(&account.email))));
    }

    let share = (u64::from(max_uses) / SHARE_DIVISOR).max(SMALLEST_SHARE);
    let sources = applied.standing.as_ref().and_then(|standing| standing.networks).unwrap_or_default();
    let network = |digest, uses_max| Holder { digest, uses_max, obstacle: Obstacle::NetworkShare };
    holders.extend(sources.network.map(|digest| network(digest, share)));
    holders.extend(sources.site.map(|digest| network(digest, share * SITE_SHARES)));
    Ok(holders)
}

fn held_uses(view: &dyn View, key: &[u8]) -> Result<u64, FatalError> {
    Ok(rows::read_row(view, key, "the held uses of a discount code")?.unwrap_or(0))
}

/// Why the buyer may not hold one more use.
pub(super) fn obstacle(
    view: &dyn View,
    code: &Code,
    applied: &AppliedCode,
    buyer_id: AccountId,
) -> Result<Option<Obstacle>, FatalError> {
    for holder in holders_of(view, code, applied, buyer_id)? {
        if held_uses(view, &table::holder_key(code.creator_id, code.id, holder.digest))? >= holder.uses_max {
            return Ok(Some(holder.obstacle));
        }
    }
    Ok(None)
}

pub(super) fn count(
    tx: &mut Tx,
    code: &Code,
    applied: &mut AppliedCode,
    buyer_id: AccountId,
) -> Result<(), FatalError> {
    let holders = holders_of(tx, code, applied, buyer_id)?;
    let Some(standing) = &mut applied.standing else { return Ok(()) };

    for holder in holders {
        let key = table::holder_key(code.creator_id, code.id, holder.digest);
        let uses = held_uses(tx, &key)? + 1;
        tx.put(key, &uses);
        standing.holders.push(holder.digest);
    }
    Ok(())
}

pub(super) fn release(tx: &mut Tx, applied: &mut AppliedCode) -> Result<(), FatalError> {
    let Some(standing) = &mut applied.standing else { return Ok(()) };

    for digest in std::mem::take(&mut standing.holders) {
        let key = table::holder_key(applied.creator_id, applied.id, digest);
        // The row is missing if the seller's account was closed.
        let uses = held_uses(tx, &key)?.saturating_sub(1);
        if uses == 0 {
            tx.delete(key);
        } else {
            tx.put(key, &uses);
        }
    }
    Ok(())
}

/// The unpaid uses of every holder of every code, for invariant checks.
pub(crate) fn all_holders(view: &dyn View) -> Result<BTreeMap<DiscountId, BTreeMap<Digest, u64>>, FatalError> {
    let rows = view.scan(&[keys::DISCOUNT_CODE], &[keys::DISCOUNT_CODE + 1], ScanOrder::Forward, usize::MAX)?;
    let short_key = || FatalError::new("reading the holders of discount codes", "a short key");

    let mut all = BTreeMap::<DiscountId, BTreeMap<Digest, u64>>::new();
    for (row, bytes) in rows.iter().filter(|(row, _)| row.get(keys::SCAN_PREFIX_BYTES) == Some(&table::HOLDER)) {
        let id = keys::id_at(row, keys::SCAN_PREFIX_BYTES + 1).ok_or_else(short_key)?;
        let digest = keys::id_at(row, keys::SCAN_PREFIX_BYTES + 1 + id.len()).ok_or_else(short_key)?;
        let uses = codec::decode(bytes, "the held uses of a discount code")?;
        all.entry(DiscountId::from_bytes(id)).or_default().insert(Digest(digest), uses);
    }
    Ok(all)
}
