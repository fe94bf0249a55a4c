//! Checks that the OpenAPI document and the routes match.

use std::collections::BTreeSet;

use livedrop_api::testing::ERROR_CODES;
use livedrop_proto::rest::problem;
use serde_json::{Value, json};

use crate::fixture::Node;

async fn document(node: &Node) -> Value {
    node.get("/openapi.json").send().await.expect(200).json()
}

fn operations(document: &Value) -> Vec<(String, String, &Value)> {
    let paths = document["paths"].as_object().expect("there are paths");
    let of_path = |(path, item): (&String, &'_ Value)| -> Vec<(String, String)> {
        let methods = item.as_object().expect("a path has methods").keys();
        methods.map(|method| (method.to_uppercase(), path.clone())).collect()
    };
    let all = paths.iter().flat_map(of_path);
    all.map(|(method, path)| {
        let operation = &document["paths"][&path][method.to_lowercase()];
        (method, path, operation)
    })
    .collect()
}

#[tokio::test]
async fn every_description_is_routed() {
    let node = Node::new();
    for (method, path, _) in operations(&document(&node).await) {
        let path = path.replace("{id}", "x").replace("{code}", "sold_out");
        let response = node.call(&method, &path).send().await;
        assert_ne!(response.status, 405, "{method} {path}");
        let nowhere = "There is nothing at this path.";
        assert!(!response.text.contains(nowhere), "{method} {path}");
    }
}

#[tokio::test]
async fn every_operation_names_its_parameters_and_whether_it_needs_a_token() {
    let node = Node::new();
    for (method, path, operation) in operations(&document(&node).await) {
        let named = operation["parameters"].as_array().cloned().unwrap_or_default();
        for part in path.split('/').filter_map(|part| part.strip_prefix('{')?.strip_suffix('}')) {
            assert!(
                named.iter().any(|one| one["name"] == json!(part) && one["in"] == json!("path")),
                "{method} {path}"
            );
        }
        assert!(operation["responses"].get("default").is_some(), "{method} {path}");
        let open_path = path.replace("{id}", "x").replace("{code}", "sold_out");
        let refused = node.call(&method, &open_path).send().await.status == 401;
        let tokens = operation["security"].as_array().expect("every operation states its security").len();
        assert_eq!(tokens == 1, refused, "{method} {path}");
    }
}

#[tokio::test]
async fn client_generators_accept_the_document() {
    let node = Node::new();
    let document = document(&node).await;
    let operations = operations(&document);
    let names: BTreeSet<_> = operations.iter().map(|(.., one)| one["operationId"].as_str()).collect();
    assert_eq!(names.len(), operations.len(), "each has a name of its own");
    // Generated clients depend on these operation names.
    for (path, method, name) in [("/v1/accounts", "post", "create"), ("/v1/drops/{id}", "patch", "edit")] {
        assert_eq!(document["paths"][path][method]["operationId"], json!(name));
    }
    let tags = document["tags"].as_array().expect("there are tags");
    for (method, path, operation) in &operations {
        assert!(tags.iter().any(|tag| tag["name"] == operation["tags"][0]), "{method} {path}");
        let refusals = operation["responses"].as_object().expect("there are answers").keys();
        assert!(refusals.clone().any(|status| status.starts_with('4')), "{method} {path}");
    }
    assert_eq!(document["servers"][0]["url"], json!("/"));
    let entries = &document["components"]["schemas"]["List_Drop"]["properties"]["items"]["items"];
    assert_eq!(*entries, json!({"$ref": "#/components/schemas/Drop"}));
}

