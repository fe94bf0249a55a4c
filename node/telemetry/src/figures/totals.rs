//! The metrics of components and purchases. Every series exists from the start, and there are never more.

use super::tally::Tally;
use crate::component::ByComponent;
use crate::exposition::{DURATION_BOUNDS, Exposition};
use crate::{Component, PurchaseResult};

#[derive(Default)]
pub(super) struct Totals {
    tally: Tally,
    cpu_nanos: ByComponent<u64>,
}

impl Totals {
    pub fn add(&mut self, tally: &Tally, cpu_nanos: &ByComponent<u64>) {
        self.tally.add(tally);
        for (sum, nanos) in self.cpu_nanos.iter_mut().zip(cpu_nanos) {
            *sum += nanos;
        }
    }

    pub fn export(&self, to: &mut Exposition) {
        let counted = &self.tally.components;
        let each = |value: &dyn Fn(usize) -> f64| Component::ALL.map(|it| (it.name(), value(it as usize)));

        to.counters(
            "livedrop_component_cpu_seconds_total",
            "CPU time of each service, estimated from samples. `cluster` is the rest, such as replication and storage.",
            "component",
            each(&|index| self.cpu_nanos[index] as f64 / 1e9),
        );
        to.counters(
            "livedrop_component_requests_total",
            "Requests for pages and the API, without probes.",
            "component",
            each(&|index| counted[index].requests as f64),
        );
        to.counters(
            "livedrop_component_failed_requests_total",
            "Those of the requests that failed through a fault of the server.",
            "component",
            each(&|index| counted[index].failed_requests as f64),
        );
        to.counters(
            "livedrop_component_errors_total",
            "Errors of requests and of background work, as the page Errors lists them.",
            "component",
            each(&|index| counted[index].errors as f64),
        );
        to.histograms(
            "livedrop_component_request_duration_seconds",
            "Time from the request head to the response, without probes and long polls.",
            "component",
            Component::ALL.map(|component| {
                let counted = &counted[component as usize];
                (component.name(), classify(&counted.durations), counted.micros as f64 / 1e6)
            }),
        );

        to.counters(
            "livedrop_purchases_total",
            "Attempts to hold units, by page or API: `reserved`, `too_late`, `refused` or `failed`.",
            "result",
            PurchaseResult::ALL.map(|result| (result.name(), self.tally.purchases[result as usize] as f64)),
        );
        let counts = classify(&self.tally.purchase_durations);
        to.histogram(
            "livedrop_purchase_duration_seconds",
            "Time from the request head of a purchase to its response, by page or API.",
            DURATION_BOUNDS.into_iter().zip(counts),
            counts[DURATION_BOUNDS.len()],
            self.tally.purchase_micros as f64 / 1e6,
        );
    }
}

/// The number of durations up to each bound and above the one before, and then of those above all.
fn classify(durations: &super::Durations) -> [u64; DURATION_BOUNDS.len() + 1] {
    let mut counts = [0; DURATION_BOUNDS.len() + 1];
    for (micros, count) in durations.buckets() {
        counts[DURATION_BOUNDS.partition_point(|bound| *bound < micros as f64 / 1e6)] += count;
    }
    counts
}
