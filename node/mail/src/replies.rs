//! What a relay's refusal is about. Relays use 5xx also for trouble with the shop's account, which passes: Amazon SES
//! for an unverified sender (554), and Gmail at its daily limit (550 5.4.5). So a refusal is permanent only if its
//! enhanced status code (RFC 3463) names the recipient or the content.

use super::relay::Delivery;

/// What follows from a refusal of `RCPT TO`.
pub fn of_recipient(reply: String) -> Delivery {
    if is_wrong_address(&reply) {
        Delivery::Refused { answer: reply, address: true }
    } else if is_about_mailbox(&reply) || reply.starts_with("45") && !is_about_quota(&reply) {
        // Also greylisting.
        Delivery::Later(reply)
    } else {
        Delivery::Blocked(reply)
    }
}

/// What follows from a refusal of `DATA`, or of the text after it.
pub fn of_message(reply: String) -> Delivery {
    if is_wrong_address(&reply) {
        Delivery::Refused { answer: reply, address: true }
    } else if is_about_content(&reply) {
        Delivery::Refused { answer: reply, address: false }
    } else if is_about_mailbox(&reply) {
        Delivery::Later(reply)
    } else {
        Delivery::Blocked(reply)
    }
}

/// Whether the relay has put a mail off because it wants fewer connections. It ends one with 421, and Microsoft 365 says
/// 432 4.3.2.
pub fn is_about_connections(delivery: &Delivery) -> bool {
    let (Delivery::Later(reply) | Delivery::Blocked(reply)) = delivery else { return false };
    reply.starts_with("421") || reply.starts_with("432 4.3.2")
}

/// Whether a new connection was refused for its login or sender. In a greeting, 554 may mean too many connections.
pub fn is_about_account(reply: &str) -> bool {
    reply.starts_with('5') && !reply.starts_with("554")
}

pub fn status(reply: &str) -> &str {
    reply.split_whitespace().nth(1).unwrap_or_default()
}

/// Relays that refuse the sender reply with 5.1.0, 5.1.7 or 5.1.8, often only at the recipient.
pub fn is_wrong_address(reply: &str) -> bool {
    matches!(status(reply), "5.1.1" | "5.1.2" | "5.1.3" | "5.1.6" | "5.1.10" | "5.2.1")
}

/// Microsoft 365 uses 5.2.2 also for the sender's own mailbox, so this is never permanent.
pub fn is_about_mailbox(reply: &str) -> bool {
    matches!(status(reply), "4.2.0" | "4.2.1" | "4.2.2" | "5.2.2")
}

pub fn is_about_content(reply: &str) -> bool {
    let is_too_long = reply.starts_with("554 Message too long");
    is_too_long || status(reply).starts_with("5.6.") || matches!(status(reply), "5.2.3" | "5.3.4")
}

/// Amazon SES throttles with 454, and without an enhanced status code.
fn is_about_quota(reply: &str) -> bool {
    reply.starts_with("454")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn name(delivery: &Delivery) -> &'static str {
        match delivery {
            Delivery::Refused { address: true, .. } => "no such address",
            Delivery::Refused { .. } => "refused",
            Delivery::Later(_) => "later",
            Delivery::Blocked(_) => "blocked",
            Delivery::Accepted(_) | Delivery::Unknown(_) => unreachable!("it was refused"),
        }
    }

    #[test]
    fn only_refusals_of_the_recipient_or_the_content_are_permanent() {
        for (reply, at_recipient, at_message) in [
            ("554 Message rejected: Email address is not verified.", "blocked", "blocked"),
            ("554 Access denied: User is not authorized", "blocked", "blocked"),
            ("454 Throttling failure: Daily message quota exceeded", "blocked", "blocked"),
            ("550 5.4.5 Daily user sending limit exceeded.", "blocked", "blocked"),
            ("550 5.7.1 Relaying denied", "blocked", "blocked"),
            ("553 5.1.8 Sender address rejected", "blocked", "blocked"),
            ("421 4.7.0 Try again later", "blocked", "blocked"),
            ("451 4.7.1 Greylisted", "later", "blocked"),
            ("552 5.2.2 Mailbox full", "later", "later"),
            ("550 5.1.1 User unknown", "no such address", "no such address"),
            ("552 5.3.4 Message too big", "blocked", "refused"),
            ("554 5.6.0 Malformed message", "blocked", "refused"),
        ] {
            let found = (name(&of_recipient(reply.to_owned())), name(&of_message(reply.to_owned())));
            assert_eq!(found, (at_recipient, at_message), "{reply}");
        }
    }
}
