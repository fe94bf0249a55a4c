//! Checks of the request head: its path and its `Host` header.

use http::uri::PathAndQuery;
use http::{HeaderMap, Uri, Version, header};
use livedrop_translations::text;

use crate::error_codes;
use crate::problem::Problem;

/// Decodes escaped unreserved characters (RFC 3986, section 6.2.2.2), so that equivalent paths match the same route.
/// Rejects paths that are not UTF-8.
pub(super) fn normalize_path(uri: &mut Uri) -> Result<(), Problem> {
    if !uri.path().contains('%') {
        return Ok(());
    }
    let (mut plain, mut read) = (String::with_capacity(uri.path().len()), Vec::with_capacity(uri.path().len()));
    let mut rest = uri.path();
    while let Some(letter) = rest.chars().next() {
        let escape = rest.get(..3).filter(|_| letter == '%');
        let taken = match escape.and_then(|escape| u8::from_str_radix(&escape[1..], 16).ok()) {
            Some(byte) if byte.is_ascii_alphanumeric() || b"-._~".contains(&byte) => {
                plain.push(char::from(byte));
                read.push(byte);
                3
            }
            Some(byte) => {
                plain.push_str(&rest[..3]);
                read.push(byte);
                3
            }
            None => {
                plain.push(letter);
                read.extend_from_slice(&rest.as_bytes()[..letter.len_utf8()]);
                letter.len_utf8()
            }
        };
        rest = &rest[taken..];
    }
    if std::str::from_utf8(&read).is_err() {
        return Err(Problem::new(&error_codes::BAD_REQUEST, text("detail-path-not-utf8")));
    }
    let whole = uri.query().map_or(plain.clone(), |query| format!("{plain}?{query}"));
    if let Ok(address) = PathAndQuery::try_from(whole) {
        let mut parts = uri.clone().into_parts();
        parts.path_and_query = Some(address);
        *uri = Uri::from_parts(parts).unwrap_or_else(|_| uri.clone());
    }
    Ok(())
}

/// Whether a request has exactly one valid `Host` header (RFC 9112, section 3.2).
pub(super) fn has_valid_host(version: Version, headers: &HeaderMap) -> bool {
    let mut hosts = headers.get_all(header::HOST).iter();
    match (hosts.next(), hosts.next()) {
        (Some(host), None) => is_host(host.as_bytes()),
        (None, _) => version < Version::HTTP_11,
        (Some(_), Some(_)) => false,
    }
}

/// Approximates `uri-host [ ":" port ]` of RFC 3986. An empty host is valid.
fn is_host(text: &[u8]) -> bool {
    let name_end = text.iter().rposition(|byte| *byte == b']').map_or(0, |bracket| bracket + 1);
    let mut parts = text[name_end..].splitn(2, |byte| *byte == b':').skip(1);
    text.iter().all(|byte| byte.is_ascii_alphanumeric() || b".-:_[]~%!$&'()*+,;=".contains(byte))
        && parts.all(|port| port.iter().all(u8::is_ascii_digit))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plain(text: &'static str) -> Result<String, u16> {
        let mut uri = Uri::from_static(text);
        normalize_path(&mut uri).map(|()| uri.to_string()).map_err(|problem| problem.code().status)
    }

    #[test]
    fn escaped_unreserved_characters_are_decoded() {
        assert_eq!(plain("/v1/%70rod%75cts/%7E%2d?q=%70"), Ok("/v1/products/~-?q=%70".into()));
        assert_eq!(plain("http://shop.example/%76%31"), Ok("http://shop.example/v1".into()));
        for kept in ["/v1/products", "/a%2Fb", "/%3F", "/gr%C3%B6%C3%9Fe", "/100%", "/%zz", "/%+1"] {
            assert_eq!(plain(kept), Ok(kept.into()));
        }
    }

    #[test]
    fn paths_that_are_not_utf_8_are_rejected() {
        for wrong in ["/%ff", "/v1/products/%C3", "/%C3%28"] {
            assert_eq!(plain(wrong), Err(400), "{wrong}");
        }
    }
}
