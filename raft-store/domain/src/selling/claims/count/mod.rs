//! Taking and releasing claims.

mod version_5;

use std::rc::Rc;

use super::checks::has_orders_or_entrants;
use super::table::{self, ClaimId};
use super::{Claims, Digest, DropClaims, Key, Kind, MailboxPlace, mailbox, retention};
use crate::checking::fault_injection::{self, Bug};
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Drop};
use crate::storage::keys;
use crate::{AccountId, AliasId, DropId, Entry, FatalError, Feature, View};

/// Separates the keys of drops from everything else that is derived from the cluster's secret.
const KEY_CONTEXT: &str = "livedrop 2026-12-26 claims";

/// Separates an address that is not confirmed from its mailbox. No address has this byte.
const UNPROVED_PREFIX: &[u8] = b"\0";

/// Whether the drop counts units per mailbox in the active state version.
pub(crate) fn is_active(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    Ok(drop.limits_mailboxes() && Feature::Claims.is_active(view)?)
}

/// Whether the drop counts a mailbox only once its buyer pays. Its addresses need no confirmation, so a mere hold would let
/// anybody use up the limit of somebody else.
pub(crate) fn counts_payers(tx: &Tx, drop: &Drop) -> bool {
    drop.limits_cards() && !drop.limits_mailboxes() && tx.has(Feature::PaidMailboxes)
}

/// A buyer's mailbox in one drop. Reading it changes nothing.
pub(crate) struct Mailbox {
    drop: DropId,
    /// The drop whose limit applies. Early access counts against that of its main drop.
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
        if !drop.limits_mailboxes() {
            return Ok(None);
        }