#[tokio::test]
async fn creating_operations_accept_an_idempotency_key() {
    /// Operations that are idempotent by themselves, or whose repetition does no harm.
    const HARMLESS: &[&str] = &[
        "/v1/admin/mail/bounces",
        "/v1/admin/creators/{id}/payouts/{number}/void",
        "/v1/drops/{id}/refunds",
        "/v1/me/refunds",
        "/v1/orders/{id}/refunds/retry",
        "/v1/orders/{id}/outside_payment",
        "/v1/orders/{id}/extension",
        "/v1/admin/clock",
        "/v1/admin/certificate/renew",
        "/v1/admin/certificate/revoke",
        "/v1/me/shipments",
        "/v1/me/sales/{id}/address_quote",
        "/v1/me/discount_codes/quote",
        "/v1/sessions",
        "/v1/sessions/by_passkey",
        "/v1/sessions/by_second_factor",
        "/v1/admin/customer_sessions",
        "/v1/sign_in_links/{token}/session",
        "/v1/passkey_challenges",
        "/v1/me/passkeys/challenge",
        // The same one replaces itself.
        "/v1/me/passkeys",
        "/v1/me/authenticator_app",
        "/v1/second_factor_resets",
        "/v1/sign_in_codes",
        "/v1/password_resets",
        "/v1/me/email/verify",
        "/v1/me/invitations",
        // Its secret is in no other answer, so that it cannot be repeated.
        "/v1/me/api_keys",
        "/v1/me/push_subscriptions/test",
        // A picture that nothing shows is removed after a day.
        "/v1/pictures",
        "/v1/picture_uploads",
        "/v1/unsubscribe/{token}",
        "/v1/admin/mail/{id}/resend",
        "/v1/admin/mail/undelivered/{cause}/resend",
        "/v1/admin/mail/test",
        "/v1/admin/payments/self_test",
        "/v1/me/notifications/read",
        "/v1/orders/{id}/cancel",
        "/v1/orders/{id}/cancel_payment",
        "/v1/sandbox/bank/{id}",
        "/v1/withdrawal_notices",
        "/v1/orders/{id}/shipments",
        "/v1/drops/{id}/shipments",
        "/v1/drops/{id}/beacon",
        "/v1/admin/accounts/{id}/disable",
        "/v1/admin/accounts/{id}/enable",
        "/v1/admin/nodes/{id}/lead",
        "/v1/admin/nodes/{id}/promote",
        "/v1/webhooks/mail",
        "/v1/webhooks/stripe",
        "/v1/webhooks/stripe/connect",
        "/v1/me/seller/onboarding",
        "/v1/me/seller/payments/refresh",
    ];
    let node = Node::new();
    for (method, path, operation) in operations(&document(&node).await) {
        let named = operation["parameters"].as_array().into_iter().flatten();
        let takes_key = named.clone().any(|one| one["name"] == json!("Idempotency-Key"));
        assert_eq!(takes_key, method == "POST" && !HARMLESS.contains(&path.as_str()), "{method} {path}");
    }
}

#[tokio::test]
async fn string_schemas_match_the_validation() {
    let node = Node::new();
    let document = document(&node).await;
    let schema = |name: &str, field: &str| &document["components"]["schemas"][name]["properties"][field];
    let id = json!("^usr_[0-9A-HJKMNP-TV-Za-hjkmnp-tv-z]{26}$");
    assert_eq!(schema("Drop", "creator_id")["pattern"], id);
    assert_eq!(schema("Preferences", "muted_creators")["items"]["pattern"], id);
    let drop = &document["paths"]["/v1/drops/{id}"]["get"]["parameters"][0]["schema"];
    assert!(drop["pattern"].as_str().is_some_and(|pattern| pattern.starts_with("^drp_")), "{drop}");
    let kinds = schema("NewWebhookEndpoint", "events")["items"]["enum"].as_array().expect("all are named");
    assert!(kinds.contains(&json!("order.confirmed")));
    assert_eq!(schema("EditWebhookEndpoint", "events")["items"]["enum"], json!(kinds));
    assert!(schema("Preferences", "types_off")["items"]["enum"].is_array());
    assert_eq!(schema("Channels", "push")["items"]["enum"], json!(["opening", "reminder", "sold_out"]));
    for (name, text) in [
        ("CreateAccount", schema("CreateAccount", "display_name")),
        ("AdminCreateAccount", schema("AdminCreateAccount", "display_name")),
        ("ImportedAccount", schema("ImportedAccount", "display_name")),
        ("EditAccount", schema("EditAccount", "display_name")),
        ("NewApiKey", schema("NewApiKey", "name")),
        ("NewPasskey", schema("NewPasskey", "name")),
        ("NewProduct", &schema("NewProduct", "tags")["items"]),
        ("ChangeProduct", &schema("ChangeProduct", "tags")["items"]),
        ("NewProduct", &schema("NewProduct", "pictures")["items"]),
        ("ChangeProduct", &schema("ChangeProduct", "pictures")["items"]),
    ] {
        assert!(text["pattern"].is_string(), "{name}");
    }
}

