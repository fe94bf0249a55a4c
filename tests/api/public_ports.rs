//! Tests of what differs on the public ports.

use std::net::SocketAddr;
use std::sync::Arc;

use livedrop_api::server::{Port, Timeouts, serve};
use livedrop_consensus::propose::ProposeError;
use livedrop_domain::operating::https::{Record, SealedKey, Step, Target};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio_util::sync::{CancellationToken, DropGuard};

use crate::fixture::Node;

/// A port of a node, without TLS.
struct Server {
    address: SocketAddr,
    _stop: DropGuard,
}

impl Server {
    async fn start(node: &Node, port: Port) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port is free");
        let address = listener.local_addr().expect("it is bound");
        let stop = CancellationToken::new();
        tokio::spawn(serve(listener, None, Arc::new(node.service.at(port)), Timeouts::default(), stop.clone()));
        Server { address, _stop: stop.drop_guard() }
    }

    /// The whole response to a method and a target.
    async fn ask(&self, line: &str) -> String {
        let mut stream = TcpStream::connect(self.address).await.expect("it listens");
        let request = format!("{line} HTTP/1.1\r\nHost: other.example\r\nConnection: close\r\n\r\n");
        stream.write_all(request.as_bytes()).await.expect("it reads");
        let mut response = String::new();
        stream.read_to_string(&mut response).await.expect("it responds with text");
        response
    }
}

#[tokio::test]
async fn only_the_secure_port_has_hsts_and_it_has_no_metrics() {
    let node = Node::new();
    let (private, secure) = (
        Server::start(&node, Port::Private).await,
        Server::start(&node, Port::secure(60, Default::default(), Vec::new())).await,
    );
    assert!(!private.ask("GET /livez").await.contains("strict-transport-security"));
    assert!(private.ask("GET /metrics").await.starts_with("HTTP/1.1 200"));
    for (line, status) in [
        ("GET /livez", 200),
        ("GET /metrics", 404),
        ("HEAD /metrics", 404),
        ("GET /%6detrics?a", 404),
        ("GET //metrics", 404),
        ("GET http://shop.example/metrics", 404),
    ] {
        let response = secure.ask(line).await;
        assert!(response.starts_with(&format!("HTTP/1.1 {status}")), "{line}: {response}");
        assert!(response.contains("strict-transport-security: max-age=60\r\n"), "{line}: {response}");
    }
}

#[tokio::test]
async fn plain_requests_are_redirected_to_the_public_url_whatever_host_they_name() {
    let server = Server::start(&Node::new(), Port::Redirect { proxies: Vec::new() }).await;
    for (line, rest) in [
        ("GET /@mira?a=%20b", "/@mira?a=%20b"),
        ("POST /v1/orders", "/v1/orders"),
        ("GET /metrics", "/metrics"),
        ("GET //other.example", "//other.example"),
        ("GET http://other.example/a", "/a"),
        ("OPTIONS *", "/"),
    ] {
        let response = server.ask(line).await;
        assert!(response.starts_with("HTTP/1.1 308"), "{line}: {response}");
        assert!(response.contains(&format!("location: https://shop.example{rest}\r\n")), "{line}: {response}");
    }
}

#[tokio::test]
async fn a_node_answers_a_challenge_that_it_has_not_applied_yet() {
    let node = Node::new();
    let server = Server::start(&node, Port::Redirect { proxies: Vec::new() }).await;
    let key = SealedKey { day: 1, key_id: [1; 8], sealed: vec![1] };
    let target = Target { domain: "shop.example".to_owned(), directory: "https://ca.example".to_owned() };
    node.backend.freeze_reads();
    node.backend.execute(Record { revision: 0, step: Step::Begin { target, account_key: key.clone(), key } });
    let step = Step::Ordered { url: "https://ca.example/1".to_owned(), answer: Some("token.print".to_owned()) };
    node.backend.execute(Record { revision: 1, step });

    let response = server.ask("GET /.well-known/acme-challenge/token").await;
    assert!(response.starts_with("HTTP/1.1 200") && response.ends_with("\r\n\r\ntoken.print"), "{response}");
    assert!(server.ask("GET /.well-known/acme-challenge/other").await.starts_with("HTTP/1.1 404"));
    node.backend.fail_with(Some(ProposeError::NoQuorum));
    assert!(server.ask("GET /.well-known/acme-challenge/token").await.starts_with("HTTP/1.1 200"));
    assert!(server.ask("GET /.well-known/acme-challenge/other").await.starts_with("HTTP/1.1 503"));
}

#[tokio::test]
async fn the_plain_port_takes_an_optional_proxy_header_from_trusted_proxies() {
    const VERSION_1: &str = "PROXY TCP4 198.51.100.7 203.0.113.1 99 80\r\n";
    const VERSION_2: &str = "\r\n\r\n\0\r\nQUIT\n\x21\x11\0\x0c\x0a\0\0\x07\x0a\0\0\x01\0\x63\0\x50";
    let node = Node::new();
    let trusting = |proxy: &str| Port::Redirect { proxies: vec![proxy.parse().expect("it is an address")] };

    let server = Server::start(&node, trusting("127.0.0.1")).await;
    for header in [VERSION_1, VERSION_2, "PROXY UNKNOWN\r\n", ""] {
        for method in ["GET", "POST", "PROPFIND"] {
            let response = server.ask(&format!("{header}{method} /")).await;
            assert!(response.starts_with("HTTP/1.1 308"), "{header:?} {method}: {response}");
        }
    }

    let server = Server::start(&node, trusting("10.0.0.250")).await;
    let response = server.ask(&format!("{VERSION_1}GET /")).await;
    assert!(response.starts_with("HTTP/1.1 400"), "{response}");
}
