//! Editing a drop: everything before it opens, its rules and rates while it sells, and then its rates and its message.
//!
//! Only what was changed is sent, because the fields cannot express every value that a drop may have. A form that is
//! submitted twice therefore changes nothing the second time.

use axum::extract::Path;
use jiff::{SignedDuration, Timestamp};
use livedrop_proto::rest::drop_defaults;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::{ChangeDrop, Drop};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use livedrop_translations::t;

use super::check::{Checker, field_of};
use super::field::Field;
use super::form::{PlanForm, submitted};
use super::items::{Cell, ItemRow};
use super::rates::Rates;
use super::shelf;
use super::sources;
use super::stock::Stock;
use super::{defaults, descriptions, drafts, item_rates, opened, page, turns, variants};
use crate::forms::form::UploadForm;
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::early_quantities;
use crate::studio::field_errors::FieldErrors;

/// "Now" is sent as this long ago, so that the drop also opens at once if this node's clock is ahead.
const CLOCK_MARGIN: SignedDuration = SignedDuration::from_mins(1);

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let (drop, form) = load(&context, &id).await?;
    if drop.status == DropStatus::Cancelled {
        return Ok(Page::redirect(&format!("/studio/drops/{id}")));
    }
    render(&context, &drop, &form, &FieldErrors::default()).await
}

