//! Parcels and pickups: where orders go, and which were sent or collected.
//!
//! ```text
//!  SetAddress ──► address, encrypted ──Retain──► sealed with a later key, or deleted
//!                     │
//!                     └──► the order has its country and postage ──► paid ──Ship──► shipments
//!  SetPickup ───► name, stored like an address; the order has its slot ──► paid ──SetCollected──► collected
//! ```
//!
//! The log and the state have only the ciphertext of an address; the nodes have the keys. A key is named by the day on
//! which it ends. Addresses that are needed for longer are sealed again with a later key, and then every node destroys
//! the old keys: [`first_key_day`].

mod closed_buyers;
mod correct_rates;
mod corrections;
mod label_rows;
mod messages;
mod move_parcel;
mod pickup;
mod postage;
mod retain;
mod set_address;
mod ship;
mod slot_room;
mod steps;
mod swap;
mod table;
mod types;

pub use correct_rates::CorrectRates;
pub use corrections::{
    CORRECTIONS_MAX, Correction, CorrectionKind, corrections, corrections_left, revision, shipment_ids,
};
pub use messages::{
    AddressChange, Command, CorrectAddress, CorrectPickup, CorrectShipment, LabelRow, NewParcel, Rejection, Reply,
    Retain, SetAddress, SetCollected, SetNoShow, SetPickup, Ship, ShipResult, UndoShipment,
};
pub use move_parcel::{MoveParcel, MoveQuote, NewAddress, waiting_orders};
pub(crate) use pickup::follow_slot_changes;
pub use ship::preview_parcel;
pub use slot_room::full_slots;
pub use steps::{PICKUP_STEPS_MAX, Step, StepKind, steps};
pub(crate) use steps::{all_steps, forget};
pub use swap::{Swap, SwapRefusal};
pub use table::{address, awaited_drops, due_addresses, first_key_day, latest_address, shipments};
pub(crate) use table::{all_addresses, all_days, all_shipments, follow_take_over};
pub use types::{PARCELS_MAX, SEALED_MAX, SHIPMENTS_MAX, SealedAddress, Shipment, StoredAddress, TRACKING_MAX};

use crate::foundation::transaction::Tx;
use crate::{ApiKeyId, ApplyError, Entry};

pub(crate) fn apply(
    tx: &mut Tx,
    entry: &Entry,
    command: Command,
    api_key: Option<ApiKeyId>,
) -> Result<Reply, ApplyError> {
    match command {
        Command::SetAddress(command) => set_address::set_address(tx, entry, command),
        Command::Ship(command) => ship::ship(tx, entry, command, api_key),
        Command::CorrectShipment(command) => corrections::correct_shipment(tx, entry, command, api_key),
        Command::UndoShipment(command) => corrections::undo_shipment(tx, entry, command, api_key),
        Command::CorrectAddress(command) => corrections::correct_address(tx, entry, command),
        Command::MoveParcel(command) => move_parcel::move_parcel(tx, entry, command),
        Command::CorrectRates(command) => correct_rates::correct_rates(tx, entry, command),
        Command::SetPickup(command) => pickup::set_pickup(tx, entry, command),
        Command::SetCollected(command) => pickup::set_collected(tx, entry, command, api_key),
        Command::Swap(command) => swap::swap(tx, entry, command),
        Command::CorrectPickup(command) => pickup::correct_pickup(tx, entry, command),
        Command::SetNoShow(command) => pickup::set_no_show(tx, entry, command, api_key),
        Command::Retain(command) => retain::retain(tx, entry, command),
    }
}
