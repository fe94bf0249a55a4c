//! Changes of a drop that sells already: its rules, its stock, and the day of sending.

use axum::extract::Path;
use http::StatusCode;
use livedrop_proto::input::{self, moment_with_zone};
use livedrop_proto::rest::drops::{DelayDrop, Withdraw};
use livedrop_proto::rest::models::{ChangeDrop, Drop};
use livedrop_proto::rest::operations as op;
use livedrop_texts::t;
use serde::Deserialize;

use super::drop::{self, BuyersParams};
use super::schedule_drop::{ScheduleForm, parse_offer_hours};
use super::wording::wrong_input;
use crate::api::RequestBuilder;
use crate::error_page::PageError;
use crate::form::{Form, refusal};
use crate::layout::Page;
use crate::request_context::RequestContext;

/// The fields of all three forms, as they were typed.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ChangeForm {
    pub limit: String,
    /// In minutes.
    pub hold: String,
    /// For how many hours an offer of the waiting list lasts.
    pub offer: String,
    pub ends: String,
    zone: String,
    sku: String,
    pub quantity: String,
    pub ships_by: String,
    pub reason: String,
}

/// A form that was refused; the default if none was.
#[derive(Default)]
pub struct RefusedChange {
    /// `rules`, `withdraw`, `delay` or `plan`.
    pub form: &'static str,
    pub why: String,
    pub typed: ChangeForm,
    /// What was typed into the last one, which is for drops that have not opened.
    pub plan: Option<ScheduleForm>,
}

/// What the forms call the API's fields.
const LABELS: [(&str, &str); 10] = [
    ("main_drop_id", "schedule-name-early"),
    ("draw_at", "schedule-the-closing"),
    ("per_customer_limit", "schedule-the-limit"),
    ("hold_seconds", "schedule-the-hold"),
    ("offer_seconds", "schedule-the-offer"),
    ("ends_at", "schedule-the-end"),
    ("sku", "studio-drop-the-size"),
    ("quantity", "studio-drop-how-many"),
    ("ships_by", "studio-drop-the-new-day"),
    ("reason", "studio-drop-the-reason"),
];

/// Changes what is filled in.
pub async fn change_rules(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<ChangeForm>,
) -> Result<Page, PageError> {
    let call = |change: ChangeDrop| context.api().request(op::EditDrop::new(&id, change));
    submit(&context, &id, "rules", form.rules().map(call), form).await
}

pub async fn withdraw(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<ChangeForm>,
) -> Result<Page, PageError> {
    let call = |units: Withdraw| context.api().request(op::WithdrawUnits::new(&id, units)).idempotent();
    submit(&context, &id, "withdraw", form.units().map(call), form).await
}

/// Promises a later day, and notifies all buyers who wait for a parcel.
pub async fn delay(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<ChangeForm>,
) -> Result<Page, PageError> {
    let call = |delay: DelayDrop| context.api().request(op::DelayDrop::new(&id, delay)).idempotent();
    submit(&context, &id, "delay", form.later_day().map(call), form).await
}

/// Sends a change, and shows the drop. When the change is refused, the page has the reason and what was typed.
async fn submit(
    context: &RequestContext,
    id: &str,
    form: &'static str,
    call: Result<RequestBuilder<'_, Drop>, String>,
    typed: ChangeForm,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let why = match call {
        Ok(call) => match call.send().await {
            Ok(_) => return Ok(Page::redirect(&format!("/studio/drops/{id}"))),
            Err(error) => refusal(error, &LABELS)?,
        },
        Err(why) => why,
    };
    let refused = RefusedChange { form, why, typed, plan: None };
    drop::render_page(context, id, BuyersParams::default(), StatusCode::UNPROCESSABLE_ENTITY, refused).await
}

impl ChangeForm {
    fn rules(&self) -> Result<ChangeDrop, String> {
        let number = |typed: &str, label| match typed.trim() {
            "" => Ok(None),
            typed => input::parse_count(typed).map(Some).map_err(wrong_input(label)),
        };
        // The API says what is too much.
        let in_range = |number: u64| u32::try_from(number).unwrap_or(u32::MAX);
        let ends = match self.ends.trim() {
            "" => None,
            typed => Some(input::parse_timestamp(typed, Some(&self.zone)).map_err(wrong_input("schedule-ends"))?),
        };
        let offer = match self.offer.trim() {
            "" => None,
            typed => Some(parse_offer_hours(typed)?),
        };
        let change = ChangeDrop::builder()
            .maybe_per_customer_limit(number(&self.limit, "schedule-limit")?.map(in_range))
            .maybe_hold_seconds(
                number(&self.hold, "schedule-hold")?.map(|minutes| in_range(minutes.saturating_mul(60))),
            )
            .maybe_ends_at(ends.map(|at| moment_with_zone(at, &self.zone)))
            .maybe_offer_seconds(offer)
            .build();
        match change == ChangeDrop::default() {
            true => Err(t("studio-drop-nothing-changed").to_owned()),
            false => Ok(change),
        }
    }

    fn units(&self) -> Result<Withdraw, String> {
        let quantity = input::parse_count(&self.quantity).map_err(wrong_input("studio-drop-quantity"))?;
        Ok(Withdraw { sku: Some(self.sku.clone()).filter(|sku| !sku.is_empty()), quantity })
    }

    fn later_day(&self) -> Result<DelayDrop, String> {
        let day = input::parse_day(&self.ships_by).map_err(wrong_input("studio-drop-new-day"))?;
        Ok(DelayDrop { ships_by: input::format_day(day), reason: self.reason.trim().replace("\r\n", "\n") })
    }

    pub fn is_selected(&self, sku: &str) -> bool {
        self.sku == sku
    }
}
