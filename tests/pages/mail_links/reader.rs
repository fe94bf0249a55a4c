//! Reads the mails of a shop, and opens each of their links in a new browser session.

use std::any::Any;
use std::collections::BTreeSet;
use std::time::Duration;

use http::StatusCode;
use livedrop_domain::notifying::messaging::{self, Kind};
use livedrop_in_process_shop::{PUBLIC_URL, Shop, email, text_at};
use serde_json::Value;

use crate::browser::{Browser, PageResponse};
use crate::guests::{go_on, stranger};

const MAIL_TIMEOUT: Duration = Duration::from_secs(60);
const POLL_INTERVAL: Duration = Duration::from_millis(10);
const REDIRECTS_MAX: usize = 5;

/// What the text of a link promises.
#[derive(Clone, Copy)]
enum Promise {
    /// A page whose path begins like this.
    Page(&'static str),
    /// A page with this button.
    Button(&'static str),
    /// A page whose button, once pressed, leads to these words.
    Done(&'static str),
    /// The same, with a link onward to a page whose path begins like this.
    DoneThen(&'static str, &'static str),
}

fn promise(label: &str, path: &str) -> Promise {
    match label {
        "View your order" | "Go to checkout" | "View withdrawal" => Promise::Page("/orders/ord_"),
        "View your orders" => Promise::Page("/orders"),
        "View the drop" => Promise::Page("/drops/"),
        "View all drops" => Promise::Page("/creators/"),
        "Email settings" => Promise::Page("/settings"),
        "Review sign-in methods" => Promise::Page("/settings/sign-in"),
        "Open the studio" => Promise::Page("/studio"),
        "Open the order" => Promise::Page("/studio/orders/ord_"),
        "View drop" | "Add a pickup time" => Promise::Page("/studio/drops/drp_"),
        "Ship orders" => Promise::Page("/studio/shipping"),
        "Check your account" => Promise::Page("/studio/payments"),
        "View earnings" => Promise::Page("/studio/earnings"),
        "Open the dashboard" => Promise::Page("/ops"),
        "Reset password" => Promise::Button("name=\"password\""),
        "View invitation" => Promise::Button(">Follow</button>"),
        "Unsubscribe" if path.starts_with("/invited/") => Promise::Button("ask me again</button>"),
        "Unsubscribe" => Promise::Button(">Unsubscribe</button>"),
        "Confirm email and view order" => Promise::DoneThen("Email address confirmed", "/orders/ord_"),
        "Confirm email address" if path.contains("creator=") => Promise::DoneThen("when Mira", "/creators/"),
        "Confirm email address" => Promise::Done("Email address confirmed"),
        "Use this address" => Promise::Done("Email address changed"),
        "That wasn't me" => Promise::Done("Email address restored"),
        "Turn it off" => Promise::Done("Two-factor authentication is off"),
        _ => panic!("say here what \"{label}\" promises"),
    }
}

/// The label and the path of each link into the shop. A label ends with a colon, before its URL or on the line above.
fn links(text: &str) -> Vec<(String, String)> {
    let link = |(at, _): (usize, &str)| {
        let label = text[..at].trim_end().lines().last().and_then(|line| line.strip_suffix(':'));
        let path = text[at + PUBLIC_URL.len()..].split_whitespace().next();
        let (label, path) = label.zip(path).unwrap_or_else(|| panic!("a link has no label in\n{text}"));
        (label.to_owned(), path.to_owned())
    };
    text.match_indices(PUBLIC_URL).map(link).collect()
}

pub struct Reader {
    pub shop: Shop,
    worker: Box<dyn Any>,
    /// The ids of the mails that were read.
    read: BTreeSet<String>,
    pub kinds: BTreeSet<Kind>,
}

impl Reader {
    pub async fn start(shop: Shop) -> Self {
        let worker = Box::new(shop.run_mail_worker().await);
        Reader { shop, worker, read: BTreeSet::new(), kinds: BTreeSet::new() }
    }

    /// A new worker searches for reminders at once.
    pub async fn restart_worker(&mut self) {
        self.worker = Box::new(self.shop.run_mail_worker().await);
    }

    /// Waits for the next mail of a kind to `name`, and follows all its links. The page behind its button must have the
    /// words `shown`. Returns its subject and text.
    pub async fn expect(&mut self, kind: Kind, name: &str, shown: &str) -> String {
        self.kinds.insert(kind);
        self.expect_id(name, shown, kind.name(), |shop, id| {
            let queued = shop.read(|view| messaging::mails(view, None, 1_000));
            // The id of a mail of a broadcast has its kind.
            id.contains(&format!(".{}.", kind.name()))
                || queued.iter().any(|mail| mail.kind == kind && mail.id.to_string() == id)
        })
        .await
    }

    /// As [`expect`](Reader::expect), for the alerts to operators, which have no kind.
    pub async fn expect_alert(&mut self, name: &str, shown: &str) {
        self.expect_id(name, shown, "alert", |_, id| id.starts_with("alert_")).await;
    }

    async fn expect_id(&mut self, name: &str, shown: &str, what: &str, is_it: impl Fn(&Shop, &str) -> bool) -> String {
        let is_next = |mail: &&Value| {
            let id = text_at(mail, "id");
            mail["to"] == email(name) && !self.read.contains(&id) && is_it(&self.shop, &id)
        };
        let arrived = async {
            loop {
                let outbox = self.shop.get("", "/v1/outbox").await;
                match outbox["items"].as_array().unwrap().iter().rev().find(is_next) {
                    Some(mail) => return mail.clone(),
                    None => tokio::time::sleep(POLL_INTERVAL).await,
                }
            }
        };
        let mail = tokio::time::timeout(MAIL_TIMEOUT, arrived).await;
        let mail = mail.unwrap_or_else(|_| panic!("{name} gets no {what} mail"));
        self.read.insert(text_at(&mail, "id"));
        let text = text_at(&mail, "text");
        assert_eq!(mail["link"].is_null(), shown.is_empty(), "{what} has a button exactly if it shows something");
        for (position, (label, path)) in links(&text).into_iter().enumerate() {
            let page = follow(&self.shop, name, promise(&label, &path), &path).await;
            assert!(position > 0 || page.contains(shown), "\"{label}\" of {what} shows no \"{shown}\":\n{page}");
        }
        format!("{}\n{text}", text_at(&mail, "subject"))
    }
}

/// Opens a link in a new browser session, checks its promise, and returns the page where it ends.
async fn follow(shop: &Shop, name: &str, promise: Promise, link: &str) -> String {
    let mut visit = Visit { shop, name, browser: stranger(shop), codes: 0 };
    let (mut path, mut page) = visit.open(&shop.with_names(link)).await;
    if let Promise::Done(words) | Promise::DoneThen(words, _) = promise {
        page = go_on(&mut visit.browser, &page, &path, &[]).await;
        assert!(page.text.contains(words), "{link}: {}", page.text);
    }
    if let Promise::DoneThen(_, onward) = promise {
        (path, page) = visit.open(&href(&page, onward)).await;
    }
    match promise {
        Promise::Page(start) | Promise::DoneThen(_, start) => assert!(path.starts_with(start), "{link} ends at {path}"),
        Promise::Button(button) => assert!(page.text.contains(button), "{link}: {}", page.text),
        Promise::Done(_) => {}
    }
    if visit.codes > 0 {
        // The first code ends the session of a guest.
        shop.sign_in_by_code(name).await;
    }
    page.text
}

/// The target of the first link in a page's content that begins like this.
fn href(page: &PageResponse, start: &str) -> String {
    let content = page.text.split_once("<main").expect("a page has content").1;
    let rest = content.split_once(&format!("href=\"{start}")).unwrap_or_else(|| panic!("no {start} in {content}")).1;
    format!("{start}{}", rest.split('"').next().unwrap())
}

struct Visit<'a> {
    shop: &'a Shop,
    name: &'a str,
    browser: Browser,
    codes: u32,
}

impl Visit<'_> {
    /// Follows redirects and signs in with a code when asked to. Returns the last path and its page.
    async fn open(&mut self, link: &str) -> (String, PageResponse) {
        let mut path = link.to_owned();
        for _ in 0..REDIRECTS_MAX {
            assert!(path.starts_with('/') && !path.starts_with("//"), "{link} leaves the shop for {path}");
            let page = self.browser.get(&path).await;
            path = if page.status.is_redirection() {
                page.location().to_owned()
            } else if path.starts_with("/sign-in?") {
                assert!(link.starts_with("/studio") || link.starts_with("/ops"), "{link} asks a buyer for a password");
                href(&page, "/code?")
            } else if path.starts_with("/code?")
                || path.contains("/standing/") && page.text.contains("action=\"/code\"")
            {
                self.enter_code(&page).await
            } else {
                assert_eq!(page.status, StatusCode::OK, "{link}: {}", page.text);
                return (path, page);
            };
        }
        panic!("{link} redirects without end");
    }

    async fn enter_code(&mut self, page: &PageResponse) -> String {
        self.codes += 1;
        assert!(self.codes == 1 && !page.text.contains("type=\"password\""), "{}", page.text);
        let address = email(self.name);
        let asked = go_on(&mut self.browser, page, "/code", &[("email", &address)]).await;
        let code = self.shop.mailed_code(self.name);
        let done = go_on(&mut self.browser, &asked, "/code", &[("email", &address), ("code", &code)]).await;
        assert!(done.status.is_redirection(), "{}", done.text);
        done.location().to_owned()
    }
}
