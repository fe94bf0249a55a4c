//! Orders and payments.

use std::collections::BTreeMap;
use std::time::Duration;

use livedrop_proto::rest::lines::LineQuantity;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::models::{ChangeOrder, NewOrder, Order};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::{ExpectedAmount, FindOrder, HowToPay, PayOrder, PlaceOrder, ReadOrder};
use livedrop_proto::rest::payment_methods::{MethodsForAmount, NewPayment, PaymentMethod};
use livedrop_proto::rest::payments::{GatewayCharge, ListCharges, Movement, PaymentLine};
use livedrop_proto::rest::{Consistency, List};

use crate::request::Call;
use crate::{Answer, Client, Error, IdempotencyKey, Sales};

/// How long a node may take to answer, beyond the time that it was asked to wait.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(5);
/// How long a node may take to respond when it calls the payment gateway first.
const GATEWAY_TIMEOUT: Duration = Duration::from_secs(25);

impl Sales<'_> {
    /// Places an order, exactly once for each key.
    ///
    /// Refused with `sold_out`, `limit_reached`, `drop_paused`, `drop_ended`, `drop_not_open`, `not_found`, and with
    /// `address_required` if it has a payment method and needs a parcel. After any other error, repeat the call with
    /// the same key to learn the outcome.
    pub async fn place_order(self, order: &PlaceOrder, key: &IdempotencyKey) -> Result<Answer<Order>, Error> {
        let call = Call::new(op::PlaceOrder::new(order.clone())).with_key(key);
        self.client.execute(call).await
    }

    /// As [`Sales::place_order`] with a payment method, but refused with `amount_changed` unless the order costs `amount`,
    /// in minor units. Needed for an item whose price differs from its drop's.
    pub async fn place_order_at(
        self,
        order: &PlaceOrder,
        amount: u64,
        key: &IdempotencyKey,
    ) -> Result<Answer<Order>, Error> {
        let place = op::PlaceOrder::new(order.clone()).with_query(ExpectedAmount::new(amount));
        self.client.execute(Call::new(place).with_key(key)).await
    }

    /// As [`Sales::place_order`], for an order with `metadata`.
    pub async fn create_order(self, order: &NewOrder, key: &IdempotencyKey) -> Result<Answer<Order>, Error> {
        self.client.execute(Call::new(op::CreateOrder::new(order.clone())).with_key(key)).await
    }

    /// Adds and replaces keys of an order's metadata. An empty value removes its key. For the buyer while the order is
    /// reserved, and for the creator of the drop.
    pub async fn set_metadata(self, id: &str, changes: BTreeMap<String, String>) -> Result<Answer<Order>, Error> {
        self.client.execute(Call::new(op::EditOrder::new(id, ChangeOrder::new(changes)))).await
    }

    /// The order of this account in a drop that is reserved or being paid; `None` when there is none.
    pub async fn cart(self, drop_id: &str) -> Result<Option<Answer<Order>>, Error> {
        self.client.find(Call::new(op::ReadCart::new(drop_id))).await
    }

    /// Sets the units of an item in a reserved order of a drop with a cart. 0 removes the line, and removing the last one
    /// cancels the order.
    ///
    /// Refused as [`Sales::place_order`] is, and with `no_cart`, `cart_full`, `wrong_status` and `hold_ended`. The other
    /// lines stay held then.
    pub async fn set_line(self, id: &str, sku: &str, quantity: u32) -> Result<Answer<Order>, Error> {
        self.client.execute(Call::new(op::SetOrderLine::new(id, sku, LineQuantity::new(quantity)))).await
    }

    /// An order of this account. `consistency`: linearizable when absent.
    pub async fn order(self, id: &str, consistency: Option<Consistency>) -> Result<Answer<Order>, Error> {
        let query = ReadOrder { consistency, ..ReadOrder::default() };
        self.client.execute(Call::new(op::ReadOrder::new(id).with_query(query))).await
    }

    /// The order that was placed with a key; `None` when there is none.
    pub async fn find_order(self, key: &IdempotencyKey) -> Result<Option<Answer<Order>>, Error> {
        let query = FindOrder { idempotency_key: key.to_string(), consistency: None };
        self.client.find(Call::new(op::FindOrder::new(query))).await
    }

    /// One page of this account's orders, newest first.
    pub async fn my_orders(self, page: &Page) -> Result<List<Order>, Error> {
        Ok(self.client.execute(Call::new(op::ListOwnOrders::new().with_query(page.clone()))).await?.body)
    }

    /// Cancels an order and releases its units. Refused with `wrong_status` once the order is confirmed.
    pub async fn cancel_order(self, id: &str) -> Result<Order, Error> {
        Ok(self.client.execute(Call::new(op::CancelOrder::new(id))).await?.body)
    }

    /// Starts the payment of an order, exactly once for each key. [`Sales::changed_order`] waits for its result.
    ///
    /// Refused with `wrong_status`, `hold_ended`, `not_found`, and with `address_required` before
    /// [`Sales::set_address`] if it needs a parcel.
    pub async fn pay_order(self, id: &str, pay: &PayOrder, key: &IdempotencyKey) -> Result<Answer<Order>, Error> {
        let call = Call::new(op::PayOrder::new(id, pay.clone())).with_key(key);
        self.client.execute(call).await
    }

    /// As [`Sales::pay_order`], but the units stay held when the payment is declined: the order is `reserved` again,
    /// and another method may be tried until the hold ends.
    pub async fn try_to_pay_order(
        self,
        id: &str,
        pay: &PayOrder,
        key: &IdempotencyKey,
    ) -> Result<Answer<Order>, Error> {
        let query = HowToPay { hold_on_decline: Some(true) };
        let call = Call::new(op::PayOrder::new(id, pay.clone()).with_query(query)).with_key(key);
        self.client.execute(call).await
    }

    /// As [`Sales::try_to_pay_order`], for a payment that may name where the buyer returns from their bank.
    pub async fn start_payment(
        self,
        id: &str,
        payment: &NewPayment,
        key: &IdempotencyKey,
    ) -> Result<Answer<Order>, Error> {
        let query = HowToPay { hold_on_decline: Some(true) };
        let call = Call::new(op::StartPayment::new(id, payment.clone()).with_query(query)).with_key(key);
        self.client.execute(call).await
    }

    /// Cancels a payment that waits at a bank or in a payment app, and keeps the units held. [`Sales::changed_order`]
    /// waits until the order can be paid another way.
    ///
    /// Refused with `wrong_status`, `hold_ended`, `not_found`.
    pub async fn cancel_payment(self, id: &str) -> Result<Order, Error> {
        Ok(self.client.execute(Call::new(op::CancelPayment::new(id))).await?.body)
    }

    /// The payment methods that a drop offers now. With an `amount`, only those that can pay it.
    pub async fn payment_methods(self, drop_id: &str, amount: Option<u64>) -> Result<Vec<PaymentMethod>, Error> {
        let query = MethodsForAmount::builder().maybe_amount(amount).build();
        let call = Call::new(op::ListDropPaymentMethods::new(drop_id).with_query(query));
        Ok(self.client.execute(call).await?.body.items)
    }

    /// Waits for the result of an order's payment or refund, or until a reserved order changes, at most for `patience`
    /// (whole seconds, up to 30). Returns the order.
    pub async fn changed_order(self, id: &str, patience: Duration) -> Result<Answer<Order>, Error> {
        let seconds = patience.as_secs().clamp(1, 30);
        let query = ReadOrder { wait: Some(format!("{seconds}s")), ..ReadOrder::default() };
        let call = Call::new(op::ReadOrder::new(id).with_query(query));
        self.client.with_longer_timeout(Duration::from_secs(seconds) + ANSWER_TIMEOUT).execute(call).await
    }
}

