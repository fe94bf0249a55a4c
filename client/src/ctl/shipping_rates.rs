//! Shipping rates in flags and in output.

use std::collections::BTreeMap;

use clap::Args;
use livedrop_proto::input::country::{EU, OTHER};
use livedrop_proto::input::{find_place, parse_shipping_rates};
use livedrop_proto::rest::items::ShippingRate;

use super::error::{CommandError, Exit};
use super::money;

// The flags that `drop create`, `drop edit` and `defaults set` share. Clap would use a doc comment as help text.
#[derive(Debug, Args)]
pub struct RateFlags {
    /// Takes the place of --tax for items with the reduced rate, such as 7; "" removes it
    #[arg(long, value_name = "PERCENT")]
    pub reduced_tax: Option<String>,
    /// The reduced rate of one destination, such as AT=10; can be repeated
    #[arg(long, value_name = "COUNTRY=PERCENT")]
    country_reduced_tax: Vec<String>,
    /// Whether one destination taxes shipping, such as US-CA=no; can be repeated
    #[arg(long, value_name = "COUNTRY=yes|no")]
    shipping_taxed: Vec<String>,
    /// The sum from which shipping to one destination is free, such as DE=50; DE= removes it; can be repeated
    #[arg(long, value_name = "COUNTRY=AMOUNT")]
    free_shipping_from: Vec<String>,
}

impl RateFlags {
    pub const IDS: [&'static str; 4] = ["reduced_tax", "country_reduced_tax", "shipping_taxed", "free_shipping_from"];

    /// Applies the flags that name destinations.
    pub fn apply(&self, ships_to: &mut [ShippingRate]) -> Result<(), CommandError> {
        set_each(ships_to, "--country-reduced-tax", "AT=10", &self.country_reduced_tax, |to, typed| {
            to.reduced_tax_percent = typed.map(str::to_owned);
            Ok(())
        })?;
        set_each(ships_to, "--shipping-taxed", "US-CA=no", &self.shipping_taxed, |to, typed| {
            to.shipping_untaxed = match typed {
                Some("yes") => false,
                Some("no") => true,
                _ => return Err("it takes yes or no".to_owned()),
            };
            Ok(())
        })?;
        set_each(ships_to, "--free-shipping-from", "DE=50", &self.free_shipping_from, |to, typed| {
            to.free_from = typed.map(|sum| money::read(sum, &to.postage.currency)).transpose()?;
            Ok(())
        })
    }
}

/// Applies `--ships-to` to known rates. A place that stays keeps its tax and, in the same currency, its other amounts.
pub fn replace(known: &[ShippingRate], typed: Option<&str>, currency: &str) -> Result<Vec<ShippingRate>, CommandError> {
    let Some(typed) = typed else { return Ok(known.to_vec()) };

    let mut ships_to = parse("--ships-to", typed, currency)?;
    for to in ships_to.iter_mut().filter(|to| !to.not_shipped) {
        let Some(old) = known.iter().find(|old| old.code() == to.code()).cloned() else { continue };
        to.tax_percent = old.tax_percent;
        to.reduced_tax_percent = old.reduced_tax_percent;
        to.shipping_untaxed = old.shipping_untaxed;
        to.additional_postage = old.additional_postage.filter(|rate| rate.currency == currency);
        to.free_from = old.free_from.filter(|sum| sum.currency == currency);
    }
    Ok(ships_to)
}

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

/// Applies each `--country-tax`.
pub fn set_taxes(ships_to: &mut [ShippingRate], flags: &[String]) -> Result<(), CommandError> {
    set_each(ships_to, "--country-tax", "CH=0", flags, |to, typed| {
        to.tax_percent = typed.map(str::to_owned);
        Ok(())
    })
}

/// Applies flags of the form `COUNTRY=VALUE`. A country's own value wins over that for `EU`, and an empty one is `None`.
fn set_each(
    ships_to: &mut [ShippingRate],
    name: &str,
    example: &str,
    flags: &[String],
    set: impl Fn(&mut ShippingRate, Option<&str>) -> Result<(), String>,
) -> Result<(), CommandError> {
    let invalid = |why: String| {
        let advice = format!("use the format {name} {example}, with a country that you ship to");
        CommandError::new(Exit::Usage, format!("{name} is invalid"), why, advice)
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
            set(to, Some(rate).filter(|rate| !rate.is_empty())).map_err(invalid)?;
        }
    }
    Ok(())
}

/// One line for the countries that share their prices and a tax rate.
pub fn fields(ships_to: &[ShippingRate]) -> Vec<(&'static str, String)> {
    let mut groups: BTreeMap<_, Vec<&ShippingRate>> = BTreeMap::new();
    for to in ships_to.iter().filter(|to| !to.not_shipped) {
        let additional = to.additional_postage.as_ref().map(|postage| postage.amount);
        groups.entry((to.postage.amount, additional, &to.tax_percent, special_rates(to))).or_default().push(to);
    }
    let line = |group: Vec<&ShippingRate>| {
        let names: Vec<String> = group.iter().copied().map(name).collect();
        let ShippingRate { postage, additional_postage, tax_percent, .. } = group[0];
        let additional =
            additional_postage.as_ref().map(|rate| format!(" plus {} per further unit", money::show(rate)));
        let tax = tax_percent.as_ref().map(|percent| format!(", tax {percent} %")).unwrap_or_default();
        let price = money::show(postage) + &additional.unwrap_or_default();
        ("ships to", format!("{} for {price}{tax}{}", names.join(" "), special_rates(group[0])))
    };
    let excluded: Vec<String> = ships_to.iter().filter(|to| to.not_shipped).map(name).collect();
    let excluded = (!excluded.is_empty()).then(|| ("not shipped to", excluded.join(" ")));
    groups.into_values().map(line).chain(excluded).collect()
}

fn special_rates(to: &ShippingRate) -> String {
    let parts = [
        to.reduced_tax_percent.as_ref().map(|percent| format!(", reduced {percent} %")),
        to.shipping_untaxed.then(|| ", shipping untaxed".to_owned()),
        to.free_from.as_ref().map(|sum| format!(", free from {}", money::show(sum))),
    ];
    parts.into_iter().flatten().collect()
}

/// The line for the general tax rate, and for whether tax is added.
pub fn tax_field(percent: Option<&str>, is_added: bool) -> Option<(&'static str, String)> {
    let how = if is_added { "added" } else { "included" };
    let words = percent.map(|percent| format!("{percent} % {how}")).or_else(|| is_added.then(|| how.to_owned()));
    words.map(|words| ("tax", words))
}
