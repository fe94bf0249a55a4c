//! Charts with axes, rendered as SVG on the server, with a summary for screen readers.

use askama::Template;

/// The height of the plot in its own coordinates. Each value is `COLUMN` wide.
const HEIGHT: i128 = 200;
const COLUMN: usize = 10;
/// The most intervals of each axis. More labels would not fit on a phone.
const INTERVALS: usize = 3;

/// What a chart shows.
pub struct Series<'a> {
    pub values: &'a [i64],
    /// The smallest interval of the vertical axis.
    pub unit: i64,
    pub value_label: &'a dyn Fn(i64) -> String,
    /// By the index of a value.
    pub column_label: &'a dyn Fn(usize) -> String,
    /// For screen readers.
    pub summary: String,
}

#[derive(Template)]
#[template(path = "studio/chart.html")]
pub struct Chart {
    summary: String,
    /// From the top.
    value_labels: Vec<String>,
    /// Each with its position, in percent of the width.
    column_labels: Vec<(String, String)>,
    width: usize,
    /// SVG paths.
    rules: String,
    marks: String,
    /// The CSS class of the marks.
    kind: &'static str,
}

impl askama::filters::HtmlSafe for Chart {}

impl Chart {
    pub fn bars(series: Series) -> Self {
        let axis = Axis::covering(series.values.iter().copied().chain([0]), series.unit);
        let zero = axis.y(0);
        let bar = |(index, value): (usize, &i64)| {
            // The smallest sale stays visible next to a large one.
            let end = if *value > 0 { axis.y(*value).min(zero - 2) } else { axis.y(*value).max(zero + 2) };
            format!("M{} {zero}V{end}", center(index))
        };
        let marks = series.values.iter().enumerate().filter(|(_, value)| **value != 0).map(bar).collect();
        Chart::new(series, &axis, "bars", marks)
    }

    /// Unlike bars, a line need not begin at zero.
    pub fn line(series: Series) -> Self {
        let axis = Axis::covering(series.values.iter().copied(), series.unit);
        let point = |(index, value): (usize, &i64)| format!("{} {}", center(index), axis.y(*value));
        let points: Vec<String> = series.values.iter().enumerate().map(point).collect();
        Chart::new(series, &axis, "line", format!("M{}", points.join(" ")))
    }

    fn new(series: Series, axis: &Axis, kind: &'static str, marks: String) -> Self {
        let (columns, width) = (series.values.len(), series.values.len().max(1) * COLUMN);
        let label =
            |index| (format!("{:.1}", (100 * center(index)) as f64 / width as f64), (series.column_label)(index));
        let step = (columns.saturating_sub(1) / INTERVALS).max(1);
        let mut column_labels: Vec<_> = (0..columns).rev().step_by(step).take(INTERVALS + 1).map(label).collect();
        column_labels.reverse();
        Chart {
            value_labels: axis.ticks().map(series.value_label).collect(),
            rules: axis.ticks().map(|tick| format!("M0 {}H{width}", axis.y(tick))).collect(),
            summary: series.summary,
            column_labels,
            width,
            marks,
            kind,
        }
    }
}

fn center(index: usize) -> usize {
    index * COLUMN + COLUMN / 2
}

/// A vertical axis whose ticks are round numbers.
struct Axis {
    bottom: i128,
    step: i128,
    intervals: i128,
}

impl Axis {
    fn covering(values: impl Iterator<Item = i64> + Clone, unit: i64) -> Self {
        let least = i128::from(values.clone().min().unwrap_or_default());
        let most = i128::from(values.max().unwrap_or_default());
        let mut magnitude = i128::from(unit.max(1));
        loop {
            for step in [1, 2, 5].map(|factor| factor * magnitude) {
                let bottom = least.div_euclid(step) * step;
                let intervals = ((most - bottom + step - 1) / step).max(1);
                if intervals <= INTERVALS as i128 + 1 {
                    return Axis { bottom, step, intervals };
                }
            }
            magnitude *= 10;
        }
    }

    /// From the top.
    fn ticks(&self) -> impl Iterator<Item = i64> {
        let tick = |index: i128| (self.bottom + index * self.step).clamp(i64::MIN.into(), i64::MAX.into()) as i64;
        (0..=self.intervals).rev().map(tick)
    }

    fn y(&self, value: i64) -> i128 {
        HEIGHT - (i128::from(value) - self.bottom) * HEIGHT / (self.intervals * self.step)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn series(values: &[i64]) -> Series<'_> {
        let summary = String::new();
        Series { values, unit: 1, value_label: &|value| value.to_string(), column_label: &|at| at.to_string(), summary }
    }

    #[test]
    fn the_axis_has_round_ticks_around_all_values() {
        for (values, ticks) in [
            (&[0, 0][..], &["1", "0"][..]),
            (&[3, 17], &["20", "15", "10", "5", "0"]),
            (&[2_100, 40], &["3000", "2000", "1000", "0"]),
            (&[-49, 98], &["100", "50", "0", "-50"]),
        ] {
            assert_eq!(Chart::bars(series(values)).value_labels, ticks, "{values:?}");
        }
        assert_eq!(Chart::line(series(&[1_002, 1_009])).value_labels, ["1010", "1008", "1006", "1004", "1002"]);
        assert!(Chart::bars(series(&[i64::MIN, i64::MAX])).value_labels.len() <= 5);
    }

    #[test]
    fn bars_stand_on_zero_and_their_labels_below_them() {
        let chart = Chart::bars(series(&[100, 0, -50, 0, 0, 0, 1]));
        assert_eq!(chart.marks, "M5 134V0M25 134V200M65 134V132");
        let labels: Vec<_> = chart.column_labels.iter().map(|(x, label)| format!("{label} at {x}")).collect();
        assert_eq!(labels, ["0 at 7.1", "2 at 35.7", "4 at 64.3", "6 at 92.9"]);
    }
}
