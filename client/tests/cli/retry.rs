//! The retry policy, against faulty nodes.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use crate::support::{Cluster, closed_endpoint};
use livedrop_client::{Client, Error, IdempotencyKey, Policy};
use livedrop_in_process_shop::{Fault, PASSWORD, photo, text_at};
use livedrop_proto::rest::accounts::{CreateAccount, PublicRole};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpListener;

fn client(endpoints: &str) -> Client {
    let quick = Policy { first_pause: Duration::from_millis(1), ..Policy::default() };
    Client::new(endpoints.parse().unwrap()).with_policy(quick)
}

fn new_account() -> CreateAccount {
    let [email, password, display_name] = ["ada@example.com", "marble heron 4 compass", "Ada"].map(String::from);
    CreateAccount { email, password, display_name, role: PublicRole::Buyer }
}

/// A client of Ada that tries these endpoints.
fn ada(cluster: &Cluster, endpoints: &str) -> Client {
    client(endpoints).with_token(cluster.token("ada"))
}

/// A proxy without a reachable node, which responds with an HTML error page.
const PROXY_ERROR: &str = "HTTP/1.1 503 Service Unavailable\r\nServer: Proxy\r\nContent-Type: text/html\r\n\
                           Content-Length: 14\r\nConnection: close\r\n\r\n<html> </html>";

/// A node that fails.
const NODE_FAULT: &str = "HTTP/1.1 500 Internal Server Error\r\nContent-Type: application/problem+json\r\n\
                          Connection: close\r\n\r\n{\"type\":\"/problems/internal\",\"title\":\"\",\"status\":500,\
                          \"detail\":\"\",\"code\":\"internal\",\"request_id\":\"\"}";

const OUTCOME_UNKNOWN: &str = "HTTP/1.1 503 Service Unavailable\r\nContent-Type: application/problem+json\r\n\
                               Connection: close\r\n\r\n{\"type\":\"\",\"title\":\"\",\"status\":503,\
                               \"detail\":\"\",\"code\":\"outcome_unknown\",\"request_id\":\"\"}";

const UNAUTHENTICATED: &str = "HTTP/1.1 401 Unauthorized\r\nContent-Type: application/problem+json\r\n\
                               Connection: close\r\n\r\n{\"type\":\"\",\"title\":\"\",\"status\":401,\
                               \"detail\":\"\",\"code\":\"unauthenticated\",\"request_id\":\"\"}";

/// A server that answers each request with this text, closes the connection, and counts the requests.
async fn server_with(answer: &'static str) -> (String, Arc<AtomicUsize>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let (endpoint, request_count) =
        (format!("http://{}", listener.local_addr().unwrap()), Arc::<AtomicUsize>::default());
    let count = request_count.clone();
    tokio::spawn(async move {
        loop {
            let (mut stream, _) = listener.accept().await.unwrap();
            let _ = stream.read(&mut [0; 4096]).await;
            count.fetch_add(1, Ordering::Relaxed);
            let _ = stream.write_all(answer.as_bytes()).await;
            let _ = stream.shutdown().await;
        }
    });
    (endpoint, request_count)
}

/// A node that reads requests and closes the connection.
async fn hanging_node() -> String {
    server_with("").await.0
}

#[tokio::test]
async fn an_unknown_outcome_is_retried_at_the_only_node_that_knows_the_token() {
    let (own, own_count) = server_with(OUTCOME_UNKNOWN).await;
    let (other, other_count) = server_with(UNAUTHENTICATED).await;
    let client = client(&format!("{own},{other}")).with_policy(Policy { attempts: 4, ..Policy::default() });

    let error = client.call(op::PauseDrop::new("drp_1")).await.unwrap_err();
    assert_eq!(error.code(), Some(code::OUTCOME_UNKNOWN));
    assert_eq!([own_count, other_count].map(|count| count.load(Ordering::Relaxed)), [3, 1]);
}

#[tokio::test]
async fn proxy_errors_are_retried_for_idempotent_requests_only() {
    let (endpoint, request_count) = server_with(PROXY_ERROR).await;
    let client = client(&endpoint).with_policy(Policy { attempts: 3, ..Policy::default() });
    let error = client.call(op::CancelOrder::new("ord_1")).await.unwrap_err();
    assert_eq!((error.status(), request_count.swap(0, Ordering::Relaxed)), (Some(503), 1), "it may have been applied");
    let Error::Refused(refusal) = client.call(op::ReadCluster::new()).await.unwrap_err() else {
        panic!("the proxy responds")
    };
    assert_eq!(refusal.problem.detail, "A proxy in front of the nodes responded (Proxy)");
    assert_eq!(request_count.load(Ordering::Relaxed), 3);
}

#[tokio::test]
async fn a_request_ends_when_it_is_to_wait_for_ages() {
    let answer = "HTTP/1.1 503 Service Unavailable\r\nRetry-After: 18446744073709551615\r\nConnection: close\r\n\r\n";
    let error = client(&server_with(answer).await.0).call(op::ReadCluster::new()).await.unwrap_err();
    assert_eq!(error.retry_after(), Some(Duration::from_secs(u64::MAX)));
}

