//! The link in a mail about a place, an offer or an order. It shows any browser where the recipient stands.
//!
//! Mails are forwarded, and scanners open their links. So this one starts no session, changes nothing and does not say
//! whose it is. To pay or to change picks, the visitor signs in with a code.

use askama::Template;
use axum::extract::{Path, Query};
use livedrop_pages_interface::statement::Stage;
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use crate::drop_page::{Listing, Standing, Verdict, load_drop};
use crate::orders::mailed::{self, Onward};
use crate::render::format::{near, percent_encode};
use crate::render::html::{HtmlText, t};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Template)]
#[template(path = "account/standing.html")]
struct StandingPage<'a> {
    frame: Frame,
    listing: &'a Listing,
    verdict: Verdict<'a>,
    /// What has become of a place that has ended, for which there is no verdict.
    outcome: Option<HtmlText>,
    /// The deadline or the place in line, which the drop's page has in its bar.
    summary: Option<HtmlText>,
    /// What signing in is for. Absent if nothing is left to do.
    invitation: Option<HtmlText>,
    next: String,
}

pub async fn show_for_drop(
    context: RequestContext,
    Path((id, token)): Path<(String, String)>,
) -> Result<Page, PageError> {
    show(&context, &token, &format!("/drops/{}", percent_encode(&id))).await
}

#[derive(Deserialize)]
pub struct OrderParams {
    /// `withdrawal` in the mail about one.
    part: Option<String>,
}

pub async fn show_for_order(
    context: RequestContext,
    Path((id, token)): Path<(String, String)>,
    Query(params): Query<OrderParams>,
) -> Result<Page, PageError> {
    let part = if params.part.as_deref() == Some("withdrawal") { "/withdrawal" } else { "" };
    let page = format!("/orders/{}{part}", percent_encode(&id));

    let order = context.api().read_mailed_order(&token).await?.filter(|order| order.id == id);
    let Some(order) = order else { return show(&context, &token, &page).await };
    if context.account().is_some_and(|account| account.id == order.buyer_id) {
        return Ok(Page::redirect(&page));
    }
    mailed::render(&context, order, Onward::SignIn(page)).await
}

/// Leads on to `page` if the recipient is signed in, if the link has ended, or if there is nothing to state.
async fn show(context: &RequestContext, token: &str, page: &str) -> Result<Page, PageError> {
    let Some(mailed) = context.api().read_mailed_picks(token).await? else { return Ok(Page::redirect(page)) };
    if context.account().is_some_and(|account| account.id == mailed.account_id) {
        return Ok(Page::redirect(page));
    }
    let drop = match load_drop(context, &mailed.drop_id).await {
        Err(error) if matches!(error.code(), Some(code::NOT_FOUND | code::TAKEN_DOWN)) => {
            return Ok(Page::redirect(page));
        }
        loaded => loaded?,
    };

    let standing = Standing::new(Some(&drop), mailed.is_room_settled, mailed.picks.as_ref(), context.now());
    let Some(statement) = standing.statement() else { return Ok(Page::redirect(page)) };
    let (summary, invitation) = match &statement.stage {
        Stage::Won { hold_expires_at, .. } => {
            (Some(t("push-reserved").with("time", near(hold_expires_at))), Some(t("mail-link-checkout")))
        }
        Stage::Ordered { .. } => (None, Some(t("mail-link-continue"))),
        Stage::Over => (None, None),
        _ => (Some(HtmlText::WithValues(statement.summary.clone())), Some(t("mail-link-continue"))),
    };
    let outcome = summary.is_none().then(|| HtmlText::WithValues(statement.headline.clone()));
    let next = match statement.order_id() {
        Some(order_id) => format!("/orders/{order_id}"),
        None => page.to_owned(),
    };

    let listing = Listing::load(context, drop).await?;
    Page::render(&StandingPage {
        frame: listing.frame(context),
        listing: &listing,
        verdict: standing.verdict(context, &mailed.drop_id).read_only(),
        outcome,
        summary,
        invitation,
        next,
    })
}
