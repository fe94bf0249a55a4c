//! What a drop promises besides its units, in words: postage, pickup, the day of sending, the tax.

use std::collections::BTreeMap;

use jiff::Timestamp;
use livedrop_proto::input::address::Region;
use livedrop_proto::input::country::{EU, OTHER};
use livedrop_proto::rest::Money;
use livedrop_proto::rest::items::{ItemDetails, ShippingRate};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::pickup::PickupSlot;

use super::tax;
use crate::orders::countries;
use crate::render::format;
use crate::{t, text};

/// Whether the rates of a country depend on the state or province.
pub fn depends_on_region(rates: &[ShippingRate], country: &str) -> bool {
    rates.iter().any(|rate| rate.country == country && rate.region.is_some())
}

/// The rates that can apply to an address: at most one, unless they depend on a `region` that is not known yet.
pub fn possible_rates<'a>(rates: &'a [ShippingRate], country: &str, region: Option<&str>) -> Vec<&'a ShippingRate> {
    let is_open = |rate: &&ShippingRate| region.is_none() && rate.country == country && rate.region.is_some();
    let of_regions = rates.iter().filter(is_open).filter(|rate| !rate.not_shipped);
    ShippingRate::find(rates, country, region).into_iter().chain(of_regions).collect()
}

/// All of it in one line: `plus €4.90 shipping (Germany) · ships by 14 March · includes 19% tax`. With a `sku` it
/// stands beside the price of that item.
pub fn summary(drop: &Drop, sku: Option<&str>, now: Timestamp) -> String {
    if let Some(item) = drop.item_details.iter().find(|item| item.no_shipping && Some(item.sku.as_str()) == sku) {
        let delivery = match drop.pickup.as_ref().filter(|_| !item.download) {
            Some(pickup) if is_fully_booked(drop, now) => {
                text("terms-pickup-full").with("place", &pickup.place).to_string()
            }
            Some(pickup) => text("terms-pickup-only").with("place", &pickup.place).to_string(),
            None => t("item-needs-no-shipping").to_owned(),
        };
        return [delivery].into_iter().chain(tax::of_item(drop, sku)).collect::<Vec<_>>().join(" · ");
    }
    let ships_by = drop.ships_by.as_ref();
    let ships_by = ships_by.map(|day| text("terms-ships-by").with("day", format::day(now, day)).to_string());
    let pickup = drop.pickup.as_ref().filter(|_| !open_slots(drop, now).is_empty());
    let words = if drop.ships_to.is_empty() {
        "terms-pickup-only"
    } else if is_fully_booked(drop, now) {
        "terms-pickup-full"
    } else {
        "terms-pickup-too"
    };
    let pickup = pickup.map(|pickup| text(words).with("place", &pickup.place).to_string());
    let further = has_further_rates(drop).then(|| t("cart-shipping-grows").to_owned());
    let rates = drop.shipping_rates();
    let excluded = exclusions(&rates).map(|places| text("terms-not-shipped").with("places", places).to_string());
    let (postage, further) = match lowest_of_items(drop, &rates) {
        Some(postage) => (Some(postage), None),
        None => (lowest_postage(&rates), further),
    };
    let parts = [postage, further, free_shipping(&rates), excluded, ships_by, pickup, tax::of_item(drop, sku)];
    parts.into_iter().flatten().collect::<Vec<_>>().join(" · ")
}

/// The pickup slots that are not over.
pub fn open_slots(drop: &Drop, now: Timestamp) -> Vec<&PickupSlot> {
    let slots = drop.pickup.iter().flat_map(|pickup| &pickup.slots);
    slots.filter(|slot| format::parse_time(&slot.ends_at).is_some_and(|end| end > now)).collect()
}

/// The hours of a slot, and whether it is full.
pub fn slot_label(zone: &str, slot: &PickupSlot) -> String {
    let time = format::slot(zone, slot);
    if slot.full == Some(true) { text("pickup-slot-full").with("time", time).to_string() } else { time }
}

/// Whether the drop has pickup times that are not over, and all of them are full.
pub fn is_fully_booked(drop: &Drop, now: Timestamp) -> bool {
    let Some(pickup) = &drop.pickup else { return false };
    // A grid asks for each of its items, so as few times as possible are parsed.
    let has_open_slot = |is_full: bool| {
        let mut slots = pickup.slots.iter().filter(|slot| slot.full.unwrap_or(false) == is_full);
        slots.any(|slot| format::parse_time(&slot.ends_at).is_some_and(|end| end > now))
    };
    has_open_slot(true) && !has_open_slot(false)
}

/// Whether the item at this index can only be picked up, and all slots are over.
pub fn lacks_pickup_time(drop: &Drop, item: usize, now: Timestamp) -> bool {
    let is_never_shipped = drop.item_details.get(item).is_some_and(|details| details.must_be_picked_up(true));
    is_never_shipped && drop.pickup.is_some() && open_slots(drop, now).is_empty()
}

/// The time zone in which a drop's slots are shown.
pub fn zone(drop: &Drop) -> &str {
    drop.time_zone.as_deref().unwrap_or("UTC")
}

