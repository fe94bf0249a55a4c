//! Deletes delivery addresses when their time is over. How they are encrypted is in
//! [`livedrop_blob_store::address_keys`].
//!
//! Each key ends on a day. Afterwards the leader encrypts the addresses that are still needed with a later key and
//! deletes the others, in the log, and then every node destroys the key.

use std::sync::Arc;
use std::time::Duration;

use anyhow::bail;
use livedrop_domain::machine::scheduler;
use livedrop_domain::selling::drops;
use livedrop_domain::selling::orders::{Order, Status};
use livedrop_domain::selling::shipping::{self, AddressChange, Retain, SEALED_MAX, StoredAddress};
use livedrop_domain::{FatalError, View};
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use livedrop_blob_store::address_keys::AddressKeys;
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::clock;
use livedrop_consensus::raft::Leadership;

const INTERVAL: Duration = Duration::from_secs(10);
/// The pause after an exchange without a majority. A node that joins needs the keys before it replaces the nodes that
/// have them.
const RETRY_INTERVAL: Duration = Duration::from_secs(1);
const ADDRESSES_PER_READ: usize = 50;
/// The largest command.
const CHANGES_BYTES_MAX: usize = 32 * 1_024;
/// How many days an order may wait for its parcel, from its date or from when it was promised.
const UNSENT_DAYS_MAX: u32 = 365;

/// Exchanges and destroys keys, and deletes addresses while this node leads, until stopped.
pub async fn run(
    keys: AddressKeys,
    backend: Arc<dyn Backend>,
    leadership: watch::Receiver<Leadership>,
    stop: CancellationToken,
) {
    metrics::describe_gauge!("livedrop_address_keys", "Encryption keys of shipping addresses on this node.");
    metrics::describe_counter!(
        "livedrop_addresses_deleted_total",
        "On the leader: shipping addresses deleted after their retention period."
    );
    let mut interval = clock::interval(INTERVAL);
    while stop.run_until_cancelled(interval.tick()).await.is_some() {
        if !keys.exchange().await {
            interval.reset_after(RETRY_INTERVAL);
        }
        let is_leader = leadership.borrow().is_leader;
        if let Err(error) = apply_retention(&keys, &*backend, is_leader).await {
            tracing::warn!(error = format!("{error:#}"), "deleting old delivery addresses will be retried");
        }
        metrics::gauge!("livedrop_address_keys").set(keys.count() as f64);
    }
}

async fn apply_retention(keys: &AddressKeys, backend: &dyn Backend, is_leader: bool) -> anyhow::Result<()> {
    keys.destroy_before(read_state(backend, shipping::first_key_day)?.value).await?;
    if is_leader {
        delete_due(keys, backend).await?;
    }
    Ok(())
}

/// Renews or deletes all addresses whose key has ended, and destroys these keys.
async fn delete_due(keys: &AddressKeys, backend: &dyn Backend) -> anyhow::Result<()> {
    loop {
        let now = backend.now();
        let today = read_state(backend, |view| scheduler::deletion_time(view, now))?.value.day();
        let through = today.saturating_sub(1);
        let due = read_state(backend, |view| due_addresses(view, through))?.value;
        if due.is_empty() && keys.earliest_day().is_none_or(|day| day > through) {
            return Ok(());
        }
        let (mut changes, mut bytes, mut deleted) = (Vec::new(), 0, 0);
        for (order, StoredAddress { version, address }, days) in due {
            // An address whose key is lost cannot be renewed.
            let renewed = match keep_until(&order, days, today, keys.keep_days()) {
                Some(day) => match keys.unseal(order.id.bytes(), &address).await? {
                    Some(plain) => Some(keys.seal(order.id.bytes(), day, &plain).await?),
                    None => None,
                },
                None => None,
            };
            deleted += u64::from(renewed.is_none());
            bytes += renewed.as_ref().map_or(0, |address| address.sealed.len());
            changes.push(AddressChange { order_id: order.id, version, address: renewed });
            if bytes > CHANGES_BYTES_MAX - SEALED_MAX {
                break;
            }
        }
        let first_day = match backend.propose_typed("address-retention", Retain { through, changes }).await?.result {
            Ok(first_day) => first_day,
            Err(rejection) => bail!("the command was rejected: {rejection:?}"),
        };
        metrics::counter!("livedrop_addresses_deleted_total").increment(deleted);
        keys.destroy_before(first_day).await?;
        if first_day > through {
            return Ok(());
        }
    }
}

