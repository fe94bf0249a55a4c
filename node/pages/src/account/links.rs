//! The links in mails that confirm, change or bring back an address, and switch the second step off.

use askama::Template;
use axum::extract::{Path, Query};
use livedrop_proto::input::display_email;
use livedrop_proto::rest::accounts::Account;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use super::{Button, NoticePage, link_ended, notice, to_the_shop};
use crate::forms::form::{EmptyForm, Form};
use crate::orders::frame;
use crate::orders::mailed::{self, Onward};
use crate::render::format::percent_encode;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::{t, text};

/// The page of a link, with the button that uses it.
#[derive(Template)]
#[template(path = "account/link.html")]
struct LinkPage {
    frame: Frame,
    title: &'static str,
    text: &'static str,
    button: &'static str,
}

/// Whose address a link confirms. A stranger may have opened the account with it.
#[derive(Template)]
#[template(path = "account/confirm.html")]
struct ConfirmPage {
    frame: Frame,
    account: Account,
}

pub(super) fn to_the_settings() -> Button {
    (t("settings-title"), "/settings")
}

pub async fn show_confirm(
    context: RequestContext,
    Path(token): Path<String>,
    Query(params): Query<ConfirmParams>,
) -> Result<Page, PageError> {
    match (context.api().get(op::ReadEmailVerification::new(&token)).await, params.order_url()) {
        // A receipt is opened again and again, long after its link has done its work or has ended.
        (Ok(account), Some(url)) if account.email_verified_at.is_some() => Ok(Page::redirect(&url)),
        (Err(error), Some(url)) if error.code() == Some(code::NOT_FOUND) => Ok(Page::redirect(&url)),
        (Ok(account), _) => {
            if let Some(order) = params.read_order(&context).await?.filter(|order| order.buyer_id == account.id) {
                return mailed::render(&context, order, Onward::Confirm).await;
            }
            let frame = frame::of_creator(&context, params.creator.as_deref()).await;
            let account = Account { email: display_email(&account.email), ..account };
            Page::render(&ConfirmPage { frame, account })
        }
        (Err(error), _) => verification_ended(&context, error),
    }
}

#[derive(Deserialize)]
pub struct ConfirmForm {
    /// Given by those who have not opened the account.
    answer: Option<String>,
}

#[derive(Deserialize)]
pub struct ConfirmParams {
    /// The order whose receipt had the link.
    order: Option<String>,
    /// The token that shows that order. A link in an old receipt may have none.
    view: Option<String>,
    /// The creator whom a guest has asked to follow.
    creator: Option<String>,
}

impl ConfirmParams {
    fn order_url(&self) -> Option<String> {
        let page = format!("/orders/{}", percent_encode(self.order.as_ref()?));
        let Some(token) = &self.view else { return Some(page) };
        Some(format!("{page}/standing/{}", percent_encode(token)))
    }

    async fn read_order(&self, context: &RequestContext) -> Result<Option<Order>, PageError> {
        let Some(token) = &self.view else { return Ok(None) };
        context.api().read_mailed_order(token).await
    }

    /// Whose look the page has. It is neutral if that cannot be read.
    async fn creator_id(&self, context: &RequestContext) -> Option<String> {
        let Some(order) = self.read_order(context).await.ok()? else { return self.creator.clone() };
        let drop = context.api().get(op::ReadDrop::new(&order.drop_id)).await.ok()?;
        Some(drop.creator_id)
    }
}

pub async fn confirm(
    context: RequestContext,
    Path(token): Path<String>,
    Query(params): Query<ConfirmParams>,
    Form(form): Form<ConfirmForm>,
) -> Result<Page, PageError> {
    if form.answer.is_some() {
        return disown(&context, &token).await;
    }
    if let Err(error) = context.api().request(op::VerifyEmail::new(&token)).execute().await {
        return verification_ended(&context, error);
    }

    let followed = match &params.creator {
        Some(id) => context.api().get(op::ReadCreatorWithLook::new(id)).await.ok(),
        None => None,
    };
    let lead = match &followed {
        Some(creator) => text("confirm-follow-done").with("creator", &creator.display_name).to_string(),
        None => t("confirm-done-text").to_owned(),
    };
    let (button, next) = match (params.order_url(), &followed) {
        (Some(url), _) => (t("confirm-view-order"), url),
        (_, Some(creator)) => (t("confirm-view-drops"), format!("/creators/{}", creator.id)),
        _ => (t("account-to-shop"), "/".to_owned()),
    };

    let creator_id = params.creator_id(&context).await;
    let frame = frame::of_creator(&context, creator_id.as_deref()).await;
    Page::render(&NoticePage { frame, title: t("confirm-done"), text: &lead, button, next: &next })
}

/// Keeps the person out who has opened an account with the address of the visitor.
async fn disown(context: &RequestContext, token: &str) -> Result<Page, PageError> {
    let button = (t("confirm-choose-password"), "/forgot");
    let account = context.api().get_optional(op::ReadEmailVerification::new(token)).await?;
    match context.api().request(op::DisownAccount::new(token)).execute().await {
        Ok(()) if account.is_some_and(|account| account.is_guest()) => {
            notice(context, t("confirm-disowned"), t("confirm-disowned-guest"), to_the_shop())
        }
        Ok(()) => notice(context, t("confirm-disowned"), t("confirm-disowned-text"), button),
        Err(error) => link_ended(context, error, t("confirm-disown-ended"), button),
    }
}

fn verification_ended(context: &RequestContext, error: PageError) -> Result<Page, PageError> {
    link_ended(context, error, t("confirm-ended"), to_the_settings())
}

pub async fn show_new_email(context: RequestContext) -> Result<Page, PageError> {
    let (title, text) = (t("account-new-email"), t("account-new-email-text"));
    Page::render(&LinkPage { frame: context.frame(), title, text, button: t("account-new-email-button") })
}

pub async fn change_email(
    context: RequestContext,
    Path(token): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    match context.api().request(op::ConfirmEmailChange::new(&token)).execute().await {
        Ok(()) => notice(&context, t("account-new-email-done"), t("account-new-email-done-text"), to_the_shop()),
        Err(error) => link_ended(&context, error, t("account-new-email-ended"), to_the_settings()),
    }
}

pub async fn show_undo(context: RequestContext) -> Result<Page, PageError> {
    let (title, text) = (t("account-old-email"), t("account-old-email-text"));
    Page::render(&LinkPage { frame: context.frame(), title, text, button: t("confirm-not-me") })
}

/// Brings the former address back, which closes all sessions of the account.
pub async fn undo_email_change(
    context: RequestContext,
    Path(token): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    match context.api().request(op::UndoEmailChange::new(&token)).execute().await {
        Ok(()) => {
            let button = (t("account-reset"), "/forgot");
            notice(&context, t("account-old-email-done"), t("account-old-email-done-text"), button)
        }
        Err(error) => link_ended(&context, error, t("account-old-email-ended"), to_the_shop()),
    }
}

pub async fn show_lost(context: RequestContext) -> Result<Page, PageError> {
    let (title, text) = (t("account-lost"), t("account-lost-text"));
    Page::render(&LinkPage { frame: context.frame(), title, text, button: t("account-lost-button") })
}

pub async fn reset_second_step(
    context: RequestContext,
    Path(token): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    let sign_in = (t("account-sign-in"), "/sign-in");
    match context.api().request(op::ResetSecondFactor::new(&token)).execute().await {
        Ok(()) => notice(&context, t("account-lost-done"), t("account-lost-done-text"), sign_in),
        Err(error) => link_ended(&context, error, t("account-lost-ended"), sign_in),
    }
}
