//! The bucket of pictures and the CDN. Only a shop that has them gets these findings.

use livedrop_proto::rest::doctor::Finding;
use livedrop_telemetry::clock;

use super::Doctor;
use super::finding::Check;
use livedrop_workers::cdn::PURGE_FAILED;

/// A purge that keeps failing is retried several times within this.
const FAILING_FOR_MICROS: u64 = 45_000_000;

pub(super) async fn bucket(doctor: &Doctor) -> Vec<Finding> {
    match doctor.parts.pictures.probe_bucket().await {
        None => Vec::new(),
        Some(Ok(())) => vec![Check::Bucket.ok("The bucket accepts this node's key.")],
        Some(Err(reason)) => vec![Check::Bucket.error(
            format!("This node cannot use the bucket of pictures, so uploads fail: {reason}"),
            "Check s3_url, s3_bucket, s3_region and the key in [pictures].",
        )],
    }
}

/// A trial purge would empty a cache, so this reports what the leader has met.
pub(super) fn cdn(doctor: &Doctor) -> Vec<Finding> {
    let since = (clock::since_epoch().as_micros() as u64).saturating_sub(FAILING_FOR_MICROS);
    let causes = doctor.parts.telemetry.causes();
    let failure = causes.iter().find(|cause| cause.message == PURGE_FAILED).map(|cause| &cause.newest[0]);
    match failure.filter(|failure| failure.at_micros >= since) {
        None => Vec::new(),
        Some(failure) => vec![Check::Cdn.warning(
            format!("A purge has just failed, so visitors may see outdated pages: {}", failure.reason),
            "Check the address and the token in [cdn]. Purges are retried until they succeed.",
        )],
    }
}