/// The days that decide how long the address of an order is needed.
#[derive(Clone, Copy, Default)]
struct ShippingDays {
    /// By when its parcels are promised.
    promised: Option<u32>,
    /// When the latest of them was sent.
    last_sent: Option<u32>,
}

/// Addresses whose key has ended.
fn due_addresses(view: &dyn View, through: u32) -> Result<Vec<(Order, StoredAddress, ShippingDays)>, FatalError> {
    let mut due = Vec::new();
    for (order, stored) in shipping::due_addresses(view, through, ADDRESSES_PER_READ)? {
        let terms = drops::get(view, order.drop_id)?.and_then(|drop| drop.terms);
        let last = shipping::shipments(view, order.id)?.pop();
        let days = ShippingDays {
            promised: terms.and_then(|terms| terms.ships_by),
            last_sent: last.map(|shipment| shipment.sent_at.day()),
        };
        due.push((order, stored, days));
    }
    Ok(due)
}

/// The last day on which the address of an order, or the name for its pickup, is needed; `None` if that is over.
fn keep_until(order: &Order, days: ShippingDays, today: u32, keep_days: u32) -> Option<u32> {
    if let Some(slot) = order.slot() {
        let is_awaited = matches!(order.status, Status::Reserved | Status::Paying | Status::Confirmed);
        let last_use = order.collected_at().or(is_awaited.then_some(slot.ends_at))?;
        // In steps, so that a slot in the far future gets no key that outlasts a refund.
        return Some(last_use.day().min(today) + keep_days).filter(|day| *day >= today);
    }
    let promised = order.created_at.day().max(days.promised.unwrap_or_default());
    if order.awaits_parcel() && today <= promised.saturating_add(UNSENT_DAYS_MAX) {
        return Some(today + keep_days);
    }
    Some(days.last_sent? + keep_days).filter(|day| *day >= today)
}

#[cfg(test)]
mod tests {
    use livedrop_domain::books::payments::{self, Gateway, Outcome, Pay, PaymentTerms, Report};
    use livedrop_domain::selling::drops::{Destination, NewTerms, Schedule};
    use livedrop_domain::selling::orders::{self, PlaceOrder, Shipping, Status};
    use livedrop_domain::selling::shipping::{NewParcel, SetAddress, Ship};
    use livedrop_domain::{AccountId, Country, Currency, DAY_MS, DropId, Money, OrderId, ProductId, Timestamp};
    use livedrop_fakes::{CREATOR, FakeBackend};

    use super::*;

    const DROP: DropId = DropId::from_u128(1);
    const BUYER: AccountId = AccountId::from_u128(2);
    const PAID: OrderId = OrderId::from_u128(1);
    const UNPAID: OrderId = OrderId::from_u128(2);

    fn order(status: Status, shipped: Option<u32>) -> Order {
        let at = |day: u32| Timestamp(u64::from(day) * DAY_MS);
        Order {
            id: PAID,
            buyer_id: BUYER,
            drop_id: DROP,
            product_id: ProductId::from_u128(1),
            sku: "default".into(),
            quantity: 1,
            unit_price: Money { amount: 4_999, currency: Currency::EUR },
            status,
            created_at: at(100),
            hold_expires_at: at(100),
            placed_index: 1,
            version: 1,
            extended_to: None,
            shipping: Some(Box::new(Shipping { shipped_at: shipped.map(at), ..Shipping::default() })),
            refunded_units: None,
            restocked_units: None,
            withdrawn_at: None,
            pickup: None,
            claims: None,
            more_lines: None,
            withdrawn_units: None,
            delivered_units: None,
            no_shipping: None,
            placed_line: None,
            product_sku: None,
            unpaid: None,
            added_tax_rate: None,
            stored_bill: None,
            placed_by: None,
            discount: None,
            metadata: None,
        }
    }

