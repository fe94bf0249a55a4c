//! A browser without JavaScript: it keeps cookies, follows redirects and submits forms.

use axum::body::Body;
use http::{Method, Request, StatusCode, header};
use livedrop_in_process_shop::PASSWORD;
use serde_json::Value;

use super::html::Form;
use super::own_site::link_path;
use super::{Response, Site, fail};
use crate::people::Person;

const REDIRECTS_MAX: usize = 6;

impl Site {
    /// Opens a page. Everybody but a stranger signs in first, which takes a password.
    pub fn open_page(&self, who: Person, path: &str) -> Response {
        let is_signed_out = self.accounts.borrow().get(&who).is_some_and(|account| account.cookies.is_empty());
        if is_signed_out {
            self.sign_browser_in(who, who);
        }
        self.navigate(who, path, None)
    }

    /// Sends a form from a new browser, which then signs in.
    pub fn submit_before_sign_in(&self, who: Person, form: &Form) {
        if let Some(account) = self.accounts.borrow_mut().get_mut(&who) {
            account.cookies.clear();
        }
        self.submit(who, form);
        self.sign_browser_in(who, who);
    }

    /// Signs the browser of `who` in to an account.
    pub fn sign_browser_in(&self, who: Person, account: Person) {
        let page = self.navigate(who, "/sign-in", None);
        let mut form = Form::with_action(&page.text, "/sign-in").expect("the page has its form");
        form.set("email", &account.email());
        form.set("password", PASSWORD);
        self.submit(who, &form).expect_success();
    }

    /// Signs the browser of `who` in to a member's account, by a link from the operator's own site.
    pub fn sign_browser_in_by_link(&self, who: Person, member: Person) {
        let vouched: Value = self.vouch(member).json();
        let path = link_path(&vouched);
        let page = self.navigate(who, path, None);
        page.expect_success();
        if let Some(form) = Form::with_action(&page.text, path) {
            self.submit(who, &form).expect_success();
        }
    }

    pub fn submit(&self, who: Person, form: &Form) -> Response {
        let body = serde_urlencoded::to_string(&form.fields).expect("the fields are texts");
        self.navigate(who, &form.action, Some(body))
    }

    fn navigate(&self, who: Person, path: &str, mut form: Option<String>) -> Response {
        let mut path = path.to_owned();
        for _ in 0..REDIRECTS_MAX {
            let response = self.request_page(who, path.split('#').next().unwrap_or_default(), form.clone());
            let Some(location) = response.headers.get(header::LOCATION) else { return response };
            path = location.to_str().expect("a location is ASCII").to_owned();
            form = form.filter(|_| response.status == StatusCode::TEMPORARY_REDIRECT);
        }
        fail(format!("{path} redirects without end"))
    }

    fn request_page(&self, who: Person, path: &str, form: Option<String>) -> Response {
        let cookies = self.accounts.borrow().get(&who).map(|account| account.cookies.clone()).unwrap_or_default();
        let cookies: Vec<String> = cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
        let request = Request::builder()
            .method(if form.is_some() { Method::POST } else { Method::GET })
            .uri(path)
            .header(header::ACCEPT, "text/html")
            .header(header::CONTENT_TYPE, "application/x-www-form-urlencoded")
            .header(header::COOKIE, cookies.join("; "))
            .header("sec-fetch-site", "same-origin");
        let response = self
            .send_from(who.network(), request.body(Body::from(form.unwrap_or_default())).expect("the path is valid"));
        if let Some(account) = self.accounts.borrow_mut().get_mut(&who) {
            for cookie in response.headers.get_all(header::SET_COOKIE) {
                let cookie = cookie.to_str().expect("a cookie is ASCII");
                let pair = cookie.split(';').next().and_then(|pair| pair.split_once('='));
                let (name, value) = pair.expect("a cookie has a name and a value");
                if cookie.contains("Max-Age=0") {
                    account.cookies.remove(name);
                } else {
                    account.cookies.insert(name.to_owned(), value.to_owned());
                }
            }
        }
        response
    }
}
