//! The part of axum's router that pages use, with one type for all handlers.
//!
//! axum compiles its services and their futures again for each type of handler, and every function is a type of its own.

use std::sync::Arc;

use axum::Router;
use axum::extract::Request;
use axum::handler::Handler;
use axum::response::Response;
use axum::routing::MethodRouter;
use futures_util::future::BoxFuture;

use crate::Pages;

/// What axum makes of every `async fn`, so erasing a handler's type needs no second box.
type Responding = BoxFuture<'static, Response>;

pub struct Routes(Router<Pages>);

impl Routes {
    pub fn new() -> Self {
        Routes(Router::new())
    }

    pub fn route(self, path: &str, methods: Methods) -> Self {
        Routes(self.0.route(path, methods.0))
    }

    pub fn merge(self, other: Routes) -> Self {
        Routes(self.0.merge(other.0))
    }

    pub fn into_router(self) -> Router<Pages> {
        self.0
    }
}

/// The handlers of one path.
pub struct Methods(MethodRouter<Pages>);

impl Methods {
    pub fn post<T: 'static>(self, handler: impl Handler<T, Pages, Future = Responding>) -> Self {
        Methods(self.0.post(ErasedHandler::new(handler)))
    }
}

pub fn get<T: 'static>(handler: impl Handler<T, Pages, Future = Responding>) -> Methods {
    Methods(axum::routing::get(ErasedHandler::new(handler)))
}

pub fn post<T: 'static>(handler: impl Handler<T, Pages, Future = Responding>) -> Methods {
    Methods(axum::routing::post(ErasedHandler::new(handler)))
}

#[derive(Clone)]
struct ErasedHandler(Arc<dyn Fn(Request, Pages) -> Responding + Send + Sync>);

impl ErasedHandler {
    fn new<T: 'static>(handler: impl Handler<T, Pages, Future = Responding>) -> Self {
        ErasedHandler(Arc::new(move |request, pages| handler.clone().call(request, pages)))
    }
}

impl Handler<(), Pages> for ErasedHandler {
    type Future = Responding;

    fn call(self, request: Request, pages: Pages) -> Responding {
        (self.0)(request, pages)
    }
}
