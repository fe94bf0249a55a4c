//! Tests of what all routes have in common.

use std::convert::Infallible;
use std::sync::Arc;

use axum::body::Body;
use bytes::Bytes;
use futures_util::future::FutureExt;
use futures_util::stream;
use livedrop_api::server::{PREFETCH_IN_FLIGHT, RequestLimits, SESSIONS_AT_ONCE};
use livedrop_consensus::backend::Backend;
use livedrop_consensus::propose::ProposeError;
use serde_json::json;

use crate::fixture::{Node, OPERATOR_TOKEN};

#[tokio::test]
async fn every_response_has_request_id_node_and_index() {
    let node = Node::new();
    let buyer = node.account("ada", "buyer").await;
    for call in [
        node.get("/v1/me").token(&buyer),
        node.get("/v1/products"),
        node.get("/nowhere"),
        node.get("/livez"),
        node.call("POST", "/v1/me"),
        node.get("/v1/me"),
    ] {
        let response = call.header("x-request-id", "test-0001").send().await;
        assert_eq!(response.header("x-request-id"), "test-0001");
        assert_eq!(response.header("livedrop-node"), "1");
        assert_eq!(response.header("livedrop-leader"), "1");
        assert_eq!(response.header("x-content-type-options"), "nosniff");
        assert!(response.header("livedrop-index").parse::<u64>().is_ok());
    }
    assert!(node.get("/livez").send().await.header("x-request-id").starts_with("req_"));
}

#[tokio::test]
async fn trace_context_is_propagated() {
    let node = Node::new();
    let given = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
    let response = node.get("/livez").header("traceparent", given).send().await;
    assert!(response.header("traceparent").starts_with("00-4bf92f3577b34da6a3ce929d0e0e4736-"));
    assert_ne!(response.header("traceparent"), given);
    assert!(!node.get("/livez").send().await.has("traceparent"));
}

#[tokio::test]
async fn unknown_paths_and_methods_are_problems() {
    let node = Node::new();
    node.get("/v1/nothing").send().await.expect_problem(404, "not_found");
    for path in ["/v1/products/prd_nonsense", "/v1/drops/ord_01KAS0FJX0D2W8NMC0D3F5H7KA", "/v1/creators/%00"] {
        node.get(path).send().await.expect_problem(404, "not_found");
    }
    let response = node.call("PUT", "/v1/products").send().await;
    assert!(["GET", "POST"].iter().all(|method| response.header("allow").contains(method)));
    response.expect_problem(405, "method_not_allowed");
}

#[tokio::test]
async fn a_large_body_is_read_only_from_creators_and_operators() {
    let node = Node::new();
    let (buyer, creator) = (node.account("bo", "buyer").await, node.account("cora", "creator").await);
    // Only if it is read does its end show that it is too large.
    let parts = || [100_000, 2 << 20].map(|bytes| Ok::<_, Infallible>(Bytes::from(vec![b' '; bytes])));
    let import = || node.call("POST", "/v1/drops/drp_1/shipments").body(Body::from_stream(stream::iter(parts())));
    import().send().await.expect_problem(401, "unauthenticated");
    import().token("guess").send().await.expect_problem(401, "unauthenticated");
    import().token(&buyer).send().await.expect_problem(403, "forbidden");
    import().token(&creator).send().await.expect_problem(413, "body_too_large");
}

#[tokio::test]
async fn a_busy_node_refuses_to_serve_pages_ahead_of_a_click() {
    let node = Node::new();
    let _all = node.service.session_slots.acquire_many(SESSIONS_AT_ONCE as u32).await.expect("it is never closed");
    let work = |_| Box::pin(node.post("/v1/sessions/refresh", json!({"refresh_token": "none"})).send());
    let mut in_work: Vec<_> = (0..PREFETCH_IN_FLIGHT).map(work).collect();
    for request in &mut in_work {
        assert!(request.as_mut().now_or_never().is_none());
    }
    // Visitors of the sign-in page wait in line too, and are not among those requests.
    let _permit = node.take_permit().await;
    let mut visitor = Box::pin(node.take_permit());
    assert!(visitor.as_mut().now_or_never().is_none());
    let ahead = || node.get("/").header("sec-purpose", "prefetch;prerender").send();
    ahead().await.expect_problem(503, "overloaded");
    node.get("/").send().await.expect(200);
    in_work.pop();
    ahead().await.expect(200);
}

