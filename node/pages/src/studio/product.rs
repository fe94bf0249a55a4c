//! Creating, editing and retiring a product.

use askama::Template;
use axum::extract::Path;
use http::StatusCode;
use livedrop_proto::input;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::models::{ChangeProduct, NewProduct, Product};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use livedrop_texts::t;
use serde::Deserialize;

use super::open_drops::OpenDrop;
use super::pictures::{self, PictureField};
use super::wording::wrong_input;
use crate::error_page::PageError;
use crate::form::{EmptyForm, Form, UploadForm, field_error_text};
use crate::format;
use crate::layout::{Frame, Page};
use crate::request_context::RequestContext;

/// The form's input.
#[derive(Clone, Default, Deserialize)]
pub struct ProductForm {
    name: String,
    #[serde(default)]
    description: String,
    price: String,
    #[serde(default)]
    currency: String,
    #[serde(default)]
    tags: String,
    #[serde(default)]
    image_url: String,
    #[serde(default)]
    safety_information: String,
    /// The ids, which are several fields of one name.
    #[serde(skip)]
    pictures: Vec<String>,
    /// The ETag of the version that was edited.
    #[serde(default)]
    version: String,
}

#[derive(Template)]
#[template(path = "studio/product.html")]
struct ProductFormPage {
    frame: Frame,
    /// `None` for a new product.
    id: Option<String>,
    fields: ProductForm,
    pictures: PictureField,
    /// Those that keep their price, and that go on without the product.
    drops: Vec<OpenDrop>,
    wrong: Option<String>,
}

/// The currencies to choose from; a product keeps another one that it has.
const CURRENCIES: [&str; 5] = ["EUR", "USD", "GBP", "CHF", "JPY"];

/// What the form calls the API's fields.
const LABELS: [(&str, &str); 7] = [
    ("name", "studio-the-name"),
    ("description", "studio-the-description"),
    ("price", "studio-the-price"),
    ("tags", "studio-each-tag"),
    ("image_url", "studio-the-image-address"),
    ("pictures", "studio-the-pictures"),
    ("safety_information", "studio-the-safety-information"),
];

pub async fn show_new(context: RequestContext) -> Result<Page, PageError> {
    context.require_creator()?;
    render_page(&context, None, ProductForm::default(), None).await
}

pub async fn create(context: RequestContext, form: UploadForm) -> Result<Page, PageError> {
    context.require_creator()?;
    let (fields, refused) = ProductForm::receive(&context, form).await?;
    let price = match refused.map_or_else(|| fields.price(), Err) {
        Ok(price) => price,
        Err(wrong) => return render_page(&context, None, fields, Some(wrong)).await,
    };
    let product = NewProduct::builder()
        .name(fields.name.trim().to_owned())
        .description(fields.description.replace("\r\n", "\n"))
        .maybe_image_url(Some(fields.image_url.trim().to_owned()).filter(|url| !url.is_empty()))
        .price(price)
        .tags(fields.tags())
        .pictures(fields.pictures.clone())
        .safety_information(fields.safety_information.replace("\r\n", "\n"))
        .build();
    match context.api().request(op::CreateProduct::new(product)).idempotent().send().await {
        Ok(product) => Ok(Page::redirect(&format!("/studio/drops/new?product={}", product.id))),
        Err(error) => render_page(&context, None, fields, Some(form_error(error)?)).await,
    }
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    context.require_creator()?;
    let fields = ProductForm::load(&context, &id).await?;
    render_page(&context, Some(id), fields, None).await
}

pub async fn change(context: RequestContext, Path(id): Path<String>, form: UploadForm) -> Result<Page, PageError> {
    context.require_creator()?;
    let current = ProductForm::load(&context, &id).await?;
    let (fields, refused) = ProductForm::receive(&context, form).await?;
    // If that version is still current, only changed fields are sent: the form cannot represent every value that a
    // product may have.
    let before = Some(current).filter(|before| before.version == fields.version);
    let edit = match refused.map_or_else(|| fields.edit(before.as_ref()), Err) {
        Ok(edit) => edit,
        Err(wrong) => return render_page(&context, Some(id), fields, Some(wrong)).await,
    };
    let call = context.api().request(op::EditProduct::new(&id, edit));
    match call.header("if-match", &fields.version).send().await {
        Ok(_) => Ok(Page::redirect("/studio")),
        Err(error) => render_page(&context, Some(id), fields, Some(form_error(error)?)).await,
    }
}

pub async fn retire(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    context.api().request(op::RetireProduct::new(&id)).execute().await?;
    Ok(Page::redirect("/studio"))
}

