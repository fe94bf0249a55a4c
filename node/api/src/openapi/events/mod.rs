//! Describes the events of streams and webhooks, so that generated clients have types for them.
//!
//! Types of events with the same fields share a schema. A client tells them apart by `type`.

mod families;
mod fields;

use livedrop_proto::rest::operations::signature::Schemas;
use livedrop_serializers::event_schema::MESSAGE_KIND;
use livedrop_workers::webhooks::{payload, sign};
use utoipa::openapi::path::{HttpMethod, Operation, OperationBuilder};
use utoipa::openapi::request_body::RequestBodyBuilder;
use utoipa::openapi::schema::{AnyOfBuilder, OneOfBuilder};
use utoipa::openapi::{ArrayBuilder, Content, ObjectBuilder, Paths, Ref, Required, Response, Type};

use self::families::{Family, Subject};
use self::fields::{Field, list, number, object, reference, string, time};
use super::Header;
use crate::response::JSON;

/// The body of an event stream. It is text, and OpenAPI 3.1 has no other way to give the schema of its entries.
pub fn stream(media_type: &str) -> Content {
    let data = AnyOfBuilder::new()
        .item(Ref::from_schema_name("Event"))
        .item(Ref::from_schema_name("StockSample"))
        .item(Ref::from_schema_name("StreamPosition"));
    let about = "Server-sent events. The `data` of each is JSON: a `StockSample` for `stock`, a `StreamPosition` for `begin` \
                 and `reset`, `{}` for `bye`, and otherwise an `Event`.";
    let schema = ObjectBuilder::new()
        .schema_type(Type::String)
        .description(Some(about))
        .content_media_type(media_type)
        .content_schema(Some(ArrayBuilder::new().items(data)));
    Content::new(Some(schema))
}

/// Adds the schemas of all events, and returns the requests that webhook endpoints get.
pub fn describe(schemas: &mut Schemas) -> Paths {
    let mut webhooks = Paths::new();
    let about = "An event in a stream. Later versions add types, so ignore those that you do not know.";
    let mut any_event = OneOfBuilder::new().description(Some(about));
    for family in families::all() {
        let name = format!("{}Event", family.name);
        any_event = any_event.item(Ref::from_schema_name(&name));
        schemas.push((name, object(stream_fields(&family))));
        add_webhooks(&mut webhooks, schemas, &family);
    }
    add_webhooks(&mut webhooks, schemas, &missed());
    schemas.push(("MessageEvent".to_owned(), object(message_fields())));
    schemas.push(("Event".to_owned(), any_event.item(Ref::from_schema_name("MessageEvent")).into()));
    schemas.push(("StockSample".to_owned(), object(stock_fields())));
    schemas.push(("StreamPosition".to_owned(), object(position_fields())));
    webhooks
}

fn type_field<'a>(names: impl IntoIterator<Item = &'a str>) -> Field {
    Field::new("type", ObjectBuilder::new().schema_type(Type::String).enum_values(Some(names)))
}

/// What every event in a stream has.
fn envelope<'a>(names: impl IntoIterator<Item = &'a str>) -> Vec<Field> {
    vec![string("id", "The same on every node."), type_field(names), time("occurred_at", "When it happened.")]
}

/// Only streams have a creator's message.
fn message_fields() -> Vec<Field> {
    let mut all = envelope([MESSAGE_KIND]);
    all.push(string("message_id", "The message that the creator has written."));
    all.push(string("creator_id", "`usr_…`"));
    all.push(string("account_id", "`usr_…`, the buyer. Absent if it is for all followers.").optional());
    all
}

fn stream_fields(family: &Family) -> Vec<Field> {
    let mut all = envelope(family.names());
    match family.subject {
        Subject::Drop => all.extend([string("creator_id", "`usr_…`"), string("drop_id", "`drp_…`")]),
        Subject::Order | Subject::Offer => {
            all.push(string("account_id", "`usr_…`, the buyer."));
            all.extend(order_summary());
        }
        Subject::Endpoint => {}
    }
    all.extend(family.fields.iter().cloned());
    all
}

fn webhook_fields(family: &Family) -> Vec<Field> {
    let mut data = match family.subject {
        Subject::Drop => vec![string("drop_id", "`drp_…`")],
        Subject::Order => vec![reference("order", "Order"), reference("shipping_hold", "ShippingHold").optional()],
        Subject::Offer => order_summary().into(),
        Subject::Endpoint => Vec::new(),
    };
    if !matches!(family.subject, Subject::Endpoint) {
        data.push(string("creator_id", "`usr_…`, the seller."));
    }
    data.extend(family.fields.iter().cloned());
    vec![type_field(family.names()), time("timestamp", "When it happened."), Field::new("data", object(data))]
}

fn order_summary() -> [Field; 3] {
    [string("order_id", "`ord_…`"), string("drop_id", "`drp_…`"), number("quantity", "The units that it concerns.")]
}

fn add_webhooks(webhooks: &mut Paths, schemas: &mut Schemas, family: &Family) {
    let name = format!("{}Webhook", family.name);
    for (kind, summary) in family.kinds {
        webhooks.add_path_operation(kind, vec![HttpMethod::Post], webhook(kind, summary, &name));
    }
    schemas.push((name, object(webhook_fields(family))));
}

fn webhook(kind: &str, summary: &str, schema: &str) -> Operation {
    let headers = [
        Header::new(sign::ID).about("The same in every attempt of a delivery."),
        Header::new(sign::TIMESTAMP).about("When this attempt was made, in seconds since 1970."),
        Header::new(sign::SIGNATURE).about("As in Standard Webhooks, one for each valid secret."),
    ];
    let body = RequestBodyBuilder::new()
        .content(JSON, Content::new(Some(Ref::from_schema_name(schema))))
        .required(Some(Required::True));
    OperationBuilder::new()
        .tag("webhooks")
        .summary(Some(summary))
        .operation_id(Some(format!("on_{}", kind.replace('.', "_"))))
        .parameters(Some(headers.iter().map(Header::parameter)))
        .request_body(Some(body.build()))
        .response("2XX", Response::new("The delivery is complete. After any other response it is attempted again."))
        .response("410", Response::new("Disables the endpoint."))
        .securities(Some(None))
        .build()
}

fn missed() -> Family {
    Family {
        name: "DeliveriesMissed",
        subject: Subject::Endpoint,
        kinds: &[(payload::MISSED, "Events could not be delivered. Every endpoint gets this.")],
        fields: vec![
            time("before", "All of them happened before this time."),
            string("from_log_index", "The first log entry that is concerned."),
            string("through_log_index", "The last one."),
        ],
    }
}

fn stock_fields() -> Vec<Field> {
    let item = vec![
        string("sku", "The item."),
        number("available", "The units that are neither held nor sold."),
        number("held", "The units of unpaid orders."),
        number("sold", "The units of paid orders."),
        number("stock", "All units."),
    ];
    vec![string("drop_id", "`drp_…`"), list("items", "All items of the drop.", item)]
}

fn position_fields() -> Vec<Field> {
    vec![
        string("id", "The stream continues after this event."),
        string("oldest_index", "In `reset`: the oldest log index whose events are kept.").optional(),
    ]
}
