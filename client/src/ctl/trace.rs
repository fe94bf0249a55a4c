//! `trace`: the trace of a request, an order, an email or a webhook from all nodes, in chronological order.

use clap::Args;
use livedrop_proto::rest::admin::{Happened, Moment, MomentKind};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::parse_reference;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;

#[derive(Debug, Args)]
pub struct TraceArgs {
    /// A request's id (from an error, or the header `X-Request-Id`), an order's id or reference, an email's id, or a
    /// webhook's `evt_…`
    #[arg(value_name = "REQUEST_ID")]
    request_id: String,
}

/// Exits with 4 when no node has a trace: the request was fast and successful, or is too old.
pub async fn run(context: &Context, args: TraceArgs) -> Result<Exit, CommandError> {
    let TraceArgs { request_id } = args;
    let what = format!("the trace of {request_id} cannot be shown");
    let happened = context
        .signed_in(&what, async |client| client.call(op::TraceRequest::new(&request_id)).await)
        .await
        .map_err(|error| explain_missing(error, &request_id))?;
    let first_day = happened.moments.first().map_or("", day);
    let rows = happened.moments.iter().map(|moment| columns(moment, first_day)).collect();
    context.output.list(&happened, &["AT", "NODE", "TOOK", "WHAT", "DETAILS"], rows)?;
    if !happened.silent.is_empty() {
        print_note(&format!("no response from node {}: its part of the trace is missing", happened.silent.join(", ")));
    }
    if context.output.is_table() && !happened.moments.is_empty() {
        print_note(&summary(&happened));
    }
    Ok(if happened.moments.is_empty() { Exit::NotFound } else { Exit::Ok })
}

/// The usual advice blames the id, but most requests leave no trace.
fn explain_missing(error: CommandError, typed: &str) -> CommandError {
    let id = typed.trim_matches(|letter: char| !letter.is_ascii_alphanumeric());
    let is_order = id.to_ascii_lowercase().starts_with("ord_") || parse_reference(id).is_some();
    match error {
        CommandError::Report(report) if report.exit == Exit::NotFound && is_order => CommandError::new(
            Exit::NotFound,
            report.what,
            "no such order was found. An unpaid order without a recent payment attempt is found only by its id, `ord_…`",
            "check the spelling, or list the buyer's orders with `livedropctl order list --account ID`",
        ),
        CommandError::Report(report) if report.exit == Exit::NotFound => CommandError::new(
            Exit::NotFound,
            report.what,
            "no node has a record of it. A node keeps its latest failed and slow requests, and only until it restarts",
            "search the nodes' logs for the id (`journalctl -u livedropd`), or trace the order's number instead",
        ),
        other => other,
    }
}

fn day(moment: &Moment) -> &str {
    moment.at.split_once('T').map_or("", |(day, _)| day)
}

fn columns(moment: &Moment, first_day: &str) -> Vec<String> {
    let details: Vec<String> = moment.details.iter().map(|(name, value)| format!("{name}={value}")).collect();
    let what = match moment.kind {
        MomentKind::Line => format!("{} {}", moment.level.as_deref().unwrap_or_default(), moment.name),
        MomentKind::Span if moment.failed => format!("{} ✗", moment.name),
        MomentKind::Span => moment.name.clone(),
    };
    // The summary names the first day.
    let time =
        moment.at.split_once('T').filter(|(day, _)| *day == first_day).map_or(moment.at.as_str(), |(_, time)| time);
    vec![
        time.to_owned(),
        moment.node.clone(),
        moment.took_micros.map_or_else(String::new, format_duration),
        what,
        details.join(" "),
    ]
}

/// `830 µs`, `4.2 ms` or `1.31 s`.
pub(super) fn format_duration(micros: u64) -> String {
    match micros {
        0..1_000 => format!("{micros} µs"),
        1_000..1_000_000 => format!("{:.1} ms", micros as f64 / 1e3),
        _ => format!("{:.2} s", micros as f64 / 1e6),
    }
}

fn summary(happened: &Happened) -> String {
    let mut nodes: Vec<&str> = happened.moments.iter().map(|moment| moment.node.as_str()).collect();
    nodes.sort_unstable();
    nodes.dedup();
    let day = happened.moments.first().map_or("", day);
    let nodes = match &nodes[..] {
        [one] => format!("node {one}"),
        [more @ .., last] => format!("nodes {} and {last}", more.join(", ")),
        [] => String::new(),
    };
    format!("{} entries from {nodes}, {day} UTC", happened.moments.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn moment(node: &str, kind: MomentKind) -> Moment {
        Moment {
            at: "2026-11-24T02:03:04.000005Z".into(),
            node: node.into(),
            kind,
            name: "propose".into(),
            level: (kind == MomentKind::Line).then(|| "WARN".into()),
            took_micros: (kind == MomentKind::Span).then_some(4_200),
            failed: true,
            trace_id: None,
            span_id: None,
            parent_id: None,
            details: [("leader".to_owned(), "1".to_owned())].into(),
        }
    }

    #[test]
    fn a_trace_entry_is_one_row() {
        assert_eq!(
            columns(&moment("3", MomentKind::Span), "2026-11-24"),
            ["02:03:04.000005Z", "3", "4.2 ms", "propose ✗", "leader=1"]
        );
        assert_eq!(
            columns(&moment("3", MomentKind::Line), "2026-11-23"),
            ["2026-11-24T02:03:04.000005Z", "3", "", "WARN propose", "leader=1"]
        );
    }

    #[test]
    fn the_summary_names_each_node_once() {
        let moments = ["3", "1", "3"].map(|node| moment(node, MomentKind::Span)).into();
        let happened = Happened { moments, silent: vec![] };
        assert_eq!(summary(&happened), "3 entries from nodes 1 and 3, 2026-11-24 UTC");
    }
}
