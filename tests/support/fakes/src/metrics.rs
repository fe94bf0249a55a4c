//! Conventions for metrics.

/// Panics unless every metric in a text is described, has a sample, and follows
/// <https://prometheus.io/docs/practices/naming/> as far as this can be checked.
#[track_caller]
pub fn assert_conventional(text: &str) {
    let kinds: Vec<_> =
        text.lines().filter_map(|line| line.strip_prefix("# TYPE ")).filter_map(|line| line.split_once(' ')).collect();
    assert!(!kinds.is_empty(), "there are no metrics in:\n{text}");
    for (name, kind) in kinds {
        assert!(name.starts_with("livedrop_"), "{name}");
        assert!(name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_'), "{name}");
        assert_eq!(name.ends_with("_total"), kind == "counter", "{name} is a {kind}");
        assert!(kind != "histogram" || name.ends_with("_seconds") || name.ends_with("_bytes"), "{name} has no unit");
        for unit in ["_ms", "_millis", "_micros", "_minutes", "_kib", "_mb"] {
            assert!(!name.contains(unit), "{name} is not in the base unit");
        }
        assert_eq!(text.matches(&format!("# HELP {name} ")).count(), 1, "{name} is described once");
        let series = if kind == "histogram" { format!("{name}_count") } else { name.to_owned() };
        let shown = |line: &str| line.strip_prefix(&series).is_some_and(|rest| rest.starts_with([' ', '{']));
        assert!(text.lines().any(shown), "{name} has no sample");
    }
}
