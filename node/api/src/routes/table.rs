//! Finds the policy, the name and the component of a request, before it reaches the router.

use http::Method;
use livedrop_telemetry::Component;

use super::Policy;
use crate::site::PageRoute;

/// The name of what no route serves. Invented paths and methods therefore create no series of metrics.
const OTHER: &str = "other";

/// One method of one path.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Route {
    /// Its position in [`RouteTable::routes`].
    pub index: usize,
    pub method: &'static str,
    /// Such as `/v1/orders/{id}`.
    pub template: &'static str,
    pub component: Component,
    pub policy: Policy,
}

impl Default for Route {
    fn default() -> Self {
        Route { index: 0, method: OTHER, template: OTHER, component: Component::Cluster, policy: Policy::default() }
    }
}

#[derive(Clone)]
pub struct RouteTable {
    /// Maps a path to its index in `paths`. The router matches with the same library.
    matcher: matchit::Router<usize>,
    /// The template of each path, and the indices of its routes.
    paths: Vec<(&'static str, Vec<usize>)>,
    /// The first is for requests without a route.
    routes: Vec<Route>,
}

impl Default for RouteTable {
    fn default() -> Self {
        RouteTable { matcher: matchit::Router::new(), paths: Vec::new(), routes: vec![Route::default()] }
    }
}

impl RouteTable {
    pub(super) fn add(&mut self, method: &Method, template: &'static str, component: Component, policy: Policy) {
        let path = self.position_of(template).unwrap_or_else(|| {
            self.matcher.insert(template, self.paths.len()).expect("the path conflicts with no other");
            self.paths.push((template, Vec::new()));
            self.paths.len() - 1
        });
        assert!(self.at(path, method).is_none(), "{method} {template} is registered twice");

        let method = ["GET", "POST", "PUT", "PATCH", "DELETE"].into_iter().find(|name| method == name);
        let method = method.expect("routes have one of these methods");
        let index = self.routes.len();
        self.routes.push(Route { index, method, template, component, policy });
        self.paths[path].1.push(index);
    }

    /// This table with the pages. A policy may name a narrower path than its page does, and then gets a route of its own.
    pub fn with_pages(&self, pages: &[PageRoute], policies: &RouteTable) -> RouteTable {
        let mut table = self.clone();
        for page in pages {
            table.add(&page.method, page.template, page.component, policies.policy(&page.method, page.template));
        }

        for narrower in policies.declared() {
            let method = narrower.method.parse().expect("it is a standard method");
            let page = table.find(&method, narrower.template);
            if page.template != narrower.template {
                table.add(&method, narrower.template, page.component, narrower.policy);
            }
        }
        table
    }

    /// The route of a request. An unknown path or method has the default one.
    pub fn find(&self, method: &Method, path: &str) -> Route {
        self.matcher.at(path).ok().and_then(|found| self.at(*found.value, method)).unwrap_or_default()
    }

    /// The policy of a route that the router has matched.
    pub fn policy(&self, method: &Method, template: &str) -> Policy {
        self.position_of(template).and_then(|path| self.at(path, method)).unwrap_or_default().policy
    }

    /// With the one for requests without a route.
    pub fn routes(&self) -> &[Route] {
        &self.routes
    }

    pub fn declared(&self) -> &[Route] {
        &self.routes[1..]
    }

    fn position_of(&self, template: &str) -> Option<usize> {
        self.paths.iter().position(|(known, _)| *known == template)
    }

    fn at(&self, path: usize, method: &Method) -> Option<Route> {
        // The router handles HEAD as GET.
        let method = if method == Method::HEAD { "GET" } else { method.as_str() };
        self.paths[path].1.iter().map(|index| &self.routes[*index]).find(|route| route.method == method).copied()
    }
}

#[cfg(test)]
mod tests {
    use livedrop_domain::people::accounts::Right;

    use super::*;
    use crate::routes::BodyLimit;

    fn table() -> RouteTable {
        let with_scope = |scope| Policy { scope: Some(scope), ..Policy::default() };
        let mut table = RouteTable::default();
        table.add(&Method::GET, "/things/{id}", Component::Products, with_scope(Right::Read));
        table.add(&Method::PATCH, "/things/{id}", Component::Products, with_scope(Right::Sell));
        table.add(&Method::DELETE, "/things/{id}", Component::Products, Policy::default());
        table
    }

    #[test]
    fn each_method_has_its_own_policy() {
        let table = table();
        for (method, scope) in [
            (Method::GET, Some(Right::Read)),
            (Method::HEAD, Some(Right::Read)),
            (Method::PATCH, Some(Right::Sell)),
            (Method::DELETE, None),
            (Method::POST, None),
        ] {
            assert_eq!(table.find(&method, "/things/1").policy.scope, scope, "{method}");
            assert_eq!(table.policy(&method, "/things/{id}").scope, scope, "{method}");
        }
    }

    #[test]
    fn an_unknown_path_or_method_has_the_default_route() {
        assert_eq!(table().find(&Method::GET, "/things/1/parts"), Route::default());
        assert_eq!(table().find(&Method::PUT, "/things/1"), Route::default());
        assert_eq!(table().policy(&Method::GET, "/things/{id}/parts"), Policy::default());
    }

    #[test]
    fn a_page_has_its_pattern_its_component_and_its_policy() {
        let large = Policy { body_limit: BodyLimit::Table, ..Policy::default() };
        let mut policies = RouteTable::default();
        policies.add(&Method::POST, "/tables/parcels", Component::default(), large);
        let page = PageRoute { method: Method::POST, template: "/tables/{list}", component: Component::Orders };
        let table = table().with_pages(&[page], &policies);

        let found = |path| {
            let route = table.find(&Method::POST, path);
            (route.template, route.component, route.policy)
        };
        assert_eq!(found("/tables/invented"), ("/tables/{list}", Component::Orders, Policy::default()));
        assert_eq!(found("/tables/parcels"), ("/tables/parcels", Component::Orders, large));
    }
}
