//! The figures of an opening, and whether what the visitors were told is true.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use livedrop_harness::workload::response_times::p99;
use serde_json::Value;

use super::visitor::{Outcome, Person, Told, email};
use super::{Parameters, Sale};
use crate::Report;

/// By how many standard deviations the strangers' wins may differ from their proportion. For 500 units that allows 41 to
/// 59 %.
const DEVIATIONS_MAX: f64 = 4.0;
/// The groups derive their times from the system's clock, each at another moment.
const CLOCK_SLACK: Duration = Duration::from_millis(20);

/// The target for the 99th percentile.
fn target(size: &Parameters) -> Option<Duration> {
    let seconds = match (size.sale.has_room(), size.kill_leader) {
        (_, false) => 2,
        (false, true) => return None,
        (true, true) => 4,
    };
    Some(Duration::from_secs(seconds))
}

/// `outcomes` are in the order of `people`. Returns the 99th percentile.
pub fn report_figures(
    people: &[Person],
    outcomes: &[Outcome],
    size: &Parameters,
    report: &mut Report,
) -> Result<Duration> {
    let visits = || people.iter().zip(outcomes);
    let wait = |(person, outcome): (&Person, &Outcome)| outcome.result_at.saturating_sub(person.presses_at);
    let waits: Vec<Duration> = visits().map(wait).collect();
    let start = if size.sale.has_room() { "opening" } else { "scheduled press" };
    report.add_percentiles(&format!("from the {start} to the result"), &waits);
    let mut by_result = BTreeMap::<_, Vec<Duration>>::new();
    for visit @ (person, outcome) in visits() {
        let who = if person.account_id.is_some() { "signed in" } else { "strangers" };
        let result = match outcome.told {
            Told::Order(_) => "an order",
            Told::SoldOut => "sold out",
            Told::Waiting => "a place on the waitlist",
            Told::Wrong(_) => "a wrong result",
        };
        by_result.entry((who, result)).or_default().push(wait(visit));
    }
    for ((who, result), waits) in by_result {
        report.add_percentiles(&format!("  {who}, {result}"), &waits);
    }
    report_winners(people, outcomes, size, report);
    let has_won =
        |(person, outcome): &(&Person, &Outcome)| person.account_id.is_none() && matches!(outcome.told, Told::Order(_));
    let (won, units) = (visits().filter(has_won).count() as f64, size.units as f64);
    report.add_line(format!("strangers got {won} of {units} units: {:.0} %", 100.0 * won / units));
    if let Sale::Race { .. } = size.sale {
        let delays: Vec<_> = visits().map(|(person, one)| one.sent_at.saturating_sub(person.presses_at)).collect();
        report.add_percentiles("the load was late in sending", &delays);
        let informed = outcomes.iter().filter(|outcome| outcome.saw_opening).count();
        report.add_line(format!("{informed} streams have reported the opening"));
    }
    let is_fair = (won - units / 2.0).abs() <= DEVIATIONS_MAX * units.sqrt() / 2.0;
    report.check_target(is_fair, "strangers have not won in proportion".to_owned());

    let resumed: u32 = outcomes.iter().map(|outcome| outcome.handshakes.resumed).sum();
    let full: u32 = outcomes.iter().map(|outcome| outcome.handshakes.full).sum();
    report.add_line(format!("TLS handshakes on the way to the result: {resumed} resumed, {full} full"));
    let count = |is_meant: fn(Option<u16>) -> bool| failures(outcomes).filter(|failure| is_meant(*failure)).count();
    report.add_line(format!(
        "responses with 5xx: {}, with 429: {}; failed connections: {}",
        count(|status| status >= Some(500)),
        count(|status| status == Some(429)),
        count(|status| status.is_none()),
    ));
    // A node sends 503 when it misses its deadline, which depends on the machine.
    let unavailable = count(|status| status == Some(503));
    report.check_target(size.kill_leader || unavailable == 0, format!("{unavailable} responses had status 503"));
    // The last connections of a full node serve no streams.
    let refused = outcomes.iter().filter(|outcome| outcome.was_stream_refused).count();
    let may_refuse = size.kill_leader || size.max_connections.is_some();
    report.add_line(format!("{refused} pages had to ask again for their stream"));
    report.check_target(may_refuse || refused == 0, format!("{refused} streams were refused"));
    let p99 = p99(waits)?;
    if let Some(limit) = target(size) {
        report.check_target(p99 <= limit, format!("results took {p99:.0?} (p99); the limit is {limit:?}"));
    }
    Ok(p99)
}

