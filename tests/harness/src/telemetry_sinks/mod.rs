//! Test receivers for telemetry: a trace collector and a StatsD agent.

mod statsd;
mod trace_collector;

pub use statsd::{StatsdAgent, StatsdMetric};
pub use trace_collector::{ReceivedSpan, TraceCollector};
