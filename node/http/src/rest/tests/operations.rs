//! Checks that the operations in `livedrop-proto` are exactly those of the OpenAPI document.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_proto::rest::operations::{Signature, signatures};
use serde_json::{Value, json};

use super::Node;

const JSON: &str = "application/json";

/// The operations of the document, by method and path.
async fn documented() -> BTreeMap<String, Value> {
    let document = Node::new().get("/openapi.json").send().await.expect(200).json();
    let mut operations = BTreeMap::new();
    for (path, item) in document["paths"].as_object().expect("there are paths") {
        for (method, operation) in item.as_object().expect("a path has methods") {
            operations.insert(format!("{} {path}", method.to_uppercase()), operation.clone());
        }
    }
    operations
}

/// Each definition that the document has too: its route, signature and description.
async fn pairs() -> Vec<(String, &'static Signature, Value)> {
    let mut documented = documented().await;
    let pair = |signature: &'static Signature| {
        let (route, operation) = documented.remove_entry(&route(signature))?;
        Some((route, signature, operation))
    };
    signatures().filter_map(pair).collect()
}

fn route(signature: &Signature) -> String {
    format!("{} {}", signature.definition.method, signature.definition.path)
}

/// A reference to the schema of a Rust type: `List<drops::Drop>` is `List_Drop`.
fn schema_of(rust_type: &str) -> Value {
    let names = rust_type.trim_end_matches('>').split('<').filter_map(|path| path.rsplit("::").next());
    let name = names.map(str::trim).collect::<Vec<_>>().join("_");
    json!({"$ref": format!("#/components/schemas/{name}")})
}

/// What callers have to know of the query parameters, by name. The document has more, such as the patterns of ids.
fn query_parameters(parameters: &Value) -> BTreeMap<String, Value> {
    let in_query = parameters.as_array().into_iter().flatten().filter(|parameter| parameter["in"] == "query");
    let essentials = |parameter: &Value| {
        let schema = &parameter["schema"];
        let facts = json!({"required": parameter["required"], "type": schema["type"], "enum": schema["enum"]});
        (parameter["name"].to_string(), facts)
    };
    in_query.map(essentials).collect()
}

#[tokio::test]
async fn definitions_and_document_have_the_same_operations() {
    let documented: BTreeSet<String> = documented().await.into_keys().collect();
    let mut defined = BTreeSet::new();
    let mut names = BTreeSet::new();
    for signature in signatures() {
        assert!(defined.insert(route(signature)), "{} is defined twice", route(signature));
        assert!(names.insert(signature.definition.name), "two operations are named {}", signature.definition.name);
    }
    let undefined: Vec<_> = documented.difference(&defined).collect();
    assert!(undefined.is_empty(), "not defined in proto/src/rest/operations: {undefined:?}");
    let undocumented: Vec<_> = defined.difference(&documented).collect();
    assert!(undocumented.is_empty(), "defined, but not in the OpenAPI document: {undocumented:?}");
}

#[test]
fn path_parameters_are_those_of_the_path_in_its_order() {
    for signature in signatures() {
        let placeholders = signature.definition.path.split('{').filter_map(|part| Some(part.split_once('}')?.0));
        assert_eq!(signature.path_parameters, placeholders.collect::<Vec<_>>(), "{}", route(signature));
    }
}

#[tokio::test]
async fn queries_have_the_documented_parameters() {
    for (route, signature, operation) in pairs().await {
        let defined: Vec<_> = signature.queries.iter().flat_map(|parameters| parameters()).collect();
        assert_eq!(query_parameters(&json!(defined)), query_parameters(&operation["parameters"]), "{route}");
    }
}

#[tokio::test]
async fn bodies_have_the_documented_schemas() {
    for (route, signature, operation) in pairs().await {
        let content = &operation["requestBody"]["content"];
        match (signature.body, signature.media_type) {
            (None, _) => assert!(content.is_null(), "{route} takes {content}"),
            (Some(_), Some(media_type)) => assert!(content[media_type].is_object(), "{route} takes {content}"),
            (Some(body), None) => assert_eq!(content[JSON]["schema"], schema_of(body), "{route}"),
        }
    }
}

#[tokio::test]
async fn successful_responses_have_the_documented_schemas() {
    for (route, signature, operation) in pairs().await {
        let responses = operation["responses"].as_object().expect("an operation has responses");
        let successes: Vec<_> = responses.iter().filter(|(status, _)| status.starts_with('2')).collect();
        assert!(!successes.is_empty(), "{route} never succeeds");
        for (status, response) in successes {
            let content = &response["content"];
            let agrees = match signature.response {
                "()" => content.is_null(),
                "Raw" => content.is_object() && content[JSON].is_null(),
                "serde_json::Value" => content[JSON].is_object(),
                response => content[JSON]["schema"] == schema_of(response),
            };
            assert!(agrees, "{route} is defined to return {}, but {status} has {content}", signature.response);
        }
    }
}
