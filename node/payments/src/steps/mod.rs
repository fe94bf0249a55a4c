//! Determines the next gateway call for a payment, and what its response means for the log. One call at a time:
//!
//! | stage | gateway call | reported to the log |
//! |---|---|---|
//! | creating | create the payment, unconfirmed | its id, refused, unknown |
//! | confirming | confirm it (after a delay or on a new leader: retrieve it first) | succeeded, declined, action required, unknown |
//! | acting, unknown | retrieve it | its state |
//! | cancelling, abandoned | retrieve it, then cancel it | cancelled, or succeeded after all |
//! | charged, with an open refund | list the refunds, then refund | done, or failed permanently |
//! | the same, disputed | retrieve the dispute | its state |
//! | any | one that finds a payment of the test mode, with a key for real money | cancelled, or the refund is done |
//!
//! Idempotency keys are derived from the order and the attempt number in the log, so every leader uses the same ones. A
//! gateway repeats its first response to a key, even an error, so the result of a call is queried without a key.
//! Cancelling is idempotent by itself, and each attempt uses a new key.

use std::time::Duration;

use livedrop_domain::books::payments::{
    self, Command, Dispute, ExternalRefund, GATEWAY_ERROR, Obstacle, Outcome, Payment, Refund, RefundOutcome, Report,
    ReportDispute, ReportExternalRefunds, ReportRefund, ReportStall, Stage,
};
use livedrop_domain::checking::fault_injection::{self, Bug};

use super::gateway::{self, Charge, Gateway, GatewayError, Goods, Intent, IntentState, RefundRequest, RefundState};
use livedrop_consensus::backoff::random_u32;
use livedrop_telemetry::{FREQUENT, UNLISTED};

/// The longest delay between attempts of a refund that the gateway refuses.
const REFUND_RETRY_MAX: Duration = Duration::from_secs(3_600);
/// How often a disputed payment is polled; banks take weeks to decide.
const DISPUTE_POLL_INTERVAL: Duration = Duration::from_secs(3_600);
/// How often a payment is looked for that the gateway does not know, once its units are released or sold.
const NOT_FOUND_POLL_INTERVAL: Duration = Duration::from_secs(3_600);

/// The decline code when the creator's account cannot be charged.
pub const SELLER_UNAVAILABLE: &str = "seller_unavailable";

/// The result of one step.
#[derive(Debug)]
pub enum Step {
    /// Report this to the log.
    Report(Command),
    /// Report this to the log and continue after the usual delay, or after at least this long.
    ReportAndWait(Command, Duration),
    /// Nothing new: retry later.
    Retry,
    /// Nothing new, and nothing is expected for this long.
    RetryAfter(Duration),
    /// The gateway does not know the payment, and an operator has to look. Retry after at least this long.
    NotFound(Duration),
    /// The shop has no access to the creator's account.
    AccountRefused,
    /// A refund is pending, as it is while the account lacks the funds.
    RefundPending,
    /// The payment no longer needs the gateway.
    Done,
}

/// Performs the next gateway call. `just_reported` means that this worker has just written the intent to the log, so no
/// other leader can have acted on it.
pub async fn next_step(gateway: &dyn Gateway, payment: &Payment, just_reported: bool) -> Step {
    match payment.stage {
        Stage::Creating => create(gateway, payment, None).await,
        Stage::Confirming if just_reported => confirm(gateway, payment).await,
        Stage::Confirming => confirm_if_unconfirmed(gateway, payment).await,
        // The buyer has not even seen the bank's question.
        Stage::RequiresAction if just_reported => Step::Retry,
        Stage::RequiresAction | Stage::Unknown => poll(gateway, payment).await,
        Stage::Cancelling | Stage::Abandoned => cancel(gateway, payment).await,
        Stage::Charged => match payment.next_due_refund() {
            Some(refund) => issue_refund(gateway, payment, refund).await,
            None => Step::Done,
        },
        Stage::Closed | Stage::Declined => Step::Done,
    }
}

pub(super) async fn create(gateway: &dyn Gateway, payment: &Payment, goods: Option<&Goods>) -> Step {
    after_creation(payment, request_creation(gateway, payment, goods).await)
}

