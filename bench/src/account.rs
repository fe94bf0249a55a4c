//! Accounts in a shop under test, and their sessions for the API and for pages.

use serde_json::json;

use crate::http::{Request, Response};

const PASSWORD: &str = "seven-copper-lanterns-drift-64";

/// The request that creates an account. Only an operator's needs the path for operators, and a token.
pub fn creation(path: &str, name: &str, role: &str) -> Request {
    let account = json!({ "email": email(name), "password": PASSWORD, "display_name": name, "role": role });
    Request::json("POST", path, &account)
}

/// Returns the account's id and a bearer token.
pub fn open_account(port: u16, name: &str, role: &str) -> anyhow::Result<(String, String)> {
    creation("/v1/accounts", name, role).send(port, 201)?;
    let session = open_api_session(port, name)?;
    Ok((session.field("/account/id")?, session.field("/access_token")?))
}

fn open_api_session(port: u16, name: &str) -> anyhow::Result<Response> {
    Request::json("POST", "/v1/sessions", &json!({ "email": email(name), "password": PASSWORD })).send(port, 201)
}

fn email(name: &str) -> String {
    format!("{name}@bench.example")
}

/// An account that is signed in both to the API and to the pages.
pub struct Session {
    pub token: String,
    pub cookies: String,
    pub form_token: String,
}

impl Session {
    pub fn sign_in(port: u16, name: &str) -> anyhow::Result<Self> {
        let token = open_api_session(port, name)?.field("/access_token")?;

        let page = Request::get("/sign-in").send(port, 200)?;
        let form_token = page.cookie("livedrop_form")?;
        let fields = format!("form_token={form_token}&email={name}%40bench.example&password={PASSWORD}&next=%2F");
        let sign_in = Request::form("/sign-in", fields).header("Cookie", &format!("livedrop_form={form_token}"));
        let signed_in = sign_in.send(port, 303)?;

        let form_token = signed_in.cookie("livedrop_form").unwrap_or(form_token).to_owned();
        let cookies = format!("livedrop_form={form_token}; livedrop_session={}", signed_in.cookie("livedrop_session")?);
        Ok(Session { token, cookies, form_token })
    }
}
