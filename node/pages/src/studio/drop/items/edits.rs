//! What was typed over the rows of a drop's table.

use std::collections::{BTreeMap, HashMap};

use livedrop_proto::input::{parse_amount, parse_count};
use livedrop_proto::rest::Money;
use livedrop_proto::rest::drops::Item;
use livedrop_proto::rest::items::ItemChange;
use livedrop_proto::rest::models::Drop;
use livedrop_translations::{t, text};

use super::table::{Listed, ListedItem};
use crate::render::format;
use crate::studio::added_units::{self, AddedUnits, MADE_MORE, MOVE_NOW, Supply};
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
    format!("{} {} {} {}", item.details.price.amount, item.quantity, item.left, item.details.sku)
}

#[derive(Default)]
pub struct Edits {
    by_sku: BTreeMap<String, Edit>,
    /// Whether the products keep their prices.
    pub this_drop_only: bool,
    /// The answer to the question about new units.
    pub made_more: String,
    pub move_now: bool,
    /// Whether the seller still has the units that she takes off. Otherwise they are gone.
    pub to_shelf: bool,
    /// How many units were sold elsewhere, as typed on the page of one item.
    pub sold_elsewhere: Option<String>,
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
    shown_left: u64,
    shown_supply: Supply,
    pub price: Option<String>,
    /// How many are to be left.
    pub quantity: Option<String>,
}

impl Edits {
    pub fn receive(fields: &[(String, String)], drop: &Drop) -> Self {
        let values: HashMap<&str, &str> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
        let currency = &drop.product.price.currency;
        let read = |name: &str, shown: &str| {
            let index: usize = name.strip_prefix("row")?.parse().ok()?;
            let mut parts = shown.splitn(4, ' ');
            let shown_price: u64 = parts.next()?.parse().ok()?;
            let shown_quantity: u64 = parts.next()?.parse().ok()?;
            let shown_left: u64 = parts.next()?.parse().ok()?;
            let sku = parts.next()?.to_owned();
            let price = values.get(price_field(index).as_str()).map(|typed| typed.trim());
            let price = price.filter(|typed| !parse_amount(typed, currency).is_ok_and(|it| it.amount == shown_price));
            let quantity = values.get(units_field(index).as_str()).map(|typed| typed.trim());
            let is_as_shown = |typed: &str| match typed {
                "" => shown_quantity > Item::UNLIMITED / 2,
                typed => parse_count(typed).is_ok_and(|units| units == shown_left),
            };
            let quantity = quantity.filter(|typed| !is_as_shown(typed));
            let supply = values.get(format!("row_shelf{index}").as_str());
            let edit = Edit {
                shown_price,
                shown_quantity,
                shown_left,
                shown_supply: supply.and_then(|carried| Supply::parse(carried)).unwrap_or_default(),
                price: price.map(str::to_owned),
                quantity: quantity.map(str::to_owned),
            };
            (price.is_some() || quantity.is_some()).then_some((sku, edit))
        };
        Edits {
            by_sku: fields.iter().filter_map(|(name, shown)| read(name, shown)).collect(),
            this_drop_only: values.contains_key("this_drop_only"),
            made_more: values.get(MADE_MORE).copied().unwrap_or_default().to_owned(),
            move_now: values.contains_key(MOVE_NOW),
            to_shelf: values.contains_key("to_shelf"),
            sold_elsewhere: sold_elsewhere(&values),
        }
    }

    pub fn has_changed_rows(&self) -> bool {
        !self.by_sku.is_empty()
    }

    pub fn of(&self, sku: &str) -> Option<&Edit> {
        self.by_sku.get(sku)
    }

    /// What the rows mean for the seller's stock, as they are shown now. `only` is the item of a page that has no others.
    pub fn added_units(&self, listed: &Listed, only: Option<&ListedItem>) -> AddedUnits {
        let mut added = AddedUnits::default();
        for item in listed.items.iter().filter(|item| only.is_none_or(|only| only.index == item.index)) {
            let Some(supply) = &item.supply else { continue };
            let typed = self.of(&item.details.sku).and_then(|edit| parse_count(edit.quantity.as_deref()?).ok());
            added.add(item.name(), supply, item.left, typed.unwrap_or_default().saturating_sub(item.left));
        }
        added
    }

