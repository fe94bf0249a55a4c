//! What a drop promises besides its units, in words: postage, pickup, the day of sending, the included tax.

use std::collections::BTreeMap;

use jiff::Timestamp;
use livedrop_proto::input::country::{EU, OTHER};
use livedrop_proto::rest::Money;
use livedrop_proto::rest::delivery::Destination;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::pickup::PickupSlot;

use crate::orders::countries;
use crate::render::format;
use crate::{t, text};

/// The destination for a country, if the drop is sent there.
pub fn destination<'a>(ships_to: &'a [Destination], country: &str) -> Option<&'a Destination> {
    let find = |code: &str| ships_to.iter().find(|to| to.country == code);
    find(country).or_else(|| find(OTHER))
}

/// All of it in one line: `plus €4.90 shipping (Germany) · ships by 14 March · includes 19% tax`.
pub fn summary(drop: &Drop, now: Timestamp) -> String {
    let ships_by = drop.ships_by.as_ref();
    let ships_by = ships_by.map(|day| text("terms-ships-by").with("day", format::day(now, day)).to_string());
    let pickup = drop.pickup.as_ref().filter(|_| !open_slots(drop, now).is_empty());
    let words = if drop.ships_to.is_empty() { "terms-pickup-only" } else { "terms-pickup-too" };
    let pickup = pickup.map(|pickup| text(words).with("place", &pickup.place).to_string());
    let further = (!drop.additional_postage.is_empty()).then(|| t("cart-shipping-grows").to_owned());
    let parts = [lowest_postage(&drop.ships_to), further, ships_by, pickup, included_tax(drop, None)];
    parts.into_iter().flatten().collect::<Vec<_>>().join(" · ")
}

/// The pickup slots that are not over.
pub fn open_slots(drop: &Drop, now: Timestamp) -> Vec<&PickupSlot> {
    let slots = drop.pickup.iter().flat_map(|pickup| &pickup.slots);
    slots.filter(|slot| format::parse_time(&slot.ends_at).is_some_and(|end| end > now)).collect()
}

/// The time zone in which a drop's slots are shown.
pub fn zone(drop: &Drop) -> &str {
    drop.time_zone.as_deref().unwrap_or("UTC")
}

/// `Germany €4.90; the rest of the EU €14.90`
pub fn postage_list(ships_to: &[Destination]) -> String {
    let places = postage_by_place(ships_to).into_iter();
    let each = places.map(|(places, postage)| format!("{places} {}", format::money(postage)));
    each.collect::<Vec<_>>().join(t("list-separator"))
}

/// [`postage_list`], and what each further unit adds: `Germany €4.90. Each further item: Germany €1`.
pub fn shipping_rates(drop: &Drop) -> String {
    let first = postage_list(&drop.ships_to);
    if drop.additional_postage.is_empty() {
        return first;
    }
    let further = drop.shipping_rates().into_iter().map(|rate| Destination {
        postage: rate.additional_postage.unwrap_or(Money { amount: 0, ..rate.postage }),
        country: rate.country,
        tax_percent: None,
    });
    let further = postage_list(&further.collect::<Vec<_>>());
    text("cart-shipping-rates").with("first", first).with("further", further).to_string()
}

/// `includes 19% tax`, if the seller has set a rate: that of a country, or of all places that the drop is sent to.
pub fn included_tax(drop: &Drop, country: Option<&str>) -> Option<String> {
    let general = drop.tax_percent.as_deref();
    let places: Vec<&Destination> = match country {
        Some(country) => destination(&drop.ships_to, country).into_iter().collect(),
        None => drop.ships_to.iter().collect(),
    };
    let mut rates: Vec<Option<&str>> = places.iter().map(|to| to.tax_percent.as_deref().or(general)).collect();
    rates.extend((country.is_none() && drop.pickup.is_some()).then_some(general));
    rates.sort_unstable();
    rates.dedup();
    match rates[..] {
        [] | [_] => tax_at(rates.first().copied().unwrap_or(general)),
        _ => Some(t("terms-tax").to_owned()),
    }
}

/// `includes 19% tax`, unless the rate is absent or zero.
pub fn tax_at(rate: Option<&str>) -> Option<String> {
    let rate = rate.filter(|rate| *rate != "0")?;
    Some(text("terms-tax-rate").with("rate", format::decimal(rate)).to_string())
}

