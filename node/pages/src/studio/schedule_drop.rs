//! Scheduling a drop in three steps: product, quantities, times. All input is carried along in the URL, so going back
//! loses nothing and the server stores no drafts.
//!
//! Input is never guessed: a value that is missing, in the past or invalid is requested again, with the reason.

pub mod planned;

use std::ops::RangeInclusive;

use askama::Template;
use axum::extract::{Path, Query};
use http::StatusCode;
use jiff::{SignedDuration, Timestamp};
use livedrop_proto::input::{self, moment_with_zone};
use livedrop_proto::rest::draws::{BeaconName, DrawStatus, DropDraw, DropMode};
use livedrop_proto::rest::drops::{DEFAULT_SKU, DropStatus, Item, NewItem};
use livedrop_proto::rest::models::{ChangeDrop, Drop, NewDrop, Product};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::products::ListProducts;
use livedrop_texts::{Text, t, text};
use serde::Deserialize;

use super::wording::{duration, local_time, refusal_of, translated, wrong_input};
use crate::drop_view::DropView;
use crate::error_page::PageError;
use crate::form::{Form, field_error_text};
use crate::layout::{Frame, Page};
use crate::product_image::ProductImage;
use crate::request_context::RequestContext;
use crate::{format, sale_terms};

/// The input of all three steps, as it was typed.
#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub struct ScheduleForm {
    step: String,
    product: String,
    stock: String,
    sizes: String,
    limit: String,
    hold: String,
    /// For how many hours an offer of the waiting list lasts.
    offer: String,
    /// `protected`, `open`, or `email` for a drop that only needs a confirmed email address. Empty in a shop without mail.
    protection: String,
    /// Countries with their postage; empty if no parcel is needed.
    ships_to: String,
    ships_by: String,
    /// In percent.
    tax: String,
    seller: String,
    /// How many are for early access: a part of `stock` or `sizes`, written in the same way.
    early: String,
    /// Who gets early access: people with a code, or who have followed the creator since a day.
    code: String,
    since: String,
    /// `now` or `later`
    start: String,
    starts: String,
    early_starts: String,
    /// `first`, or `draw` with the time when entries close.
    mode: String,
    draws: String,
    ends: String,
    /// The user's time zone, as an IANA name.
    zone: String,
    /// The ETag of the planned drop that is changed.
    version: String,
}

/// With the ids of their names.
const STEPS: [(u8, &str); 3] = [(1, "schedule-step-what"), (2, "schedule-step-how-many"), (3, "schedule-step-when")];

/// The inputs of the second and the third step. Each step carries along those of the others.
const QUANTITIES: [&str; 13] = [
    "stock",
    "sizes",
    "limit",
    "hold",
    "offer",
    "protection",
    "ships_to",
    "ships_by",
    "tax",
    "seller",
    "early",
    "code",
    "since",
];
const TIMES: [&str; 7] = ["start", "starts", "early_starts", "mode", "draws", "ends", "zone"];

/// What the form calls the API's fields.
const LABELS: [(&str, &str); 14] = [
    ("main_drop_id", "schedule-name-early"),
    ("starts_at", "schedule-the-opening"),
    ("draw_at", "schedule-the-closing"),
    ("access_code", "schedule-the-code"),
    ("followers_since", "schedule-the-followers-day"),
    ("ends_at", "schedule-the-end"),
    ("items", "schedule-a-size"),
    ("per_customer_limit", "schedule-the-limit"),
    ("hold_seconds", "schedule-the-hold"),
    ("offer_seconds", "schedule-the-offer"),
    ("ships_to", "schedule-the-postage"),
    ("ships_by", "schedule-the-day"),
    ("tax_percent", "schedule-the-tax"),
    ("seller", "schedule-the-seller"),
];

