//! Checks that the events in streams and webhooks are as the OpenAPI document describes them.

use std::collections::BTreeSet;

use http_body_util::BodyExt;
use livedrop_consensus::backend::read_state;
use livedrop_domain::selling::orders::{self, Metadata, PlaceOrder};
use livedrop_domain::{Event, View};
use livedrop_serializers::event_schema;
use livedrop_workers::webhooks::payload;
use serde_json::{Value, json};

use crate::events::examples;
use crate::fixture::{NOW, Node, Shop};

struct Document(Value);

impl Document {
    async fn of(node: &Node) -> Self {
        Document(node.get("/openapi.json").send().await.expect(200).json())
    }

    fn assert_is(&self, schema: &str, value: &Value) {
        assert_eq!(self.check(&self.0["components"]["schemas"][schema], value), Ok(()), "{value}");
    }

    fn assert_is_webhook(&self, body: &[u8]) {
        let body: Value = serde_json::from_slice(body).unwrap();
        let request = &self.0["webhooks"][body["type"].as_str().unwrap()]["post"]["requestBody"];
        assert_eq!(self.check(&request["content"]["application/json"]["schema"], &body), Ok(()), "{body}");
    }

    /// Unlike a usual validator it refuses fields that the schema lacks, since generated clients would not have them.
    fn check(&self, schema: &Value, value: &Value) -> Result<(), String> {
        if let Some(reference) = schema["$ref"].as_str() {
            return self.check(self.0.pointer(reference.trim_start_matches('#')).unwrap(), value);
        }
        if let Some(alternatives) = schema["oneOf"].as_array() {
            let errors: Vec<String> = alternatives.iter().filter_map(|one| self.check(one, value).err()).collect();
            return if errors.len() + 1 == alternatives.len() { Ok(()) } else { Err(errors.join("; ")) };
        }
        let kind = json!(type_of(value));
        let has_type = schema["type"] == kind || schema["type"].as_array().is_some_and(|kinds| kinds.contains(&kind));
        if !has_type || schema["enum"].as_array().is_some_and(|values| !values.contains(value)) {
            return Err(format!("{value} is not allowed"));
        }
        if let Some(entries) = value.as_array() {
            return entries.iter().try_for_each(|entry| self.check(&schema["items"], entry));
        }
        let Some(fields) = value.as_object() else { return Ok(()) };
        let mut required = schema["required"].as_array().into_iter().flatten();
        if let Some(name) = required.find(|name| !fields.contains_key(name.as_str().unwrap())) {
            return Err(format!("{name} is missing"));
        }
        fields.iter().try_for_each(|(name, field)| {
            let described = schema["properties"].get(name).unwrap_or(&schema["additionalProperties"]);
            self.check(described, field).map_err(|error| format!("{name}: {error}"))
        })
    }
}

fn type_of(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(number) if number.is_f64() => "number",
        Value::Number(_) => "integer",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    }
}

/// The body of an event's webhook. The order that it names is placed first, with metadata.
fn webhook_of(shop: &Shop, kind: &str, event: &Event) -> Vec<u8> {
    let backend = &*shop.node.backend;
    if let Event::Orders(event) = event {
        let (order, _) = event_schema::order_event_parts(event);
        if read_state(backend, |view| orders::get(view, order.order_id)).unwrap().value.is_none() {
            backend.execute(PlaceOrder {
                order_id: order.order_id,
                buyer_id: order.buyer_id,
                drop_id: shop.drop.parse().unwrap(),
                sku: None,
                quantity: 1,
                sources: None,
                metadata: Some(Box::new(Metadata([("campaign".to_owned(), "spring".to_owned())].into()))),
            });
        }
    }
    read_state(backend, |view: &dyn View| {
        payload::body(view, livedrop_domain::AccountId::from_u128(1), kind, NOW, event)
    })
    .unwrap()
    .value
}

#[tokio::test]
async fn every_type_of_event_matches_its_schemas() {
    let shop = Shop::new().await.with_drop(json!({"stock": 50, "per_customer_limit": 0})).await;
    let document = Document::of(&shop.node).await;
    let mut checked = BTreeSet::new();
    for (_, event) in examples() {
        let Some(kind) = event_schema::kind(&event) else { continue };
        document.assert_is("Event", &event_schema::data((7, 1), NOW, &event));
        if kind != event_schema::MESSAGE_KIND {
            document.assert_is_webhook(&webhook_of(&shop, kind, &event));
            checked.insert(kind);
        }
    }
    assert_eq!(checked, BTreeSet::from(event_schema::KINDS));

    document.assert_is_webhook(&payload::missed_body(NOW, &(3..=7)));
    checked.insert(payload::MISSED);
    assert_eq!(
        document.0["webhooks"].as_object().unwrap().keys().map(String::as_str).collect::<BTreeSet<_>>(),
        checked
    );
}

#[tokio::test]
async fn the_events_of_a_purchase_match_their_schemas_and_have_its_metadata() {
    let shop = Shop::new().await.with_drop(json!({"stock": 1})).await;
    let document = Document::of(&shop.node).await;
    shop.node.backend.take_events();
    let metadata = json!({"campaign": "spring"});
    let order = json!({"drop_id": shop.drop, "quantity": 1, "payment_method": "pm_card_ok", "metadata": metadata});
    let id = shop.post_with_key("/v1/orders", &shop.buyer, "key", order).await.expect(201).text_at("id");
    shop.process_payment(&id).await;

    let mut confirmed = Value::Null;
    for event in shop.node.backend.take_events() {
        let Some(kind) = event_schema::kind(&event) else { continue };
        let body = webhook_of(&shop, kind, &event);
        document.assert_is_webhook(&body);
        document.assert_is("Event", &event_schema::data((7, 1), NOW, &event));
        if kind == "order.confirmed" {
            confirmed = serde_json::from_slice(&body).unwrap();
        }
    }
    assert_eq!(confirmed["data"]["order"]["metadata"], metadata);
}

#[tokio::test]
async fn the_position_and_the_stock_in_a_stream_match_their_schemas() {
    let shop = Shop::new().await.with_drop(json!({"stock": 1})).await;
    let document = Document::of(&shop.node).await;
    let request = shop.node.get(&format!("/v1/drops/{}/events", shop.drop)).header("accept", "text/event-stream");
    let mut stream = request.send_streaming().await.into_body();
    shop.buy("key", None).await.expect(201);
    let mut received = String::new();
    while !received.contains("event: stock\n") {
        let frame = stream.frame().await.unwrap().unwrap().into_data().unwrap();
        received.push_str(std::str::from_utf8(&frame).unwrap());
    }
    for (kind, schema) in [("begin", "StreamPosition"), ("stock", "StockSample")] {
        let (_, rest) = received.split_once(&format!("event: {kind}\ndata: ")).unwrap();
        document.assert_is(schema, &serde_json::from_str(rest.lines().next().unwrap()).unwrap());
    }
}