pub(super) async fn request_creation(
    gateway: &dyn Gateway,
    payment: &Payment,
    goods: Option<&Goods>,
) -> Result<Intent, GatewayError> {
    let key = idempotency_key(payment, "create");
    match goods {
        Some(goods) => gateway.create_for(&key, &charge(payment), goods).await,
        None => gateway.create(&key, &charge(payment)).await,
    }
}

pub(super) fn after_creation(payment: &Payment, created: Result<Intent, GatewayError>) -> Step {
    match created {
        Ok(intent) => Step::Report(report(payment, Outcome::Created { intent_id: intent.id })),
        Err(GatewayError::Refused { code }) => {
            Step::Report(report(payment, Outcome::Refused { code: refusal_code(payment, code) }))
        }
        Err(GatewayError::AccountRefused) => {
            Step::Report(report(payment, Outcome::Refused { code: SELLER_UNAVAILABLE.to_owned() }))
        }
        // Even if the payment was created, it is unconfirmed and charges nothing, so another one may be created.
        Err(GatewayError::Unknown(why) | GatewayError::KeySpent(why)) => {
            log_no_result(payment, "create", &GatewayError::Unknown(why));
            Step::ReportAndWait(report(payment, Outcome::Unknown), Duration::ZERO)
        }
        Err(error) => after_error(payment, "create", &error),
    }
}

async fn confirm(gateway: &dyn Gateway, payment: &Payment) -> Step {
    let Some(id) = intent_id(payment) else { return Step::Done };
    match gateway.confirm(&idempotency_key(payment, "confirm"), id, &charge(payment)).await {
        Ok(intent) => report_intent(payment, intent),
        // The payment is cancelled next, which determines its actual state.
        Err(GatewayError::Refused { code }) => {
            Step::Report(report(payment, Outcome::Declined { code: refusal_code(payment, code) }))
        }
        Err(GatewayError::AccountRefused) => {
            Step::Report(report(payment, Outcome::Declined { code: SELLER_UNAVAILABLE.to_owned() }))
        }
        Err(GatewayError::Unknown(why) | GatewayError::KeySpent(why)) => {
            tracing::info!(name: FREQUENT, order_id = %payment.order_id, why, "it is unknown whether the gateway has confirmed a payment");
            Step::ReportAndWait(report(payment, Outcome::Unknown), Duration::ZERO)
        }
        Err(error) => after_error(payment, "confirm", &error),
    }
}

/// The decline code of a request that the gateway has refused. Stripe reports what is wrong with a card as a state of the
/// payment, so a refusal is the shop's problem unless the buyer can avoid it.
pub(super) fn refusal_code(payment: &Payment, code: String) -> String {
    let is_for_buyer = match code.as_str() {
        // With a longer list, this may be the limit of a method that the buyer has not chosen.
        "amount_too_large" => payment.listed() == payments::Methods::CARDS,
        payments::METHOD_NOT_OFFERED | "card_declined" => true,
        _ => false,
    };
    if is_for_buyer || payment.gateway == payments::Gateway::Sandbox {
        return code;
    }

    let order_id = payment.order_id;
    let message = "the gateway refused a payment, but did not decline its card";
    if code == "resource_missing" {
        // Only Stripe's response says what is missing, and it was listed unless the buyer had made that up.
        tracing::warn!(name: UNLISTED, %order_id, code, "{message}");
    } else {
        tracing::warn!(%order_id, code, "{message}");
    }
    GATEWAY_ERROR.to_owned()
}

/// Another leader, or an earlier attempt, may have confirmed it.
async fn confirm_if_unconfirmed(gateway: &dyn Gateway, payment: &Payment) -> Step {
    let Some(id) = intent_id(payment) else { return Step::Done };
    match gateway.retrieve(id, &charge(payment)).await {
        Ok(Intent { state: IntentState::NotConfirmed, .. }) => confirm(gateway, payment).await,
        Ok(intent) => report_intent(payment, intent),
        Err(error) => after_error(payment, "retrieve", &error),
    }
}

async fn poll(gateway: &dyn Gateway, payment: &Payment) -> Step {
    let Some(id) = intent_id(payment) else { return Step::Done };
    let charge = charge(payment);
    let read = match payment.stage {
        Stage::RequiresAction => gateway.poll(id, &charge),
        _ => gateway.retrieve(id, &charge),
    };
    match read.await {
        Ok(Intent { state: IntentState::ActionRequired { .. }, .. }) if payment.stage == Stage::RequiresAction => {
            Step::Retry
        }
        Ok(Intent { state: IntentState::Processing, .. }) if payment.stage == Stage::Unknown => Step::Retry,
        Ok(intent) => report_intent(payment, intent),
        Err(error) => after_error(payment, "retrieve", &error),
    }
}

