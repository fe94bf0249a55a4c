//! What a backup needs beside it, and how much of that a file of keys and a folder of pictures have.

use std::fs;
use std::path::Path;

use serde::{Deserialize, Serialize};

use super::key_file::KeyFile;

/// The most pictures and keys that a manifest lists. It is one record, and older binaries read no longer ones.
const LISTED_PICTURES_MAX: usize = 15_000;
const LISTED_KEYS_MAX: usize = 4_000;
/// The length of the part of a picture's hash that is listed, in hexadecimal digits.
const HASH_DIGITS: usize = 8;

/// The address keys and picture files that the state of a backup refers to.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Needs {
    pub address_keys: Vec<NeededKey>,
    /// The name of each file, and the beginning of its BLAKE3 hash.
    pub pictures: Vec<(String, String)>,
    /// The numbers of keys and pictures that are needed too, and did not fit into the manifest.
    pub unlisted_keys: u64,
    pub unlisted_pictures: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct NeededKey {
    /// Its last day, counted from 1970.
    pub day: u32,
    pub id: String,
    /// The number of addresses that it encrypts.
    pub addresses: u64,
}

/// How many of the needed keys or pictures were found.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Count {
    pub needed: u64,
    /// Absent or damaged.
    pub missing: u64,
    /// Needed, and not listed in the manifest.
    pub unchecked: u64,
}

impl Needs {
    /// `keys` has the last day, the id and the number of addresses of each key; `pictures` the name and the hash of each
    /// file.
    pub fn new(
        keys: impl IntoIterator<Item = ((u32, [u8; 8]), u64)>,
        pictures: impl IntoIterator<Item = (String, [u8; 32])>,
    ) -> Self {
        let key = |((day, id), addresses)| NeededKey { day, id: format!("{:016x}", u64::from_be_bytes(id)), addresses };
        let picture = |(name, hash)| (name, short_hash(blake3::Hash::from_bytes(hash)));
        let (address_keys, pictures) =
            (keys.into_iter().map(key).collect(), pictures.into_iter().map(picture).collect());
        Needs { address_keys, pictures, ..Needs::default() }
    }

    /// The same with as many entries as fit into a manifest.
    pub(super) fn truncated(&self) -> Self {
        let beyond = |listed: usize, most: usize| listed.saturating_sub(most) as u64;
        Needs {
            address_keys: self.address_keys.iter().take(LISTED_KEYS_MAX).cloned().collect(),
            pictures: self.pictures.iter().take(LISTED_PICTURES_MAX).cloned().collect(),
            unlisted_keys: self.unlisted_keys + beyond(self.address_keys.len(), LISTED_KEYS_MAX),
            unlisted_pictures: self.unlisted_pictures + beyond(self.pictures.len(), LISTED_PICTURES_MAX),
        }
    }

    /// The needed keys that the file lacks.
    pub fn missing_keys(&self, file: &KeyFile) -> Vec<&NeededKey> {
        self.address_keys.iter().filter(|key| !file.has(&key.id)).collect()
    }

    /// The names of the needed pictures that the folder lacks, or has with other content. Reads all of them; blocks.
    pub fn missing_pictures(&self, folder: &Path) -> Vec<&str> {
        let is_intact = |name: &str, hash: &str| {
            // The name comes from a file, and must not lead out of the folder.
            Path::new(name).file_name() == Some(name.as_ref())
                && fs::read(folder.join(name)).is_ok_and(|content| short_hash(blake3::hash(&content)) == hash)
        };
        self.pictures.iter().filter(|(name, hash)| !is_intact(name, hash)).map(|(name, _)| name.as_str()).collect()
    }

    pub fn count_keys(&self, missing: usize) -> Count {
        Count::new(self.address_keys.len(), self.unlisted_keys, missing)
    }

    pub fn count_pictures(&self, missing: usize) -> Count {
        Count::new(self.pictures.len(), self.unlisted_pictures, missing)
    }
}

impl Count {
    fn new(listed: usize, unchecked: u64, missing: usize) -> Self {
        Count { needed: (listed as u64).saturating_add(unchecked), missing: missing as u64, unchecked }
    }
}

impl std::fmt::Display for Count {
    fn fmt(&self, to: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(to, "{} needed, {} missing", self.needed, self.missing)?;
        if self.unchecked > 0 { write!(to, ", {} not checked", self.unchecked) } else { Ok(()) }
    }
}

fn short_hash(hash: blake3::Hash) -> String {
    hash.to_hex()[..HASH_DIGITS].to_owned()
}
