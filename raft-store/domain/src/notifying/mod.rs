//! What the shop tells people and other systems.

pub mod cdn;
pub mod creator_messages;
pub mod messaging;
pub mod notifications;
pub(crate) mod updates;
pub mod webhooks;
