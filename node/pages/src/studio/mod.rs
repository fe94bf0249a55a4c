//! The pages for creators: products, drops, sales, parcels, followers, webhooks, what their own page says, and their own
//! site.

pub mod chart;
pub mod drop;
pub mod earnings;
pub mod followers;
pub mod live_changes;
mod open_drops;
pub mod overview;
pub mod parcels;
pub mod payments;
pub mod pictures;
pub mod product;
pub mod profile;
pub mod schedule_drop;
pub mod seller_details;
pub mod shared_addresses;
pub mod site;
pub mod spreadsheet;
pub mod standing;
pub mod table_file;
pub mod webhooks;
pub mod wording;
