//! Responses with fields and enum values that this version does not know.

use axum::Router;
use axum::routing::get;
use livedrop_client::Client;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sellers::{Ground, SubjectKind};
use serde_json::json;

use crate::support::serve;

#[tokio::test]
async fn an_unknown_enum_value_leaves_the_response_readable() {
    let response = json!({
        "subject_id": "drp_1",
        "kind": "drop",
        "name": "Poster",
        "creator_id": "usr_1",
        "ground": "court_order",
        "court": "Dresden",
        "reason": "Copies",
        "created_at": "2026-11-23T13:18:00.000Z",
    });
    let respond = move || std::future::ready(response.to_string());
    let url = serve(Router::new().route("/v1/admin/takedowns/drp_1", get(respond))).await;

    let takedown = Client::new(url.parse().unwrap()).call(op::ReadTakedown::new("drp_1")).await.unwrap();
    assert_eq!(takedown.ground, Ground::Unknown);
    assert_eq!(takedown.kind, SubjectKind::Drop);
    assert_eq!(takedown.reason, "Copies");
}
