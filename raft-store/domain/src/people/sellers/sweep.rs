//! Carries a takedown or its end to the drops that it concerns, and cancels their payments in progress.

use minicbor::{Decode, Encode};

use super::{Event, Subject, is_creator_hidden, table};
use crate::books::payments;
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Drop, Fence, Filter, ItemTerms};
use crate::selling::orders::{self, Order, Status};
use crate::storage::{codec, keys, rows};
use crate::{DropId, Entry, FatalError, View};

/// The number of drops, newest first, that the command itself processes. Ticks process the others.
pub(super) const DROPS_AT_ONCE: usize = 16;

/// A creator or a product with drops that are yet to be processed.
#[derive(Debug, Encode, Decode)]
struct Progress {
    #[n(0)]
    subject: Subject,
    /// The drop that was processed last.
    #[n(1)]
    before: Option<DropId>,
}

fn progress_key(subject: Subject) -> Vec<u8> {
    [&keys::TAKEDOWN_SWEEP[..], &subject.bytes()].concat()
}

/// Whether the drop, its linked drop, its products or its creator give a reason to take it down.
pub(crate) fn must_be_down(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    Ok(is_down(view, Subject::Drop(drop.id))?
        || is_linked_drop_down(view, drop)?
        || are_all_products_down(view, drop)?
        || is_down(view, Subject::Creator(drop.creator_id))?)
}

/// Early access that has left its main drop does not share its takedown.
fn is_linked_drop_down(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    let Some(id) = drop.linked_drop_id() else { return Ok(false) };
    Ok(is_down(view, Subject::Drop(id))?
        && drops::get(view, id)?.is_some_and(|linked| linked.linked_drop_id() == Some(drop.id)))
}

fn are_all_products_down(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    for terms in drop.item_terms() {
        if !must_item_be_down(view, terms)? {
            return Ok(false);
        }
    }
    Ok(!drop.item_terms().is_empty() || is_down(view, Subject::Product(drop.product_id))?)
}

pub(crate) fn must_item_be_down(view: &dyn View, terms: &ItemTerms) -> Result<bool, FatalError> {
    is_down(view, Subject::Product(terms.product_id))
}

/// Marks what a command has copied from early access to its main drop, and returns the reply with these marks. The
/// command's own items were checked before it.
pub(crate) fn mark_copied_items(tx: &mut Tx, entry: &Entry, reply: drops::Reply) -> Result<drops::Reply, FatalError> {
    let (drops::Reply::Scheduled(drop, _) | drops::Reply::Changed(drop, _)) = &reply;
    if drop.linked_drop_id().is_none() {
        return Ok(reply);
    }
    let main = drops::get(tx, drop.limit_drop_id())?.filter(|main| !main.item_terms().is_empty());
    let Some(main) = main else { return Ok(reply) };
    let main = drops::set_items_taken_down(tx, entry, &main, must_item_be_down)?.unwrap_or(main);
    if must_be_down(tx, &main)? != main.takedown.is_some() {
        update_drop(tx, entry, &main)?;
    }
    drops::refresh_reply(tx, reply)
}

/// Whether the subject itself gives a reason. Each change of this calls [`begin`].
fn is_down(view: &dyn View, subject: Subject) -> Result<bool, FatalError> {
    match subject {
        Subject::Creator(id) => is_creator_hidden(view, id),
        Subject::Drop(_) | Subject::Product(_) => table::has_takedown(view, subject),
    }
}

/// Begins to update the drops of a subject. Emits `VisibilityChanged` for it and its drops, and their own events.
pub(super) fn begin(tx: &mut Tx, entry: &Entry, subject: Subject) -> Result<(), FatalError> {
    if !matches!(subject, Subject::Drop(_)) {
        let is_hidden = is_down(tx, subject)?;
        tx.emit(Event::VisibilityChanged { subject, is_hidden });
    }
    advance(tx, entry, Progress { subject, before: None }, DROPS_AT_ONCE).map(|_| ())
}

