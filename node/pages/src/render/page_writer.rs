//! Joins shared and personal HTML into the body of a response, with gzip if the browser accepts it.
//!
//! Each shared piece is compressed once and on its own. Personal text goes between them in stored blocks (RFC 1951,
//! section 3.2.4), so the size of a response does not reveal whether a secret resembles other text (BREACH).

use std::sync::OnceLock;

use askama::filters::{Escaper, Html};
use flate2::{Compress, Compression, Crc, FlushCompress};

/// Shorter pieces hardly shrink.
const COMPRESSED_MIN_BYTES: usize = 400;
/// Most responses fit, so their buffer need not grow.
const TYPICAL_BYTES: usize = 8 << 10;
/// The same for the text between two compressed pieces.
const TYPICAL_STORED_BYTES: usize = 2 << 10;
/// A gzip header without a name or a time (RFC 1952).
const GZIP_HEADER: [u8; 10] = [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff];
/// The first byte of a stored block that is not the last.
const STORED_BLOCK: u8 = 0;
const EMPTY_LAST_BLOCK: [u8; 5] = [1, 0, 0, 0xff, 0xff];
/// A sync flush ends with these bytes, after which any block can follow.
const SYNC_MARKER: [u8; 4] = [0, 0, 0xff, 0xff];

/// HTML that many visitors get. It must contain no secret.
pub struct Piece {
    html: String,
    deflated: OnceLock<Option<Box<[u8]>>>,
}

impl Piece {
    pub fn new(html: String) -> Self {
        Piece { html, deflated: OnceLock::new() }
    }

    pub fn html(&self) -> &str {
        &self.html
    }

    fn deflated(&self) -> Option<&[u8]> {
        if self.html.len() < COMPRESSED_MIN_BYTES {
            return None;
        }
        self.deflated.get_or_init(|| deflate(&self.html)).as_deref()
    }
}

/// Blocks that refer to nothing before them. `None` if the input does not shrink.
fn deflate(html: &str) -> Option<Box<[u8]>> {
    // Nothing is painted before the inlined stylesheets have arrived, so they are worth the slower level.
    let level = if html.contains("<style data-file") { Compression::default() } else { Compression::fast() };

    let input = html.as_bytes();
    let mut blocks = Vec::with_capacity(input.len());
    let mut compressor = Compress::new(level, false);
    compressor.compress_vec(input, &mut blocks, FlushCompress::Sync).ok()?;
    let is_read = compressor.total_in() == input.len() as u64;
    let is_flushed = blocks.len() < input.len() && blocks.ends_with(&SYNC_MARKER);
    (is_read && is_flushed).then(|| blocks.into())
}

pub struct PageWriter {
    /// With gzip, only what was written since the last compressed piece.
    text: String,
    gzip: Option<Gzip>,
}

struct Gzip {
    bytes: Vec<u8>,
    crc: Crc,
}

impl PageWriter {
    pub fn new(compresses: bool) -> Self {
        let capacity = if compresses { TYPICAL_STORED_BYTES } else { TYPICAL_BYTES };
        PageWriter { text: String::with_capacity(capacity), gzip: compresses.then(Gzip::new) }
    }

    pub fn is_compressed(&self) -> bool {
        self.gzip.is_some()
    }

    pub fn write_shared(&mut self, piece: &Piece) {
        if let Some(gzip) = &mut self.gzip
            && let Some(deflated) = piece.deflated()
        {
            gzip.store(&self.text);
            self.text.clear();
            gzip.bytes.extend_from_slice(deflated);
            // For pieces of a few kilobytes, this is faster than combining a stored checksum.
            gzip.crc.update(piece.html.as_bytes());
        } else {
            self.text.push_str(&piece.html);
        }
    }

    /// Writes personal HTML.
    pub fn write_html(&mut self, html: &str) {
        self.text.push_str(html);
    }

    /// Writes personal text, escaped as a template would.
    pub fn write_text(&mut self, text: &str) {
        Html.write_escaped_str(&mut self.text, text).expect("writing to a string cannot fail");
    }

    pub fn into_bytes(self) -> Vec<u8> {
        let Some(mut gzip) = self.gzip else { return self.text.into_bytes() };
        gzip.store(&self.text);
        gzip.bytes.extend_from_slice(&EMPTY_LAST_BLOCK);
        gzip.bytes.extend_from_slice(&gzip.crc.sum().to_le_bytes());
        gzip.bytes.extend_from_slice(&gzip.crc.amount().to_le_bytes());
        gzip.bytes
    }
}

impl Gzip {
    fn new() -> Self {
        let mut bytes = Vec::with_capacity(TYPICAL_BYTES);
        bytes.extend_from_slice(&GZIP_HEADER);
        Gzip { bytes, crc: Crc::new() }
    }

    fn store(&mut self, text: &str) {
        for block in text.as_bytes().chunks(usize::from(u16::MAX)) {
            let length = block.len() as u16;
            self.bytes.push(STORED_BLOCK);
            self.bytes.extend_from_slice(&length.to_le_bytes());
            self.bytes.extend_from_slice(&(!length).to_le_bytes());
            self.bytes.extend_from_slice(block);
            self.crc.update(block);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::io::Read;

    use flate2::read::GzDecoder;

    use super::*;

    fn join(piece: &Piece, personal: &str, compresses: bool) -> Vec<u8> {
        let mut writer = PageWriter::new(compresses);
        writer.write_shared(piece);
        writer.write_shared(piece);
        writer.write_text(personal);
        writer.write_shared(piece);
        writer.write_html(personal);
        writer.into_bytes()
    }

    #[test]
    fn a_compressed_page_has_the_same_text_whatever_the_size_of_its_parts() {
        for items in [0, 1, 100, 20_000] {
            let piece = Piece::new((0..items).map(|number| format!("<li>Tasse {number} €</li>")).collect());
            for personal in [String::new(), "<Åda>".to_owned(), "x".repeat(70_000)] {
                let mut decoded = Vec::new();
                GzDecoder::new(join(&piece, &personal, true).as_slice()).read_to_end(&mut decoded).expect("it is gzip");
                assert!(decoded == join(&piece, &personal, false), "{items} items, {} bytes", personal.len());
            }
            assert_eq!(piece.deflated().is_some(), items >= 100, "{items} items");
        }
    }

    #[test]
    fn the_size_does_not_reveal_that_a_guess_matches_a_secret() {
        let guess = Piece::new("token=4f9a1c77e2b05d38 ".repeat(50));
        let right = join(&guess, "token=4f9a1c77e2b05d38", true);
        let wrong = join(&guess, "token=0123456789abcdef", true);
        assert_eq!(right.len(), wrong.len());
    }
}
