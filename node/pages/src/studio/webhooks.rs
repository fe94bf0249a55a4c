//! Webhook endpoints and their recent deliveries.

use askama::Template;
use axum::extract::Path;
use futures_util::future::join_all;
use http::StatusCode;
use livedrop_proto::rest::list;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::webhooks::{
    Delivery, DeliveryState, EditWebhookEndpoint, NewWebhookEndpoint, RotateWebhookSecret, WebhookEndpoint,
    WebhookFormat,
};
use livedrop_texts::{t, text};
use serde::Deserialize;

use crate::error_page::PageError;
use crate::form::{EmptyForm, Form};
use crate::format;
use crate::layout::{Frame, Page};
use crate::request_context::RequestContext;

#[derive(Template)]
#[template(path = "studio/webhooks.html")]
struct WebhooksPage {
    frame: Frame,
    endpoints: Vec<EndpointView>,
    /// A new endpoint, with its secret, which is shown only once.
    fresh: Option<WebhookEndpoint>,
    refused: Option<RefusedEndpoint>,
}

/// A new endpoint that was refused, as it was typed.
struct RefusedEndpoint {
    url: String,
    is_discord: bool,
}

struct EndpointView {
    endpoint: WebhookEndpoint,
    deliveries: Vec<DeliveryRow>,
}

impl EndpointView {
    /// The available actions.
    fn buttons(&self) -> [(&'static str, &'static str); 3] {
        let switch = match self.endpoint.enabled {
            true => ("disable", t("studio-webhooks-disable")),
            false => ("enable", t("studio-webhooks-enable")),
        };
        [switch, ("rotate", t("studio-webhooks-rotate")), ("delete", t("studio-webhooks-delete"))]
    }
}

struct DeliveryRow {
    delivery: Delivery,
    state: &'static str,
    ago: String,
    answer: String,
}

impl DeliveryRow {
    /// Whether it can be sent again.
    fn is_over(&self) -> bool {
        self.delivery.state != DeliveryState::Pending
    }
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    render_page(&context, StatusCode::OK, None, None).await
}

async fn render_page(
    context: &RequestContext,
    status: StatusCode,
    fresh: Option<WebhookEndpoint>,
    refused: Option<RefusedEndpoint>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let endpoints = context.api().get(op::ListWebhookEndpoints::new()).await?;
    let listed = async |endpoint: WebhookEndpoint| {
        let latest = op::ListDeliveries::new(&endpoint.id).with_query(list::Page::first(8));
        let deliveries = context.api().get(latest).await.map(|page| page.items).unwrap_or_default();
        EndpointView {
            endpoint,
            deliveries: deliveries.into_iter().map(|delivery| delivery_row(context, delivery)).collect(),
        }
    };
    let endpoints = join_all(endpoints.items.into_iter().map(listed)).await;
    Page::render_with_status(status, &WebhooksPage { frame: context.frame(), endpoints, fresh, refused })
}

fn delivery_row(context: &RequestContext, delivery: Delivery) -> DeliveryRow {
    let state = match delivery.state {
        DeliveryState::Pending => t("studio-webhooks-pending"),
        DeliveryState::Delivered => t("studio-webhooks-delivered"),
        DeliveryState::Failed => t("studio-webhooks-failed"),
    };
    let answer = delivery.tries.last().map(|last| match (&last.status, &last.error) {
        (Some(status), _) => text("studio-webhooks-answer")
            .with("status", status.to_string())
            .with("duration", last.duration_ms.to_string())
            .to_string(),
        (None, Some(error)) => error.clone(),
        (None, None) => t("studio-webhooks-no-answer").to_owned(),
    });
    let ago = format::ago(context.now(), &delivery.created_at);
    DeliveryRow { state, ago, answer: answer.unwrap_or_default(), delivery }
}

#[derive(Deserialize)]
pub struct NewEndpointForm {
    url: String,
    /// `discord`, or nothing for a server of the creator.
    #[serde(default)]
    format: String,
}

pub async fn create(context: RequestContext, Form(form): Form<NewEndpointForm>) -> Result<Page, PageError> {
    context.require_creator()?;
    let is_discord = form.format == "discord";
    let format = is_discord.then_some(WebhookFormat::Discord);
    let endpoint = NewWebhookEndpoint { url: form.url.trim().to_owned(), events: Vec::new(), format };
    match context.api().request(op::CreateWebhookEndpoint::new(endpoint.clone())).idempotent().send().await {
        Ok(fresh) => render_page(&context, StatusCode::OK, Some(fresh), None).await,
        Err(PageError::Refused(problem)) if problem.code == code::INVALID_REQUEST => {
            let refused = RefusedEndpoint { url: endpoint.url, is_discord };
            render_page(&context, StatusCode::UNPROCESSABLE_ENTITY, None, Some(refused)).await
        }
        Err(error) => Err(error),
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
    let switched = |enabled| EditWebhookEndpoint { enabled: Some(enabled), ..EditWebhookEndpoint::default() };
    match what.as_str() {
        "rotate" => {
            let call = api.request(op::RotateWebhookSecret::new(&id, RotateWebhookSecret::default())).idempotent();
            let fresh = call.send().await?;
            return render_page(&context, StatusCode::OK, Some(fresh), None).await;
        }
        "enable" => api.request(op::EditWebhookEndpoint::new(&id, switched(true))).execute().await?,
        "disable" => api.request(op::EditWebhookEndpoint::new(&id, switched(false))).execute().await?,
        "delete" => api.request(op::DeleteWebhookEndpoint::new(&id)).execute().await?,
        _ => return Err(PageError::not_found()),
    }
    Ok(Page::redirect("/studio/webhooks"))
}

pub async fn resend(
    context: RequestContext,
    Path((id, delivery)): Path<(String, String)>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    context.api().request(op::ResendDelivery::new(&id, &delivery)).idempotent().execute().await?;
    Ok(Page::redirect("/studio/webhooks"))
}
