//! API keys: what programs may do for the visitor.

use askama::Template;
use axum::extract::Path;
use http::StatusCode;
use livedrop_proto::input;
use livedrop_proto::rest::accounts::Role;
use livedrop_proto::rest::api_keys::{ApiKey, NewApiKey, Right};
use livedrop_proto::rest::operations as op;
use serde::Deserialize;

use super::delete;
use crate::error_page::PageError;
use crate::form::{EmptyForm, Form, UploadForm, refusal};
use crate::layout::{Frame, Page};
use crate::request_context::RequestContext;
use crate::studio::wording::wrong_input;
use crate::t;

#[derive(Template)]
#[template(path = "account/keys.html")]
struct KeysPage {
    frame: Frame,
    keys: Vec<KeyRow>,
    /// A new key, which is shown only once.
    fresh: Option<ApiKey>,
    choices: Vec<Choice>,
    typed: KeyForm,
    /// Why the form was refused.
    wrong: String,
}

struct KeyRow {
    key: ApiKey,
    rights: String,
}

/// A right that a new key can have.
struct Choice {
    name: &'static str,
    text: &'static str,
    is_on: bool,
}

/// The form's input, without the rights.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct KeyForm {
    name: String,
    days: String,
    per_minute: String,
}

/// What the API calls each right, and the id of what it is for people. The last two are for creators.
const RIGHTS: [(Right, &str, &str); 4] = [
    (Right::Read, "read", "account-keys-read"),
    (Right::Buy, "buy", "account-keys-buy"),
    (Right::Sell, "sell", "account-keys-sell"),
    (Right::Fulfil, "fulfil", "account-keys-fulfil"),
];

/// The API's fields, and the ids of what the form calls them.
const LABELS: [(&str, &str); 3] = [
    ("name", "account-field-name"),
    ("expires_in_days", "account-field-days"),
    ("per_minute", "account-field-per-minute"),
];

impl KeyRow {
    fn new(key: ApiKey) -> Self {
        let texts = RIGHTS.iter().filter(|(right, ..)| key.rights.contains(right)).map(|&(_, _, id)| t(id));
        let rights = match key.creator_id {
            Some(_) => t("account-keys-site").to_owned(),
            None => texts.collect::<Vec<_>>().join(" · "),
        };
        KeyRow { key, rights }
    }
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    render_page(&context, None, &[], KeyForm::default(), String::new()).await
}

/// `chosen` and `typed` are what was refused, because of `wrong`.
async fn render_page(
    context: &RequestContext,
    fresh: Option<ApiKey>,
    chosen: &[Right],
    typed: KeyForm,
    wrong: String,
) -> Result<Page, PageError> {
    let offered = if context.require_account()?.role == Role::Creator { RIGHTS.len() } else { 2 };
    let keys = context.api().get(op::ListApiKeys::new()).await?;
    let choice = |&(right, name, id): &(Right, &'static str, &'static str)| Choice {
        name,
        text: t(id),
        is_on: chosen.contains(&right),
    };
    let status = if wrong.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    let page = KeysPage {
        frame: context.frame(),
        keys: keys.items.into_iter().map(KeyRow::new).collect(),
        fresh,
        choices: RIGHTS.iter().take(offered).map(choice).collect(),
        typed,
        wrong,
    };
    Page::render_with_status(status, &page)
}

pub async fn create(context: RequestContext, form: UploadForm) -> Result<Page, PageError> {
    context.require_account()?;
    let typed: KeyForm = form.parse()?;
    let is_chosen = |name: &str| form.fields.iter().any(|(field, value)| field == "right" && value == name);
    let rights: Vec<Right> = RIGHTS.iter().filter(|(_, name, _)| is_chosen(name)).map(|(right, ..)| *right).collect();
    let wrong = match typed.new_key(rights.clone()) {
        Ok(new) => match context.api().request(op::CreateApiKey::new(new)).send().await {
            Ok(fresh) => return render_page(&context, Some(fresh), &[], KeyForm::default(), String::new()).await,
            Err(error) => refusal(error, &LABELS)?,
        },
        Err(wrong) => wrong,
    };
    render_page(&context, None, &rights, typed, wrong).await
}

impl KeyForm {
    fn new_key(&self, rights: Vec<Right>) -> Result<NewApiKey, String> {
        if rights.is_empty() {
            return Err(t("account-keys-no-right").to_owned());
        }
        Ok(NewApiKey {
            name: Some(self.name.trim().to_owned()),
            rights,
            expires_in_days: parse_number(&self.days, "account-field-days")?,
            per_minute: parse_number(&self.per_minute, "account-field-per-minute")?,
            site: None,
        })
    }
}

/// A number that may be left out. The API knows which ones are too large.
fn parse_number(typed: &str, field: &'static str) -> Result<Option<u32>, String> {
    if typed.trim().is_empty() {
        return Ok(None);
    }
    let number = input::parse_count(typed).map_err(wrong_input(field))?;
    Ok(Some(u32::try_from(number).unwrap_or(u32::MAX)))
}

/// The address of a form, opened as a page.
pub async fn back() -> Page {
    Page::redirect("/settings/keys")
}

pub async fn revoke(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    delete(&context, op::RevokeApiKey::new(&id)).await?;
    Ok(back().await)
}
