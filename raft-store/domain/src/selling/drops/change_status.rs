//! Changes by the creator: pause, resume, end, cancel, delay.

use super::schedule::is_foreseeable;
use super::types::TERMS_TEXT_MAX;
use super::{
    ChangeStatus, Delay, Drop, Event, Phase, Rejection, Reply, Stock, cancellation, of_creator, table, transitions,
    waitlist_link,
};
use crate::books::connect;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::values::length;
use crate::{ApplyError, Entry, Feature};

const NOT_CANCELLED: [Phase; 4] = [Phase::Scheduled, Phase::Live, Phase::Paused, Phase::Ended];

/// Pauses the sale; held units stay held.
///
/// Rejects, in this order: `NotFound`, `WrongStatus`. Emits `Paused`.
pub(super) fn pause(tx: &mut Tx, entry: &Entry, command: ChangeStatus) -> Result<Reply, ApplyError> {
    change(tx, entry, command, &[Phase::Live], |tx, drop, _| {
        drop.phase = Phase::Paused;
        tx.emit(Event::Paused { drop_id: drop.id, creator_id: drop.creator_id });
        Ok(())
    })
}

/// Resumes a paused sale.
///
/// Rejects, in this order: `NotFound`, `WrongStatus`, `TakenDown`. Emits `Live`.
pub(super) fn resume(tx: &mut Tx, entry: &Entry, command: ChangeStatus) -> Result<Reply, ApplyError> {
    change(tx, entry, command, &[Phase::Paused], |tx, drop, stock| {
        ensure(!super::is_stopped(tx, drop)?, Rejection::TakenDown)?;
        connect::can_charge(tx, drop.stripe_account())??;
        reopen(tx, entry, drop, stock);
        Ok(())
    })
}

pub(super) fn reopen(tx: &mut Tx, entry: &Entry, drop: &mut Drop, stock: &Stock) {
    drop.sold_out = drop.for_sale(stock) == 0;
    drop.awaits_early_check = None;
    drop.set_aside_at_restore = None;
    transitions::open(tx, entry, drop);
    waitlist_link::notify_units_freed(tx, drop);
}

/// Ends a sale; held units can still be paid for.
///
/// Rejects, in this order: `NotFound`, `WrongStatus`. Emits `Ended`.
pub(super) fn end(tx: &mut Tx, entry: &Entry, command: ChangeStatus) -> Result<Reply, ApplyError> {
    change(tx, entry, command, &[Phase::Live, Phase::Paused], |tx, drop, _| {
        transitions::end(tx, entry, drop);
        Ok(())
    })
}

/// Cancels a drop with its early access. Its orders, which may be many, are cancelled by ticks.
///
/// Rejects, in this order: `NotFound`, `WrongStatus`. Emits `Cancelled`.
pub(super) fn cancel(tx: &mut Tx, entry: &Entry, command: ChangeStatus) -> Result<Reply, ApplyError> {
    cancel_from(tx, entry, command, &[Phase::Scheduled, Phase::Live, Phase::Paused])
}

/// Like [`cancel`], for operators: any creator's drop, even after its end.
pub(crate) fn cancel_any(tx: &mut Tx, entry: &Entry, drop_id: crate::DropId) -> Result<(Drop, Stock), ApplyError> {
    let creator_id = table::get(tx, drop_id)?.ok_or(Rejection::NotFound)?.creator_id;
    let (Reply::Changed(drop, stock) | Reply::Scheduled(drop, stock)) =
        cancel_from(tx, entry, ChangeStatus { drop_id, creator_id }, &NOT_CANCELLED)?;
    Ok((drop, stock))
}

fn cancel_from(tx: &mut Tx, entry: &Entry, command: ChangeStatus, phases: &[Phase]) -> Result<Reply, ApplyError> {
    let before = of_creator(tx, command.drop_id, command.creator_id)?;
    let reply = cancel_with_early_access(tx, entry, command, phases)?;
    if let Some(main_id) = before.main_drop_id
        && before.phase == Phase::Scheduled
        && before.takedown.is_none()
        && Feature::MovedUnits.is_active(tx)?
    {
        super::early::unlink(tx, entry, main_id)?;
        return Ok(waitlist_link::refresh_reply(tx, reply)?);
    }
    Ok(reply)
}

