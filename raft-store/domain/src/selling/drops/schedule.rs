use std::collections::BTreeSet;

use super::types::{
    DESTINATIONS_MAX, DESTINATIONS_MAX_WITHOUT_REGIONS, HOLD_MS_RANGE, ITEMS_MAX, ITEMS_MAX_WITHOUT_CARTS,
    SHIPS_BY_DAYS_MAX, SKU_MAX, STOCK_MAX, TAX_RATE_MAX, TERMS_TEXT_MAX, ZONE_MAX,
};
use super::{
    Destination, Drop, DropOptions, Event, NewItem, NewTerms, Phase, Rejection, Reply, SaleTerms, Schedule, UnitsFrom,
    item_terms, ledger, moves, table, transitions,
};
use crate::books::connect;
use crate::catalogue::products;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::seller_details;
use crate::storage::state_version;
use crate::values::length;
use crate::{ApplyError, DropId, Entry, FatalError, Feature, PRICE_MAX, Timestamp, View};

/// Schedules a drop of a product, by default at the product's current price; it is live at once if it starts now or
/// earlier. Products that are drafts are published, as far as the drop is.
///
/// Rejects, in this order: `products::NotFound`, `products::Retired`, `BadField`, `BadTerms`, `EndsTooEarly`,
/// `BadDraw`, `IdTaken`, `WrongCurrency`, those of [`item_terms::check`], `connect::Inactive`, `BadPickup`,
/// `BadEdition`, `BadEarlyAccess`, `TakenDown`, `PickupFixed`, `SkuTaken`. Those of [`moves::check`] come before
/// `BadEarlyAccess`, and before them `BadRepeat` and `RunExists`. Emits `Scheduled` or `Live`.
pub(super) fn schedule(tx: &mut Tx, entry: &Entry, command: Schedule) -> Result<Reply, ApplyError> {
    let product = products::for_sale_by(tx, command.product_id, command.creator_id)?;
    let starts_at = command.starts_at.unwrap_or(entry.now).max(entry.now);
    let ends_at = command.ends_at.unwrap_or(Timestamp::NEVER);
    let items_fit = items_are_well_formed(tx, &command.items)? && has_units(&command.items);
    ensure(items_fit && HOLD_MS_RANGE.contains(&command.hold_ms), Rejection::BadField)?;
    let time_zone = storable_time_zone(tx, command.time_zone)?;
    let state_version = state_version::current(tx)?;
    let mut options = command.options.known_in(state_version).without_slot_ids();
    let skus = command.items.iter().map(|item| item.sku.as_str());
    let new_terms = options.item_terms.as_deref().unwrap_or_default();
    ensure(options.are_valid() && (new_terms.is_empty() || item_terms::are_for(new_terms, skus)), Rejection::BadField)?;
    let terms = storable_terms(tx, entry, None, command.terms)?;
    ensure(ends_at > starts_at, Rejection::EndsTooEarly)?;
    let draw = command.draw.filter(|_| Feature::Draws.is_in(state_version));
    let draw_fits = draw
        .as_ref()
        .is_none_or(|draw| draw.fits(starts_at, ends_at) && draw.closed_at.is_none() && draw.drawn_at.is_none());
    ensure(draw_fits, Rejection::BadDraw)?;
    ensure(table::get(tx, command.drop_id)?.is_none(), Rejection::IdTaken)?;
    let main_drop_id = command.main_drop_id.filter(|_| Feature::EarlyAccess.is_in(state_version));
    if let Some(main_id) = main_drop_id {
        super::unlisted::inherit(tx, &mut options, command.creator_id, main_id, Rejection::BadEarlyAccess)?;
    }
    if let Some(repeat) = &command.repeats {
        super::unlisted::inherit(tx, &mut options, command.creator_id, repeat.drop_id, Rejection::BadRepeat)?;
    }
    ensure(options.price.is_none_or(|price| price.currency == product.price.currency), Rejection::WrongCurrency)?;
    let unit_price = options.price.or(super::price::inherited(tx, main_drop_id)?).unwrap_or(product.price);
    let mut drop = Drop {
        id: command.drop_id,
        creator_id: command.creator_id,
        product_id: product.id,
        unit_price,
        phase: Phase::Scheduled,
        sold_out: false,
        low_stock_notified: false,
        starts_at,
        ends_at,
        per_customer_limit: command.per_customer_limit,
        hold_ms: command.hold_ms,
        low_stock_threshold: command.low_stock_threshold,
        created_at: entry.now,
        version: entry.index,
        waitlisted_items: None,
        time_zone,
        terms,
        options: DropOptions::default().changed_by(options),
        has_ledger: Feature::StockLedger.is_in(state_version).then_some(true),
        seller_details: seller_details::for_drop(tx, command.creator_id)?,
        set_aside: None,
        takedown: None,
        waits_end_at: None,
        main_drop_id,
        early_drop_id: None,
        moved_units: None,
        room_closed_at: None,
        head_start: None,
        blocked_items: None,
        kept_units: None,
        longer_holds_end_at: None,
        moved_items: None,
        awaits_early_check: None,
        has_main_units: None,
        run: None,
        settlement: None,
        draw,
        terms_at_opening: None,
        set_aside_at_restore: None,
        shelf_marks: None,
        product_skus: None,
    };
    let drafts = item_terms::check(tx, &drop, drop.item_terms(), BTreeSet::from([product.id]))?;
    if drop.is_paid() {
        drop.settlement = connect::settlement(tx, command.creator_id, command.seller_terms)?;
    }
    super::pickup::fit_end(&mut drop, None)?;
    ensure(drop.draw.as_ref().is_none_or(|draw| draw.fits(starts_at, drop.ends_at)), Rejection::BadDraw)?;
    super::edition::ensure_well_formed(&drop)?;
    super::room::ensure_well_formed(&drop)?;
    let repeats = if tx.has(Feature::Series) { command.repeats } else { None };
    if let Some(repeat) = &repeats {
        super::series::check(tx, entry, repeat, &mut drop)?;
    }
    if tx.has(Feature::Bills)
        && let Some(original_id) = main_drop_id.or(repeats.as_ref().map(|repeat| repeat.drop_id))
        && let Some(original) = table::get(tx, original_id)?
    {
        drop.keep_base_postage(&original);
    }
    let stock = drop.new_stock(command.items.into_iter().map(|item| (item.sku, item.stock)));
    let units_from = command.units_from.filter(|_| Feature::MovedUnits.is_in(state_version));
    if let Some(from) = &units_from {
        moves::check(tx, from, &drop, &stock)?;
        drop.has_main_units = main_drop_id.map(|_| true);
    }
    super::early::link(tx, entry, &mut drop, &stock)?;
    // No rejections from here on.
    if let Some(from) = &units_from {
        moves::take(tx, entry, from, &drop)?;
    }
    products::publish(tx, entry, &product, drop.is_unlisted())?;
    item_terms::publish(tx, entry, &drop, &drafts)?;
    item_terms::remember_tax_classes(tx, entry, None, &drop)?;
    if starts_at == entry.now {
        transitions::open(tx, entry, &mut drop);
    } else {
        tx.emit(Event::Scheduled { drop_id: drop.id, creator_id: drop.creator_id, starts_at });
    }
    table::put(tx, &drop, None);
    table::put_stock(tx, drop.id, &stock);
    ledger::record_stock(tx, entry, &drop, &stock);
    if let Some(repeat) = &repeats {
        super::series::join(tx, entry, repeat, &drop)?;
    }
    super::series::note_new_drop(tx, &drop)?;
    Ok(Reply::Scheduled(drop, stock))
}

