//! The drop's page after a form that was not carried out: with the reason.

use http::StatusCode;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::problem::code;

use super::drop::Press;
use super::picks::room_refusal;
use super::{cart, late};
use crate::drop_page::{ItemState, Listing, PLACE_MAX, SharedDrop, Visitor, item_label};
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::drop::render;
use crate::shop::feedback::{Action, Choice, Feedback, LatePress};
use crate::{t, text};

/// The problems that are shown on the drop's page. Others get the error page.
const ABOUT_THE_DROP: [&str; 22] = [
    code::ENTRANTS_FIRST,
    code::PICKS_CHANGED,
    code::SHARE_REACHED,
    code::TOO_MANY_UNPAID,
    code::PRODUCT_LIMIT_REACHED,
    code::ITEM_UNAVAILABLE,
    code::SOLD_OUT,
    code::LIMIT_REACHED,
    code::MAILBOX_LIMIT_REACHED,
    code::TOO_MANY_UNPAID_HOLDS,
    code::DROP_PAUSED,
    code::DROP_ENDED,
    code::DROP_NOT_OPEN,
    code::INVALID_REQUEST,
    code::UNITS_AVAILABLE,
    code::ALREADY_WAITING,
    code::LINE_FULL,
    code::WAITLIST_CLOSED,
    code::EMAIL_NOT_VERIFIED,
    code::DRAW_ONLY,
    code::DRAW_CLOSED,
    code::ACCESS_NEEDED,
];

/// Shows the drop's current state with the reason why the API refused a press.
pub async fn render_refusal(context: &RequestContext, press: &Press, error: PageError) -> Result<Page, PageError> {
    if let Some(page) = late::after_refusal(context, press, &error).await {
        return Ok(page);
    }

    let mut feedback = Feedback { choice: press.choice.clone(), ..Feedback::default() };
    let (status, notice) = match (press.action, error.code()) {
        (_, Some(code::EMAIL_NOT_VERIFIED)) if context.offers_guests() => {
            return cart::ask_for_code(context, press).await;
        }
        // A second press, whose first one has done it.
        (Action::Wait, Some(code::ALREADY_WAITING)) if !press.is_personal => {
            return Ok(Page::redirect(&format!("/drops/{}", press.drop_id)));
        }
        (Action::Unlock, Some(code::INVALID_REQUEST)) => {
            (StatusCode::UNPROCESSABLE_ENTITY, t("drop-wrong-code").into())
        }
        (Action::Unlock, Some(code::TOO_MANY_REQUESTS)) => {
            (StatusCode::UNPROCESSABLE_ENTITY, t("sign-in-too-often").into())
        }
        _ => (StatusCode::CONFLICT, message(&error)?),
    };
    let mut shared = SharedDrop::get(context, &press.drop_id).await?;
    // This waits until the node has applied the press, so that all who need a newer page can share one render.
    let visitor = Visitor::load(context, &shared.listing.drop).await;
    if !shows_reason(&shared.listing.drop, &press.choice, &error) {
        shared = SharedDrop::latest(context, &press.drop_id).await?;
    }
    let room_notice = room_refusal(&shared.listing.drop, &error).filter(|_| press.action == Action::Enter);
    feedback.notice = room_notice.or(Some(notice));
    offer_way_out(&mut feedback, &shared.listing.drop, &visitor, &press.choice, &error);
    feedback.needs_access_code = press.action == Action::Unlock || error.code() == Some(code::ACCESS_NEEDED);
    feedback.needs_confirmation = error.code() == Some(code::EMAIL_NOT_VERIFIED);
    if let PageError::Refused(problem) = error
        && problem.code == code::SOLD_OUT
        && press.action == Action::Buy
    {
        match units_left(&shared.listing.drop, &press.choice) {
            // There is no waitlist yet, and nothing to explain.
            left if (1..u64::from(press.choice.quantity.unwrap_or(1))).contains(&left) => {
                feedback.notice = Some(problem.detail);
            }
            // The back button has led to a form that was too late, and its key keeps that outcome.
            1.. if !press.is_personal => feedback.notice = Some(t("guest-available-again").to_owned()),
            _ => {
                feedback.notice = Some(sold_out_notice(&shared.listing, &press.choice));
                // Only the refusal of an account is stored.
                let late = LatePress { key: press.key.clone(), choice: press.choice.clone() };
                feedback.sold_out = context.account().map(|_| late);
            }
        }
    }
    render(context, &shared, &visitor, status, &feedback).await
}

