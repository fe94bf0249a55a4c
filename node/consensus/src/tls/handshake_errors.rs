//! Counts and logs connections that were rejected because of TLS.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use livedrop_telemetry::UNLISTED;
use tokio::time::Instant;

/// Each reason is logged at most this often per endpoint; the next message includes the number of suppressed ones.
const LOG_INTERVAL: Duration = Duration::from_secs(10);

/// Where a connection was rejected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum TlsEndpoint {
    /// An incoming connection at the peer port.
    PeerListener,
    /// An outgoing connection to a peer.
    PeerConnection,
    HttpListener,
}

/// Why a connection was rejected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum RejectReason {
    NoCertificate,
    /// Signed by an authority that is not trusted.
    OtherAuthority,
    OtherCluster,
    /// Another node than claimed or expected.
    OtherNode,
    /// An operator's certificate where only nodes are allowed.
    OperatorCertificate,
    /// The certificate has no valid name, or is that of an authority.
    UnknownName,
    Expired,
    NotYetValid,
    /// The key usage does not allow it, such as a client certificate on a server.
    OtherPurpose,
    /// Invalid, or of a type that cannot be used here.
    Invalid,
    /// No TLS, or an unsupported version or cipher.
    Protocol,
    TimedOut,
    /// The other side rejected this node's certificate.
    RejectedByPeer,
    /// The connection was closed during the handshake, for example by a port check.
    ConnectionClosed,
    Other,
}

impl TlsEndpoint {
    pub fn name(self) -> &'static str {
        match self {
            TlsEndpoint::PeerListener => "peer_listener",
            TlsEndpoint::PeerConnection => "peer_connection",
            TlsEndpoint::HttpListener => "http_listener",
        }
    }
}

impl RejectReason {
    pub fn name(self) -> &'static str {
        match self {
            RejectReason::NoCertificate => "no_certificate",
            RejectReason::OtherAuthority => "other_authority",
            RejectReason::OtherCluster => "other_cluster",
            RejectReason::OtherNode => "other_node",
            RejectReason::OperatorCertificate => "person",
            RejectReason::UnknownName => "no_name",
            RejectReason::Expired => "expired",
            RejectReason::NotYetValid => "not_yet_valid",
            RejectReason::OtherPurpose => "other_purpose",
            RejectReason::Invalid => "unfit",
            RejectReason::Protocol => "protocol",
            RejectReason::TimedOut => "slow",
            RejectReason::RejectedByPeer => "turned_away",
            RejectReason::ConnectionClosed => "broken_off",
            RejectReason::Other => "other",
        }
    }
}

/// The last log message for one reason at one endpoint.
struct LastReport {
    at: Instant,
    suppressed: u64,
}

/// Counts a rejected connection, and logs it unless the same was logged recently. `peer` is an address or a node;
/// `detail` is the error.
pub fn report(endpoint: TlsEndpoint, reason: RejectReason, peer: &dyn std::fmt::Display, detail: &str) {
    static LAST_LOGGED: Mutex<BTreeMap<(TlsEndpoint, RejectReason), LastReport>> = Mutex::new(BTreeMap::new());
    let labels = [("at", endpoint.name()), ("reason", reason.name())];
    metrics::counter!("livedrop_tls_refused_total", &labels).increment(1);
    let mut last_logged = LAST_LOGGED.lock().unwrap_or_else(PoisonError::into_inner);
    let now = Instant::now();
    let suppressed = match last_logged.get_mut(&(endpoint, reason)) {
        Some(last_logged) if now.duration_since(last_logged.at) < LOG_INTERVAL => {
            last_logged.suppressed += 1;
            return;
        }
        known => known.map_or(0, |last_logged| last_logged.suppressed),
    };
    last_logged.insert((endpoint, reason), LastReport { at: now, suppressed: 0 });
    drop(last_logged);
    let (at, why) = (endpoint.name(), reason.name());
    match reason {
        // Both are normal in a healthy cluster: port checks and restarts of nodes.
        RejectReason::ConnectionClosed | RejectReason::TimedOut => {
            tracing::info!(at, reason = why, %peer, detail, suppressed, "a connection was rejected");
        }
        // Any visitor can fail a handshake, for example with an old browser or with plain HTTP.
        _ if endpoint == TlsEndpoint::HttpListener => {
            tracing::warn!(name: UNLISTED, at, reason = why, %peer, detail, suppressed, "a connection was rejected");
        }
        _ => tracing::warn!(at, reason = why, %peer, detail, suppressed, "a connection was rejected"),
    }
}

pub(super) fn describe() {
    metrics::describe_counter!(
        "livedrop_tls_refused_total",
        "Connections and calls rejected because of TLS, by endpoint and reason."
    );
}
