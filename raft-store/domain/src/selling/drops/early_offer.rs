//! What an edit of a main drop changes in the offer of its early access.
//!
//! Early access takes a change wherever it had the same value as the main drop, and as far as an edit of its own could
//! make it. So once it sells, it takes prices, removals, corrections, its presentation and its times to pay, but no other
//! terms. If it cannot take a price or a removal, the whole edit is rejected.

use std::collections::BTreeMap;

use super::{Drop, Item, ItemChange, NewValue, Phase, Stock, early, table};
use crate::{Entry, FatalError, Feature, View};

/// A main drop before and after an edit.
pub(super) struct MainEdit<'a> {
    before: &'a Drop,
    stock_before: Stock,
    indices_before: BTreeMap<String, usize>,
    after: &'a Drop,
    /// The index of each item that the edit lists. The others are there only because early access has them.
    listed: BTreeMap<String, usize>,
    has_corrections: bool,
}

impl<'a> MainEdit<'a> {
    /// The edit must not be stored yet. The first `listed` items of `stock` are those that it lists.
    pub(super) fn read(
        view: &dyn View,
        before: &'a Drop,
        after: &'a Drop,
        stock: &Stock,
        listed: usize,
    ) -> Result<Self, FatalError> {
        let stock_before = table::stock(view, before.id)?;
        let indices_before = early::indices(&stock_before);
        let mut indices = early::indices(stock);
        indices.retain(|_, index| *index < listed);
        Ok(MainEdit {
            before,
            stock_before,
            indices_before,
            after,
            listed: indices,
            has_corrections: Feature::Bills.is_active(view)?,
        })
    }

    /// Whether the edit leaves out an item that the main drop offered. One whose units were made for early access alone
    /// is not removed: released clients leave it out, since they cannot list an item without units.
    fn removes(&self, early: &Drop, sku: &str) -> bool {
        let shares_items = early.has_main_units.is_some() || early.is_timed_edition();
        let was_offered = |index: &usize| shares_items || self.stock_before.0[*index].stock > 0;
        !self.listed.contains_key(sku) && self.indices_before.get(sku).is_some_and(was_offered)
    }

    /// Leaves the removed items without units in the new stock of the main drop, also in a timed edition. They stay in
    /// it, because orders of early access may still return units.
    pub(super) fn empty_removed_items(&self, early: &Drop, stock: &mut Stock) {
        for item in stock.0.iter_mut().filter(|item| self.removes(early, &item.sku)) {
            *item = Item::new(item.sku.clone(), 0);
        }
    }

    /// The new prices and the removals for early access as it was before the edit. Removals also apply after its end,
    /// since its units have yet to move.
    pub(super) fn item_changes(&self, entry: &Entry, early: &Drop, stock: &Stock) -> Vec<ItemChange> {
        let mut changes = Vec::new();
        for (index, item) in stock.0.iter().enumerate() {
            let mut change = ItemChange { sku: item.sku.clone(), ..ItemChange::default() };
            if let Some(new) = self.listed.get(&item.sku) {
                let Some(old) = self.indices_before.get(&item.sku) else { continue };
                if early.is_over_at(entry.now) {
                    continue;
                }

                let own = early.terms_at(index, &item.sku);
                let old = self.before.terms_at(*old, &item.sku);
                let new = self.after.terms_at(*new, &item.sku);
                if own.price == old.price {
                    change.price = Some(new.price.amount);
                }
                if own.tax_class == old.tax_class {
                    change.tax_class = Some(new.tax_class);
                }
                if self.has_corrections && own.postage == old.postage && new.needs_shipping() && self.after.ships() {
                    change.postage = Some(NewValue(new.postage));
                }
            } else if !self.removes(early, &item.sku) {
                continue;
            } else if early.is_timed_edition() {
                change.on_sale = Some(false);
            } else {
                // Held units would go on sale again when their hold ends, so they make this too few.
                change.stock = Some(item.sold);
            }
            changes.push(change);
        }
        changes
    }

    /// Gives early access the settings that the edit has changed.
    pub(super) fn pass_on_settings(&self, entry: &Entry, early: &mut Drop, stock: &Stock) {
        let old = &self.before.options;
        let new = &self.after.options;
        // Its holds outlast it, and are paid where those of the main drop are.
        follow(&mut early.options.checkout_url, &old.checkout_url, &new.checkout_url);
        if early.is_over_at(entry.now) {
            return;
        }
        follow(&mut early.options.title, &old.title, &new.title);
        follow(&mut early.options.description, &old.description, &new.description);
        follow(&mut early.options.cover_sku, &old.cover_sku, &new.cover_sku);
        follow(&mut early.options.offer_ms, &old.offer_ms, &new.offer_ms);
        let former_hold_ms = early.hold_ms;
        follow(&mut early.hold_ms, &self.before.hold_ms, &self.after.hold_ms);
        early.note_shorter_hold(entry, former_hold_ms);
        if early.phase != Phase::Scheduled {
            return;
        }
        follow(&mut early.options.cart, &old.cart, &new.cart);
        if let Some(terms) = &mut early.terms {
            let old = self.before.terms.as_deref().cloned().unwrap_or_default();
            let new = self.after.terms.as_deref().cloned().unwrap_or_default();
            follow(&mut terms.ships_by, &old.ships_by, &new.ships_by);
            follow(&mut terms.delay_reason, &old.delay_reason, &new.delay_reason);
            follow(&mut terms.seller, &old.seller, &new.seller);
        }
        self.pass_on_item_details(early, stock);
    }

    fn pass_on_item_details(&self, early: &mut Drop, stock: &Stock) {
        let was_paid = early.is_paid();
        for (index, item) in stock.0.iter().enumerate() {
            let Some(old) = self.indices_before.get(&item.sku) else { continue };
            let Some(new) = self.listed.get(&item.sku) else { continue };
            let old = self.before.terms_at(*old, &item.sku);
            let new = self.after.terms_at(*new, &item.sku);
            let own = early.terms_at(index, &item.sku);
            let mut terms = own.clone();
            follow(&mut terms.variant, &old.variant, &new.variant);
            follow(&mut terms.picture_id, &old.picture_id, &new.picture_id);
            // Postage needs a settlement, which a free main drop has only if it ships too.
            let is_shipped_alike = early.ships() == self.after.ships();
            if is_shipped_alike && own.postage == old.postage && own.no_shipping == old.no_shipping {
                terms.postage = new.postage;
                terms.no_shipping = new.no_shipping;
            }
            if terms != own {
                early.item_terms_mut(stock)[index] = terms;
            }
        }
        if early.is_paid() != was_paid {
            early.settlement = self.after.settlement.clone().filter(|_| !was_paid);
        }
    }
}

fn follow<T: Clone + PartialEq>(own: &mut T, old: &T, new: &T) {
    if *own == *old {
        own.clone_from(new);
    }
}
