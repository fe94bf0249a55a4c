//! A creator's customers. They show no more than their orders do.

use std::collections::BTreeMap;

use axum::extract::State;
use livedrop_consensus::backend::read_state;
use livedrop_domain::books::earnings::Funds;
use livedrop_domain::books::payments::StripeModes;
use livedrop_domain::people::accounts;
use livedrop_domain::selling::orders;
use livedrop_domain::selling::sales::{self, Spent};
use livedrop_domain::selling::shipping::{self, StoredAddress};
use livedrop_domain::{AccountId, FatalError, Money, OrderId, View};
use livedrop_proto::rest::List;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::audience::{Customer, CustomerTotal};
use livedrop_proto::rest::operations::Raw;
use livedrop_serializers::format;
use livedrop_translations::text;

use super::{CHUNK_PEOPLE, CSV, Found, Reader, consent, text_cell};
use crate::handlers::delivery::recipient::Recipient;
use crate::handlers::sales::shape::chosen_name;
use crate::middleware::identity::{Caller, Seller};
use crate::pagination::Paged;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, error_codes};

/// Clients rely on the position of columns, so new ones are appended.
const HEADER: &str =
    "id,name,email,accepts_email,orders,refunded_orders,total,currency,livemode,first_order_at,last_order_at\r\n";

/// List the caller's customers, the newest first.
pub async fn list(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    paged: Paged<OrderId>,
) -> Result<ApiResponse<List<Customer>>, Problem> {
    let is_complete = paged.read(&state, sales::has_all_customers).await?;
    ensure_complete(is_complete.value)?;
    let found = page(&state, Reader::new(seller, &caller), paged.request.after, paged.request.limit).await?;
    Ok(paged.respond_until(found.items, found.next).at(is_complete.index))
}

/// Download the caller's customers as CSV, the newest first.
pub async fn export(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
) -> Result<ApiResponse<Raw>, Problem> {
    let reader = Reader::new(seller, &caller);
    let index = state.backend.linearizable().await?;
    ensure_complete(read_state(&*state.backend, sales::has_all_customers)?.value)?;
    let chunk = move |before: Option<OrderId>| {
        let state = state.clone();
        async move {
            let found = page(&state, reader, before, CHUNK_PEOPLE).await?;
            let mut text = if before.is_none() { HEADER.to_owned() } else { String::new() };
            text.extend(found.items.iter().map(rows));
            tokio::task::yield_now().await;
            Ok::<_, Problem>((text, found.next.map(Some)))
        }
    };
    Ok(ApiResponse::file(CSV, "customers.csv", None, chunk).at(index))
}

