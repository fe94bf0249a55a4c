//! The lines of an order as pages show them, to its buyer and to its seller.

use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::join_all;
use livedrop_proto::rest::drops::{DEFAULT_SKU, ReadDrop};
use livedrop_proto::rest::lines::{LineUnits, OrderLine};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::{Consistency, Money};

use crate::drop_page::TileShape;
use crate::serving::request_context::RequestContext;
use crate::text;
use crate::views::product_image::ProductImage;

const PICTURE_WIDTH: u32 = 160;
/// The tiles of a drop have this width too, so the browser often has the photo already.
const PHOTO_WIDTH: u32 = 480;

pub struct LineView {
    pub line: OrderLine,
    pub product: String,
    /// Empty if the product's name says all.
    pub variant: String,
    /// The URL of a thumbnail.
    pub picture: String,
    /// Absent unless the picture was uploaded.
    picture_id: Option<String>,
    /// The price of all its units.
    pub amount: Money,
    /// How many of its units are to deliver, delivered and refunded, as far as the status of the order does not say it.
    pub unit_counts: Vec<String>,
}

impl LineView {
    /// The URL of the picture in a larger size, if there is one.
    pub fn photo(&self) -> String {
        match &self.picture_id {
            Some(id) => format!("/pictures/{id}/{PHOTO_WIDTH}"),
            None => self.picture.clone(),
        }
    }

    /// `Heron Tee, L`
    pub fn name(&self) -> String {
        if self.variant.is_empty() { self.product.clone() } else { format!("{}, {}", self.product, self.variant) }
    }

    pub fn removal_question(&self) -> String {
        crate::text("cart-confirm-remove").with("item", self.name()).to_string()
    }

    /// `2 × Heron Tee, L`, without the number for one unit.
    pub fn label(&self) -> String {
        if self.line.quantity > 1 { format!("{} × {}", self.line.quantity, self.name()) } else { self.name() }
    }

    /// For the seller, whose products can have the same name: the product's SKU, or else the item's, unless the name has
    /// that already.
    pub fn sku(&self) -> Option<&str> {
        if let Some(sku) = &self.line.product_sku {
            return Some(sku);
        }
        let sku = self.line.sku.as_str();
        (sku != DEFAULT_SKU && sku != self.product && !self.variant.ends_with(sku)).then_some(sku)
    }
}

/// The proportions that suit most photos of these lines.
pub fn photo_shape(context: &RequestContext, lines: &[LineView]) -> TileShape {
    TileShape::of_pictures(context, lines.iter().filter_map(|view| view.picture_id.as_deref()))
}

/// The product and variant of each line. Lines that would read the same get their sku.
pub fn distinct_names(lines: &[OrderLine]) -> Vec<(String, String)> {
    distinct(lines.iter().map(|line| {
        (line.product.as_deref().unwrap_or(&line.sku), line.variant.as_deref().unwrap_or_default(), line.sku.as_str())
    }))
}

/// As [`distinct_names`], for the product, variant and sku of anything.
pub fn distinct<'a>(items: impl Iterator<Item = (&'a str, &'a str, &'a str)> + Clone) -> Vec<(String, String)> {
    let mut skus: BTreeMap<(&str, &str), BTreeSet<&str>> = BTreeMap::new();
    for (product, variant, sku) in items.clone() {
        skus.entry((product, variant)).or_default().insert(sku);
    }
    let name = |(product, variant, sku): (&'a str, &'a str, &'a str)| {
        let variant = match skus[&(product, variant)].len() {
            1 => variant.to_owned(),
            _ if variant.is_empty() => sku.to_owned(),
            _ => format!("{variant}, {sku}"),
        };
        (product.to_owned(), variant)
    };
    items.map(name).collect()
}

/// Whether a withdrawal notice names some units instead of the whole order.
pub fn is_partly_withdrawn(lines: &[OrderLine]) -> bool {
    lines.iter().any(|line| line.withdrawn_units.is_some())
}

/// Whether some units have left the seller, and others are still to follow.
pub fn is_partly_delivered(lines: &[OrderLine]) -> bool {
    lines.iter().any(|line| line.delivered_units.is_some()) && lines.iter().any(|line| line.units_to_deliver() > 0)
}

/// `2 × Heron Tee, L; 1 × Cap`, with the `units` of each line. Lines without any are left out.
pub fn list_units(lines: &[LineView], units: impl Fn(&OrderLine) -> u32) -> String {
    let named = lines.iter().filter(|view| units(&view.line) > 0);
    let labels: Vec<String> = named.map(|view| format!("{} × {}", units(&view.line), view.name())).collect();
    labels.join(crate::t("list-separator"))
}