fn has_further_rates(drop: &Drop) -> bool {
    drop.ships_to.iter().any(|to| to.additional_postage.is_some())
}

/// `Germany €4.90; the rest of the EU €14.90`
fn postage_list(rates: &[ShippingRate]) -> String {
    let places = postage_by_place(rates).into_iter();
    let each = places.map(|(places, postage)| format!("{places} {}", format::money(postage)));
    each.collect::<Vec<_>>().join(t("list-separator"))
}

/// [`postage_list`], what each further unit adds, and what is excluded: `Germany €4.90. Each further item: Germany €1`.
pub fn shipping_rates(drop: &Drop) -> String {
    let rates = drop.shipping_rates();
    let mut list = postage_list(&rates);
    if has_further_rates(drop) {
        let mut further = rates.clone();
        for rate in &mut further {
            rate.postage.amount = rate.additional_postage.as_ref().map_or(0, |postage| postage.amount);
        }
        list = text("cart-shipping-rates").with("first", list).with("further", postage_list(&further)).to_string();
    }
    if let Some(items) = own_postage_list(drop).filter(|_| !list.is_empty()) {
        list = text("terms-rates-of-items").with("rates", list).with("items", items).to_string();
    }
    if let Some(sums) = free_shipping(&rates) {
        list = format!("{list}{}{sums}", t("list-separator"));
    }
    match exclusions(&rates) {
        Some(places) => text("terms-rates-except").with("rates", list).with("places", places).to_string(),
        None => list,
    }
}

pub fn free_shipping_of(drop: &Drop) -> Option<String> {
    free_shipping(&drop.shipping_rates())
}

/// `free shipping from €50 (Germany)`. The places are left out if all have the same sum.
fn free_shipping(rates: &[ShippingRate]) -> Option<String> {
    let mut groups: BTreeMap<u64, Vec<&ShippingRate>> = BTreeMap::new();
    for rate in rates {
        if let Some(sum) = &rate.free_from {
            groups.entry(sum.amount).or_default().push(rate);
        }
    }

    let served = rates.iter().filter(|rate| !rate.not_shipped).count();
    let mut sums = Vec::new();
    for group in groups.into_values() {
        let sum = format::money(group[0].free_from.as_ref()?);
        sums.push(if group.len() == served { sum } else { format!("{sum} ({})", place_names(&group, rates)) });
    }
    (!sums.is_empty()).then(|| text("terms-free-from-sum").with("sums", sums.join(", ")).to_string())
}

/// The name of a country or of a region, such as `Hawaii`.
fn place_name(rate: &ShippingRate) -> Option<&'static str> {
    match &rate.region {
        Some(code) => Region::find(&rate.country, code).map(Region::latin),
        None => countries::name(&rate.country),
    }
}

/// The rate that would apply to the place of `rate` without it. `None` if nothing would be shipped there.
fn wider_rate<'a>(rates: &'a [ShippingRate], rate: &ShippingRate) -> Option<&'a ShippingRate> {
    let country = if rate.region.is_some() { rate.country.as_str() } else { OTHER };
    ShippingRate::find(rates, country, None)
}

/// The places that are left out of a wider one: `Alaska, Hawaii`.
fn exclusions(rates: &[ShippingRate]) -> Option<String> {
    let excluded = rates.iter().filter(|rate| rate.not_shipped && wider_rate(rates, rate).is_some());
    let names: Vec<&str> = excluded.filter_map(place_name).collect();
    (!names.is_empty()).then(|| names.join(", "))
}

/// `shipping from €2, depending on the item`, if the drop ships and any item has an amount of its own.
fn lowest_of_items(drop: &Drop, rates: &[ShippingRate]) -> Option<String> {
    let usual =
        rates.iter().filter(|rate| !rate.not_shipped).map(|rate| &rate.postage).min_by_key(|rate| rate.amount)?;
    let shipped = || drop.item_details.iter().filter(|item| !item.no_shipping && !item.taken_down);
    shipped().find(|item| item.postage.is_some())?;
    let lowest = shipped().map(|item| item.postage.as_ref().unwrap_or(usual)).min_by_key(|postage| postage.amount)?;
    Some(text("terms-postage-by-item").with("price", format::money(lowest)).to_string())
}

/// `Vase (€15); Pattern (needs no shipping)`, for the items that do not have the drop's rates. A product whose items all have the
/// same is named once.
fn own_postage_list(drop: &Drop) -> Option<String> {
    let shown = || drop.item_details.iter().filter(|item| !item.taken_down);
    let mut entries: Vec<String> = Vec::new();
    for item in shown().filter(|item| item.postage.is_some() || item.no_shipping) {
        let is_alike = |other: &ItemDetails| other.postage == item.postage && other.no_shipping == item.no_shipping;
        let variants_differ = !shown().filter(|other| other.product_id == item.product_id).all(is_alike);
        let variant = item.variant.as_ref().filter(|_| variants_differ);
        let name = variant.map_or_else(|| item.name.clone(), |variant| format!("{}, {variant}", item.name));
        let is_picked_up = drop.pickup.is_some() && !item.download;
        let without_shipping = if is_picked_up { t("item-pickup-only") } else { t("item-needs-no-shipping") };
        let amount = item.postage.as_ref().map_or_else(|| without_shipping.to_owned(), format::money);
        let entry = format!("{name} ({amount})");
        if !entries.contains(&entry) {
            entries.push(entry);
        }
    }
    (!entries.is_empty()).then(|| entries.join(t("list-separator")))
}

