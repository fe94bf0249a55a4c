mod version_6;

use super::schedule::{has_units, items_are_well_formed, storable_terms, storable_time_zone};
use super::types::HOLD_MS_RANGE;
use super::{
    Drop, DropOptions, Edit, Event, NewItem, Phase, Rejection, Reply, Stock, after_payment, corrections, edition,
    item_terms, ledger, of_creator, table,
};
use crate::catalogue::products::Product;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::seller_details;
use crate::storage::state_version;
use crate::{ApplyError, Entry, FatalError, Feature, View};

/// Edits a drop that has not started. While it sells, since state version 3, its end, hold, low-stock threshold and
/// some of its options can be changed, and its limit per customer be raised: orders and their terms stay as they are. So
/// does its time zone, in which receipts are dated. A drop that has not started copies the seller details again.
/// Since state version 5 countries can be added while it sells, and the message after payment be changed after the end.
/// Since state version 6 so can the pickup times, and since state version 7 the closing of a draw whose entries are open.
/// That version also allows [`corrections`] of its rates and its seller, even after the end, and a new cart while it sells.
///
/// Rejects, in this order: `NotFound`, `WrongStatus`, `ChangedSince`, `BadField`, `WrongCurrency`, those of
/// [`item_terms::check`], `BadTerms`, `PickupFixed`, `BadPickup`, `NoSlotLeft`, `DrawFixed`, `DrawTooSoon`,
/// `LimitNotRaised`, `EndsTooEarly`, `BadDraw`, `BadEdition`, `BadEarlyAccess`, `SkuTaken`, `EarlyItemLimit`,
/// `HasEntrants`, `ItemChange`.
///
/// Emits `Edited`. A drop whose new start is not in the future opens with the next tick.
pub(super) fn edit(tx: &mut Tx, entry: &Entry, mut command: Edit) -> Result<Reply, ApplyError> {
    let before = of_creator(tx, command.drop_id, command.creator_id)?;
    let state_version = state_version::current(tx)?;
    let options = command.options.clone().known_in(state_version);
    if !Feature::MovedDraws.is_in(state_version) {
        command.draw = None;
    }
    let concerns_only_buyers =
        has_started(&before) && after_payment::is_only_change(tx, entry, &before, &command, &options);
    let is_allowed = !has_started(&before)
        || can_change_while_selling(tx, entry, &before, &command, &options)?
        || concerns_only_buyers && before.phase != Phase::Cancelled;
    ensure(is_allowed, Rejection::WrongStatus { status: before.status() })?;
    let is_current = command.expected_version.is_none_or(|version| version == before.version);
    ensure(is_current, Rejection::ChangedSince { version: before.version })?;
    command.time_zone = storable_time_zone(tx, command.time_zone)?;
    ensure(options.are_valid() && options.unlisted.is_none(), Rejection::BadField)?;
    if concerns_only_buyers {
        return after_payment::change(tx, entry, &before, command, options);
    }
    let mut drop = with_new_fields(tx, entry, &before, &command, &options)?;
    let drafts = edit_item_terms(tx, &before, &mut drop, &command, &options)?;
    edit_sale_terms(tx, entry, &before, &mut drop, &command)?;
    let slot_changes = super::slot_changes::decide(tx, entry, &before, &mut drop, &options)?;
    if let Some(terms) = &command.draw {
        super::draw_link::move_closing(entry, &mut drop, terms)?;
    }
    edit_seller(tx, &before, &mut drop, &command, &options)?;
    ensure_rules_fit(entry, &before, &drop)?;
    let has_new_stock = command.items.is_some() || drop.is_timed_edition() != before.is_timed_edition();
    let mut stock = edit_stock(tx, &before, &mut drop, command.items)?;
    super::early::follow_edit(tx, entry, &before, &mut drop, &mut stock)?;
    super::room::ensure_entrants_stay(tx, &before, &drop, &stock)?;
    // No rejections from here on.
    item_terms::publish(tx, entry, &drop, &drafts)?;
    item_terms::remember_tax_classes(tx, entry, Some(&before), &drop)?;
    drop.low_stock_notified &= drop.for_sale(&stock) <= drop.low_stock_threshold;
    drop.sold_out &= drop.for_sale(&stock) == 0;
    // A new stock begins a new ledger.
    drop.moved_units.take_if(|_| has_new_stock);
    if tx.has(Feature::ShortenedHolds) {
        drop.note_shorter_hold(entry, before.hold_ms);
    }
    corrections::remember(tx, entry, &before, &mut drop)?;
    table::put(tx, &drop, Some(&before));
    table::put_stock(tx, drop.id, &stock);
    if has_new_stock {
        ledger::record_stock(tx, entry, &drop, &stock);
    }
    super::waitlist_link::reconsider_after_edit(tx, entry, &before, &drop)?;
    super::announcements::after_edit(tx, &before, &drop, &slot_changes)?;
    tx.emit(edited_event(&before, &drop, state_version));
    Ok(Reply::Changed(drop, stock))
}

