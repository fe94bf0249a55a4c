//! What a seller tells the shelf directly: units that were made, counted, sold elsewhere or have come back.

use std::collections::BTreeSet;

use super::pieces::Refunds;
use super::recount::{self, Removed};
use super::table::{self, DropList};
use super::take::{self, Purpose, Wanted};
use super::types::Tally;
use super::{
    Adjust, Change, Command, Good, Reader, Rejection, Reply, elsewhere, fresh, is_ready, origins, renames, returns,
    skus,
};
use crate::catalogue::products::{self, Product};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, STOCK_MAX};
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, View};

/// Rejects, in this order: `NotReady`, `NotFound`, `BadUnits`, and what the change cannot do. Emits the events of the drops
/// that lose units, and of a cancelled order.
pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    let Command::Adjust(Adjust { creator_id, good, change }) = command;
    ensure(is_ready(tx)?, Rejection::NotReady)?;
    let product = products::get(tx, good.product_id)?.filter(|product| product.creator_id == creator_id);
    let product = product.ok_or(Rejection::NotFound)?;

    let spellings = table::spellings(tx, &good)?;
    for good in &spellings {
        for id in table::drop_ids(tx, good, DropList::Open)? {
            recount::recount(tx, entry, id, Removed::Gone)?;
        }
    }
    let source = elsewhere::source(tx, entry, &product, &spellings, change)?;
    let good = match &source {
        Some(source) => source.good.clone(),
        None => spelling_for(tx, spellings, change)?,
    };
    let tally = table::tally(tx, &good)?;
    ensure(has_variant(&product, &good.variant) || tally != Tally::default(), Rejection::NotFound)?;

    let on_shelf = tally.on_shelf();
    match change {
        Change::SoldElsewhere { units, cancels_holds } | Change::SoldFromDrop { units, cancels_holds, .. } => {
            ensure((1..=STOCK_MAX).contains(&units), Rejection::BadUnits)?;
            elsewhere::Sale { creator_id, good: &good, units, source }.record(tx, entry, cancels_holds)?;
        }
        Change::CameBack { units } | Change::Returned { units, .. } => {
            let away = tally.gone + tally.sold();
            ensure(units > 0, Rejection::BadUnits)?;
            ensure(units <= away, Rejection::NoneAway { away })?;
            let from_buyers = take_back(tx, creator_id, &good, &tally, units)?;
            let mut were_gone = units - from_buyers;
            let origins = origins::take_latest(tx, creator_id, &good, were_gone)?;

            // A unit that was taken for a refunded one can be another buyer's too.
            let unrefunded = table::tally(tx, &good)?.unrefunded - tally.unrefunded;
            let possible = if tx.has(Feature::StatedReturns) { units - unrefunded } else { were_gone };
            note_possible_returns(tx, creator_id, &good, possible)?;

            if let Change::Returned { drop_id, .. } = change {
                ensure(tx.has(Feature::KeptStock), Rejection::NotReady)?;
                if let Some(drop_id) = drop_id {
                    returns::put_on_sale(tx, entry, creator_id, drop_id, &good, units)?;
                } else {
                    were_gone -= returns::put_back(tx, entry, &good, &origins)?;
                    if from_buyers > 0
                        && let Some(drop_id) = returns::selling_drop(tx, creator_id, &good, &tally)?
                    {
                        returns::put_on_sale(tx, entry, creator_id, drop_id, &good, from_buyers)?;
                    }
                }
                returns::put_into_batch(tx, entry, &product, &good, were_gone)?;
            }
        }
        Change::MadeMore { units } => {
            ensure((1..=STOCK_MAX.saturating_sub(on_shelf)).contains(&units), Rejection::BadUnits)?;
            table::change_tally(tx, creator_id, &good, |tally| tally.loose += units as i64)?;
        }
        Change::Counted { units, expected } => {
            ensure(units <= STOCK_MAX, Rejection::BadUnits)?;
            ensure(units == on_shelf || expected.is_none_or(|it| it == on_shelf), Rejection::Changed { on_shelf })?;

            // Loose units go first, so that undoing a mistaken "made more" leaves the drops as they were.
            let from_drops = if units < on_shelf { tally.in_drops.left.saturating_sub(units) } else { 0 };
            take::from_shelf(tx, entry, creator_id, Wanted::from([(good.clone(), from_drops)]), Purpose::Removal)?;
            table::change_tally(tx, creator_id, &good, |tally| {
                tally.loose = units as i64 - tally.in_drops.left as i64;
                tally.needs_check = false;
                tally.maybe_returned = None;
            })?;
        }
    }
    Ok(Reply::Adjusted(Reader::new(tx).counts(&good)?))
}

