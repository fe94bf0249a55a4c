//! A creator writes to followers, or to the buyers of a drop, an item or a pickup time, and sees earlier messages.

mod history;

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::creator_messages::{MessageAudience, MessageReach, NewMessage};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use livedrop_translations::{Text, t, text};
use serde::Deserialize;

use self::history::{AudienceView, MessageView, describe_audience, item_scope};
use super::field_errors::FieldErrors;
use crate::forms::form::Form;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::render::pagination::{ListPage, PageParams};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::product_lookup::ProductLookup;

const URL: &str = "/studio/messages";
const MESSAGES_PER_PAGE: usize = 10;

/// The query of the page, and the fields of its forms. Without a drop, an item and a pickup, the message is for the followers.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Params {
    drop: String,
    sku: String,
    product: String,
    /// The start of a pickup slot.
    at: String,
    place: String,
    subject: String,
    text: String,
    /// The button that was pressed. Anything but `send` and `test` shows the preview.
    action: String,
    /// The message that is stopped, or whose words fill the form.
    message: String,
    /// The message that was just sent or stopped.
    changed: String,
    cursor: String,
}

impl Params {
    fn audience(&self) -> MessageAudience {
        let given = |value: &str| Some(value.to_owned()).filter(|value| !value.is_empty());
        let audience = MessageAudience::builder().maybe_drop_id(given(&self.drop)).maybe_pickup_at(given(&self.at));
        let audience = audience.maybe_sku(given(&self.sku)).maybe_product_id(given(&self.product));
        audience.maybe_place(given(&self.place)).build()
    }
}

pub fn url_for_drop(id: &str) -> String {
    url(&MessageAudience::builder().drop_id(id).build(), None)
}

pub fn url_for_pickup(starts_at: &str, place: &str) -> String {
    url(&MessageAudience::builder().pickup_at(starts_at).place(place).build(), None)
}

/// The page for an audience, optionally with a parameter that names a message.
fn url(to: &MessageAudience, message: Option<(&str, &str)>) -> String {
    let fields = [
        ("drop", &to.drop_id),
        ("sku", &to.sku),
        ("product", &to.product_id),
        ("at", &to.pickup_at),
        ("place", &to.place),
    ];
    let given = fields.into_iter().filter_map(|(name, value)| Some((name, value.as_deref()?))).chain(message);
    let query: Vec<String> = given.map(|(name, value)| format!("{name}={}", format::percent_encode(value))).collect();
    if query.is_empty() { URL.to_owned() } else { format!("{URL}?{}", query.join("&")) }
}

#[derive(Template)]
#[template(path = "studio/messages/page.html")]
struct MessagesPage {
    frame: Frame,
    form: Params,
    is_for_followers: bool,
    audience: AudienceView,
    parent_url: String,
    parent_label: String,
    reach: MessageReach,
    creator: String,
    own_email: String,
    outcome: Outcome,
    errors: FieldErrors,
    /// The message that was just sent or stopped. It is shown in place of the form.
    changed: Option<MessageView>,
    earlier: ListPage<MessageView>,
}

/// What a submitted form has led to, unless it was sent.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Nothing,
    Preview,
    Tested,
}

impl MessagesPage {
    fn title(&self) -> &'static str {
        t(if self.is_for_followers { "message-write-followers" } else { "message-write-buyers" })
    }

    fn reachable(&self) -> u64 {
        self.reach.recipients.saturating_sub(self.reach.left_out.unwrap_or(0))
    }

    fn people(&self) -> Text {
        let id = if self.reach.has_more { "message-people-at-least" } else { "message-people" };
        text(id).with("count", self.reachable())
    }

    fn shows_preview(&self) -> bool {
        self.outcome != Outcome::Nothing
    }

    fn was_tested(&self) -> bool {
        self.outcome == Outcome::Tested
    }

    /// What was typed is kept even if the last recipient has left meanwhile.
    fn shows_form(&self) -> bool {
        self.reach.recipients > 0 || self.reach.has_more || !self.form.text.is_empty()
    }

    fn can_send(&self) -> bool {
        (self.reachable() > 0 || self.reach.has_more) && self.reach.messages_left > 0
    }
}

