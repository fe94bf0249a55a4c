//! `payments self-test`: has a node try its Stripe calls in test mode, and prints each step.

use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use livedrop_proto::input::trim_invisible;
use livedrop_proto::rest::doctor::{FindingStatus, SelfTestKeys, SelfTestReport};
use livedrop_proto::rest::operations as op;

use crate::ctl::context::Context;
use crate::ctl::doctor::{exit_code, line};
use crate::ctl::error::{CommandError, Exit};
use crate::ctl::output::printable;
use crate::ctl::text_file;
use crate::{Client, Policy};

/// How long a node may take for all calls of Stripe.
const TEST_TIMEOUT: Duration = Duration::from_secs(300);
const WHAT: &str = "the self-test cannot run";

#[derive(Debug, Args)]
pub struct SelfTestArgs {
    /// A file with a secret key of Stripe's test mode, to use instead of the node's
    #[arg(long, value_name = "FILE")]
    key_file: Option<PathBuf>,
    /// The publishable key that belongs to it
    #[arg(long, value_name = "KEY")]
    publishable_key: Option<String>,
}

pub async fn run(context: &Context, args: SelfTestArgs) -> Result<Exit, CommandError> {
    let refuse = |why: String| {
        CommandError::new(Exit::Usage, WHAT, why, "put one secret key of Stripe's test mode (sk_test_…) into the file")
    };
    let read = |file: &PathBuf| {
        let text = text_file::read(file).map_err(|why| refuse(format!("{}: {why}", file.display())))?;
        // The node would refuse it too, but a live key should not travel for that.
        match trim_invisible(&text) {
            key if key.contains("_test_") => Ok(key.to_owned()),
            _ => Err(refuse(format!("{} has no test key, and live keys are never used", file.display()))),
        }
    };
    let secret_key = args.key_file.as_ref().map(read).transpose()?;
    let keys = SelfTestKeys::builder().maybe_secret_key(secret_key).maybe_publishable_key(args.publishable_key).build();
    let test = async |client: Client| {
        let client = client.with_policy(Policy::never());
        client.call(op::RunPaymentsSelfTest::new(keys.clone())).timeout(TEST_TIMEOUT).await
    };
    let report = context.signed_in(WHAT, test).await?;
    if context.output.is_table() {
        context.output.text(&printable(&render(&report)))?;
    } else {
        context.output.json(&report)?;
    }
    Ok(exit_code(report.status))
}

fn render(report: &SelfTestReport) -> String {
    let mut text = String::new();
    for step in &report.steps {
        let request = step.request_id.as_ref().map(|id| format!(" [{id}]")).unwrap_or_default();
        text += &line(step.status, &step.title, &format!("{}{request}", step.message), step.advice.as_deref());
    }
    text + match report.status {
        FindingStatus::Ok => "\nNo problems found.",
        FindingStatus::Error => "\nThe self-test has failed.",
        _ => "\nThe self-test is incomplete.",
    }
}
