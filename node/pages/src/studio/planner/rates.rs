//! Shipping rates: a row for a country, for the European Union, or for the rest of the world.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_proto::input::country::{EU, OTHER};
use livedrop_proto::input::parse_amount;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::items::ShippingRate;
use livedrop_texts::{Language, t, text};

use super::check::Checker;
use super::field::Field;
use super::form::PlanForm;
use super::rows::{Column, Layout, Row};
use crate::orders::countries;
use crate::render::format::plain_amount;

pub static RATES: Layout<4> = Layout {
    id: "rates",
    columns: [
        Column { name: "country", label: "planner-destination", attribute: ("list", "countries") },
        Column { name: "postage", label: "planner-rate", attribute: ("inputmode", "decimal") },
        Column { name: "tax", label: "planner-rate-tax", attribute: ("inputmode", "decimal") },
        Column { name: FURTHER, label: "planner-rate-further", attribute: ("inputmode", "decimal") },
    ],
    order: [0, 1, 3, 2],
    add_label: "planner-add-rate",
    rows_max: DESTINATIONS_MAX,
};

const FURTHER: &str = "further";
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
pub fn rows_of(ships_to: &[ShippingRate], currency: &str) -> Vec<Row<4>> {
    let is_member = |to: &ShippingRate| EU.contains(&to.country.as_str());
    let is_alike = |one: &ShippingRate, other: &ShippingRate| {
        (&one.postage, &one.additional_postage, &one.tax_percent)
            == (&other.postage, &other.additional_postage, &other.tax_percent)
    };
    let members: Vec<&ShippingRate> = ships_to.iter().filter(|to| is_member(to)).collect();
    let frequency = |to: &ShippingRate| members.iter().filter(|other| is_alike(to, other)).count();
    let union = members.iter().copied().max_by_key(|to| frequency(to));
    let union = union.filter(|to| members.len() == EU.len() && frequency(to) > 1);
    let has_row = |to: &&ShippingRate| !(is_member(to) && union.is_some_and(|union| is_alike(union, to)));
    let mut rows: Vec<_> = ships_to.iter().filter(has_row).map(|to| (to.country.as_str(), to)).collect();
    rows.extend(union.map(|to| (UNION, to)));
    rows.sort_by_key(|(code, _)| (*code == OTHER, *code == UNION));
    let places = places();
    let row = |(code, to): (&str, &ShippingRate)| {
        let name = places.iter().find(|(known, _)| *known == code).map_or(code, |(_, name)| *name);
        let typed = |price: &Money| if price.currency == currency { plain_amount(price) } else { String::new() };
        let further = to.additional_postage.as_ref().map(typed).unwrap_or_default();
        [name.to_owned(), typed(&to.postage), to.tax_percent.clone().unwrap_or_default(), further]
    };
    rows.into_iter().map(row).collect()
}

/// A form of an earlier version lacks the rate for further units. Its rows get those of `known`.
pub fn keep_further(form: &mut PlanForm, fields: &[(String, String)], currency: &str, known: &[ShippingRate]) {
    if fields.iter().any(|(name, _)| name.starts_with(FURTHER))
        || known.iter().all(|to| to.additional_postage.is_none())
    {
        return;
    }
    let singles =
        known.iter().filter_map(|to| Some((to.country.as_str(), plain_amount(to.additional_postage.as_ref()?))));
    let mut by_place: BTreeMap<&str, String> = singles.collect();
    let has_row: BTreeSet<&str> =
        form.rates.filled().take(DESTINATIONS_MAX).filter_map(|(_, [place, ..])| find_place(place)).collect();
    // That form's row of the Union may stand for members whose rates for further units differ.
    let union = form.rates.filled().take(DESTINATIONS_MAX).find(|(_, [place, ..])| find_place(place) == Some(UNION));
    if let Some([price, tax]) = union.map(|(_, [_, price, tax, _])| [price.to_owned(), tax.to_owned()]) {
        let usual = rows_of(known, currency).into_iter().find(|[place, ..]| find_place(place) == Some(UNION));
        let usual = usual.map(|[.., further]| further).unwrap_or_default();
        for member in EU.into_iter().filter(|member| !has_row.contains(member)) {
            if by_place.get(member).map_or("", String::as_str) != usual && known.iter().any(|to| to.country == member) {
                form.rates.rows.push([member.to_owned(), price.clone(), tax.clone(), String::new()]);
            }
        }
        by_place.insert(UNION, usual);
    }
    for [place, .., further] in form.rates.rows.iter_mut().take(DESTINATIONS_MAX) {
        *further = find_place(place.trim()).and_then(|code| by_place.get(code)).cloned().unwrap_or_default();
    }
}

/// Validated rates.
#[derive(Default)]
pub struct Rates {
    /// Ordered by country.
    pub ships_to: Vec<ShippingRate>,
    /// The row of each destination that has one.
    rows: Vec<Option<usize>>,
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
        self.rates_beside(&[])
    }

    /// The rows together with the rates of a drop that has opened, which no row can change.
    pub fn rates_beside(&mut self, fixed: &[ShippingRate]) -> Rates {
        let form = self.form;
        let (mut by_place, mut seen) = (BTreeMap::new(), Vec::new());
        for (row, [place, price, tax, further]) in form.rates.filled().take(DESTINATIONS_MAX + 1) {
            let [place_field, price_field, tax_field, further_field] =
                [0, 1, 2, 3].map(|column| form.rates.field(row, column));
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
            let further = Some(further).filter(|typed| !typed.is_empty());
            let further =
                further.and_then(|typed| self.errors.parsed(&further_field, parse_amount(typed, self.currency)));
            if let (Some(code), Some(postage)) = (code, postage) {
                let rate = ShippingRate::builder()
                    .country(code)
                    .postage(postage)
                    .maybe_additional_postage(further.filter(|further| further.amount > 0))
                    .maybe_tax_percent(tax_percent)
                    .build();
                by_place.insert(code, (Some(row), rate));
            }
        }
        for rate in fixed {
            if let Some((Some(row), typed)) = by_place.insert(rate.country.as_str(), (None, rate.clone()))
                && typed != *rate
            {
                self.errors.add(&form.rates.field(row, 0), t("planner-error-rate-fixed"));
            }
        }
        if let Some((row, union)) = by_place.remove(UNION) {
            for member in EU {
                let mut rate = union.clone();
                member.clone_into(&mut rate.country);
                by_place.entry(member).or_insert((row, rate));
            }
        }
        if by_place.len().max(seen.len()) > DESTINATIONS_MAX {
            self.errors.add(RATES.id, text("planner-error-many-rates").with("most", DESTINATIONS_MAX));
        }
        let mut rates = Rates::default();
        for (row, rate) in by_place.into_values() {
            rates.ships_to.push(rate);
            rates.rows.push(row);
        }
        rates
    }
}

impl Rates {
    /// The field for the rest of a pointer into `/ships_to`.
    pub fn field_of(&self, form: &PlanForm, pointer: &[&str]) -> String {
        let row = pointer.first().and_then(|index| *self.rows.get(index.parse::<usize>().ok()?)?);
        let column = ["country", "postage", "tax_percent", "additional_postage"]
            .iter()
            .position(|name| pointer.get(1) == Some(name));
        row.map_or_else(|| RATES.id.to_owned(), |row| form.rates.field(row, column.unwrap_or(0)))
    }
}
