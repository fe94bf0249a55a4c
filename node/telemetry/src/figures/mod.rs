//! What a node counts about its own work, and its recent history.
//!
//! ```text
//!  requests ──► tally, one for each few threads ─┐             ┌─► the current second ──► history ──► other nodes
//!  tasks ─────► load ────────────────────────────┴─► collect ──┴─► totals ──► /metrics
//! ```

mod durations;
mod history;
mod process;
mod tally;
mod totals;

use std::cmp::Reverse;
use std::sync::{Mutex, MutexGuard, PoisonError};

use livedrop_proto::watch as pb;

pub use durations::Durations;
pub use history::History;
pub use tally::{RouteName, Served};

use crate::component::ByComponent;
use crate::exposition::Exposition;
use crate::{Component, PurchaseResult};
use process::{CpuMeter, Process};
use tally::{SharedTally, Tally};
use totals::Totals;

/// How many routes a period names.
const ROUTES_MAX: usize = 12;
/// How many drops a period names.
pub const DROPS_MAX: usize = 8;

/// The figures of this node.
#[derive(Default)]
pub struct Figures {
    tally: SharedTally,
    collected: Mutex<Collected>,
}

#[derive(Default)]
struct Collected {
    cpu: CpuMeter,
    totals: Totals,
    /// What has happened in the current second.
    tally: Tally,
    cpu_nanos: ByComponent<u64>,
    history: History,
    last_number: u64,
}

/// What a node has at the end of a second, as opposed to what it has counted during it.
#[derive(Debug, Default)]
pub struct Gauges {
    pub visitors: u64,
    pub visitors_by_drop: Vec<pb::DropVisitors>,
    pub is_full: bool,
}

impl Figures {
    pub fn count_request(&self, served: &Served) {
        self.tally.of_this_thread().count_request(served);
    }

    pub(crate) fn count_error(&self, component: Component) {
        self.tally.of_this_thread().components[component as usize].errors += 1;
    }

    /// Adds what was counted since the last call to the history, as the second that began at `start`.
    pub fn end_second(&self, start: u64, mut gauges: Gauges) {
        let process = Process::read();
        let mut collected = self.collect(&process);
        let tally = std::mem::take(&mut collected.tally);
        let cpu_nanos = std::mem::take(&mut collected.cpu_nanos);

        gauges.visitors_by_drop.sort_by_key(|drop| Reverse(drop.visitors));
        gauges.visitors_by_drop.truncate(DROPS_MAX);
        let detail = pb::Detail {
            components: component_loads(&tally, &cpu_nanos),
            purchase_durations: tally.purchase_durations.to_buckets(),
            routes: tally.busiest_routes(ROUTES_MAX),
            drops: gauges.visitors_by_drop,
        };

        collected.last_number += 1;
        let period = pb::Period {
            number: collected.last_number,
            start,
            seconds: 1,
            visitors: gauges.visitors,
            busy_micros: cpu_nanos.iter().sum::<u64>() / 1_000 / collected.cpu.cpus(),
            memory_bytes: process.memory_bytes,
            errors: tally.components.iter().map(|component| component.errors).sum(),
            purchases_too_late: tally.purchases[PurchaseResult::TooLate as usize],
            purchases_refused: tally.purchases[PurchaseResult::Refused as usize],
            purchases_failed: tally.purchases[PurchaseResult::Failed as usize],
            detail: Some(detail),
            is_full: gauges.is_full,
        };
        collected.history.add(period);
        collected.history.compact(start);
    }

    /// Leaves what has happened so far out of the history, such as the work of starting.
    pub fn begin_second(&self) {
        let mut collected = self.collect(&Process::read());
        collected.tally = Tally::default();
        collected.cpu_nanos = ByComponent::default();
    }

    pub fn with_history<T>(&self, read: impl FnOnce(&History) -> T) -> T {
        read(&self.collected().history)
    }

    /// Adds the metrics of components and purchases.
    pub fn export(&self, to: &mut Exposition) {
        self.collect(&Process::read()).totals.export(to);
    }

    fn collect(&self, process: &Process) -> MutexGuard<'_, Collected> {
        let mut collected = self.collected();
        let tally = self.tally.take();
        let cpu_nanos = collected.cpu.advance(process);

        collected.totals.add(&tally, &cpu_nanos);
        collected.tally.add(&tally);
        for (sum, nanos) in collected.cpu_nanos.iter_mut().zip(cpu_nanos) {
            *sum += nanos;
        }
        collected
    }

    fn collected(&self) -> MutexGuard<'_, Collected> {
        self.collected.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn component_loads(tally: &Tally, cpu_nanos: &ByComponent<u64>) -> Vec<pb::ComponentLoad> {
    let mut loads = Vec::new();
    for component in Component::ALL {
        let counted = &tally.components[component as usize];
        let cpu_micros = cpu_nanos[component as usize] / 1_000;
        if cpu_micros > 0 || counted.requests > 0 || counted.errors > 0 {
            loads.push(pb::ComponentLoad {
                component: component.name().to_owned(),
                cpu_micros,
                errors: counted.errors,
                durations: counted.durations.to_buckets(),
                requests: counted.requests,
            });
        }
    }
    loads
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    fn purchase(result: PurchaseResult, millis: u64) -> Served {
        Served {
            component: Component::Orders,
            route: RouteName { index: 3, method: "POST", template: "/drops/{id}/buy" },
            took: Duration::from_millis(millis),
            waits_by_design: false,
            has_failed: result == PurchaseResult::Failed,
            purchase: Some(result),
        }
    }

    #[test]
    fn a_scrape_takes_nothing_away_from_the_history() {
        let figures = Figures::default();
        figures.count_request(&purchase(PurchaseResult::TooLate, 3));
        figures.export(&mut Exposition::default());
        figures.count_request(&purchase(PurchaseResult::Failed, 700));
        figures.end_second(100, Gauges::default());
        figures.end_second(101, Gauges::default());

        let periods = figures.with_history(|history| history.after(0));
        let counts: Vec<_> = periods.iter().map(|it| (it.start, it.purchases_too_late, it.purchases_failed)).collect();
        assert_eq!(counts, [(100, 1, 1), (101, 0, 0)]);
        let route = &periods[0].detail.as_ref().unwrap().routes[0];
        assert_eq!((route.route.as_str(), route.requests, route.total_micros), ("POST /drops/{id}/buy", 2, 703_000));

        let mut metrics = Exposition::default();
        figures.export(&mut metrics);
        for expected in [
            "livedrop_component_requests_total{component=\"orders\"} 2",
            "livedrop_component_failed_requests_total{component=\"orders\"} 1",
            "livedrop_purchases_total{result=\"too_late\"} 1",
            "livedrop_purchase_duration_seconds_bucket{le=\"0.5\"} 1",
            "livedrop_purchase_duration_seconds_bucket{le=\"1\"} 2",
            "livedrop_purchase_duration_seconds_sum 0.703",
        ] {
            assert!(metrics.text().lines().any(|line| line == expected), "{expected} in {}", metrics.text());
        }
    }
}
