//! The form for a creator's seller details.

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::seller_details::{NewSellerDetails, SellerDetails, SellerKind};
use serde::Deserialize;

use super::field_errors::FieldErrors;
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

#[derive(Deserialize)]
pub struct Params {
    saved: Option<String>,
}

#[derive(Template)]
#[template(path = "studio/seller_details.html")]
struct SellerDetailsPage {
    frame: Frame,
    form: SellerForm,
    was_saved: bool,
    errors: FieldErrors,
}

pub async fn show(context: RequestContext, Query(params): Query<Params>) -> Result<Page, PageError> {
    context.require_creator()?;
    let details = context.api().get_optional(op::ReadSellerDetails::new()).await?;
    let was_saved = params.saved.is_some() && details.is_some();
    let form = details.map(SellerForm::of).unwrap_or_default();
    Page::render(&SellerDetailsPage { frame: context.frame(), form, was_saved, errors: FieldErrors::default() })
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
    Page::render_with_status(
        errors.status(),
        &SellerDetailsPage { frame: context.frame(), form, was_saved: false, errors },
    )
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
