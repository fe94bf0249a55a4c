//! The purchases of one connection.

use livedrop_proto::rest::problem::code;

use super::super::connection::Connection;
use super::super::http_client::Response;
use super::Purchases;
use super::keys::{Outcome, RequestTemplates, digest};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum NextStep {
    GoOn,
    LimitReached,
    /// All further requests would get the same response: sold out, or the request is invalid.
    Stop,
}

/// Buys until the time is over or nothing is left, and returns the outcome of each key, in order.
pub async fn buy(mut connection: Connection, purchases: &Purchases) -> Vec<Outcome> {
    let requests = RequestTemplates::new(purchases);
    let mut outcomes = Vec::new();
    let mut limits_in_a_row = 0;
    while let Some(began) = connection.due(outcomes.len()).await {
        let (outcome, next) = settle(&mut connection, purchases, &requests, outcomes.len()).await;
        if let Outcome::Acknowledged(_) = outcome {
            connection.record_success(began);
        }
        outcomes.push(outcome);
        limits_in_a_row = if next == NextStep::LimitReached { limits_in_a_row + 1 } else { 0 };
        if next == NextStep::Stop || limits_in_a_row >= purchases.tokens.len() {
            break;
        }
    }
    outcomes
}

/// Repeats all requests of a connection whose outcome is unknown, after the load has ended. Returns their number.
pub async fn settle_unknown(mut connection: Connection, purchases: &Purchases, outcomes: &mut [Outcome]) -> usize {
    let requests = RequestTemplates::new(purchases);
    let mut unknown = 0;
    for (sequence, outcome) in outcomes.iter_mut().enumerate() {
        if *outcome == Outcome::Unknown {
            unknown += 1;
            *outcome = settle(&mut connection, purchases, &requests, sequence).await.0;
        }
    }
    unknown
}

/// Makes one purchase, and also returns the id of its order.
pub async fn buy_once(
    connection: &mut Connection,
    purchases: &Purchases,
    requests: &RequestTemplates,
    sequence: usize,
) -> (Outcome, Option<String>) {
    let number = connection.number;
    let write = |buffer: &mut Vec<u8>, target| requests.write_purchase(buffer, purchases, target, number, sequence);
    let judge = |reply: &Response<'_>, code: &str| {
        let id = reply.is_success().then(|| String::from_utf8_lossy(order_id(reply)).into_owned());
        (interpret(reply, code).0, id)
    };
    connection.request_until_settled(write, judge).await.unwrap_or((Outcome::Unknown, None))
}

/// Repeats a request until its outcome is known, or leaves it to the audit.
async fn settle(
    connection: &mut Connection,
    purchases: &Purchases,
    requests: &RequestTemplates,
    sequence: usize,
) -> (Outcome, NextStep) {
    let number = connection.number;
    let write = |buffer: &mut Vec<u8>, target| requests.write_purchase(buffer, purchases, target, number, sequence);
    connection.request_until_settled(write, interpret).await.unwrap_or((Outcome::Unknown, NextStep::GoOn))
}

fn order_id<'a>(reply: &Response<'a>) -> &'a [u8] {
    reply.location.rsplit(|byte| *byte == b'/').next().unwrap_or_default()
}

fn interpret(reply: &Response<'_>, code: &str) -> (Outcome, NextStep) {
    if reply.is_success() {
        return (Outcome::Acknowledged(digest(order_id(reply))), NextStep::GoOn);
    }
    (Outcome::Refused, if code == code::LIMIT_REACHED { NextStep::LimitReached } else { NextStep::Stop })
}
