//! A bucket of Amazon S3 or a compatible service. Requests are signed in their address, as are those of browsers that
//! upload into it.

use std::time::Duration;

use anyhow::{Context, anyhow};
use bytes::Bytes;
use livedrop_consensus::clock;
use livedrop_domain::Timestamp;
use livedrop_proto::input::trim_invisible;
use livedrop_telemetry::FREQUENT;
use livedrop_translations::text;
use reqwest::{Client, Method, Response, StatusCode, Url};
use rusty_s3::{Credentials, S3Action, UrlStyle};

use super::PictureError;
use livedrop_http_client::http_client;
use livedrop_http_client::http_response::{BodyError, error_chain, excerpt, read_body};

/// How long an address can be used. A browser needs it for a whole file.
const ADDRESS_LIFETIME: Duration = Duration::from_secs(15 * 60);
const TIMEOUT: Duration = Duration::from_secs(30);
const USER_AGENT: &str = concat!("LiveDrops-Pictures/", env!("CARGO_PKG_VERSION"));

/// No `Debug`: it has the secret of an access key.
pub struct Bucket {
    client: Client,
    bucket: rusty_s3::Bucket,
    credentials: Credentials,
    /// `https://host`, for the content policy of pages.
    pub origin: &'static str,
}

impl Bucket {
    /// `None` if the configuration names no bucket. Called once at the start: the origin is never freed.
    pub fn open(config: &livedrop_config::Pictures) -> anyhow::Result<Option<Bucket>> {
        let Some(credentials) = read_keys(config)? else { return Ok(None) };
        let url = Url::parse(&config.s3_url).context("pictures.s3_url is not an address")?;
        let origin: &'static str = url.origin().ascii_serialization().leak();
        let bucket = rusty_s3::Bucket::new(url, UrlStyle::Path, config.s3_bucket.clone(), config.s3_region.clone());
        let bucket = bucket.map_err(|error| anyhow!("pictures.s3_url cannot be used: {error}"))?;
        let client = http_client::builder().timeout(TIMEOUT).user_agent(USER_AGENT);
        let client = client.build().context("creating the client of the bucket")?;
        Ok(Some(Bucket { client, bucket, credentials, origin }))
    }

    /// `None` if there is no such object.
    pub async fn get(&self, key: &str, bytes_max: usize) -> Result<Option<Bytes>, PictureError> {
        let url = sign(&self.bucket.get_object(Some(&self.credentials), key), clock::now());
        let Some(response) = self.send(Method::GET, url, Bytes::new()).await? else { return Ok(None) };
        match read_body(response, bytes_max).await {
            Ok(body) => Ok(Some(body.into())),
            Err(BodyError::TooLong(_)) => {
                Err(PictureError::Refused(text("detail-picture-large").with("most", bytes_max >> 20)))
            }
            Err(BodyError::Transport(error)) => Err(unavailable(&error_chain(&error.without_url()))),
        }
    }

    pub async fn put(&self, key: &str, content: Bytes) -> Result<(), PictureError> {
        let url = sign(&self.bucket.put_object(Some(&self.credentials), key), clock::now());
        match self.send(Method::PUT, url, content).await? {
            Some(_) => Ok(()),
            None => Err(unavailable("there is no such bucket")),
        }
    }

    /// Also succeeds if there is no such object.
    pub async fn delete(&self, key: &str) -> Result<(), PictureError> {
        let url = sign(&self.bucket.delete_object(Some(&self.credentials), key), clock::now());
        self.send(Method::DELETE, url, Bytes::new()).await.map(drop)
    }

    /// The address to which a browser sends a file with so many bytes: the bucket refuses any other length.
    pub fn upload_url(&self, key: &str, bytes: u64, now: Timestamp) -> String {
        let mut upload = self.bucket.put_object(Some(&self.credentials), key);
        upload.headers_mut().insert("content-length", bytes.to_string());
        sign(&upload, now).into()
    }

    /// Deletes an object that does not exist, which needs the bucket, the key and its right to write. Errors: the reason.
    pub async fn probe(&self) -> Result<(), String> {
        let url = sign(&self.bucket.delete_object(Some(&self.credentials), "livedrop-probe"), clock::now());
        self.call(Method::DELETE, url, Bytes::new()).await.map(drop)
    }

    /// `None` if there is no such object.
    async fn send(&self, method: Method, url: Url, body: Bytes) -> Result<Option<Response>, PictureError> {
        self.call(method, url, body).await.map_err(|reason| unavailable(&reason))
    }

