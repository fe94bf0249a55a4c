//! Who has shipped an order or handed it over.
//!
//! An order has no steps until an API key acts on it. From then on the seller's own are kept too, since they may undo a
//! helper's. A step has a copy of the key's name, which outlasts the key.

use minicbor::{Decode, Encode};

use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys, rows};
use crate::{AccountId, ApiKeyId, Entry, FatalError, OrderId, Timestamp, View};

/// How many steps of its pickup an order keeps. They can be repeated for ever, unlike those of shipments.
pub const PICKUP_STEPS_MAX: usize = 20;

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Step {
    #[n(0)]
    pub at: Timestamp,
    #[n(1)]
    pub kind: StepKind,
    /// The name of the API key; absent for the seller.
    #[n(2)]
    pub by: Option<String>,
}

/// The numbers are [ids of shipments](super::shipment_ids).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub enum StepKind {
    #[n(0)]
    Shipped(#[n(0)] u32),
    #[n(1)]
    ShipmentCorrected(#[n(0)] u32),
    #[n(2)]
    ShipmentUndone(#[n(0)] u32),
    #[n(3)]
    Collected,
    #[n(4)]
    CollectionUndone,
    #[n(5)]
    NoShow,
    #[n(6)]
    NoShowUndone,
}

impl Step {
    pub(crate) fn is_of_pickup(&self) -> bool {
        !matches!(self.kind, StepKind::Shipped(_) | StepKind::ShipmentCorrected(_) | StepKind::ShipmentUndone(_))
    }
}

/// Who sends a seller's command.
#[derive(Clone, Copy)]
pub(super) struct Sender {
    pub creator_id: AccountId,
    pub api_key: Option<ApiKeyId>,
}

fn steps_key(creator: AccountId, order: OrderId) -> [u8; 33] {
    keys::of_ids(keys::DELIVERY_STEPS, creator.bytes(), order.bytes())
}

/// The steps of an order of this creator, oldest first.
pub fn steps(view: &dyn View, creator: AccountId, order: OrderId) -> Result<Vec<Step>, FatalError> {
    Ok(rows::read_row(view, &steps_key(creator, order), "the steps of a delivery")?.unwrap_or_default())
}

pub(super) fn record(
    tx: &mut Tx,
    entry: &Entry,
    sender: Sender,
    order: OrderId,
    kind: StepKind,
) -> Result<(), FatalError> {
    let by = match sender.api_key {
        Some(id) => accounts::api_key(tx, sender.creator_id, id)?.map(|(key, _)| key.name),
        None => None,
    };
    let mut all = steps(tx, sender.creator_id, order)?;
    if by.is_none() && all.is_empty() {
        return Ok(());
    }

    all.push(Step { at: entry.now, kind, by });
    if all.iter().filter(|step| step.is_of_pickup()).count() > PICKUP_STEPS_MAX
        && let Some(oldest) = all.iter().position(Step::is_of_pickup)
    {
        all.remove(oldest);
    }
    tx.put(steps_key(sender.creator_id, order), &all);
    Ok(())
}

/// Deletes the steps of at most `limit` orders of a closed account, since they name its staff. Returns how many.
pub(crate) fn forget(tx: &mut Tx, _: &Entry, account: AccountId, limit: usize) -> Result<usize, FatalError> {
    tx.delete_rows(&keys::of_id(keys::DELIVERY_STEPS, account.bytes()), limit)
}

/// The steps of every order, for invariant checks.
pub(crate) fn all_steps(view: &dyn View) -> Result<Vec<(OrderId, Vec<Step>)>, FatalError> {
    let mut all = Vec::new();
    for (row, bytes) in
        view.scan(&[keys::DELIVERY_STEPS], &[keys::DELIVERY_STEPS + 1], ScanOrder::Forward, usize::MAX)?
    {
        let id = keys::id_at(&row, 17).ok_or_else(|| FatalError::new("reading steps", "a key without an order id"))?;
        all.push((OrderId::from_bytes(id), codec::decode(&bytes, "the steps of a delivery")?));
    }
    Ok(all)
}
