//! A repeat on one screen: its dates, and a price and a quantity for each item.
//!
//! It is the planner's form with everything else in hidden fields, so both are checked and published alike.

use std::collections::{BTreeMap, BTreeSet};

use askama::Template;
use livedrop_proto::input::{parse_count, parse_timestamp};
use livedrop_proto::rest::Money;
use livedrop_proto::rest::operations as op;
use livedrop_translations::text;

use super::demand::DEMAND;
use super::field::Field;
use super::form::PlanForm;
use super::items::{COVER, Cell, TABLE};
use super::methods::MethodChoice;
use super::rerun::{Original, RerunNotice};
use super::rows::Rows;
use super::{descriptions, page, shelf};
use crate::render::format;
use crate::render::html::{self, HtmlText};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::added_units::{AddedUnits, MADE_MORE, MOVE_NOW, Supply};
use crate::studio::field_errors::FieldErrors;
use crate::studio::wording::item_details;

/// The field that tells this screen from the planner.
pub const SCREEN: &str = "repeat";

#[derive(Template)]
#[template(path = "studio/planner/repeat.html")]
struct RepeatPage<'a> {
    frame: Frame,
    form: &'a PlanForm,
    errors: &'a FieldErrors,
    rerun: RerunNotice,
    back_url: String,
    dates: Vec<HtmlText>,
    rows: Vec<RowView>,
    carried: Vec<(String, String)>,
    /// An access code cannot be read back, so it is typed again.
    asks_for_code: bool,
    added_units: AddedUnits,
    /// Whether the repeated drop has several items but no cart, as when items were added after its opening.
    offers_cart: bool,
    units: u64,
    /// How many followers hear of it.
    followers: u64,
    reach: Option<String>,
    /// Its ways to pay, if the repeated drop took only cards and this one takes more.
    new_methods: Option<String>,
}

struct RowView {
    product_id: String,
    name: String,
    image: String,
    inputs: Vec<InputView>,
    /// `6 from your shelf, 4 new`
    split: String,
    supply: Supply,
    /// Its units in the repeated drop, for when it is called fresh.
    batch: u64,
    /// The price in the repeated drop, if the product has another.
    former_price: Option<String>,
    error: String,
}

struct InputView {
    name: String,
    value: String,
    label: String,
    input_mode: &'static str,
    is_invalid: bool,
    is_unlimited: bool,
}

/// Shows the planner instead if the form needs more than this screen has.
pub async fn render(
    context: &RequestContext,
    original: &Original,
    form: &PlanForm,
    errors: &FieldErrors,
) -> Result<Page, PageError> {
    let shown = shelf::refreshed(context, form, shelf::Counts::default()).await?;
    let access = original.early.as_ref().unwrap_or(&original.drop).access.as_ref();
    let asks_for_code = access.is_some_and(|access| access.code);
    if !fits(&shown, errors, asks_for_code) {
        return page::render(context, None, form, errors, None).await;
    }

    let mut followers = 0;
    if context.sends_mail() && !form.is(Field::Access, "only") {
        let creator = context.api().get_optional(op::ReadCreatorWithLook::new(&original.drop.creator_id)).await?;
        followers = creator.map_or(0, |creator| creator.follower_count);
    }

    let details = item_details(&original.drop);
    let prices: BTreeMap<&str, &Money> = details.iter().map(|item| (item.sku.as_str(), &item.price)).collect();
    let mut rows = Vec::new();
    let mut units: u64 = 0;
    for (index, row) in shown.items.iter().enumerate() {
        rows.push(RowView::new(original, &shown, index, prices.get(row.sku.as_str()).copied(), errors));
        units = units.saturating_add(parse_count(row.get(Cell::Units)).unwrap_or_default());
    }

    let mut new_methods = None;
    if form.methods_despite_limit() == Some(true) {
        new_methods = MethodChoice::of_first_rerun(context, form, &original.drop).await.map(|choice| choice.names());
    }

    let reach = super::summary::reach(context, &shown).await;
    let page = RepeatPage {
        frame: context.frame().with_linked_styles().without_live_updates(),
        form: &shown,
        errors,
        rerun: RerunNotice::of(original, &shown),
        back_url: format!("/studio/drops/{}", original.drop.id),
        dates: dates(context, &shown),
        rows,
        carried: carried(&shown),
        asks_for_code,
        added_units: shown.shown_units(!shown.opens_now(), errors),
        offers_cart: original.drop.items.len() > 1 && !original.drop.has_cart(),
        units,
        followers,
        reach,
        new_methods,
    };
    Page::render_with_status(errors.status(), &page)
}

/// Whether the screen has every field that needs an answer.
fn fits(form: &PlanForm, errors: &FieldErrors, asks_for_code: bool) -> bool {
    if form.items.is_empty() {
        return false;
    }

    let mut shown = BTreeSet::from([MADE_MORE.to_owned(), MOVE_NOW.to_owned()]);
    for index in 0..form.items.len() {
        shown.extend([Cell::Price.field(index), Cell::Units.field(index)]);
    }
    if asks_for_code {
        shown.insert(Field::Code.name().to_owned());
    }
    errors.fields().all(|field| shown.contains(field))
}