fn ensure_complete(is_complete: bool) -> Result<(), Problem> {
    if is_complete { Ok(()) } else { Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-orders-indexing"))) }
}

/// A customer whose name may still have to be decrypted.
struct Unnamed {
    customer: Customer,
    /// The recipients of a guest's orders, the preferred one first.
    recipients: Vec<(OrderId, StoredAddress)>,
}

async fn page(
    state: &AppState,
    reader: Reader,
    before: Option<OrderId>,
    limit: usize,
) -> Result<Found<Customer, OrderId>, Problem> {
    let read = |view: &dyn View| {
        let listed = sales::customers(view, reader.creator_id, before, limit + 1)?;
        let next = (listed.len() > limit).then(|| listed[limit - 1].1.first_order_id);
        let modes = StripeModes::read(view)?;
        let items = listed.iter().take(limit).map(|(buyer, sums)| read_one(view, reader, &modes, *buyer, sums));
        Ok(Found { items: items.collect::<Result<Vec<Unnamed>, FatalError>>()?, next })
    };
    let found = read_state(&*state.backend, read)?.value;
    let mut items = Vec::with_capacity(found.items.len());
    for Unnamed { mut customer, recipients } in found.items {
        for (order, stored) in recipients {
            // Not while the state is read, because a key may be on other nodes.
            if let Some(recipient) = Recipient::decrypt(state, order, Some(stored)).await? {
                customer.name = Some(recipient.name().to_owned());
                break;
            }
        }
        items.push(customer);
    }
    Ok(Found { items, next: found.next })
}

fn read_one(
    view: &dyn View,
    reader: Reader,
    modes: &StripeModes,
    buyer: AccountId,
    sums: &sales::Customer,
) -> Result<Unnamed, FatalError> {
    let account = accounts::get(view, buyer)?.filter(|account| account.closed_at.is_none());
    let name = account.as_ref().and_then(chosen_name);
    let email = account.as_ref().map(|account| account.email.as_str());
    let accepts_email = match &account {
        Some(account) => consent(view, account, reader.creator_id)?.is_some(),
        None => false,
    };
    let mut recipients = Vec::new();
    if account.is_some() && name.is_none() && reader.sees_addresses {
        let earlier = Some(sums.first_order_id).filter(|first| *first != sums.last_order_id);
        for id in std::iter::once(sums.last_order_id).chain(earlier) {
            let Some(order) = orders::get(view, id)? else { continue };
            recipients.extend(shipping::address(view, &order)?.map(|stored| (id, stored)));
        }
    }
    let paid_at = |id: OrderId| -> Result<Time, FatalError> {
        let sale = sales::get(view, id)?.ok_or_else(|| FatalError::new("reading customers", "an order is no sale"))?;
        Ok(format::time(sale.paid_at))
    };
    let shows_email = reader.sees_addresses && (sums.orders > 0 || accepts_email);
    let customer = Customer::builder()
        .id(buyer.to_string())
        .maybe_name(name)
        .maybe_email(email.filter(|email| shows_email && !email.is_empty()))
        .closed(account.is_none())
        .orders(sums.orders)
        .refunded_orders(sums.refunded_orders)
        .totals(totals(&sums.spent, modes))
        .first_order_at(paid_at(sums.first_order_id)?)
        .last_order_at(paid_at(sums.last_order_id)?)
        .last_order_id(sums.last_order_id.to_string())
        .accepts_email(accepts_email)
        .build();
    Ok(Unnamed { customer, recipients })
}

/// A free order counts as test money also in a live shop, so zeros are left out unless there is nothing else.
fn totals(spent: &[Spent], modes: &StripeModes) -> Vec<CustomerTotal> {
    let mut sums: BTreeMap<Funds, u64> = BTreeMap::new();
    for Spent { currency, mode, amount } in spent {
        let sum = sums.entry(Funds { currency: *currency, livemode: mode.is_live(modes) }).or_default();
        *sum = sum.saturating_add(*amount);
    }
    let last = sums.keys().next_back().copied();
    let has_spent = sums.values().any(|amount| *amount > 0);
    sums.retain(|funds, amount| *amount > 0 || !has_spent && Some(*funds) == last);
    let shape = |(funds, amount): (Funds, u64)| {
        let amount = format::money(Money { amount, currency: funds.currency });
        CustomerTotal::builder().amount(amount).livemode(funds.livemode).build()
    };
    sums.into_iter().map(shape).collect()
}

/// A row for each currency. The numbers of orders are in the first, so that the columns add up.
fn rows(customer: &Customer) -> String {
    let row = |(index, total): (usize, &CustomerTotal)| {
        let once = |count: u64| if index == 0 { count.to_string() } else { "0".to_owned() };
        let cells = [
            customer.id.clone(),
            text_cell(customer.name.as_deref()),
            text_cell(customer.email.as_deref()),
            customer.accepts_email.to_string(),
            once(customer.orders),
            once(customer.refunded_orders),
            total.amount.decimal(),
            total.amount.currency.clone(),
            total.livemode.to_string(),
            customer.first_order_at.to_string(),
            customer.last_order_at.to_string(),
        ];
        cells.join(",") + "\r\n"
    };
    customer.totals.iter().enumerate().map(row).collect()
}
