//! Guests: accounts that are created from an email address alone.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::accounts::Account;

/// The display name of a guest, until its owner chooses one.
pub const GUEST_NAME: &str = "Guest";

/// `POST /v1/guests`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewGuest {
    /// At most 254 bytes.
    #[schema(max_length = 254, format = Email, example = "ada@example.com")]
    pub email: String,
}

impl NewGuest {
    pub fn new(email: impl Into<String>) -> Self {
        NewGuest { email: email.into() }
    }
}

impl Account {
    /// Whether it was created as a guest and still has the placeholder name, which is no name to greet anybody with.
    pub fn is_guest(&self) -> bool {
        self.display_name == GUEST_NAME
    }
}
