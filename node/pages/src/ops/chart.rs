//! Line charts of the last five minutes, rendered as SVG on the server.

use std::fmt::Write;

/// Two for each step, so that coordinates are whole numbers.
const WIDTH: f64 = 296.0;
const HEIGHT: f64 = 60.0;
/// The number of samples in five minutes; the newest is at the right.
const POINTS: usize = 149;

pub struct Chart {
    pub name: &'static str,
    pub unit: &'static str,
    /// The newest value of each line, highest line first.
    pub now: String,
    pub svg: String,
}

impl Chart {
    /// All lines share one scale, from zero to the highest value.
    pub fn new(name: &'static str, unit: &'static str, lines: Vec<Vec<f64>>) -> Self {
        let max = lines.iter().flatten().copied().fold(0.0, f64::max);
        let newest: Vec<String> =
            lines.iter().rev().map(|line| format_number(line.last().copied().unwrap_or(0.0))).collect();
        let now = newest.join(" · ");
        let mut svg = format!(
            "<svg class=\"chart\" viewBox=\"0 0 {WIDTH} {HEIGHT}\" preserveAspectRatio=\"none\" role=\"img\" \
             aria-label=\"{name}: now {now}, at most {} in five minutes\">",
            format_number(max)
        );
        for line in &lines {
            svg += &path(line, max);
        }
        Chart { name, unit, now, svg: svg + "</svg>" }
    }
}

/// A line with the area below it. It starts and ends outside of the image, so that only its top is visible.
fn path(line: &[f64], max: f64) -> String {
    let (step, first) = (WIDTH / (POINTS - 1) as f64, POINTS.saturating_sub(line.len()));
    let mut path = format!("<path d=\"M-9 {}", HEIGHT + 9.0);
    let _ = write!(path, "V{}H{:.0}l0 0", HEIGHT - 1.0, first as f64 * step);
    // Relative coordinates are shorter.
    let mut before = 0;
    for (place, value) in line.iter().enumerate() {
        let high = if max > 0.0 { value / max * (HEIGHT - 6.0) } else { 0.0 };
        let high = high.round() as i32;
        let _ = write!(path, " {} {}", if place == 0 { 0.0 } else { step }, before - high);
        before = high;
    }
    let _ = write!(path, "H{}V{}z\"/>", WIDTH + 9.0, HEIGHT + 9.0);
    path
}

/// Formats a number briefly: `0`, `0.4`, `12`, `1,284`.
pub fn format_number(value: f64) -> String {
    match value {
        _ if value < 0.05 => "0".to_owned(),
        _ if value < 9.95 => format!("{value:.1}"),
        _ => crate::render::format::number(value.round() as u64),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_newest_value_is_at_the_right_and_the_highest_at_the_top() {
        let chart = Chart::new("Errors", "a second", vec![vec![0.0, 4.0, 2.0]]);
        assert_eq!(chart.now, "2.0");
        assert!(chart.svg.contains("H292l0 0 0 0 2 -54 2 27H305"), "{}", chart.svg);
        assert!(chart.svg.contains("now 2.0, at most 4.0 in five minutes"));
    }

    #[test]
    fn a_node_that_has_just_started_has_a_chart_too() {
        let chart = Chart::new("Errors", "a second", vec![vec![]]);
        assert_eq!(chart.now, "0");
        assert!(!chart.svg.contains("NaN") && !chart.svg.contains("inf"), "{}", chart.svg);
    }

    #[test]
    fn numbers_are_short() {
        assert_eq!([0.01, 0.44, 9.96, 1_284.3].map(format_number), ["0", "0.4", "10", "1,284"]);
    }
}
