//! The form for a creator's seller details.

use askama::Template;
use axum::extract::Query;
use http::StatusCode;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::FieldError;
use livedrop_proto::rest::seller_details::{NewSellerDetails, SellerDetails, SellerKind};
use serde::Deserialize;

use crate::error_page::PageError;
use crate::form::{Form, refusal};
use crate::layout::{Frame, Page};
use crate::request_context::RequestContext;
use crate::t;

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
    /// An error that belongs to no text field.
    wrong: Option<String>,
    errors: Vec<FieldError>,
}

impl SellerDetailsPage {
    fn new(context: &RequestContext, form: SellerForm) -> Self {
        SellerDetailsPage { frame: context.frame(), form, was_saved: false, wrong: None, errors: Vec::new() }
    }

    fn error_of(&self, field: &str) -> Option<String> {
        let error = self.errors.iter().find(|error| error.pointer.strip_prefix('/') == Some(field))?;
        Some(format!("{} {}.", t("seller-form-this-field"), error.detail))
    }
}

pub async fn show(context: RequestContext, Query(params): Query<Params>) -> Result<Page, PageError> {
    context.require_creator()?;
    let details = context.api().get_optional(op::ReadSellerDetails::new()).await?;
    let was_saved = params.saved.is_some() && details.is_some();
    let form = details.map(SellerForm::of).unwrap_or_default();
    Page::render(&SellerDetailsPage { was_saved, ..SellerDetailsPage::new(&context, form) })
}

pub async fn save(context: RequestContext, Form(form): Form<SellerForm>) -> Result<Page, PageError> {
    context.require_creator()?;
    let request = form.request();
    let mut page = SellerDetailsPage::new(&context, form);
    match request {
        None => page.wrong = Some(t("seller-form-choose-kind").to_owned()),
        Some(details) => match context.api().request(op::SetSellerDetails::new(details)).send().await {
            Ok(_) => return Ok(Page::redirect("/studio/seller-details?saved=yes")),
            Err(PageError::Refused(problem)) if !problem.errors.is_empty() => {
                page.wrong = Some(t("seller-form-not-saved").to_owned());
                page.errors = problem.errors;
            }
            Err(error) => page.wrong = Some(refusal(error, &[])?),
        },
    }
    Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)
}

impl SellerForm {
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
