//! `errors`: the recent errors of all nodes, by their cause.

use livedrop_proto::rest::now::ErrorCause;
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;

pub async fn run(context: &Context) -> Result<Exit, CommandError> {
    let errors = context
        .signed_in("the errors cannot be listed", async |client| client.call(op::ListErrors::new()).await)
        .await?;
    if errors.causes.is_empty() && context.output.is_table() {
        print_note("no errors in the last day, as far as the node knows");
    } else {
        let rows = errors.causes.iter().map(row).collect();
        context.output.list(&errors, &["LAST", "COUNT", "SERVICE", "NODES", "NEWEST ID", "CAUSE"], rows)?;
    }

    if !errors.unknown_nodes.is_empty() {
        print_note(&format!("the newest errors of node {} are not known", errors.unknown_nodes.join(", ")));
    }
    Ok(Exit::Ok)
}

fn row(cause: &ErrorCause) -> Vec<String> {
    let said = match &cause.reason {
        Some(reason) => format!("{}: {reason}", cause.message),
        None => cause.message.clone(),
    };
    vec![
        format!("{:.0}", cause.last_at.timestamp()),
        cause.count.to_string(),
        cause.component.clone(),
        cause.nodes.join(","),
        cause.correlation_ids.first().cloned().unwrap_or_default(),
        said,
    ]
}
