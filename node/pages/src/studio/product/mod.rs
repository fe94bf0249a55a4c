//! Creating, editing, publishing and deleting a product.

mod form;

use askama::Template;
use axum::extract::{Path, Query};
use form::{ProductForm, VariantSku, field_of};
use livedrop_proto::rest::drops::ListDrops;
use livedrop_proto::rest::models::{ChangeProduct, Product};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::ListOwnProducts;
use livedrop_proto::rest::problem::code;
use livedrop_translations::t;
use serde::Deserialize;

use super::field_errors::FieldErrors;
use super::open_drops::OpenDrop;
use super::pictures::{self, PictureField};
use super::shelf::{self, ProductRow};
use crate::forms::form::{EmptyForm, Form, UploadForm};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The currencies to choose from.
const CURRENCIES: [&str; 7] = ["EUR", "USD", "GBP", "CHF", "JPY", "CAD", "AUD"];
/// How many of a product's open drops the page names.
const DROPS_SHOWN: usize = 3;

#[derive(Template)]
#[template(path = "studio/product.html")]
struct ProductPage<'a> {
    frame: Frame,
    action: String,
    /// As it is stored; `None` for a new product.
    stored: Option<&'a Product>,
    form: &'a ProductForm,
    errors: &'a FieldErrors,
    currencies: Vec<(&'a str, bool)>,
    pictures: PictureField,
    /// Drops that keep their price, and that go on without the product.
    open_drops: Vec<OpenDrop>,
    has_more_drops: bool,
    /// Whether it has ever had a drop, and so cannot be a draft.
    was_announced: bool,
    /// Its counts. Absent for a new product, and until a shop that was upgraded has counted its units.
    shelf_row: Option<ProductRow>,
    is_deleted: bool,
    outcome: Option<&'static str>,
}

impl ProductPage<'_> {
    fn sku_error(&self, position: impl std::fmt::Display) -> Option<&str> {
        self.errors.of(&format!("sku{position}"))
    }

    /// Whether one of the rarely used fields has a value. Those with an error have one.
    fn has_details(&self) -> bool {
        let ProductForm { tags, safety_information, message_after_payment, image_url, .. } = self.form;
        [tags, safety_information, message_after_payment, image_url].iter().any(|value| !value.is_empty())
            || !self.form.more_image_urls.is_empty()
            || !self.form.sku().is_empty()
    }
}

#[derive(Deserialize)]
pub struct SavedParams {
    saved: Option<String>,
    /// Present after its count was changed.
    changed: Option<String>,
}

/// The currencies to choose from, which include `selected`, and which one that is.
pub fn currencies(selected: &str) -> Vec<(&str, bool)> {
    let other = Some(selected).filter(|code| !code.is_empty() && !CURRENCIES.contains(code));
    other.into_iter().chain(CURRENCIES).map(|code| (code, code == selected)).collect()
}

/// The currency of the creator's newest product, or else of their country.
pub async fn usual_currency(context: &RequestContext) -> Result<String, PageError> {
    let newest = op::ListOwnProducts::new().with_query(ListOwnProducts::builder().limit(1).build());
    let newest = context.api().get(newest).await?.items.pop();
    if let Some(product) = newest {
        return Ok(product.price.currency);
    }
    let of_country = super::home_country::load(context).await?.and_then(super::home_country::currency_of);
    Ok(of_country.unwrap_or(CURRENCIES[0]).to_owned())
}

pub async fn show_new(context: RequestContext) -> Result<Page, PageError> {
    context.require_creator()?;
    let currency = usual_currency(&context).await?;
    let form = ProductForm { currency, status: "draft".to_owned(), ..ProductForm::default() };
    render(&context, None, &form, &FieldErrors::default(), None).await
}

pub async fn create(context: RequestContext, upload: UploadForm) -> Result<Page, PageError> {
    context.require_creator()?;
    let (form, mut errors) = receive(&context, upload).await?;
    if let Some(product) = form.request(&mut errors).filter(|_| errors.is_empty()) {
        match context.api().request(op::CreateProduct::new(product)).idempotent().send().await {
            Ok(product) if form.then == "stay" => return Ok(saved(&product.id)),
            Ok(product) => return Ok(Page::redirect(&format!("/studio/drops/new?product={}", product.id))),
            Err(error) => add_refusal(&mut errors, error)?,
        }
    }
    render(&context, None, &form, &errors, None).await
}

pub async fn show(
    context: RequestContext,
    Path(id): Path<String>,
    Query(params): Query<SavedParams>,
) -> Result<Page, PageError> {
    let (product, form) = load(&context, &id).await?;
    let outcome = match params {
        SavedParams { saved: Some(_), .. } => Some(t("catalog-saved")),
        SavedParams { changed: Some(_), .. } => Some(t("shelf-saved")),
        _ => None,
    };
    render(&context, Some(&product), &form, &FieldErrors::default(), outcome).await
}

