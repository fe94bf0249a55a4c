//! The responses of a node that cannot start yet: alive, but not ready.

use std::time::Duration;

use axum::Router;
use axum::routing::get;
use http::{StatusCode, header};
use hyper::server::conn::http1;
use hyper_util::rt::TokioIo;
use hyper_util::service::TowerToHyperService;
use livedrop_translations::Language;
use tokio::net::TcpListener;
use tokio::task::JoinSet;

use super::problem::Problem;
use super::server::ACCEPT_RETRY_DELAY;
use super::{error_codes, ids};

/// After how many seconds clients may ask again.
const RETRY_AFTER_SECONDS: u64 = 5;
/// How long a connection may take for its one request and the response.
const CONNECTION_TIME_MAX: Duration = Duration::from_secs(10);

/// Responds to every request with 503 and `why`, except for `/livez`, so that supervisors do not restart the process.
/// Runs until the task is aborted.
pub async fn serve(listener: TcpListener, why: String) {
    serve_briefly(listener, router(why), CONNECTION_TIME_MAX).await;
}

fn router(why: String) -> Router {
    let not_ready = format!("[-]disk failed: {why}\nnot ready\n");
    let later = [(header::RETRY_AFTER, RETRY_AFTER_SECONDS.to_string())];
    let readiness = move || std::future::ready((StatusCode::SERVICE_UNAVAILABLE, later.clone(), not_ready.clone()));
    // Without it, clients would take the node for a proxy that may have passed a write on.
    let refuse = move || {
        let problem = Problem::new(&error_codes::DISK_FULL, format!("Nothing was done: {why}."));
        std::future::ready(problem.retry_after(RETRY_AFTER_SECONDS).render(&ids::request_id(), Language::English))
    };
    Router::new().route("/livez", get(|| std::future::ready("ok"))).route("/readyz", get(readiness)).fallback(refuse)
}

/// Serves one request on each connection. `axum::serve` would wait for a silent client forever.
async fn serve_briefly(listener: TcpListener, router: Router, time_limit: Duration) {
    let mut connections = JoinSet::new();
    loop {
        match listener.accept().await {
            Ok((stream, _)) => {
                let service = TowerToHyperService::new(router.clone());
                let serving = http1::Builder::new().keep_alive(false).serve_connection(TokioIo::new(stream), service);
                connections.spawn(tokio::time::timeout(time_limit, serving));
            }
            Err(error) => {
                tracing::warn!(%error, "could not accept a connection");
                tokio::time::sleep(ACCEPT_RETRY_DELAY).await;
            }
        }
        while connections.try_join_next().is_some() {}
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::AsyncReadExt;
    use tokio::net::TcpStream;

    use super::*;

    #[tokio::test]
    async fn a_silent_client_is_disconnected() {
        let listener = TcpListener::bind(("127.0.0.1", 0)).await.expect("there is a free port");
        let address = listener.local_addr().expect("it is bound");
        tokio::spawn(serve_briefly(listener, router(String::new()), Duration::from_millis(1)));
        let mut silent = TcpStream::connect(address).await.expect("the node listens");
        assert_eq!(silent.read(&mut [0]).await.expect("it is closed in order"), 0);
    }

    #[tokio::test]
    async fn clients_learn_that_nothing_was_done_and_ask_another_node() {
        let listener = TcpListener::bind(("127.0.0.1", 0)).await.expect("there is a free port");
        let address = listener.local_addr().expect("it is bound");
        let serving = tokio::spawn(serve(listener, "fewer than 9 bytes are free".to_owned()));
        let client = reqwest::Client::builder().no_proxy().build().expect("no certificates are needed");
        let get = async |path: &str| client.get(format!("http://{address}{path}")).send().await.expect("it responds");
        assert_eq!(get("/livez").await.status(), 200);
        let text = get("/readyz").await.text().await.expect("it is text");
        assert_eq!(text, "[-]disk failed: fewer than 9 bytes are free\nnot ready\n");
        let refused = get("/v1/drops").await;
        assert_eq!((refused.status().as_u16(), refused.headers()["retry-after"].to_str().ok()), (503, Some("5")));
        let problem: serde_json::Value = refused.json().await.expect("it is a problem document");
        assert_eq!(
            (&problem["code"], problem["detail"].as_str()),
            (&"disk_full".into(), Some("Nothing was done: fewer than 9 bytes are free."))
        );
        serving.abort();
    }
}
