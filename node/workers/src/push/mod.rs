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
pub(crate) mod testing;
mod vapid;
mod worker;

#[cfg(test)]
pub(crate) use message::Message;
pub(crate) use message::{Relevance, read_relevance, relevance};
pub(crate) use offers::send_offers;
pub use sender::PushSender;
pub use vapid::{generate_keys, public_key};
pub use worker::PushWorker;
