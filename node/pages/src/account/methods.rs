//! How the visitor signs in: passkeys, the password, and the second step.

use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use http::StatusCode;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::passkeys::{NewPasskey, SignInMethods};
use serde::Deserialize;

use super::delete;
use super::refusal::Refusal;
use crate::forms::form::{EmptyForm, Form};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::t;

#[derive(Template)]
#[template(path = "account/methods.html")]
struct MethodsPage {
    frame: Frame,
    methods: SignInMethods,
    /// The name of a passkey that was refused.
    passkey_name: String,
    refusal: Refusal,
}

/// The API's fields, and the ids of what the form calls them.
const LABELS: [(&str, &str); 2] = [("name", "account-field-name"), ("credential", "account-field-passkey")];

impl MethodsPage {
    fn shop_name(&self) -> &'static str {
        self.frame.branding().name()
    }

    /// Creators and operators have more to lose than their own orders.
    fn needs_second_step(&self) -> bool {
        (self.frame.is_creator() || self.frame.is_operator()) && !self.methods.second_factor
    }

    /// Whether there is another way in than the password.
    fn can_remove_password(&self) -> bool {
        let gets_codes = self.frame.sends_mail() && !self.frame.has_unconfirmed_address();
        self.methods.password && (gets_codes || !self.methods.passkeys.is_empty())
    }
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    render_page(&context, Refusal::default(), "").await
}

async fn render_page(context: &RequestContext, refusal: Refusal, passkey_name: &str) -> Result<Page, PageError> {
    context.require_account()?;
    let methods = context.api().get(op::ReadSignInMethods::new()).await?;
    let status = if refusal.summary.is_some() { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    let passkey_name = passkey_name.to_owned();
    Page::render_with_status(status, &MethodsPage { frame: context.frame(), methods, passkey_name, refusal })
}

/// The address of a form, opened as a page.
pub async fn back() -> Page {
    Page::redirect("/settings/sign-in")
}

/// The page again, with the reason if the API refused a change.
async fn finish(context: &RequestContext, outcome: Result<(), PageError>) -> Result<Page, PageError> {
    match outcome {
        Ok(()) => Ok(back().await),
        Err(error) => render_page(context, Refusal::of_error(error, &[])?, "").await,
    }
}

/// For the script, which hands it to the browser.
pub async fn challenge(context: RequestContext) -> Result<Response, PageError> {
    context.require_account()?;
    context.api().request(op::CreateNewPasskeyChallenge::new()).stream().await
}

#[derive(Deserialize)]
pub struct PasskeyForm {
    name: String,
    /// What the browser gave to the script, as JSON.
    answer: String,
}

pub async fn add_passkey(context: RequestContext, Form(form): Form<PasskeyForm>) -> Result<Page, PageError> {
    context.require_account()?;
    let Ok(credential) = serde_json::from_str(&form.answer) else {
        // The script got no challenge, or the browser no passkey. The API knows whether the visitor has to sign in again.
        return match context.api().request(op::CreateNewPasskeyChallenge::new()).execute().await {
            Ok(()) => render_page(&context, Refusal::of_form(t("account-passkey-missing").into()), &form.name).await,
            refused => finish(&context, refused).await,
        };
    };
    let name = match form.name.trim() {
        "" => t("account-passkey"),
        name => name,
    };
    let new = NewPasskey { name: name.to_owned(), credential };
    match context.api().request(op::AddPasskey::new(new)).execute().await {
        Ok(()) => Ok(back().await),
        Err(error) => {
            let mut refusal = Refusal::of_error(error, &LABELS)?;
            // It has no field on the page.
            if let Some(sentence) = refusal.of("credential") {
                refusal = Refusal::of_form(sentence.to_owned());
            }
            render_page(&context, refusal, &form.name).await
        }
    }
}

pub async fn remove_passkey(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    finish(&context, delete(&context, op::RemovePasskey::new(&id)).await).await
}

#[derive(Deserialize)]
pub struct SecondStepForm {
    ask: String,
}

pub async fn change_second_step(context: RequestContext, Form(form): Form<SecondStepForm>) -> Result<Page, PageError> {
    context.require_account()?;
    let api = context.api();
    let call = if form.ask == "yes" {
        api.request(op::RequireSecondFactor::new())
    } else {
        api.request(op::RemoveSecondFactor::new())
    };
    finish(&context, call.execute().await).await
}

pub async fn remove_password(context: RequestContext, Form(EmptyForm {}): Form<EmptyForm>) -> Result<Page, PageError> {
    context.require_account()?;
    finish(&context, context.api().request(op::RemovePassword::new()).execute().await).await
}
