//! Stored rows and their limits.

use std::fmt;
use std::str::FromStr;

use minicbor::{Decode, Encode};

use crate::{AccountId, DropId, ParseIdError, PictureId, ProductId, Timestamp};

/// The longest reason of a takedown or of a decision about an application, in characters.
pub const REASON_MAX: usize = 2_000;
/// The longest message of an applicant, in characters.
pub const MESSAGE_MAX: usize = 2_000;
/// The maximum number of names in one command.
pub const NAMES_MAX: usize = 200;

/// Digests of two simplified forms of a name. Names that share one look alike. The node that takes the request computes
/// them, because Unicode's tables change. Neither is 0.
pub type NameKeys = [u64; 2];

/// The keys of a name that no node has computed yet.
pub(super) const UNINDEXED: NameKeys = [0, 0];

/// What can be taken down.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub enum Subject {
    #[n(0)]
    Drop(#[n(0)] DropId),
    #[n(1)]
    Product(#[n(0)] ProductId),
    #[n(2)]
    Creator(#[n(0)] AccountId),
}

impl Subject {
    /// The kind and the id, as in keys.
    pub(super) fn bytes(self) -> Vec<u8> {
        let (kind, id) = match self {
            Subject::Drop(id) => (0, id.bytes()),
            Subject::Product(id) => (1, id.bytes()),
            Subject::Creator(id) => (2, id.bytes()),
        };
        [&[kind][..], &id].concat()
    }
}

impl fmt::Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Subject::Drop(id) => fmt::Display::fmt(id, f),
            Subject::Product(id) => fmt::Display::fmt(id, f),
            Subject::Creator(id) => fmt::Display::fmt(id, f),
        }
    }
}

/// Parses the id of a drop, a product or an account.
impl FromStr for Subject {
    type Err = ParseIdError;

    fn from_str(id: &str) -> Result<Self, ParseIdError> {
        (id.parse().map(Subject::Drop))
            .or_else(|_| id.parse().map(Subject::Product))
            .or_else(|_| id.parse().map(Subject::Creator))
    }
}

/// The ground of a takedown, which the creator must be told (Digital Services Act, article 17).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum Ground {
    #[n(0)]
    Illegal,
    /// It violates the terms of the shop.
    #[n(1)]
    Terms,
}

/// An operator's decision to take something down. The row is deleted when the subject is restored.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Takedown {
    #[n(0)]
    pub subject: Subject,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub ground: Ground,
    /// The facts, and the law or the term that they violate.
    #[n(3)]
    pub reason: String,
    #[n(4)]
    pub at: Timestamp,
    /// The pictures that a product had then. They stay hidden if the creator moves them to another product.
    #[n(5)]
    pub pictures: Vec<PictureId>,
}

/// Where a takedown or an application is in its list: the time, then the subject or the account.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Position(pub Vec<u8>);

impl Takedown {
    pub fn position(&self) -> Position {
        Position([&self.at.0.to_be_bytes()[..], &self.subject.bytes()].concat())
    }
}

/// The standing of an account that sells, wants to, or did.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Seller {
    /// Absent for creators who needed no approval.
    #[n(0)]
    pub application: Option<Application>,
    /// Whether an operator has disabled the creator or removed its role.
    #[n(1)]
    pub is_suspended: bool,
    /// Present while it is an approved creator: applicants cannot block a name.
    #[n(2)]
    pub name_keys: Option<NameKeys>,
    /// How many products it has created while it was not approved. Absent for 0. From state version 5 to 9.
    #[n(3)]
    pub unapproved_products: Option<u32>,
}

impl Seller {
    pub fn is_approved(&self) -> bool {
        self.application.as_ref().is_none_or(|application| application.state == ApplicationState::Approved)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Application {
    #[n(0)]
    pub state: ApplicationState,
    /// What the applicant wants to sell; may be empty.
    #[n(1)]
    pub message: String,
    #[n(2)]
    pub applied_at: Timestamp,
    #[n(3)]
    pub decided_at: Option<Timestamp>,
    /// What the operator wrote to the applicant.
    #[n(4)]
    pub reason: Option<String>,
}

impl Application {
    pub(super) fn pending(message: String, applied_at: Timestamp) -> Self {
        Application { state: ApplicationState::Pending, message, applied_at, decided_at: None, reason: None }
    }

    pub fn position(&self, account: AccountId) -> Position {
        Position([&self.applied_at.0.to_be_bytes()[..], &account.bytes()].concat())
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum ApplicationState {
    #[n(0)]
    Pending,
    #[n(1)]
    Approved,
    #[n(2)]
    Declined,
}
