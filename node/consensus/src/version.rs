//! The version that this node reports. The binary sets it, so that a new commit recompiles no library.

use std::sync::OnceLock;

static VERSION: OnceLock<&str> = OnceLock::new();

/// Sets the version with its commit. The first call counts.
pub fn set(version: &'static str) {
    let _ = VERSION.set(version);
}

/// Such as `0.3.0+1a2b3c4d`.
pub fn get() -> &'static str {
    VERSION.get().copied().unwrap_or(env!("CARGO_PKG_VERSION"))
}
