//! Which routes this node has answered most in the last minute.

use std::collections::{BTreeMap, VecDeque};

use super::chart::format_number;
use super::metrics_parser::Metrics;

/// A minute of polls.
const POLLS_MAX: usize = 31;
const ROUTES_SHOWN: usize = 6;

/// The counters of one route since the node started.
#[derive(Default, Clone, Copy)]
struct Totals {
    requests: f64,
    seconds: f64,
}

/// The totals at each poll by method and route, oldest first.
#[derive(Default)]
pub struct RouteLoad(VecDeque<BTreeMap<String, Totals>>);

#[derive(Debug, PartialEq)]
pub struct BusyRoute {
    /// As `GET /v1/drops/{id}`.
    pub name: String,
    pub requests: u64,
    pub mean_ms: String,
}

impl BusyRoute {
    pub fn count(&self) -> String {
        crate::render::format::number(self.requests)
    }
}

impl RouteLoad {
    pub fn record(&mut self, metrics: &Metrics) {
        let mut routes: BTreeMap<String, Totals> = BTreeMap::new();
        for (labels, count) in metrics.series("livedrop_http_request_duration_seconds_count") {
            routes.entry(name(labels)).or_default().requests += count;
        }
        for (labels, sum) in metrics.series("livedrop_http_request_duration_seconds_sum") {
            routes.entry(name(labels)).or_default().seconds += sum;
        }
        self.0.push_back(routes);
        if self.0.len() > POLLS_MAX {
            self.0.pop_front();
        }
    }

    /// Those with the most requests come first.
    pub fn busiest(&self) -> Vec<BusyRoute> {
        let (Some(first), Some(last)) = (self.0.front(), self.0.back()) else { return Vec::new() };
        let mut routes = Vec::new();
        for (name, now) in last {
            let before = first.get(name).copied().unwrap_or_default();
            let requests = now.requests - before.requests;
            if requests > 0.0 {
                let mean_ms = format_number((now.seconds - before.seconds) / requests * 1_000.0);
                routes.push(BusyRoute { name: name.clone(), requests: requests as u64, mean_ms });
            }
        }
        routes.sort_by_key(|route| std::cmp::Reverse(route.requests));
        routes.truncate(ROUTES_SHOWN);
        routes
    }
}

fn name(labels: &str) -> String {
    let value = |start: &str| {
        labels.split_once(start).and_then(|(_, rest)| rest.split('"').next()).unwrap_or_default().to_owned()
    };
    let method = value("method=\"");
    match value("route=\"").as_str() {
        // The metrics name only the routes of the API.
        "other" => format!("{method} pages and files"),
        route => format!("{method} {route}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn series(route: &str, count: u32, seconds: f64) -> String {
        let labels = format!("{{route=\"{route}\",method=\"GET\"}}");
        let metric = "livedrop_http_request_duration_seconds";
        format!("{metric}_count{labels} {count}\n{metric}_sum{labels} {seconds}\n")
    }

    #[test]
    fn only_the_requests_between_the_polls_count() {
        let mut load = RouteLoad::default();
        load.record(&Metrics(&[series("/idle", 900, 9.0), series("/", 100, 1.0)].concat()));
        load.record(&Metrics(&[series("/idle", 900, 9.0), series("/", 102, 2.0), series("/d/{id}", 5, 0.01)].concat()));
        let route =
            |name: &str, requests, mean_ms: &str| BusyRoute { name: name.into(), requests, mean_ms: mean_ms.into() };
        assert_eq!(load.busiest(), [route("GET /d/{id}", 5, "2.0"), route("GET /", 2, "500")]);
    }
}
