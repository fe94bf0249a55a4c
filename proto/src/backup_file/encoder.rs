use bytes::Bytes;

use super::{CONTENT, END, FORMAT, MAGIC, MANIFEST, Manifest, Needs, RECORD_BYTES_MAX, RECORD_HEADER_BYTES, hasher};

/// Encodes a backup file: [`Encoder::begin`], [`Encoder::part`] for each part, [`Encoder::finish`].
#[derive(Debug)]
pub struct Encoder {
    hasher: blake3::Hasher,
    content_bytes: u64,
}

impl Encoder {
    /// Returns the first bytes of the file.
    pub fn begin(manifest: &Manifest) -> (Self, Bytes) {
        let json = serde_json::to_vec_pretty(manifest).expect("text and numbers are JSON");
        Encoder::begin_with_json(manifest, &json)
    }

    /// As [`Encoder::begin`], and the manifest lists what the backup needs, as far as that fits.
    pub fn begin_with_needs(manifest: &Manifest, needs: &Needs) -> (Self, Bytes) {
        // The manifest stays indented for people; the lists would not fit that way.
        let fields = serde_json::to_string_pretty(manifest).expect("text and numbers are JSON");
        let fields = fields.strip_suffix("\n}").expect("a manifest is an object with fields");
        let needs = serde_json::to_string(&needs.truncated()).expect("text and numbers are JSON");
        Encoder::begin_with_json(manifest, format!("{fields},\n  \"needs\": {needs}\n}}").as_bytes())
    }

    fn begin_with_json(manifest: &Manifest, json: &[u8]) -> (Self, Bytes) {
        let mut bytes = MAGIC.to_vec();
        bytes.extend_from_slice(&FORMAT.to_be_bytes());
        bytes.extend_from_slice(&record(MANIFEST, json));
        let mut maker = Encoder { hasher: hasher(&manifest.cluster_id), content_bytes: 0 };
        maker.hasher.update(&bytes);
        (maker, bytes.into())
    }

    /// Encodes the next part of the state.
    ///
    /// # Panics
    ///
    /// When the part is longer than a mebibyte; the store's are a quarter of that.
    pub fn part(&mut self, part: &[u8]) -> Bytes {
        let bytes = record(CONTENT, part);
        self.hasher.update(&bytes);
        self.content_bytes += part.len() as u64;
        bytes.into()
    }

    /// Returns the last bytes, which complete the file.
    pub fn finish(self) -> Bytes {
        let mut end = self.content_bytes.to_be_bytes().to_vec();
        end.extend_from_slice(self.hasher.finalize().as_bytes());
        record(END, &end).into()
    }
}

fn record(kind: u8, content: &[u8]) -> Vec<u8> {
    let length = content.len() + 1;
    assert!(length <= RECORD_BYTES_MAX, "a record of {length} bytes");
    let mut bytes = Vec::with_capacity(RECORD_HEADER_BYTES + length);
    bytes.extend_from_slice(&(length as u32).to_be_bytes());
    bytes.extend_from_slice(&[0; 4]);
    bytes.push(kind);
    bytes.extend_from_slice(content);
    let checksum = crc32c::crc32c(&bytes[RECORD_HEADER_BYTES..]);
    bytes[4..RECORD_HEADER_BYTES].copy_from_slice(&checksum.to_be_bytes());
    bytes
}
