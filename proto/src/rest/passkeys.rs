//! Passkeys, authenticator apps and the second step of signing in.
//!
//! What browsers answer is named as in the standard (WebAuthn level 3, `toJSON`) and has more fields than these. Binary
//! data is base64url without padding.

use std::fmt;

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::Time;

/// `POST /v1/passkey_challenges`: for `navigator.credentials.get`. Valid for five minutes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PasskeyChallenge {
    pub challenge: String,
    /// The WebAuthn relying party id of this shop.
    #[schema(example = "shop.example")]
    pub rp_id: String,
}

/// `POST /v1/me/passkeys/challenge`: for `navigator.credentials.create`. Valid for five minutes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct NewPasskeyChallenge {
    pub challenge: String,
    /// The WebAuthn relying party id of this shop.
    #[schema(example = "shop.example")]
    pub rp_id: String,
    /// For `user.id`: 16 bytes.
    pub user_id: String,
    /// For `user.name`: the email address.
    pub user_name: String,
    /// For `user.displayName`.
    pub display_name: String,
    /// For `excludeCredentials`: the ids of the passkeys that the account has.
    pub known: Vec<String>,
}

/// `POST /v1/sessions/by_passkey`: the result of `navigator.credentials.get`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PasskeyAnswer {
    #[schema(max_length = 1_364)]
    pub id: String,
    pub response: Assertion,
}

/// Proves that a device has the passkey.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct Assertion {
    #[serde(rename = "clientDataJSON")]
    pub client_data_json: String,
    pub authenticator_data: String,
    pub signature: String,
    /// The `user_id` with which the passkey was made. Needed to sign in with nothing else.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user_handle: Option<String>,
}

/// The result of `navigator.credentials.create`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct NewPasskeyAnswer {
    #[schema(max_length = 1_364)]
    pub id: String,
    pub response: Attestation,
}

/// Has the public key of a new passkey.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct Attestation {
    #[serde(rename = "clientDataJSON")]
    pub client_data_json: String,
    pub attestation_object: String,
}

/// `POST /v1/me/passkeys`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewPasskey {
    /// 1 to 60 characters, by which its owner knows the device.
    #[schema(min_length = 1, max_length = 60, example = "Phone")]
    pub name: String,
    pub credential: NewPasskeyAnswer,
}

/// A passkey of an account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Passkey {
    /// base64url, as browsers name it.
    pub id: String,
    pub name: String,
    #[schema(value_type = String, format = DateTime)]
    pub added_at: Time,
    /// Absent before its first use.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime)]
    pub last_used_at: Option<Time>,
}

/// `GET /v1/me/sign_in_methods`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SignInMethods {
    /// Whether the account has one.
    pub password: bool,
    /// Oldest first.
    pub passkeys: Vec<Passkey>,
    /// Whether there is an authenticator app.
    pub app: bool,
    /// Whether two-factor authentication is on.
    pub second_factor: bool,
}

/// `POST /v1/me/authenticator_app`: for an app that shows codes (RFC 6238).
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AppSecret {
    /// In base32, for manual entry.
    pub secret: String,
    /// `otpauth://…`, for a QR code.
    pub uri: String,
}

/// `PUT /v1/me/authenticator_app`.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ConfirmApp {
    /// The secret from `POST /v1/me/authenticator_app`.
    #[schema(min_length = 32, max_length = 32, format = Password)]
    pub secret: String,
    /// The six digits that the app shows now. Spaces are ignored.
    #[schema(example = "204 815")]
    pub code: String,
}

/// `POST /v1/sessions/by_second_factor`: a code or a passkey.
#[skip_serializing_none]
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SecondFactor {
    /// The `ticket` of the problem `second_factor_required`.
    pub ticket: String,
    /// The six digits that the app shows now. Spaces are ignored.
    #[schema(example = "204 815")]
    pub code: Option<String>,
    /// The result of `navigator.credentials.get`, with the ticket as the challenge.
    pub passkey: Option<PasskeyAnswer>,
}

/// `POST /v1/second_factor_resets`.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Ticket {
    /// The `ticket` of the problem `second_factor_required`, after a sign-in with the password.
    pub ticket: String,
}

/// Secrets, codes and tickets must not reach a log line.
impl fmt::Debug for AppSecret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("AppSecret").finish_non_exhaustive()
    }
}

impl fmt::Debug for ConfirmApp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ConfirmApp").finish_non_exhaustive()
    }
}

impl fmt::Debug for SecondFactor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SecondFactor").finish_non_exhaustive()
    }
}

impl fmt::Debug for Ticket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Ticket").finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn answers_of_browsers_are_read_with_all_their_fields() {
        let answer = r#"{"id":"AQ","rawId":"AQ","type":"public-key","clientExtensionResults":{},"response":{
            "clientDataJSON":"e30","authenticatorData":"AA","signature":"AA","userHandle":null}}"#;
        let answer: PasskeyAnswer = serde_json::from_str(answer).expect("as a browser answers");
        assert_eq!((&answer.response.client_data_json[..], answer.response.user_handle), ("e30", None));
        let made = r#"{"name":"Phone","credential":{"id":"AQ","rawId":"AQ","type":"public-key","response":{
            "clientDataJSON":"e30","attestationObject":"oA","transports":["internal"]}}}"#;
        let made: NewPasskey = serde_json::from_str(made).expect("as a browser answers");
        assert_eq!(made.credential.response.attestation_object, "oA");
    }

    #[test]
    fn secrets_are_not_printed() {
        let app = AppSecret { secret: "JBSWY3DP".into(), uri: "otpauth://totp/?secret=JBSWY3DP".into() };
        assert!(!format!("{app:?}").contains("JBSW"));
    }
}
