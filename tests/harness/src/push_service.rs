//! A push service with devices of its own. It takes messages as RFC 8030 and RFC 8292 describe it, and has the keys to
//! open them (RFC 8291), which it leaves to a script.

use std::collections::HashSet;
use std::fs::File;
use std::io::{BufWriter, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Instant;

use anyhow::{Context, Result, bail, ensure};
use aws_lc_rs::agreement::{ECDH_P256, PrivateKey};
use aws_lc_rs::encoding::{AsBigEndian, EcPrivateKeyBin};
use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED, UnparsedPublicKey};
use axum::Router;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use serde_json::{Value, json};
use tokio::sync::oneshot;

use crate::external::{is_installed, tools};
use crate::gateway::now_s;

/// How much it yields to others: the service stands for another machine, whose work takes no time from clients here.
const NICENESS: i32 = 10;
pub const THREAD_NAME: &str = "push-service";
/// What each service takes at least, and the shop sends at most.
const BODY_MAX: usize = 4_096;

/// The service, on a thread of its own until it is dropped.
pub struct PushService {
    address: SocketAddr,
    inner: Arc<Inner>,
    _stop: oneshot::Sender<()>,
}

struct Inner {
    url: String,
    state: Mutex<ServiceState>,
}

#[derive(Default)]
struct ServiceState {
    devices: Vec<DeviceKeys>,
    gone: HashSet<usize>,
    /// Number of messages for these.
    gone_requests: usize,
    requests: Vec<PushRequest>,
    rejected: Vec<String>,
    /// The checked `Authorization` headers.
    authorized: HashSet<String>,
}

/// In base64url.
struct DeviceKeys {
    private_key: String,
    auth: String,
}

/// A subscribed browser, as a page sees it.
#[derive(Debug, Clone)]
pub struct TestDevice {
    pub number: usize,
    pub endpoint: String,
    /// In base64url, like the next one.
    pub p256dh: String,
    pub auth: String,
}

impl TestDevice {
    /// `PushSubscription.toJSON()`.
    pub fn subscription(&self) -> Value {
        let keys = json!({ "p256dh": self.p256dh, "auth": self.auth });
        json!({ "endpoint": self.endpoint, "expirationTime": null, "keys": keys })
    }
}

/// A message that the service took.
#[derive(Debug, Clone)]
pub struct PushRequest {
    /// The number of the device.
    pub device: usize,
    pub at: Instant,
    body: Bytes,
}

impl PushService {
    /// Starts on a free port on loopback.
    pub fn start() -> Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        listener.set_nonblocking(true)?;
        let address = listener.local_addr()?;
        let inner = Arc::new(Inner { url: format!("http://{address}"), state: Mutex::default() });
        let router = Router::new().fallback(receive).with_state(inner.clone());
        let (stop, stopped) = oneshot::channel();
        std::thread::Builder::new().name(THREAD_NAME.to_owned()).spawn(move || {
            serve(listener, router, stopped).expect("the push service runs until it is dropped");
        })?;
        Ok(PushService { address, inner, _stop: stop })
    }

    /// The origin of its endpoints.
    pub fn url(&self) -> String {
        format!("http://{}", self.address)
    }

    /// Adds devices, each with keys of its own.
    pub fn devices(&self, count: usize) -> Vec<TestDevice> {
        let mut state = self.inner.state();
        (0..count).map(|_| state.add_device(&self.inner.url).expect("the system has random numbers")).collect()
    }

    /// Ends a subscription: its messages are answered 410.
    pub fn gone(&self, device: &TestDevice) {
        self.inner.state().gone.insert(device.number);
    }

    /// Number of messages for devices that were gone.
    pub fn gone_requests(&self) -> usize {
        self.inner.state().gone_requests
    }

    /// Number of messages that it took.
    pub fn count(&self) -> usize {
        self.inner.state().requests.len()
    }

    /// The messages that it took, oldest first.
    pub fn requests(&self) -> Vec<PushRequest> {
        self.inner.state().requests.clone()
    }

    /// Returns the messages so far, and forgets them.
    pub fn take_requests(&self) -> Vec<PushRequest> {
        std::mem::take(&mut self.inner.state().requests)
    }

    /// Why messages were refused as malformed.
    pub fn rejected(&self) -> Vec<String> {
        self.inner.state().rejected.clone()
    }

    /// Writes its messages with the keys to open them, for `push/decrypt.mjs`.
    pub fn write_requests(&self, path: &Path) -> Result<()> {
        let mut file = BufWriter::new(File::create(path)?);
        let state = self.inner.state();
        for PushRequest { device, body, .. } in &state.requests {
            let DeviceKeys { private_key, auth } = &state.devices[*device];
            let body = BASE64.encode(body);
            writeln!(file, "{}", json!({ "device": device, "private_key": private_key, "auth": auth, "body": body }))?;
        }
        file.flush().context("writing the requests")
    }

    /// Opens its messages, and returns the number of the device and the content of each. Fails where
    /// [`missing_requirement`] names something.
    pub async fn open_requests(&self) -> Result<Vec<(usize, Value)>> {
        let folder = tempfile::tempdir()?;
        let file = folder.path().join("requests.jsonl");
        self.write_requests(&file)?;
        let mut command = tokio::process::Command::new("node");
        command.arg(concat!(env!("CARGO_MANIFEST_DIR"), "/../tools/push/decrypt.mjs")).arg(file);
        let output = command.env("PUSH_TOOLS", tools("push")).kill_on_drop(true).output().await;
        let output = output.context("running node")?;
        let why = String::from_utf8_lossy(&output.stderr);
        ensure!(output.status.success(), "a message cannot be opened: {}\n{why}", output.status);
        let lines = std::str::from_utf8(&output.stdout)?.lines();
        let opened = lines.map(|line| {
            let mut opened: Value = serde_json::from_str(line)?;
            let device = opened["device"].as_u64().context("a message is for a device")?;
            Ok((usize::try_from(device)?, opened["content"].take()))
        });
        opened.collect()
    }
}

