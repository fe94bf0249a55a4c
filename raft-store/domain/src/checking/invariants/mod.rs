//! Invariants of the whole state, checked by the tests after every entry and by audits of a cluster.

mod accounts;
mod claims;
mod connect;
mod creator_indexes;
mod creator_messages;
mod discounts;
mod draws;
mod early;
mod earnings;
mod follows;
mod items;
mod messaging;
mod money;
mod moves;
mod notices;
mod notifications;
mod own_terms;
mod parcels;
mod pickups;
mod pictures;
mod products;
mod sales;
mod sandbox;
mod sellers;
mod shipping;
mod sources;
mod waitlist;
mod webhooks;

use std::collections::BTreeMap;

use crate::books::payments;
use crate::books::sandbox::IntentId;
use crate::machine::event_log;
use crate::operating::audit;
use crate::people::follows::Counts;
use crate::selling::orders::DropStats;
use crate::selling::{drops, orders};
use crate::{AccountId, DropId, FatalError, MailId, OrderId, PictureId, View, WebhookId};

/// A violated invariant.
#[derive(Debug, thiserror::Error)]
pub enum Violation {
    #[error("{drop} {sku}: {what} is {counted}, but {summed} by its orders")]
    StockCount { drop: DropId, sku: String, what: &'static str, counted: u64, summed: u64 },
    #[error("{drop} {sku}: stock {stock} is not available + held + sold")]
    StockNotConserved { drop: DropId, sku: String, stock: u64 },
    #[error("{drop}: {account} has {units} units with a limit of {limit}, and is counted with {counted}")]
    CustomerLimit { drop: DropId, account: AccountId, units: u64, limit: u32, counted: u32 },
    #[error("{drop}: sold_out is {sold_out}, but {for_sale} units are for sale")]
    SoldOut { drop: DropId, sold_out: bool, for_sale: u64 },
    #[error("{order} is greater than {newest}, the recorded maximum")]
    NewestOrderId { order: OrderId, newest: OrderId },
    #[error("the payment of {order} violates a rule: {rule}")]
    Payment { order: OrderId, rule: &'static str },
    #[error("there are {counted} {what}, of which {summed} are referenced")]
    Counted { what: &'static str, counted: usize, summed: usize },
    #[error("the index of open payments is wrong: {marked:?}")]
    OpenPayments { marked: Vec<OrderId> },
    #[error("{drop}: the statistics are {counted:?}, but {summed:?} by its orders")]
    Stats { drop: DropId, counted: Box<DropStats>, summed: Box<DropStats> },
    #[error("{drop}: the confirmed orders are not the sum of its minutes")]
    Minutes { drop: DropId },
    #[error("{intent}: {what} are {summed} in the ledger of the sandbox, but {expected} in its row")]
    Ledger { intent: IntentId, what: &'static str, summed: u64, expected: u64 },
    #[error("{intent}: {refunded} was refunded of {charged}")]
    Overrefunded { intent: IntentId, refunded: u64, charged: u64 },
    #[error("{creator} has {endpoints} endpoints, one of them with {secrets} secrets")]
    Endpoints { creator: AccountId, endpoints: usize, secrets: usize },
    #[error("{endpoint} gets the events of all sellers unlike its index, or without belonging to an operator")]
    EndpointForAllSellers { endpoint: WebhookId },
    #[error("{endpoint}: the delivery of event {index}.{ordinal} {what}")]
    Delivery { endpoint: WebhookId, index: u64, ordinal: u32, what: &'static str },
    #[error("{product} {what}")]
    Product { product: crate::ProductId, what: &'static str },
    #[error("{account} {what}")]
    Account { account: AccountId, what: &'static str },
    #[error("{follower} follows {creator} in only one of two rows")]
    MissingFollowRow { creator: AccountId, follower: AccountId },
    #[error("{account}: the counts are {counted:?}, but should be {summed:?}")]
    FollowCounts { account: AccountId, counted: Counts, summed: Counts },
    #[error("{signers} of {keys} signing keys are active")]
    ActiveSigningKeys { keys: usize, signers: usize },
    #[error("the audit trail is broken: {0}")]
    Audit(#[from] audit::ChainError),
    #[error("the newest record of the audit trail is {newest}, but its head is {head}")]
    AuditHead { newest: u64, head: u64 },
    #[error("the notification {key:02x?} {what}")]
    Notification { key: Vec<u8>, what: &'static str },
    #[error("{account} has too many preferences, or unsorted ones")]
    Inbox { account: AccountId },
    #[error("{drop}: the waitlist of variant {item} {what}")]
    Waitlist { drop: DropId, item: u16, what: &'static str },
    #[error("{drop}: the waitlist entry of {account} {what}")]
    WaitlistEntry { drop: DropId, account: AccountId, what: &'static str },
    #[error("the draw of {drop} {what}")]
    Draw { drop: DropId, what: &'static str },
    #[error("the parcel of {order} {what}")]
    Shipping { order: OrderId, what: &'static str },
    #[error("the booking or reminder {key:02x?} has no order with that slot")]
    Pickup { key: Vec<u8> },
    #[error("{mail} {what}")]
    Mail { mail: MailId, what: &'static str },
    #[error("a broadcast of {drop} {what}")]
    Broadcast { drop: DropId, what: &'static str },
    #[error("the row {key:02x?} of a message is missing, or has no message")]
    MessageRow { key: Vec<u8> },
    #[error("{picture} {what}")]
    Picture { picture: PictureId, what: &'static str },
    #[error("the bytes of pictures are {counted:?}, but {summed:?} by their rows")]
    PictureBytes { counted: BTreeMap<AccountId, u64>, summed: BTreeMap<AccountId, u64> },
    #[error("the claims of {drop}: {what}")]
    Claim { drop: DropId, what: &'static str },
    #[error("{drop} {what}")]
    EarlyAccess { drop: DropId, what: &'static str },
    #[error("{drop} {what}")]
    Items { drop: DropId, what: &'static str },
    #[error("{order} {what}")]
    Lines { order: OrderId, what: &'static str },
    #[error("{subject} {what}")]
    Takedown { subject: String, what: &'static str },
    #[error("{what}")]
    Notices { what: &'static str },
    #[error("the index row {key:02x?} {what}")]
    CreatorIndex { key: Vec<u8>, what: &'static str },
    #[error("the row {key:02x?} of paid orders is missing or wrong")]
    Sales { key: Vec<u8> },
    #[error("{id} {what}")]
    Discount { id: crate::DiscountId, what: &'static str },
    #[error("the journal is wrong: {what}")]
    Journal { what: String },
    #[error("the shelf is wrong: {what}")]
    Shelf { what: String },
    #[error(transparent)]
    Fatal(#[from] FatalError),
}

/// Checks the invariants of all modules.
pub fn check(view: &dyn View) -> Result<(), Violation> {
    check_stock(view)?;
    accounts::check(view)?;
    sandbox::check(view)?;
    connect::check(view)?;
    webhooks::check(view)?;
    follows::check(view)?;
    notifications::check(view)?;
    shipping::check(view)?;
    parcels::check(view)?;
    items::check(view)?;
    messaging::check(view)?;
    creator_messages::check(view)?;
    pickups::check(view)?;
    pictures::check(view)?;
    products::check(view)?;
    notices::check(view)?;
    own_terms::check(view)?;
    claims::check(view)?;
    discounts::check(view)?;
    draws::check(view)?;
    early::check(view)?;
    moves::check(view)?;
    earnings::check(view)?;
    if let Some(what) = crate::books::journal::check(view)? {
        return Err(Violation::Journal { what });
    }
    sales::check(view)?;
    sellers::check(view)?;
    if let Some((account, what)) = crate::people::handles::check(view)? {
        return Err(Violation::Account { account, what });
    }
    if let Some(what) = crate::catalogue::shelf::check(view)? {
        return Err(Violation::Shelf { what });
    }
    creator_indexes::check(view)?;
    if let Some(key) = crate::selling::drops::wrong_index_key(view)? {
        return Err(Violation::CreatorIndex { key, what: "of a listed drop is missing or stale" });
    }
    waitlist::check(view)?;
    sources::check(view)
}

/// Every unit is counted once, no buyer exceeds the limit, and no order id can be reused unnoticed.
fn check_stock(view: &dyn View) -> Result<(), Violation> {
    let mut held: BTreeMap<(DropId, String), u64> = BTreeMap::new();
    let mut sold = held.clone();
    let mut units: BTreeMap<(DropId, AccountId), u64> = BTreeMap::new();
    let newest = event_log::meta(view)?.newest_order;
    let orders = orders::all(view)?;
    let payments = payments::all(view)?.into_iter().map(|payment| (payment.order_id, payment)).collect();
    money::check(view, &orders, &payments)?;
    let drops = drops::all(view)?;
    let limit_drops: BTreeMap<DropId, DropId> = drops.iter().map(|(drop, _)| (drop.id, drop.limit_drop_id())).collect();
    for order in orders {
        if order.id > newest {
            return Err(Violation::NewestOrderId { order: order.id, newest });
        }
        let state = money::units_state(&order, payments.get(&order.id));
        let sums = if state == money::UnitsState::Held { &mut held } else { &mut sold };
        for (line, count) in order.lines().map(|line| (line, state.counted(&line))).filter(|(_, count)| *count > 0) {
            *sums.entry((order.drop_id, line.sku.to_owned())).or_default() += u64::from(count);
            let limit_drop = limit_drops.get(&order.drop_id).copied().unwrap_or(order.drop_id);
            *units.entry((limit_drop, order.buyer_id)).or_default() += u64::from(count);
        }
    }
    for (drop, stock) in drops {
        for item in &stock.0 {
            let (id, sku) = (drop.id, item.sku.clone());
            if item.available.checked_add(item.held).and_then(|sum| sum.checked_add(item.sold)) != Some(item.stock) {
                return Err(Violation::StockNotConserved { drop: id, sku, stock: item.stock });
            }
            for (what, counted, sums) in [("held", item.held, &mut held), ("sold", item.sold, &mut sold)] {
                let summed = sums.remove(&(id, sku.clone())).unwrap_or_default();
                if counted != summed {
                    return Err(Violation::StockCount { drop: id, sku, what, counted, summed });
                }
            }
        }
        let for_sale = drop.for_sale(&stock);
        if drop.sold_out && for_sale > 0 {
            return Err(Violation::SoldOut { drop: drop.id, sold_out: drop.sold_out, for_sale });
        }
        for ((_, account), units) in units.iter().filter(|((id, _), _)| *id == drop.id && drop.per_customer_limit > 0) {
            let (limit, counted) = (drop.per_customer_limit, drops::units_of(view, drop.id, *account)?);
            if *units > u64::from(limit) || *units != u64::from(counted) {
                return Err(Violation::CustomerLimit {
                    drop: drop.id,
                    account: *account,
                    units: *units,
                    limit,
                    counted,
                });
            }
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, drop};
    use crate::storage::{codec, keys};

    /// Corrupts the stock row and checks the state.
    fn check_with_stock(change: impl FnOnce(&mut drops::Item)) -> Result<(), Violation> {
        let mut machine = Machine::with_drop(5);
        machine.place(1, 1, 1).expect("there are five");
        let mut stock = drops::stock(&machine.view, drop(1).drop_id).expect("it exists");
        change(&mut stock.0[0]);
        machine.view.0.insert(keys::key(keys::STOCK, &[&drop(1).drop_id.bytes()]), codec::encode(&stock));
        check(&machine.view)
    }

    #[test]
    fn extra_unit_is_detected() {
        assert!(matches!(check_with_stock(|item| item.available += 1), Err(Violation::StockNotConserved { .. })));
    }

    #[test]
    fn held_unit_without_an_order_is_detected() {
        let moved = check_with_stock(|item| {
            item.available -= 1;
            item.held += 1;
        });
        assert!(matches!(moved, Err(Violation::StockCount { what: "held", counted: 2, summed: 1, .. })));
    }

    #[test]
    fn order_id_above_the_recorded_maximum_is_detected() {
        let mut machine = Machine::with_drop(5);
        machine.place(7, 1, 1).expect("there are five");
        let meta = event_log::Meta {
            newest_order: OrderId::from_u128(6),
            ..event_log::meta(&machine.view).expect("it exists")
        };
        machine.view.0.insert(keys::key(keys::META, &[&[0]]), codec::encode(&meta));
        assert!(matches!(check(&machine.view), Err(Violation::NewestOrderId { .. })));
    }
}
