//! Just enough of a browser to sign in and read pages.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use reqwest::header::{COOKIE, SET_COOKIE};
use reqwest::redirect::Policy;
use reqwest::{Client, RequestBuilder};

pub struct Browser {
    client: Client,
    node: String,
    /// Each as `name=value`, by its name.
    cookies: BTreeMap<String, String>,
}

impl Browser {
    pub fn new(node: &str) -> Result<Self> {
        let client = Client::builder().no_proxy().redirect(Policy::none()).build()?;
        Ok(Browser { client, node: node.to_owned(), cookies: BTreeMap::new() })
    }

    pub async fn signed_in(node: &str, email: &str, password: &str) -> Result<Self> {
        let mut browser = Browser::new(node)?;
        let (_, page) = browser.get("/sign-in").await?;
        let (_, rest) = page.split_once(r#"name="form_token" value=""#).context("the page has no form")?;
        let token = rest.split('"').next().unwrap_or_default();
        let form = [("form_token", token), ("email", email), ("password", password)];
        let (status, page) = browser.send(browser.client.post(format!("{node}/sign-in")).form(&form)).await?;
        ensure!(status == 303, "signing in as {email}: {status} {page}");
        Ok(browser)
    }

    /// Makes the next page renew the session, as it must after a quarter of an hour.
    pub fn expire_access_token(&mut self) -> Result<()> {
        let cookie = self.cookies.values_mut().find(|cookie| cookie.contains('~')).context("there is no session")?;
        let (name, value) = cookie.split_once('=').context("a cookie has a value")?;
        let (_, tokens) = value.split_once('~').context("a session begins with its expiry")?;
        *cookie = format!("{name}=0~{tokens}");
        Ok(())
    }

    /// The status and the text of a page.
    pub async fn get(&mut self, path: &str) -> Result<(u16, String)> {
        self.send(self.client.get(format!("{}{path}", self.node))).await
    }

    async fn send(&mut self, request: RequestBuilder) -> Result<(u16, String)> {
        let cookies = Vec::from_iter(self.cookies.values().map(String::as_str)).join("; ");
        let response = request.header(COOKIE, cookies).send().await?;
        for header in response.headers().get_all(SET_COOKIE) {
            let cookie = header.to_str()?.split(';').next().unwrap_or_default();
            self.cookies.insert(cookie.split('=').next().unwrap_or_default().to_owned(), cookie.to_owned());
        }
        Ok((response.status().as_u16(), response.text().await?))
    }
}
