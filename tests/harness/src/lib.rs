//! What all tests with real processes use: a [`cluster`] of `livedropd` processes, a [`workload`] that records a
//! [`history`], and doubles of the services around a shop, such as the payment [`gateway`] and the mail [`relay`].
//!
//! It knows a node only by its network interfaces. Tests with [`external`] programs are ignored where these are not
//! installed.

pub mod api;
pub mod beacon;
pub mod browser;
pub mod bucket;
pub mod cluster;
pub mod cpu_time;
pub mod edge;
pub mod external;
pub mod gateway;
pub mod history;
pub mod kubernetes;
pub mod open_files;
pub mod outcome;
pub mod pebble;
pub mod photos;
pub mod prometheus;
pub mod push_service;
pub mod relay;
pub mod rng;
pub mod sandbox;
pub mod telemetry_sinks;
pub mod wait;
pub mod workload;
