//! Shipping rates in flags and in output.

use std::collections::BTreeMap;

use livedrop_proto::input::country::{EU, OTHER};
use livedrop_proto::input::{find_place, parse_shipping_rates};
use livedrop_proto::rest::items::ShippingRate;

use super::error::{CommandError, Exit};
use super::money;

/// Parses the list of a flag such as `--ships-to`.
pub fn parse(flag: &str, typed: &str, currency: &str) -> Result<Vec<ShippingRate>, CommandError> {
    parse_shipping_rates(typed, currency).map_err(|why| {
        let advice = format!("use the format {flag} \"DE 4.90, EU 14.90, other 24.90\"");
        CommandError::new(Exit::Usage, format!("{flag} is invalid"), why.to_string(), advice)
    })
}

/// Applies `--additional-shipping`. The countries that it does not name have no rate for further units afterwards.
pub fn set_additional(ships_to: &mut [ShippingRate], typed: &str, currency: &str) -> Result<(), CommandError> {
    const FLAG: &str = "--additional-shipping";
    let rates = parse(FLAG, typed, currency)?;
    let is_shipped = |rate: &ShippingRate| ships_to.iter().any(|to| to.code() == rate.code() && !to.not_shipped);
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
    for to in ships_to.iter_mut().filter(|to| !to.not_shipped) {
        to.additional_postage = rates.iter().find(|rate| rate.code() == to.code()).map(|rate| rate.postage.clone());
    }
    Ok(())
}

fn name(rate: &ShippingRate) -> String {
    if rate.country == OTHER { "other".to_owned() } else { rate.code() }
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
        let found = find_place(&place);
        let applies = |to: &ShippingRate| {
            let is_named = found.as_ref().is_some_and(|found| match found.country {
                "EU" => EU.contains(&to.country.as_str()) && to.region.is_none(),
                country => to.country == country && to.region == found.region,
            });
            is_named && !to.not_shipped
        };
        if !ships_to.iter().any(applies) {
            return Err(invalid(format!("there is no shipping rate for {place}")));
        }
        for to in ships_to.iter_mut().filter(|to| applies(to)) {
            to.tax_percent = Some(rate.to_owned()).filter(|rate| !rate.is_empty());
        }
    }
    Ok(())
}

/// One line for the countries that share their prices and a tax rate.
pub fn fields(ships_to: &[ShippingRate]) -> Vec<(&'static str, String)> {
    let mut groups: BTreeMap<_, Vec<&ShippingRate>> = BTreeMap::new();
    for to in ships_to.iter().filter(|to| !to.not_shipped) {
        let additional = to.additional_postage.as_ref().map(|postage| postage.amount);
        groups.entry((to.postage.amount, additional, &to.tax_percent)).or_default().push(to);
    }
    let line = |group: Vec<&ShippingRate>| {
        let names: Vec<String> = group.iter().copied().map(name).collect();
        let ShippingRate { postage, additional_postage, tax_percent, .. } = group[0];
        let additional =
            additional_postage.as_ref().map(|rate| format!(" plus {} per further unit", money::show(rate)));
        let tax = tax_percent.as_ref().map(|percent| format!(", tax {percent} %")).unwrap_or_default();
        let price = money::show(postage) + &additional.unwrap_or_default();
        ("ships to", format!("{} for {price}{tax}", names.join(" ")))
    };
    let excluded: Vec<String> = ships_to.iter().filter(|to| to.not_shipped).map(name).collect();
    let excluded = (!excluded.is_empty()).then(|| ("not shipped to", excluded.join(" ")));
    groups.into_values().map(line).chain(excluded).collect()
}

/// The line for the general tax rate, and for whether tax is added.
pub fn tax_field(percent: Option<&str>, is_added: bool) -> Option<(&'static str, String)> {
    let how = if is_added { "added" } else { "included" };
    let words = percent.map(|percent| format!("{percent} % {how}")).or_else(|| is_added.then(|| how.to_owned()));
    words.map(|words| ("tax", words))
}