/// Names what was chosen, if other options are still on sale.
pub fn sold_out_notice(listing: &Listing, choice: &Choice) -> String {
    if let Some(sku) = choice.sku.as_deref()
        && listing.drop.status == DropStatus::Live
        && listing.drop.items.iter().any(|item| item.sku != sku && item.available > 0)
    {
        let item = listing.items.iter().find(|item| listing.has_items() && item.sku == sku);
        let index = listing.shown_item(sku);
        let is_held = index.is_some_and(|index| listing.availability(index).state == ItemState::Held);
        let notice = if is_held { text("drop-size-in-carts") } else { text("drop-size-gone") };
        return notice.with("item", item.map_or_else(|| sku.to_owned(), item_label)).to_string();
    }
    t("page-error-sold-out-detail").to_owned()
}

/// Adds what the visitor can do about a share, about entrants going first, or about too many unpaid orders.
pub fn offer_way_out(feedback: &mut Feedback, drop: &Drop, visitor: &Visitor, choice: &Choice, error: &PageError) {
    let can_wait = matches!(error.code(), Some(code::SHARE_REACHED | code::ENTRANTS_FIRST)) && visitor.can_wait(drop);
    let quantity = choice.quantity.map(|quantity| quantity.min(PLACE_MAX));
    feedback.over_share = can_wait.then(|| Choice { sku: choice.sku.clone(), quantity });
    feedback.links_unpaid = error.code() == Some(code::TOO_MANY_UNPAID);
}

/// Whether a drop from the cache, which may be a moment behind, is in the state that the press was refused for.
fn shows_reason(drop: &Drop, choice: &Choice, error: &PageError) -> bool {
    match (error.code(), drop.status) {
        (Some(code::SOLD_OUT), _) => shows_gone(drop, choice),
        (Some(code::DROP_NOT_OPEN), DropStatus::Upcoming)
        | (Some(code::DROP_PAUSED), DropStatus::Paused)
        | (Some(code::DROP_ENDED), DropStatus::Ended) => true,
        _ => false,
    }
}

/// Shows the drop's current state with the reason why the API refused a form that has no fields.
pub async fn render_problem(context: &RequestContext, drop_id: &str, error: PageError) -> Result<Page, PageError> {
    let notice = message(&error)?;
    let room_notice = room_refusal(&SharedDrop::get(context, drop_id).await?.listing.drop, &error);
    render_notice(context, drop_id, StatusCode::CONFLICT, Choice::default(), room_notice.unwrap_or(notice)).await
}

pub async fn render_notice(
    context: &RequestContext,
    drop_id: &str,
    status: StatusCode,
    choice: Choice,
    notice: String,
) -> Result<Page, PageError> {
    let feedback = Feedback { notice: Some(notice), choice, ..Feedback::default() };
    let shared = SharedDrop::latest(context, drop_id).await?;
    render(context, &shared, &Visitor::load(context, &shared.listing.drop).await, status, &feedback).await
}

fn message(error: &PageError) -> Result<String, PageError> {
    match error.code() {
        Some(code) if ABOUT_THE_DROP.contains(&code) => Ok(error.message()),
        _ => Err(error.clone()),
    }
}

pub fn shows_gone(drop: &Drop, choice: &Choice) -> bool {
    matches!(drop.status, DropStatus::Live | DropStatus::SoldOut) && units_left(drop, choice) == 0
}

/// How many units of the chosen size are on sale.
fn units_left(drop: &Drop, choice: &Choice) -> u64 {
    let chosen = drop.items.iter().filter(|item| choice.sku.as_ref().is_none_or(|sku| *sku == item.sku));
    if drop.status == DropStatus::Live { chosen.map(|item| item.available).sum() } else { 0 }
}
