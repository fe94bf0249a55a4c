//! `payments retry` and `payments settle`

use clap::{Args, ValueEnum};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::payments::{PaymentOutcome, PaymentSettlement};

use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, Exit};
use crate::ctl::{order, prompt};

#[derive(Debug, Args)]
pub struct RetryArgs {
    /// The order's id
    id: String,
}

#[derive(Debug, Args)]
pub struct SettleArgs {
    /// The order's id
    id: String,
    /// What Stripe's dashboard shows
    outcome: Outcome,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum Outcome {
    Charged,
    NotCharged,
    DisputeWon,
    DisputeLost,
}

pub async fn retry(context: &Context, RetryArgs { id }: RetryArgs) -> Result<Exit, CommandError> {
    prompt::confirm(
        context,
        &format!("Refund {id} through the gateway? The buyer must not have been paid in another way."),
    )?;

    let what = format!("the refund of {id} cannot be retried");
    let answer =
        context.signed_in(&what, async |client| client.call(op::RetryRefunds::new(&id)).answer().await).await?;
    order::show(context, &answer.body)?;
    Ok(Exit::Ok)
}

pub async fn settle(context: &Context, SettleArgs { id, outcome }: SettleArgs) -> Result<Exit, CommandError> {
    let (outcome, effect) = match outcome {
        Outcome::Charged => (PaymentOutcome::Charged, "was charged, and is owed a refund"),
        Outcome::NotCharged => (PaymentOutcome::NotCharged, "was not charged"),
        Outcome::DisputeWon => (PaymentOutcome::DisputeWon, "got no money back from their bank"),
        Outcome::DisputeLost => (PaymentOutcome::DisputeLost, "got all money back from their bank"),
    };
    prompt::confirm(context, &format!("Record for good that the buyer of {id} {effect}?"))?;

    let what = format!("the payment of {id} cannot be settled");
    let changed = context
        .signed_in(&what, async |client| {
            client.call(op::SettlePayment::new(&id, PaymentSettlement::builder().outcome(outcome).build())).await
        })
        .await?;
    order::show(context, &changed)?;
    Ok(Exit::Ok)
}
