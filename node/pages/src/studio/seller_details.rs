//! The form for a creator's seller details.

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::seller_details::{NewOwnTerms, NewSellerDetails, SellerDetails, SellerKind};
use serde::Deserialize;

use super::field_errors::FieldErrors;
use super::navigation::SavedParams;
use super::shop::{self, Opened};
use crate::forms::form::Form;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::t;

const FIELDS: [&str; 5] = ["legal_name", "address", "email", "phone", "registration"];

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct SellerForm {
    kind: Option<SellerKind>,
    legal_name: String,
    address: String,
    email: String,
    phone: String,
    registration: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct TermsForm {
    /// The profile on the same page has a field `text`.
    policy: String,
    statement: String,
}

#[derive(Template)]
#[template(path = "studio/seller_details.html")]
pub struct SellerSection {
    frame: Frame,
    form: SellerForm,
    terms: TermsForm,
    pub errors: FieldErrors,
}

impl askama::filters::HtmlSafe for SellerSection {}

impl SellerSection {
    pub async fn load(context: &RequestContext) -> Result<Self, PageError> {
        let details = context.api().get_optional(op::ReadSellerDetails::new()).await?;
        let form = details.map(SellerForm::of).unwrap_or_default();
        let own = context
            .api()
            .get_optional(op::ReadOwnTerms::new(&context.require_creator()?.id))
            .await?
            .unwrap_or_default();
        let terms = TermsForm { policy: own.text.unwrap_or_default(), statement: own.statement.unwrap_or_default() };
        Ok(SellerSection { frame: context.frame(), form, terms, errors: FieldErrors::default() })
    }
}

pub async fn show(context: RequestContext, Query(params): Query<SavedParams>) -> Result<Page, PageError> {
    context.require_creator()?;
    let section = SellerSection::load(&context).await?;
    let was_saved = params.saved.is_some_and(|saved| saved == "terms" || section.form.kind.is_some());
    shop::render(&context, Opened { seller: Some(section), was_saved, ..Opened::default() }).await
}

pub async fn save(context: RequestContext, Form(form): Form<SellerForm>) -> Result<Page, PageError> {
    context.require_creator()?;
    let errors = match form.request() {
        None => FieldErrors::at("kind", t("seller-form-choose-kind")),
        Some(details) => match context.api().request(op::SetSellerDetails::new(details)).send().await {
            Ok(_) => return Ok(Page::redirect("/studio/seller-details?saved=yes")),
            Err(error) => FieldErrors::of_refusal(error, &FIELDS)?,
        },
    };
    let section = SellerSection { form, errors, ..SellerSection::load(&context).await? };
    shop::render(&context, Opened { seller: Some(section), ..Opened::default() }).await
}

pub async fn save_terms(context: RequestContext, Form(terms): Form<TermsForm>) -> Result<Page, PageError> {
    context.require_creator()?;
    let request = NewOwnTerms::builder().text(&terms.policy).statement(&terms.statement).build();
    let errors = match context.api().request(op::SetOwnTerms::new(request)).send().await {
        Ok(_) => return Ok(Page::redirect("/studio/seller-details?saved=terms")),
        Err(error) => FieldErrors::of_refusal(error, &["text", "statement"])?,
    };
    let section = SellerSection { terms, errors, ..SellerSection::load(&context).await? };
    shop::render(&context, Opened { seller: Some(section), ..Opened::default() }).await
}

impl SellerForm {
    fn is_trader(&self) -> bool {
        self.kind == Some(SellerKind::Trader)
    }

    fn is_private(&self) -> bool {
        self.kind == Some(SellerKind::Private)
    }

    fn of(details: SellerDetails) -> Self {
        SellerForm {
            kind: Some(details.kind),
            legal_name: details.legal_name,
            address: details.address.unwrap_or_default(),
            email: details.email,
            phone: details.phone.unwrap_or_default(),
            registration: details.registration.unwrap_or_default(),
        }
    }

    /// `None` until trader or private is chosen.
    fn request(&self) -> Option<NewSellerDetails> {
        let details = NewSellerDetails::builder().kind(self.kind?).legal_name(&self.legal_name).address(&self.address);
        Some(details.email(&self.email).phone(&self.phone).registration(&self.registration).build())
    }
}
