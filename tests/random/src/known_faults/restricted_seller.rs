//! A story that needs a shop with Connect, unlike those of the mended faults.

use super::stories::{manage, publish};
use crate::people::Person::Sam;
use crate::plan::{Plan, PlannedItem};
use crate::run::play_steps;
use crate::search::numbered;
use crate::steps::{Manage, Operate, Step};

/// Its shop has Connect.
const SEED: u64 = 4;

#[test]
fn a_restricted_seller_cannot_put_a_price_on_a_free_item() {
    let steps = [
        publish(Plan { items: vec![PlannedItem { stock: 1, cents: 0 }], ..Plan::default() }),
        Step::Operate(Operate::ReviewSeller { seller: Sam, is_active: false }),
        manage(Manage::Reprice { sku: "mug" }),
    ];
    let run = play_steps(SEED, &steps);

    let story = numbered(&run.sentences);
    assert!(run.faults.is_empty(), "{:?}\n{story}", run.faults);
    assert!(story.contains("The shop refuses with seller_account_inactive"), "{story}");
}