pub async fn save(
    context: RequestContext,
    Path(id): Path<String>,
    UploadForm { fields, files, .. }: UploadForm,
) -> Result<Page, PageError> {
    let (drop, current) = load(&context, &id).await?;
    let has_ended = drop.status == DropStatus::Ended;
    if drop.status == DropStatus::Cancelled || has_ended && submitted(&fields, Field::Message.name()).is_none() {
        return Ok(Page::redirect(&format!("/studio/drops/{id}")));
    }
    let (mut form, currency) = (current.clone(), &drop.product.price.currency);
    form.receive(&fields);
    let mut errors = FieldErrors::default();
    let is_upcoming = drop.status == DropStatus::Upcoming;
    item_rates::receive(&mut form.item_rates, &fields);
    let has_new_rows =
        is_upcoming && sources::update(&context, &mut form, (&fields, files), currency, &mut errors).await?;
    shelf::note_units_in_drop(&mut form.items, &current.items);
    if form.press(&fields) || has_new_rows {
        return render(&context, &drop, &form, &errors).await;
    }
    let counts = shelf::for_saving(&context, &mut form).await?;
    let mut checker = Checker::new(&form, currency, context.now());
    let (mut change, mut stock, rates) = changes(&mut checker, &current, &drop, context.sends_mail());
    let item_changes = item_rates::changes(&mut checker, &current);
    turns::change(&mut change, &form, &current, &drop);
    super::methods::change(&mut change, &form, &current);
    // Another time zone must not move an end that the form did not show.
    let ends = submitted(&fields, Field::Ends.name()).and_then(|_| new_end(&mut checker, &current));
    change.ends_at = checker.with_zone(ends);
    let closes = submitted(&fields, Field::Draws.name()).and_then(|_| new_closing(&mut checker, &current));
    change.draw_at = checker.with_zone(closes);
    counts.check(&mut checker);
    form.added_units().check(form.get(Field::MadeMore), &mut checker.errors);
    // Setting units aside changes the ETag, but not the part of it that the API compares.
    let is_stale = form.get(Field::Version) != current.get(Field::Version);
    if checker.errors.is_empty() && is_upcoming && (!is_stale || change == ChangeDrop::default()) {
        drafts::complete(&context, &mut checker, &stock).await?;
    }
    let mut errors = checker.errors;
    // The form was loaded before the drop opened, and has fields that the page no longer shows.
    let is_outdated = !is_upcoming && submitted(&fields, Field::Start.name()).is_some();
    let mut after_the_end = ChangeDrop::default();
    after_the_end.message_after_payment.clone_from(&change.message_after_payment);
    after_the_end.message_product_id.clone_from(&change.message_product_id);
    after_the_end.pickup.clone_from(&change.pickup);
    after_the_end.ships_to.clone_from(&change.ships_to);
    after_the_end.tax_percent.clone_from(&change.tax_percent);
    after_the_end.reduced_tax_percent.clone_from(&change.reduced_tax_percent);
    after_the_end.seller.clone_from(&change.seller);
    after_the_end.tax_added = change.tax_added;
    let has_rules = submitted(&fields, Field::Ends.name()).is_some();
    if has_ended && (has_rules && !errors.is_empty() || change != after_the_end) {
        errors.add_general(t("planner-error-ended"));
        form.set(Field::Version, current.get(Field::Version));
    } else if is_outdated && (!errors.is_empty() || change != ChangeDrop::default()) {
        errors.add_general(t("planner-error-opened"));
        form.set(Field::Version, current.get(Field::Version));
    }
    let has_stale_items = (change.items.is_some() || !item_changes.is_empty()) && is_stale;
    if errors.is_empty() && !has_stale_items {
        let removed = removed_early_skus(&drop, &change);
        let early_changes = early_quantities::changes(&context, &drop, &stock.lowered, &removed, &mut errors).await?;
        change.early_changes = Some(early_changes).filter(|changes| !changes.is_empty());
        change.changes = Some(item_changes.clone()).filter(|changes| !changes.is_empty());
    }
    if !errors.is_empty() {
        return render(&context, &drop, &form, &errors).await;
    }

    let has_new_rates =
        change.ships_to.is_some() || change.tax_percent.is_some() || change.reduced_tax_percent.is_some();
    let corrects_rates = !is_upcoming && (has_new_rates || !item_changes.is_empty());
    let saved_url = format!("/studio/drops/{id}?saved={}", if corrects_rates { "rates" } else { "1" });
    if change == ChangeDrop::default() && !has_stale_items {
        return Ok(Page::redirect(&descriptions::save(&context, &form.items, saved_url).await));
    }

    // A value that the drop had when the form was filled in would look like a change.
    let version = form.get(Field::Version);
    let edit = |change| context.api().request(op::EditDrop::new(&id, change)).header("if-match", version).send();
    let mut result = if has_stale_items { None } else { Some(edit(change.clone()).await) };
    // The drop's count of entrants does not tell: those who have left keep their choices as well.
    let has_entrants = matches!(&result, Some(Err(error)) if error.code() == Some(code::HAS_ENTRANTS));
    if has_entrants && change.items.as_mut().is_some_and(|items| turns::append_new_items(items, &drop)) {
        // A refusal names an item by its position.
        turns::append_new_items(&mut stock.main, &drop);
        result = Some(edit(change).await);
    }
    match result {
        Some(Ok(edited)) => {
            // The drop is saved, so a failure must not look like a refusal of the form.
            if submitted(&fields, Field::CorrectsDefaults.name()) == Some("on")
                && let Err(error) = defaults::follow_edit(&context, &drop, &edited).await
            {
                tracing::warn!(name: livedrop_telemetry::UNLISTED, %error, "corrected rates were not saved as defaults");
            }
            return Ok(Page::redirect(&descriptions::save(&context, &form.items, saved_url).await));
        }
        Some(Err(error)) if error.code() == Some(code::HAS_ENTRANTS) => errors.add_general(t("planner-error-entrants")),
        // The API blames the closing, although it is the start or the end that has moved.
        Some(Err(PageError::Refused(problem)))
            if closes.is_none() && problem.errors.iter().any(|error| error.pointer == "/draw_at") =>
        {
            errors.add_general(t("planner-error-draw-order"));
        }
        Some(Err(error)) if error.code() != Some(code::CHANGED_SINCE) => {
            errors.add_refusal(error, |pointer| {
                item_rates::field_of(&form, &item_changes, pointer).or_else(|| field_of(&form, &stock, &rates, pointer))
            })?;
        }
        _ => {
            errors.add_general(t("planner-error-changed"));
            form.set(Field::Version, current.get(Field::Version));
        }
    }
    render(&context, &drop, &form, &errors).await
}

/// A drop of this creator, and the form with its values.
async fn load(context: &RequestContext, id: &str) -> Result<(Drop, PlanForm), PageError> {
    context.require_creator()?;
    let found = context.api().request(op::ReadDrop::new(id)).send_unless_known("").await?;
    let (version, mut drop) = found.ok_or_else(PageError::not_found)?;
    context.require_owner(&drop.creator_id)?;
    super::message::load(context, &mut drop).await?;
    let mut form = PlanForm::of(&drop, &drop.product.price.currency);
    form.set(Field::Version, version);
    form.drop_id = drop.main_drop_id.clone().unwrap_or_else(|| drop.id.clone());
    form.lacks_mail = !context.sends_mail();
    if drop.status != DropStatus::Upcoming {
        form.item_rates = item_rates::of(&drop);
    } else {
        form.items = sources::rows_of(context, &drop).await?.into_iter().map(|found| found.row).collect();
        add_early_units(context, &drop, &mut form.items).await?;
        let stored = form.items.clone();
        shelf::note_units_in_drop(&mut form.items, &stored);
    }

    // Until it starts, editing early access gives it rates of its own.
    let gets_own_rates = drop.main_drop_id.is_some() && drop.status == DropStatus::Upcoming;
    if !gets_own_rates && defaults::are_those_of(&context.api().get(op::ReadDropDefaults::new()).await?, &drop) {
        // After the end, a correction is mostly about that drop's own orders.
        form.set(Field::CorrectsDefaults, if drop.status == DropStatus::Ended { "off" } else { "on" });
    }
    Ok((drop, form))
}