async fn cancel(gateway: &dyn Gateway, payment: &Payment) -> Step {
    let Some(id) = intent_id(payment) else { return Step::Report(report(payment, Outcome::Canceled)) };
    let charge = charge(payment);
    let seen = match gateway.retrieve(id, &charge).await {
        Ok(Intent {
            state: IntentState::NotConfirmed | IntentState::ActionRequired { .. } | IntentState::Declined { .. },
            ..
        }) => {
            let key = format!("ld:{}:cancel:{}:{:08x}", payment.order_id, payment.attempt, random_u32());
            gateway.cancel(&key, id, &charge).await
        }
        seen => seen,
    };
    match seen {
        Ok(Intent { state: state @ (IntentState::Canceled | IntentState::Succeeded), .. }) => {
            Step::Report(report(payment, outcome(state)))
        }
        Ok(_) => Step::Retry,
        Err(error) => after_error(payment, "cancel", &error),
    }
}

async fn issue_refund(gateway: &dyn Gateway, payment: &Payment, refund: &Refund) -> Step {
    if fault_injection::is_active(Bug::RefundNotAsked) {
        return Step::Report(report_refund(payment, refund, RefundOutcome::Done { refund_id: "re_0".to_owned() }));
    }
    let Some(id) = intent_id(payment) else { return Step::Done };
    if payment.dispute == Some(Dispute::Open) {
        return wait_for_dispute(gateway, payment).await;
    }
    // Idempotency keys expire, and a retry may come later than that, so the existing refunds are listed first.
    match gateway.refunds(id, payment.amount).await {
        Ok(listed) => {
            // All due refunds are pending then, and any of them may end first.
            if refund.pending_since.is_some() {
                let mut awaited = counterparts(&listed, payment).into_iter();
                let has_ended = |(own, seen): &(&Refund, gateway::Refund)| {
                    !own.is_undeliverable() && seen.state != RefundState::Pending
                };
                if let Some((own, seen)) = awaited.find(has_ended) {
                    return report_listed_refund(payment, own, seen);
                }
            }
            if let Some(seen) = find_counterpart(&listed, payment, refund) {
                return report_listed_refund(payment, refund, seen.clone());
            }
            // The gateway has listed it before, so it must not be made again.
            if refund.refund_id.is_some() {
                return Step::Retry;
            }
        }
        Err(error) => return after_error(payment, "list refunds", &error),
    }
    let Refund { number, attempt, amount, .. } = *refund;
    let (order_id, returns_fee) = (payment.order_id, payment.account().is_some() && payment.fee() > 0);
    let request = RefundRequest { order_id, number, attempt, charged: payment.amount, amount, returns_fee };
    let key = format!("ld:{}:refund:{number}:{attempt}", payment.order_id);
    match gateway.refund(&key, id, &request).await {
        Ok(seen) => report_listed_refund(payment, refund, seen),
        Err(GatewayError::Refused { code }) => match gateway.refunds(id, payment.amount).await {
            // Nothing of the charge is left. With less returned, the gateway has another reason, such as its balance.
            Ok(listed) if is_charge_returned(&listed, payment) => {
                tracing::warn!(
                    order_id = %payment.order_id,
                    number,
                    code,
                    "this refund was made manually at the gateway"
                );
                let refund_id = external_refund(&listed, payment).map_or_else(|| code.clone(), |seen| seen.id.clone());
                let own = listed.iter().filter(|seen| is_live(seen) && seen.number == Some(number));
                let manual = amount.saturating_sub(own.map(|seen| seen.amount).sum());
                Step::Report(report_refund(payment, refund, payment.refund_outcome(refund_id, manual)))
            }
            Ok(_) if code == "charge_disputed" => match wait_for_dispute(gateway, payment).await {
                // The bank has decided, but the gateway still repeats its old response to this key. Or it refuses to
                // refund what the bank has left to the shop.
                Step::RetryAfter(_) if payment.dispute.is_some() => report_failed_refund(payment, refund, code),
                step => step,
            },
            Ok(listed) => match rest_after_manual_refunds(&listed, payment, refund) {
                Some(amount) => refund_rest(gateway, payment, refund, RefundRequest { amount, ..request }).await,
                None => report_failed_refund(payment, refund, code),
            },
            Err(error) => after_error(payment, "list refunds", &error),
        },
        // The call under this key is over. If the refund is not listed it was not made, and continues under the next
        // key.
        Err(GatewayError::KeySpent(_)) => match gateway.refunds(id, payment.amount).await {
            Ok(listed) => match find_listed(&listed, payment, refund) {
                Some(seen) => report_listed_refund(payment, refund, seen.clone()),
                None => report_failed_refund(payment, refund, "gateway_error".to_owned()),
            },
            Err(error) => after_error(payment, "list refunds", &error),
        },
        Err(error) => after_error(payment, "refund", &error),
    }
}

