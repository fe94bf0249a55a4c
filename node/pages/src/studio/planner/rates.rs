//! Shipping rates: a row for a country, for the European Union, or for the rest of the world.

use std::collections::BTreeMap;

use livedrop_proto::input::country::{EU, OTHER};
use livedrop_proto::input::parse_amount;
use livedrop_proto::rest::delivery::Destination;
use livedrop_texts::{Language, t, text};

use super::check::Checker;
use super::field::Field;
use super::form::PlanForm;
use super::rows::{Column, Layout, Row};
use crate::format::plain_amount;
use crate::orders::countries;

pub static RATES: Layout = Layout {
    id: "rates",
    columns: [
        Column { name: "country", label: "planner-destination", attribute: ("list", "countries") },
        Column { name: "postage", label: "planner-rate", attribute: ("inputmode", "decimal") },
        Column { name: "tax", label: "planner-rate-tax", attribute: ("inputmode", "decimal") },
    ],
    add_label: "planner-add-rate",
    page_rows: 8,
    rows_max: DESTINATIONS_MAX,
};

const DESTINATIONS_MAX: usize = 60;
/// Stands for the members of the European Union that have no row of their own.
const UNION: &str = "EU";

/// The code and the name of everything that can be chosen, the regions first.
fn places() -> Vec<(&'static str, &'static str)> {
    [(UNION, t("planner-region-eu")), (OTHER, t("planner-region-other"))].into_iter().chain(countries::all()).collect()
}

/// The options of the country picker.
pub fn place_names() -> Vec<&'static str> {
    places().into_iter().map(|(_, name)| name).collect()
}

/// The code for a name or a code. Other languages count too, since the language can change while a form is open.
fn find_place(typed: &str) -> Option<&'static str> {
    let typed = typed.to_lowercase();
    let wanted = if typed == "uk" { "gb" } else { &typed };
    let is_meant = |(code, name): &(&str, &str)| code.eq_ignore_ascii_case(wanted) || name.to_lowercase() == wanted;
    let mut languages = [Language::current()].into_iter().chain(Language::ALL);
    languages.find_map(|language| language.within(places).into_iter().find(is_meant)).map(|(code, _)| code)
}

/// The rows for these destinations. If they include the whole EU, one row stands for the members with the most frequent
/// terms. Prices in another currency than `currency` are left blank.
pub fn rows_of(ships_to: &[Destination], currency: &str) -> Vec<Row> {
    let is_member = |to: &Destination| EU.contains(&to.country.as_str());
    let is_alike =
        |one: &Destination, other: &Destination| one.postage == other.postage && one.tax_percent == other.tax_percent;
    let members: Vec<&Destination> = ships_to.iter().filter(|to| is_member(to)).collect();
    let frequency = |to: &Destination| members.iter().filter(|other| is_alike(to, other)).count();
    let union = members.iter().copied().max_by_key(|to| frequency(to));
    let union = union.filter(|to| members.len() == EU.len() && frequency(to) > 1);
    let has_row = |to: &&Destination| !(is_member(to) && union.is_some_and(|union| is_alike(union, to)));
    let mut rows: Vec<_> = ships_to.iter().filter(has_row).map(|to| (to.country.as_str(), to)).collect();
    rows.extend(union.map(|to| (UNION, to)));
    rows.sort_by_key(|(code, _)| (*code == OTHER, *code == UNION));
    let places = places();
    let row = |(code, to): (&str, &Destination)| {
        let name = places.iter().find(|(known, _)| *known == code).map_or(code, |(_, name)| *name);
        let price = if to.postage.currency == currency { plain_amount(&to.postage) } else { String::new() };
        [name.to_owned(), price, to.tax_percent.clone().unwrap_or_default()]
    };
    rows.into_iter().map(row).collect()
}

/// Validated rates.
#[derive(Default)]
pub struct Rates {
    /// Ordered by country.
    pub ships_to: Vec<Destination>,
    /// The row of each destination.
    rows: Vec<usize>,
}

impl Checker<'_> {
    /// The rates of a drop, which must say whether it is shipped.
    pub fn shipping(&mut self) -> Rates {
        match self.form.get(Field::Ships) {
            "yes" if self.form.rates.filled().next().is_some() => return self.rates(),
            "yes" => self.errors.add(&self.form.rates.field(0, 0), t("planner-error-no-rates")),
            "no" => {}
            _ => self.errors.add(Field::Ships.name(), t("planner-error-ships")),
        }
        Rates::default()
    }

    pub fn rates(&mut self) -> Rates {
        let form = self.form;
        let (mut by_place, mut seen) = (BTreeMap::new(), Vec::new());
        for (row, [place, price, tax]) in form.rates.filled().take(DESTINATIONS_MAX + 1) {
            let [place_field, price_field, tax_field] = [0, 1, 2].map(|column| form.rates.field(row, column));
            let code = find_place(place);
            if code.is_none() {
                self.errors.add(&place_field, t("planner-error-country"));
            } else if seen.contains(&code) {
                self.errors.add(&place_field, t("planner-error-country-twice"));
            }
            seen.push(code);
            if price.is_empty() {
                self.errors.add(&price_field, t("planner-error-rate"));
            }
            let postage = self.errors.parsed(&price_field, parse_amount(price, self.currency));
            let tax_percent = self.percent(&tax_field, tax);
            if let (Some(code), Some(postage)) = (code, postage) {
                by_place.insert(code, (row, postage, tax_percent));
            }
        }
        if let Some(union) = by_place.remove(UNION) {
            for member in EU {
                by_place.entry(member).or_insert_with(|| union.clone());
            }
        }
        if by_place.len().max(seen.len()) > DESTINATIONS_MAX {
            self.errors.add(RATES.id, text("planner-error-many-rates").with("most", DESTINATIONS_MAX));
        }
        let mut rates = Rates::default();
        for (code, (row, postage, tax_percent)) in by_place {
            rates.ships_to.push(Destination { country: code.to_owned(), postage, tax_percent });
            rates.rows.push(row);
        }
        rates
    }
}

impl Rates {
    /// The field for the rest of a pointer into `/ships_to`.
    pub fn field_of(&self, form: &PlanForm, pointer: &[&str]) -> String {
        let row = pointer.first().and_then(|index| self.rows.get(index.parse::<usize>().ok()?));
        let column = ["country", "postage", "tax_percent"].iter().position(|name| pointer.get(1) == Some(name));
        row.map_or_else(|| RATES.id.to_owned(), |row| form.rates.field(*row, column.unwrap_or(0)))
    }
}
