//! Renders the report of a round as a self-contained HTML page.

pub mod ledger;
pub mod overview;
mod plot;
mod series;
mod text;

use std::fmt::Write;

use livedrop_harness::history::FaultEffect;

use crate::campaign::RoundResult;
use crate::checker::Verdict;
use series::{Series, fault_impacts, latencies};
use text::{count, duration, escape};

/// Number of time slices in the charts.
const SLICE_COUNT: usize = 150;
/// The maximum number of violations shown for a checker; the history has all.
const VIOLATIONS_MAX: usize = 20;

pub fn render(judged: &RoundResult) -> String {
    let RoundResult { round, commit, history, .. } = judged;
    let series = Series::of(history, SLICE_COUNT);
    let title = format!("{} · {} nodes", round.nemesis.name(), round.nodes);
    let mut page = head(&title);
    let (seal, class) = match judged.holds() {
        true => ("all checks passed", ""),
        false => ("some checks failed", " broken"),
    };
    let _ = write!(
        page,
        "<header><div><h1>{title}</h1><p class=soft>{} · commit {commit} · seed {}</p></div><div class=\"seal{class}\">{seal}</div></header>",
        escape(&summary(judged)),
        round.seed
    );
    figures(&mut page, judged);
    let _ = write!(page, "<div class=card>{}{LEGEND}</div>", plot::draw(history, &series, round));
    verdicts(&mut page, judged);
    faults(&mut page, judged);
    let _ = write!(
        page,
        "<h2>How to repeat it</h2><pre>{}</pre><p class=soft style=\"margin-top:8px\">In the same folder: history.jsonl, and the logs of all nodes.</p>",
        escape(&round.command())
    );
    page.push_str("</main></body></html>\n");
    page
}

/// The page up to the opening `<main>`.
pub fn head(title: &str) -> String {
    format!(
        "<!doctype html><html lang=en><head><meta charset=utf-8><meta name=viewport content=\"width=device-width\"><title>{title}</title><style>{}</style></head><body><main>",
        include_str!("style.css")
    )
}

const LEGEND: &str = "<div class=key>\
<span><i style=\"background:var(--good)\"></i>acknowledged; median latency</span>\
<span><i style=\"background:var(--blue)\"></i>p99</span>\
<span><i style=\"background:var(--grey)\"></i>rejected: sold out, limit</span>\
<span><i style=\"background:var(--amber)\"></i>refused before it was proposed</span>\
<span><i style=\"background:var(--bad)\"></i>fate unknown, asked again; the longest wait</span>\
<span><i style=\"background:var(--blow);opacity:.4\"></i>a fault</span></div>";

fn summary(judged: &RoundResult) -> String {
    let most = judged.round.rate;
    format!(
        "{} s of purchases through all nodes, about {most} per second, and small drops in addition",
        judged.round.duration.as_secs()
    )
}

fn figures(page: &mut String, judged: &RoundResult) {
    let history = &judged.history;
    let acknowledged = history.attempts().filter(|attempt| attempt.outcome.is_ok()).count();
    let requests = history.attempts().count() + history.live_stock_reads().count();
    let installed = history.fault_periods().filter(|fault| fault.effect == FaultEffect::Installed).count();
    let mut latencies: Vec<u64> = latencies(history).into_iter().map(|(_, wait)| wait).collect();
    latencies.sort_unstable();
    let wait = |hundredth: usize| {
        latencies.get(latencies.len().saturating_sub(1) * hundredth / 100).copied().unwrap_or_default()
    };
    let back = history.recoveries().filter_map(|it| Some(it.sold_ns?.saturating_sub(it.healed_ns))).max();
    let figures = [
        (count(requests), "requests"),
        (count(acknowledged), "purchases acknowledged"),
        (count(installed), "faults"),
        (duration(wait(50)), "median latency"),
        (duration(wait(99)), "99th percentile"),
        (duration(wait(100)), "maximum latency"),
        (back.map_or("never".to_owned(), duration), "until all nodes sell after the last fault"),
    ];
    page.push_str("<div class=figures>");
    for (figure, what) in figures {
        let _ = write!(page, "<div><b>{figure}</b><span>{what}</span></div>");
    }
    page.push_str("</div>");
}

fn verdicts(page: &mut String, judged: &RoundResult) {
    page.push_str("<h2>Checks</h2><div class=card><table>");
    for (name, verdict) in &judged.verdicts {
        let (mark, class) = if verdict.holds() { ("✓", "yes") } else { ("✗", "no") };
        let result = match verdict {
            Verdict::Holds { examined } => format!("{} examined", count(*examined)),
            Verdict::Unproven { why } => format!("not shown: {}", escape(why)),
            Verdict::Broken { violations } => {
                let shown = violations.iter().take(VIOLATIONS_MAX);
                let items: String = shown.map(|line| format!("<li>{}</li>", escape(line))).collect();
                format!("broken in {} places<ul>{items}</ul>", count(violations.len()))
            }
        };
        let _ =
            write!(page, "<tr><td class=\"mark {class}\">{mark}</td><td>{name}</td><td class=soft>{result}</td></tr>");
    }
    page.push_str("</table></div>");
}

fn faults(page: &mut String, judged: &RoundResult) {
    let history = &judged.history;
    let kinds = fault_impacts(history);
    if !kinds.is_empty() {
        page.push_str("<h2>Effect on buyers</h2><div class=card><table><tr><th>fault<th class=n>times<th class=n>acknowledged a second<th class=n>answered at once<th class=n>outage, p50<th class=n>longest</tr>");
        for (name, impact) in kinds {
            let seconds = impact.lasted_ns as f64 / 1e9;
            let silence =
                |hundredth: usize| duration(impact.outages_ns[(impact.outages_ns.len() - 1) * hundredth / 100]);
            let _ = write!(
                page,
                "<tr><td>{name}<td class=n>{}<td class=n>{}<td class=n>{} %<td class=n>{}<td class=n>{}</tr>",
                impact.times,
                count((impact.acknowledged as f64 / seconds) as usize),
                100 * impact.decided / impact.requests.max(1),
                silence(50),
                silence(100)
            );
        }
        page.push_str("</table></div>");
    }
    let others = history.fault_periods().filter_map(|fault| match &fault.effect {
        FaultEffect::Installed => None,
        FaultEffect::Skipped { why } => Some(format!("{} skipped: {why}", fault.nemesis)),
        FaultEffect::Indeterminate { why } => Some(format!("{} had no visible effect: {why}", fault.nemesis)),
    });
    let mut others: Vec<String> = others.collect();
    others.sort_unstable();
    others.dedup();
    for line in others {
        let _ = write!(page, "<p class=soft>{}</p>", escape(&line));
    }
}