/// Refunds what manual refunds at the gateway have left. If the answer is lost, the next attempt finds that all money
/// was returned.
async fn refund_rest(gateway: &dyn Gateway, payment: &Payment, refund: &Refund, request: RefundRequest) -> Step {
    let Some(id) = intent_id(payment) else { return Step::Done };
    // A key belongs to its amount.
    let key = format!("ld:{}:refund:{}:{}:rest", payment.order_id, refund.number, refund.attempt);
    tracing::warn!(
        order_id = %payment.order_id,
        number = refund.number,
        amount = request.amount,
        "a part of this refund was made manually at the gateway, and the rest follows"
    );
    match gateway.refund(&key, id, &request).await {
        Ok(seen) => report_listed_refund(payment, refund, seen),
        Err(GatewayError::Refused { code }) => report_failed_refund(payment, refund, code),
        Err(GatewayError::KeySpent(_)) => report_failed_refund(payment, refund, "gateway_error".to_owned()),
        Err(error) => after_error(payment, "refund the rest", &error),
    }
}

/// The charge is disputed: the bank decides about the money, and nothing may be refunded in parallel.
async fn wait_for_dispute(gateway: &dyn Gateway, payment: &Payment) -> Step {
    match dispute_update(gateway, payment).await {
        Ok(Some(Command::ReportDispute(update))) if update.from != Some(update.to) => {
            Step::Report(Command::ReportDispute(update))
        }
        Ok(_) => Step::RetryAfter(DISPUTE_POLL_INTERVAL),
        Err(error) => after_error(payment, "retrieve the dispute", &error),
    }
}

/// The change of a dispute that the log does not know yet.
pub async fn dispute_update(gateway: &dyn Gateway, payment: &Payment) -> Result<Option<Command>, GatewayError> {
    let Some(id) = intent_id(payment) else { return Ok(None) };
    let (order_id, from) = (payment.order_id, payment.dispute);
    let Some(seen) = gateway.dispute(id, payment.amount).await? else { return Ok(None) };
    let to = seen.state;
    let still_lost = still_lost(payment, seen);
    if from == Some(to) && still_lost.is_none() {
        return Ok(None);
    }

    let mut amount = seen.amount.filter(|amount| is_part(payment, *amount));
    if to == Dispute::Lost
        && let Some(disputed) = amount
    {
        // With what was refunded manually before, it may have been all that was left.
        let listed = gateway.refunds(id, payment.amount).await?;
        amount = amount.filter(|_| is_part(payment, disputed + uncounted_manual(&listed, payment)));
    }
    Ok(Some(Command::ReportDispute(ReportDispute { order_id, from, to, amount, still_lost })))
}

/// What the bank keeps of the money that the log counts as lost, if it has given some of that back. Stripe calls this a late
/// win (<https://docs.stripe.com/disputes/how-disputes-work>).
fn still_lost(payment: &Payment, seen: gateway::Dispute) -> Option<u64> {
    let latest = seen.amount.unwrap_or(payment.amount.amount);
    let (won, not_won) = if seen.state == Dispute::Won {
        (seen.earlier_won.saturating_add(latest), seen.earlier_not_won)
    } else {
        (seen.earlier_won, seen.earlier_not_won.saturating_add(latest))
    };

    // A loss is often recorded as all that was left, which can be more than its disputed amount.
    let still_lost = if not_won == 0 { 0 } else { not_won.max(payment.lost().saturating_sub(won)) };
    (still_lost < payment.lost()).then_some(still_lost)
}

