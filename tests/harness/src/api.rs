//! A client for the REST API. It keeps connections alive, and does not validate.
//!
//! [`Api::post`], [`Api::put`], [`Api::patch`] and the set-up of accounts retry a 503, as any client must. All other
//! requests are sent once, so that tests see each outcome.

use std::net::IpAddr;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use axum::body::Bytes;
use reqwest::{Certificate, Client, ClientBuilder, Method, RequestBuilder};
use serde_json::{Value, json};

use crate::cluster::{STATE_TIMEOUT, conversion_timeout};
use crate::outcome::Outcome;
use crate::wait;

/// The request timeout, well above the server's limit of 2 s.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
/// A node closes a connection without a first request after 10 s, and a request that is sent at that moment fails.
const POOL_IDLE_TIMEOUT: Duration = Duration::from_secs(5);
const RETRY_PAUSE: Duration = Duration::from_millis(100);

/// The password of every test account. It meets the server's rules.
pub const PASSWORD: &str = "seven-copper-lanterns-drift-64";

/// The email address of a test account. A name with an `@` is its own address.
pub fn email_of(name: &str) -> String {
    if name.contains('@') { name.to_owned() } else { format!("{name}@example.com") }
}

/// A client for any node. Clones share their connections.
#[derive(Clone)]
pub struct Api {
    client: Client,
    /// The `X-Forwarded-For` address of its requests.
    forwarded_for: Option<IpAddr>,
}

/// A response.
#[derive(Debug, Clone)]
pub struct ApiResponse {
    pub status: u16,
    /// From `Livedrop-Index`.
    pub index: Option<u64>,
    /// From `Idempotent-Replayed`.
    pub replayed: bool,
    /// Whether it has a `Retry-After` header.
    pub retry_after: bool,
    /// The ETag, if there is one.
    pub etag: Option<String>,
    pub body: Value,
}

impl ApiResponse {
    /// The `code` of a problem, or an empty text.
    pub fn code(&self) -> &str {
        self.body["code"].as_str().unwrap_or_default()
    }

    /// Fails unless the response has this status.
    pub fn expect_status(self, status: u16, what: &str) -> Result<Self> {
        ensure!(self.status == status, "{what}: {} {}", self.status, self.body);
        Ok(self)
    }
}

/// A signed-in account.
#[derive(Debug, Clone)]
pub struct Account {
    /// The name it was registered with, for signing in again.
    pub name: String,
    pub id: String,
    pub token: String,
}

impl Api {
    pub fn new() -> Result<Self> {
        Self::with_timeout(REQUEST_TIMEOUT)
    }

    /// A client with another request timeout.
    pub fn with_timeout(timeout: Duration) -> Result<Self> {
        Self::build(Client::builder().timeout(timeout))
    }

    /// A client for nodes with TLS, which trusts the CA in this PEM file.
    pub fn trusting(authority: &Path) -> Result<Self> {
        let authority = Certificate::from_pem(&std::fs::read(authority)?)?;
        Self::build(Client::builder().timeout(REQUEST_TIMEOUT).tls_certs_only([authority]))
    }

    fn build(client: ClientBuilder) -> Result<Self> {
        let client = client.pool_max_idle_per_host(1024).pool_idle_timeout(POOL_IDLE_TIMEOUT).no_proxy();
        Ok(Self { client: client.build()?, forwarded_for: None })
    }

    /// The same client with an `X-Forwarded-For` header, which the nodes trust or not.
    pub fn with_forwarded_for(&self, address: IpAddr) -> Self {
        Self { forwarded_for: Some(address), ..self.clone() }
    }

    /// Registers an account. `role` is `buyer` or `creator`.
    pub async fn register(&self, node: &str, name: &str, role: &str) -> Result<()> {
        let email = email_of(name);
        let new = json!({ "email": email, "password": PASSWORD, "display_name": name, "role": role });
        // A node's first password costs ten times as much as later ones, at a low priority: seconds on a busy machine.
        let request = self.request(Method::POST, &format!("{node}/v1/accounts"), None);
        let answer =
            send_until_decided(with_new_key(request)?.timeout(wait::stretched(REQUEST_TIMEOUT)).json(&new)).await?;
        answer.expect_status(201, "registering an account")?;
        Ok(())
    }

    /// Signs in an account that [`Api::register`] registered.
    pub async fn sign_in(&self, node: &str, name: &str) -> Result<Account> {
        let who = json!({ "email": email_of(name), "password": PASSWORD });
        let session = self.post(&format!("{node}/v1/sessions"), None, who).await?.expect_status(201, "signing in")?;
        let text = |value: &Value| value.as_str().map(str::to_owned);
        Ok(Account {
            name: name.to_owned(),
            id: text(&session.body["account"]["id"]).context("a session names its account")?,
            token: text(&session.body["access_token"]).context("a session has a token")?,
        })
    }

    /// Registers an account, and signs it in.
    pub async fn open_account(&self, node: &str, name: &str, role: &str) -> Result<Account> {
        self.register(node, name, role).await?;
        self.sign_in(node, name).await
    }

