//! What tests do to connected accounts, in the place of their owners and of Stripe.

use anyhow::Result;
use serde_json::Value;

use super::Gateway;
use super::events::Event;
use super::webhooks::WebhookTargets;

impl Gateway {
    /// The ids of all connected accounts, oldest first.
    pub fn accounts(&self) -> Vec<String> {
        self.inner.state().accounts.ids()
    }

    /// The account that an onboarding link is for.
    pub fn account_of_link(&self, url: &str) -> Result<String> {
        Ok(self.inner.state().accounts.link(token(url))?.account.clone())
    }

    /// Opens an onboarding link and submits the form. Returns the URL to return to. Fails if the link was used before.
    pub fn complete_onboarding(&self, url: &str) -> Result<String> {
        let link = self.inner.state().accounts.open_link(token(url))?;
        self.set_card_payments(&link.account, true)?;
        Ok(link.return_url)
    }

    /// Opens an onboarding link and leaves the form. Returns the URL to return to. Fails if the link was used before.
    pub fn abandon_onboarding(&self, url: &str) -> Result<String> {
        Ok(self.inner.state().accounts.open_link(token(url))?.return_url)
    }

    /// Revokes or restores the capability to take payments. Refunds do not need it.
    pub fn set_card_payments(&self, account: &str, is_active: bool) -> Result<()> {
        self.inner.change(|state| state.accounts.set_card_payments(account, is_active))
    }

    /// Disconnects an account from the platform, or connects it again. Meanwhile all requests for it get 403, and it
    /// sends no webhooks.
    pub fn set_access(&self, account: &str, is_accessible: bool) -> Result<()> {
        self.inner.change(|state| state.accounts.set_access(account, is_accessible))
    }

    /// Empties the balance of an account, so that new refunds stay pending, or refills it, which completes them.
    pub fn set_balance_empty(&self, account: &str, is_empty: bool) -> Result<()> {
        self.inner.change(|state| Ok(state.intents.set_balance_empty(account, is_empty)))
    }

    /// The payment method domains of an account.
    pub fn domains(&self, account: &str) -> Vec<String> {
        self.inner.state().domains.names(Some(account))
    }

    /// Sends and lists an event with any object, such as one with the metadata of another creator's order.
    pub fn send_event_from(&self, account: &str, kind: &'static str, object: Value) {
        self.inner.publish(vec![Event { kind, account: Some(account.to_owned()), object }]);
    }

    /// Sets the targets of the events of connected accounts. Without it none are sent.
    pub fn send_connect_webhooks_to(&self, targets: WebhookTargets) {
        targets.urls.iter().for_each(|url| self.set_webhook_endpoint(url, &["*"], true));
        self.inner.connect_webhooks.set_targets(targets);
    }
}

fn token(url: &str) -> &str {
    url.rsplit('/').next().unwrap_or_default()
}