/// Whether only a part of the money is disputed that the buyer has not got back yet. A little less is also all of it:
/// the bank may have converted the amount from another currency, at the rate of another day.
fn is_part(payment: &Payment, disputed: u64) -> bool {
    let left = payment.charged() - payment.refunded();
    disputed < left - left / 10
}

/// Whether the log has refunds for the whole charge, so that no other one can be recorded.
pub fn is_all_requested(payment: &Payment) -> bool {
    payment.refund_requested() == payment.charged()
}

/// What the log does not know about the refunds of a charge: those that were made at the gateway, and completed ones that
/// have failed since, as the buyer's bank may reject one later.
pub async fn refund_updates(gateway: &dyn Gateway, payment: &Payment) -> Result<Vec<Command>, GatewayError> {
    let Some(id) = intent_id(payment).filter(|_| payment.stage == Stage::Charged) else { return Ok(Vec::new()) };
    let listed = gateway.refunds(id, payment.amount).await?;
    let failed = payment.refunds.iter().filter(|refund| refund.done_at.is_some()).filter_map(|refund| {
        let seen = listed.iter().find(|seen| refund.refund_id.as_ref() == Some(&seen.id))?;
        let RefundState::Failed { code } = &seen.state else { return None };
        Some(report_refund(payment, refund, RefundOutcome::Failed { code: code.clone() }))
    });
    // The worker polls a pending refund ever more rarely, and one that was given up not at all.
    let is_slow = payment.account().is_some() || payment.stall.is_some();
    let mut found = Vec::new();
    for (refund, seen) in counterparts(&listed, payment) {
        if !is_slow && refund.pending_since.is_none() && !refund.is_undeliverable() {
            continue;
        }
        if seen.state == RefundState::Done {
            found.push(report_done_refund(payment, refund, &seen));
        } else if seen.state == RefundState::Pending && refund.given_up_for.is_some() {
            let Refund { number, attempt, .. } = *refund;
            let stall = ReportStall { order_id: payment.order_id, number, attempt, obstacle: Obstacle::Pending };
            found.push(Command::ReportStall(stall));
        }
    }
    // External refunds come first, since their report needs the unchanged payment.
    Ok(report_external_refunds(&listed, payment).into_iter().chain(failed).chain(found).collect())
}

/// Reports the refunds that the log neither knows nor waits for. They include those that the shop made after the backup
/// from which it was restored.
fn report_external_refunds(listed: &[gateway::Refund], payment: &Payment) -> Option<Command> {
    let awaited = counterparts(listed, payment);
    let is_awaited = |seen: &gateway::Refund| awaited.iter().any(|(_, other)| other.id == seen.id);
    let external = listed.iter().rev().filter(|seen| is_live(seen) && !is_known(seen, payment) && !is_awaited(seen));
    let refunds: Vec<_> = external
        .map(|seen| ExternalRefund {
            refund_id: seen.id.clone(),
            amount: seen.amount,
            is_done: seen.state == RefundState::Done,
        })
        .collect();
    let (order_id, version, known) = (payment.order_id, payment.version, payment.refunds.len() as u32);
    (!refunds.is_empty() && !is_all_requested(payment))
        .then_some(Command::ReportExternalRefunds(ReportExternalRefunds { order_id, version, known, refunds }))
}

/// Pairs the open refunds with what the gateway lists for them. One manual refund stands in for at most one of them.
fn counterparts<'a>(listed: &[gateway::Refund], payment: &'a Payment) -> Vec<(&'a Refund, gateway::Refund)> {
    let mut unclaimed = listed.to_vec();
    let mut pairs = Vec::new();
    for refund in payment.open_refunds() {
        if let Some(seen) = find_counterpart(&unclaimed, payment, refund).cloned() {
            unclaimed.retain(|other| other.id != seen.id);
            pairs.push((refund, seen));
        }
    }
    pairs
}

/// Finds what the gateway lists for an open refund.
fn find_counterpart<'a>(
    listed: &'a [gateway::Refund],
    payment: &Payment,
    refund: &Refund,
) -> Option<&'a gateway::Refund> {
    match &refund.refund_id {
        Some(id) => listed.iter().find(|seen| seen.id == *id),
        None => find_listed(listed, payment, refund).or_else(|| find_manual(listed, payment, refund)),
    }
}

