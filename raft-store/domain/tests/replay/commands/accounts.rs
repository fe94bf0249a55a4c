//! Random commands of accounts. Creators with drops are rarely disabled, closed or given another role.

use livedrop_domain::people::accounts::{self, Command, Proof, Right, Role, SITES_MAX, SigningKey, Totp};
use livedrop_domain::{AccountId, ApiKeyId, Command as AnyCommand, SessionId, Timestamp};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;

use super::CURRENT_VERSION;

/// The numbers of all sign-in links.
pub const LINK_IDS: std::ops::Range<u128> = 21..24;

pub fn account_commands() -> BoxedStrategy<AnyCommand> {
    let email = prop_oneof![Just("One@example.com"), Just("TWO@example.com"), Just("one@example.com"), Just("nobody")];
    let hash = || (0..3_u8).prop_map(|byte| [byte; 32]);
    let lifetime_ms = || 1_000..100_000_u64;
    prop_oneof![
        4 => (1..6_u128, email, role()).prop_map(|(n, email, role)| register(n, email, role)),
        8 => (session(), 1..5_u128, hash(), lifetime_ms(), session_epoch()).prop_map(|(session_id, n, refresh_hash, lifetime_ms, session_epoch)| {
            let (account_id, device) = (AccountId::from_u128(n), (n > 2).then(|| "Firefox on Linux".into()));
            let sign_in = accounts::SignIn { session_id, account_id, refresh_hash, lifetime_ms, session_epoch, device };
            Command::SignIn(sign_in).into()
        }),
        4 => (session(), hash(), hash(), lifetime_ms()).prop_map(|(session_id, presented_hash, next_hash, lifetime_ms)| {
            Command::Refresh(accounts::Refresh { session_id, presented_hash, next_hash, lifetime_ms }).into()
        }),
        4 => session().prop_map(|session_id| Command::SignOut(accounts::SignOut { session_id }).into()),
        6 => single_account_commands(),
        12 => own_account_commands(),
        6 => api_key_commands(),
        8 => vouching_commands(),
        12 => sign_in_method_commands(),
        4 => signing_key_commands(),
    ]
    .boxed()
}

fn single_account_commands() -> BoxedStrategy<AnyCommand> {
    let session = || option::of(session());
    prop_oneof![
        (account(), session(), option::of(session_epoch())).prop_map(|(account_id, keep, checked)| {
            let password_check = checked.map(|session_epoch| accounts::PasswordCheck { session_epoch });
            let (password_hash, by_mail) = ("$argon2id$other".into(), Some(keep.is_none()));
            Command::ChangePassword(accounts::ChangePassword {
                account_id,
                password_hash,
                keep,
                password_check,
                by_mail,
            })
        }),
        (account(), session()).prop_map(|(account_id, except)| {
            Command::SignOutEverywhere(accounts::SignOutEverywhere { account_id, except })
        }),
        (account(), role()).prop_map(|(account_id, role)| Command::SetRole(accounts::SetRole { account_id, role })),
        account().prop_map(|account_id| Command::Disable(accounts::Disable { account_id })),
        account().prop_map(|account_id| Command::Enable(accounts::Enable { account_id })),
        (1..6_u128).prop_map(|n| Command::VerifyEmail(accounts::VerifyEmail { account_id: AccountId::from_u128(n) })),
    ]
    .prop_map(AnyCommand::from)
    .boxed()
}

