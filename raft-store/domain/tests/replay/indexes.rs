//! Checks that index rows match the rows that they refer to.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_domain::books::payments::{self, Payment, Stage};
use livedrop_domain::catalogue::products::Product;
use livedrop_domain::notifying::webhooks::{self, Delivery};
use livedrop_domain::people::accounts::{Account, Session};
use livedrop_domain::selling::drops::{self, Drop, Phase};
use livedrop_domain::selling::orders::{Line, Order, Status};
use livedrop_domain::storage::{codec, keys};
use livedrop_domain::{MemView, Timestamp};
use proptest::prelude::*;

type CheckResult = Result<(), TestCaseError>;

/// An index row: its key without the prefix, followed by its value.
type IndexEntry = Vec<u8>;

/// Checks all indexes of accounts, products, drops, orders, idempotency keys and deliveries.
pub fn check(view: &MemView) -> CheckResult {
    accounts(view)?;
    sessions(view)?;
    products(view)?;
    drops(view)?;
    orders(view)?;
    customers(view)?;
    idempotency(view)?;
    deliveries(view)
}

fn accounts(view: &MemView) -> CheckResult {
    let accounts: Vec<Account> = decoded(view, keys::ACCOUNT);
    let by_email = accounts.iter().filter(|account| account.closed_at.is_none()).flat_map(|account| {
        let former = account.former_email.iter().map(|former| &former.email);
        let addresses = std::iter::once(&account.email).chain(former).filter(|email| !email.is_empty());
        addresses.map(move |email| [email.to_lowercase().as_bytes(), &codec::encode(&account.id)].concat())
    });
    assert_same_entries("accounts by address", by_email, index_entries(view, keys::ACCOUNT_BY_EMAIL))?;
    let by_external_id = accounts
        .iter()
        .filter_map(|account| Some([account.external_id.as_ref()?.as_bytes(), &codec::encode(&account.id)].concat()));
    assert_same_entries("accounts by external id", by_external_id, index_entries(view, keys::ACCOUNT_BY_EXTERNAL_ID))?;
    let by_site = accounts.iter().flat_map(|account| {
        account.sites().iter().map(move |origin| [origin.as_bytes(), &[0], &account.id.bytes()].concat())
    });
    assert_same_entries("creators by site", by_site, index_entries(view, keys::SITE))
}

fn sessions(view: &MemView) -> CheckResult {
    let due: BTreeMap<IndexEntry, IndexEntry> =
        packed_entries(view, keys::SESSION_EXPIRY, 16).map(|at| (at[16..].to_vec(), at)).collect();
    for session in decoded::<Session>(view, keys::SESSION) {
        let at = due.get(&session.id.bytes()[..]).and_then(|path| keys::u64_at(path, 0));
        prop_assert!(at.is_some(), "{} has no expiry", session.id);
    }
    Ok(())
}

fn products(view: &MemView) -> CheckResult {
    let mut products: Vec<Product> = decoded(view, keys::PRODUCT);
    products.retain(|product| !product.retired);
    let drafts = products.iter().filter(|product| product.is_draft());
    let drafts = drafts.map(|product| [product.creator_id.bytes(), product.id.bytes()].concat());
    assert_same_entries("drafts by creator", drafts, index_entries(view, keys::DRAFT_BY_CREATOR))?;
    products.retain(|product| !product.is_draft());
    let by_creator = products.iter().map(|product| [product.creator_id.bytes(), product.id.bytes()].concat());
    assert_same_entries("products by creator", by_creator, index_entries(view, keys::PRODUCT_BY_CREATOR))?;
    let by_tag = products.iter().flat_map(|product| {
        let tags = product.tags.iter().collect::<BTreeSet<_>>().into_iter();
        tags.map(|tag| [tag.as_bytes(), &[0], &product.id.bytes()].concat())
    });
    assert_same_entries("products by tag", by_tag, index_entries(view, keys::PRODUCT_BY_TAG))
}

