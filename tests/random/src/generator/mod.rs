//! Invents the next step of a story from what the shop shows.
//!
//! Each seed has its own taste: a few of the buyers, and moves that it prefers or never makes. People also tend to go on
//! with what they were doing. So features meet far more often than with evenly random steps.

mod banking;
mod buying;
mod codes;
mod finishing;
mod guests;
mod lead_ins;
mod operating;
mod outside;
mod selling;
mod serving;
mod vouching;

use std::ops::RangeFrom;

use livedrop_proto::rest::orders::OrderStatus;

use crate::memory::Memory;
use crate::people::{BUYERS, Person};
use crate::rng::Rng;
use crate::steps::{Label, Step, Which};
use crate::view::{DropView, OrderView, View};

pub use finishing::last_steps;

/// One kind of step.
struct Move {
    weight: usize,
    /// Returns `None` if it makes no sense now.
    make: fn(&mut Scene) -> Option<Step>,
}

/// The weight of a move is multiplied by one of these for a whole story.
const TASTES: [usize; 5] = [0, 0, 1, 1, 5];
/// No seed does without moves of this weight, which everything else depends on.
const BASIC_WEIGHT: usize = 10;

pub struct Generator {
    rng: Rng,
    moves: Vec<Move>,
    buyers: Vec<Person>,
    last_buyer: Person,
    labels: RangeFrom<char>,
    /// The step whose lead-in was the last step.
    postponed: Option<Step>,
}

/// What a move chooses from.
struct Scene<'a> {
    generator: &'a mut Generator,
    view: &'a View,
    memory: &'a Memory,
}

impl Generator {
    pub fn new(seed: u64) -> Self {
        // The shop's ids come from the same seed, and are to be independent of the story.
        let mut rng = Rng::new(!seed);
        let mut moves = Vec::new();
        let subjects = [
            selling::MOVES,
            buying::MOVES,
            serving::MOVES,
            operating::MOVES,
            banking::MOVES,
            outside::MOVES,
            guests::MOVES,
            vouching::MOVES,
            codes::MOVES,
        ];
        for one in subjects.into_iter().flatten() {
            let taste = rng.one_of(&TASTES).max(usize::from(one.weight >= BASIC_WEIGHT));
            moves.push(Move { weight: one.weight * taste, make: one.make });
        }
        let first = rng.one_of(&[0, 0, 0, 2, 4, 6]);
        let count = rng.one_of(&[1, 2, 3, 4, 4, 5, 8]);
        let buyers: Vec<Person> = BUYERS.into_iter().cycle().skip(first).take(count).collect();
        Generator { rng, moves, last_buyer: buyers[0], buyers, labels: 'A'.., postponed: None }
    }

    pub fn next_step(&mut self, view: &View, memory: &Memory) -> Step {
        if let Some(step) = self.postponed.take() {
            return step;
        }

        let step = self.make_move(view, memory);
        if let Some(first) = lead_ins::lead_in(&mut self.rng, view, memory, &step)
            && self.rng.chance(40)
        {
            self.postponed = Some(step);
            return first;
        }
        step
    }

    fn make_move(&mut self, view: &View, memory: &Memory) -> Step {
        let total: usize = self.moves.iter().map(|one| one.weight).sum();
        loop {
            let mut rest = self.rng.below(total);
            let chosen = self.moves.iter().find(|one| {
                let is_chosen = rest < one.weight;
                rest = rest.saturating_sub(one.weight);
                is_chosen
            });
            let make = chosen.expect("the weights add up to the total").make;
            if let Some(step) = make(&mut Scene { generator: self, view, memory }) {
                self.last_buyer = step.buyer().unwrap_or(self.last_buyer);
                return step;
            }
        }
    }
}

impl<'a> Scene<'a> {
    fn rng(&mut self) -> &mut Rng {
        &mut self.generator.rng
    }

    fn new_label(&mut self) -> Label {
        Label(self.generator.labels.next().expect("there are more letters than steps"))
    }

    fn buyer(&mut self) -> Person {
        let Generator { rng, buyers, last_buyer, .. } = self.generator;
        if rng.chance(35) { *last_buyer } else { rng.one_of(buyers) }
    }

    /// A drop that suits a move or, now and then, any drop: people also try what makes no sense.
    fn drop(&mut self, suits: impl Fn(&DropView) -> bool) -> Option<&'a DropView> {
        let view = self.view;
        let takes_any = self.rng().chance(2);
        self.rng().any(view.drops.values().filter(|drop| takes_any || suits(drop)))
    }

    /// An order with this status that suits a move; often one of the buyer who acted last.
    fn order(&mut self, status: OrderStatus, suits: impl Fn(&OrderView) -> bool) -> Option<Which> {
        let mut candidates = Vec::new();
        for drop in self.view.drops.values() {
            for buyer in BUYERS {
                let own = drop.orders_of(buyer).filter(|order| order.status == status).enumerate();
                let suitable = own.filter(|(_, order)| suits(order));
                candidates.extend(suitable.map(|(older, _)| Which { buyer, drop: drop.label, older }));
            }
        }
        let buyer = self.buyer();
        let own = self.rng().any(candidates.iter().copied().filter(|which| which.buyer == buyer));
        own.or_else(|| self.rng().any(candidates))
    }
}
