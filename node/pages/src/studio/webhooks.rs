//! Webhook endpoints, and the deliveries of each.

use askama::Template;
use axum::extract::{Path, Query};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::webhooks::{
    Delivery, DeliveryState, EditWebhookEndpoint, NewWebhookEndpoint, RotateWebhookSecret, WebhookEndpoint,
    WebhookFormat,
};
use livedrop_translations::{t, text};
use serde::Deserialize;

use super::field_errors::FieldErrors;
use super::site;
use crate::forms::form::{EmptyForm, Form};
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::render::pagination::{ListPage, PageParams};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

const PATH: &str = "/studio/webhooks";
const DELIVERIES_PER_PAGE: usize = 25;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct NewEndpointForm {
    url: String,
    /// `discord`, or nothing for a server of the creator.
    format: String,
}

#[derive(Template)]
#[template(path = "studio/webhooks.html")]
pub struct WebhooksSection {
    frame: Frame,
    endpoints: Vec<WebhookEndpoint>,
    typed: NewEndpointForm,
    pub errors: FieldErrors,
}

impl askama::filters::HtmlSafe for WebhooksSection {}

impl WebhooksSection {
    pub async fn load(context: &RequestContext) -> Result<Self, PageError> {
        let endpoints = context.api().get(op::ListWebhookEndpoints::new()).await?.items;
        Ok(WebhooksSection {
            frame: context.frame(),
            endpoints,
            typed: NewEndpointForm::default(),
            errors: FieldErrors::default(),
        })
    }
}

#[derive(Template)]
#[template(path = "studio/webhook.html")]
struct EndpointPage {
    frame: Frame,
    /// Has its secret only right after that was made.
    endpoint: WebhookEndpoint,
    is_new: bool,
    deliveries: Vec<DeliveryRow>,
    more: Option<String>,
}

struct DeliveryRow {
    delivery: Delivery,
    state: &'static str,
    tone: &'static str,
    ago: String,
    response: String,
}

impl DeliveryRow {
    /// Whether it can be sent again.
    fn is_over(&self) -> bool {
        self.delivery.state != DeliveryState::Pending
    }
}

fn endpoint_url(id: &str) -> String {
    format!("{PATH}/{id}")
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    render_list(&context, NewEndpointForm::default(), FieldErrors::default()).await
}

async fn render_list(context: &RequestContext, typed: NewEndpointForm, errors: FieldErrors) -> Result<Page, PageError> {
    context.require_creator()?;
    let section = WebhooksSection { typed, errors, ..WebhooksSection::load(context).await? };
    site::show_webhooks(context, section).await
}

pub async fn show_endpoint(
    context: RequestContext,
    Path(id): Path<String>,
    Query(from): Query<PageParams>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    match context.api().get_optional(op::ReadWebhookEndpoint::new(&id)).await? {
        Some(endpoint) => render_endpoint(&context, endpoint, false, &from).await,
        // The back button leads here after it was deleted.
        None => Ok(Page::redirect(PATH)),
    }
}

async fn render_endpoint(
    context: &RequestContext,
    endpoint: WebhookEndpoint,
    is_new: bool,
    from: &PageParams,
) -> Result<Page, PageError> {
    let list = |page| op::ListDeliveries::new(&endpoint.id).with_query(page);
    let ListPage { items, more } =
        match from.fetch(context, list, DELIVERIES_PER_PAGE, &endpoint_url(&endpoint.id)).await {
            // A new secret is shown only once, so the page must not fail.
            Err(_) if is_new => ListPage { items: Vec::new(), more: None },
            deliveries => deliveries?,
        };
    let deliveries = items.into_iter().map(|delivery| delivery_row(context, delivery)).collect();
    Page::render(&EndpointPage { frame: context.frame(), endpoint, is_new, deliveries, more })
}

fn delivery_row(context: &RequestContext, delivery: Delivery) -> DeliveryRow {
    let (state, tone) = match delivery.state {
        DeliveryState::Pending => (t("studio-webhooks-pending"), "warning"),
        DeliveryState::Delivered => (t("studio-webhooks-delivered"), "good"),
        DeliveryState::Failed => (t("studio-webhooks-failed"), "bad"),
    };
    let response = delivery.tries.last().map(|last| match (&last.status, &last.error) {
        (Some(status), _) => text("studio-webhooks-answer")
            .with("status", status.to_string())
            .with("duration", last.duration_ms.to_string())
            .to_string(),
        (None, Some(error)) => error.clone(),
        (None, None) => t("studio-webhooks-no-answer").to_owned(),
    });
    let ago = format::ago(context.now(), &delivery.created_at);
    DeliveryRow { state, tone, ago, response: response.unwrap_or_default(), delivery }
}

pub async fn create(context: RequestContext, Form(form): Form<NewEndpointForm>) -> Result<Page, PageError> {
    context.require_creator()?;
    let format = (form.format == "discord").then_some(WebhookFormat::Discord);
    let endpoint = NewWebhookEndpoint { url: form.url.trim().to_owned(), events: Vec::new(), format };
    match context.api().request(op::CreateWebhookEndpoint::new(endpoint)).idempotent().send().await {
        Ok(created) => render_endpoint(&context, created, true, &PageParams::default()).await,
        Err(error) => render_list(&context, form, FieldErrors::of_refusal(error, &["url"])?).await,
    }
}

/// `rotate`, `enable`, `disable` or `delete`.
pub async fn change(
    context: RequestContext,
    Path((id, what)): Path<(String, String)>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let api = context.api();
    match what.as_str() {
        "rotate" => {
            let call = api.request(op::RotateWebhookSecret::new(&id, RotateWebhookSecret::default())).idempotent();
            render_endpoint(&context, call.send().await?, true, &PageParams::default()).await
        }
        "enable" | "disable" => {
            let edit = EditWebhookEndpoint { enabled: Some(what == "enable"), ..EditWebhookEndpoint::default() };
            api.request(op::EditWebhookEndpoint::new(&id, edit)).execute().await?;
            Ok(Page::redirect(&endpoint_url(&id)))
        }
        "delete" => match api.request(op::DeleteWebhookEndpoint::new(&id)).execute().await {
            // It is gone already if the form was submitted twice.
            Err(error) if error.code() != Some(code::NOT_FOUND) => Err(error),
            _ => Ok(Page::redirect(PATH)),
        },
        _ => Err(PageError::not_found()),
    }
}

pub async fn resend(
    context: RequestContext,
    Path((id, delivery)): Path<(String, String)>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    context.api().request(op::ResendDelivery::new(&id, &delivery)).idempotent().execute().await?;
    Ok(Page::redirect(&endpoint_url(&id)))
}
