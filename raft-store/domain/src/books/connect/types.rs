//! Stored rows and their limits.

use minicbor::{Decode, Encode};

use crate::{AccountId, Country, DAY_MS, Timestamp};

/// The highest fee rate: 50 %.
pub const FEE_BASIS_POINTS_MAX: u32 = 5_000;
/// After this many attempts a creator can no longer replace an unfinished account by one in another country.
pub(super) const ATTEMPTS_MAX: u32 = 10;
/// The shortest time between two reminders of refunds that wait for funds: three days.
const REMINDER_INTERVAL_MS: u64 = 3 * DAY_MS;

/// Where an account exists. It is unknown in the other modes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum Mode {
    #[n(0)]
    Sandbox,
    /// Stripe with a test key.
    #[n(1)]
    Test,
    #[n(2)]
    Live,
}

/// Whether an account can take card payments.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum Status {
    /// It was never active, and the gateway needs more information.
    #[n(0)]
    Incomplete,
    /// The gateway is verifying the information.
    #[n(1)]
    Pending,
    #[n(2)]
    Active,
    /// It was active, and the gateway has suspended card payments.
    #[n(3)]
    Restricted,
    /// The gateway does not accept this seller.
    #[n(4)]
    Rejected,
    /// It was closed, or the shop has no access to it.
    #[n(5)]
    Disconnected,
}

/// How a creator is paid. Absent until the creator begins onboarding or gets an individual fee.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Seller {
    /// Replaces the shop's fee rate.
    #[n(0)]
    pub fee_basis_points: Option<u32>,
    /// The number of the latest request for an account; 0 before the first.
    #[n(1)]
    pub attempt: u32,
    /// That request, until its account is recorded.
    #[n(2)]
    pub onboarding: Option<Onboarding>,
    /// The account that new drops use.
    #[n(3)]
    pub account_id: Option<String>,
}

/// The intent to create an account.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct Onboarding {
    #[n(0)]
    pub mode: Mode,
    #[n(1)]
    pub country: Country,
    /// A checksum of the request's other parameters: the gateway rejects a known key with different ones.
    #[n(2)]
    pub parameters: u32,
}

/// An account at the gateway. It stays when it is replaced, since its payments can still be refunded and disputed.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Account {
    /// The gateway's id, `acct_…`.
    #[n(0)]
    pub id: String,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub mode: Mode,
    #[n(3)]
    pub country: Country,
    #[n(4)]
    pub status: Status,
    #[n(5)]
    pub was_active: bool,
    /// The number of recorded status reports.
    #[n(6)]
    pub checks: u32,
    /// The time of the last one, or of the account's creation.
    #[n(7)]
    pub checked_at: Timestamp,
    /// The domain that is registered on the account for Apple Pay and Google Pay.
    #[n(8)]
    pub wallet_domain: Option<String>,
    /// The day on which its latest payment began: see [`Timestamp::day`].
    #[n(9)]
    pub last_payment_day: Option<u32>,
    /// When the creator was last told that refunds wait for funds.
    #[n(10)]
    pub reminded_at: Option<Timestamp>,
}

impl Account {
    pub fn is_active(&self) -> bool {
        self.status == Status::Active
    }

    /// The status after a report. Stripe does not distinguish incomplete from restricted accounts.
    pub fn status_after(&self, reported: Status) -> Status {
        match reported {
            Status::Incomplete | Status::Restricted if self.was_active => Status::Restricted,
            Status::Incomplete | Status::Restricted => Status::Incomplete,
            status => status,
        }
    }

    /// Whether the creator may be reminded of waiting refunds now.
    pub fn is_reminder_due(&self, now: Timestamp) -> bool {
        self.reminded_at.is_none_or(|at| now.since_ms(at) >= REMINDER_INTERVAL_MS)
    }
}
