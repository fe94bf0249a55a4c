//! The OpenAPI document, generated from the routes, and completed with what the derived schemas cannot express.

mod events;
mod groups;
mod header;
mod operation;

use axum::Router;
use axum::extract::Path;
use bytes::Bytes;
use http::{Method, StatusCode};
use livedrop_domain::notifying::messaging::{Channel, Kind};
use livedrop_domain::notifying::notifications;
use livedrop_proto::rest;
use livedrop_proto::rest::operations::Signature;
use livedrop_proto::rest::problem::ProblemDocs;
use livedrop_translations::t;
use serde_json::Value;
use utoipa::openapi::path::{HttpMethod, Parameter};
use utoipa::openapi::schema::{ArrayItems, SchemaType};
use utoipa::openapi::security::{HttpAuthScheme, HttpBuilder, SecurityScheme};
use utoipa::openapi::{Array, Components, Deprecated, Object, OpenApi as Document, RefOr, Schema, Server, Type};
use utoipa::{Modify, OpenApi};
use utoipa_swagger_ui::{Config, SwaggerUi};

pub use groups::STOREFRONT;
pub use header::Header;
pub use operation::RouteDocs;

use super::handlers::inbox;
use super::handlers::messaging::optional_kinds;
use super::problem::Problem;
use super::response::{ApiResponse, Rendered};
use super::routes::ROUTES;
use super::{AppState, error_codes};
use livedrop_serializers::event_schema;

#[derive(OpenApi)]
#[openapi(
    info(title = "Live Drops", version = env!("CARGO_PKG_VERSION"), license(name = "Apache-2.0", identifier = "Apache-2.0"),
        description = "Limited stock, sold in timed drops. Every node serves every request. An acknowledged purchase \
                       is durable on a majority of the nodes. If a purchase was not acknowledged, repeat it with the \
                       same `Idempotency-Key` to learn its outcome.\n\nEvery response has `X-Request-Id`, \
                       `Livedrop-Index` (the log index that it reflects) and `Livedrop-Node`. Send \
                       `Livedrop-Min-Index` to see at least what you have seen before."),
    components(schemas(rest::Problem)),
    modifiers(&BearerScheme),
    tags(
        (name = "storefront", description = "What a page needs to sell a drop: show it, enter or wait with picks, and fill a \
                                             cart. The buyer then pays in the shop, at `/orders/{id}`. The key of a \
                                             creator's site can do all of this."),
        (name = "orders", description = "Units of a drop, held or bought by one buyer."),
        (name = "drops", description = "Timed sales of limited stock."),
        (name = "products", description = "Products of creators."),
        (name = "pictures", description = "Pictures that creators upload for their products and their page."),
        (name = "creators", description = "Public profiles of creators, and their followers."),
        (name = "earnings", description = "What creators have earned, and their payouts."),
        (name = "notifications", description = "Notifications of an account."),
        (name = "accounts", description = "Accounts of buyers, creators and operators."),
        (name = "sessions", description = "Signing in and out."),
        (name = "events", description = "Streams of events."),
        (name = "webhooks", description = "Events sent to the servers of creators."),
        (name = "reports", description = "Reports of illegal content."),
        (name = "operations", description = "For those who run the shop: health, cluster, moderation and payouts."),
    )
)]
struct Api;

struct BearerScheme;

impl Modify for BearerScheme {
    fn modify(&self, document: &mut Document) {
        let about = "The access token of a session, or an API key (`ldk_…`).";
        let scheme = HttpBuilder::new().scheme(HttpAuthScheme::Bearer).bearer_format("JWT").description(Some(about));
        let components = document.components.get_or_insert_default();
        components.add_security_scheme("bearer", SecurityScheme::Http(scheme.build()));
    }
}

/// Adds Swagger UI at `/docs`.
pub fn with_swagger_ui(router: Router<AppState>) -> Router<AppState> {
    router.merge(SwaggerUi::new("/docs").config(Config::new(["/openapi.json"]).filter(true)))
}

