//! Turns bytes into text: by their byte order mark, else in the encoding that the user names, else as UTF-8.

use encoding_rs::{Encoding, UTF_8};
use livedrop_proto::invalid;

use super::InputError;

/// The first bytes of file types that users mistake for lists, with the ids of their texts.
const NO_TEXT: [(&[u8], &str, &str); 2] =
    [(b"\x1f\x8b", "input-file-packed", "packed by gzip"), (b"%PDF", "input-file-pdf", "a PDF")];

/// Errors: the name is unknown, or the bytes are not text in their encoding.
pub(super) fn decode(bytes: &[u8], name: Option<&str>) -> Result<String, InputError> {
    if let Some((_, id, what)) = NO_TEXT.into_iter().find(|(begin, ..)| bytes.starts_with(begin)) {
        let english = format!("it is {what}, not text; open it, and save the list as CSV UTF-8");
        return Err(InputError::from_parts(id, Vec::new(), english));
    }
    let named = match name {
        Some(name) => Encoding::for_label(name.as_bytes()).ok_or_else(|| unknown_encoding(name))?,
        None => UTF_8,
    };

    let (text, used, is_malformed) = named.decode(bytes);

    // UTF-16 without its mark can be valid UTF-8, but no text has its zero bytes.
    if is_malformed || text.contains('\0') {
        let before = text.split([char::REPLACEMENT_CHARACTER, '\0']).next().unwrap_or_default();
        let line = before.matches('\n').count() + 1;
        let encoding = used.name();
        return Err(invalid!(
            "input-file-encoding",
            "line {line} is not in the encoding {encoding}; use the workbook (.xlsx) itself, save it as CSV UTF-8, or \
             choose its encoding (`charset`, `--encoding`), such as windows-1252",
            line,
            encoding
        ));
    }
    Ok(text.into_owned())
}

fn unknown_encoding(name: &str) -> InputError {
    InputError::new(format!("no encoding is called `{name}`; there are windows-1252, shift_jis and others"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(bytes: &[u8], name: Option<&str>) -> Result<String, String> {
        decode(bytes, name).map_err(|why| why.to_string())
    }

    #[test]
    fn a_byte_order_mark_goes_before_the_named_encoding() {
        let marked = "\u{feff}Köln";
        let little_endian: Vec<u8> = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let big_endian: Vec<u8> = marked.encode_utf16().flat_map(u16::to_be_bytes).collect();
        for bytes in [marked.as_bytes(), &little_endian[..], &big_endian[..]] {
            assert_eq!(read(bytes, Some("windows-1252")).as_deref(), Ok("Köln"));
        }
    }

    #[test]
    fn other_bytes_than_utf_8_need_the_name_of_their_encoding() {
        for (bytes, name, line, text) in [
            (&b"city\nK\xf6ln"[..], "windows-1252", "line 2 ", "city\nKöln"),
            (&b"a\0b\0"[..], "utf-16le", "line 1 ", "ab"),
        ] {
            let why = read(bytes, None).unwrap_err();
            assert!(why.starts_with(line) && why.contains("CSV UTF-8"), "{why}");
            assert_eq!(read(bytes, Some(name)).as_deref(), Ok(text));
        }
        assert!(read(b"a", Some("western")).unwrap_err().contains("no encoding is called `western`"));
    }
}
