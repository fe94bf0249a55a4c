//! The shop as its users reach it: the API, pages, emails and the clock. Every call returns when the shop has responded.

mod accounts;
mod browser;
pub mod html;
mod libc_overrides;
mod mail_worker;
mod own_site;
mod timers;

use std::cell::{Cell, OnceCell, RefCell};
use std::collections::BTreeMap;
use std::net::IpAddr;
use std::panic::resume_unwind;

use axum::body::{Body, to_bytes};
use http::{HeaderMap, Request, StatusCode, header};
use livedrop_in_process_shop::{Options, Shop};
use livedrop_proto::rest::List;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::api_keys::ApiKey;
use livedrop_proto::rest::messaging::OutboxMail;
use serde::de::DeserializeOwned;
use serde_json::Value;
use tokio::runtime::{Builder, Runtime};

use crate::people::Person;
use accounts::Account;
use mail_worker::MailWorker;

/// A row of a CSV file, by the names of its columns.
pub type Row = BTreeMap<String, String>;

pub const HELPER_NAME: &str = "Kim";

/// When a third of the shops open, so that the month ends in their stories.
const END_OF_MONTH: &str = "2026-11-30T23:59:15Z";

pub struct Site {
    shop: Shop,
    runtime: Runtime,
    mail_worker: MailWorker,
    accounts: RefCell<BTreeMap<Person, Account>>,
    /// The helper's link of each seller who has one.
    helpers: RefCell<BTreeMap<Person, ApiKey>>,
    customers_key: OnceCell<String>,
    /// Numbers the idempotency keys.
    requests: Cell<u64>,
    /// Counts all requests, with or without a key.
    sent: Cell<u64>,
    pub has_connect: bool,
}

pub struct Response {
    /// With its query, and after all redirects.
    pub path: String,
    pub status: StatusCode,
    pub headers: HeaderMap,
    pub text: String,
}

impl Site {
    /// Opens a shop in which everybody has an account. Needs a new thread, whose randomness and clock it takes over.
    pub fn open(seed: u64) -> Self {
        Site::open_with(seed, Options::default())
    }

    pub fn open_with(seed: u64, options: Options) -> Self {
        libc_overrides::take_over_this_thread(seed);
        let runtime = Builder::new_current_thread().enable_time().build().expect("a runtime needs no resources");
        let has_connect = seed.is_multiple_of(4);
        let options = Options { connect: has_connect, outside_payments: true, ..options };
        let shop = runtime.block_on(async { Shop::with_fixed_secrets(options) });
        shop.hold_payments();
        if seed % 3 == 2 {
            shop.advance_to(END_OF_MONTH);
        }
        let mail_worker = MailWorker::start(&shop);
        let site = Site {
            shop,
            runtime,
            mail_worker,
            accounts: RefCell::default(),
            helpers: RefCell::default(),
            customers_key: OnceCell::new(),
            requests: Cell::new(0),
            sent: Cell::new(0),
            has_connect,
        };
        site.fire_timers();
        site.sign_everybody_up();
        site
    }

    /// Sends a request to the API. `line` is its method and path, and a null body is none.
    pub fn call(&self, who: Person, line: &str, body: Value) -> Response {
        self.call_with(who, None, line, "application/json", json_body(&body))
    }

    /// Sends a seller's request with the link of her helper, if she has one.
    pub fn call_as_packer(&self, seller: Person, line: &str, body: Value) -> Response {
        self.call_with(seller, self.helper_of(seller), line, "application/json", json_body(&body))
    }

    pub fn helper_of(&self, seller: Person) -> Option<ApiKey> {
        self.helpers.borrow().get(&seller).cloned()
    }

    pub fn set_helper(&self, seller: Person, link: Option<ApiKey>) {
        match link {
            Some(link) => self.helpers.borrow_mut().insert(seller, link),
            None => self.helpers.borrow_mut().remove(&seller),
        };
    }

    /// The bodies that webhook endpoints get for what has happened after a log index.
    pub fn webhooks_after(&self, index: u64) -> Vec<Value> {
        self.shop.webhooks_after(index)
    }

    /// Sends a CSV file with one row, with the link of the seller's helper if she has one.
    pub fn upload(&self, who: Person, line: &str, row: &Row) -> Response {
        let mut writer = csv::Writer::from_writer(Vec::new());
        writer.write_record(row.keys()).expect("it is written to memory");
        writer.write_record(row.values()).expect("it is written to memory");
        self.call_with(
            who,
            self.helper_of(who),
            line,
            "text/csv",
            writer.into_inner().expect("it is written to memory").into(),
        )
    }

    fn call_with(&self, who: Person, link: Option<ApiKey>, line: &str, media_type: &str, body: Body) -> Response {
        let (method, path) = line.split_once(' ').expect("a request is a method and a path");
        let mut request = Request::builder()
            .method(method)
            .uri(path)
            .header(header::CONTENT_TYPE, media_type)
            .header("idempotency-key", self.new_key());
        let own_token = self.accounts.borrow().get(&who).map(|account| account.token.clone());
        if let Some(token) = link.and_then(|link| link.key).or(own_token) {
            request = request.header(header::AUTHORIZATION, format!("Bearer {token}"));
        }
        let is_on_server = self.accounts.borrow().get(&who).is_some_and(|account| account.is_on_server);
        let client = if is_on_server { own_site::SERVER } else { who.network() };
        self.send_from(client, request.body(body).expect("the request is valid"))
    }

    /// Reads something that must exist.
    pub fn get<T: DeserializeOwned>(&self, who: Person, path: &str) -> T {
        self.call(who, &format!("GET {path}"), Value::Null).json()
    }

