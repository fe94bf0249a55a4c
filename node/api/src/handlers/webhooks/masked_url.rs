//! Hides the parts of a webhook URL that may be a credential.

/// Replaces what is hidden. It is not ASCII, so a masked URL that is sent back is refused.
const MASK: &str = "…";
/// The longest path segment that counts as a word.
const WORD_MAX: usize = 16;

/// The URL up to its query, or to the first path segment that is not a word, such as an id or a token. The URL of a
/// chat is known to be a credential, so its whole path is hidden.
pub fn mask(url: &str, is_chat: bool) -> String {
    let (location, query) = url.split_at(url.find(['?', '#']).unwrap_or(url.len()));
    // The first three are the scheme, the gap between its slashes, and the host.
    let segments: Vec<&str> = location.split('/').collect();
    match segments.iter().skip(3).position(|segment| is_chat || !is_word(segment)) {
        Some(words) => format!("{}/{MASK}", segments[..3 + words].join("/")),
        None if query.is_empty() => location.to_owned(),
        None => format!("{location}{}{MASK}", &query[..1]),
    }
}

/// Whether a path segment is like `hooks`, `new-order.php` or `v2`.
fn is_word(segment: &str) -> bool {
    let is_version = matches!(segment.as_bytes(), [b'v', b'0'..=b'9']);
    let is_plain = |byte: u8| byte.is_ascii_lowercase() || b"-_.".contains(&byte);
    is_version || segment.len() <= WORD_MAX && segment.bytes().all(is_plain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_tokens_and_queries_are_hidden() {
        for (url, shown) in [
            ("https://shop.example", "https://shop.example"),
            ("https://shop.example:8443/v2/hooks/", "https://shop.example:8443/v2/hooks/"),
            ("https://shop.example/hooks?token=abc", "https://shop.example/hooks?…"),
            ("https://shop.example#a/b", "https://shop.example#…"),
            ("https://chat.example/api/webhooks/1/abc/slack", "https://chat.example/api/webhooks/…"),
            ("https://chat.example/services/T01/abc?a=b", "https://chat.example/services/…"),
            ("https://shop.example/abcdefghijklmnopq", "https://shop.example/…"),
        ] {
            assert_eq!(mask(url, false), shown);
        }
        assert_eq!(mask("https://chat.example/hooks/secret", true), "https://chat.example/…");
    }
}
