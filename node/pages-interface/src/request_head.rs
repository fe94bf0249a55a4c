//! What both the node and its pages read from the head of a request.

use http::header::ACCEPT_ENCODING;
use http::request::Parts;
use http::{HeaderMap, Method};

/// A page that is served without the router, with the id of its drop.
pub enum Shortcut {
    View(String),
    Buy(String),
    Cart(String),
}

impl Shortcut {
    pub fn of(request: &Parts) -> Option<Self> {
        let rest = request.uri.path().strip_prefix("/drops/")?;
        let (id, shortcut): (_, fn(String) -> Self) = match request.method {
            Method::GET => (rest, Shortcut::View),
            Method::POST => match rest.split_once('/')? {
                (id, "buy") => (id, Shortcut::Buy),
                (id, "cart") => (id, Shortcut::Cart),
                _ => return None,
            },
            _ => return None,
        };
        let is_id = !id.is_empty() && id.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
        is_id.then(|| shortcut(id.to_owned()))
    }
}

/// Whether a request accepts gzip: it is listed, and not with `q=0` (RFC 9110, 12.5.3).
pub fn accepts_gzip(request_headers: &HeaderMap) -> bool {
    let named = request_headers.get_all(ACCEPT_ENCODING).iter().filter_map(|value| value.to_str().ok());
    named.flat_map(|value| value.split(',')).any(|coding| {
        let (name, weight) = coding.split_once(';').unwrap_or((coding, ""));
        let weight = weight.trim().strip_prefix("q=").map_or(Ok(1.0), str::parse::<f32>);
        name.trim().eq_ignore_ascii_case("gzip") && weight.is_ok_and(|weight| weight > 0.0)
    })
}
