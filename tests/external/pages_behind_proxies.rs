//! Every page of a demo opens through the example configurations of nginx and HAProxy, which keep their default buffers.
//!
//! Each visitor follows all links, and opens one page of each kind. Nobody says that they come from another page of the
//! shop, so all stylesheets are inlined and the content security policy is at its longest.

use std::collections::{BTreeSet, VecDeque};

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::Api;
use livedrop_harness::browser::html::pattern;
use livedrop_harness::cluster::{Demo, Ports, STATE_TIMEOUT};
use livedrop_harness::edge::{Haproxy, Nginx};
use livedrop_harness::external::{Trial, external_test};
use livedrop_harness::wait;
use reqwest::header::{CONTENT_TYPE, COOKIE, LOCATION, SET_COOKIE};
use reqwest::redirect::Policy;
use reqwest::{Client, Response};
use serde_json::json;

use super::edge::missing_requirement;

const HEAD_BYTES_MAX: usize = 3 << 10;
/// Pages that only mails and scripts lead to.
const UNLINKED: [&str; 8] =
    ["/", "/nothing", "/code", "/withdrawal", "/reset/token", "/confirm/token", "/leave/token", "/invited/token"];

/// A visitor, and a page that the links must lead them to.
struct Visitor {
    /// The email address and the password.
    account: Option<(&'static str, &'static str)>,
    reaches: &'static str,
}

const VISITORS: [Visitor; 4] = [
    Visitor { account: None, reaches: "/sign-up?nextID" },
    Visitor { account: Some(("ada@demo.example", "demo-willow-teapot-7")), reaches: "/settings/sessions" },
    Visitor { account: Some(("nora@demo.example", "demo-harbor-atelier-7")), reaches: "/studio/orders/ID" },
    Visitor { account: Some(("operator@demo.example", "demo-lantern-keeper-7")), reaches: "/ops/cluster" },
];

pub fn tests() -> Vec<Trial> {
    let missing = missing_requirement(Nginx::require().and_then(|()| Haproxy::require()));
    vec![external_test("every_page_opens_through_nginx_and_haproxy", missing, || async { run().await.unwrap() })]
}

async fn run() -> Result<()> {
    let (folder, ports) = (tempfile::tempdir()?, Ports::reserve(Demo::PORTS)?);
    let mut demo = Demo::start(&folder.path().join("shop"), Some(&ports))?;
    demo.wait_line("ready")?;
    let nodes: Vec<String> = (0..3).map(|node| format!("http://127.0.0.1:{}", ports.port(node))).collect();
    let (nginx, haproxy) = (Nginx::start(&nodes).await?, Haproxy::start(&nodes).await?);

    for (name, proxy) in [("nginx", nginx.url()), ("HAProxy", haproxy.url())] {
        for visitor in &VISITORS {
            let client = Client::builder().no_proxy().redirect(Policy::none()).build()?;
            let mut visit = Visit { client, proxy: &proxy, tokens: None, largest_head: 0 };
            if let Some((email, password)) = visitor.account {
                visit.tokens = Some(sign_in(&nodes[0], email, password).await?);
            }

            let kinds = visit.follow_all_links().await.with_context(|| format!("through {name}"))?;
            ensure!(kinds.contains(visitor.reaches), "{} is not among {kinds:#?}", visitor.reaches);
            let who = visitor.account.map_or("signed out", |(email, _)| email);
            println!("{name}, {who}: {} pages, heads of up to {} bytes", kinds.len(), visit.largest_head);
        }
    }
    Ok(())
}

/// The access token and the refresh token, as a session cookie has them.
async fn sign_in(node: &str, email: &str, password: &str) -> Result<String> {
    let who = json!({ "email": email, "password": password });
    let session =
        Api::new()?.post(&format!("{node}/v1/sessions"), None, who).await?.expect_status(201, "signing in")?;
    let token = |name: &str| session.body[name].as_str().context("a session has two tokens");
    Ok(format!("{}~{}", token("access_token")?, token("refresh_token")?))
}

struct Visit<'a> {
    client: Client,
    proxy: &'a str,
    tokens: Option<String>,
    largest_head: usize,
}

impl Visit<'_> {
    /// Returns the kinds of pages that were opened.
    async fn follow_all_links(&mut self) -> Result<BTreeSet<String>> {
        let link = pattern(r##"<a [^>]*href="(/[^"#]*)"##);
        // Drops differ in their stylesheets, so each is a kind of its own.
        let id = pattern(r"\b(ord|prd|usr|req|pic)_\w+|=[^&]*");
        let drop_of_subpage = pattern(r"(/studio/drops|/ops/\w+)/drp_\w+|drp_\w+/");

        let mut kinds = BTreeSet::new();
        let mut paths = VecDeque::from(UNLINKED.map(str::to_owned));
        while let Some(path) = paths.pop_front() {
            let kind = drop_of_subpage.replace_all(&id.replace_all(&path, "ID"), "$1/ID/").into_owned();
            if !kinds.insert(kind) {
                continue;
            }

            let response = self.open(&path, false).await?;
            let location = response.headers().get(LOCATION).and_then(|location| location.to_str().ok());
            paths.extend(location.filter(|location| location.starts_with('/')).map(str::to_owned));
            let is_page =
                response.headers().get(CONTENT_TYPE).is_some_and(|it| it.as_bytes().starts_with(b"text/html"));
            // The API and its documentation know nothing of a browser's session.
            if !is_page || path.starts_with("/v1/") || path.starts_with("/docs/") {
                continue;
            }
            let html = response.text().await?;
            paths.extend(link.captures_iter(&html).map(|found| found[1].replace("&#38;", "&").replace("&amp;", "&")));

            if self.tokens.is_some() {
                let renewed = self.open(&path, true).await?;
                self.tokens =
                    Some(new_tokens(&renewed).with_context(|| format!("{path} has not renewed the session"))?);
            }
        }
        Ok(kinds)
    }

    /// The cookie says when its access token expires, and a node renews the session if that has passed.
    async fn open(&mut self, path: &str, is_expired: bool) -> Result<Response> {
        let expires_s = if is_expired { 0 } else { u32::MAX };
        let response = wait::until("a response in time", STATE_TIMEOUT, async || {
            let mut request = self.client.get(format!("{}{path}", self.proxy));
            if let Some(tokens) = &self.tokens {
                request = request.header(COOKIE, format!("livedrop_session={expires_s}~{tokens}"));
            }
            let response = request.send().await?;
            // A busy machine misses deadlines. Headers that do not fit give 502.
            ensure!(![503, 504].contains(&response.status().as_u16()), "{path} has status {}", response.status());
            Ok(response)
        })
        .await?;
        ensure!(!response.status().is_server_error(), "{path} has status {}", response.status());

        let fields: usize = response.headers().iter().map(|(name, value)| name.as_str().len() + value.len() + 4).sum();
        let head = format!("HTTP/1.1 {}\r\n\r\n", response.status()).len() + fields;
        ensure!(head <= HEAD_BYTES_MAX, "the head of {path} has {head} bytes");
        self.largest_head = self.largest_head.max(head);
        Ok(response)
    }
}

fn new_tokens(response: &Response) -> Option<String> {
    let mut cookies = response.headers().get_all(SET_COOKIE).iter().filter_map(|cookie| cookie.to_str().ok());
    let (session, _) = cookies.find_map(|cookie| cookie.strip_prefix("livedrop_session="))?.split_once(';')?;
    session.split_once('~').map(|(_, tokens)| tokens.to_owned())
}