/// Read the OpenAPI document.
pub async fn document() -> ApiResponse<Value> {
    ApiResponse::rendered(StatusCode::OK, Rendered::new(ROUTES.openapi_json.clone()))
}

/// Read the documentation of an error code.
pub async fn problem(Path(name): Path<String>) -> Result<ApiResponse<ProblemDocs>, Problem> {
    let code = error_codes::ALL.iter().find(|code| code.name == name).ok_or_else(|| Problem::not_found("problem"))?;
    let docs = ProblemDocs::builder().code(code.name).status(code.status).title(t(code.title)).about(code.description);
    Ok(ApiResponse::ok(&docs.build()))
}

/// Prefixes of ids.
const ID_PREFIXES: [&str; 13] =
    ["usr_", "prd_", "drp_", "ord_", "whk_", "msg_", "inv_", "pic_", "als_", "ses_", "key_", "rpt_", "cms_"];
/// The part after the prefix: Crockford's Base32, in upper or lower case.
const ULID_PATTERN: &str = "[0-9A-HJKMNP-TV-Za-hjkmnp-tv-z]{26}";
/// Text without control characters.
const SINGLE_LINE_PATTERN: &str = r"^[^\u0000-\u001f\u007f-\u009f\u2028\u2029]*$";
/// Request fields without control characters, by schema and field.
const SINGLE_LINE_FIELDS: &[(&str, &str)] = &[
    ("CreateAccount", "display_name"),
    ("AdminCreateAccount", "display_name"),
    ("ImportedAccount", "display_name"),
    ("AnswerInvitation", "display_name"),
    ("EditAccount", "display_name"),
    ("NewApiKey", "name"),
    ("NewMessage", "subject"),
    ("NewPasskey", "name"),
    ("NewDrop", "title"),
    ("ChangeDrop", "title"),
    ("NewDropItem", "sku"),
    ("NewDropItem", "variant"),
    ("NewShipment", "carrier"),
    ("NewShipment", "number"),
    ("NewShipment", "link"),
    ("NewProduct", "name"),
    ("ChangeProduct", "name"),
    ("NewProduct", "tags"),
    ("ChangeProduct", "tags"),
    ("Address", "name"),
    ("Address", "line1"),
    ("Address", "line2"),
    ("Address", "postal_code"),
    ("Address", "city"),
    ("Address", "region"),
    ("ShippingAddress", "name"),
    ("ShippingAddress", "line1"),
    ("ShippingAddress", "line2"),
    ("ShippingAddress", "postal_code"),
    ("ShippingAddress", "city"),
    ("ShippingAddress", "region"),
];

/// The document with these operations.
pub fn to_json(routes: &[(&Signature, RouteDocs)]) -> Bytes {
    let mut document = Api::openapi();
    document.servers = Some(vec![Server::new("/")]);
    let mut schemas = Vec::new();
    for (signature, docs) in routes {
        let mut operation = operation::describe(signature, docs, &mut schemas);
        for parameter in operation.parameters.iter_mut().flatten() {
            if let RefOr::T(Parameter { schema: Some(schema), description, .. }) = parameter {
                set_id_pattern(schema, description.as_deref());
            }
        }
        let definition = &signature.definition;
        document.paths.add_path_operation(definition.path, vec![http_method(&definition.method)], operation);
    }
    document.webhooks = Some(events::describe(&mut schemas));
    let components = document.components.get_or_insert_default();
    components.schemas.extend(schemas);
    complete_schemas(components);
    document.to_pretty_json().expect("the document serializes to JSON").into()
}

fn http_method(method: &Method) -> HttpMethod {
    match *method {
        Method::GET => HttpMethod::Get,
        Method::PUT => HttpMethod::Put,
        Method::POST => HttpMethod::Post,
        Method::PATCH => HttpMethod::Patch,
        Method::DELETE => HttpMethod::Delete,
        _ => unreachable!("no operation has the method {method}"),
    }
}

