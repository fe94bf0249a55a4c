//! What a node sees of a browser: TLS, cookies, gzip, redirects, forms and live streams. It is cheap enough for tens of
//! thousands of visitors beside the nodes. It loads no scripts, styles or pictures.

mod connection;
pub mod html;

use std::io::Read;
use std::net::{IpAddr, SocketAddr};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use flate2::bufread::GzDecoder;

pub use connection::{ClosedStream, Handshakes, LiveStream, Tls};
use connection::{Connection, Head};

const REDIRECTS_MAX: usize = 5;
const PAGE_HEADERS: &str = "Accept: text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8\r\n\
                            Sec-Fetch-Mode: navigate\r\nSec-Fetch-Dest: document\r\n";
const STREAM_HEADERS: &str = "Accept: */*\r\nHX-Request: true\r\nSec-Fetch-Mode: cors\r\nSec-Fetch-Dest: empty\r\n";
const SCRIPT_HEADERS: &str = "Accept: */*\r\nLivedrop-Script: 1\r\nSec-Fetch-Mode: cors\r\nSec-Fetch-Dest: empty\r\n";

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
    host: String,
    cookies: Vec<Cookie>,
    idle: Option<Connection>,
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
        let host = nodes[0].to_string();
        let tls = tls.for_one_browser();
        Browser {
            language: "en",
            handshakes: Handshakes::default(),
            tls,
            address,
            nodes,
            host,
            cookies: Vec::new(),
            idle: None,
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

    async fn exchange(&mut self, path: &str, headers: &str, form: Option<&str>) -> Result<(Head, Vec<u8>)> {
        let request = self.request(path, headers, form);
        let (mut connection, head) = loop {
            let is_reused = self.idle.is_some();
            let mut connection = self.connection().await?;
            let head = async {
                connection.send(&request).await?;
                connection.read_head().await
            };
            match head.await {
                Ok(head) => break (connection, head),
                // A node may close an idle connection at any time, so browsers then send the request on a new one.
                Err(_) if is_reused => {}
                Err(error) => return Err(error),
            }
        };
        self.store_cookies(&head);
        let body = connection.read_body(&head).await?;
        self.idle = (!head.closes).then_some(connection);
        Ok((head, body))
    }

    /// Requests a live stream, without waiting for the response. It occupies the idle connection, so the next page needs
    /// another one.
    pub async fn open_stream(&mut self, path: &str) -> Result<LiveStream> {
        let request = self.request(path, STREAM_HEADERS, None);
        if let Some(mut idle) = self.idle.take()
            && idle.send(&request).await.is_ok()
        {
            return Ok(LiveStream { connection: idle, is_reused: true });
        }

        let mut connection = self.connection().await?;
        connection.send(&request).await?;
        Ok(LiveStream { connection, is_reused: false })
    }

    /// Closes the idle connection.
    pub fn disconnect(&mut self) {
        self.idle = None;
    }

    /// Closes the idle connection, and makes the next one to this node. TLS sessions and cookies are kept.
    pub fn move_to(&mut self, node: SocketAddr) {
        self.disconnect();
        self.nodes = vec![node];
    }

    async fn connection(&mut self) -> Result<Connection> {
        if let Some(idle) = self.idle.take() {
            return Ok(idle);
        }
        let connection = self.connect().await?;
        if connection.is_resumed() {
            self.handshakes.resumed += 1;
        } else {
            self.handshakes.full += 1;
        }
        Ok(connection)
    }

    async fn connect(&mut self) -> Result<Connection> {
        for _ in 1..self.nodes.len() {
            match Connection::open(&self.tls, self.address, self.nodes[0]).await {
                Ok(connection) => return Ok(connection),
                Err(_) => self.nodes.rotate_left(1),
            }
        }
        Connection::open(&self.tls, self.address, self.nodes[0]).await
    }

    fn request(&self, path: &str, headers: &str, form: Option<&str>) -> String {
        let Browser { host, language, .. } = self;
        let method = if form.is_some() { "POST" } else { "GET" };
        let mut request = format!(
            "{method} {path} HTTP/1.1\r\nHost: {host}\r\nUser-Agent: Mozilla/5.0 (X11; Linux x86_64)\r\n{headers}\
             Accept-Encoding: gzip\r\nAccept-Language: {language}\r\nSec-Fetch-Site: same-origin\r\n"
        );
        let (now, mut cookies) = (Instant::now(), Vec::new());
        for Cookie { name, value, expires_at } in &self.cookies {
            if expires_at.is_none_or(|at| now < at) {
                cookies.push(format!("{name}={value}"));
            }
        }
        if !cookies.is_empty() {
            request += &format!("Cookie: {}\r\n", cookies.join("; "));
        }
        let Some(form) = form else { return request + "\r\n" };
        format!(
            "{request}Origin: https://{host}\r\nContent-Type: application/x-www-form-urlencoded\r\n\
             Content-Length: {}\r\n\r\n{form}",
            form.len()
        )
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
