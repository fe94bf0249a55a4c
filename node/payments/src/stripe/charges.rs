//! Lists the charged payments of the account, newest first (<https://docs.stripe.com/api/payment_intents/list>).

use livedrop_domain::{Currency, Money, Timestamp};
use serde::Deserialize;
use serde_json::Value;

use super::amounts::Scale;
use super::client::ApiResponse;
use super::rate_limit::Endpoint;
use super::types::{self, List, PaymentIntent};
use super::{Stripe, goods, parse};
use crate::audit::{ChargePage, ListedCharge};
use crate::gateway::GatewayError;

/// A payment and its expanded charge each have the metadata, so this page is as long as a full page of other objects.
const PAGE_SIZE_MAX: usize = 50;

#[derive(Debug, Deserialize)]
struct Listed {
    #[serde(flatten)]
    intent: PaymentIntent,
    /// In seconds since 1970.
    #[serde(default)]
    created: u64,
    /// An object, or only its id if the server does not expand it.
    #[serde(default)]
    latest_charge: Value,
}

impl Stripe {
    pub(super) async fn list_charges(
        &self,
        since: Timestamp,
        after: Option<&str>,
        limit: usize,
    ) -> Result<ChargePage, GatewayError> {
        let (limit, since) = (limit.min(PAGE_SIZE_MAX), since.0 / 1_000);
        let mut path =
            format!("/v1/payment_intents?limit={limit}&created%5Bgte%5D={since}&expand%5B%5D=data.latest_charge");
        if let Some(after) = after {
            path += &format!("&starting_after={}", parse::validate_id(after)?);
        }
        let list: List<Listed> = match self.client.get(Endpoint::Intents, &path).await? {
            ApiResponse::Success(body) => types::parse(&body)?,
            ApiResponse::Error(error) => return Err(parse::to_gateway_error(&error)),
        };
        let next = list.data.last().filter(|_| list.has_more).map(|last| last.intent.id.clone());
        if list.has_more && (next.is_none() || next.as_deref() == after) {
            return Err(GatewayError::Unavailable("the list of payments does not advance".to_owned()));
        }
        let charged = list.data.into_iter().filter(|listed| listed.intent.is_charged());
        Ok(ChargePage { charges: charged.map(to_charge).collect::<Result<_, _>>()?, next })
    }
}

fn to_charge(Listed { intent, created, latest_charge }: Listed) -> Result<ListedCharge, GatewayError> {
    let currency = intent.currency.to_ascii_uppercase().parse::<Currency>();
    let currency = currency.map_err(|_| GatewayError::Unavailable("a payment has an invalid currency".to_owned()))?;
    let scale = Scale::of(currency);
    Ok(ListedCharge {
        created_at: Timestamp(created.saturating_mul(1_000)),
        order_id: parse::order_id(&intent),
        drop_id: goods::drop_id(&intent),
        items: goods::items(&intent),
        charged: Money { amount: scale.to_shop(intent.amount_received.unwrap_or(intent.amount)), currency },
        refunded: scale.to_shop(latest_charge["amount_refunded"].as_u64().unwrap_or(0)),
        intent_id: intent.id,
    })
}

#[cfg(test)]
mod tests {
    use axum::response::IntoResponse;
    use livedrop_domain::selling::orders::LINES_MAX;
    use livedrop_domain::{DropId, OrderId};
    use serde_json::json;

    use super::*;
    use crate::gateway::Goods;
    use crate::stripe::Settings;
    use livedrop_fakes::stub_server::StubServer;

    #[tokio::test]
    async fn charged_payments_are_listed_page_by_page() {
        let order = OrderId::from_u128(7);
        let krona = json!({
            "id": "pi_3", "amount": 500_000, "currency": "isk", "status": "succeeded", "created": 9,
            "metadata": {"order_id": order.to_string()}, "latest_charge": {"id": "ch_3", "amount_refunded": 100_000},
        });
        let cancelled = json!({"id": "pi_2", "amount": 1, "currency": "eur", "status": "canceled"});
        let foreign =
            json!({"id": "pi_1", "amount": 50, "currency": "eur", "status": "succeeded", "latest_charge": "ch_1"});
        let pages = [
            json!({"data": [krona, cancelled], "has_more": true}),
            json!({"data": [foreign], "has_more": false}),
            json!({"data": [cancelled], "has_more": true}),
        ];
        let stub = StubServer::start(pages.into_iter().map(|page| page.to_string().into_response()), None).await;
        let stripe = Stripe::new(Settings::new(&stub.url, "sk_test_of_this_test")).unwrap();

        let first = stripe.list_charges(Timestamp(5_999), None, 100).await.unwrap();
        let expected = ListedCharge {
            intent_id: "pi_3".to_owned(),
            created_at: Timestamp(9_000),
            order_id: Some(order),
            drop_id: None,
            items: None,
            charged: Money { amount: 5_000, currency: "ISK".parse().unwrap() },
            refunded: 1_000,
        };
        assert_eq!(first, ChargePage { charges: vec![expected], next: Some("pi_2".to_owned()) });
        let last = stripe.list_charges(Timestamp(5_999), Some("pi_2"), 100).await.unwrap();
        assert_eq!((last.charges[0].order_id, last.charges[0].refunded, last.next), (None, 0, None));
        let asked = "GET /v1/payment_intents?limit=50&created%5Bgte%5D=5&expand%5B%5D=data.latest_charge";
        assert_eq!(stub.requests()[1].line, format!("{asked}&starting_after=pi_2"));
        assert!(stripe.list_charges(Timestamp(0), Some("pi_2"), 100).await.is_err(), "the same page again");
    }

    #[tokio::test]
    async fn a_page_of_the_largest_carts_is_read() {
        let goods = Goods { drop_id: DropId::from_u128(1), lines: vec![(10, "🌀".repeat(200)); LINES_MAX] };
        let fields = goods::metadata(OrderId::from_u128(7), &goods).into_iter();
        let key_of = |field: &'static str| field.trim_start_matches("metadata[").trim_end_matches(']');
        let metadata: Value = fields.map(|(field, value)| (key_of(field), value)).collect();
        let intent = json!({
            "id": "pi_1", "amount": 50, "currency": "eur", "status": "succeeded",
            "metadata": metadata, "latest_charge": {"id": "ch_1", "metadata": metadata},
        });
        let page = json!({"data": vec![intent; PAGE_SIZE_MAX], "has_more": false});
        let stub = StubServer::start([page.to_string().into_response()], None).await;
        let stripe = Stripe::new(Settings::new(&stub.url, "sk_test_of_this_test")).unwrap();

        let listed = stripe.list_charges(Timestamp(0), None, PAGE_SIZE_MAX).await.unwrap();
        assert_eq!(listed.charges.len(), PAGE_SIZE_MAX);
    }
}
