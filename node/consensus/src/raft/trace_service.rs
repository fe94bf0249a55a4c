//! Looks up what other nodes have recorded about a request, and copies their problems of background work.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures_util::future::join_all;
use livedrop_proto::admin as pb;
use livedrop_proto::rest::admin::{self, MomentKind};
use livedrop_telemetry::{InlineRequestId, RECORDED_BY, RecordKind, Telemetry, TraceRecord};
use tokio_util::sync::CancellationToken;

use super::consensus::Consensus;
use super::peer_client::{PeerCallError, call_peer};
use livedrop_serializers::format::time_micros as rfc3339_micros;

/// How soon a problem is known to all nodes, and outlasts the one that met it.
const COPY_INTERVAL: Duration = Duration::from_millis(500);
/// With a time after it, this asks for a node's newer problems. No id of a request has a colon.
const PROBLEMS_AFTER: &str = "problems-after:";

/// The spans and log messages that this node has recorded of a request, oldest first.
pub fn own_trace(telemetry: &Telemetry, request_id: &str) -> Vec<pb::Moment> {
    let records = match request_id.strip_prefix(PROBLEMS_AFTER).and_then(|at| at.parse().ok()) {
        Some(at_micros) => telemetry.problems_after(at_micros),
        None => telemetry.records_of(request_id),
    };
    records.into_iter().map(to_pb).collect()
}

impl Consensus {
    /// The records of another member about a request.
    pub async fn trace_from(&self, node: u64, request_id: &str) -> Result<Vec<pb::Moment>, PeerCallError> {
        let mut client = self.link(node).ok_or(PeerCallError::NotAMember(node))?.admin();
        let request = pb::RecallRequest { request_id: request_id.to_owned() };
        Ok(call_peer(node, client.recall(request)).await?.moments)
    }

    /// Copies the figures, errors and problems of the other members, and reports problems under the ids of this node's
    /// requests, until stopped.
    pub async fn share_telemetry(self, telemetry: Telemetry, stop: CancellationToken) {
        let all = async {
            tokio::join!(
                self.collect_reports(&telemetry),
                self.copy_problems(&telemetry),
                telemetry.report_to_requests()
            )
        };
        stop.run_until_cancelled(all).await;
    }

    async fn copy_problems(&self, telemetry: &Telemetry) {
        metrics::describe_counter!(
            "livedrop_trace_copy_rounds_total",
            "How often this node has asked the others for their problems with payments, emails and webhooks."
        );
        let rounds = metrics::counter!("livedrop_trace_copy_rounds_total");
        // The time of the last copy from each node.
        let mut copied_until: BTreeMap<u64, u64> = BTreeMap::new();
        loop {
            tokio::time::sleep(COPY_INTERVAL).await;
            let members = self.members();
            copied_until.retain(|node, _| members.contains_key(node));
            let mut calls = Vec::new();
            for node in members.into_keys().filter(|node| *node != self.node_id()) {
                calls.push(self.copy_from(node, copied_until.get(&node).copied().unwrap_or_default(), telemetry));
            }
            copied_until.extend(join_all(calls).await.into_iter().flatten());
            rounds.increment(1);
        }
    }

    /// Returns the node with the time of its last problem, if it had new ones.
    async fn copy_from(&self, node: u64, after_micros: u64, telemetry: &Telemetry) -> Option<(u64, u64)> {
        let moments = self.trace_from(node, &format!("{PROBLEMS_AFTER}{after_micros}")).await.ok()?;
        let last = moments.last()?.at_micros;
        for moment in moments {
            telemetry.add_copy(to_copy(node, moment));
        }
        Some((node, last))
    }
}

fn to_copy(node: u64, moment: pb::Moment) -> TraceRecord {
    let level = ["ERROR", "WARN"].into_iter().find(|level| *level == moment.level).unwrap_or("INFO");
    let details = moment.details.into_iter().map(|detail| (detail.name.into(), detail.value));
    TraceRecord {
        at_micros: moment.at_micros,
        request_id: InlineRequestId::new(""),
        context: None,
        kind: RecordKind::Log { level, message: moment.name },
        details: details.chain([(RECORDED_BY.into(), node.to_string())]).collect(),
    }
}

/// Orders records by time, and leaves out the copies of one that is among them already.
pub fn merge_moments(mut moments: Vec<admin::Moment>) -> Vec<admin::Moment> {
    // An original comes before its copies, which lack the id of its trace.
    moments.sort_by_key(|moment| (moment.at.clone(), moment.trace_id.is_none()));
    let mut seen = BTreeSet::new();
    moments.retain(|moment| {
        seen.insert((moment.at.clone(), moment.node.clone(), moment.name.clone(), moment.details.clone()))
    });
    moments
}

pub fn to_pb(moment: TraceRecord) -> pb::Moment {
    let (name, level, took_micros, failed) = match moment.kind {
        RecordKind::Log { level, message } => (message, level.to_owned(), None, level == "ERROR"),
        RecordKind::Span { name, took_micros, failed } => (name.into_owned(), String::new(), Some(took_micros), failed),
    };
    let context = moment.context;
    pb::Moment {
        at_micros: moment.at_micros,
        name,
        level,
        took_micros,
        failed,
        trace_id: context.map(|context| context.trace_id.to_be_bytes().to_vec().into()).unwrap_or_default(),
        span_id: context.map_or(0, |context| context.span_id),
        parent_id: context.map_or(0, |context| context.parent_id),
        details: moment
            .details
            .into_iter()
            .map(|(name, value)| pb::Detail { name: name.into_owned(), value })
            .collect(),
    }
}

/// Converts a record that `node` has returned for the REST API.
pub fn to_rest(node: u64, moment: pb::Moment) -> admin::Moment {
    let mut details: BTreeMap<_, _> = moment.details.into_iter().map(|detail| (detail.name, detail.value)).collect();
    let hex = |id: u64| (id != 0).then(|| format!("{id:016x}"));
    admin::Moment {
        at: rfc3339_micros(moment.at_micros),
        node: details.remove(RECORDED_BY).unwrap_or_else(|| node.to_string()),
        kind: if moment.took_micros.is_some() { MomentKind::Span } else { MomentKind::Line },
        name: moment.name,
        level: Some(moment.level).filter(|level| !level.is_empty()),
        took_micros: moment.took_micros,
        failed: moment.failed,
        trace_id: <[u8; 16]>::try_from(&moment.trace_id[..]).ok().map(|id| format!("{:032x}", u128::from_be_bytes(id))),
        span_id: hex(moment.span_id),
        parent_id: hex(moment.parent_id),
        details,
    }
}