impl Schedule {
    /// Early access that has the first pick of all units of this main drop. `access` says who may buy in it.
    pub fn early_access(&self, drop_id: DropId, starts_at: Option<Timestamp>, access: &NewTerms) -> Schedule {
        let mut terms = self.terms.clone().unwrap_or_default();
        terms.code = access.code;
        terms.followers_since = access.followers_since;

        // Without a price and a message of its own, it follows those of the main drop when they are corrected.
        let mut options = self.options.clone();
        options.price = None;
        options.message_after_payment = None;
        options.message_product_id = None;
        options.waiting_room = None;

        let mut units_from = None;
        if options.timed_edition != Some(true) {
            let items = self.items.iter().filter(|item| item.stock > 0).cloned().collect();
            units_from = Some(Box::new(UnitsFrom { drop_id: self.drop_id, items }));
        }
        Schedule {
            drop_id,
            starts_at,
            ends_at: None,
            terms: Some(terms),
            options,
            draw: None,
            main_drop_id: Some(self.drop_id),
            units_from,
            repeats: None,
            shelf: None,
            ..self.clone()
        }
    }
}

/// The maximum number of items of a drop in the active state version.
pub(super) fn items_max(view: &dyn View) -> Result<usize, FatalError> {
    Ok(if Feature::Carts.is_active(view)? { ITEMS_MAX } else { ITEMS_MAX_WITHOUT_CARTS })
}

