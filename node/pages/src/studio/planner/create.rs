//! Planning a new drop, from the creator's defaults or as a duplicate.

use axum::extract::Query;
use jiff::Timestamp;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::draws::DropMode;
use livedrop_proto::rest::drops::{DropStatus, NewItem};
use livedrop_proto::rest::models::{Drop, NewDrop, Product};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::{DropDefaults, NewDropDefaults};
use livedrop_proto::rest::problem::code;
use livedrop_texts::t;

use super::check::{Checker, field_of};
use super::field::Field;
use super::form::{PlanForm, submitted};
use super::page::{self, Purpose};
use super::rates::Rates;
use super::stock::{Stock, units};
use super::summary::Summary;
use crate::error_page::PageError;
use crate::form::UploadForm;
use crate::layout::Page;
use crate::request_context::RequestContext;
use crate::studio::field_errors::FieldErrors;
use crate::studio::products::{self, ProductParams};

type Fields = Vec<(String, String)>;

/// The form for `?product=` or for a duplicate of `?from=`; without a product, the picker. Other parameters fill in the
/// fields of their name.
pub async fn show(
    context: RequestContext,
    Query(fields): Query<Fields>,
    Query(params): Query<ProductParams>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let given = |name| submitted(&fields, name).filter(|id| !id.is_empty());
    let original = match given(Field::From.name()) {
        Some(id) => {
            let (mut drop, early) = load_original(&context, id).await?;
            super::message::load(&context, &mut drop).await?;
            Some((drop, early))
        }
        None => None,
    };
    let product_id = given(Field::Product.name()).or(original.as_ref().map(|(drop, _)| drop.product.id.as_str()));
    let product = match product_id {
        Some(id) => Some(load_product(&context, id).await?).filter(|product| !product.retired),
        None => None,
    };
    let Some(product) = product else { return products::pick(&context, params, product_id.is_some()).await };
    let (defaults, currency) = (context.api().get(op::ReadDropDefaults::new()).await?, &product.price.currency);
    let mut form = match &original {
        Some((drop, early)) => PlanForm::copy_of(drop, early.as_ref(), currency),
        None => PlanForm::new(&defaults, currency),
    };
    form.receive(&fields, currency, &[]);
    super::variants::fill_in(&mut form, &product);
    form.set(Field::Product, &product.id);
    if !form.has(Field::Price) {
        form.set(Field::Price, crate::format::plain_amount(&product.price));
    }
    if !context.sends_mail() {
        form.set(Field::Protection, "");
    }
    page::render(&context, purpose(&defaults), &product, &form, &FieldErrors::default())
}

pub async fn create(context: RequestContext, UploadForm { fields, .. }: UploadForm) -> Result<Page, PageError> {
    context.require_creator()?;
    let product = load_product(&context, submitted(&fields, Field::Product.name()).unwrap_or_default()).await?;
    let (mut form, currency) = (PlanForm::empty(), &product.price.currency);
    form.receive(&fields, currency, &[]);
    super::variants::make_optional(&mut form, &product);
    if submitted(&fields, "intent") == Some("summary") {
        return Page::render(&Summary::of(&form, currency, context.now()));
    }
    // `step` is the "Back" button of the released form.
    let is_unfinished = form.press(&fields) || submitted(&fields, "step").is_some();
    let mut checker = Checker::new(&form, currency, context.now());
    if !is_unfinished && let Some(drop) = publish(&context, &mut checker, &product.price).await? {
        return Ok(Page::redirect(&format!("/studio/drops/{}?created=1", drop.id)));
    }
    let defaults = context.api().get(op::ReadDropDefaults::new()).await?;
    page::render(&context, purpose(&defaults), &product, &form, &checker.errors)
}

fn purpose(defaults: &DropDefaults) -> Purpose<'static> {
    Purpose::Create { has_defaults: *defaults != DropDefaults::default() }
}

async fn load_product(context: &RequestContext, id: &str) -> Result<Product, PageError> {
    if id.is_empty() {
        return Err(PageError::not_found());
    }
    let product = context.api().get(op::ReadProduct::new(id)).await?;
    context.require_owner(&product.creator_id)?;
    Ok(product)
}

/// A main drop and its early access, by the id of either.
async fn load_original(context: &RequestContext, id: &str) -> Result<(Drop, Option<Drop>), PageError> {
    let drop = context.api().get(op::ReadDrop::new(id)).await?;
    context.require_owner(&drop.creator_id)?;
    let Some(linked_id) = drop.main_drop_id.as_ref().or(drop.early_drop_id.as_ref()) else { return Ok((drop, None)) };
    let linked = context.api().get(op::ReadDrop::new(linked_id)).await?;
    Ok(if drop.main_drop_id.is_some() { (linked, Some(drop)) } else { (drop, Some(linked)) })
}

/// The requests for a form.
struct Plan {
    main: NewDrop,
    early: Option<NewDrop>,
    rates: Rates,
}

