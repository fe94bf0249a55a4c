//! What a planned drop will be, in a few lines. `planner.js` reloads them while the creator types.

use askama::Template;
use askama::filters::HtmlSafe;
use jiff::Timestamp;
use livedrop_proto::rest::models::DropOptions;
use livedrop_proto::rest::reach::ReachQuery;
use livedrop_translations::{t, text};

use super::check::Checker;
use super::field::Field;
use super::form::PlanForm;
use super::stock::units;
use crate::render::clock::Clock;
use crate::serving::request_context::RequestContext;
use crate::studio::wording::{duration, price_range};

#[derive(Template)]
#[template(path = "studio/planner/summary.html")]
pub struct Summary {
    lines: Vec<String>,
    /// For the field of the limit, which the script keeps up to date.
    automatic_limit: u32,
    has_own_limit: bool,
}

impl HtmlSafe for Summary {}

/// The warning for a drop whose emails would not reach all followers in time.
pub async fn reach(context: &RequestContext, form: &PlanForm) -> Option<String> {
    let starts_at = Checker::new(form, form.get(Field::Currency), context.now()).start().map(|at| at.to_string());
    let query = ReachQuery::builder().maybe_starts_at(starts_at).waiting_room(form.has_room()).build();
    crate::studio::reach::notice(context, query).await
}

impl Summary {
    pub async fn load(context: &RequestContext, form: &PlanForm, currency: &str) -> Self {
        let mut summary = Summary::of(form, currency, context.now());
        summary.lines.extend(reach(context, form).await);
        summary
    }

    /// Leaves out what is missing or invalid so far.
    fn of(form: &PlanForm, currency: &str, now: Timestamp) -> Self {
        let mut checker = Checker::new(form, currency, now);
        let is_edition = form.has(Field::Edition);
        let stock = checker.listing_with_limits();
        let rates = checker.shipping();
        let times = checker.times();
        let limit = checker.limit();
        let hold = checker.hold_seconds().filter(|seconds| *seconds != DropOptions::DEFAULT_HOLD_SECONDS);
        let since = checker.given(Field::Since).filter(|_| !form.is(Field::Access, "all"));
        let items = stock.rows.len();
        let slots = checker.pickup().map_or(0, |pickup| pickup.slots.len());
        let counted = |id, count: u64| (count > 0).then(|| text(id).with("count", count).to_string());
        let when = |is_so: bool, id| is_so.then(|| t(id).to_owned());
        // These dates are being confirmed. The time zone is named beside their fields.
        let clock = Clock::new(now, None).with_dates();
        let at = |id, at: Option<Timestamp>| {
            Some(text(id).with("time", clock.time_in(&at?.into(), form.zone())).to_string())
        };
        let served = rates.ships_to.iter().filter(|to| !to.not_shipped);
        let countries: std::collections::BTreeSet<&str> = served.map(|to| to.country.as_str()).collect();
        let is_worldwide = countries.contains(livedrop_proto::input::country::OTHER);
        let prices: Vec<_> = stock.main.iter().filter_map(|item| item.price.clone()).collect();
        let is_one_of_each = stock.main.iter().any(|item| item.product_limit == Some(1))
            && stock.main.iter().all(|item| item.product_limit == Some(1) || matches!(item.stock, Some(0 | 1)));
        let lines = [
            counted("items-count", items as u64).filter(|_| items > 1),
            price_range(&prices),
            when(items > 1 && form.chosen_cart() == Some(false), "items-summary-no-cart"),
            when(is_edition, "edition-name"),
            counted("planner-summary-units", units(&stock.main)),
            when(form.is(Field::Access, "early"), "planner-access-early"),
            counted("planner-summary-limit", limit.into())
                .filter(|_| items > 0 && checker.errors.of(Field::Limit.name()).is_none()),
            when(is_one_of_each, "planner-summary-one-each"),
            when(form.wants_protection() && limit > 0, "planner-summary-protected"),
            when(form.is(Field::Access, "only"), "planner-access-only"),
            since.map(|day| text("planner-summary-since").with("day", day).to_string()),
            hold.map(|seconds| text("planner-summary-hold").with("time", duration(seconds.into())).to_string()),
            when(form.is(Field::Ships, "no"), "planner-summary-no-shipping"),
            when(is_worldwide, "planner-summary-worldwide")
                .or_else(|| counted("planner-summary-countries", countries.len() as u64)),
            super::rates::excluded_places(&rates.ships_to),
            when(form.has(Field::TaxAdded) && form.has_tax(&rates.ships_to), "planner-summary-tax-added"),
            counted("planner-summary-slots", slots as u64),
            when(form.opens_now(), "planner-summary-now"),
            at("planner-summary-opens", times.starts),
            when(form.has_room(), "planner-summary-room"),
            when(!form.has_room() && !form.is(Field::Mode, "draw") && !is_edition, "planner-first"),
            at("planner-summary-draw", times.draws),
            at("planner-summary-ends", times.ends),
            when(!form.has(Field::Ends) && !is_edition && slots == 0, "planner-summary-no-end"),
        ];
        Summary {
            lines: lines.into_iter().flatten().collect(),
            automatic_limit: form.automatic_limit(),
            has_own_limit: form.has_own_limit(),
        }
    }
}
