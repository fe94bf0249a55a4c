//! The visitor's account: ways back into it, its settings and inbox, and the pages behind the links in mails.
//!
//! Opening a link changes nothing, because programs that check mails open all of them. Each page has a button.

pub mod app;
pub mod code;
pub mod connect;
pub mod following;
pub mod inbox;
pub mod invitation;
pub mod keys;
pub mod language;
pub mod leaving;
pub mod links;
pub mod methods;
pub mod navigation;
pub mod outbox;
pub mod password;
mod refusal;
pub mod second_step;
pub mod sell;
pub mod sessions;
pub mod settings;
pub mod sign_in_link;
pub mod standing_link;
pub mod unsubscribe;

use askama::Template;
use http::StatusCode;
use livedrop_proto::rest::messaging::MailRequest;
use livedrop_proto::rest::operations::Operation;
use livedrop_proto::rest::problem::code as error_code;

use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::sign_in;
use crate::t;

/// What became of a form or a link.
#[derive(Template)]
#[template(path = "account/notice.html")]
pub struct NoticePage<'a> {
    pub frame: Frame,
    pub title: &'static str,
    pub text: &'a str,
    /// The text of the link to go on, and its address.
    pub button: &'static str,
    pub next: &'a str,
}

/// The text of a link, and its address.
type Button = (&'static str, &'static str);

fn to_the_shop() -> Button {
    (t("account-to-shop"), "/")
}

fn notice(
    context: &RequestContext,
    title: &'static str,
    text: &'static str,
    (button, next): (&'static str, &str),
) -> Result<Page, PageError> {
    Page::render(&NoticePage { frame: context.frame(), title, text, button, next })
}

/// The page for a link that is over, used, or not complete. Other errors are returned.
fn link_ended(
    context: &RequestContext,
    error: PageError,
    text: &'static str,
    (button, next): (&'static str, &str),
) -> Result<Page, PageError> {
    if error.code() != Some(error_code::NOT_FOUND) {
        return Err(error);
    }
    let page = NoticePage { frame: context.frame(), title: t("account-link-ended"), text, button, next };
    Page::render_with_status(StatusCode::NOT_FOUND, &page)
}

/// Sends an operation that deletes something. It is no error if that is gone already.
pub(crate) async fn delete(
    context: &RequestContext,
    operation: impl Operation<Response = ()>,
) -> Result<(), PageError> {
    match context.api().request(operation).execute().await {
        Err(error) if error.code() != Some(error_code::NOT_FOUND) => Err(error),
        _ => Ok(()),
    }
}

/// Asks the API for a mail to this address, by the operation that `new` returns.
/// Returns why the form was refused, if it was.
async fn request_mail<O: Operation>(
    context: &RequestContext,
    new: fn(MailRequest) -> O,
    email: &str,
) -> Result<Option<&'static str>, PageError> {
    let body = MailRequest { email: email.to_owned() };
    match context.api().request(new(body)).execute().await {
        Ok(()) => Ok(None),
        Err(error) => sign_in::refusal(error, t("account-wrong-email")).map(Some),
    }
}
