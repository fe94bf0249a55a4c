//! What a planned drop will be, in a few lines. `planner.js` reloads them while the creator types.

use askama::Template;
use askama::filters::HtmlSafe;
use jiff::Timestamp;
use livedrop_texts::{t, text};

use super::check::Checker;
use super::field::Field;
use super::form::PlanForm;
use super::stock::{Stock, units};
use crate::studio::wording::{local_time, price_range};

#[derive(Template)]
#[template(path = "studio/planner/summary.html")]
pub struct Summary {
    lines: Vec<String>,
}

impl HtmlSafe for Summary {}

impl Summary {
    /// Leaves out what is missing or invalid so far.
    pub fn of(form: &PlanForm, currency: &str, now: Timestamp) -> Self {
        let mut checker = Checker::new(form, currency, now);
        let is_edition = form.has(Field::Edition);
        let stock = if is_edition && !form.has(Field::Items) { Stock::default() } else { checker.stock() };
        let (price, rates, times, limit) = (checker.price(), checker.shipping(), checker.times(), checker.limit());
        let slots = checker.pickup(&[]).map_or(0, |pickup| pickup.slots.len());
        let counted = |id, count: u64| (count > 0).then(|| text(id).with("count", count).to_string());
        let when = |is_so: bool, id| is_so.then(|| t(id).to_owned());
        let at = |id, at: Option<Timestamp>| Some(text(id).with("time", local_time(at?, form.zone())).to_string());
        let is_worldwide = rates.ships_to.iter().any(|to| to.country == livedrop_proto::input::country::OTHER);
        let prices: Vec<_> = stock.main.iter().chain(&stock.early).filter_map(|item| item.price.clone()).collect();
        let lines = [
            counted("items-count", stock.rows.len() as u64).filter(|_| form.has(Field::Items)),
            price_range(&prices).or(price.as_ref().map(crate::render::format::money)),
            when(form.has(Field::Cart), "items-summary-cart"),
            when(is_edition, "edition-name"),
            counted("planner-summary-units", units(&stock.main) + units(&stock.early)),
            counted("planner-summary-early", units(&stock.early)),
            counted("planner-summary-limit", limit.into()).filter(|_| checker.errors.of(Field::Limit.name()).is_none()),
            when(checker.is_protected(limit), "planner-summary-protected"),
            when(form.is(Field::Access, "only"), "planner-access-only"),
            when(form.is(Field::Ships, "no"), "planner-summary-no-shipping"),
            when(is_worldwide, "planner-summary-worldwide")
                .or_else(|| counted("planner-summary-countries", rates.ships_to.len() as u64)),
            counted("planner-summary-slots", slots as u64),
            when(form.is(Field::Start, "now"), "planner-summary-now"),
            at("planner-summary-opens", times.starts),
            when(form.has_room(), "planner-summary-room"),
            when(!form.has_room() && !form.is(Field::Mode, "draw") && !is_edition, "planner-first"),
            at("planner-summary-draw", times.draws),
            at("planner-summary-ends", times.ends),
        ];
        Summary { lines: lines.into_iter().flatten().collect() }
    }
}
