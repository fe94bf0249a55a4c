//! Routes for probes, metrics and the documentation of the API.

use livedrop_proto::rest::operations as op;
use livedrop_telemetry::Component;

use crate::error_codes::*;
use crate::handlers::health;
use crate::openapi;
use crate::routes::Registry;

pub fn register(registry: &mut Registry) {
    let mut routes = registry.of(Component::Cluster);
    routes.add::<op::CheckLiveness, _>(health::livez).probe();
    routes.add::<op::CheckReadiness, _>(health::readyz).probe();
    routes.add::<op::ReadMetrics, _>(health::metrics).probe();
    routes.add::<op::ReadProblemDocs, _>(openapi::problem).rejects(&[&NOT_FOUND]);
    routes.add::<op::ReadOpenApiDocument, _>(openapi::document);
}
