//! Charts of a run: responses, latencies, nodes and their progress on a common time axis, with all faults.

use std::fmt::Write;

use livedrop_harness::history::{FaultEffect, FaultPeriod, History};

use super::series::{SECOND, Series, Slice};
use super::text::{count, duration, escape};
use crate::campaign::Round;
use crate::checker::progress::rules::PROBE_INTERVAL;
use crate::checker::progress::{self, Promise};

const WIDTH: f64 = 1_080.0;
const LEFT: f64 = 58.0;
const RIGHT: f64 = 18.0;
const ANSWERS: (f64, f64) = (26.0, 150.0);
const WAITS: (f64, f64) = (210.0, 150.0);
const NODES: f64 = 396.0;
const ROW: f64 = 22.0;
const HEADING: f64 = 36.0;
/// Latencies are on a logarithmic scale, from a millisecond to a hundred seconds.
const DECADES: f64 = 5.0;
const SHORTEST_NS: f64 = 1e6;

struct Axis {
    from_ns: u64,
    length_ns: f64,
}

impl Axis {
    fn x(&self, at_ns: u64) -> f64 {
        let part = (at_ns.max(self.from_ns) - self.from_ns) as f64 / self.length_ns;
        LEFT + part.min(1.0) * (WIDTH - LEFT - RIGHT)
    }
}

/// Renders the charts as an SVG element.
pub fn draw(history: &History, series: &Series, round: &Round) -> String {
    let nodes = round.nodes;
    let axis = Axis { from_ns: series.from_ns, length_ns: (series.until_ns - series.from_ns) as f64 };
    let progress_top = NODES + ROW * nodes as f64 + HEADING;
    let bottom = progress_top + ROW * nodes as f64;
    let height = bottom + 24.0;
    let mut svg = format!(r#"<svg viewBox="0 0 {WIDTH} {height}" role="img" aria-label="The run over time">"#);
    let fault_periods: Vec<&FaultPeriod> =
        history.fault_periods().filter(|it| !matches!(it.effect, FaultEffect::Skipped { .. })).collect();
    for fault in &fault_periods {
        let (x, width) = x_range(&axis, fault);
        let _ = write!(
            svg,
            r#"<rect class="blow" x="{x:.1}" y="{}" width="{width:.1}" height="{:.1}"><title>{}</title></rect>"#,
            ANSWERS.0,
            bottom - ANSWERS.0,
            escape(&label(&axis, fault))
        );
    }
    time_axis(&mut svg, &axis, series, bottom);
    answers(&mut svg, &axis, series);
    latencies(&mut svg, &axis, series);
    node_rows(&mut svg, &axis, history, &fault_periods, nodes);
    progress_rows(&mut svg, &axis, history, nodes, progress_top);
    if round.nemesis.promise() != Promise::Nothing {
        judged_frames(&mut svg, &axis, history, progress_top, bottom);
    }
    svg.push_str("</svg>");
    svg
}

fn x_range(axis: &Axis, fault: &FaultPeriod) -> (f64, f64) {
    let x = axis.x(fault.began_ns);
    (x, (axis.x(fault.ended_ns) - x).max(1.5))
}

fn label(axis: &Axis, fault: &FaultPeriod) -> String {
    let from = fault.began_ns.saturating_sub(axis.from_ns) as f64 / SECOND as f64;
    let lasted = duration(fault.ended_ns - fault.began_ns);
    format!("{} at {from:.1} s for {lasted}: {} {:?}", fault.nemesis, fault.what, fault.nodes)
}

fn time_axis(svg: &mut String, axis: &Axis, series: &Series, bottom: f64) {
    let whole = (series.until_ns - series.from_ns) / SECOND;
    let step = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600].into_iter().find(|step| whole / step <= 12).unwrap_or(1_800);
    for second in (0..=whole).step_by(step as usize) {
        let x = axis.x(series.from_ns + second * SECOND);
        let _ = write!(
            svg,
            r#"<path class="grid" d="M{x:.1} {}V{bottom:.1}"/><text class="tick" x="{x:.1}" y="{:.1}" text-anchor="middle">{second} s</text>"#,
            ANSWERS.0,
            bottom + 16.0
        );
    }
}