pub(super) fn has_units(items: &[NewItem]) -> bool {
    items.iter().any(|item| item.stock > 0)
}

/// At least one variant, with unique names. Before state version 6 each has at least one unit.
pub(super) fn items_are_well_formed(view: &dyn View, items: &[NewItem]) -> Result<bool, FatalError> {
    let fewest = u64::from(!Feature::MovedUnits.is_active(view)?);
    let is_valid = (1..=items_max(view)?).contains(&items.len())
        && items.iter().all(|item| !item.sku.is_empty() && (fewest..=STOCK_MAX).contains(&item.stock))
        && items.iter().map(|item| &item.sku).collect::<BTreeSet<_>>().len() == items.len();
    Ok(is_valid && length::each_at_most(view, SKU_MAX, items.iter().map(|item| item.sku.as_str()))?)
}

/// The time zone to store with a drop: `None` before state version 3, since older programs would drop the field. Rejects:
/// `BadField`.
pub(super) fn storable_time_zone(view: &dyn View, name: Option<String>) -> Result<Option<String>, ApplyError> {
    let Some(name) = name else { return Ok(None) };
    if !Feature::TimeZones.is_active(view)? {
        return Ok(None);
    }
    ensure((1..=ZONE_MAX).contains(&name.len()), Rejection::BadField)?;
    Ok(Some(name))
}

/// The terms to store with a drop: those of `before`, changed by `new`. `None` before state version 3, like
/// [`storable_time_zone`], and if nothing is set. Rejects: `BadTerms`.
pub(super) fn storable_terms(
    view: &dyn View,
    entry: &Entry,
    before: Option<&SaleTerms>,
    new: Option<NewTerms>,
) -> Result<Option<Box<SaleTerms>>, ApplyError> {
    let mut terms = before.cloned().unwrap_or_default();
    if let Some(NewTerms {
        ships_to,
        ships_by,
        tax_rate,
        seller,
        verified_email,
        code,
        followers_since,
        per_card,
        reduced_tax_rate,
    }) = new
        && Feature::SaleTerms.is_active(view)?
    {
        if let Some(ships_to) = ships_to {
            terms.ships_to = storable_destinations(view, ships_to)?;
        }
        if let Some(day) = ships_by {
            ensure(is_foreseeable(entry, day), Rejection::BadTerms)?;
            let ships_by = Some(day).filter(|day| *day > 0);
            // The reason belongs to the day that it was given for.
            terms.delay_reason = terms.delay_reason.filter(|_| ships_by == terms.ships_by);
            terms.ships_by = ships_by;
        }
        if let Some(rate) = tax_rate {
            terms.tax_rate = Some(rate).filter(|rate| *rate > 0);
        }
        if let Some(rate) = reduced_tax_rate
            && Feature::Bills.is_active(view)?
        {
            terms.reduced_tax_rate = rate.0;
        }
        if let Some(seller) = seller {
            terms.seller = Some(seller).filter(|seller| !seller.is_empty());
        }
        if let Some(is_needed) = verified_email {
            terms.verified_email = is_needed.then_some(true);
        }
        if let Some(code) = code {
            terms.code = Some(code).filter(|code| *code != [0; 16]);
        }
        if let Some(since) = followers_since {
            terms.followers_since = Some(since).filter(|since| since.0 > 0);
        }
        if let Some(is_limited) = per_card
            && Feature::Claims.is_active(view)?
        {
            terms.per_card = is_limited.then_some(true);
        }
        ensure(terms_are_well_formed(view, &terms)?, Rejection::BadTerms)?;
    }
    Ok((terms != SaleTerms::default()).then(|| Box::new(terms)))
}