/// Finds a requested refund in the gateway's list: one that is done or pending, else the latest attempt. A lost dispute
/// may have made it smaller since.
fn find_listed<'a>(listed: &'a [gateway::Refund], payment: &Payment, refund: &Refund) -> Option<&'a gateway::Refund> {
    let fits = |seen: &&gateway::Refund| {
        seen.number == Some(refund.number) && seen.amount >= refund.amount && !is_known(seen, payment)
    };
    let of_number = || listed.iter().filter(fits);
    let live = of_number().find(|seen| is_live(seen));
    live.or_else(|| of_number().find(|seen| seen.attempt == Some(refund.attempt)))
}

fn is_live(seen: &gateway::Refund) -> bool {
    !matches!(seen.state, RefundState::Failed { .. })
}

/// Finds a manual refund at the gateway that was made in place of this one: after it was requested, and of its amount.
/// An earlier one had another reason. When a refund was returned by the bank, it is unknown what followed,
/// unless the seller was then asked to pay it.
fn find_manual<'a>(listed: &'a [gateway::Refund], payment: &Payment, refund: &Refund) -> Option<&'a gateway::Refund> {
    // The gateway may return a late approval by itself, before the shop knows of it.
    let is_late_approval = payment.has_redirect() && payment.cancel_reason.is_some();
    let is_later =
        |seen: &gateway::Refund| seen.created_at.is_some_and(|at| is_late_approval || at >= refund.requested_at);
    let mut manual = listed.iter().filter(|seen| is_live(seen) && is_manual(seen, payment));
    let is_replaceable = refund.was_returned.is_none() || refund.is_undeliverable();
    manual.find(|seen| seen.amount == refund.amount && is_later(seen) && is_replaceable)
}

/// Whether the whole charge was refunded, by the gateway and by the buyer's bank.
fn is_charge_returned(listed: &[gateway::Refund], payment: &Payment) -> bool {
    let back: u64 = listed.iter().filter(|seen| seen.state == RefundState::Done).map(|seen| seen.amount).sum();
    back + payment.lost() >= payment.amount.amount
}

/// What is left of the charge for this refund, if that is less than its amount: a part was refunded manually.
fn rest_after_manual_refunds(listed: &[gateway::Refund], payment: &Payment, refund: &Refund) -> Option<u64> {
    let back = payment.refunded() + uncounted_manual(listed, payment);
    let left = payment.amount.amount.saturating_sub(back);
    (1..refund.amount).contains(&left).then_some(left)
}

/// The sum of the manual refunds, without what the log counts as refunded. It may count only a part of one: open refunds
/// had claimed the rest of the charge.
fn uncounted_manual(listed: &[gateway::Refund], payment: &Payment) -> u64 {
    listed.iter().filter(|seen| is_live(seen) && seen.number.is_none()).map(|seen| uncounted(seen, payment)).sum()
}

fn uncounted(seen: &gateway::Refund, payment: &Payment) -> u64 {
    let is_counted = |refund: &&Refund| refund.done_at.is_some() && refund.refund_id.as_ref() == Some(&seen.id);
    seen.amount.saturating_sub(payment.refunds.iter().filter(is_counted).map(|refund| refund.amount).sum())
}

/// A completed refund that the log does not count in full. Failed ones are left out: with such an id this refund would be
/// reported as failed again.
fn external_refund<'a>(listed: &'a [gateway::Refund], payment: &Payment) -> Option<&'a gateway::Refund> {
    listed.iter().find(|seen| seen.state == RefundState::Done && uncounted(seen, payment) > 0)
}

/// Whether a refund was made at the gateway and not by the shop. The log knows those that took the place of others.
fn is_manual(seen: &gateway::Refund, payment: &Payment) -> bool {
    seen.number.is_none() && !is_known(seen, payment)
}

fn is_known(seen: &gateway::Refund, payment: &Payment) -> bool {
    payment.refunds.iter().any(|refund| refund.refund_id.as_ref() == Some(&seen.id))
}

fn report_listed_refund(payment: &Payment, refund: &Refund, seen: gateway::Refund) -> Step {
    match seen.state {
        RefundState::Done => Step::Report(report_done_refund(payment, refund, &seen)),
        RefundState::Pending => Step::RefundPending,
        RefundState::Failed { code } => report_failed_refund(payment, refund, code),
    }
}

fn report_done_refund(payment: &Payment, refund: &Refund, seen: &gateway::Refund) -> Command {
    let by_shop = if seen.number.is_some() { seen.amount } else { 0 };
    report_refund(payment, refund, payment.refund_outcome(seen.id.clone(), refund.amount.saturating_sub(by_shop)))
}

