//! Answers a click for what is gone from this node, without a command.
//!
//! ```text
//!  gone here? ──► shared linearizable read ──► still gone? ──► nothing won before? ──► late
//!      └──no───────────────────────────────────────┴──no──────────────┴──no──────────► carried out
//! ```
//!
//! The read brings this node up to date, so it knows of a restock, and of the order of a winner whose response was lost.

use std::sync::Arc;

use aws_lc_rs::constant_time::verify_slices_are_equal;
use livedrop_consensus::backend::{Versioned, read_state};
use livedrop_consensus::propose::ProposeError;
use livedrop_domain::notifying::messaging;
use livedrop_domain::selling::drops::{self, Drop, Stock};
use livedrop_domain::selling::orders;
use livedrop_domain::{AccountId, DropId, Timestamp, idempotency_record};
use livedrop_pages_interface::engine::{Call, ClickCheck};
use livedrop_proto::rest::draws::Moment;
use livedrop_proto::rest::orders::PlaceOrder;
use livedrop_serializers::format;
use livedrop_telemetry::PurchaseResult;
use quick_cache::sync::Cache;
use tokio::time::Instant;

use super::PageEngine;
use super::shared_reads::SharedReads;
use crate::consistency;
use crate::context::Context;
use crate::handlers::orders::attempts;
use crate::handlers::orders::guest_cart::has_guest;
use crate::handlers::statements::{LateRequest, sign_sold_out};
use crate::middleware::idempotency::{KeyDigest, fingerprint};
use crate::problem::Problem;

const CACHED_DROPS: usize = 64;
/// Keeps the key of tickets apart from anything else that is derived from the same secret.
const KEY_CONTEXT: &str = "livedrop 2027-01-02 late clicks";

pub struct LateClicks {
    sales: Cache<DropId, Arc<Sale>>,
    reads: SharedReads<Result<u64, ProposeError>>,
}

/// What all clicks for a drop need, read once for each log entry.
struct Sale {
    index: u64,
    drop: Arc<Drop>,
    stock: Stock,
    /// When a click has first found other units available than the one before.
    changed_at: Option<Instant>,
    ticket_key: [u8; 32],
}

impl LateClicks {
    pub fn new() -> Self {
        LateClicks { sales: Cache::new(CACHED_DROPS), reads: SharedReads::new() }
    }
}

impl Sale {
    fn gone_item(&self, order: &PlaceOrder, now: Timestamp) -> Option<usize> {
        orders::gone_item(&self.drop, &self.stock, order.sku.as_deref(), now)
    }

    /// A keyed hash is far cheaper than the signature of a statement, for which few ask.
    fn ticket(&self, buyer: Option<AccountId>, order: &PlaceOrder, index: u64, at: Timestamp) -> String {
        let claims = fingerprint(&[
            &self.drop.id.bytes(),
            &buyer.map(|id| id.bytes()).unwrap_or_default(),
            order.sku.as_deref().unwrap_or_default().as_bytes(),
            &order.quantity.to_be_bytes(),
            &index.to_be_bytes(),
            &at.0.to_be_bytes(),
        ]);
        format!("{index}.{}.{}", at.0, blake3::keyed_hash(&self.ticket_key, &claims))
    }
}

impl PageEngine {
    pub(super) async fn check(
        &self,
        call: Call<'_>,
        key: &str,
        order: &PlaceOrder,
    ) -> Result<Versioned<ClickCheck>, Problem> {
        let state = &self.state;
        let undecided = || Ok(Versioned { value: ClickCheck::Undecided, index: state.backend.applied() });
        let arrived_at = call.extensions.get::<Context>().map_or_else(|| state.now(), |page| page.arrived_at);
        let Ok(drop_id) = order.drop_id.parse() else { return undecided() };
        if !(1..=orders::QUANTITY_MAX).contains(&order.quantity) {
            return undecided();
        }

        consistency::wait_for(state, call.min_index).await?;
        let Some(seen) = self.sale(drop_id)? else { return undecided() };
        if seen.gone_item(order, arrived_at).is_none() {
            return undecided();
        }

        // The head start is a part of the shared read, so that one click watches it for many.
        let read = || async {
            if let Some(changed_at) = seen.changed_at {
                state.0.head_start.wait(changed_at).await;
            }
            state.backend.linearizable().await
        };
        self.late_clicks.reads.join(read).await?;

        // The stock is read before the buyer, so an order that has taken the last unit cannot be overlooked.
        let Some(sale) = self.sale(drop_id)? else { return undecided() };
        let Some(item) = sale.gone_item(order, arrived_at) else { return undecided() };
        let buyer = self.buyer(call).await?;
        let won = match buyer {
            Some(buyer) => self.won_before(call, buyer, key, &sale, item).await?,
            None => read_state(&*state.backend, |view| has_guest(view, key))?.value.then_some(ClickCheck::Undecided),
        };

        if let Some(won) = won {
            return Ok(Versioned { value: won, index: sale.index });
        }
        attempts::note(Some(drop_id), PurchaseResult::TooLate);
        let ticket = sale.ticket(buyer, order, sale.index, arrived_at);
        Ok(Versioned { value: ClickCheck::Late { ticket }, index: sale.index })
    }

