//! The events of creators' accounts (<https://docs.stripe.com/connect/webhooks>). Like all events, they are only hints.

use livedrop_domain::Timestamp;
use livedrop_domain::books::payments::GatewayMode;
use serde_json::Value;

use super::Connect;
use crate::signature::{self, SignatureError, StripeEvent};

/// Events of API v1 after which the status of an account is read.
const ACCOUNT_EVENTS: [&str; 4] =
    ["account.updated", "capability.updated", "account.application.authorized", "account.application.deauthorized"];

/// An event of a connected account.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AccountEvent {
    pub account_id: String,
    /// `None` if it is about the account itself.
    pub payment: Option<StripeEvent>,
}

impl Connect {
    /// Whether this node has the secrets for these events.
    pub fn takes_webhooks(&self) -> bool {
        self.secrets.is_some()
    }

    /// Verifies a webhook and returns its event; `None` if it is of no interest.
    pub fn verify(&self, header: &str, body: &[u8], now: Timestamp) -> Result<Option<AccountEvent>, SignatureError> {
        signature::verify_signature(header, body, self.secrets.as_ref().ok_or(SignatureError::Forged)?, now)?;
        parse(body, self.gateways.key_mode == GatewayMode::StripeLive)
    }
}

fn parse(body: &[u8], is_live: bool) -> Result<Option<AccountEvent>, SignatureError> {
    let event: Value = serde_json::from_slice(body).map_err(|_| SignatureError::NotAnEvent)?;
    let kind = event["type"].as_str().ok_or(SignatureError::NotAnEvent)?;
    // A live endpoint also gets the test events of connected accounts.
    if event["livemode"] != is_live {
        return Ok(None);
    }

    let kind = signature::snapshot_kind(kind);
    let related = event["related_object"]["id"].as_str();
    // A thin event has a context instead of an account. In an organization that is a path, which ends with the account.
    let context = event["context"].as_str().and_then(|path| path.rsplit('/').next());
    let sender = event["account"].as_str().or(context);

    let (account, payment) = if kind.starts_with("v2.core.account") {
        (related, None)
    } else if ACCOUNT_EVENTS.contains(&kind) {
        (sender.or(related), None)
    } else if sender.is_some()
        && let Some(payment) = signature::payment_event(body)?
    {
        (sender, Some(payment))
    } else {
        return Ok(None);
    };
    Ok(account.map(|id| AccountEvent { account_id: id.to_owned(), payment }))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn events_need_an_account_and_the_mode_of_the_key() {
        let about = |event: &Value, is_live| {
            let event = parse(event.to_string().as_bytes(), is_live).unwrap();
            event.map(|event| (event.account_id, event.payment.is_some()))
        };
        let mut event = json!({
            "id": "evt_1", "type": "charge.refunded", "account": "acct_1", "livemode": false,
            "data": {"object": {"id": "ch_1", "payment_intent": "pi_1"}},
        });
        assert_eq!((about(&event, false), about(&event, true)), (Some(("acct_1".to_owned(), true)), None));
        event["type"] = "account.updated".into();
        assert_eq!(about(&event, false), Some(("acct_1".to_owned(), false)));
        event["account"] = Value::Null;
        assert_eq!(about(&event, false), None);
        let thin = json!({"type": "v2.core.account.closed", "livemode": true, "related_object": {"id": "acct_2"}});
        assert_eq!(about(&thin, true), Some(("acct_2".to_owned(), false)));
        for (kind, context, is_payment) in
            [("v1.refund.failed", "acct_3", true), ("v1.account.application.deauthorized", "acct_0/acct_3", false)]
        {
            let thin = json!({
                "id": "evt_1", "type": kind, "livemode": true, "context": context, "related_object": {"id": "x_1"},
            });
            assert_eq!(about(&thin, true), Some(("acct_3".to_owned(), is_payment)));
        }
    }
}
