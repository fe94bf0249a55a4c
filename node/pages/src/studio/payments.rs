//! How a creator is paid: onboarding at Stripe, the status of the account, and the shop's fee.

use askama::Template;
use http::StatusCode;
use livedrop_proto::input::format_percent;
use livedrop_proto::rest::connect::{
    ConnectedAccount, ConnectedStatus, PaymentRoute, SandboxBook, SandboxReview, SellerPayments, StartOnboarding,
};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use super::earnings;
use super::field_errors::FieldErrors;
use crate::forms::form::{EmptyForm, Form};
use crate::orders::countries;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

const PAGE: &str = "/studio/payments";
const SANDBOX_PAGE: &str = "/studio/payments/sandbox";

#[derive(Deserialize)]
pub struct OnboardingForm {
    #[serde(default)]
    country: String,
}

#[derive(Deserialize)]
pub struct SandboxForm {
    status: ConnectedStatus,
}

#[derive(Template)]
#[template(path = "studio/payments.html")]
pub struct PaymentsSection {
    frame: Frame,
    payments: SellerPayments,
    /// The country of a form that was refused.
    typed_country: String,
    errors: FieldErrors,
    /// The content security policy lets forms redirect only within the shop, so the page leads on to Stripe.
    pub onboarding_url: Option<String>,
    /// Whether the creator has come to decide in Stripe's place.
    opens_sandbox: bool,
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    render(&context, StatusCode::OK, "", FieldErrors::default()).await
}

pub async fn onboard(context: RequestContext, Form(form): Form<OnboardingForm>) -> Result<Page, PageError> {
    context.require_creator()?;
    match context.api().request(op::StartOnboarding::new(StartOnboarding::new(form.country.clone()))).send().await {
        Ok(link) if link.url.ends_with(SANDBOX_PAGE) => Ok(Page::redirect(SANDBOX_PAGE)),
        Ok(link) => {
            let section = PaymentsSection { onboarding_url: Some(link.url), ..PaymentsSection::load(&context).await? };
            earnings::show_payments(&context, StatusCode::OK, section).await
        }
        Err(error) => render_error(&context, &form.country, error).await,
    }
}

/// Stripe sends the creator here whether or not onboarding was finished.
pub async fn returned(context: RequestContext) -> Result<Page, PageError> {
    context.require_creator()?;
    match context.api().request(op::RefreshSellerPayments::new()).send().await {
        Ok(_) => Ok(Page::redirect(PAGE)),
        Err(error) => render_error(&context, "", error).await,
    }
}

pub async fn check(context: RequestContext, _: Form<EmptyForm>) -> Result<Page, PageError> {
    returned(context).await
}

/// Stripe sends the creator here when a link has expired or was used.
pub async fn link_expired(context: RequestContext) -> Result<Page, PageError> {
    let mut errors = FieldErrors::default();
    errors.add_general(livedrop_translations::t("connect-link-expired"));
    render(&context, StatusCode::OK, "", errors).await
}

pub async fn show_sandbox(context: RequestContext) -> Result<Page, PageError> {
    context.require_creator()?;
    let section = PaymentsSection { opens_sandbox: true, ..PaymentsSection::load(&context).await? };
    if !section.has_sandbox_account() {
        return Ok(Page::redirect(PAGE));
    }
    earnings::show_payments(&context, StatusCode::OK, section).await
}

pub async fn review_sandbox(context: RequestContext, Form(form): Form<SandboxForm>) -> Result<Page, PageError> {
    context.require_creator()?;
    context.api().request(op::ReviewSandboxAccount::new(SandboxReview::new(form.status))).send().await?;
    Ok(Page::redirect(PAGE))
}

/// The id of the text that says why the creator cannot sell, if that is so.
pub fn obstacle(payments: &SellerPayments) -> Option<&'static str> {
    let status = payments.account.as_ref().map(|account| account.status);
    (payments.payment == PaymentRoute::Connect && status != Some(ConnectedStatus::Active)).then(|| texts(status).1)
}

