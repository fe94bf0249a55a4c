//! Accounts, sessions and the keys that sign access tokens.
//!
//! Passwords are hashed and verified by the node that takes the request: a slow hash inside apply would block every
//! node.
//!
//! ```text
//!  sign in ──► open ──refresh──► open ──sign out, expiry, refresh token reuse──► deleted
//!                                  └──sign out everywhere, password, role, disabled──► closed ──expiry──► deleted
//!
//!  register ──► open ──close──► closed: what belongs to it is deleted by ticks, its row stays
//!
//!  rotate ──► active ──rotate──► verifies only ──its tokens have expired──► deleted
//!               └────────────revoke────────────┴──────────────────────────► deleted, its tokens are invalid
//! ```
//!
//! Answers of passkeys and codes of apps are verified by that node, too. The state knows which of them are used up, so
//! that each opens one session, however many nodes get it.
//!
//! Commands of disabled accounts are rejected by the state machine before they reach a module.
//!
//! All sessions of an account are closed by incrementing the session epoch in its row, at the same cost for any number
//! of sessions.

mod api_keys;
mod change_email;
mod close;
mod correct_email;
mod edit;
mod expire;
mod guests;
mod import;
mod messages;
mod recently_disabled;
mod register;
mod release;
mod rewind;
mod sessions;
mod sign_in_methods;
mod signing_keys;
mod table;
mod types;
mod update;
mod verify_email;
mod vouching;

pub(crate) use change_email::end_former_email;
pub(crate) use close::forget;
pub use correct_email::{CORRECTIONS_MAX, ConfirmEmail, CorrectEmail, DisownEmail};
pub(crate) use expire::{any_signing_key_expired, delete_expired_signing_keys, expire_session};
pub use guests::{GUEST_FOLLOWING_MAX, GUEST_LIFETIME_MS, GUEST_NAME, RegisterGuest, guest_id};
pub(crate) use guests::{
    claim_guest, close_guest, delete_guest_expiry, ensure_no_guest, first_expired_guest, holder_session,
    is_unconfirmed_guest, lacks_address, put_guest_expiry, register_holder, register_unknown_buyer, repeated_session,
};
pub use messages::{
    AddApiKey, AddPasskey, AddSigningKey, ChangeEmail, ChangePassword, Close, Command, Disable, Edit, Enable, Event,
    Import, ImportCounts, ImportedAccount, PasswordCheck, Proof, Refresh, RefreshResult, Register, Rejection,
    RemovePasskey, Reply, RestoreEmail, RevokeApiKey, RevokeSigningKey, RotateSigningKey, SetRole, SetSecondFactor,
    SetSites, SignIn, SignInByProof, SignOut, SignOutEverywhere, UseApiKey, VerifyEmail,
};
pub(crate) use recently_disabled::{RecentlyDisabled, is_recently_disabled};
pub(crate) use register::{is_email, register};
pub(crate) use release::{Release, pending_releases, put_release};
pub(crate) use rewind::rewind;
pub(crate) use table::{
    DueAccount, all_addresses, all_due, all_listed_sessions, any_due, by_external_id, delete_due,
    ensure_expiry_scheduled, first_due, first_expired, is_disabled, is_marked_disabled, put_due, sessions_after,
};
pub use table::{
    active_session, api_key, api_keys, by_email, external_id, get, is_open, is_site, list, session, session_page,
    sessions_of, sign_in_methods, signer, signing_keys,
};
pub use types::{
    API_KEYS_MAX, Account, ApiKey, CREDENTIAL_ID_MAX, DEVICE_MAX, DISPLAY_NAME_MAX, EMAIL_MAX, FORMER_EMAIL_MS,
    FormerEmail, IMPORT_MAX, KEY_NAME_MAX, MAIL_RESET_PAUSE_MS, ORIGIN_MAX, PASSKEYS_MAX, PUBLIC_KEY_MAX, Passkey,
    Right, Role, SIGNING_KEYS_MAX, SITES_MAX, Session, SignInMethods, SigningKey, TOKEN_LIFETIME_MAX_MS, Totp,
    Vouching,
};
pub(crate) use update::{make_creator, sign_in_by_mail};
pub use verify_email::is_email_verified;
pub(crate) use verify_email::{clear_email_refused, confirmed_email, mark_email_refused, mark_email_verified};
pub(crate) use vouching::{Customer, find_customer};
pub use vouching::{
    EXTERNAL_ID_MAX, NEXT_MAX, NewSignInLink, SIGN_IN_LINK_MS, SignInByLink, SignInLink, Vouch, Vouched, sign_in_link,
};

use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    // What would still open the account after the owner of the mailbox has ended a stranger's sessions.
    if let Command::AddApiKey(AddApiKey { account_id, .. })
    | Command::AddPasskey(AddPasskey { account_id, .. })
    | Command::SetSecondFactor(SetSecondFactor { account_id, .. })
    | Command::ChangeEmail(ChangeEmail { account_id, .. }) = &command
    {
        ensure_no_guest(tx, *account_id)?;
    }
    match command {
        Command::Register(command) => register::register(tx, entry, command),
        Command::SignIn(command) => sessions::sign_in(tx, entry, command),
        Command::Refresh(command) => sessions::refresh(tx, entry, command),
        Command::SignOut(command) => sessions::sign_out(tx, command),
        Command::AddSigningKey(command) => signing_keys::add_signing_key(tx, entry, command),
        Command::Import(command) => import::import(tx, entry, command),
        Command::ChangePassword(command) => update::change_password(tx, entry, command),
        Command::SignOutEverywhere(command) => sessions::sign_out_everywhere(tx, entry, command),
        Command::SetRole(command) => update::set_role(tx, entry, command),
        Command::Disable(command) => update::disable(tx, entry, command),
        Command::Enable(command) => update::enable(tx, entry, command),
        Command::RotateSigningKey(command) => signing_keys::rotate_signing_key(tx, entry, command),
        Command::RevokeSigningKey(command) => signing_keys::revoke_signing_key(tx, entry, command),
        Command::VerifyEmail(command) => verify_email::verify_email(tx, entry, command),
        Command::Edit(command) => edit::edit(tx, entry, command),
        Command::ChangeEmail(command) => change_email::change_email(tx, entry, command),
        Command::RestoreEmail(command) => change_email::restore_email(tx, entry, command),
        Command::Close(command) => close::close(tx, entry, command),
        Command::AddApiKey(command) => api_keys::add(tx, entry, command),
        Command::RevokeApiKey(command) => api_keys::revoke(tx, &command),
        Command::UseApiKey(command) => api_keys::record_use(tx, entry, &command),
        Command::SetSites(command) => edit::set_sites(tx, entry, command),
        Command::AddPasskey(command) => sign_in_methods::add_passkey(tx, entry, command),
        Command::RemovePasskey(command) => sign_in_methods::remove_passkey(tx, entry, &command),
        Command::SetSecondFactor(command) => sign_in_methods::set_second_factor(tx, entry, command),
        Command::SignInByProof(command) => sign_in_methods::sign_in_by_proof(tx, entry, command),
        Command::RegisterGuest(command) => guests::register_guest(tx, entry, command),
        Command::CorrectEmail(command) => correct_email::correct_email(tx, entry, command),
        Command::DisownEmail(command) => correct_email::disown_email(tx, entry, command),
        Command::ConfirmEmail(command) => correct_email::confirm_email(tx, entry, command),
        Command::Vouch(command) => vouching::vouch(tx, entry, *command),
        Command::SignInByLink(command) => vouching::sign_in_by_link(tx, entry, command),
    }
}
