//! Tests the pages over HTTP, with the real API behind them.

mod branding;
mod browser;
mod checkout;
mod connect;
mod delivery;
mod draws;
mod early_access;
mod earnings;
mod forms;
mod languages;
mod live;
mod messages;
mod ops;
mod own_account;
mod own_site;
mod passkeys;
mod previews;
mod protected;
mod rendering;
mod reports;
mod sample_shop;
mod shared_addresses;
mod studio;
mod takedowns;
mod withdrawals;
