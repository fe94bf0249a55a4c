//! The page on which a buyer approves a payment or gives up, and what tests do in her place.

use std::sync::Arc;

use anyhow::{Context, Result};
use axum::Router;
use axum::extract::{Form, Path, State};
use axum::http::StatusCode;
use axum::response::{Html, IntoResponse, Redirect, Response};
use axum::routing::get;
use serde::Deserialize;

use super::{Gateway, Inner};

/// The path of the page, which is followed by the id of a payment.
pub const BANK_PATH: &str = "/bank/";
const PAGE: &str = r#"<!doctype html><html lang="en"><title>Your bank</title><h1>Your bank</h1>
<form method="post"><button name="approves" value="true">Approve</button>
<button name="approves" value="false">Give up</button></form>"#;

pub(super) fn routes() -> Router<Arc<Inner>> {
    Router::new().route(&format!("{BANK_PATH}{{id}}"), get(|| async { Html(PAGE) }).post(submit))
}

#[derive(Deserialize)]
struct Choice {
    approves: bool,
}

async fn submit(State(inner): State<Arc<Inner>>, Path(id): Path<String>, Form(choice): Form<Choice>) -> Response {
    match decide(&inner, &id, choice.approves) {
        Ok(url) => Redirect::to(&url).into_response(),
        Err(error) => (StatusCode::NOT_FOUND, error.to_string()).into_response(),
    }
}

fn decide(inner: &Inner, id: &str, approves: bool) -> Result<String> {
    inner.change(|state| state.intents.decide_at_bank(id, approves))?;
    inner.state().intents.way_back(id)
}

impl Gateway {
    /// Turns on these types of payment methods, such as `ideal`, and no others but cards.
    pub fn set_methods(&self, account: Option<&str>, types: &[&'static str]) {
        self.inner.state().active_types.set(account, types);
    }

    /// Gives one type a fault, in place of any earlier one.
    pub fn set_type_fault(&self, fault: Option<(&'static str, super::TypeFault)>) {
        self.inner.state().active_types.fault = fault;
    }

    /// What the Payment Element returns for a type other than a card: a token for one payment.
    pub fn method_token(&self, account: Option<&str>, name: &str) -> Result<String> {
        let response = self.inner.state().intents.methods.create_token_of_type(account, name, None);
        response.body["id"].as_str().map(str::to_owned).with_context(|| format!("{name}: {}", response.body))
    }

    /// Approves the payment on the bank's page at `url`, and returns the URL that the bank leads to.
    pub fn approve_at_bank(&self, url: &str) -> Result<String> {
        decide(&self.inner, intent_id(url)?, true)
    }

    /// The same for a buyer who gives up.
    pub fn give_up_at_bank(&self, url: &str) -> Result<String> {
        decide(&self.inner, intent_id(url)?, false)
    }
}

fn intent_id(url: &str) -> Result<&str> {
    let (_, id) = url.split_once(BANK_PATH).with_context(|| format!("{url} is not the bank's page"))?;
    Ok(id)
}
