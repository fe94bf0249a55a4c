use std::net::SocketAddr;

use axum::body::Body;
use axum::response::IntoResponse;
use reqwest::dns::{Addrs, Name, Resolving};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpListener;

use super::*;
use livedrop_fakes::stub_server::StubServer;

fn private() -> Settings {
    Settings { allow_private: true, deadline: Duration::from_secs(5) }
}

async fn post(connector: &Connector, host: &Host) -> Result<Answer, NoAnswer> {
    connector.post(host, Uri::from_static("/device?a=1"), HeaderMap::new(), Bytes::from_static(b"sealed")).await
}

fn host(url: &str) -> Host {
    Host::new(&url.parse().unwrap()).unwrap()
}

/// Resolves every name to this address, or to none.
struct Fixed(Option<SocketAddr>);

impl Resolve for Fixed {
    fn resolve(&self, _: Name) -> Resolving {
        let found = self.0.map(|address| Box::new([address].into_iter()) as Addrs);
        Box::pin(async move { found.ok_or_else(|| "no such name".into()) })
    }
}

#[tokio::test]
async fn a_push_names_its_host_and_path() {
    let service = StubServer::start([], Some(|| http::StatusCode::CREATED.into_response())).await;
    let answer = post(&Connector::new(&private()).unwrap(), &host(&service.url)).await;
    assert_eq!(answer, Ok(Answer { status: 201, retry_after: None, reason: None }));
    let request = service.requests().remove(0);
    assert_eq!((request.line.as_str(), request.body.as_str()), ("POST /device?a=1", "sealed"));
    assert_eq!(request.header("host"), service.url.strip_prefix("http://"));
}

#[tokio::test]
async fn a_connection_is_used_again_until_the_service_closes_it() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let host = host(&format!("http://{}/", listener.local_addr().unwrap()));
    // Two answers over the first connection, the last of which closes it, and one over the next.
    let service = async {
        for answers in [&["content-length: 0", "content-length: 0\r\nconnection: close"][..], &["content-length: 0"]] {
            let (mut connection, _) = listener.accept().await.unwrap();
            for headers in answers {
                let mut request = Vec::new();
                while !request.ends_with(b"sealed") {
                    connection.read_buf(&mut request).await.unwrap();
                }
                connection.write_all(format!("HTTP/1.1 201 Created\r\n{headers}\r\n\r\n").as_bytes()).await.unwrap();
            }
        }
    };
    let connector = Connector::new(&private()).unwrap();
    let pushes = async {
        for _ in 0..3 {
            assert_eq!(post(&connector, &host).await.map(|answer| answer.status), Ok(201));
        }
    };
    timeout(Duration::from_secs(10), async { tokio::join!(service, pushes) })
        .await
        .expect("two connections are enough");
}

#[tokio::test]
async fn an_endless_answer_is_dropped() {
    let endless = || {
        let noise = futures_util::stream::repeat_with(|| Ok::<_, std::io::Error>("noise".repeat(1_000)));
        Body::from_stream(noise).into_response()
    };
    let service = StubServer::start([], Some(endless)).await;
    let host = host(&service.url);
    let answer = post(&Connector::new(&private()).unwrap(), &host).await;
    assert_eq!(answer.map(|answer| answer.status), Ok(200));
    assert!(host.idle.lock().unwrap().is_empty());
}

#[tokio::test]
async fn a_status_counts_also_if_the_rest_never_comes() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let host = host(&format!("http://{}/", listener.local_addr().unwrap()));
    let service = async {
        let (mut connection, _) = listener.accept().await.unwrap();
        connection.write_all(b"HTTP/1.1 410 Gone\r\ncontent-length: 9\r\n\r\nhalf").await.unwrap();
        std::future::pending::<()>().await
    };
    let connector = Connector::new(&private()).unwrap();
    let answer = select! { answer = post(&connector, &host) => answer, () = service => unreachable!() };
    assert_eq!(answer.map(|answer| answer.status), Ok(410));
    assert!(host.idle.lock().unwrap().is_empty());
}

#[tokio::test]
async fn names_without_a_public_address_are_refused() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let host = host(&format!("https://push.example:{}/", listener.local_addr().unwrap().port()));
    let inside = Some(SocketAddr::from(([127, 0, 0, 1], 0)));
    for (address, error) in [(inside, "the host is not on the public internet"), (None, "the host was not found")] {
        let connector = Connector::with_resolver(&Settings::default(), Fixed(address)).unwrap();
        assert_eq!(post(&connector, &host).await, Err(NoAnswer { why: error.to_owned(), is_unsent: true }));
    }
}

#[tokio::test]
async fn the_reason_of_a_refusal_is_kept_if_it_is_one_word() {
    let refuse = || (http::StatusCode::FORBIDDEN, r#"{"reason":"BadJwtToken"}"#).into_response();
    let service = StubServer::start([], Some(refuse)).await;
    let answer = post(&Connector::new(&private()).unwrap(), &host(&service.url)).await.unwrap();
    assert_eq!((answer.status, answer.reason.as_deref()), (403, Some("BadJwtToken")));
    assert_eq!(reason(br#"{"reason":"the password is 1234"}"#), None);
}
