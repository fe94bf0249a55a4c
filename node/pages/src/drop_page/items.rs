//! The items of a drop: their names, pictures, prices and availability.

use aws_lc_rs::digest::{Context, SHA256};
use jiff::Timestamp;
use livedrop_proto::rest::draws::DrawStatus;
use livedrop_proto::rest::drops::{DEFAULT_SKU, DropStatus, Item};
use livedrop_proto::rest::items::ItemDetails;
use livedrop_proto::rest::models::Drop;

use crate::serving::assets;
use crate::shop::feedback::Choice;
use crate::views::drop_view::LOW_STOCK_MAX;
use crate::views::product_image::ProductImage;
use crate::views::sale_terms;
use crate::{t, text};

/// The details of each item. The sizes of one product get them from that product.
pub fn details(drop: &Drop) -> Vec<ItemDetails> {
    if !drop.item_details.is_empty() {
        return drop.item_details.clone();
    }
    let of_product = |item: &Item| {
        ItemDetails::builder()
            .sku(&item.sku)
            .product_id(&drop.product.id)
            .name(&drop.product.name)
            .maybe_variant(Some(&item.sku).filter(|sku| *sku != DEFAULT_SKU))
            .price(drop.product.price.clone())
            .maybe_picture_id(drop.product.pictures.first())
            .maybe_image_url(drop.product.image_url.as_ref())
            .build()
    };
    drop.items.iter().map(of_product).collect()
}

/// `Heron Tee · M`
pub fn label(item: &ItemDetails) -> String {
    match &item.variant {
        _ if item.taken_down => t("item-unavailable").to_owned(),
        Some(variant) => format!("{} · {variant}", item.name),
        None => item.name.clone(),
    }
}

/// The sku and the [`label`] of each item.
pub fn labels(drop: &Drop) -> Vec<(String, String)> {
    details(drop).iter().map(|item| (item.sku.clone(), label(item))).collect()
}

pub fn picture_url(item: &ItemDetails, width: u32) -> String {
    let (pictures, image_url) = (item.picture_id.as_slice(), item.image_url.as_deref());
    ProductImage { name: &item.name, pictures, image_url, ..ProductImage::default() }.url(width)
}

/// The query of the item's own view, with its `?`.
pub fn query(item: &ItemDetails) -> String {
    Choice { sku: Some(item.sku.clone()), quantity: None }.query()
}

/// Changes when items are added, reordered or priced anew. Live updates name items by their index, so they apply only to
/// a page with the same fingerprint.
pub fn fingerprint(drop: &Drop) -> String {
    let mut hash = Context::new(&SHA256);
    for (index, item) in drop.items.iter().enumerate() {
        let price = drop.item_details.get(index).map_or(&drop.product.price, |details| &details.price);
        hash.update(item.sku.as_bytes());
        hash.update(&[0xff]);
        hash.update(&price.amount.to_be_bytes());
    }
    assets::short_hash(hash.finish().as_ref())
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ItemState {
    Free,
    /// Others hold all units that are not sold, so some may come back.
    Held,
    Sold,
    /// It has free units, but can only be picked up, and the last pickup time is over.
    NoPickupTime,
    /// Its product is taken down.
    Removed,
}

impl ItemState {
    /// As styles and scripts call it.
    pub fn name(self) -> &'static str {
        match self {
            ItemState::Free => "free",
            ItemState::Held => "held",
            ItemState::Sold => "sold",
            ItemState::NoPickupTime => "no-pickup-time",
            ItemState::Removed => "removed",
        }
    }
}

/// Whether an item can be had, also in words of the current language.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Availability {
    pub state: ItemState,
    pub text: String,
}

impl Availability {
    pub fn of(drop: &Drop, index: usize, now: Timestamp) -> Self {
        let said = |state, id| Availability { state, text: t(id).to_owned() };
        let details = drop.item_details.get(index);
        let Some(item) = drop.items.get(index).filter(|_| details.is_none_or(|details| !details.taken_down)) else {
            return said(ItemState::Removed, "item-unavailable");
        };
        let counted = |id| text(id).with("count", item.available).to_string();
        let awaits_draw =
            drop.draw.as_ref().is_some_and(|draw| matches!(draw.status, DrawStatus::Open | DrawStatus::Closed));
        let is_only_picked_up =
            details.map_or(drop.ships_to.is_empty(), |it| it.must_be_picked_up(!drop.ships_to.is_empty()));
        let text = match drop.status {
            _ if drop.is_timed_edition() && item.available == 0 => return said(ItemState::Sold, "item-unavailable"),
            _ if item.available == 0 => {
                return match (item.held, item.sold) {
                    (1.., _) if drop.has_cart() => said(ItemState::Held, "item-in-other-cart"),
                    (1.., _) => said(ItemState::Held, "item-reserved"),
                    (0, 0) => said(ItemState::Sold, "item-unavailable"),
                    (0, 1) => said(ItemState::Sold, "item-sold"),
                    (0, _) => said(ItemState::Sold, "drop-sold-out"),
                };
            }
            DropStatus::Ended | DropStatus::Cancelled => String::new(),
            _ if sale_terms::lacks_pickup_time(drop, index, now) => {
                return said(ItemState::NoPickupTime, "item-no-pickup-time");
            }
            _ if drop.is_timed_edition() => String::new(),
            _ if drop.awaited_units.iter().any(|awaited| awaited.sku == item.sku) => counted("stock-up-to"),
            _ if drop.status == DropStatus::Upcoming || awaits_draw => counted("item-stock"),
            _ if details.is_some_and(|details| details.waitlisted) => {
                return said(ItemState::Held, "item-for-waitlist");
            }
            // Somebody who has a pickup time can still buy it.
            _ if is_only_picked_up && sale_terms::is_fully_booked(drop, now) => t("pickup-fully-booked").to_owned(),
            _ if item.stock > 1 && item.available <= LOW_STOCK_MAX => counted("drop-left"),
            _ if item.stock == 1 => t("grid-only-one").to_owned(),
            _ => t("item-available").to_owned(),
        };
        Availability { state: ItemState::Free, text }
    }

    pub fn is_free(&self) -> bool {
        self.state == ItemState::Free
    }
}
