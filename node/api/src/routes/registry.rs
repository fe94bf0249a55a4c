//! Collects the routes into the router, the OpenAPI document and the table of policies.

use std::sync::{Arc, LazyLock};

use axum::Router;
use axum::routing::{MethodFilter, on};
use bytes::Bytes;
use http::Method;
use livedrop_proto::rest::operations::signature::{Content, Described, Signature};
use livedrop_telemetry::Component;

use super::RouteTable;
use super::arguments::Requirement;
use super::declaration::Declaration;
use super::handler::{Arguments, Endpoint, ErasedHandler, Handler, Responds, as_download, erase};
use crate::{AppState, downloads, openapi};

/// The routes with what is generated from them.
pub struct Routes {
    pub router: Router<AppState>,
    pub table: RouteTable,
    /// The pages that need more than the default policy.
    pub page_policies: RouteTable,
    /// Built when it is first read.
    pub openapi_json: LazyLock<Bytes, Box<dyn FnOnce() -> Bytes + Send>>,
}

/// The routes that are registered so far.
#[derive(Default)]
pub struct Registry {
    routes: Vec<(Target, Declaration)>,
}

enum Target {
    Operation(&'static Signature, ErasedHandler, Component),
    Unrouted(&'static Signature),
    Page(Method, &'static str),
}

/// Registers the routes of one component. There is no other way, so no route lacks one.
pub struct Section<'a> {
    registry: &'a mut Registry,
    component: Component,
}

impl Section<'_> {
    /// Registers the handler of an operation, as in `add::<op::ReadDrop, _>(drops::read)`. Its response, and the body
    /// and query that it extracts, must be those of the operation.
    pub fn add<O: Described, A: Arguments<O>>(
        &mut self,
        handler: impl Handler<A, Output: Responds<O::Response>>,
    ) -> &mut Declaration {
        self.registry.push(Target::Operation(O::SIGNATURE, erase(handler), self.component), A::REQUIREMENTS)
    }

    /// Only documents an operation. The router cannot match a suffix after a path parameter, so the route without the
    /// suffix serves it, with that route's policy.
    pub fn unrouted<O: Described>(&mut self) -> &mut Declaration {
        self.registry.push(Target::Unrouted(O::SIGNATURE), &[])
    }
}

impl Registry {
    pub fn of(&mut self, component: Component) -> Section<'_> {
        Section { registry: self, component }
    }

    /// Only sets the policy of a page.
    pub fn page(&mut self, method: Method, template: &'static str) -> &mut Declaration {
        self.push(Target::Page(method, template), &[])
    }

    fn push(&mut self, target: Target, requirements: &[Requirement]) -> &mut Declaration {
        self.routes.push((target, Declaration::new(requirements)));
        &mut self.routes.last_mut().expect("it was just added").1
    }

    pub fn finish(self) -> Routes {
        let mut router = Router::new();
        let mut table = RouteTable::default();
        let mut page_policies = RouteTable::default();
        let mut documented = Vec::new();
        for (target, Declaration { policy, docs }) in self.routes {
            match target {
                Target::Operation(signature, mut handler, component) => {
                    if matches!(signature.response_content, Content::Raw(downloads::CSV)) {
                        handler = as_download(handler);
                    }
                    let definition = &signature.definition;
                    let method = MethodFilter::try_from(definition.method.clone()).expect("a standard method");
                    let endpoint = Endpoint { handler: Arc::new(handler) };
                    router = router.route(definition.path, on(method, endpoint));
                    table.add(&definition.method, definition.path, component, policy);
                    documented.push((signature, docs));
                }
                Target::Unrouted(signature) => documented.push((signature, docs)),
                Target::Page(method, template) => page_policies.add(&method, template, Component::default(), policy),
            }
        }
        Routes {
            router: openapi::with_swagger_ui(router),
            table,
            page_policies,
            openapi_json: LazyLock::new(Box::new(move || openapi::to_json(&documented))),
        }
    }
}
