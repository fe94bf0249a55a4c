//! Shipping rates: a row for a state, for a country, for the European Union, or for the rest of the world.

use std::collections::BTreeMap;

use livedrop_proto::input::country::{EU, OTHER};
use livedrop_proto::input::parse_amount;
use livedrop_proto::input::place::{Place, folded};
use livedrop_proto::rest::Money;
use livedrop_proto::rest::destinations::DESTINATIONS_MAX;
use livedrop_proto::rest::drop_defaults::needs_tax_of_each;
use livedrop_proto::rest::items::ShippingRate;
use livedrop_proto::rest::planning::DropDefaults;
use livedrop_translations::{Language, t, text};

use super::check::Checker;
use super::field::Field;
use super::form::PlanForm;
use super::places::{self, PlaceFinder, UNION};
use super::rows::{Column, Layout, Row, RowsView};
use crate::render::format::plain_amount;
use crate::studio::field_errors::FieldErrors;
use crate::studio::home_country;

pub static RATES: Layout<7> = Layout {
    id: "rates",
    columns: [
        Column { name: "country", label: "planner-destination", attribute: ("list", "countries") },
        Column { name: "postage", label: "planner-rate", attribute: ("list", "not-shipped") },
        Column { name: "tax", label: "planner-rate-tax", attribute: ("inputmode", "decimal") },
        Column { name: "further", label: "planner-rate-further", attribute: ("inputmode", "decimal") },
        Column { name: "free", label: "planner-rate-free", attribute: ("inputmode", "decimal") },
        Column { name: "reduced", label: "planner-rate-reduced", attribute: ("inputmode", "decimal") },
        Column { name: "untaxed", label: "planner-rate-untaxed", attribute: ("type", "checkbox") },
    ],
    order: [0, 1, 3, FREE_COLUMN, TAX_COLUMN, REDUCED_COLUMN, UNTAXED_COLUMN],
    add_label: "planner-add-rate",
    rows_max: DESTINATIONS_MAX,
};

pub const TAX_COLUMN: usize = 2;
pub const FREE_COLUMN: usize = 4;
pub const REDUCED_COLUMN: usize = 5;
const UNTAXED_COLUMN: usize = 6;

impl PlanForm {
    pub fn shows_free_shipping(&self) -> bool {
        self.has(Field::FreeShipping) || self.rates.uses(FREE_COLUMN)
    }

    /// The rows, without the columns that the seller neither uses nor has asked for.
    pub fn rates_view(&self, errors: &FieldErrors) -> RowsView {
        self.rates.view_of_columns(errors, |column| match column {
            FREE_COLUMN => self.shows_free_shipping(),
            REDUCED_COLUMN => self.shows_tax_classes(),
            UNTAXED_COLUMN => self.shows_tax_classes() || self.rates.uses(UNTAXED_COLUMN),
            _ => true,
        })
    }

    /// Fills in the rows, after the general tax rates. Where a row must state its tax, it shows the one that it has.
    pub fn set_rates(&mut self, mut ships_to: Vec<ShippingRate>, currency: &str) {
        if needs_tax_of_each(&ships_to) {
            ships_to = ships_to.into_iter().map(|rate| self.with_general_tax(rate)).collect();
        }
        self.rates.rows = rows_of(&ships_to, currency);
    }
}

/// A row whose other cells are empty.
fn row_with(cells: &[&str]) -> Row<7> {
    std::array::from_fn(|column| cells.get(column).copied().unwrap_or_default().to_owned())
}

/// Whether a rate says that nothing is shipped, in any language.
fn means_not_shipped(typed: &str) -> bool {
    let wanted = folded(typed);
    let is_label = |language: Language| folded(language.within(|| t("planner-not-shipped"))) == wanted;
    Language::ALL.into_iter().any(is_label)
}

