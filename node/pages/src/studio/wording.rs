//! Refused input, durations, drops and their items in words, for all forms of the studio.

use std::borrow::Cow;

use livedrop_proto::input::InputError;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::drops::{DEFAULT_SKU, Item};
use livedrop_proto::rest::items::ItemDetails;
use livedrop_proto::rest::models::Drop;
use livedrop_translations::{Text, t, text};

use crate::render::format;

/// Why the input of a field is refused: `Sizes: M is there twice.` `field` is the id of its name.
pub fn refusal_of(field: &'static str, why: impl Into<Text>) -> String {
    text("studio-refused").with("field", t(field)).with("why", why.into().to_string()).to_string()
}

/// The same for input that could not be parsed.
pub fn wrong_input(field: &'static str) -> impl Fn(InputError) -> String {
    move |why| refusal_of(field, translated(why))
}

/// What is wrong with an input, in the visitor's language.
pub fn translated(why: InputError) -> Text {
    why.translated(text, Text::with, Text::with)
}

/// `2 hours`, `10 minutes`, `90 seconds`: in the largest unit that is exact.
pub fn duration(seconds: u64) -> String {
    livedrop_pages_interface::durations::duration(seconds).to_string()
}

/// What the studio calls a drop. Early access has the same product as the sale to all.
pub fn drop_name(drop: &Drop) -> String {
    match drop.access.is_some() {
        true => text("inbox-early-access").with("product", drop.name()).to_string(),
        false => drop.name().to_owned(),
    }
}

/// The details of each of a drop's items, also if they are all variants of its product.
pub fn item_details(drop: &Drop) -> Cow<'_, [ItemDetails]> {
    if !drop.item_details.is_empty() {
        return Cow::Borrowed(&drop.item_details);
    }
    let details = |item: &Item| {
        ItemDetails::builder()
            .sku(item.sku.as_str())
            .product_id(drop.product.id.as_str())
            .name(drop.product.name.as_str())
            .maybe_variant(Some(item.sku.as_str()).filter(|sku| *sku != DEFAULT_SKU))
            .price(drop.product.price.clone())
            .maybe_picture_id(drop.product.pictures.first().cloned())
            .maybe_image_url(drop.product.image_url.clone())
            .build()
    };
    drop.items.iter().map(details).collect()
}

/// What tells an item from the others of its drop: `Tee · M`, or `M` if the drop names the product.
pub fn item_name(drop: &Drop, index: usize) -> String {
    match drop.item_details.get(index) {
        Some(ItemDetails { name, sku, .. }) if name.is_empty() => sku.clone(),
        Some(ItemDetails { name, variant: Some(variant), .. }) => format!("{name} · {variant}"),
        Some(details) => details.name.clone(),
        None => drop.items.get(index).map(|item| item.sku.clone()).unwrap_or_default(),
    }
}

/// `€24`, or `€24 – €64` if the prices differ.
pub fn price_range<'a>(prices: impl IntoIterator<Item = &'a Money>) -> Option<String> {
    let prices: Vec<&Money> = prices.into_iter().collect();
    let lowest = prices.iter().min_by_key(|price| price.amount)?;
    let highest = prices.iter().max_by_key(|price| price.amount).filter(|highest| *highest != lowest);
    Some(match highest {
        Some(highest) => format!("{} – {}", format::money(lowest), format::money(highest)),
        None => format::money(lowest),
    })
}

/// What the items of a drop cost. The summary, which is all that a list has, leaves out what is reserved or sold.
pub fn drop_price(drop: &Drop) -> String {
    let summary = drop.item_summary.iter().flat_map(|summary| [&summary.lowest_price, &summary.highest_price]);
    let prices = summary.chain(drop.item_details.iter().map(|item| &item.price));
    price_range(prices).unwrap_or_else(|| format::money(&drop.product.price))
}

#[cfg(test)]
mod tests {
    use livedrop_proto::input::parse_sizes;
    use livedrop_translations::Language;

    use super::*;

    #[test]
    fn durations_are_exact() {
        let written = [86_400, 3_600, 5_400, 90, 10].map(duration);
        assert_eq!(written, ["24 hours", "1 hour", "90 minutes", "90 seconds", "10 seconds"]);
    }

    #[test]
    fn a_refusal_follows_the_name_of_its_field() {
        let why = parse_sizes("M 1, M 2").expect_err("M is there twice");
        assert_eq!(wrong_input("stock-variant")(why.clone()), format!("Variant: {why}."));
        let french = Language::French.within(|| refusal_of("stock-variant", "M"));
        assert_eq!(french, "Variante\u{a0}: M.");
    }
}
