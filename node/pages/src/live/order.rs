//! Live updates of an order on its buyer's page.

use std::hash::{DefaultHasher, Hasher};
use std::time::Duration;

use askama::Template;
use bytes::Bytes;
use futures_util::stream::{self, BoxStream, StreamExt};
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::{OrderStatus, ReadOrder};
use livedrop_proto::rest::problem::code;

use super::drops::sse_message;
use crate::orders::cart;
use crate::orders::input::Input;
use crate::orders::show::{OrderFragment, is_partly_sent, was_sent};
use crate::orders::timeline::{may_be_charged, was_declined};
use crate::serving::request_context::RequestContext;
use crate::t;

/// The event for `pay.js`, which then asks for the checkout with what was typed.
const CHECKOUT_CHANGED: Bytes = Bytes::from_static(b"event: checkout-changed\ndata:\n\n");
/// In the version of a reserved order, it separates the part for the payment from the part for deadline and lines.
const SEPARATOR: char = '-';
/// Stands for the version of an order that the visitor cannot read any more.
const GONE: &str = "gone";
/// How long to wait after the cluster could not answer.
const RETRY_DELAY: Duration = Duration::from_secs(2);

#[derive(Template)]
#[template(path = "fragments/order.html")]
struct OrderUpdate {
    order: OrderFragment,
    announcement: &'static str,
}

/// Polls an order and remembers what the page shows.
struct OrderPoller {
    context: RequestContext,
    order_id: String,
    shown: String,
    /// The order as it was read last, and its ETag.
    last: Option<Order>,
    etag: String,
}

/// Identifies what a page shows of an order. Pages get updates only when it has changed, as these replace a form that
/// the buyer may be filling in. So an address that is saved in another window does not count before the payment.
pub fn order_version(order: &Order) -> String {
    let mut hasher = DefaultHasher::new();
    let shown = match order.status {
        OrderStatus::Reserved => serde_json::to_vec(&order.payment),
        _ => serde_json::to_vec(order),
    };
    hasher.write(&shown.expect("API types serialize to JSON"));
    match order.status {
        OrderStatus::Reserved => {
            let payment = hasher.finish();
            hasher.write(order.hold_expires_at.to_string().as_bytes());
            format!("{payment:x}{SEPARATOR}{:x}{}", hasher.finish(), cart::version(order))
        }
        _ => format!("{:x}", hasher.finish()),
    }
}

/// Whether a page has a checkout whose form must stay, because only the lines or the hold have changed.
fn keeps_checkout(shown: &str, order: &Order) -> bool {
    let Some((payment, _)) = shown.split_once(SEPARATOR) else { return false };
    match order.status {
        OrderStatus::Reserved => order_version(order).starts_with(payment),
        OrderStatus::Expired => !may_be_charged(order),
        _ => false,
    }
}

/// The order's HTML fragment or an event for its checkout, whenever it differs from the version that is shown. Ends when the
/// node is stopping or the access token has expired: the page then reconnects with a new one.
pub fn follow(context: RequestContext, order_id: &str, shown: String) -> BoxStream<'static, Option<Bytes>> {
    let order_id = order_id.to_owned();
    let poller = OrderPoller { context, order_id, shown, last: None, etag: String::new() };
    stream::unfold(Some(poller), |follower| async move {
        let mut poller = follower?;
        match poller.next().await {
            Some(update) => Some((Some(update), Some(poller))),
            None => Some((None, None)),
        }
    })
    .boxed()
}

