//! Taking and releasing claims.

use super::checks::has_orders_or_entrants;
use super::table::{self, ClaimId};
use super::{Claims, Digest, DropClaims, Key, Kind, Place, mailbox, retention};
use crate::drops::{self, Drop};
use crate::fault_injection::{self, Bug};
use crate::transaction::Tx;
use crate::{DropId, Entry, FatalError, Feature, View, keys};

/// Separates the keys of drops from everything else that is derived from the cluster's secret.
const KEY_CONTEXT: &str = "livedrop 2026-12-26 claims";

/// Whether the drop counts units per mailbox in the active state version.
pub(crate) fn is_active(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    Ok(drop.limits_mailboxes() && Feature::Claims.is_active(view)?)
}

/// A buyer's mailbox in one drop. Reading it changes nothing.
pub(crate) struct Mailbox {
    drop: DropId,
    limit_drop: DropId,
    digest: Digest,
    /// The units that its accounts hold or have bought.
    units: u32,
    limit: u32,
    /// The row of the drop, if it is not stored yet.
    new_row: Option<DropClaims>,
}

impl Mailbox {
    /// The mailbox of a confirmed email address. `None` if the drop does not count mailboxes.
    pub(crate) fn read(view: &dyn View, drop: &Drop, email: Option<&str>) -> Result<Option<Self>, FatalError> {
        Mailbox::of(view, drop, email.filter(|_| drop.limits_mailboxes()))
    }

    /// [`read`](Self::read) for its [`Place`] among the entrants, which since state version 5 needs no limit.
    pub(crate) fn of_entrant(tx: &Tx, drop: &Drop, email: Option<&str>) -> Result<Option<Self>, FatalError> {
        Mailbox::of(tx, drop, email.filter(|_| drop.limits_mailboxes() || tx.has(Feature::WaitingRooms)))
    }

    /// The mailbox that a reserved order was placed with, if it counts against one.
    pub(crate) fn of_order(view: &dyn View, drop: &Drop, claims: Option<&Claims>) -> Result<Option<Self>, FatalError> {
        let Some(claims) = claims else { return Ok(None) };
        debug_assert!(claims.card.is_none(), "the card of a declined payment was released");
        let digest = claims.mailbox.expect("claims have a mailbox or a card");
        let limit_drop = drop.limit_drop_id();
        let units = table::units(view, (limit_drop, Kind::Mailbox, digest))?;
        Ok(Some(Mailbox { drop: drop.id, limit_drop, digest, units, limit: drop.per_customer_limit, new_row: None }))
    }

    fn of(view: &dyn View, drop: &Drop, email: Option<&str>) -> Result<Option<Self>, FatalError> {
        let Some(email) = email else { return Ok(None) };
        let limit_drop = drop.limit_drop_id();
        let (key, new_row) = match table::of_drop(view, drop.id)? {
            Some(row) => (row.key, None),
            None if Feature::Claims.is_active(view)? => {
                let key = Some(new_key(view, limit_drop)?);
                (key, Some(DropClaims { key, is_partial: has_orders_or_entrants(view, drop.id)?, over_at: None }))
            }
            None => return Ok(None),
        };
        let Some(key) = key else { return Ok(None) };
        let canonical = if Feature::Picks.is_active(view)? { mailbox::canonical_user } else { mailbox::canonical };
        let digest = key.digest(Kind::Mailbox, &canonical(email));
        let units = table::units(view, (limit_drop, Kind::Mailbox, digest))?;
        Ok(Some(Mailbox { drop: drop.id, limit_drop, digest, units, limit: drop.per_customer_limit, new_row }))
    }

    /// How many more units it may have.
    pub(crate) fn remaining(&self) -> u32 {
        self.limit.saturating_sub(self.units)
    }

    /// Counts the units of a new order, and returns what the order keeps.
    pub(crate) fn claim(self, tx: &mut Tx, entry: &Entry, units: u32) -> Box<Claims> {
        self.store_new_row(tx, entry);
        table::put_units(tx, (self.limit_drop, Kind::Mailbox, self.digest), self.units + units);
        Box::new(Claims { units, mailbox: Some(self.digest), card: None })
    }

    /// Counts further units of the order that it was [read for](Self::of_order).
    pub(crate) fn claim_more(self, tx: &mut Tx, claims: &mut Claims, units: u32) {
        table::put_units(tx, (self.limit_drop, Kind::Mailbox, self.digest), self.units + units);
        claims.units += units;
    }

    /// The account that last took its place in the draw or the waitlists.
    pub(crate) fn place(&self, view: &dyn View) -> Result<Option<Place>, FatalError> {
        table::place(view, self.drop, self.digest)
    }

    /// Gives its place to an account.
    pub(crate) fn take_place(self, tx: &mut Tx, entry: &Entry, place: Place) {
        self.store_new_row(tx, entry);
        table::put_place(tx, self.drop, self.digest, &place);
    }

    fn store_new_row(&self, tx: &mut Tx, entry: &Entry) {
        if let Some(row) = &self.new_row {
            table::put_drop(tx, self.drop, row);
            retention::schedule_check(tx, entry, self.drop);
        }
    }
}

/// Derives a drop's key from the secret keys that the first leader of a cluster stores. Drops that were scheduled
/// before state version 4 need a key too, so it cannot come with the command.
pub(super) fn new_key(view: &dyn View, limit_drop: DropId) -> Result<Key, FatalError> {
    derive_key(view, KEY_CONTEXT, limit_drop).map(Key)
}