/// The rows for these destinations. If they include the whole EU, one row stands for the members with the most frequent
/// terms. Prices in another currency than `currency` are left blank.
fn rows_of(ships_to: &[ShippingRate], currency: &str) -> Vec<Row<7>> {
    let is_member = |to: &ShippingRate| to.region.is_none() && EU.contains(&to.country.as_str());
    let is_alike = |one: &ShippingRate, other: &ShippingRate| {
        let mut moved = one.clone();
        moved.country.clone_from(&other.country);
        moved == *other
    };
    let members: Vec<&ShippingRate> = ships_to.iter().filter(|to| is_member(to)).collect();
    let frequency = |to: &ShippingRate| members.iter().filter(|other| is_alike(to, other)).count();
    let union = members.iter().copied().max_by_key(|to| frequency(to));
    let union = union.filter(|to| members.len() == EU.len() && frequency(to) > 1);
    let has_row = |to: &&ShippingRate| !(is_member(to) && union.is_some_and(|union| is_alike(union, to)));
    let mut rows: Vec<_> = ships_to.iter().filter(has_row).map(|to| (to.country.as_str(), to)).collect();
    rows.extend(union.map(|to| (UNION, to)));
    rows.sort_by_key(|(code, _)| (*code == OTHER, *code == UNION));
    let row = |(code, to): (&str, &ShippingRate)| {
        let typed = |price: &Money| if price.currency == currency { plain_amount(price) } else { String::new() };
        let further = to.additional_postage.as_ref().map(typed).unwrap_or_default();
        let rate = if to.not_shipped { t("planner-not-shipped").to_owned() } else { typed(&to.postage) };
        [
            places::name(code, to.region.as_deref()),
            rate,
            to.tax_percent.clone().unwrap_or_default(),
            further,
            to.free_from.as_ref().map(typed).unwrap_or_default(),
            to.reduced_tax_percent.clone().unwrap_or_default(),
            if to.shipping_untaxed { "on".to_owned() } else { String::new() },
        ]
    };
    rows.into_iter().map(row).collect()
}

/// Lets the form of a seller without default rates begin with their country, and with tax as shops there state it.
pub fn start_from_home(form: &mut PlanForm, country: &str, defaults: &DropDefaults) {
    form.rates.rows = vec![row_with(&[places::name(country, None).as_str()])];
    if defaults.tax_percent.is_none() && home_country::adds_tax(country) {
        form.set(Field::TaxAdded, "on");
    }
}

/// Validated rates.
#[derive(Default)]
pub struct Rates {
    /// Ordered by country and region.
    pub ships_to: Vec<ShippingRate>,
    /// The row of each destination.
    pub rows: Vec<usize>,
}

