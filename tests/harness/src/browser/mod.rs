//! What a node sees of a browser: TLS, cookies, gzip, redirects, forms and live streams. It is cheap enough for tens of
//! thousands of visitors beside the nodes. It loads no scripts, styles or pictures.

pub mod html;
mod http1;
mod http2;
mod message;
mod stalling;
mod stream;
mod tls;

use std::io::Read;
use std::net::{IpAddr, SocketAddr};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use flate2::bufread::GzDecoder;

use message::{Head, Headers, Request};
pub use stalling::{Stall, StallingClients};
use stream::Source;
pub use stream::{ClosedStream, LiveStream};
pub use tls::{Handshakes, Tls};

const REDIRECTS_MAX: usize = 5;
const PAGE_HEADERS: Headers = &[
    ("accept", "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8"),
    ("sec-fetch-mode", "navigate"),
    ("sec-fetch-dest", "document"),
];
const STREAM_HEADERS: Headers =
    &[("accept", "*/*"), ("hx-request", "true"), ("sec-fetch-mode", "cors"), ("sec-fetch-dest", "empty")];
const SCRIPT_HEADERS: Headers =
    &[("accept", "*/*"), ("livedrop-script", "1"), ("sec-fetch-mode", "cors"), ("sec-fetch-dest", "empty")];

/// One visitor's browser.
pub struct Browser {
    /// The value of `Accept-Language`.
    pub language: &'static str,
    /// Counts its connections.
    pub handshakes: Handshakes,
    tls: Tls,
    address: IpAddr,
    /// The first is used, until it refuses a connection.
    nodes: Vec<SocketAddr>,
    /// The same for all nodes, as behind a load balancer.
    origin: String,
    cookies: Vec<Cookie>,
    /// The connection that takes the next request.
    open: Option<Connection>,
}

enum Connection {
    Http1(Box<http1::Connection>),
    Http2(http2::Connection),
}

struct Cookie {
    name: String,
    value: String,
    expires_at: Option<Instant>,
}

/// The response at the end of all redirects.
pub struct Page {
    pub path: String,
    pub status: u16,
    body: Vec<u8>,
    is_gzip: bool,
}

impl Page {
    /// Decompresses the page. Fails if it is incomplete.
    pub fn html(&self) -> Result<String> {
        let mut html = String::new();
        if self.is_gzip {
            GzDecoder::new(self.body.as_slice()).read_to_string(&mut html).context("decompressing a page")?;
        } else {
            html.push_str(std::str::from_utf8(&self.body)?);
        }
        ensure!(
            html.trim_end().ends_with("</html>"),
            "{} ({}) is no complete page: {html:.200}",
            self.path,
            self.status
        );
        Ok(html)
    }

    /// The part of a page that a script has got.
    pub fn fragment(&self) -> Result<&str> {
        std::str::from_utf8(&self.body).context("the response is no fragment")
    }

    /// As [`Page::html`], and fails unless the status is 200.
    pub fn expect_ok(&self) -> Result<String> {
        ensure!(self.status == 200, "{} has status {}", self.path, self.status);
        self.html()
    }

    /// The size of the body as it was sent.
    pub fn bytes(&self) -> usize {
        self.body.len()
    }
}

impl Browser {
    /// It connects from `address` to the first of `nodes` that accepts.
    pub fn new(tls: Tls, address: IpAddr, nodes: Vec<SocketAddr>) -> Self {
        let origin = format!("https://{}", nodes[0]);
        let tls = tls.for_one_browser();
        Browser {
            language: "en",
            handshakes: Handshakes::default(),
            tls,
            address,
            nodes,
            origin,
            cookies: Vec::new(),
            open: None,
        }
    }

    pub async fn get(&mut self, path: &str) -> Result<Page> {
        self.navigate(path, None).await
    }

    /// Follows a link or sends an encoded form, and follows redirects.
    pub async fn navigate(&mut self, path: &str, mut form: Option<&str>) -> Result<Page> {
        let mut path = path.to_owned();
        for _ in 0..=REDIRECTS_MAX {
            let (head, body) = self.exchange(&path, PAGE_HEADERS, form).await?;
            match (head.status, head.location) {
                (307 | 308, Some(location)) => path = location,
                (301..=303, Some(location)) => (path, form) = (location, None),
                (status, _) => return Ok(Page { path, status, body, is_gzip: head.is_gzip }),
            }
        }
        bail!("too many redirects, the last to {path}")
    }

    /// Sends an encoded form as `retry.js` does, and loads the page that the response names, if any.
    pub async fn send_by_script(&mut self, path: &str, form: &str) -> Result<Page> {
        let (head, body) = self.exchange(path, SCRIPT_HEADERS, Some(form)).await?;
        match (head.status, head.location) {
            (204, Some(location)) => self.get(&location).await,
            (status, _) => Ok(Page { path: path.to_owned(), status, body, is_gzip: head.is_gzip }),
        }
    }

