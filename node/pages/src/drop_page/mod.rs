//! The parts of a drop's page. What is the same for everybody is kept apart from what depends on the visitor, so that
//! it can be shared between requests.
//!
//! ```text
//!  Listing (public reads) ──language, time──► PublicPart ──► SharedDrop (cached) ──┐
//!                                                                                  ├──► the page
//!  Visitor (their own read), Feedback ──────► PersonalHtml ────────────────────────┘
//! ```
//!
//! For signed-in visitors, `shop::drop` caches the page and the common panels as stencils.
//!
//! A drop with item details or a cart shows a `Grid`, or the `ItemView` that the link names. Every page
//! buys in the same way: the buttons of a `Tile` send the form of the `CartBar`.

mod cart_bar;
mod controls;
mod dock;
mod grid;
mod grid_filter;
mod hero;
mod item_view;
mod items;
mod listing;
mod next_run;
mod offer_note;
mod panel;
mod personal;
mod pick_list;
mod public_part;
mod quantity;
mod related;
mod sale;
mod shared_drop;
pub mod shown_prices;
mod standing;
mod statement_band;
mod terms_excerpt;
mod tile;
mod tile_shape;
mod visitor;
mod words;

pub use cart_bar::CartBar;
pub use grid::Grid;
pub use grid_filter::GridFilter;
pub use item_view::ItemView;
pub use items::{
    Availability, ItemState, details as item_details, fingerprint, label as item_label, labels as item_labels,
};
pub use listing::Listing;
pub use offer_note::OfferNote;
pub use panel::Panel;
pub use personal::{PersonalHtml, cart_update};
pub use pick_list::{PICKS_SHOWN, item_name, list_fingerprint, open_picks, up_to_max};
pub use public_part::{PublicPart, RELOAD_MIN_S};
pub use quantity::{ORDER_MAX, PLACE_MAX};
pub use shared_drop::{SharedDrop, SharedItem, load_drop};
pub use standing::{Standing, StandingLine, Verdict};
pub use tile_shape::TileShape;
pub use visitor::Visitor;
