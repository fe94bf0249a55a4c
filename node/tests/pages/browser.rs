//! A minimal browser: keeps cookies and submits forms.

use std::collections::BTreeMap;

use axum::Router;
use axum::body::Body;
use http::{HeaderMap, Method, Request, Response, StatusCode, header};
use http_body_util::BodyExt;
use livedrop_pages::{Branding, Settings};
use tower::ServiceExt;

use super::fake_api::{FakeApi, NOW};

pub struct Browser {
    pages: Router,
    pub cookies: BTreeMap<String, String>,
    pub host: &'static str,
}

/// A response.
pub struct PageResponse {
    pub status: StatusCode,
    pub headers: HeaderMap,
    pub text: String,
}

/// The settings of a node with the test gateway.
pub fn settings() -> Settings {
    Settings {
        now: || NOW.parse().expect("a time"),
        session_s: 5_000_000,
        sandbox: true,
        demo_accounts: &[],
        card_payments: None,
        mail: true,
        outbox: true,
        branding: Branding::plain("https://shop.example"),
        bucket: None,
        draw_delay_s: 600,
    }
}

impl Browser {
    pub fn new(api: &FakeApi) -> Self {
        Browser::with_settings(api, settings())
    }

    pub fn with_settings(api: &FakeApi, settings: Settings) -> Self {
        let pages = livedrop_pages::router(api.router(), settings);
        Browser { pages, cookies: BTreeMap::new(), host: "127.0.0.1:8081" }
    }

    /// Another window with the same cookies.
    pub fn window(&self) -> Self {
        Browser { pages: self.pages.clone(), cookies: self.cookies.clone(), host: self.host }
    }

    pub async fn signed_in(api: &FakeApi, name: &str) -> Self {
        Browser::new(api).sign_in(name).await
    }

    pub async fn sign_in(mut self, name: &str) -> Self {
        let seen = self
            .submit_form("/sign-in", "/sign-in", &[("email", &format!("{name}@demo.example")), ("password", "right")])
            .await;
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
    pub async fn connect(&self, address: &str) -> Body {
        self.request(Request::get(address).body(Body::empty()).unwrap()).await.into_body()
    }

    pub async fn request(&self, mut request: Request<Body>) -> Response<Body> {
        let cookies: Vec<String> = self.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
        request.headers_mut().insert(header::HOST, self.host.parse().unwrap());
        request.headers_mut().insert(header::COOKIE, cookies.join("; ").parse().unwrap());
        self.pages.clone().oneshot(request).await.unwrap()
    }

    pub async fn send(&mut self, request: Request<Body>) -> PageResponse {
        let (head, body) = self.request(request).await.into_parts();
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
        PageResponse { status: head.status, headers: head.headers, text }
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

    /// The hidden fields of the form with this action.
    pub fn form(&self, action: &str) -> Vec<(String, String)> {
        let begin = self
            .text
            .find(&format!("action=\"{action}\""))
            .unwrap_or_else(|| panic!("no form for {action} in\n{}", self.text));
        let form = self.text[begin..].split("</form>").next().unwrap();
        let inputs = form.split("<input ").skip(1).filter(|input| input.contains("type=\"hidden\""));
        let attribute =
            |input: &str, name: &str| Some(input.split_once(&format!("{name}=\""))?.1.split_once('"')?.0.to_owned());
        let read = |text: String| text.replace("&#34;", "\"").replace("&#39;", "'").replace("&#38;", "&");
        inputs.filter_map(|input| Some((attribute(input, "name")?, read(attribute(input, "value")?)))).collect()
    }
}
