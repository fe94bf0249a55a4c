//! A minimal browser: keeps cookies and submits forms. Tests send and see the names of ids; see [`Shop::name`].

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::{Body, to_bytes};
use http::{HeaderMap, Method, Request, Response, StatusCode, header};
use http_body_util::BodyExt;
use livedrop_in_process_shop::{PASSWORD, PUBLIC_URL, Shop, email};
use livedrop_pages::{Branding, PageCache, Pages, Settings};
use tower::ServiceExt;

/// How long a stream may take to deliver what a test waits for.
const STREAM_TIMEOUT: Duration = Duration::from_secs(60);

pub struct Browser {
    shop: Shop,
    pages: Router,
    pub cookies: BTreeMap<String, String>,
    pub host: &'static str,
    pub user_agent: Option<&'static str>,
    /// A node tells its pages so if it sends mail and state version 4 is active.
    pub offers_guests: bool,
}

/// A response.
pub struct PageResponse {
    pub status: StatusCode,
    pub headers: HeaderMap,
    pub text: String,
    /// Of the body as it was sent, in bytes.
    pub size: usize,
}

/// An open event stream.
pub struct Updates {
    shop: Shop,
    body: Body,
}

/// The settings of a node with the test gateway.
pub fn settings() -> Settings {
    Settings {
        session_s: 5_000_000,
        sandbox: true,
        demo_accounts: &[],
        card_payments: None,
        mail: true,
        outbox: true,
        branding: Branding::plain(PUBLIC_URL),
        bucket: None,
        draw_delay_s: 600,
    }
}

impl Browser {
    pub fn new(shop: &Shop) -> Self {
        Browser::with_settings(shop, settings())
    }

    /// Nothing is cached, since the clock stands still and faults change responses without a log entry.
    pub fn with_settings(shop: &Shop, settings: Settings) -> Self {
        Browser::with_cache(shop, settings, Arc::new(PageCache::new(0)))
    }

    pub fn with_cache(shop: &Shop, settings: Settings, cache: Arc<PageCache>) -> Self {
        let pages = Pages::new(shop.router(0), shop.engine(), cache, settings).router();
        Browser {
            shop: shop.clone(),
            pages,
            cookies: BTreeMap::new(),
            host: "127.0.0.1:8081",
            user_agent: None,
            offers_guests: false,
        }
    }

    /// Another window with the same cookies.
    pub fn window(&self) -> Self {
        Browser { shop: self.shop.clone(), pages: self.pages.clone(), cookies: self.cookies.clone(), ..*self }
    }

    pub async fn signed_in(shop: &Shop, name: &str) -> Self {
        Browser::new(shop).sign_in(name).await
    }

    pub async fn sign_in(mut self, name: &str) -> Self {
        let seen = self.submit_form("/sign-in", "/sign-in", &[("email", &email(name)), ("password", PASSWORD)]).await;
        assert_eq!((seen.status, seen.location()), (StatusCode::SEE_OTHER, "/"), "{}", seen.text);
        self
    }

    pub async fn get(&mut self, address: &str) -> PageResponse {
        self.send(Request::get(address).body(Body::empty()).unwrap()).await
    }

    /// Loads a page, fills in its form for `action`, and submits it.
    pub async fn submit_form(&mut self, page: &str, action: &str, fields: &[(&str, &str)]) -> PageResponse {
        let page = self.get(page).await;
        let form = page.form(action);
        let hidden = form.iter().filter(|(name, _)| fields.iter().all(|(filled, _)| filled != name));
        let all: Vec<(&str, &str)> =
            hidden.map(|(name, value)| (name.as_str(), value.as_str())).chain(fields.iter().copied()).collect();
        self.post(action, &all).await
    }

    pub async fn post(&mut self, action: &str, fields: &[(&str, &str)]) -> PageResponse {
        let body = serde_urlencoded::to_string(fields).unwrap();
        let request = Request::builder().method(Method::POST).uri(action);
        let request = request.header(header::CONTENT_TYPE, "application/x-www-form-urlencoded");
        self.send(request.body(Body::from(body)).unwrap()).await
    }

    /// Opens an event stream.
    pub async fn connect(&self, address: &str) -> Updates {
        self.connect_with(Request::get(address).body(Body::empty()).unwrap()).await
    }

    pub async fn connect_with(&self, request: Request<Body>) -> Updates {
        let response = self.request(request).await;
        assert_eq!(response.headers()[header::CONTENT_TYPE], "text/event-stream");
        Updates { shop: self.shop.clone(), body: response.into_body() }
    }

