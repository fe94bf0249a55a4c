//! Reads the status of a creator's account at the gateway, and records it.

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::books::connect::{self, Account, Rejection, ReportStatus, Status};
use livedrop_domain::books::payments;
use livedrop_domain::books::payments::{Capabilities, CardsOnly, Methods, ReportCapabilities};
use livedrop_domain::selling::drops;
use livedrop_domain::{Timestamp, View};

use super::{AccountReview, ConnectError, gateway_mode, propose};
use crate::Gateways;
use crate::gateway::GatewayError;

/// A status that is this old is read again before a drop opens.
const OPENING_MAX_AGE_MS: u64 = 5 * 60_000;
/// An unchanged status is recorded at most this often, since creators and buyers can cause any number of reads.
const UNCHANGED_INTERVAL_MS: u64 = 60_000;
/// Most reports for one refresh. Another node may report first, and each report pauses a limited number of drops.
const REPORTS_MAX: usize = 20;

/// Whether the recorded status is too old to open a drop.
pub fn is_outdated(account: &Account, now: Timestamp) -> bool {
    age_ms(account.checked_at, now) >= OPENING_MAX_AGE_MS
}

/// The age of a check. One that was recorded under a clock that was ahead must not count as recent until then.
pub(crate) fn age_ms(checked_at: Timestamp, now: Timestamp) -> u64 {
    now.0.abs_diff(checked_at.0)
}

/// Returns the account as it is recorded afterwards.
pub(crate) async fn refresh(backend: &dyn Backend, gateways: &Gateways, id: &str) -> Result<Account, ConnectError> {
    for _ in 0..REPORTS_MAX {
        backend.linearizable().await.map_err(|why| GatewayError::Unavailable(why.to_string()))?;
        let read = |view: &dyn View| Ok((connect::account(view, id)?, payments::shop_gateway(view)?));
        let (account, shop) = read_state(backend, read)?.value;
        let account = account.ok_or_else(|| ConnectError::Rejected(Box::new(Rejection::NotFound.into())))?;
        // A test account ends when the shop goes live.
        let (status, wallet_domain) = match shop.is_some_and(|shop| shop.mode > gateway_mode(account.mode)) {
            true => (Status::Disconnected, None),
            false => ask_gateway(backend, gateways, &account).await?,
        };
        let has_live_drops = |account: &Account| {
            let live = read_state(backend, |view| drops::live_on_account(view, id, 1));
            live.map(|live| !account.is_active() && !live.value.is_empty())
        };
        let is_known = account.status == account.status_after(status) && wallet_domain.is_none();
        let is_recent = age_ms(account.checked_at, backend.now()) < UNCHANGED_INTERVAL_MS;
        if is_known && is_recent && !has_live_drops(&account)? {
            return Ok(account);
        }
        let report = ReportStatus { account_id: account.id.clone(), checks: account.checks, status, wallet_domain };
        match propose(backend, report).await {
            Ok(after) => {
                if after.status != account.status {
                    let (creator_id, status) = (after.creator_id, after.status);
                    tracing::info!(%creator_id, account_id = id, ?status, "the status of a creator's account changed");
                }
                if !has_live_drops(&after)? {
                    return Ok(after);
                }
            }
            Err(ConnectError::Rejected(rejection)) if *rejection == Rejection::Stale.into() => {}
            Err(error) => return Err(error),
        }
    }
    Err(GatewayError::Unavailable("the status of the account keeps changing".to_owned()).into())
}

/// The status, and the domain if it was registered now. Cards work without it, so that waits for the next read on failure.
async fn ask_gateway(
    backend: &dyn Backend,
    gateways: &Gateways,
    account: &Account,
) -> Result<(Status, Option<String>), ConnectError> {
    let gateway = gateways.account_gateway(account.mode)?;
    let AccountReview { status, capabilities } = gateway.review(&account.id).await?;
    if let Some(capabilities) = capabilities {
        record_capabilities(backend, Some(&account.id), capabilities).await?;
    }

    let is_missing = |domain: &&String| status == Status::Active && account.wallet_domain.as_ref() != Some(domain);
    let Some(domain) = gateways.wallet_domain.as_ref().filter(is_missing) else { return Ok((status, None)) };
    let registered = gateway.register_domain(&account.id, domain).await.inspect_err(|error| {
        tracing::warn!(%error, account_id = account.id, "the shop's domain could not be registered for wallets");
    });
    Ok((status, registered.ok().map(|()| domain.clone())))
}

/// Records what a creator's account or the shop's own can charge, if that has changed.
pub(crate) async fn record_capabilities(
    backend: &dyn Backend,
    account_id: Option<&str>,
    capabilities: Capabilities,
) -> Result<(), ConnectError> {
    let known = read_state(backend, |view| payments::capabilities(view, account_id))?.value;
    let capabilities = capabilities.after(known.unwrap_or_default(), backend.now());
    if known != Some(capabilities) {
        propose(backend, ReportCapabilities { account_id: account_id.map(str::to_owned), capabilities }).await?;
    }
    Ok(())
}

/// Has an account offer only cards, so that its next buyers are not refused too.
pub(crate) async fn fall_back_to_cards(
    backend: &dyn Backend,
    account_id: Option<&str>,
    cause: CardsOnly,
) -> Result<(), ConnectError> {
    let known = read_state(backend, |view| payments::capabilities(view, account_id))?.value.unwrap_or_default();
    if known.methods == Methods::CARDS || known.cards_only.is_some() {
        return Ok(());
    }

    tracing::warn!(account_id, ?cause, "an account takes only cards, because its other methods would stop them");
    record_capabilities(backend, account_id, Capabilities { cards_only: Some(cause), ..known }).await
}

#[cfg(test)]
mod tests {
    use livedrop_domain::DAY_MS;

    use super::*;

    #[test]
    fn a_check_in_the_future_is_not_recent() {
        let now = Timestamp(1_795_000_000_000);
        assert!(age_ms(now.after_ms(400 * DAY_MS), now) > DAY_MS);
        assert!(age_ms(now.after_ms(1_000), now) < UNCHANGED_INTERVAL_MS, "clocks differ a little");
    }
}
