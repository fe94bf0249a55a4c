//! The state of nodes and cluster, and the documentation of the API.

use super::Raw;
use crate::rest::{cluster, doctor, health};

operations! {
    /// Check whether the process is alive.
    CheckLiveness {
        GET "/livez",
        query: health::CheckLiveness,
        response: Raw,
    }

    /// Check whether the node is ready for requests.
    CheckReadiness {
        GET "/readyz",
        query: health::CheckReadiness,
        response: Raw,
    }

    /// Read the metrics of this node, in the Prometheus text format.
    ReadMetrics {
        GET "/metrics",
        response: Raw,
    }

    /// Read the state of the cluster, as seen by this node.
    ReadCluster {
        GET "/v1/cluster",
        response: cluster::Cluster,
    }

    /// Read the health of all nodes, as seen by this node.
    ReadClusterHealth {
        GET "/v1/cluster/health",
        response: health::ClusterHealth,
    }

    /// Show how a request arrives.
    ReadEcho {
        GET "/v1/cluster/echo",
        response: doctor::Echo,
    }

    /// Check the setup of this node.
    ReadDoctorReport {
        GET "/v1/admin/doctor",
        query: doctor::DoctorQuery,
        response: doctor::DoctorReport,
    }

    /// Read the OpenAPI document.
    ReadOpenApiDocument {
        GET "/openapi.json",
        response: serde_json::Value,
    }

    /// Read the documentation of an error code.
    ReadProblemDocs(code) {
        GET "/problems/{code}",
        response: serde_json::Value,
    }
}
