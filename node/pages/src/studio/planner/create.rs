//! Planning a new drop, from the creator's defaults or by running one again.

use axum::extract::Query;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::draws::DropMode;
use livedrop_proto::rest::drops::{DropStatus, ListDrops};
use livedrop_proto::rest::models::{Drop, NewDrop, NewEarlyAccess, Product};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::NewDropDefaults;
use livedrop_proto::rest::problem::code;
use livedrop_translations::t;

use super::check::{Checker, field_of};
use super::field::Field;
use super::form::{PlanForm, submitted};
use super::items::{ItemRow, Origin, TABLE};
use super::methods::MethodChoice;
use super::preview::Preview;
use super::rates::{self, Rates};
use super::rerun::Original;
use super::sources::{self, PICK, WHOLE_SHELF};
use super::stock::Stock;
use super::summary::Summary;
use super::{descriptions, drafts, page, repeat, shelf, variants};
use crate::forms::form::UploadForm;
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::field_errors::FieldErrors;
use crate::studio::home_country;
use crate::studio::product::usual_currency;
use crate::studio::products::{self, ProductParams};

type Fields = Vec<(String, String)>;

/// The form with the products `?product=` or `?pick=`, with everything on the shelf for `?shelf=all`,
/// an empty one for `?items=on`, or a rerun of `?from=`; without any of them, the picker. Other parameters fill in the fields
/// of their name. A rerun without any begins on a screen of its own.
pub async fn show(
    context: RequestContext,
    Query(fields): Query<Fields>,
    Query(params): Query<ProductParams>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let given = |name| submitted(&fields, name).filter(|id| !id.is_empty());
    let original = match given(Field::From.name()) {
        Some(id) => {
            let mut original = Original::load(&context, id).await?;
            super::message::load(&context, &mut original.drop).await?;
            Some(original)
        }
        None => None,
    };
    let mut products = sources::picked(&context, &fields).await?;
    let product_id = given(Field::Product.name());
    if let Some(id) = product_id {
        let product = load_product(&context, id).await?;
        if product.retired {
            return products::pick(&context, params, true).await;
        }
        products.insert(0, product);
    } else if original.is_none() && given(TABLE).is_none() && given(PICK).is_none() && given(WHOLE_SHELF).is_none() {
        return products::pick(&context, params, false).await;
    }
    // A drop of one product that had no price of its own runs again in the currency of the product.
    let priced_product = match &original {
        Some(Original { drop, .. }) if drop.item_details.is_empty() && drop.own_price.is_none() => {
            Some(load_product(&context, &drop.product.id).await?)
        }
        _ => None,
    };
    let defaults = context.api().get(op::ReadDropDefaults::new()).await?;
    let prices = [
        products.first().map(|product| &product.price),
        priced_product.as_ref().map(|product| &product.price),
        original.as_ref().map(|original| &original.drop.product.price),
        defaults.ships_to.first().map(|to| &to.postage),
    ];
    let currency = match prices.into_iter().flatten().next() {
        Some(price) => price.currency.clone(),
        None => usual_currency(&context).await?,
    };
    let mut form = match &original {
        Some(original) => PlanForm::copy_of(original, &currency, context.now()),
        None => PlanForm::new(&defaults, &currency),
    };
    if let Some(original) = &original
        && MethodChoice::of_first_rerun(&context, &form, &original.drop).await.is_some()
    {
        form.set_default_methods(&defaults);
    }
    form.lacks_mail = !context.sends_mail();
    if original.is_none()
        && defaults.ships_to.is_empty()
        && let Some(country) = home_country::load(&context).await?.or(home_country::of_currency(&currency))
    {
        rates::start_from_home(&mut form, country, &defaults);
    }
    if let Some(original) = original.as_ref().filter(|_| product_id.is_none()) {
        form.set(Field::Currency, &currency);
        form.items = original.rows(&context, &form).await?;
    }
    let mut errors = FieldErrors::default();
    sources::add_shelves(&context, &mut products).await?;
    sources::add_products(&mut form, &products, &currency, &mut errors);
    // A link has no rows that could replace these.
    let filled_in: Fields = fields.iter().filter(|(name, _)| name != TABLE).cloned().collect();
    form.receive(&filled_in);
    form.set(Field::Currency, &currency);

    let is_plain_repeat = fields.iter().all(|(name, _)| name == Field::From.name());
    if is_plain_repeat && let Some(original) = &original {
        return repeat::render(&context, original, &form, &errors).await;
    }
    let form = shelf::refreshed(&context, &form, shelf::Counts::of(products)).await?;
    page::render_refreshed(&context, None, &form, &errors, None).await
}

