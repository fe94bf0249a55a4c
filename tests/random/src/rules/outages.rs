//! An outage uses up nobody's time.

use super::{Expectation, Finding, Moment, Rule};
use crate::site::{seconds_of, seconds_of_text};
use crate::steps::Step;

const TIME_IS_KEPT: Expectation =
    Expectation("After an outage a hold has no more time left than before, and no less up to fifteen minutes");

pub const RULES: &[Rule] = &[time_is_kept];

const KEPT_SECONDS_MAX: i64 = 15 * 60;
const RETURNED_SECONDS_MAX: i64 = 3_600;

fn time_is_kept(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Outage { .. } = moment.step else { return };
    for drop in moment.before.drops.values() {
        for before in drop.orders.iter().filter(|order| order.is_held()) {
            let Some(after) = moment.after.order(&before.id) else { continue };
            let had = seconds_of(before.hold_expires_at) - moment.before.now;
            // One second follows every step.
            let has = seconds_of(after.hold_expires_at) - moment.after.now + 1;

            let returned = moment.memory.returned_seconds.get(&before.id).copied().unwrap_or(0);
            let last_pickup =
                drop.pickup.iter().flat_map(|pickup| &pickup.slots).map(|slot| seconds_of_text(&slot.ends_at)).max();
            let outlasts_pickups = last_pickup.is_some_and(|end| end <= seconds_of(after.hold_expires_at));
            let may_lose = had <= 0 || returned >= RETURNED_SECONDS_MAX || outlasts_pickups;
            if has > had || has < had.min(KEPT_SECONDS_MAX) && !may_lose {
                findings.push(
                    TIME_IS_KEPT.broken(format!("{after} had {had} seconds, and has {has}")).for_order(&after.id),
                );
            }
        }
    }
}
