//! Shipping rates in flags and in output.

use std::collections::BTreeMap;

use livedrop_proto::input::country::{EU, OTHER};
use livedrop_proto::input::parse_ships_to;
use livedrop_proto::rest::delivery::Destination;

use super::error::{CommandError, Exit};
use super::money;

/// Parses `--ships-to`.
pub fn parse(typed: &str, currency: &str) -> Result<Vec<Destination>, CommandError> {
    parse_ships_to(typed, currency).map_err(|why| {
        let advice = "use the format --ships-to \"DE 4.90, EU 14.90, other 24.90\"";
        CommandError::new(Exit::Usage, "--ships-to is invalid", why.to_string(), advice)
    })
}

/// Applies each `--country-tax`. A country's own rate wins over the rate for `EU`, and an empty rate removes it.
pub fn set_taxes(ships_to: &mut [Destination], flags: &[String]) -> Result<(), CommandError> {
    let invalid = |why: String| {
        let advice = "use the format --country-tax CH=0, with a country that you ship to";
        CommandError::new(Exit::Usage, "--country-tax is invalid", why, advice)
    };
    let mut rates = Vec::new();
    for flag in flags {
        let (place, rate) = flag.split_once('=').ok_or_else(|| invalid(format!("`{flag}` has no `=`")))?;
        rates.push((place.trim().to_uppercase(), rate.trim()));
    }
    rates.sort_by_key(|(place, _)| place != "EU");
    for (place, rate) in rates {
        let applies = |country: &str| match place.as_str() {
            "EU" => EU.contains(&country),
            "OTHER" => country == OTHER,
            "UK" => country == "GB",
            code => code == country,
        };
        if !ships_to.iter().any(|to| applies(&to.country)) {
            return Err(invalid(format!("there is no shipping rate for {place}")));
        }
        for to in ships_to.iter_mut().filter(|to| applies(&to.country)) {
            to.tax_percent = Some(rate.to_owned()).filter(|rate| !rate.is_empty());
        }
    }
    Ok(())
}

/// One line for the countries that share a price and a tax rate.
pub fn fields(ships_to: &[Destination]) -> Vec<(&'static str, String)> {
    let mut groups: BTreeMap<_, Vec<&Destination>> = BTreeMap::new();
    for to in ships_to {
        groups.entry((to.postage.amount, &to.tax_percent)).or_default().push(to);
    }
    let line = |group: Vec<&Destination>| {
        let names: Vec<&str> =
            group.iter().map(|to| if to.country == OTHER { "other" } else { to.country.as_str() }).collect();
        let tax = group[0].tax_percent.as_ref().map(|percent| format!(", tax {percent} %")).unwrap_or_default();
        ("ships to", format!("{} for {}{tax}", names.join(" "), money::show(&group[0].postage)))
    };
    groups.into_values().map(line).collect()
}
