//! Encrypts and sends pushes, on a thread of low priority: a hundred thousand devices must not delay a purchase.

use std::pin::pin;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use anyhow::Context;
use bytes::Bytes;
use futures_util::future::join_all;
use http::header::AUTHORIZATION;
use http::{HeaderValue, Uri};
use livedrop_consensus::clock;
use livedrop_domain::AccountId;
use livedrop_domain::notifying::messaging::{Device, GoneDevice, Keys};
use livedrop_proto::rest::messaging::PushTest;
use livedrop_store::priority::{self, Priority};
use livedrop_telemetry::{FREQUENT, Meter};
use quick_cache::sync::Cache;
use reqwest::Url;
use tokio::runtime::{Builder, Handle, Runtime};
use tokio::sync::{Semaphore, SemaphorePermit, oneshot};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, sleep_until, timeout};
use tokio_util::task::AbortOnDropHandle;
use url::Position;

use super::connections::{Answer, Connector, Host, NoAnswer};
use super::encryption::PreparedKeys;
use super::message::Message;
use super::vapid;
use crate::webhooks::address::{Address, AddressError};
use crate::webhooks::send::Settings;

/// Most requests in flight, and most to one push service.
const REQUESTS_MAX: usize = 256;
const SERVICE_REQUESTS_MAX: usize = 128;
/// A request without an answer for this long makes room for another one. As many slow ones as quick ones may go on:
/// anybody can name services that never answer, and must not delay the others by that.
const SLOW_AFTER: Duration = Duration::from_secs(1);
/// The longest time for all devices of a range.
const RANGE_TIMEOUT: Duration = Duration::from_secs(45);
/// Once so few devices of a range are left, the next one need not wait for them.
const LAST_DEVICES: usize = 50;
/// The pause of a push that failed for now without a `Retry-After`, and the longest one.
const PAUSE: Duration = Duration::from_secs(1);
const PAUSE_MAX: Duration = Duration::from_secs(30);
/// A service pauses as a whole after so many refusals in a row: a single one may be about its device.
const REFUSALS_MAX: u32 = 10;
/// A range waits no longer than this for services that pause, so that each of its devices is tried.
const PATIENCE: Duration = Duration::from_secs(30);
/// How often a push is sent in a row while its service asks for a pause, has a fault or cannot be reached.
const TRIES: usize = 2;
/// So many pushes may wait for a later try, in some 30 MB.
const DEFERRED_MAX: usize = 100_000;
/// How long a token is used. It is valid for twice as long.
const TOKEN_USE: Duration = Duration::from_secs(6 * 60 * 60);
/// Browsers use a handful of push services, but anybody can name another host.
const SERVICES_KEPT: usize = 1_000;

/// Encrypts and sends, on a thread of low priority. Cheap to clone.
#[derive(Clone)]
pub struct PushSender {
    inner: Arc<Inner>,
    thread: Arc<PushThread>,
}

struct Inner {
    connector: Connector,
    allow_private: bool,
    contact: String,
    prepared: PreparedKeys,
    requests: Semaphore,
    slow_requests: Semaphore,
    /// A permit for each push that waits for a later try.
    deferred: Semaphore,
    /// By origin.
    services: Cache<String, Arc<PushService>>,
}

struct PushService {
    origin: String,
    host: Host,
    requests: Semaphore,
    /// Since the last push that it took.
    refusals: AtomicU32,
    /// The end of the pause that it has asked for.
    resumes_at: Mutex<Option<Instant>>,
    /// With the time when it was made. The keys of a cluster never change.
    authorization: Mutex<Option<(HeaderValue, Instant)>>,
}

/// A device with its account, and what it gets.
pub type Push = (AccountId, Device, Arc<Message>);

/// The results of a range.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Report {
    pub sent: u32,
    /// With those that are gone.
    pub failed: u32,
    pub gone: Vec<GoneDevice>,
    /// Those whose service was busy, had a fault or did not respond. They are worth another try.
    pub deferred: Vec<(AccountId, Device)>,
}

