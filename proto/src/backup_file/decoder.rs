//! Decodes and verifies a backup file in one pass.

use std::io::Read;

use serde::Deserialize;

use super::{
    BackupFileError, CONTENT, END, FORMAT, HEADER_BYTES, MAGIC, MANIFEST, Manifest, Needs, RECORD_BYTES_MAX,
    RECORD_HEADER_BYTES, damaged, hasher,
};

/// The parts of a file, in order.
#[derive(Debug)]
pub enum Part<'a> {
    /// Comes first. Its checksum is verified; the hash over the whole file is verified at the end.
    Manifest(&'a Manifest),
    /// A part of the state, as it was passed to [`super::Encoder::part`].
    Content(&'a [u8]),
}

/// The fields of a manifest that older backups lack.
#[derive(Deserialize)]
struct Additions {
    needs: Option<Needs>,
}

/// Decodes a file from chunks of any size.
#[derive(Debug, Default)]
pub struct Decoder {
    buffer: Vec<u8>,
    header_read: bool,
    manifest: Option<(Manifest, blake3::Hasher)>,
    needs: Option<Needs>,
    content_bytes: u64,
    /// Number of verified bytes.
    bytes_read: u64,
    ended: bool,
}

impl Decoder {
    pub fn new() -> Self {
        Decoder::default()
    }

    /// Processes the next bytes and calls `with` for each completed part.
    ///
    /// Errors: `NotABackup`, `UnsupportedFormat`, `Damaged`, and errors of `with`.
    pub fn push(
        &mut self,
        bytes: &[u8],
        with: &mut dyn FnMut(Part<'_>) -> Result<(), BackupFileError>,
    ) -> Result<(), BackupFileError> {
        self.buffer.extend_from_slice(bytes);
        let waiting = std::mem::take(&mut self.buffer);
        let mut rest = &waiting[..];
        loop {
            let taken = match self.header_read {
                false => self.parse_header(rest)?,
                true => self.parse_record(rest, with)?,
            };
            if taken == 0 {
                break;
            }
            self.bytes_read += taken as u64;
            rest = &rest[taken..];
        }
        self.buffer = rest.to_vec();
        Ok(())
    }

    /// Verifies that the file was complete, and returns its manifest.
    ///
    /// Errors: `NotABackup`, `Truncated`.
    pub fn finish(self) -> Result<Manifest, BackupFileError> {
        match self.manifest {
            None if !self.header_read => Err(BackupFileError::NotABackup),
            Some((manifest, _)) if self.ended && self.buffer.is_empty() => Ok(manifest),
            _ => Err(BackupFileError::Truncated(self.bytes_read + self.buffer.len() as u64)),
        }
    }

    /// As [`Decoder::finish`], with what the backup needs; `None` if it was written by a version that does not list it.
    pub fn finish_with_needs(mut self) -> Result<(Manifest, Option<Needs>), BackupFileError> {
        let needs = self.needs.take();
        Ok((self.finish()?, needs))
    }

    /// The length of the header; none if it is incomplete.
    fn parse_header(&mut self, bytes: &[u8]) -> Result<usize, BackupFileError> {
        let length = bytes.len().min(MAGIC.len());
        if bytes[..length] != MAGIC[..length] {
            return Err(BackupFileError::NotABackup);
        }
        let Some(head) = bytes.first_chunk::<HEADER_BYTES>() else { return Ok(0) };
        match u32::from_be_bytes(head[8..].try_into().expect("four of twelve bytes")) {
            FORMAT => self.header_read = true,
            0 => return Err(damaged("it has no format")),
            found => return Err(BackupFileError::UnsupportedFormat { found }),
        }
        Ok(HEADER_BYTES)
    }

    /// The length of the next record; none if it is incomplete.
    fn parse_record(
        &mut self,
        bytes: &[u8],
        with: &mut dyn FnMut(Part<'_>) -> Result<(), BackupFileError>,
    ) -> Result<usize, BackupFileError> {
        if self.ended && !bytes.is_empty() {
            return Err(damaged("there is data after its end"));
        }
        let Some(head) = bytes.first_chunk::<RECORD_HEADER_BYTES>() else { return Ok(0) };
        let number = |at: usize| u32::from_be_bytes(head[at..at + 4].try_into().expect("four of eight bytes"));
        let (length, checksum, place) = (number(0) as usize, number(4), self.bytes_read);
        if !(1..=RECORD_BYTES_MAX).contains(&length) {
            return Err(damaged(format!("the record at byte {place} claims a length of {length} bytes")));
        }
        let Some(body) = bytes.get(RECORD_HEADER_BYTES..RECORD_HEADER_BYTES + length) else { return Ok(0) };
        if crc32c::crc32c(body) != checksum {
            return Err(damaged(format!("the record at byte {place} does not match its checksum")));
        }
        let (whole, content) = (&bytes[..RECORD_HEADER_BYTES + length], &body[1..]);
        match (body[0], &mut self.manifest) {
            (MANIFEST, None) => {
                let invalid = |error: serde_json::Error| damaged(format!("its manifest: {error}"));
                let manifest: Manifest = serde_json::from_slice(content).map_err(invalid)?;
                self.needs = serde_json::from_slice::<Additions>(content).map_err(invalid)?.needs;
                let mut hasher = hasher(&manifest.cluster_id);
                hasher.update(MAGIC).update(&FORMAT.to_be_bytes()).update(whole);
                with(Part::Manifest(&manifest))?;
                self.manifest = Some((manifest, hasher));
            }
            (CONTENT, Some((_, hasher))) => {
                hasher.update(whole);
                self.content_bytes += content.len() as u64;
                with(Part::Content(content))?;
            }
            (END, Some((_, hasher))) => {
                let (bytes, hash) = content.split_at_checked(8).ok_or_else(|| damaged("its end is too short"))?;
                let hash: &[u8; 32] = hash.try_into().map_err(|_| damaged("its end has a different length"))?;
                if bytes != self.content_bytes.to_be_bytes() || hasher.finalize() != *hash {
                    return Err(damaged("its parts do not match its final hash"));
                }
                self.ended = true;
            }
            (kind, _) => return Err(damaged(format!("the record at byte {place} of kind {kind} is out of place"))),
        }
        Ok(whole.len())
    }
}

/// Reads a whole file and calls `with` for each part. Blocks. Returns the manifest if the file is intact and, where
/// `expected` is given, of that cluster.
pub fn read(
    file: impl Read,
    expected: Option<&str>,
    with: impl FnMut(Part<'_>) -> Result<(), BackupFileError>,
) -> Result<Manifest, BackupFileError> {
    Ok(read_with_needs(file, expected, with)?.0)
}

/// As [`read`], with what the backup needs: see [`Decoder::finish_with_needs`].
pub fn read_with_needs(
    mut file: impl Read,
    expected: Option<&str>,
    mut with: impl FnMut(Part<'_>) -> Result<(), BackupFileError>,
) -> Result<(Manifest, Option<Needs>), BackupFileError> {
    let mut checker = Decoder::new();
    let mut block = vec![0; RECORD_BYTES_MAX];
    loop {
        let bytes = match file.read(&mut block) {
            Ok(0) => return checker.finish_with_needs(),
            Ok(bytes) => &block[..bytes],
            Err(error) if error.kind() == std::io::ErrorKind::Interrupted => continue,
            Err(error) => return Err(error.into()),
        };
        checker.push(bytes, &mut |part| match (&part, expected) {
            (Part::Manifest(manifest), Some(expected)) if manifest.cluster_id != expected => {
                let (found, expected) = (manifest.cluster_id.clone(), expected.to_owned());
                Err(BackupFileError::ClusterMismatch { found, expected })
            }
            _ => with(part),
        })?;
    }
}
