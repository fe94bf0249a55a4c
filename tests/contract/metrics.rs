//! Metrics and their labels, extracted from the source code, because many appear only in situations that no test
//! causes.

use std::path::Path;

use livedrop_fakes::released::{Lines, keeps};

#[test]
fn every_metric_is_counted_with_its_labels() {
    keeps("metrics.txt", &names_and_labels());
}

/// Metric names, and the labels of each, found in the source code.
pub fn names_and_labels() -> Lines {
    let mut lines = Lines::new();
    every_file(&mut |code| counted(code, &mut lines));
    lines
}

/// Calls `look` with the code of every file of the server, without tests.
pub fn every_file(look: &mut impl FnMut(&str)) {
    for folder in [
        "daemon/src",
        "telemetry/src",
        "consensus/src",
        "payments/src",
        "workers/src",
        "search/src",
        "mail/src",
        "doctor/src",
        "demo/src",
        "api/src",
        "pages-adapter/src",
    ] {
        files_below(&Path::new("../../node").join(folder), look);
    }
}

fn files_below(folder: &Path, look: &mut impl FnMut(&str)) {
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.file_stem().is_some_and(|name| name == "tests") {
            continue;
        }
        if path.is_dir() {
            files_below(&path, look);
        } else if path.extension().is_some_and(|kind| kind == "rs") {
            let text = std::fs::read_to_string(&path).unwrap();
            look(text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default());
        }
    }
}

fn counted(code: &str, lines: &mut Lines) {
    for (at, _) in code.match_indices("\"livedrop_") {
        let (before, after) = code.split_at(at);
        let (name, after) = after[1..].split_once('"').unwrap_or_default();
        let is_name = name.len() > "livedrop_".len() && name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'_'));
        // Log filters name these crates.
        if !is_name || ["livedrop_payments", "livedrop_telemetry", "livedrop_workers"].contains(&name) {
            continue;
        }
        lines.insert(name.to_owned());
        lines.extend(labels(before, arguments(after)).map(|label| format!("{name} by {label}")));
    }
}

/// The remaining arguments of a call.
fn arguments(after: &str) -> &str {
    let mut open = 1;
    let end = after.find(|letter| {
        open += i32::from(letter == '(') - i32::from(letter == ')');
        open == 0
    });
    &after[..end.unwrap_or(0)]
}

/// Labels are given as `"label" => value`, in a list named `labels`, or as the last string of an exposition call.
fn labels<'a>(before: &'a str, arguments: &'a str) -> impl Iterator<Item = &'a str> {
    let is_shown =
        [".gauges(", ".labelled(", ".counters(", ".histograms("].iter().any(|call| before.trim_end().ends_with(call));
    let shown = arguments.split('"').skip(1).step_by(2).last().filter(|_| is_shown);
    let named = arguments.match_indices(" =>");
    let named = named.filter_map(move |(at, _)| arguments[..at].strip_suffix('"')?.rsplit('"').next());
    let made = before.split("let labels = ").skip(1).filter(move |_| arguments.contains("labels"));
    let made = made.filter_map(|list| list.split(';').next());
    let made = made.flat_map(|list| list.split("(\"").skip(1)).filter_map(|label| label.split('"').next());
    named.chain(made).chain(shown)
}

#[test]
fn labels_are_found_however_they_are_given() {
    let mut lines = Lines::new();
    let code = r#"
        metrics::counter!("livedrop_a_total", "verb" => call.verb(), "result" => result).increment(1);
        let labels = [("port", port), ("certificate", certificate)];
        metrics::gauge!("livedrop_b_seconds", &labels).set(until as f64);
        to.gauges("livedrop_c", "What (else) there is.", "peer", lag);
        metrics::gauge!("livedrop_d").set(1.0);
    "#;
    counted(code, &mut lines);
    let expected = [
        "livedrop_a_total",
        "livedrop_a_total by result",
        "livedrop_a_total by verb",
        "livedrop_b_seconds",
        "livedrop_b_seconds by certificate",
        "livedrop_b_seconds by port",
        "livedrop_c",
        "livedrop_c by peer",
        "livedrop_d",
    ];
    assert_eq!(Vec::from_iter(lines), expected);
}
