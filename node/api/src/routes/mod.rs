//! All routes of the API, each with its [`Policy`].
//!
//! Each belongs to a component, which metrics, traces and logs name. A route that declares nothing is closed to API keys,
//! has the configured body limit and is rate limited. Method, path and types come from its [operation](livedrop_proto::rest::operations). [`areas`] lists the routes.
//!
//! [`HttpService`](super::HttpService) dispatches the two most frequent requests, `POST /v1/orders` and
//! `GET /v1/drops/{id}`, without the router, as it does cached pages and a drop's page and button. Their policies apply
//! all the same.

mod areas;
mod arguments;
mod declaration;
mod handler;
mod policy;
#[cfg(test)]
mod proxy_limits;
mod registry;
mod table;

use std::sync::LazyLock;

pub use policy::{BodyLimit, Policy, Wait};
pub use table::{Route, RouteTable};

use registry::{Registry, Routes};

/// Built once per process, since tests start hundreds of nodes.
pub static ROUTES: LazyLock<Routes> = LazyLock::new(|| {
    let mut routes = Registry::default();
    areas::register(&mut routes);
    routes.finish()
});
