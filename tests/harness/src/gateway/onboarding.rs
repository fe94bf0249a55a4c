//! The page behind an account link, on which a creator completes the onboarding in a browser or leaves it.

use std::sync::Arc;

use axum::Router;
use axum::extract::{Form, Path, State};
use axum::http::StatusCode;
use axum::response::{Html, IntoResponse, Redirect, Response};
use axum::routing::get;
use serde::Deserialize;

use super::Inner;
use super::accounts::ONBOARDING_PATH;

const PAGE: &str = r#"<!doctype html><html lang="en"><title>Set up payments</title><h1>Set up payments</h1>
<form method="post"><button name="submit" value="true">Submit</button>
<button name="submit" value="false">Return to the shop</button></form>"#;

pub(super) fn routes() -> Router<Arc<Inner>> {
    Router::new().route(&format!("{ONBOARDING_PATH}{{token}}"), get(show).post(leave))
}

async fn show(State(inner): State<Arc<Inner>>, Path(token): Path<String>) -> Response {
    let accounts = &mut inner.state().accounts;
    if accounts.open_link(&token).is_ok() {
        return Html(PAGE).into_response();
    }
    match accounts.link(&token) {
        Ok(used) => Redirect::to(&used.refresh_url).into_response(),
        Err(_) => StatusCode::NOT_FOUND.into_response(),
    }
}

#[derive(Deserialize)]
struct Choice {
    submit: bool,
}

/// Both buttons lead to the same URL, so the shop cannot tell from it what has happened.
async fn leave(State(inner): State<Arc<Inner>>, Path(token): Path<String>, Form(choice): Form<Choice>) -> Response {
    let Ok(link) = inner.state().accounts.link(&token).cloned() else {
        return StatusCode::NOT_FOUND.into_response();
    };
    if choice.submit {
        inner.change(|state| state.accounts.set_card_payments(&link.account, true)).expect("a link has an account");
    }
    Redirect::to(&link.return_url).into_response()
}
