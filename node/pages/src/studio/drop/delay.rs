//! Promising a later shipping date, which all buyers who wait for a shipment are told.

use askama::Template;
use axum::extract::Path;
use livedrop_proto::input;
use livedrop_proto::rest::drops::DelayDrop;
use livedrop_proto::rest::operations as op;
use serde::Deserialize;

use super::{BackLink, load_own, redirect_after_saving};
use crate::forms::form::Form;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::field_errors::FieldErrors;
use crate::studio::wording::translated;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct DelayForm {
    ships_by: String,
    reason: String,
}

#[derive(Template)]
#[template(path = "studio/drop/delay.html")]
struct DelayPage {
    frame: Frame,
    back: BackLink,
    /// The date that is promised now.
    promised: Option<String>,
    has_pickup: bool,
    typed: DelayForm,
    errors: FieldErrors,
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    render(&context, &id, DelayForm::default(), FieldErrors::default()).await
}

pub async fn submit(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<DelayForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let errors = match input::parse_day(&form.ships_by) {
        Ok(day) => {
            let delay =
                DelayDrop { ships_by: input::format_day(day), reason: form.reason.trim().replace("\r\n", "\n") };
            match context.api().request(op::DelayDrop::new(&id, delay)).idempotent().send().await {
                Ok(_) => return Ok(redirect_after_saving(&id)),
                Err(error) => FieldErrors::of_refusal(error, &["ships_by", "reason"])?,
            }
        }
        Err(error) => FieldErrors::at("ships_by", translated(error)),
    };
    render(&context, &id, form, errors).await
}

async fn render(context: &RequestContext, id: &str, typed: DelayForm, errors: FieldErrors) -> Result<Page, PageError> {
    let drop = load_own(context, id).await?;
    let promised = drop.ships_by.as_ref().map(|day| format::day(context.now(), day));
    let page = DelayPage {
        frame: context.frame(),
        back: BackLink::to(&drop),
        promised,
        has_pickup: drop.pickup.is_some(),
        typed,
        errors,
    };
    Page::render_with_status(page.errors.status(), &page)
}