    /// Records why a row cannot be saved; the API checks the same again.
    pub fn check(&mut self, listed: &Listed, added: &mut AddedUnits, errors: &mut FieldErrors) -> Changes {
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
                Some(Item::UNLIMITED) if item.details.download => {
                    change.stock = own_stock(item, Item::UNLIMITED, &mut changes.early, errors);
                }
                Some(quantity) => {
                    change.stock = own_stock(item, quantity, &mut changes.early, errors);
                    change.expected_stock = Some(item.own.stock);
                    let units = quantity.saturating_sub(item.quantity);
                    change.from_shelf = edit.units_at_hand(item, units, errors);
                    change.take_over = edit.shown_supply.takes_over(units);
                    added.add(item.name(), &edit.shown_supply, edit.shown_left, units);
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

/// A typed number counts whichever button is pressed. Without one, *Sold elsewhere* stands for one unit.
fn sold_elsewhere(values: &HashMap<&str, &str>) -> Option<String> {
    let is_pressed = values.get("kind") == Some(&"sold_elsewhere");
    match values.get("units").map_or("", |typed| typed.trim()) {
        "" if is_pressed => Some("1".to_owned()),
        "" | "0" if !is_pressed => None,
        typed => Some(typed.to_owned()),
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

    /// The part of the added units that the seller has already. Records if she has seen another part.
    fn units_at_hand(&mut self, item: &ListedItem, added: u64, errors: &mut FieldErrors) -> Option<u64> {
        let supply = item.supply.as_ref()?;
        let field = units_field(item.index);
        let expected = added.min(self.shown_supply.at_hand());
        let present = added.min(supply.at_hand());

        if present < expected {
            // Saving again must not turn the missing units into new ones.
            let lowered = item.left + added - (expected - present);
            self.quantity = Some(lowered.to_string());
            errors.add(&field, added_units::lowered(item.left + supply.at_hand(), lowered));
        } else if present > expected {
            errors.add(&field, text("items-shelf-grown").with("count", item.left + supply.at_hand()));
        }
        (added > 0).then_some(present)
    }

    /// All its units, sold ones included. What was bought while the page was open is among those that she has counted.
    fn new_quantity(&self, item: &ListedItem, errors: &mut FieldErrors) -> Option<u64> {
        if item.details.download && self.quantity.as_deref() == Some("") {
            return Some(Item::UNLIMITED);
        }

        let field = units_field(item.index);
        let left = errors.parsed(&field, parse_count(self.quantity.as_deref()?))?;
        let taken = item.quantity - item.left;
        let quantity = self.shown_quantity.saturating_sub(self.shown_left).saturating_add(left).max(taken);
        if quantity == item.quantity {
            return None;
        }

        if self.shown_quantity != item.quantity {
            errors.add(&field, text("table-quantity-changed").with("count", item.left));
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
    let own_taken = item.own.held + item.own.sold;
    if quantity > Item::UNLIMITED {
        errors.add(&units_field(item.index), text("table-quantity-most").with("count", Item::UNLIMITED));
        return None;
    }
    if quantity >= early + own_taken {
        return Some(quantity - early);
    }

    let wanted = quantity.saturating_sub(own_taken);
    lowered.push(EarlyQuantity { sku: item.details.sku.clone(), field: units_field(item.index), shown: early, wanted });
    Some(own_taken)
}

/// The field for the rest of a pointer into `/changes`.
pub fn field_of(drop: &Drop, changes: &[ItemChange], pointer: &[&str]) -> Option<String> {
    let change = changes.get(pointer.first()?.parse::<usize>().ok()?)?;
    let index = drop.items.iter().position(|item| item.sku == change.sku)?;
    Some(if pointer.get(1) == Some(&"price") { price_field(index) } else { units_field(index) })
}
