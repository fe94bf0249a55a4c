//! Which alerts about their own drops a creator gets by email and as push notifications.

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::studio::SellerAlerts;

use super::field_errors::FieldErrors;
use super::navigation::SavedParams;
use super::shop::{self, Opened};
use crate::forms::form::Form;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The name of each alert in the API, and the id of its label.
const ALERTS: [(&str, &str); 3] =
    [("first_sale", "alerts-first-sale"), ("all_sold", "alerts-all-sold"), ("shipments_due", "alerts-shipments-due")];

#[derive(Template)]
#[template(path = "studio/notifications.html")]
pub struct NotificationsSection {
    frame: Frame,
    alerts: Vec<Alert>,
    pub errors: FieldErrors,
}

struct Alert {
    name: &'static str,
    label: &'static str,
    by_mail: bool,
    by_push: bool,
}

impl askama::filters::HtmlSafe for NotificationsSection {}

impl NotificationsSection {
    pub async fn load(context: &RequestContext) -> Result<Self, PageError> {
        let chosen = context.api().get(op::ReadSellerAlerts::new()).await?;
        Ok(NotificationsSection::new(context, &chosen, FieldErrors::default()))
    }

    fn new(context: &RequestContext, chosen: &SellerAlerts, errors: FieldErrors) -> Self {
        let alerts = ALERTS.map(|(name, label)| Alert {
            name,
            label: livedrop_translations::t(label),
            by_mail: chosen.mail.iter().any(|other| other == name),
            by_push: chosen.push.iter().any(|other| other == name),
        });
        NotificationsSection { frame: context.frame(), alerts: alerts.into(), errors }
    }
}

pub async fn show(context: RequestContext, Query(params): Query<SavedParams>) -> Result<Page, PageError> {
    context.require_creator()?;
    let notifications = Some(NotificationsSection::load(&context).await?);
    shop::render(&context, Opened { notifications, was_saved: params.saved.is_some(), ..Opened::default() }).await
}

pub async fn save(context: RequestContext, Form(fields): Form<Vec<(String, String)>>) -> Result<Page, PageError> {
    context.require_creator()?;
    let checked = |channel: &str| -> Vec<String> {
        fields.iter().filter(|(name, _)| name == channel).map(|(_, alert)| alert.clone()).collect()
    };
    // A shop without email shows no boxes for it, and what was chosen stays.
    let mail =
        if context.sends_mail() { checked("mail") } else { context.api().get(op::ReadSellerAlerts::new()).await?.mail };
    let chosen = SellerAlerts::new(mail, checked("push"));
    match context.api().request(op::SetSellerAlerts::new(chosen.clone())).execute().await {
        Ok(()) => Ok(Page::redirect("/studio/notifications?saved=1")),
        Err(error) => {
            let section = NotificationsSection::new(&context, &chosen, FieldErrors::of_refusal(error, &[])?);
            shop::render(&context, Opened { notifications: Some(section), ..Opened::default() }).await
        }
    }
}