/// The results of a range, once there are all.
pub type Sending = AbortOnDropHandle<Report>;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Sent,
    /// The device will never get a push again.
    Gone,
    Deferred,
    Failed,
}

impl PushSender {
    /// `contact` is an `https:` or `mailto:` URL, for the operators of push services.
    pub fn new(settings: &Settings, contact: String) -> anyhow::Result<Self> {
        metrics::describe_counter!("livedrop_push_total", "Push notifications, by result.");
        let inner = Inner {
            connector: Connector::new(settings).context("creating the client for push services")?,
            allow_private: settings.allow_private,
            contact,
            prepared: PreparedKeys::default(),
            requests: Semaphore::new(REQUESTS_MAX),
            slow_requests: Semaphore::new(REQUESTS_MAX),
            deferred: Semaphore::new(DEFERRED_MAX),
            services: Cache::new(SERVICES_KEPT),
        };
        Ok(PushSender { inner: Arc::new(inner), thread: Arc::new(PushThread::start()?) })
    }

    /// Sends an alert to these devices of one account, and says for each whether its push service has taken it.
    pub async fn send_test(&self, keys: &Keys, devices: Vec<Device>) -> Vec<PushTest> {
        let (keys, message) = (Arc::new(keys.clone()), Arc::new(Message::test()));
        let tests = devices.into_iter().map(|device| {
            let (inner, keys, message) = (self.inner.clone(), keys.clone(), message.clone());
            self.thread.handle().spawn(async move { inner.test(&keys, &device, &message).await }.metered_as_caller())
        });
        join_all(tests).await.into_iter().filter_map(Result::ok).collect()
    }

    /// Sends to the devices of a range, each its message. Returns once few of them are left.
    pub(super) async fn send(&self, keys: &Arc<Keys>, pushes: Vec<Push>) -> Sending {
        let (nearly_done, is_nearly_done) = oneshot::channel();
        // The results are counted there, too: each would wake a thread here, and those serve purchases.
        let sending = self
            .thread
            .handle()
            .spawn(self.inner.clone().send_all(keys.clone(), pushes, nearly_done).metered_as_caller());
        let sending = AbortOnDropHandle::new(sending);
        // It says so by dropping its half.
        is_nearly_done.await.ok();
        sending
    }

    /// Room for so many pushes that wait for a later try, if there is any.
    pub(super) fn room_for_deferred(&self, pushes: usize) -> Option<SemaphorePermit<'_>> {
        self.inner.deferred.try_acquire_many(u32::try_from(pushes).ok()?).ok()
    }

    /// Does most of the work of the next pushes to these devices.
    pub(super) async fn prepare(&self, devices: Vec<Device>) {
        let inner = self.inner.clone();
        let work = async move { devices.iter().for_each(|device| inner.prepared.prepare(device)) };
        self.thread.handle().spawn(work.metered_as_caller()).await.ok();
    }

    /// Frees the memory of what was prepared.
    pub(super) fn forget_prepared(&self) {
        self.inner.prepared.clear();
    }

    /// Closes connections that were not used for a while.
    pub(super) fn close_idle(&self) {
        self.inner.services.iter().for_each(|(_, service)| service.host.close_idle());
    }
}

/// A device that is gone is no failure.
fn log_failure(service: &PushService, answer: &Result<Answer, NoAnswer>) {
    let (status, reason) = match answer {
        Ok(Answer { status: 200..=299 | 404 | 410, .. }) => return,
        Ok(answer) => (Some(answer.status), answer.reason.as_deref()),
        Err(no_answer) => (None, Some(no_answer.why.as_str())),
    };
    tracing::info!(name: FREQUENT, push_service = service.origin, status, reason, "a push notification was not delivered");
}

