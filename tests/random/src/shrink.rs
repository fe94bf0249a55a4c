//! Makes a failing story as short and simple as it can be while it shows the same fault.

use crate::plan::{Plan, PlannedItem, Turn};
use crate::run::{Fault, Run, play_steps};
use crate::steps::{AfterSale, AskedPick, Card, Checkout, Destination, Step, Version, Visit};

/// A story whose last step shows a fault.
pub struct Shrunk {
    pub steps: Vec<Step>,
    pub sentences: Vec<String>,
    pub fault: Fault,
    seed: u64,
}

pub fn shrink(seed: u64, run: &Run, fault: &Fault) -> Shrunk {
    let mut shrunk = Shrunk::new(seed, run, fault);
    loop {
        let before = shrunk.steps.clone();
        shrunk.remove_steps();
        shrunk.sell_at_once();
        shrunk.simplify_steps();
        if shrunk.steps == before {
            return shrunk;
        }
    }
}

impl Shrunk {
    fn new(seed: u64, run: &Run, fault: &Fault) -> Self {
        let steps = run.steps[..fault.steps].to_vec();
        Shrunk { steps, sentences: run.sentences[..fault.steps].to_vec(), fault: fault.clone(), seed }
    }

    /// Keeps these steps if they show the same fault.
    fn try_steps(&mut self, steps: &[Step]) -> bool {
        let run = play_steps(self.seed, steps);
        let Some(fault) = run.faults.iter().find(|fault| fault.name() == self.fault.name()) else { return false };
        *self = Shrunk::new(self.seed, &run, fault);
        true
    }

    /// Tries without ever shorter stretches, from the end of the story to its beginning.
    fn remove_steps(&mut self) {
        let mut length = self.steps.len() / 2;
        while length > 0 {
            let mut end = self.steps.len() - 1;
            while end > 0 {
                let start = end.saturating_sub(length);
                self.try_steps(&[&self.steps[..start], &self.steps[end..]].concat());
                end = start.min(self.steps.len() - 1);
            }
            length /= 2;
        }
    }

    /// Tries without waiting rooms and draws. That takes changing several steps together, since entrants then order.
    fn sell_at_once(&mut self) {
        let at_once = |step: &Step| match step.clone() {
            Step::Publish { drop, plan } => Step::Publish { drop, plan: Plan { turn: Turn::Now, ..plan } },
            Step::Visit { buyer, drop, action: Visit::Enter { choices, units } } => {
                Step::Visit { buyer, drop, action: Visit::Order { sku: choices[0], units } }
            }
            Step::Visit { buyer, drop, action: Visit::SendPicks { picks, .. } } => {
                Step::Visit { buyer, drop, action: Visit::Order { sku: picks[0].sku, units: picks[0].units } }
            }
            Step::Visit { buyer, drop, action: Visit::Choose { sku } } => {
                Step::Visit { buyer, drop, action: Visit::Order { sku, units: 1 } }
            }
            other => other,
        };
        let steps = self.steps.iter().map(at_once).filter(|step| !matches!(step, Step::Wait { .. }));
        self.try_steps(&steps.collect::<Vec<_>>());
    }

    fn simplify_steps(&mut self) {
        let mut index = 0;
        while index < self.steps.len() {
            for way in 0..simpler(&self.steps[index]).len() {
                // An earlier way may have changed the step, or shortened the story.
                let Some(step) = self.steps.get(index).and_then(|step| simpler(step).into_iter().nth(way)) else {
                    break;
                };
                if step != self.steps[index] {
                    let mut steps = self.steps.clone();
                    steps[index] = step;
                    self.try_steps(&steps);
                }
            }
            index += 1;
        }
    }
}

/// The step with one detail reset, for each of its details.
fn simpler(step: &Step) -> Vec<Step> {
    match step.clone() {
        Step::Publish { drop, plan } => {
            simpler_plans(&plan).into_iter().map(|plan| Step::Publish { drop, plan }).collect()
        }
        Step::Visit { buyer, drop, action } => {
            simpler_visits(action).into_iter().map(|action| Step::Visit { buyer, drop, action }).collect()
        }
        Step::Checkout { order, action: Checkout::Pay { .. } } => {
            vec![Step::Checkout { order, action: Checkout::Pay { to: Destination::Home, card: Card::Good } }]
        }
        Step::AfterSale { order, action: AfterSale::Refund { what, .. } } => {
            vec![Step::AfterSale { order, action: AfterSale::Refund { what, restock: false } }]
        }
        _ => Vec::new(),
    }
}

fn simpler_visits(action: Visit) -> Vec<Visit> {
    match action {
        Visit::Order { sku, .. } | Visit::Press { sku } | Visit::Tap { sku, .. } => {
            vec![Visit::Order { sku, units: 1 }]
        }
        Visit::JoinWaitlist { sku, .. } => vec![Visit::JoinWaitlist { sku, units: 1 }],
        Visit::Enter { choices, units } => vec![
            Visit::Enter { choices: choices.clone(), units: 1 },
            Visit::Enter { choices: choices[..choices.len().max(2) - 1].to_vec(), units },
        ],
        Visit::SendPicks { picks, up_to, version } => vec![
            Visit::SendPicks {
                picks: picks.iter().map(|pick| AskedPick { units: 1, ..*pick }).collect(),
                up_to,
                version,
            },
            Visit::SendPicks { picks: picks[..picks.len().max(2) - 1].to_vec(), up_to, version },
            Visit::SendPicks { picks: picks.clone(), up_to: None, version },
            Visit::SendPicks { picks, up_to, version: Version::Absent },
        ],
        Visit::Choose { .. } | Visit::Unchoose { .. } | Visit::Prefer { .. } | Visit::Leave => Vec::new(),
    }
}

fn simpler_plans(plan: &Plan) -> Vec<Plan> {
    let simplest = Plan::default();
    let with_items = |change: fn(PlannedItem) -> PlannedItem| plan.items.iter().copied().map(change).collect();
    vec![
        Plan { items: plan.items[..plan.items.len().max(2) - 1].to_vec(), ..plan.clone() },
        Plan { items: with_items(|item| PlannedItem { stock: PlannedItem::ONE_OFF.stock, ..item }), ..plan.clone() },
        Plan { items: with_items(|item| PlannedItem { cents: PlannedItem::ONE_OFF.cents, ..item }), ..plan.clone() },
        Plan { has_sizes: false, ..plan.clone() },
        Plan { is_unlisted: false, ..plan.clone() },
        Plan { has_cart: false, ..plan.clone() },
        Plan { turn: simplest.turn, ..plan.clone() },
        Plan { limit: 0, is_protected: false, has_shares: false, ..plan.clone() },
        Plan { limits_first_product: false, ..plan.clone() },
        Plan { is_protected: false, ..plan.clone() },
        Plan { has_shares: false, ..plan.clone() },
        Plan { hold_seconds: simplest.hold_seconds, ..plan.clone() },
        Plan { ships: false, ..plan.clone() },
        Plan { has_item_shipping: false, ..plan.clone() },
        Plan { pickup_place: None, ..plan.clone() },
        Plan { has_tax: false, ..plan.clone() },
        Plan { adds_tax: false, ..plan.clone() },
        Plan { has_states: false, ..plan.clone() },
        Plan { has_mixed_rates: false, ..plan.clone() },
        Plan { has_free_shipping: false, ..plan.clone() },
        Plan { time_zone: None, ..plan.clone() },
    ]
}