#[tokio::test]
async fn those_who_come_back_wait_in_line_and_keep_nobody_from_reading() {
    let mut node = Node::new();
    node.service = Arc::new(node.state.service(RequestLimits { in_flight: 1, ..RequestLimits::default() }));
    let all = node.service.session_slots.acquire_many(SESSIONS_AT_ONCE as u32).await.expect("it is never closed");
    let mut renewal = Box::pin(node.post("/v1/sessions/refresh", json!({"refresh_token": "none"})).send());
    assert!(renewal.as_mut().now_or_never().is_none());
    node.get("/v1/products").send().await.expect(200);
    drop(all);
    renewal.await.expect_problem(401, "unauthenticated");
}

#[tokio::test]
async fn a_node_that_takes_no_more_requests_answers_its_probes() {
    let mut node = Node::new();
    node.service = Arc::new(node.state.service(RequestLimits { in_flight: 0, ..RequestLimits::default() }));
    node.get("/v1/products").send().await.expect_problem(503, "overloaded");
    for probe in ["/livez", "/readyz", "/metrics"] {
        node.get(probe).send().await.expect(200);
    }
}

#[tokio::test]
async fn a_page_knows_the_id_of_its_request() {
    // Browsers send none.
    let page = Node::new().get("/header/x-request-id").send().await.expect(200);
    assert_eq!(page.text, page.header("x-request-id"));
}

#[tokio::test]
async fn oversized_requests_are_rejected() {
    let node = Node::new();
    let long = "x".repeat(65 << 10);
    node.post("/v1/accounts", json!({"email": long})).send().await.expect_problem(413, "body_too_large");
    let declared = node.call("POST", "/v1/accounts").header("content-length", "70000");
    declared.send().await.expect_problem(413, "body_too_large");
    node.get(&format!("/v1/products?tag={}", &long[..9_000])).send().await.expect_problem(414, "uri_too_long");
    node.get("/v1/products").header("x-long", &long[..17_000]).send().await.expect_problem(431, "header_too_large");
}

#[tokio::test]
async fn invalid_bodies_are_rejected() {
    let node = Node::new();
    let post = || node.call("POST", "/v1/accounts");
    post().send().await.expect_problem(400, "bad_request");
    post().body("{\"email\":").send().await.expect_problem(400, "bad_request");
    post().header("content-type", "text/xml").body("<a/>").send().await.expect_problem(415, "unsupported_media_type");
    let mut body = json!({"email": "a@b.c", "password": "x", "display_name": "A", "role": "buyer", "balance": 5});
    node.post("/v1/accounts", body.clone()).send().await.expect_invalid_fields(&["/balance"]);
    body["role"] = json!("operator");
    body.as_object_mut().expect("a valid value").remove("balance");
    node.post("/v1/accounts", body.clone()).send().await.expect_invalid_fields(&["/role"]);
    body["role"] = json!("buyer");
    body["email"] = json!("nobody");
    node.post("/v1/accounts", body).send().await.expect_invalid_fields(&["/email", "/password"]);
}

#[tokio::test]
async fn invalid_parameters_are_rejected() {
    let node = Node::new();
    node.get("/v1/products?limit=many").send().await.expect_problem(400, "bad_request");
    node.get("/v1/products?color=red").send().await.expect_problem(400, "bad_request");
    node.get("/v1/products?cursor=AAAA").send().await.expect_problem(400, "bad_request");
    node.get("/v1/drops?status=gone").send().await.expect_problem(400, "bad_request");
    node.get("/v1/products?limit=0").send().await.expect_invalid_fields(&["limit"]);
    node.get("/v1/products?limit=101").send().await.expect_invalid_fields(&["limit"]);
    node.get("/v1/products").header("livedrop-min-index", "soon").send().await.expect_problem(400, "bad_request");
}

