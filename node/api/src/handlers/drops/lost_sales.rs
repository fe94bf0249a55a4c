//! Keeps a restored drop from selling again what Stripe knows to be sold.
//!
//! A payment names its items only in words, so the creator chooses the units to set aside, and the shop counts them.

use std::time::Duration;

use livedrop_consensus::backend::read_state;
use livedrop_domain::books::connect::Account;
use livedrop_domain::operating::restore_marker::{self, StockCheck};
use livedrop_domain::selling::drops::Drop;
use livedrop_payments::audit::{self, ListedCharge};
use livedrop_payments::gateway::{Gateway, GatewayError};
use livedrop_proto::rest::payments::ChargeFinding;
use livedrop_translations::text;
use tokio::time::timeout;

use crate::AppState;
use crate::error_codes::LOST_SALES;
use crate::problem::Problem;

const GATEWAY_TIMEOUT: Duration = Duration::from_secs(8);
const CHARGES_PER_READ: usize = 50;
const CHARGES_NAMED_MAX: usize = 20;

/// Refuses while fewer units were set aside than lost orders have paid for. `account` is the drop's own at Stripe.
pub(super) async fn ensure_settled(state: &AppState, drop: &Drop, account: Option<&Account>) -> Result<(), Problem> {
    let gateway = match account {
        Some(account) => state.connect.stripe_for(account),
        None => state.stripe_gateway.clone(),
    };
    let Some(gateway) = gateway else { return Ok(()) };
    let check = read_state(&*state.backend, |view| restore_marker::stock_check(view, drop))?;
    let Some(check) = check.value else { return Ok(()) };

    let unknown = || Problem::new(&LOST_SALES, text("detail-lost-sales-unknown"));
    let listed = timeout(GATEWAY_TIMEOUT, unrefunded_charges(&*gateway, &check)).await.map_err(|_| unknown())?;
    let charges = listed.map_err(|error| {
        tracing::warn!(%error, "the charges at Stripe could not be listed");
        unknown()
    })?;

    // This follows the gateway's response, so that the node has every payment that was charged by then.
    state.backend.linearizable().await?;
    let mut lost = Vec::new();
    for charge in charges {
        let finding = read_state(&*state.backend, |view| audit::compare(view, drop.stripe_account(), &charge))?;
        if matches!(finding.value, ChargeFinding::NoOrder | ChargeFinding::NotRecorded) {
            lost.push(charge);
        }
    }

    let sold: u64 = lost.iter().map(ListedCharge::units).sum();
    if sold <= check.set_aside {
        return Ok(());
    }
    let detail = text("detail-lost-sales").with("items", name_items(&lost)).with("units", sold - check.set_aside);
    Err(Problem::new(&LOST_SALES, detail))
}

async fn unrefunded_charges(gateway: &dyn Gateway, check: &StockCheck) -> Result<Vec<ListedCharge>, GatewayError> {
    let mut charges = Vec::new();
    let mut after: Option<String> = None;
    loop {
        let page = gateway.charges(check.since, after.as_deref(), CHARGES_PER_READ).await?;
        for charge in page.charges {
            let is_of_drop = charge.drop_id.is_some_and(|id| check.drop_ids.contains(&id));
            if is_of_drop && charge.refunded < charge.charged.amount {
                charges.push(charge);
            }
        }

        if page.next.is_none() {
            return Ok(charges);
        }
        after = page.next;
    }
}

fn name_items(charges: &[ListedCharge]) -> String {
    let mut names = Vec::new();
    for charge in charges.iter().take(CHARGES_NAMED_MAX) {
        names.push(charge.items.as_deref().unwrap_or(charge.intent_id.as_str()));
    }
    if charges.len() > CHARGES_NAMED_MAX {
        names.push("…");
    }
    names.join("; ")
}