fn complete_schemas(components: &mut Components) {
    components.schemas.values_mut().for_each(|schema| set_id_pattern(schema, None));
    components.schemas.values_mut().for_each(remove_defaults);
    for (schema, field) in SINGLE_LINE_FIELDS {
        if let Some(text) = string_schema(components, schema, field) {
            text.pattern = Some(SINGLE_LINE_PATTERN.to_owned());
        }
    }
    for (schema, field) in groups::SUPERSEDED_FIELDS {
        if let Some(RefOr::T(Schema::Object(object))) = components.schemas.get_mut(*schema) {
            match object.properties.get_mut(*field) {
                Some(RefOr::T(Schema::Object(value))) => value.deprecated = Some(Deprecated::True),
                Some(RefOr::T(Schema::Array(list))) => list.deprecated = Some(Deprecated::True),
                _ => {}
            }
        }
    }
    let notification_kinds = notifications::KINDS.map(inbox::kind_name);
    let names = |channel| optional_kinds(channel).map(Kind::name).collect::<Vec<_>>();
    let (by_mail, by_push) = (names(Channel::Mail), names(Channel::Push));
    for (schema, field, names) in [
        ("NewWebhookEndpoint", "events", &event_schema::KINDS[..]),
        ("EditWebhookEndpoint", "events", &event_schema::KINDS[..]),
        ("Preferences", "types_off", &notification_kinds[..]),
        ("Channels", "mail", &by_mail[..]),
        ("Channels", "push", &by_push[..]),
    ] {
        if let Some(text) = string_schema(components, schema, field) {
            text.enum_values = Some(names.iter().map(|name| (*name).into()).collect());
        }
    }
}

/// Removes the defaults of fields: some generators of clients take a field with one for mandatory. The descriptions
/// name them.
fn remove_defaults(schema: &mut RefOr<Schema>) {
    let RefOr::T(Schema::Object(object)) = schema else { return };
    for field in object.properties.values_mut() {
        if let RefOr::T(Schema::Object(field)) = field {
            field.default = None;
        }
    }
}

/// Adds the pattern of an id to a string that is described as one and nothing else, such as `usr_…` in backticks.
/// `about` is the description at the place of use.
fn set_id_pattern(schema: &mut RefOr<Schema>, about: Option<&str>) {
    match schema {
        RefOr::T(Schema::Object(object)) => {
            let about = object.description.as_deref().or(about);
            if is_text(&object.schema_type) && object.pattern.is_none() {
                object.pattern = about.and_then(id_prefix).map(|prefix| format!("^{prefix}{ULID_PATTERN}$"));
            }
            object.properties.values_mut().for_each(|property| set_id_pattern(property, None));
        }
        RefOr::T(Schema::Array(list)) => {
            if let ArrayItems::RefOrSchema(entry) = &mut list.items {
                set_id_pattern(entry, list.description.as_deref().or(about));
            }
        }
        _ => {}
    }
}

fn id_prefix(about: &str) -> Option<&'static str> {
    ID_PREFIXES.into_iter().find(|prefix| {
        let rest = about.strip_prefix('`').and_then(|rest| rest.strip_prefix(prefix)?.strip_prefix("…`"));
        rest.is_some_and(|rest| !rest.starts_with(' '))
    })
}

fn is_text(kind: &SchemaType) -> bool {
    match kind {
        SchemaType::Type(kind) => *kind == Type::String,
        SchemaType::Array(kinds) => kinds.contains(&Type::String),
        SchemaType::AnyValue => false,
    }
}

/// The schema of a string field, or of the entries of a list field.
fn string_schema<'a>(components: &'a mut Components, schema: &str, field: &str) -> Option<&'a mut Object> {
    let RefOr::T(Schema::Object(object)) = components.schemas.get_mut(schema)? else { return None };
    match object.properties.get_mut(field)? {
        RefOr::T(Schema::Object(text)) => Some(text),
        RefOr::T(Schema::Array(Array { items: ArrayItems::RefOrSchema(entry), .. })) => match &mut **entry {
            RefOr::T(Schema::Object(text)) => Some(text),
            _ => None,
        },
        _ => None,
    }
}
