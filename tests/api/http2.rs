//! Tests of HTTP/2 over real sockets: the limits of HTTP/1.1 hold for each request.

use std::future::poll_fn;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::StreamExt;
use futures_util::future::try_join_all;
use futures_util::stream::FuturesUnordered;
use h2::client::{Builder, ResponseFuture, SendRequest};
use h2::{Reason, RecvStream, SendStream};
use http::{Request, request};
use livedrop_api::event_streams;
use livedrop_api::limits::{Options as CallerOptions, Rate};
use livedrop_api::server::{ConnectionLimit, STREAMS_MAX, Timeouts};
use livedrop_fakes::FakeBackend;
use livedrop_proto::rest::WORKBOOK_MEDIA_TYPE;
use serde_json::json;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::task::JoinHandle;
use tokio_rustls::client::TlsStream;

use crate::fixture::{NOW, Node, TestResponse, caller_limits};
use crate::tls::TlsServer;

const AT_ONCE: Duration = Duration::from_millis(1);
const HOUR: Duration = Duration::from_secs(3_600);

struct Client {
    requests: SendRequest<Bytes>,
    connection: JoinHandle<Result<(), h2::Error>>,
}

impl Client {
    async fn connect(server: &TlsServer) -> Self {
        Client::connect_with(server, &Builder::new()).await
    }

    /// A client that lets the node send no byte of any body.
    async fn without_window(server: &TlsServer) -> Self {
        Client::connect_with(server, Builder::new().initial_window_size(0)).await
    }

    async fn connect_from(server: &TlsServer, host: u8) -> Self {
        Client::over(server.connect_http2_from([127, 0, 1, host].into()).await, &Builder::new()).await
    }

    async fn connect_with(server: &TlsServer, builder: &Builder) -> Self {
        Client::over(server.connect_http2().await, builder).await
    }

    async fn over(socket: TlsStream<TcpStream>, builder: &Builder) -> Self {
        let (requests, connection) = builder.handshake(socket).await.unwrap();
        Client { requests, connection: tokio::spawn(connection) }
    }

    async fn open(&self, head: request::Builder, ends: bool) -> (ResponseFuture, SendStream<Bytes>) {
        self.requests.clone().ready().await.unwrap().send_request(head.body(()).unwrap(), ends).unwrap()
    }

    /// The body of a response that has begun with 200.
    async fn follow(&self, path: &str) -> RecvStream {
        let response = self.open(head("GET", path), true).await.0.await.unwrap();
        assert_eq!(response.status(), 200);
        response.into_body()
    }

    async fn ask(&self, head: request::Builder) -> TestResponse {
        read(self.open(head, true).await.0).await
    }

    /// Without `Content-Length`.
    async fn upload(&self, head: request::Builder, body: impl Into<Bytes>) -> TestResponse {
        let (response, mut sending) = self.open(head, false).await;
        sending.send_data(body.into(), true).unwrap();
        read(response).await
    }

    /// A request whose body has yet to come.
    async fn begin_sign_up(&self) -> (ResponseFuture, SendStream<Bytes>) {
        self.open(head("POST", "/v1/accounts").header("content-type", "application/json"), false).await
    }
}

fn head(method: &str, path: &str) -> request::Builder {
    Request::builder().method(method).uri(format!("https://shop.example{path}"))
}

async fn read(response: ResponseFuture) -> TestResponse {
    let (head, mut stream) = response.await.unwrap().into_parts();
    let mut body = Vec::new();
    while !stream.is_end_stream()
        && let Some(part) = next(&mut stream).await
    {
        body.extend(part);
    }
    let text = String::from_utf8(body).unwrap();
    // Only the English texts of a problem cross the socket.
    TestResponse { status: head.status.as_u16(), headers: head.headers, text, problem: None, is_for_operators: true }
}

async fn next(stream: &mut RecvStream) -> Option<Bytes> {
    let part = stream.data().await?.unwrap();
    stream.flow_control().release_capacity(part.len()).unwrap();
    Some(part)
}