#[tokio::test]
async fn an_unreachable_node_is_skipped() {
    let cluster = Cluster::selling(1, 1).await;
    let client = ada(&cluster, &format!("{},{}", closed_endpoint().await, cluster.endpoints));
    let placed = client.sales().place_order(&cluster.order(), &IdempotencyKey::random()).await.unwrap();
    assert_eq!(placed.body.drop_id, cluster.with_ids("drp_1"));
    assert!(!placed.replayed);
}

#[tokio::test]
async fn an_unreachable_cluster_names_every_node() {
    let (one, other) = (closed_endpoint().await, closed_endpoint().await);
    let client = client(&format!("{one},{other}")).with_policy(Policy { attempts: 3, ..Policy::default() });
    let error = client.call(op::ReadCluster::new()).await.unwrap_err();
    assert!(matches!(error, Error::Unreachable { .. }), "{error:?}");
    let text = error.to_string();
    assert!(text.contains(&one) && text.contains(&other), "{text}");
    assert_eq!(text.matches("refused").count(), 2, "{text}");
}

#[tokio::test]
async fn a_node_without_a_quorum_says_why_although_the_others_are_unreachable() {
    let cluster = Cluster::selling(5, 1).await;
    cluster.inject(Fault::Refuse(503, code::NO_QUORUM).on("POST /v1/orders"));
    let twice = Policy { attempts: 2, ..Policy::default() };
    let client = ada(&cluster, &format!("{},{}", cluster.endpoints, closed_endpoint().await)).with_policy(twice);
    let error = client.sales().place_order(&cluster.order(), &IdempotencyKey::random()).await.unwrap_err();
    assert_eq!(error.code(), Some(code::NO_QUORUM), "{error:?}");
    assert_eq!(cluster.count("POST /v1/orders"), 1);
}

#[tokio::test]
async fn a_purchase_without_a_response_is_retried_with_the_same_key() {
    let cluster = Cluster::selling(5, 1).await;
    let client = ada(&cluster, &format!("{},{}", hanging_node().await, cluster.endpoints));
    cluster.inject(Fault::ApplyThenRefuse(503, code::OUTCOME_UNKNOWN).on("POST /v1/orders").times(1));
    let placed = client.sales().place_order(&cluster.order(), &IdempotencyKey::random()).await.unwrap();
    assert!(placed.replayed);
    assert_eq!(cluster.held().await, 1, "the order was placed once");
    let ids = cluster.sent_headers("POST /v1/orders", "x-request-id");
    assert_eq!(ids.len(), 2);
    assert_eq!(ids[0], ids[1], "all attempts have the same request id");
}

#[tokio::test]
async fn an_unknown_purchase_outcome_is_reported_whatever_later_attempts_say() {
    let cluster = Cluster::selling(5, 1).await;
    cluster.inject(Fault::Refuse(503, code::NO_QUORUM).on("POST /v1/orders"));
    for next in [closed_endpoint().await, cluster.endpoints.clone(), server_with(NODE_FAULT).await.0] {
        let twice = Policy { attempts: 2, ..Policy::default() };
        let client = ada(&cluster, &format!("{},{next}", hanging_node().await)).with_policy(twice);
        let error = client.sales().place_order(&cluster.order(), &IdempotencyKey::random()).await.unwrap_err();
        assert!(matches!(error, Error::Unanswered { .. }), "{next}: {error:?}");
    }
    assert_eq!(cluster.count("POST /v1/orders"), 1);
}

#[tokio::test]
async fn a_write_gets_a_key_and_is_retried() {
    let cluster = Cluster::with_nodes(1).await;
    let endpoints = format!("{},{}", hanging_node().await, cluster.endpoints);
    client(&endpoints).call(op::CreateAccount::new(new_account())).await.unwrap();
    assert_eq!(cluster.sent_headers("POST /v1/accounts", "idempotency-key").len(), 1);
    assert_eq!(cluster.count("POST /v1/accounts"), 1);
}

/// A route that ignores the key which the client relies on would apply a retry again.
#[tokio::test]
async fn the_operations_that_are_repeated_with_a_key_are_those_whose_routes_take_one() {
    let cluster = Cluster::with_nodes(1).await;
    let document = client(&cluster.endpoints).call(op::ReadOpenApiDocument::new()).await.unwrap();
    for op::Definition { name, method, path, repeat, .. } in op::signatures().map(|signature| &signature.definition) {
        let route = &document["paths"][*path][method.as_str().to_lowercase()];
        let mut parameters = route["parameters"].as_array().into_iter().flatten();
        let takes_key = parameters.any(|parameter| parameter["name"] == "Idempotency-Key");
        assert_eq!(takes_key, *repeat == op::Repeat::WithKey, "{name}");
    }
}

