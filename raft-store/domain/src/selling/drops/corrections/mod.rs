//! Correcting the postage, the tax and the seller of a drop that has opened.
//!
//! No order changes with a correction. An order has its rates in its bill, and one from before there were bills has the
//! [uncorrected terms](Drop::uncorrected_terms). A purchase stores no seller. Instead a correction stores the one that it
//! replaces, with its log index, if something was ordered under it.

use std::collections::BTreeMap;

use minicbor::{Decode, Encode};

use super::{Drop, Edit, NewTerms, Phase, SaleTerms, early, table};
use crate::books::connect;
use crate::foundation::transaction::Tx;
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys, rows};
use crate::{ApplyError, DropId, Entry, FatalError, Feature, View};

/// What a drop had before its first correction.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct OpeningTerms {
    #[n(0)]
    pub terms: Option<Box<SaleTerms>>,
    /// By sku, of the items that had their own.
    #[n(1)]
    pub postage: BTreeMap<String, u64>,
}

impl NewTerms {
    /// Whether they set nothing but rates and the seller text, and leave it as it is whether the drop ships.
    pub fn only_correct(&self, drop: &Drop) -> bool {
        let others = NewTerms { ships_to: None, tax_rate: None, reduced_tax_rate: None, seller: None, ..self.clone() };
        others == NewTerms::default() && self.ships_to.as_ref().is_none_or(|rates| rates.is_empty() != drop.ships())
    }
}

impl Drop {
    /// The terms before the first correction, whose rates apply to the orders that have no bill.
    pub fn uncorrected_terms(&self) -> Option<&SaleTerms> {
        match &self.terms_at_opening {
            Some(opening) => opening.terms.as_deref(),
            None => self.terms.as_deref(),
        }
    }

    /// An item's own postage before the first correction.
    pub fn uncorrected_postage(&self, sku: &str) -> Option<u64> {
        match &self.terms_at_opening {
            Some(opening) => opening.postage.get(sku).copied(),
            None => self.terms_of(sku)?.postage,
        }
    }

    fn own_postage(&self) -> BTreeMap<String, u64> {
        self.item_terms().iter().filter_map(|item| Some((item.sku.clone(), item.postage?))).collect()
    }

    /// The seller text follows the details, so that it cannot hide the seller whom the buyer saw before paying.
    pub(crate) fn stated_seller(&self) -> Option<String> {
        let details = self.seller_details.iter().flat_map(|details| details.parts());
        let parts: Vec<&str> = details.chain(self.seller_text()).collect();
        (!parts.is_empty()).then(|| parts.join("\n"))
    }

    fn seller_text(&self) -> Option<&str> {
        self.terms.as_ref()?.seller.as_deref()
    }

    /// Takes the new rates and seller text of its main drop or its early access, where both had the same.
    pub(super) fn follow_corrections(&mut self, unedited: &Drop, linked: &Drop) {
        if self.phase == Phase::Cancelled {
            return;
        }

        self.follow_rates(unedited, linked);
        if self.seller_text() == unedited.seller_text() && self.seller_text() != linked.seller_text() {
            self.terms.get_or_insert_default().seller = linked.seller_text().map(str::to_owned);
        }
        self.terms.take_if(|terms| **terms == SaleTerms::default());
    }
}

/// Corrects a drop that is over. The caller stores it. Rejects: `BadTerms`, `connect::Inactive`.
pub(super) fn after_end(
    tx: &mut Tx,
    entry: &Entry,
    before: &Drop,
    drop: &mut Drop,
    command: Edit,
) -> Result<(), ApplyError> {
    drop.terms = super::schedule::storable_terms(tx, entry, before.terms.as_deref(), command.terms)?;
    drop.keep_base_postage(before);
    // An order that is still held can owe the new postage.
    if drop.is_paid() && !before.is_paid() {
        drop.settlement = connect::settlement(tx, drop.creator_id, command.seller_terms)?;
    }

    remember(tx, entry, before, drop)?;
    Ok(pass_on(tx, entry, before, drop)?)
}