async fn start(node: &Node, change: impl FnOnce(&mut Timeouts)) -> TlsServer {
    let mut timeouts = Timeouts::default();
    change(&mut timeouts);
    TlsServer::start_with(node, timeouts).await
}

async fn until_in_flight(node: &Node, count: usize) {
    while node.state.in_flight() != count {
        tokio::task::yield_now().await;
    }
}

/// A node with a drop, and the path of the drop's events.
async fn with_stream(settings: event_streams::Settings) -> (Node, String) {
    let node = Node::with_streams(Arc::new(FakeBackend::at(NOW)), settings);
    let creator = node.account("cleo", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 5})).await;
    (node, format!("/v1/drops/{drop}/events"))
}

fn frequent_heartbeats() -> event_streams::Settings {
    event_streams::Settings { heartbeat: Duration::from_millis(10), ..event_streams::Settings::default() }
}

// Frames by hand, for what no client library does.
const HEADERS: u8 = 1;
const RST_STREAM: u8 = 3;
const SETTINGS: u8 = 4;
const PING: u8 = 6;
const GOAWAY: u8 = 7;
const WINDOW_UPDATE: u8 = 8;

fn frame(kind: u8, flags: u8, stream: u32, payload: &[u8]) -> Vec<u8> {
    [&(payload.len() as u32).to_be_bytes()[1..], &[kind, flags], &stream.to_be_bytes(), payload].concat()
}

/// A `GET` from the host `x`, or a `POST` whose body never comes.
fn request_frame(stream: u32, method: &str, path: &str) -> Vec<u8> {
    let (method, flags) = if method == "GET" { (0x82, 5) } else { (0x83, 4) };
    frame(HEADERS, flags, stream, &[&[method, 0x87, 1, 1, b'x', 4, path.len() as u8], path.as_bytes()].concat())
}