impl Drop {
    /// Records until when carts may be held for the former time, if an edit has shortened that while the drop sells.
    pub(super) fn note_shorter_hold(&mut self, entry: &Entry, former_ms: u64) {
        if has_started(self) && self.has_cart() && self.hold_ms < former_ms {
            self.longer_holds_end_at = self.longer_holds_end_at.max(Some(entry.now.after_ms(former_ms)));
        }
    }
}

fn has_started(drop: &Drop) -> bool {
    drop.phase != Phase::Scheduled
}

/// Whether the drop sells, and the command changes nothing that its buyers were promised.
fn can_change_while_selling(
    view: &dyn View,
    entry: &Entry,
    drop: &Drop,
    command: &Edit,
    options: &DropOptions,
) -> Result<bool, FatalError> {
    let is_selling = matches!(drop.phase, Phase::Live | Phase::Paused) && drop.ends_at > entry.now;
    let can_change_terms = if Feature::Bills.is_active(view)? {
        command.terms.as_ref().is_none_or(|terms| terms.only_correct(drop))
    } else {
        version_6::can_change_terms(view, drop, command, options)?
    };

    // A new cart takes nothing from buyers, whereas orders with several lines need theirs to stay.
    let mut options = options.clone();
    if options.cart == Some(true) && Feature::Parcels.is_active(view)? {
        options.cart = None;
    }

    Ok(is_selling
        && Feature::DropChanges.is_active(view)?
        && command.starts_at.is_none()
        && command.items.is_none()
        && can_change_terms
        && options.can_change_while_selling())
}

/// The drop with the fields and options that the command sets. Rejects, in this order: `WrongCurrency`, `BadField`.
fn with_new_fields(
    tx: &Tx,
    entry: &Entry,
    before: &Drop,
    command: &Edit,
    options: &DropOptions,
) -> Result<Drop, ApplyError> {
    let unit_price = options.price.unwrap_or(before.unit_price);
    ensure(unit_price.currency == before.unit_price.currency, Rejection::WrongCurrency)?;
    let starts_at = command.starts_at.unwrap_or(before.starts_at);
    let new_time_zone = command.time_zone.clone().filter(|_| !has_started(before));
    let drop = Drop {
        unit_price,
        starts_at: if has_started(before) { starts_at } else { starts_at.max(entry.now) },
        ends_at: command.ends_at.unwrap_or(before.ends_at),
        per_customer_limit: command.per_customer_limit.unwrap_or(before.per_customer_limit),
        hold_ms: command.hold_ms.unwrap_or(before.hold_ms),
        low_stock_threshold: command.low_stock_threshold.unwrap_or(before.low_stock_threshold),
        version: entry.index,
        time_zone: new_time_zone.or_else(|| before.time_zone.clone()),
        options: before.options.clone().changed_by(options.clone()),
        set_aside: before.set_aside.filter(|_| command.items.is_none()),
        ..before.clone()
    };
    let items_fit = command.items.as_deref().map_or(Ok(true), |items| items_are_well_formed(tx, items))?;
    // All units of a main drop can be in its early access.
    let is_stocked = drop.early_drop_id.is_some() || command.items.as_deref().is_none_or(has_units);
    ensure(items_fit && is_stocked && HOLD_MS_RANGE.contains(&drop.hold_ms), Rejection::BadField)?;
    Ok(drop)
}