/// What is missing here to open messages.
pub fn missing_requirement() -> Option<String> {
    let is_there = is_installed("node") && tools("push").join("versions").is_file();
    (!is_there).then(|| "http_ece is not installed; `scripts/set-up push` does it".to_owned())
}

fn serve(listener: TcpListener, router: Router, stopped: oneshot::Receiver<()>) -> Result<()> {
    rustix::process::nice(NICENESS)?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(async {
        let listener = tokio::net::TcpListener::from_std(listener)?;
        tokio::select! {
            ended = axum::serve(listener, router).into_future() => ended?,
            // Its sender is only dropped.
            _ = stopped => {}
        }
        anyhow::Ok(())
    })
}

async fn receive(State(inner): State<Arc<Inner>>, uri: Uri, headers: HeaderMap, body: Bytes) -> Response {
    let at = Instant::now();
    let device = uri.path().strip_prefix("/push/").and_then(|number| number.parse::<usize>().ok());
    let mut state = inner.state();
    let Some(device) = device.filter(|device| *device < state.devices.len()) else {
        return StatusCode::NOT_FOUND.into_response();
    };
    if state.gone.contains(&device) {
        state.gone_requests += 1;
        return StatusCode::GONE.into_response();
    }
    match state.read(&inner.url, device, at, &headers, body) {
        Ok(request) => {
            state.requests.push(request);
            StatusCode::CREATED.into_response()
        }
        Err(why) => {
            state.rejected.push(format!("{why:#}"));
            StatusCode::BAD_REQUEST.into_response()
        }
    }
}

impl Inner {
    fn state(&self) -> MutexGuard<'_, ServiceState> {
        self.state.lock().expect("no panic while it is locked")
    }
}

impl ServiceState {
    fn add_device(&mut self, url: &str) -> Result<TestDevice> {
        let key = PrivateKey::generate(&ECDH_P256)?;
        let private_key: EcPrivateKeyBin<'_> = key.as_be_bytes()?;
        let (p256dh, number) = (BASE64.encode(key.compute_public_key()?), self.devices.len());
        let mut auth = [0; 16];
        getrandom::fill(&mut auth)?;
        let auth = BASE64.encode(auth);
        self.devices.push(DeviceKeys { private_key: BASE64.encode::<&[u8]>(private_key.as_ref()), auth: auth.clone() });
        Ok(TestDevice { number, endpoint: format!("{url}/push/{number}"), p256dh, auth })
    }

