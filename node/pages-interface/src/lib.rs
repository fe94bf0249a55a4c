//! What the API and the pages hand to each other. Both depend on this crate, so neither is compiled again when the other
//! changes. `livedrop-pages-adapter` joins them.

pub mod columns;
pub mod durations;
pub mod engine;
mod extensions;
pub mod periods;
mod request_head;
pub mod reruns;
mod settings;
pub mod statement;

pub use extensions::{ExistingDemoAccounts, ForwardedExtensions, OffersGuests, UnreadForm};
pub use request_head::{Shortcut, accepts_gzip};
pub use settings::{BrandingSources, DemoAccount};