/// Generators of clients would make such a field mandatory.
#[tokio::test]
async fn no_field_of_a_request_has_a_default() {
    fn has_default(document: &Value, schema: &Value) -> bool {
        if let Some(reference) = schema["$ref"].as_str() {
            let named = document.pointer(reference.trim_start_matches('#'));
            return has_default(document, named.expect("every reference leads to a schema"));
        }
        match schema {
            Value::Object(parts) => {
                parts.contains_key("default") || parts.values().any(|part| has_default(document, part))
            }
            Value::Array(parts) => parts.iter().any(|part| has_default(document, part)),
            _ => false,
        }
    }
    let document = document(&Node::new()).await;
    let with_body = operations(&document).into_iter().filter(|(.., operation)| operation["requestBody"].is_object());
    let defaults = with_body.map(|(method, path, operation)| {
        (format!("{method} {path}"), has_default(&document, &operation["requestBody"]["content"]))
    });
    let defaults: Vec<_> = defaults.collect();
    assert!(defaults.contains(&("POST /v1/drops".to_owned(), false)));
    assert!(defaults.iter().all(|(_, has_default)| !has_default), "{defaults:?}");
}

#[tokio::test]
async fn every_referenced_schema_exists() {
    let node = Node::new();
    let text = node.get("/openapi.json").send().await.text;
    let document: Value = serde_json::from_str(&text).expect("it is JSON");
    for reference in text.split("\"#/components/schemas/").skip(1) {
        let name = reference.split('"').next().expect("a reference ends");
        assert!(document["components"]["schemas"].get(name).is_some(), "{name}");
    }
}

#[tokio::test]
async fn every_problem_code_is_documented_and_known_to_the_client() {
    let node = Node::new();
    for code in ERROR_CODES {
        let page = node.get(&format!("/problems/{}", code.name)).send().await.expect(200).json();
        assert_eq!(page["status"], json!(code.status));
    }
    assert!(ERROR_CODES.iter().any(|code| code.name == problem::code::BEHIND));
    node.get("/problems/nonsense").send().await.expect_problem(404, "not_found");
}

#[tokio::test]
async fn swagger_ui_is_served() {
    let node = Node::new();
    let page = node.get("/docs/").send().await.expect(200);
    assert!(page.header("content-type").starts_with("text/html"));
}

/// Generated clients would type the result as a union, whose fields cannot be used without a cast.
#[tokio::test]
async fn no_operation_succeeds_with_two_media_types() {
    for (method, path, operation) in operations(&document(&Node::new()).await) {
        let responses = operation["responses"].as_object().expect("there are responses").iter();
        let contents = responses.filter(|(status, _)| status.starts_with('2')).map(|(_, one)| &one["content"]);
        let types: BTreeSet<_> = contents.filter_map(Value::as_object).flat_map(|content| content.keys()).collect();
        assert!(types.len() <= 1, "{method} {path}: {types:?}");
    }
}

#[tokio::test]
async fn an_export_is_the_same_by_its_path_and_by_the_accept_header() {
    let shop = crate::fixture::lanterns().await;
    let order = shop.paid_parcel("parcel").await;
    for list in ["orders", "shipments"] {
        let get = |suffix: &str| shop.node.get(&format!("/v1/drops/{}/{list}{suffix}", shop.drop)).token(&shop.creator);
        let by_path = get(".csv").send().await.expect(200).text;
        assert!(by_path.contains(&order), "{by_path}");
        assert_eq!(by_path, get("").header("accept", "text/csv").send().await.expect(200).text);
    }
}
