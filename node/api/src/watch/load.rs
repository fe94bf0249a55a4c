//! The load of each service and route in the last minute, on all nodes.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use livedrop_domain::Timestamp;
use livedrop_proto::rest::now::{RouteLoad, ServiceLoad, ServiceQueue};
use livedrop_telemetry::Component;
use livedrop_telemetry::figures::Durations;

use super::nodes::Node;

const WINDOW_SECONDS: u64 = 60;
const ROUTES_MAX: usize = 10;

#[derive(Default)]
pub(super) struct LastMinute<'a> {
    /// The seconds that any node has reported. A shop that has just started has fewer than sixty.
    seconds: BTreeSet<u64>,
    components: BTreeMap<Component, ComponentSum>,
    purchases: Durations,
    /// The requests and their total time.
    routes: BTreeMap<&'a str, (u64, u64)>,
}

#[derive(Default)]
struct ComponentSum {
    cpu_micros: u64,
    requests: u64,
    errors: u64,
    durations: Durations,
}

impl<'a> LastMinute<'a> {
    pub fn new(nodes: &'a [Node], now: Timestamp) -> Self {
        let since = window_start(now);
        let mut minute = LastMinute::default();
        for period in nodes.iter().flat_map(|node| node.history.periods()).filter(|period| period.start >= since) {
            let Some(detail) = &period.detail else { continue };
            minute.seconds.insert(period.start);
            minute.purchases.add_buckets(&detail.purchase_durations);

            for load in &detail.components {
                let sum = minute.components.entry(Component::from_name(&load.component)).or_default();
                sum.cpu_micros += load.cpu_micros;
                sum.requests += load.requests;
                sum.errors += load.errors;
                sum.durations.add_buckets(&load.durations);
            }
            for load in &detail.routes {
                let (requests, micros) = minute.routes.entry(&load.route).or_default();
                *requests += load.requests;
                *micros += load.total_micros;
            }
        }
        minute
    }

    pub fn purchase_p99_micros(&self) -> Option<u64> {
        self.purchases.p99_micros()
    }

    /// The seven services, the busiest first, and the rest.
    pub fn services(&self, queues: &[ServiceQueue]) -> (Vec<ServiceLoad>, ServiceLoad) {
        let services = Component::ALL.into_iter().filter(|component| *component != Component::Cluster);
        let mut services: Vec<ServiceLoad> = services.map(|component| self.service(component, queues)).collect();
        services.sort_by(|one, other| other.cpu_seconds.total_cmp(&one.cpu_seconds));
        (services, self.service(Component::Cluster, queues))
    }

    fn service(&self, component: Component, queues: &[ServiceQueue]) -> ServiceLoad {
        let idle = ComponentSum::default();
        let sum = self.components.get(&component).unwrap_or(&idle);
        let all_micros: u64 = self.components.values().map(|sum| sum.cpu_micros).sum();
        let waiting = queues.iter().filter(|queue| component_of(queue) == component);

        ServiceLoad::builder()
            .component(component.name())
            .cpu_seconds(sum.cpu_micros as f64 / 1e6)
            .cpu_share_percent((sum.cpu_micros * 1_000 / all_micros.max(1)) as f64 / 10.0)
            .requests_per_second((sum.requests * 100 / self.seconds.len().max(1) as u64) as f64 / 100.0)
            .maybe_p99_micros(sum.durations.p99_micros())
            .errors(sum.errors)
            .waiting(waiting.cloned().collect())
            .build()
    }

    pub fn busiest_routes(&self) -> Vec<RouteLoad> {
        let mut routes = Vec::new();
        for (route, (requests, micros)) in &self.routes {
            let mean_micros = micros / (*requests).max(1);
            routes.push(RouteLoad::builder().route(*route).requests(*requests).mean_micros(mean_micros).build());
        }
        routes.sort_by_key(|route| Reverse(route.requests));
        routes.truncate(ROUTES_MAX);
        routes
    }
}

/// The first second of the last minute.
pub(super) fn window_start(now: Timestamp) -> u64 {
    (now.0 / 1_000).saturating_sub(WINDOW_SECONDS)
}

fn component_of(queue: &ServiceQueue) -> Component {
    if queue.queue == "payments" { Component::Payments } else { Component::Notifications }
}
