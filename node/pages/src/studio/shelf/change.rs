//! Sold elsewhere, came back, made more and counted.

use askama::Template;
use axum::extract::Path;
use http::StatusCode;
use livedrop_proto::input;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::shelf::{ShelfChange, ShelfChangeKind};
use livedrop_translations::t;
use serde::Deserialize;

use super::{PATH, ProductRow};
use crate::forms::form::{Form, refusal};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::{RequestContext, local_redirect};

#[derive(Deserialize)]
pub struct ShelfForm {
    kind: ShelfChangeKind,
    #[serde(default)]
    variant: String,
    /// The number that was counted or sold, as it was typed.
    units: Option<String>,
    /// The number that the page showed.
    expected: Option<u64>,
    cancel_hold: Option<String>,
    /// The drop whose item is shown.
    drop: Option<String>,
    /// The page of the form.
    back: Option<String>,
}

impl ShelfForm {
    /// The sale that the page of a drop's item asks for.
    pub fn sale_from_drop(drop_id: &str, variant: &str, units: &str) -> Self {
        ShelfForm {
            kind: ShelfChangeKind::SoldElsewhere,
            variant: variant.to_owned(),
            units: Some(units.to_owned()),
            expected: None,
            cancel_hold: None,
            drop: Some(drop_id.to_owned()),
            back: Some(format!("/studio/drops/{drop_id}")),
        }
    }

    fn return_url(&self) -> &str {
        let url = local_redirect(self.back.as_deref());
        if url.starts_with("/studio") { url } else { PATH }
    }

    /// The change is confirmed where it was made.
    fn url_after_change(&self, product_id: &str) -> String {
        let url = self.return_url();
        if self.drop.is_some() {
            return format!("{url}?saved=1");
        }
        if !url.starts_with(PATH) {
            return url.to_owned();
        }
        let separator = if url.contains('?') { '&' } else { '?' };
        format!("{url}{separator}changed={product_id}#{product_id}")
    }
}

#[derive(Template)]
#[template(path = "studio/shelf_refusal.html")]
struct RefusalPage<'a> {
    frame: Frame,
    row: ProductRow,
    sent: &'a ShelfForm,
    reason: Refusal,
}

struct Refusal {
    message: String,
    /// Whether cancelling a hold would free the unit.
    is_held: bool,
}

pub async fn submit(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<ShelfForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    record(&context, &id, &form).await
}

/// Makes the change, or shows why it is refused.
pub async fn record(context: &RequestContext, id: &str, form: &ShelfForm) -> Result<Page, PageError> {
    let Some(reason) = send(context, id, form).await? else {
        return Ok(Page::redirect(&form.url_after_change(id)));
    };

    let product = context.api().get(op::ReadProduct::new(id)).await?;
    context.require_owner(&product.creator_id)?;
    let shelves = super::load(context, std::slice::from_ref(&product.id)).await?;
    let row = ProductRow::new(&product, shelves.get(&product.id));
    let page = RefusalPage { frame: context.frame(), row, sent: form, reason };
    Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)
}

/// Returns why nothing was changed, or `None` after the change.
async fn send(context: &RequestContext, product_id: &str, form: &ShelfForm) -> Result<Option<Refusal>, PageError> {
    let Ok(units) = form.units.as_deref().map(input::parse_count).transpose() else {
        return Ok(Some(Refusal { message: t("shelf-error-number").to_owned(), is_held: false }));
    };
    let drop_id = match form.kind {
        ShelfChangeKind::CameBack => Some(ShelfChange::LAST_DROP),
        ShelfChangeKind::SoldElsewhere => form.drop.as_deref(),
        _ => None,
    };
    let change = ShelfChange::builder()
        .kind(form.kind)
        .maybe_drop_id(drop_id)
        .variant(form.variant.as_str())
        .maybe_units(units)
        .maybe_expected(form.expected)
        .cancel_hold(form.cancel_hold.is_some())
        .build();
    let sent = context.api().request(op::ChangeShelf::new(product_id, change)).idempotent().execute().await;
    let Err(error) = sent else { return Ok(None) };

    let is_held = error.code() == Some(code::UNIT_HELD);
    let message = match error.code() {
        Some(code::UNIT_HELD | code::UNIT_BEING_PAID | code::ITEM_CHANGED) => error.message(),
        Some(code::IDEMPOTENCY_KEY_REUSED) => t("shelf-error-sent-before").to_owned(),
        _ => refusal(error, &[("units", "planner-quantity"), ("variant", "shelf-variant")])?,
    };
    Ok(Some(Refusal { message, is_held }))
}