    /// Attempts to sign in with any password.
    pub async fn try_sign_in(&self, node: &str, name: &str, password: &str) -> Result<ApiResponse> {
        let who = json!({ "email": email_of(name), "password": password });
        self.post_once(&format!("{node}/v1/sessions"), None, who).await
    }

    /// Attempts to sign in with the common password, and waits in line for ten minutes.
    pub async fn wait_to_sign_in(&self, node: &str, name: &str) -> Result<ApiResponse> {
        let who = json!({ "email": email_of(name), "password": PASSWORD });
        let request = self.request(Method::POST, &format!("{node}/v1/sessions"), None);
        Ok(send(request.header("Prefer", "wait=600").json(&who)).await?)
    }

    /// Exchanges the refresh token of a session.
    pub async fn renew_session(&self, node: &str, refresh_token: &str) -> Result<ApiResponse> {
        let request = self.request(Method::POST, &format!("{node}/v1/sessions/refresh"), None);
        let body = json!({ "refresh_token": refresh_token });
        Ok(send(request.header("Idempotency-Key", refresh_token).json(&body)).await?)
    }

    /// Sets the common password for an imported account.
    pub async fn set_password(&self, node: &str, operator: &Account, account_id: &str) -> Result<()> {
        let url = format!("{node}/v1/admin/accounts/{account_id}/password");
        self.put(&url, operator, json!({ "password": PASSWORD })).await?.expect_status(204, "setting a password")?;
        Ok(())
    }

    pub async fn create_product(&self, node: &str, creator: &Account) -> Result<String> {
        self.product_at(node, creator, 4_999, "EUR").await
    }

    /// Creates a product with this price, in minor units.
    pub async fn product_at(&self, node: &str, creator: &Account, amount: u64, currency: &str) -> Result<String> {
        let new = json!({
            "name": "Copper lantern", "description": "One of few.", "image_url": "https://example.com/lantern.jpg",
            "price": { "amount": amount, "currency": currency }, "tags": ["lantern"],
        });
        let answer = self.post(&format!("{node}/v1/products"), Some(creator), new).await?;
        let answer = answer.expect_status(201, "creating a product")?;
        answer.body["id"].as_str().map(str::to_owned).context("a product has an id")
    }

    /// Opens a drop that is live at once. Its holds last a day, so that none expires during a run.
    pub async fn open_drop(
        &self,
        node: &str,
        creator: &Account,
        product: &str,
        stock: u64,
        limit: u64,
    ) -> Result<String> {
        let new = json!({
            "product_id": product, "stock": stock, "per_customer_limit": limit, "hold_seconds": 86_400,
            "limit_per_card": false, "share_per_source": false,
        });
        let answer = self.post(&format!("{node}/v1/drops"), Some(creator), new).await?;
        let answer = answer.expect_status(201, "opening a drop")?;
        ensure!(answer.body["status"] == "live", "a drop without a start is live at once: {}", answer.body);
        answer.body["id"].as_str().map(str::to_owned).context("a drop has an id")
    }

    /// Tries once to buy, and classifies the outcome.
    pub async fn buy(&self, node: &str, buyer: &Account, key: &str, drop_id: &str, quantity: u64) -> Outcome {
        match self.order(node, buyer, key, drop_id, quantity).await {
            Ok(answer) => {
                let order = answer.body["id"].as_str().map(str::to_owned);
                Outcome::from_response(answer.status, answer.code(), order, answer.index, answer.replayed)
            }
            Err(error) => Outcome::from_error(&error),
        }
    }

    async fn order(
        &self,
        node: &str,
        buyer: &Account,
        key: &str,
        drop_id: &str,
        quantity: u64,
    ) -> reqwest::Result<ApiResponse> {
        let order = json!({ "drop_id": drop_id, "quantity": quantity });
        let request = self.request(Method::POST, &format!("{node}/v1/orders"), Some(buyer));
        send(request.header("Idempotency-Key", key).json(&order)).await
    }

    /// Sends a POST with an idempotency key.
    pub async fn post_keyed(&self, url: &str, who: &Account, key: &str, body: Value) -> Result<ApiResponse> {
        let request = self.request(Method::POST, url, Some(who));
        Ok(send(request.header("Idempotency-Key", key).json(&body)).await?)
    }

    /// The same if the resource still has this ETag.
    pub async fn post_if(&self, url: &str, who: &Account, key: &str, etag: &str, body: Value) -> Result<ApiResponse> {
        let request = self.request(Method::POST, url, Some(who)).header("If-Match", etag);
        Ok(send(request.header("Idempotency-Key", key).json(&body)).await?)
    }

    pub async fn get(&self, url: &str, who: Option<&Account>) -> Result<ApiResponse> {
        Ok(send(self.request(Method::GET, url, who)).await?)
    }