/// Checks new item terms, or fits the present ones to new items or a new price. Returns the drafts that they publish.
///
/// Rejects, in this order: `BadField`, those of [`item_terms::check`].
fn edit_item_terms(
    tx: &Tx,
    before: &Drop,
    drop: &mut Drop,
    command: &Edit,
    options: &DropOptions,
) -> Result<Vec<Product>, ApplyError> {
    if options.item_terms.is_none() {
        if command.items.is_some() {
            drop.options.item_terms = None;
        } else {
            drop.reprice_cover_items(before.unit_price);
        }
        return Ok(Vec::new());
    }
    let fits = match &command.items {
        _ if drop.item_terms().is_empty() => true,
        Some(items) => item_terms::are_for(drop.item_terms(), items.iter().map(|item| item.sku.as_str())),
        None => {
            let stock = table::stock(tx, drop.id)?;
            item_terms::are_for(drop.item_terms(), stock.0.iter().map(|item| item.sku.as_str()))
        }
    };
    ensure(fits, Rejection::BadField)?;
    item_terms::check(tx, drop, drop.item_terms(), before.product_ids())
}

/// Merges the sale terms, and fits the end to the pickup. Rejects, in this order: `BadTerms`, `PickupFixed`, `BadPickup`.
fn edit_sale_terms(tx: &Tx, entry: &Entry, before: &Drop, drop: &mut Drop, command: &Edit) -> Result<(), ApplyError> {
    drop.terms = storable_terms(tx, entry, before.terms.as_deref(), command.terms.clone())?;
    if tx.has(Feature::Bills) {
        drop.keep_base_postage(before);
    }
    super::pickup::ensure_same_place(drop, before)?;
    super::pickup::fit_end(drop, command.ends_at.is_none().then_some(before))
}

/// Sets the account that buyers pay if the drop begins or ceases to cost money, and copies the seller details.
fn edit_seller(
    tx: &Tx,
    before: &Drop,
    drop: &mut Drop,
    command: &Edit,
    options: &DropOptions,
) -> Result<(), ApplyError> {
    let has_new_prices = options.price.is_some() || drop.item_terms() != before.item_terms();
    if drop.is_paid() && !before.is_paid() {
        drop.settlement = crate::books::connect::settlement(tx, drop.creator_id, command.seller_terms.clone())?;
    } else if has_new_prices && !drop.is_paid() {
        drop.settlement = None;
    }
    if !has_started(before) || tx.has(Feature::Bills) {
        drop.seller_details = seller_details::for_drop(tx, drop.creator_id)?;
    }
    Ok(())
}

/// Rejects, in this order: `LimitNotRaised`, `EndsTooEarly`, `BadDraw`, `BadEdition`.
fn ensure_rules_fit(entry: &Entry, before: &Drop, drop: &Drop) -> Result<(), ApplyError> {
    // The units of buyers are counted only for drops with a limit.
    let limit = before.per_customer_limit;
    let is_raised = drop.per_customer_limit == limit || limit != 0 && drop.per_customer_limit > limit;
    ensure(!has_started(before) || is_raised, Rejection::LimitNotRaised { limit })?;
    ensure(drop.ends_at > drop.starts_at.max(entry.now), Rejection::EndsTooEarly)?;
    let awaited_draw = drop.draw.as_ref().filter(|draw| draw.drawn_at.is_none());
    let draw_fits = awaited_draw.is_none_or(|draw| draw.fits(drop.starts_at, drop.ends_at));
    ensure(draw_fits, Rejection::BadDraw)?;
    edition::ensure_well_formed(drop)?;
    super::room::ensure_well_formed(drop)
}

