//! Stories that show what the rules about banks accept, and that they notice a fault that is injected.

use livedrop_proto::rest::orders::OrderStatus;

use super::stories::{A, ann_checks_out, ann_pays, mugs, order, publish};
use crate::people::Person::Ann;
use crate::rules::{banks, books};
use crate::run::{Run, play_steps};
use crate::search::numbered;
use crate::steps::{AtBank, Card, Checkout, Destination, Step};

/// The second one opens a shop with Connect.
const SEEDS: [u64; 2] = [1, 4];
const EXPIRY: Step = Step::Wait { seconds: 86_400 };

/// Plays these steps after Ann was sent to her bank.
fn play_from_bank(seed: u64, steps: &[Step]) -> Run {
    let pay = ann_checks_out(Checkout::Pay { to: Destination::Home, card: Card::Ideal });
    let mut story = vec![publish(mugs(1)), order(Ann, "mug"), pay];
    story.extend_from_slice(steps);
    play_steps(seed, &story)
}

fn ann(action: AtBank) -> Step {
    Step::Bank { buyer: Ann, action }
}

#[test]
fn every_way_out_of_a_bank_meets_all_expectations() {
    let stories = [
        (vec![ann(AtBank::Approve)], OrderStatus::Confirmed),
        (vec![ann(AtBank::GiveUp)], OrderStatus::Reserved),
        (vec![ann(AtBank::PayAnotherWay), ann_pays(A), ann(AtBank::Approve)], OrderStatus::Confirmed),
        (vec![EXPIRY], OrderStatus::Expired),
        (vec![EXPIRY, ann(AtBank::Approve)], OrderStatus::Refunded),
    ];
    for seed in SEEDS {
        for (steps, status) in &stories {
            let run = play_from_bank(seed, steps);
            let story = numbered(&run.sentences);
            assert!(run.faults.is_empty(), "seed {seed}: {:?}\n{story}", run.faults);
            assert_eq!(run.last_view.drops[&A].orders[0].status, *status, "seed {seed}:\n{story}");
        }
    }
}

#[test]
fn a_late_approval_that_is_not_refunded_is_detected() {
    for seed in SEEDS {
        let run =
            play_from_bank(seed, &[ann(AtBank::PayAnotherWay), ann_pays(A), ann(AtBank::ApproveWithInjectedFault)]);
        let broken: Vec<_> = run.faults.iter().map(|fault| fault.finding.expectation).collect();
        assert_eq!(
            broken,
            [banks::APPROVAL_IS_SETTLED, books::GATEWAY_AGREES],
            "seed {seed}:\n{}",
            numbered(&run.sentences)
        );
    }
}