/// The name under which a change finds its units. The first one is the present name, which has the shelf.
fn spelling_for(view: &dyn View, mut spellings: Vec<Good>, change: Change) -> Result<Good, FatalError> {
    for good in &spellings {
        let tally = table::tally(view, good)?;
        let has_units = match change {
            Change::SoldElsewhere { units, .. } | Change::SoldFromDrop { units, .. } => {
                tally.on_shelf() + tally.in_drops.available + tally.in_drops.held >= units
            }
            Change::CameBack { units } | Change::Returned { units, .. } => tally.gone + tally.sold() >= units,
            Change::MadeMore { .. } | Change::Counted { .. } => true,
        };
        if has_units {
            return Ok(good.clone());
        }
    }
    Ok(spellings.swap_remove(0))
}

fn has_variant(product: &Product, name: &str) -> bool {
    match product.variants() {
        [] => name.is_empty(),
        variants => variants.iter().any(|variant| variant.name == name),
    }
}

/// Puts units on the shelf, and remembers those that a later refund could restock a second time. They are taken to
/// be refunded ones first, then gone ones, and last those of orders without a refund. Returns how many were not gone.
fn take_back(tx: &mut Tx, creator: AccountId, good: &Good, before: &Tally, units: u64) -> Result<u64, FatalError> {
    let mut unrefunded = units.saturating_sub(before.gone);
    let mut sold_in = None;
    let mut refunded = 0;
    if let Some(id) = before.last_sold_in {
        let sold = table::record(tx, id)?.by_good().get(good).map_or(0, |units| units.sold);
        let kept = Refunds::default().units_kept(tx, id, good)?.unwrap_or(sold);
        refunded = sold.saturating_sub(kept + before.returned).min(units);
        let refunded_and_away = sold.saturating_sub(kept).saturating_sub(before.returned - before.unrefunded);
        unrefunded = unrefunded.saturating_sub(refunded_and_away);

        let is_only_source = sold == before.in_drops.sold || (before.made() == 1 && before.unrefunded == 0);
        sold_in = is_only_source.then_some(id);
    }

    table::change_tally(tx, creator, good, |tally| {
        tally.returned += refunded;
        tally.loose += refunded as i64;
        tally.take_back(units - refunded);
        if unrefunded > 0 {
            tally.unrefunded += unrefunded;
            tally.unrefunded_in = sold_in;
        }
    })?;
    Ok(units - before.gone.min(units - refunded))
}

/// Remembers that units which were taken for other ones may be a buyer's, so that a refund cannot restock them again.
fn note_possible_returns(tx: &mut Tx, creator: AccountId, good: &Good, units: u64) -> Result<(), FatalError> {
    if !tx.has(Feature::StatedCounts) {
        return Ok(());
    }
    table::change_tally(tx, creator, good, |tally| {
        let possible = tally.maybe_returned.unwrap_or_default() + units;
        tally.set_maybe_returned(possible.min(tally.sold()));
    })
}

/// Applies a command of products. It fills the shelf of a new one, and follows the names and the freshness of an edited one.
/// Rejects: those of the command, `BadUnits`.
pub(crate) fn apply_to_product(
    tx: &mut Tx,
    entry: &Entry,
    mut command: products::Command,
) -> Result<products::Reply, ApplyError> {
    let counts = match &mut command {
        products::Command::Create(create) if tx.has(Feature::Shelf) => create.counts.take().unwrap_or_default(),
        _ => Vec::new(),
    };
    let before = match &command {
        products::Command::Edit(edit) if tx.has(Feature::KeptStock) => products::get(tx, edit.product_id)?,
        _ => None,
    };
    let reply = products::apply(tx, entry, command, drops::was_in_drop)?;

    if let (Some(before), products::Reply::Edited(product)) = (&before, &reply) {
        renames::in_product(tx, before, product)?;
        skus::follow_product(tx, before, product)?;
        if let Some(is_fresh) = product.fresh
            && product.fresh != before.fresh
        {
            fresh::pass_on(tx, entry, product.creator_id, &BTreeSet::from([product.id]), is_fresh)?;
        }
    }
    let products::Reply::Created(product) = &reply else { return Ok(reply) };

    let mut named = BTreeSet::new();
    for count in &counts {
        let is_valid = count.units <= STOCK_MAX && has_variant(product, &count.variant) && named.insert(&count.variant);
        ensure(is_valid, Rejection::BadUnits)?;

        let good = Good { product_id: product.id, variant: count.variant.clone() };
        table::change_tally(tx, product.creator_id, &good, |tally| tally.loose = count.units as i64)?;
    }
    Ok(reply)
}
