//! The HTML of a drop's page that is the same for all visitors.

use askama::Template;
use askama::filters::Safe;
use jiff::Timestamp;
use livedrop_proto::rest::models::Product;

use super::hero::Hero;
use super::next_run::NextRunBand;
use super::related::Related;
use super::tile_shape::TileShape;
use super::words::Words;
use super::{ItemView, Listing};
use crate::branding::Branding;
use crate::live;
use crate::render::format;
use crate::render::html::{HtmlText, t};
use crate::shop::feedback::Choice;
use crate::views::banner::text_width;
use crate::views::drop_view::{DropView, render};
use crate::views::gallery::Gallery;
use crate::views::link_preview::LinkPreview;
use crate::views::product_image::ProductImage;
use crate::views::seller::SellerView;
use crate::views::{checks, sale_terms};

/// How often a page without JavaScript reloads while it waits for the opening or the draw, in seconds. Reloading
/// discards what was typed, so it is rare while there is time.
pub const RELOAD_MIN_S: i64 = 5;
const RELOAD_MAX_S: i64 = 600;
/// A name of more letters gets smaller type.
const SHORT_NAME_MAX: usize = 36;
/// How many lines of a description are shown whole, unless they would push tiles off the first screen.
const DESCRIPTION_LINES: usize = 5;

/// Rendered from a [`Listing`], the current language and a time. It has no access to the request.
///
/// The time only gives countdowns their first value, which `shop.js` corrects, and decides whether dates have a year.
pub struct PublicPart {
    pub title: Safe<String>,
    pub preview: Safe<String>,
    /// What the page of a drop that is over begins with.
    pub next_run: Option<String>,
    pub gallery: Safe<String>,
    pub tile_shape: TileShape,
    /// Name, price and stock, above the controls. For a grid it is the `Hero`.
    pub summary: Safe<String>,
    /// Present if the page has a tall hero.
    pub announcement: Option<Announcement>,
    /// The description of the drop, or of the item that is shown. For a grid it is the `Preface`.
    pub words: Safe<String>,
    /// How the sale goes, below the controls or the grid.
    pub conditions: Safe<String>,
    /// The description and the facts.
    pub details: Safe<String>,
    /// Where to go from here: to other items, or to the creator.
    pub onward: Safe<String>,
    /// The URL of the live updates, while the drop can change.
    pub live: Option<String>,
    pub reload_after_s: Option<i64>,
}

/// What a tall hero says above and below the visitor's reminder.
pub struct Announcement {
    pub phase: Safe<String>,
    pub note: HtmlText,
}

impl Announcement {
    fn new(drop: &DropView) -> Self {
        let note = if drop.has_early_units {
            t("stock-early-first")
        } else if let Some(room) = &drop.room {
            t("grid-note-room").with("time", format::near(&room.opens_at))
        } else if drop.draw.is_some() {
            t("grid-note-draw")
        } else if drop.is_edition {
            t("edition-how")
        } else {
            t("drop-how-first")
        };
        Announcement { phase: Safe(drop.phase_html()), note }
    }
}

/// Between the hero and the grid: the creator's words, and what the prices include.
#[derive(Template)]
#[template(path = "drop/preface.html")]
struct Preface<'a> {
    listing: &'a Listing,
    words: Words<'a>,
    pickup_hours: Option<String>,
}

/// The pickup times that have room as one period, if they follow each other without a gap.
pub(super) fn pickup_hours(listing: &Listing, now: Timestamp) -> Option<String> {
    let mut slots = sale_terms::open_slots(&listing.drop, now);
    slots.retain(|slot| slot.full != Some(true));
    if slots.windows(2).any(|pair| pair[0].ends_at != pair[1].starts_at) {
        return None;
    }

    let mut period = slots.first().copied()?.clone();
    period.ends_at.clone_from(&slots.last()?.ends_at);
    Some(format::slot(sale_terms::zone(&listing.drop), &period))
}

#[derive(Template)]
#[template(path = "drop/steps.html")]
struct Steps<'a> {
    listing: &'a Listing,
    drop: &'a DropView,
}

#[derive(Template)]
#[template(path = "drop/invitation.html")]
struct Invitation<'a> {
    listing: &'a Listing,
}

#[derive(Template)]
#[template(path = "drop/summary.html")]
struct Summary<'a> {
    drop: &'a DropView,
    name: &'a str,
    name_class: &'static str,
    /// The view of one of several products, which has its own price and a way back.
    part: Option<&'a ItemView>,
    /// Shipping and tax in one line; empty without them.
    terms: &'a str,
}

#[derive(Template)]
#[template(path = "drop/conditions.html")]
struct Conditions<'a> {
    drop: &'a DropView,
}

#[derive(Template)]
#[template(path = "drop/details.html")]
struct Details<'a> {
    listing: &'a Listing,
    drop: &'a DropView,
    product: &'a Product,
    /// Whether the product's description is about all that the page shows.
    describes_page: bool,
    is_grid: bool,
    /// The view of one of several products has its description above the controls.
    is_part: bool,
    /// Shipping and tax in one line; empty without them.
    terms: &'a str,
    seller: Option<SellerView>,
    quantity: HtmlText,
    /// Units that the creator does not sell.
    set_aside: u64,
    /// Destinations with their rates; empty if nothing is shipped.
    shipping: String,
    ships_by: Option<String>,
    /// The pickup slots that are not over.
    slots: Vec<String>,
    /// What the limit applies to.
    checks: Option<String>,
}

