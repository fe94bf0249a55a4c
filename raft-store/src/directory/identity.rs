//! The IDENTITY file: which node of which cluster owns the directory. Readable text.
//!
//! ```text
//! livedrop data directory
//! format = 1
//! cluster = 01J…
//! node = 2
//! incarnation = 5f0c…      (32 hexadecimal digits, random, set when the directory is initialized)
//! check = 1a2b3c4d         (CRC32C of everything above; files of the first releases have none)
//! ```

use std::path::Path;

use data_encoding::{HEXLOWER, HEXLOWER_PERMISSIVE};

use super::files;
use crate::StoreError;

/// The newest format of the directory that this program supports.
pub const FORMAT: u64 = 1;
const HEADER: &str = "livedrop data directory";
const CHECKSUM_PREFIX: &str = "check = ";

/// A node of a cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Identity {
    pub cluster_id: String,
    pub node_id: u64,
}

/// Reads the file and checks that it matches `identity`. Returns the incarnation, or none without a file.
pub(super) fn load_and_verify(path: &Path, identity: &Identity) -> Result<Option<[u8; 16]>, StoreError> {
    let Some((found, incarnation)) = load(path)? else { return Ok(None) };
    if found == *identity {
        return Ok(Some(incarnation));
    }
    Err(StoreError::IdentityMismatch {
        directory: path.parent().unwrap_or(path).to_owned(),
        found_cluster_id: found.cluster_id,
        found_node_id: found.node_id,
        cluster_id: identity.cluster_id.clone(),
        node_id: identity.node_id,
    })
}

/// Reads the identity and the incarnation, if the file exists.
pub(super) fn load(path: &Path) -> Result<Option<(Identity, [u8; 16])>, StoreError> {
    let Some(text) = files::read_text(path)? else { return Ok(None) };
    let corrupt = |why: &str| StoreError::corrupt(path.display().to_string(), why);
    let body = match text.split_once(CHECKSUM_PREFIX) {
        Some((body, check)) if check.trim_end() != checksum(body) => {
            return Err(corrupt("its checksum is wrong"));
        }
        Some((body, _)) => body,
        None => &text,
    };
    let mut lines = body.lines();
    if lines.next() != Some(HEADER) {
        return Err(corrupt("its first line is wrong"));
    }
    let mut field = |name: &str| {
        lines
            .next()
            .and_then(|line| line.strip_prefix(name)?.strip_prefix(" = "))
            .ok_or_else(|| corrupt(&format!("it has no {name}")))
    };
    let format = field("format")?.parse().map_err(|_| corrupt("its format is not a number"))?;
    if format > FORMAT {
        return Err(StoreError::UnsupportedFormat { path: path.to_owned(), found: format, known: FORMAT });
    }
    let cluster_id = field("cluster")?.to_owned();
    let node_id = field("node")?.parse().map_err(|_| corrupt("its node is not a number"))?;
    let incarnation = HEXLOWER_PERMISSIVE.decode(field("incarnation")?.as_bytes()).ok();
    let incarnation = incarnation
        .and_then(|bytes| bytes.try_into().ok())
        .ok_or_else(|| corrupt("its incarnation is not hexadecimal"))?;
    Ok(Some((Identity { cluster_id, node_id }, incarnation)))
}

pub(super) fn write(path: &Path, identity: &Identity, incarnation: &[u8; 16]) -> Result<(), StoreError> {
    let Identity { cluster_id, node_id } = identity;
    let incarnation = HEXLOWER.encode(incarnation);
    let body =
        format!("{HEADER}\nformat = {FORMAT}\ncluster = {cluster_id}\nnode = {node_id}\nincarnation = {incarnation}\n");
    files::write_atomically(path, format!("{body}{CHECKSUM_PREFIX}{}\n", checksum(&body)).as_bytes())
}

fn checksum(body: &str) -> String {
    format!("{:08x}", crc32c::crc32c(body.as_bytes()))
}
