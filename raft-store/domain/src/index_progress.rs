//! How far the scheduler has backfilled the indexes of a creator's drops and followers. Their readers use other rows until
//! it is done.

use minicbor::{Decode, Encode};

use crate::{FatalError, View, keys, transaction};

/// The rows that are indexed, in this order.
pub(crate) const SOURCES: [u8; 2] = [keys::FOLLOWING, keys::DROP];

#[derive(Debug, Encode, Decode)]
pub(crate) struct Progress {
    /// The first key that is not indexed yet; empty when all are.
    #[cbor(n(0), with = "minicbor::bytes")]
    pub next: Vec<u8>,
}

pub(crate) fn next_key(view: &dyn View) -> Result<Vec<u8>, FatalError> {
    let stored: Option<Progress> =
        transaction::read_row(view, &[keys::CREATOR_INDEX_BACKFILL], "the backfill of creators' indexes")?;
    Ok(stored.map_or(vec![SOURCES[0]], |progress| progress.next))
}

/// Whether both indexes are complete.
pub(crate) fn has_creator_indexes(view: &dyn View) -> Result<bool, FatalError> {
    Ok(next_key(view)?.is_empty())
}