/// Requests per second, stacked by outcome.
fn answers(svg: &mut String, axis: &Axis, series: &Series) {
    let per_second = SECOND as f64 / series.width_ns as f64;
    let most = series.slices.iter().map(Slice::requests).max().unwrap_or(1).max(1) as f64;
    let (top, height) = ANSWERS;
    let _ = write!(
        svg,
        r#"<text class="lane" x="{LEFT}" y="{:.1}">answers a second</text><text class="tick" x="{:.1}" y="{:.1}" text-anchor="end">{}</text>"#,
        top - 8.0,
        LEFT - 6.0,
        top + 8.0,
        count((most * per_second) as usize)
    );
    type Kind = (&'static str, fn(&Slice) -> usize);
    let kinds: [Kind; 4] = [
        ("acknowledged", |slice| slice.acknowledged),
        ("rejected", |slice| slice.rejected),
        ("refused", |slice| slice.refused),
        ("unknown", |slice| slice.unknown),
    ];
    for (place, slice) in series.slices.iter().enumerate() {
        let from = series.from_ns + place as u64 * series.width_ns;
        let (x, width) = (axis.x(from), axis.x(from + series.width_ns) - axis.x(from));
        let mut y = top + height;
        for (class, of) in kinds {
            let tall = of(slice) as f64 / most * height;
            y -= tall;
            if tall > 0.0 {
                let rate = count((of(slice) as f64 * per_second) as usize);
                let _ = write!(
                    svg,
                    r#"<rect class="{class}" x="{x:.1}" y="{y:.1}" width="{:.1}" height="{tall:.1}"><title>{rate} {class} a second</title></rect>"#,
                    (width - 0.6).max(0.6)
                );
            }
        }
    }
}

/// Latencies by the time of the request.
fn latencies(svg: &mut String, axis: &Axis, series: &Series) {
    let (top, height) = WAITS;
    let y = |ns: u64| {
        let decades = (ns as f64 / SHORTEST_NS).max(1.0).log10().min(DECADES);
        top + height - decades / DECADES * height
    };
    let _ = write!(
        svg,
        r#"<text class="lane" x="{LEFT}" y="{:.1}">from the first request to the answer</text>"#,
        top - 8.0
    );
    for (ns, label) in
        [(1_000_000, "1 ms"), (10_000_000, "10 ms"), (100_000_000, "100 ms"), (SECOND, "1 s"), (10 * SECOND, "10 s")]
    {
        let _ = write!(
            svg,
            r#"<path class="grid" d="M{LEFT} {y:.1}H{:.1}"/><text class="tick" x="{:.1}" y="{:.1}" text-anchor="end">{label}</text>"#,
            WIDTH - RIGHT,
            LEFT - 6.0,
            y(ns) + 4.0,
            y = y(ns)
        );
    }
    for (class, hundredth, name) in [("longest", 100, "the longest"), ("p99", 99, "p99"), ("p50", 50, "the middle")] {
        let mut path = String::new();
        let mut is_down = false;
        for (place, slice) in series.slices.iter().enumerate() {
            let middle = series.from_ns + place as u64 * series.width_ns + series.width_ns / 2;
            match slice.latency_percentile_ns(hundredth) {
                Some(wait) => {
                    let _ = write!(path, "{}{:.1} {:.1}", if is_down { 'L' } else { 'M' }, axis.x(middle), y(wait));
                    is_down = true;
                }
                None => is_down = false,
            }
        }
        let _ = write!(svg, r#"<path class="wait {class}" d="{path}"><title>{name}</title></path>"#);
    }
}

/// A row for each node, with a mark for each probe.
fn progress_rows(svg: &mut String, axis: &Axis, history: &History, nodes: usize, top: f64) {
    let _ = write!(
        svg,
        r#"<text class="lane" x="{LEFT}" y="{:.1}">who sells: <tspan class="sells">ready and sold</tspan>, <tspan class="fails">ready but did not sell</tspan>, <tspan class="hides">sold but not ready</tspan>, <tspan class="out">neither</tspan>; progress is checked within the frames</text>"#,
        top - 8.0
    );
    for node in 1..=nodes {
        let y = top + ROW * (node - 1) as f64;
        let _ = write!(
            svg,
            r#"<text class="tick" x="{:.1}" y="{:.1}" text-anchor="end">node {node}</text>"#,
            LEFT - 6.0,
            y + 15.0
        );
        for probe in history.probes().filter(|probe| probe.node == node) {
            let class = match (probe.is_ready, probe.sold_ns) {
                (true, Some(_)) => "sells",
                (true, None) => "fails",
                (false, Some(_)) => "hides",
                (false, None) => "out",
            };
            let x = axis.x(probe.sent_ns);
            let width = axis.x(probe.sent_ns + PROBE_INTERVAL) - x;
            let _ = write!(
                svg,
                r#"<rect class="{class}" x="{x:.1}" y="{:.1}" width="{width:.1}" height="{:.1}"/>"#,
                y + 4.0,
                ROW - 8.0
            );
        }
    }
}

fn judged_frames(svg: &mut String, axis: &Axis, history: &History, top: f64, bottom: f64) {
    for period in history.fault_periods().filter_map(progress::judged_period) {
        let left = axis.x(period.start);
        let right = axis.x(period.end);
        let _ = write!(svg, r#"<path class="judged" d="M{left:.1} {top:.1}H{right:.1}V{bottom:.1}H{left:.1}Z"/>"#);
    }
}

/// A row for each node, with its faults.
fn node_rows(svg: &mut String, axis: &Axis, history: &History, fault_periods: &[&FaultPeriod], nodes: usize) {
    let _ = write!(
        svg,
        r#"<text class="lane" x="{LEFT}" y="{:.1}"><tspan>what was done to whom: </tspan><tspan class="word kill">killed</tspan>, <tspan class="word pause">paused</tspan>, <tspan class="word">network, disk or clock</tspan></text>"#,
        NODES - 8.0
    );
    for node in 1..=nodes {
        let y = NODES + ROW * (node - 1) as f64;
        let _ = write!(
            svg,
            r#"<text class="tick" x="{:.1}" y="{:.1}" text-anchor="end">node {node}</text><path class="life" d="M{LEFT} {:.1}H{:.1}"/>"#,
            LEFT - 6.0,
            y + 15.0,
            y + ROW / 2.0,
            WIDTH - RIGHT
        );
        for fault in fault_periods.iter().filter(|fault| fault.nodes.contains(&node)) {
            let (x, width) = x_range(axis, fault);
            let kind = fault.nemesis.split('-').next().unwrap_or_default();
            let _ = write!(
                svg,
                r#"<rect class="done {kind}" x="{x:.1}" y="{:.1}" width="{width:.1}" height="{:.1}" rx="2"><title>{}</title></rect>"#,
                y + 4.0,
                ROW - 8.0,
                escape(&label(axis, fault))
            );
        }
        for exit in history.process_exits().filter(|exit| exit.node == node) {
            let _ = write!(
                svg,
                r#"<circle class="death" cx="{:.1}" cy="{:.1}" r="5"><title>ended by itself: {}</title></circle>"#,
                axis.x(exit.at_ns),
                y + ROW / 2.0,
                escape(&exit.how)
            );
        }
    }
}