/// Makes the quantities include those of early access. A row with 0 would invite the seller to enter its piece again.
async fn add_early_units(context: &RequestContext, drop: &Drop, rows: &mut [ItemRow]) -> Result<(), PageError> {
    let Some(id) = drop.early_drop_id.as_ref().filter(|_| !drop.is_timed_edition()) else { return Ok(()) };
    let early = context.api().get(op::ReadDrop::new(id)).await?;
    for (row, item) in rows.iter_mut().zip(&drop.items) {
        if let Some(part) = early.items.iter().find(|part| part.sku == item.sku && part.stock > 0) {
            if !row.is_unlimited() {
                row.set(Cell::Units, item.stock + part.stock);
            }
            row.set(Cell::Early, part.stock);
        }
    }
    Ok(())
}

/// The removed items that have units in early access. The API would keep those that were only ever there, but the form
/// has shown them as rows of this drop.
fn removed_early_skus(drop: &Drop, change: &ChangeDrop) -> Vec<String> {
    let Some(items) = &change.items else { return Vec::new() };
    let removed = drop.early_units.iter().filter(|early| items.iter().all(|item| item.sku != early.sku));
    removed.map(|early| early.sku.clone()).collect()
}

async fn render(
    context: &RequestContext,
    drop: &Drop,
    form: &PlanForm,
    errors: &FieldErrors,
) -> Result<Page, PageError> {
    if drop.status != DropStatus::Upcoming {
        return opened::render(context, drop, form, errors).await;
    }
    page::render(context, Some(drop), form, errors, None).await
}

/// What differs from `current`, which is the form of `drop` as it is stored.
fn changes(checker: &mut Checker, current: &PlanForm, drop: &Drop, has_mail: bool) -> (ChangeDrop, Stock, Rates) {
    let form = checker.form;
    let is_new = |field: Field| form.get(field) != current.get(field);
    let limit = checker.limit();
    let mut change = ChangeDrop::default().with_options(checker.changed_options(current));
    change.per_customer_limit = (limit != drop.per_customer_limit).then_some(limit);
    // The API cannot remove it, so it gets the value that applies without one.
    if is_new(Field::Offer) && !form.has(Field::Offer) {
        let hold_seconds = change.hold_seconds.unwrap_or(drop.hold_seconds);
        change.offer_seconds =
            Some(drop_defaults::seconds_to_pay(drop_defaults::offer_seconds(has_mail), hold_seconds));
    }
    let is_upcoming = drop.status == DropStatus::Upcoming;
    // "Now" asks for nothing if the drop has opened in the meantime.
    if form.is(Field::Start, "now") && is_upcoming
        || form.is(Field::Start, "later") && is_new(Field::Starts)
        || is_upcoming && is_new(Field::Zone)
    {
        // The editor filled in the time, so unlike in a new drop it does not contradict "Now".
        let starts = if form.is(Field::Start, "now") { Some(checker.now - CLOCK_MARGIN) } else { checker.start() };
        change.starts_at = checker.with_zone(starts);
    }
    change.timed_edition = is_new(Field::Edition).then_some(form.has(Field::Edition));
    let stock = change_items(checker, &mut change, current, drop);
    let cover_row = form.items.iter().find(|row| row.is_cover && !row.sku.is_empty());
    if let Some(sku) = stock.cover.as_ref().or(cover_row.map(|row| &row.sku)) {
        change.cover_sku = Some(sku.clone()).filter(|sku| drop.cover_sku.as_ref() != Some(sku));
    }
    if is_new(Field::Cart) || change.items.is_some() {
        change.cart = form.chosen_cart();
    }
    let rates = change_rates(checker, &mut change, current, drop);
    let has_new_times = form.slots.rows != current.slots.rows || is_upcoming && is_new(Field::Zone);
    let has_new_pickup = is_new(Field::Pickup) || form.has(Field::Pickup) && (is_new(Field::Place) || has_new_times);
    if has_new_pickup && drop.main_drop_id.is_none() {
        change.pickup = Some(checker.pickup().unwrap_or_default());
    }
    if is_new(Field::ShipsBy) || form.is(Field::Ships, "no") && is_new(Field::Ships) {
        let ships_by = checker.ships_by();
        change.ships_by = (ships_by != drop.ships_by).then(|| ships_by.unwrap_or_default());
    }
    // A shop without mail offers no choice.
    let is_protected = checker.is_protected(limit);
    let is_concerned = is_new(Field::Protection) || change.per_customer_limit == Some(0);
    if has_mail && is_upcoming && (is_concerned || is_protected != (drop.protected == Some(true))) {
        change.protected = Some(is_protected);
        change.verified_email = form.is(Field::Protection, "email").then_some(true);
    }
    if let Some(access) = &drop.access {
        change.access_code = checker.code();
        change.followers_since = is_new(Field::Since).then(|| checker.followers_since().unwrap_or_default());
        if !access.code && !form.has(Field::Code) && !form.has(Field::Since) {
            checker.errors.add(Field::Code.name(), t("planner-error-no-access"));
        }
    }
    (change, stock, rates)
}

