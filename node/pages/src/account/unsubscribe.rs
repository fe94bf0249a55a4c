//! The link in an email that leaves its list, with all lists as a further choice.

use askama::Template;
use axum::extract::Path;
use livedrop_proto::rest::messaging::MailingList;
use livedrop_proto::rest::operations as op;
use livedrop_translations::text;

use super::links::to_the_settings;
use super::{link_ended, notice};
use crate::render::format::percent_encode;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::t;

#[derive(Template)]
#[template(path = "account/unsubscribe.html")]
struct UnsubscribePage {
    frame: Frame,
    title: String,
    lead: &'static str,
    /// The page that leaves all lists, unless this is it.
    all_url: Option<String>,
}

pub async fn show(context: RequestContext, Path(token): Path<String>) -> Result<Page, PageError> {
    let (account_token, list) = MailingList::split(&token);
    let (title, lead) = match list {
        MailingList::Creator(id) => (creator_title(&context, id).await, t("account-leave-creator-text")),
        MailingList::Draws => (t("account-leave-draws").to_owned(), t("account-leave-draws-text")),
        _ => (t("account-leave").to_owned(), t("account-leave-text")),
    };
    let all_url = (list != MailingList::All).then(|| format!("/leave/{}", percent_encode(account_token)));
    Page::render(&UnsubscribePage { frame: context.frame(), title, lead, all_url })
}

/// The link must also work for a creator who is hidden by now.
async fn creator_title(context: &RequestContext, id: &str) -> String {
    match context.api().get(op::ReadCreatorWithLook::new(id)).await {
        Ok(creator) => text("account-leave-creator").with("creator", &creator.display_name).to_string(),
        Err(_) => t("account-leave").to_owned(),
    }
}

/// Mail programs send this by themselves (RFC 8058), without a cookie and with a body of their own: the link is the
/// proof.
pub async fn leave(context: RequestContext, Path(token): Path<String>) -> Result<Page, PageError> {
    if let Err(error) = context.api().request(op::Unsubscribe::new(&token)).execute().await {
        return link_ended(&context, error, t("account-leave-ended"), to_the_settings());
    }

    let (outcome, button) = match MailingList::split(&token).1 {
        MailingList::Creator(_) => (t("account-leave-creator-done"), (t("following-title"), "/following")),
        _ => (t("account-leave-done"), to_the_settings()),
    };
    notice(&context, t("account-done"), outcome, button)
}