    #[test]
    fn a_name_is_kept_from_the_collection_or_else_the_slot() {
        use Status::*;
        let at = |day: u64| livedrop_domain::Timestamp(day * livedrop_domain::DAY_MS);
        for (status, collected, today, until) in [
            (Confirmed, None, 191, Some(281)),
            (Confirmed, None, 282, Some(290)),
            (Confirmed, None, 291, None),
            (Confirmed, Some(150), 191, Some(240)),
            (Confirmed, Some(150), 241, None),
            (Refunded, None, 191, None),
            (Expired, None, 191, None),
        ] {
            let slot = Some(drops::Slot { starts_at: at(199), ends_at: at(200), id: None });
            let pickup = Some(Box::new(orders::Pickup { slot, collected_at: collected.map(at), no_show_at: None }));
            let order = Order { shipping: None, pickup, ..order(status, None) };
            assert_eq!(
                keep_until(&order, ShippingDays::default(), today, 90),
                until,
                "{status:?} {collected:?} {today}"
            );
        }
    }

    #[test]
    fn an_address_is_kept_as_long_as_it_is_needed() {
        use Status::*;
        for (status, shipped, ships_by, today, until) in [
            (Confirmed, None, None, 191, Some(281)),
            (Paying, None, None, 191, Some(281)),
            (Confirmed, None, None, 465, Some(555)),
            (Confirmed, None, None, 466, None),
            (Confirmed, None, Some(200), 565, Some(655)),
            (Confirmed, None, Some(200), 566, None),
            (Confirmed, Some(120), None, 191, Some(210)),
            (Confirmed, Some(120), None, 210, Some(210)),
            (Confirmed, Some(120), Some(300), 211, None),
            (Refunded, Some(120), None, 191, Some(210)),
            (Refunded, None, None, 191, None),
            (Expired, None, None, 191, None),
        ] {
            let case = format!("{status:?}, shipped {shipped:?}, promised {ships_by:?}, on day {today}");
            let days = ShippingDays { promised: ships_by, last_sent: shipped };
            assert_eq!(keep_until(&order(status, shipped), days, today, 90), until, "{case}");
        }
        let partly_shipped = Order { quantity: 2, delivered_units: Some(1), ..order(Status::Confirmed, Some(100)) };
        let days = ShippingDays { promised: Some(200), last_sent: Some(100) };
        assert_eq!(keep_until(&partly_shipped, days, 200, 90), Some(290));
    }

    /// Sells a drop that ships to Germany: one order is paid, the other not, and both have an address.
    async fn sell(backend: &FakeBackend, keys: &AddressKeys) {
        backend.add_product();
        let country: Country = "DE".parse().unwrap();
        let ships_to = Some(vec![Destination {
            country,
            postage: 490,
            tax_rate: None,
            additional_postage: None,
            region: None,
            not_shipped: None,
            reduced_tax_rate: None,
            shipping_untaxed: None,
            free_from: None,
        }]);
        let terms = Some(NewTerms { ships_to, ..NewTerms::default() });
        backend.execute(drops::Command::Schedule(Schedule { terms, ..livedrop_fakes::drop(1) }));
        for order_id in [PAID, UNPAID] {
            let place = PlaceOrder {
                order_id,
                buyer_id: BUYER,
                drop_id: DROP,
                sku: None,
                quantity: 1,
                sources: None,
                metadata: None,
            };
            backend.execute(orders::Command::Place(place));
            let address = keys.seal(order_id.bytes(), backend.now().day() + keys.keep_days(), b"Ada");
            let address = address.await.unwrap();
            let set = SetAddress {
                order_id,
                buyer_id: BUYER,
                country,
                address,
                ships_with: None,
                region: None,
                others: None,
            };
            backend.execute(shipping::Command::SetAddress(set));
        }
        let (gateway, method) = (Gateway::Sandbox, "pm_card_ok".to_owned());
        let terms = PaymentTerms {
            gateway,
            method,
            hold_ms: 60_000,
            give_up_ms: 60_000,
            hold_on_decline: None,
            return_url: None,
            listed: None,
            filters_list: None,
            accepted_terms: None,
        };
        backend.execute(payments::Command::Pay(Pay { order_id: PAID, buyer_id: BUYER, terms }));
        for (attempt, result) in [(1, Outcome::Created { intent_id: "pi_1".into() }), (2, Outcome::Succeeded)] {
            backend.execute(payments::Command::Report(Report { order_id: PAID, attempt, result }));
        }
    }