impl Client {
    /// One page of all payments, oldest order first. Operators only, as what follows.
    pub async fn payments(&self, page: &Page) -> Result<List<PaymentLine>, Error> {
        Ok(self.execute(Call::new(op::ListPayments::new().with_query(page.clone()))).await?.body)
    }

    /// One page of the payments that were made with test money, in a shop that takes real money now. A page can be empty
    /// although more follow. `None` if the node has an older version.
    pub async fn rehearsed_payments(&self, page: &Page) -> Result<Option<List<PaymentLine>>, Error> {
        let call = Call::new(op::ListRehearsedPayments::new().with_query(page.clone()));
        Ok(self.find(call).await?.map(|response| response.body))
    }

    /// One page of the charges at Stripe, newest first, each compared with the shop's payments. A page can be empty
    /// although more follow. `None` if the node has no key for Stripe, or an older version.
    pub async fn gateway_charges(&self, query: &ListCharges) -> Result<Option<List<GatewayCharge>>, Error> {
        let call = Call::new(op::ListGatewayCharges::new().with_query(query.clone()));
        Ok(self.with_longer_timeout(GATEWAY_TIMEOUT).find(call).await?.map(|answer| answer.body))
    }

    /// One page of the test gateway's ledger, oldest entry first.
    pub async fn payment_ledger(&self, page: &Page) -> Result<List<Movement>, Error> {
        Ok(self.execute(Call::new(op::ListSandboxLedger::new().with_query(page.clone()))).await?.body)
    }
}
