//! Draws the results as a bar chart: each bar is a median, with a line from the lowest round to the highest.

use std::fmt::{Display, Write};

use crate::results::{Results, Row, short};

const WIDTH: u32 = 960;
/// Where bars begin and end, in pixels from the left. Names are to the left of them, numbers to the right.
const BARS: (f64, f64) = (300.0, 760.0);
const LINE: u32 = 22;
const STYLE: &str = "text{font:13px system-ui,sans-serif;fill:#1f2933}.name{text-anchor:end}.group{font-weight:600}\
                     .small{fill:#616e7c;font-size:11px}.bar{fill:#8fb1cc}.ours{fill:#d1495b}.spread{stroke:#12283a;stroke-width:2}";

/// The chart as SVG.
pub fn draw(results: &Results) -> String {
    let mut body = String::new();
    let mut y = LINE;
    for line in [results.machine.summary(), format!("commit {}, {}", results.commit, results.when)] {
        text(&mut body, "small", 10.0, y, line);
        y += LINE;
    }
    for group in &results.groups {
        y += LINE;
        text(&mut body, "group", 10.0, y, &group.name);
        y += LINE;
        let longest = group.rows.iter().map(|row| row.highest).fold(f64::MIN_POSITIVE, f64::max);
        for row in &group.rows {
            bar(&mut body, row, longest, y);
            y += LINE;
        }
    }
    let ground = "<rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>";
    let size = format!("width=\"{WIDTH}\" height=\"{y}\" viewBox=\"0 0 {WIDTH} {y}\"");
    format!("<svg xmlns=\"http://www.w3.org/2000/svg\" {size}><style>{STYLE}</style>{ground}\n{body}</svg>\n")
}

/// Draws one row; `y` is the baseline of its text.
fn bar(body: &mut String, row: &Row, longest: f64, y: u32) {
    let (left, right) = BARS;
    let at = |number: f64| left + (right - left) * number / longest;
    text(body, "name", left - 8.0, y, &row.name);
    let (top, middle) = (y - 12, y - 5);
    let (length, low, high) = (at(row.median) - left, at(row.lowest), at(row.highest));
    let class = if row.is_ours { "bar ours" } else { "bar" };
    add(body, format_args!("<rect class=\"{class}\" x=\"{left}\" y=\"{top}\" width=\"{length:.1}\" height=\"14\"/>"));
    add(body, format_args!("<path class=\"spread\" d=\"M{low:.1} {middle}H{high:.1}\"/>"));
    let ratio = row.ratio.map(|ratio| format!("  (ours is {} ×)", short(ratio))).unwrap_or_default();
    text(body, "number", high.max(left + length) + 8.0, y, format!("{}{ratio}", short(row.median)));
}

fn text(body: &mut String, class: &str, x: f64, y: u32, what: impl Display) {
    let what = what.to_string().replace('&', "&amp;").replace('<', "&lt;");
    add(body, format_args!("<text class=\"{class}\" x=\"{x:.1}\" y=\"{y}\">{what}</text>"));
}

fn add(body: &mut String, element: std::fmt::Arguments<'_>) {
    writeln!(body, "{element}").expect("writing to a string cannot fail");
}