/// A secret of a drop for one purpose.
pub(crate) fn derive_key(view: &dyn View, context: &str, drop: DropId) -> Result<[u8; 32], FatalError> {
    let mut hasher = blake3::Hasher::new_derive_key(context);
    hasher.update(&drop.bytes());
    view.read(&[keys::MESSAGING_KEYS], &mut |secret| _ = hasher.update(secret))?;
    Ok(hasher.finalize().into())
}

/// Stores the key of a drop that counts only cards, before its first payment.
pub(crate) fn prepare_cards(tx: &mut Tx, entry: &Entry, drop: &Drop) -> Result<(), FatalError> {
    if table::of_drop(tx, drop.id)?.is_none() {
        let key = Some(new_key(tx, drop.limit_drop_id())?);
        table::put_drop(tx, drop.id, &DropClaims { key, is_partial: false, over_at: None });
        retention::schedule_check(tx, entry, drop.id);
    }
    Ok(())
}

/// What an order with so many units counts against before it has a card, in a drop that counts only cards. `None` once
/// the drop's digests are being deleted.
pub(crate) fn without_mailbox(view: &dyn View, drop: DropId, units: u32) -> Result<Option<Box<Claims>>, FatalError> {
    let has_key = table::of_drop(view, drop)?.is_some_and(|row| row.key.is_some());
    Ok(has_key.then(|| Box::new(Claims { units, mailbox: None, card: None })))
}

/// The digest of a card's fingerprint in a drop. `None` if the drop has no key.
pub fn card_digest(view: &dyn View, drop: DropId, fingerprint: &str) -> Result<Option<Digest>, FatalError> {
    let key = table::of_drop(view, drop)?.and_then(|row| row.key);
    Ok(key.map(|key| key.digest(Kind::Card, fingerprint.as_bytes())))
}

/// Counts the units of an order against a card. Returns `false`, and changes nothing, if that would exceed the limit.
pub(crate) fn claim_card(tx: &mut Tx, drop: DropId, claims: &mut Claims, card: Digest) -> Result<bool, FatalError> {
    debug_assert!(claims.card.is_none(), "the card of a declined payment was released");
    let (limit_drop, limit) = limit_of(tx, drop)?;
    let units = table::units(tx, (limit_drop, Kind::Card, card))?.saturating_add(claims.units);
    if units > limit {
        return Ok(false);
    }
    table::put_units(tx, (limit_drop, Kind::Card, card), units);
    claims.card = Some(card);
    Ok(true)
}

/// Releases the card of an order whose payment was declined.
pub(crate) fn release_card(
    tx: &mut Tx,
    drop: DropId,
    order_claims: &mut Option<Box<Claims>>,
) -> Result<(), FatalError> {
    let Some(claims) = order_claims else { return Ok(()) };
    let Some(card) = claims.card.take() else { return Ok(()) };
    let (limit_drop, _) = limit_of(tx, drop)?;
    subtract(tx, (limit_drop, Kind::Card, card), claims.units)?;
    order_claims.take_if(|claims| claims.mailbox.is_none());
    Ok(())
}

/// Releases `units` of an order from its mailbox and its card, and removes the digests with the last unit.
pub(crate) fn release(
    tx: &mut Tx,
    drop: DropId,
    order_claims: &mut Option<Box<Claims>>,
    units: u32,
) -> Result<(), FatalError> {
    let Some(claims) = order_claims else { return Ok(()) };
    let (limit_drop, _) = limit_of(tx, drop)?;
    if let Some(mailbox) = claims.mailbox.filter(|_| !fault_injection::is_active(Bug::ClaimKept)) {
        subtract(tx, (limit_drop, Kind::Mailbox, mailbox), units)?;
        review_waiter_of(tx, drop, mailbox)?;
    }
    if let Some(card) = claims.card {
        subtract(tx, (limit_drop, Kind::Card, card), units)?;
    }
    claims.units = claims.units.checked_sub(units).expect("no count is ever negative");
    if claims.units == 0 {
        *order_claims = None;
    }
    Ok(())
}

/// Another account of a mailbox may be parked at the mailbox's limit.
fn review_waiter_of(tx: &mut Tx, id: DropId, mailbox: Digest) -> Result<(), FatalError> {
    let Some(drop) = drops::get_cached(tx, id)?.filter(|_| tx.has(Feature::Picks)) else { return Ok(()) };
    for id in [Some(id), drop.main_drop_id, drop.early_drop_id].into_iter().flatten() {
        if let Some(place) = table::place(tx, id, mailbox)? {
            drops::queue_review(tx, id, place.account_id, &[])?;
        }
    }
    Ok(())
}

fn subtract(tx: &mut Tx, claim: ClaimId, units: u32) -> Result<(), FatalError> {
    let left = table::units(tx, claim)?.checked_sub(units).expect("no count is ever negative");
    table::put_units(tx, claim, left);
    Ok(())
}

/// The drop whose limit applies, and the limit.
fn limit_of(tx: &mut Tx, id: DropId) -> Result<(DropId, u32), FatalError> {
    let drop = drops::get_cached(tx, id)?;
    let drop = drop.ok_or_else(|| FatalError::new("counting claims", format!("{id} does not exist")))?;
    Ok((drop.limit_drop_id(), drop.per_customer_limit))
}
