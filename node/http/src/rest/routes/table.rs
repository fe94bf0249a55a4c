//! Finds the policy and the metrics label of a request, before it reaches the router.

use http::Method;

use super::Policy;

/// The policies of all routes.
#[derive(Default)]
pub struct RouteTable {
    /// Maps a path to its index in `paths`. The router matches with the same library.
    matcher: matchit::Router<usize>,
    paths: Vec<PathPolicies>,
}

struct PathPolicies {
    /// Such as `/v1/orders/{id}`.
    template: String,
    is_page: bool,
    by_method: Vec<(Method, Policy)>,
}

/// The route of a request.
#[derive(Debug, Clone, Copy, Default)]
pub struct Route {
    /// The index in [`RouteTable::labels`]; `None` for an unknown path.
    pub label: Option<usize>,
    pub policy: Policy,
}

impl RouteTable {
    pub(super) fn add_operation(&mut self, method: Method, template: &str, policy: Policy) {
        self.add(method, template, false, policy);
    }

    pub(super) fn add_page(&mut self, method: Method, template: &str, policy: Policy) {
        self.add(method, template, true, policy);
    }

    fn add(&mut self, method: Method, template: &str, is_page: bool, policy: Policy) {
        let index = self.index_of(template).unwrap_or_else(|| {
            self.matcher.insert(template, self.paths.len()).expect("the path conflicts with no other");
            self.paths.push(PathPolicies { template: template.to_owned(), is_page, by_method: Vec::new() });
            self.paths.len() - 1
        });
        let by_method = &mut self.paths[index].by_method;
        assert!(by_method.iter().all(|(known, _)| *known != method), "{method} {template} is registered twice");
        by_method.push((method, policy));
    }

    /// The route of a request. An unknown path or method has the default policy.
    pub fn find(&self, method: &Method, path: &str) -> Route {
        match self.matcher.at(path) {
            Ok(found) => Route { label: Some(*found.value), policy: self.paths[*found.value].policy(method) },
            Err(_) => Route::default(),
        }
    }

    /// The policy of a route that the router has matched.
    pub fn policy(&self, method: &Method, template: &str) -> Policy {
        self.index_of(template).map(|index| self.paths[index].policy(method)).unwrap_or_default()
    }

    /// The metrics label of each path. Pages have none.
    pub fn labels(&self) -> impl Iterator<Item = Option<&str>> {
        self.paths.iter().map(|path| (!path.is_page).then_some(path.template.as_str()))
    }

    /// The path templates of the pages that have a policy.
    pub fn pages(&self) -> impl Iterator<Item = &str> {
        self.paths.iter().filter(|path| path.is_page).map(|path| path.template.as_str())
    }

    fn index_of(&self, template: &str) -> Option<usize> {
        self.paths.iter().position(|path| path.template == template)
    }
}

impl PathPolicies {
    fn policy(&self, method: &Method) -> Policy {
        // The router handles HEAD as GET.
        let method = if method == Method::HEAD { &Method::GET } else { method };
        self.by_method.iter().find(|(known, _)| known == method).map(|(_, policy)| *policy).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use livedrop_domain::people::accounts::Right;

    use super::*;

    fn table() -> RouteTable {
        let with_scope = |scope| Policy { scope: Some(scope), ..Policy::default() };
        let mut table = RouteTable::default();
        table.add_operation(Method::GET, "/things/{id}", with_scope(Right::Read));
        table.add_operation(Method::PATCH, "/things/{id}", with_scope(Right::Sell));
        table.add_operation(Method::DELETE, "/things/{id}", Policy::default());
        table.add_page(Method::GET, "/live", Policy::default());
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
    fn an_unknown_path_has_the_default_policy() {
        let route = table().find(&Method::GET, "/things/1/parts");
        assert_eq!((route.label, route.policy), (None, Policy::default()));
        assert_eq!(table().policy(&Method::GET, "/things/{id}/parts"), Policy::default());
    }

    #[test]
    fn pages_have_no_metrics_label() {
        assert_eq!(table().labels().collect::<Vec<_>>(), [Some("/things/{id}"), None]);
    }
}
