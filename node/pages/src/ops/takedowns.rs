//! Takedowns: their list, and the page of a drop, a product or a creator, which has its drops.

use askama::Template;
use axum::extract::{Path, Query};
use futures_util::future::try_join_all;
use http::StatusCode;
use livedrop_proto::rest::drops::{DropStatus, ListDrops};
use livedrop_proto::rest::list::Page as ApiPage;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sellers::{Ground, NewTakedown, SubjectKind, Takedown};
use serde::Deserialize;

use super::audit::AuditRecords;
use super::drops::DropRow;
use super::navigation::require_operator;
use crate::forms::form::{self, EmptyForm, Form};
use crate::render::layout::{Frame, Page};
use crate::render::pagination::{ListPage, PageParams};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

const SECTION: &str = "/ops/takedowns";

#[derive(Template)]
#[template(path = "ops/takedowns.html")]
struct ListingPage {
    frame: Frame,
    section: &'static str,
    takedowns: Vec<Takedown>,
    more: Option<String>,
}

pub async fn list(context: RequestContext, Query(from): Query<PageParams>) -> Result<Page, PageError> {
    require_operator(&context)?;
    let list = |page| op::ListTakedowns::new().with_query(page);
    let ListPage { items: takedowns, more } = from.fetch(&context, list, 20, SECTION).await?;
    Page::render(&ListingPage { frame: context.frame(), section: SECTION, takedowns, more })
}

#[derive(Template)]
#[template(path = "ops/takedown.html")]
struct SubjectPage {
    frame: Frame,
    section: &'static str,
    id: String,
    kind: SubjectKind,
    name: String,
    /// URL and label of its public page, its product and its creator.
    links: Vec<(String, &'static str)>,
    takedown: Option<Takedown>,
    drops: Vec<DropRow>,
    more: Option<String>,
    audit: AuditRecords,
    /// What the form shows.
    typed: TakedownForm,
    refusal: Option<String>,
}

#[derive(Deserialize)]
pub struct TakedownForm {
    ground: Ground,
    reason: String,
}

async fn load(context: &RequestContext, id: &str, from: &PageParams) -> Result<SubjectPage, PageError> {
    require_operator(context)?;
    let (api, address) = (context.api(), format!("{SECTION}/{id}"));
    let drops_of = |filter: ListDrops, ApiPage { limit, cursor, .. }| {
        op::ListDrops::new().with_query(ListDrops { limit, cursor, ..filter })
    };
    let review = |id: &str, label| (format!("{SECTION}/{id}"), label);
    let (kind, name, links, drops) = if id.starts_with("drp_") {
        let drop = api.get(op::ReadDrop::new(id)).await?;
        let page = (format!("/drops/{id}"), "View drop");
        let links = vec![page, review(&drop.product.id, "Its product"), review(&drop.creator_id, "Its creator")];
        (SubjectKind::Drop, drop.name().to_owned(), links, ListPage { items: vec![drop], more: None })
    } else if id.starts_with("prd_") {
        let product = api.get(op::ReadProduct::new(id)).await?;
        let links = vec![(format!("/products/{id}"), "View product"), review(&product.creator_id, "Its creator")];
        let list = |page| drops_of(ListDrops { product_id: Some(id.to_owned()), ..ListDrops::default() }, page);
        (SubjectKind::Product, product.name, links, from.fetch(context, list, 20, &address).await?)
    } else {
        let account = api.get(op::ReadAnyAccount::new(id)).await?;
        let links = vec![(format!("/creators/{id}"), "View page"), (format!("/ops/accounts/{id}"), "Account")];
        let list = |page| drops_of(ListDrops { creator_id: Some(id.to_owned()), ..ListDrops::default() }, page);
        (SubjectKind::Creator, account.display_name, links, from.fetch(context, list, 20, &address).await?)
    };
    let takedown = api.get_optional(op::ReadTakedown::new(id)).await?;
    let typed = TakedownForm {
        ground: takedown.as_ref().map_or(Ground::Terms, |takedown| takedown.ground),
        reason: takedown.as_ref().map(|takedown| takedown.reason.clone()).unwrap_or_default(),
    };
    Ok(SubjectPage {
        frame: context.frame(),
        section: SECTION,
        id: id.to_owned(),
        kind,
        name,
        links,
        takedown,
        drops: try_join_all(drops.items.into_iter().map(|drop| DropRow::load(context, drop))).await?,
        more: drops.more,
        audit: AuditRecords::newest_of(context, id).await?,
        typed,
        refusal: None,
    })
}

pub async fn show(
    context: RequestContext,
    Path(id): Path<String>,
    Query(from): Query<PageParams>,
) -> Result<Page, PageError> {
    Page::render(&load(&context, &id, &from).await?)
}

/// The page again, with the reason why a form on it was refused.
pub(super) async fn refuse(
    context: &RequestContext,
    id: &str,
    why: String,
    typed: Option<TakedownForm>,
) -> Result<Page, PageError> {
    let page = load(context, id, &PageParams::default()).await?;
    let page = SubjectPage { refusal: Some(why), typed: typed.unwrap_or(page.typed), ..page };
    Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)
}

pub async fn take_down(
    context: RequestContext,
    Path(id): Path<String>,
    Form(typed): Form<TakedownForm>,
) -> Result<Page, PageError> {
    require_operator(&context)?;
    match context.api().request(op::TakeDown::new(&id, NewTakedown::new(typed.ground, &typed.reason))).execute().await {
        Ok(()) => Ok(Page::redirect(&format!("{SECTION}/{id}"))),
        Err(error) => {
            let why = form::refusal(error, &[("reason", "application-the-message")])?;
            refuse(&context, &id, why, Some(typed)).await
        }
    }
}

pub async fn restore(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    require_operator(&context)?;
    context.api().request(op::RestoreTakedown::new(&id)).execute().await?;
    Ok(Page::redirect(&format!("{SECTION}/{id}")))
}
