//! Which alerts about their own drops a creator gets by email and as push notifications.

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::studio::SellerAlerts;

use super::field_errors::FieldErrors;
use super::navigation::SavedParams;
use crate::forms::form::Form;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The name of each alert in the API, and the ids of its label and explanation.
const ALERTS: [(&str, &str, &str); 3] = [
    ("first_sale", "alerts-first-sale", "alerts-first-sale-note"),
    ("all_sold", "alerts-all-sold", "alerts-all-sold-note"),
    ("shipments_due", "alerts-shipments-due", "alerts-shipments-due-note"),
];

#[derive(Template)]
#[template(path = "studio/notifications.html")]
struct NotificationsPage {
    frame: Frame,
    alerts: Vec<Alert>,
    was_saved: bool,
    errors: FieldErrors,
}

struct Alert {
    name: &'static str,
    label: &'static str,
    note: &'static str,
    by_mail: bool,
    by_push: bool,
}

pub async fn show(context: RequestContext, Query(params): Query<SavedParams>) -> Result<Page, PageError> {
    context.require_creator()?;
    let chosen = context.api().get(op::ReadSellerAlerts::new()).await?;
    render(&context, &chosen, params.saved.is_some(), FieldErrors::default())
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
        Err(error) => render(&context, &chosen, false, FieldErrors::of_refusal(error, &[])?),
    }
}

fn render(
    context: &RequestContext,
    chosen: &SellerAlerts,
    was_saved: bool,
    errors: FieldErrors,
) -> Result<Page, PageError> {
    let alert = |(name, label, note): (&'static str, _, _)| Alert {
        name,
        label: livedrop_texts::t(label),
        note: livedrop_texts::t(note),
        by_mail: chosen.mail.iter().any(|other| other == name),
        by_push: chosen.push.iter().any(|other| other == name),
    };
    let alerts = ALERTS.map(alert).into();
    Page::render_with_status(errors.status(), &NotificationsPage { frame: context.frame(), alerts, was_saved, errors })
}