/// What people do themselves. All links have the same secret but one.
fn own_account_commands() -> BoxedStrategy<AnyCommand> {
    let secret = || prop_oneof![9 => Just([7; 16]), 1 => Just([8; 16])];
    let email = select(vec!["Six@example.com", "six@example.com", "one@example.com", "seven@example.com", "ada"]);
    let name = select(vec!["Cora", "Ada", ""]);
    let language = select(vec!["de", "en", ""]);
    let origins = prop_oneof![
        9 => vec(select(vec!["https://a.example", "https://b.example"]), 0..3),
        1 => Just(vec!["https://a.example"; SITES_MAX + 1]),
    ];
    prop_oneof![
        2 => (any_account(), option::of(name), option::of(language)).prop_map(|(account_id, name, language)| {
            let (display_name, language) = (name.map(str::to_owned), language.map(str::to_owned));
            Command::Edit(accounts::Edit { account_id, display_name, language })
        }),
        4 => (account(), email, any::<bool>(), secret()).prop_map(|(account_id, email, verified, secret)| {
            Command::ChangeEmail(accounts::ChangeEmail { account_id, email: email.into(), verified, secret })
        }),
        2 => (account(), secret())
            .prop_map(|(account_id, secret)| Command::RestoreEmail(accounts::RestoreEmail { account_id, secret })),
        2 => account().prop_map(|account_id| Command::Close(accounts::Close { account_id })),
        1 => (any_account(), origins).prop_map(|(creator_id, origins)| {
            let origins = origins.into_iter().map(str::to_owned).collect();
            Command::SetSites(accounts::SetSites { creator_id, origins })
        }),
    ]
    .prop_map(AnyCommand::from)
    .boxed()
}

fn api_key_commands() -> BoxedStrategy<AnyCommand> {
    let key_id = || (1..4_u128).prop_map(ApiKeyId::from_u128);
    let rights = prop_oneof![5 => Just(Right::Read.bit()), 4 => Just(Right::Fulfil.bit()), 1 => Just(0)];
    let add = (any_account(), key_id(), rights, option::of(1_000..100_000_u64), option::of(super::creator()));
    prop_oneof![
        4 => add.prop_map(|(account_id, key_id, rights, lifetime_ms, creator_id)| {
            let (name, secret_hash, per_minute) = ("Till".into(), [1; 32], 60);
            let helper = (rights == Right::Fulfil.bit()).then_some(true);
            Command::AddApiKey(accounts::AddApiKey {
                account_id, key_id, name, secret_hash, rights, per_minute, lifetime_ms, creator_id, helper,
            })
        }),
        1 => (any_account(), key_id())
            .prop_map(|(account_id, key_id)| Command::RevokeApiKey(accounts::RevokeApiKey { account_id, key_id })),
        1 => (any_account(), key_id())
            .prop_map(|(account_id, key_id)| Command::UseApiKey(accounts::UseApiKey { account_id, key_id })),
    ]
    .prop_map(AnyCommand::from)
    .boxed()
}

/// Customers whose addresses other accounts and guests may have, and links that are often used up.
fn vouching_commands() -> BoxedStrategy<AnyCommand> {
    let external_id = select(vec!["member-1", "member-1", "member-2", "member-2", ""]);
    let email = select(vec!["six@example.com", "seven@example.com", "One@example.com", "kim@example.com"]);
    let link_id = || LINK_IDS.prop_map(SessionId::from_u128);
    let sign_in = || {
        (session(), account()).prop_map(|(session_id, account_id)| accounts::SignIn {
            session_id,
            account_id,
            refresh_hash: [1; 32],
            lifetime_ms: 50_000,
            session_epoch: None,
            device: None,
        })
    };
    prop_oneof![
        (external_id, email, sign_in(), link_id()).prop_map(|(external_id, email, sign_in, id)| {
            Command::Vouch(Box::new(accounts::Vouch {
                external_id: external_id.into(),
                email: email.into(),
                display_name: "Kim".into(),
                language: None,
                sign_in,
                ip_address: Some([203, 0, 113, 7].into()),
                link: accounts::NewSignInLink { id, secret_hash: [1; 32], next: "/".into() },
                key_id: None,
            }))
        }),
        (link_id(), sign_in()).prop_map(|(link_id, sign_in)| {
            Command::SignInByLink(accounts::SignInByLink { link_id, secret_hash: [1; 32], sign_in })
        }),
    ]
    .prop_map(AnyCommand::from)
    .boxed()
}

