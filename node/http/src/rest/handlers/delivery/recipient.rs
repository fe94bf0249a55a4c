//! What is encrypted about the recipient of an order: a shipping address, or the name for a pickup.

use livedrop_domain::shipping::{SealedAddress, StoredAddress};
use livedrop_domain::{FatalError, OrderId};
use livedrop_proto::rest::models::ShippingAddress;
use serde::{Deserialize, Serialize};

use crate::rest::AppState;
use crate::rest::problem::Problem;

/// Untagged, because addresses were stored on their own before there was pickup.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
pub enum Recipient {
    Pickup { pickup_name: String },
    Address(ShippingAddress),
}

impl Recipient {
    /// Encrypts it with a key that exists until the order may have been handed over for long enough.
    pub async fn seal(&self, state: &AppState, order: OrderId) -> Result<SealedAddress, Problem> {
        let plain = serde_json::to_vec(self).expect("API types serialize to JSON");
        let day = state.now().day() + state.address_keys.keep_days();
        Ok(state.address_keys.seal(order.bytes(), day, &plain).await?)
    }

    /// `None` if there is none, or if its key was destroyed.
    pub async fn decrypt(
        state: &AppState,
        order: OrderId,
        stored: Option<StoredAddress>,
    ) -> Result<Option<Self>, Problem> {
        let Some(stored) = stored else { return Ok(None) };
        let Some(plain) = state.address_keys.unseal(order.bytes(), &stored.address).await? else { return Ok(None) };
        Ok(Some(serde_json::from_slice(&plain).map_err(|error| FatalError::new("reading an address", error))?))
    }

    pub fn name(&self) -> &str {
        match self {
            Recipient::Pickup { pickup_name } => pickup_name,
            Recipient::Address(address) => &address.name,
        }
    }

    /// The address, and the name for a pickup.
    pub fn split(recipient: Option<Self>) -> (Option<ShippingAddress>, Option<String>) {
        match recipient {
            Some(Recipient::Address(address)) => (Some(address), None),
            Some(Recipient::Pickup { pickup_name }) => (None, Some(pickup_name)),
            None => (None, None),
        }
    }
}
