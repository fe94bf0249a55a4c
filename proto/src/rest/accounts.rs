//! Accounts and sign-in.

use std::fmt;

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::Time;

/// What an account may do.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Role {
    /// Buys.
    Buyer,
    /// Sells, and buys.
    Creator,
    /// Runs the cluster.
    Operator,
}

/// The roles that a new account can choose.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum PublicRole {
    Buyer,
    Creator,
}

/// `POST /v1/accounts`.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CreateAccount {
    /// At most 254 bytes. An email address can have only one account; case, surrounding spaces, Unicode composition and
    /// the `xn--` form of the domain are ignored.
    #[schema(max_length = 254, format = Email, example = "ada@example.com")]
    pub email: String,
    /// 8 to 1,024 characters, and not easy to guess.
    #[schema(min_length = 8, max_length = 1_024, format = Password, example = "correct horse battery staple")]
    pub password: String,
    /// 1 to 200 characters. Others see it.
    #[schema(min_length = 1, max_length = 200, example = "Ada")]
    pub display_name: String,
    pub role: PublicRole,
}

/// An account, as its owner sees it.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Account {
    /// `usr_…`
    #[schema(example = "usr_01KAS0FJX0D2W8NMC0D3F5H7KA")]
    pub id: String,
    pub email: String,
    pub display_name: String,
    pub role: Role,
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// When the email address was first confirmed; absent while the current one is not confirmed.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub email_verified_at: Option<Time>,
    /// The language of pages and emails: `en`, `de`, `fr` or `es`. Absent if it is not known.
    #[schema(example = "de")]
    pub language: Option<String>,
    /// The owner's id at the operator's own site, if that has signed them in.
    pub external_id: Option<String>,
}

/// `PATCH /v1/me`. What is absent stays.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EditAccount {
    /// 1 to 200 characters. Others see it.
    #[schema(min_length = 1, max_length = 200, example = "Ada")]
    pub display_name: Option<String>,
    /// The language of pages and emails: `en`, `de`, `fr` or `es`.
    #[schema(pattern = "^(en|de|fr|es)$", example = "de")]
    pub language: Option<String>,
}

/// `PUT /v1/me/email`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewEmail {
    /// At most 254 bytes.
    #[schema(max_length = 254, format = Email, example = "ada@example.com")]
    pub email: String,
}

/// `POST /v1/sessions`.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SignIn {
    #[schema(max_length = 254)]
    pub email: String,
    #[schema(max_length = 1_024, format = Password)]
    pub password: String,
}

/// `POST /v1/sessions/refresh`.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Refresh {
    /// The session's newest refresh token. Using an older one closes the session.
    #[schema(max_length = 512, format = Password)]
    pub refresh_token: String,
}

/// `PUT /v1/me/password`.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ChangePassword {
    #[schema(max_length = 1_024, format = Password)]
    pub current_password: String,
    /// 8 to 1,024 characters, and not easy to guess.
    #[schema(min_length = 8, max_length = 1_024, format = Password)]
    pub new_password: String,
}

/// A signed-in session.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Session {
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
}

/// `GET /v1/sessions`: where an account is signed in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OpenSession {
    /// `ses_…`
    pub id: String,
    /// As in "Firefox on Linux"; empty if unknown.
    #[schema(example = "Firefox on Linux")]
    pub device: String,
    #[schema(value_type = String, format = DateTime)]
    pub opened_at: Time,
    #[schema(value_type = String, format = DateTime)]
    pub last_used_at: Time,
    /// Whether this request belongs to the session.
    pub current: bool,
    /// The IP address that the operator's own site has named for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ip_address: Option<String>,
}

/// `GET /.well-known/jwks.json` (RFC 7517): the keys that access tokens are verified with.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Jwks {
    pub keys: Vec<Jwk>,
}

/// One Ed25519 public key (RFC 8037).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Jwk {
    /// Always `OKP`.
    #[schema(example = "OKP")]
    pub kty: String,
    /// Always `Ed25519`.
    #[schema(example = "Ed25519")]
    pub crv: String,
    /// The `kid` in the header of the tokens that it verifies.
    pub kid: String,
    /// Always `EdDSA`.
    #[schema(example = "EdDSA")]
    pub alg: String,
    /// Always `sig`.
    #[serde(rename = "use")]
    #[schema(example = "sig")]
    pub usage: String,
    /// The 32 bytes of the key, base64url without padding.
    pub x: String,
}

/// Passwords and tokens must not be logged, so the debug output has only the account.
impl fmt::Debug for CreateAccount {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("CreateAccount").field("email", &self.email).field("role", &self.role).finish_non_exhaustive()
    }
}

impl fmt::Debug for SignIn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SignIn").field("email", &self.email).finish_non_exhaustive()
    }
}

impl fmt::Debug for Refresh {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Refresh").finish_non_exhaustive()
    }
}

impl fmt::Debug for ChangePassword {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ChangePassword").finish_non_exhaustive()
    }
}

impl fmt::Debug for Session {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Session").field("account", &self.account).finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_password_is_not_printed() {
        let sign_in = SignIn { email: "ada@example.com".into(), password: "secret words".into() };
        assert!(!format!("{sign_in:?}").contains("secret"));
    }

    #[test]
    fn operators_cannot_register_themselves() {
        let body = r#"{"email":"a@b.c","password":"x","display_name":"A","role":"operator"}"#;
        assert!(serde_json::from_str::<CreateAccount>(body).is_err());
    }
}
