//! The handlers of the routes, one module per resource.
//!
//! A handler parses the request, calls the backend and builds the response. Business rules are in the domain;
//! [`problem`](super::problem) maps its rejections to status codes.

pub mod abuse_reports;
pub mod accounts;
pub mod admin;
pub mod api_keys;
pub mod catalog;
pub mod connect;
pub mod creators;
pub mod delivery;
pub mod doctor;
pub mod draws;
pub mod drops;
pub mod earnings;
pub mod email_status;
pub mod events;
pub mod follows;
pub mod guests;
pub mod health;
pub mod inbox;
pub mod invitations;
pub mod links;
pub mod messaging;
pub mod orders;
pub mod own_account;
pub mod own_data;
pub mod own_followers;
pub mod passkeys;
pub mod payments;
pub mod pictures;
pub mod product_batches;
pub mod products;
pub mod profiles;
pub mod sales;
pub mod search;
pub mod second_factor;
pub mod seller_alerts;
pub mod seller_details;
pub mod sellers;
pub mod sessions;
pub mod statements;
pub mod stripe;
pub mod takedowns;
pub mod waitlist;
pub mod webhooks;
pub mod withdrawals;
