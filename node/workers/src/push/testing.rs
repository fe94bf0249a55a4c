//! A sender for the tests of this module.

#![allow(clippy::unwrap_used, reason = "only tests call it")]

use super::PushSender;
use crate::webhooks::send::Settings;

/// Also reaches this machine.
pub fn sender() -> PushSender {
    let settings = Settings { allow_private: true, ..Settings::default() };
    PushSender::new(&settings, "https://shop.example".to_owned()).unwrap()
}