impl RowView {
    fn new(
        original: &Original,
        form: &PlanForm,
        index: usize,
        former_price: Option<&Money>,
        errors: &FieldErrors,
    ) -> Self {
        let row = &form.items[index];
        let name = row.full_name();
        let input = |cell: Cell, label: &'static str, input_mode: &'static str| InputView {
            name: cell.field(index),
            value: row.get(cell).to_owned(),
            label: text(label).with("name", name.as_str()).to_string(),
            input_mode,
            is_invalid: errors.of(&cell.field(index)).is_some(),
            is_unlimited: cell == Cell::Units && row.is_unlimited(),
        };
        let mut inputs = vec![input(Cell::Price, "repeat-price-of", "decimal")];
        if !form.has(Field::Edition) {
            inputs.push(input(Cell::Units, "repeat-units-of", "numeric"));
        }

        let mut reasons: Vec<&str> = inputs.iter().filter_map(|input| errors.of(&input.name)).collect();
        reasons.extend(row.shelf.change.as_deref());
        let former_price = former_price.filter(|price| format::plain_amount(price) != row.get(Cell::Price));

        RowView {
            product_id: row.product.clone(),
            image: row.image_url(160),
            split: if form.is_fresh(row) { String::new() } else { row.split() },
            supply: row.shelf.shown(),
            batch: original.batch_of(&row.sku),
            former_price: former_price.map(format::money),
            error: reasons.join(" "),
            inputs,
            name,
        }
    }
}

/// The sentences that say when the run takes place.
fn dates(context: &RequestContext, form: &PlanForm) -> Vec<HtmlText> {
    let clock = context.clock();
    let zone = form.zone();
    let moment = |typed: &str| parse_timestamp(typed, Some(zone)).ok().map(livedrop_proto::rest::Time::from);
    let time = |field: Field| moment(form.get(field)).map(|at| clock.time_in(&at, zone));
    let day = |typed: &str| moment(&format!("{typed}T12:00")).map(|at| clock.date_in(&at, zone));

    let mut sentences = vec![match (time(Field::Starts), time(Field::Ends)) {
        (Some(opens), Some(closes)) => html::t("repeat-opens-closes").with("opens", opens).with("closes", closes),
        (Some(opens), None) => html::t("repeat-opens").with("opens", opens),
        (None, Some(closes)) => html::t("repeat-now-closes").with("closes", closes),
        (None, None) => html::t("repeat-now"),
    }];
    if form.is(Field::Access, "early") {
        sentences.push(match time(Field::EarlyStarts) {
            Some(opens) => html::t("repeat-early").with("opens", opens),
            None => html::t("repeat-early-now"),
        });
    }
    if let Some(closes) = time(Field::Draws) {
        sentences.push(html::t("repeat-draw").with("closes", closes));
    }

    let mut pickup_days: Vec<String> = form.slots.filled().filter_map(|(_, cells)| day(cells[0])).collect();
    pickup_days.dedup();
    if !pickup_days.is_empty() {
        sentences.push(html::t("repeat-pickup").with("days", pickup_days.join(", ")));
    }
    if form.has(Field::ShipsBy)
        && let Some(day) = day(form.get(Field::ShipsBy))
    {
        sentences.push(html::t("repeat-ships-by").with("day", day));
    }
    sentences
}

/// The fields of the planner that the screen does not show.
fn carried(form: &PlanForm) -> Vec<(String, String)> {
    let mut fields = vec![(SCREEN.to_owned(), "on".to_owned()), (TABLE.to_owned(), "on".to_owned())];
    for &field in Field::ALL {
        let is_elsewhere = matches!(
            field,
            Field::Intent
                | Field::Code
                | Field::MadeMore
                | Field::MoveNow
                | Field::Mode
                | Field::Protection
                | Field::Cover
        );
        if !is_elsewhere {
            fields.push((field.name().to_owned(), form.get(field).to_owned()));
        }
    }
    if let Some(answer) = form.answers(None).into_iter().find(|answer| answer.is_chosen) {
        fields.push((DEMAND.to_owned(), answer.value));
    }
    carry_rows(&mut fields, &form.rates);
    carry_rows(&mut fields, &form.slots);

    let mut needs_no_description = descriptions::left_out(&form.items);
    for (index, row) in form.items.iter().enumerate() {
        fields.push((format!("item{index}"), row.carried()));
        if row.is_cover || form.is(Field::Cover, &row.sku) {
            fields.push((COVER.to_owned(), index.to_string()));
        }
        for cell in Cell::ALL {
            let is_carried = match cell {
                Cell::Price | Cell::Units => false,
                Cell::Description => needs_no_description.insert(row.product.as_str()),
                _ => !row.get(cell).is_empty(),
            };
            if is_carried {
                fields.push((cell.field(index), row.get(cell).to_owned()));
            }
        }
    }
    fields
}

fn carry_rows<const N: usize>(fields: &mut Vec<(String, String)>, rows: &Rows<N>) {
    for (index, cells) in rows.filled() {
        for (column, cell) in cells.into_iter().enumerate() {
            fields.push((rows.field(index, column), cell.to_owned()));
        }
    }
}
