//! Watches the sale for the page *Now*: what this node has seen, joined with what the others have reported.
//!
//! ```text
//!  event log ──► sales_reader ──► sales ───┐
//!  open pages ──────────────────► visits ──┼──► sampler ──► telemetry: this node's history, and those of the others
//!  members ─────────────────────► events ──┘                    └──► timeline, load, nodes, status, drops ──► the report
//! ```

mod drops;
mod events;
mod load;
mod nodes;
mod sales;
mod sales_reader;
mod sampler;
mod status;
mod timeline;
mod visits;

use std::sync::{Mutex, MutexGuard, PoisonError};

use livedrop_domain::{FatalError, Timestamp};
use livedrop_proto::rest::now::{IncompleteFigures, NodeCapacity, Now, NowEvent, NowTotals};
use livedrop_serializers::format;

pub use sampler::Sampler;
pub(super) use timeline::Range;

use super::AppState;
use timeline::Timeline;

#[derive(Default)]
pub(super) struct Watch {
    pub visits: visits::Visits,
    sales: Mutex<sales::Sales>,
    events: Mutex<events::ClusterEvents>,
}

impl Watch {
    fn sales(&self) -> MutexGuard<'_, sales::Sales> {
        self.sales.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn events(&self) -> MutexGuard<'_, events::ClusterEvents> {
        self.events.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Asks no other node.
pub(super) fn report(state: &AppState, range: Range) -> Result<Now, FatalError> {
    let watch = &state.0.watch;
    let now = state.now();
    let timeline = Timeline::new(range, now);
    let nodes = nodes::read(state, &timeline);

    let (points, has_all_orders, has_all_orders_by_drop) = {
        let sales = watch.sales();
        let seconds = timeline.seconds();
        (timeline.points(&nodes, &sales), sales.covers(&seconds), sales.covers_by_drop(&seconds))
    };
    let last_minute = load::LastMinute::new(&nodes, now);
    let totals = NowTotals::builder()
        .maybe_visitors(sum(nodes.iter().map(|node| Some(node.latest(now)?.visitors))))
        .maybe_reserved(sum(points.iter().map(|point| point.reserved)))
        .maybe_paid(sum(points.iter().map(|point| point.paid)))
        .maybe_errors(sum(nodes.iter().flat_map(|node| timeline.periods(node)).map(|(_, it)| Some(it.errors))))
        .maybe_purchase_p99_micros(last_minute.purchase_p99_micros());

    let busiest = drops::busiest(state, &nodes, &timeline)?;
    let mut events = watch.events().since(timeline.start());
    events.extend(drops::openings(state, &busiest, timeline.start())?);
    events.sort_by_key(|event| event.at);

    let has_gap = |seconds| nodes.iter().any(|node| nodes::overlaps(&node.gaps(), &seconds));
    let lacks_visitors = nodes.iter().any(|node| node.role.is_some() && !node.is_joining && node.latest(now).is_none());
    let incomplete = IncompleteFigures::builder()
        .orders(!has_all_orders)
        .orders_by_drop(!has_all_orders_by_drop)
        .visitors(lacks_visitors)
        .visitors_by_drop(lacks_visitors || drops::may_have_more_visitors(&busiest, &nodes, now))
        .errors(has_gap(timeline.seconds()))
        .last_minute(has_gap(load::window_start(now)..timeline.seconds().end));

    let queues = state.doctor.as_ref().map(|doctor| doctor.queue_totals()).unwrap_or_default();
    let (services, rest) = last_minute.services(&queues);
    Ok(Now::builder()
        .node_id(state.node_id.to_string())
        .at(format::time(now))
        .status(status::assess(&nodes, state.backend.health().writes_blocked, &services, state.has_late_mail()))
        .range_seconds(range.seconds)
        .step_seconds(range.step_seconds)
        .totals(totals.build())
        .incomplete(incomplete.build())
        .points(points)
        .events(events)
        .nodes(nodes.iter().map(|node| node.shape(&timeline, now)).collect())
        .services(services)
        .rest(rest)
        .routes(last_minute.busiest_routes())
        .drops(busiest)
        .maybe_capacity(capacity(state))
        .build())
}

/// The sum of what is known; `None` if nothing is.
fn sum(values: impl Iterator<Item = Option<u64>>) -> Option<u64> {
    values.flatten().reduce(|sum, value| sum + value)
}

fn event(at: Timestamp, kind: &str, text: String) -> NowEvent {
    NowEvent::builder().at(format::time(at)).kind(kind).text(text).build()
}

/// `None` until the node has an estimate.
fn capacity(state: &AppState) -> Option<NodeCapacity> {
    let outlook = state.doctor.as_ref()?.outlook();
    let capacity = NodeCapacity::builder()
        .visitors_expected(outlook.visitors)
        .nodes_needed(outlook.nodes_needed)
        .nodes_serving(outlook.nodes_serving);
    (outlook.nodes_needed > 0).then(|| capacity.build())
}
