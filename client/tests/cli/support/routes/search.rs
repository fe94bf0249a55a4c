//! Search, which finds a product at once by its quoted name.

use axum::extract::{Query, State};
use axum::http::HeaderMap;
use axum::routing::get;
use axum::{Json, Router};
use livedrop_proto::rest::MIN_INDEX_HEADER;
use livedrop_proto::rest::search::SearchProducts;
use serde_json::{Value, json};

use super::{NOW, Node};

pub(super) fn routes() -> Router<Node> {
    Router::new()
        .route("/v1/search", get(search))
        .route("/v1/search/suggest", get(async || Json(json!({"items": [], "indexed_index": "0"}))))
}

async fn search(State(node): State<Node>, headers: HeaderMap, Query(query): Query<SearchProducts>) -> Json<Value> {
    let mut shop = node.shop.lock().unwrap();
    let min_index = headers.get(MIN_INDEX_HEADER).map_or(0, |index| index.to_str().unwrap().parse().unwrap());
    shop.search_min_indexes.insert(min_index);
    let name = query.q.as_deref().unwrap_or_default().trim_matches('"');
    let mut items: Vec<Value> = shop.products.iter().filter(|product| product["name"] == name).cloned().collect();
    for item in &mut items {
        (item["creator_name"], item["highlights"]) = (json!("Ada"), json!({}));
    }
    Json(json!({"total": items.len(), "items": items, "has_more": false, "indexed_index": "0", "server_time": NOW}))
}