#[tokio::test]
async fn without_a_quorum_only_local_reads_succeed() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 5})).await;
    let path = format!("/v1/drops/{drop}");
    for (why, code, retry_after) in [
        (ProposeError::NoQuorum, "no_quorum", "1"),
        (ProposeError::Unknown, "outcome_unknown", "1"),
        (ProposeError::Overloaded, "overloaded", "1"),
        (ProposeError::DiskFull, "disk_full", "5"),
    ] {
        node.backend.fail_with(Some(why));
        let response = node.buy(&creator, &drop, 1, "key").send().await;
        assert_eq!(response.header("retry-after"), retry_after);
        assert!(!response.has("livedrop-leader"));
        response.expect_problem(503, code);
        node.get(&path).send().await.expect_problem(503, "no_quorum");
        node.get(&format!("{path}?consistency=local")).send().await.expect(200);
        node.get("/v1/drops").send().await.expect(200);
        node.get("/v1/me").token(&creator).send().await.expect(200);
    }
    node.backend.fail_with(None);
    node.buy(&creator, &drop, 1, "key").send().await.expect(201);
}

#[tokio::test]
async fn reads_wait_for_the_minimum_index() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    node.backend.freeze_reads();
    let product = node.product(&creator).await;
    let (path, index) =
        (format!("/v1/products/{}", product.text_at("id")), product.header("livedrop-index").to_owned());
    node.get(&path).send().await.expect_problem(404, "not_found");
    let seen = node.get(&path).header("livedrop-min-index", &index).send().await.expect(200);
    assert_eq!(seen.header("livedrop-index"), index);
    for beyond in [node.backend.applied() + 1, 999_999, u64::MAX].map(|index| index.to_string()) {
        node.get(&path).header("livedrop-min-index", &beyond).send().await.expect_problem(400, "bad_request");
    }
    // The search index may lag far behind the log, so the request waits for a slightly higher index.
    node.get("/v1/search").header("livedrop-min-index", "999999").send().await.expect_problem(400, "bad_request");
    node.backend.freeze_reads();
    node.backend.fail_with(Some(ProposeError::NoQuorum));
    node.get(&path).header("livedrop-min-index", &index).send().await.expect(200);
    node.get(&path).header("livedrop-min-index", "999999").send().await.expect_problem(503, "behind");
}

#[tokio::test]
async fn health_lists_failing_checks() {
    let node = Node::new();
    assert_eq!(node.get("/readyz").send().await.expect(200).text, "ok");
    assert!(node.get("/readyz?verbose").send().await.expect(200).text.contains("[+]leader ok"));
    node.backend.fail_with(Some(ProposeError::NoQuorum));
    let response = node.get("/readyz").send().await.expect(503);
    assert!(response.text.contains("[-]leader failed: no leader is known"), "{}", response.text);
    node.get("/readyz?exclude=leader").send().await.expect(200);
    node.get("/livez").send().await.expect(200);
    node.state.drain(true);
    node.get("/readyz?exclude=leader").send().await.expect(503);
    node.get("/v1/cluster").send().await.expect(200);
}

#[tokio::test]
async fn only_operators_and_private_networks_get_the_addresses_of_the_nodes() {
    let node = Node::new();
    let buyer = node.account("ada", "buyer").await;
    let from = |client: &str| node.get("/v1/cluster").with_peer(client);

    for (request, address) in [
        (from("1.2.3.4"), ""),
        (from("1.2.3.4").token(&buyer), ""),
        (from("1.2.3.4").token(OPERATOR_TOKEN), "http://127.0.0.1:8081"),
        (from("10.0.0.7"), "http://127.0.0.1:8081"),
    ] {
        assert_eq!(request.send().await.expect(200).json()["nodes"][0]["http"], address);
    }
}

#[tokio::test]
async fn metrics_are_collected_on_request() {
    let node = Node::new();
    let line = |node: &Node| format!("livedrop_raft_applied_index {}", node.backend.applied());
    for name in ["ada", "bob"] {
        let before = line(&node);
        node.account(name, "buyer").await;
        let response = node.get("/metrics").send().await.expect(200);
        assert_eq!(response.header("content-type"), "text/plain; version=0.0.4; charset=utf-8");
        let shows = |line: &str| response.text.lines().any(|shown| shown == line);
        assert!(shows(&line(&node)) && !shows(&before), "{}", response.text);
    }
}
