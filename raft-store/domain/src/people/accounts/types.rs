//! Stored rows.

use std::net::IpAddr;

use minicbor::{Decode, Encode};

use crate::{AccountId, ApiKeyId, DAY_MS, SessionId, Timestamp};

/// The longest e-mail address, in bytes (RFC 5321 path limit).
pub const EMAIL_MAX: usize = 254;
/// The longest display name, in characters.
pub const DISPLAY_NAME_MAX: usize = 200;

/// The longest lifetime of an access token together with its request, in milliseconds: 20 minutes. For that long a
/// lagging node may accept a token of an account that was disabled.
pub const TOKEN_LIFETIME_MAX_MS: u64 = 20 * 60 * 1_000;
/// The maximum number of valid signing keys.
pub const SIGNING_KEYS_MAX: usize = 16;
/// The maximum number of accounts of one import command.
pub const IMPORT_MAX: usize = 200;
/// The maximum number of API keys of an account.
pub const API_KEYS_MAX: usize = 50;
/// The longest name of an API key or a passkey, in characters.
pub const KEY_NAME_MAX: usize = 60;
/// The maximum number of sites of a creator.
pub const SITES_MAX: usize = 5;
/// The longest origin of a site, in bytes.
pub const ORIGIN_MAX: usize = 100;
/// How long the former email address still works after a change.
pub const FORMER_EMAIL_MS: u64 = 7 * DAY_MS;
/// The longest code of a language, in bytes.
pub const LANGUAGE_MAX: usize = 8;
/// The longest name of what signed in, in bytes; longer ones are truncated.
pub const DEVICE_MAX: usize = 60;
/// The maximum number of passkeys of an account.
pub const PASSKEYS_MAX: usize = 10;
/// The longest id of a passkey, in bytes (WebAuthn level 3, section 7.1).
pub const CREDENTIAL_ID_MAX: usize = 1_023;
/// The longest public key of a passkey, in bytes: an RSA key with 8,192 bits fits.
pub const PUBLIC_KEY_MAX: usize = 1_100;
/// How long after a password reset by email two-factor authentication cannot be turned off by email. Otherwise the
/// mailbox alone would open the account.
pub const MAIL_RESET_PAUSE_MS: u64 = 3 * DAY_MS;

/// What an account may do.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode)]
#[cbor(index_only)]
pub enum Role {
    #[n(0)]
    Buyer,
    #[n(1)]
    Creator,
    #[n(2)]
    Operator,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Account {
    #[n(0)]
    pub id: AccountId,
    #[n(1)]
    pub email: String,
    #[n(2)]
    pub display_name: String,
    #[n(3)]
    pub role: Role,
    /// PHC string format. An account with an empty hash cannot sign in with a password.
    #[n(4)]
    pub password_hash: String,
    #[n(5)]
    pub created_at: Timestamp,
    /// The log index of the last change.
    #[n(6)]
    pub version: u64,
    /// How many times all sessions were closed at once; absent for never. A counter and not a log index, because
    /// sessions opened before and after within one log entry must differ.
    #[n(7)]
    pub session_epoch: Option<u64>,
    /// Since when the account is disabled.
    #[n(8)]
    pub disabled_at: Option<Timestamp>,
    /// When its owner first proved to read mail at the address that it had. Absent if no link has proven the current
    /// one.
    #[n(9)]
    pub email_verified_at: Option<Timestamp>,
    /// When a relay refused the address for good. Only mails that its owner asks for are sent since.
    #[n(10)]
    pub email_refused_at: Option<Timestamp>,
    /// Its address before the last change. It still works, and no other account can have it.
    #[n(11)]
    pub former_email: Option<Box<FormerEmail>>,
    /// Since when it has no owner any more. `disabled_at` is set as well.
    #[n(12)]
    pub closed_at: Option<Timestamp>,
    /// Origins of the creator's own pages that may sell their drops, as `https://cora.example`. Absent for none.
    #[n(13)]
    pub sites: Option<Vec<String>>,
    /// Whether a password or a mailed code alone does not sign in. Absent for `false`.
    #[n(14)]
    pub second_factor: Option<bool>,
    /// When the password was last set by a link in a mail.
    #[n(15)]
    pub password_mailed_at: Option<Timestamp>,
    /// The code of the language that its owner reads, as "de". Absent if unknown.
    #[n(16)]
    pub language: Option<String>,
    /// Whether it was created from an email address alone, and nobody has signed in by mail since. Absent for `false`.
    /// A guest's `email` is empty until it gives one, and if its owner has disowned the account.
    #[n(17)]
    pub guest: Option<bool>,
    /// How often its unconfirmed address was corrected. Absent for never.
    #[n(18)]
    pub email_corrections: Option<u8>,
    /// Its owner's id at the operator's own site, which has vouched for them.
    #[n(19)]
    pub external_id: Option<String>,
}

impl Account {
    pub fn is_guest(&self) -> bool {
        self.guest == Some(true)
    }