    /// The orders whose address can be read.
    async fn readable(backend: &FakeBackend, keys: &AddressKeys) -> Vec<OrderId> {
        let mut orders = Vec::new();
        for order_id in [PAID, UNPAID] {
            let stored = read_state(backend, |view| {
                let order = orders::get(view, order_id)?.expect("the order exists");
                shipping::address(view, &order)
            });
            if let Some(stored) = stored.unwrap().value {
                assert_eq!(keys.unseal(order_id.bytes(), &stored.address).await.unwrap().as_deref(), Some(&b"Ada"[..]));
                orders.push(order_id);
            }
        }
        orders
    }

    #[tokio::test]
    async fn after_a_jump_of_the_clock_addresses_and_keys_stay_for_days_of_running_time() {
        let (backend, keys) = (FakeBackend::at(Timestamp(1_795_000_000_000)), AddressKeys::in_memory());
        sell(&backend, &keys).await;
        let tick_after = |ms: u64| {
            backend.advance(ms);
            let clock = scheduler::LeaderClock { now: backend.now(), deletion_delay_ms: 3 * DAY_MS };
            backend.execute(scheduler::Tick::new(1).with_clock(clock));
        };
        tick_after(0);
        backend.advance(400 * DAY_MS);
        apply_retention(&keys, &backend, true).await.unwrap();
        assert_eq!(readable(&backend, &keys).await, [PAID, UNPAID], "no tick has recorded the jump yet");

        tick_after(0);
        (0..71).for_each(|_| tick_after(DAY_MS / 24));
        apply_retention(&keys, &backend, true).await.unwrap();
        assert_eq!((readable(&backend, &keys).await, keys.count()), (vec![PAID, UNPAID], 1));
        tick_after(DAY_MS / 24);
        apply_retention(&keys, &backend, true).await.unwrap();
        assert_eq!((readable(&backend, &keys).await, keys.count()), (vec![], 0));
    }

    #[tokio::test]
    async fn awaited_addresses_are_renewed_and_the_others_deleted_with_their_keys() {
        let (backend, keys) = (FakeBackend::at(Timestamp(1_795_000_000_000)), AddressKeys::in_memory());
        sell(&backend, &keys).await;
        let day = backend.now().day();
        apply_retention(&keys, &backend, true).await.unwrap();
        assert_eq!(readable(&backend, &keys).await, [PAID, UNPAID], "the key has not ended");

        backend.advance(91 * DAY_MS);
        apply_retention(&keys, &backend, false).await.unwrap();
        assert_eq!(readable(&backend, &keys).await, [PAID, UNPAID], "only the leader deletes");
        apply_retention(&keys, &backend, true).await.unwrap();
        assert_eq!(readable(&backend, &keys).await, [PAID]);
        assert_eq!((keys.count(), keys.earliest_day()), (1, Some(day + 181)));

        let parcel = NewParcel::new(PAID, "DHL", None);
        backend.execute(shipping::Command::Ship(Ship { creator_id: CREATOR, parcels: vec![parcel] }));
        backend.advance(91 * DAY_MS);
        apply_retention(&keys, &backend, true).await.unwrap();
        assert_eq!((readable(&backend, &keys).await, keys.count()), (vec![], 0));
    }
}
