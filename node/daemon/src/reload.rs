//! Names the options that have changed when a node is told to reload, which applies only certificates.

use std::collections::BTreeSet;

use livedrop_config::{ConfigErrors, NodeConfig};
use serde_json::Value;
use tokio::signal::unix::{SignalKind, signal};

/// Compares the configuration with `running` after each SIGHUP, on a thread of its own.
pub(crate) fn report_changes(
    running: &NodeConfig,
    load: impl Fn() -> Result<NodeConfig, ConfigErrors> + Send + 'static,
) -> std::io::Result<()> {
    // A node without certificates that was started in a terminal ends with that terminal.
    if !running.peer.tls.is_on() && !running.http.tls.is_on() && std::env::var_os("NOTIFY_SOCKET").is_none() {
        return Ok(());
    }
    let running = running.clone();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build()?;
    let mut hang_ups = runtime.block_on(async { signal(SignalKind::hangup()) })?;
    let report = move || {
        while runtime.block_on(hang_ups.recv()).is_some() {
            match load().map(|loaded| changed_options(&running, &loaded).join(", ")) {
                Ok(options) if options.is_empty() => {}
                Ok(options) => {
                    tracing::warn!(options, "these options have changed, and take effect only after a restart")
                }
                Err(errors) => tracing::warn!(%errors, "the node would not start again with its configuration"),
            }
        }
    };
    std::thread::Builder::new().name("reload".to_owned()).spawn(report).map(drop)
}

fn changed_options(before: &NodeConfig, after: &NodeConfig) -> Vec<String> {
    let table = |config| serde_json::to_value(config).expect("every section is a plain table of numbers and texts");
    let mut changed = differences("", &table(before), &table(after));
    // `join` removes the token once it is used.
    changed.retain(|option| option != "cluster.join_token");
    changed
}

fn differences(path: &str, before: &Value, after: &Value) -> Vec<String> {
    if before == after {
        return Vec::new();
    }
    let (Some(old), Some(new)) = (before.as_object(), after.as_object()) else {
        return vec![path.trim_start_matches('.').to_owned()];
    };
    let keys: BTreeSet<&String> = old.keys().chain(new.keys()).collect();
    keys.into_iter().flat_map(|key| differences(&format!("{path}.{key}"), &before[key], &after[key])).collect()
}

#[cfg(test)]
mod tests {
    use livedrop_config::Flags;

    use super::*;

    #[test]
    fn changed_options_are_named_without_their_values() {
        let load = |more: &str| {
            let members = r#"[{ id = 1, peer = "127.0.0.1:9090", http = "http://127.0.0.1:8080" }]"#;
            let text = format!("cluster = {{ id = \"shop\", members = {members} }}\n{more}");
            NodeConfig::parse(Some(("shop.toml", &text)), std::iter::empty(), Flags::default()).unwrap()
        };
        assert_eq!(changed_options(&load(""), &load("# A comment.")), [""; 0]);
        let changed = load("shop.name = \"Kiln\"\nhttps.hsts_seconds = 60");
        assert_eq!(changed_options(&load(""), &changed), ["https.hsts_seconds", "shop.name"]);
    }
}