fn drops(view: &MemView) -> CheckResult {
    let drops: Vec<Drop> = decoded(view, keys::DROP);
    let by_stage = drops.iter().map(|drop| [&[drop.stage() as u8][..], &drop.id.bytes()].concat());
    assert_same_entries("drops by stage", by_stage, index_entries(view, keys::DROP_BY_STAGE))?;
    let by_creator = drops.iter().map(|drop| [drop.creator_id.bytes(), drop.id.bytes()].concat());
    assert_same_entries("drops by creator", by_creator, index_entries(view, keys::DROP_BY_CREATOR))?;
    let by_product = drops
        .iter()
        .flat_map(|drop| drop.product_ids().into_iter().map(move |id| [id.bytes(), drop.id.bytes()].concat()));
    assert_same_entries("drops by product", by_product, index_entries(view, keys::DROP_BY_PRODUCT))?;
    let due = drops.iter().filter_map(|drop| {
        let at = match drop.phase {
            Phase::Scheduled => drop.starts_at,
            Phase::Live | Phase::Paused => match &drop.draw {
                Some(draw) if draw.closed_at.is_none() => drop.ends_at.min(draw.closes_at),
                _ => drop.ends_at,
            },
            Phase::Ended | Phase::Cancelled => return None,
        };
        let at = drop.head_start.map_or(at, |head_start| at.min(head_start.ends_at));
        (at != Timestamp::NEVER).then(|| [&at.0.to_be_bytes()[..], &drop.id.bytes()].concat())
    });
    let awaiting = drops.iter().filter(|drop| drop.phase == Phase::Scheduled && drop.awaits_units() && drop.has_room());
    let rooms = awaiting.map(|drop| [&drop.room_opens_at().0.to_be_bytes()[..], &drop.id.bytes()].concat());
    assert_same_entries("drops that are due", due.chain(rooms), index_entries(view, keys::DROP_DUE))?;
    // What is left is known after the draw.
    for drop in drops.iter().filter(|drop| !drop.awaits_draw()) {
        let stock = drops::stock(view, drop.id).expect("the drop has stock");
        let left = drop.for_sale(&stock);
        // Entrants and parked waiters get units that were for sale, and may leave some.
        let is_kept = |item: &u16| stock.0[usize::from(*item)].available > 0;
        let has_shares = drop.options.shares.is_some() || drop.has_room() || drop.per_customer_limit > 0;
        if has_shares && !drop.sold_out && drop.waitlisted_items.iter().flatten().any(is_kept) {
            continue;
        }
        // Giving units to early access or to a rerun sells none. An edit can also leave all units in early access.
        let has_moved_units = drop.main_drop_id.is_none() && drop.moved_units.is_some();
        let awaits_early_units = drop.phase == Phase::Scheduled && drop.early_drop_id.is_some();
        let has_given_units = has_moved_units || awaits_early_units;
        if has_given_units && drop.phase != Phase::Live && !drop.sold_out {
            continue;
        }
        prop_assert_eq!(drop.sold_out, left == 0, "{} has {} units for sale", drop.id, left);
    }
    Ok(())
}

fn orders(view: &MemView) -> CheckResult {
    let orders: Vec<Order> = decoded(view, keys::ORDER);
    let by_buyer = orders.iter().map(|order| [order.buyer_id.bytes(), order.id.bytes()].concat());
    assert_same_entries("orders by buyer", by_buyer, index_entries(view, keys::ORDER_BY_BUYER))?;
    let by_drop = orders.iter().map(|order| {
        let index = order.placed_index.to_be_bytes();
        [&order.drop_id.bytes()[..], &index, &order.id.bytes()].concat()
    });
    assert_same_entries("orders by drop", by_drop, packed_entries(view, keys::ORDER_BY_DROP, 16))?;
    let scheduled: BTreeSet<_> = packed_entries(view, keys::HOLD_DUE, 16).collect();
    for order in orders.iter().filter(|order| matches!(order.status, Status::Reserved | Status::Paying)) {
        let payment = payments::get(view, order.id).expect("in-memory reads do not fail");
        let until = payment.and_then(|payment| payment.give_up_at).unwrap_or(order.held_until());
        // The log index in the key is that of the entry that scheduled it.
        let is_scheduled = |path: &IndexEntry| path[..8] == until.0.to_be_bytes() && path[16..] == order.id.bytes();
        prop_assert!(scheduled.iter().any(is_scheduled), "the hold of {} is not scheduled to expire", order.id);
    }
    Ok(())
}

