//! Keeps what Stripe has said during a step of the self-test. The gateway itself reduces that to a state or an error.

use std::cell::RefCell;

use livedrop_http_client::http_response::read_body;
use reqwest::Response;
use serde_json::Value;

const ERROR_BYTES_MAX: usize = 1 << 20;

/// One response of Stripe.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Said {
    pub request_id: Option<String>,
    /// The status, code and message of an error.
    pub error: Option<String>,
}

tokio::task_local! {
    static TRANSCRIPT: RefCell<Vec<Said>>;
}

/// Runs `calls`, and also returns the responses that they got, oldest first.
pub(super) async fn of<T>(calls: impl Future<Output = T>) -> (T, Vec<Said>) {
    TRANSCRIPT.scope(RefCell::default(), async { (calls.await, TRANSCRIPT.with(RefCell::take)) }).await
}

/// Adds a response to the transcript, if this task keeps one.
pub(in crate::stripe) async fn note(response: Response) -> Response {
    if TRANSCRIPT.try_with(|_| ()).is_err() {
        return response;
    }
    let (status, headers) = (response.status(), response.headers().clone());
    let request_id = headers.get("request-id").and_then(|id| id.to_str().ok()).map(|id| format!("{id:.100}"));
    if status.is_success() {
        TRANSCRIPT.with(|all| all.borrow_mut().push(Said { request_id, error: None }));
        return response;
    }
    let body = read_body(response, ERROR_BYTES_MAX).await.unwrap_or_default();
    let json: Value = serde_json::from_slice(&body).unwrap_or_default();
    let code = json["error"]["code"].as_str().map(|code| format!(" {code:.64}")).unwrap_or_default();
    let message = json["error"]["message"].as_str().map(|text| format!(": {text:.500}")).unwrap_or_default();
    let error = Some(format!("{}{code}{message}", status.as_u16()));
    TRANSCRIPT.with(|all| all.borrow_mut().push(Said { request_id, error }));
    let mut copy = http::Response::new(body);
    *copy.status_mut() = status;
    *copy.headers_mut() = headers;
    copy.into()
}
