//! The shipped proxies pass on every body that a route takes. Otherwise people get the proxy's page, without a reason.

use std::collections::BTreeSet;

use super::ROUTES;
use crate::server::RequestLimits;

const NGINX: &str = include_str!("../../../../cluster-config/edge/nginx.conf");

/// A path template as a regular expression, without its first slash.
fn pattern(template: &str) -> String {
    let segments = template.split('/').skip(1).map(|segment| if segment.starts_with('{') { "[^/]+" } else { segment });
    segments.collect::<Vec<_>>().join("/")
}

#[test]
fn nginx_has_a_higher_limit_for_exactly_the_routes_that_need_it() {
    let sizes = NGINX.lines().filter_map(|line| line.trim().strip_prefix("client_max_body_size ")?.strip_suffix("m;"));
    let limits: Vec<usize> = sizes.map(|mebibytes| mebibytes.parse::<usize>().unwrap() << 20).collect();
    let [usual, higher] = limits[..] else { panic!("the limits are {limits:?}") };
    let mut patterns = BTreeSet::new();
    for route in ROUTES.table.declared().iter().chain(ROUTES.page_policies.declared()) {
        let largest_body = route.policy.body_limit.bytes(RequestLimits::default().body_bytes);
        assert!(largest_body <= higher, "{}", route.template);
        if largest_body > usual {
            patterns.insert(pattern(route.template));
        }
    }
    let location = format!("location ~ ^/({})$ {{", Vec::from_iter(patterns).join("|"));
    let expected = format!("{location}\n            client_max_body_size {}m;", higher >> 20);
    assert!(NGINX.contains(&expected), "nginx.conf needs this line:\n{location}");
}

#[test]
fn the_other_proxies_leave_the_limits_to_the_nodes() {
    assert!(!include_str!("../../../../cluster-config/edge/Caddyfile").contains("max_size"));
    assert!(!include_str!("../../../../cluster-config/edge/haproxy.cfg").contains("body_size"));
}
