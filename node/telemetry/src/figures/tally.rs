//! Counts requests as they end.

use std::cmp::Reverse;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use livedrop_proto::watch as pb;

use super::Durations;
use crate::component::ByComponent;
use crate::{Component, PurchaseResult};

/// Threads count apart, so that they seldom wait for each other.
const SHARDS: usize = 8;

/// A request of a visitor or an operator that was answered. Probes are not counted.
#[derive(Debug, Clone, Copy)]
pub struct Served {
    pub component: Component,
    pub route: RouteName,
    pub took: Duration,
    /// The duration of a long poll says nothing about the service.
    pub waits_by_design: bool,
    /// Whether the server was at fault.
    pub has_failed: bool,
    pub purchase: Option<PurchaseResult>,
}

#[derive(Debug, Clone, Copy, Default)]
pub struct RouteName {
    /// A small number that only this method of this route has.
    pub index: usize,
    pub method: &'static str,
    pub template: &'static str,
}

impl std::fmt::Display for RouteName {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        // Requests without a route have the same word for both.
        if self.method == self.template {
            return formatter.write_str(self.template);
        }
        write!(formatter, "{} {}", self.method, self.template)
    }
}

#[derive(Default)]
pub(super) struct Tally {
    pub components: ByComponent<ComponentTally>,
    pub purchases: [u64; PurchaseResult::ALL.len()],
    pub purchase_durations: Durations,
    pub purchase_micros: u64,
    /// By the index of the route.
    routes: Vec<RouteTally>,
}

#[derive(Default)]
pub(super) struct ComponentTally {
    pub requests: u64,
    pub failed_requests: u64,
    pub errors: u64,
    pub durations: Durations,
    /// The sum of `durations`.
    pub micros: u64,
}

#[derive(Clone, Copy, Default)]
struct RouteTally {
    name: RouteName,
    requests: u64,
    micros: u64,
}

impl Tally {
    pub fn count_request(&mut self, served: &Served) {
        let micros = served.took.as_micros() as u64;
        self.count_route(RouteTally { name: served.route, requests: 1, micros });

        let component = &mut self.components[served.component as usize];
        component.requests += 1;
        component.failed_requests += u64::from(served.has_failed);
        if !served.waits_by_design {
            component.durations.record(micros, 1);
            component.micros += micros;
        }

        if let Some(result) = served.purchase {
            self.purchases[result as usize] += 1;
            self.purchase_durations.record(micros, 1);
            self.purchase_micros += micros;
        }
    }

    fn count_route(&mut self, more: RouteTally) {
        if self.routes.len() <= more.name.index {
            self.routes.resize(more.name.index + 1, RouteTally::default());
        }
        let route = &mut self.routes[more.name.index];
        route.name = more.name;
        route.requests += more.requests;
        route.micros += more.micros;
    }

    pub fn add(&mut self, other: &Tally) {
        for (sum, more) in self.components.iter_mut().zip(&other.components) {
            sum.requests += more.requests;
            sum.failed_requests += more.failed_requests;
            sum.errors += more.errors;
            sum.durations.add(&more.durations);
            sum.micros += more.micros;
        }

        for (sum, more) in self.purchases.iter_mut().zip(other.purchases) {
            *sum += more;
        }
        self.purchase_durations.add(&other.purchase_durations);
        self.purchase_micros += other.purchase_micros;

        for route in &other.routes {
            if route.requests > 0 {
                self.count_route(*route);
            }
        }
    }

    pub fn busiest_routes(&self, most: usize) -> Vec<pb::RouteLoad> {
        let mut used: Vec<&RouteTally> = self.routes.iter().filter(|route| route.requests > 0).collect();
        used.sort_by_key(|route| Reverse(route.requests));
        let load = |route: &RouteTally| pb::RouteLoad {
            route: route.name.to_string(),
            requests: route.requests,
            total_micros: route.micros,
        };
        used.into_iter().take(most).map(load).collect()
    }
}

/// A tally that all threads count into.
#[derive(Default)]
pub(super) struct SharedTally([Mutex<Tally>; SHARDS]);

impl SharedTally {
    pub fn of_this_thread(&self) -> MutexGuard<'_, Tally> {
        static THREADS: AtomicUsize = AtomicUsize::new(0);
        thread_local! {
            static SHARD: usize = THREADS.fetch_add(1, Ordering::Relaxed) % SHARDS;
        }
        self.0[SHARD.with(|shard| *shard)].lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// What was counted since the last call.
    pub fn take(&self) -> Tally {
        let mut sum = Tally::default();
        for shard in &self.0 {
            let counted = std::mem::take(&mut *shard.lock().unwrap_or_else(PoisonError::into_inner));
            sum.add(&counted);
        }
        sum
    }
}
