//! The fields of an address form, with the labels and the order of the chosen country.

use askama::Template;
use livedrop_proto::input::address::{Format, Region, shares_postal_codes};
use livedrop_proto::rest::items::ShippingRate;
use livedrop_proto::rest::models::ShippingAddress;

use super::{TypedAddress, check, other_territory};
use crate::orders::countries;
use crate::views::sale_terms::depends_on_region;
use crate::{t, text};

/// The fields of an address, without a `<form>` and a button.
#[derive(Template)]
#[template(path = "address/fields.html")]
pub struct AddressForm {
    typed: TypedAddress,
    /// The names of the fields with wrong input.
    wrong: Vec<String>,
    /// The countries to choose from: code and name.
    countries: Vec<(&'static str, &'static str)>,
    /// Whether the postal code has changed the country.
    is_moved: bool,
    /// Those of the drop, at the checkout. Empty once the order is paid.
    rates: Vec<ShippingRate>,
}

impl askama::filters::HtmlSafe for AddressForm {}

struct Field {
    name: &'static str,
    label: String,
    value: String,
    error: Option<String>,
    autocomplete: &'static str,
    max_length: usize,
    is_required: bool,
    has_focus: bool,
}

impl AddressForm {
    /// A form that begins with a known address, if its country is one of `countries`.
    pub fn new(known: Option<ShippingAddress>, countries: Vec<(&'static str, &'static str)>) -> Self {
        let known = known.filter(|address| countries.iter().any(|(code, _)| *code == address.country));
        let typed =
            known.map(|ShippingAddress { name, line1, line2, postal_code, city, region, country, phone, .. }| {
                let required = [
                    // It was accepted before.
                    (check::ASKED_STREET, line1.clone()),
                    ("name", name),
                    ("line1", line1),
                    ("postal_code", postal_code),
                    ("city", city),
                    ("country", country),
                ];
                let optional = [("line2", line2), ("region", region), ("phone", phone)];
                let optional = optional.into_iter().filter_map(|(name, value)| Some((name, value?)));
                required.into_iter().chain(optional).map(|(name, value)| (name.to_owned(), value)).collect()
            });
        AddressForm {
            typed: typed.unwrap_or_default(),
            wrong: Vec::new(),
            countries,
            is_moved: false,
            rates: Vec::new(),
        }
    }

    /// A form for correcting an address, whose country cannot change.
    pub fn fixed(known: ShippingAddress) -> Self {
        let countries = countries::all().into_iter().filter(|(code, _)| *code == known.country).collect();
        AddressForm::new(Some(known), countries)
    }

    /// Shows input that was refused, with errors at the `wrong` fields. The country follows the postal code.
    pub fn refuse(&mut self, typed: TypedAddress, wrong: Vec<String>) {
        (self.typed, self.wrong) = (typed, wrong);
        match other_territory(&self.typed) {
            Some(territory) if self.offers(territory) => {
                self.select(territory);
                self.is_moved = true;
            }
            Some(_) if !self.is_wrong("postal_code") => self.wrong.push("postal_code".to_owned()),
            _ => {}
        }
    }

    /// Marks a state that these rates exclude, or that the postal code contradicts. Call it when the fields have their values.
    pub fn set_rates(&mut self, rates: Vec<ShippingRate>) {
        self.rates = rates;
        let is_refused = self.is_by_region() && self.region().is_some() && self.deciding_region().is_none();
        if is_refused && !self.is_wrong("region") {
            self.wrong.push("region".to_owned());
        }
    }

    /// The code of the selected state or province, if the rates depend on it and the order can be shipped there.
    pub fn deciding_region(&self) -> Option<String> {
        let region = self.region().filter(|_| self.is_by_region() && self.state_of_postal_code().is_none())?;
        Some(region.code())
            .filter(|code| ShippingRate::find(&self.rates, self.country(), Some(code.as_str())).is_some())
    }

    fn is_by_region(&self) -> bool {
        depends_on_region(&self.rates, self.country())
    }

