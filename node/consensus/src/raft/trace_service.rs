//! Looks up what other nodes have recorded about a request.

use livedrop_proto::admin as pb;
use livedrop_proto::rest::admin::{self, MomentKind};

use super::consensus::Consensus;
use super::peer_client::{PeerCallError, call_peer};
use crate::telemetry::{RecordKind, Telemetry, TraceRecord};
use livedrop_schema::format::time_micros as rfc3339_micros;

/// Returns the recorded spans and log messages of a request.
pub trait TraceLookup: Send + Sync + 'static {
    /// Oldest first.
    fn trace_of(&self, request_id: &str) -> Vec<pb::Moment>;
}

impl TraceLookup for Telemetry {
    fn trace_of(&self, request_id: &str) -> Vec<pb::Moment> {
        Telemetry::records_of(self, request_id).into_iter().map(to_pb).collect()
    }
}

impl Consensus {
    /// The records of another member about a request.
    pub async fn trace_from(&self, node: u64, request_id: &str) -> Result<Vec<pb::Moment>, PeerCallError> {
        let mut client = self.link(node).ok_or(PeerCallError::NotAMember(node))?.admin();
        let request = pb::RecallRequest { request_id: request_id.to_owned() };
        Ok(call_peer(node, client.recall(request)).await?.moments)
    }
}

fn to_pb(moment: TraceRecord) -> pb::Moment {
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

/// Converts a record for the REST API.
pub fn to_rest(node: u64, moment: pb::Moment) -> admin::Moment {
    let hex = |id: u64| (id != 0).then(|| format!("{id:016x}"));
    admin::Moment {
        at: rfc3339_micros(moment.at_micros),
        node: node.to_string(),
        kind: if moment.took_micros.is_some() { MomentKind::Span } else { MomentKind::Line },
        name: moment.name,
        level: Some(moment.level).filter(|level| !level.is_empty()),
        took_micros: moment.took_micros,
        failed: moment.failed,
        trace_id: <[u8; 16]>::try_from(&moment.trace_id[..]).ok().map(|id| format!("{:032x}", u128::from_be_bytes(id))),
        span_id: hex(moment.span_id),
        parent_id: hex(moment.parent_id),
        details: moment.details.into_iter().map(|detail| (detail.name, detail.value)).collect(),
    }
}
