//! Tests the pages over HTTP, with the real API behind them.

#![allow(clippy::unwrap_used, reason = "a panic fails the test")]

mod audience;
mod banks;
mod branding;
mod browser;
mod cache;
mod checkout;
mod connect;
mod creator_messages;
mod delivery;
mod discounts;
mod draws;
mod drop_page;
mod drop_table;
mod early_access;
mod earnings;
#[path = "../api/fixture/mod.rs"]
#[allow(dead_code, unused_imports, reason = "the tests of the API use the rest")]
mod fixture;
mod forms;
mod grid;
mod grid_layout;
mod guest_carts;
mod guest_moves;
mod guests;
mod headers;
mod help;
mod languages;
mod late_clicks;
mod link_sales;
mod links;
mod live;
mod look;
mod mail_links;
mod many_creators;
mod many_links;
mod messages;
mod now_and_errors;
mod on_a_node;
mod one_form;
mod ops;
mod order_lines;
mod overview;
mod own_account;
mod own_site;
mod own_terms;
mod passkeys;
mod paying;
mod planner;
mod previews;
mod protected;
mod receipts;
mod rendering;
mod reports;
mod reserving_again;
mod room_order;
mod sample_shop;
mod second_device;
mod sell_outs;
mod shared_addresses;
mod shares;
mod shelf;
mod stencils;
mod storefront;
mod studio;
mod studio_orders;
mod styles;
mod takedowns;
mod undelivered_mail;
mod unlisted;
mod variants_and_free_items;
mod waiting_room;
mod watching;
mod withdrawals;

use livedrop_pages_adapter::plain_site as site;