/// Ordered by location. Older programs do not know `additional_postage`, so it counts only since state version 5, and
/// `region` and `not_shipped` since state version 6, and the fields after them since state version 7.
pub(crate) fn storable_destinations(
    view: &dyn View,
    mut ships_to: Vec<Destination>,
) -> Result<Vec<Destination>, FatalError> {
    let is_known = Feature::Carts.is_active(view)?;
    let has_regions = Feature::Regions.is_active(view)?;
    let has_bills = Feature::Bills.is_active(view)?;
    for destination in &mut ships_to {
        destination.region = destination.region.filter(|_| has_regions);
        destination.not_shipped = destination.not_shipped.filter(|is_excluded| has_regions && *is_excluded);
        if !destination.is_shipped() {
            *destination = Destination::excluded(destination.location());
        }
        destination.additional_postage = destination.additional_postage.filter(|postage| is_known && *postage > 0);
        destination.shipping_untaxed = destination.shipping_untaxed.filter(|is_untaxed| has_bills && *is_untaxed);
        destination.free_from = destination.free_from.filter(|sum| has_bills && *sum > 0);
        if !has_bills {
            destination.reduced_tax_rate = None;
        }
    }
    ships_to.sort_by_key(Destination::location);
    Ok(ships_to)
}

/// Whether a day is near enough to be promised.
pub(super) fn is_foreseeable(entry: &Entry, day: u32) -> bool {
    day <= entry.now.day().saturating_add(SHIPS_BY_DAYS_MAX)
}

