//! Reads messages (RFC 5322, 2045 and 2047), as far as the shop writes them.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;

/// A message that a relay took, decoded.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredMessage {
    /// The `Message-ID`, without its brackets.
    pub id: String,
    /// The recipient whom the relay was given.
    pub to: String,
    pub headers: Vec<(String, String)>,
    /// The part in plain text.
    pub text: String,
}

impl StoredMessage {
    /// Parses a message as it is sent or stored. The recipient is the one in its header.
    pub(super) fn parse(message: &[u8]) -> Self {
        let message = String::from_utf8_lossy(message).replace("\r\n", "\n");
        // A dot alone ends a message that is sent; others at the beginning of a line are doubled.
        let message = message.strip_suffix("\n.\n").unwrap_or(&message).replace("\n..", "\n.");
        let (headers, body) = split(&message);
        let text = plain_text(&headers, body).unwrap_or_default();
        let value = |name| value(&headers, name).unwrap_or_default().trim_matches(['<', '>']).to_owned();
        StoredMessage { id: value("Message-ID"), to: value("To"), text, headers }
    }

    /// A header by its name, in any case.
    pub fn header(&self, name: &str) -> Option<&str> {
        value(&self.headers, name)
    }
}

fn value<'a>(headers: &'a [(String, String)], name: &str) -> Option<&'a str> {
    headers.iter().find(|(own, _)| own.eq_ignore_ascii_case(name)).map(|(_, value)| value.as_str())
}

/// The headers, each in one line and decoded, and the body.
fn split(part: &str) -> (Vec<(String, String)>, &str) {
    let (head, body) = part.split_once("\n\n").unwrap_or((part, ""));
    let head = head.replace("\n ", " ").replace("\n\t", " ");
    let headers = head.lines().filter_map(|line| line.split_once(':'));
    (headers.map(|(name, value)| (name.to_owned(), decode_words(value.trim()))).collect(), body)
}

/// The first part in plain text.
fn plain_text(headers: &[(String, String)], body: &str) -> Option<String> {
    let kind = value(headers, "Content-Type")?;
    if kind.starts_with("multipart/") {
        let boundary = kind.split_once("boundary=")?.1.trim_start_matches('"').split(['"', ';']).next()?;
        return body.split(&format!("--{boundary}")).skip(1).find_map(|part| {
            let (headers, body) = split(part.trim_start_matches('\n'));
            plain_text(&headers, body.strip_suffix('\n').unwrap_or(body))
        });
    }
    let bytes = match value(headers, "Content-Transfer-Encoding") {
        Some("base64") => BASE64_STANDARD.decode(body.replace('\n', "")).ok()?,
        Some("quoted-printable") => decode_quoted_printable(body),
        _ => body.as_bytes().to_vec(),
    };
    let text = String::from_utf8_lossy(&bytes).replace("\r\n", "\n");
    kind.starts_with("text/plain").then_some(text)
}

fn decode_quoted_printable(text: &str) -> Vec<u8> {
    let text = text.replace("=\n", "");
    let mut pieces = text.split('=');
    let mut bytes = pieces.next().unwrap_or_default().as_bytes().to_vec();
    for piece in pieces {
        // Each `=` is followed by two digits.
        let (digits, rest) = piece.split_at_checked(2).unwrap_or((piece, ""));
        bytes.extend(u8::from_str_radix(digits, 16));
        bytes.extend(rest.as_bytes());
    }
    bytes
}

/// Decodes words such as `=?utf-8?b?TMO8a2U=?=`. Blanks between two of them do not count.
fn decode_words(value: &str) -> String {
    let (mut text, mut follows_encoded) = (Vec::new(), false);
    for word in value.split(' ') {
        let encoded = word.strip_prefix("=?utf-8?b?").and_then(|word| word.strip_suffix("?="));
        let decoded = encoded.and_then(|word| BASE64_STANDARD.decode(word).ok());
        let is_between_encoded = follows_encoded && decoded.is_some();
        if !text.is_empty() && !is_between_encoded {
            text.push(b' ');
        }
        follows_encoded = decoded.is_some();
        text.extend(decoded.unwrap_or_else(|| word.as_bytes().to_vec()));
    }
    String::from_utf8_lossy(&text).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headers_and_the_plain_text_are_decoded() {
        let message = "Message-ID: <msg_1@shop.example>\r\nTo: ada@example.com\r\n\
            Subject: Your =?utf-8?b?TGF0ZXJu?=\r\n =?utf-8?b?w6k=?= is here\r\n\
            Content-Type: multipart/alternative;\r\n boundary=\"x-1\"\r\n\r\n\
            --x-1\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n\
            Lat=C3=A9rn =3D end=\r\n less\r\n..\r\n\r\n\
            --x-1\r\nContent-Type: text/html\r\n\r\n<p>\r\n--x-1--\r\n.\r\n";
        let message = StoredMessage::parse(message.as_bytes());
        assert_eq!((message.id.as_str(), message.to.as_str()), ("msg_1@shop.example", "ada@example.com"));
        assert_eq!(message.header("subject"), Some("Your Laterné is here"));
        assert_eq!(message.text, "Latérn = end less\n.\n");
    }

    #[test]
    fn base64_and_messages_without_parts_are_read() {
        let message = "Content-Type: text/plain\nContent-Transfer-Encoding: base64\n\nTGF0\nZXJu\n";
        assert_eq!(StoredMessage::parse(message.as_bytes()).text, "Latern");
        assert_eq!(StoredMessage::parse(b"Subject: Hello").header("Subject"), Some("Hello"));
    }
}
