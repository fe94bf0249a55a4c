//! Logs an email that did not leave, under its id and that of its order, by which `livedropctl trace` finds it.

use livedrop_domain::notifying::messaging::Mail;
use livedrop_telemetry::FREQUENT;

use super::relay::Delivery;

pub(super) fn log(mail: &Mail, delivery: &Delivery) {
    let (message, answer) = match delivery {
        Delivery::Accepted(_) => return,
        Delivery::Refused { answer, .. } => ("the mail relay rejected an email for good", answer),
        Delivery::Later(answer) | Delivery::Blocked(answer) => {
            ("the mail relay did not take an email, which is retried later", answer)
        }
        Delivery::Unknown(answer) => ("it is unknown whether the mail relay took an email", answer),
    };
    let order_id = mail.order_id.map(tracing::field::display);
    let answer = without_addresses(answer);
    tracing::warn!(name: FREQUENT, mail = %mail.id, order_id, kind = mail.kind.name(), answer, "{message}");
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
