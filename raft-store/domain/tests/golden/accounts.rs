//! One value of each type that people need to manage their accounts themselves, and three entries with them.

use livedrop_domain::machine::batch::BatchBuilder;
use livedrop_domain::people::accounts::{
    Account, AddApiKey, AddPasskey, ApiKey, ChangeEmail, ChangePassword, Close, Command, Edit, FORMER_EMAIL_MS,
    FormerEmail, Passkey, Proof, Register, RemovePasskey, RestoreEmail, RevokeApiKey, Session, SetSecondFactor,
    SetSites, SignIn, SignInByProof, SignInMethods, Totp, UseApiKey,
};
use livedrop_domain::{ApiKeyId, Timestamp};

use crate::golden::state::request;
use crate::golden::values::{self, BUYER, CREATOR, NOW};

const KEY: ApiKeyId = ApiKeyId::from_u128(0x0be1);

pub fn commands() -> Vec<Command> {
    vec![
        Command::Edit(Edit { language: None, ..edit() }),
        Command::ChangeEmail(change_email()),
        Command::RestoreEmail(RestoreEmail { account_id: CREATOR, secret: [0x44; 16] }),
        Command::Close(Close { account_id: CREATOR }),
        Command::AddApiKey(add_api_key()),
        Command::RevokeApiKey(RevokeApiKey { account_id: CREATOR, key_id: KEY }),
        Command::UseApiKey(UseApiKey { account_id: CREATOR, key_id: KEY }),
        Command::SetSites(set_sites()),
        Command::AddPasskey(add_passkey()),
        Command::RemovePasskey(RemovePasskey { account_id: CREATOR, id: passkey().id }),
        Command::SetSecondFactor(set_second_factor()),
        Command::SignInByProof(sign_in_by_passkey()),
    ]
}

/// With all optional fields.
pub fn edit() -> Edit {
    Edit { account_id: CREATOR, display_name: Some("Ada".into()), language: Some("de".into()) }
}

/// With all optional fields.
pub fn register() -> Register {
    Register { language: Some("de".into()), ..values::register() }
}

fn change_email() -> ChangeEmail {
    ChangeEmail { account_id: CREATOR, email: "ada@new.example".into(), verified: true, secret: [0x44; 16] }
}

/// With all optional fields.
pub fn add_api_key() -> AddApiKey {
    let ApiKey { id, name, secret_hash, rights, per_minute, creator_id, .. } = api_key();
    let lifetime_ms = Some(86_400_000);
    AddApiKey {
        account_id: CREATOR,
        key_id: id,
        name,
        secret_hash,
        rights,
        per_minute,
        lifetime_ms,
        creator_id,
        helper: None,
    }
}

fn set_sites() -> SetSites {
    SetSites { creator_id: CREATOR, origins: vec!["https://ada.example".into()] }
}

fn add_passkey() -> AddPasskey {
    let Passkey { id, public_key, name, sign_count, .. } = passkey();
    AddPasskey { account_id: CREATOR, id, public_key, name, sign_count, challenged_at: NOW }
}

/// With all optional fields.
fn set_second_factor() -> SetSecondFactor {
    SetSecondFactor { account_id: CREATOR, required: true, totp: Some(totp()) }
}

fn sign_in_by_passkey() -> SignInByProof {
    SignInByProof { sign_in: values::sign_in(), proof: answer() }
}

fn answer() -> Proof {
    Proof::Passkey { id: passkey().id, challenged_at: NOW.after_ms(1), sign_count: 8 }
}

pub fn proofs() -> Vec<Proof> {
    vec![answer(), Proof::Totp { step: 59_666_667 }]
}

/// With all optional fields.
pub fn change_password_by_mail() -> ChangePassword {
    ChangePassword { by_mail: Some(true), ..values::change_password() }
}

/// With all optional fields.
pub fn account_with_second_factor() -> Account {
    Account { second_factor: Some(true), password_mailed_at: Some(NOW), ..account() }
}

/// With all optional fields.
pub fn account_with_language() -> Account {
    Account { language: Some("de".into()), ..account_with_second_factor() }
}

/// With all optional fields.
pub fn sign_in_methods() -> SignInMethods {
    SignInMethods { passkeys: vec![passkey()], totp: Some(totp()) }
}

/// With all optional fields.
pub fn passkey() -> Passkey {
    Passkey {
        id: vec![0x88; 16],
        public_key: vec![0x99; 77],
        name: "Phone".into(),
        added_at: NOW,
        last_used_at: Some(NOW),
        sign_count: 7,
        challenged_at: NOW,
    }
}

pub fn totp() -> Totp {
    Totp { secret: [0xaa; 20], last_step: 59_666_666 }
}

/// Closed, without a second factor.
pub fn account() -> Account {
    Account {
        former_email: Some(Box::new(former_email())),
        closed_at: Some(NOW),
        sites: Some(set_sites().origins),
        ..values::account_with_refused_address()
    }
}

pub fn former_email() -> FormerEmail {
    FormerEmail { email: "Ada@Example.com".into(), until: NOW.after_ms(FORMER_EMAIL_MS), secret: [0x44; 16] }
}

/// With all optional fields.
pub fn session() -> Session {
    Session { device: sign_in().device, ..values::later_session() }
}

/// With all optional fields.
pub fn sign_in() -> SignIn {
    SignIn { session_epoch: Some(2), device: Some("Firefox on Linux".into()), ..values::sign_in() }
}

/// With all optional fields.
pub fn api_key() -> ApiKey {
    ApiKey {
        id: KEY,
        name: "Till".into(),
        secret_hash: [0x66; 32],
        rights: 0b101,
        per_minute: 600,
        created_at: NOW,
        expires_at: Timestamp::NEVER,
        last_used_at: Some(NOW),
        creator_id: Some(BUYER),
        helper: None,
    }
}

/// A creator signs in, adds an API key, changes the address and names a site.
pub fn log_entry() -> Vec<u8> {
    let mut log_entry = BatchBuilder::new();
    for command in [
        Command::SignIn(SignIn { session_epoch: None, ..sign_in() }),
        Command::AddApiKey(add_api_key()),
        Command::ChangeEmail(change_email()),
        Command::SetSites(set_sites()),
    ] {
        log_entry.push(&request(command.into(), None));
    }
    log_entry.finish(NOW.after_ms(10 * 60 * 60 * 1_000))
}

/// The creator adds a passkey and an app, and signs in with the passkey.
pub fn second_factor_entry() -> Vec<u8> {
    let mut log_entry = BatchBuilder::new();
    for command in [
        Command::AddPasskey(add_passkey()),
        Command::SetSecondFactor(set_second_factor()),
        Command::SignInByProof(sign_in_by_passkey()),
    ] {
        log_entry.push(&request(command.into(), None));
    }
    log_entry.finish(NOW.after_ms(11 * 60 * 60 * 1_000))
}

/// The buyer closes the account.
pub fn closing_entry() -> Vec<u8> {
    let mut log_entry = BatchBuilder::new();
    log_entry.push(&request(Command::Close(Close { account_id: BUYER }).into(), None));
    log_entry.finish(NOW.after_ms(12 * 60 * 60 * 1_000))
}