    /// The result for a buyer whom "sold out" would mislead: this key, another tab or an earlier purchase has got units.
    async fn won_before(
        &self,
        call: Call<'_>,
        buyer: AccountId,
        key: &str,
        sale: &Sale,
        item: usize,
    ) -> Result<Option<ClickCheck>, Problem> {
        let drop = &sale.drop;
        let digest = KeyDigest::parse(key.as_bytes())?.stored_digest(&self.state, buyer)?;
        let Versioned { value: (record, may_have_units), .. } = read_state(&*self.state.backend, |view| {
            // Only a limit records the units of a buyer.
            let may_have_units =
                drop.per_customer_limit == 0 || drops::units_of(view, drop.limit_drop_id(), buyer)? > 0;
            Ok((idempotency_record(view, buyer, &digest)?, may_have_units))
        })?;
        if record.is_some_and(|record| record.outcome.result.is_ok()) {
            return Ok(Some(ClickCheck::Undecided));
        }
        if !may_have_units {
            return Ok(None);
        }

        let call = Call { min_index: Some(sale.index), ..call };
        let own = Box::pin(self.participation(call, &drop.id.to_string())).await?.value;
        let sku = &sale.stock.0[item].sku;
        if let Some(order) = own.unpaid_orders.into_iter().find(|order| order.units_of(sku) > 0) {
            return Ok(Some(ClickCheck::Held { order_id: order.id }));
        }

        let is_at_limit = own.allowance.units == Some(0) || own.allowance.items_at_limit.contains(&item);
        Ok(is_at_limit.then_some(ClickCheck::Undecided))
    }

    pub(super) async fn sign_ticket(
        &self,
        call: Call<'_>,
        ticket: &str,
        order: &PlaceOrder,
    ) -> Result<Versioned<Option<String>>, Problem> {
        let invalid = || Ok(Versioned { value: None, index: self.state.backend.applied() });
        let mut numbers = ticket.split('.').map_while(|part| part.parse::<u64>().ok());
        let (Some(index), Some(at)) = (numbers.next(), numbers.next().map(Timestamp)) else { return invalid() };
        let Ok(drop_id) = order.drop_id.parse() else { return invalid() };
        let Some(sale) = self.sale(drop_id)? else { return invalid() };

        // The visitor may have signed in since the click.
        let is_for = |buyer: &Option<AccountId>| {
            verify_slices_are_equal(sale.ticket(*buyer, order, index, at).as_bytes(), ticket.as_bytes()).is_ok()
        };
        let Some(buyer) = [self.buyer(call).await?, None].into_iter().find(is_for) else { return invalid() };

        let request = LateRequest {
            drop_id,
            buyer,
            sku: order.sku.clone().or_else(|| sale.stock.0.first().map(|item| item.sku.clone())),
            quantity: order.quantity,
            asked: Moment { log_index: index.into(), at: Some(format::time(at)) },
        };
        Ok(Versioned { value: Some(sign_sold_out(&self.state, request)?.token), index: sale.index })
    }

    async fn buyer(&self, call: Call<'_>) -> Result<Option<AccountId>, Problem> {
        if call.token.is_empty() {
            return Ok(None);
        }
        Ok(Some(self.authenticate(call).await?.account_id()))
    }

    fn sale(&self, drop_id: DropId) -> Result<Option<Arc<Sale>>, Problem> {
        let known = self.late_clicks.sales.get(&drop_id);
        if known.as_ref().is_some_and(|sale| sale.index >= self.state.backend.applied()) {
            return Ok(known);
        }

        let Versioned { value: rows, index } = read_state(&*self.state.backend, |view| {
            let Some(drop) = self.large_drops.get(view, drop_id)? else { return Ok(None) };
            let Some(keys) = messaging::keys(view)? else { return Ok(None) };
            Ok(Some((drop, drops::stock(view, drop_id)?, keys)))
        })?;
        let Some((drop, stock, keys)) = rows else { return Ok(None) };

        let changed_at = known.and_then(|known| {
            if has_same_available(&known.stock, &stock) { known.changed_at } else { Some(Instant::now()) }
        });
        let ticket_key = blake3::derive_key(KEY_CONTEXT, keys.signing_secret());
        let sale = Arc::new(Sale { index, drop, stock, changed_at, ticket_key });
        self.late_clicks.sales.insert(drop_id, sale.clone());
        Ok(Some(sale))
    }
}

/// Payments change the stock too, but make no new winners.
fn has_same_available(before: &Stock, now: &Stock) -> bool {
    before.0.iter().map(|item| item.available).eq(now.0.iter().map(|item| item.available))
}