/// The units of a line that are among `named`.
pub fn units_in(named: &[LineUnits], line: &OrderLine) -> u32 {
    named.iter().find(|named| named.sku == line.sku).map_or(0, |named| named.units)
}

/// Empty unless the units of the order are in different states.
fn unit_counts(line: &OrderLine, is_mixed: bool) -> Vec<String> {
    let counts = [
        ("line-units-to-deliver", line.owed_units),
        ("line-units-delivered", line.delivered_units.map(|units| units.min(line.units_left()))),
        ("sales-units-refunded", line.refunded_units),
    ];
    let words = |(id, count): (&'static str, Option<u32>)| {
        let count = count.filter(|count| is_mixed && *count > 0)?;
        Some(text(id).with("count", count).to_string())
    };
    counts.into_iter().filter_map(words).collect()
}

/// The pictures of the items of some drops, by the ids of those.
#[derive(Default)]
pub struct Pictures(BTreeMap<String, DropPictures>);

struct DropPictures {
    /// For a drop whose items are variants of one product.
    cover: Thumbnail,
    by_sku: BTreeMap<String, Thumbnail>,
}

#[derive(Clone)]
struct Thumbnail {
    url: String,
    picture_id: Option<String>,
}

impl Thumbnail {
    fn of(image: ProductImage<'_>) -> Self {
        Thumbnail { url: image.url(PICTURE_WIDTH), picture_id: image.pictures.first().cloned() }
    }
}

impl Pictures {
    pub fn of<'a>(drops: impl IntoIterator<Item = &'a Drop>) -> Self {
        Pictures(drops.into_iter().map(|drop| (drop.id.clone(), DropPictures::of(drop))).collect())
    }

    /// The lines of a drop that cannot be read get a placeholder.
    pub async fn load(context: &RequestContext, drop_ids: BTreeSet<&str>) -> Self {
        let read = |id| op::ReadDrop::new(id).with_query(ReadDrop::new(Some(Consistency::Local)));
        let reads: Vec<_> = drop_ids.into_iter().map(|id| context.api().get(read(id))).collect();
        let drops: Vec<Drop> = join_all(reads).await.into_iter().flatten().collect();
        Pictures::of(&drops)
    }

    /// The URL of an item's thumbnail.
    pub fn thumbnail(&self, drop_id: &str, sku: &str) -> String {
        self.find(drop_id, sku).url
    }

    fn find(&self, drop_id: &str, sku: &str) -> Thumbnail {
        match self.0.get(drop_id) {
            Some(pictures) => pictures.by_sku.get(sku).unwrap_or(&pictures.cover).clone(),
            None => Thumbnail::of(ProductImage::default()),
        }
    }

    /// `lines` have their names.
    pub fn views(&self, drop_id: &str, lines: &[OrderLine]) -> Vec<LineView> {
        let has_refunded = lines.iter().any(|line| line.refunded_units.is_some());
        let has_delivered = lines.iter().any(|line| line.delivered_units.is_some());
        let has_owed = lines.iter().any(|line| line.owed_units.is_some());
        let is_mixed = has_refunded || has_delivered && has_owed;
        let view = |(line, (product, variant)): (&OrderLine, (String, String))| {
            let Thumbnail { url: picture, picture_id } = self.find(drop_id, &line.sku);
            let unit_counts = unit_counts(line, is_mixed);
            LineView { amount: line.amount(), line: line.clone(), product, variant, picture, picture_id, unit_counts }
        };
        lines.iter().zip(distinct_names(lines)).map(view).collect()
    }
}

impl DropPictures {
    fn of(drop: &Drop) -> Self {
        let by_sku = drop.item_details.iter().map(|item| {
            let unknown = ProductImage::default();
            let (image_url, pictures) = (item.image_url.as_deref(), item.picture_id.as_slice());
            let image = if item.taken_down {
                unknown
            } else {
                ProductImage { name: &item.name, image_url, pictures, ..unknown }
            };
            (item.sku.clone(), Thumbnail::of(image))
        });
        DropPictures { cover: Thumbnail::of(ProductImage::of_drop(drop)), by_sku: by_sku.collect() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_lines_that_would_read_the_same_get_their_sku() {
        let items = [("Mug", "", "1"), ("Mug", "", "2"), ("Tee", "L", "3"), ("Tee", "L", "4"), ("Tee", "M", "5")];
        let variants: Vec<String> = distinct(items.into_iter()).into_iter().map(|(_, variant)| variant).collect();
        assert_eq!(variants, ["1", "2", "L, 3", "L, 4", "M"]);
    }
}
