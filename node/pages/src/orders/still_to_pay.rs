//! The buyer's other unpaid orders of a drop. A cart bar shows several orders as one, and its button leads to only one.

use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::orders::OrderStatus;

use crate::render::html::HtmlText;
use crate::serving::request_context::RequestContext;
use crate::views::running_cart::deadline;

pub struct StillToPay {
    pub url: String,
    pub units: u32,
    pub deadline: HtmlText,
}

impl StillToPay {
    /// The most urgent is the first. There are none while `order` needs the buyer itself, or if they cannot be read.
    pub async fn load(context: &RequestContext, order: &Order) -> Vec<Self> {
        let is_buyer = context.account().is_some_and(|account| account.id == order.buyer_id);
        if !is_buyer || matches!(order.status, OrderStatus::Reserved | OrderStatus::Paying) {
            return Vec::new();
        }
        let mut others = context.api().read_participation(&order.drop_id).await.unwrap_or_default().unpaid_orders;
        others.retain(|other| other.id != order.id && !other.is_paying);
        others.sort_by_key(|other| other.hold_expires_at);
        others
            .iter()
            .map(|other| StillToPay {
                url: format!("/orders/{}", other.id),
                units: other.quantity,
                deadline: deadline(context.now(), &other.hold_expires_at),
            })
            .collect()
    }
}
