//! What was typed over the rows of a drop's table.

use std::collections::{BTreeMap, HashMap};

use livedrop_proto::input::{parse_amount, parse_count};
use livedrop_proto::rest::Money;
use livedrop_proto::rest::drops::Item;
use livedrop_proto::rest::items::ItemChange;
use livedrop_proto::rest::models::Drop;
use livedrop_texts::{t, text};

use super::table::{Listed, ListedItem};
use crate::render::format;
use crate::studio::added_units;
use crate::studio::early_quantities::EarlyQuantity;
use crate::studio::field_errors::FieldErrors;

pub fn price_field(index: usize) -> String {
    format!("row_price{index}")
}

pub fn units_field(index: usize) -> String {
    format!("row_units{index}")
}

/// The value of a row's hidden field. The quantity of an edition's item is 1 while it is on sale.
pub fn shown(item: &ListedItem) -> String {
    format!("{} {} {}", item.details.price.amount, item.quantity, item.details.sku)
}

#[derive(Default)]
pub struct Edits {
    by_sku: BTreeMap<String, Edit>,
    /// Whether the products keep their prices.
    pub this_drop_only: bool,
    /// Whether the units that a lower quantity removes can be sold again.
    pub to_shelf: bool,
}

/// What the drop and its early access do not have yet.
pub struct Changes {
    pub own: Vec<ItemChange>,
    pub early: Vec<EarlyQuantity>,
}

/// The cells of one row that differ from what it showed.
pub struct Edit {
    shown_price: u64,
    shown_quantity: u64,
    shown_on_shelf: u64,
    /// Whether the seller has confirmed that an added unit is not the one-off piece that is away.
    pub is_another: bool,
    pub price: Option<String>,
    pub quantity: Option<String>,
}

impl Edits {
    pub fn receive(fields: &[(String, String)], drop: &Drop) -> Self {
        let values: HashMap<&str, &str> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
        let currency = &drop.product.price.currency;
        let read = |name: &str, shown: &str| {
            let index: usize = name.strip_prefix("row")?.parse().ok()?;
            let mut parts = shown.splitn(3, ' ');
            let shown_price: u64 = parts.next()?.parse().ok()?;
            let shown_quantity: u64 = parts.next()?.parse().ok()?;
            let sku = parts.next()?.to_owned();
            let price = values.get(price_field(index).as_str()).map(|typed| typed.trim());
            let price = price.filter(|typed| !parse_amount(typed, currency).is_ok_and(|it| it.amount == shown_price));
            let quantity = values.get(units_field(index).as_str()).map(|typed| typed.trim());
            let quantity = quantity.filter(|typed| !parse_count(typed).is_ok_and(|units| units == shown_quantity));
            let on_shelf = values.get(format!("row_shelf{index}").as_str());
            let edit = Edit {
                shown_price,
                shown_quantity,
                shown_on_shelf: on_shelf.and_then(|count| count.parse().ok()).unwrap_or_default(),
                is_another: values.contains_key(format!("row_another{index}").as_str()),
                price: price.map(str::to_owned),
                quantity: quantity.map(str::to_owned),
            };
            (price.is_some() || quantity.is_some()).then_some((sku, edit))
        };
        Edits {
            by_sku: fields.iter().filter_map(|(name, shown)| read(name, shown)).collect(),
            this_drop_only: values.contains_key("this_drop_only"),
            to_shelf: values.contains_key("to_shelf"),
        }
    }

    pub fn of(&self, sku: &str) -> Option<&Edit> {
        self.by_sku.get(sku)
    }