fn cancel_with_early_access(
    tx: &mut Tx,
    entry: &Entry,
    command: ChangeStatus,
    phases: &[Phase],
) -> Result<Reply, ApplyError> {
    change(tx, entry, command, phases, |tx, drop, stock| {
        if let Some(early_id) = drop.early_drop_id
            && super::early::get_linked(tx, early_id)?.phase != Phase::Cancelled
        {
            let early = ChangeStatus { drop_id: early_id, creator_id: drop.creator_id };
            cancel_with_early_access(tx, entry, early, &NOT_CANCELLED)?;
        }
        if drop.phase != Phase::Ended {
            super::announcements::after_end(tx, drop);
        }
        drop.phase = Phase::Cancelled;
        // The stock does not count an order whose units were all given up and restocked, although its money was kept.
        if Feature::GivenUpUnits.is_active(tx)? || stock.0.iter().any(|item| item.held + item.sold > 0) {
            cancellation::begin_cancellation(tx, drop.id);
        }
        waitlist_link::notify_drop_over(tx, drop);
        tx.emit(Event::Cancelled { drop_id: drop.id, creator_id: drop.creator_id });
        Ok(())
    })
}

/// Promises a later day by which everything is sent, also after the drop has ended, and for its early access too.
///
/// Rejects, in this order: `NotFound`, `WrongStatus`, `NeedsNoParcel`, `NotLater`, `BadTerms`. Emits `Delayed`.
pub(super) fn delay(tx: &mut Tx, entry: &Entry, command: Delay) -> Result<Reply, ApplyError> {
    let Delay { drop_id, creator_id, ships_by, reason } = command;
    let before = of_creator(tx, drop_id, creator_id)?;
    ensure(before.phase != Phase::Cancelled, Rejection::WrongStatus { status: before.status() })?;
    let mut terms = before.terms.clone().filter(|_| before.ships()).ok_or(Rejection::NeedsNoParcel)?;
    ensure(ships_by > terms.ships_by.unwrap_or_default(), Rejection::NotLater)?;
    let has_reason = !reason.is_empty() && length::at_most(tx, TERMS_TEXT_MAX, &reason)?;
    ensure(has_reason && is_foreseeable(entry, ships_by), Rejection::BadTerms)?;
    // No rejections from here on.
    (terms.ships_by, terms.delay_reason) = (Some(ships_by), Some(reason.clone()));
    let drop = Drop { terms: Some(terms), version: entry.index, ..before.clone() };
    table::put(tx, &drop, Some(&before));
    tx.emit(Event::Delayed { drop_id, creator_id, ships_by, reason: reason.clone() });
    if let Some(early_id) = drop.early_drop_id {
        let early = super::early::get_linked(tx, early_id)?;
        let is_later = early.terms.as_ref().is_some_and(|terms| terms.ships_by < Some(ships_by));
        if early.phase != Phase::Cancelled && early.ships() && is_later {
            delay(tx, entry, Delay { drop_id: early_id, creator_id, ships_by, reason })?;
        }
    }
    let stock = table::stock(tx, drop_id)?;
    Ok(Reply::Changed(drop, stock))
}