    async fn call(&self, method: Method, url: Url, body: Bytes) -> Result<Option<Response>, String> {
        let response = self.client.request(method, url).body(body).send().await;
        // The address has a signature, with which others could do the same.
        let response = response.map_err(|error| error_chain(&error.without_url()))?;
        let status = response.status();
        if status.is_success() {
            return Ok(Some(response));
        }

        let body = read_body(response, 64 << 10).await.unwrap_or_default();
        let text = String::from_utf8_lossy(&body);
        match element(&text, "Code") {
            code if status == StatusCode::NOT_FOUND && code != Some("NoSuchBucket") => Ok(None),
            // The rest of such a document repeats the access key and the signature.
            Some(code) => {
                let said = format!("{code}: {}", element(&text, "Message").unwrap_or_default());
                Err(format!("status {status}: {}", excerpt(said.as_bytes())))
            }
            None => Err(format!("status {status}: {}", excerpt(&body))),
        }
    }
}

/// The text of an element of S3's error document.
fn element<'a>(document: &'a str, name: &str) -> Option<&'a str> {
    let (_, rest) = document.split_once(&format!("<{name}>"))?;
    rest.split('<').next()
}

fn sign<'a>(action: &impl S3Action<'a>, now: Timestamp) -> Url {
    let now = jiff::Timestamp::from_millisecond(now.0 as i64).unwrap_or_default();
    action.sign_with_time(ADDRESS_LIFETIME, &now)
}

/// The reason is for operators.
fn unavailable(reason: &str) -> PictureError {
    tracing::warn!(name: FREQUENT, reason, "a request to the bucket of pictures has failed");
    PictureError::Unavailable(text("detail-picture-store"))
}

/// The access key of the bucket; `None` if the configuration names no bucket.
pub fn read_keys(config: &livedrop_config::Pictures) -> anyhow::Result<Option<Credentials>> {
    let file = &config.s3_keys_file;
    if [&config.s3_url, &config.s3_bucket, file].into_iter().any(String::is_empty) {
        return Ok(None);
    }
    let text = std::fs::read_to_string(file).with_context(|| format!("reading pictures.s3_keys_file, {file}"))?;
    match text.lines().map(trim_invisible).filter(|line| !line.is_empty()).collect::<Vec<_>>()[..] {
        [id, secret] => Ok(Some(Credentials::new(id, secret))),
        _ => Err(anyhow!("{file} must have two lines: the id of an access key, and its secret")),
    }
}

#[cfg(test)]
mod tests {
    use axum::response::IntoResponse;

    use super::*;
    use crate::pictures::tests::in_bucket;
    use livedrop_fakes::stub_server::StubServer;

    fn open(url: &str, keys: &str) -> anyhow::Result<Option<Bucket>> {
        let file = tempfile::NamedTempFile::new()?;
        std::fs::write(file.path(), keys)?;
        Bucket::open(&in_bucket(url, file.path()))
    }

    #[tokio::test]
    async fn each_answer_of_a_bucket_has_its_meaning() {
        let responses = [
            (StatusCode::OK, ""),
            (StatusCode::OK, "photo"),
            (StatusCode::NOT_FOUND, "no such key"),
            (StatusCode::OK, "a longer photo"),
            (StatusCode::FORBIDDEN, "no"),
            (StatusCode::NOT_FOUND, "no such key"),
        ];
        let stub = StubServer::start(responses.map(IntoResponse::into_response), None).await;
        let bucket = open(&stub.url, "id\nsecret\n").unwrap().unwrap();
        assert_eq!(bucket.origin, stub.url);
        bucket.put("pictures/pic_1", Bytes::from_static(b"photo")).await.unwrap();
        assert_eq!(bucket.get("pictures/pic_1", 9).await.unwrap().as_deref(), Some(&b"photo"[..]));
        assert_eq!(bucket.get("pictures/pic_1", 9).await.unwrap(), None);
        assert!(matches!(bucket.get("pictures/pic_1", 9).await, Err(PictureError::Refused(_))));
        assert!(matches!(bucket.get("pictures/pic_1", 9).await, Err(PictureError::Unavailable(_))));
        bucket.delete("pictures/pic_1").await.unwrap();
        let requests = stub.requests();
        assert_eq!(requests[0].body, "photo");
        for (request, method) in requests.iter().zip(["PUT", "GET", "GET", "GET", "GET", "DELETE"]) {
            let (path, signature) = request.line.split_once('?').unwrap();
            assert_eq!(path, format!("{method} /shop/pictures/pic_1"));
            assert!(signature.contains("X-Amz-Credential=id%2F") && !signature.contains("secret"), "{signature}");
        }
    }

    #[test]
    fn a_browser_can_send_one_file_of_the_announced_length() {
        let bucket = open("https://s3.example", "\u{feff}id\r\nsecret\r\n").unwrap().unwrap();
        let url = bucket.upload_url("uploads/pic_1", 5_000, Timestamp(1_804_179_600_000));
        assert!(url.starts_with("https://s3.example/shop/uploads/pic_1?"), "{url}");
        for part in [
            "Credential=id%2F",
            "X-Amz-Date=20270304T170000Z",
            "X-Amz-Expires=900",
            "X-Amz-SignedHeaders=content-length%3Bhost",
        ] {
            assert!(url.contains(part), "{url}");
        }
        assert!(open("https://s3.example", "id").is_err());
    }
}
