//! Limits how fast one account adds sessions and audit records.
//!
//! Anybody can open an account, and an audit record stays for over a year. At the ordinary rate limits, one account could
//! fill a disk by signing in or by changing its name all day. Operators are exempt, and so are sellers with the full
//! storage quota, because their programs change many products.
//!
//! What ends or removes something is never counted, so that an owner can always sign out, revoke a key or unfollow. It
//! cannot be repeated without an action that counts. Sign-ins have their own bucket, so that whoever has stolen a session
//! cannot keep the owner out. Mailed codes and links always work, and are limited as emails.

use std::sync::Arc;
use std::time::Instant;

use livedrop_consensus::backend::read_state;
use livedrop_domain::catalogue::products;
use livedrop_domain::notifying::webhooks;
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::people::{follows, sellers};
use livedrop_domain::selling::drops;
use livedrop_domain::{AccountId, Command, FatalError, Request, View};

use super::rate_limit::RateLimiter;
use crate::AppState;
use crate::limits::{ClusterLimiter, Policy, Subject};
use crate::problem::Problem;

/// Counts a command before it is proposed, if its account could repeat it for ever.
///
/// Rejects with 429 `rate_limited`.
pub async fn admit(state: &AppState, request: &Request) -> Result<(), Problem> {
    let Some(limits) = &state.limits else { return Ok(()) };
    let Some((policy, account)) = bucket_of(&request.command) else { return Ok(()) };
    if request.operator.is_some() {
        return Ok(());
    }

    // It is boxed because it would enlarge the future of every purchase.
    Box::pin(count(state, limits, policy, account)).await
}

async fn count(
    state: &AppState,
    limits: &Arc<ClusterLimiter>,
    policy: Policy,
    account: AccountId,
) -> Result<(), Problem> {
    if read_state(&*state.backend, |view| is_exempt(view, account))?.value {
        return Ok(());
    }

    let subject = Subject { policy, name: u128::from_be_bytes(account.bytes()) };
    RateLimiter::new(limits.clone()).count(subject, Instant::now()).await.map(drop)
}

fn is_exempt(view: &dyn View, id: AccountId) -> Result<bool, FatalError> {
    Ok(match accounts::get(view, id)?.map(|account| account.role) {
        Some(Role::Operator) => true,
        Some(Role::Creator) => sellers::has_full_quota(view, id)?,
        Some(Role::Buyer) | None => false,
    })
}

/// The policy and the account that a command counts towards, if any.
fn bucket_of(command: &Command) -> Option<(Policy, AccountId)> {
    if let Some(account) = signs_in(command) {
        return Some((Policy::SignIns, account));
    }
    changes(command).map(|account| (Policy::Changes, account))
}

/// The account whose password or passkey the command has proven.
fn signs_in(command: &Command) -> Option<AccountId> {
    match command {
        Command::Accounts(accounts::Command::SignIn(it)) => Some(it.account_id),
        Command::Accounts(accounts::Command::SignInByProof(it)) => Some(it.sign_in.account_id),
        Command::Accounts(accounts::Command::ChangePassword(it)) if it.by_mail.is_none() => Some(it.account_id),
        _ => None,
    }
}

/// The account that makes an audited change which needs no approval.
fn changes(command: &Command) -> Option<AccountId> {
    match command {
        Command::Accounts(accounts::Command::Edit(it)) => Some(it.account_id),
        Command::Accounts(accounts::Command::AddApiKey(it)) => Some(it.account_id),
        Command::Accounts(accounts::Command::AddPasskey(it)) => Some(it.account_id),
        Command::Accounts(accounts::Command::SetSecondFactor(it)) => Some(it.account_id),
        Command::Accounts(accounts::Command::SetSites(it)) => Some(it.creator_id),
        Command::Follows(follows::Command::Follow(it)) => Some(it.follower_id),
        Command::Follows(follows::Command::ShareEmail(it)) if it.is_shared => Some(it.follower_id),
        Command::Sellers(sellers::Command::Apply(it)) => Some(it.account_id),
        Command::Sellers(sellers::Command::Rename(it)) => Some(it.edit.account_id),
        Command::Products(products::Command::Edit(it)) => Some(it.creator_id),
        Command::Drops(command) => changes_drop(command),
        Command::Webhooks(webhooks::Command::Create(it)) => Some(it.creator_id),
        Command::Webhooks(webhooks::Command::Edit(it)) => Some(it.creator_id),
        Command::Webhooks(webhooks::Command::Rotate(it)) => Some(it.creator_id),
        _ => None,
    }
}

/// The creator who changes a drop in a way that can be repeated. New drops are limited by the storage quota.
fn changes_drop(command: &drops::Command) -> Option<AccountId> {
    match command {
        drops::Command::Edit(it) => Some(it.creator_id),
        drops::Command::Restock(it) => Some(it.creator_id),
        drops::Command::Withdraw(it) => Some(it.creator_id),
        drops::Command::AddItems(it) => Some(it.creator_id),
        drops::Command::Delay(it) => Some(it.creator_id),
        drops::Command::SetFresh(it) => Some(it.creator_id),
        drops::Command::Resume(it) => Some(it.creator_id),
        drops::Command::Save(it) => it.steps.iter().find_map(changes_drop),
        drops::Command::Schedule(_) | drops::Command::Pause(_) | drops::Command::End(_) | drops::Command::Cancel(_) => {
            None
        }
    }
}
