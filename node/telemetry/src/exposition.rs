//! Writes metrics in Prometheus' text format that are kept elsewhere and only read on a scrape. A value that does not
//! exist at the moment (such as replication lag on a follower) is left out, while the recorder of the `metrics` crate
//! would keep exporting the last one.

use std::fmt::{Display, Write as _};

/// The upper bounds of the buckets of durations, in seconds.
pub const DURATION_BOUNDS: [f64; 14] =
    [0.000_5, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.25, 0.5, 1.0, 2.0, 5.0, 10.0];

/// The text of a scrape.
#[derive(Debug, Default)]
pub struct Exposition(String);

impl Exposition {
    /// A gauge; left out when there is no value.
    pub fn gauge(&mut self, name: &str, help: &str, value: impl Into<Option<f64>>) {
        self.begin(name, help, "gauge");
        if let Some(value) = value.into() {
            self.sample(name, value);
        }
    }

    /// A gauge with one value per label value.
    pub fn gauges(&mut self, name: &str, help: &str, label: &str, values: impl IntoIterator<Item = (u64, f64)>) {
        self.begin(name, help, "gauge");
        for (of, value) in values {
            self.sample(format_args!("{name}{{{label}=\"{of}\"}}"), value);
        }
    }

    /// A constant 1 with a text as its label.
    pub fn labelled(&mut self, name: &str, help: &str, label: &str, text: &str) {
        self.begin(name, help, "gauge");
        let text: String = text.chars().filter(|letter| !matches!(letter, '"' | '\\' | '\n')).collect();
        self.sample(format_args!("{name}{{{label}=\"{text}\"}}"), 1.0);
    }

    /// A counter.
    pub fn counter(&mut self, name: &str, help: &str, value: f64) {
        self.begin(name, help, "counter");
        self.sample(name, value);
    }

    /// A counter with one value per label value.
    pub fn counters(
        &mut self,
        name: &str,
        help: &str,
        label: &str,
        values: impl IntoIterator<Item = (&'static str, f64)>,
    ) {
        self.begin(name, help, "counter");
        for (of, value) in values {
            self.sample(format_args!("{name}{{{label}=\"{of}\"}}"), value);
        }
    }

    /// A histogram of durations for each label value: its count in each bucket of [`DURATION_BOUNDS`] and above them,
    /// and its sum.
    pub fn histograms(
        &mut self,
        name: &str,
        help: &str,
        label: &str,
        values: impl IntoIterator<Item = (&'static str, [u64; DURATION_BOUNDS.len() + 1], f64)>,
    ) {
        self.begin(name, help, "histogram");
        for (of, counts, sum) in values {
            let classes = DURATION_BOUNDS.into_iter().zip(counts);
            self.buckets(name, &format!("{label}=\"{of}\""), classes, counts[DURATION_BOUNDS.len()], sum);
        }
    }

    /// `classes` are the upper bounds, ascending, each with the number of samples since the previous bound; `beyond` is
    /// the number of samples above the last one.
    pub fn histogram(
        &mut self,
        name: &str,
        help: &str,
        classes: impl IntoIterator<Item = (f64, u64)>,
        beyond: u64,
        sum: f64,
    ) {
        self.begin(name, help, "histogram");
        self.buckets(name, "", classes, beyond, sum);
    }

    fn buckets(
        &mut self,
        name: &str,
        label: &str,
        classes: impl IntoIterator<Item = (f64, u64)>,
        beyond: u64,
        sum: f64,
    ) {
        let before_bound = if label.is_empty() { String::new() } else { format!("{label},") };
        let alone = if label.is_empty() { String::new() } else { format!("{{{label}}}") };

        let mut count = 0;
        for (bound, within) in classes {
            count += within;
            self.sample(format_args!("{name}_bucket{{{before_bound}le=\"{bound}\"}}"), count as f64);
        }
        count += beyond;
        self.sample(format_args!("{name}_bucket{{{before_bound}le=\"+Inf\"}}"), count as f64);
        self.sample(format_args!("{name}_sum{alone}"), sum);
        self.sample(format_args!("{name}_count{alone}"), count as f64);
    }

    pub fn text(&self) -> &str {
        &self.0
    }

    fn begin(&mut self, name: &str, help: &str, kind: &str) {
        writeln!(self.0, "# HELP {name} {help}\n# TYPE {name} {kind}").expect("writing to a string cannot fail");
    }

    fn sample(&mut self, series: impl Display, value: f64) {
        writeln!(self.0, "{series} {value}").expect("writing to a string cannot fail");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_that_is_not_there_has_no_sample() {
        let mut exposition = Exposition::default();
        exposition.gauge("livedrop_a", "Is there.", 3.0);
        exposition.gauge("livedrop_b", "Is not.", None);
        let expected = "# HELP livedrop_a Is there.\n# TYPE livedrop_a gauge\nlivedrop_a 3\n\
                        # HELP livedrop_b Is not.\n# TYPE livedrop_b gauge\n";
        assert_eq!(exposition.text(), expected);
    }

    #[test]
    fn the_classes_of_a_histogram_add_up() {
        let mut exposition = Exposition::default();
        exposition.histogram("livedrop_c_seconds", "Time.", [(0.000_001, 2), (0.5, 3)], 1, 2.25);
        let samples: Vec<_> = exposition.text().lines().skip(2).collect();
        let expected = [
            "livedrop_c_seconds_bucket{le=\"0.000001\"} 2",
            "livedrop_c_seconds_bucket{le=\"0.5\"} 5",
            "livedrop_c_seconds_bucket{le=\"+Inf\"} 6",
            "livedrop_c_seconds_sum 2.25",
            "livedrop_c_seconds_count 6",
        ];
        assert_eq!(samples, expected);
    }

    #[test]
    fn every_value_of_a_label_has_its_sample() {
        let mut exposition = Exposition::default();
        exposition.gauges("livedrop_d", "Of each.", "peer", [(2, 0.0), (3, 17.5)]);
        assert!(exposition.text().ends_with("livedrop_d{peer=\"2\"} 0\nlivedrop_d{peer=\"3\"} 17.5\n"));
    }
}