/// An input error: the step that it belongs to, and the reason.
type StepError = (&'static str, String);

#[derive(Template)]
#[template(path = "studio/schedule.html")]
struct SchedulePage {
    frame: Frame,
    step: u8,
    form: ScheduleForm,
    products: Vec<Product>,
    /// How long after the closing of its entries a draw takes place.
    draw_delay: String,
    preview: Option<Preview>,
    wrong: Option<String>,
}

/// A preview of the drop, as buyers will see it.
#[derive(Template)]
#[template(path = "studio/preview.html")]
struct Preview {
    name: String,
    picture: String,
    creator: String,
    drop: DropView,
    limit: u32,
    hold_minutes: u32,
    /// Postage, day of sending and tax in one line; empty without them.
    terms: String,
    /// When it opens and ends, in the creator's time zone.
    times: Vec<String>,
    /// The first input error so far.
    unclear: Option<String>,
}

/// The validated quantities.
struct Quantities {
    /// What all can buy.
    items: Vec<Item>,
    early: Option<EarlyAccess>,
    limit: u32,
    hold_minutes: u32,
}

/// What some can buy before, in a drop of its own.
struct EarlyAccess {
    items: Vec<Item>,
    code: Option<String>,
    since: Option<Timestamp>,
}

/// The validated times. What starts without a time starts at once.
#[derive(Default)]
struct Times {
    starts: Option<Timestamp>,
    early_starts: Option<Timestamp>,
    /// When entries close, if the units are drawn.
    draws: Option<Timestamp>,
    ends: Option<Timestamp>,
}

pub async fn show(context: RequestContext, Query(form): Query<ScheduleForm>) -> Result<Page, PageError> {
    render_page(&context, form, StatusCode::OK, None).await
}

async fn render_page(
    context: &RequestContext,
    form: ScheduleForm,
    status: StatusCode,
    wrong: Option<String>,
) -> Result<Page, PageError> {
    let account = context.require_creator()?;
    let query = ListProducts { creator_id: Some(account.id.clone()), limit: Some(100), ..ListProducts::default() };
    let mut products = context.api().get(op::ListProducts::new().with_query(query)).await?.items;
    // The studio links here for older ones, too.
    if !form.product.is_empty() && products.iter().all(|product| product.id != form.product) {
        let older = context.api().get_optional(op::ReadProduct::new(&form.product)).await?;
        products.extend(older.filter(|product| product.creator_id == account.id && !product.retired));
    }
    let chosen = products.iter().find(|product| product.id == form.product);
    let preview = chosen.map(|product| form.preview(product, &account.display_name, context.now()));
    if context.wants_fragment() {
        return match preview {
            Some(preview) => Page::render(&preview),
            None => Err(PageError::not_found()),
        };
    }
    let (step, wrong) = match (chosen, form.step.as_str()) {
        (None, _) | (_, "1") => (1, wrong),
        (Some(product), "3") => match form.promises(&product.price.currency, context.now()).and(form.quantities()) {
            Ok(_) => (3, wrong),
            Err((_, why)) => (2, wrong.or(Some(why))),
        },
        _ => (2, wrong),
    };
    let draw_delay = duration(context.draw_delay_s());
    let page = SchedulePage { frame: context.frame(), step, form, products, draw_delay, preview, wrong };
    Page::render_with_status(status, &page)
}

pub async fn create(context: RequestContext, Form(mut form): Form<ScheduleForm>) -> Result<Page, PageError> {
    context.require_creator()?;
    // The button that leads back sends what was typed, too.
    if form.step == "2" {
        // It is the default of the step that was left, and may not have been meant.
        if form.start == "now" {
            form.start.clear();
        }
        return Ok(Page::redirect(&format!("/studio/drops/new?{}", form.step_query("2"))));
    }
    // Postage is in the currency of the product.
    let currency = match form.ships_to.trim() {
        "" => String::new(),
        _ => context.api().get(op::ReadProduct::new(&form.product)).await?.price.currency,
    };
    let now = context.now();
    let valid = form.promises(&currency, now);
    let valid = valid.and_then(|promises| Ok((promises, form.quantities()?, form.times(now)?)));
    let (promises, quantities, times) = match valid {
        Ok(valid) => valid,
        Err((step, why)) => {
            form.step = step.to_owned();
            return render_page(&context, form, StatusCode::UNPROCESSABLE_ENTITY, Some(why)).await;
        }
    };
    let moment = |at: Option<Timestamp>| at.map(|at| moment_with_zone(at, &form.zone));
    let sell = |items: &[Item]| {
        let mut drop = promises.clone();
        drop.items = Some(new_items(items));
        drop.per_customer_limit = quantities.limit;
        drop.hold_seconds = Some(quantities.hold_minutes * 60);
        drop.low_stock_threshold = units(items) / 10;
        drop
    };
    let early = quantities.early.as_ref().map(|early| {
        let mut drop = sell(&early.items);
        drop.starts_at = moment(times.early_starts);
        drop.access_code = early.code.clone();
        // Today counts from its beginning: else everybody who follows now could buy.
        drop.followers_since = (early.since)
            .map(|at| if at > now { at - SignedDuration::from_secs(86_399) } else { at })
            .map(|at| at.to_string());
        drop
    });
    // A start in the past is one at once. Without it, no time would name the time zone, in which receipts are dated.
    let is_timeless = [times.starts, times.draws, times.ends].iter().all(Option::is_none);
    let names_zone = !matches!(form.zone.as_str(), "" | "UTC");
    let at_once = (is_timeless && names_zone).then_some(Timestamp::UNIX_EPOCH);
    let mut drop = sell(&quantities.items);
    drop.starts_at = moment(times.starts.or(at_once));
    drop.ends_at = moment(times.ends);
    drop.mode = times.draws.map(|_| DropMode::Draw);
    drop.draw_at = moment(times.draws);
    match schedule(&context, early, &drop).await {
        Ok(drop) => Ok(Page::redirect(&format!("/studio/drops/{}", drop.id))),
        Err(PageError::Refused(problem)) if problem.code == code::INVALID_REQUEST => {
            let wrong = field_error_text(&problem, &LABELS);
            form.step = "3".to_owned();
            render_page(&context, form, StatusCode::UNPROCESSABLE_ENTITY, Some(wrong)).await
        }
        Err(error) => Err(error),
    }
}

/// Creates the main drop, which is returned, and then its early access, if there is one.
async fn schedule(context: &RequestContext, early: Option<NewDrop>, drop: &NewDrop) -> Result<Drop, PageError> {
    let api = context.api();
    let main = api.request(op::CreateDrop::new(drop.clone())).idempotent().send().await?;
    let Some(mut early) = early else { return Ok(main) };
    // This form was sent before, and its early access was refused.
    if api.get(op::ReadDrop::new(&main.id)).await?.status == DropStatus::Cancelled {
        return Err(PageError::StaleForm);
    }
    early.main_drop_id = Some(main.id.clone());
    let created = api.request(op::CreateDrop::new(early)).idempotent_part("early").send().await;
    // The creator will try again, with another main drop.
    let is_refused = |error: &PageError| error.code() != Some(code::OUTCOME_UNKNOWN) && !error.is_busy();
    if created.as_ref().is_err_and(is_refused) {
        let cancelled = api.request(op::CancelDrop::new(&main.id)).execute().await;
        if let Err(error) = cancelled {
            tracing::warn!(drop = %main.id, %error, "a drop is missing its early access");
        }
    }
    created.map(|_| main)
}

/// Reschedules an upcoming drop. Without an end, the current one stays.
pub async fn change(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<ScheduleForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let unclear = |(_, why): StepError| PageError::InvalidForm(why.trim_end_matches('.').to_owned());
    let Times { starts, ends, .. } = form.times(context.now()).map_err(unclear)?;
    let edit = ChangeDrop::builder()
        .maybe_starts_at(starts.map(|at| moment_with_zone(at, &form.zone)))
        .maybe_ends_at(ends.map(|at| moment_with_zone(at, &form.zone)))
        .build();
    match context.api().request(op::EditDrop::new(&id, edit)).send().await {
        // It has opened in the meantime, and the page shows that.
        Err(error) if error.code() != Some(code::WRONG_STATUS) => Err(error),
        _ => Ok(Page::redirect(&format!("/studio/drops/{id}"))),
    }
}

impl ScheduleForm {
    /// One input by its name, so that a step can carry along those of the others.
    pub fn value(&self, name: &str) -> &str {
        match name {
            "product" => &self.product,
            "stock" => &self.stock,
            "sizes" => &self.sizes,
            "limit" => &self.limit,
            "hold" => &self.hold,
            "offer" => &self.offer,
            "protection" => &self.protection,
            "ships_to" => &self.ships_to,
            "ships_by" => &self.ships_by,
            "tax" => &self.tax,
            "seller" => &self.seller,
            "early" => &self.early,
            "code" => &self.code,
            "since" => &self.since,
            "start" => &self.start,
            "starts" => &self.starts,
            "early_starts" => &self.early_starts,
            "mode" => &self.mode,
            "draws" => &self.draws,
            "ends" => &self.ends,
            "zone" => &self.zone,
            "version" => &self.version,
            _ => "",
        }
    }

    /// The query string of another step, with all input.
    fn step_query(&self, step: &str) -> String {
        let names = ["product"].iter().chain(&QUANTITIES).chain(&TIMES);
        let given = names.filter(|name| !self.value(name).is_empty());
        given.fold(format!("step={step}"), |all, name| {
            format!("{all}&{name}={}", format::percent_encode(self.value(name)))
        })
    }

    /// Whether the choice to open later is made. Early access needs it, unless there is a draw.
    fn opens_later(&self) -> bool {
        self.start == "later" || self.start.is_empty() && !self.early.is_empty()
    }

    fn zone(&self) -> &str {
        if self.zone.is_empty() { "UTC" } else { &self.zone }
    }

    fn quantities(&self) -> Result<Quantities, StepError> {
        let all = || -> Result<_, String> {
            let mut items = self.items()?;
            Ok(Quantities {
                early: self.early_access(&mut items).map_err(|why| refusal_of("schedule-name-early", why))?,
                items,
                limit: self.parse_limit()?,
                hold_minutes: self.parse_hold()?,
            })
        };
        all().map_err(|why| ("2", why))
    }

    fn parse_limit(&self) -> Result<u32, String> {
        parse_number(&self.limit, 1, 0..=u64::from(u32::MAX), "schedule-limit")
    }

    /// In minutes.
    fn parse_hold(&self) -> Result<u32, String> {
        parse_number(&self.hold, 10, 1..=1_440, "schedule-hold")
    }

    /// `S 40, M 60` are two variants; without sizes there is a single one with the given stock.
    fn items(&self) -> Result<Vec<Item>, String> {
        let sizes = input::parse_sizes(&self.sizes).map_err(wrong_input("schedule-name-sizes"))?;
        let all = match self.stock.trim() {
            "" => None,
            typed => Some(input::parse_count(typed).map_err(wrong_input("schedule-name-stock"))?),
        };
        let in_sizes = sizes.iter().map(|size| size.stock).fold(0, u64::saturating_add);
        match all {
            None | Some(0) if sizes.is_empty() => Err(t("schedule-no-stock").to_owned()),
            Some(all) if !sizes.is_empty() && all != in_sizes => {
                let differs = text("schedule-stock-differs").with("stock", all.to_string());
                Err(differs.with("sizes", in_sizes.to_string()).to_string())
            }
            Some(all) if sizes.is_empty() => Ok(vec![item(DEFAULT_SKU.to_owned(), all)]),
            _ => Ok(sizes.into_iter().map(|size| item(size.name, size.stock)).collect()),
        }
    }

    /// Takes the part for early access out of `items`.
    fn early_access(&self, items: &mut Vec<Item>) -> Result<Option<EarlyAccess>, Text> {
        let [early, code, since] = [&self.early, &self.code, &self.since].map(|typed| typed.trim());
        match (early, code, since) {
            ("", "", "") => return Ok(None),
            ("", ..) => return Err(t("schedule-early-no-units").into()),
            (_, "", "") => return Err(t("schedule-early-for-whom").into()),
            _ => {}
        }
        if !code.is_empty() && !(6..=64).contains(&code.chars().count()) {
            return Err(t("schedule-early-code-length").into());
        }
        let wanted = match &items[..] {
            [only] if only.sku == DEFAULT_SKU => {
                let stock = input::parse_count(early).map_err(translated)?;
                vec![item(DEFAULT_SKU.to_owned(), stock)]
            }
            _ => {
                let sizes = input::parse_sizes(early).map_err(translated)?;
                sizes.into_iter().map(|size| item(size.name, size.stock)).collect()
            }
        };
        for part in &wanted {
            let whole = items.iter_mut().find(|item| item.sku == part.sku);
            let whole = whole.ok_or_else(|| text("schedule-early-no-size").with("size", &part.sku))?;
            let left = whole.stock.checked_sub(part.stock).ok_or_else(|| {
                let too_many = text("schedule-early-too-many").with("wanted", part.stock.to_string());
                too_many.with("stock", whole.stock.to_string())
            })?;
            *whole = item(part.sku.clone(), left);
        }
        items.retain(|item| item.stock > 0);
        if units(&wanted) == 0 || items.is_empty() {
            return Err(t("schedule-early-not-a-part").into());
        }
        // Who followed on that day counts.
        let end_of = |day| input::parse_timestamp(&format!("{}T23:59:59", input::format_day(day)), Some(self.zone()));
        let since = Some(since).filter(|since| !since.is_empty());
        let since = since.map(|typed| input::parse_day(typed).and_then(end_of)).transpose();
        let code = Some(code.to_owned()).filter(|code| !code.is_empty());
        Ok(Some(EarlyAccess { items: wanted, code, since: since.map_err(translated)? }))
    }

    /// A drop with what buyers are promised besides the units, and nothing else yet.
    fn promises(&self, currency: &str, now: Timestamp) -> Result<NewDrop, StepError> {
        let given = |typed: &str| Some(typed.trim().replace("\r\n", "\n")).filter(|text| !text.is_empty());
        let all = || -> Result<_, String> {
            let ships_to =
                input::parse_ships_to(&self.ships_to, currency).map_err(wrong_input("schedule-name-postage"))?;
            let day = given(&self.ships_by).map(|typed| input::parse_day(&typed)).transpose();
            let day = day.map_err(wrong_input("schedule-ships-by"))?;
            // Somewhere the day of yesterday in UTC is not over.
            if let Some(past) = day.filter(|day| i64::from(*day) + 1 < now.as_second() / 86_400) {
                return Err(refusal_of("schedule-ships-by", is_past(input::format_day(past))));
            }
            let rate = given(&self.tax).map(|typed| input::parse_percent(&typed)).transpose();
            Ok(NewDrop::builder()
                .product_id(&self.product)
                .maybe_ships_to(Some(ships_to).filter(|places| !places.is_empty()))
                .maybe_ships_by(day.map(input::format_day))
                .maybe_tax_percent(rate.map_err(wrong_input("schedule-name-tax"))?.map(input::format_percent))
                .maybe_seller(given(&self.seller))
                .maybe_offer_seconds(given(&self.offer).map(|typed| parse_offer_hours(&typed)).transpose()?)
                .maybe_verified_email((self.protection == "email").then_some(true))
                .maybe_protected((self.protection == "protected" && self.parse_limit()? > 0).then_some(true))
                .build())
        };
        all().map_err(|why| ("2", why))
    }

    fn times(&self, now: Timestamp) -> Result<Times, StepError> {
        let [starts, early_starts, draws, ends] =
            [&self.starts, &self.early_starts, &self.draws, &self.ends].map(|typed| typed.trim());
        let moment = |typed: &str, label, after: Timestamp| -> Result<Timestamp, String> {
            let at = input::parse_timestamp(typed, Some(&self.zone)).map_err(wrong_input(label))?;
            match at > after {
                true => Ok(at),
                false if at > now => Err(refusal_of(label, t("schedule-before-opening"))),
                false => Err(refusal_of(label, is_past(local_time(at, &self.zone)))),
            }
        };
        let all = || -> Result<_, String> {
            let starts = match (self.start.as_str(), starts) {
                ("later", "") => return Err(t("schedule-no-time").to_owned()),
                ("later", typed) => Some(moment(typed, "schedule-opens", now)?),
                ("now", "") => None,
                ("now", _) => return Err(t("schedule-now-and-time").to_owned()),
                _ => return Err(t("schedule-no-start").to_owned()),
            };
            let draws = match (self.mode.as_str(), draws) {
                ("draw", "") => return Err(t("schedule-no-draw-time").to_owned()),
                ("draw", typed) => Some(moment(typed, "schedule-entries-close", starts.unwrap_or(now))?),
                (_, "") => None,
                _ => return Err(t("schedule-time-without-draw").to_owned()),
            };
            let ends = Some(ends).filter(|ends| !ends.is_empty());
            let ends = ends.map(|typed| moment(typed, "schedule-ends", starts.unwrap_or(now))).transpose()?;
            if draws.zip(ends).is_some_and(|(draws, ends)| ends <= draws) {
                return Err(refusal_of("schedule-ends", t("schedule-before-draw")));
            }
            let early_starts = match (self.early.trim(), early_starts) {
                ("", _) | (_, "") => None,
                (_, typed) => Some(moment(typed, "schedule-name-early", now)?),
            };
            if !self.early.trim().is_empty() {
                let others = draws.or(starts).ok_or_else(|| t("schedule-early-needs-later"))?;
                if early_starts.is_some_and(|early| early >= others) {
                    return Err(refusal_of("schedule-name-early", t("schedule-not-before-others")));
                }
            }
            Ok(Times { starts, early_starts, draws, ends })
        };
        all().map_err(|why| ("3", why))
    }

    /// A preview of the input so far. Missing input of later steps is not an error.
    fn preview(&self, product: &Product, creator: &str, now: Timestamp) -> Preview {
        let times = match self.start.is_empty() {
            true => ScheduleForm { start: "now".to_owned(), early: String::new(), ..self.clone() }.times(now),
            false => self.times(now),
        };
        let numbers = self.quantities();
        let promises = self.promises(&product.price.currency, now);
        let any_number = !(self.stock.is_empty() && self.sizes.is_empty());
        let unclear = numbers.as_ref().err().filter(|_| any_number);
        let unclear = unclear.or(promises.as_ref().err()).or(times.as_ref().err()).map(|(_, why)| why.clone());
        let numbers = numbers.unwrap_or(Quantities { items: Vec::new(), early: None, limit: 1, hold_minutes: 10 });
        let times = times.unwrap_or_default();
        let early = numbers.early.as_ref().map(|early| units(&early.items));
        let early = early.map(|units| text("schedule-preview-early").with("count", units).to_string());
        let at = [
            ("studio-opens-at", times.starts),
            ("studio-entries-close-at", times.draws),
            ("studio-ends-at", times.ends),
        ];
        let at =
            at.into_iter().filter_map(|(id, at)| Some(text(id).with("time", local_time(at?, &self.zone)).to_string()));
        let (limit, hold_minutes, in_words) =
            (numbers.limit, numbers.hold_minutes, early.into_iter().chain(at).collect());
        let drop = preview_drop(product, numbers, &times, promises.unwrap_or_default(), now);
        Preview {
            name: product.name.clone(),
            picture: ProductImage::of(product).url(960),
            creator: creator.to_owned(),
            limit,
            hold_minutes,
            times: in_words,
            unclear,
            terms: sale_terms::summary(&drop, now),
            drop: DropView::new(&drop, now),
        }
    }
}

/// A variant that is not sold yet.
fn item(sku: String, stock: u64) -> Item {
    Item { sku, stock, available: stock, held: 0, sold: 0 }
}

fn units(items: &[Item]) -> u64 {
    items.iter().map(|item| item.stock).sum()
}

fn new_items(items: &[Item]) -> Vec<NewItem> {
    items.iter().map(|item| NewItem { sku: item.sku.clone(), stock: item.stock }).collect()
}

/// A whole number in a field that may be empty. `label` is the id of its name.
fn parse_number(typed: &str, unless_typed: u64, good: RangeInclusive<u64>, label: &'static str) -> Result<u32, String> {
    let number = if typed.trim().is_empty() { Ok(unless_typed) } else { input::parse_count(typed) };
    match number {
        Ok(number) if good.contains(&number) => Ok(number as u32),
        Ok(number) => Err(refusal_of(label, not_between(number, good))),
        Err(why) => Err(wrong_input(label)(why)),
    }
}

/// For how long an offer of the waiting list lasts, in seconds: the API allows up to a week.
pub fn parse_offer_hours(typed: &str) -> Result<u32, String> {
    match input::parse_count(typed) {
        Ok(hours @ 1..=168) => Ok(hours as u32 * 3_600),
        Ok(hours) => Err(refusal_of("schedule-name-offer", not_between(hours, 1..=168))),
        Err(why) => Err(wrong_input("schedule-name-offer")(why)),
    }
}

fn not_between(number: u64, good: RangeInclusive<u64>) -> Text {
    let range = text("schedule-not-between").with("least", good.start().to_string());
    range.with("most", good.end().to_string()).with("number", number.to_string())
}

fn is_past(time: String) -> Text {
    text("schedule-is-past").with("time", time)
}

fn preview_drop(product: &Product, numbers: Quantities, times: &Times, promises: NewDrop, now: Timestamp) -> Drop {
    let draw = |closes: Timestamp| DropDraw {
        status: DrawStatus::Open,
        draw_at: closes.to_string(),
        round: 0,
        round_at: closes.to_string(),
        beacon: BeaconName::Quicknet,
        entrants: 0,
        left_out: 0,
        verified: 0,
        returning: 0,
        root: None,
        failed_because: None,
    };
    Drop::builder()
        .id("preview")
        .product(livedrop_proto::rest::drops::DropProduct {
            id: product.id.clone(),
            name: product.name.clone(),
            image_url: product.image_url.clone(),
            price: product.price.clone(),
            pictures: product.pictures.clone(),
        })
        .creator_id(product.creator_id.clone())
        .status(if times.starts.is_some() { DropStatus::Upcoming } else { DropStatus::Live })
        .starts_at(times.starts.unwrap_or(now).to_string())
        .maybe_ends_at(times.ends.map(|at| at.to_string()))
        .items(numbers.items)
        .per_customer_limit(numbers.limit)
        .hold_seconds(numbers.hold_minutes * 60)
        .low_stock_threshold(0)
        .created_at(now.to_string())
        .ships_to(promises.ships_to.unwrap_or_default())
        .maybe_ships_by(promises.ships_by)
        .maybe_tax_percent(promises.tax_percent)
        .maybe_seller(promises.seller)
        .maybe_offer_seconds(promises.offer_seconds)
        .maybe_verified_email(promises.verified_email)
        .maybe_draw(times.draws.map(draw))
        .server_time(now.to_string())
        .build()
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: &str = "2026-11-23T13:18:00Z";

    #[test]
    fn stock_is_a_total_or_the_sum_of_its_sizes() {
        let items = |stock: &str, sizes: &str| {
            let form = ScheduleForm { stock: stock.into(), sizes: sizes.into(), ..ScheduleForm::default() };
            Ok::<_, String>(form.items()?.into_iter().map(|item| (item.sku, item.stock)).collect::<Vec<_>>())
        };
        assert_eq!(items("100", ""), Ok(vec![("default".to_owned(), 100)]));
        assert_eq!(items("", "S 40, M 60"), Ok(vec![("S".to_owned(), 40), ("M".to_owned(), 60)]));
        assert_eq!(items("100", "S 40, M 60"), items("", "S 40, M 60"));
        for (stock, sizes, why) in [
            ("", "", "Say how many"),
            ("0", "", "Say how many"),
            ("-4", "", "`-4` is not a whole number"),
            ("50", "S 40, M 60", "There are 50, and 100 in sizes"),
            ("", "S 40, M", "`M` does not say"),
        ] {
            let result = items(stock, sizes).expect_err("the input is invalid");
            assert!(result.contains(why), "{result}");
        }
    }

    #[test]
    fn promises_are_optional_and_never_guessed() {
        let now = NOW.parse().expect("a valid timestamp");
        let promises = |ships_to: &str, ships_by: &str, tax: &str| {
            let [ships_to, ships_by, tax] = [ships_to, ships_by, tax].map(str::to_owned);
            ScheduleForm { ships_to, ships_by, tax, ..ScheduleForm::default() }.promises("EUR", now)
        };
        assert_eq!(promises("", "", ""), Ok(NewDrop::default()));
        let all = promises("DE 4.90, other 9", "14.3.2027", "7,5 %").expect("all are valid");
        assert_eq!((all.ships_by.as_deref(), all.tax_percent.as_deref()), (Some("2027-03-14"), Some("7.5")));
        assert_eq!(all.ships_to.map_or(0, |places| places.len()), 2);
        let offer =
            |typed: &str| ScheduleForm { offer: typed.to_owned(), ..ScheduleForm::default() }.promises("EUR", now);
        assert_eq!(offer("24").map(|drop| drop.offer_seconds), Ok(Some(86_400)));
        assert!(offer("200").is_err_and(|(step, why)| step == "2" && why.contains("200 is not between 1 and 168")));
        for (ships_to, ships_by, tax, why) in [
            ("Germany 5", "", "", "`Germany` is not the code of a country"),
            ("", "2026-11-20", "", "2026-11-20 is past"),
            ("", "", "much", "Tax: `much` is not a percentage"),
        ] {
            let (step, result) = promises(ships_to, ships_by, tax).expect_err("the input is invalid");
            assert!(step == "2" && result.contains(why), "{result}");
        }
    }

    #[test]
    fn an_unclear_opening_or_end_is_refused_with_its_reason() {
        let now = NOW.parse().expect("a valid timestamp");
        let times = |start: &str, starts: &str, ends: &str| {
            let [start, starts, ends] = [start, starts, ends].map(str::to_owned);
            let form = ScheduleForm { start, starts, ends, zone: "Europe/Berlin".into(), ..ScheduleForm::default() };
            form.times(now)
                .map(|times| [times.starts, times.ends].map(|at| at.map(|at| at.to_string()).unwrap_or_default()))
        };
        let result = |starts: &str, ends: &str| Ok([starts.to_owned(), ends.to_owned()]);
        assert_eq!(times("now", "", ""), result("", ""));
        assert_eq!(times("later", "2027-06-15T18:00", ""), result("2027-06-15T16:00:00Z", ""));
        assert_eq!(times("now", "", "2026-11-24T13:18"), result("", "2026-11-24T12:18:00Z"));
        for (start, starts, ends, why) in [
            ("later", "", "", "Say on which day"),
            ("later", "2026-01-10T18:00", "", "Sat 10 Jan 2026, 18:00 in Europe/Berlin (UTC+01:00) is past"),
            ("later", "soon", "", "`soon` is not a day and a time"),
            ("now", "2027-06-15T18:00", "", "Choose “Later”"),
            ("", "", "", "at once or later"),
            ("later", "2027-06-15T18:00", "2027-06-14T18:00", "that is before it opens"),
            ("now", "", "midnight", "`midnight` is not a day and a time"),
        ] {
            let (step, result) = times(start, starts, ends).expect_err("the input is invalid");
            assert!(step == "3" && result.contains(why), "{result}");
        }
    }

    #[test]
    fn a_part_of_the_stock_is_for_early_access() {
        let split = |stock: &str, sizes: &str, early: &str, code: &str| {
            let [stock, sizes, early, code] = [stock, sizes, early, code].map(str::to_owned);
            let numbers = ScheduleForm { stock, sizes, early, code, ..ScheduleForm::default() }.quantities();
            let in_words = |items: Vec<Item>| {
                items.iter().map(|item| format!("{} {}", item.sku, item.stock)).collect::<Vec<_>>().join(", ")
            };
            numbers.map(|numbers| {
                [numbers.early.map(|early| early.items).unwrap_or_default(), numbers.items].map(in_words)
            })
        };
        let parts = |early: &str, all: &str| Ok([early.to_owned(), all.to_owned()]);
        assert_eq!(split("40", "", "", ""), parts("", "default 40"));
        assert_eq!(split("40", "", "10", "LANTERN"), parts("default 10", "default 30"));
        assert_eq!(split("", "S 5, M 5", "S 5, M 2", "LANTERN"), parts("S 5, M 2", "M 3"));
        for (stock, sizes, early, code, why) in [
            ("40", "", "", "LANTERN", "Early access: say how many"),
            ("40", "", "10", "", "Early access: give a code"),
            ("40", "", "10", "abc", "the code needs 6 to 64 characters"),
            ("40", "", "41", "LANTERN", "41 are more than the 40"),
            ("40", "", "40", "LANTERN", "all others need the rest"),
            ("40", "", "0", "LANTERN", "it needs a part of them"),
            ("", "S 5, M 5", "10", "LANTERN", "`10` does not say a size"),
            ("", "S 5, M 5", "L 1", "LANTERN", "there is no size `L`"),
        ] {
            let (step, result) = split(stock, sizes, early, code).expect_err("the input is invalid");
            assert!(step == "2" && result.contains(why), "{result}");
        }
    }

    #[test]
    fn early_access_ends_and_a_draw_begins_before_the_end() {
        let now = NOW.parse().expect("a valid timestamp");
        let form = |start: &str, starts: &str, draws: &str, ends: &str, early_starts: &str| {
            let mode = if draws.is_empty() { "first" } else { "draw" }.to_owned();
            let early = if early_starts.is_empty() { "" } else { "10" }.to_owned();
            let [start, starts, draws, ends] = [start, starts, draws, ends].map(str::to_owned);
            let (early_starts, zone) = (early_starts.to_owned(), "UTC".to_owned());
            ScheduleForm { start, starts, mode, draws, ends, early, early_starts, zone, ..ScheduleForm::default() }
        };
        let [monday, tuesday, friday] = ["2026-11-30T18:00", "2026-12-01T18:00", "2026-12-04T18:00"];
        let times = form("later", tuesday, friday, "", monday).times(now).expect("all are valid");
        let all =
            [times.early_starts, times.starts, times.draws].map(|at| at.map(|at| at.to_string()).unwrap_or_default());
        assert_eq!(all, ["2026-11-30T18:00:00Z", "2026-12-01T18:00:00Z", "2026-12-04T18:00:00Z"]);
        for (form, why) in [
            (form("later", tuesday, monday, "", ""), "Entries close: that is before it opens"),
            (form("now", "", friday, tuesday, ""), "Ends: that is before the draw"),
            (form("later", monday, "", "", tuesday), "Early access: that is not before the others"),
            (form("now", "", "", "", monday), "Choose “Later” for that"),
            (ScheduleForm { draws: String::new(), ..form("now", "", friday, "", "") }, "Say until when"),
            (ScheduleForm { mode: "first".into(), ..form("now", "", friday, "", "") }, "Choose “A draw”"),
        ] {
            let (step, result) = form.times(now).err().expect("the input is invalid");
            assert!(step == "3" && result.contains(why), "{result}");
        }
    }
}
