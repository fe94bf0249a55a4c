//! The ways to share a drop: its link, a QR code, and the code that embeds it.

use askama::Template;
use axum::extract::Path;
use axum::response::{IntoResponse, Response};
use http::header::CONTENT_TYPE;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;

use super::{BackLink, load_own};
use crate::drop_page::{item_details, item_label};
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::render::qr_code::QrImage;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::{link_sale, links};

#[derive(Template)]
#[template(path = "studio/drop/share.html")]
struct SharePage {
    frame: Frame,
    back: BackLink,
    drop_id: String,
    link: String,
    /// The link of its early access, if it has one.
    early_link: Option<String>,
    /// The link that always opens the current run of its series.
    series_link: String,
    is_unlisted: bool,
    /// When an unlisted drop ends, in words.
    until: Option<String>,
    /// What the link of a sale by link sells, with the amounts.
    contents: Vec<(String, String)>,
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let drop = load_own(&context, &id).await?;
    let early_link = match &drop.early_drop_id {
        Some(early_id) => Some(links::url(&context, early_id).await),
        None => None,
    };
    let series = context.api().get(op::ReadSeries::new(&id)).await?;
    let series_link = format!("{}{}", context.branding().public_url(), links::encode(&series.path));
    let zone = drop.time_zone.as_deref().unwrap_or_default();
    Page::render(&SharePage {
        frame: context.frame(),
        back: BackLink::to(&drop),
        link: link_sale::url_to_share(&context, &drop).await,
        early_link,
        series_link,
        is_unlisted: drop.is_unlisted(),
        until: drop.ends_at.as_ref().map(|at| context.clock().time_in(at, zone)),
        contents: if link_sale::is_one_order(&drop) { contents(&drop) } else { Vec::new() },
        drop_id: drop.id,
    })
}

/// A seller checks these before she sends the link, since its buyer can only take them all.
fn contents(drop: &Drop) -> Vec<(String, String)> {
    let mut rows = Vec::new();
    let mut total = Money { amount: 0, ..drop.product.price.clone() };
    for (item, details) in drop.items.iter().zip(item_details(drop)).filter(|(item, _)| item.stock > 0) {
        let amount = Money { amount: details.price.amount * item.stock, ..details.price.clone() };
        total.amount += amount.amount;
        rows.push((format!("{} × {}", item.stock, item_label(&details)), format::money(&amount)));
    }

    if rows.len() > 1 {
        rows.push((livedrop_translations::t("link-checkout-sum").to_owned(), format::money(&total)));
    }
    rows
}

pub async fn qr_svg(context: RequestContext, Path(id): Path<String>) -> Result<Response, PageError> {
    let svg = qr_code(&context, &id).await?.to_svg(livedrop_translations::t("share-qr"));
    Ok(([(CONTENT_TYPE, "image/svg+xml")], svg).into_response())
}

pub async fn qr_png(context: RequestContext, Path(id): Path<String>) -> Result<Response, PageError> {
    let png = qr_code(&context, &id).await?.to_png();
    let png = png.ok_or_else(|| PageError::Internal("the QR code could not be encoded".to_owned()))?;
    Ok(([(CONTENT_TYPE, "image/png")], png).into_response())
}

async fn qr_code(context: &RequestContext, id: &str) -> Result<QrImage, PageError> {
    let drop = load_own(context, id).await?;
    let code = QrImage::new(&link_sale::url_to_share(context, &drop).await);
    code.ok_or_else(|| PageError::Internal("the link is too long for a QR code".to_owned()))
}