impl PublicPart {
    /// The page of the whole drop, or with `item` the view of one item.
    pub fn render(listing: &Listing, item: Option<&ItemView>, branding: &Branding, now: Timestamp) -> Self {
        let Listing { drop, creator, .. } = listing;
        let view = DropView::new(drop, now);
        let (shown, product) = item.map_or((drop, &listing.product), |item| (&item.drop, &item.product));
        let part = item.filter(|item| item.grid_url.is_some());
        let is_grid = listing.has_items() && item.is_none();
        let is_one_of_several = listing.items.iter().any(|item| item.product_id == product.id)
            && listing.items.iter().any(|item| item.product_id != product.id);
        let name = shown.name();
        let terms = sale_terms::summary(drop, part.map(|item| item.sku.as_str()), now);

        let quantity = match drop.per_customer_limit {
            0 => t("drop-quantity-no-limit"),
            limit => t("drop-quantity-limit").with("limit", limit.to_string()),
        };
        let units: u64 = shown.items.iter().map(|item| item.stock).sum();
        let open_slots = sale_terms::open_slots(drop, now);
        let details = Details {
            listing,
            drop: &view,
            product,
            describes_page: !(is_grid && is_one_of_several),
            is_grid,
            is_part: part.is_some(),
            terms: &terms,
            seller: SellerView::of(drop),
            quantity: if view.is_edition {
                quantity.with("count", livedrop_translations::t("edition-name"))
            } else if shown.items.iter().any(|item| item.is_unlimited()) {
                quantity.with("count", livedrop_translations::t("stock-no-limit"))
            } else if view.awaits_units {
                quantity.with("count", livedrop_translations::text("stock-up-to").with("count", units).to_string())
            } else {
                quantity.with("count", units)
            },
            set_aside: shown.set_aside.unwrap_or_default(),
            shipping: sale_terms::shipping_rates(drop),
            ships_by: drop.ships_by.as_ref().map(|day| format::day(now, day)),
            slots: open_slots.into_iter().map(|slot| sale_terms::slot_label(sale_terms::zone(drop), slot)).collect(),
            checks: checks::describe(drop),
        };

        let title = t("product-title").with("name", name).with("creator", listing.creator_name());
        let path = part.map(|item| Choice { sku: Some(item.sku.clone()), quantity: None }.url(&drop.id));
        let mut preview = LinkPreview::for_drop(branding, shown, product, creator.as_ref(), now);
        if !details.describes_page && shown.description.is_none() {
            preview.remove_product_description();
        }
        let live = live::stream_url(view.is_open().then_some(drop.id.as_str()));
        let items = if listing.has_items() { "&items=true" } else { "" };
        let room = if view.room.is_some() { "&room=true" } else { "" };

        let mut public = PublicPart {
            title: Safe(title.to_string()),
            preview: preview.at(path.as_deref().unwrap_or(&listing.path)).html(),
            next_run: NextRunBand::of(listing, part).map(|band| render(&band)),
            gallery: Safe(String::new()),
            tile_shape: listing.tile_shape,
            summary: Safe(String::new()),
            announcement: None,
            words: Safe(String::new()),
            conditions: Safe(String::new()),
            details: Safe(render(&details)),
            onward: Safe(String::new()),
            live: live.map(|url| [url.as_str(), items, room].concat()),
            reload_after_s: reload_after_s(&view, now),
        };
        if is_grid {
            public.surround_grid(listing, &view, now);
            return public;
        }

        let gallery = Gallery::new(ProductImage::of(product), item.map_or(listing.shape, |item| item.shape));
        let name_class = if text_width(name) > SHORT_NAME_MAX { "display-5" } else { "display-3" };
        public.gallery = Safe(gallery.to_string());
        public.summary = Safe(render(&Summary { drop: &view, name, name_class, part, terms: &terms }));
        public.conditions = Safe(render(&Conditions { drop: &view }));

        let mut description = drop.description.as_deref();
        if let Some(item) = part {
            description = Some(product.description.as_str()).filter(|text| !text.is_empty());
            public.onward = Safe(render(&Related::new(listing, item)));
        }
        public.words = Safe(render(&Words::new(description, DESCRIPTION_LINES)));
        public
    }

    /// Renders what is above and below a grid.
    fn surround_grid(&mut self, listing: &Listing, drop: &DropView, now: Timestamp) {
        let is_tall = listing.has_tall_hero();
        let words = Words::new(listing.drop.description.as_deref(), if is_tall { DESCRIPTION_LINES } else { 1 });
        self.summary = Safe(render(&Hero::new(listing, drop)));
        self.words = Safe(render(&Preface { listing, words, pickup_hours: pickup_hours(listing, now) }));
        self.conditions = Safe(render(&Steps { listing, drop }));

        if is_tall {
            self.announcement = Some(Announcement::new(drop));
        } else if listing.creator.is_some() {
            self.onward = Safe(render(&Invitation { listing }));
        }
    }

    /// The memory that it holds.
    pub fn bytes(&self) -> usize {
        let parts = [
            &self.title,
            &self.preview,
            &self.gallery,
            &self.summary,
            &self.words,
            &self.conditions,
            &self.details,
            &self.onward,
        ];
        parts.iter().map(|html| html.0.capacity()).sum()
    }
}

fn reload_after_s(drop: &DropView, now: Timestamp) -> Option<i64> {
    let awaited = match drop.class() {
        "upcoming" => {
            drop.room.as_ref().filter(|_| !drop.is_room_open()).map_or(&drop.starts_at, |room| &room.opens_at)
        }
        "drawing" => &drop.draw.as_ref()?.round_at,
        _ => return None,
    };
    let left = awaited.timestamp().as_second() - now.as_second();
    Some(if left > 0 { (left + 1).min(RELOAD_MAX_S) } else { RELOAD_MIN_S })
}
