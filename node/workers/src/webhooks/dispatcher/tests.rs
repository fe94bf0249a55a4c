//! The dispatcher with an in-memory backend, and with healthy, dead and busy receivers.

use std::ops::RangeInclusive;

use axum::Router;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use livedrop_domain::notifying::webhooks::{Create, Enqueue, NewDelivery, Resend, SecretBytes, State};
use livedrop_domain::selling::orders::{self, PlaceOrder};
use livedrop_domain::{AccountId, DropId, OrderId, WebhookId};
use tokio::net::TcpListener;
use tokio::time::timeout;

use super::super::send::Settings;
use super::*;
use livedrop_consensus::propose::ProposeError;
use livedrop_fakes::stub_server::StubServer;
use livedrop_fakes::{CREATOR, FakeBackend};

const NOW: Timestamp = Timestamp(1_700_000_000_000);
/// Longer than any test; nothing waits for it to pass.
const TIMEOUT: Duration = Duration::from_secs(60);

/// A webhook receiver that counts its calls.
struct Receiver {
    url: String,
    calls: watch::Receiver<usize>,
}

impl Receiver {
    /// Always returns the same response.
    async fn answering(answer: fn() -> Response) -> Self {
        let (socket, url) = listen().await;
        let (count, calls) = watch::channel(0);
        let take = async move || {
            count.send_modify(|count| *count += 1);
            answer()
        };
        tokio::spawn(async move { axum::serve(socket, Router::new().fallback(take)).await });
        Receiver { url, calls }
    }

    /// Accepts connections but never responds.
    async fn dead() -> Self {
        let (socket, url) = listen().await;
        let (count, calls) = watch::channel(0);
        tokio::spawn(async move {
            let mut held = Vec::new();
            while let Ok((connection, _)) = socket.accept().await {
                held.push(connection);
                count.send_modify(|count| *count += 1);
            }
        });
        Receiver { url, calls }
    }

    async fn called(&mut self, times: usize) {
        let called = timeout(TIMEOUT, self.calls.wait_for(|calls| *calls >= times)).await;
        called.expect("the endpoint is called that often").expect("the socket is bound");
    }
}

async fn listen() -> (TcpListener, String) {
    let socket = TcpListener::bind("127.0.0.1:0").await.expect("a port is free");
    let url = format!("http://{}/", socket.local_addr().expect("the socket is bound"));
    (socket, url)
}

/// Endpoint `n` of creator `n / 10`.
fn ids_of(n: u128) -> (WebhookId, AccountId) {
    (WebhookId::from_u128(n), AccountId::from_u128(n / 10))
}

fn add(backend: &FakeBackend, n: u128, receiver: &Receiver) {
    let (endpoint_id, creator_id) = ids_of(n);
    let (url, secret) = (receiver.url.clone(), SecretBytes(vec![7; 32]));
    backend.execute(Command::Create(Create { endpoint_id, creator_id, url, events: vec![], secret, discord: None }));
}

/// Creates deliveries to endpoint `n` that are due immediately.
fn enqueue(backend: &FakeBackend, n: u128, events: RangeInclusive<u64>) {
    let (endpoint_id, creator_id) = ids_of(n);
    let new = |index| NewDelivery {
        creator_id,
        endpoint_id,
        index,
        ordinal: 0,
        kind: "drop.live".into(),
        body: b"{}".into(),
    };
    let all: Vec<NewDelivery> = events.map(new).collect();
    for part in all.chunks(1_000) {
        backend.execute(Command::Enqueue(Enqueue { from: 0, through: 0, deliveries: part.to_vec() }));
    }
}

/// Runs a dispatcher until dropped.
fn start_leader(backend: &Arc<FakeBackend>, at_once: usize) -> JoinSet<()> {
    let settings = Settings { allow_private: true, deadline: TIMEOUT };
    let sender = Sender::new(&settings).expect("the client is created");
    let mut leading = JoinSet::new();
    leading.spawn(Dispatcher::new(backend.clone(), sender, at_once, "https://shop.example").run_as_leader());
    leading
}

