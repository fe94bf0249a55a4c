//! What mails and alerts have in common: the language of their reader, times, amounts and the names of drops.

use std::collections::BTreeSet;

use livedrop_domain::catalogue::products;
use livedrop_domain::people::accounts::Account;
use livedrop_domain::selling::drops::{self, Drop, Slot, representative};
use livedrop_domain::{FatalError, Timestamp, View};
use livedrop_proto::input::single_line;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::lines::OrderLine;
use livedrop_proto::rest::money::minor_digits;
use livedrop_serializers::format::{self, time_zone};
use livedrop_translations::{Language, TimeStyle};

/// The longest name in a subject or greeting, in characters.
const NAME_MAX: usize = 60;

/// The language that the owner of an account reads; English if it is unknown.
pub fn language_of(account: &Account) -> Language {
    account.language.as_deref().and_then(Language::from_code).unwrap_or_default()
}

/// `Friday, 5 March, 18:00 (Europe/Berlin)`, in the time zone of the drop.
pub fn moment(at: Timestamp, drop: &Drop, style: TimeStyle) -> String {
    let (zone, place) = time_zone(drop);
    format!("{} ({place})", livedrop_translations::time(&instant(at).to_zoned_datetime(zone), style))
}

/// The day and the hours of a slot, in the time zone of the drop.
pub fn pickup_time(slot: Slot, drop: &Drop) -> String {
    let (zone, place) = time_zone(drop);
    format!(
        "{} ({place})",
        livedrop_translations::period(&instant(slot.starts_at).to_zoned_datetime(zone), instant(slot.ends_at))
    )
}

pub fn instant(at: Timestamp) -> jiff::Timestamp {
    i64::try_from(at.0).ok().and_then(|ms| jiff::Timestamp::from_millisecond(ms).ok()).unwrap_or_default()
}

/// `€49.50`, `49,50 €`, as on pages.
pub fn money(money: &Money) -> String {
    livedrop_translations::money(money.amount, minor_digits(&money.currency), &money.currency)
}

/// The title of a drop, or else the name of the product that stands for it.
pub fn drop_name(view: &dyn View, drop: &Drop) -> Result<String, FatalError> {
    match &drop.options.title {
        Some(title) => Ok(title.clone()),
        None => Ok(products::get(view, representative(drop))?.map(|product| product.name).unwrap_or_default()),
    }
}

/// What the items of a drop cost that can still be bought.
pub struct Prices {
    pub lowest: String,
    /// Whether some cost more.
    pub vary: bool,
    pub products: usize,
}

impl Prices {
    pub fn of(view: &dyn View, drop: &Drop) -> Result<Self, FatalError> {
        let stock = drops::expected_stock(view, drop)?;
        let prices = drop.price_range(&stock, None);
        let products = drop.advertised_items(&stock, None).into_iter().map(|item| drop.product_and_price(item).0);
        Ok(Prices {
            lowest: money(&format::money(prices.lowest)),
            vary: prices.lowest != prices.highest,
            products: products.collect::<BTreeSet<_>>().len().max(1),
        })
    }
}

/// A name as people have typed it: in one line, and not too long.
pub fn name(text: &str) -> String {
    let line = single_line(text).split_whitespace().collect::<Vec<_>>().join(" ");
    match line.char_indices().nth(NAME_MAX) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line,
    }
}

/// `2 × Hoodie, M`.
pub fn line_label(units: u32, line: &OrderLine) -> String {
    format!("{units} × {}", item_label(line))
}

/// `Hoodie, M`.
pub fn item_label(line: &OrderLine) -> String {
    variant_label(line.product.as_deref().unwrap_or_default(), line.variant.as_deref())
}

pub fn variant_label(product: &str, variant: Option<&str>) -> String {
    match variant {
        Some(variant) => format!("{}, {}", name(product), name(variant)),
        None => name(product),
    }
}
