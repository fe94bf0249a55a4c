//! Pausing, resuming, ending and cancelling a drop. The last two are confirmed on a page that says what will happen.

use askama::Template;
use axum::extract::Path;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use livedrop_translations::{t, text};

use super::numbers::charged;
use super::{BackLink, load_own, page_url};
use crate::forms::form::{EmptyForm, Form};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::{revenue, standing};
use crate::views::{early_access, earnings};

#[derive(Template)]
#[template(path = "studio/drop/confirm.html")]
struct ConfirmPage {
    frame: Frame,
    back: BackLink,
    question: &'static str,
    consequences: Vec<String>,
    action: String,
    submit: String,
    is_final: bool,
}

/// The confirmation of `end` or `cancel`, or of `resume` after a restore. Other actions have no page.
pub async fn confirm(context: RequestContext, Path((id, what)): Path<(String, String)>) -> Result<Page, PageError> {
    let drop = load_own(&context, &id).await?;
    let is_possible = match drop.status {
        DropStatus::Ended | DropStatus::Cancelled => false,
        DropStatus::Upcoming => what == "cancel",
        _ => what == "cancel" || what == "end" || (what == "resume" && drop.paused_by_restore),
    };
    if !is_possible {
        return Ok(Page::redirect(&page_url(&id)));
    }
    let stats = early_access::load_stats(&context, &drop, Some(Consistency::Linearizable)).await?;
    let view = early_access::view(&drop, Some(&stats), context.now());
    let counted = |id, count: u64| (count > 0).then(|| text(id).with("count", count).to_string());
    let said = |id, is_true: bool| is_true.then(|| t(id).to_owned());
    let draw = said("confirm-draw-fails", view.awaited_draw().is_some());
    let (question, consequences, submit) = if what == "resume" {
        (t("resume-drop-question"), vec![said("state-paused-by-restore", true)], t("watch-resume").to_owned())
    } else if what == "end" {
        let consequences = vec![
            said("end-drop-stops", true),
            counted("end-drop-unsold", view.left()).filter(|_| !view.is_edition),
            said("link-sale-end", drop.is_unlisted() && view.left() > 0 && !view.is_edition),
            counted("end-drop-held", view.held()),
            counted("confirm-waitlist", stats.waiting),
            draw,
        ];
        (t("end-drop-question"), consequences, t("end-drop").to_owned())
    } else {
        let orders = stats.confirmed_orders.saturating_sub(stats.refunded_orders);
        let paid = charged(&stats, &drop.product.price.currency);
        let with_amount = |id| text(id).with("amount", earnings::exact(&paid));
        let counts = revenue::of_drop(&context, &id).await?.map(|summary| summary.counts).unwrap_or_default();
        let may_be_paid_outside = drop.checkout_url.is_some() || standing::takes_outside_payments(&context).await?;
        let consequences = vec![
            said("cancel-drop-stops", true),
            said("cancel-drop-early", drop.early_drop_id.is_some()),
            (orders > 0).then(|| with_amount("cancel-drop-refunds").with("count", orders).to_string()),
            said("refunds-only-recorded", orders > 0 && may_be_paid_outside),
            counted("cancel-drop-shipped", counts.shipped),
            said("cancel-drop-disputed", counts.disputed > 0),
            counted("cancel-drop-held", view.held()),
            counted("confirm-waitlist", stats.waiting),
            draw,
            said("cancel-drop-still-selling", drop.status == DropStatus::Live || view.held() > 0),
        ];
        let submit = match paid.amount {
            0 => t("cancel-drop").to_owned(),
            _ => with_amount("cancel-drop-submit").to_string(),
        };
        (t("cancel-drop-question"), consequences, submit)
    };
    let (action, consequences) = (format!("{}/{what}", page_url(&id)), consequences.into_iter().flatten().collect());
    let page = ConfirmPage {
        frame: context.frame(),
        back: BackLink::to(&drop),
        question,
        consequences,
        action,
        submit,
        is_final: what != "resume",
    };
    Page::render(&page)
}

/// `pause`, `resume`, `end` or `cancel`.
pub async fn change(
    context: RequestContext,
    Path((id, what)): Path<(String, String)>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let call = match what.as_str() {
        "pause" => context.api().request(op::PauseDrop::new(&id)),
        "resume" => context.api().request(op::ResumeDrop::new(&id)),
        "end" => context.api().request(op::EndDrop::new(&id)),
        "cancel" => context.api().request(op::CancelDrop::new(&id)),
        _ => return Err(PageError::not_found()),
    };
    match call.idempotent().send().await {
        // The status has changed in the meantime, and the page shows it.
        Err(error) if error.code() != Some(code::WRONG_STATUS) => Err(error),
        _ => Ok(Page::redirect(&page_url(&id))),
    }
}
