//! Stripe's card field on the pages of orders.
//!
//! ```text
//!  card field ── card ──► Stripe ── token ──► pay.js ── form ──► the node, which confirms the payment
//! ```

use livedrop_proto::rest::Money;

use crate::serving::content_policy::OtherSites;

const STRIPE: &str = "https://api.stripe.com";
/// Where Stripe's script and its frames come from.
const SCRIPTS: &str = "https://js.stripe.com https://*.js.stripe.com";
/// Link, one of the ways to pay, has hosts of its own for frames and requests.
const LINK: &str = "https://link.com https://*.link.com";

/// Shows Stripe's card field to buyers.
#[derive(Debug)]
pub struct CardPayments {
    publishable_key: String,
    /// The address of Stripe's script.
    script: String,
    /// What pages with the card field may use besides this site, each after a space.
    scripts: String,
    frames: String,
    connections: String,
    /// An amount in the unit that Stripe uses; `None` if Stripe cannot charge it.
    amount: fn(&Money) -> Option<u64>,
}

/// What Stripe's script needs for one payment.
pub struct CardField {
    pub key: &'static str,
    pub amount: u64,
    /// In lower case.
    pub currency: String,
}

impl CardPayments {
    /// `stripe_url` is the origin of Stripe's API. Called once at the start; the result is never freed.
    pub fn new(publishable_key: &str, stripe_url: &str, amount: fn(&Money) -> Option<u64>) -> &'static CardPayments {
        let (script, scripts, frames, requests) = match stripe_url {
            STRIPE => (
                "https://js.stripe.com/dahlia/stripe.js".to_owned(),
                SCRIPTS.to_owned(),
                format!("{SCRIPTS} https://hooks.stripe.com {LINK}"),
                format!("{STRIPE} {LINK}"),
            ),
            other => (format!("{other}/v3/"), other.to_owned(), other.to_owned(), other.to_owned()),
        };
        Box::leak(Box::new(CardPayments {
            publishable_key: publishable_key.to_owned(),
            script,
            scripts: format!(" {scripts}"),
            frames: format!(" {frames}"),
            connections: format!(" {requests}"),
            amount,
        }))
    }

    pub(crate) fn key(&'static self) -> &'static str {
        &self.publishable_key
    }

    pub(crate) fn script(&'static self) -> &'static str {
        &self.script
    }

    /// What the content security policy of pages with the card field allows.
    pub(crate) fn sites(&self) -> OtherSites<'_> {
        OtherSites { scripts: &self.scripts, frames: &self.frames, connections: &self.connections }
    }

    /// The card field for an amount, if Stripe can charge it.
    pub(crate) fn field(&'static self, amount: &Money) -> Option<CardField> {
        let in_stripes_unit = (self.amount)(amount).filter(|amount| *amount > 0)?;
        Some(CardField { key: self.key(), amount: in_stripes_unit, currency: amount.currency.to_lowercase() })
    }
}
