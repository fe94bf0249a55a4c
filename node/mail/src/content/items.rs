//! The goods that a mail is about, with their photos and prices.

use livedrop_domain::selling::drops::{self, Drop};
use livedrop_domain::{FatalError, View};
use livedrop_proto::rest::lines::OrderLine;
use livedrop_translations::text;

use super::{Photo, item_label};
use livedrop_workers::wording::money;

/// More items than these are a list.
pub(super) const TILES_MAX: usize = 4;
/// A longer list has no photos, so that the largest order stays below Gmail's size limit.
const PHOTOS_MAX: usize = 24;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Item {
    pub name: String,
    pub units: u32,
    /// The price of all its units.
    pub price: String,
    pub photo: Option<Photo>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Items(pub Vec<Item>);

impl Item {
    /// `1 × Mug: €20`, for the plain-text part.
    pub fn in_words(&self) -> String {
        format!("{} × {} {}", self.units, text("mail-label").with("label", &self.name), self.price)
    }

    /// `Mug`, or `2 × Mug`.
    pub fn label(&self) -> String {
        if self.units > 1 { format!("{} × {}", self.units, self.name) } else { self.name.clone() }
    }
}

impl Items {
    pub fn of_lines(view: &dyn View, drop: &Drop, lines: &[OrderLine]) -> Result<Self, FatalError> {
        let shows_photos = lines.len() <= PHOTOS_MAX && !drops::is_taken_down(view, drop)?;
        let mut items = Vec::new();
        for line in lines {
            let photo = if shows_photos { Photo::of_item(view, drop, &line.sku)? } else { None };
            items.push(Item { name: item_label(line), units: line.quantity, price: money(&line.amount()), photo });
        }
        Ok(Items(items))
    }

    /// Whether they are shown as large photos, two in a row. Three would leave a gap.
    pub fn are_tiles(&self) -> bool {
        matches!(self.0.len(), 1 | 2 | TILES_MAX) && self.0.iter().all(|item| item.photo.is_some())
    }

    pub fn has_photos(&self) -> bool {
        self.0.iter().any(|item| item.photo.is_some())
    }
}

/// The first few photos of these items, for a mail whose words name them.
pub(super) fn thumbnails(view: &dyn View, drop: &Drop, skus: &[&str]) -> Result<Vec<Photo>, FatalError> {
    let mut photos = Vec::new();
    if drops::is_taken_down(view, drop)? {
        return Ok(photos);
    }

    for sku in skus.iter().take(PHOTOS_MAX) {
        if photos.len() < TILES_MAX
            && let Some(photo) = Photo::of_item(view, drop, sku)?
            && !photos.contains(&photo)
        {
            photos.push(photo);
        }
    }
    Ok(photos)
}
