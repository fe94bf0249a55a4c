//! The arguments that a handler may have, and what each adds to the OpenAPI document.

use axum::Extension;
use axum::extract::{OriginalUri, Path, RawQuery, State};
use http::{HeaderMap, Uri};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations::signature::{HasBody, HasQuery};
use utoipa::openapi::path::Parameter;

use crate::AppState;
use crate::auth::WaitLimit;
use crate::body::{Json, Params};
use crate::context::Context;
use crate::handlers::webhooks::EndpointOwner;
use crate::middleware::idempotency::{self, OptionalIdempotencyKey};
use crate::middleware::identity::{Caller, Manager, Operator, Seller, Voucher};
use crate::middleware::wait_limit;
use crate::middleware::watcher::Watcher;
use crate::pagination::Paged;
use crate::problem::Problem;

/// An extractor that a handler of the operation `O` may have.
pub trait Argument<O> {
    const REQUIREMENT: Requirement = Requirement::None;
}

/// What an extractor reads that the operation's definition does not name.
#[derive(Clone, Copy)]
pub enum Requirement {
    None,
    Token,
    Header(fn() -> Parameter),
}

impl<O: HasBody<T>, T> Argument<O> for Json<T> {}
impl<O: HasQuery<T>, T> Argument<O> for Params<T> {}
impl<O: HasQuery<Page>, P> Argument<O> for Paged<P> {}

impl<O> Argument<O> for State<AppState> {}
impl<O> Argument<O> for Context {}
impl<O> Argument<O> for HeaderMap {}
impl<O> Argument<O> for Uri {}
impl<O> Argument<O> for OriginalUri {}
impl<O> Argument<O> for RawQuery {}
impl<O, T> Argument<O> for Path<T> {}
impl<O, T> Argument<O> for Extension<T> {}
impl<O> Argument<O> for Result<Caller, Problem> {}

impl<O> Argument<O> for Caller {
    const REQUIREMENT: Requirement = Requirement::Token;
}

impl<O> Argument<O> for Seller {
    const REQUIREMENT: Requirement = Requirement::Token;
}

impl<O> Argument<O> for EndpointOwner {
    const REQUIREMENT: Requirement = Requirement::Token;
}

impl<O> Argument<O> for Manager {
    const REQUIREMENT: Requirement = Requirement::Token;
}

impl<O> Argument<O> for Operator {
    const REQUIREMENT: Requirement = Requirement::Token;
}

impl<O> Argument<O> for Voucher {
    const REQUIREMENT: Requirement = Requirement::Token;
}

impl<O> Argument<O> for Watcher {
    const REQUIREMENT: Requirement = Requirement::Token;
}

impl<O> Argument<O> for OptionalIdempotencyKey {
    const REQUIREMENT: Requirement = Requirement::Header(idempotency::parameter);
}

impl<O> Argument<O> for WaitLimit {
    const REQUIREMENT: Requirement = Requirement::Header(wait_limit::parameter);
}
