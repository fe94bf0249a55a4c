//! Addresses of pages on the web.

use url::Url;

use super::{InputError, is_invisible, trim_invisible};

const SCHEME: &str = "https://";

/// The address of a page on the web, for people who read a profile: `https`, without a name or password.
/// `example.com/ada` gets its `https://`.
pub fn parse_link(text: &str) -> Result<String, InputError> {
    let text = trim_invisible(text);
    let page = match text.split_once("://") {
        Some((scheme, page)) if scheme.eq_ignore_ascii_case("https") => page,
        Some((scheme, _)) if scheme.bytes().all(|byte| byte.is_ascii_alphanumeric()) => {
            return Err(invalid!("input-link-https", "must begin with https://"));
        }
        _ => text,
    };
    // Invisible characters could make an address look like another one.
    if page.chars().any(|letter| letter.is_whitespace() || letter.is_control() || is_invisible(letter)) {
        return Err(invalid!("input-link-spaces", "must not contain spaces; write a space in a URL as %20"));
    }
    let address = format!("{SCHEME}{page}");
    match Url::parse(&address) {
        Ok(url) if !url.username().is_empty() || url.password().is_some() => {
            Err(invalid!("input-link-password", "must be a page on the web, without a user name or password"))
        }
        // Browsers read `https:///a` as `https://a`, which is not what was meant.
        Ok(url) if !page.starts_with(['/', '\\', '@']) && url.domain().is_some_and(|domain| domain.contains('.')) => {
            Ok(address)
        }
        _ => Err(invalid!("input-link-url", "must be the complete URL of a page, such as https://example.com/ada")),
    }
}

/// Whether a browser that is redirected to this text stays on the site.
pub fn is_local_path(text: &str) -> bool {
    text.starts_with('/')
        && !text.starts_with("//")
        && !text.contains(['\\', '\r', '\n'])
        && text.parse::<http::Uri>().is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_begin_with_https() {
        for (typed, address) in [
            ("https://example.com/ada", "https://example.com/ada"),
            (" example.com/ada\u{200b}\n", "https://example.com/ada"),
            ("HTTPS://Example.com", "https://Example.com"),
            ("käse.example:8443/?from=http://shop.example", "https://käse.example:8443/?from=http://shop.example"),
        ] {
            assert_eq!(parse_link(typed).as_deref(), Ok(address));
        }
    }

    #[test]
    fn other_addresses_are_rejected() {
        for wrong in [
            "",
            "ada",
            "@ada.lovelace",
            "https://",
            "https:///ada",
            "//example.com/ada",
            "http://example.com/ada",
            "ftp://example.com",
            "javascript:alert(1)",
            "javascript://example.com/%0aalert(1)",
            "mailto:ada@example.com",
            "ada@example.com",
            "https://example.com@shop.example",
            "https://ada:secret@example.com",
            "https://192.0.2.1/ada",
            "https://example.com/ada one",
            "https://example.com/\u{202e}moc.elgoog",
            "https://example.com:99999",
        ] {
            assert!(parse_link(wrong).is_err(), "{wrong}");
        }
    }
}
