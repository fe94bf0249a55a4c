//! The sender against test servers and DNS rebinding.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use axum::body::Body;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use reqwest::dns::{Addrs, Name, Resolving};
use tokio::net::TcpListener;

use super::*;
use livedrop_fakes::stub_server::StubServer;

const SECRET: &[u8] = b"twenty-four bytes of one";

fn private() -> Settings {
    Settings { allow_private: true, deadline: Duration::from_secs(5) }
}

async fn post(sender: &Sender, url: &str) -> SendResult {
    sender.post(url, &[SECRET], "evt_1", 1_614_265_330, b"{}".to_vec()).await
}

/// A server that always returns the same response.
async fn listener(response: fn() -> Response) -> StubServer {
    StubServer::start([], Some(response)).await
}

/// Counts connections and never responds.
async fn canary() -> (u16, Arc<AtomicUsize>) {
    let socket = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let port = socket.local_addr().unwrap().port();
    let count = Arc::new(AtomicUsize::new(0));
    let counted = count.clone();
    tokio::spawn(async move {
        while socket.accept().await.is_ok() {
            counted.fetch_add(1, Ordering::SeqCst);
        }
    });
    (port, count)
}

#[tokio::test]
async fn a_delivery_is_signed_and_identified() {
    let receiver = listener(|| StatusCode::NO_CONTENT.into_response()).await;
    let sent = post(&Sender::new(&private()).unwrap(), &receiver.url).await;
    assert_eq!((sent.status, sent.error), (Some(204), None));
    let request = receiver.requests().remove(0);
    assert_eq!(request.body, "{}");
    assert_eq!(request.header(sign::ID), Some("evt_1"));
    assert_eq!(request.header(sign::TIMESTAMP), Some("1614265330"));
    let signature = sign::signature([SECRET], "evt_1", 1_614_265_330, b"{}");
    assert_eq!(request.header(sign::SIGNATURE), Some(signature.as_str()));
    assert_eq!(request.header("content-type"), Some("application/json"));
    assert!(request.header("user-agent").unwrap().starts_with("LiveDrops-Webhooks/"));
}

#[tokio::test]
async fn every_status_is_returned_and_redirects_are_not_followed() {
    let (elsewhere, count) = canary().await;
    static ELSEWHERE: std::sync::OnceLock<String> = std::sync::OnceLock::new();
    ELSEWHERE.set(format!("http://127.0.0.1:{elsewhere}/")).unwrap();
    let redirect = || (StatusCode::TEMPORARY_REDIRECT, [("location", ELSEWHERE.get().unwrap())]).into_response();
    let sender = Sender::new(&private()).unwrap();
    for (response, status) in [
        (redirect as fn() -> Response, 307),
        (|| StatusCode::GONE.into_response(), 410),
        (|| StatusCode::INTERNAL_SERVER_ERROR.into_response(), 500),
    ] {
        assert_eq!(post(&sender, &listener(response).await.url).await.status, Some(status));
    }
    assert_eq!(count.load(Ordering::SeqCst), 0);
}

#[tokio::test]
async fn retry_after_is_returned() {
    let unavailable = || (StatusCode::SERVICE_UNAVAILABLE, [("retry-after", "120")]).into_response();
    let sent = post(&Sender::new(&private()).unwrap(), &listener(unavailable).await.url).await;
    assert_eq!((sent.status, sent.retry_after), (Some(503), Some(Duration::from_secs(120))));
}

#[tokio::test]
async fn an_endless_response_is_dropped() {
    let endless = || {
        let noise = futures_util::stream::repeat_with(|| Ok::<_, std::io::Error>("noise".repeat(1_000)));
        Body::from_stream(noise).into_response()
    };
    let sent = post(&Sender::new(&private()).unwrap(), &listener(endless).await.url).await;
    assert_eq!(sent.status, Some(200));
}

#[tokio::test]
async fn a_silent_server_causes_a_timeout() {
    let socket = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", socket.local_addr().unwrap());
    let sender = Sender::new(&Settings { deadline: Duration::from_millis(200), ..private() }).unwrap();
    let sent = post(&sender, &url).await;
    assert_eq!(sent.error.as_deref(), Some("the request timed out"));
    assert!((150..5_000).contains(&sent.duration_ms), "{sent:?}");
}

