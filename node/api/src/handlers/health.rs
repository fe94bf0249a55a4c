//! Health checks, metrics, and the public view of the cluster.

use std::collections::BTreeMap;
use std::sync::atomic::Ordering;

use axum::extract::{RawQuery, State};
use http::{HeaderMap, HeaderValue, StatusCode, header};
use livedrop_proto::rest::cluster::Cluster;
use livedrop_proto::rest::health::ClusterHealth;
use livedrop_proto::rest::operations::Raw;
use livedrop_workers::webhooks::address::is_public;
use serde::Serialize;

use crate::context::Context;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::visibility::Viewer;
use crate::{AppState, error_codes};
use livedrop_consensus::readiness::Check;

const TEXT: &str = "text/plain; charset=utf-8";
/// Media type of the Prometheus text format.
const METRICS: &str = "text/plain; version=0.0.4; charset=utf-8";
/// The checks that all nodes can fail together, and still show the catalogue. The probe for the catalogue is the one that
/// excludes `quorum`, so it ignores these too while no other node is fit.
const SHARED_FAULTS: [&str; 3] = ["disk", "progress", "applied_lag"];

/// Check whether the process is alive.
pub async fn livez(RawQuery(query): RawQuery) -> ApiResponse<Raw> {
    report(query.as_deref().unwrap_or_default(), vec![Check { name: "process", problem: None }], &[])
}

/// Check whether the node is ready for requests.
pub async fn readyz(State(state): State<AppState>, RawQuery(query): RawQuery) -> ApiResponse<Raw> {
    let mut checks = state.backend.checks();
    // A probe that excludes `leader` and `quorum` still fails by this one, unless no node can sell.
    let problem = || "this node cannot sell, but another one is ready".to_owned();
    checks.push(Check::new("not_cut_off", !state.event_hub.is_cut_off(), problem));
    checks.push(not_draining(&state));

    let waived_with_quorum: &[&str] = if state.backend.is_another_node_fit() { &[] } else { &SHARED_FAULTS };
    report(query.as_deref().unwrap_or_default(), checks, waived_with_quorum)
}

/// Whether the node is neither stopping nor drained by an operator.
pub fn not_draining(state: &AppState) -> Check {
    let problem = || "the node is stopping or was drained by an operator".to_owned();
    Check::new("not_draining", !state.draining.load(Ordering::Relaxed), problem)
}

/// Read the metrics of this node, in the Prometheus text format.
pub async fn metrics(State(state): State<AppState>) -> Result<ApiResponse<Raw>, Problem> {
    let text = state
        .exposition()
        .ok_or_else(|| Problem::new(&error_codes::NOT_FOUND, "Metrics are disabled on this node."))?;
    Ok(ApiResponse::from_bytes(StatusCode::OK, METRICS, text))
}

/// `ok`, or one line per check if requested or if a check fails.
fn report(query: &str, checks: Vec<Check>, waived_with_quorum: &[&str]) -> ApiResponse<Raw> {
    let parameters = || query.split('&').map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    let verbose = parameters().any(|(name, _)| name == "verbose");
    let excludes = |check: &str| parameters().any(|(name, value)| name == "exclude" && value == check);
    let excluded =
        |check: &Check| excludes(check.name) || (excludes("quorum") && waived_with_quorum.contains(&check.name));
    let json = parameters().any(|(name, value)| name == "verbose" && value == "json");
    let mut lines = String::new();
    let mut healthy = true;
    for check in &checks {
        lines.push_str(&match &check.problem {
            _ if excluded(check) => format!("[+]{} excluded: ok\n", check.name),
            None => format!("[+]{} ok\n", check.name),
            Some(problem) => {
                healthy = false;
                format!("[-]{} failed: {problem}\n", check.name)
            }
        });
    }
    if json {
        let status_of = |check: &Check| {
            (
                check.name,
                CheckStatus { ok: check.problem.is_none(), excluded: excluded(check), problem: check.problem.clone() },
            )
        };
        let body = Report { ready: healthy, checks: checks.iter().map(status_of).collect() };
        let body = serde_json::to_vec(&body).expect("the report serializes to JSON");
        let status = if healthy { StatusCode::OK } else { StatusCode::SERVICE_UNAVAILABLE };
        return ApiResponse::from_bytes(status, "application/json", body);
    }
    match (healthy, verbose) {
        (true, false) => ApiResponse::from_bytes(StatusCode::OK, TEXT, "ok"),
        (true, true) => ApiResponse::from_bytes(StatusCode::OK, TEXT, lines + "all checks passed\n"),
        (false, _) => ApiResponse::from_bytes(StatusCode::SERVICE_UNAVAILABLE, TEXT, lines + "not ready\n")
            .with(header::RETRY_AFTER, HeaderValue::from_static("1")),
    }
}

