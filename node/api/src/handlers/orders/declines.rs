//! Limits against card testing, per account and per network. Like the other rate limits, they are checked by the node and
//! are off without `limits.enabled`.

use std::net::IpAddr;
use std::time::Instant;

use livedrop_consensus::backend::read_state;
use livedrop_domain::selling::orders;
use livedrop_domain::{AccountId, View};
use livedrop_translations::text;

use crate::limits::{Policy, Subject};
use crate::problem::{Problem, must_wait};
use crate::sources::network_of;
use crate::{AppState, error_codes};

/// Rejects a payment with 409 `too_many_declines` while the account or its network has to wait.
///
/// The network pays only for accounts that have had a decline, so card testers cannot stop their neighbours' first try.
pub async fn admit_payment(state: &AppState, buyer_id: AccountId, client: IpAddr) -> Result<(), Problem> {
    let Some(limits) = &state.limits else { return Ok(()) };
    let now = state.now();
    let read = |view: &dyn View| match orders::had_recent_decline(view, buyer_id, now)? {
        true => Ok((orders::wait_after_declines(view, buyer_id, now)?, true)),
        false => Ok((None, false)),
    };
    let (wait_ms, had_decline) = read_state(&*state.backend, read)?.value;
    if let Some(wait_ms) = wait_ms {
        return Err(must_wait(&error_codes::TOO_MANY_DECLINES, text("detail-declines"), wait_ms));
    }
    if !had_decline {
        return Ok(());
    }
    let network = Subject { policy: Policy::Declines, name: network_of(client).to_bits() };
    // Boxed, because it is rare and would enlarge the future of every purchase.
    let Some(wait_ns) = Box::pin(limits.check(network, Instant::now())).await.wait_ns else { return Ok(()) };
    metrics::counter!("livedrop_limits_refused_total", "policy" => "declines").increment(1);
    Err(must_wait(&error_codes::TOO_MANY_DECLINES, text("detail-network-declines"), wait_ns.div_ceil(1_000_000)))
}
