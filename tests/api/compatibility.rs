//! Compares the API with the last release, see `tests/contract`.

use livedrop_api::testing::ERROR_CODES;
use livedrop_fakes::released::{Lines, NEEDS, broken, columns, hold, keeps, path, record};
use serde_json::{Value, json};

use crate::fixture::{Node, OPERATOR_TOKEN, lanterns};

const FILE: &str = "openapi.json";

#[tokio::test]
async fn the_api_stays_compatible_with_released_versions() {
    let text = Node::new().get("/openapi.json").send().await.expect(200).text;
    let lines = |text: &str| ApiDocument(serde_json::from_str(text).expect("it is JSON")).lines();
    record(FILE, &format!("{text}\n"));
    let offered = lines(&text);
    let path = path(FILE);
    let released = lines(&std::fs::read_to_string(&path).unwrap());
    hold(&path, &broken(&released, &offered));
    hold(&path, &added_response_values(&released, &offered));
}

/// Lists of event and notification types, which may grow. So may error codes, which are not an enum.
const OPEN_LISTS: [&str; 3] = ["/types_off/*", "/mail/*", "/push/*"];

/// Values that the enums of released responses have gained. Released and generated clients cannot parse them.
fn added_response_values(released: &Lines, offered: &Lines) -> Vec<String> {
    let closed: Vec<&str> = released.iter().filter_map(|line| closed_enum(line)).collect();
    offered
        .difference(released)
        .filter(|line| closed_enum(line).is_some_and(|field| closed.contains(&field)))
        .map(|line| format!("the enum is closed, add a field instead: {line}"))
        .collect()
}

/// The field that a line is about, if the line has a value of a closed enum.
fn closed_enum(line: &str) -> Option<&str> {
    let (field, _) = line.split_once(" = ")?;
    let is_open = OPEN_LISTS.iter().any(|list| field.ends_with(list));
    (field.contains(" gives ") && !is_open).then_some(field)
}

#[test]
fn released_problem_codes_keep_their_status() {
    keeps("problems.txt", &ERROR_CODES.iter().map(|code| format!("{} {}", code.status, code.name)).collect());
}

#[tokio::test]
async fn released_export_columns_keep_their_position() {
    let shop = lanterns().await;
    let mut lines = Lines::new();
    for (name, list) in [("orders of a drop", "orders"), ("shipments of a drop", "shipments")] {
        let request = shop.node.get(&format!("/v1/drops/{}/{list}", shop.drop)).token(&shop.creator);
        lines.extend(columns(name, &request.header("accept", "text/csv").send().await.expect(200).text));
    }
    for (name, path, token) in [
        ("orders of a creator", "/v1/me/sales.csv", shop.creator.as_str()),
        ("shipments of a creator", "/v1/me/shipments.csv", shop.creator.as_str()),
        ("earnings of a creator", "/v1/me/earnings.csv", shop.creator.as_str()),
        ("journal", "/v1/me/journal.csv", shop.creator.as_str()),
        ("taxes", "/v1/me/taxes.csv", shop.creator.as_str()),
        ("earnings of all creators", "/v1/admin/earnings.csv", OPERATOR_TOKEN),
    ] {
        lines.extend(columns(name, &shop.node.get(path).token(token).send().await.expect(200).text));
    }
    keeps("exports.txt", &lines);
}

/// An OpenAPI document. Only what clients rely on is compared, not the names of operations and schemas, descriptions or
/// bounds.
struct ApiDocument(Value);

/// Who sends the described data: requests may get new optional fields, and responses must keep all fields.
#[derive(Clone, Copy, PartialEq)]
enum Writer {
    Caller,
    Node,
}

impl ApiDocument {
    fn lines(&self) -> Lines {
        let mut lines = Lines::new();
        for (path, methods) in entries(&self.0["paths"]) {
            // Names of path parameters are not part of the contract.
            let path: Vec<&str> = path.split('/').map(|part| if part.starts_with('{') { "{}" } else { part }).collect();
            for (method, operation) in entries(methods) {
                let name = format!("{} {}", method.to_uppercase(), path.join("/"));
                self.operation(&name, operation, &mut lines);
                // An export is described at its own path, and is also served without the suffix for `Accept: text/csv`.
                if let Some(list) = name.strip_suffix(".csv") {
                    self.operation(list, operation, &mut lines);
                }
            }
        }
        lines
    }

    fn operation(&self, name: &str, operation: &Value, lines: &mut Lines) {
        lines.insert(name.to_owned());
        if operation["security"].as_array().is_none_or(Vec::is_empty) {
            lines.insert(format!("{name} without a token"));
        }
        for parameter in list(&operation["parameters"]).filter(|parameter| parameter["in"] != "path") {
            let called = format!("{} {}", text(&parameter["in"]), text(&parameter["name"]));
            if parameter["required"] == true {
                lines.insert(format!("{name}{NEEDS}{called}"));
            }
            self.schema(&format!("{name} takes {called}"), &parameter["schema"], Writer::Caller, lines);
        }
        let body = &operation["requestBody"];
        if body["required"] == true {
            lines.insert(format!("{name}{NEEDS}a body"));
        }
        for (kind, content) in entries(&body["content"]) {
            self.schema(&format!("{name} takes {kind}"), &content["schema"], Writer::Caller, lines);
        }
        for (status, response) in entries(&operation["responses"]) {
            lines.insert(format!("{name} gives {status}"));
            for (kind, content) in entries(&response["content"]) {
                self.schema(&format!("{name} gives {status} {kind}"), &content["schema"], Writer::Node, lines);
            }
        }
    }

