//! `now`: the figures of the operator's page *Now*.

use clap::Args;
use livedrop_proto::rest::cluster::NodeRole;
use livedrop_proto::rest::now::{NodeNow, Now, NowQuery, ServiceLoad};
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::Output;
use super::trace::format_duration;

const UNKNOWN: &str = "-";

#[derive(Debug, Args)]
pub struct NowArgs {
    /// How far back the totals and events go
    #[arg(long, default_value = "2m", value_parser = ["2m", "15m", "1h"])]
    range: String,
}

pub async fn run(context: &Context, args: NowArgs) -> Result<Exit, CommandError> {
    let query = NowQuery::builder().range(&args.range).build();
    let now = context
        .signed_in("the figures cannot be shown", async |client| {
            client.call(op::ReadNow::new().with_query(query.clone())).await
        })
        .await?;
    if context.output.is_table() {
        print_tables(context.output, &now, &args.range)?;
    } else {
        context.output.json(&now)?;
    }
    Ok(Exit::Ok)
}

fn print_tables(output: Output, now: &Now, range: &str) -> std::io::Result<()> {
    let Now { status, totals, incomplete, .. } = now;
    output.text(&format!("{}\n{}. {}", status.headline, status.summary, status.advice))?;

    let table = |header: &[&str], rows: Vec<Vec<String>>| {
        if rows.is_empty() {
            return Ok(());
        }
        output.text("")?;
        output.list(&(), header, rows)
    };
    let totals_row = vec![
        range.to_owned(),
        count(totals.reserved, incomplete.orders),
        count(totals.paid, incomplete.orders),
        count(totals.errors, incomplete.errors),
        count(totals.visitors, incomplete.visitors),
        known(totals.purchase_p99_micros.map(format_duration)),
    ];
    let mark = if incomplete.last_minute { " (INCOMPLETE)" } else { "" };
    table(&["LAST", "RESERVED", "PAID", "ERRORS", "VISITORS NOW", &format!("PURCHASES P99{mark}")], vec![totals_row])?;
    table(&["NODE", "ROLE", "STATE", "VISITORS", "CPU", "ALARMS"], now.nodes.iter().map(node_row).collect())?;

    let services = now.services.iter().chain([&now.rest]).map(service_row).collect();
    table(
        &[&format!("SERVICE, LAST MINUTE{mark}"), "SHARE OF CPU", "PER SECOND", "P99", "ERRORS", "WAITING"],
        services,
    )?;

    let mut drops = Vec::new();
    for drop in &now.drops {
        let mut row = vec![drop.id.clone(), drop.name.clone()];
        row.extend([drop.sold, drop.held, drop.available].map(|units| units.to_string()));
        row.push(count(Some(drop.visitors), incomplete.visitors_by_drop));
        drops.push(row);
    }
    table(&["DROP", "NAME", "SOLD", "HELD", "LEFT", "VISITORS"], drops)?;
    table(&["AT", "EVENT"], now.events.iter().map(|event| vec![event.at.to_string(), event.text.clone()]).collect())
}

fn node_row(node: &NodeNow) -> Vec<String> {
    let role = node.role.map(|role| match role {
        NodeRole::Leader => "leader",
        NodeRole::Follower => "follower",
        NodeRole::Learner => "learner",
    });
    let state = match node.silent_seconds {
        Some(seconds) => format!("silent for {seconds} s"),
        None if node.is_full == Some(true) => "full".to_owned(),
        None => node.state.replace('_', " "),
    };
    let cpu = node.cpu_percent.map(|percent| format!("{percent:.0} %"));
    vec![node.id.clone(), known(role), state, known(node.visitors), known(cpu), node.alarms.join("; ")]
}

fn service_row(service: &ServiceLoad) -> Vec<String> {
    let queues = service
        .waiting
        .iter()
        .map(|it| format!("{}: {}{} for {} s", it.queue, it.qualifier(), it.count, it.oldest_seconds));
    vec![
        service.component.clone(),
        format!("{:.0} %", service.cpu_share_percent),
        format!("{:.1}", service.requests_per_second),
        known(service.p99_micros.map(format_duration)),
        service.errors.to_string(),
        queues.collect::<Vec<_>>().join(", "),
    ]
}

fn count(figure: Option<u64>, is_incomplete: bool) -> String {
    match figure {
        Some(count) if is_incomplete => format!("at least {count}"),
        _ => known(figure),
    }
}

fn known(figure: Option<impl ToString>) -> String {
    figure.map_or(UNKNOWN.to_owned(), |figure| figure.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_count_is_exact_marked_or_unknown() {
        assert_eq!([count(Some(77), false), count(Some(77), true), count(None, true)], ["77", "at least 77", "-"]);
    }
}