pub async fn create(context: RequestContext, UploadForm { fields, files, .. }: UploadForm) -> Result<Page, PageError> {
    context.require_creator()?;
    let currency = submitted(&fields, Field::Currency.name()).unwrap_or("EUR");
    let mut form = PlanForm::empty();
    form.set(Field::Access, Field::Access.spec().initial);
    form.receive(&fields);
    form.set(Field::Currency, currency);
    form.lacks_mail = !context.sends_mail();
    if form.is(Field::Intent, "summary") {
        return Page::render(&Summary::load(&context, &form, currency).await);
    }
    if let Some(id) = published_before(&context, &form).await? {
        return Ok(Page::redirect(&format!("/studio/drops/{id}?published=1")));
    }
    let mut errors = FieldErrors::default();
    let has_new_rows = sources::update(&context, &mut form, (&fields, files), currency, &mut errors).await?;
    let is_unfinished = form.press(&fields) || has_new_rows;
    let original = Original::of_form(&context, &form).await?;
    if let Some(original) = &original
        && !is_unfinished
        && original.restore_batches(&context, &mut form).await?
    {
        errors.add_general(t("rerun-single-items"));
    }

    let counts = shelf::for_saving(&context, &mut form).await?;
    let mut checker = Checker { errors, ..Checker::new(&form, currency, context.now()) };
    let mut preview = None;
    if form.is(Field::Intent, "preview") && !has_new_rows {
        let Plan { stock, .. } = plan(&mut checker, None);
        preview = checker.errors.is_empty().then(|| Preview::of(&form, &stock));
    } else if !is_unfinished {
        counts.check(&mut checker);
        if let Some(drop) = publish(&context, &mut checker, original.as_ref()).await? {
            let url = format!("/studio/drops/{}?created=1", drop.id);
            return Ok(Page::redirect(&descriptions::save(&context, &form.items, url).await));
        }
    }

    let stays_on_screen = !is_unfinished && submitted(&fields, repeat::SCREEN).is_some();
    if stays_on_screen && let Some(original) = &original {
        return repeat::render(&context, original, &form, &checker.errors).await;
    }
    page::render(&context, None, &form, &checker.errors, preview).await
}

/// The drop that has the products of this form's photos. A restored form has a new idempotency key, and must not put
/// one-off pieces on sale twice.
async fn published_before(context: &RequestContext, form: &PlanForm) -> Result<Option<String>, PageError> {
    let has_photo = |row: &&ItemRow| row.origin == Origin::Photo && !row.product.is_empty();
    let Some(row) = form.items.iter().find(has_photo) else { return Ok(None) };
    let query = ListDrops {
        consistency: Some(Consistency::Linearizable),
        product_id: Some(row.product.clone()),
        ..ListDrops::default()
    };
    let list = op::ListDrops::new().with_query(query);
    let mut drops = context.api().get(list).await?.items.into_iter();
    let found = drops.find(|drop| drop.status != DropStatus::Cancelled && drop.main_drop_id.is_none());
    Ok(found.map(|drop| drop.id))
}

async fn load_product(context: &RequestContext, id: &str) -> Result<Product, PageError> {
    if id.is_empty() {
        return Err(PageError::not_found());
    }
    let product = context.api().get(op::ReadProduct::new(id)).await?;
    context.require_owner(&product.creator_id)?;
    Ok(product)
}

/// The request for a form.
struct Plan {
    main: NewDrop,
    stock: Stock,
    rates: Rates,
}

