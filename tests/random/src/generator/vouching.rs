//! The moves of the operator's own site.

use super::{Move, Scene};
use crate::people::Person::{Operator, Sam};
use crate::steps::Step;

pub(super) const MOVES: &[Move] = &[Move { weight: 4, make: vouch }];

fn vouch(scene: &mut Scene) -> Option<Step> {
    let who = if scene.rng().chance(10) { scene.rng().one_of(&[Sam, Operator]) } else { scene.buyer() };
    let by_link = scene.rng().chance(30);
    who.is_confirmed().then_some(Step::Vouch { who, by_link })
}