    /// Checks what a service must or may demand.
    fn read(&mut self, url: &str, device: usize, at: Instant, headers: &HeaderMap, body: Bytes) -> Result<PushRequest> {
        let header = |name: &str| headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default();
        let authorization = header("authorization");
        if !self.authorized.contains(authorization) {
            check_authorization(url, authorization)?;
            self.authorized.insert(authorization.to_owned());
        }
        let (encoding, topic, urgency) = (header("content-encoding"), header("topic"), header("urgency"));
        ensure!(encoding == "aes128gcm" && body.len() <= BODY_MAX, "{} bytes, encoded as {encoding:?}", body.len());
        let fits = |letter: u8| letter.is_ascii_alphanumeric() || matches!(letter, b'-' | b'_');
        ensure!(topic.len() <= 32 && topic.bytes().all(fits), "the topic is {topic:?}");
        ensure!(matches!(urgency, "" | "very-low" | "low" | "normal" | "high"), "the urgency is {urgency:?}");
        header("ttl").parse::<u64>().context("the TTL is not a number")?;
        Ok(PushRequest { device, at, body })
    }
}

/// Checks that the sender has signed a token for this service (RFC 8292). Its end may be far away, because tests move
/// the clocks of nodes.
fn check_authorization(url: &str, authorization: &str) -> Result<()> {
    let Some(parameters) = authorization.strip_prefix("vapid ") else {
        bail!("the authorization is {authorization:?}")
    };
    let parameter = |name: &str| parameters.split(',').find_map(|part| part.trim().strip_prefix(name));
    let (token, key) = parameter("t=").zip(parameter("k=")).context("there is no token with its key")?;
    let (signed, signature) = token.rsplit_once('.').context("the token has no signature")?;
    let key = UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, BASE64.decode(key)?);
    key.verify(signed.as_bytes(), &BASE64.decode(signature)?).ok().context("the signature is wrong")?;
    let claims = signed.split_once('.').context("the token has no claims")?.1;
    let claims: Value = serde_json::from_slice(&BASE64.decode(claims)?)?;
    let is_valid = claims["aud"] == url && claims["exp"].as_u64() > Some(now_s());
    ensure!(is_valid, "the token is not for {url} now: {claims}");
    Ok(())
}

#[cfg(test)]
mod tests {
    use aws_lc_rs::rand::SystemRandom;
    use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, KeyPair};

    use super::*;

    /// A token for a service, as a shop signs it.
    fn authorization(audience: &str) -> String {
        let random = SystemRandom::new();
        let pair = EcdsaKeyPair::generate(&ECDSA_P256_SHA256_FIXED_SIGNING).unwrap();
        let claims = json!({ "aud": audience, "exp": now_s() + 60, "sub": "https://shop.example" }).to_string();
        let signed = [r#"{"typ":"JWT","alg":"ES256"}"#, &claims].map(|part| BASE64.encode(part)).join(".");
        let signature = BASE64.encode(pair.sign(&random, signed.as_bytes()).unwrap());
        format!("vapid t={signed}.{signature}, k={}", BASE64.encode(pair.public_key()))
    }

    #[tokio::test]
    async fn only_signed_messages_for_subscribed_devices_are_taken() {
        let service = PushService::start().unwrap();
        let devices = service.devices(2);
        let client = reqwest::Client::builder().no_proxy().build().unwrap();
        let send = async |url: &str, authorization: &str| {
            let request = client.post(url).header("Authorization", authorization).header("TTL", "60");
            request.header("Content-Encoding", "aes128gcm").body("sealed").send().await.unwrap().status().as_u16()
        };
        let own = authorization(&service.url());
        assert_eq!(send(&devices[1].endpoint, &own).await, 201);
        assert_eq!(send(&devices[1].endpoint, &own.replace("t=", "t=a")).await, 400);
        assert_eq!(send(&devices[1].endpoint, &authorization("https://push.example")).await, 400);
        assert_eq!(send(&format!("{}/push/2", service.url()), &own).await, 404);
        service.gone(&devices[1]);
        assert_eq!(send(&devices[1].endpoint, &own).await, 410);
        assert_eq!(service.requests().iter().map(|request| request.device).collect::<Vec<_>>(), [1]);
        assert_eq!((service.rejected().len(), service.gone_requests()), (2, 1));
    }
}