    /// Sends a request, and returns the response as it is.
    pub async fn request(&self, request: Request<Body>) -> Response<Body> {
        let (mut head, body) = request.into_parts();
        head.uri = self.shop.with_ids(&head.uri.to_string()).parse().unwrap();
        let body = self.shop.bytes_with_ids(&to_bytes(body, usize::MAX).await.unwrap());
        let mut request = Request::from_parts(head, Body::from(body));
        request.headers_mut().extend(self.user_agent.map(|agent| (header::USER_AGENT, agent.parse().unwrap())));
        if self.offers_guests {
            request.extensions_mut().insert(livedrop_pages::OffersGuests);
        }
        let cookies: Vec<String> = self.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
        request.headers_mut().insert(header::HOST, self.host.parse().unwrap());
        request.headers_mut().insert(header::COOKIE, cookies.join("; ").parse().unwrap());
        self.pages.clone().oneshot(request).await.unwrap()
    }

    pub async fn send(&mut self, request: Request<Body>) -> PageResponse {
        let (mut head, body) = self.request(request).await.into_parts();
        for cookie in head.headers.get_all(header::SET_COOKIE) {
            let text = cookie.to_str().unwrap();
            let (name, value) = text.split(';').next().unwrap().split_once('=').unwrap();
            match text.contains("Max-Age=0") {
                true => self.cookies.remove(name),
                false => self.cookies.insert(name.to_owned(), value.to_owned()),
            };
        }
        let bytes = body.collect().await.unwrap().to_bytes();
        let text = match bytes.strip_prefix(b"\xff\xfe") {
            Some(units) => {
                let units: Vec<u16> =
                    units.chunks(2).map(|unit| u16::from_le_bytes(unit.try_into().unwrap())).collect();
                String::from_utf16(&units).unwrap()
            }
            // Pictures are no text.
            None => String::from_utf8_lossy(&bytes).into_owned(),
        };
        for name in [header::LOCATION, header::CONTENT_DISPOSITION] {
            if let Some(value) = head.headers.get_mut(name) {
                *value = self.shop.with_names(value.to_str().unwrap()).parse().unwrap();
            }
        }
        PageResponse {
            status: head.status,
            headers: head.headers,
            text: self.shop.with_names(&text),
            size: bytes.len(),
        }
    }
}

impl Updates {
    /// Reads until the stream contains these words, and returns what was read.
    pub async fn read_until(&mut self, words: &str) -> String {
        let mut all = String::new();
        let reading = async {
            while !all.contains(words) {
                let frame = self.body.frame().await.expect("the stream is open").unwrap();
                all +=
                    &self.shop.with_names(std::str::from_utf8(frame.data_ref().expect("the frame has data")).unwrap());
            }
        };
        let read = tokio::time::timeout(STREAM_TIMEOUT, reading).await;
        assert!(read.is_ok(), "the stream does not contain {words}:\n{all}");
        all
    }

    pub async fn read_to_end(&mut self) {
        let reading = async { while self.body.frame().await.is_some() {} };
        tokio::time::timeout(STREAM_TIMEOUT, reading).await.expect("the stream ends");
    }
}

impl PageResponse {
    pub fn header(&self, name: header::HeaderName) -> &str {
        self.headers.get(name).map_or("", |value| value.to_str().unwrap())
    }

    /// The target of a redirect.
    pub fn location(&self) -> &str {
        self.header(header::LOCATION)
    }

    /// The value of a hidden field of the form with this action.
    pub fn hidden(&self, action: &str, name: &str) -> String {
        let field = self.form(action).into_iter().find(|(other, _)| other == name);
        field.unwrap_or_else(|| panic!("no {name} in\n{}", self.text)).1
    }

    /// The hidden fields of the form with this action.
    pub fn form(&self, action: &str) -> Vec<(String, String)> {
        let begin = self
            .text
            .find(&format!("action=\"{action}\""))
            .or_else(|| self.text.find(&format!("action=\"{}\"", action.replace('&', "&#38;"))))
            .unwrap_or_else(|| panic!("no form for {action} in\n{}", self.text));
        // The buttons of a drop's items stand outside of their form.
        let is_outside = self.text[..begin].ends_with("form=\"picks\" form");
        let begin = if is_outside { self.text.find("id=\"picks\"").unwrap() } else { begin };
        // Any other button with an action of its own is inside its form.
        let is_button = self.text[..begin].ends_with("form");
        let begin = if is_button { self.text[..begin].rfind("<form").unwrap() } else { begin };
        let form = self.text[begin..].split("</form>").next().unwrap();
        let inputs = form.split("<input ").skip(1).filter(|input| input.contains("type=\"hidden\""));
        let attribute =
            |input: &str, name: &str| Some(input.split_once(&format!("{name}=\""))?.1.split_once('"')?.0.to_owned());
        let read = |text: String| text.replace("&#34;", "\"").replace("&#39;", "'").replace("&#38;", "&");
        inputs.filter_map(|input| Some((attribute(input, "name")?, read(attribute(input, "value")?)))).collect()
    }
}
