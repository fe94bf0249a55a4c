//! Logs an email that did not leave, under its id and that of its order, by which `livedropctl trace` finds it.

use livedrop_domain::notifying::messaging::{Broadcast, Mail};
use livedrop_telemetry::FREQUENT;

use super::relay::Delivery;
use super::replies;

pub(super) fn log(mail: &Mail, delivery: &Delivery) {
    let Some(message) = describe(delivery) else { return };
    let order_id = mail.order_id.map(tracing::field::display);
    let kind = mail.kind.name();
    let answer = without_addresses(delivery.answer());
    if mail.fails_alone() || is_about_recipient(delivery) {
        tracing::info!(name: FREQUENT, mail = %mail.id, order_id, kind, answer, "{message}");
    } else {
        tracing::warn!(name: FREQUENT, mail = %mail.id, order_id, kind, answer, "{message}");
    }
}

/// The same for the first try of a broadcast's mail.
pub(super) fn log_news(broadcast: &Broadcast, delivery: &Delivery) {
    if !matches!(delivery, Delivery::Accepted(_)) && !is_about_recipient(delivery) {
        let answer = without_addresses(delivery.answer());
        tracing::warn!(name: FREQUENT, kind = broadcast.kind.name(), answer, "{RETRIED}");
    }
}

const RETRIED: &str = "the mail relay did not take an email, which is retried later";

fn describe(delivery: &Delivery) -> Option<&'static str> {
    match delivery {
        Delivery::Accepted(_) => None,
        Delivery::Refused { .. } => Some("the mail relay rejected an email permanently"),
        Delivery::Later(_) | Delivery::Blocked(_) => Some(RETRIED),
        Delivery::Unknown(_) => Some("it is unknown whether the mail relay took an email, which is sent again"),
    }
}

/// Anybody can give a wrong address, and an operator can do nothing about it, so that is no error of the shop.
fn is_about_recipient(delivery: &Delivery) -> bool {
    matches!(delivery, Delivery::Refused { address: true, .. }) || replies::is_about_mailbox(delivery.answer())
}

/// Relays repeat the recipient, and logs outlast the deletion of an account.
fn without_addresses(answer: &str) -> String {
    let words = answer.split(' ').map(|word| if word.contains('@') { "<address>" } else { word });
    words.collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_recipient_is_not_logged() {
        assert_eq!(without_addresses("550 5.1.1 <kim@example.com>: unknown"), "550 5.1.1 <address> unknown");
    }
}