    async fn exchange(&mut self, path: &str, purpose: Headers, form: Option<&str>) -> Result<(Head, Vec<u8>)> {
        let (source, head) = loop {
            let is_reused = self.open.is_some();
            let answered = async {
                let mut source = self.send(path, purpose, form).await?;
                let head = source.read_head().await?;
                Ok((source, head))
            };
            match answered.await {
                Ok(answered) => break answered,
                Err(error) => {
                    self.open = None;
                    // A node may close a connection at any time, so browsers then send the request on a new one.
                    if !is_reused {
                        return Err(error);
                    }
                }
            }
        };
        self.store_cookies(&head);

        let body = match source {
            Source::Http1(mut connection) => {
                let body = connection.read_body(&head).await?;
                if !head.closes {
                    self.open = Some(Connection::Http1(connection));
                }
                body
            }
            Source::Http2(response) => response.read_body().await?,
        };
        Ok((head, body))
    }

    /// Requests a live stream, without waiting for the response. Over HTTP/1.1 it occupies its connection, so the next
    /// page needs another one.
    pub async fn open_stream(&mut self, path: &str) -> Result<LiveStream> {
        let mut is_reused = self.open.is_some();
        let mut sent = self.send(path, STREAM_HEADERS, None).await;
        if sent.is_err() && is_reused {
            is_reused = false;
            sent = self.send(path, STREAM_HEADERS, None).await;
        }

        if let Some(Connection::Http2(connection)) = &self.open {
            connection.flush();
        }
        Ok(LiveStream { source: sent?, is_reused })
    }

    /// Closes the connection, unless a live stream is using it.
    pub fn disconnect(&mut self) {
        let is_in_use = matches!(&self.open, Some(Connection::Http2(connection)) if !connection.is_idle());
        if !is_in_use {
            self.open = None;
        }
    }

    /// Makes the next connection to this node. TLS sessions and cookies are kept.
    pub fn move_to(&mut self, node: SocketAddr) {
        self.open = None;
        self.nodes = vec![node];
    }

    /// Sends a request on the open connection, or else on a new one. A connection that fails is given up.
    async fn send(&mut self, path: &str, purpose: Headers, form: Option<&str>) -> Result<Source> {
        let connection = match self.open.take() {
            Some(connection) => connection,
            // The future is boxed, since it is large and seldom needed.
            None => Box::pin(self.connect()).await?,
        };

        let request = self.request(path, purpose, form);
        match connection {
            Connection::Http1(mut connection) => {
                connection.send(&request).await?;
                Ok(Source::Http1(connection))
            }
            Connection::Http2(connection) => {
                let response = connection.send(&request)?;
                self.open = Some(Connection::Http2(connection));
                Ok(Source::Http2(Box::new(response)))
            }
        }
    }

    async fn connect(&mut self) -> Result<Connection> {
        let mut connected = self.tls.connect(self.address, self.nodes[0]).await;
        for _ in 1..self.nodes.len() {
            if connected.is_ok() {
                break;
            }
            self.nodes.rotate_left(1);
            connected = self.tls.connect(self.address, self.nodes[0]).await;
        }

        let stream = connected?;
        let (_, session) = stream.get_ref();
        self.handshakes.count(session);
        if session.alpn_protocol() == Some(tls::HTTP2) {
            return Ok(Connection::Http2(http2::Connection::new(stream).await?));
        }
        Ok(Connection::Http1(Box::new(http1::Connection::new(stream))))
    }

    fn request<'a>(&'a self, path: &'a str, purpose: Headers, form: Option<&'a str>) -> Request<'a> {
        let now = Instant::now();
        let mut cookies = Vec::new();
        for Cookie { name, value, expires_at } in &self.cookies {
            if expires_at.is_none_or(|at| now < at) {
                cookies.push(format!("{name}={value}"));
            }
        }

        let host = self.origin.trim_start_matches("https://");
        Request { origin: &self.origin, host, path, purpose, language: self.language, cookies, form }
    }

    fn store_cookies(&mut self, head: &Head) {
        for line in &head.cookies {
            let mut parts = line.split(';');
            let Some((name, value)) = parts.next().and_then(|pair| pair.split_once('=')) else { continue };
            let age = parts.find_map(|part| part.strip_prefix(" Max-Age=")?.parse().ok());
            let expires_at = age.map(|seconds| Instant::now() + Duration::from_secs(seconds));
            self.cookies.retain(|cookie| cookie.name != name);
            self.cookies.push(Cookie { name: name.to_owned(), value: value.to_owned(), expires_at });
        }
    }
}
