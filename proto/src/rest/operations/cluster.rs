//! The state of nodes and cluster, and the documentation of the API.

use super::Raw;
use crate::rest::{cluster, doctor, health, problem};

operations! {
    /// Check whether the process is alive.
    ///
    /// Supervisors should restart it if this fails.
    CheckLiveness {
        GET "/livez",
        tag: "operations",
        operation_id: "livez",
        query: health::CheckLiveness,
        response: Raw as "text/plain",
        200: "The process is alive.",
    }

    /// Check whether the node is ready for requests.
    ///
    /// Responds with 503 and the failing checks otherwise.
    CheckReadiness {
        GET "/readyz",
        tag: "operations",
        operation_id: "readyz",
        query: health::CheckReadiness,
        response: Raw as "text/plain",
        200: "The node is ready.",
        503: "The node is not ready.",
    }

    /// Read the metrics of this node, in the Prometheus text format.
    ReadMetrics {
        GET "/metrics",
        tag: "operations",
        operation_id: "metrics",
        response: Raw as "text/plain",
        200: "The metrics in the Prometheus text format.",
    }

    /// Read the state of the cluster, as seen by this node.
    ///
    /// From the internet, the addresses of the nodes are empty without an operator's token.
    ReadCluster {
        GET "/v1/cluster",
        tag: "operations",
        response: cluster::Cluster,
        200: "The cluster.",
    }

    /// Read the health of all nodes, as seen by this node.
    ///
    /// Names the nodes that take no entries, and those whose shared options differ. It shows no values of options.
    ReadClusterHealth {
        GET "/v1/cluster/health",
        tag: "operations",
        response: health::ClusterHealth,
        200: "The health of the nodes.",
    }

    /// Show how a request arrives.
    ///
    /// Names the cluster, the node, and the IP address that it takes for the client's. Use it to test a proxy.
    ReadEcho {
        GET "/v1/cluster/echo",
        tag: "operations",
        response: doctor::Echo,
        200: "How the request arrived.",
    }

    /// Check the setup of this node.
    ///
    /// The node asks Stripe, connects to the mail relay, fetches the public URL, and looks at its certificates, clock, disk,
    /// legal pages and the last backup. Its only change is to register the shop's domain for wallets. Concurrent
    /// requests share one run.
    ReadDoctorReport {
        GET "/v1/admin/doctor",
        tag: "operations",
        query: doctor::DoctorQuery,
        response: doctor::DoctorReport,
        200: "The findings.",
    }

    /// Try payments in Stripe's test mode.
    ///
    /// Charges, refunds and disputes test cards with made-up orders, and changes nothing in the shop. It never uses live
    /// keys, and can take two minutes.
    RunPaymentsSelfTest {
        POST "/v1/admin/payments/self_test",
        repeat: Unsafe,
        tag: "operations",
        body: doctor::SelfTestKeys,
        response: doctor::SelfTestReport,
        200: "The result of each step.",
    }

    /// Read the OpenAPI document.
    ReadOpenApiDocument {
        GET "/openapi.json",
        tag: "operations",
        operation_id: "document",
        response: serde_json::Value,
        200: "The OpenAPI document of this API.",
    }

    /// Read the documentation of an error code.
    ///
    /// The `type` of a problem links here.
    ReadProblemDocs(code: "The `code` of a problem.") {
        GET "/problems/{code}",
        tag: "operations",
        operation_id: "problem",
        response: problem::ProblemDocs,
        200: "The documentation of the code.",
    }
}