    /// Reads all pages of a list. The URL has no query.
    pub async fn list(&self, url: &str, who: Option<&Account>) -> Result<Vec<Value>> {
        let (mut items, mut cursor) = (Vec::new(), String::new());
        loop {
            let page = self.get(&format!("{url}?limit=100{cursor}"), who).await?.expect_status(200, url)?;
            items.extend(page.body["items"].as_array().context("a page has items")?.iter().cloned());
            let Some(next) = page.body["next_cursor"].as_str() else { return Ok(items) };
            cursor = format!("&cursor={next}");
        }
    }

    /// Reads a state that reflects the log up to `index` at least. Fails unless the status is 200.
    pub async fn get_since(&self, url: &str, index: u64) -> Result<ApiResponse> {
        let request = self.request(Method::GET, url, None).header("Livedrop-Min-Index", index);
        send(request).await?.expect_status(200, url)
    }

    pub async fn post(&self, url: &str, who: Option<&Account>, body: Value) -> Result<ApiResponse> {
        send_until_decided(with_new_key(self.request(Method::POST, url, who))?.json(&body)).await
    }

    pub async fn post_once(&self, url: &str, who: Option<&Account>, body: Value) -> Result<ApiResponse> {
        Ok(send(self.request(Method::POST, url, who).json(&body)).await?)
    }

    /// Sends a picture.
    pub async fn upload(&self, node: &str, creator: &Account, file: Bytes) -> Result<ApiResponse> {
        let request = self.request(Method::POST, &format!("{node}/v1/pictures"), Some(creator));
        Ok(send(request.timeout(conversion_timeout() + REQUEST_TIMEOUT).body(file)).await?)
    }

    /// Reads what is not JSON. Fails unless the status is 200.
    pub async fn get_bytes(&self, url: &str) -> Result<Bytes> {
        let response = self.request(Method::GET, url, None).send().await?;
        ensure!(response.status() == 200, "{url}: {}", response.status());
        Ok(response.bytes().await?)
    }

    /// Changes a resource unconditionally (`If-Match: *`).
    pub async fn patch(&self, url: &str, who: &Account, body: Value) -> Result<ApiResponse> {
        let request = self.request(Method::PATCH, url, Some(who));
        send_until_decided(request.header("If-Match", "*").json(&body)).await
    }

    /// Changes a resource if it still has this ETag.
    pub async fn patch_if(&self, url: &str, who: &Account, etag: &str, body: Value) -> reqwest::Result<ApiResponse> {
        let request = self.request(Method::PATCH, url, Some(who));
        send(request.header("If-Match", etag).json(&body)).await
    }

    pub async fn put(&self, url: &str, who: &Account, body: Value) -> Result<ApiResponse> {
        send_until_decided(self.request(Method::PUT, url, Some(who)).json(&body)).await
    }

    pub async fn put_once(&self, url: &str, who: &Account, body: Value) -> Result<ApiResponse> {
        Ok(send(self.request(Method::PUT, url, Some(who)).json(&body)).await?)
    }

    pub async fn delete(&self, url: &str, who: &Account) -> Result<ApiResponse> {
        Ok(send(self.request(Method::DELETE, url, Some(who))).await?)
    }

    fn request(&self, method: Method, url: &str, who: Option<&Account>) -> RequestBuilder {
        let mut request = self.client.request(method, url);
        if let Some(address) = self.forwarded_for {
            request = request.header("X-Forwarded-For", address.to_string());
        }
        match who {
            Some(account) => request.bearer_auth(&account.token),
            None => request,
        }
    }
}

fn with_new_key(request: RequestBuilder) -> Result<RequestBuilder> {
    let key = getrandom::u64().ok().context("the system has no random numbers")?;
    Ok(request.header("Idempotency-Key", format!("set-up-{key:016x}")))
}

/// Repeats a request while it gets a 503 or times out, and returns the last result.
async fn send_until_decided(request: RequestBuilder) -> Result<ApiResponse> {
    let give_up_at = Instant::now() + wait::stretched(STATE_TIMEOUT);
    loop {
        let result = send(request.try_clone().context("the request cannot be repeated")?).await;
        let is_undecided = result.as_ref().map_or_else(reqwest::Error::is_timeout, |response| response.status == 503);
        if !is_undecided || Instant::now() >= give_up_at {
            return Ok(result?);
        }
        wait::delay(RETRY_PAUSE).await;
    }
}

/// Sends a request and reads the whole response. A body that is not JSON becomes a JSON string.
async fn send(request: RequestBuilder) -> reqwest::Result<ApiResponse> {
    let response = request.send().await?;
    let header = |name: &str| response.headers().get(name).and_then(|value| value.to_str().ok());
    let index = header("Livedrop-Index").and_then(|index| index.parse().ok());
    let replayed = header("Idempotent-Replayed") == Some("true");
    let retry_after = header("Retry-After").is_some();
    let etag = header("ETag").map(str::to_owned);
    let status = response.status().as_u16();
    let bytes = response.bytes().await?;
    let body =
        serde_json::from_slice(&bytes).unwrap_or_else(|_| Value::String(String::from_utf8_lossy(&bytes).into_owned()));
    Ok(ApiResponse { status, index, replayed, retry_after, etag, body })
}