    fn region(&self) -> Option<&'static Region> {
        Region::find(self.country(), self.value("region"))
    }

    /// The state that the postal code is in, if that is known to be another than the selected one.
    fn state_of_postal_code(&self) -> Option<&'static Region> {
        let selected = self.region()?;
        let actual = selected.other_by_postal_code(self.value("postal_code"))?;
        let rate_of = |region: &Region| ShippingRate::find(&self.rates, self.country(), Some(region.code().as_str()));
        let matters =
            selected.has_exact_postal_codes() || self.is_wrong("region") || rate_of(actual) != rate_of(selected);
        matters.then_some(actual)
    }

    /// Fills in a field, unless it has a value.
    pub fn suggest(&mut self, name: &str, value: &str) {
        self.typed.entry(name.to_owned()).or_insert_with(|| value.to_owned());
    }

    /// Selects a country, if it is offered.
    pub fn select(&mut self, country: &str) {
        if self.offers(country) {
            self.typed.insert("country".to_owned(), country.to_owned());
        }
    }

    pub fn offers(&self, country: &str) -> bool {
        self.countries.iter().any(|(code, _)| *code == country)
    }

    pub fn is_refused(&self) -> bool {
        !self.wrong.is_empty()
    }

    /// The address in the form, if nothing is missing or wrong.
    pub fn complete(&self) -> Option<ShippingAddress> {
        check::parse(&self.typed).ok().filter(|_| !self.is_refused())
    }

    /// The code of the selected country.
    pub fn country(&self) -> &'static str {
        let chosen = self.countries.iter().find(|(code, _)| *code == self.value("country"));
        chosen.or(self.countries.first()).map_or("", |(code, _)| code)
    }

    /// Each country's code and name, and whether it is selected.
    fn country_options(&self) -> Vec<(&'static str, &'static str, bool)> {
        let selected = self.country();
        self.countries.iter().map(|(code, name)| (*code, *name, *code == selected)).collect()
    }

    fn country_error(&self) -> Option<&'static str> {
        self.is_wrong("country").then(|| t("address-country-error"))
    }

    /// The fields after the country. City, region and postal code share a row where they are adjacent.
    fn rows(&self) -> Vec<Vec<Field>> {
        let is_short = |name: &str| matches!(name, "city" | "region" | "postal_code");
        let fields = check::fields(self.country());
        let rows = fields.chunk_by(|(one, _), (next, _)| is_short(one) && is_short(next));
        rows.map(|row| row.iter().map(|(name, is_required)| self.field(name, *is_required)).collect()).collect()
    }

    fn move_notice(&self) -> Option<String> {
        let country = countries::name(self.country()).filter(|_| self.is_moved)?;
        Some(text("address-territory").with("country", country).to_string())
    }

    fn shares_postal_codes(&self) -> bool {
        shares_postal_codes(self.country())
    }

    /// The street that passes without a house number: the one that this page asks about, or an earlier one did.
    fn asked_street(&self) -> &str {
        self.value(if self.is_wrong("line1") { "line1" } else { check::ASKED_STREET })
    }

    /// Each region's value and name, and whether it is selected. Empty if the region is free text.
    fn region_options(&self) -> Vec<(&'static str, &'static str, bool)> {
        let country = self.country();
        if !check::WITH_FIXED_REGIONS.contains(&country) && !self.is_by_region() {
            return Vec::new();
        }
        let selected = self.region().map(|region| region.written);
        let values = Region::all(country).map(|region| region.written);
        values.zip(self.regions()).map(|(value, name)| (value, name, Some(value) == selected)).collect()
    }

    /// The names of the country's regions.
    fn regions(&self) -> Vec<&'static str> {
        Region::all(self.country()).map(Region::latin).collect()
    }

    fn field(&self, name: &'static str, is_required: bool) -> Field {
        let format = Format::of(self.country());
        let (label, autocomplete) = match name {
            "name" => (t("address-name").to_owned(), "name"),
            "line1" => (t("address-street").to_owned(), "address-line1"),
            "line2" if format.district_kind.is_empty() => (t("address-line2").to_owned(), "address-line2"),
            "line2" => (t("address-line2-district").to_owned(), "address-line2"),
            "city" => (text("address-city").with("kind", format.city_kind).to_string(), "address-level2"),
            "region" => (text("address-region").with("kind", format.region_kind).to_string(), "address-level1"),
            "postal_code" => {
                (text("address-postal-code").with("kind", format.postal_code_kind).to_string(), "postal-code")
            }
            _ => (t("address-phone").to_owned(), "tel"),
        };
        Field {
            name,
            error: self.is_wrong(name).then(|| self.error(name, &label)),
            label: if is_required { label } else { text("address-optional").with("label", label).to_string() },
            value: self.value(name).to_owned(),
            autocomplete,
            max_length: check::max_length(name),
            is_required,
            // The first wrong field may be far down on a phone.
            has_focus: self.wrong.first().is_some_and(|wrong| wrong == name),
        }
    }

    fn error(&self, name: &str, label: &str) -> String {
        let (value, country) = (self.value(name), self.country());
        let example = Format::of(country).postal_code_examples.split(',').next().unwrap_or_default();
        if name == "postal_code"
            && let Some(territory) = other_territory(&self.typed).and_then(countries::name)
        {
            return text("address-territory-error").with("country", territory).to_string();
        }
        if name == "region"
            && let Some(selected) = self.region()
        {
            let error = match self.state_of_postal_code() {
                Some(actual) => text("address-region-of-postal-code").with("region", actual.latin()),
                None if self.rates.is_empty() => text("address-region-other-rates").with("region", selected.latin()),
                None => text("address-region-not-served").with("region", selected.latin()),
            };
            return error.to_string();
        }
        let error = match name {
            _ if value.is_empty() => text("address-missing").with("label", label),
            "phone" => text("address-phone-error"),
            "postal_code" if !example.is_empty() => text("address-postal-code-error").with("example", example),
            _ if value.chars().count() > check::max_length(name) => {
                text("address-too-long").with("most", check::max_length(name))
            }
            "line1" if check::lacks_number(value, self.value("line2")) => text("address-no-number"),
            "region" if !self.regions().is_empty() => text("address-region-error"),
            _ => text("address-invalid"),
        };
        error.to_string()
    }

    fn value(&self, name: &str) -> &str {
        self.typed.get(name).map_or("", |text| text.trim())
    }

    fn is_wrong(&self, name: &str) -> bool {
        self.wrong.iter().any(|wrong| wrong == name)
    }
}
