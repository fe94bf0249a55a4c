//! The chart of purchases and the curves of the nodes, as SVG.

use std::fmt::Write;

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::rest::now::{NodeNow, Now, NowPoint};

use super::marks::{self, Mark};
use crate::ops::words;
use crate::render::format;

/// The bars are drawn in a box of this height, in which a point is ten units wide.
const HEIGHT: u64 = 1_000;
/// A single purchase stays visible beside thousands.
const BAR_HEIGHT_MIN: u64 = 12;
/// With fewer points, the bars of a shop that has just started would be too wide.
const POINTS_MIN: usize = 30;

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
    /// The time of day at which it begins, if that is later than the range does.
    pub since: Option<String>,
    description: String,
}

impl HtmlSafe for Chart {}

/// A part of the width, in percent.
struct Stretch {
    from: f64,
    length: f64,
}

/// The reserved, the late or refused, and the failed.
fn layers(point: &NowPoint) -> [u64; 3] {
    let late = point.too_late.unwrap_or(0) + point.refused.unwrap_or(0);
    [point.reserved.unwrap_or(0), late, point.failed.unwrap_or(0)]
}

impl Chart {
    pub fn new(now: &Now) -> Self {
        let first = first_shown(now);
        let points = &now.points[first..];
        let seconds = points.len() as u64 * now.step_seconds;

        let most = points.iter().map(|point| layers(point).iter().sum::<u64>()).max().unwrap_or(0);
        let mut paths: [String; 3] = Default::default();
        let mut sums = [0; 3];
        for (index, point) in points.iter().enumerate() {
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
            width: points.len() * 10,
            reserved,
            late,
            failed,
            unknown: stretches(points, |point| point.too_late.is_none()),
            incomplete: stretches(points, |point| !point.is_complete),
            marks: points.first().map(|point| marks::place(&now.events, point.at, seconds)).unwrap_or_default(),
            peak,
            since: if first > 0 { Some(words::time_of_day(&points[0].at)) } else { None },
            description: format!(
                "Attempts to buy in the last {}, as far as known: {all_reserved} reserved, {all_late} too late or refused, \
                 {all_failed} had to retry. The peak was {} a second.",
                words::span(seconds),
                words::brief(peak)
            ),
        }
    }

    pub fn has_gaps(&self) -> bool {
        !self.incomplete.is_empty()
    }
}

/// Leaves out the time before the first figures, so that those of a new shop fill the chart.
fn first_shown(now: &Now) -> usize {
    let has_figures = |index: &usize| {
        let is_measured = |node: &NodeNow| node.cpu_history.get(*index).is_some_and(Option::is_some);
        now.points[*index].reserved > Some(0) || now.nodes.iter().any(is_measured)
    };
    let latest = now.points.len().saturating_sub(POINTS_MIN);
    (0..latest).find(has_figures).unwrap_or(latest)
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
