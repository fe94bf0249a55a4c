//! What each buyer has ordered from a creator.
//!
//! An order is counted here together with its [items](super::items), so both share one backfill.

use minicbor::{Decode, Encode};

use super::{Filter, Mode, Sale, backfill, table};
use crate::foundation::transaction::Tx;
use crate::selling::orders;
use crate::storage::keys::{self, key};
use crate::storage::rows;
use crate::{AccountId, Currency, FatalError, OrderId, View};

/// The paid orders of one buyer in the drops of one creator.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Customer {
    #[n(0)]
    pub first_order_id: OrderId,
    #[n(1)]
    pub last_order_id: OrderId,
    /// Without those that are refunded in full.
    #[n(2)]
    pub orders: u64,
    #[n(3)]
    pub refunded_orders: u64,
    /// Ordered by currency and mode.
    #[n(4)]
    pub spent: Vec<Spent>,
}

/// What a customer has paid and not got back, with shipping and tax.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct Spent {
    #[n(0)]
    pub currency: Currency,
    #[n(1)]
    pub mode: Mode,
    /// In minor units.
    #[n(2)]
    pub amount: u64,
}

impl Customer {
    /// A customer whose order is still to be added.
    pub(super) fn new(order: OrderId) -> Self {
        Customer { first_order_id: order, last_order_id: order, orders: 0, refunded_orders: 0, spent: Vec::new() }
    }

    /// Adds an order, or subtracts it if `sign` is -1. Wrapping, so that subtracting undoes adding even for the huge
    /// sales that anybody can make up with test money.
    pub(super) fn add(&mut self, order: OrderId, sale: &Sale, sign: i64) {
        self.first_order_id = self.first_order_id.min(order);
        self.last_order_id = self.last_order_id.max(order);
        let count = if sale.is_in(Filter::Confirmed) { &mut self.orders } else { &mut self.refunded_orders };
        *count = count.wrapping_add_signed(sign);
        let found = self.spent.binary_search_by_key(&(sale.currency, sale.mode), |spent| (spent.currency, spent.mode));
        let index = found.unwrap_or_else(|index| {
            self.spent.insert(index, Spent { currency: sale.currency, mode: sale.mode, amount: 0 });
            index
        });
        let spent = &mut self.spent[index];
        for (_, day) in &sale.days {
            let kept = day.totals.net().wrapping_add(day.totals.fee);
            spent.amount = spent.amount.wrapping_add_signed(kept.wrapping_mul(sign));
        }
    }
}

/// Whose customer, and who.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct CustomerKey {
    pub creator: AccountId,
    pub buyer: AccountId,
}

impl CustomerKey {
    pub fn row(self) -> Vec<u8> {
        keys::of_ids(keys::CUSTOMER, self.creator.bytes(), self.buyer.bytes()).to_vec()
    }

    pub fn in_list(self, first_order: OrderId) -> Vec<u8> {
        key(keys::CUSTOMER_BY_FIRST_ORDER, &[&self.creator.bytes(), &first_order.bytes(), &self.buyer.bytes()])
    }

    pub fn read(self, view: &dyn View) -> Result<Option<Customer>, FatalError> {
        rows::read_row(view, &self.row(), "a customer")
    }
}

/// Counts a customer anew from the stored sales, after an order has moved from or to the buyer. That reads all the buyer's
/// orders, which is affordable because only the correction of a mistyped address moves one.
pub(crate) fn recount_customer(tx: &mut Tx, creator: AccountId, buyer: AccountId) -> Result<(), FatalError> {
    let key = CustomerKey { creator, buyer };
    if let Some(before) = key.read(tx)? {
        tx.delete(key.row());
        tx.delete(key.in_list(before.first_order_id));
    }

    let mut customer = None;
    for order in orders::of_buyer(tx, buyer, None, usize::MAX)? {
        let Some(sale) = table::get(tx, order.id)? else { continue };
        if sale.creator_id == creator && sale.items.is_some() {
            customer.get_or_insert_with(|| Customer::new(order.id)).add(order.id, &sale, 1);
        }
    }

    if let Some(customer) = customer {
        tx.put(key.row(), &customer);
        tx.put_empty(key.in_list(customer.first_order_id));
    }
    Ok(())
}

/// Whether every paid order is counted. Until then, customers must not be shown.
pub fn has_all_customers(view: &dyn View) -> Result<bool, FatalError> {
    backfill::has_items(view)
}

/// At most `limit` customers of a creator whose first order is older than `before`, the newest customer first. Further
/// orders move nobody, so a reader of many pages sees each customer once.
pub fn customers(
    view: &dyn View,
    creator: AccountId,
    before: Option<OrderId>,
    limit: usize,
) -> Result<Vec<(AccountId, Customer)>, FatalError> {
    let missing = || FatalError::new("reading customers", "a listed customer without a row");
    let prefix = keys::of_id(keys::CUSTOMER_BY_FIRST_ORDER, creator.bytes());
    let before = before.map(|order| order.bytes());
    let mut found = Vec::new();
    for (row, _) in rows::rows_before(view, &prefix, before.as_ref().map(|id| &id[..]), limit)? {
        let buyer = keys::id_at(&row, 33).map(AccountId::from_bytes).ok_or_else(missing)?;
        found.push((buyer, CustomerKey { creator, buyer }.read(view)?.ok_or_else(missing)?));
    }
    Ok(found)
}