        let Some(email) = email else { return Ok(None) };
        Mailbox::of_email(view, drop, email)
    }

    /// [`read`](Self::read) for its [`MailboxPlace`] among the entrants, which a drop counts even if it has no limit.
    pub(crate) fn of_entrant(tx: &Tx, drop: &Drop, email: Option<&str>) -> Result<Option<Self>, FatalError> {
        if !tx.has(Feature::EntrantMailboxes) {
            return Mailbox::read(tx, drop, email);
        }

        let Some(email) = email else { return Ok(None) };
        Mailbox::of_email(tx, drop, email)
    }

    /// The mailbox of a buyer who begins to pay, in a drop that [counts payers](counts_payers).
    pub(crate) fn of_payer(tx: &Tx, drop: &Drop, email: &str) -> Result<Option<Self>, FatalError> {
        Ok(Mailbox::of_email(tx, drop, email)?.map(Mailbox::complete))
    }

    /// Like [`of_payer`](Self::of_payer), for an address that is not confirmed. Its units are counted apart, since anybody
    /// can type it, and so they never stand in the way of the mailbox's owner.
    pub(crate) fn of_unproved_payer(tx: &Tx, drop: &Drop, email: &str) -> Result<Option<Self>, FatalError> {
        let address = [UNPROVED_PREFIX, &mailbox::canonical_user(email)].concat();
        Ok(Mailbox::of_canonical(tx, drop, &address)?.map(Mailbox::complete))
    }

    /// Earlier orders are counted when they are paid, so none has escaped the check.
    fn complete(mut self) -> Self {
        if let Some(row) = &mut self.new_row {
            row.is_partial = false;
        }
        self
    }

    /// The mailbox that a reserved order was placed with, if it counts against one.
    pub(crate) fn of_order(view: &dyn View, drop: &Drop, claims: Option<&Claims>) -> Result<Option<Self>, FatalError> {
        let Some(claims) = claims else { return Ok(None) };
        debug_assert!(claims.card.is_none(), "the card of a declined payment was released");

        let digest = claims.mailbox.expect("claims have a mailbox or a card");
        Ok(Some(Mailbox::of_digest(view, drop, digest)?))
    }

    fn of_email(view: &dyn View, drop: &Drop, email: &str) -> Result<Option<Self>, FatalError> {
        if !Feature::UserSubdomains.is_active(view)? {
            return version_5::mailbox_of_email(view, drop, email);
        }

        Mailbox::of_canonical(view, drop, &mailbox::canonical_user(email))
    }

    /// The mailbox of an address in its canonical spelling. `None` once the drop's digests are being deleted.
    fn of_canonical(view: &dyn View, drop: &Drop, address: &[u8]) -> Result<Option<Self>, FatalError> {
        if let Some(row) = table::of_drop(view, drop.id)? {
            let Some(key) = row.key else { return Ok(None) };
            let digest = key.digest(Kind::Mailbox, address);
            return Ok(Some(Mailbox::of_digest(view, drop, digest)?));
        }

        // The drop's row is stored with its first claim or place.
        let key = new_key(view, drop.limit_drop_id())?;
        let is_partial = has_orders_or_entrants(view, drop.id)?;
        let new_row = DropClaims { key: Some(key), is_partial, over_at: None };
        let mailbox = Mailbox::of_digest(view, drop, key.digest(Kind::Mailbox, address))?;
        Ok(Some(Mailbox { new_row: Some(new_row), ..mailbox }))
    }

    fn of_digest(view: &dyn View, drop: &Drop, digest: Digest) -> Result<Self, FatalError> {
        let limit_drop = drop.limit_drop_id();
        let units = table::units(view, (limit_drop, Kind::Mailbox, digest))?;
        Ok(Mailbox { drop: drop.id, limit_drop, digest, units, limit: drop.per_customer_limit, new_row: None })
    }

    pub(crate) fn units(&self) -> u32 {
        self.units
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
    pub(crate) fn place(&self, view: &dyn View) -> Result<Option<MailboxPlace>, FatalError> {
        table::place(view, self.drop, self.digest)
    }

    /// Gives its place to an account, which has an alias if it enters a draw or a waiting room.
    pub(crate) fn take_place(
        self,
        tx: &mut Tx,
        entry: &Entry,
        account_id: AccountId,
        alias: Option<AliasId>,
    ) -> Result<(), FatalError> {
        let long_offer = self.place(tx)?.and_then(|place| place.long_offer);
        self.store_place(tx, entry, MailboxPlace { account_id, alias, long_offer });
        Ok(())
    }

    pub(crate) fn store_place(self, tx: &mut Tx, entry: &Entry, place: MailboxPlace) {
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
    derive_key(view, KEY_CONTEXT, limit_drop.bytes()).map(Key)
}

/// A secret for one purpose, of the drop or the discount code with this id.
pub(crate) fn derive_key(view: &dyn View, context: &str, id: [u8; 16]) -> Result<[u8; 32], FatalError> {
    let mut hasher = blake3::Hasher::new_derive_key(context);
    hasher.update(&id);
    view.read(&[keys::MESSAGING_KEYS], &mut |secret| _ = hasher.update(secret))?;
    Ok(hasher.finalize().into())
}

/// Stores the key of a drop that counts only cards, before its first payment.
pub(crate) fn prepare_cards(tx: &mut Tx, entry: &Entry, drop: &Drop) -> Result<(), FatalError> {
    if table::of_drop(tx, drop.id)?.is_some() {
        return Ok(());
    }

    let key = new_key(tx, drop.limit_drop_id())?;
    table::put_drop(tx, drop.id, &DropClaims { key: Some(key), is_partial: false, over_at: None });
    retention::schedule_check(tx, entry, drop.id);
    Ok(())
}

/// What an order with so many units counts against before it has a card, in a drop that counts only cards. `None` once
/// the drop's digests are being deleted.
pub(crate) fn without_mailbox(view: &dyn View, drop: DropId, units: u32) -> Result<Option<Box<Claims>>, FatalError> {
    if stored_key(view, drop)?.is_none() {
        return Ok(None);
    }
    Ok(Some(Box::new(Claims { units, mailbox: None, card: None })))
}

/// The digest of a card's fingerprint in a drop. `None` if the drop has no key.
pub fn card_digest(view: &dyn View, drop: DropId, fingerprint: &str) -> Result<Option<Digest>, FatalError> {
    let Some(key) = stored_key(view, drop)? else { return Ok(None) };
    Ok(Some(key.digest(Kind::Card, fingerprint.as_bytes())))
}

fn stored_key(view: &dyn View, drop: DropId) -> Result<Option<Key>, FatalError> {
    let Some(row) = table::of_drop(view, drop)? else { return Ok(None) };
    Ok(row.key)
}

/// Counts the units of an order against a card. Returns `false`, and changes nothing, if that would exceed the limit.
pub(crate) fn claim_card(tx: &mut Tx, drop_id: DropId, claims: &mut Claims, card: Digest) -> Result<bool, FatalError> {
    debug_assert!(claims.card.is_none(), "the card of a declined payment was released");

    let drop = existing_drop(tx, drop_id)?;
    let claim = (drop.limit_drop_id(), Kind::Card, card);
    let units = table::units(tx, claim)?.saturating_add(claims.units);
    if units > drop.per_customer_limit {
        return Ok(false);
    }

    table::put_units(tx, claim, units);
    claims.card = Some(card);
    Ok(true)
}

/// Releases the card of an order whose payment was declined, and the mailbox if that payment had claimed it.
pub(crate) fn release_card(
    tx: &mut Tx,
    drop_id: DropId,
    order_claims: &mut Option<Box<Claims>>,
) -> Result<(), FatalError> {
    let Some(claims) = order_claims else { return Ok(()) };
    let drop = existing_drop(tx, drop_id)?;
    if counts_payers(tx, &drop) {
        let units = claims.units;
        return release(tx, drop_id, order_claims, units);
    }

    let Some(card) = claims.card.take() else { return Ok(()) };
    subtract(tx, (drop.limit_drop_id(), Kind::Card, card), claims.units)?;

    if claims.mailbox.is_none() {
        *order_claims = None;
    }
    Ok(())
}

/// Releases `units` of an order from its mailbox and its card, and removes the digests with the last unit.
pub(crate) fn release(
    tx: &mut Tx,
    drop_id: DropId,
    order_claims: &mut Option<Box<Claims>>,
    units: u32,
) -> Result<(), FatalError> {
    let Some(claims) = order_claims else { return Ok(()) };
    let drop = existing_drop(tx, drop_id)?;

    if let Some(mailbox) = claims.mailbox
        && !fault_injection::is_active(Bug::ClaimKept)
    {
        subtract(tx, (drop.limit_drop_id(), Kind::Mailbox, mailbox), units)?;
        review_waiters_of(tx, &drop, mailbox)?;
    }
    if let Some(card) = claims.card {
        subtract(tx, (drop.limit_drop_id(), Kind::Card, card), units)?;
    }

    claims.units = claims.units.checked_sub(units).expect("no count is ever negative");
    if claims.units == 0 {
        *order_claims = None;
    }
    Ok(())
}

/// Has the picks of a mailbox's waiters looked at again, because they may be parked at the limit of the mailbox. A drop
/// and its early access share that limit.
fn review_waiters_of(tx: &mut Tx, drop: &Drop, mailbox: Digest) -> Result<(), FatalError> {
    if !tx.has(Feature::Picks) {
        return Ok(());
    }

    for id in [Some(drop.id), drop.main_drop_id, drop.early_drop_id].into_iter().flatten() {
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

fn existing_drop(tx: &mut Tx, id: DropId) -> Result<Rc<Drop>, FatalError> {
    drops::get_cached(tx, id)?.ok_or_else(|| FatalError::new("counting claims", format!("{id} does not exist")))
}
