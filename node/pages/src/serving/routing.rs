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
use http::Method;
use livedrop_telemetry::Component;

use crate::Pages;

/// What axum makes of every `async fn`, so erasing a handler's type needs no second box.
type Responding = BoxFuture<'static, Response>;

/// The method, the path pattern and the component of a page, by which metrics, traces and logs name it.
pub type RouteName = (Method, &'static str, Component);

pub struct Routes {
    router: Router<Pages>,
    names: Vec<RouteName>,
    /// Of the routes that are added next.
    component: Component,
}

impl Routes {
    /// There is no other constructor, so no page lacks a component.
    pub fn of(component: Component) -> Self {
        Routes { router: Router::new(), names: Vec::new(), component }
    }

    pub fn route(mut self, path: &'static str, methods: Methods) -> Self {
        self.names.extend(methods.names.into_iter().map(|method| (method, path, self.component)));
        self.router = self.router.route(path, methods.router);
        self
    }

    pub fn merge(mut self, other: Routes) -> Self {
        self.names.extend(other.names);
        self.router = self.router.merge(other.router);
        self
    }

    pub fn into_router(self) -> Router<Pages> {
        self.router
    }

    pub fn into_names(self) -> Vec<RouteName> {
        self.names
    }
}

/// The handlers of one path.
pub struct Methods {
    router: MethodRouter<Pages>,
    names: Vec<Method>,
}

impl Methods {
    pub fn post<T: 'static>(mut self, handler: impl Handler<T, Pages, Future = Responding>) -> Self {
        self.names.push(Method::POST);
        self.router = self.router.post(ErasedHandler::new(handler));
        self
    }
}

pub fn get<T: 'static>(handler: impl Handler<T, Pages, Future = Responding>) -> Methods {
    Methods { router: axum::routing::get(ErasedHandler::new(handler)), names: vec![Method::GET] }
}

pub fn post<T: 'static>(handler: impl Handler<T, Pages, Future = Responding>) -> Methods {
    Methods { router: axum::routing::post(ErasedHandler::new(handler)), names: vec![Method::POST] }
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