fn lowest_postage(ships_to: &[Destination]) -> Option<String> {
    let by_place = postage_by_place(ships_to);
    let (places, postage) = by_place.first()?;
    let terms = match (postage.amount, by_place.len()) {
        (0, 1) => text("terms-free-postage"),
        (0, _) => text("terms-free-postage-from"),
        (_, 1) => text("terms-postage"),
        _ => text("terms-postage-from"),
    };
    Some(terms.with("places", places).with("price", format::money(postage)).to_string())
}

/// Countries with the same postage together, the cheapest first.
fn postage_by_place(ships_to: &[Destination]) -> Vec<(String, &Money)> {
    let mut groups: BTreeMap<u64, (&Money, Vec<&str>)> = BTreeMap::new();
    for to in ships_to {
        groups.entry(to.postage.amount).or_insert_with(|| (&to.postage, Vec::new())).1.push(&to.country);
    }
    groups.into_values().map(|(postage, codes)| (place_names(&codes, ships_to), postage)).collect()
}

/// The names of some of the countries in `ships_to`. Many of the EU are named as a whole if all others are served, too.
fn place_names(codes: &[&str], ships_to: &[Destination]) -> String {
    let in_eu = codes.iter().filter(|code| EU.contains(code)).count();
    let is_all_served = ships_to.iter().filter(|to| EU.contains(&to.country.as_str())).count() == EU.len();
    let whole = match in_eu {
        27 => Some(t("terms-eu")),
        // More than half, so that only one price can be that of the rest.
        14.. if is_all_served => Some(t("terms-rest-of-eu")),
        _ => None,
    };
    let each = codes.iter().filter(|code| whole.is_none() || !EU.contains(code)).filter_map(|code| match *code {
        OTHER if ships_to.len() == 1 => Some(t("terms-all-countries")),
        OTHER => Some(t("terms-other-countries")),
        code => countries::name(code),
    });
    whole.into_iter().chain(each).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use livedrop_proto::input::parse_ships_to;
    use livedrop_texts::Language;

    use super::*;

    fn ships_to(typed: &str) -> Vec<Destination> {
        parse_ships_to(typed, "EUR").expect("the list is valid")
    }

    #[test]
    fn buyers_read_the_lowest_postage_and_all_places() {
        for (typed, lowest, list) in [
            ("DE 4.90", "plus €4.90 shipping (Germany)", "Germany €4.90"),
            ("other 0", "free shipping (all countries)", "all countries €0"),
            (
                "DE 4.90, AT 9.90, EU 14.90, other 24.90",
                "plus €4.90 shipping (Germany), more for other countries",
                "Germany €4.90; Austria €9.90; the rest of the EU €14.90; all other countries €24.90",
            ),
            ("EU 9, CH 9", "plus €9 shipping (the EU, Switzerland)", "the EU, Switzerland €9"),
        ] {
            let ships_to = ships_to(typed);
            assert_eq!(lowest_postage(&ships_to).as_deref(), Some(lowest), "{typed}");
            assert_eq!(postage_list(&ships_to), list, "{typed}");
        }
        assert_eq!(lowest_postage(&[]), None);
    }

    #[test]
    fn only_one_price_is_that_of_the_rest_of_the_eu() {
        let near: String = EU.iter().take(13).map(|code| format!("{code} 9, ")).collect();
        let list = postage_list(&ships_to(&format!("{near}EU 14")));
        assert!(list.starts_with("Austria, Belgium, ") && list.ends_with(" €9; the rest of the EU €14"), "{list}");
    }

    #[test]
    fn terms_are_in_the_language_of_the_page() {
        let ships_to = ships_to("DE 4.90, other 24.90");
        let german = Language::German.within(|| (lowest_postage(&ships_to), postage_list(&ships_to)));
        let lowest = "zzgl. 4,90\u{a0}€ Versand (Deutschland), mehr in andere Länder";
        let list = "Deutschland 4,90\u{a0}€; alle anderen Länder 24,90\u{a0}€";
        assert_eq!(german, (Some(lowest.to_owned()), list.to_owned()));
        let french = Language::French.within(|| postage_list(&ships_to));
        assert_eq!(french, "Allemagne 4,90\u{a0}€\u{a0}; tous les autres pays 24,90\u{a0}€");
    }

    #[test]
    fn a_country_without_an_entry_has_the_postage_of_all_others() {
        let ships_to = ships_to("DE 4.90, other 24.90");
        let postage = |country: &str| destination(&ships_to, country).map(|to| to.postage.amount);
        assert_eq!((postage("DE"), postage("JP")), (Some(490), Some(2_490)));
        assert_eq!(destination(&ships_to[..1], "JP"), None);
    }
}
