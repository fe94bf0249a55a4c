//! The OpenAPI document, generated from the routes, and completed with what their attributes cannot express.

use std::collections::BTreeMap;

use axum::Router;
use axum::extract::Path;
use bytes::Bytes;
use http::{Method, StatusCode};
use livedrop_domain::messaging::{Channel, Kind};
use livedrop_domain::notifications;
use livedrop_proto::rest;
use livedrop_texts::t;
use serde::Serialize;
use utoipa::openapi::path::{Operation, Parameter};
use utoipa::openapi::schema::{ArrayItems, SchemaType};
use utoipa::openapi::security::{HttpAuthScheme, HttpBuilder, SecurityScheme};
use utoipa::openapi::{
    Array, Components, ContentBuilder, Object, OpenApi as Document, Ref, RefOr, Response, ResponseBuilder, Schema,
    Server, Type,
};
use utoipa::{IntoResponses, Modify, OpenApi, ToSchema};
use utoipa_axum::router::OpenApiRouter;
use utoipa_swagger_ui::{Config, SwaggerUi};

use super::handlers::inbox;
use super::handlers::messaging::optional_kinds;
use super::middleware::rights;
use super::problem::Problem;
use super::response::ApiResponse;
use super::routes::ROUTES;
use super::{AppState, error_codes};
use livedrop_schema::event_schema;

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
        (name = "orders", description = "Units of a drop, held or bought by one buyer."),
        (name = "drops", description = "Timed sales of limited stock."),
        (name = "products", description = "Products of creators."),
        (name = "pictures", description = "Pictures that creators upload for their products and their page."),
        (name = "creators", description = "Public profiles of creators, and their followers."),
        (name = "earnings", description = "What creators have earned, and the payouts that operators have recorded."),
        (name = "notifications", description = "Notifications of an account."),
        (name = "accounts", description = "Accounts of buyers, creators and operators."),
        (name = "sessions", description = "Signing in and out."),
        (name = "events", description = "Streams of events."),
        (name = "webhooks", description = "Events sent to the servers of creators."),
        (name = "reports", description = "Reports of illegal content, and the decisions of operators."),
        (name = "operations", description = "Health, cluster and administration."),
    )
)]
struct Api;

/// Operations with a suffix after a path parameter. The router cannot match these, so another handler calls them.
#[derive(OpenApi)]
#[openapi(paths(super::handlers::drops::calendar::read))]
struct Unrouted;

struct BearerScheme;

impl Modify for BearerScheme {
    fn modify(&self, document: &mut Document) {
        let about = "The access token of a session, or an API key (`ldk_…`).";
        let scheme = HttpBuilder::new().scheme(HttpAuthScheme::Bearer).bearer_format("JWT").description(Some(about));
        let components = document.components.get_or_insert_default();
        components.add_security_scheme("bearer", SecurityScheme::Http(scheme.build()));
    }
}

/// An empty router with the general part of the document.
pub fn router() -> OpenApiRouter<AppState> {
    OpenApiRouter::with_openapi(Api::openapi())
}

/// Adds Swagger UI at `/docs`.
pub fn with_swagger_ui(router: Router<AppState>) -> Router<AppState> {
    router.merge(SwaggerUi::new("/docs").config(Config::new(["/openapi.json"])))
}

/// Read the OpenAPI document.
#[utoipa::path(get, path = "/openapi.json", tag = "operations", responses(
    (status = 200, description = "The OpenAPI document of this API.", content_type = "application/json"),
    Problems,
))]
pub async fn document() -> ApiResponse {
    ApiResponse::from_bytes(StatusCode::OK, "application/json", ROUTES.openapi_json.clone())
}

/// Documentation of an error code.
#[derive(Serialize, ToSchema)]
#[schema(as = ProblemDocs)]
pub struct ProblemDocs {
    code: &'static str,
    status: u16,
    title: &'static str,
    about: &'static str,
}

/// Read the documentation of an error code.
///
/// The `type` of a problem links here.
#[utoipa::path(get, path = "/problems/{code}", tag = "operations", params(("code" = String, Path, description = "The `code` of a problem.")), responses(
    (status = 200, description = "The documentation of the code.", body = ProblemDocs),
    (status = 404, description = "`not_found`", body = rest::Problem, content_type = "application/problem+json"),
    Problems,
))]
pub async fn problem(Path(name): Path<String>) -> Result<ApiResponse, Problem> {
    let code = error_codes::ALL.iter().find(|code| code.name == name).ok_or_else(|| Problem::not_found("problem"))?;
    Ok(ApiResponse::ok(&ProblemDocs {
        code: code.name,
        status: code.status,
        title: t(code.title),
        about: code.description,
    }))
}

