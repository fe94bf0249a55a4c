//! Dead, slow and busy endpoints beside healthy ones, without a network.

use livedrop_domain::Timestamp;

use super::*;

const PAGE: usize = 100;

/// Ten consecutive endpoints belong to one creator.
fn due(endpoint: u128, index: u64) -> DueDelivery {
    let (endpoint_id, creator_id) = (WebhookId::from_u128(endpoint), AccountId::from_u128(endpoint / 10));
    DueDelivery { due_at: Timestamp(index), endpoint_id, index, ordinal: 0, creator_id }
}

fn scheduler_with(at_once: usize, deliveries: impl IntoIterator<Item = DueDelivery>) -> DeliveryScheduler {
    let mut turns = DeliveryScheduler::new(at_once);
    deliveries.into_iter().for_each(|waiting| turns.enqueue(waiting, false));
    turns
}

fn result(sign: EndpointHealth) -> AttemptResult {
    let url = "https://example.com/".into();
    AttemptResult { health: sign, retry_after: None, attempt: 1, url, recorded: true, is_chat: false }
}

/// The endpoints that receive a delivery now.
fn ready_endpoints(turns: &mut DeliveryScheduler, now: Instant) -> Vec<u128> {
    let chosen = turns.take_ready(now);
    chosen.iter().map(|waiting| u128::from_be_bytes(waiting.endpoint_id.bytes())).collect()
}

#[test]
fn unknown_endpoints_receive_one_delivery_at_a_time_and_healthy_ones_several() {
    let (now, one) = (Instant::now(), due(20, 1));
    let mut turns =
        scheduler_with(16, (1..=10_000).map(|index| due(10, index)).chain((1..=9).map(|index| due(20, index))));
    assert_eq!(ready_endpoints(&mut turns, now), [10, 20]);
    assert_eq!(ready_endpoints(&mut turns, now), []);
    turns.record_result(&one, result(EndpointHealth::Healthy), now);
    assert_eq!(ready_endpoints(&mut turns, now), [20; ENDPOINT_CONCURRENCY]);
}

#[test]
fn a_chat_receives_one_line_at_a_time() {
    let (now, first) = (Instant::now(), due(10, 1));
    let mut turns = scheduler_with(16, (1..=3).map(|index| due(10, index)));
    assert_eq!(turns.take_ready(now), [first]);
    turns.record_result(&first, AttemptResult { is_chat: true, ..result(EndpointHealth::Healthy) }, now);
    assert_eq!(turns.take_ready(now), [due(10, 2)]);
}

#[test]
fn slow_deliveries_free_capacity() {
    let now = Instant::now();
    // More dead endpoints than the limit, each of another creator, and a healthy one after them.
    let mut turns = scheduler_with(4, (1..=10).map(|n| due(n * 10, 1)));
    assert_eq!(ready_endpoints(&mut turns, now), [10, 20, 30, 40]);
    assert_eq!(ready_endpoints(&mut turns, now + SLOW_AFTER / 2), []);
    assert_eq!(ready_endpoints(&mut turns, now + SLOW_AFTER), [50, 60, 70, 80]);
    assert_eq!(ready_endpoints(&mut turns, now + 2 * SLOW_AFTER), [90, 100]);
}

#[test]
fn creators_take_turns_and_one_uses_at_most_half_of_the_capacity() {
    let mut turns = scheduler_with(4, [due(10, 1), due(11, 1), due(12, 1), due(13, 1), due(20, 1)]);
    assert_eq!(ready_endpoints(&mut turns, Instant::now()), [10, 20, 11]);
}

#[test]
fn slow_endpoints_use_separate_capacity() {
    let now = Instant::now();
    let mut turns = scheduler_with(1, (1..=3).map(|index| due(10, index)));
    assert_eq!(ready_endpoints(&mut turns, now), [10]);
    turns.record_result(&due(10, 1), result(EndpointHealth::Healthy), now + SLOW_AFTER);
    turns.enqueue(due(20, 1), false);
    let chosen = ready_endpoints(&mut turns, now + SLOW_AFTER);
    assert_eq!((chosen.len(), chosen.contains(&20)), (3, true), "{chosen:?}");
}

#[test]
fn the_cooldown_of_a_failing_endpoint_doubles() {
    let mut now = Instant::now();
    let mut turns = scheduler_with(2 * ENDPOINT_CONCURRENCY, (1..=20).map(|index| due(10, index)));
    let mut rests = Vec::new();
    for _ in 0..8 {
        let chosen = turns.take_ready(now);
        assert_eq!(chosen.len(), 1);
        turns.record_result(&chosen[0], result(EndpointHealth::Unavailable), now);
        let began = now;
        while !turns.queues[&chosen[0].endpoint_id].is_ready(now) {
            now += COOLDOWN_MIN;
        }
        rests.push((now - began).as_secs());
    }
    assert_eq!(rests, [1, 2, 4, 8, 16, 32, 60, 60]);
    let chosen = turns.take_ready(now);
    turns.record_result(&chosen[0], result(EndpointHealth::Healthy), now);
    assert_eq!(ready_endpoints(&mut turns, now).len(), ENDPOINT_CONCURRENCY, "the endpoint is healthy again");
}

