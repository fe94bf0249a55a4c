//! Answers to creators who ask people by mail whether they want to follow them.

use askama::Template;
use axum::extract::Path;
use bytes::Bytes;
use http::StatusCode;
use livedrop_proto::input::display_email;
use livedrop_proto::rest::messaging::{AnswerInvitation, Invitation};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use super::{NoticePage, link_ended, notice, to_the_shop};
use crate::orders::frame;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::t;

#[derive(Template)]
#[template(path = "account/invitation.html")]
struct InvitationPage {
    frame: Frame,
    invitation: Invitation,
    email: String,
    name: String,
    name_error: Option<&'static str>,
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    render_page(&context, &id, StatusCode::OK, String::new()).await
}

/// `name` is one that was refused, unless the status is a success.
async fn render_page(context: &RequestContext, id: &str, status: StatusCode, name: String) -> Result<Page, PageError> {
    match context.api().get(op::ReadInvitation::new(id)).await {
        Ok(invitation) => {
            let email = display_email(&invitation.email);
            let name_error = (!status.is_success()).then(|| t("account-wrong-name"));
            let frame = frame::of_creator(context, Some(&invitation.creator_id)).await;
            let page = InvitationPage { frame, invitation, email, name, name_error };
            Page::render_with_status(status, &page)
        }
        Err(error) => ended(context, error),
    }
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct AnswerForm {
    answer: String,
    name: String,
}

/// Mail programs decline by themselves (RFC 8058), without a cookie and with a body of their own: the link is the proof,
/// and all but a clear yes is a no.
pub async fn answer(context: RequestContext, Path(id): Path<String>, body: Bytes) -> Result<Page, PageError> {
    let form: AnswerForm = serde_urlencoded::from_bytes(&body).unwrap_or_default();
    let (accept, name) = (form.answer == "yes", form.name.trim());
    let display_name = Some(name.to_owned()).filter(|name| accept && !name.is_empty());
    // It cannot be read once it is answered.
    let invitation = context.api().get(op::ReadInvitation::new(&id)).await.ok();
    let call = context.api().request(op::AnswerInvitation::new(&id, AnswerInvitation { accept, display_name }));
    match call.execute().await {
        Ok(()) if accept => {
            let creator_id = invitation.map(|invitation| invitation.creator_id);
            let frame = frame::of_creator(&context, creator_id.as_deref()).await;
            let (button, next) = match creator_id {
                Some(id) => (t("confirm-view-drops"), format!("/creators/{id}")),
                None => (t("account-to-shop"), "/".to_owned()),
            };
            let title = t("account-invited-follows");
            Page::render(&NoticePage { frame, title, text: t("account-invited-follows-text"), button, next: &next })
        }
        Ok(()) => notice(&context, t("account-done"), t("account-invited-declined"), to_the_shop()),
        Err(error) if error.code() == Some(code::INVALID_REQUEST) => {
            render_page(&context, &id, StatusCode::UNPROCESSABLE_ENTITY, form.name).await
        }
        Err(error) if error.code() == Some(code::WRONG_STATUS) => {
            notice(&context, t("account-invited-answered"), t("account-invited-answered-text"), to_the_shop())
        }
        Err(error) => ended(&context, error),
    }
}

fn ended(context: &RequestContext, error: PageError) -> Result<Page, PageError> {
    link_ended(context, error, t("account-invited-ended"), to_the_shop())
}
