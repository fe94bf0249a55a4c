//! A product with its counts, as lists show it.

use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::Product;
use livedrop_proto::rest::moves::UnitsInDrop;
use livedrop_proto::rest::shelf::{Shelf, ShelfCount};
use livedrop_translations::{t, text};

use crate::render::format;
use crate::render::html::{self, HtmlText};
use crate::views::product_image::ProductImage;

/// Up to so many variants have a line each in a list. Further ones are chosen from a menu.
const VARIANT_LINES_MAX: usize = 12;

pub struct ProductRow {
    pub id: String,
    pub name: String,
    pub thumbnail: String,
    pub price: String,
    pub is_draft: bool,
    pub is_unlisted: bool,
    /// Whether it is a one-off piece that the seller no longer has.
    pub is_sold_piece: bool,
    pub total: Units,
    /// Empty until a shop that was upgraded has counted its units.
    pub counts: Vec<VariantRow>,
    pub drops: Vec<DropLink>,
}

impl ProductRow {
    pub fn new(product: &Product, shelf: Option<&Shelf>) -> Self {
        let counts = shelf.map(|shelf| shelf.counts.as_slice()).unwrap_or_default();
        let total = Units::of(counts);
        ProductRow {
            id: product.id.clone(),
            name: product.name.clone(),
            thumbnail: ProductImage::of(product).url(160),
            price: format::money(&product.price),
            is_draft: product.draft,
            is_unlisted: product.unlisted,
            is_sold_piece: shelf.is_some_and(|shelf| shelf.one_off) && !total.has_unsold(),
            total,
            counts: counts.iter().map(VariantRow::of).collect(),
            drops: drops_of(counts).iter().map(DropLink::of).collect(),
        }
    }

    pub fn action(&self) -> String {
        format!("/studio/products/{}/shelf", self.id)
    }

    pub fn has_variant_lines(&self) -> bool {
        (2..=VARIANT_LINES_MAX).contains(&self.counts.len())
    }

    /// The variant to preselect, if no other can come back. Among several the seller has to choose.
    pub fn only_variant_away(&self) -> Option<&str> {
        let away: Vec<&VariantRow> = self.counts.iter().filter(|count| count.units.can_come_back()).collect();
        if let [only] = away[..] { Some(&only.name) } else { None }
    }

    pub fn needs_check(&self) -> bool {
        self.counts.iter().any(|count| count.needs_check)
    }
}

pub struct VariantRow {
    /// Empty for units without a variant.
    pub name: String,
    pub units: Units,
    pub needs_check: bool,
}

impl VariantRow {
    fn of(count: &ShelfCount) -> Self {
        VariantRow {
            name: count.variant.clone().unwrap_or_default(),
            units: Units::of(std::slice::from_ref(count)),
            needs_check: count.needs_check,
        }
    }

    pub fn label(&self) -> &str {
        if self.name.is_empty() { t("shelf-no-variant") } else { &self.name }
    }
}

#[derive(Default)]
pub struct Units {
    pub on_shelf: u64,
    pub in_drops: u64,
    sold: u64,
    pub gone: u64,
}

/// One number of a row, which screen readers get in words.
pub struct Column {
    pub units: u64,
    pub words: String,
}

impl Column {
    fn new(text_id: &'static str, units: u64) -> Self {
        Column { units, words: text(text_id).with("count", units).to_string() }
    }
}

impl Units {
    fn of(counts: &[ShelfCount]) -> Self {
        let mut units = Units::default();
        for count in counts {
            units.on_shelf += count.on_shelf;
            units.in_drops += count.in_drops();
            units.sold += count.sold;
            units.gone += count.gone;
        }
        units
    }

    pub fn has_unsold(&self) -> bool {
        self.on_shelf + self.in_drops > 0
    }

    pub fn can_come_back(&self) -> bool {
        self.sold + self.gone > 0
    }

    pub fn columns(&self) -> Vec<Column> {
        vec![
            Column::new("shelf-units-on-shelf", self.on_shelf),
            Column::new("shelf-units-in-drop", self.in_drops),
            Column::new("catalog-sold-units", self.sold),
        ]
    }

    /// Such as "4 on the shelf · 1 in a drop". To fit one line, it names what is sold or gone only if nothing is left.
    pub fn summary(&self) -> String {
        let on_shelf = Column::new("shelf-units-on-shelf", self.on_shelf);
        let mut columns = if self.has_unsold() {
            vec![on_shelf, Column::new("shelf-units-in-drop", self.in_drops)]
        } else if self.can_come_back() {
            vec![Column::new("catalog-sold-units", self.sold), Column::new("shelf-units-gone", self.gone)]
        } else {
            return on_shelf.words;
        };

        columns.retain(|column| column.units > 0);
        let parts: Vec<String> = columns.into_iter().map(|column| column.words).collect();
        parts.join(" · ")
    }
}

/// A drop that has units of a product.
pub struct DropLink {
    pub id: String,
    pub name: String,
    pub text: HtmlText,
}

impl DropLink {
    fn of(place: &UnitsInDrop) -> Self {
        let said = match (place.units, place.status) {
            (None, _) => html::t("catalog-in-edition"),
            (Some(units), DropStatus::Upcoming) => html::t("catalog-planned").with("count", units),
            (Some(units), DropStatus::Paused) => html::t("catalog-paused").with("count", units),
            (Some(units), _) => html::t("catalog-on-sale").with("count", units),
        };
        DropLink { id: place.drop_id.clone(), name: place.name.clone(), text: said.with("drop", &place.name) }
    }
}

/// Each drop once, with the units of all variants.
fn drops_of(counts: &[ShelfCount]) -> Vec<UnitsInDrop> {
    let mut drops: Vec<UnitsInDrop> = Vec::new();
    for place in counts.iter().flat_map(|count| &count.drops) {
        match drops.iter_mut().find(|known| known.drop_id == place.drop_id) {
            Some(known) => known.units = known.units.map(|units| units + place.units.unwrap_or_default()),
            None => drops.push(place.clone()),
        }
    }
    drops
}
