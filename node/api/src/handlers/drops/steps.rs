//! The parts of a request for a drop, which are proposed as one command.

use livedrop_consensus::backend::read_state;
use livedrop_domain::people::accounts;
use livedrop_domain::selling::drops::{self, AddItems, Command, Drop, Edit, PaidSale, Save, Schedule, Stage};
use livedrop_domain::{AccountId, DropId, Timestamp};
use livedrop_proto::rest::drop_defaults;
use livedrop_proto::rest::items::{ItemChange, NewDropItems};
use livedrop_proto::rest::models::{DropOptions, NewEarlyAccess};
use livedrop_proto::rest::payment_methods::OutsidePayment;
use livedrop_translations::text;

use super::plan::{Plan, check_start};
use super::{items, missing_tax, options};
use crate::problem::Problem;
use crate::validation::Validator;
use crate::{AppState, consistency, ids};

/// One step alone is proposed as it is, which every state version takes.
pub enum Proposal<C> {
    Single(C),
    Several(Save),
}

/// A new drop, with its early access if it has one.
pub fn of_new_drop(
    state: &AppState,
    main: Schedule,
    early: Option<NewEarlyAccess>,
    unit_price: livedrop_domain::Money,
) -> Result<Proposal<Schedule>, Problem> {
    let Some(NewEarlyAccess { starts_at, access_code, followers_since, .. }) = early else {
        return Ok(Proposal::Single(main));
    };

    let mut validator = Validator::default();
    let starts_at = validator.time(starts_at.as_deref(), "/early_access/starts_at");
    let access = DropOptions { access_code, followers_since, ..DropOptions::default() };
    let requested = options::from_api(state, &mut validator, access)?;
    validator.finish()?;

    let access = requested.terms.checked(state, unit_price)?.unwrap_or_default();
    let early = main.early_access(ids::drop(state.now()), starts_at, &access);
    let (drop_id, creator_id) = (main.drop_id, main.creator_id);
    let steps = vec![Command::Schedule(main), Command::Schedule(early)];
    Ok(Proposal::Several(save(drop_id, creator_id, steps, &[])))
}

/// A new drop that only records a sale which was paid already.
pub fn of_paid_sale(
    state: &AppState,
    drop: Schedule,
    has_early_access: bool,
    paid: OutsidePayment,
) -> Result<Proposal<Schedule>, Problem> {
    if has_early_access || !drop.can_record_sale() {
        return Err(Problem::field("/outside_payment", text("field-paid-sale")));
    }

    let OutsidePayment { method, reference, expected_amount, .. } = paid;
    let buyer_id = accounts::guest_id(ids::account(state.now()));
    let sale = PaidSale { order_id: ids::order(state.now()), buyer_id, method, reference, expected_amount };
    let steps = save(drop.drop_id, drop.creator_id, vec![Command::Schedule(drop)], &[]);
    Ok(Proposal::Several(Save { paid_sale: Some(Box::new(sale)), ..steps }))
}

/// Records what is wrong with a new drop's early access.
pub fn check_early_access(validator: &mut Validator, main: &Schedule, early: &NewEarlyAccess, now: Timestamp) {
    const POINTER: &str = "/early_access/starts_at";
    let has_access = early.access_code.is_some() || early.followers_since.is_some();
    validator.ensure(has_access, "/early_access", text("planner-error-no-access"));

    let opens_later = main.starts_at > Some(now);
    validator.ensure(opens_later, "/starts_at", text("planner-error-early-needs-later"));

    if let Some(starts_at) = validator.time(early.starts_at.as_deref(), POINTER) {
        check_start(validator, starts_at, POINTER, now);
        let is_too_late = opens_later && Some(starts_at) >= main.starts_at;
        validator.ensure(!is_too_late, POINTER, text("planner-error-early-too-late"));
    }
}

/// An edit, with the changes of single items. `edit` is absent if the request has only those.
pub async fn of_edit(
    state: &AppState,
    drop: &Drop,
    edit: Option<Edit>,
    changes: Vec<ItemChange>,
    early_changes: Vec<ItemChange>,
) -> Result<Save, Problem> {
    let mut steps = Vec::from_iter(in_early_access(state, drop, early_changes, None).await?);
    steps.extend(edit.map(Command::Edit));

    // The items come last, since they may need the rates of the edit.
    let body = NewDropItems::new(Vec::new()).with_changes(changes);
    if !body.changes.is_empty() {
        steps.push(Command::AddItems(items::command(state, drop, &body).await?));
    }
    Ok(save(drop.id, drop.creator_id, steps, &body.changes))
}

