//! A request that waits for its own client takes nothing that another one needs. Over HTTP/1.1, on real sockets.

use std::sync::Arc;
use std::time::Duration;

use futures_util::FutureExt;
use futures_util::future::select_all;
use livedrop_api::server::{ConnectionLimit, Timeouts};
use livedrop_api::{RequestLimits, TrustedProxies};
use livedrop_config::ClientAddress;
use serde_json::json;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

use crate::connections::{TestServer, start_with_service};
use crate::fixture::Node;
use crate::full_node::{assert_open, idle_connection, send, status};

/// The host of the trusted proxy.
const PROXY: u8 = 200;

/// A node that works on four requests at once. Nothing times out.
async fn start(connections: usize) -> (Node, TestServer) {
    let proxy = format!("127.0.1.{PROXY}").parse().unwrap();
    let proxies = TrustedProxies::new(vec![proxy], ClientAddress::XForwardedFor);
    let mut node = Node::new();
    node.service = Arc::new(node.state.service(RequestLimits { in_flight: 4, proxies, ..RequestLimits::default() }));

    let (hour, connections) = (Duration::from_secs(3_600), ConnectionLimit::new(connections));
    let timeouts = Timeouts { head: hour, body: hour, idle: hour, connections, ..Timeouts::default() };
    let server = start_with_service(node.service.clone(), timeouts).await;
    (node, server)
}

/// A request that stops after the first byte of its body. `more` are further header lines.
fn unfinished(path: &str, bytes: usize, more: &str) -> String {
    let fields = format!("host: x\r\ncontent-type: application/json\r\ncontent-length: {bytes}\r\n{more}");
    format!("POST {path} HTTP/1.1\r\n{fields}\r\n{{")
}

/// Sends a request, and waits until the node has begun with it.
async fn begin(node: &Node, server: &TestServer, host: u8, text: &str) -> TcpStream {
    let before = node.state.in_flight();
    let stream = send(server, host, text).await;
    while node.state.in_flight() == before {
        tokio::task::yield_now().await;
    }
    stream
}

/// Completes a sign-up of two bytes, and checks that it has reached its handler.
async fn assert_is_served(slow: &mut TcpStream) {
    slow.write_all(b"}").await.unwrap();
    assert_eq!(status(slow).await, "422");
}

#[tokio::test]
async fn stalled_bodies_take_no_place_of_a_purchase() {
    let (node, server) = start(1_000).await;
    let (creator, buyer) = (node.account("cleo", "creator").await, node.account("ada", "buyer").await);
    let drop = node.drop(&creator, json!({"stock": 5})).await;

    let mut slow = begin(&node, &server, 1, &unfinished("/v1/accounts", 2, "")).await;
    let mut stalled = Vec::new();
    for path in ["/v1/sessions", "/sign-in", "/v1/orders", "/v1/orders/ord_1/pay"].repeat(10) {
        stalled.push(begin(&node, &server, 2, &unfinished(path, 900, "")).await);
    }

    node.buy(&buyer, &drop, 1, "key").send().await.expect(201);
    node.get("/").header("sec-purpose", "prefetch").send().await.expect(200);
    assert_is_served(&mut slow).await;
}

#[tokio::test]
async fn long_polls_take_no_place_of_other_requests() {
    let (node, server) = start(1_000).await;
    let (creator, buyer) = (node.account("cleo", "creator").await, node.account("ada", "buyer").await);
    let drop = node.drop(&creator, json!({"stock": 5})).await;
    let order = node.buy(&buyer, &drop, 1, "key").send().await.expect(201).text_at("id");
    let path = format!("/v1/orders/{order}");
    let read = || node.get(&path).token(&buyer).send();
    let etag = read().await.expect(200).header("etag").to_owned();

    let fields = format!("host: x\r\nauthorization: Bearer {buyer}\r\nif-none-match: {etag}\r\n");
    let mut polls = Vec::new();
    for _ in 0..10 {
        polls.push(begin(&node, &server, 2, &format!("GET {path}?wait=30s HTTP/1.1\r\n{fields}\r\n")).await);
    }
    read().await.expect(200);
    node.get("/v1/products").send().await.expect(200);
}

#[tokio::test]
async fn one_client_of_a_proxy_cannot_keep_all_connections() {
    // The second kind is refused at once, and the rest of its body is waited for.
    for bytes in [900, 8 << 20] {
        let (node, server) = start(64).await;
        let of_client =
            |host: u8, bytes| unfinished("/v1/accounts", bytes, &format!("x-forwarded-for: 192.0.2.{host}\r\n"));
        let mut slow = begin(&node, &server, PROXY, &of_client(1, 2)).await;

        let mut stalled = Vec::new();
        for _ in 0..100 {
            stalled.push(send(&server, PROXY, &of_client(2, bytes)).await);
        }
        idle_connection(&server, PROXY).await;
        assert_is_served(&mut slow).await;
    }
}

#[tokio::test]
async fn stalled_requests_are_closed_before_the_idle_connections_of_others() {
    let (node, server) = start(64).await;
    let mut bystander = idle_connection(&server, 1).await;
    let mut stalled = Vec::new();
    for _ in 0..59 {
        stalled.push(begin(&node, &server, 2, &unfinished("/v1/accounts", 900, "")).await);
    }

    idle_connection(&server, 3).await;
    assert_open(&mut bystander).await;
}

#[tokio::test]
async fn stalled_uploads_give_their_room_to_another_creator() {
    const LARGEST: usize = 15 << 20;
    let (node, server) = start(1_000).await;
    let mut uploads = Vec::new();
    for number in 0..7 {
        let token = node.account(&format!("creator{number}"), "creator").await;
        let fields = format!("host: x\r\nauthorization: Bearer {token}\r\nexpect: 100-continue\r\n");
        let head = format!("POST /v1/pictures HTTP/1.1\r\n{fields}content-length: {LARGEST}\r\n\r\n");

        // Six fill the room. The seventh comes from elsewhere.
        let mut upload = send(&server, if number < 6 { 2 } else { 1 }, &head).await;
        assert_eq!(status(&mut upload).await, "100", "upload {number}");
        let mut rest_of_line = [0; " Continue\r\n\r\n".len()];
        upload.read_exact(&mut rest_of_line).await.unwrap();
        uploads.push(upload);
    }

    let (first_status, number, _) = select_all(uploads.iter_mut().map(|upload| status(upload).boxed())).await;
    assert!(first_status == "408" && number < 6, "upload {number} got {first_status}");
}
