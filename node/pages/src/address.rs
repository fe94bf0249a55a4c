//! Delivery addresses: their form, and how they are written on parcels.

use std::collections::BTreeMap;

use livedrop_proto::input::country::EU;
use livedrop_proto::rest::Problem;
use livedrop_proto::rest::delivery::Address;

use crate::orders::countries;

/// A text field of the form. The names are those of the API's fields, labels and advice are ids of texts.
pub struct AddressField {
    pub name: &'static str,
    pub label: &'static str,
    pub autocomplete: &'static str,
    /// In characters.
    pub max_length: usize,
    pub required: bool,
    /// What to do when the input is wrong.
    pub advice: &'static str,
}

pub const FIELDS: [AddressField; 6] = [
    AddressField {
        name: "name",
        label: "address-name",
        autocomplete: "shipping name",
        max_length: 100,
        required: true,
        advice: "address-name-advice",
    },
    AddressField {
        name: "line1",
        label: "address-street",
        autocomplete: "shipping address-line1",
        max_length: 200,
        required: true,
        advice: "address-street-advice",
    },
    AddressField {
        name: "line2",
        label: "address-more",
        autocomplete: "shipping address-line2",
        max_length: 200,
        required: false,
        advice: "address-more-advice",
    },
    AddressField {
        name: "postal_code",
        label: "address-postal-code",
        autocomplete: "shipping postal-code",
        max_length: 20,
        required: false,
        advice: "address-postal-code-advice",
    },
    AddressField {
        name: "city",
        label: "address-city",
        autocomplete: "shipping address-level2",
        max_length: 100,
        required: true,
        advice: "address-city-advice",
    },
    AddressField {
        name: "region",
        label: "address-region",
        autocomplete: "shipping address-level1",
        max_length: 100,
        required: false,
        advice: "address-region-advice",
    },
];

/// Countries outside of the EU where every address has a postal code.
const WITH_POSTAL_CODES: [&str; 8] = ["AU", "CA", "CH", "GB", "JP", "NO", "NZ", "US"];

/// The fields of the form as they were typed, by name.
pub type TypedAddress = BTreeMap<String, String>;

/// The form for an address.
pub struct AddressForm {
    typed: TypedAddress,
    /// The names of the fields with wrong input.
    wrong: Vec<String>,
    /// The countries to choose from: code and name.
    pub countries: Vec<(&'static str, &'static str)>,
}

impl AddressForm {
    pub fn new(address: Option<Address>, countries: Vec<(&'static str, &'static str)>) -> Self {
        let typed = address.map(|Address { name, line1, line2, postal_code, city, region, country }| {
            let values = [Some(name), Some(line1), line2, Some(postal_code), Some(city), region];
            let texts = FIELDS.iter().zip(values).filter_map(|(field, value)| Some((field.name.to_owned(), value?)));
            texts.chain([("country".to_owned(), country)]).collect()
        });
        AddressForm { typed: typed.unwrap_or_default(), wrong: Vec::new(), countries }
    }

    /// Shows input that was refused.
    pub fn refuse(&mut self, typed: TypedAddress, wrong: Vec<String>) {
        (self.typed, self.wrong) = (typed, wrong);
    }

    pub fn value(&self, name: &str) -> &str {
        value(&self.typed, name)
    }

    pub fn is_wrong(&self, name: &str) -> bool {
        self.wrong.iter().any(|wrong| wrong == name)
    }

    /// The browser goes to the first wrong field, which may be far down on a phone.
    pub fn has_focus(&self, name: &str) -> bool {
        self.wrong.first().is_some_and(|wrong| wrong == name)
    }

    pub fn is_refused(&self) -> bool {
        !self.wrong.is_empty()
    }

    /// A single country needs no choice.
    pub fn is_selected(&self, country: &str) -> bool {
        self.countries.len() == 1 || self.value("country") == country
    }
}

fn value<'a>(typed: &'a TypedAddress, name: &str) -> &'a str {
    typed.get(name).map(|text| text.trim()).unwrap_or_default()
}

/// The body of the API's request. Empty optional fields are left out.
///
/// Errors: the names of the fields without which no parcel arrives, though the API accepts them.
pub fn request_body(typed: &TypedAddress) -> Result<Address, Vec<String>> {
    let country = value(typed, "country");
    if value(typed, "postal_code").is_empty() && (EU.contains(&country) || WITH_POSTAL_CODES.contains(&country)) {
        return Err(vec!["postal_code".to_owned()]);
    }
    let field = |name| value(typed, name).to_owned();
    let optional = |name| Some(field(name)).filter(|text| !text.is_empty());
    Ok(Address {
        name: field("name"),
        line1: field("line1"),
        line2: optional("line2"),
        postal_code: field("postal_code"),
        city: field("city"),
        region: optional("region"),
        country: country.to_owned(),
    })
}

/// The names of the form's fields that the API refuses.
pub fn refused_fields(problem: &Problem) -> Vec<String> {
    let names = problem.errors.iter().map(|error| error.pointer.trim_start_matches('/').to_owned());
    names.filter(|name| name == "country" || FIELDS.iter().any(|field| field.name == name)).collect()
}

/// The lines of an address as they are written on a parcel. The country is in the language of the page: postal services
/// expect that of the sender.
pub fn lines(address: &Address) -> Vec<String> {
    let Address { name, line1, line2, postal_code, city, region, country } = address;
    let (line2, region) = (line2.as_deref().unwrap_or_default(), region.as_deref().unwrap_or_default());
    let place: [&str; 3] = match country.as_str() {
        "AU" | "CA" | "GB" | "IE" | "IN" | "NZ" | "US" | "ZA" => [city, region, postal_code],
        _ => [postal_code, city, region],
    };
    let place = place.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ");
    let country = countries::name(country).unwrap_or(country).to_uppercase();
    let all: [&str; 5] = [name, line1, line2, &place, &country];
    all.into_iter().filter(|line| !line.is_empty()).map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use livedrop_texts::Language;

    use super::*;

    fn address(region: Option<&str>, country: &str) -> Address {
        Address {
            name: "Ada Lovelace".into(),
            line1: "Hauptstraße 5".into(),
            line2: None,
            postal_code: "01067".into(),
            city: "Dresden".into(),
            region: region.map(str::to_owned),
            country: country.into(),
        }
    }

    #[test]
    fn an_address_is_written_as_in_its_country() {
        assert_eq!(lines(&address(None, "DE")), ["Ada Lovelace", "Hauptstraße 5", "01067 Dresden", "GERMANY"]);
        assert_eq!(lines(&address(Some("OH"), "US"))[2..], ["Dresden OH 01067", "UNITED STATES"]);
        assert_eq!(Language::Spanish.within(|| lines(&address(None, "DE")))[3], "ALEMANIA");
    }

    #[test]
    fn a_known_address_fills_the_form_and_is_sent_again_unchanged() {
        let address = address(None, "DE");
        let form = AddressForm::new(Some(address.clone()), vec![("AT", "Austria"), ("DE", "Germany")]);
        assert!(form.is_selected("DE") && !form.is_selected("AT") && !form.is_refused());
        let body = request_body(&form.typed).expect("it is complete");
        assert_eq!(body, address);
    }

    #[test]
    fn a_postal_code_is_required_where_every_address_has_one() {
        let typed = |country: &str| TypedAddress::from([("country".to_owned(), country.to_owned())]);
        assert_eq!(request_body(&typed("DE")), Err(vec!["postal_code".to_owned()]));
        assert!(request_body(&typed("HK")).is_ok_and(|body| body.postal_code.is_empty() && body.name.is_empty()));
    }
}