/// Few enough destinations, each location once and not all excluded, with amounts, rates and texts in range.
pub(crate) fn terms_are_well_formed(view: &dyn View, terms: &SaleTerms) -> Result<bool, FatalError> {
    let ships_to = &terms.ships_to;
    let own_rates = ships_to.iter().flat_map(|to| [to.tax_rate, to.reduced_tax_rate]);
    let mut tax_rates = own_rates.chain([terms.tax_rate, terms.reduced_tax_rate]).flatten();
    let most = if Feature::Regions.is_active(view)? { DESTINATIONS_MAX } else { DESTINATIONS_MAX_WITHOUT_REGIONS };
    let is_valid = ships_to.len() <= most
        && ships_to.is_sorted_by(|one, other| one.location() < other.location())
        && (ships_to.is_empty() || ships_to.iter().any(Destination::is_shipped))
        && ships_to.iter().all(|to| to.region.is_none() || to.country != crate::Country::OTHER)
        && ships_to.iter().all(|to| to.postage.max(to.additional_postage.unwrap_or_default()) <= PRICE_MAX)
        && ships_to.iter().all(|to| to.free_from.is_none_or(|sum| sum <= PRICE_MAX))
        && tax_rates.all(|rate| rate <= TAX_RATE_MAX);
    Ok(is_valid && length::each_at_most(view, TERMS_TEXT_MAX, terms.seller.as_deref())?)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, draw_terms, drop, terms};
    use crate::selling::drops::{Command, DRAW_GAP_MAX_MS, DrawTerms, Status, get, messages};

    fn status(machine: &Machine) -> Status {
        get(&machine.view, drop(1).drop_id).expect("in-memory reads do not fail").expect("it exists").status()
    }

    #[test]
    fn drop_without_a_start_is_live_at_once() {
        let mut machine = Machine::with_product();
        machine.run(Command::Schedule(drop(1))).expect("the creator is allowed");
        assert_eq!(status(&machine), Status::Live);
    }

    #[test]
    fn drop_goes_live_and_ends_on_schedule() {
        let mut machine = Machine::with_product();
        let now = machine.now;
        let timed = Schedule { starts_at: Some(now.after_ms(10)), ends_at: Some(now.after_ms(20)), ..drop(1) };
        machine.run(Command::Schedule(timed)).expect("the creator is allowed");
        let mut seen = Vec::new();
        for wait in [9, 1, 9, 1] {
            machine.now.0 += wait;
            machine.tick();
            seen.push(status(&machine));
        }
        assert_eq!(seen, [Status::Upcoming, Status::Live, Status::Live, Status::Ended]);
    }

    #[test]
    fn drop_with_invalid_items_hold_or_end_is_rejected() {
        let mut machine = Machine::with_product();
        let item = |sku: &str, stock| NewItem { sku: sku.into(), stock };
        let now = machine.now;
        for (invalid, rejection) in [
            (Schedule { items: vec![], ..drop(1) }, messages::Rejection::BadField),
            (Schedule { items: vec![item("a", 0)], ..drop(1) }, messages::Rejection::BadField),
            (Schedule { items: vec![item("a", 1), item("a", 2)], ..drop(1) }, messages::Rejection::BadField),
            (Schedule { hold_ms: 1, ..drop(1) }, messages::Rejection::BadField),
            (Schedule { ends_at: Some(now), ..drop(1) }, messages::Rejection::EndsTooEarly),
        ] {
            assert_eq!(machine.run(Command::Schedule(invalid)), Err(rejection.into()));
        }
    }

    #[test]
    fn time_zone_of_a_drop_is_stored_since_state_version_3() {
        let mut machine = Machine::at_version(1).and_product();
        let in_berlin = |n| Schedule { time_zone: Some("Europe/Berlin".into()), ..drop(n) };
        machine.run(Command::Schedule(in_berlin(1))).expect("the creator is allowed");
        machine.activate_latest_version();
        machine.run(Command::Schedule(in_berlin(2))).expect("the creator is allowed");
        let zone =
            |n| get(&machine.view, drop(n).drop_id).expect("in-memory reads do not fail").expect("it exists").time_zone;
        assert_eq!((zone(1), zone(2).as_deref()), (None, Some("Europe/Berlin")));
        let empty_zone = Schedule { time_zone: Some(String::new()), ..drop(3) };
        assert_eq!(machine.run(Command::Schedule(empty_zone)), Err(messages::Rejection::BadField.into()));
    }

    #[test]
    fn duration_of_offers_is_stored_since_state_version_3() {
        let mut machine = Machine::at_version(1).and_product();
        let offering = |n, offer_ms| {
            Command::Schedule(Schedule { options: DropOptions::default().offer_ms(Some(offer_ms)), ..drop(n) })
        };
        machine.run(offering(1, 1)).expect("older programs do not know the field");
        machine.activate_latest_version();
        machine.run(offering(2, 600_000)).expect("ten minutes are allowed");
        let stored = |n| {
            get(&machine.view, drop(n).drop_id)
                .expect("in-memory reads do not fail")
                .expect("it exists")
                .options
                .offer_ms
        };
        assert_eq!((stored(1), stored(2)), (None, Some(600_000)));
        for offer_ms in [599_999, 604_800_001] {
            assert_eq!(machine.run(offering(3, offer_ms)), Err(messages::Rejection::BadField.into()));
        }
    }

    /// The stored terms of a drop.
    fn terms_of(machine: &Machine, n: u128) -> Option<SaleTerms> {
        let drop = get(&machine.view, drop(n).drop_id).expect("in-memory reads do not fail").expect("it exists");
        drop.terms.map(|terms| *terms)
    }

    #[test]
    fn sale_terms_are_stored_since_state_version_3() {
        let mut machine = Machine::at_version(1).and_product();
        let with_terms = |n| Schedule { terms: Some(terms()), ..drop(n) };
        machine.run(Command::Schedule(with_terms(1))).expect("the creator is allowed");
        assert_eq!(terms_of(&machine, 1), None);
        machine.activate_latest_version();
        machine.run(Command::Schedule(with_terms(2))).expect("the creator is allowed");
        let stored = terms_of(&machine, 2).expect("it has terms");
        let countries: Vec<_> = stored.ships_to.iter().map(|destination| destination.country.to_string()).collect();
        assert_eq!((countries, stored.tax_rate), (vec!["DE".to_owned(), "ZZ".to_owned()], Some(19_000)));
        let empty = NewTerms {
            ships_to: Some(vec![]),
            ships_by: Some(0),
            tax_rate: Some(0),
            seller: Some("".into()),
            verified_email: Some(false),
            code: Some([0; 16]),
            followers_since: Some(Timestamp(0)),
            per_card: Some(false),
            reduced_tax_rate: None,
        };
        let without_terms = Schedule { terms: Some(empty), ..drop(3) };
        machine.run(Command::Schedule(without_terms)).expect("the creator is allowed");
        assert_eq!(terms_of(&machine, 3), None);
    }

    #[test]
    fn sale_terms_out_of_range_are_rejected() {
        let mut machine = Machine::with_product();
        let ships_to = terms().ships_to.expect("it ships");
        let changed = |change: fn(&mut Vec<Destination>)| {
            let mut ships_to = ships_to.clone();
            change(&mut ships_to);
            NewTerms { ships_to: Some(ships_to), ..terms() }
        };
        for invalid in [
            changed(|ships_to| ships_to.push(ships_to[0].clone())),
            changed(|ships_to| ships_to[0].postage = PRICE_MAX + 1),
            changed(|ships_to| ships_to[0].additional_postage = Some(PRICE_MAX + 1)),
            changed(|ships_to| ships_to[0].tax_rate = Some(TAX_RATE_MAX + 1)),
            NewTerms { tax_rate: Some(TAX_RATE_MAX + 1), ..terms() },
            NewTerms { ships_by: Some(machine.now.day() + SHIPS_BY_DAYS_MAX + 1), ..terms() },
            NewTerms { seller: Some("é".repeat(TERMS_TEXT_MAX + 1)), ..terms() },
        ] {
            let schedule = Schedule { terms: Some(invalid), ..drop(1) };
            assert_eq!(machine.run(Command::Schedule(schedule)), Err(messages::Rejection::BadTerms.into()));
        }
    }

    #[test]
    fn draw_is_stored_since_state_version_3() {
        let mut machine = Machine::at_version(1).and_product();
        let draw = draw_terms(machine.now);
        let drawn = |n| Schedule { draw: Some(Box::new(draw.clone())), ..drop(n) };
        machine.run(Command::Schedule(drawn(1))).expect("older programs do not know the field");
        machine.activate_latest_version();
        machine.run(Command::Schedule(drawn(2))).expect("the creator is allowed");
        let stored = |n| get(&machine.view, drop(n).drop_id).expect("in-memory reads do not fail").expect("it exists");
        assert_eq!((stored(1).draw, stored(1).awaits_draw(), stored(1).has_ledger), (None, false, None));
        assert_eq!((stored(2).draw, stored(2).has_ledger), (Some(Box::new(draw)), Some(true)));
        assert!(stored(2).awaits_draw());
    }

    #[test]
    fn draw_must_lie_between_start_and_end_and_have_enough_time() {
        let mut machine = Machine::with_product();
        let now = machine.now;
        let draw = draw_terms(now);
        let DrawTerms { closes_at, round_at, .. } = draw;
        let planned = |starts_at, ends_at, draw| Schedule {
            starts_at: Some(starts_at),
            ends_at: Some(ends_at),
            draw: Some(Box::new(draw)),
            ..drop(1)
        };
        let never = Timestamp::NEVER;
        for invalid in [
            planned(closes_at, never, draw.clone()),
            planned(now, round_at, draw.clone()),
            planned(now, never, DrawTerms { round_at: closes_at, ..draw.clone() }),
            planned(now, never, DrawTerms { round_at: closes_at.after_ms(DRAW_GAP_MAX_MS + 1), ..draw.clone() }),
            planned(now, never, DrawTerms { closed_at: Some(now), ..draw.clone() }),
            planned(now, never, DrawTerms { drawn_at: Some(now), ..draw.clone() }),
        ] {
            assert_eq!(machine.run(Command::Schedule(invalid)), Err(messages::Rejection::BadDraw.into()));
        }
        let last = DrawTerms { round_at: closes_at.after_ms(DRAW_GAP_MAX_MS), ..draw };
        let valid = planned(now, last.round_at.after_ms(1), last);
        machine.run(Command::Schedule(valid)).expect("it has enough time");
    }

    #[test]
    fn drop_of_another_creators_product_is_rejected() {
        let mut machine = Machine::with_product();
        let foreign = Schedule { creator_id: crate::AccountId::from_u128(77), ..drop(1) };
        assert_eq!(machine.run(Command::Schedule(foreign)), Err(products::Rejection::NotFound.into()));
    }
}