fn change(
    tx: &mut Tx,
    entry: &Entry,
    command: ChangeStatus,
    from: &[Phase],
    apply: impl FnOnce(&mut Tx, &mut Drop, &Stock) -> Result<(), ApplyError>,
) -> Result<Reply, ApplyError> {
    let before = of_creator(tx, command.drop_id, command.creator_id)?;
    ensure(from.contains(&before.phase), Rejection::WrongStatus { status: before.status() })?;
    let stock = table::stock(tx, before.id)?;
    let mut drop = before.clone();
    apply(tx, &mut drop, &stock)?;
    drop.version = entry.index;
    table::put(tx, &drop, Some(&before));
    if before.phase == Phase::Paused {
        super::restore::after_early_check(tx, entry, &drop)?;
    }
    Ok(Reply::Changed(drop, stock))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, change_status, terms};
    use crate::selling::drops::{Command, Restock, SHIPS_BY_DAYS_MAX, Status, get};
    use crate::selling::orders;

    #[test]
    fn paused_drop_sells_nothing_until_resumed() {
        let mut machine = Machine::with_drop(5);
        machine.run(Command::Pause(change_status())).expect("it is live");
        assert_eq!(machine.place(1, 1, 1), Err(orders::Rejection::Paused.into()));
        machine.run(Command::Resume(change_status())).expect("it is paused");
        machine.place(2, 1, 1).expect("it is live");
    }

    #[test]
    fn ended_drop_sells_nothing_and_stays_ended() {
        let mut machine = Machine::with_drop(5);
        machine.run(Command::End(change_status())).expect("it is live");
        assert_eq!(machine.place(1, 1, 1), Err(orders::Rejection::Ended.into()));
        let no = Err(Rejection::WrongStatus { status: Status::Ended }.into());
        for command in
            [Command::End(change_status()), Command::Pause(change_status()), Command::Resume(change_status())]
        {
            assert_eq!(machine.run(command), no);
        }
    }

    #[test]
    fn cancelled_drop_sells_nothing() {
        let mut machine = Machine::with_drop(5);
        machine.place(1, 1, 1).expect("there are five");
        machine.run(Command::Cancel(change_status())).expect("it is live");
        assert_eq!(machine.place(2, 2, 1), Err(orders::Rejection::Ended.into()));
        assert_eq!(
            machine.run(Command::Cancel(change_status())),
            Err(Rejection::WrongStatus { status: Status::Cancelled }.into())
        );
    }

    #[test]
    fn promised_day_can_only_be_moved_back_and_with_a_reason() {
        let delay = |ships_by, reason: &str| {
            let ChangeStatus { drop_id, creator_id } = change_status();
            Command::Delay(Delay { drop_id, creator_id, ships_by, reason: reason.into() })
        };
        let promised = terms().ships_by.expect("it is promised");
        assert_eq!(
            Machine::with_drop(1).run(delay(promised, "The glass arrived broken.")),
            Err(Rejection::NeedsNoParcel.into())
        );
        let mut machine = Machine::with_parcels(1);
        machine.run(Command::End(change_status())).expect("it is live");
        let long = "x".repeat(TERMS_TEXT_MAX + 1);
        for (invalid, rejection) in [
            (delay(promised, "later"), Rejection::NotLater),
            (delay(promised + 1, ""), Rejection::BadTerms),
            (delay(promised + 1, &long), Rejection::BadTerms),
            (delay(machine.now.day() + SHIPS_BY_DAYS_MAX + 1, "later"), Rejection::BadTerms),
        ] {
            assert_eq!(machine.run(invalid), Err(rejection.into()));
        }
        machine.run(delay(promised + 7, "The glass arrived broken.")).expect("it is later");
        let drop = get(&machine.view, change_status().drop_id).expect("in-memory reads do not fail");
        let terms = drop.and_then(|drop| drop.terms).expect("it has terms");
        assert_eq!(
            (terms.ships_by, terms.delay_reason.as_deref()),
            (Some(promised + 7), Some("The glass arrived broken."))
        );
        assert_eq!(machine.event_count("Delayed"), 1);
    }

    #[test]
    fn restocked_drop_is_no_longer_sold_out() {
        let mut machine = Machine::with_drop(1);
        machine.place(1, 1, 1).expect("there is one");
        assert_eq!(machine.place(2, 2, 1), Err(orders::Rejection::SoldOut.into()));
        let restock = Restock {
            drop_id: change_status().drop_id,
            creator_id: change_status().creator_id,
            sku: "default".into(),
            quantity: 2,
        };
        machine.run(Command::Restock(restock)).expect("it is live");
        machine.place(3, 2, 1).expect("there are two more");
        assert_eq!(machine.event_count("Restocked"), 1);
    }
}