/// Waits until the first delivery to endpoint `n` meets the condition.
async fn until(backend: &FakeBackend, n: u128, condition: impl Fn(&Delivery) -> bool) -> Delivery {
    let look_for_it = async {
        loop {
            let get = |view: &dyn View| webhooks::delivery(view, ids_of(n).0, (1, 0));
            let found = read_state(backend, get).expect("in-memory reads do not fail").value.filter(&condition);
            if let Some(delivery) = found {
                return delivery;
            }
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    };
    timeout(TIMEOUT, look_for_it).await.expect("the condition is met in time")
}

#[tokio::test]
async fn a_dead_endpoint_with_ten_thousand_deliveries_delays_no_other() {
    let backend = Arc::new(FakeBackend::at(NOW));
    let (dead, mut well) =
        (Receiver::dead().await, Receiver::answering(|| StatusCode::NO_CONTENT.into_response()).await);
    add(&backend, 10, &dead);
    add(&backend, 20, &well);
    enqueue(&backend, 10, 1..=10_000);
    enqueue(&backend, 20, 1..=100);
    let _leading = start_leader(&backend, 16);
    well.called(100).await;
    assert_eq!(*dead.calls.borrow(), 1, "one attempt shows that the endpoint is down");
}

#[tokio::test]
async fn ten_dead_endpoints_of_one_creator_delay_no_other_creator() {
    let backend = Arc::new(FakeBackend::at(NOW));
    let (dead, mut well) = (Receiver::dead().await, Receiver::answering(|| StatusCode::OK.into_response()).await);
    for n in 10..20 {
        add(&backend, n, &dead);
        enqueue(&backend, n, 1..=20);
    }
    add(&backend, 20, &well);
    enqueue(&backend, 20, 1..=20);
    let _leading = start_leader(&backend, 4);
    well.called(20).await;
}

#[tokio::test]
async fn retry_after_is_honoured_unless_the_creator_resends() {
    let backend = Arc::new(FakeBackend::at(NOW));
    let rate_limited = || (StatusCode::TOO_MANY_REQUESTS, [("retry-after", "7200")]).into_response();
    let (mut rate_limited, mut well) =
        (Receiver::answering(rate_limited).await, Receiver::answering(|| StatusCode::OK.into_response()).await);
    add(&backend, 10, &rate_limited);
    add(&backend, 20, &well);
    enqueue(&backend, 10, 1..=50);
    let _leading = start_leader(&backend, 16);
    let tried = until(&backend, 10, |delivery| delivery.attempt == 2).await;
    assert_eq!((tried.state, tried.due_at), (State::Pending, Some(NOW.after_ms(7_200_000))));
    enqueue(&backend, 20, 1..=50);
    well.called(50).await;
    assert_eq!(*rate_limited.calls.borrow(), 1, "nothing else was sent to the endpoint meanwhile");
    let (endpoint_id, creator_id) = ids_of(10);
    backend.execute(Command::Resend(Resend { endpoint_id, creator_id, index: 1, ordinal: 0 }));
    rate_limited.called(2).await;
}

#[tokio::test]
async fn a_chat_hears_once_that_a_drop_is_sold_out() {
    let (backend, drop_id) = (Arc::new(FakeBackend::at(NOW)), DropId::from_u128(7));
    let channel = StubServer::start([], Some(|| StatusCode::NO_CONTENT.into_response())).await;
    backend.add_product();
    let (endpoint_id, url, secret) = (ids_of(10).0, format!("{}/", channel.url), SecretBytes(vec![7; 32]));
    let events = vec!["drop.sold_out".to_owned(), "drop.restocked".to_owned()];
    backend.execute(Command::Create(Create {
        endpoint_id,
        creator_id: CREATOR,
        url,
        events,
        secret,
        discord: Some(true),
    }));
    let program = StubServer::start([], Some(|| StatusCode::NO_CONTENT.into_response())).await;
    let program_id = WebhookId::from_u128(11);
    backend.execute(Command::Create(Create {
        endpoint_id: program_id,
        creator_id: CREATOR,
        url: format!("{}/", program.url),
        events: vec!["drop.sold_out".to_owned()],
        secret: SecretBytes(vec![7; 32]),
        discord: None,
    }));
    backend.add_drop(drop_id, 5);
    let reserve_all = |n| {
        let (order_id, buyer_id) = (OrderId::from_u128(n), livedrop_fakes::small_shop::buyer(n));
        let place = PlaceOrder { order_id, buyer_id, drop_id, sku: None, quantity: 5, sources: None, metadata: None };
        backend.execute(orders::Command::Place(place));
    };
    reserve_all(1);
    // The first buyer does not pay, and the second one pays before any message is sent.
    backend.advance(60_000);
    reserve_all(2);
    livedrop_fakes::small_shop::pay(&backend, 2);
    let _leading = start_leader(&backend, 16);
    let states = || -> Vec<State> {
        let all = read_state(&*backend, |view| webhooks::deliveries(view, endpoint_id, None, 9));
        all.expect("in-memory reads do not fail").value.into_iter().map(|(_, delivery)| delivery.state).collect()
    };
    let all_done = async {
        while states() != [State::Delivered; 2] {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    };
    timeout(TIMEOUT, all_done).await.expect("nothing waits");
    let lines: Vec<String> = channel.requests().into_iter().map(|request| request.body).collect();
    assert!(lines.len() == 1 && lines[0].contains("**Lamp** is sold out"), "{lines:?}");

    let to_program = read_state(&*backend, |view| webhooks::deliveries(view, program_id, None, 9));
    assert_eq!(to_program.expect("in-memory reads do not fail").value.len(), 2, "one for each last hold");
}

#[tokio::test]
async fn a_deleted_discord_webhook_is_called_once() {
    let backend = Arc::new(FakeBackend::at(NOW));
    let channel = StubServer::start([], Some(|| StatusCode::NOT_FOUND.into_response())).await;
    backend.add_product();
    let ((endpoint_id, creator_id), url) = (ids_of(10), format!("{}/hook?thread_id=7", channel.url));
    let (events, secret) = (vec!["drop.live".to_owned()], SecretBytes(vec![7; 32]));
    backend.execute(Command::Create(Create { endpoint_id, creator_id, url, events, secret, discord: Some(true) }));
    enqueue(&backend, 10, 1..=1);
    let _leading = start_leader(&backend, 16);
    until(&backend, 10, |delivery| delivery.state == State::Failed).await;
    let endpoint = read_state(&*backend, |view| webhooks::endpoint(view, creator_id, endpoint_id));
    assert!(endpoint.expect("in-memory reads do not fail").value.is_some_and(|endpoint| !endpoint.enabled));
    let [request] = &channel.requests()[..] else { panic!("{} requests", channel.requests().len()) };
    assert_eq!(request.line, "POST /hook?thread_id=7&wait=true");
    assert!(request.header("user-agent").is_some_and(|agent| agent.starts_with("DiscordBot (https://shop.example, ")));
}

#[tokio::test]
async fn deliveries_that_were_not_committed_are_tried_again() {
    let (backend, receiver) = (Arc::new(FakeBackend::at(NOW)), Receiver::dead().await);
    backend.add_product();
    add(&backend, 10, &receiver);
    backend.add_drop(DropId::from_u128(7), 5);
    let sender = Sender::new(&Settings::default()).expect("the client is created");
    let dispatcher = Dispatcher::new(backend.clone(), sender, 1, "https://shop.example");
    backend.fail_with(Some(ProposeError::NoQuorum));
    assert_eq!(dispatcher.enqueue(Progress::default()).await, None, "it is not done with these events");
    backend.fail_with(None);
    assert!(dispatcher.enqueue(Progress::default()).await.is_some() && !dispatcher.has_no_deliveries());
}

#[test]
fn retry_delays_grow_from_seconds_to_most_of_a_day() {
    assert_eq!((retry_in_ms(1, 0), retry_in_ms(1, u32::MAX)), (4_500, 5_500));
    assert_eq!(retry_in_ms(11, u32::MAX / 2) / 3_600_000, 19);
    assert_eq!(retry_in_ms(99, 0), retry_in_ms(11, 0));
}

#[test]
fn a_long_error_is_truncated_at_a_character_boundary() {
    assert_eq!(truncate_error("short".into()), "short");
    assert_eq!(truncate_error("é".repeat(200)).len(), ERROR_MAX);
}
