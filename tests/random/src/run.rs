//! Plays a story in a new shop, and checks the rules after each step.

use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::thread;

use livedrop_proto::beacon::{self, DEMO_SECRET};
use livedrop_proto::rest::draws::DrawStatus;
use livedrop_proto::rest::orders::OrderStatus;
use serde_json::json;

use crate::actors::{Act, Actor, bank};
use crate::bill;
use crate::changes::Changes;
use crate::generator::{self, Generator};
use crate::known_faults;
use crate::memory::Memory;
use crate::people::Person;
use crate::rules::{self, Expectation, Finding, Moment};
use crate::site::{Site, seconds_of};
use crate::steps::Step;
use crate::view::View;

pub const SHOP_RESPONDS: Expectation = Expectation("The shop responds to every request, and does not panic");

/// The number of random steps that a seed generates.
const STORY_STEPS: usize = 70;
/// Handlers that are compiled without optimisation have large frames.
pub const STACK_BYTES: usize = 32 << 20;

/// A story that was played. It ends early at a finding that no known fault explains.
#[derive(Default)]
pub struct Run {
    /// Without those that were skipped before any request.
    pub steps: Vec<Step>,
    /// What each step did, and what came of it.
    pub sentences: Vec<String>,
    pub faults: Vec<Fault>,
    pub last_view: View,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Fault {
    pub finding: Finding,
    /// The behaviour of the known fault that explains the finding.
    pub known_as: Option<&'static str>,
    /// The number of steps that lead to it.
    pub steps: usize,
}

impl Fault {
    /// What is the same for all stories that show this fault.
    pub fn name(&self) -> &'static str {
        self.known_as.unwrap_or(self.finding.expectation.0)
    }
}

/// Plays the random story of a seed.
pub fn play_seed(seed: u64) -> Run {
    let mut generator = Generator::new(seed);
    let mut remaining = 0..STORY_STEPS;
    let mut last_steps = None;
    play(seed, move |view, memory| {
        if remaining.next().is_some() {
            return Some(generator.next_step(view, memory));
        }
        last_steps.get_or_insert_with(|| generator::last_steps(view, seed).into_iter()).next()
    })
}

/// Plays these steps. The seed determines the shop's ids and secrets, whether it has Connect, and when it opens.
pub fn play_steps(seed: u64, steps: &[Step]) -> Run {
    let mut steps = steps.iter().cloned();
    play(seed, move |_, _| steps.next())
}

fn play(seed: u64, mut next_step: impl FnMut(&View, &Memory) -> Option<Step> + Send) -> Run {
    let play = move || {
        let site = Site::open(seed);
        let view = View { now: site.now(), log_index: site.log_index(), ..View::default() };
        let mut player = Player { site, memory: Memory::default(), run: Run { last_view: view, ..Run::default() } };
        while let Some(step) = next_step(&player.run.last_view, &player.memory) {
            if let Err(panic) = catch_unwind(AssertUnwindSafe(|| player.take(&step))) {
                player.record_panic(step, panic);
            }
            if player.run.faults.iter().any(|fault| fault.known_as.is_none()) {
                break;
            }
        }
        player.run
    };
    thread::scope(|scope| {
        let thread = thread::Builder::new().stack_size(STACK_BYTES).spawn_scoped(scope, play);
        let played = thread.expect("a thread can be started").join();
        played.unwrap_or_else(|panic| panic!("The shop of seed {seed} does not open: {}", reason_of(&*panic)))
    })
}

struct Player {
    site: Site,
    memory: Memory,
    run: Run,
}

