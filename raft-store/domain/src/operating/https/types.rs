//! The stored row.

use minicbor::{Decode, Encode};

use crate::Timestamp;

/// A private key in PKCS #8, encrypted with an address key.
pub type SealedKey = crate::selling::shipping::SealedAddress;

/// The longest URL, answer to a challenge or detail of a failure, in bytes.
pub const TEXT_MAX: usize = 1_000;

#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct State {
    /// The number of recorded steps.
    #[n(0)]
    pub revision: u64,
    #[n(1)]
    pub account: Option<Account>,
    /// The newest certificate, also if the nodes have another target by now.
    #[n(2)]
    pub certificate: Option<Certificate>,
    #[n(3)]
    pub order: Option<Order>,
    /// The last failure, until a certificate is issued.
    #[n(4)]
    pub failure: Option<Failure>,
    /// Whether an operator wants an order now.
    #[n(5)]
    pub is_requested: bool,
    #[cbor(n(6), skip_if = "Earlier::is_empty")]
    pub earlier: Earlier,
}

/// What still matters although a newer value has taken its place in the [`State`]. Each list begins with its newest.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Earlier {
    /// The certificates of other targets, and renewed ones: those stay valid, so they may have to be revoked.
    #[n(0)]
    pub certificates: Vec<Certificate>,
    /// The last failure of each other target.
    #[n(1)]
    pub failures: Vec<Failure>,
    /// The accounts whose keys are exposed, until their CA has deactivated them.
    #[n(2)]
    pub accounts: Vec<Account>,
}

impl Earlier {
    /// The length of each list at most.
    pub const MAX: usize = 24;

    fn is_empty(&self) -> bool {
        self.certificates.is_empty() && self.failures.is_empty() && self.accounts.is_empty()
    }
}

impl State {
    /// All certificates, the newest first. Steps name one by its position here.
    pub fn certificates(&self) -> impl Iterator<Item = &Certificate> {
        self.certificate.iter().chain(&self.earlier.certificates)
    }

    /// The newest certificate of a target.
    pub fn certificate_of(&self, target: &Target) -> Option<&Certificate> {
        self.certificates().find(|certificate| certificate.target == *target)
    }

    pub fn order_of(&self, target: &Target) -> Option<&Order> {
        self.order.as_ref().filter(|order| order.target == *target)
    }

    pub fn failure_of(&self, target: &Target) -> Option<&Failure> {
        self.failure.iter().chain(&self.earlier.failures).find(|failure| failure.target == *target)
    }

    /// The answer to the challenge with this token, if it is that of the current order.
    pub fn answer(&self, token: &str) -> Option<&str> {
        let answer = self.order.as_ref()?.answer.as_deref()?;
        answer.split_once('.').is_some_and(|(own, _)| own == token).then_some(answer)
    }
}

/// What is ordered from whom.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Target {
    #[n(0)]
    pub domain: String,
    /// The URL of the CA's directory.
    #[n(1)]
    pub directory: String,
}

/// The shop's account at a CA, which finds it by its key.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Account {
    #[n(0)]
    pub directory: String,
    #[n(1)]
    pub key: SealedKey,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Certificate {
    #[n(0)]
    pub target: Target,
    /// The certificate and its intermediate certificates, in PEM format.
    #[n(1)]
    pub chain: String,
    #[n(2)]
    pub key: SealedKey,
    #[n(3)]
    pub not_before: Timestamp,
    #[n(4)]
    pub not_after: Timestamp,
    /// When it was recorded.
    #[n(5)]
    pub issued_at: Timestamp,
    /// When the CA wants it renewed (RFC 9773).
    #[n(6)]
    pub advised: Option<Timestamp>,
    /// Whether a stranger may have its key. Absent for `false`.
    #[n(7)]
    pub exposed: Option<bool>,
}

impl Certificate {
    pub fn is_exposed(&self) -> bool {
        self.exposed == Some(true)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Order {
    #[n(0)]
    pub target: Target,
    /// The key of the future certificate.
    #[n(1)]
    pub key: SealedKey,
    /// Known once the CA has created the order.
    #[n(2)]
    pub url: Option<String>,
    /// The key authorization (RFC 8555, section 8.1), which is public; `None` if the CA has set no challenge.
    #[n(3)]
    pub answer: Option<String>,
    /// `false` while it waits for the next attempt.
    #[n(4)]
    pub is_running: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Failure {
    #[n(0)]
    pub target: Target,
    #[n(1)]
    pub at: Timestamp,
    /// How many attempts in a row have failed.
    #[n(2)]
    pub count: u32,
    #[n(3)]
    pub cause: Cause,
    /// The CA's words, or the error of the connection.
    #[n(4)]
    pub detail: String,
    /// The pause that the CA has asked for; 0 for none.
    #[n(5)]
    pub retry_after_ms: u64,
    /// Whether an operator has asked for an order since. Absent for `false`.
    #[n(6)]
    pub retry_requested: Option<bool>,
}

/// Why an attempt has failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum Cause {
    /// The CA gave no usable response. The order is kept.
    #[n(0)]
    Unavailable,
    /// The order is kept.
    #[n(1)]
    RateLimit,
    /// The CA could not resolve the domain.
    #[n(2)]
    Dns,
    /// The CA could not connect to port 80.
    #[n(3)]
    Connection,
    /// The CA got a wrong answer to its challenge.
    #[n(4)]
    WrongAnswer,
    /// The CA does not accept the account, which is forgotten.
    #[n(5)]
    Account,
    /// The CA has another objection, or has sent an unusable certificate.
    #[n(6)]
    Refused,
}