impl OrderPoller {
    async fn next(&mut self) -> Option<Bytes> {
        loop {
            // The page may be older than the order: the first poll returns at once.
            let query = ReadOrder { wait: Some("20s".to_owned()), ..ReadOrder::default() };
            let poll = self.context.api().request(op::ReadOrder::new(&self.order_id).with_query(query));
            let polled = poll.send_unless_known(&self.etag).await;
            // A new connection would fare no better. If another node can do more, this one ends all its streams.
            if polled.as_ref().is_err_and(|error| matches!(error.code(), Some(code::NO_QUORUM | code::OVERLOADED))) {
                tokio::time::sleep(RETRY_DELAY).await;
                continue;
            }

            // Another browser or account has taken the cart over. The page asks for itself again, and so learns where it is.
            if polled.as_ref().is_err_and(|error| error.code() == Some(code::NOT_FOUND)) && self.shown != GONE {
                GONE.clone_into(&mut self.shown);
                return Some(CHECKOUT_CHANGED);
            }

            let Some((etag, order)) = polled.ok()? else { continue };
            self.etag = etag;
            let before = self.last.replace(order.clone());
            let version = order_version(&order);
            if version == self.shown {
                continue;
            }
            let update = if keeps_checkout(&self.shown, &order) {
                CHECKOUT_CHANGED
            } else {
                let announcement = announcement(before.as_ref(), &order);
                // A guest gives the email address only when paying, which is after the page has connected.
                let api = self.context.api();
                let context = self.context.with_account(api.clone(), &api.read_account(false).await.ok()?.account);
                let order = OrderFragment::load(&context, order, Input::default()).await.ok()?;
                sse_message(&OrderUpdate { order, announcement })
            };
            // The browser sends the id when it reconnects.
            let id = format!("id: {version}\n");
            self.shown = version;
            return Some([id.as_bytes(), &update].concat().into());
        }
    }
}

/// What screen readers say about a change. `before` is the order as it was read before, if it was.
fn announcement(before: Option<&Order>, order: &Order) -> &'static str {
    let is_fully_sent = |order: &Order| was_sent(order) && !is_partly_sent(order);
    match order.status {
        OrderStatus::Confirmed if is_partly_sent(order) && !before.is_some_and(was_sent) => {
            t("order-has-partly-shipped")
        }
        OrderStatus::Confirmed if is_fully_sent(order) && !before.is_some_and(is_fully_sent) => t("live-order-sent"),
        // The address was changed, or a part was refunded.
        status if before.is_some_and(|before| before.status == status) => "",
        OrderStatus::Confirmed if order.amount.amount == 0 => t("order-is-confirmed"),
        OrderStatus::Confirmed => t("live-order-paid"),
        OrderStatus::Reserved if was_declined(order) => t("live-order-declined"),
        OrderStatus::Failed => t("live-order-failed"),
        OrderStatus::Expired => t("live-order-expired"),
        OrderStatus::Refunded => t("live-order-refunded"),
        _ => "",
    }
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::Money;
    use livedrop_proto::rest::orders::OrderShipping;

    use super::*;
    use crate::orders::testing::order;

    fn parcel(status: OrderStatus, shipped_at: Option<&str>) -> Order {
        let mut order = order(status);
        let (country, postage) = (Some("DE".to_owned()), order.unit_price.clone());
        let shipping = OrderShipping { country, postage, shipped_at: shipped_at.map(|at| at.parse().expect("a time")) };
        order.shipping = Some(shipping);
        for line in &mut order.lines {
            line.delivered_units = shipped_at.map(|_| line.quantity);
        }
        order
    }

    #[test]
    fn only_news_is_announced() {
        let (held, paid) = (parcel(OrderStatus::Reserved, None), parcel(OrderStatus::Confirmed, None));
        let sent = parcel(OrderStatus::Confirmed, Some("2026-11-24T13:18:00.000Z"));
        let mut refunded_in_part = sent.clone();
        refunded_in_part.refunded_units = Some(1);
        let mut free = paid.clone();
        free.amount = Money { amount: 0, currency: "EUR".into() };
        for (before, now, text) in [
            (Some(&held), &paid, "Payment received."),
            (Some(&held), &free, "Order confirmed"),
            (Some(&paid), &sent, "Your order has shipped."),
            (None, &sent, "Your order has shipped."),
            (Some(&sent), &refunded_in_part, ""),
            // The address was given in another window.
            (None, &held, ""),
        ] {
            assert_eq!(announcement(before, now), text);
        }
    }
}