    /// Reads something that may not exist.
    pub fn find<T: DeserializeOwned>(&self, who: Person, path: &str) -> Option<T> {
        let response = self.call(who, &format!("GET {path}"), Value::Null);
        (response.status != StatusCode::NOT_FOUND).then(|| response.json())
    }

    /// Reads all pages of a list.
    pub fn list<T: DeserializeOwned>(&self, who: Person, path: &str) -> Vec<T> {
        let first = format!("{path}{}limit=100", if path.contains('?') { '&' } else { '?' });
        let mut page: List<T> = self.get(who, &first);
        let mut items = page.items;
        while let Some(cursor) = page.next_cursor {
            page = self.get(who, &format!("{first}&cursor={cursor}"));
            items.append(&mut page.items);
        }
        items
    }

    /// Downloads a CSV file.
    pub fn table(&self, who: Person, path: &str) -> Vec<Row> {
        let response = self.call(who, &format!("GET {path}"), Value::Null);
        response.expect_success();
        let mut reader = csv::Reader::from_reader(response.text.as_bytes());
        reader.deserialize().map(|row| row.unwrap_or_else(|error| fail(format!("{path}: {error}")))).collect()
    }

    /// The shop's time, in seconds since 1970.
    pub fn now(&self) -> i64 {
        (self.shop.now().0 / 1_000) as i64
    }

    pub fn requests_sent(&self) -> u64 {
        self.sent.get()
    }

    pub fn log_index(&self) -> u64 {
        self.shop.log_index()
    }

    /// Moves the clock, and lets the shop do what is due then.
    pub fn advance(&self, seconds: i64) {
        self.shop.advance(seconds as u64 * 1_000);
        self.shop.do_due_work();
    }

    pub fn be_down_for(&self, seconds: i64) {
        self.shop.backend().be_down_for(seconds as u64 * 1_000);
        self.advance(0);
    }

    /// Lets the payment gateway respond to all open payments and refunds.
    pub fn finish_payments(&self) {
        self.runtime.block_on(timers::jump_until(self.shop.finish_payments()));
        self.fire_timers();
        self.shop.do_due_work();
    }

    /// Lets the gateway report that a charge is disputed, and how that has ended.
    pub fn dispute(&self, order_id: &str, is_lost: bool) {
        self.shop.dispute(order_id, is_lost);
    }

    /// Lets the gateway report that a lost dispute is won after all.
    pub fn reverse_dispute(&self, order_id: &str) {
        self.shop.reverse_dispute(order_id);
    }

    /// Injects the fault that late approvals are not refunded.
    pub fn keep_late_charges(&self) {
        self.shop.keep_late_charges();
    }

    /// Lets the shop send its emails, and returns those that are new.
    pub fn receive_mails(&self) -> Vec<OutboxMail> {
        self.mail_worker.work(|| self.log_index());
        self.fire_timers();
        self.runtime.block_on(self.shop.take_mails())
    }

    /// Runs the node's background tasks after the clock has moved. Otherwise they would run whenever a request happens to
    /// wait for another thread, and the request ids that they take would change the ids of later orders.
    fn fire_timers(&self) {
        self.runtime.block_on(timers::jump());
    }

    fn new_key(&self) -> String {
        self.requests.set(self.requests.get() + 1);
        format!("{:032}", self.requests.get())
    }

    fn send_from(&self, client: IpAddr, request: Request<Body>) -> Response {
        self.sent.set(self.sent.get() + 1);
        let path = request.uri().to_string();
        let is_click = request.method() == http::Method::POST && path.starts_with("/drops/");
        let serve = async {
            let (head, body) = self.shop.serve_from(client, request).await.into_parts();
            let body = to_bytes(body, usize::MAX).await.expect("the body is in memory");
            let text = String::from_utf8_lossy(&body).into_owned();
            Response { path, status: head.status, headers: head.headers, text }
        };
        let response =
            if is_click { self.runtime.block_on(timers::with_pause(serve)) } else { self.runtime.block_on(serve) };
        if response.status.is_server_error() {
            fail(format!("{} gets {}", response.path, response.status));
        }
        response
    }
}

impl Response {
    /// Whether the planner asks before a drop that sells at once takes units out of others.
    pub fn asks_to_move_units(&self) -> bool {
        self.text.contains("This drop opens at once")
    }

    /// The code of the problem, if the API has refused the request.
    pub fn refusal(&self) -> Option<String> {
        if self.status.is_success() {
            return None;
        }
        let problem: Value = serde_json::from_str(&self.text).unwrap_or_default();
        Some(problem["code"].as_str().unwrap_or(self.status.as_str()).to_owned())
    }

    /// The body of a response that must be a success.
    pub fn json<T: DeserializeOwned>(&self) -> T {
        self.expect_success();
        serde_json::from_str(&self.text).unwrap_or_else(|error| fail(format!("{error} in {}", self.text)))
    }

    pub fn expect_success(&self) {
        if !self.status.is_success() {
            fail(format!("{} gets {}: {:.300}", self.path, self.status, self.text));
        }
    }
}

fn json_body(body: &Value) -> Body {
    if body.is_null() { Body::empty() } else { body.to_string().into() }
}

/// Ends a run that cannot go on. Unlike a panic it prints nothing, since shrinking repeats the run many times.
pub fn fail(reason: String) -> ! {
    resume_unwind(Box::new(reason))
}

/// A time as the API takes it.
pub fn time_text(seconds: i64) -> String {
    jiff::Timestamp::from_second(seconds).expect("the time is near the shop's").to_string()
}

/// A time of the API, in seconds since 1970.
pub fn seconds_of(time: Time) -> i64 {
    time.timestamp().as_second()
}

/// As [`seconds_of`], for the times of a pickup slot.
pub fn seconds_of_text(time: &str) -> i64 {
    time.parse::<jiff::Timestamp>().expect("the API writes valid times").as_second()
}
