//! A story that is sure to reach the rules of a closed month, whatever the seeds generate.

use super::stories::{A, B, ann_in, ann_orders_in, ann_pays, ann_sets, manage, pieces, publish};
use crate::people::Person;
use crate::plan::Plan;
use crate::run::play_steps;
use crate::steps::{AfterSale, Correction, Manage, Refund, Step};

/// Its shop opens in the last minute of November.
const SEED: u64 = 2;

#[test]
fn refunds_and_a_sale_further_west_leave_a_closed_month_alone() {
    let refund = |what| Step::AfterSale { order: ann_in(A), action: AfterSale::Refund { what, restock: false } };
    let steps = [
        publish(Plan { ships: true, has_tax: true, has_mixed_rates: true, ..pieces() }),
        ann_orders_in(A),
        ann_sets("bowl", 1),
        ann_pays(A),
        Step::Wait { seconds: 300 },
        manage(Manage::CorrectTerms(Correction::Tax("21"))),
        Step::Publish { drop: B, plan: Plan { time_zone: Some("America/New_York"), ..pieces() } },
        ann_orders_in(B),
        ann_pays(B),
        refund(Refund::OneUnit("mug")),
        refund(Refund::ThirdOfShipping),
        refund(Refund::OneUnit("bowl")),
    ];
    let run = play_steps(SEED, &steps);
    assert!(run.faults.is_empty(), "{:#?}\n{:?}", run.sentences, run.faults);

    let journal = &run.last_view.journals[&Person::Sam];
    let dated = |date: &str| -> Vec<i64> {
        journal.entries.iter().filter(|entry| entry.date == date).map(|entry| entry.gross).collect()
    };
    assert!(journal.is_first_month_closed());
    assert_eq!(dated("2026-11-30"), [4_640]);
    assert_eq!(dated("2026-12-01"), [2_000, -2_000, -214, -2_426]);
    assert_eq!(journal.first_month.totals[0].tax, 370 + 152, "23.20 have 19 %, and 23.20 have 7 %");
}