impl Inner {
    async fn send_all(self: Arc<Self>, keys: Arc<Keys>, pushes: Vec<Push>, nearly_done: oneshot::Sender<()>) -> Report {
        let pushes = Arc::new(pushes);
        let latest = Instant::now() + PATIENCE;
        let mut sending = JoinSet::new();
        for number in 0..pushes.len() {
            let (inner, keys, pushes) = (self.clone(), keys.clone(), pushes.clone());
            let send = async move {
                let (_, device, message) = &pushes[number];
                (number, inner.send(&keys, device, message, latest).await)
            };
            sending.spawn(send.metered_as_caller());
        }

        // A push without a result in time is worth another try.
        let mut outcomes = vec![Outcome::Deferred; pushes.len()];
        let mut nearly_done = Some(nearly_done);
        let results = async {
            loop {
                if sending.len() <= LAST_DEVICES {
                    drop(nearly_done.take());
                }
                let Some(Ok((number, outcome))) = sending.join_next().await else { break };
                outcomes[number] = outcome;
            }
        };
        timeout(RANGE_TIMEOUT, results).await.ok();

        let mut report = Report::default();
        for ((account_id, device, _), outcome) in pushes.iter().zip(outcomes) {
            match outcome {
                Outcome::Sent => report.sent += 1,
                Outcome::Gone => report.gone.push(GoneDevice { account_id: *account_id, device: device.id() }),
                Outcome::Deferred => report.deferred.push((*account_id, device.clone())),
                Outcome::Failed => report.failed += 1,
            }
        }
        let gone = report.gone.len() as u32;
        let later = report.deferred.len() as u32;
        for (result, count) in [("sent", report.sent), ("gone", gone), ("later", later), ("failed", report.failed)] {
            metrics::counter!("livedrop_push_total", "result" => result).increment(count.into());
        }
        report.failed += gone;
        report
    }

    /// Sends a push. From `latest` on it waits for no service that pauses.
    async fn send(&self, keys: &Keys, device: &Device, message: &Message, latest: Instant) -> Outcome {
        let Ok((service, path)) = self.service(device) else { return Outcome::Failed };
        let mut place = service.requests.acquire().await;
        // A device whose key is invalid can read nothing.
        let Some(body) = self.encrypt(device, message) else { return Outcome::Gone };
        for tries_left in (0..TRIES).rev() {
            service.wait(latest).await;
            let answer = self.post(keys, &service, path.clone(), message, body.clone()).await;
            log_failure(&service, &answer);
            let pause = match answer {
                Ok(Answer { status: 200..=299, .. }) => {
                    service.refusals.store(0, Ordering::Relaxed);
                    return Outcome::Sent;
                }
                Ok(Answer { status: 404 | 410, .. }) => return Outcome::Gone,
                // Microsoft throttles with 406.
                Ok(Answer { status: 406 | 429 | 500..=599, retry_after, .. }) => service.refuse(retry_after),
                Err(NoAnswer { is_unsent: true, .. }) => service.refuse(None),
                // It may have arrived, but a device shows a second one with the same tag in place of the first.
                Err(_) => return Outcome::Deferred,
                Ok(_) => return Outcome::Failed,
            };
            if tries_left > 0 {
                // Others take its place meanwhile.
                drop(place);
                sleep(pause).await;
                place = service.requests.acquire().await;
            }
        }
        Outcome::Deferred
    }

    async fn test(&self, keys: &Keys, device: &Device, message: &Message) -> PushTest {
        let host = Url::parse(&device.endpoint).ok().and_then(|url| url.host_str().map(str::to_owned));
        let answer = match (self.service(device), self.encrypt(device, message)) {
            (Err(refusal), _) => Err(refusal.to_string()),
            (_, None) => Err("the browser's key is not valid".to_owned()),
            (Ok((service, path)), Some(body)) => {
                self.post(keys, &service, path, message, body).await.map_err(|error| error.why)
            }
        };
        let (delivered, detail) = match answer.map(|answer| (answer.status, answer.reason)) {
            Ok((200..=299, _)) => (true, "the push service has taken it".to_owned()),
            Ok((404 | 410, _)) => (false, "the push subscription has expired".to_owned()),
            Ok((status, Some(reason))) => (false, format!("the push service responded with {status}: {reason}")),
            Ok((status, None)) => (false, format!("the push service responded with {status}")),
            Err(why) => (false, why),
        };
        PushTest { service: host.unwrap_or_default(), delivered, detail }
    }