/// Two passkeys and an app, whose proofs are often used up.
fn sign_in_method_commands() -> BoxedStrategy<AnyCommand> {
    let id = || (1..3_u8).prop_map(|n| vec![n; 16]);
    let challenged_at = || (0..20_u64).prop_map(Timestamp);
    let totp = (0..20_u64).prop_map(|last_step| Totp { secret: [7; 20], last_step });
    let proof = prop_oneof![
        2 => (id(), challenged_at(), 0..3_u32)
            .prop_map(|(id, challenged_at, sign_count)| Proof::Passkey { id, challenged_at, sign_count }),
        1 => (0..20_u64).prop_map(|step| Proof::Totp { step }),
    ];
    prop_oneof![
        4 => (account(), id(), challenged_at()).prop_map(|(account_id, id, challenged_at)| {
            let (public_key, name, sign_count) = (vec![1; 77], "Phone".into(), 0);
            Command::AddPasskey(accounts::AddPasskey { account_id, id, public_key, name, sign_count, challenged_at })
        }),
        2 => (account(), id())
            .prop_map(|(account_id, id)| Command::RemovePasskey(accounts::RemovePasskey { account_id, id })),
        2 => (account(), any::<bool>(), option::of(totp)).prop_map(|(account_id, required, totp)| {
            Command::SetSecondFactor(accounts::SetSecondFactor { account_id, required, totp })
        }),
        6 => (session(), account(), session_epoch(), proof).prop_map(|(session_id, account_id, session_epoch, proof)| {
            let (refresh_hash, lifetime_ms, device) = ([1; 32], 50_000, None);
            let sign_in = accounts::SignIn { session_id, account_id, refresh_hash, lifetime_ms, session_epoch, device };
            Command::SignInByProof(accounts::SignInByProof { sign_in, proof })
        }),
    ]
    .prop_map(AnyCommand::from)
    .boxed()
}

fn signing_key_commands() -> BoxedStrategy<AnyCommand> {
    let id = || (1..12_u8).prop_map(|n| format!("key-{n}"));
    prop_oneof![
        1 => key().prop_map(|key| Command::AddSigningKey(accounts::AddSigningKey { key })),
        6 => (key(), 0..1_000_000_u64, option::weighted(0.2, id())).prop_map(|(key, old_valid_for_ms, expected_signer)| {
            Command::RotateSigningKey(accounts::RotateSigningKey { key, old_valid_for_ms, expected_signer })
        }),
        2 => (id(), key()).prop_map(|(key_id, replacement)| {
            Command::RevokeSigningKey(accounts::RevokeSigningKey { key_id, replacement })
        }),
    ]
    .prop_map(AnyCommand::from)
    .boxed()
}

fn key() -> impl Strategy<Value = SigningKey> {
    (1..12_u8).prop_map(|n| SigningKey {
        id: format!("key-{n}"),
        private: vec![n; 48],
        public: vec![n; 32],
        added_at: None,
        retires_at: None,
    })
}

fn any_account() -> impl Strategy<Value = AccountId> {
    (1..6_u128).prop_map(AccountId::from_u128)
}

fn account() -> impl Strategy<Value = AccountId> {
    prop_oneof![1 => 1..3_u128, 20 => 3..6_u128].prop_map(AccountId::from_u128)
}

fn role() -> impl Strategy<Value = Role> {
    prop_oneof![Just(Role::Buyer), Just(Role::Creator), Just(Role::Operator)]
}

fn session() -> impl Strategy<Value = SessionId> {
    (1..3_u128).prop_map(SessionId::from_u128)
}

/// Mostly the current one.
fn session_epoch() -> impl Strategy<Value = Option<u64>> {
    prop_oneof![4 => Just(Some(CURRENT_VERSION)), 1 => Just(None), 1 => Just(Some(1))]
}

pub fn register(n: u128, email: &str, role: Role) -> AnyCommand {
    let register = accounts::Register {
        account_id: AccountId::from_u128(n),
        email: email.into(),
        display_name: format!("account {n}"),
        role,
        password_hash: "$argon2id$".into(),
        language: None,
    };
    Command::Register(register).into()
}
