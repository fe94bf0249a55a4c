//! Shipping rates in flags and in output.

use std::collections::BTreeMap;

use livedrop_proto::input::country::{EU, OTHER};
use livedrop_proto::input::parse_ships_to;
use livedrop_proto::rest::items::ShippingRate;

use super::error::{CommandError, Exit};
use super::money;

/// Parses the list of a flag such as `--ships-to`.
pub fn parse(flag: &str, typed: &str, currency: &str) -> Result<Vec<ShippingRate>, CommandError> {
    let destinations = parse_ships_to(typed, currency).map_err(|why| {
        let advice = format!("use the format {flag} \"DE 4.90, EU 14.90, other 24.90\"");
        CommandError::new(Exit::Usage, format!("{flag} is invalid"), why.to_string(), advice)
    })?;
    Ok(destinations.into_iter().map(ShippingRate::from).collect())
}

/// Applies `--additional-shipping`. The countries that it does not name have no rate for further units afterwards.
pub fn set_additional(ships_to: &mut [ShippingRate], typed: &str, currency: &str) -> Result<(), CommandError> {
    const FLAG: &str = "--additional-shipping";
    let rates = parse(FLAG, typed, currency)?;
    let is_shipped = |rate: &ShippingRate| ships_to.iter().any(|to| to.country == rate.country);
    // `EU` also stands for the members that are not shipped to.
    let is_group = EU.iter().all(|member| rates.iter().any(|rate| rate.country == *member));
    let is_of_group = |rate: &ShippingRate| is_group && EU.contains(&rate.country.as_str());
    if let Some(rate) = rates.iter().find(|rate| !is_shipped(rate) && !is_of_group(rate)) {
        let why = format!("there is no shipping rate for {}", name(rate));
        return Err(CommandError::new(
            Exit::Usage,
            format!("{FLAG} is invalid"),
            why,
            "name countries that you ship to",
        ));
    }
    for to in ships_to {
        to.additional_postage = rates.iter().find(|rate| rate.country == to.country).map(|rate| rate.postage.clone());
    }
    Ok(())
}

fn name(rate: &ShippingRate) -> &str {
    if rate.country == OTHER { "other" } else { &rate.country }
}

/// Applies each `--country-tax`. A country's own rate wins over the rate for `EU`, and an empty rate removes it.
pub fn set_taxes(ships_to: &mut [ShippingRate], flags: &[String]) -> Result<(), CommandError> {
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

/// One line for the countries that share their prices and a tax rate.
pub fn fields(ships_to: &[ShippingRate]) -> Vec<(&'static str, String)> {
    let mut groups: BTreeMap<_, Vec<&ShippingRate>> = BTreeMap::new();
    for to in ships_to {
        let additional = to.additional_postage.as_ref().map(|postage| postage.amount);
        groups.entry((to.postage.amount, additional, &to.tax_percent)).or_default().push(to);
    }
    let line = |group: Vec<&ShippingRate>| {
        let names: Vec<&str> = group.iter().copied().map(name).collect();
        let ShippingRate { postage, additional_postage, tax_percent, .. } = group[0];
        let additional =
            additional_postage.as_ref().map(|rate| format!(" plus {} per further unit", money::show(rate)));
        let tax = tax_percent.as_ref().map(|percent| format!(", tax {percent} %")).unwrap_or_default();
        let price = money::show(postage) + &additional.unwrap_or_default();
        ("ships to", format!("{} for {price}{tax}", names.join(" ")))
    };
    groups.into_values().map(line).collect()
}