    /// Records why a row cannot be saved; the API checks the same again.
    pub fn check(&mut self, listed: &Listed, errors: &mut FieldErrors) -> Changes {
        let mut changes = Changes { own: Vec::new(), early: Vec::new() };
        let mut found = 0;
        for item in &listed.items {
            let Some(edit) = self.by_sku.get_mut(&item.details.sku) else { continue };
            found += 1;
            let mut change = ItemChange::builder().sku(item.details.sku.as_str()).build();
            if let Some(price) = edit.new_price(item, errors) {
                change.price = Some(price);
                change.this_drop_only = self.this_drop_only;
                change.expected_price = Some(item.details.price.clone());
            }
            match edit.new_quantity(item, errors) {
                None => {}
                Some(quantity) if listed.drop.is_timed_edition() => change.on_sale = Some(quantity > 0),
                Some(quantity) => {
                    change.stock = own_stock(item, quantity, &mut changes.early, errors);
                    change.expected_stock = Some(item.own.stock);
                    change.from_shelf = edit.units_from_shelf(item, quantity, errors);
                }
            }
            if change.price.is_some() || change.stock.is_some() || change.on_sale.is_some() {
                changes.own.push(change);
            }
        }
        if found < self.by_sku.len() {
            errors.add_general(t("table-item-removed"));
        }
        changes
    }
}

impl Edit {
    fn new_price(&self, item: &ListedItem, errors: &mut FieldErrors) -> Option<Money> {
        let field = price_field(item.index);
        let present = &item.details.price;
        let price = errors.parsed(&field, parse_amount(self.price.as_deref()?, &present.currency))?;
        if price == *present {
            return None;
        }
        if self.shown_price != present.amount {
            errors.add(&field, text("table-price-changed").with("price", format::money(present)));
        } else if item.own.held > 0 {
            errors.add(&field, text("table-price-held").with("price", format::money(present)));
        }
        Some(price)
    }

    /// The part of the added units that comes from the shelf. Records if the seller has seen another part, or may not know
    /// that the piece is away.
    fn units_from_shelf(&mut self, item: &ListedItem, quantity: u64, errors: &mut FieldErrors) -> Option<u64> {
        let supply = item.supply.as_ref()?;
        let field = units_field(item.index);
        let added = quantity.saturating_sub(item.quantity);
        let expected = added.min(self.shown_on_shelf);
        let present = added.min(supply.on_shelf);

        if present < expected {
            // Saving again must not turn the missing units into new ones.
            let lowered = quantity - (expected - present);
            self.quantity = Some(lowered.to_string());
            errors.add(&field, added_units::lowered(supply.on_shelf, lowered));
        } else if present > expected {
            errors.add(&field, text("items-shelf-grown").with("count", supply.on_shelf));
        } else if added > 0 && supply.question.is_some() && !self.is_another {
            errors.add(&field, t("items-error-another"));
        }
        (added > 0).then_some(present)
    }

    fn new_quantity(&self, item: &ListedItem, errors: &mut FieldErrors) -> Option<u64> {
        let field = units_field(item.index);
        let quantity = errors.parsed(&field, parse_count(self.quantity.as_deref()?))?;
        if quantity == item.quantity {
            return None;
        }
        if self.shown_quantity != item.quantity {
            errors.add(&field, text("table-quantity-changed").with("count", item.quantity));
        }
        Some(quantity)
    }
}

/// The stock that gives an item this quantity together with the units of its early access. Those are lowered only
/// once the drop has no free units of its own.
fn own_stock(
    item: &ListedItem,
    quantity: u64,
    lowered: &mut Vec<EarlyQuantity>,
    errors: &mut FieldErrors,
) -> Option<u64> {
    let early = item.counts.stock.saturating_sub(item.own.stock);
    let taken = item.counts.held + item.counts.sold;
    let own_taken = item.own.held + item.own.sold;
    let error = if quantity < taken {
        text("table-quantity-taken").with("count", taken)
    } else if quantity < early + own_taken {
        let wanted = quantity.saturating_sub(own_taken);
        let sku = item.details.sku.clone();
        lowered.push(EarlyQuantity { sku, field: units_field(item.index), shown: early, wanted });
        return Some(own_taken);
    } else if quantity > Item::UNLIMITED {
        text("table-quantity-most").with("count", Item::UNLIMITED)
    } else {
        return Some(quantity - early);
    };
    errors.add(&units_field(item.index), error);
    None
}

/// The field for the rest of a pointer into `/changes`.
pub fn field_of(drop: &Drop, changes: &[ItemChange], pointer: &[&str]) -> Option<String> {
    let change = changes.get(pointer.first()?.parse::<usize>().ok()?)?;
    let index = drop.items.iter().position(|item| item.sku == change.sku)?;
    Some(if pointer.get(1) == Some(&"price") { price_field(index) } else { units_field(index) })
}