#[tokio::test]
async fn a_write_stays_unknown_when_its_token_ends_before_the_retry() {
    let cluster = Cluster::selling(5, 1).await;
    let client = client(&format!("{},{}", hanging_node().await, cluster.endpoints)).with_token("stale");
    let error = client.call(op::PauseDrop::new(&cluster.with_ids("drp_1"))).await.unwrap_err();
    assert!(matches!(error, Error::Unanswered { .. }), "who signs in and repeats it could do it twice: {error:?}");
    assert_eq!(cluster.count("POST /v1/drops/drp_1/pause"), 1);
}

#[tokio::test]
async fn a_picture_without_a_response_is_not_uploaded_again() {
    let cluster = Cluster::selling(5, 1).await;
    let client = ada(&cluster, &format!("{},{}", hanging_node().await, cluster.endpoints));
    let error = client.call(op::UploadPicture::new(photo(4).into())).await.unwrap_err();
    assert!(matches!(error, Error::Unanswered { .. }), "{error:?}");
    assert!(cluster.requests().is_empty());
    // The client has turned to the next node meanwhile.
    assert_eq!(client.call(op::UploadPicture::new(photo(4).into())).await.unwrap().width, 4);
}

#[tokio::test]
async fn a_token_refresh_without_a_response_is_retried() {
    let cluster = Cluster::selling(5, 1).await;
    let client = client(&format!("{},{}", hanging_node().await, cluster.endpoints));
    client.refresh(&text_at(&cluster.sign_in("ada").await, "refresh_token")).await.unwrap();
    assert_eq!(cluster.count("POST /v1/sessions/refresh"), 1);
}

#[tokio::test]
async fn an_interrupted_token_refresh_can_be_repeated_by_another_process() {
    let cluster = Cluster::selling(5, 1).await;
    for token in ["rt_once", "rt_once", "rt_other"] {
        // Each client stands for a process. Only what it sends matters.
        let _ = client(&cluster.endpoints).refresh(token).await;
    }
    let keys = cluster.sent_headers("POST /v1/sessions/refresh", "idempotency-key");
    let [first, again, other] = &keys[..] else { panic!("{keys:?}") };
    assert!(first == again && first != other, "{keys:?}");
    assert!(!first.contains("once"), "the key may be in the logs of a proxy");
}

#[tokio::test]
async fn a_request_that_waits_for_a_change_may_take_longer_than_others() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let endpoint = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(async move {
        let (mut stream, _) = listener.accept().await.unwrap();
        let _ = stream.read(&mut [0; 4096]).await;
        // The order does not change for as long as the node may wait.
        let change = std::future::pending::<()>();
        let _ = tokio::time::timeout(Duration::from_secs(1), change).await;
        let _ = stream.write_all(b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\n{}").await;
    });
    let client = Client::with_timeout(endpoint.parse().unwrap(), Duration::from_millis(500));
    let error = client.sales().changed_order("ord_1", Duration::from_secs(1)).await.unwrap_err();
    assert!(matches!(error, Error::Unreadable { .. }), "its answer, which is no order, has arrived: {error:?}");
}

#[tokio::test]
async fn a_sign_in_without_a_response_is_retried() {
    let cluster = Cluster::selling(5, 1).await;
    let client = client(&format!("{},{}", hanging_node().await, cluster.endpoints));
    client.sign_in("ada@demo.example", PASSWORD).await.unwrap();
    assert_eq!(cluster.count("POST /v1/sessions"), 1);
}

#[tokio::test]
async fn a_read_without_a_response_is_retried() {
    let cluster = Cluster::selling(5, 1).await;
    let client = client(&format!("{},{}", hanging_node().await, cluster.endpoints));
    assert_eq!(client.call(op::ReadCluster::new()).await.unwrap().cluster_id, "shop");
}

#[tokio::test]
async fn requests_without_a_quorum_are_retried_until_the_policy_ends() {
    let cluster = Cluster::selling(5, 1).await;
    cluster.inject(Fault::Refuse(503, code::NO_QUORUM).on("POST /v1/orders").times(3));
    let client = ada(&cluster, &cluster.endpoints);
    client.sales().place_order(&cluster.order(), &IdempotencyKey::random()).await.unwrap();
    assert_eq!(cluster.count("POST /v1/orders"), 4);

    cluster.inject(Fault::Refuse(503, code::NO_QUORUM).on("POST /v1/orders"));
    let short = client.with_policy(Policy { attempts: 5, ..Policy::default() });
    let error = short.sales().place_order(&cluster.order(), &IdempotencyKey::random()).await.unwrap_err();
    assert_eq!(error.code(), Some(code::NO_QUORUM));
    assert_eq!(cluster.count("POST /v1/orders"), 9);
}

#[tokio::test]
async fn a_refusal_is_final() {
    let cluster = Cluster::selling(0, 2).await;
    let error = ada(&cluster, &cluster.endpoints)
        .sales()
        .place_order(&cluster.order(), &IdempotencyKey::random())
        .await
        .unwrap_err();
    assert_eq!((error.status(), error.code()), (Some(409), Some(code::SOLD_OUT)));
    assert_eq!(cluster.sent_headers("POST /v1/orders", "x-request-id"), [error.request_id()]);
    assert_eq!(cluster.count("POST /v1/orders"), 1);
}
