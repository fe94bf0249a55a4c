//! What a buyer's browser may do with the client secret of a payment.

use anyhow::Result;
use serde_json::{Value, json};

use super::{Event, PaymentIntent, PaymentIntents};

impl PaymentIntents {
    /// A payment as the buyer's browser sees it.
    pub fn for_browser(&self, client_secret: &str) -> Option<Value> {
        let PaymentIntent { id, status, .. } = self.with_secret(client_secret)?;
        Some(json!({ "id": id, "object": "payment_intent", "status": status, "client_secret": client_secret }))
    }

    /// As [`PaymentIntents::authenticate`], with what the browser knows.
    pub fn authenticate_in_browser(&mut self, client_secret: &str, success: bool) -> Result<Vec<Event>> {
        let id = self.with_secret(client_secret).map(|intent| intent.id.clone()).unwrap_or_default();
        self.authenticate(&id, success)
    }

    fn with_secret(&self, client_secret: &str) -> Option<&PaymentIntent> {
        self.all.values().find(|intent| intent.client_secret == client_secret)
    }
}