/// Checks the rates if anything that they depend on was edited, and puts them into `change` if they differ.
fn change_rates(checker: &mut Checker, change: &mut ChangeDrop, current: &PlanForm, drop: &Drop) -> Rates {
    let form = checker.form;
    let is_edited =
        [Field::Ships, Field::Tax, Field::ReducedTax].into_iter().any(|field| !form.is(field, current.get(field)))
            || form.rates.rows != current.rates.rows
            || form.has_reduced_items() != current.has_reduced_items();
    if !is_edited {
        return Rates::default();
    }

    let known = drop.shipping_rates();
    let mut rates = checker.shipping();
    form.keep_general_tax(&mut rates.ships_to, &known);
    change.ships_to = Some(rates.ships_to.clone()).filter(|ships_to| *ships_to != known);
    rates
}

fn new_end(checker: &mut Checker, current: &PlanForm) -> Option<Timestamp> {
    let form = checker.form;
    if form.is(Field::Ends, current.get(Field::Ends)) && form.zone() == current.zone() {
        return None;
    }
    if !form.has(Field::Ends) && current.has(Field::Ends) {
        checker.errors.add(Field::Ends.name(), t("planner-error-end-stays"));
    }
    checker.time(Field::Ends)
}

fn new_closing(checker: &mut Checker, current: &PlanForm) -> Option<Timestamp> {
    let form = checker.form;
    let is_unchanged = form.is(Field::Draws, current.get(Field::Draws)) && form.zone() == current.zone();
    if is_unchanged || !current.has(Field::Draws) {
        return None;
    }
    if !form.has(Field::Draws) {
        checker.errors.add(Field::Draws.name(), t("planner-error-no-time"));
    }
    checker.time(Field::Draws)
}

/// Puts new items or quantities into `change`, and returns them.
fn change_items(checker: &mut Checker, change: &mut ChangeDrop, current: &PlanForm, drop: &Drop) -> Stock {
    let form = checker.form;
    let is_edition = form.has(Field::Edition);
    let is_new_kind = is_edition != current.has(Field::Edition);
    let has_same_rows = form.items.len() == current.items.len()
        && form.items.iter().zip(&current.items).all(|(row, known)| row.sells_same(known));
    let gains_limits = drop.status == DropStatus::Upcoming && !form.products_limited_to_one().is_empty();
    if has_same_rows && !is_new_kind && !gains_limits {
        return Stock::default();
    }
    let stock = checker.listing_with_limits();
    let before = Checker::new(current, checker.currency, checker.now).listing_with_limits().main;
    if stock.main == before && !is_new_kind {
        return stock;
    }
    // Clients that know no items show the drop's price.
    let of_product = stock.main.iter().find(|item| item.product_id.as_ref() == Some(&drop.product.id));
    change.price = of_product.and_then(|item| item.price.clone()).filter(|price| *price != drop.product.price);
    change.items = match variants::plain(&stock.main) {
        Some(plain) if of_product.is_some() && drop.item_details.is_empty() => {
            let known = variants::plain(&before).unwrap_or_default();
            Some(plain).filter(|plain| variants::differ_beyond_price(plain, &known))
        }
        _ => Some(stock.main.clone()),
    };
    if change.price.is_some() || change.items.is_some() {
        change.this_drop_only = Some(form.has(Field::ThisDropOnly));
    }
    stock
}