/// New items and changed ones, with what they ask of early access and of the cart.
pub async fn of_items(state: &AppState, drop: &Drop, mut body: NewDropItems) -> Result<Proposal<AddItems>, Problem> {
    let early_changes = std::mem::take(&mut body.early_changes);
    let mut steps = Vec::from_iter(in_early_access(state, drop, early_changes, body.early_to_shelf).await?);
    let known = read_state(&*state.backend, |view| drops::stock(view, drop.id))?.value.0.len();
    let gains_cart = !drop.has_cart() && drop_defaults::gains_cart(known, known + body.items.len());
    let adds_cart = body.cart.unwrap_or(gains_cart);

    if steps.is_empty() || !body.items.is_empty() || !body.changes.is_empty() {
        let command = items::command(state, drop, &body).await?;
        ensure_tax_rates(drop, &command)?;
        if steps.is_empty() && !adds_cart && !body.changes.iter().any(|change| change.in_all_drops) {
            return Ok(Proposal::Single(command));
        }
        steps.push(Command::AddItems(command));
    }
    if adds_cart {
        steps.extend(drop.main_drop_id.into_iter().chain([drop.id]).map(|id| with_cart(id, drop.creator_id)));
    }
    Ok(Proposal::Several(save(drop.id, drop.creator_id, steps, &body.changes)))
}

/// Rejects items that are added or changed, if the drop lacks a tax rate for them.
fn ensure_tax_rates(drop: &Drop, command: &AddItems) -> Result<(), Problem> {
    let stored = Plan::of_stored(drop);
    let mut validator = Validator::default();
    for (index, terms) in command.terms.iter().enumerate() {
        missing_tax::check_item(&mut validator, &stored, terms.clone(), &format!("/items/{index}/tax_class"));
    }

    for (index, change) in command.changes.iter().flatten().enumerate() {
        let Some(class) = change.tax_class else { continue };
        let mut terms = drop.terms_of(&change.sku).cloned().unwrap_or_else(|| drop.implied_terms(&change.sku));
        terms.tax_class = class;
        missing_tax::check_item(&mut validator, &stored, terms, &format!("/changes/{index}/tax_class"));
    }
    validator.finish()
}

/// Early access comes first: its subscribers are buying, so it is the likelier part to be refused.
async fn in_early_access(
    state: &AppState,
    main: &Drop,
    changes: Vec<ItemChange>,
    to_shelf: Option<bool>,
) -> Result<Option<Command>, Problem> {
    if changes.is_empty() {
        return Ok(None);
    }
    let missing = || Problem::field("/early_changes", text("field-no-early-access"));
    let id = main.early_drop_id.ok_or_else(missing)?;
    let early = consistency::read_existing(state, |view| drops::get(view, id)).await?.ok_or_else(missing)?;

    let mut body = NewDropItems::new(Vec::new()).with_changes(changes);
    body.to_shelf = early.stage() != Stage::Upcoming && to_shelf != Some(false);
    Ok(Some(Command::AddItems(items::command(state, &early, &body).await?)))
}

fn with_cart(drop_id: DropId, creator_id: AccountId) -> Command {
    Command::Edit(Edit {
        drop_id,
        creator_id,
        starts_at: None,
        ends_at: None,
        items: None,
        per_customer_limit: None,
        hold_ms: None,
        low_stock_threshold: None,
        expected_version: None,
        time_zone: None,
        terms: None,
        options: drops::DropOptions::default().cart(Some(true)),
        seller_terms: None,
        changes: None,
        draw: None,
        shelf: None,
    })
}

fn save(drop_id: DropId, creator_id: AccountId, steps: Vec<Command>, changes: &[ItemChange]) -> Save {
    let corrects_other_drops = changes.iter().any(|change| change.in_all_drops);
    Save { drop_id, creator_id, steps, corrects_other_drops, paid_sale: None }
}