/// A connection on which only the socket limits what the node sends.
async fn connect_by_hand(server: &TlsServer) -> TlsStream<TcpStream> {
    let (mut socket, window) = (server.connect_http2().await, (1_u32 << 30).to_be_bytes());
    let settings = frame(SETTINGS, 0, 0, &[&[0, 4], &window[..]].concat());
    let preface = [b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".to_vec(), settings, frame(WINDOW_UPDATE, 0, 0, &window)];
    socket.write_all(&preface.concat()).await.unwrap();
    socket
}

/// The kind and the payload of the next frame; `None` at the end.
async fn read_frame(socket: &mut TlsStream<TcpStream>) -> Option<(u8, Vec<u8>)> {
    let mut head = [0; 9];
    socket.read_exact(&mut head).await.ok()?;
    let mut payload = vec![0; u32::from_be_bytes([0, head[0], head[1], head[2]]) as usize];
    socket.read_exact(&mut payload).await.ok()?;
    Some((head[3], payload))
}

#[tokio::test]
async fn responses_are_those_of_http_1() {
    let node = Node::new();
    let server = start(&node, |_| {}).await;
    let client = Client::connect(&server).await;
    for path in ["/", "/v1/products?limit=1", "/v1/%70roducts", "/openapi.json"] {
        let (expected, response) = (node.get(path).send().await, client.ask(head("GET", path)).await.expect(200));
        assert_eq!(response.text, expected.text, "{path}");
        assert_eq!(response.header("content-length"), response.text.len().to_string());
        assert!(response.header("date").ends_with(" GMT"));
    }
    for (path, status) in [("/", 200), ("/v1/nothing", 404)] {
        let response = client.ask(head("HEAD", path)).await.expect(status);
        assert!(response.text.is_empty() && response.header("content-length") != "0", "{path}");
    }
    let product = node.product(&node.account("cleo", "creator").await).await.text_at("id");
    let product = format!("/v1/products/{product}");
    let tag = client.ask(head("GET", &product)).await.header("etag").to_owned();
    let unchanged = client.ask(head("GET", &product).header("if-none-match", tag)).await.expect(304);
    assert!(!unchanged.has("content-length"));
}

#[tokio::test]
async fn the_authority_is_the_host() {
    let server = start(&Node::new(), |_| {}).await;
    let client = Client::connect(&server).await;
    for host in ["shop.example", "localhost"] {
        let page = client.ask(Request::builder().uri(format!("https://{host}/header/host"))).await.expect(200);
        assert_eq!(page.text, host);
    }
    client.ask(head("GET", "/v1/cluster").header("host", "shop.example")).await.expect(200);
    client.ask(head("GET", "/v1/cluster").header("host", "other.example")).await.expect_problem(400, "bad_request");
}

#[tokio::test]
async fn oversized_requests_get_a_problem() {
    let server = start(&Node::new(), |_| {}).await;
    let (client, long) = (Client::connect(&server).await, "x".repeat(20_000));
    client.ask(head("GET", &format!("/{}", &long[..9_000]))).await.expect_problem(414, "uri_too_long");
    client.ask(head("GET", "/livez").header("x-long", &long)).await.expect_problem(431, "header_too_large");
    let with_many = |name: &str| (0..101).fold(head("GET", "/livez"), |head, n| head.header(name, format!("c{n}=1")));
    client.ask(with_many("x-many")).await.expect_problem(431, "header_too_large");
    // Browsers send each cookie as a field.
    client.ask(with_many("cookie")).await.expect(200);
    let (declared, _body) = client.open(head("POST", "/v1/accounts").header("content-length", 99_999), false).await;
    read(declared).await.expect_problem(413, "body_too_large");
    client.upload(head("POST", "/v1/accounts"), long.repeat(5)).await.expect_problem(413, "body_too_large");
}

#[tokio::test]
async fn an_upload_may_be_larger_than_the_window() {
    let node = Node::new();
    let (server, creator) = (start(&node, |_| {}).await, node.account("cleo", "creator").await);
    let client = Client::connect(&server).await;
    let upload = || head("POST", "/v1/pictures").header("authorization", format!("Bearer {creator}"));
    let refused = client.upload(upload(), vec![b'x'; 16 << 20]).await.expect(413);
    assert_eq!(refused.json()["detail"], "A picture may have at most 15 MiB.");
    client.upload(head("POST", "/v1/pictures"), vec![b'x'; 2 << 20]).await.expect_problem(401, "unauthenticated");
}

/// The head of a browser's form that is over its limit.
fn long_form() -> request::Builder {
    head("POST", "/sign-in").header("accept", "text/html").header("content-length", 8 << 20)
}

#[tokio::test]
async fn a_refused_body_may_be_sent_to_its_end() {
    let server = start(&Node::new(), |_| {}).await;
    let client = Client::connect(&server).await;
    let (response, mut sending) = client.open(long_form(), false).await;
    read(response).await.expect(413);
    let mut left = 8 << 20;
    while left > 0 {
        sending.reserve_capacity(left);
        let granted = poll_fn(|context| sending.poll_capacity(context)).await.expect("it is not reset").unwrap();
        left -= granted;
        sending.send_data(vec![b'x'; granted].into(), left == 0).unwrap();
    }
}

#[tokio::test]
async fn the_silent_sender_of_a_refused_body_gets_its_response_and_is_reset() {
    let node = Node::new();
    let server = start(&node, |timeouts| timeouts.body = AT_ONCE).await;
    let client = Client::connect(&server).await;
    let (response, mut sending) = client.open(long_form(), false).await;
    read(response).await.expect(413);
    assert_eq!(node.state.in_flight(), 0);
    assert_eq!(poll_fn(|context| sending.poll_reset(context)).await.unwrap(), Reason::NO_ERROR);
    client.ask(head("GET", "/livez")).await.expect(200);
}

#[tokio::test]
async fn only_a_body_that_will_be_read_is_asked_for() {
    let server = start(&Node::new(), |_| {}).await;
    let client = Client::connect(&server).await;
    for (path, bytes, status) in [("/v1/accounts", 99_999, 413), ("/v1/pictures", 2 << 20, 401)] {
        let request = head("POST", path).header("expect", "100-continue").header("content-length", bytes);
        let (mut response, _sending) = client.open(request, false).await;
        let interim = poll_fn(|context| response.poll_informational(context)).await;
        assert!(interim.is_none(), "{path}: {interim:?}");
        read(response).await.expect(status);
    }
    let request = head("POST", "/v1/accounts").header("expect", "100-continue");
    let (mut response, mut sending) = client.open(request.header("content-type", "application/json"), false).await;
    let interim = poll_fn(|context| response.poll_informational(context)).await;
    assert_eq!(interim.expect("the node asks for the body").unwrap().status(), 100);
    sending.send_data(Bytes::from("{}"), true).unwrap();
    read(response).await.expect_problem(422, "invalid_request");
}

#[tokio::test]
async fn a_stalled_body_times_out_on_a_busy_connection() {
    let server = start(&Node::new(), |timeouts| timeouts.body = AT_ONCE).await;
    let client = Client::connect(&server).await;
    let (response, _body) = client.begin_sign_up().await;
    let timed_out = tokio::spawn(read(response));
    while !timed_out.is_finished() {
        client.ask(head("GET", "/livez")).await.expect(200);
    }
    timed_out.await.unwrap().expect_problem(408, "request_timeout");
}

#[tokio::test]
async fn connections_without_a_request_time_out_in_spite_of_pings() {
    let node = Node::new();
    let server = start(&node, |timeouts| timeouts.head = Duration::from_millis(500)).await;
    let mut without_preface = server.connect_http2().await;
    assert_eq!(read_frame(&mut without_preface).await.map(|(kind, _)| kind), Some(SETTINGS));
    assert_eq!(read_frame(&mut without_preface).await, None);
    let unused = connect_by_hand(&server).await;
    let other = start(&node, |timeouts| timeouts.idle = Duration::from_millis(500)).await;
    let mut idle = connect_by_hand(&other).await;
    idle.write_all(&request_frame(1, "GET", "/livez")).await.unwrap();
    for mut socket in [unused, idle] {
        let mut kinds = Vec::new();
        while socket.write_all(&frame(PING, 0, 0, &[0; 8])).await.is_ok()
            && let Some((kind, _)) = read_frame(&mut socket).await
        {
            kinds.push(kind);
        }
        assert!(kinds.contains(&GOAWAY));
    }
}

#[tokio::test]
async fn each_request_counts_towards_the_rate_limit() {
    let limits = CallerOptions { address: Rate { per_minute: 1, burst: 3 }, ..caller_limits() };
    let server = start(&Node::with_limits(Arc::new(FakeBackend::at(NOW)), limits), |_| {}).await;
    let client = Client::connect(&server).await;
    for _ in 0..3 {
        client.ask(head("GET", "/v1/products")).await.expect(200);
    }
    client.ask(head("GET", "/v1/products")).await.expect_problem(429, "rate_limited");
}

#[tokio::test]
async fn each_event_stream_counts_towards_its_address_until_it_is_reset() {
    let (node, path) = with_stream(event_streams::Settings { per_address_max: 2, ..Default::default() }).await;
    let server = start(&node, |_| {}).await;
    let client = Client::connect(&server).await;
    let (first, _second) = (client.follow(&path).await, client.follow(&path).await);
    client.ask(head("GET", &path)).await.expect_problem(429, "too_many_requests");
    drop(first);
    client.ask(head("GET", "/livez")).await.expect(200);
    let _third = client.follow(&path).await;
}

#[tokio::test]
async fn a_stream_that_is_let_go_ends_cleanly_and_so_does_its_connection() {
    let (node, events) = with_stream(event_streams::Settings::default()).await;
    let server = start(&node, |_| {}).await;
    for path in ["/live", events.as_str()] {
        let client = Client::connect(&server).await;
        let mut stream = client.follow(path).await;
        node.state.event_hub.shed(1);
        while next(&mut stream).await.is_some() {}
        // Otherwise a browser would come back on the same connection, past the load balancer.
        client.connection.await.unwrap().unwrap();
    }
}

#[tokio::test]
async fn open_requests_count_towards_the_limit_of_connections() {
    let server = start(&Node::new(), |timeouts| timeouts.connections = ConnectionLimit::new(2)).await;
    let (hoarder, other) = (Client::without_window(&server).await, Client::connect(&server).await);
    // Responses count until they are sent.
    let unread = [hoarder.follow("/").await, hoarder.follow("/").await, hoarder.follow("/").await];
    let refused = hoarder.open(head("GET", "/livez"), true).await.0.await.unwrap_err();
    assert_eq!(refused.reason(), Some(Reason::REFUSED_STREAM));
    other.ask(head("GET", "/livez")).await.expect(200);
    drop(unread);
    hoarder.ask(head("HEAD", "/livez")).await.expect(200);
    let _unread = [hoarder.follow("/").await, hoarder.follow("/").await, hoarder.follow("/").await];
}

#[tokio::test]
async fn a_full_node_closes_a_connection_without_open_requests() {
    let node = Node::new();
    let server = start(&node, |timeouts| timeouts.connections = ConnectionLimit::new(2)).await;
    let (watching, idle) = (Client::connect(&server).await, Client::connect(&server).await);
    let _stream = watching.follow("/live").await;
    idle.ask(head("GET", "/livez")).await.expect(200);

    Client::connect(&server).await.ask(head("GET", "/livez")).await.expect(200);
    idle.connection.await.unwrap().expect("it ends with GOAWAY and no error");
    watching.ask(head("GET", "/livez")).await.expect(200);
    assert!(node.state.is_full());
}

#[tokio::test]
async fn a_spare_connection_gets_no_stream_and_is_closed() {
    let server = start(&Node::new(), |timeouts| timeouts.connections = ConnectionLimit::new(16)).await;
    let mut watching = Vec::new();
    for host in 1..=15 {
        let client = Client::connect_from(&server, host).await;
        watching.push((client.follow("/live").await, client));
    }

    for (path, status) in [("/live", 503), ("/livez", 200)] {
        let spare = Client::connect(&server).await;
        assert_eq!(spare.ask(head("GET", path)).await.status, status);
        spare.connection.await.unwrap().unwrap();
    }
}

#[tokio::test]
async fn a_full_node_closes_a_connection_whose_requests_all_wait_for_the_client() {
    let server =
        start(&Node::new(), |timeouts| (timeouts.connections, timeouts.body) = (ConnectionLimit::new(2), HOUR)).await;
    let (watching, stalling) = (Client::connect_from(&server, 1).await, Client::connect_from(&server, 2).await);
    let _open = (watching.follow("/live").await, watching.begin_sign_up().await);
    let _stalled = stalling.begin_sign_up().await;
    stalling.ask(head("GET", "/livez")).await.expect(200);

    Client::connect(&server).await.ask(head("GET", "/livez")).await.expect(200);
    let _closed = stalling.connection.await.unwrap();
    watching.ask(head("GET", "/livez")).await.expect(200);
}

#[tokio::test]
async fn unread_responses_beyond_the_limit_end_in_the_networks_that_have_most() {
    // Half as many requests may wait for their clients.
    let connections = ConnectionLimit::new(300);
    let server = start(&Node::new(), |timeouts| (timeouts.connections, timeouts.idle) = (connections, HOUR)).await;
    let phone = Client::connect_from(&server, 1).await;
    let (slow_response, mut slow_body) = phone.begin_sign_up().await;

    let (mut hoarders, mut unread) = (Vec::new(), FuturesUnordered::new());
    for host in 2..5 {
        let socket = server.connect_http2_from([127, 0, 1, host].into()).await;
        let hoarder = Client::over(socket, Builder::new().initial_window_size(0)).await;
        for _ in 0..STREAMS_MAX {
            let mut response = hoarder.follow("/").await;
            unread.push(async move { response.data().await });
        }
        hoarders.push(hoarder);
    }
    while unread.len() > 150 {
        let cut = unread.next().await.flatten().expect("it has not ended").unwrap_err();
        assert_eq!(cut.reason(), Some(Reason::CANCEL));
    }

    slow_body.send_data(Bytes::from("{}"), true).unwrap();
    read(slow_response).await.expect_problem(422, "invalid_request");
}

#[tokio::test]
async fn unread_downloads_keep_no_turn_and_no_workbook_from_another_network() {
    let node = Node::new();
    let (server, creator) =
        (start(&node, |timeouts| timeouts.idle = HOUR).await, node.account("cleo", "creator").await);
    let download = |method, media_type| {
        head(method, "/v1/me/followers.csv")
            .header("authorization", format!("Bearer {creator}"))
            .header("accept", media_type)
    };

    let (hoarder, mut opened) = (Client::without_window(&server).await, Vec::new());
    for media_type in ["text/csv", WORKBOOK_MEDIA_TYPE, WORKBOOK_MEDIA_TYPE, WORKBOOK_MEDIA_TYPE].repeat(25) {
        opened.push(hoarder.open(download("GET", media_type), true).await.0);
    }
    let unread = try_join_all(opened).await.unwrap();
    assert!(unread.iter().any(|response| response.status() == 503), "all workbooks are taken");

    // It gets its turn after the first part of each of the others.
    let other = Client::connect_from(&server, 1).await;
    other.ask(download("GET", "text/csv")).await.expect(200);
    other.ask(download("HEAD", WORKBOOK_MEDIA_TYPE)).await.expect(200);
}

#[tokio::test]
async fn request_ids_do_not_evict_repeated_headers_from_the_compression_table() {
    let node = Node::new();
    let server = start(&node, |_| {}).await;
    let (mut socket, mut sizes) = (connect_by_hand(&server).await, Vec::new());
    for n in 0..100 {
        socket.write_all(&request_frame(2 * n + 1, "GET", "/")).await.unwrap();
        while sizes.len() <= n as usize {
            let (kind, payload) = read_frame(&mut socket).await.unwrap();
            sizes.extend((kind == HEADERS).then_some(payload.len()));
        }
    }
    assert!(sizes[1..].iter().all(|size| *size < sizes[0] / 2), "{sizes:?}");
}

#[tokio::test]
async fn a_connection_has_a_limited_number_of_streams() {
    let node = Node::new();
    let server = start(&node, |_| {}).await;
    let mut socket = connect_by_hand(&server).await;
    let many = (0..2 * STREAMS_MAX as u32).flat_map(|n| request_frame(2 * n + 1, "POST", "/v1/accounts"));
    socket.write_all(&many.collect::<Vec<_>>()).await.unwrap();
    let mut refused = 0;
    while refused < STREAMS_MAX {
        refused += usize::from(read_frame(&mut socket).await.unwrap() == (RST_STREAM, vec![0, 0, 0, 7]));
    }
    until_in_flight(&node, STREAMS_MAX).await;
    drop(socket);
    until_in_flight(&node, 0).await;
}

#[tokio::test]
async fn a_reset_ends_its_request_and_a_flood_of_them_the_connection() {
    let node = Node::new();
    let server = start(&node, |_| {}).await;
    let mut socket = connect_by_hand(&server).await;
    // With NO_ERROR, which must not pass for the end of the body.
    let (open, reset) = (|id| request_frame(id, "POST", "/v1/accounts"), |id| frame(RST_STREAM, 0, id, &[0; 4]));
    let mut ids = (1..).step_by(2);
    for _ in 0..5 {
        let some: Vec<u32> = ids.by_ref().take(STREAMS_MAX).collect();
        socket.write_all(&some.iter().copied().flat_map(open).collect::<Vec<_>>()).await.unwrap();
        until_in_flight(&node, STREAMS_MAX).await;
        socket.write_all(&some.into_iter().flat_map(reset).collect::<Vec<_>>()).await.unwrap();
        until_in_flight(&node, 0).await;
    }
    let flood: Vec<u8> = ids.take(10 * STREAMS_MAX).flat_map(|id| [open(id), reset(id)].concat()).collect();
    socket.write_all(&flood).await.unwrap();
    loop {
        let (kind, payload) = read_frame(&mut socket).await.expect("the node says why it closes");
        assert_ne!(kind, HEADERS, "no request is answered");
        if kind == GOAWAY {
            break assert_eq!(payload[4..8], u32::from(Reason::ENHANCE_YOUR_CALM).to_be_bytes());
        }
    }
}

#[tokio::test]
async fn unread_responses_are_reset_and_the_connection_stays() {
    let (node, path) = with_stream(frequent_heartbeats()).await;
    let server = start(&node, |timeouts| (timeouts.stalled, timeouts.idle) = (AT_ONCE, AT_ONCE)).await;
    let client = Client::without_window(&server).await;
    let _working = client.begin_sign_up().await;
    for path in [path.as_str(), "/"] {
        let cut = client.follow(path).await.data().await.expect("it has not ended").unwrap_err();
        assert!(cut.is_reset() && cut.reason() == Some(Reason::CANCEL), "{path}: {cut}");
    }
    client.ask(head("HEAD", "/livez")).await.expect(200);
}

#[tokio::test]
async fn a_client_that_never_reads_its_socket_is_disconnected() {
    let server = start(&Node::new(), |timeouts| timeouts.stalled = AT_ONCE).await;
    let mut socket = connect_by_hand(&server).await;
    let large = (0..STREAMS_MAX as u32).flat_map(|n| request_frame(2 * n + 1, "GET", "/openapi.json"));
    socket.write_all(&large.collect::<Vec<_>>()).await.unwrap();
    let socket = socket.get_ref().0;
    socket.ready(tokio::io::Interest::ERROR).await.unwrap();
    assert_eq!(socket.take_error().unwrap().map(|error| error.kind()), Some(std::io::ErrorKind::ConnectionReset));
}

#[tokio::test]
async fn streams_do_not_time_out_and_close_gracefully_on_shutdown() {
    let (node, path) = with_stream(frequent_heartbeats()).await;
    let tight = Duration::from_secs(2);
    let server = start(&node, |timeouts| (timeouts.idle, timeouts.stalled) = (AT_ONCE, tight)).await;
    let client = Client::connect(&server).await;
    let (mut stream, mut text) = (client.follow(&path).await, String::new());
    // Longer than both timeouts and their checks.
    while text.matches(":\n\n").count() < 300 {
        text += std::str::from_utf8(&next(&mut stream).await.expect("the stream goes on")).unwrap();
    }
    node.state.event_hub.close();
    server.stop().await;
    while let Some(part) = next(&mut stream).await {
        text += std::str::from_utf8(&part).unwrap();
    }
    assert!(text.contains("event: bye\n"), "{text}");
}

#[tokio::test]
async fn shutdown_waits_for_requests_in_flight_and_not_for_silent_clients() {
    let node = Node::new();
    let server = start(&node, |timeouts| timeouts.drain = Duration::from_secs(3_600)).await;
    let (client, mut silent) = (Client::connect(&server).await, connect_by_hand(&server).await);
    let (response, mut body) = client.begin_sign_up().await;
    until_in_flight(&node, 1).await;
    silent.write_all(&request_frame(1, "GET", "/livez")).await.unwrap();
    while read_frame(&mut silent).await.unwrap().0 != HEADERS {}
    let stopped = tokio::spawn(server.stop());
    while read_frame(&mut silent).await.is_some() {}
    body.send_data(Bytes::from("{}"), true).unwrap();
    read(response).await.expect_problem(422, "invalid_request");
    client.connection.await.unwrap().expect("it is closed in order");
    stopped.await.unwrap();
}
