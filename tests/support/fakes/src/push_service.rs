//! A push service that records what it is sent.

use std::sync::{Arc, Mutex};

use aws_lc_rs::agreement::{ECDH_P256, PrivateKey};
use axum::Router;
use axum::body::Bytes;
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::response::IntoResponse;
use livedrop_domain::Timestamp;
use livedrop_domain::notifying::messaging::Device;
use tokio::net::TcpListener;

/// A push: the path that names its device, its headers and its body.
pub type Push = (String, HeaderMap, Bytes);

/// Answers by the name of the device, or with 201.
pub struct PushService {
    url: String,
    pushes: Arc<Mutex<Vec<Push>>>,
}

impl PushService {
    pub async fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let pushes: Arc<Mutex<Vec<Push>>> = Arc::default();
        let received = pushes.clone();
        let answer = async move |uri: Uri, headers: HeaderMap, body: Bytes| {
            let mut received = received.lock().unwrap();
            let earlier = received.iter().filter(|(path, _, _)| path == uri.path()).count();
            let is_first = earlier == 0;
            received.push((uri.path().to_owned(), headers, body));
            match uri.path() {
                "/busy" if is_first => (StatusCode::TOO_MANY_REQUESTS, [("retry-after", "0")]).into_response(),
                "/interrupted" if is_first => StatusCode::BAD_GATEWAY.into_response(),
                path if path.starts_with("/later") => {
                    (StatusCode::TOO_MANY_REQUESTS, [("retry-after", "30")]).into_response()
                }
                "/outage" if earlier < 2 => (StatusCode::SERVICE_UNAVAILABLE, [("retry-after", "0")]).into_response(),
                "/gone" => StatusCode::GONE.into_response(),
                "/missing" => StatusCode::NOT_FOUND.into_response(),
                "/broken" => StatusCode::INTERNAL_SERVER_ERROR.into_response(),
                _ => StatusCode::CREATED.into_response(),
            }
        };
        tokio::spawn(async move { axum::serve(listener, Router::new().fallback(answer)).await });
        PushService { url, pushes }
    }

    pub fn pushes(&self) -> Vec<Push> {
        self.pushes.lock().unwrap().clone()
    }

    pub fn device(&self, name: impl std::fmt::Display) -> Device {
        let key = PrivateKey::generate(&ECDH_P256).unwrap().compute_public_key().unwrap();
        Device {
            endpoint: format!("{}/{name}", self.url),
            p256dh: key.as_ref().try_into().unwrap(),
            auth: [7; 16],
            added_at: Timestamp(0),
        }
    }
}