fn customers(view: &MemView) -> CheckResult {
    let mut units: BTreeMap<IndexEntry, u32> = BTreeMap::new();
    for order in decoded::<Order>(view, keys::ORDER) {
        let drop = drops::get(view, order.drop_id).expect("in-memory reads do not fail").expect("the drop exists");
        let payment = payments::get(view, order.id).expect("in-memory reads do not fail");
        let customer = [drop.limit_drop_id().bytes(), order.buyer_id.bytes()].concat();
        for line in order.lines() {
            let counted = units_of_buyer(&order, &line, payment.as_ref());
            if counted > 0 && drop.per_customer_limit > 0 {
                *units.entry(customer.clone()).or_default() += counted;
            }
            if counted > 0 && drop.terms_of(line.sku).is_some_and(|terms| terms.product_limit.is_some()) {
                *units.entry([&customer[..], &line.product_id.bytes()].concat()).or_default() += counted;
            }
        }
    }
    let counted = units.into_iter().map(|(customer, units)| [customer, codec::encode(&units)].concat());
    assert_same_entries("units of customers", counted, index_entries(view, keys::CUSTOMER_UNITS))
}

/// How many units of a line count as the buyer's.
fn units_of_buyer(order: &Order, line: &Line, payment: Option<&Payment>) -> u32 {
    let was_cancelled = payment.is_some_and(|payment| payment.cancel_reason.is_some());
    let restocked = payment.is_some_and(|payment| payment.refunds.iter().any(|refund| refund.restock));
    let units_restocked = payment.is_some_and(|payment| payment.units_restocked == Some(true));
    let are_kept = match order.status {
        Status::Reserved | Status::Paying | Status::Confirmed => true,
        Status::Refunding => !was_cancelled && !units_restocked,
        Status::Refunded => !was_cancelled && !restocked,
        Status::Cancelled | Status::Expired | Status::Failed => false,
    };
    // Units that were refunded earlier without restocking them are not returned later, either.
    let units = if are_kept { line.quantity } else { line.refunded_units };
    units - line.restocked_units
}

fn idempotency(view: &MemView) -> CheckResult {
    let decided = rows(view, keys::IDEMPOTENCY).map(|(key, _)| key.to_vec());
    let expiring = packed_entries(view, keys::IDEMPOTENCY_EXPIRY, 32).map(|path| path[16..].to_vec());
    assert_same_entries("idempotency keys with an expiry", decided, expiring)
}

fn deliveries(view: &MemView) -> CheckResult {
    let mut owners: BTreeMap<[u8; 16], [u8; 16]> = BTreeMap::new();
    for (key, _) in rows(view, keys::WEBHOOK_ENDPOINT) {
        owners.insert(keys::id_at(key, 16).expect("an endpoint"), keys::id_at(key, 0).expect("a creator"));
    }
    let forgotten_at: BTreeSet<IndexEntry> =
        packed_entries(view, keys::WEBHOOK_EXPIRY, 28).map(|path| [&path[..8], &path[16..]].concat()).collect();
    let mut due = Vec::new();
    for (name, value) in rows(view, keys::WEBHOOK_DELIVERY) {
        let delivery: Delivery = codec::decode(value, "a row").expect("the stored value is valid");
        let end = delivery.created_at.after_ms(webhooks::RETENTION_MS).0.to_be_bytes();
        prop_assert!(forgotten_at.contains(&[&end[..], name].concat()), "a delivery has no expiry");
        due.extend(delivery.due_at.map(|at| [&at.0.to_be_bytes()[..], name].concat()));
    }
    assert_same_entries(
        "deliveries that are due",
        due.into_iter(),
        rows(view, keys::WEBHOOK_DUE).map(|(key, _)| key.to_vec()),
    )?;
    for (key, creator) in rows(view, keys::WEBHOOK_DUE) {
        let owner = owners.get(&keys::id_at(key, 8).expect("an endpoint"));
        prop_assert!(owner.is_none_or(|owner| owner == creator), "the due row of a delivery has another creator");
    }
    Ok(())
}

