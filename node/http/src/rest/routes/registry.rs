//! Collects the routes into the router, the OpenAPI document and the table of policies.

use std::sync::LazyLock;

use axum::Router;
use bytes::Bytes;
use http::Method;
use utoipa::openapi::path::Paths;
use utoipa_axum::router::{OpenApiRouter, UtoipaMethodRouter};

use super::{Policy, RouteTable};
use crate::rest::{AppState, openapi};

/// The routes with what is generated from them.
pub struct Routes {
    pub router: Router<AppState>,
    pub table: RouteTable,
    /// Rendered when it is first read.
    pub openapi_json: LazyLock<Bytes, Box<dyn FnOnce() -> Bytes + Send>>,
}

/// The routes that are registered so far.
pub struct Registry {
    router: OpenApiRouter<AppState>,
    table: RouteTable,
}

impl Registry {
    pub fn new() -> Self {
        Registry { router: openapi::router(), table: RouteTable::default() }
    }

    /// Registers `routes!(handler)` with the default policy, and returns the policy for changes.
    ///
    /// # Panics
    ///
    /// If `route` has several handlers or methods: each needs a policy of its own.
    pub fn add(&mut self, route: UtoipaMethodRouter<AppState>) -> &mut Policy {
        let (_, paths, _) = &route;
        let (method, template) = only_operation(paths);
        self.router = std::mem::take(&mut self.router).routes(route);
        self.table.add_operation(method, &template)
    }

    /// Returns the policy of a page for changes.
    pub fn page(&mut self, method: Method, template: &str) -> &mut Policy {
        self.table.add_page(method, template)
    }

    pub fn finish(self) -> Routes {
        let (router, document) = self.router.split_for_parts();
        Routes {
            router: openapi::with_swagger_ui(router),
            table: self.table,
            openapi_json: LazyLock::new(Box::new(|| openapi::to_json(document))),
        }
    }
}

/// The method and path template of the one operation in `paths`.
fn only_operation(paths: &Paths) -> (Method, String) {
    let mut operations = Vec::new();
    for (template, item) in &paths.paths {
        for (method, operation) in [
            (Method::GET, &item.get),
            (Method::POST, &item.post),
            (Method::PUT, &item.put),
            (Method::PATCH, &item.patch),
            (Method::DELETE, &item.delete),
        ] {
            if operation.is_some() {
                operations.push((method, template.clone()));
            }
        }
    }
    assert_eq!(operations.len(), 1, "register one operation at a time: {operations:?}");
    operations.remove(0)
}