/// The ids of a status's heading and explanation.
fn texts(status: Option<ConnectedStatus>) -> (&'static str, &'static str) {
    match status {
        None => ("connect-status-none", "connect-about-none"),
        Some(ConnectedStatus::Incomplete) => ("connect-status-incomplete", "connect-about-incomplete"),
        Some(ConnectedStatus::Pending) => ("connect-status-pending", "connect-about-pending"),
        Some(ConnectedStatus::Active) => ("connect-status-active", "connect-about-active"),
        Some(ConnectedStatus::Rejected) => ("connect-status-rejected", "connect-about-rejected"),
        Some(ConnectedStatus::Disconnected) => ("connect-status-disconnected", "connect-about-disconnected"),
        Some(_) => ("connect-status-restricted", "connect-about-restricted"),
    }
}

async fn render_error(context: &RequestContext, country: &str, error: PageError) -> Result<Page, PageError> {
    let (status, errors) = match error {
        PageError::Refused(problem) if problem.code == code::GATEWAY_UNAVAILABLE => {
            let mut errors = FieldErrors::default();
            errors.add_general(problem.detail);
            (StatusCode::SERVICE_UNAVAILABLE, errors)
        }
        error => (StatusCode::UNPROCESSABLE_ENTITY, FieldErrors::of_refusal(error, &["country"])?),
    };
    render(context, status, country, errors).await
}

async fn render(
    context: &RequestContext,
    status: StatusCode,
    country: &str,
    errors: FieldErrors,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let section =
        PaymentsSection { typed_country: country.to_owned(), errors, ..PaymentsSection::load(context).await? };
    earnings::show_payments(context, status, section).await
}

impl askama::filters::HtmlSafe for PaymentsSection {}

impl PaymentsSection {
    pub async fn load(context: &RequestContext) -> Result<Self, PageError> {
        let payments = context.api().get(op::ReadSellerPayments::new()).await?;
        Ok(PaymentsSection {
            frame: context.frame(),
            payments,
            typed_country: String::new(),
            onboarding_url: None,
            opens_sandbox: false,
            errors: FieldErrors::default(),
        })
    }

    pub fn needs_attention(&self) -> bool {
        obstacle(&self.payments).is_some() || self.payments.cards_only
    }

    fn has_sandbox_account(&self) -> bool {
        self.payments.account.as_ref().is_some_and(|account| account.sandbox_books.is_some())
    }

    fn is_direct(&self) -> bool {
        self.payments.payment == PaymentRoute::Connect
    }

    fn status(&self) -> Option<ConnectedStatus> {
        self.payments.account.as_ref().map(|account| account.status)
    }

    fn heading(&self) -> &'static str {
        texts(self.status()).0
    }

    fn explanation(&self) -> &'static str {
        texts(self.status()).1
    }

    /// Whether onboarding may create an account, whose country is still open.
    fn asks_country(&self) -> bool {
        matches!(self.status(), None | Some(ConnectedStatus::Incomplete | ConnectedStatus::Disconnected))
    }

    fn needs_information(&self) -> bool {
        self.status() == Some(ConnectedStatus::Restricted)
    }

    /// Code, name and whether it is selected, ordered by name.
    fn countries(&self) -> Vec<(&'static str, &'static str, bool)> {
        let own = self.payments.account.as_ref().map(|account| account.country.as_str());
        let chosen = Some(self.typed_country.as_str()).filter(|typed| !typed.is_empty()).or(own);
        let offered = &self.payments.countries;
        let all = countries::all().into_iter();
        all.filter(|(code, _)| own == Some(*code) || offered.iter().any(|offered| offered == code))
            .map(|(code, name)| (code, name, chosen.map_or(offered.len() == 1, |chosen| chosen == code)))
            .collect()
    }

    fn country_of<'a>(&self, account: &'a ConnectedAccount) -> &'a str {
        countries::name(&account.country).unwrap_or(&account.country)
    }

    fn sandbox_books(&self) -> &[SandboxBook] {
        self.payments.account.as_ref().and_then(|account| account.sandbox_books.as_deref()).unwrap_or_default()
    }

    fn fee_percent(&self) -> String {
        format::decimal(&format_percent(self.payments.fee_basis_points * 10))
    }
}
