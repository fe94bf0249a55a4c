//! Figures as the operator's pages write them.

use std::borrow::Borrow;

use livedrop_proto::rest::Time;

use crate::render::format;

/// What stands for a figure that this node does not know.
pub const UNKNOWN: &str = "–";

pub fn number(value: &Option<u64>) -> String {
    value.map_or(UNKNOWN.to_owned(), format::number)
}

/// `0`, `0.4`, `12`, `1,284`
pub fn brief(value: impl Borrow<f64>) -> String {
    match *value.borrow() {
        ..0.05 => "0".to_owned(),
        value @ ..9.95 => format!("{value:.1}"),
        value => format::number(value.round() as u64),
    }
}

pub fn percent(value: &Option<f64>) -> String {
    value.map_or(UNKNOWN.to_owned(), |value| format!("{value:.0}\u{a0}%"))
}

/// `0.4 ms`, `84 ms`, `1.1 s`
pub fn duration(micros: impl Borrow<u64>) -> String {
    match *micros.borrow() as f64 / 1_000.0 {
        ..0.05 => "0.1\u{a0}ms".to_owned(),
        ms @ ..999.5 => format!("{}\u{a0}ms", brief(ms)),
        ms => format!("{}\u{a0}s", brief(ms / 1_000.0)),
    }
}

pub fn maybe_duration(micros: &Option<u64>) -> String {
    micros.map_or(UNKNOWN.to_owned(), duration)
}

/// `56 s`, `15 min`, `1 hour`
pub fn span(seconds: impl Borrow<u64>) -> String {
    match *seconds.borrow() {
        seconds @ ..120 => format!("{seconds}\u{a0}s"),
        seconds @ ..3_600 => format!("{}\u{a0}min", seconds / 60),
        seconds => format::count(seconds / 3_600, "hour"),
    }
}

/// `812 MB`, `41 GB`
pub fn bytes(bytes: u64) -> String {
    match bytes / 1_000_000 {
        megabytes @ 0..1_000 => format!("{megabytes} MB"),
        megabytes => format!("{} GB", format::number(megabytes / 1_000)),
    }
}

/// With a capital letter, for the name of a component or a message from the log.
pub fn capitalized(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map(|first| first.to_uppercase().chain(letters).collect()).unwrap_or_default()
}

/// `node 2`, `nodes 2, 3 and 4`
pub fn nodes(ids: &[String]) -> String {
    match ids {
        [] => String::new(),
        [one] => format!("node {one}"),
        [others @ .., last] => format!("nodes {} and {last}", others.join(", ")),
    }
}

/// The time of day of a timestamp, in UTC.
pub fn time_of_day(at: &Time) -> String {
    at.timestamp().strftime("%H:%M:%S").to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn figures_are_brief() {
        assert_eq!([0.0, 0.44, 9.96, 1_284.4].map(brief), ["0", "0.4", "10", "1,284"]);
        let durations = [400, 84_200, 999_900, 12_000_000].map(|micros| duration(micros).replace('\u{a0}', " "));
        assert_eq!(durations, ["0.4 ms", "84 ms", "1.0 s", "12 s"]);
        assert_eq!([812_000_000, 41_200_000_000, 1_200_000_000_000].map(bytes), ["812 MB", "41 GB", "1,200 GB"]);
    }
}
