//! The settings of an account: its name and address, what it hears of by mail and on its devices.

use askama::Template;
use axum::Json;
use axum::extract::Query;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use livedrop_proto::rest::accounts::{EditAccount, NewEmail};
use livedrop_proto::rest::messaging::Channels;
use livedrop_proto::rest::operations::{self as op, Operation};
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use crate::forms::form::Form;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::{RequestContext, local_redirect};
use crate::shop::sign_in;
use crate::t;

#[derive(Template)]
#[template(path = "account/settings.html")]
struct SettingsPage {
    frame: Frame,
    /// As it is, or what was typed and refused.
    name: String,
    wrong_name: Option<String>,
    email: String,
    /// Whether the relay has rejected that address.
    is_undeliverable: bool,
    /// What was typed. Unless it was refused, a link was sent there.
    new_email: String,
    wrong_email: Option<String>,
    /// Whether the form was saved.
    is_saved: bool,
    /// Where the visitor came from to have the link sent again.
    sent_from: Option<String>,
    channels: Vec<ChannelView>,
}

/// The boxes of one channel.
struct ChannelView {
    name: &'static str,
    title: &'static str,
    choices: Vec<Choice>,
}

struct Choice {
    kind: &'static str,
    text: &'static str,
    is_on: bool,
}

/// What the API calls the messages of each channel, and the ids of what they are for people.
const BY_MAIL: [(&str, &str); 7] = [
    ("opening", "settings-opening"),
    ("reminder", "settings-reminder"),
    ("draw", "settings-draw"),
    ("waitlist_offer", "settings-waitlist-offer"),
    ("receipt", "settings-receipt"),
    ("shipped", "settings-shipped"),
    ("refunded", "settings-refunded"),
];
const ON_DEVICES: [(&str, &str); 3] =
    [("opening", "settings-opening"), ("reminder", "settings-reminder"), ("sold_out", "settings-sold-out")];

impl ChannelView {
    fn new(name: &'static str, title: &'static str, kinds: &[(&'static str, &'static str)], on: &[String]) -> Self {
        let choice = |&(kind, id): &(&'static str, &'static str)| Choice {
            kind,
            text: t(id),
            is_on: on.iter().any(|on| on == kind),
        };
        ChannelView { name, title, choices: kinds.iter().map(choice).collect() }
    }
}

impl SettingsPage {
    async fn load(context: &RequestContext) -> Result<Self, PageError> {
        let account = context.require_account()?;
        let Channels { mail, push } = context.api().get(op::ReadChannels::new()).await?;
        let by_mail = context.sends_mail().then(|| ChannelView::new("mail", t("settings-by-mail"), &BY_MAIL, &mail));
        let on_devices = ChannelView::new("push", t("settings-on-devices"), &ON_DEVICES, &push);
        Ok(SettingsPage {
            frame: context.frame(),
            name: account.display_name.clone(),
            wrong_name: None,
            email: account.email.clone(),
            is_undeliverable: context.api().get(op::ReadEmailStatus::new()).await?.undeliverable,
            new_email: String::new(),
            wrong_email: None,
            is_saved: false,
            sent_from: None,
            channels: by_mail.into_iter().chain([on_devices]).collect(),
        })
    }
}

#[derive(Deserialize)]
pub struct SettingsParams {
    saved: Option<String>,
    sent_from: Option<String>,
}

pub async fn show(context: RequestContext, Query(params): Query<SettingsParams>) -> Result<Page, PageError> {
    let sent_from = params.sent_from.map(|from| local_redirect(Some(&from)).to_owned());
    let page = SettingsPage::load(&context).await?;
    Page::render(&SettingsPage { is_saved: params.saved.is_some(), sent_from, ..page })
}

/// The address of a form, opened as a page.
pub async fn back() -> Page {
    Page::redirect("/settings")
}

