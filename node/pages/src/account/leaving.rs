//! Taking one's data along, and closing the account.

use askama::Template;
use axum::extract::Query;
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, StatusCode};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use super::refusal::Refusal;
use super::{notice, to_the_shop};
use crate::forms::form::Form;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::sign_in::end_session;
use crate::t;

/// Downloads all that the shop has of the visitor, streamed from the API.
pub async fn download(context: RequestContext) -> Result<Response, PageError> {
    context.require_account()?;
    match context.api().request(op::ReadOwnData::new()).stream().await {
        // Back to the link: a download would leave the form to sign in on the screen.
        Err(error) if error.code() == Some(code::SIGN_IN_AGAIN) => {
            Ok(Page::redirect("/sign-in?again=yes&next=%2Fsettings").into_response())
        }
        answer => answer,
    }
}

#[derive(Template)]
#[template(path = "account/close.html")]
struct ClosePage {
    frame: Frame,
    refusal: Refusal,
}

#[derive(Deserialize)]
pub struct CloseParams {
    done: Option<String>,
}

pub async fn show(context: RequestContext, Query(params): Query<CloseParams>) -> Result<Page, PageError> {
    if params.done.is_some() && context.account().is_none() {
        return notice(&context, t("account-closed"), t("account-closed-text"), to_the_shop());
    }
    context.require_account()?;
    Page::render(&ClosePage { frame: context.frame(), refusal: Refusal::default() })
}

#[derive(Deserialize)]
pub struct CloseForm {
    sure: Option<String>,
}

pub async fn close(
    context: RequestContext,
    headers: HeaderMap,
    Form(form): Form<CloseForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    let refusal = match form.sure {
        Some(_) => match context.api().request(op::CloseAccount::new()).execute().await {
            Ok(()) => return Ok(end_session(&context, &headers, "/settings/close?done=yes").await),
            // A drop has not ended, or a parcel was not sent.
            Err(error) if error.code() == Some(code::WRONG_STATUS) => Refusal::of_form(error.message()),
            Err(error) => return Err(error),
        },
        None => Refusal::of_field("sure", t("account-close-check").to_owned()),
    };
    let page = ClosePage { frame: context.frame(), refusal };
    Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)
}