/// The stock after the edit. A timed edition needs new items to get quantities again. Rejects: `BadEdition`.
fn edit_stock(tx: &Tx, before: &Drop, drop: &mut Drop, items: Option<Vec<NewItem>>) -> Result<Stock, ApplyError> {
    if let Some(items) = items {
        return Ok(drop.new_stock(items.into_iter().map(|item| (item.sku, item.stock))));
    }
    let stock = table::stock(tx, drop.id)?;
    if drop.is_timed_edition() == before.is_timed_edition() {
        return Ok(stock);
    }
    ensure(drop.is_timed_edition(), Rejection::BadEdition)?;
    drop.set_aside = None;
    Ok(drop.new_stock(stock.0.into_iter().map(|item| (item.sku, item.stock))))
}

/// `Edited`, with the values that have changed.
fn edited_event(before: &Drop, drop: &Drop, state_version: u32) -> Event {
    let has_drop_changes = Feature::DropChanges.is_in(state_version);
    let has_new_limit = drop.per_customer_limit != before.per_customer_limit;
    Event::Edited {
        drop_id: drop.id,
        creator_id: drop.creator_id,
        starts_at: (drop.starts_at != before.starts_at).then_some(drop.starts_at),
        ends_at: (has_drop_changes && drop.ends_at != before.ends_at).then_some(drop.ends_at),
        per_customer_limit: (has_drop_changes && has_new_limit).then_some(drop.per_customer_limit),
        hold_ms: (has_drop_changes && drop.hold_ms != before.hold_ms).then_some(drop.hold_ms),
        draw_at: if drop.draw == before.draw { None } else { drop.draw.as_ref().map(|draw| draw.closes_at) },
        items: None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, change_status, draw_terms, drop, empty_edit, terms};
    use crate::selling::drops::{Command, NewTerms, Schedule, Status, get};
    use crate::selling::orders;

    #[test]
    fn started_drop_cannot_be_edited_before_state_version_3() {
        let mut machine = Machine::at_version(2).and_drop(5);
        assert_eq!(
            machine.run(Command::Edit(empty_edit())),
            Err(Rejection::WrongStatus { status: Status::Live }.into())
        );
    }

    /// A live drop that ends in ten seconds, with a limit of two.
    fn selling() -> Machine {
        let mut machine = Machine::with_product();
        let ends_at = Some(machine.now.after_ms(10_000));
        let schedule = Schedule { ends_at, per_customer_limit: 2, low_stock_threshold: 4, ..drop(1) };
        machine.run(Command::Schedule(schedule)).expect("the creator is allowed");
        machine
    }

    #[test]
    fn rules_of_a_drop_can_be_changed_while_it_sells() {
        let mut machine = selling();
        let first = machine.place(1, 1, 2).expect("two are allowed");
        assert_eq!(machine.place(2, 1, 1), Err(orders::Rejection::LimitReached { limit: 2 }.into()));
        let ends_at = machine.now.after_ms(90_000);
        let (per_customer_limit, hold_ms) = (Some(3), Some(30_000));
        let edit = Edit { ends_at: Some(ends_at), per_customer_limit, hold_ms, ..empty_edit() };
        machine.run(Command::Edit(edit.clone())).expect("it is live");
        assert_eq!(machine.order(1).hold_expires_at, first.hold_expires_at, "a hold stays as it was promised");
        machine.now.0 += 20_000;
        machine.tick();
        let second = machine.place(2, 1, 1).expect("three are allowed, and the drop has not ended");
        assert_eq!(second.hold_expires_at, machine.now.after_ms(30_000));
        machine.run(Command::Pause(change_status())).expect("it is live");
        machine.run(Command::Edit(edit)).expect("a paused drop may be edited, too");
        machine.now = ends_at;
        let ended = Err(Rejection::WrongStatus { status: Status::Paused }.into());
        assert_eq!(machine.run(Command::Edit(empty_edit())), ended, "its end does not wait for the tick");
    }

    #[test]
    fn promises_to_buyers_are_kept_while_a_drop_sells() {
        let mut machine = selling();
        let now = machine.now;
        let wrong_status = || Rejection::WrongStatus { status: Status::Live };
        let item = NewItem { sku: "default".into(), stock: 9 };
        for (edit, rejection) in [
            (Edit { starts_at: Some(now.after_ms(1)), ..empty_edit() }, wrong_status()),
            (Edit { items: Some(vec![item]), ..empty_edit() }, wrong_status()),
            (
                Edit { terms: Some(NewTerms { ships_by: Some(30), ..NewTerms::default() }), ..empty_edit() },
                wrong_status(),
            ),
            (Edit { terms: Some(NewTerms { ships_by: None, ..terms() }), ..empty_edit() }, wrong_status()),
            (Edit { per_customer_limit: Some(1), ..empty_edit() }, Rejection::LimitNotRaised { limit: 2 }),
            (Edit { per_customer_limit: Some(0), ..empty_edit() }, Rejection::LimitNotRaised { limit: 2 }),
            (Edit { ends_at: Some(now), ..empty_edit() }, Rejection::EndsTooEarly),
        ] {
            assert_eq!(machine.run(Command::Edit(edit)), Err(rejection.into()));
        }
        let unlimited = Schedule { drop_id: crate::DropId::from_u128(2), ..drop(1) };
        let edit = Edit { drop_id: unlimited.drop_id, per_customer_limit: Some(2), ..empty_edit() };
        machine.run(Command::Schedule(unlimited)).expect("the creator is allowed");
        assert_eq!(machine.run(Command::Edit(edit)), Err(Rejection::LimitNotRaised { limit: 0 }.into()));
    }

    #[test]
    fn lower_threshold_arms_the_low_stock_alert_again() {
        let mut machine = selling();
        machine.place(1, 1, 1).expect("there are five");
        machine.run(Command::Edit(Edit { low_stock_threshold: Some(3), ..empty_edit() })).expect("it is live");
        machine.place(2, 2, 1).expect("there are four");
        assert_eq!(machine.event_count("LowStock"), 2);
    }

    #[test]
    fn terms_and_offers_change_nothing_before_state_version_3() {
        let state_after = |terms: Option<NewTerms>| {
            let options = DropOptions::default().offer_ms(terms.as_ref().map(|_| 600_000));
            let mut machine = Machine::at_version(2).and_product();
            let planned = Schedule { starts_at: Some(machine.now.after_ms(10)), terms: terms.clone(), ..drop(1) };
            machine.run(Command::Schedule(planned)).expect("the creator is allowed");
            let edit = Edit { ends_at: Some(machine.now.after_ms(99)), terms, options, ..empty_edit() };
            machine.run(Command::Edit(edit)).expect("it has not started");
            machine.view
        };
        assert_eq!(state_after(Some(terms())), state_after(None), "also the hash, and what is audited");
    }

    #[test]
    fn terms_of_a_scheduled_drop_are_merged() {
        let mut machine = Machine::with_product();
        let soon = machine.now.after_ms(10);
        let planned = Schedule { starts_at: Some(soon), terms: Some(terms()), ..drop(1) };
        machine.run(Command::Schedule(planned)).expect("the creator is allowed");
        let new = NewTerms { tax_rate: Some(7_000), seller: Some(String::new()), ..NewTerms::default() };
        machine.run(Command::Edit(Edit { terms: Some(new), ..empty_edit() })).expect("it has not started");
        let drop = get(&machine.view, drop(1).drop_id).expect("in-memory reads do not fail").expect("it exists");
        let stored = drop.terms.expect("it has terms");
        assert_eq!((stored.ships_to.len(), stored.ships_by), (2, terms().ships_by));
        assert_eq!((stored.tax_rate, stored.seller), (Some(7_000), None));
    }

    #[test]
    fn rescheduled_drop_opens_at_its_new_start() {
        let mut machine = Machine::with_product();
        let (soon, later) = (machine.now.after_ms(10), machine.now.after_ms(100));
        machine.run(Command::Schedule(Schedule { starts_at: Some(soon), ..drop(1) })).expect("the creator is allowed");
        machine.run(Command::Edit(Edit { starts_at: Some(later), ..empty_edit() })).expect("it has not started");
        let mut status_at = |now| {
            machine.now = now;
            machine.tick();
            get(&machine.view, drop(1).drop_id).expect("in-memory reads do not fail").expect("it exists").status()
        };
        assert_eq!((status_at(soon), status_at(later)), (Status::Upcoming, Status::Live));
    }

    #[test]
    fn time_zone_of_a_drop_is_kept_unless_changed() {
        let mut machine = Machine::with_product();
        let (soon, later) = (machine.now.after_ms(10), machine.now.after_ms(100));
        let (berlin, tokyo) = (Some("Europe/Berlin".to_owned()), Some("Asia/Tokyo".to_owned()));
        let planned = Schedule { starts_at: Some(soon), time_zone: berlin.clone(), ..drop(1) };
        machine.run(Command::Schedule(planned)).expect("the creator is allowed");
        for (time_zone, then) in [(None, &berlin), (tokyo.clone(), &tokyo)] {
            machine
                .run(Command::Edit(Edit { starts_at: Some(later), time_zone, ..empty_edit() }))
                .expect("it has not started");
            let drop = get(&machine.view, drop(1).drop_id).expect("in-memory reads do not fail").expect("it exists");
            assert_eq!(drop.time_zone, *then);
        }
    }

    #[test]
    fn time_zone_of_a_drop_that_sells_stays() {
        for time_zone in [None, Some("Europe/Berlin".to_owned())] {
            let mut machine = Machine::with_product();
            let schedule = Schedule { time_zone: time_zone.clone(), ..drop(1) };
            machine.run(Command::Schedule(schedule)).expect("the creator is allowed");
            let ends_at = Some(machine.now.after_ms(100));
            let edit = Edit { ends_at, time_zone: Some("Asia/Tokyo".to_owned()), ..empty_edit() };
            machine.run(Command::Edit(edit)).expect("the end can be moved");
            let stored = get(&machine.view, drop(1).drop_id).expect("in-memory reads do not fail").expect("it exists");
            assert_eq!(stored.time_zone, time_zone, "receipts keep their day");
        }
    }

    #[test]
    fn end_of_a_drop_can_be_moved_before_its_draw_once_that_has_come() {
        let mut machine = Machine::with_draw(5);
        let round_at = draw_terms(machine.now).round_at;
        let end = |ends_at| Command::Edit(Edit { ends_at: Some(ends_at), ..empty_edit() });
        assert_eq!(machine.run(end(round_at)), Err(Rejection::BadDraw.into()));
        machine.run(end(round_at.after_ms(9_000))).expect("it is later");
        machine.close_draw();
        assert_eq!(machine.run(end(round_at)), Err(Rejection::BadDraw.into()), "it is closed, and has not come");
        machine.finish_draw();
        machine.run(end(round_at.after_ms(1))).expect("the draw has come");
    }

    #[test]
    fn edit_of_a_stale_version_is_rejected() {
        let mut machine = Machine::with_product();
        let soon = machine.now.after_ms(10);
        machine.run(Command::Schedule(Schedule { starts_at: Some(soon), ..drop(1) })).expect("the creator is allowed");
        let stale = machine.run(Command::Edit(Edit { expected_version: Some(1), ..empty_edit() }));
        assert!(matches!(stale, Err(crate::Rejection::Drops(Rejection::ChangedSince { .. }))));
    }
}