/// Corrects the drop that is linked to an edited one. Emits `Edited` if it changes.
pub(super) fn pass_on(tx: &mut Tx, entry: &Entry, unedited: &Drop, edited: &Drop) -> Result<(), FatalError> {
    let Some(id) = edited.linked_drop_id() else { return Ok(()) };
    let before = early::get_linked(tx, id)?;
    let mut linked = before.clone();
    linked.follow_corrections(unedited, edited);
    store(tx, entry, &before, linked)
}

/// Keeps what the orders so far need of `before`. The caller stores `drop`.
pub(super) fn remember(tx: &mut Tx, entry: &Entry, before: &Drop, drop: &mut Drop) -> Result<(), FatalError> {
    if !tx.has(Feature::Bills) || before.phase == Phase::Scheduled {
        return Ok(());
    }

    let former_seller = before.stated_seller();
    let has_new_seller = drop.stated_seller() != former_seller;
    let has_new_rates = !drop.has_rates_of(before) || drop.own_postage() != before.own_postage();
    if drop.terms_at_opening.is_none() && (has_new_seller || has_new_rates) {
        drop.terms_at_opening =
            Some(Box::new(OpeningTerms { terms: before.terms.clone(), postage: before.own_postage() }));
    }

    if has_new_seller && is_seller_needed(tx, drop.id)? {
        // All orders of an entry have the seller that was stored first in it.
        let key = former_seller_key(drop.id, entry.index);
        let stored: Option<String> = rows::read_row(tx, &key, "a former seller")?;
        if stored.is_none() {
            tx.put(key, &former_seller.unwrap_or_default());
        }
    }
    Ok(())
}

/// Whether an order was placed since the last former seller of a drop was stored. One change of the seller details
/// reaches hundreds of drops, so a row for each change would fill the disk.
fn is_seller_needed(tx: &Tx, drop: DropId) -> Result<bool, FatalError> {
    if !tx.has(Feature::UnusedVersions) {
        return Ok(true);
    }

    let newest_index = |kind: u8| -> Result<Option<u64>, FatalError> {
        let prefix = keys::of_id(kind, drop.bytes());
        let newest = rows::rows_before(tx, &prefix, None, 1)?.pop();
        Ok(newest.and_then(|(key, _)| keys::u64_at(&key, prefix.len())))
    };
    Ok(newest_index(keys::ORDER_BY_DROP)? > newest_index(keys::FORMER_SELLER)?)
}

/// Stores a drop that follows a correction made elsewhere. Emits `Edited` if it has changed.
pub(super) fn store(tx: &mut Tx, entry: &Entry, before: &Drop, mut drop: Drop) -> Result<(), FatalError> {
    if drop == *before {
        return Ok(());
    }

    drop.version = entry.index;
    remember(tx, entry, before, &mut drop)?;
    table::put(tx, &drop, Some(before));
    early::emit_edited(tx, &drop, None);
    Ok(())
}

/// The seller details and the seller text that a drop had at a log index, if any.
pub(crate) fn stated_seller_at(view: &dyn View, drop: &Drop, index: u64) -> Result<Option<String>, FatalError> {
    if drop.terms_at_opening.is_none() {
        return Ok(drop.stated_seller());
    }

    let rows =
        view.scan(&former_seller_key(drop.id, index), &former_seller_key(drop.id, u64::MAX), ScanOrder::Forward, 1)?;
    let Some((_, bytes)) = rows.first() else { return Ok(drop.stated_seller()) };
    let seller: String = codec::decode(bytes, "a former seller")?;
    Ok(Some(seller).filter(|seller| !seller.is_empty()))
}

fn former_seller_key(drop: DropId, index: u64) -> Vec<u8> {
    keys::key(keys::FORMER_SELLER, &[&drop.bytes(), &index.to_be_bytes()])
}

#[cfg(test)]
mod tests;