/// Checks that everything that was due by `now` is done.
pub fn nothing_is_overdue(view: &MemView, now: Timestamp) -> CheckResult {
    for order in decoded::<Order>(view, keys::ORDER) {
        let reserved = order.status == Status::Reserved;
        prop_assert!(!reserved || order.held_until() > now, "the hold of {} has not ended", order.id);
        let payment = payments::get(view, order.id).expect("in-memory reads do not fail");
        let active_payment =
            payment.filter(|payment| order.status == Status::Paying && payment.stage != Stage::Cancelling);
        prop_assert!(active_payment.is_none() || order.held_until() > now, "the payment of {} continues", order.id);
    }
    for payment in decoded::<Payment>(view, keys::PAYMENT) {
        let called_off = payment.stage == Stage::Cancelling;
        prop_assert!(!called_off || payment.give_up_at > Some(now), "{} is not abandoned", payment.order_id);
    }
    prop_assert_eq!(rows(view, keys::DROP_CANCELLATION).next(), None, "orders of a cancelled drop are open");
    for drop in decoded::<Drop>(view, keys::DROP) {
        prop_assert!(drop.phase != Phase::Scheduled || drop.starts_at > now, "{} has not started", drop.id);
        let over = matches!(drop.phase, Phase::Ended | Phase::Cancelled);
        prop_assert!(over || drop.ends_at > now, "{} has not ended", drop.id);
        prop_assert!(over || drop.head_start.is_none_or(|it| it.ends_at > now), "{} is only for entrants", drop.id);
    }
    let due = [
        keys::HOLD_DUE,
        keys::IDEMPOTENCY_EXPIRY,
        keys::WEBHOOK_EXPIRY,
        keys::SESSION_EXPIRY,
        keys::NOTIFICATION_EXPIRY,
        keys::MAIL_EXPIRY,
        keys::MESSAGE_DUE,
        keys::DRAW_DUE,
        keys::ACCOUNT_DUE,
        keys::PICKS_REVIEW,
    ];
    for prefix in due {
        let first = rows(view, prefix).next().map(|(key, _)| keys::u64_at(key, 0).expect("a time"));
        prop_assert!(first.is_none_or(|at| at > now.0), "due work is left");
    }
    for session in decoded::<Session>(view, keys::SESSION) {
        prop_assert!(session.expires_at > now, "{} has run out", session.id);
    }
    prop_assert!(rows(view, keys::WAITLIST_DUE).next().is_none(), "waitlists are not due");
    prop_assert!(rows(view, keys::WEBHOOK_CLEANUP).next().is_none(), "a delivery has no endpoint");
    Ok(())
}

/// The rows with a prefix, their keys without it.
fn rows(view: &MemView, prefix: u8) -> impl Iterator<Item = (&[u8], &[u8])> {
    view.0.range(vec![prefix]..vec![prefix + 1]).map(|(key, value)| (&key[1..], &value[..]))
}

fn decoded<T: for<'b> minicbor::Decode<'b, ()>>(view: &MemView, prefix: u8) -> Vec<T> {
    rows(view, prefix).map(|(_, value)| codec::decode(value, "a row").expect("the stored value is valid")).collect()
}

fn index_entries(view: &MemView, prefix: u8) -> impl Iterator<Item = IndexEntry> {
    rows(view, prefix).map(|(key, value)| [key, value].concat())
}

/// One index entry per part of `width` bytes of a concatenated value.
fn packed_entries(view: &MemView, prefix: u8, width: usize) -> impl Iterator<Item = IndexEntry> {
    rows(view, prefix).flat_map(move |(key, value)| {
        let (parts, rest) = (value.chunks_exact(width), value.len() % width);
        assert!(!value.is_empty() && rest == 0, "a row has at least one complete part");
        parts.map(move |part| [key, part].concat())
    })
}

fn assert_same_entries(
    what: &str,
    expected: impl Iterator<Item = IndexEntry>,
    found: impl Iterator<Item = IndexEntry>,
) -> CheckResult {
    let (mut expected, mut found): (Vec<_>, Vec<_>) = (expected.collect(), found.collect());
    expected.sort();
    found.sort();
    prop_assert_eq!(expected, found, "{}", what);
    Ok(())
}
