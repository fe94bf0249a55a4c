//! The messages of this module: commands, replies and rejections.

use minicbor::{Decode, Encode};

use super::{Account, Mode, Seller, Status};
use crate::foundation::typed::replies;
use crate::{AccountId, Country};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    BeginOnboarding(#[n(0)] BeginOnboarding),
    #[n(1)]
    RecordAccount(#[n(0)] RecordAccount),
    #[n(2)]
    ReportStatus(#[n(0)] ReportStatus),
    #[n(3)]
    SetFee(#[n(0)] SetFee),
    #[n(4)]
    RemindOfRefunds(#[n(0)] RemindOfRefunds),
}

/// Records the intent to create an account, unless the creator has a usable one.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct BeginOnboarding {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub mode: Mode,
    #[n(2)]
    pub country: Country,
    /// See [`super::Onboarding::parameters`].
    #[n(3)]
    pub parameters: u32,
}

/// Records the account that the gateway has created.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RecordAccount {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub attempt: u32,
    #[n(2)]
    pub account_id: String,
}

/// Reports the status of an account at the gateway.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ReportStatus {
    #[n(0)]
    pub account_id: String,
    /// [`Account::checks`] before the gateway was asked, so that an older response cannot replace a newer one.
    #[n(1)]
    pub checks: u32,
    #[n(2)]
    pub status: Status,
    /// The domain that was just registered for wallets.
    #[n(3)]
    pub wallet_domain: Option<String>,
}

/// Sets the fee rate of a creator's future drops.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SetFee {
    #[n(0)]
    pub creator_id: AccountId,
    /// The shop's rate if absent.
    #[n(1)]
    pub fee_basis_points: Option<u32>,
}

/// Tells the creator that refunds wait for funds in the account.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RemindOfRefunds {
    #[n(0)]
    pub account_id: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Seller(#[n(0)] Seller),
    #[n(1)]
    Account(#[n(0)] Account),
}

replies! {
    Connect:
    BeginOnboarding(BeginOnboarding) -> Seller { Reply::Seller(seller) => seller }
    RecordAccount(RecordAccount) -> Seller { Reply::Seller(seller) => seller }
    ReportStatus(ReportStatus) -> Account { Reply::Account(account) => account }
    SetFee(SetFee) -> Seller { Reply::Seller(seller) => seller }
    RemindOfRefunds(RemindOfRefunds) -> Account { Reply::Account(account) => account }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// No such creator or account.
    #[n(0)]
    NotFound,
    /// A fee rate out of range, or an account id that is malformed or in use.
    #[n(1)]
    BadField,
    /// A later attempt or report was recorded first.
    #[n(2)]
    Stale,
    /// The creator has an account in another country, which cannot be replaced.
    #[n(3)]
    OtherCountry {
        #[n(0)]
        country: Country,
    },
    /// Money is to be charged on an account that is missing or not active.
    #[n(4)]
    Inactive {
        /// Absent without an account.
        #[n(0)]
        status: Option<Status>,
    },
    /// The same, for a buyer who wants to pay.
    #[n(5)]
    SellerUnavailable,
}
