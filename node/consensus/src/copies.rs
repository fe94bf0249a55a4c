//! The data outside the log that the state needs, which are pictures and address keys, and how to name what is missing.
//!
//! `members/last_copies.rs` keeps a removal from losing any of it.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use livedrop_blob_store::address_keys::{AddressKeys, KeyName};
use livedrop_domain::operating::backup_needs;
use livedrop_domain::storage::view::{Row, ScanOrder};
use livedrop_domain::{FatalError, PictureId, View};
use livedrop_serializers::format::hex;
use livedrop_store::{Reader, run_blocking};
use tokio::time::{Instant, sleep};

use crate::backend::Backend;

/// The name of the alarm of a node that needs what no node gives it.
pub const MISSING_ALARM: &str = "missing";
/// How an operator gets it back.
pub const RESTORE_ADVICE: &str = "Start the nodes that are down. Otherwise download a backup with `livedrop-backup restore \
    DIR`. On any one node, as its user, copy the files of DIR/*.pictures into the folder `pictures` of the data directory, \
    and append DIR/*.address.keys to `address.keys` there. The nodes need no restart.";

/// So many pictures and keys are named in a message.
const NAMED_MAX: usize = 3;
/// A search is followed by a pause that is so many times as long, within these limits.
const PAUSE_FACTOR: u32 = 200;
const PAUSE_MIN: Duration = Duration::from_secs(10);
const PAUSE_MAX: Duration = Duration::from_secs(600);

/// Some pictures and address keys. Displayed as their numbers, with the first names.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Items {
    pub pictures: Vec<PictureId>,
    pub keys: Vec<KeyName>,
}

impl Items {
    pub fn is_empty(&self) -> bool {
        self.pictures.is_empty() && self.keys.is_empty()
    }

    /// The alarm of a node that misses these.
    pub(crate) fn alarm(&self) -> Option<String> {
        if self.is_empty() {
            return None;
        }
        Some(format!(
            "{MISSING_ALARM}: no node that responds has {self}; `livedropctl doctor` says how to restore from a backup"
        ))
    }
}

impl fmt::Display for Items {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pictures = count_and_name("picture", self.pictures.iter().map(PictureId::to_string));
        let keys = count_and_name("address key", self.keys.iter().map(|(_, id)| hex(id)));
        let parts: Vec<String> = pictures.into_iter().chain(keys).collect();
        f.write_str(&parts.join(" and "))
    }
}

fn count_and_name(noun: &str, names: impl ExactSizeIterator<Item = String>) -> Option<String> {
    let count = names.len();
    let named = names.take(NAMED_MAX).collect::<Vec<_>>().join(", ");
    match count {
        0 => None,
        1 => Some(format!("1 {noun} ({named})")),
        2..=NAMED_MAX => Some(format!("{count} {noun}s ({named})")),
        _ => Some(format!("{count} {noun}s ({named} and {} more)", count - NAMED_MAX)),
    }
}

/// The pause after a search for what is missing. So a small shop notices a loss at once, and a large one hardly the search.
pub fn pause_after(search: Duration) -> Duration {
    (search * PAUSE_FACTOR).clamp(PAUSE_MIN, PAUSE_MAX)
}

/// The keys with which something in the state is encrypted. Reads all addresses.
pub(crate) async fn needed_keys(reader: &Reader) -> Result<BTreeSet<KeyName>, FatalError> {
    let view = BriefReads(reader.clone());
    let needs = run_blocking(move || backup_needs::read(&view)).await;
    let needs = needs.map_err(|error| FatalError::new("reading the state", error))??;
    Ok(needs.address_keys.into_keys().collect())
}

/// Each read sees the latest state, so applying does not wait for a long series of them.
struct BriefReads(Reader);

impl View for BriefReads {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, FatalError> {
        self.0.try_read(|view| view.get(key)).map_err(|error| FatalError::new("reading the state", error))
    }

    fn scan(&self, from: &[u8], to: &[u8], order: ScanOrder, limit: usize) -> Result<Vec<Row>, FatalError> {
        let rows = self.0.try_read(|view| view.scan(from, to, order, limit));
        rows.map_err(|error| FatalError::new("reading the state", error))
    }
}

/// Keeps [`AddressKeys::lost`] current. Never returns.
pub async fn watch_keys(keys: AddressKeys, reader: Reader, backend: Arc<dyn Backend>) {
    metrics::describe_gauge!(
        "livedrop_address_keys_missing",
        "Encryption keys that stored addresses need, and that no node that responds has."
    );
    loop {
        let began = Instant::now();
        match find_lost_keys(&keys, &reader, &*backend).await {
            Ok(Some(lost)) => keys.set_lost(lost),
            Ok(None) => {}
            Err(fault) => tracing::error!(%fault, "the address keys could not be checked"),
        }
        metrics::gauge!("livedrop_address_keys_missing").set(keys.lost().len() as f64);
        sleep(pause_after(began.elapsed())).await;
    }
}

/// `None` if that cannot be known now.
async fn find_lost_keys(
    keys: &AddressKeys,
    reader: &Reader,
    backend: &dyn Backend,
) -> Result<Option<Vec<KeyName>>, FatalError> {
    let lacking = &needed_keys(reader).await? - &keys.names();
    if lacking.is_empty() {
        return Ok(Some(Vec::new()));
    }

    // Another node may have them, and a state that lags needs keys that were destroyed since.
    if !keys.exchange().await || backend.linearizable().await.is_err() {
        return Ok(None);
    }
    let still_needed = &lacking & &needed_keys(reader).await?;
    Ok(Some(still_needed.into_iter().filter(|name| !keys.has(*name)).collect()))
}
