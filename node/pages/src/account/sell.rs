//! Applying to sell with an existing account.

use askama::Template;
use axum::extract::State;
use http::{HeaderMap, StatusCode};
use livedrop_proto::rest::accounts::Role;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sellers::{Application, ApplicationStatus, NewApplication};
use serde::Deserialize;

use super::refusal::Refusal;
use crate::Pages;
use crate::forms::form::Form;
use crate::render::layout::{Frame, Page};
use crate::serving::cookies::CookieJar;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::serving::session::{RefreshOutcome, Tokens};

const LABELS: [(&str, &str); 2] = [("display_name", "application-the-name"), ("message", "application-the-message")];

#[derive(Template)]
#[template(path = "account/sell.html")]
struct SellPage {
    frame: Frame,
    application: Application,
    typed: SellForm,
    refusal: Refusal,
}

#[derive(Deserialize)]
pub struct SellForm {
    name: String,
    #[serde(default)]
    message: String,
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    context.require_account()?;
    let application = context.api().get(op::ReadOwnApplication::new()).await?;
    if application.status == ApplicationStatus::Approved {
        return Ok(Page::redirect("/studio"));
    }
    let typed =
        SellForm { name: application.display_name.clone(), message: application.message.clone().unwrap_or_default() };
    Page::render(&SellPage { frame: context.frame(), application, typed, refusal: Refusal::default() })
}

pub async fn apply(
    State(pages): State<Pages>,
    context: RequestContext,
    headers: HeaderMap,
    Form(typed): Form<SellForm>,
) -> Result<Page, PageError> {
    let was_buyer = context.require_account()?.role == Role::Buyer;
    let body = NewApplication::builder().display_name(typed.name.trim()).message(typed.message.as_str()).build();
    if let Err(error) = context.api().request(op::ApplyToSell::new(body)).execute().await {
        let refusal = Refusal::of_error(error, &LABELS)?;
        let application = context.api().get(op::ReadOwnApplication::new()).await?;
        let page = SellPage { frame: context.frame(), application, typed, refusal };
        return Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page);
    }
    let (jar, studio) = (CookieJar::for_request(&headers), Page::redirect("/studio"));
    let Some(tokens) = Tokens::from_cookie(jar, &headers).filter(|_| was_buyer) else { return Ok(studio) };
    // The access token has the former role. So has the next one, if this request has just renewed the session: it is
    // fetched here, and the studio renews it once more.
    let renewed = pages.0.sessions.refresh_if_due(context.api(), &tokens.expired(), context.now(), true).await?;
    Ok(match renewed {
        RefreshOutcome::Renewed(tokens) => studio.with_cookie(tokens.expired().to_cookie(jar, &pages.0.settings)),
        RefreshOutcome::Unchanged | RefreshOutcome::Ended => studio,
    })
}
