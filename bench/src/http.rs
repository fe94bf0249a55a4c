//! Requests as text, which wrk repeats and others send once.

use std::io::{Read, Write};
use std::net::{Ipv4Addr, TcpStream};
use std::time::Duration;

use anyhow::{Context, ensure};
use serde_json::Value;

use crate::wrk::{FRESH_KEY, unique_run};

const TIMEOUT: Duration = Duration::from_secs(300);

#[derive(Clone)]
pub struct Request {
    /// The method and the path.
    target: String,
    headers: String,
    body: String,
}

pub struct Response {
    pub status: u16,
    head: String,
    pub body: String,
}

impl Request {
    pub fn get(path: &str) -> Self {
        Self::new("GET", path, String::new())
    }

    pub fn json(method: &str, path: &str, body: &Value) -> Self {
        Self::new(method, path, body.to_string()).header("Content-Type", "application/json")
    }

    /// `fields` are URL-encoded.
    pub fn form(path: &str, fields: String) -> Self {
        Self::new("POST", path, fields).header("Content-Type", "application/x-www-form-urlencoded")
    }

    fn new(method: &str, path: &str, body: String) -> Self {
        let request = Request { target: format!("{method} {path}"), headers: String::new(), body };
        match path.starts_with("/v1/") {
            true => request.header("Accept", "application/json"),
            false => request.header("Accept", "text/html").header("Sec-Fetch-Site", "same-origin"),
        }
    }

    pub fn header(mut self, name: &str, value: &str) -> Self {
        self.headers += &format!("{name}: {value}\r\n");
        self
    }

    pub fn bearer(self, token: &str) -> Self {
        self.header("Authorization", &format!("Bearer {token}"))
    }

    /// What is sent under load.
    pub fn text(&self, port: u16) -> String {
        self.clone().header("Accept-Encoding", "gzip").text_in("HTTP/1.1", port)
    }

    fn text_in(&self, version: &str, port: u16) -> String {
        let Request { target, headers, body } = self;
        let length = if body.is_empty() { String::new() } else { format!("Content-Length: {}\r\n", body.len()) };
        format!("{target} {version}\r\nHost: 127.0.0.1:{port}\r\n{headers}{length}\r\n{body}")
    }

    /// Sends it to a port on loopback, and fails unless the response has this status.
    pub fn send(&self, port: u16, status: u16) -> anyhow::Result<Response> {
        let response = self.exchange(port)?;
        let Response { status: found, body, .. } = &response;
        ensure!(*found == status, "{} has status {found} instead of {status}: {body:.300}", self.target);
        Ok(response)
    }

    /// Sends it to a port on loopback, on a new connection.
    pub fn exchange(&self, port: u16) -> anyhow::Result<Response> {
        let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port))?;
        stream.set_read_timeout(Some(TIMEOUT))?;
        // In HTTP/1.0 a response has no chunks, and ends with the connection.
        let key = format!("{:x<width$}", unique_run(), width = FRESH_KEY.len());
        stream.write_all(self.text_in("HTTP/1.0", port).replace(FRESH_KEY, &key).as_bytes())?;
        let mut text = String::new();
        stream.read_to_string(&mut text).with_context(|| self.target.clone())?;
        let (head, body) = text.split_once("\r\n\r\n").with_context(|| format!("{} got no response", self.target))?;
        let status = head.split(' ').nth(1).unwrap_or_default().parse().context("the response has no status")?;
        Ok(Response { status, head: head.to_owned(), body: body.to_owned() })
    }
}

impl Response {
    pub fn json(&self) -> anyhow::Result<Value> {
        Ok(serde_json::from_str(&self.body)?)
    }

    /// A string in the JSON body.
    pub fn field(&self, pointer: &str) -> anyhow::Result<String> {
        let body = self.json()?;
        Ok(body.pointer(pointer).and_then(Value::as_str).with_context(|| format!("{body} has no {pointer}"))?.into())
    }

    /// The value of a cookie that it sets.
    pub fn cookie(&self, name: &str) -> anyhow::Result<&str> {
        let cookie = self.cookies().find(|(found, _)| *found == name);
        cookie.map(|(_, value)| value).with_context(|| format!("no {name}"))
    }

    /// The names and values of the cookies that it sets.
    pub fn cookies(&self) -> impl Iterator<Item = (&str, &str)> {
        self.headers("set-cookie").filter_map(|cookie| cookie.split(';').next()?.split_once('='))
    }

    /// The values of the headers with this name.
    pub fn headers(&self, name: &'static str) -> impl Iterator<Item = &str> {
        let headers = self.head.lines().filter_map(|line| line.split_once(':'));
        headers.filter(move |(found, _)| found.eq_ignore_ascii_case(name)).map(|(_, value)| value.trim())
    }
}
