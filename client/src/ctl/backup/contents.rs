//! Counts the address keys and pictures that a backup needs, and those that are missing beside it.

use std::path::Path;

use livedrop_proto::backup_file::{Count, KeyFile, Needs};
use serde::Serialize;

use crate::ctl::cert::clock;

#[derive(Debug, Serialize)]
pub struct Contents {
    pub address_keys: Count,
    /// Missing keys whose last day is over. The cluster destroys these on purpose.
    pub expired_address_keys: u64,
    /// The number of addresses whose key is missing.
    pub unreadable_addresses: u64,
    pub pictures: Count,
    /// What is missing where, in words.
    #[serde(skip)]
    pub warnings: Vec<String>,
}

impl Contents {
    /// `keys` is the content of `keys_path`, and `missing_pictures` were not found in `folder`.
    pub fn new(
        needs: &Needs,
        (keys_path, keys): (&Path, &KeyFile),
        (folder, missing_pictures): (&Path, usize),
    ) -> Self {
        let missing = needs.missing_keys(keys);
        let expired = missing.iter().filter(|key| key.day < today()).count() as u64;
        let unreadable_addresses = missing.iter().fold(0, |sum: u64, key| sum.saturating_add(key.addresses));
        let mut warnings = Vec::new();
        if !missing.is_empty() {
            let mut warning = format!(
                "warning: address keys missing in {}: {}; addresses that cannot be read without them: \
                 {unreadable_addresses}",
                keys_path.display(),
                missing.len()
            );
            if expired > 0 {
                warning += &format!("; keys among them whose retention is over: {expired}");
            }
            warnings.push(warning);
        }
        if missing_pictures > 0 {
            warnings.push(format!("warning: pictures missing or damaged in {}: {missing_pictures}", folder.display()));
        }
        Contents {
            address_keys: needs.count_keys(missing.len()),
            expired_address_keys: expired,
            unreadable_addresses,
            pictures: needs.count_pictures(missing_pictures),
            warnings,
        }
    }

    /// Whether everything that the backup needs was found.
    pub fn is_complete(&self) -> bool {
        [self.address_keys, self.pictures].iter().all(|count| count.missing == 0 && count.unchecked == 0)
    }
}

/// The day in UTC, counted from 1970.
fn today() -> u32 {
    (clock::now() / 86_400) as u32
}
