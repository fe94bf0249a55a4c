//! The public pages of the shop.

pub mod actions;
pub mod archive;
pub mod arrival;
pub mod card;
pub mod creator;
pub mod draw;
pub mod drop;
pub mod embed;
pub mod feedback;
pub mod follow_button;
pub mod home;
pub mod ledger;
pub mod linked_code;
pub mod posters;
pub mod product;
pub mod readable;
pub mod record;
pub mod report;
pub mod search;
pub mod seller_terms;
pub mod series;
pub mod sign_in;
pub mod sign_in_queue;
pub mod sign_up;
