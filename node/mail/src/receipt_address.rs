//! Where an order goes, for its receipt. That is encrypted, and its key may be on other nodes, so it is added to a mail
//! after the state was read. It is in no row and no log.

use livedrop_blob_store::address_keys::AddressKeys;
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::selling::{orders, shipping};
use livedrop_domain::{FatalError, OrderId};
use livedrop_proto::input::{address, single_line};
use livedrop_proto::rest::models::ShippingAddress;
use livedrop_translations::t;
use serde::Deserialize;

use super::content::MailContent;

#[derive(Deserialize)]
#[serde(untagged)]
enum Recipient {
    Pickup { pickup_name: String, note: Option<String> },
    Address(Box<ShippingAddress>),
}

/// Adds the shipping address, or the name for the pickup, and the note. The receipt does not wait for a key that cannot be had now.
pub async fn add(
    backend: &dyn Backend,
    keys: &AddressKeys,
    order_id: OrderId,
    receipt: &mut MailContent,
) -> Result<(), FatalError> {
    let stored = read_state(backend, |view| match orders::get(view, order_id)? {
        Some(order) => shipping::address(view, &order),
        None => Ok(None),
    });
    let Some(stored) = stored?.value else { return Ok(()) };
    let plain = keys.unseal(order_id.bytes(), &stored.address).await.unwrap_or_else(|error| {
        tracing::warn!(order = %order_id, %error, "a receipt is sent without its address");
        None
    });
    let (label, lines, note) = match plain.and_then(|plain| serde_json::from_slice(&plain).ok()) {
        Some(Recipient::Pickup { pickup_name, note }) => {
            ("mail-receipt-collector", vec![single_line(&pickup_name)], note)
        }
        Some(Recipient::Address(stored)) => {
            let postal = stored.postal();
            let lines = address::lines(&postal, &postal.country).iter().map(|line| single_line(line)).collect();
            ("mail-receipt-address", lines, stored.note)
        }
        None => return Ok(()),
    };
    receipt.records.insert(0, (receipt.language.within(|| t(label)).to_owned(), lines));
    if let Some(note) = note {
        receipt.records.insert(1, (receipt.language.within(|| t("note-own")).to_owned(), vec![single_line(&note)]));
    }
    Ok(())
}