pub async fn change(context: RequestContext, Path(id): Path<String>, upload: UploadForm) -> Result<Page, PageError> {
    let (product, current) = load(&context, &id).await?;
    let (mut form, mut errors) = receive(&context, upload).await?;
    let change = form.changes(&current, &mut errors);
    if errors.is_empty() {
        // This includes a form that is submitted for the second time.
        if change == ChangeProduct::default() {
            return Ok(saved(&id));
        }
        let call = context.api().request(op::EditProduct::new(&id, change)).header("if-match", &form.version);
        match call.execute().await {
            Ok(()) => return Ok(saved(&id)),
            Err(error) if error.code() == Some(code::CHANGED_SINCE) => {
                errors.add_general(t("catalog-error-changed"));
                form.version = current.version;
            }
            Err(error) => add_refusal(&mut errors, error)?,
        }
    }
    render(&context, Some(&product), &form, &errors, None).await
}

pub async fn retire(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    context.api().request(op::RetireProduct::new(&id)).execute().await?;
    Ok(Page::redirect("/studio/products?deleted=1"))
}

fn saved(id: &str) -> Page {
    Page::redirect(&format!("/studio/products/{id}?saved=1"))
}

fn add_refusal(errors: &mut FieldErrors, error: PageError) -> Result<(), PageError> {
    match error.code() {
        Some(code::IDEMPOTENCY_KEY_REUSED) => errors.add_general(t("catalog-error-sent-before")),
        _ => errors.add_refusal(error, field_of)?,
    }
    Ok(())
}

/// What was typed, with all photos that the shop has taken, and why it refused others.
async fn receive(context: &RequestContext, upload: UploadForm) -> Result<(ProductForm, FieldErrors), PageError> {
    let (mut form, mut errors) = (upload.parse::<ProductForm>()?, FieldErrors::default());
    form.variant_skus = VariantSku::all_in(&upload);
    let (uploaded, refused) = pictures::store(context, upload.files).await?;
    let kept = upload.fields.into_iter().filter(|(name, _)| name == "pictures").map(|(_, id)| id);
    form.pictures = kept.chain(uploaded).collect();
    if let Some(reason) = refused {
        errors.add("pictures", reason);
    }
    Ok((form, errors))
}

/// A product of this creator, and the form with its values.
async fn load(context: &RequestContext, id: &str) -> Result<(Product, ProductForm), PageError> {
    context.require_creator()?;
    let found = context.api().request(op::ReadProduct::new(id)).send_unless_known("").await?;
    let (version, product) = found.ok_or_else(PageError::not_found)?;
    context.require_owner(&product.creator_id)?;
    let shelves = shelf::load(context, std::slice::from_ref(&product.id)).await?;
    let form = ProductForm::of(&product, shelves.get(&product.id), version);
    Ok((product, form))
}

async fn render(
    context: &RequestContext,
    stored: Option<&Product>,
    form: &ProductForm,
    errors: &FieldErrors,
    outcome: Option<&'static str>,
) -> Result<Page, PageError> {
    let (mut open_drops, mut was_announced) = (Vec::new(), false);
    if let Some(product) = stored.filter(|product| !product.draft) {
        let first = ListDrops { product_id: Some(product.id.clone()), limit: Some(1), ..ListDrops::default() };
        was_announced = !context.api().get(op::ListDrops::new().with_query(first)).await?.items.is_empty();
        open_drops = OpenDrop::of_product(context, &product.id).await;
    }
    let has_more_drops = open_drops.len() > DROPS_SHOWN;
    open_drops.truncate(DROPS_SHOWN);

    let mut shelf_row = None;
    if let Some(product) = stored {
        let shelves = shelf::load(context, std::slice::from_ref(&product.id)).await?;
        shelf_row = shelves.get(&product.id).map(|shelf| ProductRow::new(product, Some(shelf)));
    }

    let page = ProductPage {
        // A description can fill most of the page.
        frame: context.frame().with_linked_styles(),
        action: format!("/studio/products/{}", stored.map_or("new", |product| &product.id)),
        stored,
        form,
        errors,
        currencies: currencies(&form.currency),
        pictures: PictureField::for_product(context, form.pictures.clone(), errors.of("pictures")),
        open_drops,
        has_more_drops,
        was_announced,
        shelf_row,
        is_deleted: stored.is_some_and(|product| product.retired),
        outcome,
    };
    Page::render_with_status(errors.status(), &page)
}
