//! Web Push: alerts on the devices of followers, also when no page of the shop is open.
//!
//! ```text
//!  drop opens ─► log: one broadcast ─► worker (all nodes): ranges of followers ─► sender ─► push services ─► devices
//!                       ▲                                │
//!                       └── next range, result of the last┘
//! ```

mod connections;
mod encryption;
mod message;
mod offers;
mod retries;
mod sender;
#[cfg(test)]
mod testing;
mod vapid;
mod worker;

pub use message::{Message, Relevance, read_relevance, relevance};
pub use offers::send_offers;
pub use sender::PushSender;
pub use vapid::{generate_keys, public_key};
pub use worker::PushWorker;
