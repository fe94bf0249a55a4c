//! What a route declares about its requests, for the server and the middleware.

use livedrop_domain::catalogue::products::{
    DESCRIPTION_MAX, IMAGE_URL_MAX, MORE_IMAGES_MAX, VARIANT_NAME_MAX, VARIANTS_MAX,
};
use livedrop_domain::people::accounts::Right;
use livedrop_domain::selling::drops::SKU_MAX;
use livedrop_domain::selling::orders::LINES_MAX;
use livedrop_proto::rest::pictures::UPLOAD_MAX;

use crate::handlers::pictures;
use crate::problem::Problem;

/// The policy of one method of one path. The default also applies to requests without a route.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Policy {
    /// The scope that an API key needs. With `None`, no key may authenticate here.
    pub scope: Option<Right>,
    /// A scope that will do instead.
    pub other_scope: Option<Right>,
    /// Whether the key of a creator's site may use it, if the `{id}` in the path is a drop of that creator, or the
    /// visitor's order in one.
    pub allows_site_keys: bool,
    /// Whether a helper's link may use it, whatever its scope.
    pub allows_helpers: bool,
    pub body_limit: BodyLimit,
    /// Whether the handler authenticates the caller by a bearer token.
    pub needs_token: bool,
    pub allows_any_origin: bool,
    pub wait: Wait,
    pub is_event_stream: bool,
    pub skips_rate_limit: bool,
    pub is_probe: bool,
    /// Whether a request counts as a failed purchase if it is turned away before its handler has read it.
    pub is_purchase: bool,
}

/// What a body may contain, which decides its maximum size.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum BodyLimit {
    /// `limits.body_bytes`.
    #[default]
    Configured,
    /// A product. Many clients write each letter of a description as `\u0436`, and an emoji as two such escapes.
    Product,
    /// A refund or a withdrawal notice, which can name each line of an order by a sku with such escapes; or a
    /// creator's default shipping rates, or the goods in the form *Sell by link*.
    Lines,
    /// A seller's own terms. A text that is far too long still arrives, so that its form can show it again.
    Terms,
    /// A table of shipments or people, a list of accounts, or a drop with all its items.
    Table,
    /// A creator's followers, as exported by a mail tool with a dozen columns for each.
    Followers,
    /// Pictures, and the other fields of a form.
    Pictures,
}

impl BodyLimit {
    /// The maximum size in bytes, which is never less than the configured limit.
    pub fn bytes(self, configured: usize) -> usize {
        const OTHER_FIELDS: usize = 64 << 10;
        let needed = match self {
            BodyLimit::Configured => 0,
            BodyLimit::Product => {
                let letters = DESCRIPTION_MAX + VARIANTS_MAX * (VARIANT_NAME_MAX + SKU_MAX);
                letters * r"\ud83d\ude00".len() + MORE_IMAGES_MAX * IMAGE_URL_MAX + OTHER_FIELDS
            }
            BodyLimit::Lines => {
                const REST_OF_LINE: usize = 64;
                const REST_OF_REQUEST: usize = 8 << 10;
                LINES_MAX * (SKU_MAX * r"\ud83d\ude00".len() + REST_OF_LINE) + REST_OF_REQUEST
            }
            BodyLimit::Terms => 2 << 20,
            BodyLimit::Table => 1 << 20,
            BodyLimit::Followers => 15 << 20,
            BodyLimit::Pictures => UPLOAD_MAX + OTHER_FIELDS,
        };
        configured.max(needed)
    }

    /// The problem of a body above this limit.
    pub fn exceeded(self, configured: usize) -> Problem {
        if self == BodyLimit::Pictures {
            pictures::too_large()
        } else {
            Problem::body_too_large(self.bytes(configured))
        }
    }
}

/// What a request may wait for by design.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Wait {
    #[default]
    Never,
    /// For a change, if the query has the parameter `wait`.
    LongPoll,
    /// For its password to be hashed. The handler joins that queue.
    PasswordQueue,
    /// For one of the slots for opening or renewing a session. The server holds the slot while the handler runs.
    SessionQueue,
}

impl Wait {
    /// Whether a request with this query is expected to take long.
    pub fn is_expected(self, query: Option<&str>) -> bool {
        match self {
            Wait::Never => false,
            Wait::LongPoll => query.is_some_and(|query| query.split('&').any(|pair| pair.starts_with("wait="))),
            Wait::PasswordQueue | Wait::SessionQueue => true,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_route_never_lowers_the_configured_body_limit() {
        assert_eq!(BodyLimit::Configured.bytes(2_000), 2_000);
        assert_eq!(BodyLimit::Table.bytes(2_000), 1 << 20);
        assert_eq!(BodyLimit::Table.bytes(4 << 20), 4 << 20);
    }

    #[test]
    fn a_long_poll_waits_only_if_asked_to() {
        assert!(Wait::LongPoll.is_expected(Some("consistency=local&wait=5s")));
        assert!(!Wait::LongPoll.is_expected(Some("await=5s")));
        assert!(!Wait::LongPoll.is_expected(None));
    }
}