/// The problem response that every route may return.
pub struct Problems;

impl IntoResponses for Problems {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        let content = ContentBuilder::new().schema(Some(Ref::from_schema_name("Problem"))).build();
        let response = ResponseBuilder::new()
            .description("A problem (RFC 9457).")
            .content(rest::problem::MEDIA_TYPE, content)
            .build();
        BTreeMap::from([("default".to_owned(), RefOr::T(response))])
    }
}

/// Prefixes of ids.
const ID_PREFIXES: [&str; 12] =
    ["usr_", "prd_", "drp_", "ord_", "whk_", "msg_", "inv_", "pic_", "als_", "ses_", "key_", "rpt_"];
/// The part after the prefix: Crockford's Base32, in upper or lower case.
const ULID_PATTERN: &str = "[0-9A-HJKMNP-TV-Za-hjkmnp-tv-z]{26}";
/// Text without control characters.
const SINGLE_LINE_PATTERN: &str = r"^[^\u0000-\u001f\u007f-\u009f\u2028\u2029]*$";
/// Prefix of list schemas, such as `List_Drop`.
const LIST: &str = "List_";
/// Request fields without control characters, by schema and field.
const SINGLE_LINE_FIELDS: &[(&str, &str)] = &[
    ("CreateAccount", "display_name"),
    ("AdminCreateAccount", "display_name"),
    ("ImportedAccount", "display_name"),
    ("AnswerInvitation", "display_name"),
    ("EditAccount", "display_name"),
    ("NewApiKey", "name"),
    ("NewPasskey", "name"),
    ("NewItem", "sku"),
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

pub fn to_json(mut document: Document) -> Bytes {
    complete(&mut document);
    document.to_pretty_json().expect("the document serializes to JSON").into()
}

fn complete(document: &mut Document) {
    document.merge(Unrouted::openapi());
    document.servers = Some(vec![Server::new("/")]);
    for (path, item) in &mut document.paths.paths {
        for (method, operation) in [
            (Method::GET, &mut item.get),
            (Method::PUT, &mut item.put),
            (Method::POST, &mut item.post),
            (Method::DELETE, &mut item.delete),
            (Method::PATCH, &mut item.patch),
        ] {
            if let Some(operation) = operation {
                complete_operation(&method, path, operation);
            }
        }
    }
    let Some(components) = &mut document.components else { return };
    components.schemas.values_mut().for_each(|schema| set_id_pattern(schema, None));
    components.schemas.values_mut().for_each(remove_defaults);
    name_entries_of_lists(components);
    for (schema, field) in SINGLE_LINE_FIELDS {
        if let Some(text) = string_schema(components, schema, field) {
            text.pattern = Some(SINGLE_LINE_PATTERN.to_owned());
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

/// References the named schema of list entries instead of a copy, so that generated clients have one type for both. For
/// generic types such as `List<Drop>`, utoipa inlines the schema.
fn name_entries_of_lists(components: &mut Components) {
    let lists: Vec<String> = components.schemas.keys().filter(|name| name.starts_with(LIST)).cloned().collect();
    for list in lists {
        let entry = &list[LIST.len()..];
        if !components.schemas.contains_key(entry) {
            continue;
        }
        let Some(RefOr::T(Schema::Object(object))) = components.schemas.get_mut(&list) else { continue };
        if let Some(RefOr::T(Schema::Array(items))) = object.properties.get_mut("items") {
            items.items = ArrayItems::RefOrSchema(Box::new(RefOr::Ref(Ref::from_schema_name(entry))));
        }
    }
}

fn complete_operation(method: &Method, template: &str, operation: &mut Operation) {
    // An empty list says that no token is needed; without it, that would be undefined.
    if !operation.security.get_or_insert_default().is_empty() {
        let keys = match rights::needed(method, template) {
            Some(right) => format!("An API key needs the scope `{}`.", right.name()),
            None => "Not with an API key.".to_owned(),
        };
        let about = operation.description.take().unwrap_or_default();
        operation.description = Some(format!("{about}\n\n{keys}").trim_start().to_owned());
    }
    let responses = &mut operation.responses.responses;
    if !responses.keys().any(|status| status.starts_with('4')) {
        let problem = responses.get("default").cloned();
        responses.extend(problem.map(|problem| ("400".to_owned(), problem)));
    }
    for parameter in operation.parameters.iter_mut().flatten() {
        if let RefOr::T(Parameter { schema: Some(schema), description, .. }) = parameter {
            set_id_pattern(schema, description.as_deref());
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