/// The response to `verbose=json`.
#[derive(Serialize)]
struct Report {
    ready: bool,
    checks: BTreeMap<&'static str, CheckStatus>,
}

#[derive(Serialize)]
struct CheckStatus {
    ok: bool,
    /// The check was excluded by the request.
    excluded: bool,
    problem: Option<String>,
}

/// Read the state of the cluster, as seen by this node.
pub async fn cluster(
    State(state): State<AppState>,
    headers: HeaderMap,
    context: Context,
) -> Result<ApiResponse<Cluster>, Problem> {
    let mut cluster = state.backend.cluster();

    // The addresses of the nodes would lead a stranger past the shop's CDN or proxy.
    if is_public(context.client) && !matches!(Viewer::of(&state, &headers).await?, Viewer::Operator) {
        for node in &mut cluster.nodes {
            node.http.clear();
            node.peer.clear();
        }
    }
    Ok(ApiResponse::ok(&cluster))
}

/// Read the health of all nodes, as seen by this node.
pub async fn cluster_health(State(state): State<AppState>) -> ApiResponse<ClusterHealth> {
    ApiResponse::ok(&state.backend.health())
}

#[cfg(test)]
mod tests {
    use axum::response::IntoResponse;
    use http_body_util::BodyExt;

    use super::*;

    async fn report_text(query: &str) -> (u16, String) {
        let checks = vec![
            Check { name: "leader_known", problem: None },
            Check { name: "recovered", problem: Some("3 entries behind".into()) },
        ];
        let response = report(query, checks, &[]).into_response();
        let status = response.status().as_u16();
        let body = response.into_body().collect().await.expect("it is in memory").to_bytes();
        (status, String::from_utf8(body.to_vec()).expect("it is text"))
    }

    #[tokio::test]
    async fn failing_checks_are_named_and_can_be_excluded() {
        let failed = "[+]leader_known ok\n[-]recovered failed: 3 entries behind\nnot ready\n";
        assert_eq!(report_text("").await, (503, failed.into()));
        assert_eq!(report_text("exclude=recovered").await, (200, "ok".into()));
        let (status, text) = report_text("verbose=json").await;
        let expected = r#"{"ready":false,"checks":{"leader_known":{"ok":true,"excluded":false,"problem":null},"recovered":{"ok":false,"excluded":false,"problem":"3 entries behind"}}}"#;
        assert_eq!((status, text.as_str()), (503, expected));
        let (status, text) = report_text("verbose&exclude=recovered").await;
        assert_eq!((status, text.ends_with("all checks passed\n")), (200, true));
    }

    #[test]
    fn only_the_probe_for_the_catalogue_ignores_a_fault_that_all_nodes_share() {
        let status = |query: &str, name: &'static str, waived: &[&str]| {
            let checks = vec![Check { name, problem: Some("it fails".into()) }];
            report(query, checks, waived).into_response().status().as_u16()
        };
        let catalogue = "exclude=leader&exclude=quorum";

        assert_eq!(status(catalogue, "disk", &SHARED_FAULTS), 200);
        assert_eq!(status(catalogue, "disk", &[]), 503, "another node is fit");
        assert_eq!(status("", "disk", &SHARED_FAULTS), 503);
        assert_eq!(status(catalogue, "hash", &SHARED_FAULTS), 503);
    }
}