/// The request has only what the seller has chosen, and the API fills in the rest. The first item stands for the drop. It
/// needs no price of its own if it costs what `product` does.
fn plan(checker: &mut Checker, product: Option<&Product>) -> Plan {
    let form = checker.form;
    let is_edition = form.has(Field::Edition);
    let states_limit = form.has_unspoken_rush();
    let stock = if states_limit { checker.listing_with_limits() } else { checker.listing(&[]) };
    let plain_items = variants::plain(&stock.main);
    let first = stock.main.iter().find(|item| item.stock != Some(0));
    let rates = checker.shipping();
    let times = checker.times();
    let limit = if states_limit { Some(checker.limit()) } else { checker.typed_limit() };
    let mut options = checker.options();
    let price = first.and_then(|first| first.price.clone());
    let product = product.filter(|product| first.is_some_and(|first| first.product_id.as_ref() == Some(&product.id)));
    options.price =
        price.filter(|price| plain_items.is_none() || product.is_none_or(|product| *price != product.price));
    options.cover_sku.clone_from(&stock.cover);
    options.cart = form.chosen_cart();
    options.pickup = checker.pickup();
    options.share_per_source = form.has(Field::Venue).then_some(false);
    options.methods_despite_card_limit = form.methods_despite_limit();
    let mut main = NewDrop::builder()
        .product_id(first.and_then(|first| first.product_id.as_deref()).unwrap_or_default())
        .maybe_timed_edition(is_edition.then_some(true))
        .maybe_per_customer_limit(limit)
        // The form began with her defaults, and she may have removed some.
        .use_defaults(false)
        .maybe_ships_to(Some(rates.ships_to.clone()).filter(|ships_to| !ships_to.is_empty()))
        .maybe_ships_by(checker.ships_by())
        .maybe_verified_email((form.is(Field::Protection, "email") && !form.lacks_mail).then_some(true))
        .maybe_protected(checker.is_protected(limit.unwrap_or(1)).then_some(true))
        .build()
        .with_options(options);
    main.cover_sku.take_if(|sku| stock.main.iter().all(|item| item.sku != *sku));
    main.items = Some(plain_items.unwrap_or_else(|| stock.main.clone()));

    main.time_zone = Some(form.zone().to_owned()).filter(|zone| zone != "UTC");
    main.starts_at = checker.with_zone(times.starts);
    main.ends_at = checker.with_zone(times.ends);
    main.waiting_room = form.has_room().then_some(true);
    main.mode = times.draws.map(|_| DropMode::Draw);
    main.draw_at = checker.with_zone(times.draws);
    if form.is(Field::Access, "early") {
        let early = NewEarlyAccess::builder()
            .maybe_starts_at(checker.with_zone(times.early_starts))
            .maybe_access_code(checker.code())
            .maybe_followers_since(checker.followers_since());
        main.early_access = Some(early.build());
    } else if form.is(Field::Access, "only") {
        main.access_code = checker.code();
        main.followers_since = checker.followers_since();
    }
    if form.is(Field::Access, "only") && !form.has(Field::Code) && !form.has(Field::Since) {
        checker.errors.add(Field::Code.name(), t("planner-error-no-access"));
    }
    Plan { main, stock, rates }
}

/// Schedules the drop and returns it, or records errors.
async fn publish(
    context: &RequestContext,
    checker: &mut Checker<'_>,
    original: Option<&Original>,
) -> Result<Option<Drop>, PageError> {
    let product =
        match checker.form.items.first().filter(|row| row.origin == Origin::Catalog && !row.product.is_empty()) {
            Some(row) => context.api().get_optional(op::ReadProduct::new(&row.product)).await?,
            None => None,
        };
    let mut plan = plan(checker, product.as_ref());
    let added = checker.form.added_units();
    added.check(checker.form.get(Field::MadeMore), &mut checker.errors);
    if checker.errors.is_empty() && checker.form.sells_now() {
        added.check_move(checker.form.has(Field::MoveNow), &mut checker.errors);
    }
    if checker.errors.is_empty() {
        if let Some(original) = original {
            original.link(&mut plan.main);
            let rates = plan.main.ships_to.as_deref_mut().unwrap_or_default();
            checker.form.keep_general_tax(rates, &original.drop.shipping_rates());
        }
        drafts::complete(context, checker, &plan.stock).await?;
    }
    if !checker.errors.is_empty() {
        return Ok(None);
    }
    match context.api().request(op::CreateDrop::new(plan.main.clone())).idempotent().send().await {
        Ok(drop) => {
            if checker.form.has(Field::SaveDefaults) {
                save_defaults(context, plan.main, plan.rates).await;
            }
            return Ok(Some(drop));
        }
        Err(error) if error.code() == Some(code::RUN_EXISTS) => checker.errors.add_general(t("rerun-error-exists")),
        Err(error) if error.code() == Some(code::IDEMPOTENCY_KEY_REUSED) => {
            checker.errors.add_general(t("planner-error-sent-before"));
        }
        Err(error) => {
            let form = checker.form;
            checker.errors.add_refusal(error, |pointer| field_of(form, &plan.stock, &plan.rates, pointer))?;
        }
    }
    Ok(None)
}

/// The drop exists by now, so a failure must not look like a refusal of the form. The next form offers this again.
async fn save_defaults(context: &RequestContext, drop: NewDrop, rates: Rates) {
    let has_rates = !rates.ships_to.is_empty() || drop.tax_percent.is_some();
    let defaults = NewDropDefaults::builder()
        .maybe_ships_to(Some(rates.ships_to).filter(|ships_to| !ships_to.is_empty()))
        .maybe_tax_percent(drop.tax_percent)
        .maybe_reduced_tax_percent(drop.reduced_tax_percent)
        .maybe_tax_added(drop.tax_added.filter(|_| has_rates))
        .maybe_seller(drop.seller)
        .maybe_payment_methods(super::methods::for_defaults(drop.payment_methods))
        .build();
    if defaults != NewDropDefaults::default()
        && let Err(error) = context.api().request(op::SetDropDefaults::new(defaults)).execute().await
    {
        tracing::warn!(name: livedrop_telemetry::UNLISTED, %error, "the terms of a drop were not saved as defaults");
    }
}
