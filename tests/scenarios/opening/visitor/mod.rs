//! One visitor of an opening: arrives, presses, reads the result, and pays.
//!
//! `tests/browser/demo/race.spec.js` checks that a real browser sends the same requests, with the fields in `click.json`.

mod entrant;

use std::net::{Ipv4Addr, SocketAddr};
use std::sync::LazyLock;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use livedrop_harness::api::PASSWORD;
use livedrop_harness::browser::html::{self, Form, pattern};
use livedrop_harness::browser::{Browser, ClosedStream, Handshakes, LiveStream, Page, Tls};
use livedrop_harness::wait;
use regex::Regex;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep_until, timeout, timeout_at};

pub use entrant::piece;

/// Each visitor has an address of their own, counted from this one.
const FIRST_ADDRESS: Ipv4Addr = Ipv4Addr::new(127, 1, 0, 0);
/// How long a person waits before sending a form again.
const RETRY_DELAY: Duration = Duration::from_secs(1);
/// How long a page waits before it opens a stream again: about half a second.
const RECONNECT_DELAY_MIN: Duration = Duration::from_millis(350);
const RECONNECT_SPREAD_MS: u64 = 300;
/// How long a visitor tries to get a result.
const PATIENCE: Duration = Duration::from_secs(120);

static NAME: LazyLock<Regex> = LazyLock::new(|| pattern("visitor[.][0-9]+"));
static OPENED: LazyLock<Regex> = LazyLock::new(|| pattern(r#"class="state (live|sold-out)""#));
static MESSAGE: LazyLock<Regex> = LazyLock::new(|| pattern(r#"(?s)(role="alert"|<h1).{0,200}"#));
static CLICK_FIELDS: LazyLock<Value> =
    LazyLock::new(|| serde_json::from_str(include_str!("../click.json")).expect("the file is JSON"));
/// How the response to a click that was too late begins.
const TOO_LATE: &str = r#"<div id="late""#;

/// A visitor's display name, and the local part of their email address.
pub fn name(number: usize) -> String {
    format!("visitor.{number}")
}

/// A stranger's domain stands for a public mail provider: neither has a share.
pub fn email(number: usize) -> String {
    match number.is_multiple_of(2) {
        true => format!("{}@example.com", name(number)),
        false => format!("{}@home-{number}.example", name(number)),
    }
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Person {
    pub number: usize,
    /// Strangers have none.
    pub account_id: Option<String>,
    /// Counted from the first press, like all times here. With a waiting room, that is the opening.
    pub presses_at: Duration,
    /// The pieces that they want, if there is a choice.
    pub choices: Vec<usize>,
}

/// What the last page has told a visitor.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Told {
    Order(String),
    SoldOut,
    /// A place on the waitlist, after a waiting room.
    Waiting,
    /// Anything else, or nothing.
    Wrong(String),
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Outcome {
    pub told: Told,
    pub sent_at: Duration,
    pub result_at: Duration,
    /// The status of each failed request, or none if the connection failed.
    pub failures: Vec<Option<u16>>,
    /// Whether a node had no room for a stream that they opened after the press, so that the page had to ask again.
    pub was_stream_refused: bool,
    /// Whether the stream has reported the opening.
    pub saw_opening: bool,
    /// From the countdown to the result.
    pub handshakes: Handshakes,
}

pub struct Visitor {
    person: Person,
    browser: Browser,
    node: usize,
    /// Where the button leads, and its encoded form unless it is a link.
    button: (String, Option<String>),
    /// The form of an entrant's last page.
    form: Option<Form>,
    live_path: String,
    stream: Option<LiveStream>,
    failures: Vec<Option<u16>>,
    was_stream_refused: bool,
}

/// A visitor whose result has not been read yet.
pub struct Pressed {
    visitor: Visitor,
    /// Absent for an entrant without a hold.
    page: Result<Option<Page>>,
    old_stream: Option<ClosedStream>,
    sent_at: Duration,
    result_at: Duration,
}

impl Visitor {
    /// Signs in unless it is a stranger, and returns the drop's page.
    async fn open_page(person: Person, tls: &Tls, nodes: &[SocketAddr], drop_id: &str) -> Result<(Self, String)> {
        let number = person.number;
        // Both kinds of visitors are spread over all nodes, and those of a dead node over the others.
        let (node, mut nodes) = (number / 2 % nodes.len(), nodes.to_vec());
        nodes.rotate_left(node);
        let others = nodes.len() - 1;
        nodes[1..].rotate_left(number / 2 / (others + 1) % others.max(1));
        let address = Ipv4Addr::from_bits(FIRST_ADDRESS.to_bits() + u32::try_from(number)?);
        let mut browser = Browser::new(tls.clone(), address.into(), nodes);

        let path = format!("/drops/{drop_id}");
        let page = match person.account_id {
            Some(_) => sign_in(&mut browser, &format!("/sign-in?next={path}"), number).await?,
            None => load(&mut browser, &path, None).await?,
        };
        let html = page.expect_ok()?;
        ensure!(page.path == path, "visitor {number} has arrived at {}", page.path);
        check_names(&html, &person)?;
        let live_path = html::live_path(&html).context("the drop's page has no live stream")?;
        Ok((
            Visitor {
                person,
                browser,
                node,
                button: Default::default(),
                form: None,
                live_path,
                stream: None,
                failures: Vec::new(),
                was_stream_refused: false,
            },
            html,
        ))
    }

    /// Loads the drop's page, fills in its form, and opens its stream.
    pub async fn arrive(person: Person, tls: &Tls, nodes: &[SocketAddr], drop_id: &str) -> Result<Self> {
        let (number, is_stranger) = (person.number, person.account_id.is_none());
        let (mut visitor, html) = Visitor::open_page(person, tls, nodes, drop_id).await?;
        let form = Form::find(&html, &format!("/drops/{drop_id}/buy")).context("the page has no button")?;

        // The page's scripts make the key of a stranger, and name the click.
        let key = format!("{number:042}");
        let form = form.fill("key", &key).with("sku", "default").with("click", &key);
        let expected = &CLICK_FIELDS[if is_stranger { "signed_out" } else { "signed_in" }];
        ensure!(json!(form.names()) == *expected, "a browser sends {expected}, and not {:?}", form.names());

        visitor.button = (form.action.clone(), Some(form.encode()?));
        visitor.start_stream().await?;
        Ok(visitor)
    }

    /// Loads the drop's page, and opens its stream.
    pub async fn watch(person: Person, tls: &Tls, nodes: &[SocketAddr], drop_id: &str) -> Result<Self> {
        let (mut visitor, _) = Visitor::open_page(person, tls, nodes, drop_id).await?;
        visitor.start_stream().await?;
        Ok(visitor)
    }

    async fn start_stream(&mut self) -> Result<()> {
        // A full node may refuse it, and the page then tries again.
        let status = wait::until_every(RETRY_DELAY, "a stream", PATIENCE, async || {
            self.stream = Some(self.browser.open_stream(&self.live_path).await?);
            let status = self.stream_status().await?;
            ensure!(status != 503, "it has status 503");
            Ok(status)
        });
        let status = status.await?;
        ensure!(status == 200, "the stream of visitor {} has status {status}", self.person.number);
        Ok(())
    }

    async fn stream_status(&mut self) -> Result<u16> {
        let stream = self.stream.as_mut().context("there is no stream")?;
        let status = stream.status().await;
        if status.is_ok() || !stream.is_reused {
            return status;
        }

        self.stream = None;
        self.browser.disconnect();
        self.stream.insert(self.browser.open_stream(&self.live_path).await?).status().await
    }

    /// Over HTTP/1.1, this opens the second connection, which a browser has left from loading the page's files.
    pub async fn connect(&mut self) -> Result<()> {
        let status = self.browser.get("/robots.txt").await?.status;
        ensure!(status == 200, "/robots.txt has status {status}");
        Ok(())
    }

    /// This is the part that is measured, so it reads no body but a winner's.
    pub async fn press(mut self, first_press: Instant, killed_node: Option<usize>) -> Pressed {
        self.browser.handshakes = Handshakes::default();
        let due = first_press + self.person.presses_at;
        let mut must_reconnect = false;
        if killed_node == Some(self.node) {
            // A browser does not give up a handshake for a click, which waits for the same connection.
            match timeout_at(due, self.lose_stream()).await {
                Ok(()) => self.open_stream().await,
                Err(_) => must_reconnect = true,
            }
        }
        sleep_until(due).await;
        let sent_at = first_press.elapsed();
        let page = timeout(PATIENCE, self.send_until_decided()).await.context("there was no result in time");
        let result_at = first_press.elapsed();

        // The checkout replaces a winner's page, and with it the stream. A late visitor keeps both.
        let mut old_stream = None;
        if let Some(checkout) = page.as_ref().ok().filter(|page| page.status == 200) {
            old_stream = self.stream.take().map(LiveStream::close);
            if let Some(path) = checkout.html().ok().as_deref().and_then(html::live_path) {
                self.live_path = path;
                self.open_stream().await;
            }
        } else if must_reconnect {
            self.open_stream().await;
        }
        Pressed { visitor: self, page: page.map(Some), old_stream, sent_at, result_at }
    }

    /// Returns when the stream has ended, and the page would open it again.
    async fn lose_stream(&mut self) {
        if let Some(stream) = &mut self.stream {
            stream.ended().await;
        }
        self.stream = None;
        self.browser.disconnect();
        wait::delay(self.reconnect_delay()).await;
    }

    async fn reconnect(&mut self) {
        wait::delay(self.reconnect_delay()).await;
        self.open_stream().await;
    }

    fn reconnect_delay(&self) -> Duration {
        RECONNECT_DELAY_MIN + Duration::from_millis(self.person.number as u64 % (RECONNECT_SPREAD_MS + 1))
    }

    async fn open_stream(&mut self) {
        match self.browser.open_stream(&self.live_path).await {
            Ok(stream) => self.stream = Some(stream),
            Err(_) => self.failures.push(None),
        }
    }

    /// Reads the status of a stream that was opened again, and closes one that has failed.
    async fn check_stream(&mut self) {
        if self.stream.is_none() {
            return;
        }

        let give_up_at = Instant::now() + PATIENCE;
        let status = loop {
            let status = timeout_at(give_up_at, self.stream_status()).await.ok().and_then(Result::ok);
            if status != Some(503) || Instant::now() >= give_up_at {
                break status;
            }

            self.was_stream_refused = true;
            self.stream = None;
            self.browser.disconnect();
            self.reconnect().await;
        };
        if status != Some(200) {
            self.failures.push(status);
            self.stream = None;
        }
    }

    /// Sends the same form again after every error page and every failed connection.
    async fn send_until_decided(&mut self) -> Page {
        loop {
            let response = match &self.button {
                (path, Some(form)) => self.browser.send_by_script(path, form).await,
                (path, None) => self.browser.get(path).await,
            };
            match response {
                Ok(page) if page.status < 500 && page.status != 429 => return page,
                failed => self.failures.push(failed.ok().map(|page| page.status)),
            }
            wait::delay(RETRY_DELAY).await;
        }
    }

    /// Reads the result, and pays if it is an order.
    async fn act_on(&mut self, page: Page) -> Result<Told> {
        if page.status == 409 && page.fragment().is_ok_and(|html| html.starts_with(TOO_LATE)) {
            return Ok(Told::SoldOut);
        }

        let html = page.html()?;
        check_names(&html, &self.person)?;
        match (page.status, page.path.strip_prefix("/orders/")) {
            (200, Some(order_id)) => {
                // The sandbox's first card is selected, and its payments succeed.
                let form = Form::find(&html, &format!("{}/pay", page.path)).context("the order cannot be paid")?;
                let form = form.fill("email", &email(self.person.number));
                self.button = (form.action.clone(), Some(form.encode()?));
                // The node may have closed the connection by now.
                self.browser.disconnect();
                let paid = timeout(PATIENCE, self.send_until_decided()).await.context("paying took too long")?;
                check_names(&paid.expect_ok()?, &self.person)?;
                ensure!(paid.path == page.path, "paying for {order_id} has led to {}", paid.path);
                Ok(Told::Order(order_id.to_owned()))
            }
            (status, _) => {
                bail!("{} has status {status}: {}", page.path, MESSAGE.find(&html).map_or("", |it| it.as_str()))
            }
        }
    }
}

impl Pressed {
    pub async fn finish(self) -> Result<Outcome> {
        let Pressed { mut visitor, page, old_stream, sent_at, result_at } = self;
        let handshakes = visitor.browser.handshakes;
        let old_stream = old_stream.or_else(|| visitor.stream.take().map(LiveStream::close));
        let saw_opening = old_stream.map(ClosedStream::text).transpose()?.is_some_and(|text| OPENED.is_match(&text));
        let told = match page {
            Ok(Some(page)) => {
                visitor.check_stream().await;
                visitor.act_on(page).await
            }
            other => other.map(|_| Told::Waiting),
        };
        let told = told.unwrap_or_else(|error| Told::Wrong(format!("{error:#}")));
        let Visitor { failures, was_stream_refused, .. } = visitor;
        Ok(Outcome { told, sent_at, result_at, failures, was_stream_refused, saw_opening, handshakes })
    }
}

/// Loads a page before the opening. On a busy machine a node may miss its deadline, or close its connections.
async fn load(browser: &mut Browser, path: &str, form: Option<&str>) -> Result<Page> {
    wait::until_every(RETRY_DELAY, path, PATIENCE, async || {
        let page = browser.navigate(path, form).await?;
        ensure!(page.status != 503, "it has status 503");
        Ok(page)
    })
    .await
}

/// Returns the page that the sign-in leads to. On a busy machine, the queue may end with a request to try again.
async fn sign_in(browser: &mut Browser, path: &str, number: usize) -> Result<Page> {
    wait::until_every(RETRY_DELAY, "a session", PATIENCE, async || try_sign_in(browser, path, number).await).await
}

async fn try_sign_in(browser: &mut Browser, path: &str, number: usize) -> Result<Page> {
    let form =
        Form::find(&load(browser, path, None).await?.expect_ok()?, "/sign-in").context("there is no sign-in form")?;
    let form = form.fill("email", &email(number)).fill("password", PASSWORD);
    let page = load(browser, &form.action, Some(&form.encode()?)).await?;
    if page.path != form.action {
        return Ok(page);
    }
    // The page of the queue, which ends when it is the visitor's turn.
    let next = html::link(&page.expect_ok()?, "/sign-in/done");
    load(browser, &next.with_context(|| format!("visitor {number} has left the queue without a session"))?, None).await
}

/// A page names no other visitor, and it names one who has signed in.
fn check_names(html: &str, person: &Person) -> Result<()> {
    let own = name(person.number);
    let names: Vec<&str> = NAME.find_iter(html).map(|name| name.as_str()).collect();
    ensure!(names.iter().all(|name| *name == own), "the page of {own} names {names:?}");
    ensure!(person.account_id.is_none() || !names.is_empty(), "the page of {own} is a stranger's page");
    Ok(())
}