/// Winners have something to do and a timer running, so a room is to tell them first. Those of a race click while the opening
/// is still being announced, so they have no such target.
fn report_winners(people: &[Person], outcomes: &[Outcome], size: &Parameters, report: &mut Report) {
    let mut winners = Vec::new();
    let mut losers = Vec::new();
    for (person, outcome) in people.iter().zip(outcomes) {
        let wait = outcome.result_at.saturating_sub(person.presses_at);
        if matches!(outcome.told, Told::Order(_)) {
            winners.push(wait);
        } else {
            losers.push(wait);
        }
    }
    report.add_percentiles("all winners", &winners);
    report.add_percentiles("all losers", &losers);

    if size.sale.has_room() {
        report.check_target(median(winners) < median(losers), "winners were told later than losers".to_owned());
    }
}

fn median(mut waits: Vec<Duration>) -> Option<Duration> {
    waits.sort_unstable();
    waits.get(waits.len() / 2).copied()
}

fn failures(outcomes: &[Outcome]) -> impl Iterator<Item = Option<u16>> {
    outcomes.iter().flat_map(|outcome| outcome.failures.iter().copied())
}

/// Fails unless the orders are exactly those that the visitors were shown, and no request has failed without a reason.
pub fn check(people: &[Person], outcomes: &[Outcome], orders: &[Value], size: &Parameters) -> Result<()> {
    ensure!(outcomes.len() == people.len(), "{} of {} visitors have an outcome", outcomes.len(), people.len());
    let mut unclaimed: BTreeMap<_, _> = orders.iter().map(|order| (order["id"].as_str(), order)).collect();
    let sold_out_at = outcomes.iter().filter(|one| one.told == Told::SoldOut).map(|one| one.result_at).min();
    for (Person { number, account_id, .. }, outcome) in people.iter().zip(outcomes) {
        let id = match &outcome.told {
            Told::Order(id) => id,
            Told::SoldOut | Told::Waiting => continue,
            Told::Wrong(error) => bail!("visitor {number}: {error}"),
        };
        let order = unclaimed.remove(&Some(id.as_str()));
        let order = order.with_context(|| format!("visitor {number} was shown {id}, which is unknown or another's"))?;
        let is_own = match account_id {
            Some(account_id) => order["buyer_id"] == *account_id,
            None => order["buyer_email"] == email(*number),
        };
        ensure!(is_own, "visitor {number} was shown another's order: {order}");
        ensure!(order["status"] == "confirmed" && order["quantity"] == 1, "visitor {number} has paid for {order}");
        // No unit comes back, so nobody can win after somebody was too late.
        let is_in_order = sold_out_at.is_none_or(|at| outcome.sent_at <= at + CLOCK_SLACK);
        ensure!(is_in_order, "visitor {number} has pressed and won after another was told that it is sold out");
    }
    ensure!(unclaimed.is_empty(), "nobody was told of these orders: {:?}", unclaimed.keys());
    ensure!(orders.len() == size.units, "{} of {} units are sold", orders.len(), size.units);

    let is_expected = |failure: &Option<u16>| *failure == Some(503) || size.kill_leader && failure.is_none();
    let unexpected: Vec<_> = failures(outcomes).filter(|failure| !is_expected(failure)).collect();
    match unexpected.first() {
        Some(Some(status)) => {
            bail!("the results are true, but {} requests failed, one with {status}", unexpected.len())
        }
        Some(None) => bail!("the results are true, but {} requests failed, one without a response", unexpected.len()),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn untrue_results_and_failed_requests_are_found() {
        let second = Duration::from_secs(1);
        let people =
            [0, 1].map(|number| Person { number, account_id: None, presses_at: Duration::ZERO, choices: Vec::new() });
        let size = Parameters {
            visitors: 2,
            units: 1,
            sale: Sale::Race { within: second },
            copies: 1,
            earlier_orders: 0,
            kill_leader: false,
            http1: false,
            max_connections: None,
            program: "".into(),
        };
        let orders = [json!({ "id": "ord_1", "buyer_email": email(0), "status": "confirmed", "quantity": 1 })];
        let error = |change: fn(&mut [Outcome; 2])| {
            let mut outcomes = [Told::Order("ord_1".to_owned()), Told::SoldOut].map(|told| Outcome {
                told,
                sent_at: Duration::ZERO,
                result_at: second,
                failures: Vec::new(),
                was_stream_refused: false,
                saw_opening: true,
                handshakes: Default::default(),
            });
            change(&mut outcomes);
            check(&people, &outcomes, &orders, &size).err().map(|error| error.to_string()).unwrap_or_default()
        };
        assert_eq!(error(|_| {}), "");
        assert!(error(|all| all[0].told = Told::SoldOut).contains("nobody was told"));
        assert!(error(|all| all[1].told = all[0].told.clone()).contains("unknown or another's"));
        assert!(error(|all| all.swap(0, 1)).contains("another's order"));
        assert!(error(|all| all[0].sent_at = Duration::from_secs(2)).contains("won after another"));
        assert!(error(|all| all[1].failures.push(Some(429))).contains("one with 429"));
    }
}
