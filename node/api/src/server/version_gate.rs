//! Refuses requests while the state has a version that is only replayed. No handler needs to know such versions.

use livedrop_consensus::backend::Backend;

use crate::error_codes;
use crate::problem::Problem;

const RETRY_AFTER_SECONDS: u64 = 1;
const DETAIL: &str = "Nothing was done. This node serves once every member of its cluster has started with a current \
                      release, and it has caught up with them.";

/// What monitoring needs, and an operator who looks for the member that the others wait for. None of it depends on the
/// state version. Members are added and removed at the peer port.
const OPEN_PATHS: [&str; 11] = [
    "/livez",
    "/readyz",
    "/metrics",
    "/v1/cluster",
    "/v1/cluster/health",
    "/v1/cluster/echo",
    "/v1/admin/status",
    "/v1/admin/hash",
    "/v1/admin/drain",
    "/v1/admin/doctor",
    "/openapi.json",
];
const OPEN_PREFIXES: [&str; 2] = ["/v1/admin/nodes", "/problems/"];

pub(super) fn check(backend: &dyn Backend, path: &str) -> Result<(), Problem> {
    if backend.is_served() || is_open(path) {
        return Ok(());
    }

    Err(Problem::new(&error_codes::BEHIND, DETAIL).retry_after(RETRY_AFTER_SECONDS))
}

fn is_open(path: &str) -> bool {
    OPEN_PATHS.contains(&path) || OPEN_PREFIXES.iter().any(|prefix| path.starts_with(prefix))
}
