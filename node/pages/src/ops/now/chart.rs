//! The chart of purchases and the curves of the nodes, as SVG.

use std::fmt::Write;

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::rest::now::{NodeNow, Now, NowPoint};

use crate::ops::words;
use crate::render::format;

/// The bars are drawn in a box of this height, in which a point is ten units wide.
const HEIGHT: u64 = 1_000;
/// A single purchase stays visible beside thousands.
const BAR_HEIGHT_MIN: u64 = 12;
/// The labels of events are stacked in so many rows, and take this share of the width for each letter, in percent.
const LABEL_ROWS: usize = 4;
const LETTER_PERCENT: f64 = 0.8;
const LABEL_LETTERS_MAX: usize = 32;

#[derive(Template)]
#[template(path = "ops/now_chart.html")]
pub struct Chart {
    width: usize,
    /// The paths of the three kinds of bar.
    reserved: String,
    late: String,
    failed: String,
    /// Where no node has reported, and where only some have.
    unknown: Vec<Stretch>,
    incomplete: Vec<Stretch>,
    marks: Vec<Mark>,
    /// The most attempts in a second.
    pub peak: f64,
    description: String,
}

impl HtmlSafe for Chart {}

/// A part of the width, in percent.
struct Stretch {
    from: f64,
    length: f64,
}

struct Mark {
    /// In percent of the width.
    x: f64,
    /// In pixels from the top.
    y: usize,
    /// Absent if there is no room for it.
    label: Option<String>,
    is_label_left: bool,
}

/// The reserved, the late or refused, and the failed.
fn layers(point: &NowPoint) -> [u64; 3] {
    let late = point.too_late.unwrap_or(0) + point.refused.unwrap_or(0);
    [point.reserved.unwrap_or(0), late, point.failed.unwrap_or(0)]
}

impl Chart {
    pub fn new(now: &Now) -> Self {
        let most = now.points.iter().map(|point| layers(point).iter().sum::<u64>()).max().unwrap_or(0);
        let mut paths: [String; 3] = Default::default();
        let mut sums = [0; 3];
        for (index, point) in now.points.iter().enumerate() {
            let mut base = HEIGHT;
            for (layer, count) in layers(point).into_iter().enumerate().filter(|(_, count)| *count > 0) {
                let height = (count * HEIGHT / most).max(BAR_HEIGHT_MIN).min(base);
                let _infallible = write!(paths[layer], "M{} {base}h8v-{height}h-8z", index * 10 + 1);
                base -= height;
                sums[layer] += count;
            }
        }

        let peak = most as f64 / now.step_seconds as f64;
        let [reserved, late, failed] = paths;
        let [all_reserved, all_late, all_failed] = sums.map(format::number);
        Chart {
            width: now.points.len() * 10,
            reserved,
            late,
            failed,
            unknown: stretches(&now.points, |point| point.too_late.is_none()),
            incomplete: stretches(&now.points, |point| !point.is_complete || point.reserved.is_none()),
            marks: marks(now),
            peak,
            description: format!(
                "Attempts to buy in the last {}, as far as known: {all_reserved} reserved, {all_late} too late or refused, \
                 {all_failed} had to retry. The peak was {} a second.",
                words::span(now.range_seconds),
                words::brief(peak)
            ),
        }
    }
}

fn stretches(points: &[NowPoint], applies: impl Fn(&NowPoint) -> bool) -> Vec<Stretch> {
    let step = 100.0 / points.len() as f64;
    let mut stretches = Vec::new();
    let mut from = 0.0;
    for run in points.chunk_by(|one, next| applies(one) == applies(next)) {
        let length = run.len() as f64 * step;
        if applies(&run[0]) {
            stretches.push(Stretch { from, length });
        }
        from += length;
    }
    stretches
}

/// The newest events get their labels first.
fn marks(now: &Now) -> Vec<Mark> {
    let Some(start) = now.points.first().and_then(|point| format::parse_time(&point.at)) else { return Vec::new() };
    let mut taken: [Vec<(f64, f64)>; LABEL_ROWS] = Default::default();
    let mut marks = Vec::new();
    for event in now.events.iter().rev() {
        let Some(at) = format::parse_time(&event.at) else { continue };
        let x = (at.duration_since(start).as_secs_f64() * 100.0 / now.range_seconds as f64).clamp(0.0, 99.9);

        let label = shortened(&event.text);
        let length = (label.chars().count() + 2) as f64 * LETTER_PERCENT;
        let is_label_left = x + length > 100.0;
        let (from, to) = if is_label_left { (x - length, x) } else { (x, x + length) };
        let row = taken.iter().position(|row| row.iter().all(|(begins, ends)| to <= *begins || from >= *ends));
        if let Some(row) = row {
            taken[row].push((from, to));
        }
        marks.push(Mark { x, y: row.unwrap_or(LABEL_ROWS) * 17, label: row.map(|_| label), is_label_left });
    }
    marks
}

/// The name of a drop may be long, and the end of the text says what happened.
fn shortened(text: &str) -> String {
    if text.chars().count() <= LABEL_LETTERS_MAX {
        return text.to_owned();
    }

    let Some((name, verb)) = text.rsplit_once(' ') else {
        return text.to_owned();
    };
    format!("{}… {verb}", name.chars().take(LABEL_LETTERS_MAX - 8).collect::<String>())
}

/// The path of the area below a node's CPU use, in a box as wide as its history and 100 high. It has a gap where the
/// use is unknown, and is never quite flat where it is known.
pub fn cpu_curve(node: &NodeNow, top_percent: f64) -> String {
    let mut path = String::new();
    let mut x = 0;
    for run in node.cpu_history.chunk_by(|one, next| one.is_some() == next.is_some()) {
        if run[0].is_some() {
            let _infallible = write!(path, "M{x} 100");
            for percent in run.iter().flatten() {
                let _infallible = write!(path, "V{:.0}h1", 94.0 - 94.0 * percent / top_percent);
            }
            path.push_str("V100z");
        }
        x += run.len();
    }
    path
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_second_is_a_gap_and_an_idle_one_is_not() {
        let history = vec![None, Some(0.0), Some(100.0), None, Some(50.0)];
        let node = NodeNow::builder().id("1").state("silent").alarms(Vec::new()).cpu_history(history).build();
        assert_eq!(cpu_curve(&node, 100.0), "M1 100V94h1V0h1V100zM4 100V47h1V100z");
    }
}
