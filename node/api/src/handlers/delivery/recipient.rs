//! What is encrypted about the recipient of an order: a shipping address, or the name for a pickup, with the buyer's note.

use livedrop_consensus::backend::read_state;
use livedrop_domain::selling::orders;
use livedrop_domain::selling::shipping::{self, SealedAddress, StoredAddress};
use livedrop_domain::{FatalError, OrderId, View};
use livedrop_proto::input::trim_invisible;
use livedrop_proto::rest::models::ShippingAddress;
use serde::{Deserialize, Serialize};

use crate::AppState;
use crate::problem::Problem;
use crate::validation::Validator;

/// Untagged, because addresses were stored on their own before there was pickup.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
pub enum Recipient {
    Pickup {
        pickup_name: String,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        note: Option<String>,
    },
    Address(Box<ShippingAddress>),
}

/// Trims and checks the field `/note`. An empty note stays, because it removes an earlier one.
pub fn checked_note(validator: &mut Validator, typed: Option<&str>) -> Option<String> {
    let note = trim_invisible(typed?);
    validator.line(note, 0..=ShippingAddress::NOTE_MAX, "/note");
    Some(note.to_owned())
}

impl Recipient {
    /// Encrypts it with a key that exists until the order may have been handed over for long enough. Without a note it
    /// keeps that of the order, so that a wallet or a client that knows no notes does not remove it.
    pub async fn seal(mut self, state: &AppState, order: OrderId) -> Result<SealedAddress, Problem> {
        let note = match self.note_mut().take() {
            Some(given) => Some(given).filter(|note| !note.is_empty()),
            None => Recipient::stored_note(state, order).await?,
        };
        *self.note_mut() = note;
        let plain = serde_json::to_vec(&self).expect("API types serialize to JSON");
        let day = state.now().day() + state.address_keys.keep_days();
        Ok(state.address_keys.seal(order.bytes(), day, &plain).await?)
    }

    async fn stored_note(state: &AppState, id: OrderId) -> Result<Option<String>, Problem> {
        let read = |view: &dyn View| orders::get(view, id)?.map_or(Ok(None), |order| shipping::address(view, &order));
        let stored = read_state(&*state.backend, read)?.value;
        let mut recipient = Recipient::decrypt(state, id, stored).await?;
        Ok(Recipient::take_note(&mut recipient))
    }

    fn note_mut(&mut self) -> &mut Option<String> {
        match self {
            Recipient::Pickup { note, .. } => note,
            Recipient::Address(address) => &mut address.note,
        }
    }

    /// Removes the note, for responses that have it beside the address: earlier clients reject unknown fields there.
    pub fn take_note(recipient: &mut Option<Self>) -> Option<String> {
        recipient.as_mut()?.note_mut().take()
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
            Recipient::Pickup { pickup_name, .. } => pickup_name,
            Recipient::Address(address) => &address.name,
        }
    }

    /// The address, and the name for a pickup.
    pub fn split(recipient: Option<Self>) -> (Option<ShippingAddress>, Option<String>) {
        match recipient {
            Some(Recipient::Address(address)) => (Some(*address), None),
            Some(Recipient::Pickup { pickup_name, .. }) => (None, Some(pickup_name)),
            None => (None, None),
        }
    }
}