impl Checker<'_> {
    /// The rates of a drop, which must say whether it is shipped.
    pub fn shipping(&mut self) -> Rates {
        let mut rates = Rates::default();
        match self.form.get(Field::Ships) {
            "yes" if self.form.rates.filled().next().is_some() => rates = self.rates(),
            "yes" => self.errors.add(&self.form.rates.field(0, 0), t("planner-error-no-rates")),
            "no" => {}
            _ => self.errors.add(Field::Ships.name(), t("planner-error-ships")),
        }
        rates
    }

    pub fn rates(&mut self) -> Rates {
        let rates = self.read_rows();
        if !rates.ships_to.is_empty() && rates.ships_to.iter().all(|rate| rate.not_shipped) && self.errors.is_empty() {
            self.errors.add(RATES.id, t("planner-error-all-excluded"));
        }
        rates
    }

    fn read_rows(&mut self) -> Rates {
        let form = self.form;
        let rows: Vec<(usize, [&str; 7])> = form.rates.filled().take(DESTINATIONS_MAX + 1).collect();
        let typed_places = rows.iter().map(|(_, [place, ..])| *place);
        let named = typed_places.chain(home_country::of_currency(self.currency));
        let finder = PlaceFinder::new(named, form.has(Field::TaxAdded));
        let mut by_place: BTreeMap<String, PlacedRate> = BTreeMap::new();
        let mut seen: BTreeMap<Place, usize> = BTreeMap::new();
        for &(row, cells) in &rows {
            let place = self.place_of_row(&finder, row, &mut seen);
            let Some(rate) = self.rate_of_row(row, cells, place) else { continue };
            by_place.insert(rate.code(), PlacedRate { row, rate });
        }
        if let Some(union) = by_place.remove(UNION) {
            for member in EU {
                let mut rate = union.rate.clone();
                member.clone_into(&mut rate.country);
                by_place.entry(member.to_owned()).or_insert(PlacedRate { row: union.row, rate });
            }
        }
        if by_place.len().max(rows.len()) > DESTINATIONS_MAX {
            self.errors.add(RATES.id, text("planner-error-many-rates").with("most", DESTINATIONS_MAX));
        }
        let mut rates = Rates::default();
        for PlacedRate { row, rate } in by_place.into_values() {
            rates.ships_to.push(rate);
            rates.rows.push(row);
        }
        rates
    }

    /// The place of a row, unless an earlier row has it. `seen` has those rows by their places.
    fn place_of_row(&mut self, finder: &PlaceFinder, row: usize, seen: &mut BTreeMap<Place, usize>) -> Option<Place> {
        let rates = &self.form.rates;
        let field = rates.field(row, 0);
        let typed = rates.rows[row][0].trim();
        let place = match finder.find(typed) {
            Ok(place) => place,
            Err(message) => {
                self.errors.add(&field, message);
                return None;
            }
        };
        let first = *seen.entry(place.clone()).or_insert(row);
        if first == row {
            return Some(place);
        }
        let message = text("planner-error-country-twice").with("typed", typed).with("row", row + 1);
        self.errors.add(&field, message.with("other", rates.rows[first][0].trim()).with("other_row", first + 1));
        None
    }

    /// Checks the amounts of a row, also if its place is invalid.
    fn rate_of_row(&mut self, row: usize, cells: [&str; 7], place: Option<Place>) -> Option<ShippingRate> {
        let [_, price, tax, further, free, reduced, untaxed] = cells;
        let [price_field, tax_field, further_field, free_field, reduced_field] =
            [1, TAX_COLUMN, 3, FREE_COLUMN, REDUCED_COLUMN].map(|column| self.form.rates.field(row, column));
        let at = |place: Place| ShippingRate::builder().country(place.country).maybe_region(place.region);
        if means_not_shipped(price) {
            let nothing = Money { amount: 0, currency: self.currency.to_owned() };
            return Some(at(place?).not_shipped(true).postage(nothing).build());
        }
        // The message of the parser would not mention the third possibility.
        if !price.chars().any(char::is_numeric) {
            self.errors.add(&price_field, t("planner-error-rate"));
        }
        let postage = self.errors.parsed(&price_field, parse_amount(price, self.currency));
        let tax_percent = self.percent(&tax_field, tax);
        let further = Some(further).filter(|typed| !typed.is_empty());
        let further = further.and_then(|typed| self.errors.parsed(&further_field, parse_amount(typed, self.currency)));
        let free_from =
            if free.is_empty() { None } else { self.errors.parsed(&free_field, parse_amount(free, self.currency)) };
        let reduced_percent = self.percent(&reduced_field, reduced);

        let rate = at(place?)
            .postage(postage?)
            .maybe_free_from(free_from)
            .maybe_tax_percent(tax_percent)
            .maybe_reduced_tax_percent(reduced_percent)
            .shipping_untaxed(!untaxed.is_empty());
        Some(rate.maybe_additional_postage(further.filter(|further| further.amount > 0)).build())
    }
}

struct PlacedRate {
    row: usize,
    rate: ShippingRate,
}

/// `Not shipped to Hawaii, United States`, for the summary of a form.
pub fn excluded_places(ships_to: &[ShippingRate]) -> Option<String> {
    let excluded = ships_to.iter().filter(|to| to.not_shipped);
    let names: Vec<String> = excluded.map(|to| places::name(&to.country, to.region.as_deref())).collect();
    (!names.is_empty())
        .then(|| text("planner-summary-not-shipped").with("places", names.join(t("list-separator"))).to_string())
}

impl Rates {
    /// The field for the rest of a pointer into `/ships_to`.
    pub fn field_of(&self, form: &PlanForm, pointer: &[&str]) -> String {
        let row = pointer.first().and_then(|index| self.rows.get(index.parse::<usize>().ok()?).copied());
        let column = ["country", "postage", "tax_percent", "additional_postage", "free_from", "reduced_tax_percent"]
            .iter()
            .position(|name| pointer.get(1) == Some(name));
        row.map_or_else(|| RATES.id.to_owned(), |row| form.rates.field(row, column.unwrap_or(0)))
    }
}
