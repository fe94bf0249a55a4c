//! Tests the library and `livedropctl` against the real API on an in-memory backend.

#![allow(clippy::unwrap_used, reason = "a panic fails the test")]

mod bench;
mod cart;
mod cert;
mod command_line;
mod connect;
mod delivery;
mod discounts;
mod draws;
mod earnings;
mod emergencies;
mod guide;
mod handle;
mod help;
mod long_lists;
mod look;
mod messaging;
mod newer_server;
mod own_account;
mod passkeys;
mod planning;
mod protected;
mod reports;
mod retry;
mod room_file;
mod round_trips;
mod sales;
mod seller_details;
mod sellers;
mod shelf;
mod support;
mod unlisted;
mod waiting_room;
