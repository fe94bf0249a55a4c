//! API keys: what programs may do for the visitor.

use askama::Template;
use axum::extract::{Path, Query};
use http::StatusCode;
use livedrop_proto::input;
use livedrop_proto::rest::accounts::Role;
use livedrop_proto::rest::api_keys::{ApiKey, NewApiKey, Right};
use livedrop_proto::rest::operations as op;
use serde::Deserialize;

use super::delete;
use super::navigation::Offset;
use super::refusal::Refusal;
use crate::forms::form::{EmptyForm, Form, UploadForm};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::wording::wrong_input;
use crate::t;

const PAGE_SIZE: usize = 50;

#[derive(Template)]
#[template(path = "account/keys.html")]
struct KeysPage {
    frame: Frame,
    /// Newest first.
    keys: Vec<KeyRow>,
    more: Option<String>,
    /// A new key, which is shown only once.
    fresh: Option<ApiKey>,
    choices: Vec<Choice>,
    typed: KeyForm,
    refusal: Refusal,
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

/// What the API calls each right, and the id of what it is for people.
const RIGHTS: [(Right, &str, &str); 5] = [
    (Right::Read, "read", "account-keys-read"),
    (Right::Buy, "buy", "account-keys-buy"),
    (Right::Sell, "sell", "account-keys-sell"),
    (Right::Fulfil, "fulfil", "account-keys-fulfil"),
    (Right::Customers, "customers", "account-keys-customers"),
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
            None if key.helper => t("helper-link").to_owned(),
            None => texts.collect::<Vec<_>>().join(" · "),
        };
        KeyRow { key, rights }
    }
}

impl KeysPage {
    /// The page with an empty form.
    async fn load(context: &RequestContext, offset: &Offset) -> Result<Self, PageError> {
        let role = context.require_account()?.role;
        let mut all = context.api().get(op::ListApiKeys::new()).await?.items;
        all.sort_by(|one, other| other.id.cmp(&one.id));
        let (keys, more) = offset.page(all, PAGE_SIZE, "/settings/keys");
        let offered = RIGHTS.iter().filter(|(right, ..)| is_offered(*right, role));
        let choices = offered.map(|&(_, name, id)| Choice { name, text: t(id), is_on: false });
        Ok(KeysPage {
            frame: context.frame(),
            keys: keys.into_iter().map(KeyRow::new).collect(),
            more,
            fresh: None,
            choices: choices.collect(),
            typed: KeyForm::default(),
            refusal: Refusal::default(),
        })
    }
}

fn is_offered(right: Right, role: Role) -> bool {
    match right {
        Right::Read | Right::Buy => true,
        Right::Sell | Right::Fulfil => role == Role::Creator,
        Right::Customers => role == Role::Operator,
    }
}

pub async fn show(context: RequestContext, Query(offset): Query<Offset>) -> Result<Page, PageError> {
    Page::render(&KeysPage::load(&context, &offset).await?)
}

pub async fn create(context: RequestContext, form: UploadForm) -> Result<Page, PageError> {
    context.require_account()?;
    let typed: KeyForm = form.parse()?;
    let is_chosen = |name: &str| form.fields.iter().any(|(field, value)| field == "right" && value == name);
    let rights: Vec<Right> = RIGHTS.iter().filter(|(_, name, _)| is_chosen(name)).map(|(right, ..)| *right).collect();
    let created = match typed.new_key(rights) {
        Ok(new) => match context.api().request(op::CreateApiKey::new(new)).send().await {
            Ok(fresh) => Ok(fresh),
            Err(error) => Err(Refusal::of_error(error, &LABELS)?),
        },
        Err(refusal) => Err(refusal),
    };
    let mut page = KeysPage::load(&context, &Offset::default()).await?;
    match created {
        Ok(fresh) => Page::render(&KeysPage { fresh: Some(fresh), ..page }),
        Err(refusal) => {
            page.choices.iter_mut().for_each(|choice| choice.is_on = is_chosen(choice.name));
            Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &KeysPage { typed, refusal, ..page })
        }
    }
}

impl KeyForm {
    fn new_key(&self, rights: Vec<Right>) -> Result<NewApiKey, Refusal> {
        if rights.is_empty() {
            return Err(Refusal::of_field("rights", t("account-keys-no-right").to_owned()));
        }
        let [_, days, per_minute] = LABELS;
        Ok(NewApiKey {
            name: Some(self.name.trim().to_owned()),
            rights,
            expires_in_days: parse_number(&self.days, days)?,
            per_minute: parse_number(&self.per_minute, per_minute)?,
            ..NewApiKey::default()
        })
    }
}

/// A number that may be left out. The API knows which ones are too large.
fn parse_number(typed: &str, (field, label): (&'static str, &'static str)) -> Result<Option<u32>, Refusal> {
    if typed.trim().is_empty() {
        return Ok(None);
    }
    let number = input::parse_count(typed).map_err(|error| Refusal::of_field(field, wrong_input(label)(error)))?;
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
