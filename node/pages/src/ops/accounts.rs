//! An account with its orders and its audit records.

use askama::Template;
use axum::extract::{Path, Query};
use http::StatusCode;
use livedrop_proto::rest::accounts::{NewEmail, Role};
use livedrop_proto::rest::admin::AdminAccount;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sellers::{Application, ApplicationStatus};

use super::audit::AuditRecords;
use super::navigation::require_operator;
use crate::forms::form::{EmptyForm, Form};
use crate::render::layout::{Frame, Page};
use crate::render::pagination::{ListPage, PageParams};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Template)]
#[template(path = "ops/account.html")]
struct AccountPage {
    frame: Frame,
    section: &'static str,
    account: AdminAccount,
    application: Application,
    orders: Vec<Order>,
    more: Option<String>,
    audit: AuditRecords,
    email_error: Option<String>,
}

impl AccountPage {
    /// Operators are not offered to lock themselves out.
    fn is_own(&self) -> bool {
        self.account.id == self.frame.account_id()
    }
}

pub async fn show(
    context: RequestContext,
    Path(id): Path<String>,
    Query(from): Query<PageParams>,
) -> Result<Page, PageError> {
    Page::render(&load(&context, &id, from).await?)
}

async fn load(context: &RequestContext, id: &str, from: PageParams) -> Result<AccountPage, PageError> {
    require_operator(context)?;
    let account = context.api().get(op::ReadAnyAccount::new(id)).await?;
    let application = context.api().get(op::ReadApplication::new(id)).await?;
    let list = |page| op::ListAccountOrders::new(id).with_query(page);
    let ListPage { items: orders, more } = from.fetch(context, list, 30, &format!("/ops/accounts/{id}")).await?;
    let audit = AuditRecords::newest_of(context, &account.id).await?;
    let frame = context.frame();
    Ok(AccountPage { frame, section: "/ops/find", account, application, orders, more, audit, email_error: None })
}

#[derive(serde::Deserialize)]
pub struct EmailForm {
    email: String,
}

pub async fn correct_email(
    context: RequestContext,
    Path(id): Path<String>,
    Query(from): Query<PageParams>,
    Form(EmailForm { email }): Form<EmailForm>,
) -> Result<Page, PageError> {
    require_operator(&context)?;
    match context.api().request(op::CorrectAnyEmail::new(&id, NewEmail { email })).execute().await {
        Ok(()) => Ok(Page::redirect(&format!("/ops/accounts/{id}"))),
        Err(PageError::Refused(problem)) if matches!(problem.status, 409 | 422) => {
            let page = AccountPage { email_error: Some(problem.detail), ..load(&context, &id, from).await? };
            Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)
        }
        Err(error) => Err(error),
    }
}

/// `disable` or `enable`.
pub async fn change(
    context: RequestContext,
    Path((id, what)): Path<(String, String)>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    require_operator(&context)?;
    let call = match what.as_str() {
        "disable" => context.api().request(op::DisableAccount::new(&id)),
        "enable" => context.api().request(op::EnableAccount::new(&id)),
        _ => return Err(PageError::not_found()),
    };
    call.execute().await?;
    Ok(Page::redirect(&format!("/ops/accounts/{id}")))
}