impl Player {
    fn take(&mut self, step: &Step) {
        let Player { site, memory, run } = self;
        let before = &run.last_view;
        let sent = site.requests_sent();
        let Some(act) = (Actor { site, view: before, memory }).perform(step) else {
            // A request can write to the log and uses up randomness, so a replay needs it too.
            if site.requests_sent() != sent {
                run.sentences.push(format!("{step:?} finds nothing to act on."));
                run.steps.push(step.clone());
            }
            return;
        };
        settle(site, memory, before);
        let mails = site.receive_mails();
        let after = View::read(site, memory, before, step);
        let changes = Changes::between(before, &after, step, &act);
        memory.workshop.follow(before, &after, step, &act);
        memory.codes.follow(before, &after, step, &act);
        bill::follow(&mut memory.terms, before, &after, step, &act);
        memory.parcels.follow(&memory.terms, before, &after, step, &act);
        memory.learn(before, &after, step, &changes);
        bank::follow_redirects(site, memory, &after);

        let moment = Moment { site, memory, step, act: &act, before, after: &after, changes: &changes, mails: &mails };
        for finding in rules::check(&moment) {
            // A wrong state is found again after every step, for as long as it lasts.
            let lasts = act.refusal.is_none() && run.faults.iter().any(|fault| fault.finding == finding);
            if !lasts {
                let known_as = known_faults::explanation(&finding, &moment);
                run.faults.push(Fault { finding, known_as, steps: run.steps.len() + 1 });
            }
        }
        run.sentences.push(narrate(&act, before, &after, &changes));
        run.steps.push(step.clone());
        run.last_view = after;
    }

    fn record_panic(&mut self, step: Step, panic: Box<dyn Any + Send>) {
        self.run.sentences.push(format!("{step:?}"));
        self.run.steps.push(step);
        let finding = SHOP_RESPONDS.broken(reason_of(&*panic));
        self.run.faults.push(Fault { finding, known_as: None, steps: self.run.steps.len() });
    }
}

/// Lets a second pass, in which the gateway, the beacon and the shop's own clock do their part.
fn settle(site: &Site, memory: &Memory, before: &View) {
    site.advance(1);
    for drop in before.drops.values().filter(|drop| !drop.is_over()) {
        let closed = drop.draw.as_ref().filter(|draw| draw.status == DrawStatus::Closed);
        if let Some(draw) = closed.filter(|draw| seconds_of(draw.round_at) <= site.now()) {
            let signature: String = beacon::sign(DEMO_SECRET, draw.round).map(|byte| format!("{byte:02x}")).concat();
            site.call(Person::Operator, &format!("POST /v1/drops/{}/beacon", drop.id), json!({"signature": signature}));
            site.advance(0);
        }
    }
    if !memory.is_gateway_stalled {
        site.finish_payments();
    }
}

fn narrate(act: &Act, before: &View, after: &View, changes: &Changes) -> String {
    let mut sentences = vec![act.sentence.clone()];
    sentences.extend(act.refusal.as_ref().map(|code| format!("The shop refuses with {code}")));
    for drop in after.drops.values() {
        if before.drops.get(&drop.label).is_some_and(|earlier| earlier.status != drop.status) {
            sentences.push(format!("Now {} is {:?}", drop.label, drop.status));
        }
        for order in &drop.orders {
            let earlier = before.order(&order.id).map(|earlier| earlier.status);
            let has_grown = changes.taken.iter().any(|taken| taken.order_id == order.id);
            if earlier.is_none() && has_grown {
                sentences.push(format!("That is order {}", order.number));
            }
            if earlier.unwrap_or(OrderStatus::Reserved) != order.status {
                sentences.push(format!("Order {} is {:?}", order.number, order.status));
            }
        }
    }
    for offer in &changes.offered {
        let number = after.order(&offer.order_id).map_or(0, |order| order.number);
        sentences.push(format!("{} is offered {} {} in order {number}", offer.buyer, offer.units, offer.sku));
    }
    sentences.join(". ") + "."
}

fn reason_of(panic: &(dyn Any + Send)) -> String {
    let literal = panic.downcast_ref::<&str>().map(|reason| (*reason).to_owned());
    literal.or_else(|| panic.downcast_ref::<String>().cloned()).unwrap_or_default()
}