pub async fn show(context: RequestContext, Query(params): Query<Params>) -> Result<Page, PageError> {
    context.require_creator()?;
    // A link must not put words into the form that the creator has not written.
    let mut form = Params { subject: String::new(), text: String::new(), ..params };
    if !form.message.is_empty() {
        let original = context.api().get(op::ReadMessage::new(&form.message)).await?;
        form.subject = original.subject;
        form.text = original.text;
    }
    render(&context, form, Outcome::Nothing, FieldErrors::default()).await
}

pub async fn submit(context: RequestContext, Form(form): Form<Params>) -> Result<Page, PageError> {
    context.require_creator()?;
    let is_test = form.action == "test";
    if !is_test && form.action != "send" {
        return render(&context, form, Outcome::Preview, FieldErrors::default()).await;
    }
    let new = NewMessage::builder().to(form.audience()).subject(form.subject.as_str()).text(form.text.as_str());
    // A form that the Back button has restored has the key with which its test was sent.
    let call = context.api().request(op::SendMessage::new(new.test(is_test).build())).idempotent_part(&form.action);
    match call.send().await {
        Ok(_) if is_test => render(&context, form, Outcome::Tested, FieldErrors::default()).await,
        Ok(message) => Ok(Page::redirect(&url(&message.to, Some(("changed", &message.id))))),
        Err(error) => {
            let errors = FieldErrors::of_refusal(error, &["subject", "text"])?;
            render(&context, form, Outcome::Nothing, errors).await
        }
    }
}

pub async fn stop(context: RequestContext, Form(form): Form<Params>) -> Result<Page, PageError> {
    context.require_creator()?;
    let message = context.api().request(op::StopMessage::new(&form.message)).send().await?;
    Ok(Page::redirect(&url(&message.to, Some(("changed", &message.id)))))
}

async fn render(
    context: &RequestContext,
    form: Params,
    outcome: Outcome,
    errors: FieldErrors,
) -> Result<Page, PageError> {
    let creator = context.require_creator()?;
    let to = form.audience();
    let reach = match context.api().get(op::ReadMessageReach::new().with_query(to.clone())).await {
        Err(error) if error.code() == Some(code::INVALID_REQUEST) => return Err(PageError::not_found()),
        reach => reach?,
    };
    let list = |page| op::ListMessages::new().with_query(page);
    let from = PageParams { cursor: form.cursor.clone() };
    let ListPage { items, more } = from.fetch_filtered(context, list, MESSAGES_PER_PAGE, &url(&to, None)).await?;
    let drop_ids = items.iter().map(|message| &message.to).chain([&to]).filter_map(|to| to.drop_id.as_deref());
    let drop_ids: Vec<&str> = drop_ids.collect();
    let drops = ProductLookup::for_drops(context, drop_ids.into_iter()).await;
    let audience = describe_audience(context, &to, &drops).await;

    let mut views = Vec::new();
    for message in items {
        let addressed = describe_audience(context, &message.to, &drops).await;
        views.push(MessageView::new(context, message, addressed));
    }
    let changed = views.iter().position(|view| view.message.id == form.changed).map(|at| views.remove(at));

    let scope = item_scope(&to);
    let (parent_url, parent_label) = match &to.drop_id {
        _ if scope.has_item() => (scope.url("/studio/orders", &[]), t("studio-nav-orders").to_owned()),
        _ if to.pickup_at.is_some() => ("/studio/shipping/pickups".to_owned(), t("pickups-title").to_owned()),
        Some(id) => (format!("/studio/drops/{id}"), drops.get(id).name),
        None => ("/studio/followers".to_owned(), t("studio-nav-followers").to_owned()),
    };
    let status = errors.status();
    let page = MessagesPage {
        frame: context.frame(),
        form,
        is_for_followers: to.is_followers(),
        audience,
        parent_url,
        parent_label,
        reach,
        creator: creator.display_name.clone(),
        own_email: creator.email.clone(),
        outcome,
        errors,
        changed,
        earlier: ListPage { items: views, more },
    };
    Page::render_with_status(status, &page)
}
