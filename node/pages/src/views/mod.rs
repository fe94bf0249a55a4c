//! Drops, products, sellers and earnings as several pages show them.

pub mod banner;
pub mod bill;
pub mod checks;
pub mod draw_result;
pub mod drop_view;
pub mod early_access;
pub mod earnings;
pub mod gallery;
pub mod link_preview;
pub mod link_sale;
pub mod links;
pub mod product_image;
pub mod product_lookup;
pub mod running_cart;
pub mod sale_terms;
pub mod seller;
pub mod tax;