    /// The push service of a device, and the device's path there.
    fn service(&self, device: &Device) -> Result<(Arc<PushService>, Uri), AddressError> {
        // The rules may have changed since the device was added.
        let address = Address::parse(&device.endpoint, self.allow_private)?;
        let url = address.url();
        let path = url[Position::BeforePath..Position::AfterQuery].parse().map_err(|_| AddressError::Malformed)?;
        let origin = &url[..Position::BeforePath];
        let new = || {
            Ok(Arc::new(PushService {
                origin: origin.to_owned(),
                host: Host::new(url).ok_or(AddressError::Malformed)?,
                requests: Semaphore::new(SERVICE_REQUESTS_MAX),
                refusals: AtomicU32::new(0),
                resumes_at: Mutex::default(),
                authorization: Mutex::default(),
            }))
        };
        Ok((self.services.get_or_insert_with(origin, new)?, path))
    }

    fn encrypt(&self, device: &Device, message: &Message) -> Option<Bytes> {
        Some(self.prepared.take(device)?.encrypt(&message.content).into())
    }

    async fn post(
        &self,
        keys: &Keys,
        service: &PushService,
        path: Uri,
        message: &Message,
        body: Bytes,
    ) -> Result<Answer, NoAnswer> {
        let place = self.requests.acquire().await;
        let mut headers = message.headers.clone();
        headers.insert(AUTHORIZATION, service.authorization(keys, &self.contact));
        let mut sending = pin!(self.connector.post(&service.host, path, headers, body));
        if let Ok(answer) = timeout(SLOW_AFTER, &mut sending).await {
            return answer;
        }
        let Ok(_slow_place) = self.slow_requests.try_acquire() else {
            return Err(NoAnswer::lost("too many push services do not respond"));
        };
        drop(place);
        sending.await
    }
}

impl PushService {
    fn authorization(&self, keys: &Keys, contact: &str) -> HeaderValue {
        let mut known = self.authorization.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((header, made_at)) = &*known
            && made_at.elapsed() < TOKEN_USE
        {
            return header.clone();
        }
        let header = vapid::authorization(keys, &self.origin, contact, clock::since_epoch());
        let header = HeaderValue::try_from(header).expect("base64 is ASCII");
        *known = Some((header.clone(), Instant::now()));
        header
    }

    /// Counts a push that it has refused for now, and returns how long that one waits. After several, all do.
    fn refuse(&self, retry_after: Option<Duration>) -> Duration {
        let pause = retry_after.unwrap_or(PAUSE).min(PAUSE_MAX);
        if self.refusals.fetch_add(1, Ordering::Relaxed) + 1 >= REFUSALS_MAX {
            let mut resumes_at = self.resumes_at.lock().unwrap_or_else(PoisonError::into_inner);
            *resumes_at = (*resumes_at).max(Some(Instant::now() + pause));
        }
        pause
    }

    /// Waits for the end of its pause, but not after `latest`.
    async fn wait(&self, latest: Instant) {
        let resumes_at = *self.resumes_at.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(end) = resumes_at {
            sleep_until(end.min(latest)).await;
        }
    }
}

/// A thread of low priority. `None` only while it is dropped.
struct PushThread(Option<Runtime>);

impl PushThread {
    fn start() -> anyhow::Result<Self> {
        // It inherits the priority of the thread that starts it.
        let build = || Builder::new_multi_thread().worker_threads(1).thread_name("push").enable_all().build();
        let runtime = priority::run(Priority::Background, build).context("starting the thread for pushes")?;
        Ok(PushThread(Some(runtime)))
    }

    fn handle(&self) -> &Handle {
        self.0.as_ref().expect("it is not dropped yet").handle()
    }
}

impl Drop for PushThread {
    /// The last sender may be dropped by a task, which must not wait for other threads.
    fn drop(&mut self) {
        if let Some(runtime) = self.0.take() {
            runtime.shutdown_background();
        }
    }
}

#[cfg(test)]
mod tests;