async fn render_page(
    context: &RequestContext,
    id: Option<String>,
    fields: ProductForm,
    wrong: Option<String>,
) -> Result<Page, PageError> {
    let status = if wrong.is_some() { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    let pictures = PictureField::for_product(context, fields.pictures.clone());
    let drops = match &id {
        Some(id) => OpenDrop::of_product(context, id).await,
        None => Vec::new(),
    };
    Page::render_with_status(status, &ProductFormPage { frame: context.frame(), id, fields, pictures, drops, wrong })
}

/// The message for the form; an error that the input does not explain is returned.
fn form_error(error: PageError) -> Result<String, PageError> {
    let PageError::Refused(problem) = &error else { return Err(error) };
    match problem.code.as_str() {
        code::CHANGED_SINCE => Ok(t("studio-product-changed-since").to_owned()),
        code::INVALID_REQUEST => Ok(field_error_text(problem, &LABELS)),
        _ => Err(error),
    }
}

impl ProductForm {
    /// What was typed, with all pictures that the shop has taken, and why it refused others.
    async fn receive(context: &RequestContext, form: UploadForm) -> Result<(Self, Option<String>), PageError> {
        let mut fields: ProductForm = form.parse()?;
        let (uploaded, refused) = pictures::store(context, form.files).await?;
        let kept = form.fields.into_iter().filter(|(name, _)| name == "pictures").map(|(_, id)| id);
        fields.pictures = kept.chain(uploaded).collect();
        Ok((fields, refused))
    }

    /// The form for an existing product of this creator.
    async fn load(context: &RequestContext, id: &str) -> Result<Self, PageError> {
        let (_, headers, body) = context.api().request(op::ReadProduct::new(id)).full_response().await?;
        let product: Product = serde_json::from_slice(&body).map_err(|error| PageError::Internal(error.to_string()))?;
        context.require_owner(&product.creator_id)?;
        let version = headers.get(http::header::ETAG).and_then(|etag| etag.to_str().ok()).unwrap_or_default();
        Ok(ProductForm {
            price: format::plain_amount(&product.price),
            currency: product.price.currency,
            name: product.name,
            description: product.description,
            tags: product.tags.join(", "),
            image_url: product.image_url.unwrap_or_default(),
            safety_information: product.safety_information.unwrap_or_default(),
            pictures: product.pictures,
            version: version.to_owned(),
        })
    }

    /// The changed fields; all fields when the previous version is unknown.
    fn edit(&self, before: Option<&ProductForm>) -> Result<ChangeProduct, String> {
        // Browsers strip line breaks from single-line fields and send CRLF in multi-line ones.
        let line = |text: &str| text.replace(['\r', '\n'], "");
        let lines = |text: &str| text.replace("\r\n", "\n").trim_matches('\n').to_owned();
        let is_new =
            |field: fn(&ProductForm) -> &str| before.is_none_or(|before| line(field(before)) != line(field(self)));
        let description = before.is_none_or(|before| lines(&before.description) != lines(&self.description));
        let safety = before.is_none_or(|before| lines(&before.safety_information) != lines(&self.safety_information));
        let pictures = before.is_none_or(|before| before.pictures != self.pictures);
        let price = is_new(|fields| &fields.price) || is_new(|fields| &fields.currency);
        Ok(ChangeProduct::builder()
            .maybe_name(is_new(|fields| &fields.name).then(|| self.name.trim().to_owned()))
            .maybe_description(description.then(|| self.description.replace("\r\n", "\n")))
            .maybe_image_url(is_new(|fields| &fields.image_url).then(|| self.image_url.trim().to_owned()))
            .maybe_price(price.then(|| self.price()).transpose()?)
            .maybe_tags(is_new(|fields| &fields.tags).then(|| self.tags()))
            .maybe_safety_information(safety.then(|| lines(&self.safety_information)))
            .maybe_pictures(pictures.then(|| self.pictures.clone()))
            .build())
    }

    /// The currencies to choose from, and which one is selected.
    fn currencies(&self) -> Vec<(&str, bool)> {
        let own = Some(self.currency.as_str()).filter(|own| !own.is_empty() && !CURRENCIES.contains(own));
        own.into_iter().chain(CURRENCIES).map(|currency| (currency, currency == self.currency)).collect()
    }

    fn price(&self) -> Result<Money, String> {
        if self.currency.is_empty() {
            return Err(t("studio-product-no-currency").to_owned());
        }
        input::parse_amount(&self.price, &self.currency).map_err(wrong_input("studio-product-price"))
    }

    fn tags(&self) -> Vec<String> {
        self.tags.split(',').map(str::trim).filter(|tag| !tag.is_empty()).map(str::to_owned).collect()
    }
}
