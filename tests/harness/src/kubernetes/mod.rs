//! Kubernetes on one machine, inside a [`sandbox`](crate::sandbox) whose only network is loopback.
//!
//! | Part | Played by |
//! |---|---|
//! | etcd, API server, controller manager, scheduler, `kubectl` | the real programs |
//! | kubelet, cluster DNS | [`Kubelet`]: starts and restarts containers, probes readiness, writes a hosts file |
//! | container engine, image | the pod's command as a process with its own root and mounts, and the binaries under test |
//! | volume provisioner | a folder for each claim; binding, protection and deletion of claims are real |
//!
//! Services, network policies, resource limits, liveness probes and the autoscaler's metrics do not exist here.

mod container;
mod control_plane;
mod kubelet;
mod volumes;

pub use control_plane::ControlPlane;
pub use kubelet::Kubelet;

use serde_json::Value;

/// The elements of a list that may be absent.
fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// A string that may be absent.
fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