/// The gateway will never complete it under this key. The refund is still owed, so it is retried under the next key,
/// with growing delays, until the state machine gives it up. One that was cancelled is not retried.
fn report_failed_refund(payment: &Payment, refund: &Refund, code: String) -> Step {
    let attempt = refund.attempt;
    tracing::warn!(
        order_id = %payment.order_id,
        number = refund.number,
        attempt,
        code,
        "a refund failed, and is retried unless it was cancelled or is given up"
    );
    let rest = Duration::from_secs(1 << attempt.min(12)).min(REFUND_RETRY_MAX);
    Step::ReportAndWait(report_refund(payment, refund, RefundOutcome::Failed { code }), rest)
}

fn report_intent(payment: &Payment, intent: Intent) -> Step {
    let unsettled = matches!(intent.state, IntentState::NotConfirmed | IntentState::Processing);
    let command = report(payment, outcome(intent.state));
    if unsettled { Step::ReportAndWait(command, Duration::ZERO) } else { Step::Report(command) }
}

/// The domain's outcome for a gateway state.
pub fn outcome(state: IntentState) -> Outcome {
    match state {
        IntentState::NotConfirmed => Outcome::NotConfirmed,
        IntentState::ActionRequired { url } => Outcome::ActionRequired { url },
        IntentState::Processing => Outcome::Processing,
        IntentState::Succeeded => Outcome::Succeeded,
        IntentState::Declined { code } => Outcome::Declined { code },
        IntentState::Canceled => Outcome::Canceled,
    }
}

/// The command that reports the result of the latest attempt.
pub fn report(payment: &Payment, result: Outcome) -> Command {
    Command::Report(Report { order_id: payment.order_id, attempt: payment.attempt, result })
}

fn report_refund(payment: &Payment, refund: &Refund, result: RefundOutcome) -> Command {
    let (order_id, number, attempt) = (payment.order_id, refund.number, refund.attempt);
    Command::ReportRefund(ReportRefund { order_id, number, attempt, result })
}

/// Logs why a call has no result. The sandbox fails only when a test card asks for it.
pub(super) fn log_no_result(payment: &Payment, call: &str, error: &GatewayError) {
    if payment.gateway == payments::Gateway::Stripe {
        tracing::warn!(name: FREQUENT, order_id = %payment.order_id, call, %error, "a call to Stripe has failed, and is retried");
    } else {
        tracing::debug!(order_id = %payment.order_id, call, %error, "a call of the gateway has no result");
    }
}

/// What follows when a call has no result.
fn after_error(payment: &Payment, call: &str, error: &GatewayError) -> Step {
    log_no_result(payment, call, error);
    match (error, payment.stage) {
        (GatewayError::TestPayment, _) => end_test_payment(payment),
        (GatewayError::AccountRefused, _) => Step::AccountRefused,
        // They hold no units, and only another key changes the answer.
        (GatewayError::NotFound, Stage::Abandoned | Stage::Charged) => Step::NotFound(NOT_FOUND_POLL_INTERVAL),
        (GatewayError::NotFound, _) => Step::NotFound(Duration::ZERO),
        _ => Step::Retry,
    }
}

/// Ends a payment that has moved no money, or its refund. That is certain, while one that the gateway does not know may
/// have been charged.
fn end_test_payment(payment: &Payment) -> Step {
    Step::Report(match payment.next_due_refund() {
        Some(refund) => report_refund(payment, refund, RefundOutcome::Done { refund_id: "test_mode".to_owned() }),
        None => report(payment, Outcome::Canceled),
    })
}

fn intent_id(payment: &Payment) -> Option<&str> {
    payment.intent_id.as_deref()
}

/// The charge of a payment.
pub fn charge(payment: &Payment) -> Charge {
    Charge {
        order_id: payment.order_id,
        amount: payment.amount,
        method: payment.method.clone(),
        application_fee: payment.account().map(|_| payment.fee()),
        methods: payment.listed(),
        filters_methods: payment.filters_list(),
        method_type: payment.method_type(),
        return_url: payment.return_url().map(str::to_owned),
    }
}

fn idempotency_key(payment: &Payment, call: &str) -> String {
    format!("ld:{}:{call}:{}", payment.order_id, payment.attempt)
}

#[cfg(test)]
mod tests;