/// Processes at most `limit` drops, and returns their number.
fn advance(tx: &mut Tx, entry: &Entry, progress: Progress, limit: usize) -> Result<usize, FatalError> {
    let Progress { subject, before } = progress;
    let (filter, fence) = match subject {
        Subject::Creator(id) => (Filter { creator: Some(id), ..Filter::default() }, Fence::Creator(id)),
        Subject::Product(id) => (Filter { product: Some(id), ..Filter::default() }, Fence::Product(id)),
        Subject::Drop(id) => {
            if let Some(drop) = drops::get(tx, id)? {
                update_drop(tx, entry, &drop)?;
                if let Some(linked_id) = drop.linked_drop_id()
                    && let Some(linked) = drops::get(tx, linked_id)?
                {
                    update_drop(tx, entry, &linked)?;
                }
            }
            return Ok(1);
        }
    };
    let page = drops::list(tx, filter, before, limit)?;
    for drop in &page {
        update_drop(tx, entry, drop)?;
    }
    let has_more = page.len() == limit;
    if has_more {
        tx.put(progress_key(subject), &Progress { subject, before: page.last().map(|drop| drop.id) });
    } else if tx.get(&progress_key(subject))?.is_some() {
        tx.delete(progress_key(subject));
    }
    let is_fenced = has_more && is_down(tx, subject)?;
    drops::set_fence(tx, fence, is_fenced)?;
    Ok(page.len())
}

fn update_drop(tx: &mut Tx, entry: &Entry, drop: &Drop) -> Result<(), FatalError> {
    let marked = drops::set_items_taken_down(tx, entry, drop, must_item_be_down)?;
    let drop = marked.as_ref().unwrap_or(drop);
    let is_hidden = must_be_down(tx, drop)?;
    drops::set_taken_down(tx, entry, drop, is_hidden)?;
    // A drop behind a fence may be marked already, and its streams are still open.
    if is_hidden || drop.takedown.is_some() {
        tx.emit(Event::VisibilityChanged { subject: Subject::Drop(drop.id), is_hidden });
    }
    Ok(())
}

fn has_marked_line(drop: &Drop, order: &Order) -> bool {
    drop.takedown.is_some() || order.lines().any(|line| drop.terms_of(line.sku).is_some_and(ItemTerms::is_taken_down))
}

fn next_progress(view: &dyn View) -> Result<Option<Progress>, FatalError> {
    let rows = rows::rows_before(view, &keys::TAKEDOWN_SWEEP, None, 1)?;
    rows.first().map(|(_, bytes)| codec::decode(bytes, "the progress of a takedown")).transpose()
}

/// Whether [`sweep`] has work.
pub(crate) fn has_work(view: &dyn View) -> Result<bool, FatalError> {
    Ok(next_progress(view)?.is_some() || drops::next_with_payments(view)?.is_some())
}

/// Processes orders or drops within a budget of `limit`. Returns the cost, 0 if there is no work. Earlier writes are flushed:
/// only for ticks.
///
/// Payments in progress are cancelled, since in a rush they would be charged minutes later. Holds are left to expire,
/// so that buyers and the winners of a draw keep them if the takedown was a mistake.
pub(crate) fn sweep(tx: &mut Tx, entry: &Entry, limit: usize) -> Result<usize, FatalError> {
    if let Some((drop, position)) = drops::next_with_payments(tx)? {
        let stored = drops::get(tx, drop)?;
        let is_stopped = |order: &Order| stored.as_ref().is_none_or(|drop| has_marked_line(drop, order));
        let swept = orders::sweep_drop(tx, drop, position, limit, |tx, order| {
            if order.status == Status::Paying && is_stopped(&order) {
                payments::stop_payment(tx, entry, order)?;
            }
            Ok(())
        })?;
        drops::save_payments_progress(tx, drop, swept.stopped_at);
        return Ok(swept.cost.max(1));
    }
    match next_progress(tx)? {
        Some(progress) => Ok(advance(tx, entry, progress, limit.min(DROPS_AT_ONCE))?.max(1)),
        None => Ok(0),
    }
}
