//! Runs long operations: prints their progress, and retries them after a disconnect. A retry resumes where the
//! operation was interrupted.

use std::time::{Duration, Instant};

use livedrop_proto::operate as pb;
use serde::Serialize;
use tonic::{Code, Status, Streaming};

use super::start_command::{NewNode, StartInstructions, start_instructions};
use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, Exit};
use crate::ctl::output::print_note;
use crate::ctl::peers::{PeerArgs, command_error};
use crate::peer_client::{OperateError, Wire};

/// How long an operation is retried without making progress.
const RETRY_TIMEOUT: Duration = Duration::from_secs(30);
const RETRY_DELAY: Duration = Duration::from_millis(300);

/// One line of progress, as `-o json` shows it; 64-bit numbers are strings.
#[derive(Serialize)]
struct Step<'a> {
    text: &'a str,
    node: String,
    /// Since the first attempt, including retries.
    elapsed_ms: u64,
    done: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    start: Option<StartInstructions>,
}

/// Runs an operation to its end. `call` gets the id of the node that it is about, once that is known.
pub async fn run_operation(
    context: &Context,
    reach: &PeerArgs,
    what: &str,
    new_node: NewNode<'_>,
    call: impl AsyncFn(Wire, u64) -> Result<Streaming<pb::Progress>, Status>,
) -> Result<Exit, CommandError> {
    let outcome = try_operation(context, reach, what, new_node, call).await?;
    outcome.map(|()| Exit::Ok).map_err(|error| command_error(&error, what))
}

/// As [`run_operation`], but returns the nodes' last error as it is.
pub async fn try_operation(
    context: &Context,
    reach: &PeerArgs,
    what: &str,
    new_node: NewNode<'_>,
    call: impl AsyncFn(Wire, u64) -> Result<Streaming<pb::Progress>, Status>,
) -> Result<Result<(), OperateError>, CommandError> {
    let (began, mut last_progress, mut node) = (Instant::now(), Instant::now(), 0);
    let mut attempt = 0;
    loop {
        let result = reach.try_call_in_turn(context, what, attempt, async |wire| call(wire, node).await).await?;
        let error = match result {
            Err(error) => error,
            Ok(mut steps) => loop {
                match steps.message().await {
                    Ok(Some(step)) => {
                        (last_progress, node) = (Instant::now(), step.node_id);
                        show(context, &step, began, new_node)?;
                        if step.done {
                            return Ok(Ok(()));
                        }
                    }
                    Ok(None) => break stream_error(Status::unavailable("the node has stopped")),
                    Err(status) => break stream_error(status),
                }
            },
        };
        let retry = matches!(error.code(), Code::Unavailable | Code::Unknown | Code::Cancelled | Code::Internal);
        // A join token is known to one node only, which may be temporarily unreachable.
        let retry = retry || node != 0 && error.code() == Code::Unauthenticated;
        if !retry || last_progress.elapsed() > RETRY_TIMEOUT {
            return Ok(Err(error));
        }
        print_note(&format!("{:>6.1} s  {error}", began.elapsed().as_secs_f64()));
        tokio::time::sleep(RETRY_DELAY).await;
        attempt += 1;
    }
}

fn stream_error(status: Status) -> OperateError {
    OperateError::Refused { address: "the node".to_owned(), status: Box::new(status) }
}

/// Progress goes to standard error; the start command and the result go to standard output.
fn show(context: &Context, step: &pb::Progress, began: Instant, new_node: NewNode<'_>) -> Result<(), CommandError> {
    let folder = context.certificates_folder.as_deref();
    let start = step.invitation.as_ref().map(|invitation| start_instructions(folder, invitation, new_node));
    if !context.output.is_table() {
        let elapsed_ms = began.elapsed().as_millis() as u64;
        let line = Step { text: &step.text, node: step.node_id.to_string(), elapsed_ms, done: step.done, start };
        context.output.text(&serde_json::to_string(&line).expect("the output can be serialized"))?;
        return Ok(());
    }
    let line = format!("{:>6.1} s  {}", began.elapsed().as_secs_f64(), step.text);
    if step.done {
        context.output.text(&line)?;
        return Ok(());
    }
    print_note(&line);
    if let Some(start) = start {
        let lines: String = start.lines().map(|line| format!("\n    {line}")).collect();
        context.output.text(&(lines + "\n"))?;
        if let Some(advice) = start.advice {
            print_note(advice);
        }
        print_note("");
    }
    Ok(())
}
