//! The pages for creators: products, drops, sales, parcels, followers, webhooks, what their own page says, and their own
//! site.

mod chart;
pub mod customers;
pub mod drop;
mod drop_row;
pub mod drops;
mod early_quantities;
pub mod earnings;
mod field_errors;
pub mod followers;
mod home_country;
pub mod invite;
mod list_preview;
pub mod look;
pub mod messages;
pub mod navigation;
pub mod notifications;
mod open_drops;
pub mod orders;
pub mod overview;
pub mod payments;
mod period;
pub mod pictures;
pub mod planner;
pub mod product;
pub mod product_import;
pub mod products;
pub mod profile;
mod revenue;
pub mod seller_details;
pub mod shipping;
pub mod site;
pub mod spreadsheet;
pub mod standing;
pub mod table_file;
pub mod webhooks;
pub mod wording;
