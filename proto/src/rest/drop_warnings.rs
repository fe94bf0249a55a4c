//! Dates of a drop that are probably mistakes.
//!
//! The studio refuses them. The API was released without these checks, so it accepts them, and lists their codes in the
//! `warnings` of its response. Times are milliseconds since 1970.

use super::models::DropOptions;

/// The draw ends before the winners' time to pay is over, so what they leave is passed on to nobody.
pub const NO_TIME_FOR_RUNNERS_UP: &str = "no_time_for_runners_up";
/// The request has a ship-by date in the past.
pub const SHIPS_BY_PAST: &str = "ships_by_past";
/// The request adds a pickup slot that is over.
pub const PICKUP_SLOT_OVER: &str = "pickup_slot_over";

/// The winners' time begins a little after the beacon's round, when the shop has read it.
const RUNNER_UP_MARGIN_MS: i64 = 5 * 60_000;
const DAY_MS: i64 = 86_400_000;

/// How long a winner has to pay, in a drop with these options.
pub fn seconds_to_pay(offer_seconds: Option<u32>, hold_seconds: u32) -> u32 {
    offer_seconds.unwrap_or(hold_seconds.max(*DropOptions::OFFER_SECONDS.start()))
}

/// The rule of [`NO_TIME_FOR_RUNNERS_UP`]. The draw takes place at `round_at_ms`, some time after entries close.
pub fn lacks_time_for_runners_up(round_at_ms: i64, ends_at_ms: i64, seconds_to_pay: u32) -> bool {
    ends_at_ms.saturating_sub(round_at_ms) < i64::from(seconds_to_pay) * 1_000 + RUNNER_UP_MARGIN_MS
}

/// The rule of [`SHIPS_BY_PAST`], for a day since 1970. Yesterday in UTC may still be today for the seller.
pub fn is_day_past(day: u32, now_ms: i64) -> bool {
    i64::from(day) + 1 < now_ms / DAY_MS
}

/// The rule of [`PICKUP_SLOT_OVER`]. A slot that has begun can still be chosen.
pub fn is_slot_over(ends_at_ms: i64, now_ms: i64) -> bool {
    ends_at_ms <= now_ms
}
