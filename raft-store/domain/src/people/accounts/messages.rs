//! The messages of this module: commands, replies, rejections and events.

use std::fmt;

use minicbor::{Decode, Encode};

use super::{
    Account, ApiKey, ConfirmEmail, CorrectEmail, DisownEmail, RegisterGuest, Role, Session, SignInByLink, SigningKey,
    Totp, Vouch, Vouched,
};
use crate::foundation::typed::replies;
use crate::{AccountId, ApiKeyId, SessionId, Timestamp};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Register(#[n(0)] Register),
    #[n(1)]
    SignIn(#[n(0)] SignIn),
    #[n(2)]
    Refresh(#[n(0)] Refresh),
    #[n(3)]
    SignOut(#[n(0)] SignOut),
    #[n(4)]
    AddSigningKey(#[n(0)] AddSigningKey),
    #[n(6)]
    ChangePassword(#[n(0)] ChangePassword),
    #[n(7)]
    SignOutEverywhere(#[n(0)] SignOutEverywhere),
    #[n(8)]
    SetRole(#[n(0)] SetRole),
    #[n(9)]
    Disable(#[n(0)] Disable),
    #[n(10)]
    Enable(#[n(0)] Enable),
    #[n(11)]
    RotateSigningKey(#[n(0)] RotateSigningKey),
    #[n(12)]
    RevokeSigningKey(#[n(0)] RevokeSigningKey),
    #[n(5)]
    Import(#[n(0)] Import),
    #[n(13)]
    VerifyEmail(#[n(0)] VerifyEmail),
    #[n(14)]
    Edit(#[n(0)] Edit),
    #[n(15)]
    ChangeEmail(#[n(0)] ChangeEmail),
    #[n(16)]
    RestoreEmail(#[n(0)] RestoreEmail),
    #[n(17)]
    Close(#[n(0)] Close),
    #[n(18)]
    AddApiKey(#[n(0)] AddApiKey),
    #[n(19)]
    RevokeApiKey(#[n(0)] RevokeApiKey),
    #[n(20)]
    UseApiKey(#[n(0)] UseApiKey),
    #[n(21)]
    SetSites(#[n(0)] SetSites),
    #[n(22)]
    AddPasskey(#[n(0)] AddPasskey),
    #[n(23)]
    RemovePasskey(#[n(0)] RemovePasskey),
    #[n(24)]
    SetSecondFactor(#[n(0)] SetSecondFactor),
    #[n(25)]
    SignInByProof(#[n(0)] SignInByProof),
    #[n(26)]
    RegisterGuest(#[n(0)] RegisterGuest),
    #[n(27)]
    CorrectEmail(#[n(0)] CorrectEmail),
    #[n(28)]
    DisownEmail(#[n(0)] DisownEmail),
    #[n(29)]
    ConfirmEmail(#[n(0)] ConfirmEmail),
    #[n(30)]
    Vouch(#[n(0)] Box<Vouch>),
    #[n(31)]
    SignInByLink(#[n(0)] SignInByLink),
}

/// Registers an account.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Register {
    #[n(0)]
    pub account_id: AccountId,
    /// Normalized by the node that takes the request; unique case-insensitively.
    #[n(1)]
    pub email: String,
    #[n(2)]
    pub display_name: String,
    #[n(3)]
    pub role: Role,
    /// An argon2id hash in PHC string format, computed by the node that takes the request.
    #[n(4)]
    pub password_hash: String,
    #[n(5)]
    pub language: Option<String>,
}

/// Opens a session for an account whose password was verified by the node that takes the request.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SignIn {
    #[n(0)]
    pub session_id: SessionId,
    #[n(1)]
    pub account_id: AccountId,
    /// A digest of the secret in the refresh token.
    #[cbor(n(2), with = "minicbor::bytes")]
    pub refresh_hash: [u8; 32],
    /// How long the session lasts without a refresh, in milliseconds.
    #[n(3)]
    pub lifetime_ms: u64,
    /// The account's session epoch when its password was verified: after a concurrent change the sign-in is rejected.
    #[n(4)]
    pub session_epoch: Option<u64>,
    /// What signs in, as "Firefox on Linux".
    #[n(5)]
    pub device: Option<String>,
}

/// Exchanges a refresh token for the next one.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Refresh {
    #[n(0)]
    pub session_id: SessionId,
    #[cbor(n(1), with = "minicbor::bytes")]
    pub presented_hash: [u8; 32],
    #[cbor(n(2), with = "minicbor::bytes")]
    pub next_hash: [u8; 32],
    #[n(3)]
    pub lifetime_ms: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SignOut {
    #[n(0)]
    pub session_id: SessionId,
}

/// Adds the first signing key for access tokens, unless there is one.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct AddSigningKey {
    #[n(0)]
    pub key: SigningKey,
}

/// Changes the password of an account and closes its sessions.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ChangePassword {
    #[n(0)]
    pub account_id: AccountId,
    /// An argon2id hash in PHC string format, computed by the node that takes the request.
    #[n(1)]
    pub password_hash: String,
    /// A session that stays open.
    #[n(2)]
    pub keep: Option<SessionId>,
    /// Present if the old password was verified; absent for a change by an operator.
    #[n(3)]
    pub password_check: Option<PasswordCheck>,
    /// Whether it is set by a link in a mail; without a password, by a reader who has not opened the account.
    #[n(4)]
    pub by_mail: Option<bool>,
}

/// The state of an account when its password was verified.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct PasswordCheck {
    #[n(0)]
    pub session_epoch: Option<u64>,
}

/// Closes every session of an account.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SignOutEverywhere {
    #[n(0)]
    pub account_id: AccountId,
    /// A session that stays open.
    #[n(1)]
    pub except: Option<SessionId>,
}

/// Sets the role of an account and closes its sessions.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SetRole {
    #[n(0)]
    pub account_id: AccountId,
    #[n(1)]
    pub role: Role,
}

/// Disables an account and closes its sessions. Its drops and orders stay.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Disable {
    #[n(0)]
    pub account_id: AccountId,
}

/// Enables a disabled account.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Enable {
    #[n(0)]
    pub account_id: AccountId,
}

/// Activates another signing key; the previous one stays valid until its tokens have expired.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RotateSigningKey {
    #[n(0)]
    pub key: SigningKey,
    /// How long the previous key stays valid, in milliseconds.
    #[n(1)]
    pub old_valid_for_ms: u64,
    /// The active key that the caller saw, so that concurrent rotations rotate once. If absent, any.
    #[n(2)]
    pub expected_signer: Option<String>,
}

/// Revokes a key at once: every token that it signed becomes invalid.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RevokeSigningKey {
    #[n(0)]
    pub key_id: String,
    /// Becomes the active key if the revoked key was active; otherwise unused.
    #[n(1)]
    pub replacement: SigningKey,
}

/// Imports accounts from elsewhere: at most [`super::IMPORT_MAX`].
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Import {
    #[n(0)]
    pub accounts: Vec<ImportedAccount>,
    /// Whether the addresses are known to be right.
    #[n(1)]
    pub verified: Option<bool>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ImportedAccount {
    #[n(0)]
    pub account_id: AccountId,
    #[n(1)]
    pub email: String,
    #[n(2)]
    pub display_name: String,
    #[n(3)]
    pub role: Role,
    /// In PHC string format. Empty: no sign-in with a password.
    #[n(4)]
    pub password_hash: String,
}

/// Marks the address of an account as read by its owner.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct VerifyEmail {
    #[n(0)]
    pub account_id: AccountId,
}

/// Edits an account. Absent fields do not change.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Edit {
    #[n(0)]
    pub account_id: AccountId,
    #[n(1)]
    pub display_name: Option<String>,
    #[n(2)]
    pub language: Option<String>,
}

/// Gives an account another address. The former one can be brought back for a week.
#[derive(Clone, PartialEq, Eq, Encode, Decode)]
pub struct ChangeEmail {
    #[n(0)]
    pub account_id: AccountId,
    #[n(1)]
    pub email: String,
    /// The new address was proven by a link.
    #[n(2)]
    pub verified: bool,
    /// Random; for the link that brings the former address back.
    #[cbor(n(3), with = "minicbor::bytes")]
    pub secret: [u8; 16],
}

/// The secret must not be logged.
impl fmt::Debug for ChangeEmail {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (account_id, email) = (&self.account_id, &self.email);
        f.debug_struct("ChangeEmail").field("account_id", account_id).field("email", email).finish_non_exhaustive()
    }
}

/// Brings the former address back, and ends everything that lets anybody in.
#[derive(Clone, PartialEq, Eq, Encode, Decode)]
pub struct RestoreEmail {
    #[n(0)]
    pub account_id: AccountId,
    #[cbor(n(1), with = "minicbor::bytes")]
    pub secret: [u8; 16],
}

/// The secret must not be logged.
impl fmt::Debug for RestoreEmail {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("RestoreEmail").field("account_id", &self.account_id).finish_non_exhaustive()
    }
}

/// Closes an account for good. What belongs to it is deleted by ticks; its orders and drops stay, without the person.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Close {
    #[n(0)]
    pub account_id: AccountId,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct AddApiKey {
    #[n(0)]
    pub account_id: AccountId,
    #[n(1)]
    pub key_id: ApiKeyId,
    #[n(2)]
    pub name: String,
    #[cbor(n(3), with = "minicbor::bytes")]
    pub secret_hash: [u8; 32],
    #[n(4)]
    pub rights: u32,
    #[n(5)]
    pub per_minute: u32,
    /// Forever if absent.
    #[n(6)]
    pub lifetime_ms: Option<u64>,
    #[n(7)]
    pub creator_id: Option<AccountId>,
    /// Whether it is a helper's link.
    #[n(8)]
    pub helper: Option<bool>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RevokeApiKey {
    #[n(0)]
    pub account_id: AccountId,
    #[n(1)]
    pub key_id: ApiKeyId,
}

/// A node has seen the key in use.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct UseApiKey {
    #[n(0)]
    pub account_id: AccountId,
    #[n(1)]
    pub key_id: ApiKeyId,
}

/// Replaces the sites of a creator.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SetSites {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub origins: Vec<String>,
}

/// Adds a passkey, or replaces the one with the same id.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct AddPasskey {
    #[n(0)]
    pub account_id: AccountId,
    #[cbor(n(1), with = "minicbor::bytes")]
    pub id: Vec<u8>,
    #[cbor(n(2), with = "minicbor::bytes")]
    pub public_key: Vec<u8>,
    #[n(3)]
    pub name: String,
    #[n(4)]
    pub sign_count: u32,
    #[n(5)]
    pub challenged_at: Timestamp,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RemovePasskey {
    #[n(0)]
    pub account_id: AccountId,
    #[cbor(n(1), with = "minicbor::bytes")]
    pub id: Vec<u8>,
}

/// Sets whether a password or a mailed code alone signs in. If it does, the app is removed, too.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SetSecondFactor {
    #[n(0)]
    pub account_id: AccountId,
    #[n(1)]
    pub required: bool,
    /// Replaces the app. If absent, the existing one stays.
    #[n(2)]
    pub totp: Option<Totp>,
}

/// Opens a session by a passkey or by the code of an app. The proof was verified by the node that takes the request, as
/// passwords are.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SignInByProof {
    #[n(0)]
    pub sign_in: SignIn,
    #[n(1)]
    pub proof: Proof,
}

/// What a verified proof uses up.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Proof {
    #[n(0)]
    Passkey {
        #[cbor(n(0), with = "minicbor::bytes")]
        id: Vec<u8>,
        #[n(1)]
        challenged_at: Timestamp,
        #[n(2)]
        sign_count: u32,
    },
    #[n(1)]
    Totp {
        #[n(0)]
        step: u64,
    },
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Registered(#[n(0)] Account),
    #[n(1)]
    SignedIn(#[n(0)] Session),
    #[n(2)]
    Refreshed(#[n(0)] Session),
    /// A refresh token was reused, so it was copied: the session is closed.
    #[n(3)]
    ReuseDetected,
    #[n(4)]
    SignedOut,
    /// The active signing key.
    #[n(5)]
    SigningKey(#[n(0)] SigningKey),
    /// The account after the command.
    #[n(7)]
    Changed(#[n(0)] Account),
    /// The number of imported and of skipped accounts.
    #[n(6)]
    Imported {
        #[n(0)]
        added: u32,
        /// The id or the address was taken.
        #[n(1)]
        taken: u32,
    },
    #[n(8)]
    ApiKey(#[n(0)] ApiKey),
    /// Also if nothing was written.
    #[n(9)]
    Done,
    #[n(10)]
    Vouched(#[n(0)] Box<Vouched>),
    /// Only the audit record was written.
    #[n(11)]
    VouchRefused(#[n(0)] Rejection),
}

impl Command {
    /// The account that is no operator after this command, if it may have been one.
    pub(crate) fn demoted_account(&self) -> Option<AccountId> {
        match self {
            Command::SetRole(it) if it.role != Role::Operator => Some(it.account_id),
            Command::Disable(it) => Some(it.account_id),
            Command::Close(it) => Some(it.account_id),
            _ => None,
        }
    }
}

replies! {
    Accounts:
    Register(Register) -> Account { Reply::Registered(account) => account }
    SignIn(SignIn) -> Session { Reply::SignedIn(session) => session }
    Refresh(Refresh) -> RefreshResult {
        Reply::Refreshed(session) => RefreshResult::Refreshed(session),
        Reply::ReuseDetected => RefreshResult::ReuseDetected,
    }
    SignOut(SignOut) -> () { Reply::SignedOut => () }
    AddSigningKey(AddSigningKey) -> SigningKey { Reply::SigningKey(key) => key }
    ChangePassword(ChangePassword) -> Account { Reply::Changed(account) => account }
    SignOutEverywhere(SignOutEverywhere) -> Account { Reply::Changed(account) => account }
    SetRole(SetRole) -> Account { Reply::Changed(account) => account }
    Disable(Disable) -> Account { Reply::Changed(account) => account }
    Enable(Enable) -> Account { Reply::Changed(account) => account }
    RotateSigningKey(RotateSigningKey) -> SigningKey { Reply::SigningKey(key) => key }
    RevokeSigningKey(RevokeSigningKey) -> SigningKey { Reply::SigningKey(key) => key }
    Import(Import) -> ImportCounts { Reply::Imported { added, taken } => ImportCounts { added, taken } }
    VerifyEmail(VerifyEmail) -> Account { Reply::Changed(account) => account }
    Edit(Edit) -> Account { Reply::Changed(account) => account }
    ChangeEmail(ChangeEmail) -> Account { Reply::Changed(account) => account }
    RestoreEmail(RestoreEmail) -> Account { Reply::Changed(account) => account }
    Close(Close) -> Account { Reply::Changed(account) => account }
    AddApiKey(AddApiKey) -> ApiKey { Reply::ApiKey(key) => key }
    RevokeApiKey(RevokeApiKey) -> () { Reply::Done => () }
    UseApiKey(UseApiKey) -> () { Reply::Done => () }
    SetSites(SetSites) -> Account { Reply::Changed(account) => account }
    AddPasskey(AddPasskey) -> Account { Reply::Changed(account) => account }
    RemovePasskey(RemovePasskey) -> Account { Reply::Changed(account) => account }
    SetSecondFactor(SetSecondFactor) -> Account { Reply::Changed(account) => account }
    SignInByProof(SignInByProof) -> Session { Reply::SignedIn(session) => session }
    RegisterGuest(RegisterGuest) -> Session { Reply::SignedIn(session) => session }
    CorrectEmail(CorrectEmail) -> Account { Reply::Changed(account) => account }
    DisownEmail(DisownEmail) -> Account { Reply::Changed(account) => account }
    ConfirmEmail(ConfirmEmail) -> Account { Reply::Changed(account) => account }
    Vouch(Vouch) -> Result<Vouched, Rejection> {
        Reply::Vouched(vouched) => Ok(*vouched),
        Reply::VouchRefused(refusal) => Err(refusal),
    }
    SignInByLink(SignInByLink) -> Session { Reply::SignedIn(session) => session }
}

/// The reply to [`Refresh`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RefreshResult {
    Refreshed(Session),
    /// The refresh token was reused, so it was copied: the session is closed.
    ReuseDetected,
}

/// The reply to [`Import`]: the number of accounts by result.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ImportCounts {
    pub added: u32,
    /// Skipped, because the id or the email address was taken.
    pub taken: u32,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    #[n(0)]
    EmailTaken,
    #[n(1)]
    AccountNotFound,
    /// No such session, or it is closed or expired.
    #[n(2)]
    SessionEnded,
    /// Empty, malformed or too long.
    #[n(3)]
    BadField,
    /// The account is disabled.
    #[n(4)]
    Disabled,
    /// All sessions were closed or the password was changed after the caller verified the password.
    #[n(5)]
    ChangedSince,
    #[n(6)]
    KeyNotFound,
    /// The maximum number of signing keys is valid; the oldest will expire.
    #[n(7)]
    TooManyKeys,
    /// No such API key or passkey, no second factor that can be asked for, or the link has ended.
    #[n(8)]
    NotFound,
    /// The address was changed less than a week ago.
    #[n(9)]
    ChangedRecently {
        #[n(0)]
        until: Timestamp,
    },
    /// The account has the maximum number of API keys or passkeys.
    #[n(10)]
    TooMany,
    /// The password or the code is right, and the account asks for more.
    #[n(11)]
    SecondFactorNeeded,
    /// The proof was used before. Or the passkey was copied: its counter went back.
    #[n(12)]
    ProofUsed,
    /// A guest has to sign in by mail first.
    #[n(13)]
    Guest,
    /// A confirmed address is changed, not corrected.
    #[n(14)]
    EmailConfirmed,
    #[n(15)]
    TooManyCorrections,
    /// Nobody can vouch for a creator, an operator, or an account with a second factor.
    #[n(16)]
    OwnSignInNeeded,
    /// The sign-in link was used, has expired, or never existed.
    #[n(17)]
    LinkEnded,
    /// Only the operator's site changes the address of its customer.
    #[n(18)]
    EmailFollowsSite,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Event {
    #[n(0)]
    Registered {
        #[n(0)]
        account_id: AccountId,
        #[n(1)]
        role: Role,
    },
    /// Tokens of this session are invalid from now on.
    #[n(1)]
    SessionClosed {
        #[n(0)]
        session_id: SessionId,
    },
    #[n(2)]
    SigningKeyAdded {
        #[n(0)]
        key_id: String,
        #[n(1)]
        added_at: Timestamp,
    },
    /// Tokens of all sessions of this account, except this one, are invalid from now on.
    #[n(3)]
    SessionsClosed {
        #[n(0)]
        account_id: AccountId,
        #[n(1)]
        except: Option<SessionId>,
    },
    /// All tokens that it signed have expired.
    #[n(4)]
    SigningKeyRetired {
        #[n(0)]
        key_id: String,
    },
    /// All tokens that it signed are invalid from now on.
    #[n(5)]
    SigningKeyRevoked {
        #[n(0)]
        key_id: String,
    },
    /// The account has another address, and its former one hears of it.
    #[n(6)]
    EmailChanged {
        #[n(0)]
        account_id: AccountId,
    },
    /// A creator has another name.
    #[n(7)]
    Renamed {
        #[n(0)]
        account_id: AccountId,
    },
    /// The account has other passkeys or another second factor. Its owner hears of it by mail.
    #[n(8)]
    SignInChanged {
        #[n(0)]
        account_id: AccountId,
    },
}