fn plan(checker: &mut Checker, product_price: &Money) -> Plan {
    let form = checker.form;
    let skus = form.has(Field::Edition).then(|| checker.edition());
    let stock = if skus.is_some() { Stock::default() } else { checker.stock() };
    let (rates, times, limit) = (checker.shipping(), checker.times(), checker.limit());
    let mut options = checker.options();
    options.price = options.price.filter(|price| price != product_price);
    options.pickup = checker.pickup(&[]);
    let terms = NewDrop::builder()
        .product_id(form.get(Field::Product))
        .maybe_timed_edition(skus.is_some().then_some(true))
        .maybe_skus(skus)
        .per_customer_limit(limit)
        .maybe_ships_to(Some(rates.ships_to.clone()).filter(|ships_to| !ships_to.is_empty()))
        .maybe_ships_by(checker.ships_by())
        .maybe_verified_email(form.is(Field::Protection, "email").then_some(true))
        .maybe_protected(checker.is_protected(limit).then_some(true))
        .build()
        .with_options(options);
    let selling = |items: Vec<NewItem>| {
        let mut drop = terms.clone();
        drop.low_stock_threshold = units(&items) / 10;
        drop.items = drop.skus.is_none().then_some(items);
        drop
    };
    let mut main = selling(stock.main);
    // A start in the past opens the drop at once. Without it no time would name the zone, in which receipts are dated.
    let needs_zone = [times.starts, times.draws, times.ends].iter().all(Option::is_none) && form.zone() != "UTC";
    main.starts_at = checker.with_zone(times.starts.or(needs_zone.then_some(Timestamp::UNIX_EPOCH)));
    main.ends_at = checker.with_zone(times.ends);
    main.mode = times.draws.map(|_| DropMode::Draw);
    main.draw_at = checker.with_zone(times.draws);
    let mut early = form.is(Field::Access, "early").then(|| selling(stock.early));
    if let Some(early) = &mut early {
        early.starts_at = checker.with_zone(times.early_starts);
        // Without its own, it follows the main drop's when they are corrected.
        (early.price, early.message_after_payment) = (None, None);
    }
    if early.is_some() || form.is(Field::Access, "only") {
        let restricted = early.as_mut().unwrap_or(&mut main);
        restricted.access_code = checker.code();
        restricted.followers_since = checker.followers_since();
        if !form.has(Field::Code) && !form.has(Field::Since) {
            checker.errors.add(Field::Code.name(), t("planner-error-no-access"));
        }
    }
    Plan { main, early, rates }
}

/// Schedules the drop and returns it, or records errors.
async fn publish(
    context: &RequestContext,
    checker: &mut Checker<'_>,
    product_price: &Money,
) -> Result<Option<Drop>, PageError> {
    let plan = plan(checker, product_price);
    if !checker.errors.is_empty() {
        return Ok(None);
    }
    match schedule(context, &plan).await {
        Ok(drop) => {
            if checker.form.has(Field::SaveDefaults) {
                save_defaults(context, plan.main).await;
            }
            return Ok(Some(drop));
        }
        Err(error) if error.code() == Some(code::IDEMPOTENCY_KEY_REUSED) => {
            checker.errors.add_general(t("planner-error-sent-before"));
        }
        Err(error) => {
            let items = plan.main.items.as_deref().unwrap_or_default();
            let form = checker.form;
            checker.errors.add_refusal(error, |pointer| field_of(form, items, &plan.rates, pointer))?;
        }
    }
    Ok(None)
}

/// Creates the main drop, which is returned, and then its early access, if there is one.
async fn schedule(context: &RequestContext, plan: &Plan) -> Result<Drop, PageError> {
    let api = context.api();
    let main = api.request(op::CreateDrop::new(plan.main.clone())).idempotent().send().await?;
    let Some(mut early) = plan.early.clone() else { return Ok(main) };
    // This form was sent before, and its early access was refused.
    if api.get(op::ReadDrop::new(&main.id)).await?.status == DropStatus::Cancelled {
        return Err(PageError::StaleForm);
    }
    early.main_drop_id = Some(main.id.clone());
    let created = api.request(op::CreateDrop::new(early)).idempotent_part("early").send().await;
    // The creator will try again, with another main drop. A reused key means that the early access exists.
    let is_refused = |error: &PageError| {
        !matches!(error.code(), Some(code::OUTCOME_UNKNOWN | code::IDEMPOTENCY_KEY_REUSED)) && !error.is_busy()
    };
    if created.as_ref().is_err_and(is_refused) {
        let cancelled = api.request(op::CancelDrop::new(&main.id)).execute().await;
        if let Err(error) = cancelled {
            tracing::warn!(drop = %main.id, %error, "a drop is missing its early access");
        }
    }
    created.map(|_| main)
}

/// The drop exists by now, so a failure must not look like a refusal of the form. The next form offers this again.
async fn save_defaults(context: &RequestContext, drop: NewDrop) {
    let defaults = NewDropDefaults::builder()
        .ships_to(drop.ships_to.unwrap_or_default())
        .maybe_tax_percent(drop.tax_percent)
        .maybe_seller(drop.seller)
        .build();
    if defaults != NewDropDefaults::default()
        && let Err(error) = context.api().request(op::SetDropDefaults::new(defaults)).execute().await
    {
        tracing::warn!(%error, "the terms of a drop were not saved as defaults");
    }
}
