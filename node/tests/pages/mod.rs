//! Tests the pages over HTTP, with the real API behind them.

mod branding;
mod browser;
mod delivery;
mod draws;
mod forms;
mod languages;
mod live;
mod messages;
mod ops;
mod own_account;
mod own_site;
mod passkeys;
mod previews;
mod rendering;
mod sample_shop;
mod studio;