    pub fn is_unconfirmed_guest(&self) -> bool {
        self.is_guest() && self.email_verified_at.is_none()
    }

    /// Origins of the creator's own pages that may sell their drops.
    pub fn sites(&self) -> &[String] {
        self.sites.as_deref().unwrap_or_default()
    }

    /// Whether this is its address, in any case. A former one is not.
    pub fn has_address(&self, email: &str) -> bool {
        self.email.to_lowercase() == email.to_lowercase()
    }

    /// Whether its owner reads mail at this address, as far as is known.
    pub(crate) fn reads_mail(&self) -> bool {
        self.email_verified_at.is_some() && self.email_refused_at.is_none()
    }

    /// Whether the word of the operator's site is enough to open it.
    pub fn can_be_vouched_for(&self) -> bool {
        self.role == Role::Buyer && self.second_factor != Some(true)
    }

    /// Whether its address is the one that the operator's site names.
    pub fn follows_site(&self) -> bool {
        self.external_id.is_some() && self.role == Role::Buyer
    }

    /// Whether an open session of this account is valid: its epoch is the current one and the account is not disabled.
    /// A vouched session lasts only while the account [can be vouched for](Self::can_be_vouched_for).
    pub fn accepts_session(&self, session: &Session) -> bool {
        let is_current = session.account_id == self.id && session.session_epoch == self.session_epoch;
        is_current && self.disabled_at.is_none() && (!session.is_vouched() || self.can_be_vouched_for())
    }
}

/// An address that can be brought back.
#[derive(Clone, PartialEq, Eq, Encode, Decode)]
pub struct FormerEmail {
    #[n(0)]
    pub email: String,
    #[n(1)]
    pub until: Timestamp,
    /// In the link that brings it back.
    #[cbor(n(2), with = "minicbor::bytes")]
    pub secret: [u8; 16],
}

/// The secret must not be logged.
impl std::fmt::Debug for FormerEmail {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("FormerEmail").field("email", &self.email).field("until", &self.until).finish_non_exhaustive()
    }
}

/// What signs an account in besides its password and mailed codes.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct SignInMethods {
    /// Oldest first.
    #[n(0)]
    pub passkeys: Vec<Passkey>,
    #[n(1)]
    pub totp: Option<Totp>,
}

impl SignInMethods {
    /// Whether there is nothing that could be asked for as a second factor.
    pub fn is_empty(&self) -> bool {
        self.passkeys.is_empty() && self.totp.is_none()
    }
}

/// A credential of WebAuthn.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Passkey {
    #[cbor(n(0), with = "minicbor::bytes")]
    pub id: Vec<u8>,
    /// COSE (RFC 9052), as the authenticator gave it.
    #[cbor(n(1), with = "minicbor::bytes")]
    pub public_key: Vec<u8>,
    #[n(2)]
    pub name: String,
    #[n(3)]
    pub added_at: Timestamp,
    #[n(4)]
    pub last_used_at: Option<Timestamp>,
    /// How often it has signed, as it says itself; 0 if it does not count.
    #[n(5)]
    pub sign_count: u32,
    /// Answers to this challenge and to older ones are used up.
    #[n(6)]
    pub challenged_at: Timestamp,
}

/// An authenticator app (RFC 6238).
#[derive(Clone, PartialEq, Eq, Encode, Decode)]
pub struct Totp {
    #[cbor(n(0), with = "minicbor::bytes")]
    pub secret: [u8; 20],
    /// Codes of this time step and of older ones are used up.
    #[n(1)]
    pub last_step: u64,
}

impl Totp {
    /// The length of a time step.
    pub const STEP_MS: u64 = 30_000;
}

/// The secret must not be logged.
impl std::fmt::Debug for Totp {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Totp").field("last_step", &self.last_step).finish_non_exhaustive()
    }
}