fn lowest_postage(rates: &[ShippingRate]) -> Option<String> {
    let by_place = postage_by_place(rates);
    let (places, postage) = by_place.first()?;
    let has_regions = rates.iter().any(|rate| rate.region.is_some());
    let terms = match (postage.amount, by_place.len()) {
        (0, 1) => text("terms-free-postage"),
        (0, _) if has_regions => text("terms-free-postage-from-region"),
        (0, _) => text("terms-free-postage-from"),
        (_, 1) => text("terms-postage"),
        _ if has_regions => text("terms-postage-from-region"),
        _ => text("terms-postage-from"),
    };
    Some(terms.with("places", places).with("price", format::money(postage)).to_string())
}

/// Places with the same postage together, the cheapest first. A region that costs the same as its country is not named.
fn postage_by_place(rates: &[ShippingRate]) -> Vec<(String, &Money)> {
    let mut groups: BTreeMap<u64, Vec<&ShippingRate>> = BTreeMap::new();
    for rate in rates.iter().filter(|rate| !rate.not_shipped) {
        if rate.region.is_none() || wider_rate(rates, rate).is_none_or(|wider| wider.postage != rate.postage) {
            groups.entry(rate.postage.amount).or_default().push(rate);
        }
    }
    groups.into_values().map(|group| (place_names(&group, rates), &group[0].postage)).collect()
}

/// The names of some of the places in `rates`. Many of the EU are named as a whole if all others are served, too.
fn place_names(group: &[&ShippingRate], rates: &[ShippingRate]) -> String {
    let is_member =
        |rate: &ShippingRate| rate.region.is_none() && !rate.not_shipped && EU.contains(&rate.country.as_str());
    let is_all_served = rates.iter().filter(|rate| is_member(rate)).count() == EU.len();
    let whole = match group.iter().filter(|rate| is_member(rate)).count() {
        27 => Some(t("terms-eu")),
        // More than half, so that only one price can be that of the rest.
        14.. if is_all_served => Some(t("terms-rest-of-eu")),
        _ => None,
    };
    let is_only_rate = rates.iter().filter(|rate| !rate.not_shipped).count() == 1;
    let singles = group.iter().filter(|rate| whole.is_none() || !is_member(rate));
    let each = singles.filter_map(|rate| match rate.country.as_str() {
        OTHER if is_only_rate => Some(t("terms-all-countries")),
        OTHER => Some(t("terms-other-countries")),
        _ => place_name(rate),
    });
    whole.into_iter().chain(each).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use livedrop_proto::input::parse_shipping_rates;
    use livedrop_translations::Language;

    use super::*;

    fn ships_to(typed: &str) -> Vec<ShippingRate> {
        parse_shipping_rates(typed, "EUR").expect("the list is valid")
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
            ("US 8, US-CA 8, US-HI none", "plus €8 shipping (United States)", "United States €8"),
            (
                "US 8, US-AK 20",
                "plus €8 shipping (United States), more for some places",
                "United States €8; Alaska €20",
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
    fn free_shipping_names_its_places_unless_all_have_it() {
        let mut rates = ships_to("DE 4.90, other 24.90");
        assert_eq!(free_shipping(&rates), None);
        rates[0].free_from = Some(Money { amount: 5_000, currency: "EUR".to_owned() });
        assert_eq!(free_shipping(&rates).as_deref(), Some("free shipping from €50 (Germany)"));
        assert_eq!(free_shipping(&rates[..1]).as_deref(), Some("free shipping from €50"));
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
    fn only_places_that_a_wider_rate_would_cover_are_named_as_excluded() {
        assert_eq!(exclusions(&ships_to("US 8, US-HI none, RU none")).as_deref(), Some("Hawaii"));
        assert_eq!(exclusions(&ships_to("other 8, RU none")).as_deref(), Some("Russia"));
        assert_eq!(exclusions(&ships_to("US 8, other none")), None);
    }

    #[test]
    fn several_rates_are_possible_until_the_state_is_known() {
        let rates = ships_to("US 8, US-AK 20, US-HI none, other 30");
        let postages = |country: &str, region: Option<&str>| -> Vec<u64> {
            possible_rates(&rates, country, region).iter().map(|rate| rate.postage.amount).collect()
        };
        assert_eq!(postages("US", None), [800, 2_000]);
        assert_eq!(postages("US", Some("OR")), [800]);
        assert_eq!(postages("JP", None), [3_000]);
        assert!(postages("US", Some("HI")).is_empty());
    }
}