#[tokio::test]
async fn errors_have_safe_descriptions() {
    let free = TcpListener::bind("127.0.0.1:0").await.unwrap().local_addr().unwrap();
    let sender = Sender::new(&private()).unwrap();
    let error_of = async |url: &str| post(&sender, url).await.error.unwrap();
    assert_eq!(error_of(&format!("http://{free}/")).await, "the connection failed");
    assert_eq!(error_of("https://no-such-host.invalid/").await, "the host was not found");
    assert_eq!(error_of("nonsense").await, "the URL must start with https://");
}

/// A resolver with a different result for each lookup; the last one repeats.
struct Rebinding {
    results: Vec<&'static str>,
    lookups: Arc<AtomicUsize>,
}

impl Resolve for Rebinding {
    fn resolve(&self, _: Name) -> Resolving {
        let lookup = self.lookups.fetch_add(1, Ordering::SeqCst).min(self.results.len() - 1);
        let addresses = self.results[lookup].split(' ').map(|ip| SocketAddr::new(ip.parse().unwrap(), 0));
        let addresses: Vec<SocketAddr> = addresses.collect();
        Box::pin(async move { Ok(Box::new(addresses.into_iter()) as Addrs) })
    }
}

#[tokio::test]
async fn names_with_private_addresses_are_rejected() {
    let (port, count) = canary().await;
    let settings = Settings { deadline: Duration::from_secs(2), ..Settings::default() };
    for response in ["127.0.0.1", "::1", "::ffff:127.0.0.1", "10.0.0.1", "169.254.169.254", "8.8.8.8 127.0.0.1"] {
        let names = Rebinding { results: vec![response], lookups: Arc::default() };
        let sender = Sender::with_resolver(&settings, names).unwrap();
        let sent = post(&sender, &format!("https://hooks.example:{port}/")).await;
        assert_eq!(sent.error.as_deref(), Some("the host is not on the public internet"), "{response}");
    }
    assert_eq!(count.load(Ordering::SeqCst), 0);
}

/// The checked addresses are used for the connection: there is no second lookup.
#[tokio::test]
async fn a_name_is_resolved_once_per_connection() {
    let (port, count) = canary().await;
    let lookups = Arc::new(AtomicUsize::new(0));
    // The first lookup returns a loopback address, which is rejected; the second result would be public.
    let names = Rebinding { results: vec!["127.0.0.1", "8.8.8.8"], lookups: lookups.clone() };
    let sender = Sender::with_resolver(&Settings::default(), names).unwrap();
    let sent = post(&sender, &format!("https://hooks.example:{port}/")).await;
    assert_eq!(sent.error.as_deref(), Some("the host is not on the public internet"));
    assert_eq!((lookups.load(Ordering::SeqCst), count.load(Ordering::SeqCst)), (1, 0));

    // With private addresses allowed there is only one lookup, too.
    let receiver = listener(|| StatusCode::OK.into_response()).await;
    let (lookups, port) = (Arc::new(AtomicUsize::new(0)), receiver.url.rsplit(':').next().unwrap());
    let names = Rebinding { results: vec!["127.0.0.1", "127.0.0.2"], lookups: lookups.clone() };
    let sender = Sender::with_resolver(&private(), names).unwrap();
    assert_eq!(post(&sender, &format!("http://hooks.example:{port}")).await.status, Some(200));
    assert_eq!(lookups.load(Ordering::SeqCst), 1);
}

#[tokio::test]
async fn rejected_urls_cause_no_connection() {
    let (port, count) = canary().await;
    let sender = Sender::new(&Settings::default()).unwrap();
    for host in
        ["127.0.0.1", "localhost", "2130706433", "0x7f.1", "0177.1", "127.1", "[::1]", "[::ffff:127.0.0.1]", "0"]
    {
        for scheme in ["http", "https"] {
            let sent = post(&sender, &format!("{scheme}://{host}:{port}/")).await;
            assert_eq!(sent.status, None, "{scheme} {host}");
        }
    }
    assert_eq!(count.load(Ordering::SeqCst), 0);
}