/// One sign-in. Only the latest refresh token of a session is valid.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Session {
    #[n(0)]
    pub id: SessionId,
    #[n(1)]
    pub account_id: AccountId,
    #[cbor(n(2), with = "minicbor::bytes")]
    pub refresh_hash: [u8; 32],
    #[n(3)]
    pub opened_at: Timestamp,
    #[n(4)]
    pub expires_at: Timestamp,
    /// The account's session epoch when it was opened; with any other the session is closed.
    #[n(5)]
    pub session_epoch: Option<u64>,
    /// What signed in, as "Firefox on Linux"; empty if unknown. Present since state version 3: then a row lists the
    /// session for its account.
    #[n(6)]
    pub device: Option<String>,
    /// Present if the operator's site has vouched for it.
    #[n(7)]
    pub vouching: Option<Box<Vouching>>,
}

impl Session {
    pub fn is_vouched(&self) -> bool {
        self.vouching.is_some()
    }

    pub fn is_link(&self) -> bool {
        matches!(self.vouching.as_deref(), Some(Vouching::Link { .. }))
    }

    /// The buyer's IP address, if the server that acts for them has named it.
    pub fn ip_address(&self) -> Option<IpAddr> {
        match self.vouching.as_deref() {
            Some(Vouching::Tokens { ip_address }) => *ip_address,
            Some(Vouching::Link { .. }) | None => None,
        }
    }
}

/// What a vouched session is.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Vouching {
    #[n(0)]
    Tokens {
        /// Its requests count as coming from there.
        #[n(0)]
        ip_address: Option<IpAddr>,
    },
    /// A sign-in link, which has no tokens and is not listed. Its `refresh_hash` is of the secret in the link.
    #[n(1)]
    Link {
        /// The path that it leads to.
        #[n(0)]
        next: String,
    },
}

/// What a program uses in place of a session: a session that its owner has named.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ApiKey {
    #[n(0)]
    pub id: ApiKeyId,
    #[n(1)]
    pub name: String,
    #[cbor(n(2), with = "minicbor::bytes")]
    pub secret_hash: [u8; 32],
    /// A bit for each [`Right`].
    #[n(3)]
    pub rights: u32,
    /// Requests.
    #[n(4)]
    pub per_minute: u32,
    #[n(5)]
    pub created_at: Timestamp,
    /// `NEVER` for no end.
    #[n(6)]
    pub expires_at: Timestamp,
    /// To the hour.
    #[n(7)]
    pub last_used_at: Option<Timestamp>,
    /// It only orders, enters and waits in drops of this creator.
    #[n(8)]
    pub creator_id: Option<AccountId>,
    /// It is a helper's link: it only ships and hands over orders, and is shown no money. Absent for `false`.
    #[n(9)]
    pub helper: Option<bool>,
}

impl ApiKey {
    pub fn is_helper(&self) -> bool {
        self.helper == Some(true)
    }

    pub fn has(&self, right: Right) -> bool {
        self.rights & right.bit() != 0
    }
}

/// What an API key may do. The numbers are those of the bits in [`ApiKey::rights`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Right {
    /// Read what the account may read.
    Read,
    /// Place, pay and cancel orders.
    Buy,
    /// Products, drops and refunds.
    Sell,
    /// Addresses and parcels.
    Fulfil,
    /// Vouch for customers. Only an operator's key has it, and then no other right.
    Customers,
}

impl Right {
    /// By number.
    pub const ALL: [Right; 5] = [Right::Read, Right::Buy, Right::Sell, Right::Fulfil, Right::Customers];

    pub const fn name(self) -> &'static str {
        match self {
            Right::Read => "read",
            Right::Buy => "buy",
            Right::Sell => "sell",
            Right::Fulfil => "fulfil",
            Right::Customers => "customers",
        }
    }

    pub const fn bit(self) -> u32 {
        1 << self as u32
    }
}

/// An Ed25519 key (RFC 8032) that signs access tokens.
#[derive(Clone, PartialEq, Eq, Encode, Decode)]
pub struct SigningKey {
    /// The `kid` of the tokens it signs.
    #[n(0)]
    pub id: String,
    /// PKCS#8, DER.
    #[cbor(n(1), with = "minicbor::bytes")]
    pub private: Vec<u8>,
    /// The 32 bytes of the public key.
    #[cbor(n(2), with = "minicbor::bytes")]
    pub public: Vec<u8>,
    /// When it was added to the state.
    #[n(3)]
    pub added_at: Option<Timestamp>,
    /// When the last token that it signed expires. Absent for the active key.
    #[n(4)]
    pub retires_at: Option<Timestamp>,
}

impl SigningKey {
    /// Whether this key signs new tokens; the others only verify existing ones.
    pub fn signs(&self) -> bool {
        self.retires_at.is_none()
    }
}

/// A private key must not reach a log line.
impl std::fmt::Debug for SigningKey {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("SigningKey").field("id", &self.id).finish_non_exhaustive()
    }
}