    fn schema(&self, here: &str, schema: &Value, writer: Writer, lines: &mut Lines) {
        lines.insert(here.to_owned());
        if writer == Writer::Node && !self.may_be_null(schema) {
            lines.insert(format!("{here}, never null"));
        }
        self.shape(here, schema, writer, lines);
    }

    fn shape(&self, here: &str, schema: &Value, writer: Writer, lines: &mut Lines) {
        let schema = self.resolved(schema);
        let ways = ["allOf", "anyOf", "oneOf"].into_iter().flat_map(|ways| list(&schema[ways]));
        ways.for_each(|way| self.shape(here, way, writer, lines));
        let kinds = list(&schema["type"]).chain(Some(&schema["type"]).filter(|kind| kind.is_string()));
        lines.extend(kinds.filter(|kind| **kind != "null").map(|kind| format!("{here}: {}", text(kind))));
        let values = list(&schema["enum"]).filter(|value| !value.is_null());
        lines.extend(values.map(|value| format!("{here} = {}", text(value))));
        for name in list(&schema["required"]).map(text) {
            lines.insert(match writer {
                Writer::Caller => format!("{here}{NEEDS}{name}"),
                Writer::Node => format!("{here} always has {name}"),
            });
        }
        for (name, property) in entries(&schema["properties"]) {
            self.schema(&format!("{here}/{name}"), property, writer, lines);
        }
        for (part, below) in [("items", "*"), ("additionalProperties", "?")] {
            if schema[part].is_object() {
                self.schema(&format!("{here}/{below}"), &schema[part], writer, lines);
            }
        }
    }

    /// Resolves a reference. None of our schemas is recursive.
    fn resolved<'a>(&'a self, schema: &'a Value) -> &'a Value {
        match schema["$ref"].as_str().and_then(|to| self.0.pointer(to.trim_start_matches('#'))) {
            Some(named) => self.resolved(named),
            None => schema,
        }
    }

    fn may_be_null(&self, schema: &Value) -> bool {
        let schema = self.resolved(schema);
        let is_null = |kind: &Value| kind == "null";
        is_null(&schema["type"])
            || list(&schema["type"]).any(is_null)
            || ["anyOf", "oneOf"].into_iter().flat_map(|ways| list(&schema[ways])).any(|way| self.may_be_null(way))
    }
}

fn entries(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

fn list(array: &Value) -> impl Iterator<Item = &Value> {
    array.as_array().into_iter().flatten()
}

fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

#[test]
fn only_contractual_parts_of_the_document_are_compared() {
    let described = |parameters: Value, kinds: Value, required: Value| {
        let order = json!({"type": "object", "required": required, "properties": {
            "id": {"type": "string"}, "sku": {"type": kinds}, "status": {"enum": ["paid", "sent"]},
        }});
        let response = json!({"content": {"application/json": {"schema": {"$ref": "#/components/schemas/Order"}}}});
        let operation = json!({"summary": "An order.", "parameters": parameters, "responses": {"200": response}});
        let paths = json!({"/v1/orders/{id}": {"get": operation}});
        ApiDocument(json!({"paths": paths, "components": {"schemas": {"Order": order}}})).lines()
    };
    let wait = json!({"name": "wait", "in": "query", "schema": {"type": "string"}});
    let released = described(json!([wait]), json!("string"), json!(["id"]));
    assert!(broken(&released, &described(json!([wait]), json!("string"), json!(["id", "sku"]))).is_empty());
    let here = "GET /v1/orders/{} gives 200 application/json";
    let looser = broken(&released, &described(json!([wait]), json!(["string", "null"]), json!([])));
    assert_eq!(looser, [format!("gone: {here} always has id"), format!("gone: {here}/sku, never null")]);
    let new = json!({"name": "as", "in": "query", "required": true, "schema": {"type": "string"}});
    let stricter = broken(&released, &described(json!([new]), json!("string"), json!(["id"])));
    let expected = [
        "gone: GET /v1/orders/{} takes query wait",
        "gone: GET /v1/orders/{} takes query wait: string",
        "was not asked for: GET /v1/orders/{} needs query as",
    ];
    assert_eq!(stricter, expected);
}

#[test]
fn only_enums_of_released_responses_are_closed() {
    let described = |properties: Value| {
        let body = json!({"content": {"application/json": {"schema": {"properties": properties}}}});
        let operation = json!({"requestBody": body, "responses": {"200": body}});
        ApiDocument(json!({"paths": {"/v1/orders": {"post": operation}}})).lines()
    };
    let released = described(json!({
        "status": {"enum": ["paid"]},
        "types_off": {"items": {"enum": ["order.paid"]}},
    }));
    let offered = described(json!({
        "status": {"enum": ["paid", "sent"]},
        "types_off": {"items": {"enum": ["order.paid", "order.sent"]}},
        "delivery": {"enum": ["sent"]},
    }));
    assert_eq!(
        added_response_values(&released, &offered),
        ["the enum is closed, add a field instead: POST /v1/orders gives 200 application/json/status = sent"]
    );
}

/// Handlers guard the features of the next state version in this way.
#[tokio::test]
async fn a_feature_is_refused_until_the_cluster_has_activated_it() {
    let node = Node::new();
    let feature = livedrop_domain::Feature::Picks;
    node.backend.activate_version(feature.version() as u8 - 1);
    let refusal = node.state.require(feature).expect_err("the feature is not active");
    assert_eq!(refusal.code().name, "wrong_status");

    node.backend.activate_latest_version();
    assert!(node.state.require(feature).is_ok());
}
