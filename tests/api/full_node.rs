//! Tests of a node that has run out of connections or streams, over real sockets.

use std::net::Ipv4Addr;
use std::sync::Arc;
use std::time::Duration;

use livedrop_api::event_streams::{Origin, Settings, SubscribeRequest, Topic};
use livedrop_api::server::{ConnectionLimit, Timeouts};
use livedrop_fakes::FakeBackend;
use serde_json::json;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpSocket, TcpStream};

use crate::connections::{LIVEZ_REQUEST, TestServer, read_answer, read_to_end, start_with_node};
use crate::fixture::{NOW, Node};

/// Two of them are headroom.
const CONNECTIONS: usize = 32;
const ORDINARY: u8 = 30;
const STREAM_REQUEST: &str = "GET /live HTTP/1.1\r\nhost: x\r\n\r\n";

/// No connection times out, so only an eviction can make room.
async fn start(node: &Node, connections: ConnectionLimit) -> TestServer {
    let hour = Duration::from_secs(3_600);
    let timeouts = Timeouts { head: hour, body: hour, idle: hour, stalled: hour, connections, ..Timeouts::default() };
    start_with_node(node, timeouts).await
}

/// Connects from a loopback address that ends with `host`, and sends `text`.
pub(super) async fn send(server: &TestServer, host: u8, text: &str) -> TcpStream {
    let socket = TcpSocket::new_v4().unwrap();
    socket.bind((Ipv4Addr::new(127, 0, 1, host), 0).into()).unwrap();
    let mut stream = socket.connect(server.address).await.unwrap();
    stream.write_all(text.as_bytes()).await.unwrap();
    stream
}

pub(super) async fn idle_connection(server: &TestServer, host: u8) -> TcpStream {
    let mut stream = send(server, host, LIVEZ_REQUEST).await;
    read_answer(&mut stream).await;
    stream
}

pub(super) async fn assert_open(stream: &mut TcpStream) {
    stream.write_all(LIVEZ_REQUEST.as_bytes()).await.unwrap();
    read_answer(stream).await;
}

pub(super) async fn status(stream: &mut TcpStream) -> String {
    let mut line = [0; "HTTP/1.1 200".len()];
    stream.read_exact(&mut line).await.unwrap();
    String::from_utf8_lossy(&line["HTTP/1.1 ".len()..]).into_owned()
}

#[tokio::test]
async fn a_new_connection_closes_the_longest_idle_one_of_any_port() {
    let (node, limit) = (Node::new(), ConnectionLimit::new(CONNECTIONS));
    let (port, other_port) = (start(&node, limit.clone()).await, start(&node, limit).await);
    let mut idle = Vec::new();
    for host in 1..=ORDINARY {
        idle.push(idle_connection(&port, host).await);
    }
    assert!(!node.state.is_full());

    let mut newest = idle_connection(&other_port, 100).await;
    assert_eq!(read_to_end(idle.remove(0)).await, "");
    assert!(node.state.is_full());
    for stream in idle.iter_mut().chain([&mut newest]) {
        assert_open(stream).await;
    }
}

#[tokio::test]
async fn the_address_with_most_connections_loses_its_own() {
    let server = start(&Node::new(), ConnectionLimit::new(CONNECTIONS)).await;
    let mut bystander = idle_connection(&server, 1).await;

    let mut hoarded = Vec::new();
    for _ in 0..3 * CONNECTIONS {
        hoarded.push(idle_connection(&server, 2).await);
    }
    assert_open(&mut bystander).await;
}

#[tokio::test]
async fn one_address_cannot_keep_all_connections_with_unfinished_requests() {
    let without_body = "POST /v1/accounts HTTP/1.1\r\nhost: x\r\ncontent-length: 10\r\n\r\n{";
    for unfinished in ["", "GET / HTTP/1.1\r\n", without_body] {
        let server = start(&Node::new(), ConnectionLimit::new(CONNECTIONS)).await;
        let mut hoarded = Vec::new();
        for _ in 0..CONNECTIONS + 4 {
            hoarded.push(send(&server, 2, unfinished).await);
        }
        idle_connection(&server, 1).await;
    }
}

#[tokio::test]
async fn the_last_connections_serve_probes_and_pages_but_no_streams() {
    let server = start(&Node::new(), ConnectionLimit::new(CONNECTIONS)).await;
    let mut streams = Vec::new();
    for host in 1..=ORDINARY {
        let mut stream = send(&server, host, STREAM_REQUEST).await;
        assert_eq!(status(&mut stream).await, "200");
        streams.push(stream);
    }

    for _ in 0..CONNECTIONS {
        for (request, status) in
            [(STREAM_REQUEST, 503), (LIVEZ_REQUEST, 200), ("GET / HTTP/1.1\r\nhost: x\r\n\r\n", 200)]
        {
            let response = read_to_end(send(&server, 100, request).await).await;
            assert!(response.starts_with(&format!("HTTP/1.1 {status} ")), "{response}");
        }
    }
}

#[tokio::test]
async fn a_response_that_is_still_being_produced_is_not_idle() {
    let node = Node::with_streams(Arc::new(FakeBackend::at(NOW)), Settings { streams_max: 0, ..Settings::default() });
    let server = start(&node, ConnectionLimit::new(2)).await;
    let mut poll = send(&server, 1, STREAM_REQUEST).await;
    assert_eq!(status(&mut poll).await, "200");
    let idle = idle_connection(&server, 2).await;

    idle_connection(&server, 3).await;
    assert_eq!(read_to_end(idle).await, "");
}

#[tokio::test]
async fn a_page_without_a_stream_is_told_to_poll_and_the_node_still_follows_the_drop() {
    let node = Node::with_streams(Arc::new(FakeBackend::at(NOW)), Settings { streams_max: 1, ..Settings::default() });
    let creator = node.account("cleo", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 5})).await;
    let _only_stream = node.get("/live").send_streaming().await;
    assert!(!node.state.is_full());

    let poll = node.get("/live").send().await.expect(200);
    assert!(poll.text.ends_with("event: no-stream\ndata:\n\n"), "{}", poll.text);
    assert!(node.state.is_full());
    node.get(&format!("/v1/drops/{drop}/events")).send().await.expect_problem(503, "overloaded");

    let topic = Topic::Drop(drop.parse().unwrap());
    let own = SubscribeRequest { topic, origin: Origin::default(), after: None, connection: None };
    assert!(node.state.event_hub.subscribe(own).is_ok());
}

#[tokio::test]
async fn pages_beyond_the_streams_of_their_address_poll_although_the_node_is_not_full() {
    let settings = Settings { per_address_max: 1, ..Settings::default() };
    let node = Node::with_streams(Arc::new(FakeBackend::at(NOW)), settings);
    let _only_stream = node.get("/live").send_streaming().await;

    for user_agent in ["Mozilla/5.0", "curl/8"] {
        let request = node.get("/live").header("accept", "text/event-stream").header("user-agent", user_agent);
        let poll = request.send().await.expect(200);
        assert!(poll.text.ends_with("event: no-stream\ndata:\n\n"), "{}", poll.text);
    }
    assert!(!node.state.is_full());
}
