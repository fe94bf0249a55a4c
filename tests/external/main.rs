//! Tests with external programs: browsers, load balancers, caches, package managers, linters.
//!
//! They have their own test runner, because tests whose program is not installed must be reported as ignored at run
//! time.

#![allow(clippy::unwrap_used, reason = "a panic fails the test")]

mod acme;
mod autoscale;
mod backups;
mod browser;
mod clients;
mod cut_off;
mod draws;
mod edge;
mod init;
mod kilns;
mod languages;
mod menus;
mod months;
mod one_connection;
mod openapi;
mod own_shop;
mod own_site;
mod package;
mod pages_behind_proxies;
mod parcels;
mod passkeys;
mod pictures;
mod reach;
mod room_verifiers;
mod sale;
mod sellers;
mod service_load;
mod shipping_shops;
mod stripe_shapes;
mod upgrade;
mod voters;
mod workbooks;

use std::process::ExitCode;

use livedrop_harness::external;
use livedrop_harness::rng::SeededRng;

fn main() -> ExitCode {
    let tests = [
        acme::tests(),
        autoscale::tests(),
        backups::tests(),
        browser::tests(),
        clients::tests(),
        cut_off::tests(),
        draws::tests(),
        edge::tests(),
        init::tests(),
        kilns::tests(),
        menus::tests(),
        languages::tests(),
        one_connection::tests(),
        openapi::tests(),
        own_shop::tests(),
        own_site::tests(),
        package::tests(),
        pages_behind_proxies::tests(),
        parcels::tests(),
        passkeys::tests(),
        pictures::tests(),
        reach::tests(),
        room_verifiers::tests(),
        sale::tests(),
        sellers::tests(),
        service_load::tests(),
        months::tests(),
        shipping_shops::tests(),
        stripe_shapes::tests(),
        upgrade::tests(),
        voters::tests(),
        workbooks::tests(),
    ];
    external::run(tests.into_iter().flatten().collect())
}

/// The random numbers of a test; prints the command that repeats it.
fn seed(test: &str) -> SeededRng {
    SeededRng::for_run(&format!("cargo nextest run {test}"))
}
