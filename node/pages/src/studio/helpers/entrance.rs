//! Turns a helper's link into a cookie, and removes that again.
//!
//! The key is the fragment of the link, so no log and no `Referer` has it. `helper.js` moves it from there into the form.

use askama::Template;
use http::StatusCode;
use livedrop_proto::rest::api_keys::HELPER_PATH;
use serde::Deserialize;

use crate::forms::form::{EmptyForm, Form};
use crate::render::layout::{Frame, Page};
use crate::serving::cookies::{HELPER_COOKIE, HELPER_TTL_S};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Template)]
#[template(path = "studio/helpers/entrance.html")]
struct EntrancePage {
    frame: Frame,
    is_refused: bool,
}

#[derive(Deserialize)]
pub struct LinkForm {
    /// The whole link, or only its key.
    link: String,
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    Page::render(&EntrancePage { frame: context.frame(), is_refused: false })
}

pub async fn open(context: RequestContext, Form(typed): Form<LinkForm>) -> Result<Page, PageError> {
    let key = typed.link.rsplit('#').next().unwrap_or_default().trim();
    if context.api().clone().with_token(key).read_helper().await?.is_none() {
        let page = EntrancePage { frame: context.frame(), is_refused: true };
        return Page::render_with_status(StatusCode::FORBIDDEN, &page);
    }

    let cookie = context.cookie_jar().set(HELPER_COOKIE, key, Some(HELPER_TTL_S));
    Ok(Page::redirect("/staff/shipping").with_cookie(cookie))
}

pub async fn leave(context: RequestContext, Form(EmptyForm {}): Form<EmptyForm>) -> Result<Page, PageError> {
    Ok(Page::redirect(HELPER_PATH).with_cookie(context.cookie_jar().remove(HELPER_COOKIE)))
}
