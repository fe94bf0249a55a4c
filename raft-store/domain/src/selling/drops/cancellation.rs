//! The progress of cancelling the orders of cancelled drops, one row per drop.

use minicbor::{Decode, Encode};

use crate::foundation::transaction::Tx;
use crate::storage::codec;
use crate::storage::keys;
use crate::storage::view::ScanOrder;
use crate::{DropId, FatalError, View};

/// The position of the order that was cancelled last: the log index of its entry, and its ordinal in that entry. The
/// newest orders are cancelled first.
pub(crate) type Position = (u64, u32);

/// Absent at first.
#[derive(Debug, Default, Encode, Decode)]
struct CancellationProgress {
    #[n(0)]
    last: Option<StoredPosition>,
}

#[derive(Debug, Encode, Decode)]
struct StoredPosition {
    #[n(0)]
    index: u64,
    #[n(1)]
    ordinal: u32,
}

fn cancellation_key(id: DropId) -> [u8; 17] {
    keys::of_id(keys::DROP_CANCELLATION, id.bytes())
}

/// Schedules the cancellation of all orders of a drop.
pub(super) fn begin_cancellation(tx: &mut Tx, id: DropId) {
    tx.put(cancellation_key(id), &CancellationProgress::default());
}

/// At most `limit` drops with orders to cancel, and their progress.
pub(crate) fn pending_cancellations(
    view: &dyn View,
    limit: usize,
) -> Result<Vec<(DropId, Option<Position>)>, FatalError> {
    view.scan(&[keys::DROP_CANCELLATION], &[keys::DROP_CANCELLATION + 1], ScanOrder::Forward, limit)?
        .iter()
        .map(|(row, bytes)| {
            let id = keys::id_at(row, 1).map(DropId::from_bytes);
            let id = id.ok_or_else(|| FatalError::new("reading cancelled drops", "a key without a drop id"))?;
            let progress: CancellationProgress = codec::decode(bytes, "the progress of cancelling a drop's orders")?;
            Ok((id, progress.last.map(|position| (position.index, position.ordinal))))
        })
        .collect()
}

/// Saves the progress; `None` means that all orders are cancelled.
pub(crate) fn save_cancellation_progress(tx: &mut Tx, id: DropId, at: Option<Position>) {
    match at {
        Some((index, ordinal)) => {
            tx.put(cancellation_key(id), &CancellationProgress { last: Some(StoredPosition { index, ordinal }) })
        }
        None => tx.delete(cancellation_key(id)),
    }
}