#[test]
fn retry_after_applies_until_the_url_changes() {
    let now = Instant::now();
    let mut turns = scheduler_with(4, [due(10, 1), due(10, 2)]);
    let first = turns.take_ready(now);
    let result = AttemptResult { retry_after: Some(Duration::from_secs(90)), ..result(EndpointHealth::Unavailable) };
    turns.record_result(&first[0], result, now);
    assert_eq!(ready_endpoints(&mut turns, now + COOLDOWN_CHECK / 2), []);
    let (checked_at, second) = (now + COOLDOWN_CHECK, due(10, 2));
    assert_eq!(turns.take_ready(checked_at), [second]);
    assert!(turns.is_cooling_down_at(&second, "https://example.com/", checked_at));
    assert!(!turns.is_cooling_down_at(&second, "https://example.org/", checked_at));
    turns.requeue(&second, checked_at);
    assert_eq!(ready_endpoints(&mut turns, checked_at), []);
    let over = now + Duration::from_secs(90);
    assert_eq!(turns.take_ready(over), [second]);
    assert!(!turns.is_cooling_down_at(&second, "https://example.com/", over));
}

#[test]
fn resends_ignore_the_cooldown() {
    let now = Instant::now();
    let mut turns = scheduler_with(4, (1..=3).map(|index| due(10, index)));
    let first = turns.take_ready(now);
    turns.record_result(&first[0], result(EndpointHealth::Unavailable), now);
    assert!(turns.is_cooling_down(first[0].endpoint_id, now));
    let resent = DueDelivery { due_at: Timestamp(9), ..due(10, 1) };
    turns.enqueue(resent, true);
    assert_eq!(turns.take_ready(now), [resent]);
    assert!(!turns.is_cooling_down_at(&resent, "https://example.com/", now));
    assert_eq!(turns.take_ready(now), []);
}

#[test]
fn an_idle_endpoint_keeps_its_cooldown() {
    let now = Instant::now();
    let mut turns = scheduler_with(4, [due(10, 1)]);
    let first = turns.take_ready(now);
    let hour = Duration::from_secs(3_600);
    turns.record_result(
        &first[0],
        AttemptResult { retry_after: Some(hour), ..result(EndpointHealth::Unavailable) },
        now,
    );
    // So that a resend during the cooldown is recognised.
    assert!(turns.is_cooling_down(first[0].endpoint_id, now + 2 * COOLDOWN_CHECK));
    assert!(!turns.is_cooling_down(first[0].endpoint_id, now + hour));
}

#[test]
fn the_delivery_with_the_most_attempts_is_retried_first() {
    let mut now = Instant::now();
    let mut turns = scheduler_with(4, (1..=1_000).map(|index| due(10, index)));
    let first = turns.take_ready(now);
    turns.record_result(&first[0], result(EndpointHealth::Unavailable), now);
    for attempt in 2..=6 {
        now += COOLDOWN_MAX;
        // It is due after all the others.
        let again = DueDelivery { due_at: Timestamp(10_000 * u64::from(attempt)), ..first[0] };
        turns.enqueue(again, false);
        assert_eq!(turns.take_ready(now), [again]);
        turns.record_result(&again, AttemptResult { attempt, ..result(EndpointHealth::Unavailable) }, now);
    }
}

#[test]
fn overflowed_queues_are_refilled_and_every_delivery_is_sent_once() {
    let now = Instant::now();
    let mut rows: BTreeSet<DueDelivery> =
        (1..=3_000).map(|index| due(10 + u128::from(index % 3 / 2) * 10, index)).collect();
    let mut turns = scheduler_with(16, rows.iter().copied());
    loop {
        while let Some(from) = turns.needs_refill() {
            let page: Vec<DueDelivery> = rows.range(from..).take(PAGE).copied().collect();
            turns.refill(from, &page, page.len() < PAGE);
        }
        let chosen = turns.take_ready(now);
        if chosen.is_empty() {
            break;
        }
        for waiting in chosen {
            assert!(rows.remove(&waiting), "{waiting:?} was sent twice");
            turns.record_result(&waiting, result(EndpointHealth::Healthy), now);
        }
        assert!(turns.queues.values().all(|line| line.pending.len() <= QUEUE_MAX));
    }
    assert!(rows.is_empty(), "{} were not sent", rows.len());
    assert_eq!(ready_endpoints(&mut turns, now), []);
    assert!(turns.queues.is_empty(), "no state is kept");
}

#[test]
fn unrecorded_and_newly_due_deliveries_are_queued_again() {
    let now = Instant::now();
    let (first, later) = (due(10, 1), DueDelivery { due_at: Timestamp(5), ..due(10, 1) });
    let mut turns = scheduler_with(4, [first]);
    assert_eq!(turns.take_ready(now), [first]);
    turns.enqueue(first, false);
    turns.record_result(&first, AttemptResult { recorded: false, ..result(EndpointHealth::Healthy) }, now);
    assert_eq!(turns.take_ready(now), [first]);
    turns.enqueue(later, false);
    assert_eq!(turns.take_ready(now), [], "the delivery is in flight");
    turns.discard(&first);
    assert_eq!(turns.take_ready(now), [later], "the delivery was postponed and is due now");
    turns.record_result(&later, result(EndpointHealth::Healthy), now);
    assert_eq!(turns.take_ready(now), []);
}