/// Saves the name and what to hear of. The name comes last, because it can be refused.
pub async fn change(context: RequestContext, Form(fields): Form<Vec<(String, String)>>) -> Result<Page, PageError> {
    let account = context.require_account()?;
    let api = context.api();
    let checked = |channel: &str| -> Vec<String> {
        fields.iter().filter(|(name, _)| name == channel).map(|(_, kind)| kind.clone()).collect()
    };
    let mail = match context.sends_mail() {
        true => checked("mail"),
        // The form has no boxes for it, and what was chosen stays.
        false => api.get(op::ReadChannels::new()).await?.mail,
    };
    let channels = Channels { mail, push: checked("push") };
    api.request(op::SetChannels::new(channels)).execute().await?;
    let saved = || Page::redirect("/settings?saved=yes");
    let name = fields.iter().find(|(name, _)| name == "name").map(|(_, typed)| typed.trim().to_owned());
    let Some(name) = name.filter(|name| *name != account.display_name) else { return Ok(saved()) };
    let edit = EditAccount { display_name: Some(name.clone()), language: None };
    match api.request(op::EditMe::new(edit)).execute().await {
        Ok(()) => Ok(saved()),
        Err(error) => {
            let wrong_name = match crate::forms::form::taken_name(&error) {
                Some(sentence) => Some(sentence),
                None => Some(sign_in::refusal(error, t("account-wrong-name"))?.to_owned()),
            };
            let page = SettingsPage { name, wrong_name, ..SettingsPage::load(&context).await? };
            Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)
        }
    }
}

#[derive(Deserialize)]
pub struct EmailForm {
    email: String,
}

/// Sends a link to the new address, which is used when the link is. A shop without mail uses it at once.
pub async fn change_email(context: RequestContext, Form(form): Form<EmailForm>) -> Result<Page, PageError> {
    let account = context.require_account()?;
    // A change needs a new sign-in by mail, which a guest with a mistyped address cannot do.
    if account.is_guest() && account.email_verified_at.is_none() && context.offers_guests() {
        let credentials = crate::shop::actions::Credentials { email: Some(form.email), ..Default::default() };
        return crate::shop::actions::correct_email::correct(&context, credentials, "/settings?saved=yes").await;
    }
    let new_email = form.email.trim().to_owned();
    let call = context.api().request(op::ChangeEmail::new(NewEmail { email: new_email.clone() }));
    let (status, wrong_email) = match call.full_response().await {
        Ok((StatusCode::ACCEPTED, ..)) => (StatusCode::OK, None),
        Ok(_) => return Ok(Page::redirect("/settings?saved=yes")),
        Err(error) => (StatusCode::UNPROCESSABLE_ENTITY, Some(email_refusal(error)?)),
    };
    let page = SettingsPage { new_email, wrong_email, ..SettingsPage::load(&context).await? };
    Page::render_with_status(status, &page)
}

/// Why a new address was refused. Other errors are returned.
fn email_refusal(error: PageError) -> Result<String, PageError> {
    match error.code() {
        Some(code::EMAIL_TAKEN) => Ok(t("settings-email-taken").to_owned()),
        // It was changed a short time ago.
        Some(code::WRONG_STATUS) => Ok(error.message()),
        _ => sign_in::refusal(error, t("account-wrong-email")).map(str::to_owned),
    }
}

#[derive(Deserialize)]
pub struct VerifyForm {
    /// The page with the button.
    next: Option<String>,
}

/// Sends the link again that confirms the address.
pub async fn send_link(context: RequestContext, Form(form): Form<VerifyForm>) -> Result<Page, PageError> {
    context.require_account()?;
    context.api().request(op::RequestEmailVerification::new()).execute().await?;
    let from = crate::render::format::percent_encode(form.next.as_deref().unwrap_or("/settings"));
    Ok(Page::redirect(&format!("/settings?sent_from={from}")))
}

#[derive(Deserialize)]
pub struct DevicesForm {
    /// The browser's subscription, as JSON, which a script adds.
    subscription: Option<String>,
    stop: Option<String>,
    next: Option<String>,
}

/// The endpoints of the devices that get alerts, for the script: a browser does not know what others have ended.
pub async fn devices(context: RequestContext) -> Result<Json<Vec<String>>, PageError> {
    context.require_account()?;
    let devices = context.api().get(op::ListPushSubscriptions::new()).await?;
    Ok(Json(devices.items.into_iter().map(|device| device.endpoint).collect()))
}

/// Adds the device, or removes all.
pub async fn change_devices(context: RequestContext, Form(form): Form<DevicesForm>) -> Result<Response, PageError> {
    context.require_account()?;
    if let Some(subscription) = form.subscription {
        let body = op::Body::new("application/json", subscription);
        let request = op::Request::new(op::AddPushSubscription::DEFINITION, &[]).with_body(body);
        context.api().request_encoded::<()>(request).execute().await?;
        return Ok(StatusCode::NO_CONTENT.into_response());
    }
    if form.stop.as_deref() == Some("all") {
        context.api().request(op::RemovePushSubscriptions::new()).execute().await?;
        return Ok(Page::redirect("/settings?saved=yes").into_response());
    }
    let next = form.next.as_deref().unwrap_or("/settings");
    Ok(Page::redirect(local_redirect(Some(next))).into_response())
}
