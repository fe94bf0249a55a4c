//! Signing in the customers of the operator's own site.

use std::fmt;

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::accounts::{Account, Session};

/// `POST /v1/admin/customer_sessions`.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewCustomerSession {
    /// The customer's id at your site, which never changes and is never given to somebody else. Case matters.
    #[schema(min_length = 1, max_length = 255, example = "member-1042")]
    pub external_id: String,
    /// Your site must have confirmed it, because a buyer's account with this address becomes the customer's.
    #[schema(max_length = 254, format = Email, example = "ada@example.com")]
    pub email: String,
    /// 1 to 200 characters. Others see it.
    #[schema(min_length = 1, max_length = 200, example = "Ada")]
    pub display_name: String,
    /// The language of pages and emails. If absent, the account keeps its own.
    #[schema(pattern = "^(en|de|fr|es)$", example = "de")]
    pub language: Option<String>,
    /// The path in this shop that `url` leads to; `/` by default.
    #[schema(max_length = 2_000, example = "/orders")]
    pub next: Option<String>,
    /// The customer's IPv4 or IPv6 address, if your server acts for them. Requests with the returned tokens then count
    /// towards that network's share of a drop, instead of your server's. It does not apply to `url`.
    #[schema(max_length = 45, example = "203.0.113.7")]
    pub ip_address: Option<String>,
}

/// A session for a server that acts for the customer, and a link for the customer's browser.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[non_exhaustive]
pub struct CustomerSession {
    /// A JSON Web Token for `Authorization: Bearer …`.
    pub access_token: String,
    /// Valid for one exchange at `POST /v1/sessions/refresh`.
    pub refresh_token: String,
    /// Always `Bearer`.
    #[schema(example = "Bearer")]
    pub token_type: String,
    /// The lifetime of the access token, in seconds.
    pub expires_in: u64,
    pub account: Account,
    /// Signs a browser in, once and within five minutes, and leads to `next`. Redirect the customer there, and keep it
    /// as secret as a password.
    pub url: String,
}

impl CustomerSession {
    pub fn new(session: Session, url: String) -> Self {
        let Session { access_token, refresh_token, token_type, expires_in, account } = session;
        CustomerSession { access_token, refresh_token, token_type, expires_in, account, url }
    }
}

/// The tokens and the link must not be logged.
impl fmt::Debug for CustomerSession {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("CustomerSession").field("account", &self.account).finish_non_exhaustive()
    }
}

/// A sign-in link that can still be used.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct SignInLink {
    /// The account that it opens.
    pub account: Account,
    /// The path that it leads to.
    pub next: String,
}
